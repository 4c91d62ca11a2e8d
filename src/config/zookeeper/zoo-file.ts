/**
 * zoo.cfg as it stands: Java properties, the keys that QuorumPeerConfig knows checked as it checks them, the servers,
 * and what there is to say of keys that mean nothing. What depends on myid, on directories and on system properties is
 * load.ts' business. Mirrors the first half of QuorumPeerConfig.parse and parseProperties.
 */
import { checkLimit } from '../../base/limits.js';
import { shownSetting } from '../../base/shown/setting.js';
import { originOf, type Files, type Origin } from '../files.js';
import { parseJavaProperties, type JavaProperty } from '../properties.js';
import type { QuorumServer, VotingGroups } from '../quorum-peer-config.js';
import { DYNAMIC_KEY, groupsOf, serversOf, versionOf } from './dynamic-config.js';
import { invisibleIn, invisibleWarning, isHiddenComment, visibleKey } from './invisible.js';
import { askWhetherMeant, findFileKey, ignoredKeyWarning, meantFileKey, misplacedPropertyRemedy } from './keys.js';
import { bad, badFile, boolean, hasComment, integer, long, placeOf, portNumber } from './values.js';

/** Lines that override those of the file. Undefined removes one. */
export type Overlay = Readonly<Record<string, string | JavaProperty | undefined>>;

export interface ZooFile {
  readonly file: string;
  readonly text: string;
  /** The source of the files that it names, such as key stores. */
  readonly files: Files;
  /** The text is not that of the file: a lab has changed it, and writes it down. */
  readonly isWritten?: boolean;
  /** The same file before a lab removed its security settings. */
  readonly original?: ZooFile;
  /** In the order of the file; of a key set twice, the last counts. The servers of a dynamic file are among them. */
  readonly properties: ReadonlyMap<string, JavaProperty>;
  readonly servers: readonly QuorumServer[];
  readonly groups: VotingGroups | undefined;
  /** The zxid with which they became the ensemble; 0: somebody wrote them down. */
  readonly version: bigint;
  readonly dataDir: string;
  readonly clientPort: number | undefined;
  readonly warnings: readonly string[];
}

/** Java reads properties byte by byte, as ISO 8859-1. */
export function readText(files: Files, file: string, remedy: string): string {
  return files.read(file, { limit: 'zooBytes', remedy, exitCode: 2 }).toString('latin1');
}

export function parseZoo(text: string, file: string, files: Files, overlay: Overlay = {}): ZooFile {
  if (/^(\u00ff\u00fe|\u00fe\u00ff)/.test(text))
    throw badFile(
      file,
      'is saved as UTF-16, which ZooKeeper cannot read',
      'Save it as UTF-8 without a byte order mark.',
    );
  const warnings: string[] = [];
  const properties = collect(text, originOf(files, file), warnings);
  for (const [key, value] of Object.entries(overlay))
    if (value === undefined) properties.delete(key);
    else properties.set(key, typeof value === 'string' ? { key, raw: value, value, line: 0, file: 'profile' } : value);
  readDynamicFile(files, file, properties);
  checkLimit('hosts', [...properties.keys()].filter((key) => key.startsWith('server.')).length, `${file}: server.N`);
  for (const property of properties.values()) checkKey(property, warnings);
  const servers = serversOf(properties.values(), warnings);
  const groups = groupsOf(properties.values(), servers);
  const dataDir = directory(properties.get('dataDir'), warnings);
  const hidden = [...properties.values()].find((property) => visibleKey(property) === 'dataDir');
  if (dataDir === undefined && hidden !== undefined) {
    const { problem, remedy } = invisibleIn(hidden)!;
    throw badFile(file, `line ${hidden.line}: ${problem}`, remedy);
  }
  const miscased = [...properties.values()].find(({ key }) => key !== 'dataDir' && key.toLowerCase() === 'datadir');
  if (dataDir === undefined && miscased !== undefined)
    throw badFile(file, `line ${miscased.line}: dataDir is not set`, `keys are case-sensitive: rename ${miscased.key}`);
  if (dataDir === undefined) throw badFile(file, 'dataDir is not set', 'add a line dataDir=/directory/for/snapshots');
  directory(properties.get('dataLogDir'), warnings);
  checkNumbers(properties, warnings);
  const participants = servers.filter((server) => server.type === 'participant').length;
  if (participants === 2) warnings.push(`${file}: two servers tolerate no failure; use at least three`);
  else if (participants > 2 && participants % 2 === 0)
    warnings.push(`${file}: an even number of servers tolerates no more failures than one fewer`);
  const clientPort = properties.get('clientPort');
  const port = clientPort === undefined ? 0 : portNumber(clientPort);
  const version = properties.get('version');
  return {
    file,
    text,
    files,
    properties,
    servers,
    groups,
    version: version === undefined ? 0n : versionOf(version),
    dataDir,
    clientPort: port === 0 ? undefined : port,
    warnings,
  };
}

