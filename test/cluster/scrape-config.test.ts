/** The prometheus.yml of `halab conf`. test/examples/prometheus.live.test.ts gives it to a Prometheus. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { draftPlan } from '../../src/cluster/plan/draft.js';
import type { Lab } from '../../src/cluster/plan/plan.js';
import { renderClient } from '../../src/cluster/plan/render.js';
import { scrapeConfig, unscrapedLines } from '../../src/cluster/plan/scrape-config.js';
import { ownFiles } from '../drill/file/own-files.js';
import { WITH_METRICS } from '../examples/metrics.js';

async function labOf(keys: { hadoop?: object; zoo?: object }, apache: readonly string[] = []) {
  const { conf } = ownFiles();
  const described = await draftPlan(conf, { keys: keys as never });
  const hosts = described.draft.hosts.map((host, index) => ({
    ...host,
    address: `127.9.9.${index + 1}`,
    portShift: 0,
    roles: host.roles.map((role) => (apache.includes(role.id) ? { ...role, runtime: { version: '3.9.7' } } : role)),
  }));
  const lab = { dir: join(conf, '../lab'), plan: { ...described.draft, hosts } } as Lab;
  const jobs: { job_name: string; static_configs: { targets: string[] }[] }[] = parse(
    scrapeConfig(lab, described),
  ).scrape_configs;
  const targets = jobs.map((job) => [job.job_name, job.static_configs.flatMap(({ targets }) => targets)]);
  return { lab, described, targets: Object.fromEntries(targets), notes: unscrapedLines(lab, described) };
}

test('roles without metrics are left out, with the settings that they lack', async () => {
  const { targets, notes } = await labOf({});
  expect(targets).toEqual({});
  expect(notes).toEqual([
    expect.stringMatching(/NameNodes, JournalNodes, DataNodes .*: set hadoop.prometheus.endpoint.enabled=true$/),
    expect.stringMatching(/ZooKeeper servers .*: set metricsProvider.className=/),
  ]);
});

test("Apache's Hadoop daemons are scraped, and its ZooKeeper servers are not", async () => {
  const zoo = { ...WITH_METRICS.zoo, 'metricsProvider.httpPort': '7070' };
  const { targets, notes } = await labOf({ hadoop: WITH_METRICS.config, zoo }, ['nn1', 'zk1']);
  expect(targets).toMatchObject({
    namenode: ['127.9.9.1:50070', '127.9.9.2:50070'],
    zookeeper: ['127.9.9.2:7070', '127.9.9.3:7070'],
  });
  expect(notes).toEqual([expect.stringContaining("Apache's servers")]);
});

test("a prometheus.yml of the user's is kept", async () => {
  const { lab, described } = await labOf({});
  const file = join(lab.dir, '../out/prometheus.yml');
  expect(renderClient(lab, described, join(file, '..'))).toContain(file);
  writeFileSync(file, 'mine');
  expect(renderClient(lab, described, join(file, '..'))).not.toContain(file);
  expect(readFileSync(file, 'utf8')).toBe('mine');
});
