/** Runs tests of the instrumented copy with some mutants active, one run at a time. */
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { Writable } from 'node:stream';
import { createVitest } from 'vitest/node';
import { SWITCHES } from './instrument.mjs';
import { warmWorker } from './warm-worker.mjs';

/** A worker keeps the modules of every run. It is replaced long before it could run out of memory and fail a test. */
const RUNS_PER_WORKER = 500;

const idsOf = (mutants) => mutants.map(({ id }) => id);

/**
 * Returns the mutants that each test reached, and the test that had begun last. What runs outside a test or in another
 * process may affect every later test, so it is `shared`.
 */
function readLog(text, mutants) {
  const byId = new Map(mutants.map((mutant) => [`${mutant.id}`, mutant]));
  const shared = new Set(mutants.filter(({ isLoadTime }) => isLoadTime));
  const reached = new Map();
  let running = '';
  let mostSteps = 0;
  for (const [kind, value] of text.split('\n').map((line) => line.split(' '))) {
    if (kind === 'steps') mostSteps = Math.max(mostSteps, Number(value));
    else if (kind === 'begin') {
      running = value;
      if (running !== '') reached.set(running, new Set(shared));
    } else if (byId.has(value)) {
      reached.get(running)?.add(byId.get(value));
      if (kind === 'shared' || running === '') shared.add(byId.get(value));
    }
  }
  return { reached, shared, running, mostSteps };
}

export async function openLane(copy, path) {
  const log = `${path}.log`;
  const worker = warmWorker({ MUTATION_RUN: path, NODE_OPTIONS: `--require ${JSON.stringify(SWITCHES)}` });
  const discard = new Writable({ write: (_chunk, _encoding, done) => done() });
  const vitest = await createVitest(
    {
      root: copy,
      config: join(copy, 'test/mutation/vitest.config.ts'),
      watch: false,
      reporters: [{}],
      pool: worker.pool,
    },
    {},
    { stdout: discard, stderr: discard },
  );
  await vitest.standalone();
  let loadedWith = '';
  let runs = 0;

  /** Kills the worker when no test has begun or ended for `limitMs`. */
  function watch(limitMs) {
    const watchdog = { hasFired: false };
    const timer = setInterval(() => {
      if (Date.now() - statSync(log).mtimeMs < limitMs) return;
      watchdog.hasFired = true;
      worker.kill();
    }, 250);
    return Object.assign(watchdog, { stop: () => clearInterval(timer) });
  }

  /**
   * Runs `tests` of a file, or all of them, up to the first failure. `passed` has the time of each test that passed,
   * and the `watched` mutants that it reached. A `failure` outside of any test has no `test`.
   */
  async function run(file, { tests, active = [], watched = active, limitMs, stepLimit }) {
    const loadTime = `${idsOf(active.filter(({ isLoadTime }) => isLoadTime))}`;
    if (loadTime !== loadedWith || ++runs % RUNS_PER_WORKER === 0) worker.kill();
    loadedWith = loadTime;
    writeFileSync(path, JSON.stringify({ active: idsOf(active), watched: idsOf(watched), stepLimit }));
    writeFileSync(log, '');

    const specification = vitest.getRootProject().createSpecification(join(copy, file), { testIds: tests });
    vitest.state.filesMap.clear();
    const watchdog = watch(limitMs);
    const { testModules, unhandledErrors } = await vitest.runTestSpecifications([specification]).finally(watchdog.stop);

    const { reached, shared, running, mostSteps } = readLog(readFileSync(log, 'utf8'), watched);
    const cases = testModules.flatMap((module) => [...module.children.allTests()]);
    const failed = cases.find((each) => each.result().state === 'failed');
    const suites = testModules.flatMap((module) => [module, ...module.children.allSuites()]);
    const [error] = [
      ...(failed?.result().errors ?? []),
      ...unhandledErrors,
      ...suites.flatMap((each) => each.errors()),
    ];
    const test = failed?.id ?? (running || undefined);
    const passed = cases
      .filter((each) => each.result().state === 'passed' && (error === undefined || test !== undefined))
      .map((each) => ({ test: each.id, ms: each.diagnostic().duration, reached: [...reached.get(each.id)] }));
    if (error === undefined) return { passed, mostSteps };
    const name = cases.find(({ id }) => id === test)?.fullName;
    const all = () => new Set([...shared, ...[...reached.values()].flatMap((each) => [...each])]);
    const message = watchdog.hasFired ? 'timeout' : error.message;
    return { passed, failure: { test, name, message, reached: [...(reached.get(test) ?? all())] } };
  }

  return {
    run,
    restart: () => worker.kill(),
    files: async () => (await vitest.globTestSpecifications()).map(({ moduleId }) => relative(copy, moduleId)).sort(),
    async close() {
      await vitest.close();
      worker.kill();
    },
  };
}
