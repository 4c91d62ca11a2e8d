/** The phases of a failover, in one or two lines or as a chart. */
import { PHASES, type FailoverTimes } from '../../account/failover.js';
import type { Progress } from '../../account/progress.js';
import { PHASE_SENTENCES, phaseFactsOf, phaseSentence } from '../../account/sentences.js';
import { asideMsOf, endedStagesOf, failedStages, type EndedStage } from '../../account/stages.js';
import type { Account } from '../../account/state.js';
import { stepOf } from '../../account/steps.js';
import type { Promoted, Takeover } from '../../account/takeover.js';
import { durationText } from '../../base/duration.js';
import { PHASE_WORDS, phaseWords } from '../../report/words.js';
import { isPolled, type Scene } from '../scene.js';
import { cell, fit as fitTo, lineWidth, span, wrap, type Line, type Span, type Style } from '../text.js';
import { textItem, type PanelItem } from './panel-items.js';

export interface Stage {
  readonly name: string;
  readonly what: string;
  /** Both are undefined for a phase that has not begun. */
  readonly sentence?: string;
  readonly lengthMs: number | undefined;
  readonly style: Style;
}

function described(account: Account, takeover: Takeover, stages: readonly EndedStage[]): readonly Stage[] {
  const facts = phaseFactsOf(account, takeover);
  return stages.map(({ step, ms }) => ({
    ...PHASE_WORDS[step],
    ...(step === 'detect' && facts.hasAborted && { what: 'old active times out' }),
    sentence: phaseSentence(step, 'ended', facts),
    lengthMs: ms,
    style: 'plain',
  }));
}

/** The phases that occurred, with the longest one emphasized. */
export function finishedStages(account: Account, takeover: Promoted, times?: FailoverTimes): readonly Stage[] {
  const stages = described(account, takeover, endedStagesOf(takeover, takeover.repairWaits, times));
  const longestMs = Math.max(...stages.map(({ lengthMs = 0 }) => lengthMs));
  return stages.map((stage) => (stage.lengthMs === longestMs ? { ...stage, style: 'strong' } : stage));
}

/** The phases that have ended, the current one, and those to come. */
export function runningStages(account: Account, progress: Progress, nowMs: number): readonly Stage[] {
  const { takeover, phase, phaseBeganMs: fromMs } = progress;
  const { repairWaits } = account;
  const { name, what } = phaseWords(takeover, phase, false);
  const ended = [...endedStagesOf(takeover, repairWaits), ...failedStages(takeover, phase, repairWaits)];
  return [
    ...described(account, takeover, ended),
    {
      name: `▶ ${name}`,
      what,
      sentence: phaseSentence(stepOf(takeover, phase, false), 'current', phaseFactsOf(account, takeover)),
      lengthMs: Math.max(0, nowMs - fromMs - asideMsOf(takeover, phase, repairWaits, { fromMs, toMs: Infinity })),
      style: 'strong',
    },
    ...PHASES.slice(PHASES.indexOf(phase) + 1).map(
      (later): Stage => ({ ...phaseWords(takeover, later, false), lengthMs: undefined, style: 'dim' }),
    ),
  ];
}

/** Polls are too coarse for phases. */
export function phaseItems(scene: Scene, stages: readonly Stage[], width: number): readonly PanelItem[] {
  if (isPolled(scene) || stages.length === 0) return [];
  const forms = [phaseLines(stages, width), [phaseSummary(stages, width)]];
  return [{ topic: 'phases', forms, charts: phaseCharts(stages, width) }];
}

export const operatorText = ({ isAutomatic }: Account, waitedMs: number): string =>
  PHASE_SENTENCES.operatorWaits[isAutomatic ? 'repair' : 'transition'](durationText(waitedMs));

export const operatorItems = (account: Account, waitedMs: number, width: number): readonly PanelItem[] =>
  waitedMs < 1 ? [] : [textItem('operator', [span(operatorText(account, waitedMs))], width)];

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

const [NAME_WIDTH, LENGTH_WIDTH, WHAT_WIDTH] = [10, 12, 30];
/** The same for all usual sentences, so that the bars do not move as the phases pass. */
const SENTENCE_WIDTH = 82;
const LEAST_BAR_WIDTH = 12;

/** A row for each phase: with its sentence, or else with a few words. The rest of the width goes to the bars. */
export function phaseCharts(stages: readonly Stage[], width: number): readonly (readonly Line[])[] {
  const room = width - NAME_WIDTH - LENGTH_WIDTH - 2;
  if (room < WHAT_WIDTH + LEAST_BAR_WIDTH) return [];
  const sentenceOf = ({ sentence, what }: Stage): Span => (sentence === undefined ? span(what, 'dim') : span(sentence));
  const wanted = Math.max(SENTENCE_WIDTH, ...stages.map((stage) => lineWidth([sentenceOf(stage)])));
  return [
    phaseChart(stages, sentenceOf, Math.min(wanted, room), room),
    phaseChart(stages, ({ what }) => span(what, 'dim'), WHAT_WIDTH, room),
  ];
}

/** Each bar starts where the one before it ends. The texts and the bars share `room` columns. */
function phaseChart(
  stages: readonly Stage[],
  textOf: (stage: Stage) => Span,
  textWidth: number,
  room: number,
): readonly Line[] {
  const totalMs = Math.max(
    1,
    stages.reduce((sum, { lengthMs = 0 }) => sum + lengthMs, 0),
  );
  const barWidth = Math.max(room - textWidth - 2, 0);
  const columnOf = (ms: number): number => Math.round((ms / totalMs) * barWidth);
  let beganMs = 0;
  return stages.flatMap((stage) => {
    const { name, lengthMs, style } = stage;
    const label = [
      cell(name, NAME_WIDTH, style, 'right'),
      cell(lengthOf(stage), LENGTH_WIDTH, style, 'right'),
      span('  '),
    ];
    const [text = [], ...rest] = wrap([textOf(stage)], textWidth);
    const first = columnOf(beganMs);
    beganMs += lengthMs ?? 0;
    const bar = span(' '.repeat(first + 1) + '━'.repeat(Math.max(columnOf(beganMs) - first, 1)), 'mark');
    return [
      lengthMs === undefined || barWidth < LEAST_BAR_WIDTH
        ? [...label, ...text]
        : [...label, ...fitTo(text, textWidth), bar],
      ...rest.map((line) => [span(' '.repeat(lineWidth(label))), ...line]),
    ];
  });
}
