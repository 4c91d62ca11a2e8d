/** The phases of a failover, in one or two lines or as a chart. */
import { durationText } from '../../base/duration.js';
import { PHASES, type FailoverTimes } from '../../account/failover.js';
import { PHASE_WORDS } from '../../report/words.js';
import type { Failover } from '../history/failovers.js';
import { cell, lineWidth, span, type Line, type Span, type Style } from '../text.js';

export interface Stage {
  readonly name: string;
  readonly what: string;
  /** Undefined for a phase that has not begun. */
  readonly lengthMs: number | undefined;
  readonly style: Style;
}

/** Emphasizes the current phase of a running failover, and the longest phase of a finished one. */
export function stagesOf({ activated, events }: Failover, times: FailoverTimes, isExpiring: boolean): readonly Stage[] {
  const isRunning = activated === undefined;
  // The stopwatch takes a failed health check for the end of detection until the ZKFC has left the election.
  const hasLeft = events.some(({ type }) => type === 'ElectionLeft' || type === 'LockCreated');
  const isDetecting = isRunning && !hasLeft && !isExpiring;
  const phases = isDetecting ? { ...times.phases, detect: undefined, serve: times.totalMs } : times.phases;
  const lastDone = PHASES.findLastIndex((phase) => phase !== 'serve' && phases[phase] !== undefined);
  const current = !isRunning ? -1 : isExpiring ? PHASES.indexOf('expire') : lastDone + 1;
  const longestMs = Math.max(...PHASES.map((phase) => phases[phase] ?? 0));
  return PHASES.flatMap((phase, index): Stage[] => {
    const { name, what } = PHASE_WORDS[phase];
    // While the failover runs, the stopwatch counts the unfinished phase as the last one.
    if (index === current) return [{ name: `▶ ${name}`, what, lengthMs: phases.serve, style: 'strong' }];
    if (isRunning && index > current) return [{ name, what, lengthMs: undefined, style: 'dim' }];
    const lengthMs = phases[phase];
    if (lengthMs === undefined) return [];
    return [{ name, what, lengthMs, style: !isRunning && lengthMs === longestMs ? 'strong' : 'plain' }];
  });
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
