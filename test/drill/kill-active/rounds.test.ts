/** The rounds of `kill-active` on a simulated cluster: targets, verdicts, refusals, and the state that they leave. */
import { describe, expect, test } from 'vitest';
import { mappedRoles } from '../../../src/base/cluster-map.js';
import { drillLines, drillViewOf } from '../../../src/dashboard/drill-view.js';
import { plainText } from '../../../src/dashboard/text.js';
import { runKillRounds, type RoundsOptions } from '../../../src/drill/kill-active/rounds.js';
import { roundsJson, roundsText } from '../../../src/drill/kill-active/text.js';
import { failureLines, rowOf, seriesOf } from '../../../src/report/rounds.js';
import { PLAIN_STYLE } from '../../../src/report/text-page.js';
import { inSmallCluster, type SmallCluster } from '../../small-cluster.js';

/** `killed` lists the processes that the simulator saw being killed. */
async function killActive({ arena }: SmallCluster, options: Partial<RoundsOptions> = {}) {
  const killed: string[] = [];
  const progress: string[] = [];
  arena.listen({ onEnd: ({ role, how }) => how === 'kill' && killed.push(role) });
  // The writers wait for each reply, so latency reduces the number of writes to simulate.
  const writers = ['client-1', 'client-2'];
  for (const id of writers) arena.client(id);
  await arena.inflict({ type: 'delay', delayMs: 50, from: writers, to: ['*'] });
  const outcome = await runKillRounds(arena, {
    target: 'active',
    rounds: 1,
    limitMs: 5000,
    profile: 'fast',
    source: '',
    repeat: '',
    user: arena.lab.user,
    commandLine: (args) => `halab ${args}`,
    say: (text) => progress.push(text),
    ...options,
  });
  const text = roundsText(outcome, PLAIN_STYLE, false);
  return { ...outcome, results: outcome.rounds.map(({ result }) => result), text, killed, progress };
}

const stopped = ({ arena }: SmallCluster) =>
  mappedRoles(arena.map).flatMap(({ id }) => (arena.isRunning(id) ? [] : id));

/** Every role runs, and the round has removed its directory and its znode. */
async function expectRestored(cluster: SmallCluster) {
  expect(stopped(cluster)).toEqual([]);
  expect(await cluster.run('dfs -ls -C /')).toBe('');
  if (cluster.arena.map.automaticFailover)
    expect((await cluster.arena.command(['zkCli.sh', 'ls', '/'])).stdout).toContain('[hadoop-ha, zookeeper]');
}

/** Calls `action` once, when the round kills its first process. */
function atKill({ arena }: SmallCluster, action: () => unknown) {
  const stop = arena.listen({
    onEnd() {
      stop();
      action();
    },
  });
}

const NOTHING_LOST = { passed: true, readBack: true, missing: [], conflicts: [], outageOpen: false };

describe('a budget for the outage', () => {
  const slowFence = { settings: { 'dfs.ha.fencing.methods': 'shell(sleep 2)' } };

  test('passes an outage of exactly its length, and fails a longer one', async () => {
    const under = (maxOutageMs?: number) => inSmallCluster(slowFence, (it) => killActive(it, { maxOutageMs }));
    const [unbounded] = (await under()).results;
    expect(unbounded).not.toHaveProperty('withinMaxOutage');
    const lengthMs = Math.ceil(unbounded.outageMs);
    expect(await under(lengthMs)).toMatchObject({ passed: true, results: [{ withinMaxOutage: true }] });
    expect(await under(lengthMs - 1)).toMatchObject({ passed: false, results: [{ withinMaxOutage: false }] });
  });

  test('judges every round, and names the one that exceeded it', () =>
    inSmallCluster({}, async (cluster) => {
      atKill(cluster, () => cluster.arena.inflict({ type: 'hold', state: 'safe-mode', on: ['nn2'] }, { forMs: 2000 }));
      const seen = await killActive(cluster, { rounds: 2, maxOutageMs: 1500 });
      expect(seen.passed).toBe(false);
      expect(roundsJson(seen)).toMatchObject({
        passed: 1,
        failed: 1,
        error: expect.stringMatching(/^the outage exceeded the budget of 1.5 s: 2[.\d]* s in round 1$/),
        rounds: [
          { passed: false, maxOutageMs: 1500, withinMaxOutage: false },
          { passed: true, maxOutageMs: 1500, withinMaxOutage: true },
        ],
      });
      const rows = seen.rounds.map(({ run, result }) => rowOf(run, result.from));
      expect(failureLines(seriesOf(rows, 2))).toEqual([expect.stringMatching(/^Round 1: .*budget of --max-outage/)]);
      expect(seen.text).toMatch(/^FAILED/);
      expect(seen.text).toMatch(/failed +the longest .*at most 1.5 s .*: 2[.\d]* s \(the budget of\s+--max-outage\)/s);
      await expectRestored(cluster);
    }));

  test('is not met by an outage that has not ended', () =>
    inSmallCluster({}, async (cluster) => {
      atKill(cluster, () => cluster.arena.inflict({ type: 'hold', state: 'safe-mode', on: ['nn2'] }));
      const seen = await killActive(cluster, { limitMs: 1000, maxOutageMs: 3_600_000 });
      expect(seen).toMatchObject({ passed: false, results: [{ outageOpen: true, withinMaxOutage: false }] });
    }));

  test('extends the default time limit', () =>
    inSmallCluster({}, async (cluster) => {
      const { progress } = await killActive(cluster, { limitMs: undefined, maxOutageMs: 600_000 });
      expect(progress).toContain('waiting up to 10 min for a new active to acknowledge a write');
    }));

  test("covers ZooKeeper's outage if its leader is the target", () =>
    inSmallCluster({ quorum: 3 }, async (cluster) => {
      const seen = await killActive(cluster, { target: 'zk-leader', maxOutageMs: 200 });
      expect(seen.results[0].outageMs).toBeLessThan(200);
      expect(seen.error?.message).toMatch(/^the outage exceeded the budget of 200 ms: [.\d]+ m?s of ZooKeeper$/);
    }));
});

