/** A lab that serves metrics, and a Prometheus that scrapes it with the files of `halab conf` and the example rules. */
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { vi } from 'vitest';
import { freePort } from '../network.js';

const inRoot = (path: string): string => fileURLToPath(new URL(`../../${path}`, import.meta.url));

const RULES = inRoot('lab/examples/prometheus/hdfs-ha.rules.yml');

interface Sample {
  readonly metric: Readonly<Record<string, string>>;
  readonly value: readonly [seconds: number, value: string];
}

interface Prometheus {
  query(expression: string): Promise<readonly Sample[]>;
  /** The names of the alerts that are firing. */
  firing(): Promise<readonly string[]>;
  stop(): Promise<void>;
}

/** Writes the files into `dir`. Resolves when every target has been scraped successfully. */
export async function startPrometheus(labDir: string, dir: string): Promise<Prometheus> {
  await execa(inRoot('lab/bin/halab'), ['conf', dir, '--dir', labDir]);
  cpSync(RULES, join(dir, 'hdfs-ha.rules.yml'));
  await execa('promtool', ['check', 'config', join(dir, 'prometheus.yml')]);
  const address = `127.0.0.1:${await freePort()}`;
  const flags = ['--config.file=prometheus.yml', '--storage.tsdb.path=data', `--web.listen-address=${address}`];
  const server = execa('prometheus', flags, { cwd: dir, reject: false });
  async function get<T>(path: string): Promise<T> {
    const response = await fetch(`http://${address}/api/v1/${path}`);
    if (!response.ok) throw new Error(`${path}: ${await response.text()}`);
    return ((await response.json()) as { data: T }).data;
  }
  const prometheus: Prometheus = {
    query: async (expression) =>
      (await get<{ result: Sample[] }>(`query?query=${encodeURIComponent(expression)}`)).result,
    async firing() {
      const { alerts } = await get<{ alerts: { state: string; labels: { alertname: string } }[] }>('alerts');
      return [
        ...new Set(alerts.filter(({ state }) => state === 'firing').map(({ labels }) => labels.alertname)),
      ].sort();
    },
    async stop() {
      server.kill();
      await server;
    },
  };
  const scrapesAll = async (): Promise<void> => {
    const { activeTargets } = await get<{ activeTargets: { health: string }[] }>('targets');
    if (activeTargets.length === 0 || activeTargets.some(({ health }) => health !== 'up'))
      throw new Error(`not every target is up: ${JSON.stringify(activeTargets)}`);
  };
  await vi.waitFor(scrapesAll, { timeout: 60_000, interval: 250 }).catch(async (error: unknown) => {
    await prometheus.stop();
    throw error;
  });
  return prometheus;
}
