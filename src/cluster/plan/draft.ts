/**
 * From a topology, or from a directory of files alone, to the plan of a lab, before its hosts have addresses. The
 * user's files are read here, once, and what is read goes on to whoever needs it.
 */
import { hasCode, LabError } from '../../base/errors.js';
import type { ScriptPolicy } from '../../base/user-script.js';
import type { ComposeProject } from '../../config/compose/project.js';
import { readEnsemble, type Ensemble, type EnsembleFiles } from '../../config/ensemble.js';
import type { Files } from '../../config/files.js';
import { withNextStep } from '../../config/generators/next-step.js';
import { classWarnings } from '../../config/hadoop/class-names.js';
import { needsSiteFiles } from '../../config/hadoop/config-maps.js';
import { withoutFiles, type Copies } from '../../config/hadoop/copies.js';
import { clusterServices, hadoopCluster, type HadoopCluster } from '../../config/hadoop/cluster.js';
import { THE_LAB } from '../../config/hadoop/for-lab.js';
import { withoutEffect } from '../../config/hadoop/keys.js';
import { COMMAND_LINE, type ReleaseDefaults } from '../../config/hadoop/load.js';
import { misspelt } from '../../config/hadoop/misspelt.js';
import { sourceWarnings } from '../../config/hadoop/source-warnings.js';
import { whyNobodyTakesOver } from '../../config/hadoop/without-ha.js';
import { DISK } from '../../config/input-file.js';
import { checkDirectoryOrManifest } from '../../config/manifests.js';
import { OVERLAYS, type Profile } from '../../config/profile.js';
import type { QuorumPeerConfig } from '../../config/quorum-peer-config.js';
import type { RuntimeChoices } from '../../config/runtimes.js';
import { FILL_IN, TEMPLATE } from '../../config/template.js';
import { isPlain } from '../../config/repository/selection.js';
import { deriveTopology, hasSome } from '../../config/topology.js';
import { otherPlaceholders, placeholderWarnings } from '../../config/placeholders.js';
import { unreadFileWarnings } from '../../config/unread-files.js';
import type { ZooFile } from '../../config/zoo.js';
import type { Overlay } from '../../config/zookeeper/zoo-file.js';
import { hiddenKindWarnings, isProjectOf, withCompose } from './compose-hosts.js';
import { dataNodeHosts, withDataNodeIds } from './data-node-hosts.js';
import { unserved } from './draft-checks.js';
import { draftOf } from './draft-values.js';
import { BOOK_SERVER, quorumOf, readBookOn, readCluster, type ClusterFiles, type ReadOptions } from './hadoop-conf.js';
import { selectFiles, type Selected, type SelectedFiles } from './select-files.js';
import { withSameHosts } from './same-hosts.js';
import { withShortNames } from './short-names.js';
import { readForLab, serverConfig, type Surroundings } from './zoo-for-lab.js';
import { withNameNodeOrder } from './name-node-order.js';
import { withRecordedObservers } from './observer-option.js';
import { citingOriginals, reworded } from './copy-places.js';
import type { Plan, PlannedHost } from './plan.js';

/** A plan before addresses are allotted. */
export type Draft = Omit<Plan, 'hosts'> & {
  readonly hosts: readonly (Omit<PlannedHost, 'address' | 'portShift'> & { readonly wanted: string | undefined })[];
};

/** What a configuration says of a cluster, and the ensemble that goes with it. */
export interface Described {
  readonly cluster: HadoopCluster;
  readonly ensemble: Ensemble;
  /** Of the Hadoop files, where there are several. */
  readonly copies?: Copies | undefined;
  /** What Hadoop's files are to say comes from elsewhere, too: the lab writes them for its hosts. */
  readonly isWritten?: boolean;
  /** Absent unless the configuration was read from the disk. */
  readonly inputs?: Inputs;
}

/** The files from which a lab was planned, so that a review need not read them again. */
interface Inputs {
  readonly dir: string;
  /** Without the lab's adjustments. */
  readonly conf: HadoopCluster['conf'];
  readonly zooFiles: EnsembleFiles;
  readonly zoo: (file: string) => ZooFile;
}

export interface Drafted extends Described {
  readonly draft: Draft;
  readonly warnings: readonly string[];
  /** The topology's `runtimes`. Only a live lab applies them. */
  readonly runtimes?: RuntimeChoices | undefined;
  /** The source of the files that values name, such as a JAAS file. */
  readonly files: Files;
  /** The configuration that a ZooKeeper server's process gets. */
  zooConfig(host: string, sid: number): Promise<QuorumPeerConfig>;
}

