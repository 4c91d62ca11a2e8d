/** Frames with a few bytes changed. FRAMES=1000000 sends so many of them to each port, SEED=7 others. */
import type { Random } from '../../../src/base/prng.js';
import { RandomSteps } from '../../apache/zookeeper-differential/steps.js';
import { packet } from '../../zookeeper/server/test-client.js';

export const count = Number(process.env['FRAMES'] ?? 300);
export const seed = Number(process.env['SEED'] ?? 1);

const NUMBERS = [0, 1, 2, -1, -2, 127, 128, 255, 65_536, 0xfffff, 0x100000, 0x7fffffff, -0x80000000];
const WORDS = ['%', '%00', '%ff', '/..', '\r\n', ' ', '&', '=', '-1', '9'.repeat(20), 'constructor', '__proto__'];

export function changed(frame: Buffer, random: Random): Buffer {
  const of = <T>(list: readonly T[]): T => list[random.below(list.length)]!;
  let bytes = Buffer.from(frame);
  for (let left = 1 + random.below(3); left > 0; left--) {
    const at = random.below(bytes.length || 1);
    const how = random.below(8);
    const instead = (length: number, other: Buffer) =>
      Buffer.concat([bytes.subarray(0, at), other, bytes.subarray(at + length)]);
    if (how < 2) bytes[at]! ^= 1 << random.below(8);
    else if (how < 4) bytes[at] = of(NUMBERS);
    else if (how < 6) bytes = instead(4, packet((w) => w.i32(of(NUMBERS))).subarray(4));
    else bytes = instead(random.below(8), Buffer.from(how < 7 ? of(WORDS) : ''));
  }
  // Mostly its length is true, if it had one: else nobody looks at the rest.
  const hadLength = frame.length >= 4 && frame.readInt32BE(0) === frame.length - 4;
  if (hadLength && bytes.length >= 4 && random.below(10) > 0) bytes.writeInt32BE(bytes.length - 4, 0);
  return bytes;
}

/** What clients say to ZooKeeper behind `opening`: each time a dozen other requests, of all kinds. */
export function sessionsBehind(opening: Buffer): () => Buffer[] {
  const steps = new RandomSteps(seed);
  const request = (xid: number): Buffer => {
    const step = steps.next(0);
    return packet((w) =>
      w
        .i32(step.xid ?? xid + 1)
        .i32(step.op)
        .bytes(step.body),
    );
  };
  return () => [opening, ...Array.from({ length: 12 }, (_, xid) => request(xid))];
}
