/**
 * Protocol state that neither the status nor the events carry, and that is polled only while someone looks at it. Each
 * part is present only for the subjects that need it.
 */
import type { Stat } from '../../wire/zookeeper/data/stat.js';

export type InspectionSubject = 'zookeeper' | 'journal' | 'zkfc' | 'znodes';

/** A part that could not be read, and why. */
export interface Unavailable {
  readonly problem: string;
}

export interface Inspection {
  /** Wall clock. */
  readonly atMs: number;
  /** By role. */
  readonly epochs?: ReadonlyMap<string, StoredEpochs>;
  readonly sessions?: readonly OpenSession[] | Unavailable;
  readonly znodes?: ZnodeTree | Unavailable;
  readonly journals?: readonly StoredJournal[] | Unavailable;
  /** The newest fsimage of each NameNode, by role. */
  readonly checkpoints?: ReadonlyMap<string, Checkpoint>;
}

/** A ZooKeeper server's acceptedEpoch and currentEpoch files. */
export interface StoredEpochs {
  readonly accepted: bigint | undefined;
  readonly current: bigint | undefined;
}

export interface OpenSession {
  readonly id: bigint;
  /** When the leader will expire it unless it hears from the client. Wall clock. */
  readonly expiresMs: number | undefined;
  /** Absent if no server that answered has a connection of this session. */
  readonly connection?: { readonly server: string; readonly client: string; readonly timeoutMs: number };
  readonly ephemerals: readonly string[];
  /** It is the inspector's own session. */
  readonly isOwn: boolean;
}

export interface Znode {
  readonly path: string;
  /** Undefined if the znode's ACL denies reading. */
  readonly stat: Stat | undefined;
  /** Undefined if it may not be read, or is too large to fetch every second. */
  readonly data: Buffer | undefined;
  /** Sorted by name. Fewer than `stat.numChildren` if the tree is large. */
  readonly children: readonly Znode[];
}

export interface ZnodeTree {
  /** The server that was read. */
  readonly server: string;
  readonly root: Znode;
}

/** One nameservice's journal on one JournalNode. */
export interface StoredJournal {
  readonly role: string;
  readonly nameservice: string;
  readonly journal: string;
  readonly promisedEpoch: bigint | undefined;
  readonly writerEpoch: bigint | undefined;
  /** Undefined if the JournalNode does not answer. */
  readonly lastTxid: bigint | undefined;
  readonly committedTxid: bigint | undefined;
  /** The latest segment files, in txid order. `lastTxid` is undefined for one that is in progress. */
  readonly segments: readonly { readonly firstTxid: bigint; readonly lastTxid: bigint | undefined }[];
}

export interface Checkpoint {
  readonly txid: bigint;
  readonly wallMs: number;
}
