/** Generates a broken cluster from a seed: a learner's set-up, directories that are wiped or copied, or two faults. */
import { mappedRoles } from '../../../src/base/cluster-map.js';
import { DEFAULT_SHAPE, drawShape } from '../../oracle/cases.js';
import { diceOf } from '../../oracle/dice.mjs';
import { injectRandomFault } from '../../oracle/faults.js';
import { FIRST_PRODUCTION_SEED } from '../../oracle/production/draw.mjs';
import { openCluster } from './cluster.js';
import { copyDirectories } from './disks.js';

/** The order of Hadoop's guide. `m1: ` selects the host of one of Apache's commands. */
export const SET_UP = [
  'start zookeeper',
  'start journalnode',
  'm1: hdfs namenode -format',
  'start nn1',
  'm2: hdfs namenode -bootstrapStandby',
  'start nn2',
  'm1: hdfs zkfc -formatZK',
  'start zkfc',
  'start datanode',
];
const STOP_HDFS = 'stop zkfc namenode datanode';

export async function perform(cluster, steps) {
  for (const step of steps) {
    const [verb, ...words] = step.split(' ');
    if (verb === 'put') await cluster.put();
    else if (verb === 'copy') copyDirectories(cluster.arena, ...words);
    else if (verb.endsWith(':')) await cluster.apache(words.join(' '), { host: verb.slice(0, -1), limitMs: 30_000 });
    else await cluster.halab(step);
    await cluster.pass(2000);
  }
  return steps;
}

function setUpSteps({ below, pick, chance }) {
  const steps = [...SET_UP, ...(chance(0.5) ? ['put'] : [])];
  const later = (index) => index + 1 + below(steps.length - index);
  // The JournalNodes refuse a second format without -force, which a learner then adds.
  const again = (step) => (step.includes(':') && chance(0.8) ? `${step} -force` : step);
  const mistakes = {
    skip: (index) => steps.splice(index, 1),
    reorder: (index) => steps.splice(below(steps.length), 0, ...steps.splice(index, 1)),
    repeat() {
      // Starting a role twice does nothing.
      const step = pick([SET_UP[2], ...SET_UP.filter((each) => each.includes(':'))]);
      const host = chance(0.7) ? step.slice(0, 2) : pick(['m1', 'm2']);
      steps.splice(later(steps.indexOf(step)), 0, again(host + step.slice(2)));
    },
    startAgain: () => steps.push(STOP_HDFS, ...SET_UP.slice(2).flatMap((step) => (chance(0.8) ? again(step) : []))),
  };
  for (let count = pick([1, 1, 2]); count > 0; count--) pick(Object.values(mistakes))(below(SET_UP.length - 1));
  return steps;
}

function directorySteps({ pick, chance }, map) {
  const mistake = () => {
    const kind = pick(['zookeeper', 'journalnode', 'journalnode', 'namenode', 'namenode', 'datanode']);
    const ids = mappedRoles(map).flatMap((role) => (role.kind === kind ? role.id : []));
    const target = pick(ids);
    const others = ids.filter((id) => id !== target);
    const isCopy = others.length > 0 && chance(0.35);
    const targets = [target, ...(isCopy ? [] : others.filter(() => chance(0.25)))].join(' ');
    const stopped = chance(0.25) ? 'all' : targets;
    const change = isCopy ? `copy ${pick(others)} ${target}` : `disk wipe ${targets}`;
    return [`stop ${stopped}`, change, ...(chance(0.85) ? [`start ${stopped}`] : []), ...(chance(0.3) ? ['put'] : [])];
  };
  return [...(chance(0.7) ? ['put'] : []), ...mistake(), ...(chance(0.3) ? mistake() : [])];
}

async function injectPair(cluster, dice) {
  const done = await perform(cluster, ['put', 'hdfs dfsadmin -rollEdits']);
  for (let count = 0; count < 2; count++) {
    const fault = await cluster.run(() => injectRandomFault(cluster.arena, dice));
    const waitMs = dice.below(dice.pick([500, 5000, 40_000]));
    // A write makes an active without a quorum abort.
    const write = dice.chance(0.5) ? await perform(cluster, ['put']) : [];
    await cluster.pass(waitMs);
    done.push(fault, ...write, `wait ${waitMs} ms`);
  }
  return done;
}

const FENCING = 'dfs.ha.fencing.methods';

/** With `sshfence` alone, no step would make the cluster ready. */
function productionShape(seed) {
  const shape = drawShape(seed);
  return { ...shape, settings: { ...shape.settings, [FENCING]: `${shape.settings[FENCING]}\nshell(/bin/true)` } };
}

const FAMILIES = ['set-up', 'directories', 'faults'];

/** Resolves with the cluster, and with what was done to it. */
export async function breakCluster(seed) {
  const dice = diceOf(seed, 3);
  // The steps of a set-up name the default cluster's hosts.
  const families = seed >= FIRST_PRODUCTION_SEED ? FAMILIES.slice(1) : FAMILIES;
  const family = families[seed % families.length];
  const shape =
    seed >= FIRST_PRODUCTION_SEED
      ? productionShape(seed)
      : {
          ...DEFAULT_SHAPE,
          profile: dice.pick(['fast', 'production']),
          dataNodes: dice.pick([1, 3, 3]),
          ...(family !== 'set-up' && { nameNodes: dice.pick([2, 2, 2, 3]), journalNodes: dice.pick([3, 3, 3, 5]) }),
        };
  const cluster = await openCluster(seed, shape, family === 'set-up' ? 'nothing' : 'active');
  const done = await (family === 'faults'
    ? injectPair(cluster, dice)
    : perform(cluster, family === 'set-up' ? setUpSteps(dice) : directorySteps(dice, cluster.arena.map)));
  return { cluster, family, done: [shape.profile, ...done] };
}
