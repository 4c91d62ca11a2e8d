/** Steps and expectations in words: what is printed while a drill runs, and what its report says. Pure. */
import type { ClusterMap } from '../../base/cluster-map.js';
import { describeFault } from '../../base/fault-text.js';
import type { EventClaim, LogClaim, StateClaim } from '../file/claims.js';
import type { Claim, Expectation, Range, Timing } from '../file/expect.js';
import type { RunMeta } from '../../recorder/run-file.js';
import { topologyText } from '../cluster-files.js';
import { timeText } from '../../report/time-text.js';
import type { Drill } from '../file/drill.js';
import type { Action, Step, When } from '../file/steps.js';

const list = (names: readonly string[]): string => names.join(', ');

export function actionText(action: Action): string {
  switch (action.does) {
    case 'fault':
      return describeFault(action.fault);
    case 'heal':
      return action.steps.length === 0 ? 'heal everything' : `heal ${list(action.steps)}`;
    case 'storm':
      return `storm, a fault every ${timeText(action.everyMs)} or so`;
    case 'wait':
      return `wait ${timeText(action.forMs)}`;
    case 'run':
      return `run ${action.argv.join(' ')}${action.host === undefined ? '' : ` on ${action.host}`}`;
    case 'powerLoss':
      return `cut the power of ${list(action.targets)}`;
    case 'restorePower':
      return `give power back to ${list(action.targets)}`;
    case 'expire':
      return `expire the session of ${list(action.targets)}`;
    default:
      return `${action.does} ${list(action.targets)}`;
  }
}

export function stepText({ action, when, forMs, fails }: Step): string {
  const lasting = forMs === undefined ? '' : ` for ${timeText(forMs)}`;
  const refused = fails === undefined ? '' : `, which fails with "${fails.written}"`;
  return `${actionText(action)}${lasting}${whenText(when)}${refused}`;
}

function whenText(when: When): string {
  switch (when.when) {
    case 'next':
      return '';
    case 'at':
      return ` at ${timeText(when.atMs)}`;
    case 'step':
      return ` ${when.plusMs === 0 ? '' : `${timeText(when.plusMs)} `}after ${when.step}`;
    case 'seen':
      return ` ${when.plusMs === 0 ? '' : `${timeText(when.plusMs)} `}after ${seenText(when.claim)}`;
  }
}

export function seenText(claim: EventClaim | LogClaim | StateClaim): string {
  switch (claim.claims) {
    case 'event': {
      const where = claim.where.map(([field, { written }]) => `${field} ${written}`).join(', ');
      return `${claim.event}${claim.role === undefined ? '' : ` of ${claim.role}`}${where === '' ? '' : ` (${where})`}`;
    }
    case 'log':
      return `"${claim.log.written}" in the log of ${claim.role ?? 'anybody'}`;
    case 'state':
      return claim.states.map((state) => `${state.of === 'cluster' ? 'cluster' : state.target} ${state.is}`).join(', ');
  }
}

function rangeText({ atLeast, atMost }: Range, text: (value: number) => string): string {
  if (atLeast === undefined) return `at most ${text(atMost!)}`;
  return atMost === undefined ? `at least ${text(atLeast)}` : `${text(atLeast)} to ${text(atMost)}`;
}

function claimText(claim: Claim): string {
  switch (claim.claims) {
    case 'ends': {
      const code = claim.code === undefined ? '' : ` with ${claim.code}`;
      return `${claim.role} ends${code}${claim.reason === undefined ? '' : ` ("${claim.reason.written}")`}`;
    }
    case 'error':
      return `the client is told "${claim.error.written}"`;
    case 'outage':
      return `outage of ${claim.writer} ${rangeText(claim.rangeMs, timeText)}`;
    case 'writes':
      return `writes ${claim.what}: ${rangeText(claim.range, String)}`;
    case 'phase':
      return `${claim.phase === 'total' ? 'failover' : `phase ${claim.phase}`} ${rangeText(claim.rangeMs, timeText)}`;
    case 'failovers':
      return `failovers: ${rangeText(claim.range, String)}`;
    default:
      return seenText(claim);
  }
}

function timingText(timing: Timing): string {
  switch (timing.holds) {
    case 'within':
      return ` within ${timeText(timing.limitMs)}`;
    case 'never':
    case 'always':
      return `: ${timing.holds}${timing.forMs === undefined ? '' : ` for ${timeText(timing.forMs)}`}`;
    case 'atEnd':
      return '';
  }
}

export function expectationText({ claim, timing, after }: Expectation): string {
  const since = after === undefined ? '' : ` after ${after === 'start' ? 'the beginning' : after}`;
  const atEnd = timing.holds === 'atEnd' && claim.claims === 'state' ? ' at the end' : '';
  return `${claimText(claim)}${timingText(timing)}${atEnd}${since}`;
}

/** What is known of a run before it begins. */
export function metaOf(
  drill: Drill,
  map: ClusterMap,
  how: { readonly mode: 'live' | 'sim'; readonly seed?: number; readonly repeat: string },
): Omit<RunMeta, 'startedAtMs'> {
  return {
    drill: drill.name,
    title: drill.title,
    profile: drill.profile,
    source: topologyText(drill),
    hosts: map.hosts.map(({ name, roles }) => ({ name, roles: roles.map(({ id, kind }) => ({ id, kind })) })),
    lesson: drill.lesson,
    plan: drill.steps.map(stepText),
    ...how,
  };
}
