/** Times the phases of an incident with the lab's stopwatch. */
import { PHASES } from '../../account/failover.js';
import { failoverTimes } from '../../account/stopwatch.js';
import type { Evidence, IncidentPhase } from '../incident.js';
import { named } from '../observation.js';
import type { Scene } from '../scene.js';
import { eventsOf, OLD_SESSION, zkfcOf } from './events.js';
import type { Wait } from './timers.js';

export function phasesOf(
  scene: Scene,
  timeline: readonly Evidence[],
  span: { readonly startMs: number; readonly endMs: number },
  waits: readonly Wait[],
): readonly IncidentPhase[] {
  const from = scene.from?.id ?? '';
  const { phases } = failoverTimes(eventsOf(timeline, from, ''), {
    faultAtMs: span.startMs,
    servedAtMs: span.endMs,
    from,
    fromZkfc: zkfcOf(from),
    to: scene.takeover.findLast(named('catch-up-started', 'writing'))?.daemon.id ?? '',
    toZkfc: scene.takeover.findLast(named('lock-won', 'activating'))?.daemon.id ?? '',
    lockSession: OLD_SESSION,
  });
  const result: IncidentPhase[] = [];
  let atMs = span.startMs;
  let pending: Wait[] = [];
  for (const phase of PHASES) {
    // The stopwatch counts an unmarked phase into the next one, and its timers go with it.
    pending.push(...waits.filter((wait) => wait.phase === phase));
    const isStuck = phase === 'fence' && scene.to === undefined && scene.takeover.some(named('fence-failed'));
    const durationMs = phases[phase] ?? (isStuck ? span.endMs - atMs : undefined);
    if (durationMs === undefined || (phase === 'serve' && scene.to === undefined)) continue;
    atMs += durationMs;
    const evidence = timeline.filter((each) => each.atMs === atMs).slice(-1);
    result.push({
      phase,
      durationMs,
      waits: pending.map(({ key, valueMs, count }) => ({ key, valueMs, count })),
      evidence,
    });
    pending = [];
  }
  return result;
}
