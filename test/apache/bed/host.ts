/** A host of the bed, which is reached only over ssh. boot-host.bash describes its files. */
import { existsSync } from 'node:fs';
import { expect, vi } from 'vitest';
import type { Ran } from '../../cluster/lab-fixture.js';
import { cacheDirectory } from '../jvm.js';
import { hadoopHome, javaHome } from './installation.js';
import { bedFile, outputOf, type Workstation } from './workstation.js';

export type Daemon = 'journalnode' | 'namenode' | 'zkfc' | 'datanode';

type User = 'root' | 'hdfs';

/** The configuration has the long names, but only one host's `hostname` is long. */
const LAYOUT = [
  { name: 'm1.bed.test', hostname: 'm1', nameNodeId: 'nn1', daemons: ['journalnode', 'namenode', 'zkfc'] },
  { name: 'm2.bed.test', hostname: 'm2', nameNodeId: 'nn2', daemons: ['journalnode', 'namenode', 'zkfc'] },
  { name: 'm3.bed.test', hostname: 'm3.bed.test', nameNodeId: undefined, daemons: ['journalnode', 'datanode'] },
] as const;

/** Ansible needs setfacl to become a user other than root. */
const PROGRAMS = ['bin/pgrep', 'bin/setfacl', 'bin/sudo', 'bin/supervisord', 'bin/tini', 'sbin/sshd'];

export class Host {
  readonly name: string;
  readonly nameNodeId: string | undefined;
  readonly daemons: readonly Daemon[];
  readonly #workstation: Workstation;

  constructor(workstation: Workstation, { name, nameNodeId, daemons }: (typeof LAYOUT)[number]) {
    this.#workstation = workstation;
    this.name = name;
    this.nameNodeId = nameNodeId;
    this.daemons = daemons;
  }

  ssh(user: User, line: string, input = ''): Promise<Ran> {
    return this.#workstation.run(['ssh', '-F', bedFile('ssh_config'), `${user}@${this.name}`, line], {}, input);
  }

  /** Returns the output of a line that must succeed. */
  async run(user: User, line: string, input = ''): Promise<string> {
    return outputOf(await this.ssh(user, line, input));
  }

  /** The daemon's processes, whatever its pid file contains. */
  async pidsOf(daemon: Daemon): Promise<number[]> {
    const pids = await this.run('root', `pgrep -f '[-]Dproc_${daemon} ' || test $? = 1`);
    return pids.split('\n').filter(Boolean).map(Number);
  }

  async kill(daemon: Daemon): Promise<void> {
    const pids = await this.pidsOf(daemon);
    if (pids.length > 0) await this.run('root', `kill -9 ${pids.join(' ')}`);
    await expect.poll(async () => (await this.pidsOf(daemon)).filter((pid) => pids.includes(pid))).toEqual([]);
  }

  async startIfStopped(daemon: Daemon): Promise<void> {
    if ((await this.pidsOf(daemon)).length === 0) await this.run('hdfs', `hdfs --daemon start ${daemon}`);
  }

  /** Waits for a server. Unlike `expect.poll`, it also works in a hook. */
  async listensOn(port: number): Promise<void> {
    const listens = async () =>
      expect(await this.run('root', `ss -Hltn 'sport = ${port}'`), `${this.name}:${port}`).toContain('LISTEN');
    await vi.waitFor(listens, { interval: 250, timeout: 120_000 });
  }

  /** The last lines of each log. */
  logTails(): Promise<string> {
    return this.run('root', 'find /var/log -name "*.log" -exec tail -v -n 15 {} + | cut -c 1-300');
  }
}

export async function bootHosts(workstation: Workstation): Promise<Host[]> {
  const missing = PROGRAMS.map((name) => `/usr/${name}`).filter((path) => !existsSync(path));
  if (missing.length > 0) throw new Error(`The test bed needs ${missing.join(', ')}. Run .ci/install.`);
  const shared = [hadoopHome(workstation), await javaHome(workstation), cacheDirectory];
  for (const { name, hostname } of LAYOUT)
    outputOf(await workstation.run(['bash', bedFile('add-host.bash'), name.split('.')[0], hostname, ...shared]));
  return LAYOUT.map((layout) => new Host(workstation, layout));
}
