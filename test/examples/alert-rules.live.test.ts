/** The example alerts that no failure of test/bench/alerts.bench.ts fires, on series that promtool is given. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { stringify } from 'yaml';

const RULES = join(import.meta.dirname, '../../lab/examples/prometheus/hdfs-ha.rules.yml');

const nameNode = (instance: string, state: string): string =>
  `fs_namesystem_files_total{job="namenode", instance="${instance}", hastate="${state}"} 1`;
const zooKeeper = (up: number, index: number): string => `up{job="zookeeper", instance="zk${index}"} ${up}`;

test.each([
  ['SeveralActiveNameNodes', [nameNode('nn1', 'active'), nameNode('nn2', 'active')], 1],
  ['SeveralActiveNameNodes', [nameNode('nn1', 'active'), nameNode('nn2', 'standby')], 0],
  ['ZooKeeperQuorumLost', [1, 1, 0, 0].map(zooKeeper), 1],
  ['ZooKeeperQuorumLost', [1, 1, 0].map(zooKeeper), 0],
])('%s on %j fires %i times', async (alert, samples, value) => {
  const dir = mkdtempSync(join(tmpdir(), 'halab-rules-'));
  onTestFinished(() => rmSync(dir, { recursive: true, force: true }));
  const series = samples.map((sample) => ({ series: sample.slice(0, -2), values: `${sample.at(-1)}+0x5` }));
  const expr = `count(ALERTS{alertname="${alert}", alertstate="firing"}) or vector(0)`;
  const tests = [{ input_series: series, promql_expr_test: [{ expr, eval_time: '3m', exp_samples: [{ value }] }] }];
  writeFileSync(join(dir, 'test.yml'), stringify({ rule_files: [RULES], tests }));
  const { all, exitCode } = await execa('promtool', ['test', 'rules', 'test.yml'], {
    cwd: dir,
    all: true,
    reject: false,
  });
  expect(exitCode, all).toBe(0);
});
