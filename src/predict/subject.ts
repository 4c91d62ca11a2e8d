/**
 * A user's configuration as rules look at it. `cluster/plan/draft.ts` refuses what no lab can be made of; here the same
 * files are read part by part, and a part that is wrong leaves the others to be looked at: what was refused is kept.
 * Findings are about the files as production has them: a lab's profile is left out.
 */
import { dirname } from 'node:path';
import { LabError } from '../base/errors.js';
import { zooOverlayOf, type KeyOverrides } from '../cluster/plan/draft.js';
import { readCluster } from '../cluster/plan/hadoop-conf.js';
import { formAmong } from '../config/host-forms.js';
import { selectFiles } from '../cluster/plan/select-files.js';
import { environmentOfCopy, readForLab } from '../cluster/plan/zoo-for-lab.js';
import { stubAndReport } from '../config/env-files.js';
import { sharedEdits } from '../config/hadoop/cluster.js';
import type { ScriptPolicy } from '../base/user-script.js';
import { ownerOf, withOwnName, type EnsembleFiles } from '../config/ensemble.js';
import type { Copies } from '../config/hadoop/copies.js';
import { withImageDirectories } from '../config/hadoop/image-defaults.js';
import { unreadFileWarnings } from '../config/unread-files.js';
import { forLab, SHARED_DIRECTORY, wholeCluster } from '../config/hadoop/for-lab.js';
import type { Overlay } from '../config/zookeeper/zoo-file.js';
import { COMMAND_LINE, type LoadedConfiguration } from '../config/hadoop/load.js';
import {
  keySet,
  nameNodeIds,
  nameNodesOf,
  nameserviceIds,
  ownNameserviceIds,
  sameHost,
  zooKeeperQuorum,
  type HostPort,
  type NameNodeAddress,
} from '../config/hadoop/nameservice.js';
import { sourceWarnings } from '../config/hadoop/source-warnings.js';
import { checkDirectoryOrManifest, zooSource } from '../config/manifests.js';
import { variantText } from '../config/repository/variant-text.js';
import type { RuntimeChoices } from '../config/runtimes.js';
import {
  clientOf,
  readZooFile,
  sessionLimits,
  systemProperties,
  zooConfigOf,
  zooEnvironment,
  type ZooFile,
} from '../config/zoo.js';
import type { QuorumPeerConfig, QuorumServer } from '../config/quorum-peer-config.js';
import type { Where } from './finding.js';
import { releaseOf, type Release } from './release.js';
import { attempt as attemptInto, resolveRoles, type Roles } from './roles.js';
import { shownHadoopValue } from '../config/hadoop/shown.js';

export interface Service {
  readonly id: string;
  /** Those whose addresses can be read. */
  readonly nameNodes: readonly NameNodeAddress[];
  readonly nameNodeIds: readonly string[];
  /** Undefined where dfs.namenode.shared.edits.dir cannot be read, and for a NameNode alone, which shares none. */
  readonly journal: { readonly name: string; readonly nodes: readonly HostPort[] } | undefined;
  readonly journalKey: string;
  /** The files put the shared edits in a directory, usually on NFS. `journal` is then the lab's replacement. */
  readonly hasSharedDirectory: boolean;
  readonly automaticFailover: boolean;
}

/** One zoo.cfg with its system properties. `host` is set where every host, or every server, has a file of its own. */
export interface ZooSubject {
  readonly host: string | undefined;
  /** Whose it is where a host has several. */
  readonly sid?: number | undefined;
  readonly file: ZooFile;
  /** The system properties that the env files beside it set. */
  readonly flags: ReturnType<typeof systemProperties>;
  /** What a server makes of the file. Undefined if it refuses it. */
  readonly config: QuorumPeerConfig | undefined;
  readonly limits: ReturnType<typeof sessionLimits>;
}

export interface ZooServer {
  readonly sid: number;
  readonly host: string;
  readonly clientPort: number | undefined;
  readonly type: QuorumServer['type'];
}

export interface Subject {
  readonly dir: string;
  /** The release whose defaults `conf` has. */
  readonly release: Release;
  /** The releases that a topology file chooses. */
  readonly runtimes: RuntimeChoices;
  readonly conf: LoadedConfiguration;
  /** The hosts' or roles' own copies of the files, from which `conf` is merged, or else the one set of files. */
  readonly copies: readonly LoadedConfiguration[];
  /** The files that a NameNode reads. Undefined if those that were given belong to another one. */
  readonly filesOf: (nameservice: string, nameNodeId: string) => LoadedConfiguration | undefined;
  readonly roles: Roles;
  /** What is set in place of something in the files (config/hadoop/for-lab.ts). */
  readonly notes: readonly string[];
  /** All that dfs.nameservices names. */
  readonly nameserviceIds: readonly string[];
  /** Those that are served here and name their NameNodes in dfs.ha.namenodes: others have no HA to find fault with. */
  readonly services: readonly Service[];
  /** Of ha.zookeeper.quorum. */
  readonly quorum: readonly HostPort[];
  /** Empty where there is no zoo.cfg. */
  readonly zoo: readonly ZooSubject[];
  readonly servers: readonly ZooServer[];
  /** What could not be read, and why. */
  readonly refused: readonly LabError[];
}

