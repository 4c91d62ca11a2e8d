/**
 * The book's cluster out of Apache's own processes: three ZooKeeper servers, three JournalNodes, two NameNodes and
 * their ZKFCs, ten JVMs on three loopback addresses, Apache's timers. For measuring beside a lab. It may have three
 * DataNodes, and a process of ours may stand in the place of any of them. It is not a lab: its files, formatting and
 * network are independent of the code that the tests compare with it.
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { clientHost } from '../../src/cluster/client-host.js';
import { apacheRuntime } from '../../src/cluster/runtime/apache/runtime.js';
import { ownRuntime } from '../../src/cluster/runtime/own.js';
import { fourLetterWord, parseServerReport } from '../../src/observe/four-letter.js';
import type { NamedEndpoint } from '../../src/hdfs-client/failover-proxy-shell.js';
import { createLiveHost } from '../../src/host/live/index.js';
import { HAServiceStateProto } from '../../src/wire/hadoop/gen/ha-service-protocol.js';
import { haServiceProtocol } from '../../src/wire/hadoop/protocols/ha-service.js';
import { createRpcClient } from '../../src/wire/hadoop/rpc/client.js';
import type { Endpoint } from '../../src/host/host.js';
import { freePort, nextNetwork } from '../network.js';
import { eventually, startRole, type JavaOptions, type JavaServer } from '../apache/apache.js';
import type { BreakableCluster } from './breakage.js';

const NAMESERVICE = 'hdfs-cluster';
const HOSTS = [1, 2, 3] as const;

const KINDS = {
  zk: { role: 'zookeeper', hosts: HOSTS, port: 2181 },
  jn: { role: 'journalnode', hosts: HOSTS, port: 8485 },
  nn: { role: 'namenode', hosts: [1, 2], port: 9000 },
  zkfc: { role: 'zkfc', hosts: [1, 2], port: 8019 },
  dn: { role: 'datanode', hosts: HOSTS },
} as const;
type Kind = keyof typeof KINDS;

const kindOf = (id: string): Kind => id.slice(0, -1) as Kind;
const hostIndexOf = (id: string): number => Number(id.at(-1));

/** A NameNode seeks a DataNode at the address that it calls from: they share one, and have ports of their own. */
const DATANODE_PORTS = await Promise.all(
  HOSTS.map(async () => ({ data: await freePort(), http: await freePort(), ipc: await freePort() })),
);
const dataNodePorts = (host: number) => DATANODE_PORTS[host - 1];

/** Ids of all roles, in the order in which they are started: `zk1` ... `dn3`. */
const ROLES: readonly string[] = (Object.keys(KINDS) as Kind[]).flatMap((kind) =>
  KINDS[kind].hosts.map((host) => `${kind}${host}`),
);

export interface Shape {
  /** The ids of the roles that are ours. */
  readonly ours?: RegExp;
  readonly hasDataNodes?: boolean;
  /** See JavaOptions. */
  readonly asShipped?: boolean;
  /** Of hdfs-site.xml, over the book's. */
  readonly settings?: Readonly<Record<string, string>>;
  /** Hadoop 2.7.7 with ZooKeeper 3.4.6, which apache/incidents fetches. */
  readonly isHadoop2?: boolean;
  /** Extra options for a daemon's JVM. Commands such as `-format` do not get them. */
  readonly daemonOptions?: (id: string) => Pick<JavaOptions, 'env'>;
  /** System properties for every JVM of a host. */
  readonly properties?: (host: number) => Readonly<Record<string, string>>;
}

export class ApacheCluster implements BreakableCluster {
  readonly roles: readonly string[];
  readonly #shape: Shape;
  readonly #network = nextNetwork();
  readonly #directory = mkdtempSync(join(tmpdir(), 'halab-apache-'));
  readonly #running = new Map<string, JavaServer>();
  readonly #probe = createRpcClient(createLiveHost({ id: 'probe' }), { user: 'root', connectRetries: 0 });

  readonly nameNodes: readonly NamedEndpoint[] = KINDS.nn.hosts.map((host) => ({
    id: `nn${host}`,
    host: this.address(host),
    port: KINDS.nn.port,
  }));

  readonly zooKeepers = HOSTS.map((host) => `${this.address(host)}:${KINDS.zk.port}`).join(',');

  constructor(shape: Shape = {}) {
    this.#shape = shape;
    this.roles = ROLES.filter((id) => shape.hasDataNodes === true || kindOf(id) !== 'dn');
    for (const host of HOSTS) this.#configure(host);
  }

  address(host: number): string {
    return `${this.#network}.${host}`;
  }