describe('a round that passes', () => {
  test.each([
    { target: 'active', killed: ['nn1'], outageMs: [0, 500] },
    // Without its ZKFC, the old active serves until it is asked to step down.
    { target: 'zkfc', killed: ['zkfc1'], outageMs: [0, 500] },
    // No ZKFC is left to close the session, which expires after 2 s.
    { target: 'host', killed: ['nn1', 'zkfc1'], outageMs: [1500, 3000] },
  ] as const)(
    '--target $target fails over, and restarts what it killed',
    ({ target, killed, outageMs: [least, most] }) =>
      inSmallCluster({}, async (cluster) => {
        const seen = await killActive(cluster, { target });
        expect(seen).toMatchObject({ passed: true, error: undefined, killed });
        expect(seen.results).toMatchObject([{ ...NOTHING_LOST, killed, from: 'nn1', to: 'nn2', failedOver: true }]);
        expect(seen.results[0]?.hdfsAcknowledged).toBeGreaterThan(0);
        expect(seen.results[0]?.outageMs).toSatisfy((ms) => ms > least && ms < most);
        expect(seen.text).toMatch(/^PASSED {2}Outage .*Failover nn1 → nn2.* acknowledged by HDFS, 0 lost/s);
        expect(cluster.states).toEqual({ nn1: 'STANDBY', nn2: 'ACTIVE' });
        await expectRestored(cluster);
      }),
  );

  test('--target jn keeps the active, and returns the JournalNode to the quorum', () =>
    inSmallCluster({ failover: 'manual', quorum: 3 }, async (cluster) => {
      const seen = await killActive(cluster, { target: 'jn' });
      expect(seen).toMatchObject({ passed: true, killed: [expect.stringMatching(/^jn\d$/)] });
      expect(seen.results).toMatchObject([{ ...NOTHING_LOST, killed: seen.killed, to: 'nn1', failedOver: false }]);
      await expectRestored(cluster);
      // This write needs the restarted JournalNode.
      await cluster.kill(seen.killed[0] === 'jn1' ? 'jn2' : 'jn1');
      await cluster.run('dfs -mkdir /after');
    }));

  test("--target zk-leader keeps the active, and measures ZooKeeper's outage", () =>
    inSmallCluster({ quorum: 3 }, async (cluster) => {
      const killed = (await cluster.arena.resolve(['zk-leader'])).map(({ id }) => id);
      const seen = await killActive(cluster, { target: 'zk-leader' });
      expect(seen).toMatchObject({ passed: true, killed });
      expect(seen.results).toMatchObject([{ ...NOTHING_LOST, failedOver: false, zooKeeperOutageOpen: false }]);
      expect(seen.results[0]?.zooKeeperOutageMs).toBeGreaterThan(Number(seen.results[0]?.outageMs));
      expect(cluster.eventsOf('HaStateChanged')).toEqual([]);
      await expectRestored(cluster);
    }));

  test('with manual failover, the round promotes the standby itself', () =>
    inSmallCluster({ failover: 'manual' }, async (cluster) => {
      const seen = await killActive(cluster);
      expect(seen.results).toMatchObject([{ ...NOTHING_LOST, manual: true, to: 'nn2' }]);
      expect(seen.progress.join('\n')).toContain('hdfs haadmin -ns ns -transitionToActive --forceactive nn2');
      expect(cluster.states).toEqual({ nn1: 'STANDBY', nn2: 'ACTIVE' });
      await expectRestored(cluster);
    }));

  test('the second round kills the new active, and the report lists both', () =>
    inSmallCluster({}, async (cluster) => {
      const seen = await killActive(cluster, { rounds: 2 });
      expect(seen).toMatchObject({ passed: true, killed: ['nn1', 'nn2'] });
      const outages = seen.results.map(({ outageMs }) => outageMs);
      expect(roundsJson(seen)).toMatchObject({
        passed: 2,
        failed: 0,
        outageMs: { least: Math.min(...outages), most: Math.max(...outages) },
      });
      expect(seen.text).toMatch(/^PASSED {2}Median outage .*2 rounds.*\nnn1 -> nn2 .*\nnn2 -> nn1 /s);
      const [first, second] = seen.rounds.map(({ run }) => run.round);
      expect(first).toMatchObject({ number: 1, of: 2, from: 'nn1', earlier: [] });
      expect(second).toMatchObject({ series: first?.series, number: 2, earlier: [{ longestOutageMs: outages[0] }] });
      expect(cluster.states).toEqual({ nn1: 'ACTIVE', nn2: 'STANDBY' });
    }));
});

