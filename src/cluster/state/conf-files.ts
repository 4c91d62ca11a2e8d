/** Selects the configuration files of a directory, which may also be a large repository or a home directory. */
import { accessSync, constants, existsSync, readdirSync, statSync, type Dirent } from 'node:fs';
import { basename, dirname, isAbsolute, join } from 'node:path';
import { LIMITS } from '../../base/limits.js';
import { orElse } from '../../base/or-else.js';
import { readInputFile } from '../../config/input-file.js';
import { lenientTextIn } from '../../config/text-file.js';
import { ORIGIN_FILE, ownedFile, type ConfKind } from './state-dir.js';

/** The files that the lab reads itself. No other file can crowd them out. */
const MAIN: Readonly<Record<ConfKind, readonly string[]>> = {
  hadoop: ['core-site.xml', 'hdfs-site.xml', 'hadoop-env.sh', 'hadoop-policy.xml', 'workers', 'slaves'],
  zookeeper: ['zoo.cfg', 'zookeeper-env.sh', 'java.env'],
};

/** These come next, before files that may have nothing to do with the cluster. */
const OTHERS: Readonly<Record<ConfKind, RegExp>> = {
  hadoop: /\.(xml|properties|sh|conf)$|(^|[._-])(hosts|masters|(in|ex)cludes?)(\.txt)?$/,
  zookeeper: /\.(cfg(\.dynamic(\.\w+)?)?|properties|conf)$|^logback\.xml$/,
};

/** Every command on a host compares its copies with the originals. */
export const COPY_LIMIT = { entries: 500, mebibytes: 8 } as const;

/** The target of an XInclude or of an external entity. */
const INCLUDE = /(?:\bhref\s*=|\bSYSTEM)\s*(["'])([^"':]+)\1/g;

/** Undefined for anything but a readable file within the size limit. */
export const contentOf = (path: string): Buffer | undefined =>
  existsSync(path) ? orElse(() => readInputFile(path), undefined) : undefined;

export interface Selection {
  /** Paths relative to the directory, which need not exist. */
  readonly names: readonly string[];
  /** Its entries that are too large or unreadable. A subdirectory is left out as a whole, apart from included files. */
  readonly leftOut: readonly string[];
}

const mainNamesIn = (dir: string, kind: ConfKind): readonly string[] => [
  ...MAIN[kind],
  ...withIncludes(
    dir,
    MAIN[kind].filter((name) => name.endsWith('.xml')),
  ),
];

const looksLikeConfiguration = (name: string, kind: ConfKind): boolean =>
  !name.startsWith('.') && OTHERS[kind].test(name);

/** The files that make a host differ if it adds them. An editor's backup does not. */
export const confNamesIn = (dir: string, kind: ConfKind): readonly string[] => [
  ...mainNamesIn(dir, kind),
  ...orElse(() => readdirSync(dir), []).filter((name) => looksLikeConfiguration(name, kind)),
];

/** The files of which a host gets copies. */
export function selectFiles(dir: string, kind: ConfKind): Selection {
  const [names, leftOut] = [[...mainNamesIn(dir, kind)], [] as string[]];
  const rank = (entry: Dirent): number =>
    (entry.name.startsWith('.') ? 3 : 0) + (entry.isDirectory() ? 2 : looksLikeConfiguration(entry.name, kind) ? 0 : 1);
  const isGenerated = existsSync(join(dir, ORIGIN_FILE));
  const entries = orElse(() => readdirSync(dir, { withFileTypes: true }), [])
    .filter(({ name }) => !names.includes(name) && !(isGenerated && name.startsWith('.')))
    .sort((a, b) => rank(a) - rank(b) || (a.name < b.name ? -1 : 1));
  let room: Room = { entries: COPY_LIMIT.entries, bytes: COPY_LIMIT.mebibytes * 2 ** 20 };
  for (const { name } of entries) {
    const [rest, found] = [{ ...room }, [] as string[]];
    if (orElse(() => collect(dir, name, rest, found), false)) {
      room = rest;
      names.push(...found);
    } else leftOut.push(name);
  }
  return { names, leftOut };
}

interface Room {
  entries: number;
  bytes: number;
}

/** Adds the files at or below `name` to `found`, while they fit. It follows links, and skips labs and git's files. */
function collect(dir: string, name: string, room: Room, found: string[]): boolean {
  if (basename(name) === '.git') return true;
  if (--room.entries < 0) return false;
  const path = join(dir, name);
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats?.isDirectory())
    return (
      existsSync(ownedFile(path)) || readdirSync(path).every((each) => collect(dir, join(name, each), room, found))
    );
  if (!stats?.isFile()) return true;
  accessSync(path, constants.R_OK);
  found.push(name);
  room.bytes -= stats.size;
  return room.bytes >= 0 && stats.size <= LIMITS.fileBytes.max;
}

function withIncludes(dir: string, sites: readonly string[]): ReadonlySet<string> {
  const names = new Set(sites);
  for (const name of names)
    for (const [, , href = ''] of lenientTextIn(contentOf(join(dir, name)) ?? Buffer.of()).matchAll(INCLUDE))
      for (const path of isAbsolute(href) ? [] : [join(href), join(dirname(name), href)])
        if (!path.startsWith('.') && names.size < LIMITS.includes.max) names.add(path);
  return names;
}
