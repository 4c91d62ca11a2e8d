/** Reads an edits file as it lies on disk, damage included if that is wanted. */
import { ByteReader } from '../../../base/bytes.js';
import { LabError } from '../../../base/errors.js';
import { decodeBody, type EditOp } from '../../../wire/edits/ops/ops.js';
import { readFrame } from '../../../wire/edits/segment/frame.js';
import { SEGMENT_HEADER_SIZE, decodeSegmentHeader, layoutIn } from '../../../wire/edits/segment/header.js';

export interface TxOp {
  readonly txid: bigint;
  readonly op: EditOp;
}

/** Opcode, length and txid in front of a body, the checksum behind it. */
const BEFORE_BODY = 13;
const AFTER_BODY = 4;

/** Throws LabError CORRUPT. */
export function layoutVersionOf(file: Buffer): number {
  const header = decodeSegmentHeader(file);
  if (!header.ok) throw new LabError('CORRUPT', header.reason);
  return header.layoutVersion;
}

/** With `recover`, what cannot be read is passed over; otherwise it throws LabError once what precedes it is out. */
export function* readBinaryEdits(file: Buffer, recover: boolean): Generator<TxOp> {
  const layout = layoutIn(file);
  for (let at = SEGMENT_HEADER_SIZE; ;) {
    const read = readFrame(file, at);
    try {
      if (read.kind === 'end' || read.kind === 'padding') return;
      if (read.kind === 'torn') throw new LabError('CORRUPT', `the file ends within the operation at offset ${at}`);
      if (read.kind === 'corrupt') throw new LabError('CORRUPT', `at offset ${at}: ${read.reason}`);
      const body = new ByteReader(file, at + BEFORE_BODY, at + read.length - AFTER_BODY);
      yield { txid: read.txid, op: decodeBody(read.opcode, body, layout) };
      at += read.length;
    } catch (error) {
      if (!recover || !(error instanceof LabError)) throw error;
      at += read.kind === 'op' ? read.length : 1;
    }
  }
}
