/** A failover as one bar per phase, with the keys that governed it. */
import { durationText } from '../base/duration.js';
import { PHASES, type Phase, type Failover, type PhaseWait } from '../account/failover.js';
import { isInTicks } from '../base/timer-keys.js';
import { stoppedZkfcText } from './outcome.js';
import type { TextPage } from './text-page.js';
import { handoverText, PHASE_WORDS, phaseWords } from './words.js';

const LABEL_COLUMNS = 20;
const MEANING_COLUMNS = Math.max(...Object.values(PHASE_WORDS).map(({ what }) => what.length));

/** A delay or an unexplained time is listed from this length, and from this share of its phase. */
const NOTABLE_MS = 500;
const NOTABLE_SHARE = 0.05;

export const isNotable = (ms: number, phaseMs: number): boolean => ms >= Math.max(NOTABLE_MS, phaseMs * NOTABLE_SHARE);

/** `key = 1 s (default)` for each timer of a phase, then its other delays and the time that nothing explains. */
export function waitTexts(
  { times, waits = [], delays = [], unexplainedMs }: Failover,
  phase: Phase,
): readonly string[] {
  const rest = [...delays, { phase, text: 'unexplained', ms: unexplainedMs?.[phase] ?? 0 }];
  return [
    ...waits.filter((wait) => wait.phase === phase).map(waitText),
    ...rest
      .filter((each) => each.phase === phase && isNotable(each.ms, times.phases[phase] ?? 0))
      .map(({ text, ms }) => `${text}: ${durationText(ms)}`),
  ];
}

function waitText({ key, valueMs, count, source, waitedMs = Infinity }: PhaseWait): string {
  const notes = [source, ...(count > 1 ? [`${count} times`] : [])];
  // A session's timeout always starts at the last heartbeat, up to a third of it before the fault.
  if (waitedMs < valueMs * count * 0.6) notes.push('started earlier');
  return `${key}${isInTicks(key) ? ' × tickTime' : ''} = ${durationText(valueMs)} (${notes.join(', ')})`;
}

/** `scaleMs` is the length of a full bar; by default, the failover's own. */
export function addPhaseBars(page: TextPage, failover: Failover, heading = 'Failover', scaleMs?: number): void {
  page.gap();
  page.paragraph(
    '',
    [`${heading} ${handoverText(failover)}`, 'strong'],
    ` took ${durationText(failover.times.totalMs)}`,
  );
  const { times, unknownPhases = [] } = failover;
  const phases = PHASES.filter((phase) => times.phases[phase] !== undefined || unknownPhases.includes(phase));
  const rows = phases.map((phase) => ({
    ...phaseWords(failover, phase),
    lengthMs: times.phases[phase],
    waits: waitTexts(failover, phase),
  }));
  addPhaseRows(page, rows, scaleMs ?? failover.times.totalMs);
  const advice = stoppedZkfcText(failover);
  if (advice !== undefined) page.paragraph('', [advice, 'warn']);
}

export interface PhaseRow {
  readonly name: string;
  readonly what: string;
  readonly lengthMs: number;
  readonly waits: readonly string[];
}

/** The length is undefined if it is unknown. */
type ShownRow = Omit<PhaseRow, 'lengthMs'> & { readonly lengthMs: number | undefined };

/** The bars without a heading. */
export function addPhaseRows(page: TextPage, rows: readonly ShownRow[], scaleMs: number): void {
  const { width } = page.style;
  const cells = Math.max(8, Math.min(30, width - LABEL_COLUMNS - MEANING_COLUMNS - 2));
  for (const { name, what, lengthMs, waits } of rows) {
    const bar = (lengthMs === undefined ? '' : page.bar(lengthMs / Math.max(1, scaleMs), cells)).padEnd(cells);
    const length = lengthMs === undefined ? 'unknown' : durationText(lengthMs);
    const meaning = LABEL_COLUMNS + cells + 2 + MEANING_COLUMNS <= width ? `  ${what}` : '';
    page.line(`  ${name.padEnd(8)}${length.padStart(8)}  `, [bar, 'accent'], meaning);
    for (const text of waits)
      page.paragraph(' '.repeat(LABEL_COLUMNS + text.length <= width ? LABEL_COLUMNS : 4), [text, 'strong']);
  }
}
