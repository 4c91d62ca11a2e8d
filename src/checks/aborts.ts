/**
 * `AbortJustified`: a role exits with an error only if it has lost something that it depends on, and the faults took
 * that away. The exit's messages name the dependency. An exit that names none is never justified.
 */
import { mappedRoles, type ClusterMap, type MappedRole } from '../base/cluster-map.js';
import type { StampedEvent } from '../base/events.js';
import { kindOf } from '../base/fault-kinds/kinds.js';
import { involves } from '../base/fault-parties.js';
import type { FaultInForce } from '../base/fault.js';
import { isQuorum } from '../base/quorum.js';
import { obstaclesOn, placeOf } from '../base/reachability.js';
import { matchRecord } from '../logs/messages/match.js';
import type { MessageName } from '../logs/messages/patterns.js';
import type { Check, Report, RoleEnd } from './check.js';
import { mayExitOnDiskError } from './roles.js';

type Dependency = 'journal' | 'zookeeper' | 'names' | 'disk';

/** How long after its end a fault can still cause an exit: timeouts expire, and ZooKeeper elects a leader. */
const AFTERMATH_MS = 30_000;

const LOST_IN: Readonly<Partial<Record<MessageName, Dependency>>> = {
  'journal-failed': 'journal',
  'quorum-failed': 'journal',
  'quorum-timeout': 'journal',
  'journal-unresolved': 'names',
  'zk-unreachable': 'zookeeper',
};

const NOT_LOST: Readonly<Record<Dependency, string>> = {
  journal: 'a majority of the JournalNodes had no fault and no newer writer',
  zookeeper: 'no fault affected its access to ZooKeeper',
  names: 'no fault affected name resolution',
  disk: 'no fault affected its disk',
};

/** The errors with which a ZKFC's first calls to ZooKeeper fail. They have no message of their own. */
const NO_SESSION = /KeeperErrorCode = (ConnectionLoss|SessionExpired)/;

function dependenciesIn(id: string, reason: string): readonly Dependency[] {
  return [
    ...matchRecord({ file: id, line: 0, message: reason }).flatMap(({ name }) => LOST_IN[name] ?? []),
    ...(NO_SESSION.test(reason) ? (['zookeeper'] as const) : []),
    ...(mayExitOnDiskError(id, reason) ? (['disk'] as const) : []),
  ];
}

/** The part of the rule that needs no record of the faults. A lesson's dropped messages leave none. */
export const namesLostDependency = (id: string, reason: string): boolean => dependenciesIn(id, reason).length > 0;

export class AbortCheck implements Check {
  readonly #roles: readonly MappedRole[];
  readonly #report: Report;
  readonly #aftermathMs: number;
  /** The times in these three are Infinity until the fault has ended, or the role is back. */
  readonly #faults = new Map<string, { readonly fault: FaultInForce; readonly endedMs: number }>();
  readonly #downUntilMs = new Map<string, number>();
  readonly #pausedUntilMs = new Map<string, number>();
  /** A JournalNode that missed edits takes no more until the next segment, however long ago the fault was. */
  readonly #inSyncAtMs = new Map<string, number>();
  /** The epoch that each NameNode has obtained, and that each JournalNode has promised. */
  readonly #epochs = new Map<string, bigint>();
  /** By NameNode: the JournalNode from which the others download the segment that it is recovering. */
  readonly #sources = new Map<string, MappedRole | undefined>();

  constructor(map: ClusterMap, report: Report, aftermathMs = AFTERMATH_MS) {
    this.#aftermathMs = aftermathMs;
    this.#roles = mappedRoles(map);
    this.#report = report;
  }

  onFault(phase: 'begun' | 'ended', fault: FaultInForce, nowMs: number): void {
    this.#faults.set(fault.id, { fault, endedMs: phase === 'begun' ? Infinity : nowMs });
  }

