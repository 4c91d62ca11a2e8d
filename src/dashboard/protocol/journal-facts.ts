/** What events reveal about the JournalNodes, and about the NameNodes as writers and readers of the journal. */
import type { SegmentCopy, StampedEvent } from '../../base/events.js';
import { withEntry, withLast } from './collections.js';

const MAX_SEGMENTS = 24;
const MAX_REJECTIONS = 12;

export interface Segment {
  readonly firstTxid: bigint;
  /** Undefined if the segment is in progress and its length is unknown. */
  readonly lastTxid: bigint | undefined;
  readonly inProgress: boolean;
  /** The epoch of the writer that started it. */
  readonly epoch?: bigint;
}

/** One journal on one JournalNode. */
export interface NodeJournal {
  readonly role: string;
  readonly journal: string;
  readonly promisedEpoch?: bigint;
  readonly writerEpoch?: bigint;
  /** The latest ones, in txid order. */
  readonly segments: readonly Segment[];
  /** The last recovery that it accepted. */
  readonly accepted?: { readonly epoch: bigint; readonly firstTxid: bigint; readonly lastTxid: bigint };
}

/** Calls of one writer epoch that one JournalNode rejected. `call` and `wallMs` describe the last of them. */
export interface Rejection {
  readonly role: string;
  readonly journal: string;
  readonly epoch: bigint;
  readonly promised: bigint;
  readonly call: string;
  readonly count: number;
  readonly wallMs: number;
}

export interface Recovery {
  readonly epoch: bigint;
  readonly startedMs: number;
  /** Absent if there was no segment, and in recordings that have no RecoveryDecided events. */
  readonly decision?: { readonly firstTxid: bigint; readonly copies: readonly SegmentCopy[]; readonly chosen?: string };
  /** Absent until the recovery is complete. */
  readonly result?: { readonly lastTxid: bigint; readonly segments: number; readonly wallMs: number };
}

export interface NameNodeFacts {
  /** Its last attempt to become the writer. */
  readonly recovery?: Recovery;
  readonly checkpoint?: { readonly txid: bigint; readonly wallMs: number };
  /** Cleared when it becomes the writer again. */
  readonly quorumLost?: { readonly reason: string; readonly wallMs: number } | undefined;
}

export interface JournalFacts {
  /** By role and journal id. */
  readonly nodes: ReadonlyMap<string, NodeJournal>;
  readonly rejections: readonly Rejection[];
  /** By role. */
  readonly nameNodes: ReadonlyMap<string, NameNodeFacts>;
}

export const NO_JOURNAL_FACTS: JournalFacts = { nodes: new Map(), rejections: [], nameNodes: new Map() };

export function foldJournal(facts: JournalFacts, event: StampedEvent): JournalFacts {
  const { role, wallMs } = event;
  switch (event.type) {
    case 'JournalFormatted':
      return withNode(facts, event, () => ({ promisedEpoch: 0n, writerEpoch: 0n, segments: [] }));
    case 'EpochPromised':
      return withNode(facts, event, () => ({ promisedEpoch: event.epoch }));
    case 'SegmentStarted': {
      const { epoch, firstTxid } = event;
      return withNode(facts, event, ({ segments }) => ({
        promisedEpoch: epoch,
        writerEpoch: epoch,
        segments: withSegment(segments, { firstTxid, lastTxid: undefined, inProgress: true, epoch }),
      }));
    }
    case 'SegmentFinalized':
    case 'SegmentFetched': {
      const segment = { firstTxid: event.firstTxid, lastTxid: event.lastTxid, inProgress: false };
      return withNode(facts, event, ({ segments }) => ({ segments: withSegment(segments, segment) }));
    }
    case 'RecoveryAccepted': {
      const { epoch, firstTxid, lastTxid } = event;
      return withNode(facts, event, () => ({ promisedEpoch: epoch, accepted: { epoch, firstTxid, lastTxid } }));
    }
    case 'WriterRefused': {
      const { journal, epoch, promised, call } = event;
      const same = facts.rejections.find((old) => old.role === role && old.journal === journal && old.epoch === epoch);
      const rejection = { role, journal, epoch, promised, call, wallMs, count: (same?.count ?? 0) + 1 };
      const others = facts.rejections.filter((old) => old !== same);
      return { ...facts, rejections: withLast(others, rejection, MAX_REJECTIONS) };
    }
    case 'WriterEpochEstablished':
      return withNameNode(facts, role, { recovery: { epoch: event.epoch, startedMs: wallMs }, quorumLost: undefined });
    case 'RecoveryDecided':
      return withRecovery(facts, role, { decision: event });
    case 'SegmentsRecovered':
      return withRecovery(facts, role, { result: event });
    case 'CheckpointSaved':
      return withNameNode(facts, role, { checkpoint: event });
    case 'QuorumLost':
      return withNameNode(facts, role, { quorumLost: event });
    default:
      return facts;
  }
}

function withNode(
  facts: JournalFacts,
  { role, journal }: { readonly role: string; readonly journal: string },
  change: (node: NodeJournal) => Partial<NodeJournal>,
): JournalFacts {
  const key = `${role} ${journal}`;
  const node = facts.nodes.get(key) ?? { role, journal, segments: [] };
  return { ...facts, nodes: withEntry(facts.nodes, key, { ...node, ...change(node) }) };
}

function withSegment(segments: readonly Segment[], segment: Segment): readonly Segment[] {
  const { firstTxid } = segment;
  return [
    ...segments.filter((old) => old.firstTxid < firstTxid),
    { ...segments.find((old) => old.firstTxid === firstTxid), ...segment },
    ...segments.filter((old) => old.firstTxid > firstTxid),
  ].slice(-MAX_SEGMENTS);
}

function withNameNode(facts: JournalFacts, role: string, news: NameNodeFacts): JournalFacts {
  return { ...facts, nameNodes: withEntry(facts.nameNodes, role, { ...facts.nameNodes.get(role), ...news }) };
}

function withRecovery(facts: JournalFacts, role: string, news: Partial<Recovery>): JournalFacts {
  const recovery = facts.nameNodes.get(role)?.recovery;
  return recovery === undefined ? facts : withNameNode(facts, role, { recovery: { ...recovery, ...news } });
}
