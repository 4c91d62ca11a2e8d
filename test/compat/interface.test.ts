/** Today's commands, flags, programs and drill keywords against each release's list. Only additions are allowed. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { drillSchema } from '../../src/drill/file/drill.js';
import { halab } from '../tools/said.js';
import { WITH_LAB, WITHOUT_LAB } from './calls.mjs';
import { missingFrom, releases, root } from './releases.js';
import { commandsOf, fieldsOf, keywordsOf, programsOf } from './surface.mjs';

let commands: string[];
beforeAll(async () => {
  commands = await commandsOf(async (words) => (await halab(...words, '--help')).out);
});

describe.each(releases)('release $name', (release) => {
  test('every command, flag and choice still exists', () => {
    expect(release.commands).toContain('up --profile <> fast');
    expect(missingFrom(commands, release.commands)).toEqual([]);
  });

  test('every program still exists', () => {
    expect(missingFrom(programsOf(root), release.programs)).toEqual([]);
  });

  test('every drill keyword still exists', () => {
    expect(missingFrom(keywordsOf(drillSchema()), release.keywords)).toEqual([]);
  });

  test('every recorded command line is still run by calls.slow.test.ts', () => {
    expect(missingFrom([...WITHOUT_LAB, ...WITH_LAB], Object.keys(release.calls))).toEqual([]);
  });
});

test('the manual names exactly the recorded releases, and the script that records one', () => {
  const page = readFileSync(join(root, 'lab/guide/compatibility.md'), 'utf8');
  const named = new Set(page.match(/\b[0-9a-f]{7,8}\b/g));
  expect([...named].sort()).toEqual(releases.map(({ name }) => name).sort());
  const script = 'test/compat/record-release.mjs';
  expect([page.includes(script), existsSync(join(root, script))]).toEqual([true, true]);
});

test('a field is listed with its path and type, across lines of JSON', () => {
  expect(fieldsOf('{"a":[{"b":1},{"c":null}]}\n{\n  "d": "x",\n  "seen": {"E": 1}\n}\n')).toEqual([
    ...['.a array', '.a[] object', '.a[].b number', '.d string', '.seen object'],
  ]);
});
