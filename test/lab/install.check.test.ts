/** lab/setup.mjs repairs an incomplete or interrupted install. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { neededPackages } from '../../lab/build/needed-packages.mjs';
import { BINARY, fakeClone } from './fake-clone.js';

const readJson = (name) => JSON.parse(readFileSync(new URL(`../../${name}`, import.meta.url), 'utf8'));
const RECORD = 'node_modules/.package-lock.json';

test.each(['start', 'test'])('npm %s sets up without a pre script, which ignore-scripts would skip', (name) => {
  expect(readJson('package.json').scripts[name]).toMatch(/^node lab\/setup\.mjs( --minimal)? && /);
});

test("the bundler's binary is installed in spite of omit=optional", async () => {
  const clone = fakeClone();
  expect(await clone.setUp(['--minimal'], { npm_config_omit: 'optional' })).toMatchObject({ code: 0 });
  expect(await clone.setUp()).toMatchObject({ code: 0, steps: [] });
});

test('each kind of damage causes one install, which keeps the tools', async () => {
  const clone = fakeClone();
  await clone.setUp([]);
  clone.remove('dist');
  await clone.setUp();
  const damages = {
    'a missing directory': () => clone.remove('node_modules/helper'),
    'a missing manifest': () => clone.remove('node_modules/bundler/package.json'),
    'a truncated record': () => clone.put(RECORD, clone.read(RECORD).slice(0, 20)),
    'another version': () => clone.put(RECORD, clone.read(RECORD).replace('"version":"1"', '"version":"0"')),
    "another platform's binary": () => {
      clone.put(RECORD, clone.read(RECORD).replace(BINARY, 'node_modules/bundler-other'));
      clone.remove(BINARY);
    },
  };
  for (const [name, damage] of Object.entries(damages)) {
    damage();
    expect(await clone.setUp(), name).toMatchObject({ code: 0, steps: ['installing'] });
  }
  expect(existsSync(clone.path('node_modules/typescript'))).toBe(true);
});

test('a binary that npm could not download is named, and installed by the next set-up', async () => {
  const clone = fakeClone();
  const failed = await clone.setUp(['--minimal'], { MOCK_NPM: 'skips' });
  expect(failed).toMatchObject({ code: 1, err: expect.stringContaining(`npm ci did not install ${BINARY}`) });
  expect(await clone.setUp()).toMatchObject({ code: 0, steps: ['installing', 'compiling'] });
});

test('a set-up that was killed during the install or the build leaves nothing behind after the next', async () => {
  const clone = fakeClone();
  await clone.setUp(['--minimal'], { MOCK_NPM: 'kills' });
  expect(readdirSync(clone.path('.cache'))).toContainEqual(expect.stringMatching(/^packages-/));
  clone.put('src/deep/word.ts', 'fatal');
  await clone.setUp();
  expect(readdirSync(clone.path('.cache'))).toContainEqual(expect.stringMatching(/^dist-/));
  clone.put('src/deep/word.ts', 'second');
  clone.put('.cache/other-1/kept', '');
  expect(await clone.command()).toMatchObject({ code: 0, out: 'second', steps: ['compiling'] });
  expect(readdirSync(clone.path('.cache'))).toEqual(['other-1']);
});

test.each(['EBUSY', 'EXDEV'])('node_modules and dist are replaced although renaming fails with %s', async (code) => {
  const clone = fakeClone();
  clone.put('node_modules/old/package.json', '{}');
  clone.put(
    'mounted.cjs',
    `const fs = require('node:fs');
    const { renameSync } = fs;
    fs.renameSync = (from, to) => {
      if (fs.statSync(from).isDirectory()) throw Object.assign(new Error(), { code: '${code}' });
      renameSync(from, to);
    };`,
  );
  expect(await clone.node(['--require', './mounted.cjs', 'lab/setup.mjs'])).toMatchObject({ code: 0 });
  expect(existsSync(clone.path('node_modules/old'))).toBe(false);
  expect(await clone.setUp([])).toMatchObject({ code: 0, steps: [] });
});

test.each([
  [{ os: 'linux', cpu: 'x64', libc: 'glibc' }, 'linux-x64-gnu'],
  [{ os: 'linux', cpu: 'arm64', libc: 'musl' }, 'linux-arm64-musl'],
  [{ os: 'darwin', cpu: 'arm64', libc: 'musl' }, 'darwin-arm64'],
])('%j needs one binary of the bundler', (platform, name) => {
  const needed = neededPackages(readJson('package-lock.json').packages, ['vitest'], platform);
  expect(needed.filter((path) => /rolldown\/binding|fsevents/.test(path))).toEqual([
    `node_modules/@rolldown/binding-${name}`,
  ]);
});
