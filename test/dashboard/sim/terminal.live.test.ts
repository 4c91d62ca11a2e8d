/** `halab dash --sim` in tmux, and its command line. */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { copyMasters, root, run } from '../../cluster/lab-fixture.js';
import { Tmux } from '../../tmux.js';

const home = mkdtempSync(join(tmpdir(), 'halab-test-'));
const program = join(root, 'lab/bin/halab');
const tmux = new Tmux(home);
const halab = (words, input = '') => run(program, ['dash', ...words], { XDG_STATE_HOME: home }, input);

afterAll(() => rmSync(home, { recursive: true, force: true }));

/** A string is keys to press, a list is a `:` command, and a pattern is awaited. */
async function perform(...steps) {
  for (const step of steps) {
    if (step instanceof RegExp) await tmux.shows(step);
    else await tmux.press(...(Array.isArray(step) ? [':', ...step, 'enter'] : step.split(' ')));
  }
}

test('a kill, a freeze, a partition and a graceful failover, with every time key', async ({ onTestFinished }) => {
  await tmux.start();
  onTestFinished(() => tmux.end());
  await tmux.open([program, 'dash', '--sim', '--seed', '3'], [`XDG_STATE_HOME=${home}`]);
  await perform(/^SIMULATED 0:0\d\.\d+ 1x {2}book {2}normal timers {2}seed 3 .*● nn1 ACTIVE/);
  await perform('[', /^SIMULATED 0:01\.000 1x paused/);
  const start = (await tmux.screen()).split('\n');
  const undo = ['u', /^SIMULATED 0:01\.000 \S+ paused.*● nn1 ACTIVE/];

  await perform('k k', /NO ACTIVE/, 'right', /zkfc1 +health check failed/, '>', /Failover nn1 → nn2 +1\.0\d s/);
  await perform('left', /NO ACTIVE/, ']', /● nn2 ACTIVE/, '[', /1 action ahead: x drop/, 'x', /\nspace continue/);

  await perform('p p', /nn1 NOT ANSWERING/, '>', /nn1 STALE {2}● nn2 ACTIVE/, /Failover nn1 → nn2 +7\d\.\d s/);
  await perform(...undo, /\nspace continue/);
  expect((await tmux.screen()).split('\n')).toEqual(start);

  await perform('f', /Faults for nn1/, 'enter', /✓ halab net isolate m1/, '+ + + + +', / max paused/, '>');
  await perform(/● nn2 ACTIVE/, /cause: .*m1/, ...undo, '- - - - - - -', / 0\.1x paused/);

  await perform(
    'F F',
    /Running: halab haadmin -failover nn1 nn2/,
    'space',
    /✓ halab haadmin -failover/,
    /● nn2 ACTIVE/,
  );
  await perform('+ + + +', ['hdfs haadmin -getServiceState nn1'], /✓ .*: standby/);
  await perform(
    ['kill-active'],
    /PASSED +Outage/,
    /Failover nn2 → nn1/,
    'escape',
    /^(?!.*PASSED +Outage).*┌ m1/s,
    'w',
    /[1-9]\d* writes\/s {2}0 lost/,
  );
  await perform('space', / paused/, 'S', /:save my-drill\.yaml/, 'C-u', `save space ${home}/d enter`);
  await perform(/Saved .*d\.yaml/, 'escape', /^(?!.*Saved).*┌ m1/s);
  expect(readFileSync(join(home, 'd.yaml'), 'utf8')).toContain('-failover');

  const views = [
    /Timeline/,
    /◆ lock/,
    /txid 0, \d+ s ago/,
    /HEALTHY/,
    /ActiveBreadCrumb/,
    /level: info/,
    /halab kill-active/,
  ];
  for (const [width, height] of [
    [120, 40],
    [80, 24],
  ]) {
    await tmux.resize(width, height);
    for (const [index, pattern] of views.entries()) await perform(String(index + 1), pattern, /^SIM/);
  }
  await perform('q', /exit code 0/);
}, 600_000);

test.each([
  [['configs/observer-reads'], /nn3 +observer/],
  [['--manual-failover', '--profile', 'fast'], /profile fast[\s\S]*nn1 +active/],
])('--sim %j', async ([first, ...rest], expected) => {
  const { code, out } = await halab(['--sim', '--once', first.startsWith('-') ? first : join(root, first), ...rest]);
  expect({ code, out }).toEqual({ code: 0, out: expect.stringMatching(expected) });
});

test('of a federation, one nameservice runs', async () => {
  const { code, out } = await halab(
    ['--sim', join(root, 'configs/federation'), '--ns', 'ns2'],
    'haadmin -failover nn1 nn2',
  );
  expect({ code, out }).toEqual({
    code: 0,
    out: expect.stringMatching(/hdfs:\/\/ns2[\s\S]*NameNode at m4.* successful/),
  });
});

test("the user's scripts do not run", async () => {
  const [conf, mark] = [join(home, 'conf'), join(home, 'ran')];
  copyMasters(conf);
  writeFileSync(join(conf, 'hadoop-env.sh'), `touch ${mark}\n`);
  writeFileSync(join(conf, 'fence.sh'), `#!/bin/sh\ntouch ${mark}\n`, { mode: 0o755 });
  const fencing = `dfs.ha.fencing.methods=shell(${join(conf, 'fence.sh')})`;
  const { code, out } = await halab(['--sim', conf, '--set', fencing], 'kill active\ngoto +5s\nstatus\n');
  expect({ code, out }).toEqual({ code: 0, out: expect.stringMatching(/fence\.sh[\s\S]*\nactive nn2/) });
  expect(existsSync(mark)).toBe(false);
});

test.each([
  [['--seed', '2'], 2, /--seed applies only to a simulation/],
  [['--sim', '--replay', 'latest'], 2, /cannot be used with/],
  [['--sim', '--ns', 'other'], 2, /--ns other: no such nameservice/],
  [['--sim', '/nowhere'], 1, /\/nowhere: no such directory/],
])('dash %j is refused', async (words, code, message) => {
  expect(await halab(words)).toMatchObject({ code, err: expect.stringMatching(message) });
});
