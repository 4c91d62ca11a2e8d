/**
 * Sessions that do not wait for their answers (pipelined.ts), two at each server. Nothing breaks here, so every request
 * is answered. The storms cannot ask for that: there a lost answer looks like a lost connection.
 */
import { expect, test } from 'vitest';
import { THROTTLE_DEFAULTS } from '../../src/config/throttle-config.js';
import { ZooKeeperClient } from '../../src/zookeeper/client/client.js';
import { seedsOf } from '../oracle/seeds.js';
import { pipelined } from './pipelined.js';
import { SimulatedEnsemble, type EnsembleOptions } from './simulated-ensemble.js';

const TIGHT = { ...THROTTLE_DEFAULTS.requestThrottle, outstandingLimit: 12, maxRequests: 5 };
const ENSEMBLES: Record<string, EnsembleOptions> = {
  'three voters and an observer': { observers: 1 },
  'five voters': { voters: 5 },
  'one voter': { voters: 1, observers: 1 },
  'a standalone server': { voters: 1, config: { mode: 'standalone' } },
  'local sessions': { observers: 1, config: { localSessions: 'upgraded' } },
  'delayed syncs': { observers: 1, config: { flush: { delayMs: 9, pollMs: 3, batchTxns: 20 } } },
  'early refusals': { observers: 1, config: { eagerAclCheck: true } },
  'tight throttles': { observers: 1, config: { requestThrottle: TIGHT, localSessions: 'upgraded' } },
};

const CASES = Object.keys(ENSEMBLES).flatMap((name) => seedsOf(1, 3).map((seed) => [name, seed]));

test.each(CASES)('%s: every request is answered, as of its place: seed %i', async (name, seed) => {
  const ensemble = new SimulatedEnsemble(seed, { ...ENSEMBLES[name], turnMs: seed % 2 });
  const { sids, world } = ensemble;
  ensemble.launch(...sids);
  await ensemble.pass(3000);
  // A server whose disk lags hears of a commit before it has logged the proposal.
  world.inflict({ type: 'slowDisk', on: [`m${1 + (seed % sids.length)}`], delayMs: 3 * (seed % 3) });
  const wrong: string[] = [];
  await ensemble.process(async (host) => {
    const sessions = [...sids, ...sids].map((sid, at) => {
      const client = new ZooKeeperClient(host, { connectString: `m${sid}:2181`, sessionTimeoutMs: 10_000 });
      return pipelined(host, client, `/s${at}-at-${sid}`);
    });
    wrong.push(...(await Promise.all(sessions)).flat());
  });
  expect([...wrong, ...ensemble.violations, ...ensemble.exits].slice(0, 5)).toEqual([]);
});
