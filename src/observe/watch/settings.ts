/** The settings of a NameNode and its ZKFC. A ZKFC has no web server, so it is assumed to have its NameNode's. */
import { LabError } from '../../base/errors.js';
import type { RunningConfig } from '../../base/running-config.js';
import type { Configuration } from '../../config/hadoop/contract.js';
import { configurationOf } from '../../config/hadoop/load.js';
import { keySet } from '../../config/hadoop/nameservice.js';
import { quorumJournalConfigFrom } from '../../journal/writer/config.js';
import { runningConfigOf } from '../../namenode/running-config.js';
import { zkfcConfigFrom } from '../../zkfc/config.js';
import { parseFencingMethods } from '../../zkfc/fencing/methods.js';
import { runningConfigOf as zkfcSettingsOf } from '../../zkfc/running-config.js';
import type { RoleState } from '../cluster-state.js';
import type { SettingsView } from './failover-settings.js';
import { AUTOMATIC, QUORUM, servedConfiguration } from './served-topology.js';
import type { Bean } from './web-client.js';

export interface Settings extends Pick<RoleState, 'automaticFailover' | 'configSource' | 'quorumAddresses'> {
  readonly config: RunningConfig;
  readonly limits: Readonly<Record<'checkIntervalMs' | 'heartbeatMs' | 'staleMs' | 'blockSize', number>>;
}

type Properties = Iterable<readonly [string, string]>;
type Ids = { readonly nameserviceId: string; readonly nameNodeId: string };

/** Only these keys are parsed, so that a feature that labs lack cannot make the others unreadable. */
const RELEVANT = [
  /^dfs\.(nameservices|blocksize|qjournal\.|ha\.(namenodes|fencing\.methods|automatic-failover|log-roll|tail-edits))/,
  /^dfs\.namenode\.((service)?rpc-address|checkpoint\.(period|txns|check)|replication\.min)/,
  /^dfs\.(heartbeat|namenode\.stale\.datanode)\.interval/,
  /^ha\.(zookeeper\.(quorum|session-timeout)|health-monitor\.)/,
];
const FENCING = 'dfs.ha.fencing.methods';

/** `served` is the JSON of the NameNode's /conf. If that cannot be used, the settings are those of `files`. */
export function settingsOf(files: Properties, ids: Ids, served?: Bean): Settings {
  const own = [...files];
  const local = parse(own, ids);
  const properties = propertiesIn(served);
  if (properties === undefined) return { ...local, configSource: 'files' };
  // A NameNode does not need the fencing methods, so its settings may lack them.
  const isFencing = ([key]: readonly [string, string]): boolean => key.startsWith(FENCING);
  const missing = properties.some(isFencing) ? [] : own.filter(isFencing);
  const running = parse([...properties, ...missing], ids);
  if (running.config.namenode === undefined) return { ...local, configSource: 'files' };
  if (missing.length > 0) return { automaticFailover: false, ...running, configSource: 'mixed' };
  const [inFiles, inDaemon] = [local, running].map(({ config }) => JSON.stringify(config.zkfc?.fencing));
  const configSource = inFiles === undefined || inFiles === inDaemon ? 'daemon' : 'conflict';
  return { automaticFailover: false, ...running, configSource };
}

/** Undefined unless `served` is the JSON of a /conf page. */
export function propertiesIn(served: Bean | undefined): readonly (readonly [string, string])[] | undefined {
  if (!Array.isArray(served?.properties)) return undefined;
  return (served.properties as readonly (Bean | null)[]).map((each) => [String(each?.key), String(each?.value)]);
}

/** Undefined unless `served` is the JSON of a /conf page. */
export function viewOf(served: Bean | undefined, { nameserviceId, nameNodeId }: Ids): SettingsView | undefined {
  const properties = propertiesIn(served);
  if (served === undefined || properties === undefined) return undefined;
  const keys = (served.properties as readonly (Bean | null)[])
    .filter((each) => !String(each?.resource).endsWith('-default.xml'))
    .map((each) => String(each?.key));
  return { conf: servedConfiguration(properties, '/conf'), keys, nameservice: nameserviceId, nameNodeId };
}

function parse(properties: Properties, ids: Ids): Omit<Settings, 'configSource'> {
  const relevant = [...properties]
    .filter(([key]) => RELEVANT.some((pattern) => pattern.test(key)))
    .map(([key, value]) => [key, key.startsWith(FENCING) ? withoutCustomMethods(value) : value] as const);
  const conf = configurationOf(Object.fromEntries(relevant));
  const own = (key: string): string => keySet(conf, key, ids.nameserviceId, ids.nameNodeId);
  return {
    config: {
      ...attempt(() => nameNodeSettings(conf)),
      ...(conf.get(own(FENCING)) !== undefined && attempt(() => zkfcSettingsOf(zkfcConfigFrom(conf, ids)))),
    },
    limits: {
      checkIntervalMs: attempt(() => conf.getTimeMs('ha.health-monitor.check-interval.ms')) ?? 1000,
      heartbeatMs: attempt(() => conf.getTimeMs('dfs.heartbeat.interval')) ?? 3000,
      staleMs: attempt(() => conf.getLong('dfs.namenode.stale.datanode.interval')) ?? 30_000,
      blockSize: attempt(() => conf.getSize('dfs.blocksize')) ?? 1,
    },
    quorumAddresses: conf.getList(own(QUORUM)).length,
    ...(conf.settings().has(own(AUTOMATIC)) && { automaticFailover: conf.getBoolean(own(AUTOMATIC)) }),
  };
}

const nameNodeSettings = (conf: Configuration): RunningConfig =>
  runningConfigOf({
    logRollPeriodMs: conf.getTimeMs('dfs.ha.log-roll.period'),
    tailEditsPeriodMs: conf.getTimeMs('dfs.ha.tail-edits.period'),
    tailEditsBackoffMaxMs: conf.getTimeMs('dfs.ha.tail-edits.period.backoff-max'),
    tailInProgress: conf.getBoolean('dfs.ha.tail-edits.in-progress'),
    checkpointPeriodMs: conf.getTimeMs('dfs.namenode.checkpoint.period'),
    checkpointTxns: conf.getLong('dfs.namenode.checkpoint.txns'),
    checkpointCheckPeriodMs: conf.getTimeMs('dfs.namenode.checkpoint.check.period'),
    quorumJournal: quorumJournalConfigFrom(conf),
    blocks: { minReplication: conf.getInt('dfs.namenode.replication.min') },
  });

/** A method that is implemented by the user's own Java class is as unpredictable as a script. */
const withoutCustomMethods = (methods: string): string =>
  methods.replace(/.+/g, (line) => (attempt(() => parseFencingMethods(line)) ? line : 'shell(custom-class)'));

/** Returns undefined for a value that does not parse. */
function attempt<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof LabError) return undefined;
    throw error;
  }
}
