/** The verdict of kill-active, tested against an independent writer in the simulator. */
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { roundsJson, roundsText } from '../../src/drill/kill-active/text.js';
import { PLAIN_STYLE } from '../../src/report/text-page.js';
import { dist, endRuns, mutated } from '../sim/compiled.js';
import { DEFAULT_SHAPE, inCase, weightedSeeds } from './cases.js';
import { falseStatements, witnessedKill, witnessOutageMs } from './kill-active.js';
import { productionSeeds, seedsOf } from './seeds.js';

afterAll(endRuns);

const inLab = (work, settings = {}) => inCase(1, work, { shape: { ...DEFAULT_SHAPE, settings } });
const kill = async (arena, ...targets) => arena.kill(await arena.resolve(targets));
const holdSafeMode = (arena) => async () =>
  arena.inflict({ type: 'hold', state: 'safe-mode', on: await arena.parties(['standby']) });

async function expectClean({ arena, hdfs }) {
  expect(await hdfs('dfs -ls -C /')).toBe('/stored-0\n/witness\n');
  expect((await arena.command(['zkCli.sh', 'ls', '/'])).stdout).toMatch(/\[(hadoop-ha, )?zookeeper\]/);
}

test.each([...seedsOf(1, 10), ...productionSeeds(3), ...weightedSeeds()])(
  'random faults before the round and at the kill, seed %i',
  (seed) =>
    inCase(seed, async ({ arena, dice, injectFaults }) => {
      const faults = await injectFaults();
      const target = dice.pick(['active', 'active', 'active', 'zkfc', 'host', 'jn', 'zk-leader']);
      const sabotages = [holdSafeMode(arena), () => kill(arena, 'standby'), () => kill(arena, 'jn:majority')];
      const sabotage = target === 'active' && dice.chance(0.4) ? dice.pick(sabotages) : undefined;
      const seen = await witnessedKill(arena, { target, sabotage });
      expect(falseStatements(seen), [target, ...faults, ...seen.said].join('\n')).toEqual([]);
    }),
);

test.each(['active', 'zkfc', 'host', 'jn', 'zk-leader'])('--target %s passes with a dead DataNode', (target) =>
  inLab(async (lab) => {
    const { arena } = lab;
    await arena.kill((await arena.resolve(['active-host'])).filter(({ kind }) => kind === 'datanode'));
    const seen = await witnessedKill(arena, { target });
    expect([seen.refusal ?? seen.error, seen.passed, falseStatements(seen)]).toEqual([undefined, true, []]);
    expect(seen.started.join()).not.toContain('dn');
    expect(Math.abs(seen.rounds[0].result.outageMs - witnessOutageMs(seen))).toBeLessThanOrEqual(200);
    await expectClean(lab);
  }),
);

test('the outage does not include the time that a client waits for an unreachable third NameNode', () =>
  inCase(
    1,
    async ({ arena, pass }) => {
      await arena.losePower([(await arena.resolve(['standby']))[0].host]);
      await pass(20_000);
      const seen = await witnessedKill(arena);
      expect(Math.abs(seen.rounds[0].result.outageMs - witnessOutageMs(seen))).toBeLessThanOrEqual(100);
    },
    { shape: { ...DEFAULT_SHAPE, nameNodes: 3, dedicated: true } },
  ));

test.each([2, 3])('with %i NameNodes, a second round waits for the end of safe mode, and says so', (nameNodes) =>
  inCase(
    1,
    async ({ arena }) => {
      const seen = await witnessedKill(arena, { rounds: 2 });
      expect(seen.passed).toBe(true);
      expect(seen.said.join('\n')).toMatch(/round 2\/2: waiting: .*safe mode.*dfs.namenode.safemode.extension/);
      expect(witnessOutageMs(seen)).toBeLessThan(5000);
    },
    { shape: { ...DEFAULT_SHAPE, nameNodes } },
  ),
);

