/**
 * A simulated HA cluster that is cheap enough for every test to have its own. NameNode `nnN` and its ZKFC run on host
 * `mN`. ZooKeeper and the JournalNodes run on `q1`, `q2`, and so on. There are no DataNodes. The profile is `fast`.
 */
import { simCommand } from '../src/api/sim-commands.js';
import type { CommandResult } from '../src/arena/arena.js';
import { openSimArena, runInSim, type SimArena } from '../src/arena/sim.js';
import type { StampedEvent } from '../src/base/events.js';
import { draftFromTexts } from '../src/cluster/plan/draft-values.js';
import type { RoleName } from '../src/config/topology.js';
import { sleep } from '../src/host/host.js';

export interface Shape {
  /** Default: automatic. With manual failover, nn1 is made active before the test begins. */
  readonly failover?: 'automatic' | 'manual';
  /** Default: 2. */
  readonly nameNodes?: number;
  /** The number of ZooKeeper servers, and of JournalNodes. Default: 1. */
  readonly quorum?: number;
  /** Hadoop properties. `undefined` removes one. */
  readonly settings?: Readonly<Record<string, string | undefined>>;
}

export class SmallCluster {
  readonly arena: SimArena;
  /** The events since nn1 became active. */
  readonly events: StampedEvent[] = [];

  constructor(arena: SimArena) {
    this.arena = arena;
    arena.listen({ onEvent: (event) => this.events.push(event) });
  }

  /** The HA state of each running NameNode, from its own events. */
  get states(): Record<string, string> {
    return Object.fromEntries(this.arena.lab.haStates);
  }

  eventsOf<Type extends StampedEvent['type']>(type: Type) {
    return this.events.filter((event): event is Extract<StampedEvent, { type: Type }> => event.type === type);
  }

  /** Runs `hdfs` on q1. The line is split at spaces. */
  hdfs(line: string, stdin = ''): Promise<CommandResult> {
    return this.arena.command(['hdfs', ...line.split(' ').filter(Boolean)], { host: 'q1', stdin });
  }

  /** As `hdfs`, for a command that must succeed. Resolves with its output. */
  async run(line: string): Promise<string> {
    const { exitCode, stdout, stderr } = await this.hdfs(line);
    if (exitCode !== 0) throw new Error(`hdfs ${line} exited with code ${exitCode}: ${stderr}`);
    return stdout;
  }

  async kill(...targets: string[]): Promise<void> {
    await this.arena.kill(await this.arena.resolve(targets));
  }

  async pause(...targets: string[]): Promise<void> {
    await this.arena.pause(await this.arena.resolve(targets));
  }

  /** Advances virtual time. */
  pass(ms: number): Promise<void> {
    return sleep(this.arena.clock, ms);
  }
}

/** Runs `work` in virtual time, on a new cluster in which nn1 is active. */
export async function inSmallCluster<T>(shape: Shape, work: (cluster: SmallCluster) => Promise<T>): Promise<T> {
  const arena = await openSimArena({ drafted: draft(shape), seed: 1, runCommand: simCommand });
  try {
    return await runInSim(arena, async () => {
      if (shape.failover === 'manual') {
        await arena.command(['hdfs', 'haadmin', '-transitionToActive', 'nn1'], { host: 'm1' });
        await arena.lab.untilJournalNodesWrite();
      }
      return work(new SmallCluster(arena));
    });
  } finally {
    await arena.close();
  }
}

function draft({ failover = 'automatic', nameNodes = 2, quorum = 1, settings }: Shape) {
  const names = (prefix: string, length: number) => Array.from({ length }, (_, index) => `${prefix}${index + 1}`);
  const [masters, members] = [names('m', nameNodes), names('q', quorum)];
  const hostsWith = (hosts: string[], roles: RoleName[]) => hosts.map((name) => ({ name, address: undefined, roles }));
  const addresses = masters.flatMap((host, index) => [
    [`dfs.namenode.rpc-address.ns.nn${index + 1}`, `${host}:9000`],
    [`dfs.namenode.http-address.ns.nn${index + 1}`, `${host}:9870`],
  ]);
  const servers = members.map((host, index) => `server.${index + 1}=${host}:2888:3888`);
  const hosts = [
    ...hostsWith(masters, failover === 'automatic' ? ['namenode', 'zkfc'] : ['namenode']),
    ...hostsWith(members, ['zookeeper', 'journalnode']),
  ];
  const zooFiles = { shared: '/conf/zoo.cfg', byHost: {} };
  return draftFromTexts(
    { source: 'small', name: 'small', profile: 'fast', hadoopDir: '/conf', zooFiles, hosts },
    {
      '/conf/zoo.cfg': ['dataDir=/zookeeper', 'clientPort=2181', ...(quorum > 1 ? servers : [])].join('\n'),
      '/conf/core-site.xml': siteXml({
        'fs.defaultFS': 'hdfs://ns',
        'ha.zookeeper.quorum': members.map((host) => `${host}:2181`).join(','),
      }),
      '/conf/hdfs-site.xml': siteXml({
        'dfs.nameservices': 'ns',
        'dfs.ha.namenodes.ns': names('nn', nameNodes).join(','),
        ...Object.fromEntries(addresses),
        'dfs.namenode.shared.edits.dir': `qjournal://${members.map((host) => `${host}:8485`).join(';')}/ns`,
        'dfs.client.failover.proxy.provider.ns':
          'org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider',
        'dfs.ha.automatic-failover.enabled': String(failover === 'automatic'),
        'dfs.ha.fencing.methods': 'shell(/bin/true)',
        ...settings,
      }),
    },
  );
}

function siteXml(properties: Readonly<Record<string, string | undefined>>): string {
  const elements = Object.entries(properties)
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => `<property><name>${name}</name><value>${value}</value></property>`);
  return `<configuration>${elements.join('')}</configuration>`;
}
