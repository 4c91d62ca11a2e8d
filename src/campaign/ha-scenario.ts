/**
 * `ha`: the book's cluster, whole: three ZooKeeper servers, three JournalNodes, two NameNodes, two ZKFCs and
 * clients; in every third run three DataNodes and clients who write files, too. `data`: these in every run; the
 * writers do more to their files, and they and the DataNodes are struck as often as the NameNodes.
 */
import { hasCode, LabError } from '../base/errors.js';
import { namesLostDependency } from '../checks/aborts.js';
import type { Host } from '../host/host.js';
import { bootstrapStandby, formatNameNode, startNameNode } from '../namenode/name-node.js';
import { ZooKeeperClient } from '../zookeeper/client/client.js';
import { decodeActiveNodeInfo } from '../zkfc/breadcrumb.js';
import { formatZk } from '../zkfc/format-zk.js';
import { startZkfc } from '../zkfc/zkfc.js';
import { dataNodeConfigFrom } from '../datanode/config.js';
import { startDataNode } from '../datanode/data-node.js';
import { dataNodes } from '../checks/data.js';
import { election } from '../checks/election.js';
import { ha, judgeNamespace } from '../checks/ha.js';
import type { NamespaceOperation } from '../checks/ha.js';
import { qjm } from '../checks/qjm.js';
import { rolesLive } from '../checks/roles.js';
import { zabDurability } from '../checks/zab-durability.js';
import { zabOrder } from '../checks/zab-order.js';
import { zkSessions } from '../checks/zk-sessions.js';
import { judgeFiles, writeFiles, type WrittenFile } from '../workload/files.js';
import { momentsOf } from './faults.js';
import { fileClient, haClient, operator, simulatedClient } from './ha-clients.js';
import {
  BOOK,
  CHUNK_BYTES,
  CONFIGURED,
  NAMESERVICE,
  POWER_SWITCH,
  REPLACING,
  REPLICATION,
  SWITCHED,
} from './ha-conf.js';
import { addJournalNodes } from './journal-nodes.js';
import { addClients, addMachines, MACHINES } from './machines.js';
import { runProcess } from '../arena/sim-process.js';
import type { Run, Scenario, Staged } from './scenario.js';
import { addEnsemble, CONNECT_STRING } from './zk-scenario.js';

const CONVERGE_LIMIT_MS = 60_000;
const LONGEST_FAULT_MS = 7000;
const LONGEST_POWER_OFF_MS = 3300;
const AGREE_ATTEMPTS = 5;
/** Leases run out, DataNodes are waited for and missed, blocks are copied. */
const DATA_LIMIT_MS = 120_000;

export const haScenario: Scenario = {
  name: 'ha',
  stormMs: 20_000,
  runsHdfs: true,
  prepare: (run) => prepared(run, false),
};
export const dataScenario: Scenario = {
  name: 'data',
  stormMs: 20_000,
  runsHdfs: true,
  prepare: (run) => prepared(run, true),
};

