/** What an operator does: write a script or a playbook on the workstation, and run it on the hosts over ssh. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../../cluster/lab-fixture.js';
import { pythonPackages } from '../python.js';
import type { Host } from './host.js';
import { bedFile, outputOf, WORK, type Workstation } from './workstation.js';

export interface Outcome {
  readonly code: number;
  /** All that was typed and printed, on every host. */
  readonly transcript: string;
}

/** No runbook needs this many, so a script that goes round in circles fails the test. */
const MAX_VISITS = 30;

export class Operator {
  readonly #workstation: Workstation;
  readonly #hosts: readonly Host[];

  constructor(workstation: Workstation, hosts: readonly Host[]) {
    this.#workstation = workstation;
    this.#hosts = hosts;
  }

  /** Removes the scripts, the state and the backups of earlier runs. */
  async forgetRuns(): Promise<void> {
    for (const host of this.#hosts)
      await host.run('hdfs', 'find ~ -mindepth 1 -maxdepth 1 ! -name .ssh -exec rm -rf {} +');
  }

  /** Writes ID.sh, and copies it to the home directory of hdfs on every host. */
  async distribute(id: string): Promise<void> {
    const file = join(WORK, `${id}.sh`);
    await this.#halab(id, '--script', file);
    const script = readFileSync(this.#workstation.path(file), 'utf8');
    for (const host of this.#hosts) await host.run('hdfs', `cat > ${id}.sh`, script);
  }

  /**
   * Types a line as hdfs with --yes, and then each line that the script prints after "Next, on HOST:". If it asks for
   * a confirmation, `beforeConfirming` does the manual work. Without that function, the run ends there.
   */
  async follow(first: Host, firstLine: string, beforeConfirming?: (host: Host) => Promise<unknown>): Promise<Outcome> {
    let [host, line, transcript] = [first, firstLine, ''];
    for (let visit = 0; visit < MAX_VISITS; visit++) {
      const { code, out } = await host.ssh('hdfs', `${line} --yes 2>&1`);
      transcript += `\n${host.name}$ ${line} --yes\n${out}`;
      const next = /^Next, on (\S+):\n +(.*)/m.exec(out);
      const confirmation = /bash \S+\.sh .*--confirm \S+/.exec(out);
      if (code === 3 && next) {
        host = this.#hosts.find(({ name }) => name === next[1]);
        if (!host) throw new Error(`The configuration has no host ${next[1]}:${transcript}`);
        line = next[2];
      } else if (code === 4 && confirmation && beforeConfirming) {
        await beforeConfirming(host);
        [line] = confirmation;
      } else return { code, transcript };
    }
    throw new Error(`The script has not ended after ${MAX_VISITS} visits:${transcript}`);
  }

  /** Writes the playbook, and runs it unchanged. Ansible logs in as admin, and becomes hdfs with sudo. */
  async play(id: string, ...options: string[]): Promise<Outcome> {
    const directory = join(WORK, id);
    await this.#halab(id, '--ansible', directory);
    const packages = await pythonPackages('ansible-core==2.22.1');
    if (packages === undefined) throw new Error('Ansible is installed with pip, which is missing. Run .ci/install.');
    const program = ['python3', join(packages, 'bin/ansible-playbook'), '--user', 'admin'];
    const files = ['-i', join(directory, 'inventory.yml'), join(directory, 'playbook.yml')];
    const env = { PYTHONPATH: packages, ANSIBLE_SSH_ARGS: `-F "${bedFile('ssh_config')}"` };
    const { code, out, err } = await this.#workstation.run([...program, ...options, ...files], env);
    return { code, transcript: out + err };
  }

  async #halab(id: string, ...args: string[]): Promise<void> {
    const words = [join(root, 'lab/bin/halab'), 'runbook', id, '--cluster', bedFile('conf'), ...args];
    outputOf(await this.#workstation.run(words));
  }
}
