/**
 * Everything that the screens know about a cluster, folded from entries and probes. A live lab, a running drill and a
 * recording all produce the same entries. The size of a history is bounded, however many entries it has seen.
 */
import { progressOf } from '../../account/progress.js';
import { inForce, isHalted } from '../../account/reach.js';
import { mappedServices, serves, type ClusterMap } from '../../base/cluster-map.js';
import type { StampedEvent } from '../../base/events.js';
import { isOfLostPower } from '../../base/fault-parties.js';
import { reachOf } from '../../base/reachability.js';
import { isLabBoundary } from '../../base/lab-boundary.js';
import type { LabStatus } from '../../cluster/status.js';
import { rolesOf, servicesOf } from '../../observe/cluster-state.js';
import { isDown } from '../../observe/lab-facts.js';
import type { Entry, OperationFact } from '../../recorder/entry.js';
import { foldEvents, noFacts, type ProtocolFacts } from '../protocol/facts.js';
import type { Service } from './clients.js';
import { addToFeed, NO_FEED, type Feed } from './feed.js';
import { foldInOrder, type OrderedService } from './in-order.js';
import { trackLanes, trackMarks, type Lanes, type Mark } from './lanes.js';
import { addLoad, noLoad, type Load, type Tally } from './load.js';
import { noteEvent } from './notes.js';
import { freshService } from './outages.js';
import { isStopped, type Moment } from './service.js';
import { applyEntry, roleIn, withLastStates, withoutDying, withRoles } from './status.js';

export interface History extends Moment {
  /** A recording has no probes. Its txids are estimated from the writes that were acknowledged. */
  readonly isRecording: boolean;
  /** By nameservice. */
  readonly services: ReadonlyMap<string, OrderedService>;
  readonly lanes: Lanes;
  readonly marks: readonly Mark[];
  /** The host of each fault, by its id, that is part of a power loss. */
  readonly powerFaults: ReadonlyMap<string, string>;
  readonly writes: Load;
  /** The growth of the journal between probes, whichever client caused it. */
  readonly edits: Load;
  readonly feed: Feed;
  readonly protocol: ProtocolFacts;
}

/** `stepMs` is the time that one column of a lane stands for. */
export function newHistory(map: ClusterMap, status: LabStatus, stepMs: number, isRecording = false): History {
  return {
    map,
    status,
    isRecording,
    notes: new Map(),
    services: newServices(map),
    lanes: new Map(),
    marks: [],
    powerFaults: new Map(),
    // Finer than a column, so that a short outage is a gap when the timeline is drawn at its finest scale.
    writes: noLoad(isRecording ? stepMs : stepMs / 4),
    edits: noLoad(stepMs),
    feed: NO_FEED,
    protocol: noFacts(),
  };
}

const newServices = (map: ClusterMap): History['services'] =>
  new Map(mappedServices(map).map(({ nameservice }) => [nameservice, freshService(map, nameservice)]));

const restarted = (history: History): History['services'] =>
  withServices(history, (service, name) => freshService(history.map, name, service));

const withServices = (
  { services }: History,
  fold: (service: OrderedService, nameservice: string) => OrderedService,
): History['services'] => new Map([...services].map(([name, service]) => [name, fold(service, name)]));

export const entryOfEvent = ({ wallMs, role, ...event }: StampedEvent): Entry => ({
  kind: 'event',
  wallMs,
  role,
  event,
});

