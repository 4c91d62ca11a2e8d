/**
 * HDFS beside Apache's, one after the other in one run: the book's cluster from its format, one client that waits for
 * each answer, edits replayed, a pair of NameNodes with a million files. JVMs choose their own heap and compiler.
 *
 *   FILES=1000000 npx vitest run --config test/bench/vitest.config.ts hdfs
 */
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { pssKb } from '../../src/cluster/process/processes.js';
import type { Endpoint } from '../../src/host/host.js';
import { createLiveHost } from '../../src/host/live/index.js';
import { rolesOf } from '../../src/observe/cluster-state.js';
import { SafeModeActionProto } from '../../src/wire/hadoop/gen/client-namenode-protocol.js';
import { clientNamenodeProtocol as client } from '../../src/wire/hadoop/protocols/client-namenode.js';
import { datanodeProtocol } from '../../src/wire/hadoop/protocols/datanode.js';
import { createRpcClient } from '../../src/wire/hadoop/rpc/client.js';
import { eventually, stopAll } from '../apache/apache.js';
import { TestLab } from '../apache/lab.js';
import { ApacheCluster, type Shape } from './apache-cluster.js';
import { breakAndMeasure } from './breakage.js';
import { registerDataNodes, writeLargeImage } from './large-namespace.js';

type Figures = Record<string, number>;

const { SAFEMODE_ENTER, SAFEMODE_GET, SAFEMODE_LEAVE } = SafeModeActionProto;
const files = Number(process.env['FILES'] ?? 1_000_000);
const rpc = createRpcClient(createLiveHost({ id: 'bench' }), { user: 'root', connectRetries: 0 });

afterEach(stopAll);

function tell(apache: Figures, ours: Figures): void {
  const rows = Object.entries(apache).map(([what, theirs]) => {
    const cells = [theirs, ours[what]!, ours[what]! / theirs].map((value) => value.toFixed(2).padStart(10));
    return what.padEnd(32) + cells.join('');
  });
  console.log([`${''.padEnd(32)}  Apache's      ours     ratio`, ...rows].join('\n'));
}

async function msOf(work: () => Promise<unknown>): Promise<number> {
  const beginMs = performance.now();
  await work();
  return performance.now() - beginMs;
}

/** Their proportional set sizes: what they share counts once. */
const memoryMb = (pids: readonly number[]): number => pids.reduce((sum, pid) => sum + pssKb(pid)!, 0) / 1024;

async function on<T>(shape: Shape, work: (cluster: ApacheCluster) => Promise<T>): Promise<T> {
  const cluster = new ApacheCluster({ asShipped: true, ...shape });
  return work(cluster).finally(() => cluster.down());
}

const activeOf = async (cluster: ApacheCluster): Promise<Endpoint & { readonly id: string }> => {
  const active = await cluster.settled();
  return cluster.nameNodes.find(({ id }) => id === active)!;
};

test("the book's cluster, thirteen processes", async () => {
  const apache = await on({ hasDataNodes: true }, async (cluster) => ({
    'format to service, ms': await msOf(() => cluster.up().then(() => cluster.dataNodesServe())),
    'memory, MB': memoryMb(cluster.roles.map((id) => cluster.pid(id))),
  }));
  const lab = new TestLab();
  try {
    const upMs = await msOf(() => lab.well('up'));
    const pids = rolesOf(await lab.status()).map(({ pid }) => pid!);
    expect(pids).toHaveLength(13);
    tell(apache, { 'format to service, ms': upMs, 'memory, MB': memoryMb(pids) });
  } finally {
    await lab.end();
  }
});

test('one client, one mkdirs after the other, through three JournalNodes', async () => {
  const measure = async (cluster: ApacheCluster): Promise<Figures> => {
    await cluster.up();
    const active = await activeOf(cluster);
    const tookMs: number[] = [];
    for (let n = 0; n < 6000; n++) {
      const request = { src: `/d/${n}`, masked: { perm: 0o755 }, createParent: true };
      tookMs.push(await msOf(() => rpc.call(client, 'mkdirs', active, request)));
    }
    // The first half is for the compilers.
    const sorted = tookMs.slice(tookMs.length / 2).sort((a, b) => a - b);
    const at = (share: number): number => sorted[Math.floor(sorted.length * share)]!;
    return { 'median, ms': at(0.5), '99th percentile, ms': at(0.99) };
  };
  tell(await on({}, measure), await on({ ours: /./ }, measure));
});

test('a standby of ours takes over, and has read none of the edits', async () => {
  const settings = { 'dfs.ha.tail-edits.period': '1h', 'dfs.ha.log-roll.period': '1h' };
  await on({ settings, ours: /./ }, async (cluster) => {
    await cluster.up();
    const active = await activeOf(cluster);
    let edits = 0;
    const lane = async (): Promise<void> => {
      while (edits < 500_000) {
        const src = `/d/${edits % 1000}/${edits++}`;
        await rpc.call(client, 'mkdirs', active, { src, masked: { perm: 0o755 }, createParent: true });
      }
    };
    await Promise.all(Array.from({ length: 200 }, lane));
    const { outageMs } = await breakAndMeasure(cluster, 'active');
    const log = cluster.output(await cluster.settled()).split('\n');
    const msAt = (words: string): number =>
      Date.parse(
        log
          .find((line) => line.includes(words))!
          .slice(0, 23)
          .replace(',', '.'),
      );
    const rate = Math.round((1000 * edits) / (msAt('Will take over writing') - msAt('Catching up to latest edits')));
    console.log(`${edits} edits, fetched and applied at ${rate} a second; kill to next write ${outageMs} ms`);
  });
});

test(`${files} files`, async () => {
  const measure = async (cluster: ApacheCluster): Promise<Figures> => {
    let blocks = 0;
    await cluster.up(() => (blocks = writeLargeImage(join(cluster.home(1), 'name'), files)));
    const safeMode = async (at: Endpoint, action: SafeModeActionProto): Promise<boolean> =>
      (await rpc.call(client, 'setSafeMode', at, { action, checked: false })).result;
    const reportTo = async (at: Endpoint): Promise<() => Promise<void>> => {
      const reports = await registerDataNodes(rpc, at, blocks);
      return async () => {
        for (const report of reports) await rpc.call(datanodeProtocol, 'blockReport', at, report);
        await eventually('the end of safe mode', async () => !(await safeMode(at, SAFEMODE_GET)) || undefined);
      };
    };
    const active = await activeOf(cluster);
    const standby = cluster.nameNodes.find(({ id }) => id !== active.id)!;
    const report = await reportTo(active);
    const figures: Figures = {
      'first block reports, ms': await msOf(report),
      'next block reports, ms': await msOf(report),
      'memory, MB': memoryMb([cluster.pid(active.id)]),
    };
    await safeMode(active, SAFEMODE_ENTER);
    figures['image saved, ms'] = await msOf(() => rpc.call(client, 'saveNamespace', active, {}));
    await safeMode(active, SAFEMODE_LEAVE);

    await cluster.kill([standby.id]);
    cluster.start([standby.id]);
    figures['restart until it answers, ms'] = await msOf(() => cluster.settled());
    await (await reportTo(standby))();
    figures['kill to next write, ms'] = (await breakAndMeasure(cluster, 'active')).outageMs;
    return figures;
  };
  const settings = { 'dfs.namenode.safemode.extension': '0' };
  tell(await on({ settings }, measure), await on({ settings, ours: /./ }, measure));
});