function prepared(run: Run, isAboutData: boolean): Staged {
  const { world, cluster, random, report } = run;
  const fencingWorks = random.below(3) > 0;
  const conf = fencingWorks ? SWITCHED : BOOK;
  // Half of all work when they are there, and failovers go on without them.
  const hasData = isAboutData || random.below(3) === 0;
  // Writers that only flush end their pieces anywhere in a chunk, and are promised nothing about a loss of power.
  const onlyFlushes = isAboutData && random.below(2) === 0;
  const writersConf = isAboutData && random.below(2) === 0 ? REPLACING : conf;
  addMachines(run);
  const voters = addEnsemble(run, { tickTimeMs: 250, snapCount: 60, commitLogCount: 30 });
  addJournalNodes(run, conf);
  const nameNodes = CONFIGURED.get(conf)!;
  nameNodes.forEach(({ id, machine, config, zkfc }, index) => {
    cluster.add({ id, machine, main: (host) => startNameNode(host, config) });
    cluster.add({ id: `zkfc${index + 1}`, machine, main: (host) => startZkfc(host, zkfc) });
  });
  const stores = (hasData ? MACHINES : []).map((machine, index) => {
    const id = `dn${index + 1}`;
    const config = dataNodeConfigFrom(conf, { user: 'hdfs', hostName: machine, address: machine });
    cluster.add({ id, machine, main: (host) => startDataNode(host, config) });
    return id;
  });
  const history: NamespaceOperation[] = [];
  const state = ha(report, { fencingWorks });
  let working = false;
  const clients = ['c1', 'c2', 'c3'];
  addClients(run, clients, (host) =>
    haClient(host, {
      thinkMs: 250 + 350 * random.unit(),
      history,
      working: () => working,
      // Fenced by /bin/true, an old active may still answer reads: Hadoop's own limit. The writer of the journal
      // may not be wrong.
      onMissing: (path, nameNode) => {
        if (fencingWorks || nameNode === state.newestWriter)
          report('ReadsSeeAcknowledged', world.nowMs, `${path} was acknowledged but is missing on ${nameNode}`);
      },
    }),
  );

  const files: WrittenFile[] = [];
  const writers = hasData ? ['w1', 'w2'] : [];
  addClients(
    run,
    writers,
    (host) =>
      writeFiles(host, fileClient(host, writersConf), files, {
        directory: '/f',
        pauseMs: 250 + 400 * random.unit(),
        pieceBytes: 400,
        pieces: 1 + random.below(5),
        revisits: 0.4,
        meddles: isAboutData,
        ...(onlyFlushes ? {} : { syncedBy: CHUNK_BYTES }),
        working: () => working,
        onWrong: (what) => report('ReadsWhatWasWritten', world.nowMs, what),
      }),
    11,
  );

  const administer = (host: Host): Promise<void> =>
    operator(host, { meanPauseMs: 3000 + random.below(12_000), working: () => working });
  addClients(run, ['admin'], administer, 9);

  const servers = ['zk1', 'zk2', 'zk3', 'jn1', 'jn2', 'jn3'];
  const controllers = ['nn1', 'nn2', 'zkfc1', 'zkfc2'];
  const favoured = isAboutData ? [...stores, ...stores, ...writers, ...writers] : [];
  const active = (): string | undefined => {
    const found = [...state.states].filter(([, is]) => is === 'ACTIVE').map(([id]) => id);
    return found.length === 1 ? found[0] : undefined;
  };
  const until = async (what: string, limitMs: number, holds: () => boolean): Promise<boolean> => {
    if ((await world.run({ untilMs: world.nowMs + limitMs, until: holds })) === 'until') return true;
    report('Converges', world.nowMs, `timed out after ${limitMs} ms waiting for ${what}`);
    return false;
  };
  const settled = (): boolean =>
    active() !== undefined && [...state.states.values()].filter((is) => is === 'STANDBY').length === 1;

  return {
    checks: [
      state,
      qjm(3, new Map(), report),
      election(voters, report),
      zabOrder(voters, report),
      zabDurability(report),
      zkSessions(report),
      dataNodes(report),
      rolesLive(namesLostDependency, report),
    ],
    faults: {
      weights: {
        kill: 5,
        powerLoss: onlyFlushes ? 0 : 3,
        pause: 6,
        cut: 5,
        isolate: 4,
        bridge: 2,
        delay: 2,
        loss: 1,
        bandwidth: 1,
        refuse: 1,
        halfOpen: 2,
        unresolved: 1,
        slowDisk: 2,
        fullDisk: 2,
        readOnlyDisk: 1,
        failingSync: 2,
        unsyncedLost: onlyFlushes ? 0 : 2,
        clock: 1,
      },
      moments: {
        ...momentsOf(random.below(3) * 0.08, [
          'LeaderElected',
          'LeaderEstablished',
          'LockCreated',
          'LockLost',
          'ActiveFenced',
          'BreadcrumbWritten',
          'ActivationRequested',
          'WriterEpochEstablished',
          'RecoveryAccepted',
          'SegmentsRecovered',
          'EditsCaughtUp',
          'BecameActive',
          'BecameStandby',
        ]),
        FencingStarted: random.below(3) * 0.3,
      },
      prey: ['BecameActive', 'LockCreated', 'LeaderEstablished'],
      meanGapMs: 650 + random.below(2600),
      longestMs: LONGEST_FAULT_MS,
      services: [...servers, ...stores, ...controllers, ...controllers, ...controllers, ...favoured],
      machines: [...MACHINES],
    },
    operations: history,
    runCommand({ args, env }) {
      const target = env['target_namenodeid'];
      if (args.at(-1) !== POWER_SWITCH || target === undefined) return { exitCode: 0 };
      const tookMs = 5 + 100 * random.unit();
      if (random.below(2) === 0) return { exitCode: 1, tookMs };
      cluster.kill(target);
      world.at(300 + (LONGEST_POWER_OFF_MS - 300) * random.unit(), () => cluster.release(target));
      return { exitCode: 0, tookMs };
    },
    async begin() {
      for (const id of servers) cluster.start(id);
      await world.run({ untilMs: world.nowMs + 1500 });
      const made = await runProcess(run, 'm1', 'setup', 30_000, async (host) => {
        await formatZk(host, nameNodes[0]!.zkfc, { force: true, nonInteractive: true, confirm: async () => true });
        await formatNameNode(host, nameNodes[0]!.config, { interactive: false });
      });
      cluster.start('nn1');
      if (!made || !(await until('nn1 as a standby', 20_000, () => state.states.get('nn1') === 'STANDBY'))) return;
      let exitCode = -1;
      await runProcess(run, 'm2', 'setup2', 30_000, async (host) => {
        exitCode = (await bootstrapStandby(host, nameNodes[1]!.config, { interactive: false })).exitCode;
      });
      if (exitCode !== 0) report('Converges', world.nowMs, `bootstrapStandby exited with code ${exitCode}`);
      for (const id of ['nn2', 'zkfc1', 'zkfc2', ...stores, ...clients, ...writers, 'admin']) cluster.start(id);
      if (!(await until('one active and one standby', 30_000, settled))) return;
      const ready = await runProcess(run, 'c1', 'setup3', 20_000, async (host) => {
        const client = simulatedClient(host);
        for (const src of ['/d', '/r', '/f'])
          await client.call('mkdirs', { src, masked: { perm: 0o777 }, createParent: true });
      });
      if (!ready) report('Converges', world.nowMs, 'the first directories could not be created within 20 s');
    },
    work() {
      working = true;
    },
    stopWork() {
      working = false;
    },
    async end() {
      if (!(await until('one active and one standby after the last fault', CONVERGE_LIMIT_MS, settled))) return;
      await agree();
      // Whoever was fenced shortly before comes back.
      await world.run({ untilMs: world.nowMs + LONGEST_POWER_OFF_MS });
      if (!(await until('one active and one standby', CONVERGE_LIMIT_MS, settled))) return;
      // One more failover: what the other one knows is what the journal holds.
      const before = active()!;
      cluster.kill(before);
      if (!(await until('a failover', CONVERGE_LIMIT_MS, () => active() !== undefined && active() !== before))) return;
      const paths = new Set<string>();
      const read = await runProcess(run, 'c1', 'auditor', 30_000, (host) => listAll(host, ['/d', '/r'], paths));
      if (!read) {
        report('Converges', world.nowMs, 'the namespace cannot be read after the last failover');
        return;
      }
      judgeNamespace(history, paths, world.nowMs, report);
      const judged = await runProcess(run, 'c1', 'reader', 2 * DATA_LIMIT_MS, (host) =>
        judgeFiles(
          host,
          fileClient(host, conf),
          files,
          { replication: REPLICATION, limitMs: DATA_LIMIT_MS },
          (check, message) => report(check, world.nowMs, message),
        ),
      );
      if (!judged) report('Converges', world.nowMs, 'the files cannot be read after the last failover');
      run.note(
        `${history.length} operations, ${history.filter((op) => op.outcome === 'ok').length} acknowledged, ` +
          `${paths.size} paths, ${files.length} files`,
      );
    },
  };

  /** Lock holder, breadcrumb and active are one: at once, or as soon as a failover that is under way is over. */
  async function agree(): Promise<void> {
    let differs = 'ZooKeeper cannot be read';
    for (let attempt = 0; attempt < AGREE_ATTEMPTS; attempt++) {
      const seen: Record<string, string> = {};
      const read = await runProcess(run, 'c1', 'observer', 20_000, async (host) => {
        const client = new ZooKeeperClient(host, { connectString: CONNECT_STRING, sessionTimeoutMs: 2000 });
        await client.connected(10_000);
        for (const name of ['ActiveStandbyElectorLock', 'ActiveBreadCrumb']) {
          seen[name] = await client.getData(`/hadoop-ha/${NAMESERVICE}/${name}`).then(
            ({ data }) => (data === null ? 'no NameNode' : decodeActiveNodeInfo(data).namenodeId),
            (error: unknown) => {
              if (error instanceof LabError) return hasCode(error, 'NoNode') ? 'no NameNode' : error.message;
              throw error;
            },
          );
        }
        await client.close();
      });
      if (!read) continue;
      const expected = active();
      const other = Object.entries(seen).find(([, holder]) => holder !== expected);
      if (expected !== undefined && other === undefined) return;
      differs = `${expected ?? 'no NameNode'} is active, but ${other?.[0]} names ${other?.[1]}`;
      await world.run({ untilMs: world.nowMs + 1000 });
    }
    report('HolderAgrees', world.nowMs, differs);
  }
}

async function listAll(host: Host, directories: readonly string[], into: Set<string>): Promise<void> {
  const client = simulatedClient(host);
  for (const directory of directories)
    for (const { path } of (await client.list(directory)) ?? []) into.add(`${directory}/${path.toString('utf8')}`);
}
