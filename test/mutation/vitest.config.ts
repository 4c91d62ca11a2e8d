/** The hermetic and simulated tests with the gate's seeds, as lane.mjs runs them. */
import { defineConfig } from 'vitest/config';
import { common } from '../../vitest.config.js';
import { importCompiled } from '../setup/import-compiled.js';
import { TIERS } from '../setup/tiers.js';

/** lane.mjs supplies the pool. */
const { pool: _, ...withoutPool } = common;

export default defineConfig({
  plugins: [importCompiled],
  test: {
    ...withoutPool,
    include: TIERS.hermetic.include,
    exclude: TIERS.hermetic.exclude.filter((pattern) => !TIERS.sim.include.includes(pattern)),
    setupFiles: [...TIERS.sim.setupFiles, 'test/mutation/setup.mjs'],
    env: { TESTS_MODE: 'gate' },
    maxWorkers: 1,
    maxConcurrency: 1,
    bail: 1,
    update: 'none',
    silent: true,
    cache: false,
  },
});
