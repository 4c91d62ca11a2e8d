/** Who writes a log that is synced after every write: the process itself, or, where the disk is slow, a thread. */
import { afterEach, expect, test, vi } from 'vitest';
import { createLiveHost } from '../../../src/host/live/index.js';
import { OpenFile } from '../../../src/host/live/open-file.js';
import { temporaryDirectory } from './temporary.js';

const { disk } = createLiveHost({ id: 'test1', root: temporaryDirectory() });
afterEach(() => void vi.restoreAllMocks());

const WRITES = 200;

test.each<[string, (n: number) => number, 'all' | 'few']>([
  ['a quick disk', () => 0.2, 'all'],
  ['a quick disk on a busy machine', (n) => (n % 5 === 0 ? 6 : 0.2), 'all'],
  ['a slow disk', () => 8, 'few'],
  ['a disk that stalls', (n) => (n % 10 === 0 ? 100 : 0.2), 'few'],
])('writes made at once on %s', async (what, tookMs, expected) => {
  const file = await disk.openAppend(`/${what}`, { synced: true });
  let [nowMs, writes, atOnce] = [0, 0, 0];
  vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  vi.spyOn(OpenFile.prototype, 'write').mockImplementation(async (_bytes, _offset, isAtOnce) => {
    nowMs += tookMs(writes++);
    if (isAtOnce === true) atOnce++;
  });
  for (let n = 0; n < WRITES; n++) {
    file.append(Buffer.from('record'));
    await file.sync();
  }
  await file.close();
  if (expected === 'all') expect(atOnce).toBe(WRITES);
  else expect(atOnce).toBeLessThan(WRITES / 10);
});
