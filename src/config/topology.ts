/**
 * A lab's topology: which hosts there are, which roles run on each, whose Hadoop and ZooKeeper files they read. From
 * YAML, checked with line numbers; or derived from the user's files alone, which name every host already. Directories
 * are relative to the file.
 */
import { existsSync, statSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, resolve } from 'node:path';
import { isMap, isScalar, isSeq, stringify, type Node, type Scalar } from 'yaml';
import { LabError } from '../base/errors.js';
import { checkLimit, LIMITS } from '../base/limits.js';
import { refuseNewerFormat } from '../base/stored-format.js';
import { composeText } from './compose/find.js';
import type { Ensemble, EnsembleFiles } from './ensemble.js';
import type { Nameservice } from './hadoop/cluster.js';
import { findHadoopDirs, findSiteDirs } from './hadoop/copies.js';
import { entriesOf } from './hadoop/image-env.js';
import { hostKey } from './hadoop/nameservice.js';
import { readIfRelevant, readInputFile } from './input-file.js';
import { holdsSites } from './hadoop/read.js';
import { findEmbedded, isManifest } from './manifests.js';
import { PROFILES, isProfile, type Profile } from './profile.js';
import { absoluteChoice, type RuntimeChoices } from './runtimes.js';
import { textIn } from './text-file.js';
import { readYaml, scalarText, YAML_OUTPUT, type ParsedYaml, type YamlErrorFactory } from './yaml.js';

export const ROLE_NAMES = ['zookeeper', 'journalnode', 'namenode', 'zkfc', 'datanode'] as const;
export type RoleName = (typeof ROLE_NAMES)[number];

export interface TopologyHost {
  readonly name: string;
  /** Asked for in the file; otherwise the lab allots one. */
  readonly address: string | undefined;
  readonly roles: readonly RoleName[];
  /** How many its datanode stands for; absent: itself. */
  readonly dataNodes?: number;
  /** The short or full form of its name, if the configuration also uses that. */
  readonly aliases?: readonly string[];
}

export interface Topology {
  /** For messages: the YAML file, or the directory it was derived from. */
  readonly source: string;
  readonly name: string;
  readonly profile: Profile;
  /** Directory of core-site.xml and hdfs-site.xml. */
  readonly hadoopDir: string;
  readonly zooFiles: EnsembleFiles;
  readonly hosts: readonly TopologyHost[];
  /** How many NameNodes of each nameservice, counted from its last, start as observers. */
  readonly observers?: number;
  readonly runtimes?: RuntimeChoices;
}

/** The newest format that this release reads. A file without `version` is version 1. */
const VERSION = 1;
const KEYS = ['name', 'profile', 'hadoop', 'zookeeper', 'hosts', 'datanodes', 'observers', 'runtimes', 'version'];
/** Where `datanodes` run: one process has so many ports and directories to itself. */
const MANY_HOST = 'datanodes';
const MOST_DATANODES = LIMITS.dataNodes.max;
const HOST_KEYS = ['address', 'roles'];
const NAME = /^[A-Za-z0-9][A-Za-z0-9_.-]{0,62}$/;
/** The limit of 63 characters applies to each label of a full name. */
const HOST_NAME = /^[A-Za-z0-9][A-Za-z0-9_.-]{0,252}$/;

/** Reads a topology file. Throws LabError `CONFIG_MISSING`, `BAD_TOPOLOGY` naming file, line and key. */
export function readTopology(file: string): Topology {
  const bytes = readInputFile(file, {
    limit: 'yamlBytes',
    remedy: 'give a topology YAML, or a directory with core-site.xml and hdfs-site.xml',
  });
  return parseTopology(textIn(bytes, file), resolve(file));
}

/** A command reads the same file several times. */
let lastParsed: { readonly text: string; readonly yaml: ParsedYaml } | undefined;

