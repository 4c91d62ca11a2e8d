/** The timers that ran out during an incident, with the values that the logs show, and the fencing attempts. */
import { methodText } from '../../base/event-text.js';
import type { TimerName } from '../../base/events.js';
import { SSH_TIMEOUT, THREAD_DUMP_TIMEOUT } from '../../base/timer-keys.js';
import { GRACEFUL } from '../../logs/events/fencing.js';
import type { FenceAttempt } from '../incident.js';
import { byTime, groupBy, lastBefore, messagesOf, type Observation } from '../observation.js';
import type { Scene } from '../scene.js';
import type { LoggedEvent } from '../translate.js';

/** These timers expire without logging their value. It is measured if their start is in the logs. */
const MEASURED: Readonly<Partial<Record<TimerName, string>>> = {
  'thread-dump': THREAD_DUMP_TIMEOUT,
  'fence-method': SSH_TIMEOUT,
};

export interface Expiry {
  readonly timer: TimerName;
  readonly key: string;
  /** 0 if the logs do not show it. */
  readonly valueMs: number;
  readonly seen: Observation;
}

export function expiriesOf(events: readonly LoggedEvent[]): readonly Expiry[] {
  const started = new Map<string, { key?: string; timeoutMs: number; wallMs: number }>();
  const expiries = events.flatMap(({ event, seen }) => {
    if (event.type === 'TimerStarted') started.set(`${event.role} ${event.timer}`, event);
    if (event.type !== 'TimerEnded' || !event.expired) return [];
    const { role, timer, wallMs } = event;
    const start = started.get(`${role} ${timer}`);
    const key = MEASURED[timer] ?? start?.key;
    const measuredMs = timer in MEASURED && start ? Math.floor((wallMs - start.wallMs + 100) / 1000) * 1000 : 0;
    return key === undefined ? [] : { timer, key, valueMs: start?.timeoutMs || measuredMs || 0, seen };
  });
  // A key has one value, which only some records show: of several connection attempts, only the last.
  const values = new Map(expiries.toReversed().flatMap(({ key, valueMs }) => (valueMs ? [[key, valueMs]] : [])));
  return expiries.map((expiry) => ({ ...expiry, valueMs: values.get(expiry.key) ?? 0 }));
}

/** The negotiated value, which can differ from the configured one. */
export function sessionTimeoutOf({ expiry, daemons, symptom }: Scene): number | undefined {
  const sessions = daemons.map((daemon) => messagesOf(daemon, 'session-established'));
  const earlier = sessions.flatMap((own) => lastBefore(own, symptom.at + 1) ?? []).sort(byTime);
  const latest = earlier.at(-1) ?? sessions.flatMap((own) => own[0] ?? []).sort(byTime)[0];
  return Number(expiry?.values.timeout ?? latest?.values.timeout) || undefined;
}

export function fencingOf(takeover: readonly LoggedEvent[]): readonly FenceAttempt[] {
  let start: { method?: string; wallMs: number } | undefined;
  const attempts = takeover.flatMap(({ event }): FenceAttempt[] => {
    if (event.type === 'FencingStarted') start = { method: GRACEFUL, wallMs: event.wallMs };
    if (event.type === 'TimerStarted' && event.timer === 'fence-method') start = event;
    if (event.type !== 'FencingAttempted') return [];
    const [, name = '', text = 'null'] = /^([^(]*)(?:\((.*)\))?/.exec(methodText(event.method)) ?? [];
    const tookMs = start?.method === event.method ? event.wallMs - start.wallMs : Number.NaN;
    const { succeeded } = event;
    start = undefined;
    const [method, argument] = [name === GRACEFUL ? 'graceful' : name, text === 'null' ? null : text];
    return [{ method, argument, succeeded, count: 1, durationMs: Number.isNaN(tookMs) ? null : tookMs }];
  });
  const groups = groupBy(attempts, ({ method, argument, succeeded }) => `${method} ${argument} ${succeeded}`);
  return [...groups.values()].flatMap((group) =>
    group.slice(0, 1).map((attempt) => ({ ...attempt, count: group.length })),
  );
}
