/** Where a runbook's script gets each variable from. lab/runbooks/script/values.bash finds them. */
import { numberedSteps, type Runbook } from '../runbook.js';
import { type HostGroup, isVariable, VARIABLES, type Variable, variablesIn } from '../vocabulary.js';

/**
 * - `written`: from the configuration that the script is written from.
 * - `start`: chosen or found when a run begins, and the same on every host.
 * - `noted`: printed by a step.
 * - `host`: read on each host.
 * - `none`: the script has no such variable, or sets it itself.
 */
type Source = 'written' | 'start' | 'noted' | 'host' | 'none';

const SOURCES: Readonly<Record<Variable, Source>> = {
  NAMESERVICE: 'written',
  NAMENODE_IDS: 'written',
  SHARED_EDITS: 'written',
  DATANODE_HOSTS: 'written',
  ACTIVE_ID: 'start',
  STANDBY_ID: 'start',
  AFFECTED_ID: 'start',
  OBSERVER_IDS: 'start',
  JN_HOST: 'start',
  GOOD_JN_HOST: 'start',
  ZK_HOST: 'start',
  ZK_QUORUM: 'start',
  BACKUP_DIR: 'start',
  SEGMENT: 'start',
  FENCING_METHODS: 'none',
  NEW_HOST: 'start',
  NEW_ID: 'start',
  NEW_RPC: 'start',
  NEW_HTTP: 'start',
  NEW_RPCS: 'start',
  MISSING_BLOCKS: 'start',
  KEY: 'start',
  VALUE: 'start',
  OLD_VERSION: 'start',
  NEW_VERSION: 'start',
  BLOCK_POOL_ID: 'noted',
  NAMESPACE_ID: 'noted',
  CLUSTER_ID: 'noted',
  FORMATTED_POOL_ID: 'noted',
  OPEN_SEGMENT: 'noted',
  LAST_TXID: 'noted',
  GENERATION_STAMP: 'noted',
  ROLLBACK_TXID: 'noted',
  NEEDS_IMAGE: 'noted',
  ACTIVE_RPC: 'host',
  ACTIVE_HTTP: 'host',
  STANDBY_RPC: 'host',
  OTHER_ID: 'host',
  OTHER_RPC: 'host',
  THIS_ID: 'host',
  THIS_RPC: 'host',
  THIS_NEW_RPC: 'host',
  THIS_HTTP: 'host',
  THIS_JN_HTTP: 'host',
  THIS_DN_HTTP: 'host',
  THIS_DN_IPC: 'host',
  ALL_NN_HTTP: 'host',
  WEB_SCHEME: 'host',
  NAME_DIR: 'host',
  NAME_DIRS: 'host',
  INCOMING_IMAGES: 'host',
  INCOMING_EDITS: 'host',
  EDITS_DIR: 'host',
  JOURNAL_DIR: 'host',
  DATA_DIR: 'host',
  DATA_DIRS: 'host',
  CONF_DIR: 'host',
  ZK_DATA_DIR: 'host',
  ZK_LOG_DIR: 'host',
  NEW_SHARED_EDITS: 'host',
  THIS_HOST: 'none',
  RUN_ID: 'none',
  ALL_SHARED_EDITS: 'none',
  DISCARD_WRITES: 'none',
  APPENDED_ARE_SAVED: 'none',
  DAMAGE_IS_ACCEPTED: 'none',
  WAS_LAST_ACTIVE: 'none',
  UNSEEN_MAY_BE_LOST: 'none',
  NO_FURTHER_DATANODE: 'none',
  NAMESPACE_IS_CURRENT: 'none',
  UNSEEN_WILL_ROLL_BACK: 'none',
  // A setting of every script.
  LOST_HOSTS: 'none',
};

export const variablesFrom = (source: Source): readonly Variable[] =>
  Object.keys(SOURCES)
    .filter(isVariable)
    .filter((name) => SOURCES[name] === source);

/** What an operator can change at any time, with its default and its meaning. */
export const SETTINGS = {
  START_COMMAND: [
    '',
    'Your own way to start a daemon, such as: sudo systemctl start "hadoop-hdfs-$daemon"\n' +
      'If the runbook starts one with options, the command must pass on $options',
  ],
  STOP_COMMAND: ['', 'The same for a stop, such as: sudo systemctl stop "hadoop-hdfs-$daemon"'],
  CURL_OPTIONS: ['', 'Further options for HTTP and HTTPS requests, such as: --cacert /etc/pki/ca.pem'],
  WAIT: ['60', 'How many seconds a condition may take to become true'],
  LONG_WAIT: ['7200', 'How many seconds a start, a checkpoint or the block reports may take'],
  MAX_PAUSE: ['600', 'After a longer wait, in seconds, a run that has changed nothing checks its preconditions again'],
  LOST_HOSTS: ['', 'Hosts to skip, where the script offers that'],
  ZOO_CFG: ['', 'The path of zoo.cfg, if it is not beside zkServer.sh or in ZOOCFGDIR'],
} as const;

export type Setting = keyof typeof SETTINGS;

/** The variable that decides the hosts of a group. */
const PLACED_BY: Readonly<Partial<Record<HostGroup, Variable>>> = {
  'active': 'ACTIVE_ID',
  'other-namenodes': 'ACTIVE_ID',
  'standby': 'STANDBY_ID',
  'namenode': 'AFFECTED_ID',
  'journalnode': 'JN_HOST',
  'other-journalnodes': 'JN_HOST',
  'good-journalnode': 'GOOD_JN_HOST',
  'zookeeper': 'ZK_HOST',
  'other-zookeepers': 'ZK_HOST',
  'new': 'NEW_HOST',
  'datanode': 'DATANODE_HOSTS',
  'datanodes': 'DATANODE_HOSTS',
  'all': 'DATANODE_HOSTS',
  'journalnodes': 'SHARED_EDITS',
};

/** The variables that the script of a runbook uses, in the order in which it finds them. */
export function usedVariables(runbook: Runbook): readonly Variable[] {
  const groups = numberedSteps(runbook).map(({ step }) => step.on);
  const used = new Set([
    ...['NAMESERVICE', 'NAMENODE_IDS'],
    ...[...runbook.variables, ...runbook.choices].map(({ name }) => name),
    ...groups.flatMap((group) => PLACED_BY[group] ?? []),
    ...(groups.some((group) => group.includes('journalnode')) ? ['SHARED_EDITS'] : []),
    ...variablesIn(JSON.stringify(runbook.standing ?? [])),
  ]);
  return Object.keys(SOURCES)
    .filter(isVariable)
    .filter((name) => used.has(name));
}

export const meaningOf = (runbook: Runbook, name: Variable): string =>
  [...runbook.choices, ...runbook.variables].find((each) => each.name === name)?.meaning ?? VARIABLES[name];

/** What `--var` can set in a script. It reads the other variables on each host. */
export function specifiableIn(runbook: Runbook): readonly string[] {
  const own = usedVariables(runbook).filter((name) => !['host', 'none'].includes(SOURCES[name]));
  return [...new Set([...own, 'BACKUP_DIR', ...Object.keys(SETTINGS)])];
}
