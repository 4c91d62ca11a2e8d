/**
 * A JournalNode that joins others is given what they hold, as an operator copies it. Formatted without, it and others
 * like it could outvote those who know the last edits. The lab stands still meanwhile.
 */
import { copyFileSync, cpSync, existsSync, readdirSync, renameSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { mappedServices } from '../base/cluster-map.js';
import { diskError } from '../host/live/errors.js';
import { parseEditsName } from '../journal/names.js';
import type { Described } from './plan/draft.js';
import { journalDirectory } from './first-use.js';
import { labSeenBy, rolesOfPlan, type Lab, type PlannedRole } from './plan/plan.js';

/** Returns what a user should know. Throws LabError `DISK_FULL`, `DISK_FAILED`. */
export function giveJournals(before: Lab, lab: Lab, { cluster: { conf } }: Described): readonly string[] {
  const journalNodes = (of: Lab): readonly PlannedRole[] =>
    rolesOfPlan(of.plan).filter(({ kind }) => kind === 'journalnode');
  const known = new Set(journalNodes(before).map(({ host }) => host));
  return mappedServices(lab.plan).flatMap(({ nameservice }) => {
    const view = labSeenBy(lab, nameservice);
    const held = journalNodes(view)
      .map((role) => ({ role, directory: journalDirectory(view, role, conf) }))
      .filter(({ directory }) => existsSync(directory))
      .map((each) => ({ ...each, end: lastSegment(each.directory) }));
    const from = held.sort((a, b) => compareEnds(b.end, a.end));
    if (from.length === 0) return [];
    return journalNodes(view)
      .filter(({ host }) => !known.has(host))
      .flatMap((role) => {
        const to = journalDirectory(view, role, conf);
        if (existsSync(to)) return [];
        try {
          copyJournal(
            from.map(({ directory }) => directory),
            to,
          );
        } catch (error) {
          throw diskError(error, to);
        }
        return [
          `${role.id} is new: it was initialized with a copy of the data of ${from[0]!.role.id} in ` +
            `${from[0]!.directory}`,
        ];
      });
  });
}

type End = readonly [txid: bigint, writtenMs: number];

/** Whoever has the last acknowledged edit was written to last in the segment that began last. */
function lastSegment(directory: string): End {
  const ends = readdirSync(directory).flatMap((name): End[] => {
    const parsed = parseEditsName(name);
    if (parsed === undefined || parsed.kind === 'aside') return [];
    return [[parsed.firstTxid, statSync(join(directory, name)).mtimeMs]];
  });
  return ends.sort(compareEnds).at(-1) ?? [0n, 0];
}

const compareEnds = (a: End, b: End): number => (a[0] === b[0] ? a[1] - b[1] : a[0] < b[0] ? -1 : 1);

/**
 * The first one's, and the finished segments that it has missed: those are the same wherever they are. Whole, or not at
 * all.
 */
function copyJournal([first, ...others]: readonly string[], to: string): void {
  const half = `${to}.half`;
  cpSync(first!, half, { recursive: true, preserveTimestamps: true });
  for (const directory of others)
    for (const name of readdirSync(directory))
      if (parseEditsName(name)?.kind === 'finalized' && !existsSync(join(half, name)))
        copyFileSync(join(directory, name), join(half, name));
  renameSync(half, to);
}
