/**
 * The closed set of events: what happened, in the past tense, for the dashboard, the account and the checks. A host
 * stamps each with time and role (`StampedEvent`); live, they are written as NDJSON, one a line, with bigints as
 * decimal strings. `TraceEvent`s are per-operation facts that only the simulator's checks read.
 */
import type { LabErrorCode } from './errors.js';
import type { QuorumGroups } from './quorum.js';
import type { RunningConfig } from './running-config.js';
import type { OutsideOutcome } from './user-script.js';

export type HaState = 'INITIALIZING' | 'ACTIVE' | 'STANDBY' | 'OBSERVER' | 'STOPPING';

/**
 * The value of a txid, zxid or epoch that the log of one of Apache's daemons does not show. An unknown count is -1 too.
 * logs/events/coverage.ts lists the fields.
 */
export const UNKNOWN = -1n;

export type LabEvent =
  // any role
  | { type: 'RoleStarted'; kind: RoleKind; address: string; port: number; config?: RunningConfig }
  /** `errorCode` is set if a LabError caused the exit. */
  | { type: 'RoleStopped'; code: number; reason: string; errorCode?: LabErrorCode }
  /** It carries the faults in force as of this version of their file. */
  | { type: 'FaultsApplied'; version: number }
  // the supervisor, about a role
  /** `host` is set if one command sent the signal to all roles of that host. */
  | { type: 'RoleKilled'; target: string; pid?: number; cause?: 'power'; host?: string }
  | { type: 'RolePaused' | 'RoleResumed' | 'RoleLaunched' | 'RoleGone'; target: string; pid?: number; host?: string }
  /** `file` is the name of the damaged file, without its directory. */
  | { type: 'StorageCorrupted'; target: string; file: string }
  /** A script or command that would act outside the lab. */
  | { type: 'OutsideCommand'; command: string; outcome: OutsideOutcome }
  // ZooKeeper
  | { type: 'LookingStarted'; round: bigint }
  | { type: 'LeaderElected'; leader: number; round: bigint; zxid: bigint }
  | { type: 'EpochAccepted'; epoch: bigint }
  | { type: 'LeaderEstablished'; epoch: bigint; zxid: bigint; supporters: readonly number[] }
  | { type: 'LeadershipEnded'; reason: string }
  | { type: 'LearnerSynchronized'; learner: number; mode: 'DIFF' | 'SNAP' | 'TRUNC'; zxid: bigint }
  /** Logs and older recordings do not show whether the server is an observer. */
  | { type: 'FollowingEstablished'; leader: number; epoch: bigint; zxid: bigint; isObserver?: true }
  | { type: 'FollowingEnded'; leader: number; reason: string }
  /** The members of the ensemble are others from now on, as this server knows. */
  | { type: 'EnsembleChanged'; zxid: bigint; voters: readonly number[]; groups?: QuorumGroups }
  | { type: 'SessionOpened'; session: bigint; timeoutMs: number; client: string }
  /** An expiry has the negotiated `timeoutMs`, and the `tickMs` to which the server rounds the deadline up. */
  /** `isRequest` means that a log shows only the request to end the session, and not its commit. */
  | {
      type: 'SessionExpired' | 'SessionClosed';
      session: bigint;
      timeoutMs?: number;
      tickMs?: number;
      isRequest?: boolean;
    }
  // JournalNode
  | { type: 'JournalFormatted'; journal: string; namespaceId: number }
  | { type: 'EpochPromised'; journal: string; epoch: bigint; previous: bigint }
  | { type: 'WriterRefused'; journal: string; epoch: bigint; promised: bigint; call: string }
  | { type: 'SegmentStarted'; journal: string; epoch: bigint; firstTxid: bigint }
  | { type: 'SegmentFinalized'; journal: string; epoch: bigint; firstTxid: bigint; lastTxid: bigint }
  /** A finalized segment that it had missed, from another JournalNode. */
  | { type: 'SegmentFetched'; journal: string; firstTxid: bigint; lastTxid: bigint }
  | { type: 'RecoveryAccepted'; journal: string; epoch: bigint; firstTxid: bigint; lastTxid: bigint }
  // NameNode
  | { type: 'HaStateChanged'; from: HaState; to: HaState; txid: bigint }
  | { type: 'WriterEpochEstablished'; epoch: bigint }
  | { type: 'SegmentsRecovered'; lastTxid: bigint; segments: number }
  | { type: 'EditsCaughtUp'; txid: bigint; edits: number }
  | { type: 'BecameActive'; txid: bigint }
  | { type: 'BecameStandby'; txid: bigint }
  | { type: 'QuorumLost'; reason: string }
  | { type: 'CheckpointSaved'; txid: bigint }
  /** A standby could not write an image. It keeps running. */
  | { type: 'CheckpointFailed'; txid: bigint; reason: string }
  /** Not heard of for too long; `dataNode` is its address for data transfer. */
  | { type: 'DataNodeLost'; dataNode: string }
  | { type: 'SafeModeLeft' }
  /** Under the hold `lost-reply`, a write became durable and its reply was discarded. */
  | { type: 'ReplyLost'; operation: string; path: string; txid: bigint }
  // DataNode; a NameNode is told by its host:port
  | { type: 'RegisteredWithNameNode'; nameNode: string }
  /** From now on it obeys this one alone: the newest that said it is active. */
  | { type: 'ActiveAcknowledged'; nameNode: string; txid: bigint }
  // ZKFC
  | { type: 'HealthChanged'; from: HealthState; to: HealthState }
  | { type: 'ElectionJoined' }
  | { type: 'ElectionLeft'; reason: string }
  | { type: 'LockCreated'; session: bigint }
  | { type: 'LockLost'; session: bigint; reason: string }
  | { type: 'ZooKeeperSessionChanged'; to: 'connected' | 'disconnected' | 'expired'; session: bigint }
  | { type: 'BreadcrumbWritten'; nameNode: string }
  | { type: 'BreadcrumbDeleted'; nameNode: string }
  | { type: 'FencingStarted'; target: string }
  | { type: 'ActiveFenced'; target: string; method: string }
  | { type: 'FencingFailed'; target: string; reason: string }
  | { type: 'ActivationRequested'; target: string }
  | { type: 'ActivationFailed'; target: string; reason: string }
  | { type: 'StandbyRequested'; target: string }
  | ProgressEvent;

