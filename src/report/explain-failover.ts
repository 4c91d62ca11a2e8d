/** One failover in sentences. Durations and keys are left out: reports show them beside each phase. Pure. */
import { REPORT_LAG_MS } from '../account/cause.js';
import type { FencingRun } from '../account/failover.js';
import { causeText } from '../account/parts.js';
import type { Promoted, Takeover } from '../account/takeover.js';
import { controllerOf, type ClusterMap } from '../base/cluster-map.js';
import { durationText } from '../base/duration.js';
import { UNKNOWN, type StampedEvent } from '../base/events.js';
import { HEALTH_TIMEOUT, JOURNAL_TIMEOUT, THREAD_DUMP_TIMEOUT } from '../base/timer-keys.js';
import { plural, timesText } from './words.js';

type Of<T extends StampedEvent['type']> = Extract<StampedEvent, { type: T }>;
type Finder = <T extends StampedEvent['type']>(type: T, role?: string) => readonly Of<T>[];

export interface RunEvents {
  readonly startedAtMs: number;
  readonly events: readonly StampedEvent[];
  readonly map: ClusterMap;
}

function finderOf(events: readonly StampedEvent[], fromMs: number, toMs: number): Finder {
  const within = events.filter(({ wallMs }) => wallMs >= fromMs && wallMs <= toMs);
  return (type, role) =>
    within.filter((event): event is Of<typeof type> => event.type === type && (role ?? event.role) === event.role);
}

export function explainFailover(takeover: Promoted, run: RunEvents): readonly string[] {
  const { from, to, beganMs, promotedMs, cause, fencing } = takeover;
  const find = finderOf(run.events, beganMs, promotedMs);
  const winners = [...new Set(find('LockCreated').map(({ role }) => role))];
  const lock = winners.length === 0 ? '' : `${winners.join(' and then ')} acquired the lock.`;
  const isUnfenced = winners.length > 0 && from !== undefined && from !== to && find('FencingStarted').length === 0;
  // A step's text can end with its time, which is stated once.
  const what = cause.step?.replace(/ at [\d.]+ m?s$/, '') ?? causeText(cause);
  const { atMs, lastPartMs = atMs } = cause;
  const [first, last] = [atMs, lastPartMs].map((ms) => durationText(ms - run.startedAtMs));
  const isSpread = cause.step === undefined && lastPartMs - atMs >= REPORT_LAG_MS;
  return [
    isSpread ? `Between ${first} and ${last}: ${what}.` : `At ${first}: ${what}.`,
    `${releaseText(takeover, run)} ${lock}`.trim(),
    isUnfenced ? 'The breadcrumb named no other NameNode, so no fencing was needed.' : fencingText(fencing),
    promotionText(takeover, find),
  ].filter((sentence) => sentence !== '');
}

function releaseText({ from, beganMs, phases, release }: Takeover, { events, map }: RunEvents): string {
  if (from === undefined) return 'No NameNode was active.';
  const zkfc = controllerOf(map, from)?.id;
  if (zkfc === undefined) return '';
  const expiry = `ZooKeeper stopped receiving heartbeats from ${zkfc}. Its session expired, which released the lock.`;
  const detect = phases.find(({ phase }) => phase === 'detect');
  if (detect === undefined) {
    if (release === 'closed') return `The session of ${zkfc} was closed, which released the lock.`;
    return release === 'expired' ? expiry : '';
  }
  const find = finderOf(events, beganMs, detect.endedMs);
  const has = (key: string): boolean => detect.waits.some((wait) => wait.key === key);
  const health = find('HealthChanged', zkfc).find(({ to }) => to !== 'SERVICE_HEALTHY');
  const after = release === 'expired' ? ` ${expiry}` : '';
  if (health === undefined) {
    const ceded = find('StandbyRequested', zkfc).length > 0;
    return `${zkfc} ${ceded ? `asked ${from} to become standby and ` : ''}left the election.${after}`;
  }
  let how = `${zkfc} lost its connection to ${from}.`;
  if (has(HEALTH_TIMEOUT)) how = `${zkfc}'s health check of ${from} timed out.`;
  else if (health.to === 'SERVICE_UNHEALTHY') how = `${from} reported to ${zkfc} that it was unhealthy.`;
  else if (has(JOURNAL_TIMEOUT)) how = `${from}'s write to the JournalNodes timed out, and ${how}`;
  const dump = has(THREAD_DUMP_TIMEOUT) ? 'timed out waiting for a thread dump, then ' : '';
  return `${how} It ${dump}left the election.${after}`;
}

/** One sentence for each method that ran. */
export function fencingText(fencing: readonly FencingRun[]): string {
  const sentence = ({ by, target, method, succeeded, timedOut, count }: FencingRun): string => {
    const often = count === 1 ? '' : ` ${timesText(count)}`;
    const failure = `${timedOut ? 'timed out' : 'failed'}${often}.`;
    if (method !== 'transitionToStandby')
      return succeeded
        ? `${by} fenced ${target} with ${method}${often}.`
        : `Fencing ${target} with ${method} ${failure}`;
    return succeeded
      ? `${by} transitioned ${target} to standby${often}.`
      : `${by}'s request to transition ${target} to standby ${failure}`;
  };
  return fencing.map(sentence).join(' ');
}

function promotionText({ from, to, failedPromotions }: Promoted, find: Finder): string {
  const failures = find('ActivationFailed').length;
  const epoch = find('WriterEpochEstablished', to).at(-1);
  const recovered = find('SegmentsRecovered', to).at(-1);
  const caughtUp = find('EditsCaughtUp', to).at(-1);
  const steps = [
    epoch && `obtained epoch ${epoch.epoch} from the JournalNodes`,
    recovered && `recovered the edit log${recovered.lastTxid === UNKNOWN ? '' : ` up to txid ${recovered.lastTxid}`}`,
    caughtUp && (caughtUp.edits < 0 ? 'caught up' : `applied ${plural(caughtUp.edits, 'edit')}`),
  ].filter((step) => step !== undefined);
  const lost = failedPromotions.map(
    ({ candidates, fromMs, toMs }) =>
      `The failed promotion of ${candidates.join(' and ')} took ${durationText(toMs - fromMs)}. `,
  );
  const before = `${failures === 0 ? '' : `The transition to active failed ${timesText(failures)}. `}${lost.join('')}`;
  const done = steps.length === 0 ? '' : `${steps.join(', ')} and `;
  return `${before}${to} ${done}became active${from === to ? ' again' : ''}.`;
}