export function parseTopology(text: string, file: string): Topology {
  const invalid: YamlErrorFactory = (line, problem, remedy) =>
    new LabError('BAD_TOPOLOGY', `${file}: line ${line}: ${problem}`, { remedy, data: { file, line } });
  if (lastParsed?.text === text) return topologyFrom(lastParsed.yaml, file, invalid);
  return readYaml(text, file, invalid, (yaml) => {
    const topology = topologyFrom(yaml, file, invalid);
    lastParsed = { text, yaml };
    return topology;
  });
}

function topologyFrom({ document, lines }: ParsedYaml, file: string, invalid: YamlErrorFactory): Topology {
  const bad = (at: number | undefined, problem: string, remedy: string): LabError =>
    invalid(at === undefined ? 1 : lines.linePos(at).line, problem, remedy);
  const root = document.contents;
  if (!isMap(root))
    throw bad(
      root?.range?.[0],
      'a topology is a mapping with the keys name, profile, hadoop, zookeeper, hosts',
      'see configs/book/topology.yaml',
    );

  const startOf = (node: unknown): number | undefined => (node as Node | null | undefined)?.range?.[0] ?? undefined;
  const version = root.get('version');
  refuseNewerFormat(file, version, VERSION);
  if (root.has('version') && version !== VERSION)
    throw bad(startOf(root.get('version', true)), 'version is not a format version', `Write version: ${VERSION}.`);
  const entries = new Map<string, { key: Scalar; value: unknown }>();
  for (const { key, value } of root.items) {
    if (!isScalar(key) || !KEYS.includes(String(key.value)))
      throw bad(
        startOf(key),
        `unknown key ${isScalar(key) ? scalarText(key) : String(key)}`,
        `the keys are ${KEYS.join(', ')}`,
      );
    entries.set(String(key.value), { key, value });
  }
  const string = (name: string, fallback: string): string => {
    const entry = entries.get(name);
    if (entry === undefined) return fallback;
    if (!isScalar(entry.value) || typeof entry.value.value !== 'string')
      throw bad(startOf(entry.value) ?? startOf(entry.key), `${name} is not a string`, `write ${name}: ${fallback}`);
    return entry.value.value;
  };

  const base = dirname(file);
  const at = (path: string): string => (isAbsolute(path) ? path : join(base, path));
  /** One file for all; or a mapping of hosts to files. Not said: those that lie beside the topology. */
  const zooFiles = (): EnsembleFiles => {
    const entry = entries.get('zookeeper');
    if (entry === undefined) return findZooFiles(base, !relative(base, at(string('hadoop', '.'))).startsWith('..'));
    if (!isMap(entry.value)) return { shared: at(string('zookeeper', 'zoo.cfg')), byHost: {} };
    const byHost: Record<string, string> = {};
    for (const { key, value } of entry.value.items) {
      if (!isScalar(key) || !isScalar(value) || typeof value.value !== 'string')
        throw bad(startOf(key), 'zookeeper: not a host and its file', 'write zookeeper: {m1: m1/zoo.cfg}');
      if (!NAME.test(scalarText(key)))
        throw bad(
          startOf(key),
          `zookeeper: "${scalarText(key)}" is not a host name`,
          'use letters, digits, ., _ and -',
        );
      byHost[scalarText(key)] = at(value.value);
    }
    return { shared: undefined, byHost };
  };
  const name = string('name', 'lab');
  if (!NAME.test(name))
    throw bad(
      startOf(entries.get('name')?.value),
      `name "${name}" contains characters other than letters, digits, ., _ and -`,
      'choose a plain name',
    );
  const profile = string('profile', 'production');
  if (!isProfile(profile))
    throw bad(
      startOf(entries.get('profile')?.value),
      `unknown profile ${profile}`,
      `the profiles are ${PROFILES.join(', ')}`,
    );

  const hosts: TopologyHost[] = [];
  const hostsEntry = entries.get('hosts');
  if (hostsEntry === undefined || !isMap(hostsEntry.value) || hostsEntry.value.items.length === 0) {
    throw bad(
      startOf(hostsEntry?.value) ?? startOf(hostsEntry?.key),
      'hosts is missing or names none',
      'list the hosts, each with its roles: m1: [zookeeper, journalnode]',
    );
  }
  checkLimit(
    'hosts',
    hostsEntry.value.items.length + (entries.has('datanodes') ? 1 : 0),
    `${file}: line ${lines.linePos(startOf(hostsEntry.key) ?? 0).line}: hosts`,
  );
  for (const { key, value } of hostsEntry.value.items) {
    const hostName = isScalar(key) ? scalarText(key) : '';
    if (!HOST_NAME.test(hostName))
      throw bad(startOf(key), `"${hostName}" is not a valid host name`, 'use letters, digits, ., _ and -');
    let address: string | undefined;
    let rolesNode: unknown = value;
    if (isMap(value)) {
      for (const item of value.items) {
        const itemName = isScalar(item.key) ? String(item.key.value) : '';
        if (!HOST_KEYS.includes(itemName))
          throw bad(
            startOf(item.key),
            `hosts.${hostName}: unknown key ${itemName}`,
            `the keys are ${HOST_KEYS.join(', ')}`,
          );
      }
      const given = value.get('address');
      if (given !== undefined) {
        if (typeof given !== 'string' || !/^127\.\d{1,3}\.\d{1,3}\.\d{1,3}$/.test(given)) {
          throw bad(
            startOf(value.get('address', true)),
            `hosts.${hostName}.address: "${String(given)}" is not a loopback address`,
            'write one of 127.0.0.0/8, or leave it to the lab',
          );
        }
        address = given;
      }
      rolesNode = value.get('roles', true);
    }
    if (!isSeq(rolesNode))
      throw bad(
        startOf(rolesNode) ?? startOf(key),
        `hosts.${hostName}: no list of roles`,
        `write ${hostName}: [zookeeper, journalnode, namenode, zkfc]`,
      );
    const roles: RoleName[] = [];
    for (const item of rolesNode.items) {
      const role = isScalar(item) ? String(item.value) : '';
      if (!(ROLE_NAMES as readonly string[]).includes(role))
        throw bad(startOf(item), `hosts.${hostName}: unknown role ${role}`, `the roles are ${ROLE_NAMES.join(', ')}`);
      if (roles.includes(role as RoleName))
        throw bad(startOf(item), `hosts.${hostName}: ${role} is listed twice`, 'List each role only once per host.');
      roles.push(role as RoleName);
    }
    if (address !== undefined && hosts.some((other) => other.address === address))
      throw bad(
        startOf(value),
        `hosts.${hostName}.address: ${address} is another host's`,
        'give every host an address of its own',
      );
    hosts.push({ name: hostName, address, roles });
  }
  const many = entries.get('datanodes');
  if (many !== undefined) {
    const count = isScalar(many.value) ? many.value.value : undefined;
    if (typeof count !== 'number' || !Number.isInteger(count) || count < 1 || count > MOST_DATANODES)
      throw bad(
        startOf(many.value) ?? startOf(many.key),
        `datanodes is not a number from 1 to ${MOST_DATANODES}`,
        'Specify how many DataNodes the process runs, for example datanodes: 200',
      );
    if (hosts.some((other) => other.name === MANY_HOST))
      throw bad(startOf(many.key), `datanodes: there is a host ${MANY_HOST} already`, 'give that host another name');
    hosts.push({ name: MANY_HOST, address: undefined, roles: ['datanode'], dataNodes: count });
  }
  const observers = root.get('observers') ?? 0;
  if (typeof observers !== 'number' || !Number.isInteger(observers) || observers < 0)
    throw bad(
      startOf(entries.get('observers')?.value),
      'observers is not a whole number',
      'Specify how many NameNodes start as observers, for example observers: 1',
    );
  const runtimes = (node: unknown): RuntimeChoices => {
    const remedy = 'Write runtimes: {hadoop: 3.3.6, zookeeper: 3.8.4, nn2: halab}.';
    if (!isMap(node))
      throw bad(startOf(node) ?? startOf(entries.get('runtimes')?.key), 'runtimes is not a mapping', remedy);
    return Object.fromEntries(
      node.items.map(({ key, value }) => {
        if (!isScalar(key) || !isScalar(value) || value.value === null || scalarText(value) === '')
          throw bad(startOf(key), 'runtimes: expected a role with a version, a directory or halab', remedy);
        return [scalarText(key), absoluteChoice(value.source ?? scalarText(value), base)];
      }),
    );
  };
  return {
    ...(entries.has('runtimes') ? { runtimes: runtimes(entries.get('runtimes')?.value) } : {}),
    ...(observers === 0 ? {} : { observers }),
    source: file,
    name,
    profile,
    hadoopDir: at(string('hadoop', '.')),
    zooFiles: zooFiles(),
    hosts,
  };
}

