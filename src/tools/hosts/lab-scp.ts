/**
 * What `scp` and `rsync` do between the hosts of a lab. Every file that they write is resolved on the receiving host,
 * so neither a parent directory nor a link leads a copy elsewhere. A copy with any other host is left to lab-exit.ts.
 */
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { basename, dirname, join, resolve } from 'node:path';
import { LabError } from '../../base/errors.js';
import { orElse } from '../../base/or-else.js';
import { staysInside } from '../../cluster/directory/ownership.js';
import type { Here } from '../../cluster/here.js';
import { resolvePaths, type Access, type PathContext } from '../../cluster/paths/resolve.js';
import { shellEnvironment } from '../../cluster/process/environment.js';
import { hostHome } from '../../cluster/state/state-dir.js';
import { leaveLab, requireLab, runOnMachine } from './lab-exit.js';
import { hostCalled } from './lab-ssh.js';
import { runOwnScript } from './own-script.js';
import { rsyncOptions } from './rsync/options.js';
import { Transfer } from './rsync/transfer.js';
import { notice, report } from '../shared/terminal.js';

type Program = 'rsync' | 'scp';

const WITH_VALUE: Readonly<Record<Program, RegExp>> = {
  scp: /^-[346BCOpqrTv]*[cDFiJloPSX]$/,
  rsync: /^(-[a-zA-Z]*[ef]|--(bwlimit|chmod|chown|(ex|in)clude(-from)?|filter|rsh|rsync-path|timeout))$/,
};

/** Called with the name of the command in front. */
export async function main([name, ...argv]: readonly string[]): Promise<void> {
  const command = name === 'rsync' ? 'rsync' : 'scp';
  try {
    process.exitCode = await copy(command, argv);
  } catch (error) {
    report(error, command);
    process.exitCode = 1;
  }
}

interface Place {
  readonly context: PathContext;
  readonly path: string;
  readonly word: string;
}

const REMOTE = /^(?:[^@/:]*@)?([^/:]+):(.*)$/s;
const DESTINATION = /^(?:\w+:\/\/)?(?:[^@/:]*@)?(\[.+\]|[^/:]+)/;

/** Undefined for a host that is none of the lab's. */
function placeOf(here: Here, word: string): Place | undefined {
  const [, name, path = ''] = REMOTE.exec(word) ?? [];
  const { env } = process;
  const own = { dir: here.lab.dir, host: here.host.name, isRemote: !!env['HALAB_REMOTE'], env };
  if (name === undefined) return { context: own, path: word, word };
  const host = hostCalled(here, name);
  if (host === undefined) return undefined;
  // This also creates the host's installation.
  const variables = shellEnvironment(here.lab, host.name);
  const expanded = path.replace(/\$\{?(\w+)\}?/g, (whole, variable: string) => variables[variable] ?? whole);
  const context = { ...own, host: host.name, isRemote: true };
  return { context, path: resolve(homedir(), expanded.replace(/^~(\/|$)/, '')), word };
}

export async function copy(command: Program, argv: readonly string[], shownAs: string = command): Promise<number> {
  const words = argv.filter((word, at) => !word.startsWith('-') && !WITH_VALUE[command].test(argv[at - 1] ?? ''));
  const here = requireLab();
  const places = words.map((word) => placeOf(here, word));
  const outside = words.flatMap((word, at) => (places[at] === undefined ? (DESTINATION.exec(word)?.[1] ?? word) : []));
  if (outside.length > 0) return leaveLab(here.lab, { program: command, argv, destinations: outside });
  const isLocal = !words.some((word) => REMOTE.test(word));
  if (isLocal && !deletesOnMachine(command, argv, places.at(-1))) return runOnMachine({ program: command, argv });
  const ofOwn = shownAs === command && !isLocal ? await runOwnScript(here.lab, command, argv) : undefined;
  if (ofOwn !== undefined) return ofOwn;
  const to = places.pop()!;
  const sources = places.flatMap((place) => sourcesAt(place!, command));
  const into = sources.length > 1 || to.word.endsWith('/') || isDirectoryAt(to, resolve(places[0]?.path ?? ''));
  if (command === 'rsync') return rsync(here, argv, sources, to, into);
  const recurses = argv.some((option) => /^(-\w*[ra]|--archive|--recursive)/.test(option));
  let code = 0;
  for (const { source, name } of sources) {
    if (!existsSync(source) || (isDirectory(source) && !recurses)) {
      notice(`${shownAs}: ${source}: ${existsSync(source) ? 'not a regular file' : 'No such file or directory'}`);
      code = 1;
    } else copyTree(source, to, into ? name : '');
  }
  return code;
}

