/**
 * The order in which the events of several processes are merged, for a lab's files and for logs alike. Their timestamps
 * have a resolution of 1 ms at best, so cause and effect often have the same time.
 */
import type { LabEvent, LoggedStep, RoleKind } from './events.js';

/** EventPlace is what the order needs to know about an event. */
export interface EventPlace {
  readonly wallMs: number;
  readonly role: string;
  /** Undefined for the lab itself. */
  readonly kind: RoleKind | undefined;
  /** Undefined for an observed state. */
  readonly event: LabEvent | undefined;
}

/**
 * A server reports an event before it replies, so it precedes its client: a JournalNode its writer, and a NameNode or
 * ZooKeeper a ZKFC. Ids cannot decide this, because users name NameNodes and nameservices.
 */
const RANKS: Readonly<Record<RoleKind | 'lab', number>> = {
  datanode: 0,
  journalnode: 1,
  kdc: 2,
  lab: 3,
  namenode: 4,
  zookeeper: 5,
  zkfc: 6,
  client: 7,
};

/** The stages of a handover. Each causes the next, also where a client's request causes a server's event. */
const STAGES: Readonly<Partial<Record<LabEvent['type'] | LoggedStep, number>>> = {
  ElectionLeft: 1,
  LockLost: 1,
  SessionClosed: 2,
  EphemeralsDeleted: 2,
  LockCreated: 3,
  ActivationRequested: 4,
  PromotionStarted: 5,
  SegmentsRecovered: 6,
  BecameActive: 7,
};

const stageOf = ({ event }: EventPlace): number | undefined =>
  event && STAGES[event.type === 'StepLogged' ? event.step : event.type];

type Placed<T> = readonly [place: EventPlace, item: T];

/**
 * inEventOrder sorts by time. Within a millisecond, these rules apply, and an earlier one overrides a later one:
 *
 * 1. One role's events keep their order.
 * 2. A stage of a handover follows the earlier stages.
 * 3. A server precedes its client.
 *
 * The result does not depend on how the roles were interleaved in `items`.
 */
export function inEventOrder<T>(items: readonly T[], placeOf: (item: T) => EventPlace): T[] {
  const placed = items.map((item): Placed<T> => [placeOf(item), item]).sort(([a], [b]) => byTimeAndRole(a, b));
  const ordered: T[] = [];
  for (let from = 0, to = 1; from < placed.length; from = to++) {
    while (to < placed.length && placed[to]?.[0].wallMs === placed[from]?.[0].wallMs) to++;
    for (const [, item] of withCausesFirst(placed.slice(from, to))) ordered.push(item);
  }
  return ordered;
}

const byTimeAndRole = (a: EventPlace, b: EventPlace): number =>
  a.wallMs - b.wallMs ||
  RANKS[a.kind ?? 'lab'] - RANKS[b.kind ?? 'lab'] ||
  Number(a.role > b.role) - Number(a.role < b.role);

/** Merges the events of one millisecond. It always takes from the first role that waits for no other. */
function withCausesFirst<T>(ranked: readonly Placed<T>[]): readonly Placed<T>[] {
  const pending = new Map<EventPlace, number>();
  for (const [place] of ranked) {
    const stage = stageOf(place);
    if (stage !== undefined) pending.set(place, stage);
  }
  if (pending.size < 2) return ranked;
  const waits = (place: EventPlace): boolean =>
    pending.entries().some(([other, stage]) => other.role !== place.role && stage < (pending.get(place) ?? 0));
  const queues = [...Map.groupBy(ranked, ([{ role }]) => role).values()];
  return ranked.flatMap(() => {
    const ready = queues.find(([head]) => head !== undefined && !waits(head[0]));
    // If all roles wait, the millisecond holds parts of two handovers.
    const taken = (ready ?? queues.find(({ length }) => length > 0))?.splice(0, 1) ?? [];
    for (const [place] of taken) pending.delete(place);
    return taken;
  });
}

/** EventOrder returns the events in the order of `inEventOrder`. */
export type EventOrder = <T extends LabEvent & Pick<EventPlace, 'role' | 'wallMs'>>(events: readonly T[]) => T[];

/** eventOrder is the order for the events of these roles. */
export function eventOrder(roles: readonly { readonly id: string; readonly kind: RoleKind }[]): EventOrder {
  const kinds = new Map(roles.map(({ id, kind }) => [id, kind]));
  return (events) =>
    inEventOrder(events, (event) => ({ wallMs: event.wallMs, role: event.role, kind: kinds.get(event.role), event }));
}
