/** The dashboard's header, cards and failover panel, and `halab status`, tested against the simulator. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { endRuns, mutated } from '../sim/compiled.js';
import { DEFAULT_SHAPE, seedsOf } from './cases.js';
import { judgeHeadlines } from './headline.js';

/** Compound faults in which it is hard to tell whether a failover can proceed. */
const HARD_SEEDS = process.env.ORACLE_SEEDS ? [] : [178, 5034, 5092, 5128, 5164, 5218, 5286, 5298];
const seeds = [...seedsOf(1, 25), ...HARD_SEEDS];

test('every statement is true', { timeout: 60_000 * seeds.length }, async () => {
  const counts = {};
  const reports = [];
  for (const seed of seeds) {
    const { judged, wrong } = await judgeHeadlines(seed);
    for (const kind of judged) counts[kind] = (counts[kind] ?? 0) + 1;
    reports.push(...wrong.slice(0, 1).map(({ report }) => report));
  }
  if (process.env.ORACLE_SEEDS) console.info(counts);
  expect(reports.length, reports.join('\n\n')).toBe(0);
  if (!process.env.ORACLE_SEEDS)
    expect(Object.keys(counts)).toEqual(
      expect.arrayContaining(['writes', 'no writes', 'no active', 'running failover']),
    );
});

const kill =
  (...targets) =>
  async (arena) =>
    arena.kill(await arena.resolve(targets));

const hold = (state) => async (arena) => arena.inflict({ type: 'hold', state, on: await arena.parties(['active']) });

/** The successor cannot ask the old active to step down, and the fencing method only pretends to stop it. */
async function promoteSecond(arena) {
  await arena.inflict({
    type: 'refuse',
    from: await arena.parties(['standby-zkfc']),
    to: await arena.parties(['active']),
  });
  await kill('active-zkfc')(arena);
  await arena.lab.until('two actives', () => [...arena.lab.haStates.values()].every((state) => state === 'ACTIVE'));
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
    file: 'dashboard/views/failover-title.ts',
    find: 'if (!isUnderWay)',
    replace: 'if (false)',
    inject: kill('zkfc'),
    caughtBy: 'running failover',
  },
  {
    name: 'a running failover is denied',
    file: 'dashboard/views/failover-title.ts',
    find: 'if (!isUnderWay)',
    replace: 'if (true)',
    inject: async (arena) => arena.losePower(await arena.parties(['active-host'])),
    caughtBy: 'no failover',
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
];

afterAll(endRuns);

test.each(MUTANTS)('the oracle fails if $name', async ({ inject, caughtBy, ...mutation }) => {
  const directory = mutated(mutation);
  const mutant = {};
  for (const file of ['dashboard/status-text.js', 'dashboard/frame.js', 'dashboard/history/history.js'])
    if (existsSync(join(directory, file))) Object.assign(mutant, await import(join(directory, file)));
  const options = { inject, shape: DEFAULT_SHAPE };
  expect((await judgeHeadlines(1, options)).wrong).toEqual([]);
  expect((await judgeHeadlines(1, { ...options, mutant })).wrong.map(({ kind }) => kind)).toContain(caughtBy);
});
