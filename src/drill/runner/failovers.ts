/** The failovers of a run, each with its stopwatch: read off events, steps and acknowledgements. Pure. */
import { controllerOf, mappedRoles, type ClusterMap, type MappedRole } from '../../base/cluster-map.js';
import type { StampedEvent } from '../../base/events.js';
import type { Party } from '../../base/fault.js';
import type { ClusterState } from '../../observe/cluster-state.js';
import type { Failover } from '../../account/failover.js';
import { failoverTimes } from '../../account/stopwatch.js';
import type { Acknowledged } from '../../workload/writer.js';
import type { Arena } from '../../arena/arena.js';
import { OVERLAYS } from '../../config/profile.js';
import { explained } from '../../report/explain.js';
import type { ClientView, RunResult } from '../../report/result.js';
import type { Drill } from '../file/drill.js';
import type { Story } from './story.js';

interface RunEnd {
  readonly before: ClusterState | undefined;
  /** The length of the run, without the healing after it. */
  readonly runMs: number;
  readonly acknowledged: readonly Acknowledged[];
  readonly client: ClientView | undefined;
}

/** RunAccount collects the evidence of a run and derives its failovers and its explanation. */
export class RunAccount {
  readonly #arena: Arena;
  readonly #story: Story;
  readonly #drill: Drill;
  readonly #blows: Blow[] = [];

  constructor(arena: Arena, story: Story, drill: Drill) {
    this.#arena = arena;
    this.#story = story;
    this.#drill = drill;
  }

  injected(text: string, met?: readonly Party[]): void {
    this.#blows.push({ atMs: this.#arena.clock.wallMs(), text, met });
  }

  finish({ before, runMs, acknowledged, client }: RunEnd): Pick<RunResult, 'failovers' | 'explanation'> {
    const { map, conf } = this.#arena;
    const { startedAtMs } = this.#story;
    const events = this.#story.events.filter(({ wallMs }) => wallMs >= startedAtMs && wallMs <= startedAtMs + runMs);
    const failovers = failoversOf({ map, before, events, startedAtMs, blows: this.#blows, acknowledged });
    return explained({
      result: { failovers, startedAtMs, client },
      events,
      ends: this.#story.ends.filter(({ atMs }) => atMs >= 0 && atMs <= runMs),
      map,
      conf,
      whence: (key) => whence(key, this.#drill, this.#arena),
    });
  }
}

/** Who says what a key is. */
function whence(key: string, { overrides, profile }: Drill, arena: Arena): string {
  if (overrides.hadoop.some(([name]) => name === key)) return 'the drill';
  if (Object.hasOwn(OVERLAYS[profile].hadoop, key)) return `profile ${profile}`;
  return arena.conf.sourceOf(key) === 'default' ? 'default' : 'configured';
}

/** Something that was done. */
export interface Blow {
  /** Wall clock. */
  readonly atMs: number;
  readonly text: string;
  /** Roles and hosts that it met; undefined: not told one by one. */
  readonly met?: readonly Party[] | undefined;
}

export interface RunFacts {
  readonly map: ClusterMap;
  /** As the run began; undefined: bare. */
  readonly before: ClusterState | undefined;
  /** Of the whole run, in their order. */
  readonly events: readonly StampedEvent[];
  /** Wall clock. */
  readonly startedAtMs: number;
  /** All that was done, in order. */
  readonly blows: readonly Blow[];
  readonly acknowledged: readonly Acknowledged[];
}

export function failoversOf(facts: RunFacts): readonly Failover[] {
  const { map, before, events, startedAtMs, blows, acknowledged } = facts;
  const zkfcOf = (nameNode: string | undefined): string => controllerOf(map, nameNode)?.id ?? '';
  const sessions = new Map<string, bigint>();
  const holder = before?.lockHolder;
  if (holder !== undefined)
    sessions.set(zkfcOf(holder.id), BigInt.asIntN(64, BigInt(`0x${holder.session.replace(/^0x/, '')}`)));
  let active = before?.active;
  let sinceMs = startedAtMs;
  const found: Failover[] = [];
  for (const event of events) {
    if (event.wallMs < startedAtMs) continue;
    if (event.type === 'LockCreated') sessions.set(event.role, event.session);
    if (event.type !== 'BecameActive') continue;
    const to = event.role;
    const fromZkfc = zkfcOf(active);
    // Its own session is the new one by now only if it took over from itself.
    const lockSession = active === to ? undefined : sessions.get(fromZkfc);
    const signAtMs =
      firstSign(
        events.filter(({ wallMs }) => wallMs >= sinceMs && wallMs <= event.wallMs),
        fromZkfc,
        lockSession,
      )?.wallMs ?? event.wallMs;
    const blow = causeOf(
      blows.filter(({ atMs }) => atMs >= sinceMs && atMs <= signAtMs),
      mappedRoles(map).find(({ id }) => id === active),
      fromZkfc,
    );
    const faultAtMs = blow?.atMs ?? signAtMs;
    const served = acknowledged
      .filter(({ by, ackedAtMs }) => by === to && ackedAtMs >= event.wallMs - 1)
      .reduce((least, { ackedAtMs }) => Math.min(least, ackedAtMs), Infinity);
    const servedAtMs = served === Infinity ? event.wallMs : served;
    found.push({
      from: active,
      to,
      beganMs: faultAtMs - startedAtMs,
      cause: blow?.text,
      writeAcknowledged: served !== Infinity,
      times: failoverTimes(events, {
        faultAtMs,
        servedAtMs,
        from: active ?? '',
        to,
        fromZkfc,
        toZkfc: zkfcOf(to),
        lockSession,
      }),
    });
    active = to;
    sinceMs = servedAtMs;
  }
  return found;
}

/**
 * The last that met the old active, its ZKFC or their host; of what met others only, in a storm, the last: it may have
 * taken ZooKeeper or the journal from them.
 */
function causeOf(blows: readonly Blow[], active: MappedRole | undefined, fromZkfc: string): Blow | undefined {
  const near = [active?.id, active?.host, fromZkfc, '*'];
  return blows.findLast(({ met }) => met === undefined || met.some((party) => near.includes(party))) ?? blows.at(-1);
}

/** Of the end of the old active's lock. A connection that was lost and is back within its session ended nothing. */
function firstSign(
  events: readonly StampedEvent[],
  zkfc: string,
  lockSession: bigint | undefined,
): StampedEvent | undefined {
  let sign: StampedEvent | undefined;
  for (const event of events) {
    if (event.role === zkfc && event.type === 'ZooKeeperSessionChanged' && event.to === 'connected') {
      if (event.session === lockSession) sign = undefined;
    } else if (isSign(event, zkfc)) sign ??= event;
    else if ((event.type === 'SessionExpired' || event.type === 'SessionClosed') && event.session === lockSession)
      sign ??= event;
  }
  return sign;
}

/** What the old active's ZKFC shows of it. */
function isSign(event: StampedEvent, zkfc: string): boolean {
  if (event.role !== zkfc) return false;
  if (event.type === 'HealthChanged') return event.to !== 'SERVICE_HEALTHY';
  return ['LockLost', 'ElectionLeft', 'ZooKeeperSessionChanged', 'StandbyRequested'].includes(event.type);
}
