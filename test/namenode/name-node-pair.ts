/**
 * Two NameNodes and three JournalNodes on the simulator's own cluster, without ZKFCs: somebody writes, and somebody
 * says by RPC who is to be the active.
 */
import { expect } from 'vitest';
import { SeededRandom } from '../../src/base/prng.js';
import { configurationOf } from '../../src/config/hadoop/load.js';
import { SimCluster } from '../../src/arena/sim-cluster.js';
import { addJournalNodes } from '../../src/campaign/journal-nodes.js';
import { MACHINES, addMachines } from '../../src/campaign/machines.js';
import { runProcess } from '../../src/arena/sim-process.js';
import { sleep, type Host } from '../../src/host/host.js';
import { createWorld, type World } from '../../src/host/sim/index.js';
import { listDirectory } from '../../src/hdfs-client/list-directory.js';
import type { HaTarget } from '../../src/namenode/ha/ha-context.js';
import { nameNodeConfigFrom, type NameNodeConfig } from '../../src/namenode/config.js';
import { bootstrapStandby, formatNameNode, startNameNode } from '../../src/namenode/name-node.js';
import type { HeartbeatResponseProto } from '../../src/wire/hadoop/gen/datanode-protocol.js';
import { HARequestSource } from '../../src/wire/hadoop/gen/ha-service-protocol.js';
import { clientNamenodeProtocol } from '../../src/wire/hadoop/protocols/client-namenode.js';
import { datanodeProtocol } from '../../src/wire/hadoop/protocols/datanode.js';
import { haServiceProtocol } from '../../src/wire/hadoop/protocols/ha-service.js';
import { createRpcClient, type RpcClient } from '../../src/wire/hadoop/rpc/client.js';
import type { RequestOf, ResponseOf } from '../../src/wire/hadoop/rpc/spec.js';

const PROPERTIES = {
  'fs.defaultFS': 'hdfs://ns1',
  'dfs.nameservices': 'ns1',
  'dfs.ha.namenodes.ns1': 'nn1,nn2',
  'dfs.namenode.rpc-address.ns1.nn1': 'm1:9000',
  'dfs.namenode.rpc-address.ns1.nn2': 'm2:9000',
  'dfs.namenode.shared.edits.dir': `qjournal://${MACHINES.map((machine) => `${machine}:8485`).join(';')}/ns1`,
  'dfs.namenode.name.dir': '/name',
  'dfs.journalnode.edits.dir': '/journal',
  'dfs.ha.tail-edits.period': '2s',
  'dfs.ha.log-roll.period': '5s',
  'dfs.namenode.checkpoint.txns': '60',
  'dfs.namenode.checkpoint.check.period': '3s',
};

type Methods = (typeof clientNamenodeProtocol)['methods'];
export type NameNodeId = 'nn1' | 'nn2';

export function otherThan(id: NameNodeId): NameNodeId {
  return id === 'nn1' ? 'nn2' : 'nn1';
}

export class NameNodePair {
  readonly world: World;
  readonly random: SeededRandom;
  readonly cluster: SimCluster;
  readonly acknowledged = new Set<string>();
  /** Crashes, and starts that failed. */
  readonly trouble: string[] = [];
  readonly exits: string[] = [];
  /** Started with -upgrade. */
  upgraded: NameNodeId | undefined;
  /** Where writes go: the one made active last. */
  active: NameNodeId = 'nn1';
  readonly #configs: Readonly<Record<NameNodeId, NameNodeConfig>>;
  #host!: Host;
  #client!: RpcClient;
  #written = 0;
  #writing = true;

