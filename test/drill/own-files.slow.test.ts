/** Bundled drills on the user's files, in the simulator. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { onCluster } from '../../src/api/drill-cluster.js';
import { findDrill, shippedDrills } from '../../src/api/drills.js';
import { runDrill } from '../../src/api/run-drill.js';
import { expectationsFor } from '../../src/drill/own-files/expectations.js';
import { notRunOf } from '../../src/drill/runner/runnable.js';
import { htmlReport } from '../../src/report/html.js';
import { junitXml } from '../../src/report/junit.js';
import { markdown } from '../../src/report/markdown.js';
import type { RunResult } from '../../src/report/result.js';
import { plainReport } from '../../src/report/text.js';
import { nameNodes, ownFiles } from './file/own-files.js';

const FENCING = 'dfs.ha.fencing.methods';
const SESSION = 'ha.zookeeper.session-timeout.ms';

const run = (name: string, settings: Record<string, string> = {}, observers?: number): Promise<RunResult> =>
  runDrill(name, { sim: true, topology: ownFiles(settings).conf, ...(observers !== undefined && { observers }) });

const leftOutOf = ({ adapted }: RunResult): readonly string[] => adapted?.leftOut.map(({ text }) => text) ?? [];
const failedOf = ({ expectations }: RunResult): readonly string[] =>
  expectations.flatMap(({ held, text }) => (held ? [] : text));

test('your timers apply, a fault lasts until its effect, and every report lists what is left out', async () => {
  // The drill ends this fault after 10 s.
  const result = await run('kill-zkfc', { [SESSION]: '30000' });
  expect(result).toMatchObject({ verdict: 'passed', profile: 'production' });
  expect(result.failovers[0]?.times.phases.expire).toBeGreaterThan(19_000);
  expect(result.repeat).toMatch(/^halab drill run kill-zkfc --topology \S+conf --sim --seed 1$/);
  expect(leftOutOf(result)).toEqual(['the expire phase takes at least 1 s', 'the longest HDFS outage is at most 4 s']);
  const texts = result.expectations.map(({ text }) => text);
  expect(texts).toEqual(expect.arrayContaining(['SessionExpired occurs', 'every HDFS outage ends']));
  for (const report of [plainReport(result), htmlReport(result, []), markdown(result), junitXml([result])]) {
    for (const text of leftOutOf(result)) expect(report).toContain(text);
    expect(report).toContain('time limits assume other timers');
  }
  expect(junitXml([result]).match(/<skipped message="left out: /g)).toHaveLength(2);
});

test('a network fault also lasts until its effect, and then ends', async () => {
  const result = await run('one-way-zkfc', { [SESSION]: '30000' });
  expect(result.verdict).toBe('passed');
  expect(result.failovers[0]?.times.totalMs).toBeGreaterThan(19_000);
});

test('files that cannot fail over fail the drill', async () => {
  const result = await run('lose-host', { [FENCING]: 'sshfence' });
  expect(result.verdict).toBe('failed');
  expect(failedOf(result)).toEqual(['ActiveFenced occurs on zkfc2']);
  expect(result.notChecked?.map(({ text }) => text)).toContain('BecameActive occurs on nn2');
});

test('a fence that kills the frozen NameNode breaks no drill', async () => {
  expect((await run('freeze-active', { [FENCING]: 'sshfence' })).verdict).toBe('passed');
  const zombie = await run('zombie-wakes', { [FENCING]: 'sshfence' });
  expect(zombie.verdict).toBe('passed');
  expect(leftOutOf(zombie)).toContain('WriterRefused occurs within 20 s');
  expect(leftOutOf(await run('zombie-wakes', { [FENCING]: 'shell(true)' }))).toEqual([]);
});

test("a drill's setting replaces a suffixed one, and its timers do not replace the user's", async () => {
  const fenced = await run('fence-fails', { [`${FENCING}.hdfs-cluster`]: 'shell(/bin/true)' });
  expect(fenced.verdict).toBe('passed');
  expect(fenced.adapted?.notes).toContain(`Unlike your files, the drill sets ${FENCING} to shell(/bin/false).`);
  const { overrides } = await onCluster(findDrill('kill-zk-leader'), { topology: ownFiles().conf });
  expect(overrides.hadoop).toEqual([]);
});

test('nothing is left out on the cluster that a drill was written for', async () => {
  const result = await runDrill('kill-active', {
    sim: true,
    topology: join(import.meta.dirname, '../../configs/fast'),
  });
  expect(result).toMatchObject({ verdict: 'passed', adapted: { leftOut: [], notes: [] } });
  expect(result.expectations.map(({ text }) => text)).toContain('BecameActive occurs on nn2 within 3 s');
});

test("a user's drill keeps its limits", async () => {
  const files = ownFiles();
  const drill = files.drill('steps: [{kill: active-zkfc}]', 'expect: [{event: BecameActive, within: 5s}]');
  expect((await runDrill(drill, { sim: true })).verdict).toBe('passed');
  const result = await runDrill(drill, { sim: true, topology: files.conf });
  expect(failedOf(result)).toEqual(['BecameActive occurs within 5 s']);
  expect(result.adapted).toBeUndefined();
});

describe('with a third NameNode', () => {
  test('either standby may take over, unless a command chooses one', async () => {
    const killed = await run('kill-active', nameNodes(3));
    expect(killed.verdict).toBe('passed');
    expect(leftOutOf(killed)).toContain('$standby is active within 15 s');
    const handed = await run('graceful-failover', nameNodes(3));
    expect(handed.verdict).toBe('passed');
    expect(handed.expectations.map(({ text }) => text)).toContain('nn2 is active and nn1 is standby');
  });

  test('an observer is not a standby', async () => {
    const result = await run('kill-active', nameNodes(3), 1);
    expect(result.verdict).toBe('passed');
    expect(result.expectations.map(({ text }) => text)).toContain('BecameActive occurs on nn2');
  });
});

test.each([
  ['five-namenodes', {}, 'it needs 5 NameNodes that can become active, and your files have 2'],
  ['flapping', nameNodes(3), 'assumes a single standby, and your cluster has 2'],
  ['kill-active', { 'dfs.ha.automatic-failover.enabled': 'false' }, 'it needs automatic failover'],
  ['full-disk', { 'dfs.namenode.shared.edits.dir': 'qjournal://m1:8485/j' }, 'names jn2, which your cluster does not'],
  ['wiped-journalnode', { 'dfs.namenode.shared.edits.dir': 'qjournal://m1:8485/j' }, 'selects jn1 from 3 JournalNodes'],
])('%s is refused on %j', async (name, settings, reason) => {
  expect(await run(name, settings).catch(notRunOf)).toEqual({ drill: name, reason: expect.stringContaining(reason) });
});

test('no bundled drill loses a safety expectation, or all of its expectations', () => {
  const differences = { timers: true, fencing: true, mayKill: true, standbys: true };
  for (const name of shippedDrills()) {
    const written = findDrill(name);
    const { expectations } = expectationsFor(written.expectations, differences);
    const safety = written.expectations.filter(
      ({ timing, claim }) =>
        ['never', 'always'].includes(timing.holds) || ['writes', 'failovers'].includes(claim.claims),
    );
    expect(expectations, name).toEqual(expect.arrayContaining(safety));
    expect(expectations, name).not.toEqual([]);
  }
});

test("the replay of a storm runs on the user's files", async () => {
  const { conf, drill } = ownFiles();
  const file = drill('steps: [{storm: {every: 1s, of: [delay]}, for: 3s}]', 'expect: [{acknowledged: {atLeast: 1}}]');
  const { replay = '' } = await runDrill(file, { sim: true, topology: conf });
  expect(readFileSync(file, 'utf8')).not.toContain(conf);
  expect(replay).toContain(`topology: ${conf}`);
});
