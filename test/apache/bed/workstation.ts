/** The operator's machine: the namespaces that contain the bed, and from which its hosts are reached. */
import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { cleanEnvironment, type Ran, run } from '../../cluster/lab-fixture.js';

/** A directory that exists only on the workstation. */
export const WORK = '/run/bed/work';

const ENVIRONMENT = { HOME: WORK, TMPDIR: '/run/bed/tmp', LC_ALL: 'C.UTF-8' };

/** The path of one of the bed's own files. */
export const bedFile = (name: string): string => join(import.meta.dirname, name);

/** Returns the standard output of a command that must succeed. */
export function outputOf({ code, out, err }: Ran): string {
  if (code !== 0) throw new Error(`A command on the test bed exited with code ${code}:\n${out}${err}`);
  return out;
}

export class Workstation {
  readonly #process: ChildProcessWithoutNullStreams;
  readonly #closed: Promise<unknown>;

  private constructor() {
    const namespaces = ['--net', '--mount', '--uts', '--pid', '--fork', '--kill-child', '--mount-proc'];
    // Only this process has the other end of the script's standard input, so its death by any signal ends the bed.
    this.#process = spawn('unshare', [...namespaces, 'bash', bedFile('workstation.bash')]);
    this.#closed = once(this.#process, 'close');
  }

  static async start(): Promise<Workstation> {
    if (process.platform !== 'linux' || process.getuid() !== 0)
      throw new Error('The test bed creates namespaces and mounts, so it needs Linux and root. Run this test as root.');
    const workstation = new Workstation();
    const errors = text(workstation.#process.stderr);
    const isReady = await Promise.race([
      once(workstation.#process.stdout, 'data').then(() => true),
      workstation.#closed.then(() => false),
    ]);
    if (!isReady) throw new Error(`The test bed could not create its namespaces:\n${await errors}`);
    return workstation;
  }

  /** The path through which this process reaches a file of the workstation. */
  path(file: string): string {
    return `/proc/${this.#process.pid}/root${file}`;
  }

  run(words: readonly string[], env = {}, input = ''): Promise<Ran> {
    return run('nsenter', [...this.#namespaces(), ...words], { ...ENVIRONMENT, ...env }, input);
  }

  /** Starts a program that runs until the bed ends. */
  spawn(words: readonly string[], env = {}): ChildProcessWithoutNullStreams {
    const options = { env: { ...cleanEnvironment(), ...ENVIRONMENT, ...env } };
    return spawn('nsenter', [...this.#namespaces(), ...words], options);
  }

  /** Resolves when every process of the bed has exited. */
  async end(): Promise<void> {
    this.#process.stdin.end();
    await this.#closed;
  }

  #namespaces(): string[] {
    const links = { net: 'net', mount: 'mnt', uts: 'uts', pid: 'pid_for_children' };
    return Object.entries(links).map(([option, link]) => `--${option}=/proc/${this.#process.pid}/ns/${link}`);
  }
}
