/** Runs failures on a production cluster in the simulator, and collects what halab says about them. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { explain } from '../../../dist/api/explain.js';
import { runDrill } from '../../../dist/api/run-drill.js';
import { simCommand } from '../../../dist/api/sim-commands.js';
import { openSimArena, runInSim } from '../../../dist/arena/sim.js';
import { mappedRoles } from '../../../dist/base/cluster-map.js';
import { draftPlan } from '../../../dist/cluster/plan/draft.js';
import { entryOfEvent, foldEntries, newHistory } from '../../../dist/dashboard/history/history.js';
import { outagesOf } from '../../../dist/dashboard/history/outages.js';
import { emptyStatus } from '../../../dist/dashboard/history/status.js';
import { predict } from '../../../dist/predict/predict.js';
import { simulate } from '../../../dist/predict/simulate.js';
import { assessReadiness } from '../../../dist/readiness/assess.js';
import { outageRecords } from '../../../dist/report/outages.js';
import { simulatedLogs } from '../../explain/truth/record.mjs';
import { FAILURES } from './failures.mjs';
import { writeProduction } from './files.mjs';
import { performFailures } from './perform.mjs';

/** Calls `work` with the path that a user would give to halab, and with a directory for other files. */
export async function withFiles(cluster, work) {
  const dir = mkdtempSync(join(tmpdir(), 'halab-production-'));
  try {
    return await work(writeProduction(cluster, join(dir, 'conf')), dir);
  } finally {
    rmSync(dir, { recursive: true });
  }
}

function listOutages({ map, clock }, entries) {
  const lab = { name: 'sim', dir: '/lab', startedAt: undefined, profile: 'production' };
  const { services } = foldEntries(newHistory(map, emptyStatus(map, lab), 1000), entries);
  const nowMs = clock.wallMs();
  return outageRecords({ outages: outagesOf(services, nowMs), nowMs, isPolled: false });
}

/** Resolves with the `outcomes`, and with the `checks` before each failure, the `outages` and the `explanation`. */
export async function simulateFailures(source, failures, seed) {
  const { listener, announceStops, textOf } = simulatedLogs();
  const [entries, checks] = [[], []];
  const collector = {
    onEvent: (event) => entries.push(entryOfEvent(event)),
    onFault: (change) => entries.push({ kind: 'fault', role: 'lab', ...change }),
  };
  const drafted = await draftPlan(source, { omitsWarnings: true });
  const arena = await openSimArena({ drafted, seed, runCommand: simCommand, listeners: [listener, collector] });
  announceStops(arena);
  const onSettled = async () => checks.push(assessReadiness(arena.map, await arena.observe()));
  try {
    const outcomes = await runInSim(arena, () => performFailures(arena, failures, { onSettled }));
    const logs = mappedRoles(arena.map).map(({ id }) => ({ name: `${id}.log`, text: textOf(id) }));
    return { outcomes, checks, outages: listOutages(arena, entries), explanation: await explain(logs), logs };
  } finally {
    await arena.close();
  }
}

/** As `halab predict`, on this thread. */
export const predictFailures = (source, failures, hadoop) =>
  predict({
    ...{ source, failures, hadoop, env: {}, runs: 3, seed: 1, threads: 1 },
    begin: () => ({ run: simulate, end: () => {} }),
  });

/** Runs a drill that names the files and no profile. */
export function drillFailure(source, dir, failure, seed) {
  const { step, waitsFor = 'takeover' } = FAILURES[failure];
  const file = join(dir, `${failure}.yaml`);
  const drill = {
    ...{ drill: failure, title: failure, lesson: 'The files decide.', topology: source, heal: false },
    workload: { hdfs: { lanes: 1, every: '200ms' } },
    steps: [
      { at: '8s', ...step },
      { ...(waitsFor === 'takeover' && { after: { event: 'BecameActive', limit: '300s' } }), wait: '8s' },
    ],
    expect: [{ outage: { atMost: '300s' } }],
  };
  writeFileSync(file, JSON.stringify(drill));
  return runDrill(file, { sim: true, seed, env: {} });
}
