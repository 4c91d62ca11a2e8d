/** Draws mutants of the core, runs the related hermetic and simulated tests, and prints the survivors. */
import { createHash, randomInt } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join, relative } from 'node:path';
import { parseArgs } from 'node:util';
import { root } from '../checkout-copy.mjs';
import { CORE, distanceOf } from './core.mjs';
import { instrument } from './instrument.mjs';
import { openLane } from './lane.mjs';
import { isCaught, percentOf, report } from './report.mjs';
import { search, survey } from './search.mjs';

const USAGE = `Usage: npm run test:mutation -- [OPTIONS] [SOURCE...]

  SOURCE             The beginning of a path, such as src/zkfc/elector. The default is the whole core
  --count N|all      The size of the sample (default 200)
  --seed N           Selects the sample (default random)
  --skip-caught      Leave out the mutants that earlier runs caught, to work on the survivors
  --tests PATH       Run only the related tests whose paths begin so. May be repeated
  --minimum PERCENT  Exit with 1 if fewer are caught
  --jobs N           The number of test files that run at once (default ${availableParallelism()})`;

function usageError(message) {
  console.error(`${message}\n\n${USAGE}`);
  process.exit(2);
}

function readOptions() {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      count: { type: 'string', default: '200' },
      seed: { type: 'string', default: `${randomInt(1_000_000)}` },
      'skip-caught': { type: 'boolean' },
      tests: { type: 'string', multiple: true, default: [''] },
      minimum: { type: 'string', default: '0' },
      jobs: { type: 'string', default: `${availableParallelism()}` },
      help: { type: 'boolean' },
    },
  });
  const integer = (name, least) => {
    if (/^\d+$/.test(values[name]) && Number(values[name]) >= least) return Number(values[name]);
    throw new Error(`--${name} must be an integer of at least ${least}, not ${values[name]}.`);
  };
  return {
    ...values,
    sources: positionals.length === 0 ? [''] : positionals,
    count: values.count === 'all' ? Number.POSITIVE_INFINITY : integer('count', 1),
    seed: integer('seed', 0),
    minimum: integer('minimum', 0),
    jobs: integer('jobs', 1),
  };
}

let options;
try {
  options = readOptions();
} catch (error) {
  usageError(error.message);
}
if (options.help) {
  console.log(USAGE);
  process.exit(0);
}

const directory = join(root, '.cache', 'mutation');
const catchesFile = join(directory, 'catches.json');
const catches = existsSync(catchesFile) ? JSON.parse(readFileSync(catchesFile, 'utf8')) : {};
const beginsWithAny = (path, beginnings) => beginnings.some((each) => path.startsWith(each));
const keyOf = ({ file, line, column, original, replacement }) =>
  JSON.stringify([file, line, column, original, replacement]);

function draw(all) {
  const chosen = all.filter(({ file }) => beginsWithAny(file, options.sources));
  if (chosen.length === 0) usageError(`No source matches. The core is:\n${Object.keys(CORE).join('\n')}`);
  const mutants = chosen.filter((mutant) => !(options['skip-caught'] && keyOf(mutant) in catches));
  const rankOf = (mutant) =>
    createHash('sha256')
      .update(`${options.seed} ${keyOf(mutant)}`)
      .digest()
      .readUIntBE(0, 6);
  const ranks = new Map(mutants.map((mutant) => [mutant, rankOf(mutant)]));
  if (options.count < mutants.length)
    console.log(`Seed ${options.seed}: ${options.count} of ${mutants.length} mutants`);
  return mutants.sort((a, b) => ranks.get(a) - ranks.get(b)).slice(0, options.count);
}

/**
 * Each step is a test file and the mutants to try on it: the quick and near files first. Each change of the active
 * load-time mutants needs a new worker, which would dominate a quick file, so they get steps of their own there.
 */
function plan(files, mutants) {
  const steps = files
    .filter((file) => beginsWithAny(file, options.tests))
    .map((file) => ({ file, mutants: mutants.filter((mutant) => distanceOf(mutant.file, file) >= 0) }))
    .filter((step) => step.mutants.length > 0)
    .map((step) => ({ ...step, distance: Math.min(...step.mutants.map(({ file }) => distanceOf(file, step.file))) }))
    .sort((a, b) => a.distance - b.distance);
  const slow = steps.filter(({ file }) => file.endsWith('.slow.test.ts'));
  const quick = (isLoadTime) =>
    steps
      .filter((step) => !slow.includes(step))
      .map((step) => ({ ...step, chosen: step.mutants.filter((mutant) => mutant.isLoadTime === isLoadTime) }));
  return [...quick(false), ...quick(true), ...slow.map((step) => ({ ...step, chosen: step.mutants }))];
}

// The workers have process groups of their own, and are ended at the exit.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => process.exit(1));

const { copy, mutants: all } = await instrument(directory);
const mutants = draw(all);
if (mutants.length === 0) {
  console.log('Earlier runs caught all of these mutants.');
  process.exit(0);
}
// An interrupted run also keeps its catches.
process.on('exit', () => {
  for (const mutant of mutants.filter(isCaught)) catches[keyOf(mutant)] = mutant.caughtBy;
  writeFileSync(catchesFile, JSON.stringify(catches, null, 1));
});
const lanes = [];
for (let index = 0; index < options.jobs; index++) lanes.push(await openLane(copy, join(directory, `lane-${index}`)));
const steps = plan(await lanes[0].files(), mutants);
if (steps.length === 0) usageError('No related test matches.');

const surveys = new Map();
await Promise.all(
  lanes.map(async (lane) => {
    while (steps.length > 0) {
      const { file, mutants: related, chosen } = steps.shift();
      if (chosen.every(isCaught)) continue;
      const beganMs = Date.now();
      if (!surveys.has(file))
        surveys.set(
          file,
          survey(
            lane,
            file,
            related.filter((mutant) => !isCaught(mutant)),
          ),
        );
      await search(lane, file, await surveys.get(file), chosen);
      const left = mutants.filter((mutant) => !isCaught(mutant)).length;
      const seconds = Math.round((Date.now() - beganMs) / 1000);
      if (seconds >= 5) console.error(`${file}: ${seconds} s, ${left} mutants left`);
    }
    await lane.close();
  }),
);

console.log(`${report(mutants)}\n\n${relative(root, catchesFile)} names the test that caught each mutant.`);
process.exit(percentOf(mutants) < options.minimum ? 1 : 0);
