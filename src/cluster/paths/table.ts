/** The directories that belong to a lab's hosts. They follow from the plan and its files, not from what exists. */
import { homedir, tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { mappedServices } from '../../base/cluster-map.js';
import { isWildcard } from '../../base/host-port.js';
import { orElse } from '../../base/or-else.js';
import type { LoadedConfiguration } from '../../config/hadoop/load.js';
import { directoriesOf, STORAGE_KEYS, storageKeyOf, type StorageKey } from '../../config/hadoop/storage-keys.js';
import type { ZooFile } from '../../config/zoo.js';
import { readAllFiles } from '../by-hand/files.js';
import { isWithin } from '../directory/ownership.js';
import { describeHost } from '../host-conf/describe-host.js';
import { sourcesOf } from '../host-conf/versions.js';
import type { Described } from '../plan/draft.js';
import { withHadoopEnv } from '../plan/hadoop-env.js';
import { envOf, findHost, rolesOfPlan, type Lab } from '../plan/plan.js';
import type { MountedStorage } from './mounted-storage.js';
import { parentsOf } from '../state/parents.js';

/** Another name of a directory or file in a host's home. It applies over ssh, and wherever the machine lacks it. */
export interface Alias {
  readonly path: string;
  readonly kind: 'configuration' | 'logs' | 'pid files';
  /** Relative to the host's home. */
  readonly target: string;
}

export interface PathTable {
  /** Those of all roles, because scripts run the same command on every host. None contains another. */
  readonly storage: readonly string[];
  readonly aliases: readonly Alias[];
  readonly mounted: readonly MountedStorage[];
  /** The user's home and the temporary directories. They and their parents are never a host's. */
  readonly shared: readonly string[];
  /** The ports that the files give to the lab's hosts. */
  readonly ports: readonly number[];
}

export const HOME_DIRECTORIES = {
  HADOOP_CONF_DIR: { kind: 'configuration', target: 'hadoop/etc/hadoop' },
  ZOOCFGDIR: { kind: 'configuration', target: 'zookeeper/conf' },
  HADOOP_LOG_DIR: { kind: 'logs', target: 'hadoop/logs' },
  ZOO_LOG_DIR: { kind: 'logs', target: 'zookeeper/logs' },
  HADOOP_PID_DIR: { kind: 'pid files', target: 'hadoop/pids' },
} as const;

type Source = Omit<ReturnType<typeof sourcesOf>[number], 'siteDirs'>;

/** What the daemons create in a storage directory, apart from a journal. */
const STORAGE_ENTRIES = ['current', 'previous', 'in_use.lock', 'version-2', 'myid'];

/** The directories of the keys that are set, and the default directories of the roles. */
function directoriesIn(
  conf: LoadedConfiguration,
  isWanted: (holds: StorageKey['holds']) => boolean,
): readonly string[] {
  const defaulted = STORAGE_KEYS.filter(({ holds }) => holds === 'data' || holds === 'defaults');
  return [...defaulted.map(({ name }) => name), ...conf.settings().keys()]
    .filter((key) => isWanted(storageKeyOf(key)?.holds ?? 'nothing'))
    .flatMap((key) => orElse(() => directoriesOf(conf, key), []))
    .map((path) => resolve('/', path));
}

/** The files that name a host's storage. The first of `confs` is the one that applies. */
interface Naming {
  readonly confs: readonly LoadedConfiguration[];
  readonly zoos: readonly ZooFile[];
}

function namingOf(lab: Lab, { cluster, ensemble, copies, inputs }: Described): Naming {
  const ofRoles = rolesOfPlan(lab.plan).flatMap(({ settings }) =>
    settings === undefined ? [] : cluster.conf.saying({ properties: Object.entries(settings) }),
  );
  return {
    confs: [cluster.conf, inputs?.conf ?? [], copies?.all ?? [], ofRoles].flat(),
    zoos: [ensemble.shared ?? [], ...ensemble.own.map(({ zoo }) => zoo)].flat(),
  };
}

async function namingsIn(lab: Lab, labs: Described | undefined): Promise<readonly Naming[]> {
  if (labs === undefined || lab.plan.byHand)
    return readAllFiles(lab).map(({ conf, zoo }) => ({ confs: conf ? [conf] : [], zoos: zoo ? [zoo] : [] }));
  const ofHosts = await Promise.all(lab.plan.hosts.map(({ name }) => describeHost(lab, name, labs)));
  return [...new Set([labs, ...ofHosts])].map((described) => namingOf(lab, described));
}

function storageIn(lab: Lab, { confs, zoos }: Naming, shared: readonly string[]): readonly string[] {
  const ofHadoop = confs.flatMap((conf) => directoriesIn(conf, (holds) => holds !== 'defaults' && holds !== 'nothing'));
  const ofZooKeeper = zoos
    .flatMap(({ dataDir, properties }) => [dataDir, properties.get('dataLogDir')?.value ?? dataDir])
    .map((path) => resolve('/', path));
  const isShared = (path: string): boolean => shared.some((each) => isWithin(path, each));
  // Tutorials leave the storage at its default below this directory, and delete that to start over.
  const temporary = confs
    .slice(0, 1)
    .flatMap((conf) => directoriesIn(conf, (holds) => holds === 'defaults'))
    .filter((path) => !isShared(path) && ofHadoop.some((each) => isWithin(path, each)));
  return [...ofHadoop, ...ofZooKeeper, ...temporary].flatMap((path) =>
    partsOf(lab, path, shared).map((name) => join(path, name)),
  );
}

/** A storage directory is the host's as a whole. If it contains a shared one, only the daemons' entries are. */
function partsOf(lab: Lab, path: string, shared: readonly string[]): readonly string[] {
  if (!shared.some((each) => isWithin(path, each))) return [''];
  return [...STORAGE_ENTRIES, ...mappedServices(lab.plan).flatMap(({ journal }) => journal || [])];
}

async function mountedIn(lab: Lab, labs: Described | undefined, shared: readonly string[]): Promise<MountedStorage[]> {
  const { files = [], services = [] } = lab.plan.compose ?? {};
  if (labs === undefined || !services.some(({ mounts }) => mounts.length > 0)) return [];
  const found = await (await import('./mounted-storage.js')).mountedStorage(lab, labs);
  return found.flatMap(({ source, place }) =>
    partsOf(lab, source, [...shared, ...files]).map((name) => ({
      source: join(source, name),
      place: join(place, name),
    })),
  );
}

async function aliasesOf(lab: Lab, { hadoopDir, zooFiles }: Source): Promise<readonly Alias[]> {
  const { HADOOP_CONF_DIR: hadoop, ZOOCFGDIR: zookeeper } = HOME_DIRECTORIES;
  const { HOME, USER } = envOf(lab);
  // The caller may be in a lab shell, whose variables must not change the table.
  const env: NodeJS.ProcessEnv = await withHadoopEnv(hadoopDir, { HOME, USER, HADOOP_HOME: lab.dir }).catch(() => ({}));
  return [
    ...[...new Set(zooFiles)].map((path) => ({ ...zookeeper, path, target: join(zookeeper.target, basename(path)) })),
    ...[...new Set([hadoopDir, '/etc/hadoop/conf'])].map((path) => ({ ...hadoop, path })),
    ...(['HADOOP_LOG_DIR', 'HADOOP_PID_DIR'] as const).flatMap((name) =>
      env[name]?.startsWith('/') ? { ...HOME_DIRECTORIES[name], path: resolve(env[name]) } : [],
    ),
  ];
}

/** The plan lacks these: the HTTPS ports of Hadoop's daemons, and ZooKeeper's AdminServer and metrics. */
const DEFAULT_PORTS = [9871, 8481, 9865, 8080, 7000];

function portsIn({ plan }: Lab, { confs, zoos }: Naming): readonly number[] {
  const isOfLab = (name: string): boolean => isWildcard(name) || name === 'localhost' || !!findHost(plan, name);
  const portsOf = (key: string, value: string): readonly string[] =>
    /^(\w*Port|\w+\.\w+Port|dfs\.ha\.zkfc\.port.*)$/.test(key) && /^\d+$/.test(value)
      ? [value]
      : [...value.matchAll(/([\w.-]+):([\d:]+)/g)].flatMap(([, name = '', ports = '']) =>
          isOfLab(name) ? ports.split(':').filter(Boolean) : [],
        );
  const configured = [
    ...confs.flatMap((conf) => [...conf.settings()].flatMap(([key, value]) => portsOf(key, value))),
    ...zoos.flatMap(({ properties }) => [...properties].flatMap(([key, { value }]) => portsOf(key, value))),
  ];
  return [...DEFAULT_PORTS, ...configured.map(Number).filter((port) => port < 2 ** 16)];
}

/** The directories that no other one contains. */
export const outermost = (paths: readonly string[]): readonly string[] =>
  [...new Set(paths)].filter((path) => !parentsOf(path).some((parent) => paths.includes(parent))).sort();

/**
 * It includes the storage that a host's own files name. A lab that is built by hand has no `labs`. `alsoShared` are the
 * directories of other terminals.
 */
export async function pathTable(
  lab: Lab,
  labs: Described | undefined,
  alsoShared: readonly string[] = [],
): Promise<PathTable> {
  const namings = await namingsIn(lab, labs);
  const { HOME, TMPDIR } = envOf(lab);
  const own = [HOME || homedir(), TMPDIR || tmpdir(), '/tmp'].map((path) => resolve(path));
  const shared = [...new Set([...alsoShared, ...own])];
  const files = sourcesOf(lab).at(-1) ?? { hadoopDir: lab.plan.hadoopDir, zooFiles: [] };
  const isOutside = (path: string): boolean => !isWithin(lab.dir, path);
  const users = [...shared, lab.dir, files.hadoopDir];
  const storage = outermost(namings.flatMap((each) => storageIn(lab, each, users)).filter(isOutside));
  return {
    storage,
    mounted: (await mountedIn(lab, labs, users)).filter(
      ({ source }) => isOutside(source) && !storage.some((each) => isWithin(each, source)),
    ),
    aliases: (await aliasesOf(lab, files)).filter(
      ({ path }) => isOutside(path) && !shared.some((each) => isWithin(path, each)),
    ),
    shared,
    ports: [...new Set(namings.flatMap((each) => portsIn(lab, each)))].sort((a, b) => a - b),
  };
}
