/** A failover as one bar per phase, with the keys that governed it. */
import { durationText } from '../base/duration.js';
import type { Phase, Failover, PhaseWait } from '../account/failover.js';
import type { TextPage } from './text-page.js';
import { handoverText, PHASE_WORDS, phasesOf } from './words.js';

const LABEL_COLUMNS = 20;
const MEANING_COLUMNS = Math.max(...Object.values(PHASE_WORDS).map(({ what }) => what.length));

/** `key = 1 s (default)` for each timer of a phase. */
export function waitTexts({ waits = [] }: Failover, phase: Phase): readonly string[] {
  const text = ({ key, valueMs, count, source }: PhaseWait): string =>
    `${key} = ${durationText(valueMs)} (${source}${count > 1 ? `, ${count} times` : ''})`;
  return waits.filter((wait) => wait.phase === phase).map(text);
}

/** `scaleMs` is the length of a full bar; by default, the failover's own. */
export function addPhaseBars(page: TextPage, failover: Failover, heading = 'Failover', scaleMs?: number): void {
  page.gap();
  page.paragraph(
    '',
    [`${heading} ${handoverText(failover)}`, 'strong'],
    ` took ${durationText(failover.times.totalMs)}`,
  );
  const rows = phasesOf(failover).map(({ phase, lengthMs }) => ({
    ...PHASE_WORDS[phase],
    lengthMs,
    waits: waitTexts(failover, phase),
  }));
  addPhaseRows(page, rows, scaleMs ?? failover.times.totalMs);
}

export interface PhaseRow {
  readonly name: string;
  readonly what: string;
  readonly lengthMs: number;
  readonly waits: readonly string[];
}

/** The bars without a heading. */
export function addPhaseRows(page: TextPage, rows: readonly PhaseRow[], scaleMs: number): void {
  const { width } = page.style;
  const cells = Math.max(8, Math.min(30, width - LABEL_COLUMNS - MEANING_COLUMNS - 2));
  for (const { name, what, lengthMs, waits } of rows) {
    const bar = page.bar(lengthMs / Math.max(1, scaleMs), cells).padEnd(cells);
    const meaning = LABEL_COLUMNS + cells + 2 + MEANING_COLUMNS <= width ? `  ${what}` : '';
    page.line(`  ${name.padEnd(8)}${durationText(lengthMs).padStart(8)}  `, [bar, 'accent'], meaning);
    for (const text of waits)
      page.paragraph(' '.repeat(LABEL_COLUMNS + text.length <= width ? LABEL_COLUMNS : 4), [text, 'strong']);
  }
}
