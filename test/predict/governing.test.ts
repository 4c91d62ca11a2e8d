/**
 * The table of governing keys, held to the simulator: each key that is said to govern a phase changes it when it is
 * changed, with the same seed; and a configuration that is said to get stuck does.
 */
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { draftPlan, type KeyOverrides } from '../../src/cluster/plan/draft.js';
import { FAILURE_NAMES, type FailureName } from '../../src/predict/failure-name.js';
import { GOVERNORS } from '../../src/predict/governing.js';
import type { Sample } from '../../src/predict/sample.js';
import { simulate } from '../../src/predict/simulate.js';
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

async function sampleOf(failure: FailureName, keys: KeyOverrides = {}, from = source, seed = 5): Promise<Sample> {
  const answer = await simulate({ source: from, profile: undefined, keys, failure, seed });
  if ('error' in answer) throw new Error(answer.error.text);
  return answer.sample;
}

const drafted = await draftPlan(source);
const cases = FAILURE_NAMES.flatMap((failure) =>
  Object.entries(GOVERNORS[failure]).flatMap(([phase, keys]) =>
    keys
      .filter(({ unseen, when }) => unseen !== true && when?.(drafted) !== false)
      .map(({ key, of }) => ({ failure, phase: phase as Phase, key, of })),
  ),
);

const before = new Map<FailureName, Promise<Sample>>();
/** With the keys as the directory has them: one run for all who ask. */
function usual(failure: FailureName): Promise<Sample> {
  if (!before.has(failure)) before.set(failure, sampleOf(failure));
  return before.get(failure)!;
}

describe('a key that governs a phase changes it', { timeout: 120_000 }, () => {
  test.each(cases)('$failure, $phase: $key', async ({ failure, phase, key, of }) => {
    const was = (await usual(failure)).phases[phase]!;
    const is = (await sampleOf(failure, { [of]: { [key]: OTHER[key]! } })).phases[phase]!;
    expect(was).toBeGreaterThan(500);
    expect(Math.abs(is - was) / was).toBeGreaterThan(0.15);
  });
});

test('a dark host that carries the leader too costs syncLimit ticks more', { timeout: 60_000 }, async () => {
  const book = join(import.meta.dirname, '../../configs/book');
  // Seed 7 lets another server lead and another NameNode be active: both on m2.
  const expireMs = async (syncLimit: string): Promise<number> =>
    (await sampleOf('host-dark', { zoo: { syncLimit } }, book, 7)).phases.expire!;
  const [few, many] = [await expireMs('5'), await expireMs('10')];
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
