/** A program that was typed against a release's declarations compiles against today's. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { filesOf, missingFrom, root, sampledReleases, scratchDirectory } from './releases.js';
import { typeChanges } from './type-changes.js';

test.each(sampledReleases.filter(({ types }) => types?.length > 0))('the types of release $name', (release) => {
  const { dir } = filesOf(release);
  const today = join(root, JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).types);
  const { exports, changes } = typeChanges(dir, [join(dir, 'types/index.d.ts'), today]);
  expect(missingFrom(exports, ['startLab', ...release.types])).toEqual([]);
  expect(changes).toEqual([]);
});

test('breaking changes are reported, and additions are not', () => {
  const dir = scratchDirectory();
  const files = ['old.d.ts', 'new.d.ts'].map((name) => join(dir, name));
  writeFileSync(
    files[0],
    `export type Name = 'x' | 'y';
     export function removed(): void;
     export function events(): AsyncIterable<{ type: 'a'; ms: number } | { type: 'b' }>;
     export function start(options?: { dir?: string; limit?: number | string; onStep?: (text: string) => void }):
       Promise<{ id: string; ids: string[]; kill(target: string): void }>;
     export function extended(name: string, options?: { a?: number }): { state: 'up'; id?: string };`,
  );
  writeFileSync(
    files[1],
    `export type Name = 'x' | 'z';
     export function events(): AsyncIterable<{ type: 'a'; ms: string } | { type: 'c' }>;
     export function start(options?: { limit?: number; name: string; onStep?: (text: string | null) => void }):
       Promise<{ id?: string; ids: readonly string[]; kill(target: string, how: string): void }>;
     export function extended(name: string | number, options?: { a?: number; b?: number }, more?: number):
       { state: 'up' | 'paused'; id: string; more: number };`,
  );
  expect(typeChanges(dir, files).changes).toMatchInlineSnapshot(`
    [
      "Name can no longer be "y"",
      "events() can no longer be <b>",
      "events()<a>.ms can no longer be number",
      "events()<a>.ms may now be string",
      "removed is missing",
      "start().id may now be undefined",
      "start().ids is now read-only",
      "start().kill needs another argument",
      "start(argument 1).dir is missing",
      "start(argument 1).limit can no longer be string",
      "start(argument 1).name is now required",
      "start(argument 1).onStep(argument 1) may now be null",
    ]
  `);
});
