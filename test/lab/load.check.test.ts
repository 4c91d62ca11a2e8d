/** How the programs of dist/bundle are loaded (lab/build/load.cjs). */
import { execFileSync, spawnSync } from 'node:child_process';
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, test } from 'vitest';
import { withDeferredImports } from '../../lab/build/deferred-imports.mjs';

const bundle = mkdtempSync(join(tmpdir(), 'halab-bundle-'));
afterAll(() => rmSync(bundle, { recursive: true, force: true }));

/** As lab/build/bundle.mjs writes it. */
function writePart(name: string, code: string): void {
  writeFileSync(join(bundle, name), `(function (exports, require, module, __filename, __dirname) { ${code} })`);
}

test('a part that another build has replaced is found by who runs on', () => {
  copyFileSync(fileURLToPath(new URL('../../lab/build/load.cjs', import.meta.url)), join(bundle, 'load.js'));
  writeFileSync(join(bundle, 'role.js'), "require('./load.js')('./role-program.js');\n");
  // It loads it only when the new build is there.
  const build =
    "const fs = require('node:fs'); fs.renameSync(`${__dirname}/part-1.js`, `${__dirname}/earlier/part-1.js`);";
  writePart('role-program.js', `${build} process.stdout.write(require('./part-1.js').word);`);
  writePart('part-1.js', "exports.word = 'served';");
  mkdirSync(join(bundle, 'earlier'));
  expect(execFileSync(process.execPath, [join(bundle, 'role.js')], { encoding: 'utf8' })).toBe('served');
});

test('a program that ends by SIGKILL has cached its compiled code', () => {
  copyFileSync(fileURLToPath(new URL('../../lab/build/load.cjs', import.meta.url)), join(bundle, 'load.js'));
  writeFileSync(join(bundle, 'killed.js'), "require('./load.js')('./killed-program.js');\n");
  writePart('killed-program.js', "setTimeout(() => process.kill(process.pid, 'SIGKILL'), 1200);");
  const cache = join(bundle, 'cache');
  const { signal } = spawnSync(process.execPath, [join(bundle, 'killed.js')], { env: { HALAB_COMPILE_CACHE: cache } });
  expect(signal).toBe('SIGKILL');
  expect(readdirSync(cache, { recursive: true })).toContainEqual(expect.stringContaining('killed-program.js'));
});

test("code is not cached while V8's flags are changed, because the next start would reject it", () => {
  copyFileSync(fileURLToPath(new URL('../../lab/build/load.cjs', import.meta.url)), join(bundle, 'load.js'));
  writeFileSync(join(bundle, 'tuned.js'), "require('./load.js')('./tuned-program.js');\n");
  writePart('tuned-program.js', "for (const it of process.argv.slice(2)) require('node:v8').setFlagsFromString(it);");
  const cache = join(bundle, 'tuned-cache');
  const run = (...flags) =>
    execFileSync(process.execPath, [join(bundle, 'tuned.js'), ...flags], { env: { HALAB_COMPILE_CACHE: cache } });
  run('--always-sparkplug');
  expect(existsSync(cache)).toBe(false);
  run('--always-sparkplug', '--no-always-sparkplug');
  expect(readdirSync(cache, { recursive: true })).toContainEqual(expect.stringContaining('tuned-program.js'));
});

describe('a deferred import', () => {
  const IMPORT = [
    'const part = require("./word.js");',
    'const zlib = require("node:zlib");',
    'let node_dgram = require("node:dgram");',
    'node_dgram = require_rolldown_runtime.__toESM(node_dgram, 1);\n',
  ].join('\n');
  /** With `isLasting`, the loader's timers expire at once. */
  function run(code, isLasting = false) {
    copyFileSync(fileURLToPath(new URL('../../lab/build/load.cjs', import.meta.url)), join(bundle, 'load.js'));
    const timers = isLasting ? 'globalThis.setTimeout = (callback) => setImmediate(callback).ref();' : '';
    writeFileSync(join(bundle, 'user.js'), `${timers} require('./load.js')('./user-program.js');\n`);
    writePart('user-program.js', `\n${withDeferredImports(IMPORT)}${code}`);
    writePart('word.js', "console.log('loaded'); exports.word = 'served';");
    return execFileSync(process.execPath, [join(bundle, 'user.js')], { encoding: 'utf8' });
  }

  test('is loaded once, when an export is first read', () => {
    expect(run("console.log('unused');")).toBe('unused\n');
    expect(run("console.log('begun'); console.log(part.word, part.word);")).toBe('begun\nloaded\nserved served\n');
  });

  test('may be a module of Node', () => {
    const report = "console.log(process.moduleLoadList.includes('NativeModule zlib'));";
    expect(run(`${report} zlib.crc32('x'); ${report}`)).toBe('false\ntrue\n');
  });

  test('may be the default export of such a module', () => {
    const report = "console.log(process.moduleLoadList.includes('NativeModule dgram'));";
    const compare = "console.log(node_dgram.default === require('node:dgram'), typeof node_dgram.createSocket);";
    expect(run(`${report} ${compare}`)).toBe('false\ntrue function\n');
  });

  test('is loaded by a lasting process, which then needs no installation', () => {
    const remove = "require('node:fs').rmSync(__dirname + '/word.js');";
    const later = `setImmediate(() => setImmediate(() => { ${remove} console.log(part.word); }));`;
    expect(run(later, true)).toBe('loaded\nserved\n');
  });
});

