/** Logged pauses that overlap an incident, but that none of its causes cites. */
import { durationText } from '../base/duration.js';
import { plural } from '../report/words.js';
import { beganAt, groupBy, isTimed, lengthMs, named, type Observation } from './observation.js';
import type { Scene } from './scene.js';

/** Hadoop's pause monitor logs a pause from this length. A GC log has shorter ones too. */
const LEAST_MS = 1000;
/** A pause that ended this shortly before an incident can have led to it, since its start is an estimate. */
const LEAD_MS = 10_000;

const isPause = named('pause', 'quorum-pause', 'full-gc');

interface Period {
  readonly startMs: number;
  /** The start, less its uncertainty. */
  readonly earliestMs: number;
  readonly endMs: number;
}

export interface UncitedPause {
  /** The daemon's longest. */
  readonly seen: Observation;
  readonly note: string;
}

/** One for each daemon whose pauses are not cited. An incident without timestamps has no period. */
export function uncitedPauses({ all }: Scene, cited: readonly Observation[], period?: Period): readonly UncitedPause[] {
  const citedDaemons = new Set(cited.filter(isPause).map(({ daemon }) => daemon));
  const pauses = all.filter(
    (seen) => isPause(seen) && lengthMs(seen) >= LEAST_MS && !citedDaemons.has(seen.daemon) && isNear(seen, period),
  );
  return [...groupBy(pauses, ({ daemon }) => daemon)].map(([daemon, own]) => {
    const seen = own.reduce((a, b) => (lengthMs(b) > lengthMs(a) ? b : a));
    // The pause monitor and the GC log report the same pauses.
    const count = own.filter(named(seen.name)).length;
    const what = `${count > 1 ? `${plural(count, 'pause')} of up to` : 'a pause of'} ${durationText(lengthMs(seen))}`;
    const place = `${seen.record.file.replace(/.*[/!]/, '')}:${seen.record.line}`;
    const note = `${daemon.displayName} logged ${what}${whenText(seen, period)} (${place}). It may have contributed.`;
    return { seen, note };
  });
}

function isNear(seen: Observation, period: Period | undefined): boolean {
  // A GC log without dates has the pauses of the JVM's whole life.
  if (period === undefined) return seen.name !== 'full-gc';
  const began = beganAt(seen);
  return isTimed(seen) && began <= period.endMs && began + lengthMs(seen) >= period.earliestMs - LEAD_MS;
}

function whenText(seen: Observation, period: Period | undefined): string {
  if (period === undefined) return '';
  return beganAt(seen) + lengthMs(seen) < period.startMs ? ' shortly before the incident' : ' during the incident';
}
