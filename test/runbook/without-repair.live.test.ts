/** Every runbook fails its own final check when the repair is left out. */
import { expect, test } from 'vitest';
import { rehearse } from '../../src/api/rehearse.js';
import { readRunbook } from '../../src/runbook/file.js';
import { LIMIT_MS, REPAIR_IDS, topologyFor } from './clusters.js';
import { residentGetconf } from './resident-commands.js';

const CHECK_LIMIT_MS = 3000;

/** The commands that start a daemon stay, so that the check does not fail merely because one is stopped. */
function onlyStarts(step, _index, steps) {
  // The script starts no daemon on a host that the configuration does not name.
  if (step.kind === 'configure' && steps.some(({ on }) => on === 'new')) return step;
  const starts = (step.commands ?? []).filter(({ command }) => /(--daemon|zkServer\.sh) start/.test(command));
  return starts.length === 0
    ? []
    : { ...step, commands: starts.map(({ command }) => ({ command: `${command}; true`, changes: true })) };
}

test.each(REPAIR_IDS)('%s fails without its repair', { timeout: LIMIT_MS }, async (id) => {
  const file = readRunbook(id);
  const runbook = { ...file.runbook, repair: file.runbook.repair.flatMap(onlyStarts) };
  const waits = { conditionMs: LIMIT_MS / 4, resultMs: CHECK_LIMIT_MS };
  const options = { topology: topologyFor(id), waits, programs: await residentGetconf() };
  const { verdict, reason, steps } = await rehearse({ ...file, runbook }, options);
  const failed = steps.find(({ error }) => error !== undefined);
  expect({ verdict, part: failed?.part }, reason).toEqual({ verdict: 'failed', part: 'check' });
});
