/** How reports say lengths, moments and names. */
import { durationText } from '../base/duration.js';
import { PHASES, type Phase } from '../account/failover.js';
import { stepOf, type Course, type Step } from '../account/steps.js';

/** A moment of a run: seconds since it began, `12.345`. */
export function momentText(ms: number): string {
  return (ms / 1000).toFixed(3);
}

/** `12.345 s to 12.845 s (500 ms)` */
export function rangeText(fromMs: number, toMs: number): string {
  return `${momentText(fromMs)} s to ${momentText(toMs)} s (${durationText(toMs - fromMs)})`;
}

/** `2026-11-25 16:59:02 UTC` */
export function dateText(wallMs: number): string {
  return `${new Date(wallMs).toISOString().slice(0, 19).replace('T', ' ')} UTC`;
}

export interface PhaseWords {
  readonly name: string;
  readonly what: string;
}

export const PHASE_WORDS: Readonly<Record<Step, PhaseWords>> = {
  detect: { name: 'detect', what: 'ZKFC detects the failure' },
  expire: { name: 'expire', what: 'ZooKeeper session ends' },
  elect: { name: 'elect', what: 'another ZKFC takes the lock' },
  fence: { name: 'fence', what: 'old active is fenced' },
  recover: { name: 'recover', what: 'edit log is recovered' },
  catchUp: { name: 'catch up', what: 'new active applies edits' },
  serve: { name: 'serve', what: 'first write is acknowledged' },
  demote: { name: 'demote', what: 'old active becomes standby' },
  release: { name: 'release', what: 'its ZKFC releases the lock' },
  leave: { name: 'leave', what: 'ZKFC leaves the election' },
  announce: { name: 'announce', what: 'ZKFC writes its breadcrumb' },
  retry: { name: 'failed', what: 'a promotion fails' },
};

export const phaseWords = (course: Course, phase: Phase, hasEnded?: boolean): PhaseWords =>
  PHASE_WORDS[stepOf(course, phase, hasEnded)];

export interface PhaseLength {
  readonly phase: Phase;
  readonly beganMs: number;
  readonly lengthMs: number;
}

/** The phases that left a trace, one after the other, from when the failover began. */
export function phasesOf(failover: {
  readonly beganMs: number;
  readonly times: { readonly totalMs?: number; readonly phases: Readonly<Record<Phase, number | undefined>> };
  readonly unknownPhases?: readonly Phase[];
}): readonly PhaseLength[] {
  const { totalMs = 0, phases } = failover.times;
  const unknownMs = PHASES.reduce((rest, phase) => rest - (phases[phase] ?? 0), totalMs);
  const out: PhaseLength[] = [];
  let atMs = failover.beganMs;
  for (const phase of PHASES) {
    const lengthMs = phases[phase];
    if (phase === failover.unknownPhases?.[0]) atMs += unknownMs;
    if (lengthMs === undefined) continue;
    out.push({ phase, beganMs: atMs, lengthMs });
    atMs += lengthMs;
  }
  return out;
}

/** `nn1 → nn2` */
export function handoverText({ from, to }: { readonly from: string | undefined; readonly to: string }): string {
  return from === undefined ? to : `${from} → ${to}`;
}

export function plural(count: number, one: string, many = `${one}s`): string {
  return `${count} ${count === 1 ? one : many}`;
}

export function timesText(count: number): string {
  return count === 1 ? 'once' : `${count} times`;
}

/** Cut in the middle of nothing: at the end, with an ellipsis. */
export function cut(text: string, characters: number): string {
  const all = [...text];
  return all.length <= characters ? text : `${all.slice(0, Math.max(1, characters - 1)).join('')}…`;
}
