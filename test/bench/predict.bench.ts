/** How early `halab predict` prints its findings, as a share of the whole prediction in the same run. */
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';

const root = join(import.meta.dirname, '../..');

test('the findings arrive within the first tenth of a prediction', { timeout: 300_000 }, async () => {
  const startedMs = performance.now();
  let findingsMs = Infinity;
  for await (const line of execa(join(root, 'lab/bin/halab'), ['predict', join(root, 'configs/book')]))
    if (line.startsWith('Findings:')) findingsMs = performance.now() - startedMs;
  const wholeMs = performance.now() - startedMs;
  console.log(`findings after ${Math.round(findingsMs)} ms of ${Math.round(wholeMs)} ms`);
  expect(findingsMs / wholeMs).toBeLessThan(0.1);
});
