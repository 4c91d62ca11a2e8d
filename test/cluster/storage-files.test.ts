/** A missing VERSION file has no fields, but an unreadable one must not pass for missing. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { versionField } from '../../src/cluster/state/storage-files.js';

test('a VERSION file that is missing, present or unreadable', () => {
  const directory = mkdtempSync(join(tmpdir(), 'halab-version-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const file = join(directory, 'current', 'VERSION');
  expect(versionField(directory, 'clusterID')).toBeUndefined();

  mkdirSync(file, { recursive: true });
  expect(() => versionField(directory, 'clusterID')).toThrow('EISDIR');

  rmSync(file, { recursive: true });
  writeFileSync(file, 'namespaceID=7\nclusterID=CID-1\n');
  expect(versionField(directory, 'clusterID')).toBe('CID-1');
});