/** The text of a topology file for these hosts, with the Hadoop and ZooKeeper files in its own directory. */
export function topologyYaml(
  name: string,
  hosts: readonly TopologyHost[],
  observers?: number,
  runtimes?: RuntimeChoices,
): string {
  const listed = hosts
    .filter(({ dataNodes }) => dataNodes === undefined)
    .map(({ name: host, address, roles }) => [host, address === undefined ? roles : { address, roles }] as const);
  const datanodes = hosts.find(({ dataNodes }) => dataNodes !== undefined)?.dataNodes;
  return stringify(
    { name, profile: 'production', hadoop: '.', hosts: new Map(listed), datanodes, observers, runtimes },
    YAML_OUTPUT,
  );
}

/**
 * A topology file, a directory that holds topology.yaml, or a directory of files from which one is derived. A
 * Kubernetes manifest counts as the directory of the files that it embeds, and a Compose file as its own directory.
 */
export function locateTopology(
  path: string,
): { kind: 'file'; file: string } | { kind: 'directory'; dir: string; compose?: string } {
  const absolute = resolve(path);
  const isDirectory = statSync(absolute, { throwIfNoEntry: false })?.isDirectory() === true;
  if (!isDirectory && isComposeFile(absolute)) return { kind: 'directory', dir: dirname(absolute), compose: absolute };
  if (/\.ya?ml$/i.test(absolute) && !isDirectory && !isManifest(absolute)) return { kind: 'file', file: absolute };
  const file = join(absolute, 'topology.yaml');
  return existsSync(file) ? { kind: 'file', file } : { kind: 'directory', dir: absolute };
}

