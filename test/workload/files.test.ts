/** A file is lost only if acknowledged bytes cannot be read. */
import { expect, test } from 'vitest';
import { LabError } from '../../src/base/errors.js';
import { contentOf, judgeFiles } from '../../src/workload/files.js';

test.for([
  [{ replicas: 2 }, 'ReplicationRestored', false],
  [{ isOpen: true }, 'FileClosed', false],
  [{ replicas: 0, acknowledged: 0 }, 'ReplicationRestored', false],
  [{ replicas: 0 }, 'AcknowledgedBytesKept', true],
  [{ replicas: 1, fails: true }, 'AcknowledgedBytesKept', true],
  [{ isOpen: true, length: 5 }, 'AcknowledgedBytesKept', true, 5],
  [{ replicas: 2, seed: 2 }, 'ReadsWhatWasWritten', true],
])('%j: %s, lost: %s', async ([given, check, isLost, bytes = 0]) => {
  const { replicas = 3, isOpen = false, acknowledged = 10, length = 10, seed = 1, fails = false } = given;
  const blocks = [{ offset: 0n, b: { blockId: 1n, numBytes: 10n }, locs: Array(replicas).fill({}) }];
  const client = {
    call: async () => ({ fs: {}, locations: { underConstruction: isOpen, blocks } }),
    async open() {
      if (fails) throw new LabError('CORRUPT', 'checksum error');
      return { read: () => [contentOf({ seed }, 0, length)], close() {} };
    },
  };
  const file = { path: '/f', seed: 1, given: 10, acknowledged, deleted: false };
  const found = [];
  await judgeFiles({ clock: { nowMs: () => 0 } }, client, [file], { replication: 3, limitMs: 0 }, (...flaw) =>
    found.push(...flaw),
  );
  expect(found).toEqual([check, expect.any(String), isLost, { path: '/f', bytes }]);
});
