/**
 * Which of the example alerts fire for each failure of `halab predict`, and for none. It prints the table of
 * lab/guide/alerts.md. Each row has a new default cluster with Apache's timers, a writer and its own Prometheus.
 *
 *   HADOOP=3.5.0 LABS=2 npx vitest run --config test/bench/vitest.config.ts alerts
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { afterAll, expect, test, vi } from 'vitest';
import { openLiveArena } from '../../dist/arena/live.js';
import { openLab } from '../../dist/cluster/lab.js';
import { userName } from '../../dist/cluster/plan/surroundings.js';
import { startLab } from '../../dist/index.js';
import { FAILURE_NAMES } from '../../dist/predict/failure-name.js';
import { failureOf } from '../../dist/predict/failure.js';
import { nameNodesOf, Workload } from '../../dist/workload/writer.js';
import { WITH_METRICS } from '../examples/metrics.js';
import { startPrometheus } from '../examples/prometheus.js';

const WATCH_MS = 100_000;
const CASES = [{ name: 'none', strike: async (): Promise<void> => {} }, ...FAILURE_NAMES.map(failureOf)];
/** Just below the default health timeout. */
const GC_PAUSE_MS = 44_000;
const rows = new Map<string, string>();

vi.setConfig({ maxConcurrency: Number(process.env.LABS ?? 4) });
afterAll(() => console.log(CASES.flatMap(({ name }) => rows.get(name) ?? []).join('\n')));

test.concurrent.for(CASES)('$name', async ({ name, strike }, { onTestFinished }) => {
  const dir = mkdtempSync(join(tmpdir(), 'halab-alerts-'));
  onTestFinished(() => rmSync(dir, { recursive: true, force: true }));
  const lab = await startLab({
    ...WITH_METRICS,
    profile: 'production',
    dataNodes: 1,
    hadoop: process.env.HADOOP,
    timeout: '300s',
  });
  onTestFinished(() => lab.stop());
  const prometheus = await startPrometheus(lab.dir, dir);
  onTestFinished(() => prometheus.stop());
  const arena = openLiveArena(openLab({ dir: lab.dir }), { polls: false });
  onTestFinished(() => arena.close());
  const nameNodes = nameNodesOf(arena.map);
  const options = { user: userName(process.env), directory: '/alerts', lanes: 1, pauseMs: 500, known: nameNodes };
  const writer = new Workload(arena.client('client-1'), nameNodes, options);
  onTestFinished(() => writer.stop());
  await writer.begin();
  // Hadoop refreshes its metrics every 10 s. They have to show the first active NameNode before the failure.
  const shown = ['fs_namesystem_files_total{hastate="active"}', 'min(journal_node_last_writer_epoch) > 0'];
  for (const query of shown) await expect.poll(() => prometheus.query(query), { timeout: 60_000 }).toHaveLength(1);
  const before = await prometheus.firing();

  const [active, standby, zkfc, leader] = await Promise.all(
    ['active', 'standby', 'active-zkfc', 'zk-leader'].map(async (target) => (await arena.resolve([target]))[0]),
  );
  const beganMs = performance.now();
  await strike({ arena, user: options.user, active, standby, zkfc, leader: () => leader } as never);
  const resumed = name === 'gc-pause' && setTimeout(GC_PAUSE_MS).then(() => arena.resume([active]));
  const firstMs = new Map<string, number>();
  while (performance.now() < beganMs + WATCH_MS) {
    for (const alert of await prometheus.firing())
      if (!firstMs.has(alert)) firstMs.set(alert, performance.now() - beganMs);
    await setTimeout(500);
  }
  await resumed;
  const alerts = [...firstMs].map(([alert, ms]) => `${alert} ${Math.round(ms / 1000)}`);
  rows.set(name, `| \`${name}\` | ${alerts.join(', ') || 'None'} |`);
  expect(before).toEqual([]);
  expect(alerts.length === 0).toBe(name === 'none');
});
