/**
 * Apache's `hdfs dfs -put` of 100 MB, in seven blocks of three replicas, through a kill -9 of the active NameNode, of a
 * DataNode in the pipeline, and of both, in turns. Apache's `-get` then reads it with its checksums. Every role is a
 * process.
 *
 *   ROUNDS=21 npx vitest run --config test/bench/vitest.config.ts put -t "all ours"
 */
import { randomBytes, randomInt } from 'node:crypto';
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { eventually, stopAll, ToolJvm } from '../apache/apache.js';
import { WHATEVER_THE_LOAD } from '../placement.js';
import { ApacheCluster } from './apache-cluster.js';

const rounds = Number(process.env['ROUNDS'] ?? 3);
const MEGABYTE = 1 << 20;
const settings = {
  ...WHATEVER_THE_LOAD,
  'dfs.blocksize': String(16 * MEGABYTE),
  'dfs.heartbeat.interval': '1',
  'dfs.namenode.safemode.extension': '0',
};

let cluster: ApacheCluster;
afterEach(async () => {
  await cluster.down();
  await stopAll();
});

function replicasOn(host: number): readonly string[] {
  const paths = readdirSync(join(cluster.home(host), 'data'), { recursive: true, encoding: 'utf8' });
  return paths.map((path) => basename(path)).filter((name) => /^blk_\d+$/.test(name));
}

test.each([
  ['all ours', /./],
  ["Apache's NameNodes over our DataNodes", /^(?!nn)/],
  ["our NameNodes over Apache's DataNodes", /^(?!dn)/],
  ['a NameNode of each make over DataNodes of both', /^(?!nn1|dn1)/],
])('%s', async (_name, ours) => {
  cluster = new ApacheCluster({ ours, hasDataNodes: true, settings });
  await cluster.up();
  const jvm = new ToolJvm({ classpath: 'hadoop', conf: cluster.conf() });
  const dfs = async (...words: string[]): Promise<void> => {
    const { code, stderr } = await jvm.run('org.apache.hadoop.fs.FsShell', words);
    expect(code, stderr).toBe(0);
  };
  const [source, copy] = [join(cluster.home(1), 'source'), join(cluster.home(1), 'copy')];
  const content = randomBytes(100 * MEGABYTE);
  writeFileSync(source, content);

  for (let round = 0; round < rounds; round++) {
    const active = await cluster.settled();
    await cluster.dataNodesServe();
    const [host, block] = [randomInt(1, 4), randomInt(1, 6)];
    const victims = [[active], [`dn${host}`], [active, `dn${host}`]][round % 3]!;
    const before = new Set(replicasOn(host));
    const beginMs = performance.now();
    let isDone = false;
    const put = dfs('-put', source, '/f').finally(() => (isDone = true));
    const begun = (): number => replicasOn(host).filter((name) => !before.has(name)).length;
    await eventually(`block ${block} on dn${host}`, () => isDone || begun() >= block || undefined);
    await cluster.kill(victims);
    const wasWriting = !isDone;
    await put;
    const told = `${victims.join(' and ')} killed in block ${block}`;
    console.log(`round ${round + 1}: ${told}; put took ${Math.round(performance.now() - beginMs)} ms`);
    expect(wasWriting, told).toBe(true);
    await dfs('-get', '/f', copy);
    expect(readFileSync(copy).equals(content), told).toBe(true);
    rmSync(copy);
    await dfs('-rm', '-skipTrash', '/f');
    cluster.start(victims);
  }
});
