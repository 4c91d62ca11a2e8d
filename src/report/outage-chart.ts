/** A chart of outages by phase, as HTML and as text. Its labels are ordinary text, so they stay legible on a phone. */
import { PHASES, type Phase } from '../account/failover.js';
import { xmlText } from '../base/xml-text.js';
import { PHASE_WORDS } from './words.js';

/** `other` is time outside a failover, and `endless` fills the bar of an outage that has no end. */
type Part = Phase | 'other' | 'endless';

export interface Bar {
  readonly label: string;
  readonly length: string;
  /** Undefined if the outage has no end. */
  readonly parts: readonly { readonly phase: Exclude<Part, 'endless'>; readonly ms: number }[] | undefined;
  readonly budgetMs?: number | undefined;
  readonly isBad?: boolean;
}

const PARTS: readonly Part[] = ['other', ...PHASES, 'endless'];

const MEANINGS: Readonly<Record<Part, { readonly letter: string; readonly text: string }>> = {
  other: { letter: '.', text: 'not in a known phase of a failover' },
  detect: { letter: 'D', text: 'noticing that the server does not answer' },
  expire: { letter: 'X', text: 'waiting for its lock to expire' },
  elect: { letter: 'E', text: 'choosing the next server' },
  fence: { letter: 'F', text: 'making sure that the old server has stopped' },
  recover: { letter: 'R', text: 'securing the last changes' },
  catchUp: { letter: 'C', text: 'reading the last changes' },
  serve: { letter: 'S', text: 'starting to serve' },
  endless: { letter: '>', text: 'no end' },
};

const legendText = (part: Part): string =>
  part === 'other' || part === 'endless' ? MEANINGS[part].text : `${PHASE_WORDS[part].name}: ${MEANINGS[part].text}`;

interface Segment {
  readonly part: Part;
  /** Shares of the full width. */
  readonly from: number;
  readonly to: number;
}

interface Layout {
  readonly rows: readonly (Bar & { readonly segments: readonly Segment[]; readonly budget: number | undefined })[];
  readonly legend: readonly Part[];
}

/** A part that is narrower than `least` of the width is not in the legend. */
function layOut(bars: readonly Bar[], least: number): Layout {
  const lengths = bars.flatMap(({ parts = [], budgetMs = 0 }) => [
    budgetMs,
    parts.reduce((sum, { ms }) => sum + ms, 0),
  ]);
  const scaleMs = 1.05 * Math.max(1, ...lengths);
  const rows = bars.map((bar) => {
    let to = 0;
    const segments = bar.parts?.map(({ phase, ms }): Segment => {
      const from = to;
      to += ms / scaleMs;
      return { part: phase, from, to };
    });
    const budget = bar.budgetMs === undefined ? undefined : bar.budgetMs / scaleMs;
    return { ...bar, budget, segments: segments ?? [{ part: 'endless', from: 0, to: 1 } as const] };
  });
  const visible = rows.flatMap(({ segments }) => segments).filter(({ from, to }) => to - from >= least);
  return { rows, legend: PARTS.filter((part) => visible.some((segment) => segment.part === part)) };
}

const percent = (share: number): string => `${(100 * share).toFixed(2)}%`;

/** The keys are pictures, because a browser prints no backgrounds. */
const key = (shape: string, text: string): string => `<li><svg aria-hidden="true">${shape}</svg>${xmlText(text)}</li>`;

export function chartHtml(bars: readonly Bar[]): string {
  const { rows, legend } = layOut(bars, 0.002);
  const mark = (share: number): string =>
    `<line class="budget" x1="${percent(share)}" x2="${percent(share)}" y2="100%"/>`;
  const rect = ({ part, from, to }: Segment): string =>
    `<rect class="p-${part}" x="${percent(from)}" width="${percent(to - from)}" y="15%" height="70%">` +
    `<title>${legendText(part)}</title></rect>`;
  return [
    '<figure class="bars">',
    ...rows.map(
      ({ label, length, isBad, segments, budget }) =>
        `<div><span>${xmlText(label)}</span><b${isBad === true ? ' class="t-bad"' : ''}>${xmlText(length)}</b>` +
        `<svg aria-hidden="true">${segments.map(rect).join('')}${budget === undefined ? '' : mark(budget)}</svg></div>`,
    ),
    '<ul>',
    ...legend.map((part) => key(rect({ part, from: 0, to: 1 }), legendText(part))),
    ...(rows.some(({ budget }) => budget !== undefined) ? [key(mark(0.5), 'budget')] : []),
    '</ul>',
    '</figure>',
  ].join('\n');
}

const COLUMNS = 30;

/** One letter for each phase. The labels must be single lines. */
export function chartText(bars: readonly Bar[]): string {
  const { rows } = layOut(bars, 0);
  const width = Math.max(...rows.map(({ label }) => label.length));
  const lines = rows.map(({ label, length, segments, budget }) => {
    const cells = Array.from({ length: COLUMNS }, (_, column) => {
      const middle = (column + 0.5) / COLUMNS;
      if (budget !== undefined && column === Math.floor(budget * COLUMNS)) return '|';
      const part = segments.find(({ from, to }) => from <= middle && middle < to)?.part;
      return part === undefined ? ' ' : MEANINGS[part].letter;
    });
    return { cells, text: `${label.padEnd(width)}  ${cells.join('')}  ${length}` };
  });
  const used = new Set(lines.flatMap(({ cells }) => cells));
  return [
    ...lines.map(({ text }) => text),
    '',
    ...PARTS.flatMap((part) =>
      used.has(MEANINGS[part].letter) ? `${MEANINGS[part].letter}  ${legendText(part)}` : [],
    ),
    ...(used.has('|') ? ['|  budget'] : []),
  ].join('\n');
}
