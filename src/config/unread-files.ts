/** Finds templates and renamed copies of configuration files, so that a message can name them. */
import { basename, join, relative } from 'node:path';
import type { EnsembleFiles } from './ensemble.js';
import { entriesOf } from './hadoop/image-env.js';
import type { LoadedConfiguration } from './hadoop/load.js';

/** Hadoop's own samples are in `share`. */
const SKIPPED = /^(\.|(node_modules|share|logs?|data)$)/;
/** The search only improves a message, so it ends early instead of failing. */
const MAX_DIRECTORIES = 500;
const MAX_NAMED = 4;

/** Matches hdfs-site.xml itself, hdfs-site.xml.j2, hdfs-site.j2, hdfs-site-ha.xml and hdfs_site.xml.erb. */
const FORMS = {
  'core-site.xml': /core[-_]site\b/,
  'hdfs-site.xml': /hdfs[-_]site\b/,
  'zoo.cfg': /^zoo(\.\w+)?\.cfg\b/,
} as const;

type Name = keyof typeof FORMS;

/** A sentence about the files below `dir` that may stand for the `missing` ones. Undefined if there are none. */
export function unreadFiles(dir: string, missing: readonly Name[]): string | undefined {
  const directories = missing.length === 0 ? [] : [dir];
  const found: string[] = [];
  for (const directory of directories)
    for (const entry of entriesOf(directory).filter(({ name }) => !SKIPPED.test(name))) {
      const path = join(directory, entry.name);
      if (entry.isDirectory()) {
        if (directories.length < MAX_DIRECTORIES) directories.push(path);
      } else if (missing.some((name) => FORMS[name].test(entry.name))) found.push(relative(dir, path));
    }
  if (found.length === 0) return undefined;
  const more = found.length > MAX_NAMED ? ` and ${found.length - MAX_NAMED} more` : '';
  return (
    `${found.slice(0, MAX_NAMED).join(', ')}${more} ${found.length === 1 ? 'is' : 'are'} not read. ` +
    `Render any template, and save the result as ${missing.join(' or ')} in the directory that you specify.`
  );
}

/** The same for a configuration that has only some of its files. */
export function unreadFileWarnings(dir: string, conf: LoadedConfiguration, zoo: EnsembleFiles): readonly string[] {
  // Without Hadoop files of its own, an ensemble gets the bundled ones.
  const read = conf.files.filter((file) => !relative(dir, file).startsWith('..')).map((file) => basename(file));
  const hasZoo = zoo.shared !== undefined || Object.keys(zoo.byHost).length > 0;
  // `withoutFiles` reports this.
  if (read.length === 0 && !hasZoo) return [];
  const isEmbedded = read.some((name) => !Object.hasOwn(FORMS, name));
  const missing = (Object.keys(FORMS) as Name[]).filter((name) =>
    name === 'zoo.cfg' ? !hasZoo : !isEmbedded && !read.includes(name),
  );
  const text = unreadFiles(dir, missing);
  return text === undefined ? [] : [`${dir}: ${text}`];
}
