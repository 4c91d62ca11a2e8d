/** A lab of a test's own: the programs of lab/bin as a user runs them, with the state in a temporary directory. */
import { execFile } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { orElse } from '../../src/base/or-else.js';
import { confinedLaunch } from '../../src/cluster/confinement/launch.js';
import { openLab } from '../../src/cluster/lab.js';
import { probeLab, type ProbeOptions } from '../../src/cluster/probe.js';
import { strayProcesses } from '../../src/cluster/process/strays.js';
import type { LabStatus } from '../../src/cluster/status.js';
import { startLab, type RunningLab, type StartLabOptions } from '../../src/index.js';
import { failedCommands } from '../setup/failed-commands.js';

export const root = fileURLToPath(new URL('../../', import.meta.url));
/** The book's cluster with short timers and without DataNodes. */
export const masters = join(root, 'test/cluster/masters.yaml');

/** The book's configuration, to be changed; without DataNodes. */
export function copyMasters(conf: string): void {
  cpSync(join(root, 'configs/book'), conf, { recursive: true });
  const topology = join(conf, 'topology.yaml');
  writeFileSync(topology, readFileSync(topology, 'utf8').replaceAll(', datanode]', ']'));
}

export interface Ran {
  readonly code: number;
  readonly out: string;
  readonly err: string;
}

/** This process's environment, without what selects a lab or a cluster. */
export const cleanEnvironment = () =>
  Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^(HALAB|HADOOP)_/.test(name)));

export function run(
  file: string,
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
  input = '',
): Promise<Ran> {
  return new Promise((resolve) => {
    const child = execFile(
      file,
      args,
      { env: { ...cleanEnvironment(), ...env }, maxBuffer: 16 * 1024 * 1024 },
      (error, out, err) => {
        if (error !== null) failedCommands.push(`==> ${file} ${args.join(' ')} <==\n${(out + err).slice(-4000)}`);
        resolve({ code: error === null ? 0 : typeof error.code === 'number' ? error.code : 128, out, err });
      },
    );
    // It may have ended before.
    child.stdin?.on('error', () => {});
    child.stdin?.end(input);
  });
}

/** Runs a command with the variables of an earlier shell, and in a confinement like that shell's. */
async function runConfined(dir: string, argv: readonly string[], env: Readonly<Record<string, string>>): Promise<Ran> {
  const { HALAB_TCP_CONFINED: _consentMayHaveChanged, ...variables } = env;
  const lab = orElse(() => openLab({ dir, name: undefined }), undefined);
  if (lab === undefined) return run(argv[0], argv.slice(1), env);
  const launch = confinedLaunch(lab, argv, variables);
  // The rules for all ports from 1024 take longer than most lines do, and restrict nothing that a test uses.
  const [file, ...args] = launch.argv.map((word) => word.replace(/,"ports":.*\[1024,65535\]\]\}$/, '}'));
  return run(file, args, launch.env).finally(launch.release);
}

export class LabFixture {
  readonly home = mkdtempSync(join(tmpdir(), 'halab-test-'));
  /** A blank in it: nothing may fall apart there. */
  readonly dir = join(this.home, 'the state');

  readonly #environments = new Map<string, Readonly<Record<string, string>>>();

  #started: RunningLab | undefined;

  /** Starts this lab through the public API. `halab` and `on` then work on it, too. */
  async start(options: StartLabOptions = {}): Promise<RunningLab> {
    this.#environments.clear();
    this.#started = await startLab({ dir: this.dir, timeout: '4m', ...options });
    return this.#started;
  }

  /** `halab …` on this lab. */
  halab(...args: readonly string[]): Promise<Ran> {
    const [command, ...rest] = args;
    // Another lab may come of these, with other addresses.
    if (command === 'up' || command === 'down') this.#environments.clear();
    // A limit is for what hangs: beside other work a start may take ten times as long.
    const patience = command === 'up' && !rest.includes('--timeout') ? ['--timeout', '240'] : [];
    return run(join(root, 'lab/bin/halab'), [command!, '--dir', this.dir, ...patience, ...rest]);
  }

  /** A line in the lab's shell on a host. What `halab shell` hands to such a shell is asked for once. */
  async on(host: string, line: string): Promise<Ran> {
    let env = this.#environments.get(host);
    if (env === undefined) {
      const shell = await this.halab('shell', host, '-c', 'env -0');
      if (shell.code !== 0) return shell;
      env = Object.fromEntries(
        shell.out
          .split('\0')
          .filter((entry) => entry !== '')
          .map((entry) => [entry.slice(0, entry.indexOf('=')), entry.slice(entry.indexOf('=') + 1)]),
      );
      this.#environments.set(host, env);
    }
    // A busy machine takes its time for a stop as well.
    return runConfined(this.dir, ['bash', '-c', line], { HADOOP_STOP_TIMEOUT: '120', ...env });
  }

  /** As `halab status --json` tells it, without a process for each look; memory, which is half the work, if asked. */
  async status(options: ProbeOptions = { memory: false }): Promise<LabStatus> {
    return probeLab(openLab({ dir: this.dir, name: undefined }), options);
  }

  /** Processes of this lab, with or without a pid file. */
  processes(): readonly number[] {
    return strayProcesses(this.dir);
  }

  /** Nothing of it is left, in whatever state it is. */
  async end(): Promise<void> {
    await this.#started?.stop();
    for (let left = this.processes(); left.length > 0; left = this.processes()) {
      for (const pid of left) kill(pid);
      await sleep(20);
    }
    rmSync(this.home, { recursive: true, force: true, maxRetries: 3 });
  }
}

function kill(pid: number): void {
  try {
    process.kill(pid, 'SIGKILL');
  } catch {
    // It has just ended.
  }
}
