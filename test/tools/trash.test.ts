/** The trash of macOS. lab-rm.live.test.ts covers that of Linux. */
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { moveToTrash } from '../../src/cluster/directory/trash.js';

const platform = Object.getOwnPropertyDescriptor(process, 'platform');
let home: string;

beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'halab-trash-'));
  mkdirSync(join(home, '.Trash'));
  Object.defineProperty(process, 'platform', { value: 'darwin' });
});
afterEach(() => {
  Object.defineProperty(process, 'platform', platform);
  rmSync(home, { recursive: true });
});

/** Creates the directory `old` with one file, and moves it to the trash. */
function trashOld(text: string, env = {}): string {
  mkdirSync(join(home, 'old'));
  writeFileSync(join(home, 'old/file'), text);
  return moveToTrash(join(home, 'old'), join(home, 'lab'), { HOME: home, ...env });
}

test('a directory goes to ~/.Trash under its own name', () => {
  const target = trashOld('kept');
  expect(relative(home, target)).toMatch(/^\.Trash\/halab-\w+\/old$/);
  expect(readFileSync(join(target, 'file'), 'utf8')).toBe('kept');
  expect(readdirSync(home)).toEqual(['.Trash']);
});

test('it replaces nothing that is already in the trash', () => {
  writeFileSync(join(home, '.Trash/old'), "the user's");
  const files = [join(home, '.Trash/old'), join(trashOld('first'), 'file'), join(trashOld('second'), 'file')];
  expect(files.map((file) => readFileSync(file, 'utf8'))).toEqual(["the user's", 'first', 'second']);
  expect(readdirSync(join(home, '.Trash'))).toHaveLength(3);
});

test('XDG_DATA_HOME does not apply, because the Finder shows only ~/.Trash', () => {
  const data = join(home, 'data');
  expect(relative(home, trashOld('kept', { XDG_DATA_HOME: data }))).toMatch(/^\.Trash\//);
  expect(existsSync(data)).toBe(false);
});
