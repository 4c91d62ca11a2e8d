/** The error of a start on a nearly full disk. */
import { tmpdir } from 'node:os';
import { expect, test } from 'vitest';
import { LabError } from '../../src/base/errors.js';
import { withLowDisk } from '../../src/cluster/low-disk.js';
import { configurationOf } from '../../src/config/hadoop/load.js';

const reserving = (bytes: number) => configurationOf({ 'dfs.namenode.resource.du.reserved': String(bytes) }, 'conf');
const MORE_THAN_ANY_DISK = 2 ** 52;

test.each(['NOT_READY', 'ROLE_DIED'] as const)('%s names a disk with less space than a NameNode requires', (code) => {
  const error = new LabError(code, 'no start', { remedy: 'See the logs.' });
  expect(withLowDisk(error, tmpdir(), reserving(MORE_THAN_ANY_DISK))).toMatchObject({
    code,
    message: expect.stringMatching(/^no start; the disk of .* has \d+ MB free, and a NameNode needs 4294967296 MB/),
    remedy: expect.stringMatching(/^Free some space.*\n +See the logs\.$/),
  });
  expect(withLowDisk(error, tmpdir(), reserving(0))).toBe(error);
});

test('an error with another cause stays as it is', () => {
  const error = new LabError('ADDRESS_IN_USE', 'taken');
  expect(withLowDisk(error, tmpdir(), reserving(MORE_THAN_ANY_DISK))).toBe(error);
});
