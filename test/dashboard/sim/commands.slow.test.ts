/** The `:` commands on a simulated cluster. */
import { expect, test } from 'vitest';
import { simServices } from '../../../src/dashboard/sim/services.js';
import { open, run } from './session.js';

test('commands act and answer as in a lab, and bad ones are refused', async () => {
  const source = await open({ profile: 'fast' });
  for (const [line, exitCode, output, code] of [
    ['hdfs haadmin -getAllServiceState', 0, /m1:9000 +active/],
    ['hdfs getconf -namenodes', 0, 'm1 m2'],
    ['hdfs fsck /', 0, 'is HEALTHY'],
    ['haadmin -failover nn1 nn2', 0, /Failover to NameNode at m2.* successful/],
    ['net delay active jn1 5ms --one-way --for=2s', 0, /^f1 {2}5 ms latency: nn2 → jn1 \(2 s left\)/],
    ['heal f1 --json', 0, /"id": "f1"/],
    ['kill-active', 0, /PASSED[\s\S]*Failover nn2 → nn1/],
    ['pause jn1 --for 1s', 0, 'jn1 paused'],
    ['clock step dn1 -90s --for 1s', 0, /clock/],
    ['hold safe-mode  --for 1s', 0, /safe/],
    ['writer stop --json', 0, /"name": "book"/],
    ['check --wait 60 --json', 0, /"name": "book"/],
    ['kill nn9', 2, 'unknown target nn9', 'UNKNOWN_TARGET'],
    ['disk wipe jn1', 1, 'jn1 is running', 'ALREADY_RUNNING'],
    ['hdfs dfs -put /etc/passwd /', 1, /local|file:/i],
  ])
    expect(await run(source, line), line).toEqual({ exitCode, output: expect.stringMatching(output), code });

  const { actions } = source;
  for (const [line, output] of [
    ['status', /active nn1/],
    ['kill', /missing required argument 'targets'/],
    ['kill nn1 --for', /option '--for <duration>' argument missing/],
    ['kill nn1 --force', /unknown option '--force/],
    ['kill nn1 --name prod', /--name selects a live lab/],
    ['haadmin --dir /x -failover nn1 nn2', /--dir selects a live lab/],
    ['status --cluster /x', /--cluster selects a live lab/],
    ['net cut --help', /^Usage: halab net cut/],
    ['down --wipe', /unknown option '--wipe/],
    ['net cut a b c', /too many arguments for 'cut'/],
    ['net slow', /unknown command 'slow'/],
    ['constructor', /no command constructor/],
  ])
    expect((await run(source, line)).output, line).toMatch(output);
  expect(source.actions).toBe(actions);

  const services = simServices(source);
  expect(await services.complete('ki')).toEqual(['kill', 'kill-active']);
  expect(await services.complete('net cut nn')).toEqual(['nn1', 'nn2']);
  expect(await services.complete('net bridge m1 m2 --')).toEqual(['--over', '--for', '--json', '--help']);
  expect(await services.complete('hdfs haadmin -fa')).toEqual(['-failover']);
  expect(await services.run(['goto', '0:01.5'])).toEqual({ ok: true, output: 'now at 0:01.500' });
  expect(await services.run(['goto', '-0.25s'])).toEqual({ ok: true, output: 'now at 0:01.250' });
  expect((await services.run(['goto', 'soon'])).output).toMatch(/invalid duration/);
});

test.each([
  ['down', 'up', 0],
  ['stop all', 'start all', 2],
])('after %s and %s, only a rehearsed stop waits for the session of the lock', async (stop, start, exitCode) => {
  const source = await open({ profile: 'production' });
  for (const line of [stop, start]) expect(await run(source, line)).toMatchObject({ exitCode: 0 });
  expect(await run(source, 'check --wait 6')).toMatchObject({ exitCode });
});
