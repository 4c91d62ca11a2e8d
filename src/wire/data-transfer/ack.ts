/**
 * What a writer is told of each packet: one status for each DataNode of the pipeline, the nearest first. The flags say
 * the same with room for congestion, which only dfs.pipeline.ecn uses. Mirrors
 * org.apache.hadoop.hdfs.protocol.datatransfer.PipelineAck.
 */
import { PipelineAckProto, Status } from '../hadoop/gen/data-transfer.js';
import { encodeDelimited } from './delimited.js';

/** Of an acknowledgement that belongs to no packet: a DataNode restarts, or has lost the next one. */
export const UNKNOWN_SEQNO = -2;

const STATUS_BITS = 0x0f;

export function encodePipelineAck(seqno: number, replies: readonly Status[], downstreamNanos = 0n): Buffer {
  return encodeDelimited(PipelineAckProto, {
    seqno: BigInt(seqno),
    reply: [...replies],
    flag: [...replies],
    downstreamAckTimeNanos: downstreamNanos,
  });
}

/** The statuses of an acknowledgement, whichever way it tells them. */
export function statusesOf(ack: PipelineAckProto): Status[] {
  return ack.flag.length > 0 ? ack.flag.map((flag) => (flag & STATUS_BITS) as Status) : ack.reply;
}

/** The DataNode restarts, and the writer is to wait for it; undefined in any other acknowledgement. */
export function outOfBandStatus(ack: PipelineAckProto): Status | undefined {
  if (Number(ack.seqno) !== UNKNOWN_SEQNO) return undefined;
  return ack.reply.find((status) => status >= Status.OOB_RESTART && status <= Status.OOB_RESERVED3);
}
