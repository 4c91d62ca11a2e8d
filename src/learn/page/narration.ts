/** Words a failover or a problem: its cause, a sentence for each phase, what it waits for, and its result. */
import { namesOf, phaseSentence, type Names } from '../../account/sentences.js';
import { timeLeftOf } from '../../account/time-left.js';
import { durationText } from '../../base/duration.js';
import { isolationOf } from '../../base/fault-parties.js';
import { sidesOf } from '../../base/fault-text.js';
import type {
  PictureCause,
  PictureFailover,
  PictureHoldup,
  PictureProblem,
  PictureStep,
  PictureTakeover,
  PictureWait,
} from '../../dashboard/sim/picture-failover.js';
import type { PictureReplaced } from '../../dashboard/sim/picture-replaced.js';
import type { Picture } from '../../dashboard/sim/picture.js';
import type { NarrationWords } from './narration-words.js';

export interface CountdownText {
  readonly text: string;
  /** The timer's configuration key, or nothing. */
  readonly key: string;
  /** The share of the timeout that has passed. */
  readonly part: number;
}

export interface NarratedStep extends Pick<PictureStep, 'step' | 'state' | 'keys'> {
  readonly name: string;
  readonly length: string;
  /** Empty for a phase that has not begun. */
  readonly sentence: string;
}

export interface Narration {
  readonly tone: 'good' | 'wait' | 'bad' | '';
  readonly title: string;
  readonly length: string;
  readonly cause: string | undefined;
  /** The other faults that the failover waits for, or that made the outage longer. */
  readonly holdups: readonly string[];
  readonly steps: readonly NarratedStep[];
  readonly wait: { readonly sentence: string; readonly countdown: CountdownText | undefined } | undefined;
  readonly result: string | undefined;
  readonly warnings: readonly string[];
}

const TONES: Readonly<Record<PictureTakeover['state'], Narration['tone']>> = {
  proceeding: 'wait',
  attempting: 'wait',
  possible: 'wait',
  stuck: 'bad',
  impossible: 'bad',
  leaderless: 'bad',
  none: 'bad',
  withdrawn: 'good',
  finished: 'good',
};

export function countdownOf(wait: PictureWait, words: NarrationWords): CountdownText | undefined {
  const { timer } = wait;
  if (timer === undefined) return undefined;
  const { elapsedMs, timeoutMs, key = '' } = timer;
  if (timeoutMs === 0) return { text: words.elapsed(durationText(elapsedMs, 0)), key, part: 1 };
  const left = timeLeftOf(wait, elapsedMs, timeoutMs);
  const text = typeof left === 'string' ? words[left] : words.left[left.bound](durationText(left.leftMs, 0));
  return { text, key, part: Math.min(elapsedMs / timeoutMs, 1) };
}

const waitSentence = (wait: PictureWait, words: NarrationWords): string =>
  words.sentences([words.waits[wait.kind](wait), ...(wait.attempt ? [words.attempt(...wait.attempt)] : [])]);

function causeText(cause: PictureCause, words: NarrationWords): string {
  if (cause.kind !== 'fault') return words.causes[cause.kind]('subject' in cause ? cause.subject : '');
  const { fault } = cause;
  const named = (parties: readonly string[]): string => (parties.includes('*') ? words.all : words.list(parties));
  const isolation = isolationOf(fault);
  if (isolation?.isOneWay === false) return words.faults.isolation(named(isolation.parties), '');
  return words.faults[fault.type](...sidesOf(fault, named));
}

const causeTexts = (causes: readonly PictureCause[], words: NarrationWords): readonly string[] =>
  causes.map((cause) => causeText(cause, words));

function holdupTexts({ obstructions, holdups }: PictureTakeover, words: NarrationWords): readonly string[] {
  const costOf = ({ phase, ms }: PictureHoldup): string => {
    const time = durationText(ms, 0);
    return phase === undefined ? words.stoppedWrites(time) : words.heldUp(words.steps[phase].name, time);
  };
  return [
    ...(obstructions.length === 0 ? [] : [words.sentences([...causeTexts(obstructions, words), words.holdsUp])]),
    ...holdups.map((each) => words.sentences([...causeTexts(each.causes, words), costOf(each)])),
  ];
}

const replacedText = (old: PictureReplaced, { replaced }: NarrationWords): string =>
  old.fate === 'rejected' ? replaced.rejected(old.id, old.epoch, old.promised) : replaced[old.fate](old.id);

