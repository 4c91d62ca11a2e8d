/** Campaigns in processes of their own, over the compiled program as it is or with one line changed: a mutant. */
import { execFile, spawn, type ChildProcess } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { TestRunner } from 'vitest';
import type { SeedResult } from '../../src/campaign/campaign.js';
import type { ScenarioName } from '../../src/campaign/scenario.js';
import type { Strike } from '../../src/campaign/strikes.js';
import { isMutationRun } from '../extent.js';
import { V8_FLAGS } from '../setup/v8-flags.js';

const root = fileURLToPath(new URL('../..', import.meta.url));
/** The compiled sources. */
export const dist = join(root, 'dist');

function temporary(): string {
  const path = mkdtempSync(join(tmpdir(), 'halab-sim-'));
  // Compiled code looks for its packages beside it.
  symlinkSync(join(root, 'node_modules'), join(path, 'node_modules'));
  writeFileSync(join(path, 'package.json'), '{"type":"module"}\n');
  return path;
}

export interface Mutation {
  /** Below src/, as .ts; the line has to be found in what it compiles to, too. */
  readonly file: string;
  readonly find: string;
  readonly replace: string;
}

const IMPORT = /(?:from|import\(|import) ?'(\.[^']+)'/g;

/** Compiled file -> those that import it, below the directory of compiled sources. */
let importers: ReadonlyMap<string, readonly string[]> | undefined;

function importersIn(dist: string): ReadonlyMap<string, readonly string[]> {
  const found = new Map<string, string[]>();
  for (const name of readdirSync(dist, { recursive: true, encoding: 'utf8' })) {
    if (!name.endsWith('.js') || name.startsWith('bundle')) continue;
    for (const [, path] of readFileSync(join(dist, name), 'utf8').matchAll(IMPORT)) {
      const imported = join(dirname(name), path!);
      found.set(imported, [...(found.get(imported) ?? []), name]);
    }
  }
  return found;
}

let copies: string | undefined;
let copied = 0;

/** The compiled file with the mutation. Throws if the line is not there exactly once. */
function withMutation({ file, find, replace }: Mutation): readonly [name: string, code: string] {
  const changed = file.replace(/\.ts$/, '.js');
  const code = readFileSync(join(dist, changed), 'utf8');
  for (const [text, where] of [
    [readFileSync(join(root, 'src', file), 'utf8'), `src/${file}`],
    [code, join(dist, changed)],
  ] as const) {
    const found = text.split(find).length - 1;
    if (found !== 1) throw new Error(`the mutant's line stands ${found} times in ${where}: ${find}`);
  }
  return [changed, code.replace(find, () => replace)];
}

/**
 * A directory with the mutations in it, each in another file, and with what imports the changed files. All else is
 * imported from where it is, so that a process that runs many mutants loads and warms up what they have in common once.
 */
export function mutated(...mutations: readonly Mutation[]): string {
  if (isMutationRun) TestRunner.getCurrentTest().context.skip('The compiled code is instrumented.');
  const changed = new Map(mutations.map(withMutation));
  importers ??= importersIn(dist);
  const own = new Set(changed.keys());
  for (const name of own) for (const importer of importers.get(name) ?? []) own.add(importer);
  const directory = join((copies ??= temporary()), String(copied++));
  for (const name of own) {
    const text = changed.get(name) ?? readFileSync(join(dist, name), 'utf8');
    const path = join(directory, name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(
      path,
      // The source map is not copied, and vitest would report that.
      text.replace(/^\/\/# sourceMappingURL=.*/m, '').replace(IMPORT, (whole, relative: string) => {
        const imported = join(dirname(name), relative);
        return own.has(imported) ? whole : whole.replace(relative, pathToFileURL(join(dist, imported)).href);
      }),
    );
  }
  return directory;
}

/** Runs single seeds of several compiled directories, one after the other. */
const RUNNER = `process.on('message', async ({ url, scenario, seed, strikes }) => {
  const { reportRejection, runTimed } = await import(url);
  process.removeAllListeners('unhandledRejection').on('unhandledRejection', reportRejection);
  process.send(await runTimed(scenario, seed, { stopEarly: true, strikes }));
});`;

let runner: ChildProcess | undefined;

/** For the end of each test file: neither the process nor the mutants are left. */
export function endRuns(): void {
  runner?.kill('SIGKILL');
  runner = undefined;
  if (copies !== undefined) rmSync(copies, { recursive: true });
  copies = undefined;
}

/** One seed of what lies in `directory`, up to its first violation. `strikes`: these, instead of the seed's storm. */
export function runSeedOf(
  directory: string,
  { scenario, strikes }: { readonly scenario: ScenarioName; readonly strikes?: readonly Strike[] },
  seed: number,
): Promise<SeedResult> {
  runner ??= spawn(process.execPath, [...V8_FLAGS, '--stack-trace-limit=4', '-e', RUNNER], {
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
  });
  const child = runner;
  return new Promise((resolve, reject) => {
    const died = (code: number | null, signal: string | null): void => {
      runner = undefined;
      reject(new Error(`the process of ${scenario}, seed ${seed}, ended with ${code ?? signal}`));
    };
    child.once('exit', died);
    child.once('message', (result) => {
      child.off('exit', died);
      resolve(result as SeedResult);
    });
    child.send({ url: pathToFileURL(join(directory, 'campaign/many.js')).href, scenario, seed, strikes });
  });
}

/** What `halab sim` prints with these arguments, in a process of its own, when all holds. */
export async function simulate(directory: string, args: readonly string[]): Promise<string> {
  const script =
    `import(${JSON.stringify(pathToFileURL(join(directory, 'cli/sim.js')).href)}).then(async (m) => { ` +
    `process.exitCode = await m.simCommand(${JSON.stringify(args)}); })`;
  return (await promisify(execFile)(process.execPath, ['-e', script])).stdout;
}

/** What a failed campaign has to say, one line a seed: what was broken, and how to see it again. */
export function failures(results: readonly SeedResult[]): string[] {
  return results
    .filter(({ verdict }) => verdict === 'violated')
    .map(
      ({ scenario, seed, violations }) =>
        `${violations[0]!.check}: ${violations[0]!.message} | halab sim --seed ${seed} --scenario ${scenario}`,
    );
}
