/** When the set-up and the launcher build again. */
import { existsSync, readdirSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { fakeClone } from './fake-clone.js';

async function builtClone(flags?: string[]) {
  const clone = fakeClone();
  expect(await clone.setUp(flags)).toMatchObject({ code: 0, steps: ['installing', 'compiling'] });
  return clone;
}

/** Runs the command with every function of node:fs in `names` failing for the paths that match. */
function commandWithout(clone, names: string[], paths: RegExp) {
  clone.put(
    'denied.cjs',
    `const fs = require('node:fs');
    for (const name of ${JSON.stringify(names)}) {
      const real = fs[name];
      fs[name] = (path, ...rest) => {
        if (${paths}.test(path)) throw Object.assign(new Error('denied'), { code: 'EACCES', syscall: name });
        return real(path, ...rest);
      };
    }`,
  );
  return clone.node(['lab/run.cjs', 'main'], { NODE_OPTIONS: `--require "${clone.path('denied.cjs')}"` });
}
const commandUnableToRead = (clone) => commandWithout(clone, ['readFileSync', 'readdirSync'], /src\/deep/);
const commandUnableToWrite = (clone) => commandWithout(clone, ['writeFileSync', 'mkdirSync'], /./);

test('a changed source or --force causes a build, and a changed document does not', async () => {
  const clone = await builtClone();
  const builds = async (...flags) => (await clone.setUp(['--minimal', ...flags])).steps.includes('compiling');
  expect([await builds(), await builds('--force')]).toEqual([false, true]);
  for (const [name, expected] of Object.entries({ 'a.ts': true, 'a.cts': true, 'a.json': true, 'a.md': false })) {
    clone.put(`src/${name}`, '');
    expect(await builds(), name).toBe(expected);
  }
  writeFileSync(clone.path('src/deep/word.ts'), 'overwritten');
  expect(await builds()).toBe(true);
});

test('after a pull, a command builds once, and a full build stays full', async () => {
  const clone = await builtClone([]);
  clone.put('src/deep/word.ts', 'second');
  expect(await clone.command()).toMatchObject({ code: 0, out: 'second', steps: ['compiling'] });
  expect(await commandUnableToRead(clone)).toMatchObject({ code: 0, out: 'second', err: '' });
  expect(existsSync(clone.path('dist/types'))).toBe(true);
});

test.each(['tsconfig.json', 'package-lock.json', 'lab/build/load.cjs'])('a command notices a new %s', async (name) => {
  const clone = await builtClone();
  clone.put(name, `${clone.read(name)}\n`);
  expect(await clone.command()).toMatchObject({ code: 0, steps: ['compiling'] });
});

test('commands that start together share one build', async () => {
  const clone = await builtClone();
  clone.put('src/deep/word.ts', 'second');
  const results = await Promise.all([clone.command(), clone.command(), clone.command()]);
  expect(results.map(({ out }) => out)).toEqual(['second', 'second', 'second']);
  expect(results.flatMap(({ steps }) => steps)).toEqual(['compiling']);
});

test('an old lock is taken over although its pid is in use', async () => {
  const clone = fakeClone();
  clone.put('.cache/setup.lock', String(process.pid));
  utimesSync(clone.path('.cache/setup.lock'), 0, 0);
  expect(await clone.command()).toMatchObject({ code: 0, out: 'first' });
});

test('if the build fails, the old one does not run until its sources are back', async () => {
  const clone = await builtClone();
  clone.put('src/deep/word.ts', 'invalid');
  expect(await clone.command()).toMatchObject({ code: 1, out: '', err: expect.stringContaining('npm run build') });
  expect(readdirSync(clone.path('.cache'))).toEqual([]);
  clone.put('src/deep/word.ts', 'first');
  expect(await clone.command()).toMatchObject({ code: 0, out: 'first', err: '' });
  expect(await commandUnableToRead(clone)).toMatchObject({ code: 0, err: '' });
});

test('a read-only clone runs while its sources are the same, and otherwise says how to build', async () => {
  const clone = await builtClone();
  const seconds = Math.floor(statSync(clone.path('src')).mtimeMs / 1000);
  utimesSync(clone.path('src'), seconds, seconds);
  expect(await commandUnableToRead(clone)).toMatchObject({ code: 0, err: '' });
  utimesSync(clone.path('src'), 0, 0);
  expect(await commandUnableToWrite(clone)).toMatchObject({ code: 0, out: 'first', err: '' });
  clone.put('src/deep/word.ts', 'second');
  const refused = await commandUnableToWrite(clone);
  expect(refused).toMatchObject({ code: 1, out: '', err: expect.stringContaining('as a user who can write there') });
});

test('the API refuses an outdated build, and says how to build', async () => {
  const clone = await builtClone();
  const load = () => clone.node(['-e', "require('./lab/node-version.cjs').throwIfUnsupported()"]);
  expect(await load()).toMatchObject({ code: 0, err: '' });
  clone.put('src/deep/word.ts', 'second');
  expect(await load()).toMatchObject({ code: 1, err: expect.stringContaining('Run `node lab/setup.mjs` in /') });
});

test('an installed package checks nothing', async () => {
  const clone = await builtClone();
  for (const name of ['tsconfig.json', 'src', 'lab/build']) clone.remove(name);
  expect(await clone.command()).toMatchObject({ code: 0, out: 'first', err: '' });
});
