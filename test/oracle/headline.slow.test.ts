/** The dashboard's header, cards and failover panel, `status` and `haadmin`, tested against the simulator. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { sleep } from '../../src/host/host.js';
import { endRuns, mutated } from '../sim/compiled.js';
import { DEFAULT_SHAPE, weightedSeeds } from './cases.js';
import { judgeHeadlines } from './headline.js';
import { productionSeeds, seedsOf, tally, trialsOf } from './seeds.js';

/** Compound faults in which it is hard to tell whether a failover can proceed. */
const HARD_SEEDS = process.env.ORACLE_SEEDS
  ? []
  : [39, 64, 152, 178, 368, 379, 389, 5034, 5092, 5128, 5164, 5218, 5286, 5298, 53376, 53440, 53476, 54028, 54321];
/**
 * A write that waits for two rolls on a slow disk, a ZooKeeper observer, an election within one probe, a failover to a
 * frozen standby, a ZKFC that starts beside an unhealthy NameNode, a promotion that outlasts its ZKFC's session, a
 * write that returns after its fault has ended, an election that outlasts its fault, a restarted observer, an
 * answer that a slow disk delays until after a cut, a failover without a ZooKeeper leader, and a promotion that
 * waits for the NameNode's own disk.
 */
const RARE_SEEDS = process.env.ORACLE_SEEDS
  ? []
  : [269729, 477484, 151981, 1105016, 941252, 870155, 870341, 870469, 499945, 1296759, 1296761, 729789];
const seeds = [...seedsOf(1, 25), ...productionSeeds(3), ...HARD_SEEDS, ...RARE_SEEDS, ...weightedSeeds(24)];

const trials = trialsOf(judgeHeadlines);

test.for(seeds)('every statement is true: seed %i', async (seed) => {
  const { wrong } = await trials.of(seed);
  expect(wrong.length, wrong[0]?.report).toBe(0);
});

test('every kind of statement occurs', async () => {
  const counts = tally((await trials.all(seeds)).flatMap(({ judged }) => judged));
  if (process.env.ORACLE_SEEDS) console.info(counts);
  expect(Object.keys(counts)).toEqual(
    expect.arrayContaining([
      'writes',
      'no writes',
      'no active',
      'failing over',
      'ruled out',
      'haadmin',
      'cause',
      'waited',
      'demote',
      'blocked',
      'countdown',
    ]),
  );
});

async function signal(arena, verb, targets) {
  const roles = await arena.resolve(targets);
  await arena[verb](roles);
  return `${verb} ${roles.map(({ id }) => id).join(' ')}`;
}

const kill =
  (...targets) =>
  async (arena) =>
    signal(arena, 'kill', targets);

const hold = (state) => async (arena) => arena.inflict({ type: 'hold', state, on: await arena.parties(['active']) });

/** The successor cannot ask the old active to step down, and the fencing method only pretends to stop it. */
async function promoteSecond(arena) {
  await arena.inflict({
    type: 'refuse',
    from: await arena.parties(['standby-zkfc']),
    to: await arena.parties(['active']),
  });
  const killed = await kill('active-zkfc')(arena);
  await arena.lab.until('two actives', () => [...arena.lab.haStates.values()].every((state) => state === 'ACTIVE'));
  return killed;
}

async function failOver(arena) {
  const [from, to] = await arena.resolve(['active', 'standby']);
  await arena.command(['hdfs', 'haadmin', '-failover', from.id, to.id]);
  return 'haadmin -failover';
}

async function splitEnsemble(arena) {
  const servers = await arena.parties(['zookeeper']);
  await arena.inflict({ type: 'cut', from: servers, to: servers });
  await sleep(arena.clock, 30_000);
  await arena.heal();
}

/** Each has a fault that exposes it, so that it does not depend on what a seed happens to draw. */
const MUTANTS = [
  {
    name: 'status prints "active none" for two actives',
    file: 'dashboard/status-text.ts',
    find: "claims.join(' and ')",
    replace: "(claims.length === 1 ? claims[0] : '')",
    inject: promoteSecond,
    caughtBy: 'status headline',
  },
  {
    name: 'a failover runs although no ZKFC does',
    file: 'dashboard/outlook.ts',
    find: 'if (!isUnderWay)',
    replace: "return 'proceeding'; if (false)",
    inject: kill('zkfc'),
    caughtBy: 'endless failover',
  },
  {
    name: 'a running failover is denied',
    file: 'dashboard/outlook.ts',
    find: 'if (!isUnderWay)',
    replace: "return 'none'; if (false)",
    inject: async (arena) => arena.losePower(await arena.parties(['active-host'])).then(() => 'losePower'),
    caughtBy: 'ruled out',
  },
  {
    name: 'the older of two actives counts as serving',
    file: 'dashboard/history/service.ts',
    find: 'return laterMs > 0',
    replace: 'return laterMs < 0',
    inject: promoteSecond,
    caughtBy: 'no writes',
  },
  {
    name: 'the header hides safe mode',
    file: 'dashboard/frame.ts',
    find: 'isBlocked || role.safeMode',
    replace: 'false',
    inject: hold('safe-mode'),
    caughtBy: 'writes',
  },
  {
    name: 'a dead NameNode keeps its state until the next probe',
    file: 'dashboard/history/status.ts',
    find: '!LASTING.includes(key)',
    replace: 'false',
    inject: kill('active'),
    caughtBy: 'header',
  },
  {
    name: 'a graceful failover detects a failure and fences',
    file: 'account/steps.ts',
    find: "if (phase === 'fence')",
    replace: 'return phase; if (false)',
    inject: failOver,
    caughtBy: 'fence',
  },
  {
    name: 'a failover proceeds without a JournalNode quorum',
    file: 'dashboard/outlook.ts',
    find: 'if (takeover.setback !== undefined)',
    replace: "return 'proceeding'; if (false)",
    inject: (arena) => signal(arena, 'pause', ['jn1', 'jn2', 'active']),
    caughtBy: 'failing over',
  },
  {
    name: 'the cause is a symptom of a healed fault',
    file: 'account/phases.ts',
    find: "'session' : 'lock'",
    replace: "'session' : 'request'",
    inject: splitEnsemble,
    caughtBy: 'cause',
  },
  {
    name: 'a frozen NameNode blocks no client',
    file: 'account/progress.ts',
    find: 'paused.includes(id)',
    replace: 'false',
    inject: (arena) => signal(arena, 'pause', ['active']),
    caughtBy: 'frozen',
  },
];

afterAll(endRuns);

test.each(MUTANTS)('the oracle fails if $name', async ({ inject, caughtBy, ...mutation }) => {
  const directory = mutated(mutation);
  const mutant = {};
  for (const file of ['dashboard/status-text.js', 'dashboard/frame.js', 'dashboard/history/history.js'])
    if (existsSync(join(directory, file))) Object.assign(mutant, await import(join(directory, file)));
  const options = { inject, shape: DEFAULT_SHAPE };
  expect((await judgeHeadlines(2, options)).wrong).toEqual([]);
  expect((await judgeHeadlines(2, { ...options, mutant })).wrong.map(({ kind }) => kind)).toContain(caughtBy);
});

test("the oracle fails if haadmin runs on the active NameNode's isolated host", async () => {
  const inject = (arena) => arena.inflict({ type: 'cut', from: ['m1'], to: ['*'] });
  const options = { inject, shape: DEFAULT_SHAPE };
  expect((await judgeHeadlines(2, options)).wrong).toEqual([]);
  expect((await judgeHeadlines(2, { ...options, host: 'm1' })).wrong.map(({ kind }) => kind)).toContain('haadmin');
});
