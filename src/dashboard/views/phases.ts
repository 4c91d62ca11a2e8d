/** The phases of a failover, in one or two lines or as a chart. */
import { PHASES, type FailoverTimes } from '../../account/failover.js';
import type { Progress } from '../../account/progress.js';
import type { Course } from '../../account/steps.js';
import { timesOf } from '../../account/takeover.js';
import { durationText } from '../../base/duration.js';
import { phaseWords } from '../../report/words.js';
import { cell, lineWidth, span, type Line, type Span, type Style } from '../text.js';

export interface Stage {
  readonly name: string;
  readonly what: string;
  /** Undefined for a phase that has not begun. */
  readonly lengthMs: number | undefined;
  readonly style: Style;
}

/** The phases that occurred, with the longest one emphasized. */
export function finishedStages({ phases }: FailoverTimes, course: Course): readonly Stage[] {
  const longestMs = Math.max(...PHASES.map((phase) => phases[phase] ?? 0));
  return PHASES.filter((phase) => phases[phase] !== undefined).map((phase) => ({
    ...phaseWords(course, phase),
    lengthMs: phases[phase],
    style: phases[phase] === longestMs ? 'strong' : 'plain',
  }));
}

/** The phases that have ended, the current one, and those to come. */
export function runningStages({ takeover, phase, phaseBeganMs }: Progress, nowMs: number): readonly Stage[] {
  const { name, what } = phaseWords(takeover, phase, false);
  return [
    ...finishedStages(timesOf(takeover), takeover).map((stage): Stage => ({ ...stage, style: 'plain' })),
    { name: `▶ ${name}`, what, lengthMs: Math.max(0, nowMs - phaseBeganMs), style: 'strong' },
    ...PHASES.slice(PHASES.indexOf(phase) + 1).map(
      (later): Stage => ({ ...phaseWords(takeover, later, false), lengthMs: undefined, style: 'dim' }),
    ),
  ];
}

const lengthOf = ({ lengthMs }: Stage): string => (lengthMs === undefined ? '' : durationText(lengthMs));

const joined = (spans: readonly Span[], between: string): Line =>
  spans.flatMap((part, index) => (index === 0 ? [part] : [span(between, 'dim'), part]));

/** One line if it fits, and otherwise the lengths below the names. */
export function phaseLines(stages: readonly Stage[], width: number): readonly Line[] {
  if (stages.length === 0) return [];
  const line = joined(
    stages.map((stage) => span(`${stage.name} ${lengthOf(stage)}`.trim(), stage.style)),
    ' › ',
  );
  if (lineWidth(line) <= width) return [line];
  const row = (textOf: (stage: Stage) => string): readonly Span[] =>
    stages.map((stage) => cell(textOf(stage), Math.max(stage.name.length, lengthOf(stage).length), stage.style));
  const between = width >= 70 ? ' › ' : ' ';
  return [
    joined(
      row(({ name }) => name),
      between,
    ),
    joined(row(lengthOf), ' '.repeat(between.length)),
  ];
}

/** Always one line: the shortest phases lose their lengths until it fits. */
export function phaseSummary(stages: readonly Stage[], width: number): Line {
  const timed = stages.toSorted(
    (a, b) => Number(b.style === 'strong') - Number(a.style === 'strong') || (b.lengthMs ?? 0) - (a.lengthMs ?? 0),
  );
  const lineOf = (): Line =>
    joined(
      stages.map((stage) => span(`${stage.name} ${timed.includes(stage) ? lengthOf(stage) : ''}`.trim(), stage.style)),
      width >= 72 ? ' › ' : '›',
    );
  while (timed.length > 1 && lineWidth(lineOf()) > width) timed.pop();
  return lineOf();
}

/** A line per phase, whose bar starts where the one before it ends. */
export function phaseChart(stages: readonly Stage[], width: number): readonly Line[] {
  const totalMs = Math.max(
    1,
    stages.reduce((sum, { lengthMs = 0 }) => sum + lengthMs, 0),
  );
  let beganMs = 0;
  return stages.map((stage) => {
    const { name, what, lengthMs, style } = stage;
    const label = [
      cell(name, 10, style, 'right'),
      cell(lengthOf(stage), 12, style, 'right'),
      cell(`  ${what}`, 32, 'dim'),
    ];
    if (lengthMs === undefined) return label;
    const columnOf = (ms: number): number => Math.round((ms / totalMs) * Math.max(width - lineWidth(label) - 1, 0));
    const first = columnOf(beganMs);
    beganMs += lengthMs;
    return [...label, span(' '.repeat(first) + '━'.repeat(Math.max(columnOf(beganMs) - first, 1)), 'mark')];
  });
}
