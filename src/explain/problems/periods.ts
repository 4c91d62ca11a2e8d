/** Periods in which failed connections need no explanation of their own. */
import { shutdownsIn } from '../episodes.js';
import type { Incident } from '../incident.js';
import { byTime, type Daemon, MINUTE_MS, named } from '../observation.js';

type Period = readonly [fromMs: number, toMs: number];

/** An entry without a timestamp is in every period. */
export type PeriodTest = (at: number | undefined) => boolean;

/** ZooKeeper does not log its stop, and a script can stop it a moment before the NameNodes. */
const LEAD_MS = 3000;
const AFTERMATH_MS = 3 * MINUTE_MS;
/** ZKFCs and ZooKeeper servers notice a lost peer within this time: twice the usual session timeout and `syncLimit`. */
export const NOTICE_MS = 20_000;
const DAY_MS = 24 * 60 * MINUTE_MS;

function testOf(periods: readonly Period[]): PeriodTest {
  const includes = (fromMs: number, toMs: number): Period[] => periods.filter(([a, b]) => a <= toMs && fromMs <= b);
  const cache = new Map<number, readonly Period[]>();
  return (at) => {
    if (at === undefined) return periods.length > 0;
    const day = Math.floor(at / DAY_MS);
    const near = cache.get(day) ?? includes(day * DAY_MS, (day + 1) * DAY_MS);
    cache.set(day, near);
    return near.some(([fromMs, toMs]) => fromMs <= at && at <= toMs);
  };
}

/** `aftermathMs` is how long a daemon can take to notice what happened in an incident. */
export const duringIncidents = (incidents: readonly Incident[], aftermathMs = AFTERMATH_MS): PeriodTest =>
  testOf(
    incidents.map(({ startMs, startUncertaintyMs, endMs }) => [
      (startMs ?? -Infinity) - (startUncertaintyMs ?? 0) - LEAD_MS,
      (endMs ?? Infinity) + aftermathMs,
    ]),
  );

const shutdowns = new WeakMap<readonly Daemon[], PeriodTest>();

/** From an orderly stop of all NameNodes until the next start. */
export function duringShutdowns(daemons: readonly Daemon[]): PeriodTest {
  const test = shutdowns.get(daemons) ?? findShutdowns(daemons);
  shutdowns.set(daemons, test);
  return test;
}

function findShutdowns(daemons: readonly Daemon[]): PeriodTest {
  const timeline = daemons.flatMap(({ observations }) => observations).sort(byTime);
  const stopped = shutdownsIn(timeline);
  const isStart = named('started', 'image-loaded', 'zkfc-started');
  const periods: [number, number][] = [];
  for (const seen of timeline) {
    const open = periods.at(-1)?.[1] === Infinity ? periods.at(-1) : undefined;
    if (open === undefined && stopped.has(seen)) periods.push([seen.at - LEAD_MS, Infinity]);
    else if (open !== undefined && isStart(seen)) open[1] = seen.at;
  }
  return testOf(periods);
}
