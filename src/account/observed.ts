/**
 * Gives an outage one duration and one cause in every view. An observer knows more than the events: it has a writer,
 * and sees signals that halab did not send. It stores what it found, and each view lays that over its own outages.
 */
import type { ObservedOutage } from '../base/observed-outage.js';
import { partitionPoint } from '../base/partition-point.js';
import { PHASES } from './failover.js';
import { holdupsOf, lengthOf, startOf, type Outage } from './outage.js';
import { causeText, names, partText } from './parts.js';
import type { Cause, Period } from './takeover.js';

/** Without a cause, it is only a writer's measurement. Without `from`, it cannot be an outage of its own. */
export type Observation = Pick<ObservedOutage, 'startMs' | 'durationMs' | 'durationFrom' | 'isOver'> &
  Partial<ObservedOutage>;

export function observedOf(
  outage: Outage,
  { nameservice, observer }: Pick<ObservedOutage, 'nameservice' | 'observer'>,
  nowMs: number,
): ObservedOutage {
  const failoverCause = outage.takeovers[0]?.cause;
  return {
    nameservice,
    observer,
    startMs: startOf(outage),
    durationMs: lengthOf(outage, nowMs),
    durationFrom: outage.measured === undefined ? 'events' : 'writer',
    isOver: outage.to !== undefined,
    from: outage.from,
    to: outage.to ?? null,
    cause: causeText(outage.cause),
    failoverCause: failoverCause ? causeText(failoverCause) : null,
    ...(outage.cause.parts.length > 1 && { causeParts: outage.cause.parts.map(partText) }),
    ...(failoverCause && failoverCause.parts.length > 1 && { failoverCauseParts: failoverCause.parts.map(partText) }),
    prolongedBy: holdupsOf(outage).map(({ parts, phase = null, ms, effect }) => ({
      fault: causeText({ parts }),
      phase,
      ms: Math.round(ms),
      ...(effect !== undefined && { effect }),
    })),
  };
}

export const periodOf = (outage: Outage): Period => ({
  fromMs: startOf(outage),
  toMs: outage.measured?.toMs ?? outage.endedMs ?? Infinity,
});

const hasMiddleOf = (period: Period, { fromMs, toMs }: Period): boolean =>
  period.fromMs <= (fromMs + toMs) / 2 && (fromMs + toMs) / 2 <= period.toMs;

/**
 * `outages` are those of one nameservice, oldest first. A later observation of an outage replaces an earlier one, but a
 * run's is final: it has been reported, and its writes have been read back.
 */
export function withObserved(outages: readonly Outage[], observations: readonly Observation[]): readonly Outage[] {
  const [all, unobserved] = [[...outages], new Set(outages)];
  const isFinal = ({ observer }: Observation): number => Number(observer !== 'dashboard');
  for (const observation of observations.toSorted((a, b) => isFinal(a) - isFinal(b))) {
    const period = { fromMs: observation.startMs, toMs: observation.startMs + observation.durationMs };
    const near = partitionPoint(all, (outage) => periodOf(outage).toMs < period.fromMs);
    const end = partitionPoint(all, (outage) => startOf(outage) <= period.toMs);
    // Two observers date an outage differently, and one outage can begin at the moment at which another one ends.
    const same = all.slice(near, end).filter((outage) => {
      // The view's own writer may have waited much longer than the observer's, so the events' period counts too.
      const ofEvents = { fromMs: outage.beganMs, toMs: outage.endedMs ?? Infinity };
      if (observation.isOver && ofEvents.toMs === Infinity) return false;
      const periods = unobserved.has(outage) ? [periodOf(outage), ofEvents] : [periodOf(outage)];
      return periods.some((own) => hasMiddleOf(period, own) || hasMiddleOf(own, period));
    });
    const outage = joined(same) ?? unlisted(observation, period);
    const at =
      same[0] === undefined
        ? partitionPoint(all, (each) => startOf(each) <= period.fromMs)
        : all.indexOf(same[0], near);
    if (outage !== undefined) all.splice(at, same.length, described(timed(outage, observation, period), observation));
  }
  return all;
}

/** If no write was acknowledged between two outages, they are one. */
function joined(outages: readonly Outage[]): Outage | undefined {
  const [first, last] = [outages[0], outages.at(-1)];
  if (first === undefined || last === undefined || first === last) return first;
  const [charges, takeovers] = [outages.flatMap((each) => each.charges), outages.flatMap((each) => each.takeovers)];
  return { ...first, endedMs: last.endedMs, to: last.to, measured: undefined, stage: last.stage, charges, takeovers };
}

function unlisted({ from, to }: Observation, { fromMs: beganMs, toMs: endedMs }: Period): Outage | undefined {
  if (from === undefined) return undefined;
  const cause = { parts: [{ text: 'unknown' }], atMs: beganMs, isSymptom: true };
  return { beganMs, endedMs, from, to: to ?? undefined, cause, charges: [], takeovers: [] };
}

/** An observer that left before the end knows no duration, and an estimate never replaces a measurement. */
function timed(outage: Outage, { isOver, durationFrom }: Observation, period: Period): Outage {
  if (!isOver) return outage;
  return durationFrom === 'writer'
    ? { ...outage, measured: period }
    : { ...outage, beganMs: period.fromMs, endedMs: period.toMs };
}

function renamed(cause: Cause, text: string, texts: readonly string[] = [text]): Cause {
  const stored = { parts: texts.map((each) => ({ text: each })), atMs: cause.atMs };
  return names(stored, cause) && names(cause, stored) ? cause : stored;
}

function described(outage: Outage, observation: Observation): Outage {
  const { cause, causeParts, failoverCause, failoverCauseParts, prolongedBy = [], isOver } = observation;
  if (cause === undefined) return outage;
  const shares = prolongedBy.map(({ fault: text, phase, ms, effect }) => ({
    parts: [{ text }],
    phase: PHASES.find((each) => each === phase),
    ms,
    effect,
  }));
  return {
    ...outage,
    cause: renamed(outage.cause, cause, causeParts),
    shares: isOver || outage.charges.length === 0 ? shares : outage.shares,
    takeovers: outage.takeovers.map((each, index) =>
      index === 0 && failoverCause ? { ...each, cause: renamed(each.cause, failoverCause, failoverCauseParts) } : each,
    ),
  };
}