/**
 * `hadoop` selects a release; by default it is the topology's, or 3.3.6. `environment` supplies `${env.NAME}` and the
 * JVM flags. Rejects LabError `USAGE`, `CONFIG_MISSING`, `BAD_TOPOLOGY`, and `BAD_CONFIG` of a Hadoop file that is no
 * XML.
 */
export async function readSubject(
  path: string,
  hadoop?: string,
  environment: NodeJS.ProcessEnv = {},
  { hadoop: properties = {}, zoo: lines }: KeyOverrides = {},
): Promise<Subject> {
  const overlay = zooOverlayOf(lines);
  const selected = selectFiles(path, undefined, { env: environment, command: 'predict' });
  const { given: topology, dir, zoo: zooFiles, choice } = selected;
  const release = releaseOf(hadoop ?? topology?.runtimes?.['hadoop']);
  checkDirectoryOrManifest(dir);
  const unevaluated = new Set<string>();
  const scripts = stubAndReport(unevaluated);
  const { conf: written, copies } = await readCluster(selected, {
    profile: 'production',
    scripts,
    env: environment,
    defaults: release.defaults,
    commandLine: { properties: Object.entries(properties) },
  });
  const around = { hadKerberos: false, overlay, scripts, env: environment };
  const subject = await subjectOf({
    dir,
    release,
    written,
    copies,
    scripts,
    environment,
    zooFiles,
    overlay,
    zooAsWritten: (file) => readZooFile(file, overlay, zooSource(file)),
    // The draft of the lab reports why a file is refused.
    zooInLab: (file, quorum) =>
      readForLab({ shared: file, byHost: {} }, { ...around, quorum }).then(
        (read) => read(file),
        (error: unknown) => (error instanceof LabError ? undefined : Promise.reject(error)),
      ),
  });
  const notes = [
    ...(choice?.variant === undefined ? [] : [`using ${variantText(choice.variant)}`]),
    ...(choice?.warnings ?? []),
    ...forLab(written).warnings.slice(written.warnings.length),
    ...(copies?.warnings(written) ?? []),
    ...sourceWarnings(subject.conf),
    ...unreadFileWarnings(dir, written, selected),
    ...unevaluated,
  ];
  return { ...subject, runtimes: topology?.runtimes ?? {}, notes };
}

interface SubjectFiles extends Pick<Subject, 'dir' | 'release'> {
  readonly written: LoadedConfiguration;
  readonly copies: Copies | undefined;
  readonly scripts?: ScriptPolicy;
  readonly environment: NodeJS.ProcessEnv;
  readonly zooFiles: EnsembleFiles;
  /** The lines that `zooAsWritten` adds to each zoo.cfg. */
  readonly overlay?: Overlay;
  zooAsWritten(file: string): ZooFile;
  zooInLab(file: string, quorum: readonly HostPort[]): Promise<ZooFile | undefined>;
}