  /** Below it `name` and `data`. */
  home(host: number): string {
    return join(this.#directory, `m${host}`);
  }

  conf(host = 1): string {
    return join(this.home(host), 'conf');
  }

  #endpoint(id: string): Endpoint {
    const host = hostIndexOf(id);
    const kind = kindOf(id);
    return kind === 'dn'
      ? { host: '127.0.0.1', port: dataNodePorts(host).data }
      : { host: this.address(host), port: KINDS[kind].port };
  }

  #configure(host: number): void {
    const data = this.home(host);
    const xml = (entries: Record<string, string>): string =>
      `<?xml version="1.0"?>\n<configuration>\n${Object.entries(entries)
        .map(([key, value]) => `<property><name>${key}</name><value>${value}</value></property>`)
        .join('\n')}\n</configuration>\n`;
    mkdirSync(this.conf(host), { recursive: true });
    mkdirSync(join(data, 'zookeeper'), { recursive: true });
    writeFileSync(join(data, 'zookeeper', 'myid'), `${host}\n`);
    writeFileSync(
      join(this.conf(host), 'zoo.cfg'),
      [
        'tickTime=2000',
        'initLimit=10',
        'syncLimit=5',
        `dataDir=${join(data, 'zookeeper')}`,
        'clientPort=2181',
        `clientPortAddress=${this.address(host)}`,
        '4lw.commands.whitelist=*',
        'admin.enableServer=false',
        ...HOSTS.map((sid) => `server.${sid}=${this.address(sid)}:2888:3888`),
        '',
      ].join('\n'),
    );
    writeFileSync(
      join(this.conf(host), 'logback.xml'),
      '<configuration><appender name="out" class="ch.qos.logback.core.ConsoleAppender"/><root ' +
        'level="WARN"><appender-ref ref="out"/></root></configuration>',
    );
    writeFileSync(
      join(this.conf(host), 'core-site.xml'),
      xml({
        'fs.defaultFS': `hdfs://${NAMESERVICE}`,
        'hadoop.tmp.dir': join(data, 'tmp'),
        'ha.zookeeper.quorum': HOSTS.map((index) => `${this.address(index)}:2181`).join(','),
      }),
    );
    const journals = HOSTS.map((index) => `${this.address(index)}:8485`).join(';');
    writeFileSync(
      join(this.conf(host), 'hdfs-site.xml'),
      xml({
        'dfs.nameservices': NAMESERVICE,
        [`dfs.ha.namenodes.${NAMESERVICE}`]: 'nn1,nn2',
        'dfs.ha.namenode.id': `nn${host}`,
        'dfs.replication': '3',
        ...Object.fromEntries(
          KINDS.nn.hosts.flatMap((index) => [
            [`dfs.namenode.rpc-address.${NAMESERVICE}.nn${index}`, `${this.address(index)}:9000`],
            [`dfs.namenode.http-address.${NAMESERVICE}.nn${index}`, `${this.address(index)}:50070`],
          ]),
        ),
        'dfs.namenode.shared.edits.dir': `qjournal://${journals}/${NAMESERVICE}`,
        'dfs.namenode.name.dir': join(data, 'name'),
        'dfs.journalnode.edits.dir': join(data, 'journal'),
        'dfs.journalnode.rpc-address': `${this.address(host)}:8485`,
        'dfs.journalnode.http-address': `${this.address(host)}:8480`,
        'dfs.ha.automatic-failover.enabled': 'true',
        'dfs.ha.fencing.methods': 'shell(/bin/true)',
        [`dfs.client.failover.proxy.provider.${NAMESERVICE}`]:
          'org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider',
        'dfs.datanode.data.dir': join(data, 'data'),
        'dfs.datanode.address': `127.0.0.1:${dataNodePorts(host).data}`,
        'dfs.datanode.http.address': `127.0.0.1:${dataNodePorts(host).http}`,
        'dfs.datanode.ipc.address': `127.0.0.1:${dataNodePorts(host).ipc}`,
        ...this.#shape.settings,
      }),
    );
  }

  /** From format to one active and one standby. `formatted` may put something into the first name directory. */
  async up(formatted = (): void => {}): Promise<void> {
    this.start(ROLES.filter((id) => kindOf(id) === 'zk' || kindOf(id) === 'jn'));
    await eventually('ZooKeeper', () => this.zooKeeperLeader());
    await this.#command('zkfc1', '-formatZK');
    await this.listening(ROLES.filter((id) => kindOf(id) === 'jn'));
    await this.#command('nn1', '-format');
    formatted();
    this.start(['nn1']);
    await this.listening(['nn1']);
    await this.#command('nn2', '-bootstrapStandby');
    this.start(this.roles.filter((id) => !this.#running.has(id)));
    await this.settled();
  }

  start(ids: readonly string[]): void {
    for (const id of ids) {
      const args = kindOf(id) === 'zk' ? [join(this.conf(hostIndexOf(id)), 'zoo.cfg')] : [];
      this.#running.set(id, this.#launch(id, args, this.#shape.daemonOptions?.(id)));
    }
  }

  #launch(id: string, args: readonly string[], options: Pick<JavaOptions, 'env'> = {}): JavaServer {
    const { ours, asShipped = false } = this.#shape;
    const kind = kindOf(id);
    const conf = this.conf(hostIndexOf(id));
    const runtime = ours?.test(id) ? ownRuntime : apacheRuntime;
    const classpath = this.#shape.isHadoop2 ? 'hadoop-old' : kind === 'zk' ? 'zk' : 'hadoop';
    const properties = this.#shape.properties?.(hostIndexOf(id)) ?? {};
    return startRole(runtime, KINDS[kind].role, args, { classpath, conf, asShipped, properties, ...options });
  }

  /** The role's most recent process, unless `kill` ended it. */
  server(id: string): JavaServer | undefined {
    return this.#running.get(id);
  }

  pid(id: string): number {
    return this.#running.get(id)!.pid;
  }

  /** Resolves when both NameNodes count all DataNodes, and these have greeted both. */
  async dataNodesServe(): Promise<void> {
    const bean = async (at: string, name: string): Promise<string> =>
      (await fetch(`http://${at}/jmx?qry=Hadoop:${name}`)).text();
    for (const { host } of this.nameNodes)
      await eventually(`the DataNodes at ${host}`, async () => {
        const text = await bean(`${host}:50070`, 'service=NameNode,name=FSNamesystemState');
        return text.includes(`"NumLiveDataNodes" : ${HOSTS.length}`) || undefined;
      });
    for (const host of HOSTS)
      await eventually(`dn${host} at both NameNodes`, async () => {
        const text = await bean(`127.0.0.1:${dataNodePorts(host).http}`, 'service=DataNode,name=DataNodeInfo');
        return text.match(/RUNNING/g)?.length === this.nameNodes.length || undefined;
      });
  }

  async kill(ids: readonly string[]): Promise<void> {
    await Promise.all(
      ids.map(async (id) => {
        const server = this.#running.get(id);
        this.#running.delete(id);
        server?.kill('SIGKILL');
        await server?.exited;
      }),
    );
  }

  pause(id: string): void {
    this.#running.get(id)?.kill('SIGSTOP');
  }

  resume(id: string): void {
    this.#running.get(id)?.kill('SIGCONT');
  }

  zkfc(host: string): Endpoint {
    return { host: this.address(Number(host)), port: KINDS.zkfc.port };
  }

  /** What a role has printed. */
  output(id: string): string {
    return this.#running.get(id)?.output() ?? '';
  }

  async down(): Promise<void> {
    this.#probe.close();
    await this.kill([...this.#running.keys()]);
    rmSync(this.#directory, { recursive: true, force: true });
  }

  async zooKeeperLeader(): Promise<string | undefined> {
    const modes = await Promise.all(
      KINDS.zk.hosts.map(
        async (host) =>
          parseServerReport(
            await fourLetterWord(clientHost(undefined, 'test'), 'srvr', { host: this.address(host), port: 2181 }, 2000),
          ).mode,
      ),
    );
    return modes.every((mode) => mode === 'leader' || mode === 'follower')
      ? `zk${modes.indexOf('leader') + 1}`
      : undefined;
  }

  settled(): Promise<string> {
    return eventually('the cluster settled', async () => {
      if ((await this.zooKeeperLeader()) === undefined || !(await this.#open(this.roles))) return undefined;
      const states = await Promise.all(
        this.nameNodes.map(
          async (nameNode) =>
            (await this.#probe.call(haServiceProtocol, 'getServiceStatus', nameNode, {}, { timeoutMs: 3000 })).state,
        ),
      );
      const active = states.indexOf(HAServiceStateProto.ACTIVE);
      return active >= 0 && states[1 - active] === HAServiceStateProto.STANDBY ? this.nameNodes[active]!.id : undefined;
    });
  }

  async listening(ids: readonly string[]): Promise<void> {
    await eventually(`${ids.join(', ')} listening`, async () => ((await this.#open(ids)) ? true : undefined));
  }

  async #open(ids: readonly string[]): Promise<boolean> {
    const open = await Promise.all(
      ids.map(
        (id) =>
          new Promise<boolean>((resolve) => {
            const socket = connect(this.#endpoint(id));
            socket
              .on('connect', () => {
                socket.destroy();
                resolve(true);
              })
              .on('error', () => resolve(false));
          }),
      ),
    );
    return open.every(Boolean);
  }

  async #command(id: string, option: string): Promise<void> {
    const command = this.#launch(id, [option, '-nonInteractive']);
    const code = await command.finish();
    if (code !== 0) throw new Error(`${id} ${option} ended with ${code}\n${command.output()}`);
  }
}