describe('a round that fails', () => {
  test('an acknowledged write that is missing fails the round, although the failover worked', () =>
    inSmallCluster({}, async (cluster) => {
      let lost = '';
      const loseWrite = async () => {
        lost = (await cluster.run('dfs -ls -C -d /halab-kill-active-*/w0-0')).trim();
        await cluster.run(`dfs -rm -r ${lost}`);
      };
      atKill(cluster, loseWrite);
      const seen = await killActive(cluster);
      expect(seen.passed).toBe(false);
      expect(seen.results).toMatchObject([
        { passed: false, failedOver: true, missing: [`${lost} was acknowledged by nn1 but is missing`] },
      ]);
      expect(seen.text).toMatch(/^FAILED.* 1 lost/s);
    }));

  test('a lost write in the first of two rounds fails the run, although the second passes', () =>
    inSmallCluster({}, async (cluster) => {
      atKill(cluster, () => cluster.run('dfs -rm -r /halab-kill-active-*/w0-0'));
      const seen = await killActive(cluster, { rounds: 2 });
      expect(seen.results.map(({ passed }) => passed)).toEqual([false, true]);
      expect(seen).toMatchObject({ passed: false, error: undefined });
      expect(roundsJson(seen)).toMatchObject({ passed: 1, failed: 1 });
      expect(seen.text).toMatch(/^FAILED/);
    }));

  test('two active NameNodes fail the round, and are reported as a conflict', () =>
    inSmallCluster({ failover: 'manual', quorum: 3 }, async (cluster) => {
      atKill(cluster, async () => {
        await cluster.run('haadmin -failover nn1 nn2');
        await cluster.run('haadmin -transitionToActive --forceactive nn1');
      });
      const seen = await killActive(cluster, { target: 'jn' });
      expect(seen.results).toMatchObject([
        { passed: false, conflicts: [expect.stringMatching(/^nn1 became active while nn2 was still active/)] },
      ]);
    }));

  test('a takeover after the limit fails the round, no round follows, and the NameNode is restarted', () =>
    inSmallCluster({ settings: { 'dfs.ha.fencing.methods': 'shell(sleep 2)' } }, async (cluster) => {
      const seen = await killActive(cluster, { limitMs: 1000, rounds: 2 });
      expect(seen).toMatchObject({
        passed: false,
        killed: ['nn1'],
        error: { code: 'NO_TAKEOVER', message: 'no other NameNode acknowledged a write within 1 s' },
      });
      expect(roundsJson(seen)).toMatchObject({ passed: 0, failed: 1 });
      expect(seen.results[0]?.outageMs).toBeGreaterThan(2000);
      expect(seen.text).toMatch(/^FAILED/);
      await expectRestored(cluster);
    }));

  test('a new active that accepts no write leaves the outage open', () =>
    inSmallCluster({}, async (cluster) => {
      atKill(cluster, () => cluster.arena.inflict({ type: 'hold', state: 'safe-mode', on: ['nn2'] }));
      const seen = await killActive(cluster, { limitMs: 1000 });
      expect(cluster.states.nn2).toBe('ACTIVE');
      expect(seen).toMatchObject({ passed: false, error: { code: 'NO_TAKEOVER' } });
      expect(roundsJson(seen)).toMatchObject({ failed: 1, outageMs: null, rounds: [{ outageOpen: true }] });
      expect(seen.text).toMatch(/^FAILED {2}Outage still open/);
    }));

  test('a later round that cannot begin makes the result incomplete', () =>
    inSmallCluster({}, async (cluster) => {
      atKill(cluster, () => cluster.kill('zkfc1'));
      const seen = await killActive(cluster, { rounds: 2 });
      expect(seen).toMatchObject({ passed: false, results: [{ passed: true }] });
      expect(seen.error?.message).toMatch(/^round 2\/2: nothing was killed: .*zkfc1/s);
      expect(seen.text).toMatch(/^INCOMPLETE/);
    }));

  test('an interrupted round restores the cluster before it rejects', () =>
    inSmallCluster({}, async (cluster) => {
      const interruption = new AbortController();
      atKill(cluster, () => interruption.abort('interrupted'));
      await expect(killActive(cluster, { signal: interruption.signal })).rejects.toBe('interrupted');
      await expectRestored(cluster);
    }));

  test('an interruption reports the rounds that passed, and a dashboard shows the last one as interrupted', () =>
    inSmallCluster({}, async (cluster) => {
      const interruption = new AbortController();
      const [reported, headings] = [[], []];
      const finish = (result) =>
        headings.push(
          plainText(drillLines(drillViewOf({ meta: result, progress: { steps: [] }, result }, false), 80, 1)[0]),
        );
      const options = {
        rounds: 3,
        signal: interruption.signal,
        say: (text) =>
          text.startsWith('round 2/3: waiting up to') &&
          text.includes('acknowledge') &&
          interruption.abort('interrupted'),
        openRecording: async () => ({ id: 'run', append() {}, finish, close() {} }),
        onInterrupted: (rounds) => reported.push(rounds),
      };
      await expect(killActive(cluster, options)).rejects.toBe('interrupted');
      expect(reported.map(roundsJson)).toMatchObject([
        { passed: 1, failed: 0, error: 'interrupted after 1 of 3 rounds' },
      ]);
      expect(roundsText(reported[0], PLAIN_STYLE, false)).toMatch(/^INCOMPLETE .*1 round/);
      expect(headings.map((text) => text.split('  ')[0])).toEqual(['drill PASSED', 'drill interrupted']);
    }));
});