/** `entries` are in the order of time. They may be a moment older than those of an earlier call. */
export function foldEntries(before: History, entries: readonly Entry[]): History {
  if (entries.length === 0) return before;
  let history = before;
  const events: StampedEvent[] = [];
  const writes: Tally[] = [];
  for (const entry of entries) {
    const tally = writesIn(entry);
    if (tally !== undefined) {
      writes.push(tally);
      history = withWrites(history, entry.kind === 'operation' ? entry.operation : undefined, tally);
    } else if (isLabBoundary(entry)) history = { ...history, services: restarted(history) };
    else if (entry.kind === 'event' || entry.kind === 'state' || entry.kind === 'fault') {
      const event = entry.kind === 'event' ? { ...entry.event, wallMs: entry.wallMs, role: entry.role } : undefined;
      if (event !== undefined) events.push(event);
      const notes = event === undefined ? history.notes : noteEvent(history.notes, event);
      const status = applyEntry(history.status, history.map, entry);
      const next = {
        ...history,
        status,
        notes,
        powerFaults: powerFaultsAfter(history, event),
        services: withServices(history, (service) => foldInOrder(service, entry)),
      };
      history = status === history.status && notes === history.notes ? next : tracked(next, entry, entry.wallMs);
    }
  }
  const protocol = foldEvents(history.protocol, events);
  const ownerOf = (session: bigint): string | undefined =>
    protocol.zookeeper.expired.find(({ id }) => id === session)?.owner;
  // A recording's log entries are its roles' warnings. Otherwise they are changes that polling has found.
  const listed = history.isRecording ? entries.filter(({ kind }) => kind !== 'log') : entries;
  return {
    ...history,
    writes: addLoad(history.writes, writes),
    feed: addToFeed(history.feed, listed, ownerOf, history),
    protocol,
  };
}

const KEPT_POWER_FAULTS = 200;

/** Only the kill that follows them shows what these faults were for. */
function powerFaultsAfter({ status, powerFaults }: History, event: StampedEvent | undefined): History['powerFaults'] {
  const host = event?.type === 'RoleKilled' && event.cause === 'power' ? roleIn(status, event.target)?.host : undefined;
  if (host === undefined) return powerFaults;
  const added = status.faults.filter(({ fault }) => isOfLostPower(fault, host)).map(({ id }) => [id, host] as const);
  return new Map([...powerFaults, ...added].slice(-KEPT_POWER_FAULTS));
}

/** The role whose process an entry shows to start, end, pause or resume. */
function processOf(entry: Entry): string | undefined {
  if (entry.kind !== 'event' || !entry.event.type.startsWith('Role')) return undefined;
  return 'target' in entry.event ? entry.event.target : entry.role;
}

/** `since`: the entries that were folded while the probe was under way, and that may be newer than its answers. */
export function foldProbe(history: History, probed: LabStatus, since: readonly Entry[]): History {
  const { map, status: before } = history;
  const known = withLastStates(withoutDying(probed, history.notes), before);
  const status = since.reduce((each, entry) => applyEntry(each, map, entry), known);
  const grown = mappedServices(map).reduce((sum, { nameservice }) => sum + growthOf(before, probed, nameservice), 0);
  const tally = { fromMs: before.probedAt, toMs: probed.probedAt, count: grown };
  const edits = before.probedAt > 0 && grown > 0 ? addLoad(history.edits, [tally]) : history.edits;
  // An earlier probe may have reported a role as halted just after it had returned.
  const disturbances = [...history.services.values()].flatMap(({ account }) => inForce(account));
  // A signal that was sent from outside before the dashboard opened has left no event.
  const unreported = rolesOf(status)
    .filter(
      ({ id, state, answers }) =>
        state !== 'running' || roleIn(before, id)?.state !== state || (answers && isHalted(disturbances, id)),
    )
    .filter(({ id }) => !since.some((entry) => processOf(entry) === id))
    .map(({ id, state, detail }): Entry => ({ kind: 'state', role: id, state, detail, wallMs: probed.probedAt }));
  const wallMs = Math.max(probed.probedAt, since.at(-1)?.wallMs ?? 0);
  const services = withServices(history, (service, name) => {
    const { active, lockHolder } = servicesOf(status).find(({ nameservice }) => nameservice === name) ?? status;
    return foldInOrder(unreported.reduce(foldInOrder, service), {
      kind: 'probe',
      wallMs,
      state: { active, lockHolder, hosts: status.hosts },
    });
  });
  return tracked({ ...history, status, edits, services }, undefined, probed.probedAt);
}

