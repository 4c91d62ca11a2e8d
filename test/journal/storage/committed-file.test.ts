/** When `committed-txid` is written. It may lag, but it must not exceed the committed txid. */
import { expect, it } from 'vitest';
import { CommittedFile } from '../../../src/journal/storage/committed-file.js';
import { diskFailure, onBench } from '../machine-bench.js';

const onFile = (found, body) =>
  onBench((bench, ...row) => {
    const stored = () => bench.durable('/committed')?.readBigInt64BE();
    return body(new CommittedFile(bench.host, '/committed', found), stored, bench, ...row);
  });

it(
  'writes a rising txid in the background, at most once a second',
  onFile(undefined, async (file, stored, bench) => {
    for (const [txid, waitMs, expected] of [
      [1n, 900, 1n],
      [2n, 100, 1n],
      [3n, 100, 3n],
    ]) {
      expect(file.note(txid)).toBeUndefined();
      await bench.pass(waitMs);
      expect(stored()).toBe(expected);
    }
  }),
);

it(
  'starts no second write beside a slow one',
  onFile(undefined, async (file, stored, bench) => {
    bench.before('writeFile', () => bench.pass(2000));
    file.note(1n);
    await bench.pass(1500);
    file.note(2n);
    await file.settled();
    expect(stored()).toBe(1n);
    expect(bench.diskCalls).toEqual(['writeFile']);
  }),
);

it.each([4n, 0n])(
  'waits until the lower txid %s is durable',
  onFile(9n, async (file, stored, _, txid) => {
    await file.note(txid);
    expect(stored()).toBe(txid);
  }),
);

it(
  'does not write what the file already contains',
  onFile(9n, async (file, _, bench) => {
    expect(file.note(9n)).toBeUndefined();
    await file.write();
    await new CommittedFile(bench.host, '/absent', undefined).write();
    expect(bench.diskCalls).toEqual([]);
    await file.note(4n);
    await file.write();
    expect(bench.diskCalls).toEqual(['writeFile']);
  }),
);

it(
  'warns of a failed write, and tries again later',
  onFile(undefined, async (file, stored, bench) => {
    bench.before('writeFile', diskFailure);
    file.note(1n);
    await bench.pass(100);
    expect(bench.logs).toEqual([expect.stringMatching(/^warn \/committed: not written \(input\/output error\)/)]);
    await file.write();
    expect(stored()).toBe(1n);
  }),
);
