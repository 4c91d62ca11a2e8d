import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';
import { GATE } from './gate.js';
import { importCompiled } from './import-compiled.js';
import { longestFirst } from './longest-first.js';
import './surroundings.js';
import { TIERS } from './tiers.js';
import { V8_FLAGS } from './v8-flags.js';

/** Started first, so that none is left running alone at the end of its tier. */
const LONGEST = [
  'arena/sim-failover',
  'observe/watched-readiness.slow',
  'zookeeper/pipelines',
  'zkfc/failover',
  'oracle/readiness.slow',
  'sim/mutants.slow',
  'sim/holds.slow',
  'oracle/account.slow',
  'runbook/generated/first-half.live',
  'runbook/generated/second-half.live',
  'runbook/rehearsals.live',
  'runbook/without-repair.live',
  'examples/examples.live',
  'page/page.live',
  'compat/calls.live',
  'apache/zookeeper-mixed',
  'apache/runtime',
];

/** What all tiers have in common. */
export const common = {
  root: fileURLToPath(new URL('..', import.meta.url)),
  pool: 'forks',
  execArgv: [...V8_FLAGS],
  server: { deps: { external: [/\/dist\//] } },
  // Loading the sources once more for each file costs more than most files do. A test that changes its environment,
  // or spies on something, puts it back.
  isolate: false,
  // A limit is for what hangs. Beside other work everything may take ten times as long, and is no worse for it.
  testTimeout: 240_000,
  hookTimeout: 240_000,
  expect: { poll: { timeout: 120_000, interval: 250 } },
};

export default defineConfig(({ mode }) => ({
  test: {
    root: common.root,
    sequence: { sequencer: longestFirst(LONGEST) },
    teardownTimeout: 10_000,
    // Tiers run one after the other.
    projects: Object.entries(TIERS).map(([name, tier], groupOrder) => ({
      root: common.root,
      plugins: [importCompiled],
      test: {
        ...common,
        ...tier,
        ...(mode === 'gate' && GATE[name]?.(tier)),
        name,
        sequence: { groupOrder },
        env: { TESTS_MODE: mode },
      },
    })),
  },
}));