test('the cache keeps the chunks of earlier runs, and is written again only for a new path through them', () => {
  copyFileSync(fileURLToPath(new URL('../../lab/build/load.cjs', import.meta.url)), join(bundle, 'load.js'));
  writeFileSync(join(bundle, 'tool.js'), "require('./load.js')('./tool-program.js');\n");
  writePart('tool-program.js', "console.log(require('./' + process.argv[3]).word);");
  for (const word of ['one', 'two', 'three']) writePart(`${word}.js`, `exports.word = '${word}';`);
  const cache = join(bundle, 'tool-cache');
  let before;
  const isSavedBy = (subcommand, word) => {
    const options = { env: { HALAB_COMPILE_CACHE: cache }, encoding: 'utf8' };
    const printed = execFileSync(process.execPath, [join(bundle, 'tool.js'), subcommand, `${word}.js`], options);
    expect(printed).toBe(`${word}\n`);
    const file = readdirSync(cache, { recursive: true }).find((path) => path.includes('tool-program'));
    const { ino } = statSync(join(cache, file));
    const isSaved = ino !== before;
    before = ino;
    return isSaved;
  };
  const runs = ['up one', 'up one', 'up two', 'up one', 'down one', 'down two'];
  expect(runs.map((line) => isSavedBy(...line.split(' ')))).toEqual([true, false, true, false, true, false]);
  const later = ['up three', 'down three', 'down three'];
  expect(later.map((line) => isSavedBy(...line.split(' ')))).toEqual([true, true, false]);
});

test.each([
  ['changed code', (bytes) => Buffer.from(bytes.toString('latin1').replace('intact text', 'broken text'), 'latin1')],
  ['zeroed code', (bytes) => bytes.fill(0, bytes.length - 200)],
  ['a changed index', (bytes) => Buffer.from(bytes.toString('latin1').replace('"paths"', '"pathz"'), 'latin1')],
  ['a missing end', (bytes) => bytes.subarray(0, -100)],
])('a cache with %s is ignored, and written again', (_what, damage) => {
  copyFileSync(fileURLToPath(new URL('../../lab/build/load.cjs', import.meta.url)), join(bundle, 'load.js'));
  writeFileSync(join(bundle, 'victim.js'), "require('./load.js')('./victim-program.js');\n");
  writePart('victim-program.js', "console.log('intact text');");
  const cache = mkdtempSync(join(bundle, 'victim-cache-'));
  const run = () =>
    execFileSync(process.execPath, [join(bundle, 'victim.js')], { env: { HALAB_COMPILE_CACHE: cache } }).toString();
  run();
  const file = join(
    cache,
    readdirSync(cache, { recursive: true }).find((path) => path.includes('victim-program')),
  );
  const damaged = damage(readFileSync(file));
  writeFileSync(file, damaged);
  expect(run()).toBe('intact text\n');
  expect(readFileSync(file).equals(damaged)).toBe(false);
});

test('a run keeps the functions that another has saved meanwhile, and its next run adds its own', () => {
  copyFileSync(fileURLToPath(new URL('../../lab/build/load.cjs', import.meta.url)), join(bundle, 'load.js'));
  writeFileSync(join(bundle, 'racer.js'), "require('./load.js')('./racer-program.js');\n");
  writePart(
    'racer-program.js',
    `const [, program, own, other] = process.argv;
    function first() { return 'text of the first function'; }
    function second() { return 'text of the second function'; }
    if (other) require('node:child_process').execFileSync(process.execPath, [program, other]);
    (own === 'first' ? first : second)();`,
  );
  const cache = join(bundle, 'racer-cache');
  const compiledAfter = (...words) => {
    execFileSync(process.execPath, [join(bundle, 'racer.js'), ...words], { env: { HALAB_COMPILE_CACHE: cache } });
    const file = readdirSync(cache, { recursive: true }).find((path) => path.includes('racer-program'));
    return readFileSync(join(cache, file), 'latin1')
      .match(/(?<=text of the )(first|second)/g)
      .sort();
  };
  expect(compiledAfter('first', 'second')).toEqual(['second']);
  expect(compiledAfter('first')).toEqual(['first', 'second']);
});