/** The machine's rsync would not use the trash. */
function deletesOnMachine(command: Program, argv: readonly string[], to: Place | undefined): boolean {
  if (command !== 'rsync' || to === undefined || !argv.some((word) => /^--(del|force)/.test(word))) return false;
  const target = resolve(resolvePaths(to.context, 'read', [to.path])[0]?.[0] ?? to.path);
  return existsSync(target) && !staysInside(to.context.dir, target);
}

function rsync(here: Here, argv: readonly string[], sources: readonly Named[], to: Place, into: boolean): number {
  const { context } = placeOf(here, '.')!;
  const readList = (path: string): string =>
    readFileSync(path === '-' ? 0 : (resolvePaths(context, 'read', [path])[0]?.[0] ?? path), 'utf8');
  const options = rsyncOptions(argv, readList);
  if (sources.length === 0)
    throw new LabError('USAGE', "a lab's rsync needs a source and a destination", {
      remedy: 'To list files, use ssh.',
    });
  const sent = sources.map((each) => ({ ...each, isPrivate: describesProcesses(each.source, to) }));
  const isInto = into || sources.some(({ source }) => isDirectory(source));
  return new Transfer(sent, { context: to.context, path: to.path, isDirectory: isInto }, options).run();
}

/** A host also has the machine's directories, an installation, and the directory that the source is in. */
function isDirectoryAt({ context, path }: Place, source: string): boolean {
  const find = (access: Access): string => resolvePaths(context, access, [path])[0]?.[0] ?? path;
  const stored = find('store');
  if (existsSync(stored) || basename(source) === basename(path)) return isDirectory(stored);
  return dirname(source) === path || isDirectory(find('list'));
}

interface Named {
  readonly source: string;
  readonly name: string;
}

/** The files that a source means, each with the name that it gets in a directory. */
function sourcesAt({ context, path, word }: Place, command: Program): readonly Named[] {
  // To rsync, `dir/` is what is in it.
  const isContent = word.endsWith('/.') || (command === 'rsync' && word.endsWith('/'));
  return resolvePaths(context, 'list', [path])
    .flat()
    .map((source) => ({ source, name: isContent ? '' : basename(/[*?[]/.test(basename(path)) ? source : path) }));
}

/** A file or directory and everything in it, as relative paths. Like scp, it follows links. */
function entriesOf(path: string, above: readonly string[] = []): readonly string[] {
  const stats = orElse(() => statSync(path), undefined);
  if (stats?.isDirectory() !== true) return stats?.isFile() ? [''] : [];
  const real = realpathSync(path);
  if (above.includes(real)) return [];
  const inside = (name: string): readonly string[] =>
    entriesOf(join(path, name), [...above, real]).map((entry) => join(name, entry));
  return ['', ...readdirSync(path).flatMap(inside)];
}

/** The lab keeps these in a host's installation, and they describe that host's processes. */
const OF_PROCESSES = /^(pids\/.*|zookeeper_server\.pid|logs\/[^/]*\.(log|out))$/;

/** Returns a test for the entries of `source` that are neither copied nor deleted. */
function describesProcesses(source: string, to: Place): (entry: string) => boolean {
  const real = orElse(() => realpathSync(source), source);
  const homes = dirname(hostHome(realpathSync(to.context.dir), to.context.host));
  const isInstallation = dirname(dirname(real)) === homes && ['hadoop', 'zookeeper'].includes(basename(real));
  return (entry) => isInstallation && OF_PROCESSES.test(entry);
}

function copyTree(source: string, to: Place, name: string): void {
  const isPrivate = describesProcesses(source, to);
  const entries = entriesOf(source).filter((entry) => !isPrivate(entry));
  const paths = entries.map((entry) => [to.path, name, entry].filter(Boolean).join('/'));
  for (const [at, [target]] of resolvePaths({ ...to.context, notice }, 'store', paths).entries()) {
    const from = join(source, entries[at]!);
    // The directories that a page has made on each host are not there before a role needs them.
    mkdirSync(isDirectory(from) ? target : dirname(target), { recursive: true });
    // Scripts also copy to their own host.
    if (isDirectory(from) || (existsSync(target) && realpathSync(target) === realpathSync(from))) continue;
    cpSync(from, target, { dereference: true, preserveTimestamps: true });
  }
}

function isDirectory(path: string): boolean {
  return existsSync(path) && statSync(path).isDirectory();
}
