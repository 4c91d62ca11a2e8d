/** The drill keywords of each recorded release, and the list of releases itself. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { drillSchema } from '../../src/drill/file/drill.js';
import { keywordsOf } from './keywords.mjs';
import { missingFrom, releases, root } from './releases.js';

test.each(releases)('a drill file may use every keyword of release $name', ({ keywords }) => {
  expect(missingFrom(keywordsOf(drillSchema()), keywords)).toEqual([]);
});

test("the manual's table maps exactly the recorded releases to commits", () => {
  const page = readFileSync(join(root, 'lab/guide/compatibility.md'), 'utf8').replaceAll('`', '');
  const versions = page.match(/(?<=^\| )\d+\.\d+\.\d+(?= \| [0-9a-f]{7,40} \|)/gm) ?? [];
  expect(versions.sort()).toEqual(releases.map(({ name }) => name).sort());
});

test('CONTRIBUTING.md names the script that records a release', () => {
  const script = 'test/compat/record-release.mjs';
  expect(readFileSync(join(root, 'CONTRIBUTING.md'), 'utf8')).toContain(script);
  expect(existsSync(join(root, script))).toBe(true);
});

test('package.json is not older than a recorded release', () => {
  const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  expect(releases.filter(({ name }) => name.localeCompare(version, 'en', { numeric: true }) > 0)).toEqual([]);
});
