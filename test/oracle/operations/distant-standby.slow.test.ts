/**
 * A promotion makes as many round trips to the JournalNodes as Apache's. To measure Apache's phases again, run
 *   halab drill run test/oracle/operations/distant-standby.yaml --hadoop 3.3.6 --zookeeper 3.8.4
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { simCommand } from '../../../src/api/sim-commands.js';
import { draftPlan } from '../../../src/cluster/plan/draft.js';
import { parseDrill } from '../../../src/drill/file/drill.js';
import { runSimulated } from '../../../src/drill/runner/simulated.js';

const DRILL = readFileSync('test/oracle/operations/distant-standby.yaml', 'utf8');

test.for([
  { delayMs: 500, apache: { recover: 6318, catchUp: 7748 } },
  { delayMs: 1000, apache: { recover: 12_378, catchUp: 14_722 } },
])('with $delayMs ms each way, each phase has as many round trips as on Apache', async ({ delayMs, apache }) => {
  const drill = parseDrill(DRILL.replace('by: 500ms', `by: ${delayMs}ms`), 'distant-standby');
  const drafted = await draftPlan('configs/book');
  const { failovers } = await runSimulated(drill, { drafted, seed: 1, repeat: '', runCommand: simCommand });
  // What remains of a phase is the work of the processes.
  const roundTripsOf = ({ recover = 0, catchUp = 0 }): number[] =>
    [recover, catchUp].map((ms) => Math.floor(ms / (2 * delayMs)));
  expect(failovers.map(({ times }) => roundTripsOf(times.phases))).toEqual([roundTripsOf(apache)]);
});
