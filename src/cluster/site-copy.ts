/**
 * Copies one Hadoop configuration directory for a drill. The site files are rewritten from their parsed properties,
 * because their source may be included files, a manifest or an image's environment, none of which a copy would find.
 */
import { readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { LIMITS } from '../base/limits.js';
import { xmlText } from '../base/xml-text.js';
import { currentName } from '../config/hadoop/deprecated.js';
import { entriesOf } from '../config/hadoop/image-env.js';
import { readWorkers } from '../config/hadoop/workers.js';
import type { Property } from '../config/hadoop/xml.js';
import { embeddedIn } from '../config/manifests.js';
import { sitesOf, type SiteSource } from '../config/repository/selection.js';
import { isZooFileName } from '../config/topology.js';
import { envFilesIn } from '../config/zoo.js';
import { makeDirectory } from '../host/live/make-directory.js';
import type { Places } from './plan/copy-places.js';
import { PRIVATE } from './plan/copy-mode.js';

export type Keys = readonly (readonly [key: string, value: string])[];

const SITE_FILES = ['core-site.xml', 'hdfs-site.xml'];

/**
 * `set` overrides every value, final ones too. `KEY.*` in `unset` removes KEY's suffixed forms. Throws LabError for
 * files that cannot be read. `sourceOf` names what specified a key of `set`.
 */
export function copySite(
  source: SiteSource,
  to: string,
  set: Keys,
  unset: readonly string[],
  sourceOf: (key: string) => string,
): Places {
  const { dir: from } = source;
  const { core, hdfs, files } = sitesOf(source);
  const removed = new Set([...unset, ...set.map(([key]) => key)].map(currentName));
  const prefixes = unset.filter((key) => key.endsWith('.*')).map((key) => key.slice(0, -1));
  const kept = (properties: readonly Property[]): readonly Property[] =>
    properties.filter(
      ({ name }) => !removed.has(currentName(name)) && !prefixes.some((prefix) => name.startsWith(prefix)),
    );
  const added = set.map(([name, value]): Property => ({ name, value, final: false, file: sourceOf(name), line: 0 }));
  makeDirectory(to);
  const places: Places[] = [[[to, from]], copyOtherFiles(from, to)];
  const write = (name: string, properties: readonly Property[]): void => {
    const original = files.includes(join(from, name)) ? join(from, name) : from;
    places.push([[join(to, name), original]], writeSite(join(to, name), properties));
  };
  const [coreFile, hdfsFile] = SITE_FILES as [string, string];
  // The absence of core-site.xml is significant: the lab then derives ha.zookeeper.quorum.
  if (core.length > 0 || files.includes(join(from, coreFile))) write(coreFile, kept(core));
  write(hdfsFile, [...kept(hdfs), ...added]);
  const workers = readWorkers(from);
  if (workers?.isEmbedded === true) {
    writeFileSync(join(to, 'workers'), `${workers.hosts.join('\n')}\n`);
    places.push([[join(to, 'workers'), workers.file]]);
  }
  return places.flat();
}

/** Replaces `to`, which may be a read-only copy from before. */
export function copyFile(from: string, to: string): void {
  rmSync(to, { force: true });
  // The original's directory may be all that protects it.
  writeFileSync(to, readFileSync(from), { mode: (statSync(from).mode & 0o700) | PRIVATE.mode });
}

/** Copies workers, hadoop-env.sh and the like, following links. ZooKeeper's files are written separately. */
function copyOtherFiles(from: string, to: string): Places {
  const places: Places[number][] = [];
  const zooEnvFiles = envFilesIn(from);
  const manifests = new Set(embeddedIn(from, false).map(({ file }) => file));
  for (const { name } of entriesOf(from)) {
    const file = join(from, name);
    if (SITE_FILES.includes(name) || isZooFileName(name) || zooEnvFiles.includes(file)) continue;
    if (/\.ya?ml$/i.test(name) || manifests.has(file)) continue;
    const stats = statSync(file, { throwIfNoEntry: false });
    if (stats?.isFile() !== true || stats.size > LIMITS.fileBytes.max) continue;
    copyFile(file, join(to, name));
    places.push([join(to, name), file]);
  }
  return places;
}

/** Keeps each property on its original line where possible, so that messages about the copy fit the user's file. */
function writeSite(path: string, properties: readonly Property[]): Places {
  const places: Places[number][] = [];
  let xml = '<configuration>';
  let line = 1;
  for (const { name, value, final, file, line: original } of properties) {
    const breaks = Math.max(original === line ? 0 : 1, original - line);
    const element =
      `<property><name>${xmlText(name)}</name>${value === undefined ? '' : `<value>${xmlText(value)}</value>`}` +
      `${final ? '<final>true</final>' : ''}</property>`;
    xml += `${'\n'.repeat(breaks)}  ${element}`;
    places.push([`${path}: line ${line + breaks}`, original === 0 ? file : `${file}: line ${original}`]);
    line += breaks + element.split('\n').length - 1;
  }
  writeFileSync(path, `${xml}\n</configuration>\n`, PRIVATE);
  return places;
}