describe('nothing is killed', () => {
  async function expectRefusal(cluster: SmallCluster, options: Partial<RoundsOptions>, reason: RegExp, remedy: string) {
    const before = stopped(cluster);
    await expect(killActive(cluster, options)).rejects.toMatchObject({
      code: 'NOT_READY',
      message: expect.stringMatching(reason),
      remedy: expect.stringContaining(remedy),
    });
    expect(stopped(cluster)).toEqual(before);
    expect(cluster.eventsOf('RoleStarted')).toEqual([]);
  }

  test('without a standby', () =>
    inSmallCluster({}, async (cluster) => {
      await cluster.kill('nn2');
      for (const target of ['active', 'zkfc', 'host'] as const)
        await expectRefusal(cluster, { target }, /^nothing was killed: no standby/, 'halab start nn2');
    }));

  test('if the standby is still starting when the limit is reached', () =>
    inSmallCluster({}, async (cluster) => {
      await cluster.arena.inflict({ type: 'hold', state: 'startup', on: ['nn2'] }, { forMs: 5000 });
      await expectRefusal(cluster, { limitMs: 1000 }, /^nothing was killed: after 1 s of waiting, /, 'raise --timeout');
    }));

  test('if that would leave no JournalNode quorum', () =>
    inSmallCluster({ failover: 'manual', quorum: 3 }, async (cluster) => {
      await cluster.kill('jn3');
      // The first edit of the new active is still on its way to one JournalNode.
      await cluster.pass(200);
      await expectRefusal(cluster, { target: 'jn' }, /would leave no JournalNode quorum/, 'halab start jn3');
    }));

  test('if that would leave no ZooKeeper quorum', () =>
    inSmallCluster({ quorum: 3 }, async (cluster) => {
      await cluster.kill('zk-follower');
      await cluster.pass(2000);
      await expectRefusal(cluster, { target: 'zk-leader' }, /would leave no ZooKeeper quorum/, 'halab start zk');
    }));

  test('if fencing is certain to fail', () =>
    inSmallCluster({ settings: { 'dfs.ha.fencing.methods': 'shell(/bin/false)' } }, (cluster) =>
      expectRefusal(cluster, {}, /^nothing was killed: .*fenc/, 'dfs.ha.fencing.methods'),
    ));

  test('for --target zkfc with manual failover', () =>
    inSmallCluster({ failover: 'manual' }, (cluster) =>
      expectRefusal(cluster, { target: 'zkfc' }, /failover is manual, so there is no ZKFC/, 'Omit --target'),
    ));
});
