/** Generates the cases of the oracle for causes: one fault, or several of which some may be irrelevant. */
import { mappedRoles } from '../../../src/base/cluster-map.js';
import { drawShape } from '../../oracle/cases.js';
import { diceOf } from '../../oracle/dice.mjs';
import { injectRandomFault } from '../../oracle/faults.js';
import { openCluster } from './cluster.js';
import { perform } from './mistakes.js';

const FENCING = 'dfs.ha.fencing.methods';
const AUTOMATIC = 'dfs.ha.automatic-failover.enabled';

export const hasOneFault = (seed) => seed % 3 === 0;

function oneFault({ pick, chance }, map) {
  const { id, host } = pick(mappedRoles(map));
  const target = chance(0.6) ? host : id;
  return pick([
    ...['kill', 'kill', 'stop', 'pause', 'net isolate', 'disk full'].map((verb) => `${verb} ${target}`),
    `kill ${host} --power-loss`,
    `net cut ${pick(['nn1', 'nn2'])} journalnode`,
    `net cut ${pick(['zkfc1', 'zkfc2'])} zookeeper`,
  ]);
}

/** A seed always gives the same cluster, so one case can be repaired in several ways. */
export async function openCase(seed, { hasWorkingFence = false } = {}) {
  const dice = diceOf(seed, 4);
  const { pick, chance, below } = dice;
  const shape = drawShape(seed);
  if (chance(0.1)) shape.settings[AUTOMATIC] = 'false';
  if (chance(0.1)) shape.settings[FENCING] = 'shell(/bin/false)';
  if (hasOneFault(seed)) shape.settings[AUTOMATIC] = 'true';
  if (hasOneFault(seed) || hasWorkingFence) shape.settings[FENCING] = 'shell(/bin/true)';
  const cluster = await openCluster(seed, shape, 'active');
  const { arena } = cluster;
  if (!arena.map.automaticFailover) await cluster.halab('haadmin -transitionToActive nn1');
  await perform(cluster, ['put', 'hdfs dfsadmin -rollEdits']);
  const done = [];
  const type = async (...steps) => done.push(...(await perform(cluster, steps)));
  if (hasOneFault(seed)) await type(oneFault(dice, arena.map));
  else {
    if (chance(0.4)) await type(pick(['stop datanode', 'kill zkfc', oneFault(dice, arena.map)]));
    for (let count = pick([1, 1, 2]); count > 0; count--)
      done.push(await cluster.run(() => injectRandomFault(arena, dice)));
    if (chance(0.6)) await type('kill active');
  }
  if (chance(0.4)) await type('put');
  const waitMs = below(pick([500, 5000, 40_000]));
  await cluster.pass(waitMs);
  return { ...cluster, done: [...done, `wait ${waitMs} ms`] };
}
