/** What the account of one nameservice remembers. It is immutable plain data of bounded size. */
import { controllerOf, mappedRoles, seenBy, type ClusterMap, type MappedRole } from '../base/cluster-map.js';
import type { LabEvent } from '../base/events.js';
import type { FaultInForce, Party } from '../base/fault.js';
import { isQuorum, type QuorumGroups } from '../base/quorum.js';
import { rememberLast } from '../base/remember-last.js';
import type { RunningConfig } from '../base/running-config.js';
import type { Span } from './ledger.js';
import type { Change } from './parts.js';
import type { Cause, Period, Promoted, Takeover } from './takeover.js';

export interface Member extends Pick<MappedRole, 'id' | 'kind' | 'host' | 'ports' | 'sid' | 'nameNodeId'> {
  /** A NameNode's ZKFC. */
  readonly zkfc?: string | undefined;
}

/** A step of a drill or campaign, reported just before it acts. */
export interface Injection {
  readonly atMs: number;
  readonly text: string;
  /** The roles and hosts that it affects, if they are known. */
  readonly targets?: readonly Party[] | undefined;
}

/** What a command did to a role, or to a whole host. */
export type Injected = Change & { readonly verb: 'killed' | 'paused' | 'lost power' };

/** A fault, or processes that do not run or answer. */
export interface Disturbance extends Cause {
  /** Its own id, so that it can serve as a cause. */
  readonly disturbanceIds: readonly [number];
  readonly kind: 'down' | 'paused' | 'silent' | 'fault';
  readonly role?: string | undefined;
  readonly fault?: FaultInForce | undefined;
  readonly isAbort?: boolean | undefined;
  /** The cluster ended the process by itself: it aborted, or was fenced. */
  readonly isEffect?: boolean;
  /** The ids of the disturbances that made it abort. */
  readonly origins?: readonly number[] | undefined;
  readonly injected?: Injected | undefined;
  /** The ZooKeeper server that led when it began. */
  readonly leader?: string | undefined;
  readonly endedMs?: number | undefined;
}

/** The ids for the next disturbance. The latest one is never dropped, so no id is used twice. */
export const nextDisturbanceIds = ({ disturbances }: Account): readonly [number] => [
  (disturbances.at(-1)?.disturbanceIds[0] ?? 0) + 1,
];

/** The disturbances that a cause names, as far as the account still has them. */
export const partsOf = (
  { disturbances }: Account,
  { disturbanceIds = [] }: Pick<Cause, 'disturbanceIds'>,
): readonly Disturbance[] =>
  disturbanceIds
    .map((id) => disturbances.findLast((each) => each.disturbanceIds[0] === id))
    .filter((each) => each !== undefined);

export type RunningTimer = Omit<Extract<LabEvent, { type: 'TimerStarted' }>, 'type' | 'elapsedMs'> & {
  readonly role: string;
  readonly startedMs: number;
};

export interface Lock {
  readonly zkfc: string;
  readonly session: bigint | undefined;
  /** When the process that owned the session ended, or opened another. A ZKFC does not resume an earlier session. */
  readonly orphanedMs?: number;
  /** The lock before it, if no event had shown that one's end. */
  readonly former?: Pick<Lock, 'zkfc' | 'session'> | undefined;
  /** That process was stopped, and not killed. */
  readonly isStopped?: boolean;
  /** A leader has expired the session. The lock stays until that is committed. */
  readonly expiry?: Span | undefined;
}

/** What a role's current process has reported. */
export interface RoleFacts {
  /** When the lab last launched the role. It is down until it reports its start. */
  readonly launchedMs?: number;
  /** When a start of a role that was down last failed. */
  readonly failedStartMs?: number;
  /** A NameNode believes that it is active. */
  readonly isActive?: boolean;
  /** Another NameNode has obtained a newer epoch since, so this one cannot commit edits. */
  readonly isSuperseded?: boolean;
  /** A NameNode's transition to active has not ended. It continues even if the ZKFC has given up on it. */
  readonly isPromotionOpen?: boolean;
  readonly isObserver?: boolean;
  readonly isInSafeMode?: boolean;
  /** When a NameNode last entered safe mode. */
  readonly safeModeMs?: number;
  /** A NameNode is in a safe mode that an operator has requested. */
  readonly isKeptSafe?: boolean;
  /** A NameNode has discarded a reply under the hold `lost-reply`. */
  readonly hasLostReply?: boolean;
  /** A health check of a ZKFC has failed since it joined the election. It leaves once its current step is over. */
  readonly hasFailedCheck?: boolean;
  /** The latest health check of a ZKFC got no answer. */
  readonly isUnanswered?: boolean;
  /** When a ZKFC began the fencing that it has not finished. That goes on even if it has lost the lock. */
  readonly fencingMs?: number | undefined;
  /** A ZKFC has asked its NameNode to become active since it took the lock. */
  readonly isPromoting?: boolean;
  /** When a ZKFC's latest `activation` timer ended in time. Undefined while its request is still pending. */
  readonly answeredMs?: number | undefined;
  /** A ZKFC has left the election. */
  readonly hasLeft?: boolean;
  readonly joinedMs?: number;
  /** When a ZKFC last connected to ZooKeeper, and when it lost that connection. */
  readonly connectedMs?: number;
  readonly disconnectedMs?: number | undefined;
  /** The last session of a ZKFC that it found expired. */
  readonly refusedSession?: bigint | undefined;
  /** A ZKFC's latest fencing wait ended with a timeout. */
  readonly hasTimedOut?: boolean;
  /** A ZooKeeper server is looking for a leader. */
  readonly isLooking?: boolean;
}

