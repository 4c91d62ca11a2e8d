import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';
import { parseCLI } from 'vitest/node';
import { OUTSIDE_GATE } from './test/setup/gate.js';
import { importCompiled } from './test/setup/import-compiled.js';
import './test/setup/jdk.js';
import { LongestFirst } from './test/setup/longest-first.js';
import './test/setup/surroundings.js';
import { TIERS } from './test/setup/tiers.js';
import { V8_FLAGS } from './test/setup/v8-flags.js';

/** Undefined in an editor, which sees every tier. */
const commandLine = /vitest(\.mjs)?$/.test(process.argv[1] ?? '')
  ? parseCLI(['vitest', ...process.argv.slice(2)], { allowUnknownOptions: true })
  : undefined;

/** A command that selects neither files nor tiers runs what `npm test` does. */
const isBare = commandLine?.filter.length === 0 && commandLine.options.project === undefined;
const tiers = isBare ? { hermetic: TIERS.hermetic, smoke: TIERS.smoke } : TIERS;

/** What all tiers have in common. */
export const common = {
  root: fileURLToPath(new URL('.', import.meta.url)),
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

// Tests name files such as configs/book from the top of the checkout.
process.chdir(common.root);

export default defineConfig(({ mode }) => ({
  test: {
    root: common.root,
    sequence: { sequencer: LongestFirst },
    forceRerunTriggers: [`${common.root}src/**`],
    teardownTimeout: 10_000,
    // Tiers run one after the other.
    projects: Object.entries(tiers).map(([name, tier], groupOrder) => ({
      // Otherwise this file is evaluated again for each tier.
      extends: false,
      root: common.root,
      plugins: [importCompiled],
      test: {
        ...common,
        ...tier,
        exclude: [...(tier.exclude ?? []), ...(mode === 'gate' ? OUTSIDE_GATE : [])],
        maxWorkers: commandLine?.options.maxWorkers ?? tier.maxWorkers,
        name,
        sequence: { groupOrder },
        env: { TESTS_MODE: mode },
      },
    })),
  },
}));
