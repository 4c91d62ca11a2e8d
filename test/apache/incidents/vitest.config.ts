import { defineConfig } from 'vitest/config';
import { importCompiled } from '../../setup/import-compiled.js';
import { TIERS } from '../../setup/tiers.js';
import { common } from '../../../vitest.config.js';

// Regenerates test/explain/fixtures. CI does not run it.
export default defineConfig({
  plugins: [importCompiled],
  test: {
    ...common,
    ...TIERS.apache,
    include: ['test/apache/incidents/record.ts'],
    maxConcurrency: 3,
    testTimeout: 3_600_000,
  },
});
