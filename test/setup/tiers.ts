/** The tiers of the test suite, in the order in which they run. A file's name and folder say what it depends on. */
import { availableParallelism } from 'node:os';

const CORES = availableParallelism();

const CHECKS = ['test/tidy/**/*.test.ts', 'test/**/*.check.test.ts'];
/** Deterministic, but too long for `npm test`. Most run the simulator. */
const SIMULATED = ['test/**/*.slow.test.ts'];
const LIVE = ['test/**/*.live.test.ts'];
const SMOKE = ['test/smoke/*.live.test.ts'];
const APACHE = ['test/apache/**/*.test.ts'];
/** These compare wall-clock times with limits. */
const APACHE_TIMED = ['test/apache/drills.test.ts'];
/** Other releases of Hadoop, ZooKeeper, halab and its runbooks, and the other ways through an upgrade. */
const RELEASES = [
  'test/apache/{bugs,older-releases,release-defaults,release-messages}.test.ts',
  'test/apache/upgrade-{downgrade,prepared,rollback,runbook,runbook-newest}.test.ts',
  'test/runbook/generated/released.live.test.ts',
  'test/cluster/generated-repositories/older-labs.live.test.ts',
];

/** A worker runs one test at a time, also if a file asks for concurrent tests. */
const live = { setupFiles: ['test/setup/live.ts'], maxWorkers: CORES, maxConcurrency: 1 };

const apache = {
  ...live,
  globalSetup: ['test/apache/fetch.ts'],
  testTimeout: 600_000,
  hookTimeout: 600_000,
  expect: { poll: { timeout: 240_000 } },
};

export const TIERS = {
  hermetic: {
    include: ['test/**/*.test.ts'],
    exclude: [...CHECKS, ...SIMULATED, ...LIVE, ...APACHE],
    setupFiles: ['test/setup/hermetic.ts'],
    maxWorkers: CORES,
  },
  smoke: { ...live, include: SMOKE, maxWorkers: 1 },
  checks: { include: CHECKS, maxWorkers: CORES },
  sim: { include: SIMULATED, setupFiles: ['test/setup/simulated.ts'], maxWorkers: CORES, testTimeout: 900_000 },
  // On a new machine, some tests first download and compile a client. Labs also wait for timers.
  live: {
    ...live,
    include: LIVE,
    exclude: [...SMOKE, ...RELEASES],
    maxWorkers: Math.floor(1.5 * CORES),
    testTimeout: 900_000,
  },
  apache: { ...apache, include: APACHE, exclude: [...APACHE_TIMED, ...RELEASES], maxWorkers: Math.floor(1.5 * CORES) },
  'apache-timed': { ...apache, include: APACHE_TIMED, maxWorkers: 1 },
  releases: { ...apache, include: RELEASES, maxWorkers: 1 },
};
