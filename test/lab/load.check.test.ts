/** How the programs of dist/bundle are loaded (lab/build/load.cjs). */
import { execFileSync, spawnSync } from 'node:child_process';
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';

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