  constructor(seed: number, overrides: Record<string, string> = {}) {
    this.world = createWorld({ seed });
    this.random = this.world.forkRandom();
    this.cluster = new SimCluster(this.world);
    this.world.observe({
      onEnd: ({ id }, end) => {
        if (end.how === 'exit') this.exits.push(`${id}: ${end.reason}`);
        if (end.how === 'crash') this.trouble.push(`${id} crashed: ${end.reason}`);
        if (end.how === 'exit' && end.code !== 0 && /^could not start/.test(end.reason))
          this.trouble.push(`${id}: ${end.reason}`);
      },
    });
    addMachines(this, [...MACHINES, 'm4']);
    const conf = configurationOf({ ...PROPERTIES, ...overrides });
    addJournalNodes(this, conf);
    const config = (nameNodeId: NameNodeId, address: string): NameNodeConfig =>
      nameNodeConfigFrom(conf, { nameserviceId: 'ns1', nameNodeId, user: 'hdfs', address });
    this.#configs = { nn1: config('nn1', 'm1'), nn2: config('nn2', 'm2') };
    for (const [id, own] of Object.entries(this.#configs))
      this.cluster.add({
        id,
        machine: own.rpc.host,
        main: (host) => startNameNode(host, own, this.upgraded === id ? 'ACTIVE' : undefined),
      });
  }

  /** Formatted, both up, nn1 active, two writers at work. */
  async up(): Promise<void> {
    for (const id of ['jn1', 'jn2', 'jn3']) this.cluster.start(id);
    await this.pass(100);
    const { nn1 } = this.#configs;
    await runProcess(this, 'm1', 'setup', 60_000, async (host) => void (await formatNameNode(host, nn1, {})));
    this.cluster.start('nn1');
    await this.pass(200);
    await this.join('nn2');
    this.world.machine('m4').launch('client-1', (host) => {
      this.#host = host;
      this.#client = createRpcClient(host, { user: 'hdfs', connectRetries: 0, connectTimeoutMs: 1000 });
    });
    await this.pass(200);
    await this.transition('nn1', 'ACTIVE');
    for (let lane = 0; lane < 2; lane++) void this.#write();
  }

  /** Bootstrapped, whatever it held before, and started. */
  async join(id: NameNodeId): Promise<void> {
    const config = this.#configs[id];
    const bootstrap = async (host: Host): Promise<void> => {
      expect(await bootstrapStandby(host, config, { force: true })).toEqual({ exitCode: 0 });
    };
    await runProcess(this, config.rpc.host, 'setup', 60_000, bootstrap);
    this.cluster.start(id);
  }

  /** A command of `hdfs namenode`, while it is not running. `limitMs`: then it is killed. */
  run(
    id: NameNodeId,
    command: (host: Host, config: NameNodeConfig) => Promise<unknown>,
    limitMs = 60_000,
  ): Promise<boolean> {
    const config = this.#configs[id];
    return runProcess(this, config.rpc.host, 'setup', limitMs, async (host) => void (await command(host, config)));
  }

  /** The same command of both, begun so long apart: `done`, or why not. */
  async both(
    command: (host: Host, config: NameNodeConfig) => Promise<unknown>,
    apartMs: number,
  ): Promise<readonly unknown[]> {
    const ends = Object.values(this.#configs).map(
      (config, index) =>
        new Promise<unknown>((resolve) => {
          const run = (host: Host): Promise<void> => command(host, config).then(() => resolve('done'), resolve);
          this.world.at(index * apartMs, () => void this.world.machine(config.rpc.host).launch('both', run));
        }),
    );
    return this.wait(Promise.all(ends));
  }

  pass(ms: number): Promise<unknown> {
    return this.world.run({ untilMs: this.world.nowMs + ms });
  }

  /** Runs the world until the promise is settled. */
  async wait<T>(promise: Promise<T>, limitMs = 120_000): Promise<T> {
    let settled = false;
    const done = (): void => void (settled = true);
    promise.then(done, done);
    const end = await this.world.run({ untilMs: this.world.nowMs + limitMs, until: () => settled });
    if (!settled) throw new Error(`not settled within ${limitMs} ms (${end})`);
    return promise;
  }

  /** Does not wait: run the world for the answer. */
  call<M extends keyof Methods>(
    id: NameNodeId,
    method: M,
    request: RequestOf<Methods[M]>,
    timeoutMs = 0,
  ): Promise<ResponseOf<Methods[M]>> {
    return this.#client.call(clientNamenodeProtocol, method, this.#configs[id].rpc, request, { timeoutMs });
  }

  /** A heartbeat of a DataNode that has no disks; does not wait either. */
  async heartbeat(id: NameNodeId): Promise<HeartbeatResponseProto> {
    const { rpc } = this.#configs[id];
    const { info } = await this.#client.call(datanodeProtocol, 'versionRequest', rpc, {});
    const datanodeID = { ipAddr: 'm4', hostName: 'm4', datanodeUuid: 'dn', xferPort: 1, infoPort: 2, ipcPort: 3 };
    const currentKey = { keyId: 0, expiryDate: 0n };
    const keys = { isBlockTokenEnabled: false, keyUpdateInterval: 0n, tokenLifeTime: 0n, currentKey, allKeys: [] };
    const registration = { datanodeID, storageInfo: info.storageInfo, keys, softwareVersion: '3.3.6' };
    const request = { registration, reports: [], slowPeers: [], slowDisks: [] };
    return this.#client.call(datanodeProtocol, 'sendHeartbeat', rpc, request);
  }

  /** Asks for a transition and does not wait. */
  ask(id: NameNodeId, to: HaTarget, timeoutMs = 0): Promise<unknown> {
    const { rpc } = this.#configs[id];
    // A connection from before the machine lost its power would only be found dead by the call.
    this.#client.disconnect(rpc);
    const methods = {
      ACTIVE: 'transitionToActive',
      STANDBY: 'transitionToStandby',
      OBSERVER: 'transitionToObserver',
    } as const;
    const request = { reqInfo: { reqSource: HARequestSource.REQUEST_BY_USER } };
    return this.#client.call(haServiceProtocol, methods[to], rpc, request, { timeoutMs });
  }

  /** True if the NameNode says that it is there. */
  async transition(id: NameNodeId, to: HaTarget, timeoutMs = 30_000): Promise<boolean> {
    const there = await this.wait(
      this.ask(id, to, timeoutMs).then(
        () => true,
        () => false,
      ),
    );
    if (there && to === 'ACTIVE') this.active = id;
    return there;
  }

  /** What it says when a ZKFC asks how it is. */
  health(id: NameNodeId): Promise<string> {
    const asked = this.#client.call(haServiceProtocol, 'monitorHealth', this.#configs[id].rpc, {});
    return this.wait(
      asked.then(
        () => 'well',
        (error: Error) => error.message,
      ),
    );
  }

  stopWriting(): void {
    this.#writing = false;
  }

  /** Names of all that the writers made. */
  async list(id: NameNodeId): Promise<Set<string>> {
    const found = await this.wait(listDirectory((request) => this.call(id, 'getListing', request), '/w'));
    return new Set((found ?? []).map(({ path }) => path.toString('utf8')));
  }

  /** A directory after the other, each acknowledged one noted. */
  async #write(): Promise<void> {
    const pause = (ms: number): Promise<void> => sleep(this.#host.clock, ms);
    while (this.#writing) {
      const src = `/w/${this.#written++}`;
      const request = { src, masked: { perm: 0o755 }, createParent: true };
      await this.call(this.active, 'mkdirs', request, 3000).then(
        ({ result }) => void (result && this.acknowledged.add(src.slice(3))),
        () => pause(20),
      );
      await pause(5 + this.random.below(20));
    }
  }
}
