/**
 * `halab check --cluster` against Apache's daemons. Each case causes one condition while nn1 is active, reads the
 * verdict, kills the active, and tries to write. One cluster serves all cases; `-t "part 1"` runs a few minutes' worth.
 * The sshfence case listens on port 22 of the cluster's own loopback address, so it needs root.
 *
 *   npx vitest run --config test/bench/vitest.config.ts readiness
 */
import { once } from 'node:events';
import { existsSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { userInfo } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { createLiveHost } from '../../src/host/live/index.js';
import { electionPaths } from '../../src/observe/election-reader.js';
import { HARequestSource, HAServiceStateProto } from '../../src/wire/hadoop/gen/ha-service-protocol.js';
import { ActiveNodeInfo } from '../../src/wire/hadoop/gen/ha-zk-info.js';
import { SafeModeActionProto } from '../../src/wire/hadoop/gen/client-namenode-protocol.js';
import { clientNamenodeProtocol } from '../../src/wire/hadoop/protocols/client-namenode.js';
import { haServiceProtocol } from '../../src/wire/hadoop/protocols/ha-service.js';
import { zkfcProtocol } from '../../src/wire/hadoop/protocols/zkfc.js';
import { createRpcClient } from '../../src/wire/hadoop/rpc/client.js';
import { ZooKeeperClient } from '../../src/zookeeper/client/client.js';
import { eventually } from '../apache/apache.js';
import { root, run } from '../cluster/lab-fixture.js';
import { ApacheCluster } from './apache-cluster.js';

/** How long HDFS must accept no write for a failover to count as failed. */
const OUTAGE_MS = 20_000;
const [LOCK, BREADCRUMB] = electionPaths('/hadoop-ha/hdfs-cluster');
const FORCED = { reqInfo: { reqSource: HARequestSource.REQUEST_BY_USER_FORCED } };
const FENCING = 'dfs.ha.fencing.methods';
const AUTOMATIC = 'dfs.ha.automatic-failover.enabled';

const cluster = new ApacheCluster({ settings: { 'dfs.ha.tail-edits.period': '2s' } });
const host = createLiveHost({ id: 'operator' });
const rpc = createRpcClient(host, { user: userInfo().username, connectRetries: 0 });
const [nn1, nn2] = cluster.nameNodes;
const siteOf = (n) => join(cluster.conf(n), 'hdfs-site.xml');
const sites = [1, 2, 3].map((n) => readFileSync(siteOf(n), 'utf8'));
const journal3 = join(cluster.home(3), 'journal');
let directories = 0;

const ha = (method, nameNode, request = {}) => rpc.call(haServiceProtocol, method, nameNode, request, {});
const client = (method, nameNode, request) =>
  rpc.call(clientNamenodeProtocol, method, nameNode, request, { timeoutMs: 5000 });
const mkdir = (nameNode) =>
  client('mkdirs', nameNode, { src: `/d${directories++}`, masked: { perm: 0o755 }, createParent: true });
const inState = (nameNode, state) =>
  eventually(
    `${nameNode.id} in state ${state}`,
    async () => (await ha('getServiceStatus', nameNode)).state === state || undefined,
  );

async function inZooKeeper(work) {
  const session = new ZooKeeperClient(host, { connectString: cluster.zooKeepers, sessionTimeoutMs: 30_000 });
  await work(session).finally(() => session.close());
}

function configure(n, settings = {}) {
  const added = Object.entries(settings).map(
    ([key, value]) => `<property><name>${key}</name><value>${value}</value></property>`,
  );
  writeFileSync(siteOf(n), sites[n - 1].replace('</configuration>', `${added.join('\n')}</configuration>`));
}

/** Restarts the NameNodes and ZKFCs with these settings, after repairing everything else. */
async function reset({ settings = {}, standby = {} }) {
  await cluster.kill(['nn1', 'nn2', 'zkfc1', 'zkfc2', 'dn1', 'dn3']);
  if (existsSync(`${journal3}.lost`)) {
    await cluster.kill(['jn3']);
    rmSync(journal3, { recursive: true });
    renameSync(`${journal3}.lost`, journal3);
  }
  for (const n of [1, 2, 3]) configure(n, { ...settings, ...(n === 2 && standby) });
  const quorums = cluster.roles.filter((id) => /^(zk|jn)\d/.test(id));
  cluster.start(quorums.filter((id) => cluster.server(id) === undefined));
  await cluster.listening(quorums);
  cluster.start(['nn1', 'nn2']);
  await eventually('a ZooKeeper leader', () => cluster.zooKeeperLeader());
  await inZooKeeper(async (session) => {
    for (const path of [LOCK, BREADCRUMB])
      await session.delete(path, -1).catch((error) => expect(error.code).toBe('NoNode'));
  });
  if (settings[AUTOMATIC] === false) {
    for (const each of [nn1, nn2]) await inState(each, HAServiceStateProto.STANDBY);
    return ha('transitionToActive', nn1, FORCED);
  }
  cluster.start(['zkfc1']);
  await inState(nn1, HAServiceStateProto.ACTIVE);
  cluster.start(['zkfc2']);
  await cluster.settled();
}

async function restartJournal(whileDown) {
  await cluster.kill(['jn3']);
  await whileDown();
  cluster.start(['jn3']);
  await cluster.listening(['jn3']);
}

const kill = (ids) => () => cluster.kill(ids.split(' '));

/** The condition, the verdict, the finding, and how to cause it. */
const PARTS = [
  [
    ['none', 'ready', undefined, {}],
    ["the standby's ZKFC is frozen", 'not-ready', 'standby-zkfc', { cause: () => cluster.pause('zkfc2') }],
    [
      'the standby fails its health check',
      'not-ready',
      'standby-unhealthy',
      { standby: { 'dfs.namenode.resource.du.reserved': 2 ** 52 } },
    ],
    [
      'a JournalNode is not formatted',
      'at-risk',
      'journal-degraded',
      { cause: () => restartJournal(() => renameSync(journal3, `${journal3}.lost`)) },
    ],
    [
      'a JournalNode is out of sync',
      'at-risk',
      'journal-out-of-sync',
      { cause: () => restartJournal(() => mkdir(nn1)) },
    ],
    ['fencing cannot succeed', 'not-ready', 'fencing', { settings: { [FENCING]: 'shell(/bin/false)' } }],
  ],
  [
    [
      "the breadcrumb's address differs",
      'not-ready',
      'breadcrumb-mismatch',
      {
        cause: () => {
          const info = {
            nameserviceId: 'hdfs-cluster',
            namenodeId: 'nn1',
            hostname: nn1.host,
            port: 8022,
            zkfcPort: 8019,
          };
          return inZooKeeper((session) => session.setData(BREADCRUMB, ActiveNodeInfo.encode(info).finish(), -1));
        },
      },
    ],
    [
      'the standby is in safe mode',
      'not-ready',
      'standby-safe-mode',
      { cause: () => client('setSafeMode', nn2, { action: SafeModeActionProto.SAFEMODE_ENTER, checked: false }) },
    ],
    [
      'the standby lags',
      'at-risk',
      'standby-lag',
      {
        standby: { 'dfs.ha.log-roll.period': -1, 'dfs.ha.tail-edits.period': 1 },
        cause: () => Promise.all([mkdir(nn1), mkdir(nn1), sleep(10_000)]),
      },
    ],
    [
      'checkpoints have stopped',
      'at-risk',
      'checkpoint-overdue',
      {
        settings: {
          'dfs.ha.standby.checkpoints': false,
          'dfs.namenode.checkpoint.period': 2,
          'dfs.namenode.checkpoint.check.period': 1,
          'dfs.ha.log-roll.period': 5,
          'dfs.ha.tail-edits.period': 1,
        },
      },
    ],
    [
      'a DataNode that only the active knows',
      'at-risk',
      'datanodes-unregistered',
      {
        async cause() {
          configure(3, { 'dfs.ha.namenodes.hdfs-cluster': 'nn1' });
          cluster.start(['dn1', 'dn3']);
          for (const [nameNode, count] of [
            [nn1, 2],
            [nn2, 1],
          ]) {
            const url = `http://${nameNode.host}:50070/jmx?qry=Hadoop:service=NameNode,name=FSNamesystemState`;
            const live = async () => (await (await fetch(url)).json()).beans[0].NumLiveDataNodes;
            await eventually('the DataNodes', async () => (await live()) === count || undefined);
          }
        },
      },
    ],
    [
      'sshfence alone, and the host is lost',
      'at-risk',
      'fencing-needs-host',
      {
        settings: { [FENCING]: 'sshfence' },
        resumes: false,
        async cause() {
          const lostHost = createServer((socket) => socket.destroy()).listen(22, nn1.host);
          onTestFinished(() => void lostHost.close());
          await once(lostHost, 'listening');
        },
      },
    ],
  ],
  [
    ['no active', 'not-ready', 'no-active', { cause: kill('zkfc1 zkfc2 nn1') }],
    [
      'two actives',
      'not-ready',
      'two-actives',
      { cause: () => kill('zkfc1 zkfc2')().then(() => ha('transitionToActive', nn2, FORCED)), active: 'nn2' },
    ],
    ['no standby', 'not-ready', 'no-standby', { cause: kill('nn2') }],
    ['only an observer', 'not-ready', 'no-standby', { cause: () => ha('transitionToObserver', nn2, FORCED) }],
    ['manual failover', 'not-ready', 'manual-failover', { settings: { [AUTOMATIC]: false } }],
    ["the standby's ZKFC is dead", 'not-ready', 'standby-zkfc', { cause: kill('zkfc2') }],
  ],
  [
    ['one ZooKeeper server is down', 'at-risk', 'zookeeper-degraded', { cause: kill('zk3') }],
    ['one JournalNode is down', 'at-risk', 'journal-degraded', { cause: kill('jn3') }],
    [
      "the standby's ZKFC has left the election",
      'not-ready',
      'standby-zkfc',
      { cause: () => rpc.call(zkfcProtocol, 'cedeActive', cluster.zkfc('2'), { millisToCede: 600_000 }, {}) },
    ],
    ['no ZooKeeper quorum', 'not-ready', 'zookeeper-quorum', { cause: kill('zk2 zk3') }],
    ['no JournalNode quorum', 'not-ready', 'journal-quorum', { cause: kill('jn2 jn3') }],
  ],
];

/** Resolves with the time until a NameNode acknowledged a write, or with undefined. */
async function timeToWrite(limitMs) {
  const startedMs = Date.now();
  while (Date.now() - startedMs < limitMs) {
    const isWritten = await Promise.any([nn1, nn2].map(mkdir)).then(Boolean, () => false);
    if (isWritten) return Date.now() - startedMs;
    await sleep(250);
  }
  return undefined;
}

beforeAll(() => cluster.up());
afterAll(async () => {
  rpc.close();
  await cluster.down();
});

describe.each(PARTS.map((cases, index) => [index + 1, cases]))('part %i', (_part, cases) => {
  test.each(cases)(
    '%s',
    async (name, verdict, id, { cause, active = 'nn1', resumes = verdict !== 'not-ready', ...files }) => {
      await reset(files);
      await cause?.();
      const { out } = await run(join(root, 'lab/bin/halab'), ['check', '--cluster', cluster.conf(1), '--json']);
      const readiness = JSON.parse(out);
      await cluster.kill([active]);
      const ms = await timeToWrite(resumes ? 3 * OUTAGE_MS : OUTAGE_MS);
      const reasons = [...readiness.findings, ...readiness.unverified.filter(({ decisive }) => decisive)];
      const outcome = ms === undefined ? 'no write' : `write after ${(ms / 1000).toFixed(1)} s`;
      console.log(
        `| ${name} | ${readiness.verdict} | ${reasons.map(({ summary }) => summary).join('; ')} | ${outcome} |`,
      );
      expect(readiness.verdict).toBe(verdict);
      if (id !== undefined) expect(readiness.findings.map((finding) => finding.id)).toContain(id);
      expect(ms !== undefined).toBe(resumes);
    },
  );
});
