/** What the summary of an event file keeps: the last events of each kind, however old they are. */
import type { OnDamage } from '../../base/file-damage.js';
import { parseRecord } from './record-tail.js';
import type { Summarized } from './summary.js';

/** Each roll of the edit log causes these. They are almost all events of an idle lab. */
const PERIODIC = ['SegmentStarted', 'SegmentFinalized', 'EditsCaughtUp'];
const NOT_PERIODIC = new RegExp(`"type":"(?!${PERIODIC.join('|')})`, 'g');

const KEPT_OF_KIND = 100;
const KEPT_OF_ROUTINE = 32;
const ROUTINE: readonly unknown[] = [...PERIODIC, 'CheckpointSaved', 'SessionClosed'];

export const summarizedEvents = (path: string, onDamage?: OnDamage): Summarized => ({
  path,
  onDamage,
  summaryFile: `${path}.summary`,
  condense,
  skim,
});

function condense(lines: readonly string[]): readonly string[] {
  const counts = new Map<string, number>();
  const forgottenSessions = new Set<unknown>();
  let damagedLines = 0;
  const isKept = (line: string): boolean => {
    const { type, role, target, timer, journal, session } = parseRecord(line, (value) => value) ?? {};
    // One damaged line is kept, so that the summary's readers still learn of the damage.
    if (type === undefined) return line !== '' && ++damagedLines === 1;
    if (type === 'SessionOpened' && forgottenSessions.has(session)) return false;
    const kind = [type, role, target, timer, journal].join(' ');
    const count = (counts.get(kind) ?? 0) + 1;
    counts.set(kind, count);
    if (count <= (ROUTINE.includes(type) ? KEPT_OF_ROUTINE : KEPT_OF_KIND)) return true;
    if (type === 'SessionClosed') forgottenSessions.add(session);
    return false;
  };
  return lines.toReversed().filter(isKept).reverse();
}

function skim(text: string): readonly string[] {
  const lines: string[] = [];
  let end = 0;
  for (const { index } of text.matchAll(NOT_PERIODIC)) {
    if (index < end) continue;
    end = text.indexOf('\n', index);
    if (end < 0) break;
    lines.push(text.slice(text.lastIndexOf('\n', index) + 1, end));
  }
  return lines;
}
