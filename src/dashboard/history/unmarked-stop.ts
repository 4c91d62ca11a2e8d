/**
 * Releases before 0.9.0 did not record that a lab was stopped as a whole. Their `down` shows as roles that stop in
 * order, one after the other, until none is left.
 */
import type { StampedEvent } from '../../base/events.js';

/** A role that has not stopped after SIGTERM is killed within this time, and the next ones get their signal. */
const WAVE_MS = 10_000;

export interface UnmarkedStop<State> {
  readonly running: Set<string>;
  /** The current series of stops, with the caller's state before it. That must be immutable. */
  series?: { readonly before: State; readonly lastMs: number } | undefined;
}

/** Updates `stop`. `state` is that before the event. Returns the state before the series if the event completes it. */
export function stateBeforeDown<State>(
  stop: UnmarkedStop<State>,
  event: StampedEvent,
  state: State,
): State | undefined {
  const { running } = stop;
  const { role, wallMs } = event;
  if (event.type === 'RoleStarted') running.add(role);
  if (event.type === 'RoleKilled') running.delete(event.target);
  const isOver = wallMs - (stop.series?.lastMs ?? wallMs) > WAVE_MS;
  if (isOver || event.type === 'RoleStarted' || event.type === 'BecameActive') stop.series = undefined;
  if (event.type !== 'RoleStopped' || !running.delete(role)) return undefined;
  if (event.code === 0) stop.series = { before: stop.series?.before ?? state, lastMs: wallMs };
  return running.size === 0 ? stop.series?.before : undefined;
}
