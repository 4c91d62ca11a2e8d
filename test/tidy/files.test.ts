/** No line is too long, no link is broken, and test folders mirror source folders. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { describe, expect, test } from 'vitest';
import { lab, root, src, tests } from './sources.js';

const everything = [...src, ...tests, ...lab];

describe('nothing is too long', () => {
  test('a line has at most 120 columns', () => {
    const long = everything.flatMap(({ path, text }) =>
      text.split('\n').flatMap((line, index) => (line.length > 120 ? [`${path}:${index + 1} (${line.length})`] : [])),
    );
    expect(long).toEqual([]);
  });
});

describe('everything has its place', () => {
  test('what a page points at is there', () => {
    const nested = ['configs', 'lab', 'src', 'test'].flatMap((folder) =>
      readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name)),
    );
    const pages = [...readdirSync(root), ...nested]
      .filter((path) => !path.includes('node_modules'))
      .filter((path) => path.endsWith('.md'));
    const lost = pages.flatMap((page) =>
      [...readFileSync(join(root, page), 'utf8').matchAll(/\]\(([^)#:]+)\)/g)]
        .map(([, path = '']) => path)
        .filter((path) => !existsSync(join(root, dirname(page), path)))
        .map((path) => `${page}: ${path}`),
    );
    expect(lost).toEqual([]);
  });

  test('every tested folder mirrors a source folder', () => {
    const own = new Set([
      'apache',
      'bench',
      'book',
      'by-hand',
      'compat',
      'examples',
      'oracle',
      'planted',
      'mutation',
      'secrets',
      'setup',
      'sim',
      'smoke',
      'tidy',
      'lab',
    ]);
    const folders = new Set(
      tests.map(({ path }) => relative('test', path).split(sep)[0]!).filter((name) => !/\.(ts|mjs)$/.test(name)),
    );
    const rooms = new Set(readdirSync(join(root, 'src')));
    expect([...folders].filter((name) => !own.has(name) && !rooms.has(name))).toEqual([]);
  });
});
