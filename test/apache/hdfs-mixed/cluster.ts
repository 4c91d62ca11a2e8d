/** A lab in which each role is Apache's or halab's, with Apache's tools as its clients. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { stringify } from 'yaml';
import { clientHost } from '../../../src/cluster/client-host.js';
import { openLab } from '../../../src/cluster/lab.js';
import { rolesOfPlan } from '../../../src/cluster/plan/plan.js';
import { stateDir } from '../../../src/cluster/state/state-dir.js';
import type { RunningLab } from '../../../src/index.js';
import { rolesOf } from '../../../src/observe/cluster-state.js';
import { fourLetterWord } from '../../../src/observe/four-letter.js';
import { root } from '../../cluster/lab-fixture.js';
import { WHATEVER_THE_LOAD } from '../../placement.js';
import { eventually } from '../apache.js';
import { TestLab } from '../lab.js';

const CONFIG = {
  ...WHATEVER_THE_LOAD,
  'ha.zookeeper.session-timeout.ms': '4000',
  'ipc.client.connect.retry.interval': '200',
  // Hadoop's client keeps an idle connection for 10 s. A NameNode that restarts sooner would first be called on the
  // connection to its predecessor, which ends the call with an EOFException.
  'ipc.client.connection.maxidletime': '1000',
  'dfs.replication': '1',
  'dfs.heartbeat.interval': '1',
  'dfs.namenode.safemode.extension': '0',
  'dfs.ha.tail-edits.period': '1s',
  'dfs.ha.log-roll.period': '2s',
  'dfs.client.failover.sleep.base.millis': '100',
  'dfs.client.failover.sleep.max.millis': '1000',
};

export class MixedHdfs extends TestLab {
  running: RunningLab;

  /** Starts one ZooKeeper server, three JournalNodes, two NameNodes with ZKFCs, and the DataNodes in `apache`. */
  async upWith(apache: readonly string[], config = {}): Promise<void> {
    const dataNode = (id: string) => (apache.includes(id) ? ['datanode'] : []);
    const topology = join(this.home, 'topology.yaml');
    const hosts = {
      m1: ['zookeeper', 'journalnode', 'namenode', 'zkfc', ...dataNode('dn1')],
      m2: ['journalnode', 'namenode', 'zkfc', ...dataNode('dn2')],
      m3: ['journalnode'],
    };
    const runtimes = Object.fromEntries(apache.map((id) => [id, '3.3.6']));
    writeFileSync(topology, stringify({ hadoop: join(root, 'configs/book'), zookeeper: 'zoo.cfg', hosts, runtimes }));
    writeFileSync(
      join(this.home, 'zoo.cfg'),
      'tickTime=1000\ndataDir=/zookeeper\nclientPort=2181\n4lw.commands.whitelist=*\n',
    );
    this.running = await this.start({ topology, config: { ...CONFIG, 'ha.zookeeper.quorum': 'm1:2181', ...config } });
    expect(
      rolesOfPlan(this.#plan)
        .flatMap((role) => (role.runtime ? role.id : []))
        .sort(),
    ).toEqual([...apache].sort());
    await this.well('conf', this.conf);
  }

  get #plan() {
    return openLab({ dir: this.dir, name: undefined }).plan;
  }

  address(host: string): string {
    return this.#plan.hosts.find(({ name }) => name === host).address;
  }

  /** Runs one of Apache's `hdfs haadmin` or `hdfs dfsadmin` commands, which must succeed. */
  async admin(tool: 'DFSHAAdmin' | 'DFSAdmin', ...args: string[]): Promise<void> {
    const { code, stdout, stderr } = await this.tool(`org.apache.hadoop.hdfs.tools.${tool}`, ...args);
    if (code !== 0) throw new Error(`${tool} exited with ${code}\n${stdout}\n${stderr}\n${this.report()}`);
  }

  /** Waits until one of `up` is active and the other, if any, is standby. Returns the active. */
  oneActive(up = ['nn1', 'nn2']): Promise<string> {
    return eventually(`one active of ${up.join(', ')}`, async () => {
      const roles = rolesOf(await this.status()).filter(({ id }) => up.includes(id));
      const others = roles.filter(({ haState }) => haState !== 'STANDBY');
      return others.length === 1 && others[0].haState === 'ACTIVE' ? others[0].id : undefined;
    }).catch((error: unknown) => {
      throw new Error(`${String(error)}\n${this.report()}`);
    });
  }

  /** Waits until both ZKFCs watch the lock, which each does once its NameNode is healthy. */
  async bothInElection(): Promise<void> {
    const server = { host: this.address('m1'), port: 2181 };
    await eventually('both ZKFCs watching the lock', async () => {
      const watches = await fourLetterWord(clientHost(undefined, 'test'), 'wchp', server, 3000);
      const [, sessions = ''] = watches.split('/ActiveStandbyElectorLock\n');
      return /^\t0x\w+\n\t0x\w+$/m.test(sessions) || undefined;
    });
  }

  log(role: string): string {
    return readFileSync(join(stateDir(this.dir).logsDir, `${role}.log`), 'utf8');
  }

  /** The end of each role's log, for a test that failed. */
  report(): string {
    const { logsDir } = stateDir(this.dir);
    return readdirSync(logsDir)
      .map((name) => `--- ${name}\n${readFileSync(join(logsDir, name), 'utf8').slice(-3000)}`)
      .join('\n');
  }
}
