/** The table of an incident's phases, which the text, Markdown and HTML reports share. */
import { PHASES, type Phase } from '../../account/failover.js';
import { durationText } from '../../base/duration.js';
import { isNotable, type PhaseRow } from '../../report/phase-bars.js';
import { PHASE_WORDS, phaseWords } from '../../report/words.js';
import type { Evidence, Incident } from '../incident.js';
import { listText } from '../words.js';
import type { ExplainedIncident } from './explanation.js';
import { type Cite, waitText } from './wording.js';

interface CitedPhase extends Omit<PhaseRow, 'lengthMs'> {
  /** Undefined if the logs do not show it. */
  readonly lengthMs: number | undefined;
  readonly evidence: readonly Evidence[];
}

export function phaseRows(incident: ExplainedIncident): CitedPhase[] {
  const { phases, unknownPhases = [], failedPromotions = [] } = incident;
  const unfinished = incident.to === null ? phases.at(-1)?.phase : undefined;
  const course = { graceful: incident.trigger === 'manual-failover' && incident.fencing.length === 0 };
  const forcedMs = incident.interventions.find(({ name }) => name === 'forced-promotion')?.evidence.at(-1)?.atMs;
  return PHASES.flatMap((phase): CitedPhase[] => {
    const own = phases.find((each) => each.phase === phase);
    const isUnknown = unknownPhases.includes(phase);
    if (own === undefined && !isUnknown) return [];
    const { durationMs = 0, waits = [], unexplainedMs = 0, evidence = [] } = own ?? {};
    const failed = failedPromotions.find((each) => each.phase === phase);
    const lengthMs = durationMs - (failed?.durationMs ?? 0);
    const timers = waits.map((wait) => waitText(wait, incident));
    const isNoted = failed === undefined && isNotable(unexplainedMs, durationMs);
    const remarks = isUnknown
      ? sumText(incident, phase)
      : isNoted
        ? [`unexplained: ${durationText(unexplainedMs)}`]
        : [];
    const row = {
      ...phaseWords(course, phase),
      ...(evidence.some(({ atMs }) => atMs === forcedMs) && { what: 'an administrator intervenes' }),
      ...(phase === unfinished && { what: 'no takeover followed' }),
      lengthMs: isUnknown ? undefined : lengthMs,
      waits: [...timers, ...remarks],
      evidence,
    };
    if (failed === undefined) return [row];
    // The account keeps one list of timers for a phase. They are shown with its longer part.
    const isLonger = failed.durationMs > lengthMs;
    const attempt = {
      ...PHASE_WORDS.retry,
      lengthMs: failed.durationMs,
      waits: [`${listText(failed.daemons)} did not become active`, ...(isLonger ? timers : [])],
      evidence: incident.failure === null ? [] : [incident.failure],
    };
    return [attempt, isLonger ? { ...row, waits: remarks } : row];
  });
}

/** The length of the adjacent unknown phases that end with `last`. */
function sumText({ phases, unknownPhases = [], failedPromotions = [] }: Incident, last: Phase): readonly string[] {
  const end = PHASES.indexOf(last) + 1;
  if (unknownPhases.some((phase) => phase === PHASES[end])) return [];
  const group = PHASES.slice(PHASES.slice(0, end).findLastIndex((phase) => !unknownPhases.includes(phase)) + 1, end);
  const sumOf = (parts: readonly { phase: Phase; durationMs: number }[]): number =>
    parts.reduce((sum, { phase, durationMs }) => sum + (group.includes(phase) ? durationMs : 0), 0);
  const ms = sumOf(phases) - sumOf(failedPromotions);
  const names = `${PHASE_WORDS[group[0] ?? last].name} ${group.length > 2 ? 'to' : 'and'} ${PHASE_WORDS[last].name}`;
  return [`${names}: ${durationText(ms)} in all; the logs cannot tell them apart`];
}

export const PHASE_COLUMNS = ['phase', 'time', 'result', 'governed by', 'evidence'];

export const phaseCells = ({ name, lengthMs, what, waits, evidence }: CitedPhase, cite: Cite): string[] => [
  name,
  lengthMs === undefined ? 'unknown' : durationText(lengthMs),
  what,
  waits.join('; '),
  evidence.map(cite).join(', '),
];
