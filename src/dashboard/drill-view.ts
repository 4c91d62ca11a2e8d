/** A drill as the dashboard shows it, while it runs and a moment longer: its steps, and how it ended. Pure. */
import type { RunFile, RunSummary } from '../recorder/run-file.js';
import { fit, span, type Line, type Style } from './text.js';

export type StepPhase = 'to come' | 'begun' | 'done' | 'failed';

export interface DrillView {
  readonly title: string;
  readonly steps: readonly { readonly text: string; readonly phase: StepPhase }[];
  /** Undefined while it runs. `gone`: it was interrupted, or its process ended before it did. */
  readonly verdict: RunSummary['verdict'] | 'gone' | undefined;
  /** On the wall clock. Only a live lab goes on after its drill. */
  readonly endedMs?: number | undefined;
}

export function drillViewOf({ meta, progress, result }: RunFile, isRunning: boolean): DrillView {
  return {
    title: meta.title,
    steps: stepsOf(meta.plan ?? [], progress.steps),
    verdict: result?.interrupted ? 'gone' : (result?.verdict ?? (isRunning ? undefined : 'gone')),
  };
}

/** Those that have begun as they were told, behind them what is to come. */
export function stepsOf(
  plan: readonly string[],
  told: readonly { readonly index: number; readonly phase: StepPhase; readonly text: string }[],
): DrillView['steps'] {
  const count = Math.max(plan.length, ...told.map(({ index }) => index + 1), 0);
  return Array.from({ length: count }, (_, index) => {
    const step = told.find((each) => each.index === index);
    return { text: step?.text ?? plan[index] ?? '', phase: step?.phase ?? 'to come' };
  });
}

// Plain ASCII: blessed sends other signs in a terminal's alternate set, which not all show.
const LOOK: Readonly<Record<StepPhase, { readonly sign: string; readonly style: Style }>> = {
  'to come': { sign: '.', style: 'dim' },
  begun: { sign: '>', style: 'wait' },
  done: { sign: '+', style: 'good' },
  failed: { sign: '!', style: 'bad' },
};

const VERDICT: Readonly<Record<NonNullable<DrillView['verdict']>, { readonly text: string; readonly style: Style }>> = {
  passed: { text: 'PASSED', style: 'good' },
  failed: { text: 'FAILED', style: 'bad' },
  broken: { text: 'could not be run', style: 'bad' },
  inconclusive: { text: 'INCONCLUSIVE', style: 'wait' },
  gone: { text: 'interrupted', style: 'bad' },
};

/** A heading, then so many steps as there is room for, around the one that goes on. */
export function drillLines({ title, steps, verdict }: DrillView, width: number, rows: number): readonly Line[] {
  if (rows < 1) return [];
  const done = steps.filter(({ phase }) => phase === 'done' || phase === 'failed').length;
  const current = steps.findLastIndex(({ phase }) => phase === 'begun' || phase === 'failed');
  const told =
    verdict !== undefined
      ? span(VERDICT[verdict].text, VERDICT[verdict].style)
      : span(steps.length === 0 ? 'starting' : `step ${Math.min(done + 1, steps.length)} of ${steps.length}`, 'wait');
  const heading = [span('drill ', 'key'), told, span('  '), span(title, 'strong')];
  // With one line there is no room for steps of their own.
  if (rows === 1 && verdict === undefined && current >= 0) heading.push(span(`: ${steps[current]!.text}`));
  const room = rows - 1;
  const first = Math.min(Math.max(0, current - Math.floor(room / 2)), Math.max(0, steps.length - room));
  return [
    fit(heading, width),
    ...steps.slice(first, first + room).map(({ text, phase }) => {
      const { sign, style } = LOOK[phase];
      return fit([span(` ${sign} `, style), span(text, phase === 'to come' ? 'dim' : 'plain')], width);
    }),
  ];
}
