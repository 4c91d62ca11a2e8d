/** `halab drill`, as a shell meets it: what there is, files that are checked, new ones, runs in virtual time. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import type { RunResult } from '../../src/report/result.js';
import { root, run } from '../cluster/lab-fixture.js';
import { halab } from '../tools/said.js';

const dir = mkdtempSync(join(tmpdir(), 'halab-drills-'));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

function file(name: string, text: string): string {
  const path = join(dir, name);
  writeFileSync(path, text);
  return path;
}

const SHORT = `drill: short
title: A short one
lesson: A lesson.
steps:
  - {name: blow, at: 200ms, kill: active}
expect:
  - {event: BecameActive, role: $standby, within: 2s}
`;

const STORM = `drill: pauses
title: Short pauses
lesson: A lesson.
steps:
  - {storm: {every: 200ms, longest: 200ms, of: pause}, for: 1s}
expect:
  - acknowledged: {atLeast: 1}
`;

test('--topology lists what it leaves out and what it cannot run, also with several seeds', async () => {
  const words = ['drill', 'run', 'kill-active', 'five-namenodes', '--sim', '--runs', '2'];
  const { code, out } = await halab(...words, '--topology', join(root, 'configs/book'));
  expect(out).toMatch(/^kill-active: 2 simulated runs, all passed/m);
  expect(out).toContain('\n  Left out: the longest HDFS outage is at most 4 s;');
  expect(out).toMatch(/^five-namenodes: not run: it needs 5 NameNodes/m);
  expect(code).toBe(1);
});

test('list and show', async () => {
  const { code, out } = await halab('drill', 'list');
  expect(code).toBe(0);
  expect(out).toMatch(/^kill-active +The active NameNode is killed$/m);
  const listed = JSON.parse((await halab('drill', 'list', '--json')).out) as { name: string; lesson: string }[];
  expect(listed.length).toBeGreaterThanOrEqual(36);
  const shown = await halab('drill', 'show', 'kill-active');
  expect(shown.out).toMatch(/steps +1\. kill active for 6 s at 2 s/);
  expect(shown.out).toMatch(/BecameActive occurs on \$standby within 3 s/);
});

test('a name that is not there', async () => {
  expect(await halab('drill', 'show', 'kill-actve')).toMatchObject({
    code: 2,
    err: expect.stringContaining('unknown drill kill-actve; did you mean kill-active?'),
  });
  expect(await halab('drill', 'run', join(dir, 'none.yaml'))).toMatchObject({ code: 1 });
  expect(await halab('drill', 'run', 'kill-active', '--seed', '3')).toMatchObject({
    code: 2,
    err: expect.stringContaining('add --sim'),
  });
  expect(await halab('drill', 'run', 'kill-active', '--sim', '--runs', 'many')).toMatchObject({ code: 2 });
  expect((await halab('drill')).code).toBe(2);
  expect(await halab('drill', 'run', 'all', '--dir', dir)).toMatchObject({
    code: 2,
    err: expect.stringContaining('--dir keeps the lab of one live run'),
  });
});

test('check says what is wrong, of every file', async () => {
  const sound = file('sound.yaml', SHORT);
  const broken = file('broken.yaml', SHORT.replace('kill:', 'kil:'));
  const { code, out, err } = await halab('drill', 'check', sound, broken, join(dir, 'none.yaml'));
  expect(code).toBe(1);
  expect(out).toBe(`${sound}: drill short\n`);
  expect(err).toContain(`${broken}: line 5: steps[0]: unknown key kil; did you mean kill?`);
  expect(err).toContain('none.yaml: cannot be read');
  expect(await halab('drill', 'check', sound)).toMatchObject({ code: 0 });
});

test('new writes one that is sound, and never over another', async () => {
  const path = join(dir, 'my-first.yaml');
  expect(await halab('drill', 'new', path)).toMatchObject({ code: 0 });
  expect(readFileSync(path, 'utf8')).toMatch(/^# yaml-language-server: \$schema=\S+schema\.json\ndrill: my-first\n/);
  expect(await halab('drill', 'check', path)).toMatchObject({ code: 0 });
  expect(await halab('drill', 'new', path)).toMatchObject({ code: 2 });
  expect(await halab('drill', 'new', join(dir, 'text'))).toMatchObject({ code: 2 });
});

describe('in virtual time', () => {
  test('one seed: progress, verdict, why, and the line that repeats it; recorded when asked', async () => {
    const path = file('short.yaml', SHORT);
    const { code, out } = await halab('drill', 'run', path, '--sim', '--seed', '4', '--record', '--dir', dir);
    expect(code).toBe(0);
    expect(out).toMatch(/^PASSED {2}Outage \d+ ms - A short one\n/);
    expect(out).toMatch(/^ {2}fence +\d+ ms /m);
    expect(out).toContain(`Repeat     halab drill run ${path} --sim --seed 4`);
    expect((await halab('show', 'latest', '--dir', dir)).out).toBe(out);
    const verbose = (await halab('show', 'latest', '--dir', dir, '--verbose')).out;
    expect(verbose).toMatch(/ s {2}kill active at 200 ms$/m);
    expect(verbose.match(/^ {2}passed +BecameActive occurs on nn\d within 2 s: /gm)).toHaveLength(1);
  });

  test('show writes the faults of a storm as a drill, and refuses a run without one', async () => {
    const [place, replay] = [['--dir', join(dir, 'storm')], join(dir, 'replay.yaml')];
    const { out } = await halab('drill', 'run', file('storm.yaml', STORM), '--sim', '--record', ...place);
    expect(out).toMatch(/^Faults +halab show \S+-s1 --dir \S+ --drill FILE$/m);
    expect(await halab('show', 'latest', '--drill', replay, ...place)).toMatchObject({ code: 0 });
    expect(readFileSync(replay, 'utf8')).toMatch(/^ +- \{at: \d+ms, pause: \w+, for: 200ms\}$/m);
    expect(await halab('drill', 'run', replay, '--sim', '--record', ...place)).toMatchObject({ code: 0 });
    expect(await halab('show', 'latest', '--drill', replay, ...place)).toMatchObject({ code: 2 });
  });

  test('--record records every seed', async () => {
    const place = ['--dir', join(dir, 'several')];
    await halab('drill', 'run', file('short.yaml', SHORT), '--sim', '--runs', '2', '--record', ...place);
    expect(JSON.parse((await halab('runs', '--json', ...place)).out)).toMatchObject([{ seed: 2 }, { seed: 1 }]);
  });

  test('one that fails', async () => {
    const path = file('fails.yaml', SHORT.replace('within: 2s', 'within: 1ms'));
    const { code, out } = await halab('drill', 'run', path, '--sim', '--json');
    expect(code).toBe(1);
    expect(JSON.parse(out) as RunResult).toMatchObject({ verdict: 'failed', mode: 'sim', seed: 1 });
  });

  describe('many seeds, on threads', () => {
    test('the first that fails is told with its line', async () => {
      const bin = join(root, 'lab/bin/halab');
      const sound = await run(bin, ['drill', 'run', file('s.yaml', SHORT), '--sim', '--runs', '3', '--jobs', '2']);
      expect(sound).toMatchObject({
        code: 0,
        out: expect.stringMatching(/^short: 3 simulated runs, all passed; longest/),
      });
      const path = file('f.yaml', SHORT.replace('within: 2s', 'within: 1ms'));
      const failing = await run(bin, ['drill', 'run', path, '--sim', '--runs', '2', '--seed', '7']);
      expect(failing.code).toBe(1);
      expect(failing.err).toContain(`failed: halab drill run ${path} --sim --seed `);
      expect(failing.out).toContain(
        `short: 2 simulated runs, 2 failed; to repeat the first failure: halab drill run ${path} --sim --seed 7`,
      );
    });

    test('of several drills each has its line, and one that fails fails the command', async () => {
      const late = file('late.yaml', SHORT.replace('short', 'late').replace('within: 2s', 'within: 1ms'));
      const { code, out } = await run(join(root, 'lab/bin/halab'), ['drill', 'run', late, 'name-unknown', '--sim']);
      expect(code).toBe(1);
      expect(out).toContain(
        `late: 1 simulated run, 1 failed; to repeat the first failure: halab drill run ${late} --sim --seed 1`,
      );
      expect(out).toMatch(/^name-unknown: 1 simulated run, all passed.*\n\n2 drills, 1 failed: late\n$/m);
    });
  });
});

test('live: sshfence says whom it has killed', async () => {
  const { code, out } = await run(join(root, 'lab/bin/halab'), [
    'drill',
    'run',
    'freeze-active-sshfence',
    '--no-record',
  ]);
  expect(code, out).toBe(0);
});

test('live: a NameNode that a fence script kills has not crashed', async () => {
  const script = file('fence.sh', `ssh "$target_host" jps | awk '/ NameNode/ { print $1 }' | xargs kill -9\n`);
  const path = file(
    'fenced.yaml',
    `drill: fenced
title: Killed by a script
lesson: It is meant.
config: {hadoop: {dfs.ha.fencing.methods: shell(sh ${script})}}
steps:
  - {pause: active}
  - {after: {event: BecameActive, plus: 1500ms}, wait: 1ms}
expect:
  - {event: ActiveFenced, where: {target: $active}, within: 60s}
  - {state: {$active: down}, atEnd: true}
`,
  );
  const { code, out } = await run(join(root, 'lab/bin/halab'), [
    'drill',
    'run',
    path,
    '--no-record',
    '--scripts',
    'run',
  ]);
  expect(code, out).toBe(0);
});
