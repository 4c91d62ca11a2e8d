/**
 * What a configuration directory means to a program on a lab's host. The shell's copies stand for the files that the
 * host follows, with the changes of its own files. Nothing is loaded for a host that has never had a shell.
 */
import { existsSync, realpathSync } from 'node:fs';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { orElse } from '../../base/or-else.js';
import type { ScriptPolicy } from '../../base/user-script.js';
import type { OwnFiles } from '../../cluster/host-conf/own-files.js';
import type { ReadOptions } from '../../cluster/plan/hadoop-conf.js';
import type { Lab, PlannedRole } from '../../cluster/plan/plan.js';
import {
  CONF_KINDS,
  confCopyDir,
  confRecordFile,
  drillDir,
  hostPath,
  isByHand,
  stateDir,
  type ConfKind,
  type ConfPlace,
} from '../../cluster/state/state-dir.js';
import type { Files } from '../../config/files.js';
import { DISK } from '../../config/input-file.js';
import type { Overlay } from '../../config/zookeeper/zoo-file.js';

type Env = NodeJS.ProcessEnv;

function placeOf({ HALAB_DIR: dir, HALAB_HOST: host }: Env, kind: ConfKind): ConfPlace | undefined {
  return dir && host && existsSync(confRecordFile({ dir, host, kind })) ? { dir, host, kind } : undefined;
}

/** Any host's directory counts, because real hosts all have the same path, and scripts pass it to each other. */
export function isCopyDir({ HALAB_DIR: dir }: Env, kind: ConfKind, path: string | undefined): boolean {
  if (!dir || path === undefined) return false;
  const canonical = (each: string): string => orElse(() => realpathSync(each), resolve(each));
  return [resolve, canonical].some((form) => {
    const [, host = '..'] = relative(form(dir), form(path)).split(sep);
    return host !== '..' && form(path) === confCopyDir({ dir: form(dir), host, kind });
  });
}

/** Updates the host's copies. The user may have edited the originals since the shell began. */
export async function refreshHostFiles(env: Env): Promise<void> {
  if (env.HALAB_DIR && existsSync(drillDir(env.HALAB_DIR)) && existsSync(stateDir(env.HALAB_DIR).labFile))
    await (await import('../../cluster/follow-originals.js')).followValidOriginals((await labOf(env)).lab);
  for (const place of CONF_KINDS.flatMap((kind) => placeOf(env, kind) ?? [])) {
    const { followedBy, refreshCopies } = await import('../../cluster/state/conf-copies.js');
    const followed = followedBy(place);
    if (followed !== undefined) refreshCopies(place, followed);
  }
}

interface HostFiles {
  /** The directory to read. */
  readonly dir: string;
  readonly own?: OwnFiles | undefined;
}

/** On a host that is built by hand, each path of an installation's configuration directory means the host's own. */
function handBuiltDir(env: Env, place: ConfPlace, asked: string): string {
  const isInstalled = /\/(etc\/hadoop|conf)\/?$/.test(asked) && !existsSync(asked);
  const onHost = hostPath(place.dir, place.host, asked);
  if (isCopyDir(env, place.kind, asked) || isCopyDir(env, place.kind, onHost)) return confCopyDir(place);
  return existsSync(onHost) ? onHost : isInstalled ? confCopyDir(place) : asked;
}

/** A directory that is neither the host's nor the one that it follows is read as it is. */
export async function hostFiles(env: Env, kind: ConfKind, asked: string): Promise<HostFiles> {
  const { HALAB_DIR: lab, HALAB_HOST: host } = env;
  if (host && isByHand(lab)) return { dir: handBuiltDir(env, { dir: lab, host, kind }, resolve(asked)) };
  const place = placeOf(env, kind);
  const dir = place && (await import('../../cluster/state/conf-copies.js')).followedBy(place)?.dirs[0];
  if (place === undefined || dir === undefined) return { dir: asked };
  // The user's directory means the host's to a daemon, but not after a client's --config.
  const isImplied = asked === dir && asked === env[kind === 'hadoop' ? 'HADOOP_CONF_DIR' : 'ZOOCFGDIR'];
  if (!isImplied && !isCopyDir(env, kind, asked)) return { dir: asked };
  if (env.HALAB_OUTSIDE) return { dir };
  return { dir, own: (await import('../../cluster/host-conf/own-files.js')).ownFilesAt(place) };
}