export interface Account {
  readonly members: readonly Member[];
  readonly isAutomatic: boolean;
  readonly facts: ReadonlyMap<string, RoleFacts>;
  /** The NameNode that was promoted last. */
  readonly active?: string | undefined;
  readonly lock?: Lock | undefined;
  /** The last lock, if only a request has shown its release. ZooKeeper can lose a request with its leader. */
  readonly unconfirmed?: Lock | undefined;
  /** Since when no session has held the lock. */
  readonly unlockedMs?: number | undefined;
  /** The ZooKeeper server that became leader last. */
  readonly leader?: string | undefined;
  readonly leaderSinceMs?: number | undefined;
  /** Since when the ZooKeeper servers that run and have a leader have been no quorum. */
  readonly leaderlessMs?: number | undefined;
  /** The latest such period that has ended. */
  readonly lastLeaderless?: { readonly fromMs: number; readonly toMs: number } | undefined;
  /** Those in force and the latest that have ended, oldest first. */
  readonly disturbances: readonly Disturbance[];
  /** The latest step. `isSeen` means that an event has shown its effect. */
  readonly injection?: (Injection & { readonly isSeen?: boolean }) | undefined;
  readonly timers: readonly RunningTimer[];
  /** The ids of ZooKeeper's voting servers. Until they are known, every server counts. */
  readonly voters?: readonly number[] | undefined;
  /** Their groups and weights, if they have any. */
  readonly groups?: QuorumGroups | undefined;
  /** The timeouts that a ZKFC has reported at its start. */
  readonly timeouts?: Partial<RunningConfig['zkfc']>;
  /** The latest waits, because a failover begins before its first symptom. */
  readonly spans: readonly Span[];
  /** Since the previous failover: the periods in which this one could not proceed until an operator acted. */
  readonly repairWaits?: readonly Period[] | undefined;
  /** When the edit log's current segment began. */
  readonly segmentMs?: number | undefined;
  /** The end of the previous failover. The next one cannot begin earlier. */
  readonly settledMs: number;
  readonly running?: Takeover | undefined;
  readonly last?: Promoted | undefined;
}

/** Every field is present from the start. V8 copies and reads objects of one shape several times faster. */
export function accountOfMembers(members: readonly Member[], isAutomatic: boolean): Account {
  return {
    members,
    isAutomatic,
    facts: new Map(),
    active: undefined,
    lock: undefined,
    unconfirmed: undefined,
    unlockedMs: undefined,
    leader: undefined,
    leaderSinceMs: undefined,
    leaderlessMs: undefined,
    lastLeaderless: undefined,
    disturbances: [],
    injection: undefined,
    timers: [],
    voters: undefined,
    groups: undefined,
    timeouts: undefined,
    spans: [],
    repairWaits: undefined,
    segmentMs: undefined,
    settledMs: -Infinity,
    running: undefined,
    last: undefined,
  };
}

export function newAccount(map: ClusterMap, nameservice: string = map.nameservice): Account {
  const own = seenBy(map, nameservice);
  const members = mappedRoles(own).map((role) =>
    role.kind === 'namenode' ? { ...role, zkfc: controllerOf(own, role.id)?.id } : role,
  );
  return accountOfMembers(members, own.automaticFailover);
}

const indexOf = rememberLast((members: readonly Member[]) => ({
  byId: new Map<string | undefined, Member>(members.toReversed().map((member) => [member.id, member])),
  byKind: Map.groupBy(members, ({ kind }) => kind),
}));

export const memberOf = ({ members }: Account, id: string | undefined): Member | undefined =>
  indexOf(members).byId.get(id);

export const membersOf = ({ members }: Account, kind: Member['kind']): readonly Member[] =>
  indexOf(members).byKind.get(kind) ?? [];

export const votersOf = (account: Account): readonly Member[] =>
  membersOf(account, 'zookeeper').filter(
    ({ sid }) => sid === undefined || !account.voters?.length || account.voters.includes(sid),
  );

/** Whether the ZooKeeper servers for which `counts` holds are a quorum. */
export const formQuorum = (account: Account, counts: (server: Member) => boolean): boolean =>
  isQuorum({ voters: votersOf(account), groups: account.groups }, counts);

/** The id of a ZKFC's NameNode. */
export const monitoredBy = ({ members }: Account, zkfc: string): string | undefined =>
  members.find((member) => member.zkfc === zkfc)?.id;

export const activeZkfcOf = (account: Account): string | undefined => memberOf(account, account.active)?.zkfc;

export const factsOf = ({ facts }: Account, id: string | undefined): RoleFacts => facts.get(id ?? '') ?? {};

export function withFacts(account: Account, id: string, change: RoleFacts): Account {
  return { ...account, facts: new Map(account.facts).set(id, { ...factsOf(account, id), ...change }) };
}

export function withRunning(account: Account, change: (running: Takeover) => Takeover): Account {
  return account.running === undefined ? account : { ...account, running: change(account.running) };
}
