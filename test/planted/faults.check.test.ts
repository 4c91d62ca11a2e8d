/** The planted faults keep up with the code and the gate. `npm run test:faults` shows that each is caught. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { isInGate } from '../setup/gate.js';
import { FAULTS } from './faults.mjs';

const root = join(import.meta.dirname, '../..');

test.for(FAULTS)('$name', ({ file, find, caughtBy }) => {
  expect(readFileSync(join(root, file), 'utf8').split(find).length - 1, `occurrences of ${find}`).toBe(1);
  expect(caughtBy).toMatch(/^test\/.*\.test\.ts$/);
  expect(existsSync(join(root, caughtBy)) && isInGate(caughtBy), `${caughtBy} is in the gate`).toBe(true);
});