/** A topology file may have any name. */
const isComposeFile = (file: string): boolean => !/^["']?hosts["']?\s*:/m.test(composeText(file) ?? 'hosts:');

/** The zoo.cfg of one of several servers: zoo1.cfg, as ZooKeeper's guide has it. */
const NUMBERED = /^((?:zoo|zk|zookeeper)[-_.]?\d+)\.(?:cfg|conf|properties)$/;

const SHARED_NAMES = ['zoo.cfg', 'zookeeper.properties', 'zookeeper.conf'];

/** Whether findZooFiles may take a file of this name for a server's configuration. */
export function isZooFileName(name: string): boolean {
  return SHARED_NAMES.includes(name) || NUMBERED.test(name);
}

/**
 * As zooFilesIn; where the Hadoop files lie further down, and these do not lie above them, those nearest to them.
 * Failing that, a manifest that embeds zoo.cfg. Manifests in subdirectories count only if `dir` is where the Hadoop
 * files are searched for (`hasHadoop`), and those are not on disk.
 */
export function findZooFiles(dir: string, hasHadoop = true, hadoopDirs?: readonly string[]): EnsembleFiles {
  const here = zooFilesIn(dir);
  if (hasSome(here)) return here;
  const [first, second] = hadoopDirs ?? (hasHadoop ? findHadoopDirs(dir) : findSiteDirs(dir));
  for (let at = second === undefined ? first : dirname(first!); at !== undefined && at.length > dir.length;) {
    const found = zooFilesIn(at);
    if (hasSome(found)) return found;
    at = dirname(at);
  }
  for (const at of new Set([dir, first ?? dir])) {
    const manifest = findEmbedded(at, ['zoo.cfg'], hasHadoop && !holdsSites(first ?? dir));
    if (manifest !== undefined) return { shared: manifest.file, byHost: {} };
  }
  return here;
}

export function hasSome({ shared, byHost }: EnsembleFiles): boolean {
  return shared !== undefined || Object.keys(byHost).length > 0;
}

/**
 * zoo.cfg in a directory, or Kafka's zookeeper.properties, or Pulsar's zookeeper.conf; beside it zoo1.cfg, zoo2.cfg,
 * and below it HOST/zoo.cfg or HOST/conf/zoo.cfg.
 */
function zooFilesIn(dir: string): EnsembleFiles {
  const shared = SHARED_NAMES.map((name) => join(dir, name)).find(
    (file) => existsSync(file) && (file.endsWith('zoo.cfg') || isServers(file)),
  );
  // Whoever reads the directory's files says what is wrong with it.
  const entries = entriesOf(dir);
  const numbered = entries.flatMap(({ name }): [string, string][] => {
    const label = NUMBERED.exec(name)?.[1];
    return label === undefined ? [] : [[label, join(dir, name)]];
  });
  const below = entries.flatMap((entry): [string, string][] => {
    const places = [join(dir, entry.name, 'zoo.cfg'), join(dir, entry.name, 'conf', 'zoo.cfg')];
    const file = entry.isDirectory() ? places.find(existsSync) : undefined;
    return file === undefined ? [] : [[entry.name, file]];
  });
  return { shared, byHost: Object.fromEntries([...numbered, ...below]) };
}

/** A client may have a file of that name, with settings of its own. */
function isServers(file: string): boolean {
  const serverKey = /^[ \t]*(dataDir|tickTime|clientPort|server\.\d+)[ \t]*[=:]/m;
  return readIfRelevant(file, (bytes) => serverKey.test(bytes.toString('latin1'))) !== undefined;
}

/** The hosts and roles that the files themselves name. Of a name written in two ways, the first way counts. */
export function deriveTopology(
  dir: string,
  nameservices: readonly Nameservice[],
  ensemble: Ensemble,
  zooFiles: EnsembleFiles,
  dataNodes: readonly string[],
): Topology {
  const found = new Map<string, { name: string; roles: Set<RoleName> }>();
  const add = (name: string, role: RoleName): void => {
    const host = found.get(hostKey(name)) ?? { name, roles: new Set<RoleName>() };
    found.set(hostKey(name), host);
    host.roles.add(role);
  };
  for (const { nameNodes, automaticFailover } of nameservices) {
    for (const { rpc } of nameNodes) {
      add(rpc.host, 'namenode');
      if (automaticFailover) add(rpc.host, 'zkfc');
    }
  }
  for (const { journal } of nameservices) for (const { host } of journal.nodes) add(host, 'journalnode');
  for (const { host } of ensemble.servers) add(host, 'zookeeper');
  for (const host of dataNodes) add(host, 'datanode');
  const label = dir.split('/').filter(Boolean).at(-1) ?? 'lab';
  return {
    source: dir,
    name: NAME.test(label) ? label : 'lab',
    profile: 'production',
    hadoopDir: dir,
    zooFiles,
    hosts: [...found.values()]
      .sort((a, b) => (a.name < b.name ? -1 : 1))
      .map(({ name, roles }) => ({ name, address: undefined, roles: ROLE_NAMES.filter((role) => roles.has(role)) })),
  };
}