/** Keys that hold above what the files and the profile say, final or not; the sources of such values say so. */
export interface KeyOverrides {
  readonly hadoop?: Readonly<Record<string, string>>;
  /** Lines of zoo.cfg. */
  readonly zoo?: Readonly<Record<string, string>>;
}

/** The lines of zoo.cfg in `KeyOverrides`, with the source that messages name. */
export const zooOverlayOf = (lines: KeyOverrides['zoo'] = {}): Overlay =>
  Object.fromEntries(
    Object.entries(lines).map(([key, value]) => [key, { key, raw: value, value, line: 0, file: COMMAND_LINE }]),
  );

export interface DraftOverrides extends Pick<ReadOptions, 'edits' | 'envDir'> {
  readonly name?: string | undefined;
  readonly profile?: Profile | undefined;
  readonly keys?: KeyOverrides | undefined;
  /** Replaces defaults of Hadoop 3.3.6 with those of another release. */
  readonly defaults?: ReleaseDefaults | undefined;
  /** Whether bash may read env files. By default it may not. */
  readonly scripts?: ScriptPolicy | undefined;
  /** What `${env.NAME}` and the JVM flags are taken from. Default: this process's environment. */
  readonly env?: NodeJS.ProcessEnv | undefined;
  readonly isKerberized?: boolean | undefined;
  /** The plan of an existing lab. What the files leave open stays as it is there. */
  readonly before?: Plan | undefined;
  /** The files of an existing lab, or of an earlier choice. By default they are chosen now. */
  readonly selected?: Selected | undefined;
  /** The plan gets the first of these that runs its NameNodes, and otherwise keeps that of `before`. */
  readonly projects?: readonly ComposeProject[] | undefined;
  /** For a caller that prints none. The search for typos takes longer than reading the files. */
  readonly omitsWarnings?: boolean | undefined;
}

/** Reads topology (file, or directory) and configuration, and checks one against the other. Rejects LabError. */
export async function draftPlan(path: string, overrides: DraftOverrides = {}): Promise<Drafted> {
  const cite = citingOriginals(path);
  try {
    const drafted = await draftFiles(path, overrides);
    return { ...drafted, warnings: drafted.warnings.map(cite) };
  } catch (error) {
    throw withNextStep(reworded(error, cite), cite(path));
  }
}

async function draftFiles(path: string, overrides: DraftOverrides): Promise<Drafted> {
  const { before } = overrides;
  const selected = selectFiles(path, overrides.selected, { env: overrides.env });
  const { given, dir: hadoopDir, zoo: files } = selected;
  const profile = profileOf(selected, overrides);
  const described = await describe(selected, profile, overrides);
  const { cluster, ensemble } = described;
  const compose = overrides.projects?.find((project) => isProjectOf(project, cluster)) ?? before?.compose;
  const derived = given === undefined ? dataNodeHosts(cluster, before, compose) : undefined;
  const found = given ?? deriveTopology(hadoopDir, cluster.nameservices, ensemble, files, derived!.hosts);
  const listed = withRecordedObservers(found, hadoopDir, cluster);
  const { topology, warnings } = withShortNames(listed, described, (given ?? before)?.hosts ?? []);
  const planned = draftOf({ ...topology, name: overrides.name ?? topology.name, profile }, described);
  const ordered = withNameNodeOrder(given === undefined ? withDataNodeIds(planned, before) : planned, cluster, before);
  const draft = compose === undefined ? ordered : withCompose(ordered, compose, before);
  return {
    ...described,
    draft: given === undefined ? draft : { ...draft, declared: { name: given.name, profile: given.profile } },
    runtimes: given?.runtimes,
    files: DISK,
    zooConfig: (host, sid) => serverConfig(ensemble, host, sid),
    warnings: overrides.omitsWarnings
      ? []
      : [...warningsAbout(selected, described, draft, derived?.warning), ...warnings],
  };
}

function warningsAbout(selected: SelectedFiles, described: Described, draft: Draft, ofWorkers?: string): string[] {
  const { cluster, ensemble } = described;
  const dead = unserved(described);
  return [
    ...(selected.choice?.warnings ?? []),
    ...cluster.conf.warnings,
    ...withoutEffect(cluster.conf),
    ...misspelt(cluster.conf),
    ...classWarnings(cluster.conf),
    ...sourceWarnings(cluster.conf),
    ...ensemble.warnings,
    ...unreadFileWarnings(selected.dir, cluster.conf, selected),
    ...placeholderWarnings(cluster.conf),
    ...(dead.length === 0
      ? []
      : [
          `${cluster.conf.sourceOf('ha.zookeeper.quorum')}: ha.zookeeper.quorum: no ZooKeeper server of ` +
            `${ensemble.source} listens on ${dead.map(({ host, port }) => `${host}:${port}`).join(', ')}`,
        ]),
    ...hiddenKindWarnings(draft),
    ...(ofWorkers === undefined ? [] : [ofWorkers]),
    ...(cluster.nameservices.every(({ nameNodes }) => nameNodes.length === 1)
      ? [whyNobodyTakesOver(cluster.conf)]
      : []),
  ];
}

