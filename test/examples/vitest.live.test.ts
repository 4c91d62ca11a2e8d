/** The example of startLab(), run as its first line says. */
import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root } from '../cluster/lab-fixture.js';
import { examples, shell } from './shell.js';

test('it runs its own test, and none of the checkout around it', async () => {
  // The copy is as deep in the checkout as the original, so that its dependency on halab resolves.
  const copy = join(root, '.cache/examples/vitest');
  rmSync(copy, { recursive: true, force: true });
  cpSync(join(examples, 'vitest'), copy, { recursive: true });
  expect(await shell(copy, 'npm install --no-audit --no-fund && npm test')).toMatch(/Tests +1 passed/);
});