function collect(text: string, { file, lineOf }: Origin, warnings: string[]): Map<string, JavaProperty> {
  const properties = new Map<string, JavaProperty>();
  for (const property of parseJavaProperties(text, file, lineOf)) {
    if (isHiddenComment(property)) continue;
    const invisible = invisibleWarning(property);
    if (invisible !== undefined) warnings.push(invisible);
    if (hasComment(property)) warnings.push(`${placeOf(property)}: the # comment is part of the value`);
    const before = properties.get(property.key);
    if (before !== undefined && before.value !== property.value)
      warnings.push(
        `${placeOf(property)}: was ${shownSetting(before.key, before.value)} on line ${before.line}; ` +
          'the last value is used',
      );
    properties.set(property.key, property);
  }
  return properties;
}

/** The servers may stand in a file of their own, and then all of them must. */
function readDynamicFile(files: Files, file: string, properties: Map<string, JavaProperty>): void {
  const pointer = properties.get('dynamicConfigFile');
  if (pointer === undefined) return;
  for (const property of properties.values()) {
    if (DYNAMIC_KEY.test(property.key))
      throw bad(property, 'must be in the dynamic configuration file', `move it to ${pointer.value}`);
  }
  const text = readText(files, pointer.value, `${placeOf(pointer)} names it: specify a file with server.N lines`);
  for (const property of parseJavaProperties(text, pointer.value)) {
    if (property.key === 'version') throw bad(property, 'belongs in the file name, not in the file', 'remove the line');
    if (!DYNAMIC_KEY.test(property.key))
      throw bad(property, 'is not allowed in a dynamic configuration file', `move it to ${file}`);
    properties.set(property.key, property);
  }
  // Who writes these lines down again writes one file.
  properties.delete(pointer.key);
  const version = pointer.value.slice(pointer.value.lastIndexOf('.') + 1);
  if (/^[0-9a-fA-F]{1,16}$/.test(version)) properties.set('version', { ...pointer, key: 'version', value: version });
  else properties.delete('version');
}

/** Refuses what Apache refuses and what is not offered; says what has no effect. */
function checkKey(property: JavaProperty, warnings: string[]): void {
  const { key, value } = property;
  const entry = findFileKey(key);
  if (entry === undefined) {
    if (visibleKey(property) === key) warnings.push(`${placeOf(property)}: ${whatUnknownMeans(key)}`);
    return;
  }
  if (entry.type === 'integer') integer(property);
  else if (entry.type === 'long') long(property);
  else if (entry.type === 'boolean') boolean(property);
  if (entry.state === 'works' || entry.asks?.(value) === false) return;
  if (entry.state === 'refused') throw bad(property, entry.note, `remove ${key}`);
  warnings.push(`${placeOf(property)}: ${ignoredKeyWarning(entry)}`);
}

function whatUnknownMeans(key: string): string {
  const remedy = misplacedPropertyRemedy(key);
  if (remedy !== undefined) return `has no effect in zoo.cfg: ${remedy}`;
  return `unknown ZooKeeper key${askWhetherMeant(meantFileKey(key))}`;
}

/** Undefined where it is not set. */
function directory(property: JavaProperty | undefined, warnings: string[]): string | undefined {
  if (property?.value === '') throw bad(property, 'names no directory', `write ${property.key}=/a/directory`);
  // What a shell would make of them is lost on ZooKeeper: it makes a directory of this very name where it is started.
  if (property !== undefined && /^(["'~$]|\u00e2\u0080)/.test(property.value))
    warnings.push(`${placeOf(property)}: ZooKeeper does not interpret quotes, ~ or variables; specify the full path`);
  return property?.value;
}

const PEER_TYPES: readonly string[] = ['participant', 'observer'];

const METRICS_PROVIDERS =
  /^org\.apache\.zookeeper\.metrics\.(impl\.(Default|Null)|prometheus\.Prometheus)MetricsProvider$/;

function checkNumbers(properties: ReadonlyMap<string, JavaProperty>, warnings: string[]): void {
  const algorithm = properties.get('electionAlg');
  if (algorithm !== undefined && integer(algorithm) !== 3)
    throw bad(
      algorithm,
      `"${algorithm.value}" is not supported: only 3, fast leader election, is`,
      'remove electionAlg',
    );
  const peerType = properties.get('peerType');
  if (peerType !== undefined && !PEER_TYPES.includes(peerType.value.toLowerCase()))
    throw bad(peerType, `"${peerType.value}" is not a valid role`, 'write participant or observer');
  const metrics = properties.get('metricsProvider.className');
  if (metrics !== undefined && !METRICS_PROVIDERS.test(metrics.value))
    throw bad(
      metrics,
      `unknown class ${metrics.value}`,
      'write org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider, or remove it',
    );
  const retain = properties.get('autopurge.snapRetainCount');
  if (retain !== undefined && integer(retain) < 3)
    warnings.push(`${placeOf(retain)}: is ${retain.value}; using the minimum, 3`);
}
