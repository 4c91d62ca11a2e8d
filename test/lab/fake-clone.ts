/** A small clone with the real launcher and build scripts. npm, the compiler and the bundler are mocks. */
import { cpSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { execa } from 'execa';
import { onTestFinished } from 'vitest';

const checkout = join(import.meta.dirname, '../..');

export const BINARY = 'node_modules/bundler-binary';

const MANIFEST = {
  engines: { node: '>=26.0.0' },
  dependencies: {},
  devDependencies: { bundler: '1', typescript: '1' },
};

const PACKAGES = {
  'node_modules/bundler': {
    version: '1',
    dependencies: { helper: '1' },
    optionalDependencies: { 'bundler-binary': '1', 'bundler-other': '1' },
  },
  'node_modules/helper': { version: '1' },
  [BINARY]: { version: '1', optional: true, cpu: [process.arch] },
  'node_modules/bundler-other': { version: '1', optional: true, cpu: ['other'] },
  'node_modules/typescript': { version: '1' },
};

/** Like npm, it skips an optional package because of its `cpu`, `omit`, or a failed download. */
const NPM = `#!/usr/bin/env node
const fs = require('node:fs');
const { devDependencies } = JSON.parse(fs.readFileSync('package.json'));
const { packages } = JSON.parse(fs.readFileSync('package-lock.json'));
const { MOCK_NPM, npm_config_omit: omit } = process.env;
const omits = MOCK_NPM === 'skips' || (omit === 'optional' && !process.argv.includes('--include=optional'));
for (const [path, { optional, cpu }] of Object.entries(packages)) {
  const isSkipped = optional && (omits || !cpu.includes(process.arch));
  if (isSkipped || (path.endsWith('typescript') && !devDependencies.typescript)) delete packages[path];
  else fs.cpSync(__dirname + '/package', path, { recursive: true });
}
if (MOCK_NPM === 'kills') process.exit(process.kill(process.ppid, 'SIGKILL') && 1);
fs.mkdirSync('node_modules/.bin');
fs.writeFileSync('node_modules/.package-lock.json', JSON.stringify({ packages }));
`;

const TSC = `require('node:fs').cpSync('tsconfig.json', 'dist/index.d.ts');`;

/** The program `main` prints the text that src/deep/word.ts had during the build. */
const BUNDLER = `
import fs from 'node:fs';
const word = fs.readFileSync('src/deep/word.ts', 'utf8');
fs.mkdirSync(process.argv[2] + '/bundle', { recursive: true });
if (word === 'invalid' || !fs.existsSync('${BINARY}')) process.exit(1);
if (word === 'fatal') process.exit(process.kill(process.ppid, 'SIGKILL') && 1);
fs.writeFileSync(process.argv[2] + '/bundle/main.js', 'exports.main = () => console.log("' + word + '");');
`;

export function fakeClone() {
  const root = mkdtempSync(join(tmpdir(), 'halab-build-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const path = (name: string) => join(root, name);

  /** Replaces the file, as git does. */
  function put(name: string, text: string) {
    mkdirSync(dirname(path(name)), { recursive: true });
    writeFileSync(path('new'), text, { mode: 0o755 });
    renameSync(path('new'), path(name));
  }

  for (const name of ['build', 'setup.mjs', 'run.cjs', 'node-version.cjs'])
    cpSync(join(checkout, 'lab', name), path(`lab/${name}`), { recursive: true });
  put('lab/build/bundle.mjs', BUNDLER);
  put('mocks/npm', NPM);
  put('mocks/package/package.json', '{}');
  put('mocks/package/bin/tsc', TSC);
  put('package.json', JSON.stringify(MANIFEST));
  put('package-lock.json', JSON.stringify({ packages: PACKAGES }));
  put('tsconfig.json', '{}');
  put('src/deep/word.ts', 'first');

  async function node(args: string[], env = {}) {
    const PATH = [path('mocks'), process.env.PATH].join(delimiter);
    const { exitCode, stdout, stderr } = await execa(process.execPath, args, {
      cwd: root,
      env: { PATH, ...env },
      reject: false,
    });
    return { code: exitCode, out: stdout, err: stderr, steps: stderr.match(/installing|compiling/g) ?? [] };
  }

  return {
    path,
    put,
    read: (name: string) => readFileSync(path(name), 'utf8'),
    remove: (name: string) => rmSync(path(name), { recursive: true }),
    node,
    setUp: (flags = ['--minimal'], env = {}) => node(['lab/setup.mjs', ...flags], env),
    command: () => node(['lab/run.cjs', 'main']),
  };
}