/** The subject of files that have been read. It has no notes and no runtimes. */
export async function subjectOf(given: SubjectFiles): Promise<Subject> {
  const { dir, release, written, copies, scripts, environment, zooFiles: files } = given;
  const conf = withImageDirectories(wholeCluster(written));
  const refused: LabError[] = [];
  const attempt = <T>(read: () => T): T | undefined => attemptInto(refused, read);

  const own = (attempt(() => ownNameserviceIds(conf)) ?? []).filter((id) => nameNodeIds(conf, id).length > 0);
  const services = own.map((id): Service => {
    const ids = nameNodeIds(conf, id);
    const journal = attempt(() => sharedEdits(conf, id));
    const journalKey = keySet(conf, 'dfs.namenode.shared.edits.dir', id, ids[0]);
    return {
      id,
      nameNodeIds: ids,
      nameNodes: attempt(() => nameNodesOf(conf, id)) ?? [],
      journal: journal?.nodes.length === 0 ? undefined : journal,
      journalKey,
      hasSharedDirectory: SHARED_DIRECTORY.test(hadoopWhere(written, journalKey).value ?? ''),
      automaticFailover: attempt(() => conf.getBoolean(keySet(conf, AUTOMATIC, id))) ?? false,
    };
  });
  const quorum = (conf.get('ha.zookeeper.quorum') ?? '') === '' ? [] : (attempt(() => zooKeeperQuorum(conf)) ?? []);
  const zoo: ZooSubject[] = [];
  const places = [
    ...Object.entries(files.byHost).map(([name, file]) => ({ name, file })),
    ...(files.shared === undefined ? [] : [{ name: undefined, file: files.shared }]),
  ];
  for (const { name, file } of places) {
    const env = await zooEnvironment(environment, dirname(file), scripts);
    const inLab = await given.zooInLab(file, quorum);
    const envInLab = inLab === undefined ? {} : await environmentOfCopy(inLab, scripts);
    const found = attempt(() => {
      const asWritten = given.zooAsWritten(file);
      const read = name === undefined ? withOwnName(asWritten, quorum, given.overlay) : asWritten;
      const { host, sid } = name === undefined ? {} : ownerOf(name, read);
      const configOf = (zooFile: ZooFile, from: NodeJS.ProcessEnv): QuorumPeerConfig | undefined =>
        attemptInto([], () => zooConfigOf(zooFile, sid ?? zooFile.servers[0]?.sid ?? 1, systemProperties(from)).config);
      // Key stores and JAAS files are on the cluster's hosts. A lab's copy of the file does without them.
      const config = configOf(read, env) ?? (inLab && configOf(inLab, envInLab));
      return { host, sid, file: read, flags: systemProperties(env), config, limits: sessionLimits(read) };
    });
    if (found !== undefined) zoo.push(found);
  }
  return {
    dir,
    release,
    runtimes: {},
    conf,
    copies: copies?.all ?? [written],
    filesOf: (id, nameNodeId) => {
      if (copies !== undefined) return copies.ofNameNode(id, nameNodeId);
      return (written.get('dfs.ha.namenode.id') || nameNodeId) === nameNodeId ? written : undefined;
    },
    roles: resolveRoles(conf, services, refused),
    notes: [],
    nameserviceIds: nameserviceIds(conf),
    services,
    quorum,
    zoo,
    servers: (attempt(() => serversOf(zoo)) ?? []).map((it) => ({ ...it, host: formAmong(it.host, quorum) })),
    refused,
  };
}

export const AUTOMATIC = 'dfs.ha.automatic-failover.enabled';

/** The ZKFCs that run, because their nameservice has automatic failover. */
export function controllers({ roles }: Subject): Roles['zkfcs'] {
  return roles.zkfcs.filter(({ config }) => config.local.autoFailoverEnabled);
}

export const usesSharedDirectory = ({ services }: Subject, nameserviceId: string): boolean =>
  services.some(({ id, hasSharedDirectory }) => id === nameserviceId && hasSharedDirectory);

/** Every server once; a wildcard stands for the host whose file it is. */
function serversOf(zoo: readonly ZooSubject[]): ZooServer[] {
  const servers = new Map<number, ZooServer>();
  for (const { host, sid: mine, file } of zoo)
    for (const { sid, host: named, type } of file.servers) {
      const own = host !== undefined && (named === '0.0.0.0' || named === '::') ? host : named;
      const isOthers = host !== undefined && (!sameHost(host, own) || (mine ?? sid) !== sid);
      if (servers.has(sid) && own === named && isOthers) continue;
      servers.set(sid, { sid, host: own, type, clientPort: clientOf(file, sid)?.port });
    }
  return [...servers.values()].sort((a, b) => a.sid - b.sid);
}

/** Of a key of Hadoop's, as it was written. */
export function hadoopWhere(conf: LoadedConfiguration, key: string): Where {
  const found = /^(.*): line (\d+)$/s.exec(conf.sourceOf(key));
  let value: string | undefined;
  try {
    value = conf.get(key);
  } catch {
    value = undefined; // what cannot be expanded has an error of its own
  }
  return {
    key: conf.writtenAs(key),
    value,
    file: conf.sourceOf(key) === COMMAND_LINE ? COMMAND_LINE : found?.[1],
    line: found === null ? undefined : Number(found[2]),
  };
}

/** For output. The rules judge the value itself. */
export const shownWhere = (where: Where): Where => ({
  ...where,
  value: where.value && shownHadoopValue(where.key, where.value),
});

/** Of a line of zoo.cfg; `value` is what holds where it is not set. */
export function zooWhere(file: ZooFile, key: string, value?: string): Where {
  const property = file.properties.get(key);
  return {
    key,
    value: property?.value ?? value,
    file: property?.file ?? file.file,
    line: property === undefined || property.line === 0 ? undefined : property.line,
  };
}
