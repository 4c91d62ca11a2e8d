/** What `hdfs oev` makes of operations: XML, an edits file, or counts. */
import { ByteWriter } from '../../../base/bytes.js';
import { opNames } from '../../../wire/edits/ops/op-names.js';
import { encodeBody, opcodeOf } from '../../../wire/edits/ops/ops.js';
import { encodeOp } from '../../../wire/edits/segment/frame.js';
import { SEGMENT_HEADER } from '../../../wire/edits/segment/header.js';
import type { TxOp } from './binary-input.js';
import type { Fields } from './columns.js';
import { COLUMNS } from './ops.js';
import { nodeText } from './stanza.js';

export interface Visitor {
  start(version: number): void;
  visit(operation: TxOp): void;
  /** `error`: why there is no more. */
  close(error?: Error): void;
}

export function xmlVisitor(write: (text: string) => void): Visitor {
  return {
    start(version) {
      write('<?xml version="1.0" encoding="UTF-8" standalone="yes"?>\n<EDITS>\n');
      write(nodeText(['EDITS_VERSION', String(version)], '  '));
    },
    visit({ txid, op }) {
      const data = COLUMNS[op.type].flatMap((column) => column.show(op as unknown as Fields));
      write(
        nodeText(
          [
            'RECORD',
            [
              ['OPCODE', op.type],
              ['DATA', [['TXID', String(txid)], ...data]],
            ],
          ],
          '  ',
        ),
      );
    },
    close(error) {
      write('</EDITS>\n');
      if (error !== undefined) write(nodeText(['ERROR', error.message], ''));
    },
  };
}

export function binaryVisitor(write: (bytes: Buffer) => void): Visitor {
  const writer = new ByteWriter();
  return {
    start: () => write(SEGMENT_HEADER),
    visit({ txid, op }) {
      encodeBody(writer, op);
      write(encodeOp(opcodeOf(op), txid, writer.take()));
    },
    close() {},
  };
}

export function statisticsVisitor(write: (text: string) => void): Visitor {
  const counts = new Map<string, number>();
  let version = -1;
  const name = (text: string): string => text.slice(0, 30).padEnd(30);
  return {
    start(of) {
      version = of;
    },
    visit: ({ op }) => void counts.set(op.type, (counts.get(op.type) ?? 0) + 1),
    close(error) {
      write(`    ${name('VERSION')}      : ${version}\n`);
      [...opNames().entries(), [-1, 'OP_INVALID'] as const].forEach(([opcode, type]) =>
        write(`    ${name(type)} (${String(opcode).padStart(3)}): ${counts.get(type) ?? 0}\n`),
      );
      if (error !== undefined) write(`EXITING ON ERROR: ${String(error)}\n`);
    },
  };
}