/** The directory whose zookeeper-env.sh and java.env apply. */
export async function zooEnvDir(env: Env, asked: string): Promise<string> {
  const { dir, own } = await hostFiles(env, 'zookeeper', asked);
  return own?.envDir ?? dir;
}

async function labOf(env: Env): Promise<{ lab: Lab; host: string; role: PlannedRole | undefined }> {
  const { HALAB_DIR: dir = '', HALAB_HOST: host = '', HALAB_ID: id } = env;
  const lab = (await import('../../cluster/lab.js')).openLab({ dir, name: undefined, env });
  return { lab, host, role: lab.plan.hosts.flatMap(({ roles }) => roles).find((role) => role.id === id) };
}

/** What `readHadoop` needs. Rejects LabError if the host's own files are invalid. */
export async function hadoopOnHost(
  env: Env,
  asked: string,
  scripts: ScriptPolicy,
): Promise<{ readonly dir: string } & Pick<ReadOptions, 'edits' | 'envDir'>> {
  const { dir, own } = await hostFiles(env, 'hadoop', asked);
  if (own === undefined) return { dir };
  const { lab, host, role } = await labOf(env);
  const edits = await (await import('../../cluster/host-conf/apply.js')).editsOfFollowed({ lab, host, own, scripts });
  const { recordUse, settingsInUse } = await import('../../cluster/host-conf/in-use.js');
  // `dfsadmin -reconfig` and the refresh commands make a running daemon read its files again.
  if (role !== undefined && role.kind !== 'zkfc' && edits.size > 0 && settingsInUse(lab, role) === undefined)
    recordUse(lab, role, { keys: [...edits.keys()], others: [] });
  return { dir, edits, envDir: own.envDir };
}

/** The source of the other files in Hadoop's configuration directory, such as hadoop-policy.xml. */
export async function filesOnHost(env: Env, asked: string): Promise<Files> {
  const { dir, own } = await hostFiles(env, 'hadoop', asked);
  return own === undefined ? DISK : (await import('../../cluster/host-conf/own-files.js')).filesOver(dir, own);
}

interface ZooOnHost {
  /** The file that messages name. */
  readonly shownAs: string;
  readonly overlay?: Overlay | undefined;
  readonly envDir?: string | undefined;
}

/** The host's changes for the server that starts from `file`. Rejects LabError if its own zoo.cfg is invalid. */
export async function zooOnHost(env: Env, file: string): Promise<ZooOnHost> {
  const { HALAB_DIR: dir, HALAB_HOST: name } = env;
  if (name && isByHand(dir)) {
    const { shiftedZooLines } = await import('../../cluster/plan/shift-on-read.js');
    const { readLines } = await import('../../config/zoo.js');
    return { shownAs: file, overlay: shiftedZooLines(readLines(file), { dir, host: name }) };
  }
  const { own } = await hostFiles(env, 'zookeeper', dirname(file));
  if (own === undefined) return { shownAs: file };
  const { lab, host, role } = await labOf(env);
  const edits = (await import('../../cluster/host-conf/zoo-edits.js')).zooEdits(lab, role ?? { host }, own);
  return { shownAs: edits?.zoo.file ?? file, overlay: edits?.overlay, envDir: own.envDir };
}

/** The file that a zoo.cfg in the host's directory stands for, and the one that messages name. */
export async function followedZooFile(env: Env, given: string): Promise<{ file: string; shownAs: string }> {
  const [asked, name] = [dirname(resolve(given)), basename(given)];
  const { dir, own } = await hostFiles(env, 'zookeeper', asked);
  const file = join(dir, name);
  if (dir === asked || !existsSync(file)) return { file: resolve(given), shownAs: given };
  return { file, shownAs: own?.names.includes(name) ? given : file };
}
