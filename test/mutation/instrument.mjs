/**
 * Builds a copy of the checkout that contains every mutant of the core, each behind a switch (switches.cjs).
 * Stryker's instrumenter makes the mutants. Its own runner cannot be used, because our tests run compiled code.
 */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { cpSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { copyCheckout, root } from '../checkout-copy.mjs';
import { folderOf } from './core.mjs';

export const SWITCHES = join(import.meta.dirname, 'switches.cjs');
const STDERR = { stdio: ['ignore', 2, 2] };

const read = (...path) => readFileSync(join(...path), 'utf8');

async function loadInstrumenter(directory) {
  const wanted = join(import.meta.dirname, 'stryker');
  const stamp = join(directory, 'node_modules', '.installed');
  if (!existsSync(stamp) || read(stamp) !== read(wanted, 'package-lock.json')) {
    cpSync(wanted, directory, { recursive: true });
    execFileSync('npm', ['ci', '--no-audit', '--no-fund', '--loglevel=error'], { cwd: directory, ...STDERR });
    writeFileSync(stamp, read(wanted, 'package-lock.json'));
  }
  const entry = createRequire(`${directory}/`).resolve('@stryker-mutator/instrumenter');
  const { Instrumenter } = await import(pathToFileURL(entry));
  return new Instrumenter({ debug() {}, info() {}, warn: console.error, isDebugEnabled: () => false });
}

/** Replaces Stryker's switches, which allow only one active mutant, with ours. */
function withOurSwitches(code) {
  return code
    .replace(/stryMutAct_9fa48\("(\d+)"\)/g, 'globalThis.mutation?.isActive($1)')
    .replace(/stryCov_9fa48\("[\d", ]+\)/g, 'void 0');
}

function textAt(text, { start, end }) {
  const lines = text.split('\n').slice(start.line, end.line + 1);
  lines.push(lines.pop().slice(0, end.column));
  return lines.join('\n').slice(start.column);
}

/** The mutants that run while a module loads, such as those in a table. A loaded module cannot switch them. */
function loadTimeMutants(copy, sources) {
  const script = `const seen = new Set();
    globalThis.mutation = { isActive: (id) => void seen.add(id) };
    for (const path of process.argv.slice(1)) await import(path);
    console.log(JSON.stringify([...seen]));`;
  const modules = sources.map((path) => path.replace(/^src(.*)\.ts$/, './dist$1.js'));
  return new Set(
    JSON.parse(execFileSync(process.execPath, ['--input-type=module', '-e', script, ...modules], { cwd: copy })),
  );
}

async function build(directory, copy, sources) {
  console.error('Instrumenting the core ...');
  const instrumenter = await loadInstrumenter(join(directory, 'stryker'));
  const texts = new Map(sources.map((name) => [name, read(root, name)]));
  const { files, mutants } = await instrumenter.instrument(
    [...texts].map(([name, content]) => ({ name, content, mutate: true })),
    { plugins: null, excludedMutations: [], ignorers: [] },
  );
  copyCheckout(copy);
  for (const { name, content } of files) writeFileSync(join(copy, name), withOurSwitches(content));
  execFileSync(process.execPath, [join(copy, 'lab/setup.mjs')], STDERR);
  const loadTime = loadTimeMutants(copy, sources);
  return mutants.map(({ id, fileName, location, replacement }) => ({
    id: Number(id),
    file: fileName,
    line: location.start.line + 1,
    column: location.start.column + 1,
    original: textAt(texts.get(fileName), location),
    replacement,
    isLoadTime: loadTime.has(Number(id)),
  }));
}

/** Returns the copy and its mutants. If the sources are unchanged, the copy in `directory` only gets today's tests. */
export async function instrument(directory) {
  const copy = join(directory, 'checkout');
  const record = join(directory, 'mutants.json');
  const all = readdirSync(join(root, 'src'), { recursive: true })
    .filter((name) => /\.(c?ts|json)$/.test(name))
    .map((name) => `src/${name}`)
    .sort();
  const sources = all.filter((name) => folderOf(name) !== undefined);
  const hash = createHash('sha256')
    .update(`${sources}`)
    .update(read(import.meta.filename));
  for (const name of all) hash.update(read(root, name));
  const digest = hash.digest('hex');

  const earlier = existsSync(record) ? JSON.parse(read(record)) : undefined;
  if (earlier?.digest === digest) {
    copyCheckout(copy, ['src']);
    return { copy, mutants: earlier.mutants };
  }
  rmSync(record, { force: true });
  const mutants = await build(directory, copy, sources);
  writeFileSync(record, JSON.stringify({ digest, mutants }));
  return { copy, mutants };
}
