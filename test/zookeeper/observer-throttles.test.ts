/** Observers may be many: they do not all come at once. */
import { expect, test } from 'vitest';
import { THROTTLE_DEFAULTS, type ObserverThrottleConfig } from '../../src/config/throttle-config.js';
import { SimulatedEnsemble } from './simulated-ensemble.js';

const OBSERVERS = [4, 5, 6];
const ALL = [1, 2, 3, ...OBSERVERS];

function ensembleOf(given: Partial<ObserverThrottleConfig>): SimulatedEnsemble {
  const observerThrottle = { ...THROTTLE_DEFAULTS.observerThrottle, ...given };
  return new SimulatedEnsemble(3, {
    observers: 3,
    config: { observerThrottle, commitLogCount: 5, snapshotSizeFactor: -1 },
  });
}

test.each([
  ['snapSyncs', 'SNAP', 50],
  ['diffSyncs', 'DIFF', 0],
] as const)('%s: one too many is sent away and comes again; no follower is', async (limit, mode, nodes) => {
  const ensemble = ensembleOf({ [limit]: 1 });
  ensemble.launch(...ALL);
  const leader = await ensemble.serving(20_000, ...ALL);
  const late = [leader === 1 ? 2 : 1, ...OBSERVERS];
  ensemble.kill(...late);
  await ensemble.client(async (client) => {
    for (let i = 0; i < nodes; i++) await client.create(`/n${i}`, Buffer.alloc(100_000));
  }, leader);
  ensemble.warnings.length = ensemble.events.length = 0;
  ensemble.launch(...late);
  await ensemble.serving(20_000, ...ALL);
  expect(ensemble.of('LearnerSynchronized')).toMatchObject(late.map(() => ({ mode })));
  const sentAway = ensemble.warnings.flatMap((line) => /too many concurrent syncs.* server (\d)/.exec(line)?.[1] ?? []);
  expect(sentAway).not.toEqual([]);
  expect(sentAway.filter((sid) => !OBSERVERS.includes(Number(sid)))).toEqual([]);
  expect(ensemble.violations).toEqual([]);
});

test.each(['reconnectDelayMs', 'electionDelayMs'] as const)(
  '%s: they are back later, and the voters as soon',
  async (delay) => {
    const ensemble = ensembleOf({ [delay]: 60_000 });
    ensemble.launch(...ALL);
    const leader = await ensemble.serving(120_000, ...ALL);
    const left = ALL.filter((sid) => sid !== leader);
    ensemble.kill(leader);
    await ensemble.serving(2000, ...left.slice(0, 2));
    await expect(ensemble.serving(5000, ...left)).rejects.toThrow('do not serve');
    await ensemble.serving(120_000, ...left);
  },
);