function titleOf({ state, from, to, causes }: PictureTakeover, words: NarrationWords): string {
  if (to !== undefined && to === from && (state === 'proceeding' || state === 'attempting' || state === 'finished'))
    return words.returns[state](to);
  const isGraceful = causes.some(({ kind }) => kind === 'request');
  return words.titles[state](`${from ?? '?'} → ${to ?? '?'}`, isGraceful);
}

function problemResult({ ensemble, active }: PictureProblem, words: NarrationWords): string | undefined {
  const sentences = [
    ...(ensemble === undefined
      ? []
      : [words.ensemble[ensemble.leader ? 'elected' : 'electing'](ensemble.leader ?? '')]),
    ...(active === undefined ? [] : [words.unaffected(active)]),
  ];
  return sentences.length === 0 ? undefined : words.sentences(sentences);
}

/**
 * Whether time alone can restore service. A timer that runs while no failover can succeed does not count, because
 * nothing follows from it.
 */
export function isWorthWaiting({ takeover, obstacle, problem, wait }: PictureFailover): boolean {
  if (takeover !== undefined && TONES[takeover.state] !== 'good') return TONES[takeover.state] === 'wait';
  return problem?.effect !== 'writes' || obstacle === undefined || wait?.kind === 'safe-mode';
}

function resultOf(
  { state, setback, waitedMs }: PictureTakeover,
  names: Names,
  words: NarrationWords,
): string | undefined {
  if (state === 'proceeding') return undefined;
  if (state === 'stuck' && setback !== undefined) return words.setbacks[setback.step](setback.target, setback.count);
  const result = words.results[state](names);
  return waitedMs === undefined ? result : words.sentences([result, words.waited(durationText(waitedMs))]);
}

export function narrationOf({ failover }: Pick<Picture, 'failover'>, words: NarrationWords): Narration {
  const { takeover, problem, wait, obstacle, frozenActive, replaced } = failover;
  const isOver = takeover === undefined || TONES[takeover.state] === 'good';
  // While a failover proceeds, its successor no longer counts as a standby.
  const isRelevant = obstacle !== undefined && (isOver || takeover.state !== 'proceeding');
  const present = {
    wait: wait && { sentence: waitSentence(wait, words), countdown: countdownOf(wait, words) },
    holdups: takeover === undefined ? [] : holdupTexts(takeover, words),
    warnings: [
      ...replaced.map((each) => replacedText(each, words)),
      ...(frozenActive === undefined ? [] : [words.frozen(frozenActive)]),
      ...(isRelevant ? [words.obstacles[obstacle] ?? words.otherObstacle] : []),
    ],
  };
  if (problem !== undefined)
    return {
      ...present,
      tone: problem.effect === 'writes' ? 'bad' : 'wait',
      title: words.problems[problem.effect],
      length: '',
      cause: words.sentences(causeTexts(problem.causes, words)) || words.causes.unknown(''),
      steps: [],
      result: problemResult(problem, words),
      warnings: [...present.warnings, ...problem.risks.flatMap((id) => words.risks[id] ?? [])],
    };
  if (takeover === undefined)
    return { ...present, tone: '', title: words.overview, length: '', cause: undefined, steps: [], result: undefined };
  const { state, lengthMs, operatorWait } = takeover;
  return {
    ...present,
    tone: TONES[state],
    title: titleOf(takeover, words),
    length: state === 'withdrawn' ? '' : durationText(lengthMs, isOver ? undefined : 1),
    cause: words.sentences(causeTexts(takeover.causes, words)),
    steps: takeover.steps.map((each) => ({
      step: each.step,
      state: each.state,
      keys: each.keys,
      name: words.steps[each.step].name,
      length: each.state === 'ahead' ? '' : durationText(each.lengthMs, each.state === 'current' ? 1 : undefined),
      sentence:
        each.state === 'ahead'
          ? ''
          : phaseSentence(each.step, each.state, { ...takeover, to: takeover.to ?? takeover.absentTo }, words),
    })),
    result: resultOf(takeover, namesOf(takeover, words), words),
    warnings: [
      ...(operatorWait ? [words.operatorWaits[operatorWait.kind](durationText(operatorWait.ms))] : []),
      ...present.warnings,
    ],
  };
}
