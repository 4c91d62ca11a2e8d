/**
 * Finds the mutants that one test file catches. Many mutants are active at once, because most of those that get as far
 * as a long test pass it. After a failure they are halved, until a test fails with only one mutant reached.
 */

/** A test hangs if it takes this much longer than without a mutant. A new worker needs some seconds to load. */
const [HANG_FACTOR, HANG_EXTRA_MS] = [6, 12_000];
const [LOOP_FACTOR, LOOP_EXTRA_STEPS] = [20, 100_000];
const CONTROL_LIMIT_MS = 600_000;

/** Runs a file without mutants. Returns, for each test, its time and which of `mutants` it reaches. */
export async function survey(lane, file, mutants) {
  const { passed, mostSteps, failure } = await lane.run(file, { watched: mutants, limitMs: CONTROL_LIMIT_MS });
  if (failure !== undefined) throw new Error(`${file} fails without a mutant: ${failure.name}: ${failure.message}`);
  return { tests: passed, mostSteps };
}

/** Takes the file's survey, and sets `isReached` and `caughtBy` on the mutants. */
export async function search(lane, file, { tests, mostSteps }, mutants) {
  let stepLimit = LOOP_EXTRA_STEPS + LOOP_FACTOR * mostSteps;
  const wanted = new Set(mutants);
  const untried = new Map(
    tests.map(({ test, reached }) => [test, new Set(reached.filter((each) => wanted.has(each)))]),
  );
  const times = new Map(tests.map(({ test, ms }) => [test, ms]));
  const alive = (group) => [...group].filter(({ caughtBy }) => caughtBy === undefined);
  const limitOf = (ids) => HANG_EXTRA_MS + HANG_FACTOR * Math.max(...ids.map((id) => times.get(id)));

  /** A catch counts only if the same tests pass without the mutant, and in time. */
  async function confirm(ids, mutant, { name, message }) {
    const [limitMs, earlierStepLimit] = [limitOf(ids), stepLimit];
    const beganMs = Date.now();
    const control = await lane.run(file, { tests: ids, limitMs: CONTROL_LIMIT_MS });
    if (control.failure !== undefined) return recover(ids);
    // A test that shares results with earlier ones does more alone. The mutant is then tried again with higher limits.
    for (const id of ids) times.set(id, Math.max(Date.now() - beganMs, times.get(id)));
    stepLimit = Math.max(stepLimit, LOOP_FACTOR * control.mostSteps);
    if (stepLimit === earlierStepLimit && limitOf(ids) < 1.5 * limitMs)
      mutant.caughtBy ??= { file, name, message: message?.slice(0, 200) };
  }

  /** Either an earlier mutant has damaged the worker's state, or the tests are useless here. */
  const recovered = new Set();
  function recover(ids) {
    lane.restart();
    if (recovered.has(`${ids}`)) {
      console.error(`${file}: ignoring a test that fails without a mutant when it runs alone`);
      for (const id of ids) untried.get(id).clear();
    }
    recovered.add(`${ids}`);
  }

  async function attempt(ids, active) {
    if (active.length === 0) return;
    const { passed, failure } = await lane.run(file, { tests: ids, active, limitMs: limitOf(ids), stepLimit });
    for (const { test, reached } of passed) {
      // One mutant can keep a test from reaching another, which then needs a run without the first.
      const left = untried.get(test);
      const isStuck = reached.length === 0 && active.every((each) => left.has(each));
      for (const mutant of isStuck ? active : reached) left.delete(mutant);
    }
    if (failure === undefined) {
      for (const id of ids) if (!passed.some(({ test }) => test === id)) untried.get(id).clear();
      return;
    }
    const failing = failure.test === undefined ? ids : [failure.test];
    const { reached } = failure;
    if (reached.length === 0) return recover(failing);
    if (reached.length === 1) return confirm(failing, reached[0], failure);
    const half = Math.ceil(reached.length / 2);
    await attempt(failing, alive(reached.slice(0, half)));
    await attempt(failing, alive(reached.slice(half)));
  }

  for (const group of untried.values()) for (const mutant of group) mutant.isReached = true;
  for (let before; ;) {
    const open = [...untried].map(([id, group]) => [id, alive(group)]).filter(([, group]) => group.length > 0);
    if (open.length === 0) return;
    const count = open.reduce((sum, [, group]) => sum + group.length, 0);
    // If one test's mutants hide another's, the tests must run apart.
    const next = count === before ? open.slice(0, 1) : open;
    before = count;
    await attempt(
      next.map(([id]) => id),
      [...new Set(next.flatMap(([, group]) => group))],
    );
  }
}