  onEvent(event: StampedEvent, nowMs: number): void {
    switch (event.type) {
      case 'RoleStarted':
        return void this.#downUntilMs.set(event.role, nowMs);
      case 'RolePaused':
      case 'RoleResumed':
        return void this.#pausedUntilMs.set(event.target, event.type === 'RolePaused' ? Infinity : nowMs);
      case 'SegmentFinalized':
        return void this.#inSyncAtMs.set(event.role, nowMs);
      case 'RecoveryDecided': {
        const source = this.#ofKind('journalnode').find(({ host, ports }) => `${host}:${ports[0]}` === event.chosen);
        return void this.#sources.set(event.role, source);
      }
      case 'SegmentsRecovered':
        return void this.#sources.delete(event.role);
      case 'EpochPromised':
      case 'WriterEpochEstablished':
        return void this.#epochs.set(event.role, event.epoch);
      default:
    }
  }

  onEnd(id: string, { how, code, reason }: RoleEnd, nowMs: number): void {
    const role = this.#roles.find((each) => each.id === id);
    if (role !== undefined && how === 'exit' && code !== 0) {
      const named = dependenciesIn(id, reason);
      if (!named.some((dependency) => this.#hasLost(role, dependency, nowMs))) {
        const why = named[0] === undefined ? 'for a reason that no fault justifies' : `although ${NOT_LOST[named[0]]}`;
        this.#report('AbortJustified', nowMs, `${id} exited ${why}: ${reason.split('\n', 1)[0]}`);
      }
    }
    this.#downUntilMs.set(id, Infinity);
    this.#pausedUntilMs.delete(id);
    this.#sources.delete(id);
  }

  #hasLost(role: MappedRole, dependency: Dependency, nowMs: number): boolean {
    const sinceMs = nowMs - this.#aftermathMs;
    switch (dependency) {
      case 'disk':
        return this.#hadDiskFault(role, sinceMs);
      case 'names':
        return this.#faultsSince(sinceMs).some(({ fault }) => kindOf(fault).effect === 'names');
      case 'zookeeper': {
        // A client gives up on the ensemble after a few attempts, so one bad server can be enough.
        const servers = this.#ofKind('zookeeper');
        return (
          role.kind === 'zkfc' &&
          servers.some((server) => [role, ...servers].some((from) => this.#wasDisturbed(from, server, sinceMs)))
        );
      }
      case 'journal': {
        const source = this.#sources.get(role.id);
        return !isQuorum(
          { voters: this.#ofKind('journalnode') },
          (node) =>
            (source === undefined || !this.#wasDisturbed(node, source, sinceMs)) &&
            (this.#epochs.get(node.id) ?? 0n) <= (this.#epochs.get(role.id) ?? 0n) &&
            !this.#wasDisturbed(role, node, (this.#inSyncAtMs.get(node.id) ?? -Infinity) - this.#aftermathMs),
        );
      }
    }
  }

  /** Whether anything since `sinceMs` could have made a call between these two fail. */
  #wasDisturbed(from: MappedRole, to: MappedRole, sinceMs: number): boolean {
    const isRecent = (untilMs: number | undefined): boolean => untilMs !== undefined && untilMs >= sinceMs;
    const neighbours = this.#roles.filter(({ host }) => host === to.host);
    const use = { ports: to.ports, neighbours, looksUp: true, isNew: false };
    return (
      [this.#downUntilMs.get(to.id), this.#pausedUntilMs.get(to.id), this.#pausedUntilMs.get(from.id)].some(isRecent) ||
      this.#hadDiskFault(to, sinceMs) ||
      obstaclesOn(this.#faultsSince(sinceMs), from, to, use).length > 0
    );
  }

  #hadDiskFault(role: MappedRole, sinceMs: number): boolean {
    return this.#faultsSince(sinceMs).some(
      ({ fault }) => kindOf(fault).effect === 'disk' && involves(fault, placeOf(role)),
    );
  }

  #faultsSince(sinceMs: number): readonly FaultInForce[] {
    return [...this.#faults.values()].flatMap(({ fault, endedMs }) => (endedMs >= sinceMs ? fault : []));
  }

  #ofKind(kind: MappedRole['kind']): readonly MappedRole[] {
    return this.#roles.filter((role) => role.kind === kind);
  }
}
