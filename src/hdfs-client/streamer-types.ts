/** What a Streamer (streamer.ts) is told and what it asks for. */
import type { LabError } from '../base/errors.js';
import type { TimerEffect, TimerInput } from '../base/machine.js';
import type { Target } from './blocks/options.js';
import type { OpWriteBlockProto_BlockConstructionStage as Stage } from '../wire/hadoop/gen/data-transfer.js';
import type { DatanodeInfoProto, ExtendedBlockProto } from '../wire/hadoop/gen/hdfs.js';
import type { TokenProto } from '../wire/hadoop/gen/security.js';
import type { OutPacket } from './packets.js';

export interface OpenBlock {
  readonly block: ExtendedBlockProto;
  readonly targets: readonly Target[];
  readonly token: TokenProto;
}

export type StreamerInput =
  | { readonly type: 'packet'; readonly packet: OutPacket }
  /** A block to write to, of `allocate`; or one with another DataNode, of `replace`. */
  | { readonly type: 'located'; readonly open: OpenBlock }
  | { readonly type: 'ready' }
  /** The NameNode has taken the block back. */
  | { readonly type: 'abandoned' }
  | { readonly type: 'acknowledged'; readonly seqno: number }
  /** `bad`: which DataNode of the pipeline is to blame. */
  | { readonly type: 'broken'; readonly bad: number }
  | { readonly type: 'transferred'; readonly ok: boolean }
  | { readonly type: 'renewed'; readonly generationStamp: bigint; readonly token: TokenProto }
  | { readonly type: 'updated' }
  /** The NameNode refuses. `later`: but not for ever. `isFull`: a quota has no room for more. */
  | { readonly type: 'refused'; readonly error: LabError; readonly later: boolean; readonly isFull?: boolean }
  /** A reader may have seen what was written so far. */
  | { readonly type: 'flushed' }
  /** All packets have been given: the file is to be completed when they are there. */
  | { readonly type: 'end' }
  | { readonly type: 'completed'; readonly done: boolean }
  | TimerInput<'again' | 'heartbeat'>;

export type StreamerEffect =
  | {
      readonly type: 'allocate';
      readonly previous: ExtendedBlockProto | undefined;
      readonly excluded: readonly DatanodeInfoProto[];
    }
  | { readonly type: 'abandon'; readonly block: ExtendedBlockProto }
  | {
      readonly type: 'connect';
      readonly open: OpenBlock;
      readonly stage: Stage;
      readonly acknowledgedBytes: number;
      readonly sentBytes: number;
      readonly generationStamp: bigint;
    }
  | { readonly type: 'send'; readonly packet: OutPacket }
  | { readonly type: 'heartbeat' }
  | { readonly type: 'disconnect' }
  | {
      readonly type: 'replace';
      readonly open: OpenBlock;
      readonly excluded: readonly DatanodeInfoProto[];
    }
  | { readonly type: 'transfer'; readonly open: OpenBlock; readonly from: Target; readonly to: Target }
  | { readonly type: 'renew'; readonly block: ExtendedBlockProto }
  | {
      readonly type: 'update';
      readonly old: ExtendedBlockProto;
      readonly renewed: ExtendedBlockProto;
      readonly targets: readonly Target[];
    }
  /** Up to this packet all is on the DataNodes. */
  | { readonly type: 'progress'; readonly seqno: number }
  | { readonly type: 'complete'; readonly last: ExtendedBlockProto | undefined }
  | { readonly type: 'closed' }
  /** `why`: of the file as a whole; otherwise the NameNode's own word. */
  | { readonly type: 'fail'; readonly why?: string; readonly error?: LabError }
  | TimerEffect<'again' | 'heartbeat'>;

export interface StreamerOptions {
  readonly replication: number;
  /** dfs.client.block.write.retries */
  readonly blockRetries: number;
  /** dfs.client.write.exclude.nodes.cache.expiry.interval.millis */
  readonly excludedMs: number;
  /** dfs.client.block.write.locateFollowingBlock.retries */
  readonly nameNodeRetries: number;
  /** dfs.client.block.write.locateFollowingBlock.initial.delay.ms; then twice as long each time. */
  readonly retryMs: number;
  readonly heartbeatMs: number;
  /** dfs.client.block.write.replace-datanode-on-failure.* */
  readonly replace: {
    readonly policy: 'DEFAULT' | 'ALWAYS' | 'NEVER' | 'DISABLE';
    readonly bestEffort: boolean;
    readonly minReplication: number;
  };
  /** Appending: the last block, which has room. */
  readonly append?: OpenBlock;
  /** Appending: the last block, which is left as it is. */
  readonly previous?: ExtendedBlockProto;
}
