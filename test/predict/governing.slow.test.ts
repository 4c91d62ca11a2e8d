/**
 * The governing keys, tested against the simulator: each key that is said to govern a phase changes it when it is
 * changed, with the same seed; and a configuration that is said to get stuck does.
 */
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { type KeyOverrides } from '../../src/cluster/plan/draft.js';
import { type FailureName } from '../../src/predict/failure-name.js';
import type { Sample } from '../../src/predict/sample.js';
import { simulate } from '../../src/predict/simulate.js';
import { timingOf } from '../../src/predict/timing.js';
import type { Phase } from '../../src/account/failover.js';
import { directoryWith } from './files.js';

const source = directoryWith({ hadoop: { 'dfs.ha.fencing.methods': 'sshfence\nshell(/bin/true)' } });

/** What a key is changed to, from what the directory says. */
const OTHER: Readonly<Record<string, string>> = {
  'ha.zookeeper.session-timeout.ms': '20000',
  tickTime: '8000',
  'ipc.client.connect.retry.interval': '3000',
  'ha.failover-controller.graceful-fence.connection.retries': '3',
  'ipc.client.connect.timeout': '2000',
  'dfs.ha.fencing.ssh.connect-timeout': '9000',
  'ha.health-monitor.rpc-timeout.ms': '20000',
  'dfs.ha.zkfc.nn.http.timeout.ms': '2000',
  'ha.failover-controller.graceful-fence.rpc-timeout.ms': '2000',
  'dfs.qjournal.write-txns.timeout.ms': '8000',
};

async function sampleOf(failure: FailureName, keys: KeyOverrides = {}, from = source, run = 1): Promise<Sample> {
  const timing = timingOf(failure, run, 3);
  const answer = await simulate({ source: from, profile: undefined, keys, failure, seed: 5, timing, hadoop: '3.3.6' });
  if ('error' in answer) throw new Error(answer.error.text);
  return answer.sample;
}

const RETRIES = 'ha.failover-controller.graceful-fence.connection.retries';
const SESSION = ['ha.zookeeper.session-timeout.ms', 'tickTime'];
const REFUSED = ['ipc.client.connect.retry.interval'];

const GOVERNED = {
  'active-killed': { fence: REFUSED },
  'zkfc-killed': { expire: SESSION },
  'host-killed': { expire: SESSION, fence: REFUSED },
  'active-stopped': { fence: REFUSED },
  'host-stopped': { expire: SESSION, fence: REFUSED },
  'host-dark': {
    expire: SESSION,
    fence: ['ipc.client.connect.timeout', RETRIES, 'dfs.ha.fencing.ssh.connect-timeout'],
  },
  'active-frozen': {
    detect: ['ha.health-monitor.rpc-timeout.ms', 'dfs.ha.zkfc.nn.http.timeout.ms'],
    fence: ['ha.failover-controller.graceful-fence.rpc-timeout.ms'],
  },
  'journal-majority-dark': { detect: ['dfs.qjournal.write-txns.timeout.ms'] },
};

const cases = Object.entries(GOVERNED).flatMap(([failure, phases]) =>
  Object.entries(phases).flatMap(([phase, keys]) =>
    keys.map((key) => ({ failure, phase: phase as Phase, key, of: key === 'tickTime' ? 'zoo' : 'hadoop' })),
  ),
);

const before = new Map<FailureName, Promise<Sample>>();
/** With the keys as the directory has them: one run for all who ask. */
function usual(failure: FailureName): Promise<Sample> {
  if (!before.has(failure)) before.set(failure, sampleOf(failure));
  return before.get(failure)!;
}

describe('a key that governs a phase changes it', { timeout: 120_000 }, () => {
  test.each(Object.entries(GOVERNED))('%s names exactly these keys', async (failure, expected) => {
    const named = Object.entries((await usual(failure)).keys).filter(([, keys]) => keys.length > 0);
    expect(Object.fromEntries(named)).toEqual(expected);
  });

  test.each(cases)('$failure, $phase: $key', async ({ failure, phase, key, of }) => {
    const was = (await usual(failure)).phases[phase]!;
    const is = (await sampleOf(failure, { [of]: { [key]: OTHER[key]! } })).phases[phase]!;
    expect(was).toBeGreaterThan(500);
    expect(Math.abs(is - was) / was).toBeGreaterThan(0.15);
  });
});

test.each(['0', '6'])('%s graceful-fence retries leave the one retry after a refused connection', async (retries) => {
  const { phases } = await sampleOf('active-killed', { hadoop: { [RETRIES]: retries } });
  expect(phases.fence).toBe((await usual('active-killed')).phases.fence);
});

test('a dark host that carries the leader too costs syncLimit ticks more', { timeout: 60_000 }, async () => {
  const book = join(import.meta.dirname, '../../configs/book');
  // In the last run, the leader and the active NameNode are both on m2.
  const samples = [];
  for (const syncLimit of ['5', '10']) samples.push(await sampleOf('host-dark', { zoo: { syncLimit } }, book, 2));
  expect(samples[0].keys.expire).toContain('syncLimit');
  const [few, many] = samples.map(({ phases }) => phases.expire);
  expect(few).toBeGreaterThan(15_000);
  expect(many - few).toBeGreaterThan(7000);
});

test('sshfence alone never gets over a dark host; with a second method it does', { timeout: 120_000 }, async () => {
  const alone = directoryWith({ hadoop: { 'dfs.ha.fencing.methods': 'sshfence' } });
  expect((await sampleOf('host-dark', {}, alone)).totalMs).toBeUndefined();
  expect((await usual('host-dark')).totalMs).toBeLessThan(60_000);
});

test('the same seed gives the same times', { timeout: 60_000 }, async () => {
  expect(await sampleOf('active-killed')).toEqual(await usual('active-killed'));
});

test('a client that the old active goes on serving is not counted as stopped', async () => {
  const { totalMs, application } = await usual('zkfc-killed');
  expect(totalMs).toBeGreaterThan(5000);
  expect(application.ms).toBeLessThan(2000);
  const killed = await usual('host-killed');
  expect(killed.application.ms).toBeGreaterThan(killed.totalMs - 100);
});

test('an application stays with a frozen NameNode that nobody kills, unless its calls have a limit', {
  timeout: 120_000,
}, async () => {
  const unkilled = directoryWith({ hadoop: { 'dfs.ha.fencing.methods': 'shell(/bin/true)' } });
  const after = async (limitMs: string, from: string): Promise<number | undefined> =>
    (await sampleOf('active-frozen', { hadoop: { 'ipc.client.rpc-timeout.ms': limitMs } }, from)).application!.ms;
  expect(await after('0', unkilled)).toBeUndefined();
  expect(await after('10000', unkilled)).toBeGreaterThan(70_000);
  // sshfence kills it, and the connection with it.
  expect(await after('0', source)).toBeGreaterThan(70_000);
});
