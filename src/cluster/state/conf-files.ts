/** Selects the configuration files of a directory, which may also be a large repository or a home directory. */
import { existsSync, readdirSync, statSync } from 'node:fs';
import { dirname, isAbsolute, join } from 'node:path';
import { LIMITS } from '../../base/limits.js';
import { orElse } from '../../base/or-else.js';
import { readInputFile } from '../../config/input-file.js';
import { lenientTextIn } from '../../config/text-file.js';
import type { ConfKind } from './state-dir.js';

/** The files that the lab reads itself. No other file can crowd them out. */
const MAIN: Readonly<Record<ConfKind, readonly string[]>> = {
  hadoop: ['core-site.xml', 'hdfs-site.xml', 'hadoop-env.sh', 'hadoop-policy.xml', 'workers', 'slaves'],
  zookeeper: ['zoo.cfg', 'zookeeper-env.sh', 'java.env'],
};

const OTHERS: Readonly<Record<ConfKind, RegExp>> = {
  hadoop: /\.(xml|properties|sh|conf)$|(^|[._-])(hosts|masters|(in|ex)cludes?)(\.txt)?$/,
  zookeeper: /\.(cfg(\.dynamic(\.\w+)?)?|properties|conf)$|^logback\.xml$/,
};

const MOST_OTHERS = 64;
const MOST_OTHER_BYTES = 64 * 1024;

/** The target of an XInclude or of an external entity. */
const INCLUDE = /(?:\bhref\s*=|\bSYSTEM)\s*(["'])([^"':]+)\1/g;

/** Undefined for anything but a readable file within the size limit. */
export const contentOf = (path: string): Buffer | undefined =>
  existsSync(path) ? orElse(() => readInputFile(path), undefined) : undefined;

/** Paths relative to `dir`, which need not exist. A subdirectory contributes only what the site files include. */
export function confNamesIn(dir: string, kind: ConfKind): readonly string[] {
  const isSmall = (name: string): boolean => {
    const stats = orElse(() => statSync(join(dir, name)), undefined);
    return stats?.isFile() === true && stats.size <= MOST_OTHER_BYTES;
  };
  const others = orElse(() => readdirSync(dir), []).filter((name) => !name.startsWith('.') && OTHERS[kind].test(name));
  const sites = MAIN[kind].filter((name) => name.endsWith('.xml'));
  return [...MAIN[kind], ...withIncludes(dir, sites), ...others.sort().slice(0, MOST_OTHERS).filter(isSmall)];
}

function withIncludes(dir: string, sites: readonly string[]): ReadonlySet<string> {
  const names = new Set(sites);
  for (const name of names)
    for (const [, , href = ''] of lenientTextIn(contentOf(join(dir, name)) ?? Buffer.of()).matchAll(INCLUDE))
      for (const path of isAbsolute(href) ? [] : [join(href), join(dirname(name), href)])
        if (!path.startsWith('.') && names.size < LIMITS.includes.max) names.add(path);
  return names;
}
