/** How the hosts' files differ from those with which the cluster worked, and what undoes each difference. */
import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { diff } from 'node:util';
import { orElse } from '../../base/or-else.js';
import type { Lab } from '../../cluster/plan/plan.js';
import { hostPath } from '../../cluster/state/state-dir.js';
import { readPropertyFile } from '../../config/hadoop/xml.js';
import { DISK } from '../../config/input-file.js';
import { readLines } from '../../config/zoo.js';
import { HOSTS } from '../live/lesson.js';
import { CORE, type FileName, HDFS, myidOf, type Procedure, ZOO } from '../mistakes/procedure.js';
import { confFile } from './build.js';
import { KINDS, type Kind } from './daemons.js';

/** A daemon, or the `hdfs` command. */
export type Reader = Kind | 'client';

/** Replaces `removed` lines, from `line` on. Lines are counted from 1, before any hunk is applied. */
export interface Hunk {
  readonly line: number;
  readonly removed: number;
  readonly added: readonly string[];
}

export type Fix =
  /** `replaces` is the misspelt key that has this value. */
  | {
      readonly type: 'key';
      readonly file: FileName;
      readonly key: string;
      readonly value: string;
      readonly replaces?: string | undefined;
    }
  | { readonly type: 'lines'; readonly file: FileName; readonly hunks: readonly Hunk[] }
  | { readonly type: 'copy'; readonly file: FileName; readonly from: string }
  | { readonly type: 'myid' };

export interface Difference {
  readonly host: string;
  readonly fix: Fix;
  /** Who can fail because of it. */
  readonly affects: readonly Reader[];
}

const HADOOP: readonly Reader[] = [...KINDS.filter((kind) => kind !== 'zookeeper'), 'client'];

/** The first row that matches a key applies. */
const AFFECTED: readonly (readonly [RegExp, readonly Reader[]])[] = [
  [/^clientPort/, ['zookeeper', 'zkfc']],
  [/^(tickTime|initLimit|syncLimit|dataDir|server)/, ['zookeeper']],
  [/^dfs.journalnode/, ['journalnode']],
  [/^dfs.namenode.(http-address|shared.edits|name.dir|safemode)/, ['namenode']],
  [/^(ha.zookeeper|dfs.ha.fencing)/, ['zkfc']],
  [/^dfs.ha.automatic-failover/, ['zkfc', 'namenode']],
  [/^dfs.datanode/, ['datanode']],
  [/^dfs.client/, ['client']],
  [/^/, ['namenode', 'zkfc', 'datanode', 'client']],
];

/** Undefined if the file is missing or malformed. */
function entriesOf(path: string, file: FileName): ReadonlyMap<string, string> | undefined {
  const read = (): readonly (readonly [string, string])[] =>
    file === ZOO
      ? [...readLines(path)].map(([key, { value }]) => [key, value])
      : readPropertyFile(DISK, path, dirname(path)).map(({ name, value }) => [name, value ?? '']);
  return orElse(() => new Map(read()), undefined);
}

const textOf = (path: string): string => orElse(() => readFileSync(path, 'utf8'), '');

function hunksOf(actual: string, correct: string): readonly Hunk[] {
  const linesOf = (text: string): string[] => text.match(/.*\n|.+/g)?.map((line) => line.trimEnd()) ?? [];
  const hunks: { line: number; removed: number; added: string[] }[] = [];
  let line = 1;
  for (const [operation, text] of diff(linesOf(actual), linesOf(correct))) {
    const last = hunks.at(-1);
    if (operation !== 0) {
      const hunk = last !== undefined && last.line + last.removed === line ? last : { line, removed: 0, added: [] };
      if (hunk !== last) hunks.push(hunk);
      if (operation === 1) hunk.removed++;
      else hunk.added.push(text);
    }
    if (operation !== -1) line++;
  }
  return hunks;
}

/** Any run of white space, such as that between two fencing methods, keeps only its line breaks. */
const normalized = (value: string | undefined): string | undefined => value?.trim().replace(/\s*\n\s*/g, '\n');

function inFile(lab: Lab, { properties, files }: Procedure, file: FileName): readonly Difference[] {
  const correct = Object.entries(properties[file]);
  const found = HOSTS.map((host) => {
    const entries = entriesOf(confFile(lab, host, file), file);
    return { host, entries, wrong: correct.filter(([key, value]) => normalized(entries?.get(key)) !== value) };
  });
  const from = found.find(({ wrong }) => wrong.length === 0)?.host;
  return found.flatMap(({ host, entries, wrong }): readonly Difference[] => {
    const text = textOf(confFile(lab, host, file));
    if (entries === undefined || entries.size === 0) {
      const isAbsent = entries !== undefined || text === '';
      const fix: Fix =
        isAbsent && from ? { type: 'copy', file, from } : { type: 'lines', file, hunks: hunksOf(text, files[file]) };
      return [
        { host, fix, affects: file === ZOO ? ['zookeeper'] : isAbsent && file === CORE ? HADOOP.slice(1) : HADOOP },
      ];
    }
    return wrong.map(([key, value]) => {
      const isInItsPlace = ([other, its]: readonly [string, string]): boolean =>
        !entries.has(key) && !(other in properties[file]) && normalized(its) === value;
      const fix: Fix = { type: 'key', file, key, value, replaces: [...entries].find(isInItsPlace)?.[0] };
      return { host, fix, affects: AFFECTED.find(([pattern]) => pattern.test(key))?.[1] ?? [] };
    });
  });
}

/** Those that hide others come first: a malformed file before any key, and zoo.cfg before myid. */
export function differencesOf(lab: Lab, correct: Procedure): readonly Difference[] {
  const inFiles = [ZOO, CORE, HDFS].flatMap((file) => inFile(lab, correct, file));
  const hasWrongId = (host: string): boolean =>
    textOf(hostPath(lab.dir, host, correct.values.dataDir, 'myid')).trim() !== `${myidOf(host)}`;
  const ids = HOSTS.filter(hasWrongId).map(
    (host): Difference => ({ host, fix: { type: 'myid' }, affects: ['zookeeper'] }),
  );
  const rank = ({ fix }: Difference): number => ['lines', 'copy', 'key', 'myid'].indexOf(fix.type);
  return [...inFiles, ...ids].toSorted((a, b) => rank(a) - rank(b));
}
