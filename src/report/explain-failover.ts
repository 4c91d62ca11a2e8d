/** One failover in sentences. Durations and keys are left out: reports show them beside each phase. Pure. */
import { durationText } from '../base/duration.js';
import { controllerOf, type ClusterMap } from '../base/cluster-map.js';
import type { StampedEvent } from '../base/events.js';
import type { Phase, Failover } from '../account/failover.js';
import { CONNECT_RETRY_INTERVAL, HEALTH_TIMEOUT, JOURNAL_TIMEOUT, SSH_TIMEOUT, THREAD_DUMP_TIMEOUT } from './waits.js';
import { plural, timesText } from './words.js';

type Of<T extends StampedEvent['type']> = Extract<StampedEvent, { type: T }>;

/** `events` are those between the fault and the first write after it. */
export function explainFailover(
  failover: Failover,
  events: readonly StampedEvent[],
  map: ClusterMap,
): readonly string[] {
  return new FailoverStory(failover, events, map).sentences();
}

class FailoverStory {
  readonly #failover: Failover;
  readonly #events: readonly StampedEvent[];
  readonly #fromZkfc: string;
  readonly #toZkfc: string;

  constructor(failover: Failover, events: readonly StampedEvent[], map: ClusterMap) {
    this.#failover = failover;
    this.#events = events;
    this.#fromZkfc = controllerOf(map, failover.from)?.id ?? 'no ZKFC';
    this.#toZkfc = controllerOf(map, failover.to)?.id ?? 'no ZKFC';
  }

  sentences(): readonly string[] {
    return [this.#struck(), this.#noticed(), this.#fenced(), this.#recovered()].filter(
      (sentence) => sentence !== undefined,
    );
  }

  #first<T extends StampedEvent['type']>(type: T, role?: string): Of<T> | undefined {
    return this.#events.find((event): event is Of<T> => event.type === type && (role ?? event.role) === event.role);
  }

  #keysOf(phase: Phase): readonly string[] {
    return (this.#failover.waits ?? []).filter((wait) => wait.phase === phase).map(({ key }) => key);
  }

  // --- what struck

  #struck(): string {
    const { beganMs, cause } = this.#failover;
    // Its time is said once.
    const what = cause?.replace(/ at [\d.]+ m?s$/, '') ?? 'a failover began without an injected fault';
    return `At ${durationText(beganMs)}: ${what}.`;
  }

  // --- who noticed

  #noticed(): string | undefined {
    const { from, times } = this.#failover;
    const lock = times.phases.elect === undefined ? undefined : `${this.#toZkfc} acquired the lock.`;
    const parts = [from === undefined ? 'No NameNode was active.' : this.#lockReleased(from), lock];
    return parts.filter((part) => part !== undefined).join(' ') || undefined;
  }

  #lockReleased(from: string): string | undefined {
    const zkfc = this.#fromZkfc;
    const health = this.#first('HealthChanged', zkfc);
    if (health !== undefined && health.to !== 'SERVICE_HEALTHY') {
      const keys = this.#keysOf('detect');
      const how = keys.includes(HEALTH_TIMEOUT)
        ? `${zkfc}'s health check of ${from} timed out.`
        : health.to === 'SERVICE_UNHEALTHY'
          ? `${from} reported to ${zkfc} that it was unhealthy.`
          : keys.includes(JOURNAL_TIMEOUT)
            ? `${from}'s write to the JournalNodes timed out, and ${zkfc} lost its connection to ${from}.`
            : `${zkfc} lost its connection to ${from}.`;
      const dump = keys.includes(THREAD_DUMP_TIMEOUT) ? 'timed out waiting for a thread dump, then ' : '';
      return `${how} It ${dump}left the election.`;
    }
    if (this.#first('SessionExpired') !== undefined)
      return `ZooKeeper stopped receiving heartbeats from ${zkfc}. Its session expired, which released the lock.`;
    if (this.#events.some((event) => event.role === zkfc && isExpiry(event)))
      return `ZooKeeper closed the session of ${zkfc}, which released the lock.`;
    if (this.#first('StandbyRequested', zkfc) !== undefined)
      return `${zkfc} transitioned ${from} to standby and released the lock.`;
    if (this.#first('SessionClosed') !== undefined || this.#first('LockLost', zkfc) !== undefined)
      return `The session of ${zkfc} ended, which released the lock.`;
    return undefined;
  }

  // --- fencing

  #fenced(): string | undefined {
    const { from, to } = this.#failover;
    const zkfc = this.#toZkfc;
    const failures = this.#events.filter((event): event is Of<'FencingFailed'> => event.type === 'FencingFailed');
    const fenced = this.#events.findLast(
      (event): event is Of<'ActiveFenced'> => event.type === 'ActiveFenced' && event.role === zkfc,
    );
    const [failure] = failures;
    const often = timesText(failures.length);
    if (to === from && failure !== undefined)
      return `${failure.role} held the lock and failed to fence ${failure.target} ${often}: ${failure.reason}`;
    if (this.#first('FencingStarted', zkfc) === undefined)
      return from === undefined || from === to
        ? undefined
        : 'The breadcrumb named no other NameNode, so no fencing was needed.';
    if (fenced === undefined) return undefined;
    const { target, method } = fenced;
    const before = failure === undefined ? '' : ` Fencing had failed ${often} before.`;
    if (method === 'transitionToStandby') return `${zkfc} transitioned ${target} to standby.${before}`;
    const keys = this.#keysOf('fence');
    const request = `${zkfc}'s request to transition ${target} to standby`;
    const outcome = keys.includes(CONNECT_RETRY_INTERVAL)
      ? 'failed after retrying the connection'
      : keys.some((key) => key !== SSH_TIMEOUT)
        ? 'timed out'
        : 'failed';
    const ssh = keys.includes(SSH_TIMEOUT) ? ', and sshfence timed out' : '';
    return `${request} ${outcome}${ssh}. It fenced ${target} with ${shortMethod(method)}.${before}`;
  }

  // --- the journal

  #recovered(): string {
    const { from, to } = this.#failover;
    const epoch = this.#first('WriterEpochEstablished', to);
    const recovered = this.#first('SegmentsRecovered', to);
    const caughtUp = this.#first('EditsCaughtUp', to);
    const steps = [
      epoch === undefined ? undefined : `obtained epoch ${epoch.epoch} from the JournalNodes`,
      recovered === undefined ? undefined : `recovered the edit log up to txid ${recovered.lastTxid}`,
      caughtUp === undefined ? undefined : `applied ${plural(caughtUp.edits, 'edit')}`,
    ].filter((step) => step !== undefined);
    return `${to} ${steps.length === 0 ? '' : `${steps.join(', ')} and `}became active${from === to ? ' again' : ''}.`;
  }
}

function isExpiry(event: StampedEvent): boolean {
  return event.type === 'ZooKeeperSessionChanged' && event.to === 'expired';
}

/** `ShellCommandFencer(/bin/true)` of its whole name. */
function shortMethod(method: string): string {
  return method.replace(/^(?:[a-z]+\.)+/, '');
}
