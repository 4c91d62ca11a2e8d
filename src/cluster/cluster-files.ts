/**
 * The files of a drill's cluster: those of its topology with the profile's and the drill's own keys written into them,
 * in a directory of their own. What runs from there is the drill's cluster, live or simulated, and `halab up` makes the
 * same one of it.
 */
import { existsSync, writeFileSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, relative, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { LabError } from '../base/errors.js';
import { orElse } from '../base/or-else.js';
import { BOOK_SERVER, quorumOf } from './plan/hadoop-conf.js';
import { packageRoot } from '../config/package-root.js';
import { recordObservers } from './plan/observer-option.js';
import { selectFiles, type Selected } from './plan/select-files.js';
import type { Origin } from './plan/user-places.js';
import { withServersBeside } from './plan/zoo-for-lab.js';
import { readEnsemble, SAMPLE_ZOO, type EnsembleFiles } from '../config/ensemble.js';
import { recordPlaces, type Places } from './plan/copy-places.js';
import { originOf as embeddingOf } from '../config/files.js';
import { THE_LAB } from '../config/hadoop/for-lab.js';
import { findHadoopDirs, withoutFiles } from '../config/hadoop/copies.js';
import { loadConfiguration } from '../config/hadoop/read.js';
import { DISK } from '../config/input-file.js';
import { zooSource } from '../config/manifests.js';
import { OVERLAYS, type Profile } from '../config/profile.js';
import { propertyLine } from '../config/properties.js';
import { hasSome, topologyYaml } from '../config/topology.js';
import type { RoleName } from '../config/topology.js';
import type { SiteSource } from '../config/repository/selection.js';
import { envFilesIn, parseZoo, readZooText } from '../config/zoo.js';
import { makeDirectory } from '../host/live/make-directory.js';
import { countedHosts, countedKeys, type Counted } from './counted.js';
import { copyFile, copySite, type Keys } from './site-copy.js';
import { ORIGIN_FILE } from './state/state-dir.js';
import { PRIVATE } from './plan/copy-mode.js';

export type ClusterTopology =
  /** `book`, `fast`, or a path: from the drill's file where it is relative. */
  | { readonly kind: 'named'; readonly name: string }
  /** So many of each, one a host. */
  | ({ readonly kind: 'counted' } & Counted);

/** A topology and the settings to write over it. A drill is one. */
export interface ClusterSource {
  readonly name: string;
  /** The file that errors name, and that a relative topology is resolved against. */
  readonly file: string;
  readonly profile: Profile;
  readonly topology: ClusterTopology;
  /** The topology's files, if they have been chosen. */
  readonly selected?: Selected | undefined;
  readonly overrides: { readonly hadoop: Keys; readonly zoo: Keys; readonly unset: readonly string[] };
  /** The keys of `overrides` that come from --set. */
  readonly setKeys?: readonly string[];
  /** How many of the NameNodes of a named topology start as observers, instead of what the topology says. */
  readonly observers?: number;
  /** Leave the ZKFCs out of the topology. */
  readonly withoutZkfcs?: boolean;
}

/** Writes the files; returns the topology to start from. Throws LabError of the files that it reads. */
export function writeClusterFiles(drill: ClusterSource, into: string): string {
  const { hadoop, zoo } = OVERLAYS[drill.profile];
  makeDirectory(into);
  const { topology } = drill;
  const base = topologyPathOf(drill);
  const { given, dir: hadoopDir, sites: found, zoo: files } = selectFiles(base, drill.selected);
  if (!existsSync(hadoopDir))
    throw new LabError('CONFIG_MISSING', `${drill.file}: topology: ${hadoopDir}: no such directory`, {
      remedy: 'Specify book, fast, the path of a topology file, or a directory with core-site.xml and hdfs-site.xml.',
    });
  const counted = topology.kind === 'counted' ? countedKeys(topology) : { hadoop: [], zoo: [] };
  if (found.length === 0 && !hasSome(files)) throw withoutFiles(hadoopDir);
  // As in `halab up`, an ensemble without Hadoop files gets the default HDFS cluster.
  const sites = found.length === 0 ? [{ dir: join(packageRoot, 'configs', 'book') }] : found;
  const quorum: Keys = found.length === 0 ? [[QUORUM, quorumIn(files, hadoopDir)]] : [];
  const hadoopKeys = [...quorum, ...counted.hadoop, ...Object.entries(hadoop), ...drill.overrides.hadoop];
  const copies = sites.length === 1 ? [into] : placesOfCopies(sites, hadoopDir).map((place) => join(into, place));
  const sourceOf = (key: string): string => overrideSource(drill, key);
  const places = sites.map((site, index) =>
    copySite(site, copies[index]!, hadoopKeys, drill.overrides.unset, sourceOf),
  );
  writeFileSync(join(into, ORIGIN_FILE), resolve(base));
  recordObservers(into, drill.observers);

  const zooKeys = [...counted.zoo, ...Object.entries(zoo), ...drill.overrides.zoo];
  if (files.shared !== undefined)
    places.push(copyZoo(files.shared, into, zooKeys, topology.kind === 'counted', sourceOf));
  for (const [host, file] of Object.entries(files.byHost))
    places.push(copyZoo(file, join(into, host), zooKeys, false, sourceOf));
  if (!hasSome(files) && zooKeys.length > 0)
    places.push(
      [[join(into, 'zoo.cfg'), 'the default zoo.cfg']],
      writeZoo(defaultZoo(copies[0]!), into, zooKeys, false, sourceOf),
    );
  recordPlaces(into, [...places.flat(), [into, hadoopDir], [join(into, 'topology.yaml'), given?.source ?? base]]);

  const hosts = topology.kind === 'counted' ? countedHosts(topology) : given?.hosts;
  if (hosts === undefined) return into;
  const path = join(into, 'topology.yaml');
  const runs = (role: RoleName): boolean => role !== 'zkfc' || drill.withoutZkfcs !== true;
  const running = hosts.map((host) => ({ ...host, roles: host.roles.filter(runs) }));
  const observers = topology.kind === 'counted' ? topology.observers : given?.observers;
  writeFileSync(path, topologyYaml(drill.name, running, observers || undefined, given?.runtimes));
  return path;
}

/**
 * The written directory is read by a search, which must find every copy, and in this order: the first is the base of
 * the others. The original paths are kept only if a search of `root` shows that they achieve this.
 */
function placesOfCopies(sites: readonly SiteSource[], root: string): readonly string[] {
  const dirs = sites.map(({ dir }) => dir);
  const paths = dirs.map((dir) => relative(root, dir));
  const found = orElse(() => findHadoopDirs(root), []).filter((dir) => dirs.includes(dir));
  if (isDeepStrictEqual(found, dirs)) return paths;
  return paths.map((path, index) => {
    const number = String(index + 1).padStart(String(paths.length).length, '0');
    // These names may show which role the copy belongs to.
    const names = path.split('/').filter((name) => name !== '' && name !== '..');
    return [`copy${number}`, ...names].join('-');
  });
}

const QUORUM = 'ha.zookeeper.quorum';

type SourceOf = (key: string) => string;

function overrideSource({ setKeys, overrides, file, profile }: ClusterSource, key: string): string {
  if (setKeys?.includes(key) === true) return '--set';
  if ([...overrides.hadoop, ...overrides.zoo].some(([each]) => each === key)) return file;
  const { hadoop, zoo } = OVERLAYS[profile];
  return Object.hasOwn({ ...hadoop, ...zoo }, key) ? `profile ${profile}` : THE_LAB;
}

/** The topology file or configuration directory that a drill starts from. */
export function topologyPathOf({ topology, file }: ClusterSource): string {
  if (topology.kind === 'counted') return join(packageRoot, 'configs', 'book', 'topology.yaml');
  const { name } = topology;
  if (name === 'book' || name === 'fast') return join(packageRoot, 'configs', name, 'topology.yaml');
  return isAbsolute(name) ? name : join(dirname(file), name);
}

function zooTextOf(file: string): string {
  const files = zooSource(file);
  return withServersBeside(readZooText(file, files), file, files);
}

export const originOf = (source: ClusterSource): Origin => ({
  topology: topologyPathOf(source),
  selected: source.selected,
  overridden: source.overrides.hadoop.map(([key]) => key),
});

function quorumIn(files: EnsembleFiles, source: string): string {
  return quorumOf(
    readEnsemble(files, [BOOK_SERVER], source, {}, DISK, (file) => parseZoo(zooTextOf(file), file, zooSource(file))),
  );
}

/** What a lab assumes without a zoo.cfg. The servers are added from ha.zookeeper.quorum when it is read. */
function defaultZoo(hadoopDir: string): string {
  const servers = (loadConfiguration(hadoopDir).get(QUORUM) ?? '').replace(/\/.*/s, '').split(',');
  const port = servers.length === 1 ? { clientPort: /:(\d+)$/.exec(servers[0]!)?.[1] ?? BOOK_SERVER.port } : {};
  return Object.entries({ ...SAMPLE_ZOO, ...port })
    .map(([key, value]) => `${key}=${value}`)
    .join('\n');
}

const LINE_END = /\r\n|\r|\n/;

function copyZoo(from: string, dir: string, keys: Keys, withoutServers: boolean, sourceOf: SourceOf): Places {
  const text = zooTextOf(from);
  const added = writeZoo(text, dir, keys, withoutServers, sourceOf);
  const envFiles = envFilesIn(dirname(from)).map((file) => [join(dir, basename(file)), file] as const);
  for (const [to, file] of envFiles) copyFile(file, to);
  const files = zooSource(from);
  const { file, lineOf } = embeddingOf(files, from);
  // The lines of a dynamic configuration file follow those of zoo.cfg.
  const own = readZooText(from, files).split(LINE_END).length;
  const copy = join(dir, 'zoo.cfg');
  const lines = text
    .split(LINE_END)
    .map(
      (_, index) =>
        [
          `${copy}: line ${index + 1}`,
          index < own ? `${file}: line ${lineOf(index + 1)}` : `${file}: dynamicConfigFile`,
        ] as const,
    );
  return [[copy, file], ...lines, ...added, ...envFiles];
}

/** `text` is ISO 8859-1, as ZooKeeper reads it. Replaced lines become comments, so that line numbers stay. */
function writeZoo(text: string, dir: string, keys: Keys, withoutServers: boolean, sourceOf: SourceOf): Places {
  const ours = new Map(keys);
  const lines = text.split(LINE_END).map((line) => {
    const key = /^\s*([^\s=:#!]+)/.exec(line)?.[1] ?? '';
    return ours.has(key) || (withoutServers && key.startsWith('server.')) ? `#${line}` : line;
  });
  const added = [...ours].map(([key, value]) => `${propertyLine(key, value)}\n`).join('');
  makeDirectory(dir);
  writeFileSync(
    join(dir, 'zoo.cfg'),
    Buffer.concat([Buffer.from(`${lines.join('\n')}\n`, 'latin1'), Buffer.from(added)]),
    PRIVATE,
  );
  return [...ours.keys()].map((key, index) => [
    `${join(dir, 'zoo.cfg')}: line ${lines.length + index + 1}`,
    sourceOf(key),
  ]);
}
