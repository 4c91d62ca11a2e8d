/** `rm` and `find -delete` in a lab shell. The machine's older files go to the trash, and rm gets the rest. */
import { spawnSync } from 'node:child_process';
import { lstatSync, readdirSync, readSync, realpathSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { messageOf } from '../../base/errors.js';
import { orElse } from '../../base/or-else.js';
import { printableLine } from '../../base/printable.js';
import { shellWord } from '../../base/shell-word.js';
import { explainDenial } from '../../cluster/confinement/denials.js';
import { staysInside } from '../../cluster/directory/ownership.js';
import { recordOutside } from '../../cluster/state/outside-record.js';
import { notice, print } from '../shared/terminal.js';
import { moveToTrash, STICKY } from '../../cluster/directory/trash.js';

/** lab/host/trash.bash calls this with the machine's rm in front. */
export function main([file = '', ...argv]: readonly string[]): void {
  const end = argv.includes('--') ? argv.indexOf('--') : argv.length;
  const options = argv.slice(0, end).filter(isOption);
  const operands = [...argv.slice(0, end).filter((word) => !isOption(word)), ...argv.slice(end + 1)];
  process.exitCode = remove(file, options, operands);
}

const isOption = (word: string): boolean => /^-./.test(word);

function remove(file: string, options: readonly string[], operands: readonly string[]): number {
  const { HALAB_DIR: dir = '', HALAB_SHELL_SINCE: since } = process.env;
  const rm = (words: readonly string[]): number =>
    spawnSync(file, [...options, '--', ...words], { argv0: 'rm', stdio: 'inherit' }).status ?? 1;
  const { isRecursive, isVerbose, asks } = modeOf(options);
  const isOfMachine = (path: string): boolean => !staysInside(dir, dirname(path));
  const wouldBeRemoved = (path: string): boolean => isRecursive || !lstatSync(path).isDirectory();
  const sinceMs = Number(since) || Infinity;
  const goesToTrash = (path: string): boolean =>
    isOfMachine(path) && wouldBeRemoved(path) && mayHaveExisted(path, sinceMs);
  if (operands.some((word) => word.includes('\ufffd'))) {
    notice('rm: refused, because a name is not valid UTF-8. Remove its directory, or use another shell.');
    return 1;
  }
  const trial = spawnSync(file, [...options, '-f'], { encoding: 'utf8' });
  const [hasInvalidOption, printsHelp] = [trial.status !== 0, trial.stdout !== ''];
  if (hasInvalidOption || printsHelp) return rm([]);

  const [moved, rest] = [new Map<string, string>(), [] as string[]];
  let code = 0;
  for (const word of operands) {
    try {
      const paths = removedBy(word);
      if (!paths.some(goesToTrash)) rest.push(word);
      else if (!asks || confirms(word)) {
        for (const path of paths) {
          // A plain rm of a new file is usually a script's own cleanup, and is not reported.
          const isReported = isRecursive || hasOlder(path, sinceMs);
          const target = moveToTrash(path, dir, process.env);
          if (isReported) moved.set(path, target);
        }
        if (isVerbose) print(`removed '${word}'`);
      }
    } catch (error) {
      const denial = denialOfRemoval(word, error);
      notice(denial ?? printableLine(`rm: cannot move '${word}' to the trash, so it is kept: ${messageOf(error)}`));
      code = 1;
    }
  }
  if (moved.size > 0) {
    notice(`rm: ${movedText(moved)}`);
    recordOutside(dir, `rm ${movedText(moved)}`, 'trashed');
  }
  return (rest.length > 0 ? rm(rest) : 0) || code;
}

function denialOfRemoval(word: string, error: unknown): string | undefined {
  if ((error as NodeJS.ErrnoException).code !== 'EACCES') return undefined;
  const denial = explainDenial(process.env, [resolve(word)], 'remove');
  return denial && `${printableLine(`rm: cannot remove '${word}': Permission denied`)}\n${denial}`;
}

/** rm accepts any prefix of a long option, such as `--rec`. */
const RECURSIVE = /^(-[rR]|--r)/;
const VERBOSE = /^--?v/;
/** `-i`, `-I`, and `--interactive` with any value but `never`. */
const INTERACTIVE = /^(-[iI]|--i\w*(=[^n].*)?)$/;
/** `-f`, `--force` and `--interactive=never`. */
const NOT_INTERACTIVE = /^--?f|^--i\w*=n/;

interface Mode {
  readonly isRecursive: boolean;
  readonly isVerbose: boolean;
  /** Of `-i` and `-f`, the last one decides. */
  readonly asks: boolean;
}

function modeOf(options: readonly string[]): Mode {
  const flags = flagsOf(options);
  const lastAt = (pattern: RegExp): number => flags.findLastIndex((flag) => pattern.test(flag));
  return {
    isRecursive: lastAt(RECURSIVE) >= 0,
    isVerbose: lastAt(VERBOSE) >= 0,
    asks: lastAt(INTERACTIVE) > lastAt(NOT_INTERACTIVE),
  };
}

const flagsOf = (options: readonly string[]): readonly string[] =>
  options.flatMap((word) => (word.startsWith('--') ? word : [...word.slice(1)].map((letter) => `-${letter}`)));

/** What rm removes for this operand, without links and dots. It refuses `..`, and empties the target of `link/`. */
function removedBy(word: string): readonly string[] {
  const endsInDots = /(^|\/)\.\.?\/*$/.test(word);
  const isMissing = orElse(() => lstatSync(word), undefined) === undefined;
  if (endsInDots || isMissing) return [];
  const path = join(realpathSync.native(dirname(word)), basename(word));
  const target = word.endsWith('/') ? realpathSync.native(path) : path;
  if (target === '/') throw new Error('it is the root directory');
  return target === path ? [path] : readdirSync(target).map((name) => join(target, name));
}

/** An editor or `sed -i` replaces a file with a new one, so a file is as old as its directory, except in /tmp. */
function mayHaveExisted(path: string, sinceMs: number): boolean {
  const parent = lstatSync(dirname(path));
  const mayBeEdited = lstatSync(path).isFile() && parent.birthtimeMs <= sinceMs + 1 && (parent.mode & STICKY) === 0;
  return mayBeEdited || hasOlder(path, sinceMs);
}

/** A copy that has kept its times may be the only one. What has no birth time or cannot be read counts as old too. */
function hasOlder(path: string, sinceMs: number): boolean {
  return orElse(() => {
    const stats = lstatSync(path);
    if (Math.min(stats.birthtimeMs, stats.mtimeMs) <= sinceMs + 1) return true;
    return stats.isDirectory() && readdirSync(path).some((name) => hasOlder(join(path, name), sinceMs));
  }, true);
}

function confirms(word: string): boolean {
  process.stderr.write(printableLine(`rm: remove '${word}'? `));
  const byte = Buffer.alloc(1);
  let answer = '';
  while (!answer.endsWith('\n') && readSync(0, byte) > 0) answer += byte.toString();
  return /^y/i.test(answer);
}

function movedText(moved: ReadonlyMap<string, string>): string {
  const [first = '', ...others] = moved.keys();
  const places = new Set([...moved.values()].map((path) => shellWord(others.length === 0 ? path : dirname(path))));
  const more = others.length === 0 ? '' : ` and ${others.length} more`;
  return printableLine(`moved your machine's ${shellWord(first)}${more} to ${[...places].join(', ')}`);
}
