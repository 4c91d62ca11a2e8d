/**
 * `halab up --hadoop 3.3.6 --zookeeper 3.8.4` against starting the same thirteen daemons by the steps of Hadoop's
 * manual with default JVM flags, in alternating rounds. Both end when one NameNode is active, the other is standby, and
 * both have three DataNodes. It fails if halab's median is above 0.7 of the manual's, or its memory (PSS) above 2 GB.
 * A plain `halab up` is measured in the same rounds. The second benchmark compares `up --kerberos` with `up --hadoop`.
 *
 *   ROUNDS=3 npx vitest run --config test/bench/vitest.config.ts apache-up
 */
import { expect, test } from 'vitest';
import { pssKb } from '../../src/cluster/process/processes.js';
import { TestLab } from '../apache/lab.js';
import { ApacheCluster } from './apache-cluster.js';

const rounds = Number(process.env.ROUNDS ?? 3);
const [MAX_RATIO, MAX_MB] = [0.7, 2000];

async function measure(start, pids, stop) {
  try {
    const begin = performance.now();
    await start();
    const seconds = (performance.now() - begin) / 1000;
    return { seconds, memoryMb: pids().reduce((sum, pid) => sum + pssKb(pid), 0) / 1024 };
  } finally {
    await stop();
  }
}

function byManual() {
  const cluster = new ApacheCluster({ hasDataNodes: true, asShipped: true });
  return measure(
    () => cluster.up().then(() => cluster.dataNodesServe()),
    () => cluster.roles.map((id) => cluster.pid(id)),
    () => cluster.down(),
  );
}

function byHalab(options = ['--hadoop', '3.3.6', '--zookeeper', '3.8.4']) {
  const lab = new TestLab();
  return measure(
    () => lab.well('up', ...options),
    () => lab.processes(),
    () => lab.end(),
  );
}

const median = (values) => values.sort((a, b) => a - b)[Math.floor(values.length / 2)];
const mediansOf = (all) => ({
  seconds: Number(median(all.map(({ seconds }) => seconds)).toFixed(1)),
  memoryMb: Math.round(median(all.map(({ memoryMb }) => memoryMb))),
});

test("halab up against the manual's steps", async () => {
  // These starts fill the caches and are not counted.
  await byHalab();
  await byHalab([]);
  const results = { manual: [], halab: [], ownRoles: [] };
  for (let round = 0; round < rounds; round++) {
    results.manual.push(await byManual());
    results.halab.push(await byHalab());
    results.ownRoles.push(await byHalab([]));
  }
  const [manual, halab, ownRoles] = Object.values(results).map(mediansOf);
  console.table({ manual, halab, ownRoles });
  const ratio = halab.seconds / manual.seconds;
  console.log(`halab takes ${ratio.toFixed(2)} of the time (at most ${MAX_RATIO}), median of ${rounds} rounds`);
  expect(ratio).toBeLessThanOrEqual(MAX_RATIO);
  expect(halab.memoryMb).toBeLessThan(MAX_MB);
});

test.each([
  ["halab's ZooKeeper", ['--hadoop', '3.3.6']],
  ["Apache's ZooKeeper", ['--hadoop', '3.3.6', '--zookeeper', '3.8.4']],
])('up --kerberos takes at most 1.5 times as long as without it, with %s', async (_name, options) => {
  const starts = { simple: options, kerberos: [...options, '--kerberos'] };
  const results = { simple: [], kerberos: [] };
  // Round 0 fills the caches.
  for (let round = 0; round <= rounds; round++)
    for (const [name, words] of Object.entries(starts)) results[name].push(await byHalab(words));
  const [simple, kerberos] = Object.values(results).map((all) => mediansOf(all.slice(1)));
  console.table({ simple, kerberos });
  const ratio = kerberos.seconds / simple.seconds;
  console.log(`Kerberos takes ${ratio.toFixed(2)} of the time, median of ${rounds} rounds`);
  expect(ratio).toBeLessThanOrEqual(1.5);
  expect(kerberos.memoryMb).toBeLessThan(MAX_MB);
});
