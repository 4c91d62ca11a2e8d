/** The HDFS cluster on the bed's hosts. It is observed through pgrep and JMX, independently of halab. */
import { expect } from 'vitest';
import { shellWord } from '../../../src/base/shell-word.js';
import { bootHosts, type Host } from './host.js';
import { bedJvmOptions } from './installation.js';
import { type Supervisor, switchOffSupervisors } from './supervisors.js';
import type { Workstation } from './workstation.js';
import { Writer } from './writer.js';

export const NAME_DIRECTORIES = ['/data/1', '/data/2/name'];

const POLL = { interval: 500, timeout: 120_000 };

const onEach = <T>(hosts: readonly Host[], work: (host: Host) => Promise<T>) => Promise.all(hosts.map(work));

async function startZooKeeper(host: Host): Promise<void> {
  const main = 'org.apache.zookeeper.server.ZooKeeperServerMain';
  const words = ['/opt/java/bin/java', '-Dzookeeper.admin.enableServer=false', ...bedJvmOptions('zk'), main];
  const line = `${words.map(shellWord).join(' ')} 2181 /data/zookeeper`;
  const user = 'setpriv --reuid=zookeeper --regid=zookeeper --clear-groups';
  await host.run('root', `cd / && setsid --fork ${user} ${line} &> /var/log/zookeeper.log < /dev/null`);
  await host.listensOn(2181);
}

/** Returns `active`, `standby`, `safe mode` or `down`. */
async function stateOf(host: Host): Promise<string> {
  const query = 'Hadoop:service=NameNode,name=FSNamesystemState';
  const read = (bean: string) => `curl -fs -m 10 'http://${host.name}:9870/jmx?qry=${bean}'`;
  const out = await host.run('root', `${read(query)}; ${read('Hadoop:service=NameNode,name=NameNodeStatus')}; true`);
  if (/"FSState" : "safeMode"/.test(out)) return 'safe mode';
  return (/"FSState" : "Operational"/.test(out) && /"State" : "(\w+)"/.exec(out)?.[1]) || 'down';
}

export class Cluster {
  readonly hosts: readonly Host[];
  readonly nameNodes: readonly Host[];
  readonly #workstation: Workstation;
  writer: Writer;

  private constructor(workstation: Workstation, hosts: readonly Host[]) {
    this.#workstation = workstation;
    this.hosts = hosts;
    this.nameNodes = hosts.filter(({ nameNodeId }) => nameNodeId !== undefined);
  }

  /** Boots the hosts, and formats HDFS. `reset` starts the rest. */
  static async create(workstation: Workstation): Promise<Cluster> {
    const cluster = new Cluster(workstation, await bootHosts(workstation));
    const [m1, , m3] = cluster.hosts;
    await Promise.all([
      startZooKeeper(m3).then(() => m1.run('hdfs', 'hdfs zkfc -formatZK -nonInteractive')),
      cluster.#formatNameNodes(),
    ]);
    return cluster;
  }

  /** Starts every daemon that is stopped, switches on this supervisor, and waits until the cluster is healthy. */
  async reset(supervisor?: Supervisor): Promise<void> {
    await onEach(this.hosts, switchOffSupervisors);
    await onEach(this.hosts, async (host) => {
      const children = host.daemons.filter((daemon) => supervisor?.children.includes(daemon));
      await Promise.all(
        host.daemons.map((daemon) => (children.includes(daemon) ? host.kill(daemon) : host.startIfStopped(daemon))),
      );
      await supervisor?.switchOn(host, children);
    });
    this.writer ??= new Writer(this.#workstation);
    await this.roles();
    await onEach(this.hosts, (host) => host.listensOn(8485));
    await onEach(this.nameNodes, (host) => host.listensOn(8019));
    await this.writer.nextWrite();
  }

  /** Waits until one NameNode is active and the other is a standby, and neither is in safe mode. */
  async roles(): Promise<{ active: Host; standby: Host }> {
    let states: string[];
    const sortedStates = async () => {
      states = await onEach(this.nameNodes, stateOf);
      return states.toSorted();
    };
    await expect.poll(sortedStates, POLL).toEqual(['active', 'standby']);
    return { active: this.nameNodes[states.indexOf('active')], standby: this.nameNodes[states.indexOf('standby')] };
  }

  /** The processes of the JournalNodes, NameNodes and ZKFCs, under keys such as `zkfc on m1.bed.test`. */
  async pids(): Promise<Record<string, number[]>> {
    const entries = this.hosts.flatMap((host) =>
      host.daemons
        .filter((daemon) => daemon !== 'datanode')
        .map(async (daemon) => [`${daemon} on ${host.name}`, await host.pidsOf(daemon)]),
    );
    return Object.fromEntries(await Promise.all(entries));
  }

  /** Kills the active NameNode for good, and expects that the standby takes over with every acknowledged write. */
  async expectAutomaticFailover(): Promise<void> {
    const { active, standby } = await this.roles();
    await onEach(this.hosts, switchOffSupervisors);
    await active.kill('namenode');
    await expect.poll(() => stateOf(standby), { ...POLL, message: 'automatic failover' }).toBe('active');
    await this.writer.nextWrite();
    await this.writer.expectNoLostWrite();
  }

  /** The second NameNode gets a copy of the first one's directories, which saves a JVM. */
  async #formatNameNodes(): Promise<void> {
    await onEach(this.hosts, async (host) => {
      await host.startIfStopped('journalnode');
      await host.listensOn(8485);
    });
    const [first, second] = this.nameNodes;
    // Hadoop takes lost+found for existing data.
    await first.run('hdfs', 'hdfs namenode -format -force');
    for (const directory of NAME_DIRECTORIES)
      await first.run('hdfs', `scp -rp ${directory}/current ${second.name}:${directory}`);
  }
}
