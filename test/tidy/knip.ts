/** Runs knip, and drops the issues about things that are used in ways it cannot see. */
import { readFileSync } from 'node:fs';
import { createRequire, isBuiltin } from 'node:module';
import { basename, join } from 'node:path';
import { execa } from 'execa';
import { programs } from './knip.config.mjs';
import { root } from './sources.js';

/** Packages that knip cannot see in use, and the files that name them. */
const NAMED_IN = {
  buffer: 'src/learn/page/worker/shims/buffer.ts',
  pathe: 'lab/build/page.mjs',
  'ts-proto': 'src/wire/hadoop/proto/protoc-gen-proto2.mjs',
};

function isUsedIndirectly(type: string, file: string, name: string): boolean {
  if (type === 'devDependencies')
    return name in NAMED_IN && new RegExp(`'${name}['/]`).test(readFileSync(join(root, NAMED_IN[name]), 'utf8'));
  if (type !== 'exports') return false;
  // lab/run.cjs calls a program's `main`.
  if (name === 'main') return programs.includes(file);
  // Tools load configurations and reporters by path. style.test.ts forbids default exports in src/.
  if (name === 'default') return true;
  if (!file.startsWith('src/learn/page/worker/shims/')) return false;
  // The bundler substitutes a shim for the Node module of the same name, or for Node's globals.
  const shim = basename(file, '.ts');
  return name in (isBuiltin(shim) ? createRequire(import.meta.url)(shim) : globalThis);
}

/** Returns one line for each issue of the given types. */
export async function knip(types: string[], ...flags: string[]): Promise<string[]> {
  const args = ['--config=test/tidy/knip.config.mjs', `--include=${types}`, '--reporter=json', '--no-exit-code'];
  const { stdout } = await execa(process.execPath, ['node_modules/knip/bin/knip.js', ...args, ...flags], { cwd: root });
  return JSON.parse(stdout).issues.flatMap(({ file, ...found }) =>
    Object.keys(found).flatMap((type) =>
      found[type]
        .map((issue) => (Array.isArray(issue) ? issue.map(({ name }) => name).join(' -> ') : issue.name))
        .filter((name) => !isUsedIndirectly(type, file, name))
        .map((name) => `${type}: ${file}: ${name}`),
    ),
  );
}
