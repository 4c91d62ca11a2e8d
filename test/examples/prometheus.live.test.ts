/** `halab conf` and the example alerts with a real Prometheus. test/bench/alerts.bench.ts runs every failure. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { startLab } from '../../src/index.js';
import { WITH_METRICS } from './metrics.js';
import { startPrometheus } from './prometheus.js';

test('Prometheus scrapes hosts that share an address, and an alert reports a failover', async () => {
  const dir = mkdtempSync(join(tmpdir(), 'halab-alerts-'));
  onTestFinished(() => rmSync(dir, { recursive: true, force: true }));
  const options = { ...WITH_METRICS, dataNodes: 1, oneAddress: true };
  const lab = await startLab(options);
  onTestFinished(() => lab.stop());
  const prometheus = await startPrometheus(lab.dir, dir);
  onTestFinished(() => prometheus.stop());
  const instances = async (query: string) =>
    (await prometheus.query(query)).map(({ metric }) => metric.instance).sort();
  await expect
    .poll(() => instances('up == 1'), { timeout: 30_000 })
    .toEqual(['dn1', 'jn1', 'jn2', 'jn3', 'nn1', 'nn2', 'zk1', 'zk2', 'zk3']);
  expect(await instances('fs_namesystem_files_total{hastate="active", totalsynctimes=""}')).toEqual(['nn1']);
  expect(await prometheus.firing()).toEqual([]);

  await lab.kill('active');
  await expect.poll(() => prometheus.firing(), { timeout: 60_000, interval: 250 }).toContain('NameNodeFailover');
}, 120_000);
