/** Downloading the segment 4-6 from another JournalNode. */
import { expect, it } from 'vitest';
import { receiveSegment } from '../../../src/journal/storage/receive-segment.js';
import { diskFailure, onBench, segmentBytes } from '../machine-bench.js';
import { state } from '../state/machine-fixture.js';

const receive = (bench, pieces) => receiveSegment(bench.host.disk, '/download', state(4n, 6n), pieces);

it.each([3, 5])(
  'stores the agreed range of %i transactions durably, over an old download',
  onBench(async (bench, count) => {
    bench.put({ '/download': 'old' });
    const bytes = segmentBytes(4n, count);
    await receive(bench, [bytes.subarray(0, 20), bytes.subarray(20)]);
    expect(bench.durable('/download')).toEqual(segmentBytes(4n, 3));
    expect(bench.openFiles.size).toBe(0);
  }),
);

it.each([
  ['4-5', segmentBytes(4n, 2)],
  ['5-6', segmentBytes(5n, 2)],
  ['no-transactions', segmentBytes(4n, 0)],
])(
  'rejects and removes a segment with %s',
  onBench(async (bench, range, bytes) => {
    await expect(receive(bench, [bytes])).rejects.toMatchObject({
      code: 'BAD_SEGMENT',
      message: `the segment received for /download holds ${range}, not 4-6`,
    });
    expect([bench.file('/download'), bench.openFiles.size]).toEqual([undefined, 0]);
  }),
);

it(
  'reports the first error if the cleanup fails too',
  onBench(async (bench) => {
    bench.before('close', diskFailure);
    bench.before('remove', diskFailure);
    await expect(receive(bench, [])).rejects.toMatchObject({ code: 'BAD_SEGMENT' });
  }),
);

it(
  'syncs a large download on the way, but not after every piece',
  onBench(async (bench) => {
    await receive(bench, [segmentBytes(4n, 3), ...Array(3).fill(Buffer.alloc(3 << 20))]);
    expect(bench.diskCalls.filter((call) => call === 'sync')).toHaveLength(2);
  }),
);
