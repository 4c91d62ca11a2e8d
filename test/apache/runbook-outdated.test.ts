import { test } from 'vitest';
import { LIMIT_MS } from '../runbook/clusters.js';
import { expectOlderStateIsHeld, expectUnlistedDataNodeIsHeard, labWithFile } from '../runbook/outdated.js';
import { apacheTools } from './apache-tools.js';

test("Apache's DataNode loses no block to an older state of the namespace", { timeout: LIMIT_MS }, async () => {
  const lab = await labWithFile(['--hadoop', '3.3.6']);
  await apacheTools({ directory: lab.programs });
  await expectOlderStateIsHeld(lab);
});

test(
  "Apache's standby shows the newer blocks of a DataNode that the script does not know",
  { timeout: LIMIT_MS },
  async () =>
    expectUnlistedDataNodeIsHeard(
      await labWithFile(['--hadoop', '3.3.6', '--set', 'halab.metrics.period=10'], ['m3', 'm2']),
    ),
);