/** Makes the time until the next write not count as an outage. */
export function withoutWriter(history: History): History {
  return { ...history, services: withServices(history, (each) => ({ ...each, acks: undefined, recent: [] })) };
}

/** Forgets a failover that is under way, because its end will not be observed in time. */
export function withoutRunningFailover(history: History): History {
  const services = withServices(history, (each, name) =>
    progressOf(each.account) === undefined ? each : { ...each, ...freshService(history.map, name, each), recent: [] },
  );
  return { ...history, services };
}

/** A role that was dead already reports no stop. A recording may show only some of the roles. */
function isShutDown(history: History, entry: Entry | undefined): boolean {
  const isOrderly = entry?.kind === 'event' && entry.event.type === 'RoleStopped' && entry.event.code === 0;
  return isStopped(history) || (isOrderly && !history.isRecording && rolesOf(history.status).every(isDown));
}

function tracked(history: History, entry: Entry | undefined, atMs: number): History {
  return {
    ...history,
    services: isShutDown(history, entry) ? restarted(history) : history.services,
    lanes: trackLanes(history.lanes, history, atMs),
    marks: entry === undefined ? history.marks : trackMarks(history.marks, entry, history),
  };
}

function growthOf(before: LabStatus, after: LabStatus, nameservice: string): number {
  const [old, now] = [before, after].map((status) =>
    rolesOf(status).find((role) => role.haState === 'ACTIVE' && role.answers && serves(role, nameservice)),
  );
  return old?.txid === undefined || now?.txid === undefined ? 0 : Math.max(Number(now.txid) - Number(old.txid), 0);
}

/** The client of a drill that writes to ZooKeeper, not to HDFS. */
const ENSEMBLE_CLIENTS = ['client-2', 'client-ensemble'];

function writesIn(entry: Entry): Tally | undefined {
  if (ENSEMBLE_CLIENTS.includes(entry.role)) return undefined;
  if (entry.kind === 'operation' && entry.operation.outcome === 'acknowledged')
    return { fromMs: entry.wallMs, toMs: entry.wallMs, count: 1 };
  if (entry.kind !== 'operations') return undefined;
  const { firstAckMs: fromMs, lastAckMs: toMs, acknowledged: count } = entry.operations;
  return fromMs === undefined || toMs === undefined ? undefined : { fromMs, toMs, count };
}

function withWrites(history: History, operation: OperationFact | undefined, tally: Tally): History {
  const { status } = history;
  const nameNode = roleIn(status, operation?.by ?? status.active);
  const nameservice = nameNode?.nameservices?.[0] ?? status.nameservice;
  const services = withServices(history, (each, name) =>
    name === nameservice ? foldInOrder(each, { kind: 'acks', wallMs: tally.fromMs, tally, operation }) : each,
  );
  if (!history.isRecording || nameNode?.txid === undefined) return { ...history, services };
  const txid = String(BigInt(nameNode.txid) + BigInt(tally.count));
  const estimated = withRoles(status, (role) => {
    const isJournal = role.kind === 'journalnode' && role.state === 'running';
    if (role === nameNode || (isJournal && reachOf(status.faults, nameNode, role) !== 'no')) return { txid };
    // How far a standby has read is not recorded.
    return role.kind === 'namenode' && role.txid !== undefined ? { txid: undefined } : undefined;
  });
  return { ...history, services, status: estimated };
}

/** The nameservices, those with a running failover first, and then by their last one. */
export function servicesByUrgency({ services }: History): readonly string[] {
  const urgency = ({ account }: Service): number => {
    if (progressOf(account) !== undefined) return Number.MAX_VALUE;
    return account.last?.from === undefined ? 0 : account.last.beganMs;
  };
  return [...services].sort(([, a], [, b]) => urgency(b) - urgency(a)).map(([name]) => name);
}
