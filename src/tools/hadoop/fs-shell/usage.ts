/**
 * The commands of `hdfs dfs` and how its usage reads: Hadoop 3.3.6's own lines, which test/apache holds against the
 * original. What a command is for is help-texts.ts.
 */
import { GENERIC_USAGE } from '../../shared/generic-options.js';

const THREADS = '[-t <thread count>] [-q <thread pool queue size>]';
const PUT = `[-f] [-p] [-l] [-d] ${THREADS} <localsrc> ... <dst>`;
const GET = `[-f] [-p] [-crc] [-ignoreCrc] ${THREADS} <src> ... <localdst>`;

/** In the order of the usage. */
export const USAGES: Readonly<Record<string, string>> = Object.freeze({
  appendToFile: '[-n] <localsrc> ... <dst>',
  cat: '[-ignoreCrc] <src> ...',
  checksum: '[-v] <src> ...',
  chgrp: '[-R] GROUP PATH...',
  chmod: '[-R] <MODE[,MODE]... | OCTALMODE> PATH...',
  chown: '[-R] [OWNER][:[GROUP]] PATH...',
  concat: '<target path> <src path> <src path> ...',
  copyFromLocal: PUT,
  copyToLocal: GET,
  count: '[-q] [-h] [-v] [-t [<storage type>]] [-u] [-x] [-e] [-s] <path> ...',
  cp: `[-f] [-p | -p[topax]] [-d] ${THREADS} <src> ... <dst>`,
  createSnapshot: '<snapshotDir> [<snapshotName>]',
  deleteSnapshot: '<snapshotDir> <snapshotName>',
  df: '[-h] [<path> ...]',
  du: '[-s] [-h] [-v] [-x] <path> ...',
  expunge: '[-immediate] [-fs <path>]',
  find: '<path> ... <expression> ...',
  get: GET,
  getfacl: '[-R] <path>',
  getfattr: '[-R] {-n name | -d} [-e en] <path>',
  getmerge: '[-nl] [-skip-empty-file] <src> <localdst>',
  head: '<file>',
  help: '[cmd ...]',
  ls: '[-C] [-d] [-h] [-q] [-R] [-t] [-S] [-r] [-u] [-e] [<path> ...]',
  mkdir: '[-p] <path> ...',
  moveFromLocal: '[-f] [-p] [-l] [-d] <localsrc> ... <dst>',
  moveToLocal: '<src> <localdst>',
  mv: '<src> ... <dst>',
  put: PUT,
  renameSnapshot: '<snapshotDir> <oldName> <newName>',
  rm: '[-f] [-r|-R] [-skipTrash] [-safely] <src> ...',
  rmdir: '[--ignore-fail-on-non-empty] <dir> ...',
  setfacl: '[-R] [{-b|-k} {-m|-x <acl_spec>} <path>]|[--set <acl_spec> <path>]',
  setfattr: '{-n name [-v value] | -x name} <path>',
  setrep: '[-R] [-w] <rep> <path> ...',
  stat: '[format] <path> ...',
  tail: '[-f] [-s <sleep interval>] <file>',
  test: '-[defswrz] <path>',
  text: '[-ignoreCrc] <src> ...',
  touch: '[-a] [-m] [-t TIMESTAMP (yyyyMMdd:HHmmss) ] [-c] <path> ...',
  touchz: '<path> ...',
  truncate: '[-w] <length> <path> ...',
  usage: '[cmd ...]',
});

/** Old names, which still work, and what is said instead of them. */
export const REPLACED: Readonly<Record<string, string>> = Object.freeze({
  dus: 'du -s',
  lsr: 'ls -R',
  rmr: '-rm -r',
});

const PREFIX = 'Usage: hadoop fs [generic options]';

export function isCommand(name: string): boolean {
  return Object.hasOwn(USAGES, name) || Object.hasOwn(REPLACED, name);
}

function wordsOf(name: string): string {
  return Object.hasOwn(USAGES, name) ? `-${name} ${USAGES[name]}` : `-${name}`;
}

export function usageOf(name: string): string {
  return `${PREFIX} ${wordsOf(name)}`;
}

function summary(): string {
  return [PREFIX, ...Object.keys(USAGES).map((name) => `\t[${wordsOf(name)}]`)].join('\n');
}

export function generalUsage(): string {
  return `${summary()}\n\n${GENERIC_USAGE.slice(0, -1)}`;
}

export async function generalHelp(): Promise<string> {
  const texts = await Promise.all(Object.keys(USAGES).map(helpOf));
  return `${[summary(), ...texts].join('\n\n')}\n\n${GENERIC_USAGE.slice(0, -1)}`;
}

export async function helpOf(name: string): Promise<string> {
  const { HELP } = await import('./help-texts.js');
  const replacement = REPLACED[name];
  const text = replacement === undefined ? HELP[name]! : `(DEPRECATED) Same as '${replacement}'`;
  const lines = [`${wordsOf(name)} :`];
  let width = 0;
  for (const line of text.split('\n')) {
    const row = line.startsWith('|') ? line.slice(1) : undefined;
    if (row === undefined) lines.push(`  ${line}`);
    else if (/^\d+$/.test(row)) {
      width = Number(row);
      lines.push(' '.repeat(width + 2));
    } else lines.push(`  ${row.padEnd(width)}`);
  }
  return lines.join('\n');
}
