/** Reads the names in a jar from its central directory, without unpacking it. */
import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { LabError, messageOf } from '../../../base/errors.js';

const END_SIGNATURE = Buffer.from('PK\x05\x06', 'latin1');
const ENTRY_SIGNATURE = 0x02014b50;
const ENTRY_BYTES = 46;
/** The end record, and the longest comment that can follow it. */
const TAIL_BYTES = 22 + 0xffff;

/** The files outside any folder of the jar. Throws LabError `USAGE` if it is unreadable. */
export function topLevelEntries(jar: string): readonly string[] {
  try {
    const entries = centralDirectory(jar);
    const names: string[] = [];
    for (let at = 0; at < entries.length && entries.readUInt32LE(at) === ENTRY_SIGNATURE;) {
      const name = entries.subarray(at + ENTRY_BYTES, at + ENTRY_BYTES + entries.readUInt16LE(at + 28));
      if (!name.includes(0x2f)) names.push(name.toString());
      at += ENTRY_BYTES + name.length + entries.readUInt16LE(at + 30) + entries.readUInt16LE(at + 32);
    }
    return names;
  } catch (cause) {
    throw new LabError('USAGE', `${jar} is not a readable jar: ${messageOf(cause)}`, {
      remedy: 'Replace or remove it.',
      cause,
    });
  }
}

function centralDirectory(jar: string): Buffer {
  const file = openSync(jar, 'r');
  try {
    const { size } = fstatSync(file);
    const read = (position: number, length: number): Buffer => {
      const bytes = Buffer.alloc(Math.min(length, size));
      return bytes.subarray(0, readSync(file, bytes, 0, bytes.length, position));
    };
    const tail = read(Math.max(0, size - TAIL_BYTES), TAIL_BYTES);
    const end = tail.lastIndexOf(END_SIGNATURE);
    if (end < 0) throw new Error('it has no central directory');
    return read(tail.readUInt32LE(end + 16), tail.readUInt32LE(end + 12));
  } finally {
    closeSync(file);
  }
}
