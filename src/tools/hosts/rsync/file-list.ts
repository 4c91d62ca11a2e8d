/** The files that rsync sends. */
import { lstatSync, readdirSync, readlinkSync, realpathSync, statSync, type Stats } from 'node:fs';
import { dirname, isAbsolute, join } from 'node:path';
import { orElse } from '../../../base/or-else.js';
import { isWithin } from '../../../cluster/directory/ownership.js';
import { hostHome } from '../../../cluster/state/state-dir.js';
import { isExcluded } from './filter.js';
import type { RsyncOptions } from './options.js';

export interface Source {
  /** On this machine. */
  readonly source: string;
  /** Its name in the transfer. It is empty for the contents of a directory. */
  readonly name: string;
  /** Whether a path below it is neither sent nor deleted. */
  isPrivate(entry: string): boolean;
}

export interface Sent {
  /** From the root of the transfer. */
  readonly path: string;
  readonly source: string;
  readonly stats: Stats;
}

/** The lab builds a host's installation from links, and a link into the lab would lead another host to this one. */
export function isLinkOfLab(link: string, labDir: string): boolean {
  const [target, lab] = [readlinkSync(link), realpathSync(labDir)];
  const homes = dirname(hostHome(lab, 'host'));
  const ends = [realpathSync(dirname(link)), orElse(() => realpathSync(link), '/')];
  return (
    ends.some((end) => isWithin(homes, end)) || (isAbsolute(target) && [labDir, lab].some((it) => isWithin(it, target)))
  );
}

/** A directory precedes its contents. Of two files with one path, the first counts. `skip` gets rsync's message. */
export function fileList(
  sources: readonly Source[],
  { flags, rules }: RsyncOptions,
  labDir: string,
  skip: (message: string) => void,
): ReadonlyMap<string, Sent> {
  const list = new Map<string, Sent>();
  const visit = (top: Source, entry: string, above: readonly string[]): void => {
    const [source, path] = [
      entry === '' ? top.source : join(top.source, entry),
      [top.name, entry].filter(Boolean).join('/'),
    ];
    const own = lstatSync(source);
    const follows = own.isSymbolicLink() && (path === '' || flags.has('copy-links') || isLinkOfLab(source, labDir));
    const stats = follows ? orElse(() => statSync(source), undefined) : own;
    if (top.isPrivate(entry) || (path !== '' && isExcluded(rules, path, stats?.isDirectory() === true))) return;
    const isSent = stats?.isDirectory()
      ? flags.has('recursive')
      : stats?.isSymbolicLink()
        ? flags.has('links')
        : stats?.isFile();
    if (stats === undefined || !isSent) {
      skip(stats?.isDirectory() ? `skipping directory ${path || '.'}` : `skipping non-regular file "${path}"`);
      return;
    }
    const real = stats.isDirectory() ? realpathSync(source) : undefined;
    if (real !== undefined && above.includes(real)) return;
    if (!list.has(path)) list.set(path, { path, source, stats });
    if (real === undefined || !list.get(path)?.stats.isDirectory()) return;
    const entries = readdirSync(source, { withFileTypes: true }).sort(
      (a, b) => Number(a.isDirectory()) - Number(b.isDirectory()) || (a.name < b.name ? -1 : 1),
    );
    for (const { name } of entries) visit(top, join(entry, name), [...above, real]);
  };
  for (const each of sources) visit(each, '', []);
  return list;
}