/**
 * The target of a timer is a NameNode's id, except for 'journal-quorum', whose target is the journal's id,
 * 'leader-contact', whose target is a ZooKeeper server's number, and 'safe-mode', whose target is a host.
 * 'rejoin-election' is a ZKFC's pause after a failed activation or fencing, or after it ceded the active role.
 */
export type TimerName =
  | 'health-check'
  | 'thread-dump'
  | 'graceful-fence'
  | 'fence-method'
  | 'activation'
  | 'rejoin-election'
  | 'journal-quorum'
  | 'leader-contact'
  | 'safe-mode';

/** The steps that a real cluster's logs can prove without showing the values that the step's own event requires. */
export type LoggedStep =
  | 'HealthChanged'
  | 'SessionDisconnected'
  | 'SessionRejected'
  | 'SessionExpired'
  | 'SessionClosed'
  | 'LockLost'
  | 'LockCreated'
  | 'SegmentsRecovered'
  | 'EditsCaughtUp'
  | 'BecameActive'
  | 'BecameStandby';

/** One JournalNode's copy of a segment under recovery. */
export interface SegmentCopy {
  /** The JournalNode's `host:port`. */
  readonly node: string;
  /** Absent if the JournalNode does not have the segment. A number, because only top-level fields are widened. */
  readonly endTxid?: number;
  readonly finalized: boolean;
  readonly writerEpoch: number;
  /** The epoch of an earlier recovery that this JournalNode accepted for the segment. */
  readonly acceptedInEpoch?: number;
}

/** Events that show a protocol step in progress. They change no state, so drills and campaigns do not react to them. */
type ProgressEvent =
  /**
   * The role has been waiting for `target` since `wallMs - elapsedMs`. `timeoutMs` is 0 if there is no limit, and `key`
   * is the configuration key that sets it. `method` belongs to 'fence-method' and `call` to 'journal-quorum'.
   */
  | {
      type: 'TimerStarted';
      timer: TimerName;
      target: string;
      timeoutMs: number;
      elapsedMs: number;
      key?: string;
      method?: string;
      call?: string;
      /** The connection attempt, from 1, if there can be several. */
      attempt?: number;
      attempts?: number;
    }
  /** The wait is over. `expired` is set if the timer ran to its end; older recordings never have it. */
  | { type: 'TimerEnded'; timer: TimerName; target: string; expired?: boolean }
  /** The end of a session that owned ephemeral znodes was committed. A serving follower does not report it. */
  | { type: 'EphemeralsDeleted'; session: bigint; isRequest?: boolean }
  /** A NameNode has begun its transition to active. */
  | { type: 'PromotionStarted'; isForced?: boolean }
  /** Safe mode lasts until SafeModeLeft or the end of the process. */
  | { type: 'SafeModeEntered'; reason: 'startup' | 'manual' | 'resources' | 'unknown' }
  /** Only from logs that do not show all values of the step's own event. */
  | { type: 'StepLogged'; step: LoggedStep; text: string }
  /** The server now votes for `leader`, whose history ends at `zxid` in `epoch`. Repeats of a vote are not emitted. */
  | { type: 'VoteChanged'; round: bigint; leader: number; zxid: bigint; epoch: bigint }
  /** The answers to prepareRecovery for the segment that starts at `firstTxid`. `chosen` is the node of one of them. */
  | { type: 'RecoveryDecided'; firstTxid: bigint; copies: readonly SegmentCopy[]; chosen?: string }
  /** One fencing method has finished. The first is always 'transitionToStandby'. `output` is the end of its output. */
  | { type: 'FencingAttempted'; target: string; method: string; succeeded: boolean; output: string };