test('rounds that could not begin prevent a pass', () =>
  inLab(async ({ arena }) => {
    const seen = await witnessedKill(arena, { rounds: 2, limitMs: 5000 });
    expect(seen.error.message).toMatch(/^round 2\/2: nothing was killed: after 5 s of waiting, .*safe mode/);
    expect(roundsText(seen, PLAIN_STYLE, false)).toMatch(/^INCOMPLETE/);
  }));

test.each([
  ['active', 'standby', /no standby/],
  ['jn', 'jn3', /no JournalNode quorum/],
  ['host', 'zk3', /no ZooKeeper quorum/],
])('--target %s is refused at once without %s', (target, dead, reason) =>
  inLab(async ({ arena, pass }) => {
    await kill(arena, dead);
    await pass(15_000);
    const { refusal, killed, said } = await witnessedKill(arena, { target });
    expect([refusal.message, killed, said]).toEqual([expect.stringMatching(reason), [], []]);
    expect(refusal.remedy).toContain('halab start');
  }),
);

test.each(['sshfence', ''])('with manual failover and the fencing method "%s", it promotes the standby', (method) =>
  inLab(
    async (lab) => {
      const seen = await witnessedKill(lab.arena);
      expect(seen.said.join()).toContain('-transitionToActive --forceactive nn2');
      expect(roundsText(seen, PLAIN_STYLE, false)).toMatch(/^PASSED.*manual/s);
      expect(falseStatements(seen)).toEqual([]);
      await expectClean(lab);
    },
    { 'dfs.ha.automatic-failover.enabled': 'false', 'dfs.ha.fencing.methods': method },
  ),
);

test.each([0, 1])('a fencing script is tested by running it (exit code %i)', (unknownExitCode) =>
  inCase(
    1,
    async (lab) => {
      const seen = await witnessedKill(lab.arena, { limitMs: 8000 });
      const fails = unknownExitCode !== 0;
      expect(roundsJson(seen)).toMatchObject({
        failed: Number(fails),
        rounds: [{ outageOpen: fails, readBack: true }],
      });
      expect(falseStatements(seen)).toEqual([]);
      await expectClean(lab);
    },
    {
      shape: { ...DEFAULT_SHAPE, settings: { 'dfs.ha.fencing.methods': 'shell(/opt/fence.sh)' } },
      fencing: { unknownExitCode },
    },
  ),
);

test('an interrupted round restarts the NameNode and removes its files', () =>
  inLab(async (lab) => {
    const controller = new AbortController();
    const seen = await witnessedKill(lab.arena, {
      signal: controller.signal,
      sabotage: () => controller.abort('stop'),
    });
    expect(seen).toMatchObject({ refusal: 'stop', started: [seen.killed[0]] });
    await expectClean(lab);
  }));

test('a new active that rejects writes fails the round, and a mutant that needs no write is caught', async () => {
  const killWith = async (directory) => {
    const { runKillRounds: run } = await import(join(directory, 'drill/kill-active/rounds.js'));
    return inLab(({ arena }) => witnessedKill(arena, { run, sabotage: holdSafeMode(arena) }));
  };
  const seen = await killWith(dist);
  expect(falseStatements(seen)).toEqual([]);
  expect(roundsText(seen, PLAIN_STYLE, false)).toMatch(/^FAILED {2}Outage still open/);
  expect(roundsJson(seen)).toMatchObject({ passed: 0, failed: 1, outageMs: null });
  expect(seen.said.at(-1)).toContain('could not remove the HDFS directory /halab-kill-active-');

  const mutant = mutated(
    {
      file: 'drill/runner/write-evidence.ts',
      find: 'this.#waiting.add(notify);',
      replace: 'this.#clock.after(900, () => resolve(true));',
    },
    { file: 'drill/runner/workload.ts', find: 'isServed ? undefined : lastAckMs', replace: 'undefined' },
  );
  expect(falseStatements(await killWith(mutant))).toContain('passed without a write');
});
