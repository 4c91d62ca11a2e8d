/**
 * Where the two halves of a ZooKeeper server meet. The server half (`ReplicatedServer`, in server/ and tree/) knows
 * clients, sessions and the tree; the peer half (`Consensus`, in election/, zab/ and storage/) knows the log, epochs
 * and the other servers. Neither imports the other: quorum-peer.ts joins them through these types.
 */
import type { ReconfigRequest } from '../wire/zookeeper/client/reconfig.js';
import type { ErrorCode } from '../wire/zookeeper/error-code.js';
import type { TxnHeader } from '../wire/zookeeper/txn/header.js';
import type { Endpoint } from '../base/endpoint.js';
import type { Distribution } from './latency.js';
import type { Membership } from './membership.js';

/**
 * A transaction: `bytes` is jute TxnHeader + record + (3.8) optional digest, as it stands in PROPOSAL packets and in
 * the log.
 */
export interface Txn {
  readonly zxid: bigint;
  readonly header: TxnHeader;
  readonly bytes: Buffer;
}

/**
 * A client's request that needs the leader (all writes, createSession, closeSession, sync). As in a quorum REQUEST
 * packet.
 */
export interface Request {
  readonly sessionId: bigint;
  readonly cxid: number;
  /** ZooDefs.OpCode */
  readonly op: number;
  /** The jute request record, without the RequestHeader. */
  readonly body: Buffer;
  readonly authInfo: readonly { readonly scheme: string; readonly id: string }[];
  /** The server whose client sent it: our own sid, or the learner's. */
  readonly origin: number;
}

/**
 * Sessions and tree as org.apache.zookeeper.server.util.SerializeUtils.serializeSnapshot lays them out, without the
 * digest that FileSnap writes behind them.
 */
export interface Snapshot {
  readonly zxid: bigint;
  /** The sum over all nodes, as transactions have it; undefined where they have none. */
  readonly digest: bigint | undefined;
  /** The server has dropped the state in the middle of it: what was taken is of no use. */
  readonly isLost: boolean;
  /** About so many bytes more; undefined: there is no more. `room`: where they are put, if they fit. */
  take(bytes: number, room?: Buffer): Buffer | undefined;
  /** No more will be taken. Idempotent. */
  close(): void;
}

/** The other way round. What is thrown is LabError MALFORMED, and leaves the server's state empty. */
export interface SnapshotSink {
  /** Whole records. */
  push(records: Uint8Array): void;
  end(): void;
}

/**
 * Implemented by the server half, called by the peer half. All calls are synchronous, on the one thread, in zxid order.
 */
export interface ReplicatedServer {
  /**
   * Leader only: turns a request into the transaction with this zxid (possibly an error transaction). Outstanding, not
   * yet applied, changes count.
   */
  prepare(request: Request, zxid: bigint): Txn;
  /**
   * Applies a committed transaction: tree, sessions, watches, and the reply if `request.origin` is us (matched by
   * session and cxid).
   */
  apply(txn: Txn): void;
  /**
   * The point where what was submitted before is applied (reply to `sync`, and where the server is alone, to reads that
   * were submitted): only ever called for requests of our clients.
   */
  syncDone(request: Request): void;
  /** zxid of the last applied transaction. */
  readonly lastProcessedZxid: bigint;
  /**
   * A transaction of our own log, at the start: applied to history that may hold it already (a snapshot of Apache's is
   * ahead of its zxid here and there). It need not be committed yet, and nobody waits for it.
   */
  replay(txn: Txn): void;
  /** The state of this moment, to be taken piece by piece while everything goes on. */
  snapshot(): Snapshot;
  /** Replaces all state, beginning at once, by a snapshot that comes in pieces. */
  restore(zxid: bigint): SnapshotSink;
  /** Back to an empty tree at zxid 0 (before history is loaded again). */
  reset(): void;
  /**
   * The role in the ensemble from now on; clients are served only in a serving one. On `looking` every client
   * connection is closed.
   */
  setServing(mode: 'looking' | 'read-only' | 'leader' | 'follower' | 'observer' | 'standalone'): void;
  /** /zookeeper/config: who is in the ensemble. `logged`: by our log, which may hold a change that is not agreed on. */
  readonly members: { set(members: Membership): void; readonly logged: Membership | undefined };
  /** Clients connect there from now on. Rejects LabError `ADDRESS_IN_USE` / `ADDRESS_NOT_AVAILABLE`. */
  listen(at?: Endpoint): Promise<void>;
  /** Leader: a learner says these sessions (id -> timeoutMs) were heard from. */
  touchSessions(sessions: ReadonlyMap<bigint, number>): void;
  /** Learner: sessions heard from since the last call (for the PING answer). */
  takeTouchedSessions(): Map<bigint, number>;
  /** Leader: a learner took over this session's connection; false if it is not alive. */
  adoptSession(sessionId: bigint, timeoutMs: number, sid: number): boolean;
  /** Learner: the leader's answer to `Consensus.revalidate`. */
  revalidated(sessionId: bigint, valid: boolean): void;
}

export interface ObserverStatus {
  readonly sid: number;
  /** Where it connected from. */
  readonly address: string;
  readonly connectedMs: number;
  readonly queuedBytes: number;
}

/** Implemented by the peer half, called by the server half. */
export interface Consensus {
  readonly sid: number;
  readonly mode: 'looking' | 'read-only' | 'leader' | 'follower' | 'observer' | 'standalone';
  /** Epoch part of the zxids being made, for `srvr` and new session ids. */
  readonly epoch: bigint;
  /**
   * A server alone that has not done all it was asked for: as there, a read that comes now has its turn behind that,
   * whoever asked, and is submitted as well.
   */
  readonly isBusy: boolean;
  /**
   * Hands a request to the leader's pipeline (this server may be the leader). Dropped without a word if there is none:
   * the client's connection is closed by setServing then. No transaction is applied within this call, or `revalidate`.
   */
  submit(request: Request): void;
  /** Learner: asks the leader whether the session is alive and makes us its server. */
  revalidate(sessionId: bigint, timeoutMs: number): void;
  /** What this request makes of the ensemble with the transaction `version`; or an ErrorCode. Leader only. */
  reconfigured(request: ReconfigRequest, version: bigint): Membership | ErrorCode;
  /** For `mntr`, `stat`, `/jmx`-like views. */
  status(): {
    leader: number | undefined;
    followers: number;
    syncedFollowers: number;
    pendingSyncs: number;
    /** Of a leader: those that are up to date. */
    observers: readonly ObserverStatus[];
    lastLoggedZxid: bigint;
    lastCommittedZxid: bigint;
    currentEpoch: bigint;
    acceptedEpoch: bigint;
    /** How long things took, and how many there were, by the names of the metrics. */
    times: Readonly<Record<string, Distribution>>;
    counts: Readonly<Record<string, number>>;
    /** Syncs of the log that took longer than they should. */
    slowSyncs: number;
    /** Since when we lead, by the monotonic clock. */
    leadingSinceMs?: number | undefined;
  };
}