export type ProgressEventType = ProgressEvent['type'];

const PROGRESS_EVENTS: Readonly<Record<ProgressEventType, true>> = {
  TimerStarted: true,
  TimerEnded: true,
  SafeModeEntered: true,
  StepLogged: true,
  PromotionStarted: true,
  EphemeralsDeleted: true,
  VoteChanged: true,
  RecoveryDecided: true,
  FencingAttempted: true,
};

export function isProgressEvent({ type }: { readonly type: string }): boolean {
  return Object.hasOwn(PROGRESS_EVENTS, type);
}

export type RoleKind = 'zookeeper' | 'journalnode' | 'namenode' | 'zkfc' | 'datanode' | 'kdc' | 'client';

/** org.apache.hadoop.ha.HealthMonitor.State */
export type HealthState =
  'INITIALIZING' | 'SERVICE_NOT_RESPONDING' | 'SERVICE_HEALTHY' | 'SERVICE_UNHEALTHY' | 'HEALTH_MONITOR_FAILED';

export type StampedEvent = LabEvent & {
  /** Wall clock, milliseconds since 1970. */
  readonly wallMs: number;
  /** The emitting instance: `zk1`, `nn2`, `zkfc1`, `lab`. */
  readonly role: string;
};

type WideKey<Event> = Event extends unknown
  ? { [Key in keyof Event]: Event[Key] extends bigint ? Key : never }[keyof Event]
  : never;

/** Fields of 64 bits, in whatever event they stand: in a file they are decimal strings. The compiler keeps it whole. */
export const WIDE_FIELDS: Readonly<Record<WideKey<LabEvent> & string, true>> = {
  round: true,
  zxid: true,
  epoch: true,
  session: true,
  previous: true,
  promised: true,
  firstTxid: true,
  lastTxid: true,
  txid: true,
};

/** Facts for checks, one an operation. Bytes are given as short digests, so that a trace can be kept. */
export type TraceEvent =
  // ZAB
  | { type: 'TxnLogged'; zxid: bigint; digest: string }
  | { type: 'TxnAcked'; zxid: bigint }
  | { type: 'TxnCommitted'; zxid: bigint; digest: string }
  | { type: 'LogTruncated'; zxid: bigint }
  | { type: 'SnapshotRestored'; zxid: bigint }
  /** One from a leader is on disk, too. */
  | { type: 'SnapshotStored'; zxid: bigint }
  | { type: 'HistoryLoaded'; zxid: bigint; currentEpoch: bigint; acceptedEpoch: bigint }
  /** After a write error the server starts again from its disk, within the same process. */
  | { type: 'MemoryDiscarded' }
  | { type: 'LeaderServing'; epoch: bigint; zxid: bigint }
  /** A server that looks for a leader tells of its candidate. */
  | { type: 'VoteTold'; round: bigint }
  /** A round of our own is over: these servers' votes, of this very round, elected `leader`. */
  | { type: 'VotesCounted'; leader: number; supporters: readonly number[] }
  /** acceptedEpoch or currentEpoch is on disk. */
  | { type: 'EpochStored'; which: 'accepted' | 'current'; epoch: bigint }
  /** LEADERINFO or ACKEPOCH goes out: from here on others rely on our accepted epoch. */
  | { type: 'EpochTold'; epoch: bigint }
  /** A client is told of a state as of this zxid. */
  | { type: 'ReplyRead'; session: bigint; zxid: bigint }
  | { type: 'EphemeralCreated'; path: string; session: bigint; zxid: bigint }
  | { type: 'EphemeralDeleted'; path: string; session: bigint; zxid: bigint }
  | { type: 'SessionEndedAt'; session: bigint; zxid: bigint }
  // QJM
  | { type: 'EditsWritten'; journal: string; epoch: bigint; firstTxid: bigint; lastTxid: bigint; digest: string }
  /** What a JournalNode answered to prepareRecovery. */
  | {
      type: 'RecoveryPrepared';
      journal: string;
      epoch: bigint;
      firstTxid: bigint;
      /** undefined: it has nothing of the segment. */
      lastTxid: bigint | undefined;
      finalized: boolean;
      acceptedInEpoch: bigint | undefined;
      lastWriterEpoch: bigint;
    }
  | { type: 'EditsAcknowledged'; epoch: bigint; firstTxid: bigint; lastTxid: bigint; digest: string }
  // HA
  | { type: 'MutationAcknowledged'; operation: string; path: string; txid: bigint }
  | { type: 'MutationServed'; path: string; epoch: bigint }
  // Data
  /** A DataNode removes a replica on the word of a NameNode. */
  | { type: 'ReplicaDeleted'; blockId: bigint; nameNode: string };

export type StampedTrace = TraceEvent & {
  readonly nowMs: number;
  readonly role: string;
  /** 1 for the first process of this role, and so on. */
  readonly incarnation: number;
};
