/**
 * The arguments of tar on a lab host. Its members are relative to a directory, which may be the machine's while the
 * members are the host's, as in `tar -C /data nn`. So the directory is replaced, and the members keep their names.
 */
import { spawnSync } from 'node:child_process';
import { createWriteStream, mkdtempSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { LabError } from '../../../base/errors.js';
import { resolvePaths, type Access } from '../../../cluster/paths/resolve.js';
import { hostHome, hostRoot } from '../../../cluster/state/state-dir.js';
import { readTarWords, type TarWord } from './tar-options.js';

/** lab/host/tar.bash says what each kind means. */
type Item = readonly [kind: 'text' | 'word' | 'path' | 'member' | 'tree' | 'base' | 'announce' | 'input', text: string];

const { HALAB_DIR: dir = '', HALAB_HOST: host = '', HALAB_REMOTE: remote } = process.env;

const resolved = (access: Access, paths: readonly string[]): readonly string[] =>
  resolvePaths({ dir, host, isRemote: !!remote, env: process.env }, access, paths).map(([found]) => found);

const below = (directory: string, name: string): string => `${directory.replace(/\/$/, '')}/${name}`;
const texts = (...words: readonly (string | undefined)[]): Item[] =>
  words.flatMap((word) => (word === undefined ? [] : [['text', word] as const]));

/** For each member, the directory in which its name is right. There is none if the host knows it by another name. */
function basesOf(directory: string, members: readonly string[], access: Access): readonly (string | undefined)[] {
  const names = members.map((member) => member.replace(/^\.?\/|\/$/g, '') || '.');
  const paths = names.map((name) => below(directory, name));
  return resolved(access, paths).map((found, at) => {
    if (found === paths[at]) return directory;
    return found.endsWith(`/${names[at]}`) ? found.slice(0, -`/${names[at]}`.length) : undefined;
  });
}

const refusal = (reason: string, remedy: string): LabError =>
  new LabError('SHELL_FAILED', `refused, because ${reason}`, { remedy });

/** The directory that is right for every member. Undefined if any directory is. */
function commonBase(directory: string, all: readonly string[], keepsAbsolute: boolean): string | undefined {
  const absolute = keepsAbsolute ? all.filter((member) => member.startsWith('/')) : [];
  const moved = absolute[resolved('unlink', absolute).findIndex((found, at) => found !== absolute[at])];
  if (moved !== undefined) throw refusal(`the archive has the absolute path ${moved}`, 'Use -C / instead of -P.');
  const members = all.filter((member) => !keepsAbsolute || !member.startsWith('/'));
  // The parents of a host's directory may be the machine's.
  const bases = new Set(
    basesOf(directory, members, 'unlink').filter((base, at) => base !== directory || !members[at]?.endsWith('/')),
  );
  if (bases.size > 1 || bases.has(undefined))
    throw refusal(
      `only a part of the archive is in one of ${host}'s directories`,
      'Extract it in another directory, and copy the parts.',
    );
  return [...bases][0];
}

/** tar has printed why it cannot list the archive. */
class ListingError extends Error {
  readonly status: number;

  constructor(status: number) {
    super('tar failed');
    this.status = status;
  }
}

function membersOf(tar: string, archive: string): readonly string[] {
  const { status, stdout } = spawnSync(tar, ['-tPf', archive], {
    argv0: 'tar',
    stdio: ['ignore', 'pipe', 'inherit'],
    encoding: 'utf8',
    maxBuffer: Infinity,
  });
  if (status !== 0) throw new ListingError(status ?? 1);
  return stdout.split('\n').filter(Boolean);
}

/** Chooses the directory of an extraction, if the names that tar will write can be known. */
async function extraction(tar: string, words: readonly TarWord[], directory: string): Promise<readonly Item[]> {
  const has = (pattern: RegExp): boolean => words.some(({ option = '' }) => pattern.test(option));
  const given = words.findLast(({ option }) => option === '-f')?.value ?? '-';
  const [archive = given] = given === '-' ? [] : resolved('write', [given]);
  const usual = basesOf(directory, ['.'], 'write')[0] ?? directory;
  const baseFor = (file: string): string => commonBase(directory, membersOf(tar, file), has(/^(-P|--abs)/)) ?? usual;
  if (
    has(/^--(strip|transform|xform|one-top|recursive-unlink)/) ||
    statSync(archive, { throwIfNoEntry: false })?.isFIFO()
  )
    return [
      ['tree', directory],
      ['base', usual],
    ];
  if (archive !== '-') return [['base', baseFor(archive)]];
  // The input can be read only once.
  const spool = mkdtempSync(join(hostHome(dir, host), 'archive.'));
  const input = join(spool, 'input');
  try {
    await pipeline(process.stdin, createWriteStream(input));
    return [
      ['base', baseFor(input)],
      ['input', input],
    ];
  } catch (error) {
    rmSync(spool, { recursive: true });
    throw error;
  }
}

type Placed = TarWord & { readonly directory: string };

/** Removes each -C, and gives the words after it its directory. The last entry has the final one. */
function placed(words: readonly TarWord[], cwd: string): readonly Placed[] {
  let directory = cwd;
  return words.flatMap((word) => {
    if (word.option !== '-C') return { ...word, directory };
    directory = word.value?.startsWith('/') ? word.value : below(directory, word.value ?? '');
    return { option: '-C', directory };
  });
}

function plainItems({ option, value }: TarWord): readonly Item[] {
  if (option === undefined) return [[value.startsWith('/') ? 'word' : 'text', value]];
  if (value === undefined) return option === '-C' ? [] : [['word', option]];
  return [...texts(option), [/^-[fgTX]$/.test(option) ? 'word' : 'text', value]];
}

/** Puts the right -C before each relative member. tar starts in `current`. */
function creation(words: readonly Placed[], current: string): readonly Item[] {
  const nameOf = ({ option, value = '' }: Placed): string | undefined =>
    option === '-T' ? '.' : option === undefined && !value.startsWith('/') ? value : undefined;
  const bases = new Map<Placed, string | undefined>();
  for (const directory of new Set(words.map((word) => word.directory))) {
    const its = words.filter((word) => word.directory === directory && nameOf(word) !== undefined);
    const names = its.map((word) => nameOf(word) ?? '');
    for (const [at, base] of basesOf(directory, names, 'unlink').entries()) bases.set(its[at] as Placed, base);
  }
  let entered = current;
  return words.flatMap((word): readonly Item[] => {
    const [base, path] = [bases.get(word), below(word.directory, word.value ?? '')];
    if (base === undefined) return bases.has(word) ? [['path', path]] : plainItems(word);
    const change = base === entered ? [] : texts('-C', base);
    entered = base;
    return [...change, ...(word.option === undefined ? [['member', path] as const] : []), ...plainItems(word)];
  });
}

async function itemsOf([tar = '', cwd = '', current = '', ...argv]: readonly string[]): Promise<readonly Item[]> {
  const words = placed(readTarWords(argv), cwd);
  const has = (...options: readonly string[]): boolean => words.some(({ option = '' }) => options.includes(option));
  if (has('-t', '-O')) return words.flatMap(plainItems);
  if (!has('-x')) return creation(words, current);
  const directory = words.at(-1)?.directory ?? cwd;
  // A directory in the lab that the user has named needs no notice.
  const isNamed = directory.startsWith(`${dir}/`) && directory !== cwd;
  const chosen = (await extraction(tar, words, directory)).flatMap(([kind, text]): readonly Item[] => {
    const isNews = kind === 'base' && !isNamed && text !== hostRoot(dir, host);
    return [[kind, text], ...(isNews ? [['announce', text] as const] : [])];
  });
  return [...chosen, ...words.flatMap(plainItems)];
}

/** The arguments are the machine's tar, the working directory, the one that tar will have, and tar's own. */
export async function printTarArguments(args: readonly string[]): Promise<number> {
  const items = await itemsOf(args).catch((error: unknown) => {
    if (error instanceof ListingError) return [['exit', String(error.status)] as const];
    throw error;
  });
  process.stdout.write(`${[...items, ['end', '']].flat().join('\0')}\0`);
  return 0;
}
