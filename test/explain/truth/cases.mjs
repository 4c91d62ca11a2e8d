// What a seed decides: a cluster, and the faults of one incident. Odd seeds are compound.
import { writeShape } from '../../oracle/cluster-files.mjs';
import { diceOf } from '../../oracle/dice.mjs';
import { drawWithPlainIds, FIRST_PRODUCTION_SEED } from '../../oracle/production/draw.mjs';
import { DISTRACTIONS, OBSTACLES, ROUTINES, TRIGGERS } from './faults.mjs';

const JOURNAL_CALLS = 'write-txns start-segment finalize-segment select-input-streams get-journal-state new-epoch'
  .concat(' prepare-recovery accept-recovery')
  .split(' ');

/** `limitMs` bounds a takeover, and `noticeMs` the release of the lock. A JVM on a busy machine meets `short`. */
export const TIMERS = {
  production: { profile: 'production', limitMs: 260_000, noticeMs: 70_000 },
  // Those of a production cluster.
  drawn: { limitMs: 320_000, noticeMs: 90_000 },
  fast: { profile: 'fast', limitMs: 140_000, noticeMs: 8000 },
  short: {
    profile: 'fast',
    limitMs: 60_000,
    noticeMs: 12_000,
    zoo: { tickTime: '1000', syncLimit: '5' },
    settings: {
      'ha.zookeeper.session-timeout.ms': '6000',
      'ha.health-monitor.check-interval.ms': '500',
      'ha.health-monitor.rpc-timeout.ms': '8000',
      'dfs.ha.zkfc.nn.http.timeout.ms': '3000',
      'ha.failover-controller.graceful-fence.rpc-timeout.ms': '3000',
      'ha.failover-controller.cli-check.rpc-timeout.ms': '10000',
      'dfs.ha.fencing.ssh.connect-timeout': '3000',
      'dfs.ha.tail-edits.period': '3s',
      'ipc.client.connect.max.retries.on.timeouts': '3',
      ...Object.fromEntries(JOURNAL_CALLS.map((call) => [`dfs.qjournal.${call}.timeout.ms`, '7000'])),
    },
  },
};

const FENCING = ['shell(/bin/true)', 'shell(/bin/true)', 'sshfence\nshell(/bin/true)', 'shell(false)\nshell(true)'];

export function drawCluster(seed, { live = false } = {}) {
  const { pick, chance } = diceOf(seed, 1);
  const cluster = { dedicated: chance(0.5), fencing: pick(FENCING) };
  if (live) return { ...cluster, timers: 'short', zookeepers: 3, journalNodes: 3, nameNodes: 2 };
  if (seed >= FIRST_PRODUCTION_SEED) return { ...drawWithPlainIds(seed), ...cluster, timers: 'drawn' };
  return {
    ...cluster,
    timers: pick(['production', 'fast', 'short']),
    zookeepers: pick([1, 3, 3, 3, 3, 3, 5]),
    journalNodes: pick([3, 3, 3, 3, 5]),
    nameNodes: pick([2, 2, 2, 2, 3]),
  };
}

/** `repairable` leaves out the faults that destroy data or need their own settings. */
export function drawIncident(seed, cluster, { live = false, repairable = false } = {}) {
  const dice = diceOf(seed, 2);
  const fits = (fault) =>
    !(live && fault.simulatedOnly) &&
    !(repairable && (fault.destroys || fault.settings || fault.alwaysLasts)) &&
    !(fault.twoNameNodes && cluster.nameNodes > 2);
  const isCompound = seed % 2 === 1;
  const trigger = dice.name(TRIGGERS, (it) => fits(it) && (isCompound ? !it.mayRecover : !it.alwaysLasts));
  const { ends, alwaysLasts, isPrivate } = TRIGGERS[trigger];
  const lasts = ends === 'journal' && isCompound && !isPrivate && (alwaysLasts || dice.chance(0.4));
  const obstacles = [];
  const count = isCompound ? dice.pick([1, 1, 2]) - Number(lasts) : 0;
  for (let index = 0; index < count; index++) {
    const isFree = ({ step }) => !obstacles.some((name) => OBSTACLES[name].step === step);
    obstacles.push(dice.name(OBSTACLES, (it) => fits(it) && it.follows.includes(ends) && isFree(it)));
  }
  const usesQuorums = ends === 'journal' || obstacles.some((name) => /journal|segment|host/.test(name));
  const distraction = !usesQuorums && dice.chance(0.3) ? dice.pick(Object.keys(DISTRACTIONS)) : undefined;
  const settings = Object.assign({}, ...obstacles.map((name) => OBSTACLES[name].settings));
  const destroys = [TRIGGERS[trigger], ...obstacles.map((name) => OBSTACLES[name])].some((it) => it.destroys);
  return { seed, isCompound, trigger, lasts, obstacles, distraction, repairs: dice.chance(0.5), settings, destroys };
}

export function drawRoutine(seed) {
  const { pick, below } = diceOf(seed, 2);
  return { seed, routines: Array.from({ length: below(4) }, () => pick(Object.keys(ROUTINES))) };
}

export const describePlan = ({ trigger, lasts, obstacles, distraction, routines }) =>
  routines === undefined
    ? [trigger + (lasts ? ' (lasting)' : ''), ...obstacles].join(' + ') + (distraction ? ` after ${distraction}` : '')
    : `routine: ${routines.join(', ') || 'a start'}`;

/** Writes the cluster's configuration, and returns its topology file. */
export function writeCluster(cluster, settings, dir) {
  const { profile, zoo = {}, settings: timers = cluster.settings } = TIMERS[cluster.timers];
  const all = { ...timers, 'dfs.ha.fencing.methods': cluster.fencing, ...settings };
  return writeShape({ ...cluster, profile, settings: all }, dir, { name: 'truth', zoo: Object.entries(zoo) });
}