/** The configuration alone, without planning a lab for it. Rejects LabError. */
export async function describeFiles(path: string, overrides: DraftOverrides): Promise<Described> {
  const selected = selectFiles(path, overrides.selected, { env: overrides.env });
  return describe(selected, profileOf(selected, overrides), overrides);
}

const profileOf = ({ given }: SelectedFiles, { profile }: DraftOverrides): Profile =>
  profile ?? given?.profile ?? 'production';

const QUORUM = 'ha.zookeeper.quorum';

async function describe(
  selected: SelectedFiles,
  profile: Profile,
  { keys: { hadoop = {}, zoo = {} } = {}, scripts, env, defaults, isKerberized, edits, envDir }: DraftOverrides,
): Promise<Described> {
  const { dir: hadoopDir, sites, zoo: files } = selected;
  checkDirectoryOrManifest(hadoopDir);
  const commandLine = { properties: Object.entries(hadoop) };
  const overlay = { ...OVERLAYS[profile].zoo, ...zooOverlayOf(zoo) };
  const options = { profile, commandLine, inLab: true, scripts, env, defaults, isKerberized, edits, envDir };
  const isBook = hasSome(files) && sites.length === 0;
  const book = isBook ? await readForLab(files, { hadKerberos: false, quorum: [], overlay, scripts, env }) : undefined;
  const ofBook =
    book && (await readBookOn(readEnsemble(files, [BOOK_SERVER], hadoopDir, overlay, DISK, book), hadoopDir, options));
  const hadoopFiles = ofBook ? { conf: ofBook, original: ofBook } : await readCluster(selected, options);
  try {
    return await withEnsemble(selected, hadoopFiles, { overlay, scripts, env }, book);
  } catch (error) {
    if (!hasCode(error, 'BAD_CONFIG')) throw error;
    const { conf } = hadoopFiles;
    const { code, message, remedy = [], data } = error;
    const more = [...unreadFileWarnings(hadoopDir, conf, selected), ...otherPlaceholders(conf, files, message)];
    if (more.length === 0) throw error;
    throw new LabError(code, message, { remedy: [remedy, more].flat().join('\n  '), data, cause: error });
  }
}

/** `book` has the ZooKeeper files if there are no Hadoop files beside them. */
async function withEnsemble(
  { dir, sites, zoo: files }: SelectedFiles,
  { conf, original, copies }: ClusterFiles,
  { overlay, scripts, env }: Pick<Surroundings, 'overlay' | 'scripts' | 'env'>,
  book: Inputs['zoo'] | undefined,
): Promise<Described> {
  const cluster = clusterOf(conf);
  const source = conf.sourceOf(QUORUM);
  const hadKerberos = conf.sourceOf('hadoop.security.authentication') === THE_LAB;
  const read = book ?? (await readForLab(files, { hadKerberos, quorum: cluster.quorum, overlay, scripts, env }));
  const ensemble = readEnsemble(files, cluster.quorum, source, overlay, DISK, read);
  const isWritten = book !== undefined || !sites.every(isPlain) || needsSiteFiles(conf.dir);
  const inputs = { dir, conf: original, zooFiles: files, zoo: read };
  if (source !== THE_LAB || ensemble.shared?.servers.length === 0 || !hasSome(files))
    return { cluster, ensemble: withSameHosts(ensemble, cluster), copies, isWritten, inputs };
  // A guess, where the Hadoop files say nothing: zoo.cfg knows.
  const known = quorumOf(ensemble);
  const warning = `${ensemble.source}: ${QUORUM} is not set; using ${known}`;
  const told = conf.amended(new Map([[QUORUM, known]]), THE_LAB, [warning]);
  return { cluster: hadoopCluster(told), ensemble, copies, isWritten: true, inputs };
}

/** What the files lack may be there, under a name with a slip in it; or a tool has yet to write it. */
function clusterOf(conf: HadoopCluster['conf']): HadoopCluster {
  try {
    const cluster = hadoopCluster(conf);
    if (conf.files.length === 0) throw withoutFiles(conf.dir);
    clusterServices(cluster);
    return cluster;
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    const { code, message, remedy = '', data } = error;
    const remedies = TEMPLATE.test(message) ? [FILL_IN] : [...misspelt(conf), remedy];
    throw new LabError(code, message, { remedy: remedies.join('\n  '), data, cause: error });
  }
}
