/** Draws a production cluster. All oracles use these for the seeds from FIRST_PRODUCTION_SEED on. */
import { diceOf } from '../dice.mjs';
import { VENDORS } from './vendors.mjs';

export const FIRST_PRODUCTION_SEED = 2_000_000;

/** Ways to write the same cluster. None of them may change a verdict, an incident or a cause. */
export const STYLES = [
  'servicePort',
  'lifelinePort',
  'fullNames',
  // With full names, zoo.cfg and workers still have the short ones.
  'shortNamesToo',
  'suffixes',
  'units',
  'deprecatedKeys',
  'bindHosts',
  'chroot',
  'variables',
  'spacedLists',
  'tuning',
  // The vendor's ids for the NameNodes, instead of nn1 and so on.
  'ownIds',
];

/**
 * `compact` hosts have every role. `masters` have all but the DataNodes. `quorums` also gives the NameNodes their own
 * hosts, and `separate` gives every role its own.
 */
const LAYOUTS = ['compact', 'masters', 'masters', 'quorums', 'quorums', 'separate'];

const TIMERS = {
  'ha.zookeeper.session-timeout.ms': [5000, 15_000, 20_000, 30_000],
  'ha.health-monitor.check-interval.ms': [500, 2000],
  'ha.health-monitor.rpc-timeout.ms': [15_000, 30_000, 60_000],
  'dfs.ha.zkfc.nn.http.timeout.ms': [0, 5000],
  'ha.failover-controller.graceful-fence.rpc-timeout.ms': [3000, 10_000],
  'ha.failover-controller.graceful-fence.connection.retries': [0, 2],
  'ipc.client.connect.timeout': [5000, 10_000],
  'dfs.ha.fencing.ssh.connect-timeout': [5000, 10_000],
  'dfs.qjournal.write-txns.timeout.ms': [10_000, 30_000, 60_000],
  'dfs.namenode.safemode.extension': [5000, 15_000],
  'dfs.ha.tail-edits.period': [10, 30],
  'dfs.ha.log-roll.period': [60, 180],
};

const POWER_OFF = 'shell(/opt/hadoop/bin/power-off.sh $target_host)';
const FENCING = [
  ...Array(3).fill('shell(/bin/true)'),
  'shell(true)',
  ...Array(2).fill('sshfence\nshell(/bin/true)'),
  ...Array(3).fill(`sshfence\n${POWER_OFF}`),
  `sshfence(hdfs:22)\n${POWER_OFF}\nshell(/bin/true)`,
  POWER_OFF,
  'sshfence(hdfs)',
];

/** The settings of Apache's guide to observers. */
const OBSERVER_READS = {
  'dfs.namenode.state.context.enabled': 'true',
  'dfs.ha.tail-edits.in-progress': 'true',
  'dfs.ha.tail-edits.period': '0',
  'dfs.ha.tail-edits.period.backoff-max': '10',
};

/** `settings` has plain keys and plain numbers. `nameNodes` includes the observers. */
export function drawProduction(seed) {
  const { pick, chance } = diceOf(seed, 1);
  const vendor = pick(Object.keys(VENDORS));
  const { layout = pick(LAYOUTS), styles, settings } = VENDORS[vendor];
  const nameNodes = pick([2, 2, 3, 3]);
  const observers = nameNodes > 2 && chance(0.5) ? 1 : 0;
  const timers = Object.entries(TIMERS).flatMap(([key, values]) => (chance(0.4) ? [[key, `${pick(values)}`]] : []));
  return {
    vendor,
    layout,
    profile: 'production',
    zookeepers: pick([3, 3, 3, 5]),
    journalNodes: pick([3, 3, 5]),
    nameNodes,
    observers,
    dataNodes: pick([1, 2, 3]),
    files: pick([0, 1, 3]),
    styles: STYLES.filter((style) => chance(0.4) || styles.includes(style)),
    settings: {
      ...settings,
      ...Object.fromEntries(timers),
      ...(observers > 0 && OBSERVER_READS),
      'dfs.ha.fencing.methods': pick(FENCING),
      'dfs.ha.automatic-failover.enabled': 'true',
    },
  };
}

/** For the oracles that name roles in commands and find them in text. */
export function drawWithPlainIds(seed) {
  const cluster = drawProduction(seed);
  return { ...cluster, styles: cluster.styles.filter((style) => style !== 'ownIds') };
}

export function describeCluster({ vendor, layout, nameNodes, observers, styles, settings }) {
  const fencing = settings['dfs.ha.fencing.methods'].replaceAll('\n', ' ');
  return `${vendor}, ${layout}, ${nameNodes} NameNodes (${observers} observer), ${fencing}; ${styles.join(' ')}`;
}
