/**
 * A host's configuration directory holds copies of the files that the host follows, and a record outside it has their
 * digests. A file that matches neither its record nor its original is the host's own. Only the others are refreshed.
 */
import { createHash } from 'node:crypto';
import { lstatSync, mkdirSync, readdirSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { orElse } from '../../base/or-else.js';
import { confNamesIn, contentOf, selectFiles } from './conf-files.js';
import { underShortLock } from './short-lock.js';
import { confCopyDir, confRecordFile, hostHome, type ConfPlace } from './state-dir.js';
import { readStateFile, writeStateFile } from './state-file.js';

const VERSION = 1;

export interface Followed {
  /** The directory that the host's daemons read, and then any that supply the files which it lacks. */
  readonly dirs: readonly [string, ...string[]];
  /** Files to copy whatever their names are. */
  readonly names: readonly string[];
}

interface CopyRecord {
  readonly followed: Followed;
  readonly digests: Readonly<Record<string, string | undefined>>;
  /** Of the files that equalled their originals. Release 0.7.0 wrote none. */
  readonly stamps?: Readonly<Record<string, string | undefined>> | undefined;
}

interface Surveyed {
  readonly name: string;
  readonly original: { readonly path: string; readonly content: Buffer } | undefined;
  readonly state: 'current' | 'outdated' | 'own';
  /** Changes whenever the copy or an original does. */
  readonly stamp: string;
}

const digestOf = (content: Buffer | undefined): string | undefined =>
  content && createHash('sha256').update(content).digest('hex');

/** A damaged record counts as none. Throws LabError `NEWER_FORMAT`. */
function readRecord(place: ConfPlace): CopyRecord | undefined {
  const { followed, digests, stamps } = (readStateFile(confRecordFile(place), VERSION) ?? {}) as Partial<CopyRecord>;
  const isValid = Array.isArray(followed?.dirs) && Array.isArray(followed.names) && digests;
  return isValid ? { followed, digests, stamps } : undefined;
}

/** Undefined until the host has copies. */
export const followedBy = (place: ConfPlace): Followed | undefined => readRecord(place)?.followed;

/** The first symbolic link on the way from the host's home to this file of its configuration directory. */
function linkBefore(place: ConfPlace, name = ''): string | undefined {
  const home = hostHome(place.dir, place.host);
  const parts = relative(home, join(confCopyDir(place), name)).split(sep);
  return parts
    .map((_, index) => join(home, ...parts.slice(0, index + 1)))
    .find((path) => orElse(() => lstatSync(path).isSymbolicLink(), false));
}

function stampOf(path: string): string {
  const stats = orElse(() => statSync(path, { throwIfNoEntry: false }), undefined);
  return stats === undefined ? '' : `${stats.ino} ${stats.size} ${stats.ctimeMs}`;
}

/** It leaves out the files whose stamps show that they are still current. Configuration files are always compared. */
function survey(place: ConfPlace, { followed, digests, stamps }: CopyRecord): readonly Surveyed[] {
  const copies = confCopyDir(place);
  const offered = [...followed.names, ...followed.dirs.flatMap((dir) => selectFiles(dir, place.kind).names)];
  const compared = new Set(confNamesIn(copies, place.kind));
  const names = new Set([...offered, ...Object.keys(digests), ...compared]);
  return [...names].sort().flatMap((name): Surveyed | [] => {
    const stamp = [copies, ...followed.dirs].map((dir) => stampOf(`${dir}/${name}`)).join();
    if (stamp === stamps?.[name] && !compared.has(name)) return [];
    const [original] = followed.dirs.flatMap((dir) => {
      const path = `${dir}/${name}`;
      const content = contentOf(path);
      return content === undefined ? [] : [{ path, content }];
    });
    const path = `${copies}/${name}`;
    const content = contentOf(path);
    const isAbsent = content === undefined && !orElse(() => lstatSync(path, { throwIfNoEntry: false }), undefined);
    if (original === undefined ? isAbsent : content?.equals(original.content))
      return { name, original, stamp, state: 'current' };
    const found = isAbsent ? undefined : (digestOf(content) ?? 'unreadable');
    const isLabs = found === digests[name] && linkBefore(place, name) === undefined;
    return { name, original, stamp, state: isLabs ? 'outdated' : 'own' };
  });
}

/** The files that were changed, added or deleted on the host, relative to its directory. It writes nothing. */
export function ownFileNames(place: ConfPlace): readonly string[] {
  const record = readRecord(place);
  return record === undefined ? [] : survey(place, record).flatMap(({ name, state }) => (state === 'own' ? name : []));
}

/**
 * Creates or updates the copies. One that cannot be written stays outdated, which affects no daemon, because daemons
 * read the originals. Throws LabError `NEWER_FORMAT`.
 */
export function refreshCopies(place: ConfPlace, followed: Followed): void {
  const record = readRecord(place);
  const isRecorded = ({ name, state, stamp }: Surveyed): boolean =>
    state === 'own' || (state === 'current' && stamp === record?.stamps?.[name]);
  const isSame = record !== undefined && JSON.stringify(record.followed) === JSON.stringify(followed);
  if (isSame && survey(place, record).every(isRecorded)) return;
  orElse(() => underShortLock(confRecordFile(place), () => copyFiles(place, followed)), undefined);
}

/** Replaces everything in the directory with new copies. A link is removed, and its target is left alone. */
export function resetCopies(place: ConfPlace, followed: Followed): void {
  const copies = confCopyDir(place);
  underShortLock(confRecordFile(place), () => {
    const link = linkBefore(place);
    // The directory itself stays, because it may be a shell's working directory.
    const paths = link ? [link] : orElse(() => readdirSync(copies).map((name) => join(copies, name)), [copies]);
    for (const path of [...paths, confRecordFile(place)]) rmSync(path, { recursive: true, force: true });
    copyFiles(place, followed);
  });
}

function copyFiles(place: ConfPlace, followed: Followed): void {
  const record = readRecord(place);
  const copies = confCopyDir(place);
  // Releases up to 0.6 had a link to the user's directory here.
  if (record === undefined && linkBefore(place) === copies) rmSync(copies);
  if (record === undefined && linkBefore(place) === undefined)
    mkdirSync(copies, { recursive: true, mode: orElse(() => statSync(followed.dirs.at(-1) ?? '').mode, 0) | 0o700 });
  const [digests, stamps] = [{ ...record?.digests }, { ...record?.stamps }];
  try {
    for (const file of survey(place, { followed, digests, stamps })) {
      // The host may have a file in the place of a directory.
      if (file.state === 'outdated' && !orElse(() => copyFile(place, file), false)) continue;
      if (file.state !== 'own') digests[file.name] = digestOf(file.original?.content);
    }
    for (const { name, state, stamp } of survey(place, { followed, digests, stamps }))
      stamps[name] = state === 'current' ? stamp : undefined;
  } finally {
    writeStateFile(confRecordFile(place), { version: VERSION, followed, digests, stamps });
  }
}

/** A rename shows readers a complete file, and cannot write through a hard link. */
function copyFile(place: ConfPlace, { name, original }: Surveyed): true {
  const path = join(confCopyDir(place), name);
  const scratch = `${confRecordFile(place)}.copy`;
  rmSync(original === undefined ? path : scratch, { force: true });
  if (original === undefined) return true;
  writeFileSync(scratch, original.content, { mode: (statSync(original.path).mode & 0o777) | 0o600 });
  // A directory of keys may be all that protects them.
  mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
  renameSync(scratch, path);
  return true;
}
