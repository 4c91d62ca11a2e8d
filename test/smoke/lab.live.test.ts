/** One real lab, driven through `halab` and the lab's `hdfs` as a user drives it. It needs no program but Node. */
import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { guardLab } from '../../src/cluster/process/guard.js';
import { strayProcesses } from '../../src/cluster/process/strays.js';

const HALAB = fileURLToPath(new URL('../../lab/bin/halab', import.meta.url));

/**
 * These timers detect a process that has stopped responding. Here no process does: a killed NameNode's connections
 * close at once. With the short values of the fast profile, a busy machine could cause a failover of its own.
 */
const FAILURE_DETECTORS = {
  'maxSessionTimeout': 60_000,
  'syncLimit': 120,
  'initLimit': 120,
  'ha.zookeeper.session-timeout.ms': 60_000,
  'ha.health-monitor.rpc-timeout.ms': 60_000,
  'ha.failover-controller.graceful-fence.rpc-timeout.ms': 60_000,
  'ha.failover-controller.cli-check.rpc-timeout.ms': 60_000,
  'dfs.qjournal.write-txns.timeout.ms': 60_000,
  'dfs.namenode.heartbeat.recheck-interval': 60_000,
};

/** Kills what is left of a lab, in whatever state it is. */
async function killProcesses(dir: string): Promise<void> {
  for (let left = strayProcesses(dir); left.length > 0; left = strayProcesses(dir)) {
    for (const pid of left) {
      try {
        process.kill(pid, 'SIGKILL');
      } catch {
        // It has just exited.
      }
    }
    await sleep(20);
  }
}

test('a lab starts, fails over on request, survives kill-active, shows the new active and stops', async (context) => {
  const home = mkdtempSync(join(tmpdir(), 'halab-smoke-'));
  // The lab derives its loopback addresses from its directory, and reserves them.
  const dir = join(home, 'the lab 实验室');
  const inherited = Object.entries(process.env).filter(([name]) => !/^(HALAB|HADOOP)_/.test(name));
  const env = { ...Object.fromEntries(inherited), XDG_STATE_HOME: join(home, 'state') };
  // The guard stops the lab if this process is killed.
  const guard = guardLab(dir, 'wipe', env);
  context.onTestFinished(async () => {
    await killProcesses(dir);
    guard.dismiss();
    rmSync(home, { recursive: true, force: true });
  });

  /** Resolves with the standard output. Rejects with all output unless the exit code is 0. */
  const halab = (command: string, args: readonly string[] = [], stdin = '') =>
    new Promise<string>((resolve, reject) => {
      const options = { env, signal: context.signal, killSignal: 'SIGKILL' } as const;
      const child = execFile(HALAB, [command, '--dir', dir, ...args], options, (error, stdout) =>
        error === null ? resolve(stdout) : reject(new Error(`exit code ${error.code}: ${error.message}\n${stdout}`)),
      );
      // A command that reads nothing may have exited already.
      child.stdin?.on('error', () => {}).end(stdin);
    });
  const hdfs = (line: string, stdin = '') => halab('shell', ['m3', '--', 'hdfs', ...line.split(' ')], stdin);
  const states = async () => (await hdfs('haadmin -getAllServiceState')).trim().split(/\s+/);

  const settings = Object.entries(FAILURE_DETECTORS).flatMap(([key, value]) => ['--set', `${key}=${value}`]);
  expect(await halab('up', ['--profile', 'fast', '--datanodes', '1', ...settings])).toContain('is up: nn1 is active');
  // Where hosts share 127.0.0.1, as on macOS, their ports are shifted.
  const [nn1, nn2] = JSON.parse(readFileSync(join(dir, 'lab.json'), 'utf8'))
    .hosts.slice(0, 2)
    .map(({ name, portShift }) => `${name}:${9000 + portShift}`);
  expect(await states()).toEqual([nn1, 'active', nn2, 'standby']);
  await hdfs('dfs -D dfs.replication=1 -put - /file', 'written before both failovers');

  const target = nn2.replace(':', '/[\\d.]+:');
  expect(await hdfs('haadmin -failover nn1 nn2')).toMatch(
    new RegExp(`^Failover to NameNode at ${target} successful\n$`),
  );
  expect(await states()).toEqual([nn1, 'standby', nn2, 'active']);

  const before = strayProcesses(dir);
  const { rounds } = JSON.parse(await halab('kill-active', ['--json']));
  expect(rounds).toMatchObject([
    { passed: true, killed: ['nn2'], from: 'nn2', to: 'nn1', readBack: true, missing: [], conflicts: [] },
  ]);
  expect(rounds[0].hdfsAcknowledged).toBeGreaterThan(0);
  // Three ZooKeeper servers, three JournalNodes, two NameNodes, two ZKFCs and a DataNode. One process was replaced.
  const after = strayProcesses(dir);
  expect([before.length, after.length, after.filter((pid) => !before.includes(pid)).length]).toEqual([11, 11, 1]);
  expect(await states()).toEqual([nn1, 'active', nn2, 'standby']);
  expect(await hdfs('dfs -cat /file')).toBe('written before both failovers');

  // The picture is the frame that a terminal shows.
  const picture = join(home, 'dashboard.svg');
  await halab('dash', ['--svg', picture]);
  const frame = readFileSync(picture, 'utf8').replace(/<[^>]*>/g, '');
  expect(frame).toMatch(/halab book .* nn1 ACTIVE/);
  expect(frame).toMatch(/nn1 +● ACTIVE.*nn2 +standby/);
  expect(frame).toContain('Failover nn2 → nn1');

  await halab('kill', ['nn2']);
  await expect(halab('kill-active')).rejects.toThrow(/^exit code 1: .*nothing was killed: no standby/s);
  expect(strayProcesses(dir)).toHaveLength(10);

  expect(await halab('down')).toContain('is down');
  expect(strayProcesses(dir)).toEqual([]);

  // A busy machine can add a wait that has no fault.
  const { outages } = JSON.parse(await halab('show', ['--outages', '--json']));
  expect(outages.filter(({ from, to }) => from !== to)).toMatchObject([
    { from: 'nn1', to: 'nn2', cause: 'graceful failover', durationFrom: 'events' },
    { from: 'nn2', to: 'nn1', cause: 'nn2 killed', durationFrom: 'writer' },
  ]);
});
