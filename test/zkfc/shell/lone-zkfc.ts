/** The ZKFC of nn1 and a standalone ZooKeeper in the simulator. The NameNodes and nn2's ZKFC are scripted. */
import { quorumPeerConfig } from '../../../src/config/quorum-peer-config.js';
import { createWorld } from '../../../src/host/sim/index.js';
import { HARequestSource, HAServiceStateProto } from '../../../src/wire/hadoop/gen/ha-service-protocol.js';
import { haServiceProtocol } from '../../../src/wire/hadoop/protocols/ha-service.js';
import { zkfcProtocol } from '../../../src/wire/hadoop/protocols/zkfc.js';
import { bindProtocol, createRpcServer } from '../../../src/wire/hadoop/rpc/server.js';
import { CreateMode } from '../../../src/wire/zookeeper/client/modes.js';
import { encodeActiveNodeInfo } from '../../../src/zkfc/breadcrumb.js';
import { HaServices } from '../../../src/zkfc/ha-service.js';
import { startZkfc } from '../../../src/zkfc/zkfc.js';
import { ZooKeeperClient } from '../../../src/zookeeper/client/client.js';
import { startQuorumPeer } from '../../../src/zookeeper/quorum-peer.js';
import { zkfcConfigWith } from '../settings.js';

export const PARENT = '/hadoop-ha/ns';
export const LOCK = `${PARENT}/ActiveStandbyElectorLock`;
export const BREADCRUMB = `${PARENT}/ActiveBreadCrumb`;

/** Scripted replies. */
export const NO_REPLY = () => {};
export const failWith = (className: string) => (call) => call.fail(className, 'scripted');
export const REFUSAL = failWith('org.apache.hadoop.ha.ServiceFailedException');

export class LoneZkfc {
  readonly commands = [];
  readonly world = createWorld({
    seed: 1,
    runCommand: (command) => {
      this.commands.push(command);
      return { exitCode: 0 };
    },
  });
  readonly config;
  /** The ZKFC's events and log lines. */
  readonly events = [];
  readonly log: string[] = [];
  /** The transitions and cedes that the scripted servers have received, such as `zkfc2 cedeActive 10000`. */
  readonly calls: string[] = [];
  /** Replaces the successful reply to a call, by server and method: `nn1 monitorHealth`. */
  readonly replies = {};
  readonly servers = {};
  readonly zooKeeper;
  readonly process;
  /** The test's own process on m2, and its session. */
  readonly client;
  readonly session: ZooKeeperClient;
  role;

  private constructor(settings) {
    this.config = zkfcConfigWith(settings);
    const [m1, m2, m3] = [1, 2, 3].map((number) => this.world.addMachine(`m${number}`, `127.0.1.${number}`));
    const client = { host: 'm3', port: 2181 };
    const standalone = quorumPeerConfig({ sid: 1, servers: [], client, dataDir: '/zk', tickTimeMs: 2000 });
    this.zooKeeper = m3.launch('zk', (host) => startQuorumPeer(host, standalone));
    this.serve('nn1', 'm1', 9000);
    this.serve('nn2', 'm2', 9000);
    this.serve('zkfc2', 'm2', 8019);
    this.process = m1.enter('zkfc1');
    this.client = m2.enter('client').host;
    this.session = new ZooKeeperClient(this.client, { connectString: 'm3:2181', sessionTimeoutMs: 40_000 });
    this.world.observe({
      onEvent: (event) => event.role === 'zkfc1' && this.events.push(event),
      onLog: (role, level, message) => role === 'zkfc1' && this.log.push(`${level} ${message}`),
    });
  }

  /** ZooKeeper is formatted, and the ZKFC has not started. */
  static async formatted(settings = {}) {
    const lab = new LoneZkfc(settings);
    await lab.settle(lab.session.connected(10_000));
    await lab.create('/hadoop-ha', null);
    await lab.create(PARENT, null);
    return lab;
  }

  static async active(settings = {}) {
    const lab = await LoneZkfc.formatted(settings);
    await lab.start();
    return lab;
  }

  /** The test's session holds the lock for nn2. */
  static async standby(settings = {}, zkfcPort = 8019) {
    const lab = await LoneZkfc.formatted(settings);
    await lab.create(LOCK, encodeActiveNodeInfo(lab.config.others[0], zkfcPort), { mode: CreateMode.EPHEMERAL });
    await lab.start();
    return lab;
  }

  /** Starts the ZKFC, and gives it 200 ms for the election. */
  async start() {
    this.role = await this.settle(startZkfc(this.process.host, this.config));
    await this.pass(200);
  }

  serve(id: string, machine: string, port: number) {
    let state = 'STANDBY';
    const answer = (method: string, call, succeed = () => ({})) =>
      (this.replies[`${id} ${method}`] ?? (() => call.reply(succeed())))(call);
    const transition = (method: string, to: string) => (request, call) => {
      const source = Object.keys(HARequestSource).find((name) => HARequestSource[name] === request.reqInfo.reqSource);
      this.calls.push(`${id} ${method} ${source}`);
      if (this.replies[`${id} ${method}`] === undefined) state = to;
      answer(method, call);
    };
    const protocols = [
      bindProtocol(haServiceProtocol, {
        getServiceStatus: (_, call) => answer('getServiceStatus', call, () => ({ state: HAServiceStateProto[state] })),
        monitorHealth: (_, call) => answer('monitorHealth', call),
        transitionToActive: transition('transitionToActive', 'ACTIVE'),
        transitionToStandby: transition('transitionToStandby', 'STANDBY'),
        transitionToObserver: transition('transitionToObserver', 'OBSERVER'),
      }),
      bindProtocol(zkfcProtocol, {
        cedeActive: ({ millisToCede }, call) => {
          this.calls.push(`${id} cedeActive ${millisToCede | 0}`);
          answer('cedeActive', call);
        },
      }),
    ];
    const main = (host) => createRpcServer(host, { host: machine, port }, { protocols });
    this.servers[id] = this.world.machine(machine).launch(id, main);
  }

  pass(ms: number) {
    return this.world.run({ untilMs: this.world.nowMs + ms });
  }

  /** Runs the simulation until the promise settles. */
  async settle<T>(promise: Promise<T>): Promise<T> {
    let isSettled = false;
    void Promise.allSettled([promise]).then(() => (isSettled = true));
    await this.world.run({ until: () => isSettled, untilMs: this.world.nowMs + 120_000 });
    if (!isSettled) throw new Error('The promise did not settle within two simulated minutes.');
    return promise;
  }

  create(path: string, data: Buffer | null, options = {}) {
    return this.settle(this.session.create(path, data, options));
  }

  async exists(path: string) {
    return (await this.settle(this.session.exists(path))) !== undefined;
  }

  /** Calls a method of ZKFCProtocol on the ZKFC. */
  call(method: 'cedeActive' | 'gracefulFailover', ...args: number[]) {
    const services = new HaServices(this.client, this.config.rpc);
    return this.settle(services[method](this.config.local.zkfc, ...args, { timeoutMs: 0, connectRetries: 0 }));
  }

  eventsOf(type: string) {
    return this.events.filter((event) => event.type === type);
  }

  /** The reported waits of one timer: `TARGET KEY TIMEOUT` for a start, and `ended` or `expired`. */
  waits(name: string) {
    return this.events
      .filter(({ timer }) => timer === name)
      .map(({ type, target, key = 'pause', timeoutMs, expired }) => {
        if (type === 'TimerStarted') return `${target} ${key} ${timeoutMs}`;
        return expired ? 'expired' : 'ended';
      });
  }
}
