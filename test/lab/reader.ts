/** A reader who types the manual's commands into a shell, in a clone and with labs of their own. */
import { mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import type { LabStatus } from '../../src/index.js';
import { cleanEnvironment, type Ran, run } from '../cluster/lab-fixture.js';
import { root } from './pages.js';

type Role = LabStatus['hosts'][number]['roles'][number];

/** The lines of a code block, each as its command and its comment. */
export const commandsOf = (block: string): { command: string; comment: string }[] =>
  block
    .trim()
    .split('\n')
    .map((line) => line.split(/ +# ?/))
    .map(([command, comment = '']) => ({ command, comment }));

export function createReader() {
  const home = mkdtempSync(join(tmpdir(), 'halab-test-'));
  // The path of a socket has about 100 characters at most, half of which macOS's TMPDIR takes.
  const sockets = mkdtempSync('/tmp/halab-tmux-');
  const env = { XDG_STATE_HOME: join(home, 'state'), TMUX_TMPDIR: sockets, LC_ALL: 'C.UTF-8' };

  /** Links to the checkout, so that files that the commands write stay out of it. */
  const clone = join(home, 'clone');
  mkdirSync(clone);
  for (const name of readdirSync(root)) if (!name.endsWith('.html')) symlinkSync(join(root, name), join(clone, name));

  /** The `export` lines so far, which every later command needs. */
  const exported: string[] = [];
  function shell(line: string): Promise<Ran> {
    const script = ['cd "$0"', ...exported, line].join('\n');
    if (line.startsWith('export ')) exported.push(line);
    return run('bash', ['-c', script, clone], env);
  }

  /** Presses Ctrl-C after a time, and resolves with whether the command was still running. */
  async function interrupted(line: string, afterMs: number): Promise<boolean> {
    const script = ['cd "$0"', ...exported, `exec ${line}`].join('\n');
    const { timedOut } = await execa('bash', ['-c', script, clone], {
      env: { ...cleanEnvironment(), ...env },
      extendEnv: false,
      timeout: afterMs,
      killSignal: 'SIGINT',
      reject: false,
    });
    return timedOut;
  }

  const labDir = (name: string): string => join(home, 'state/halab', name);
  const halab = (...args: string[]): Promise<Ran> => run(join(root, 'lab/bin/halab'), args, env);
  const json = async <T>(...args: string[]): Promise<T> => JSON.parse((await halab(...args, '--json')).out) as T;
  const roles = async (lab = 'book'): Promise<Role[]> =>
    (await json<LabStatus>('status', '--name', lab)).hosts.flatMap((host) => host.roles);

  /** The HA state of nn1 and nn2, or the process state of one that does not answer. */
  async function nameNodes(lab = 'book'): Promise<string[]> {
    return (await roles(lab)).filter(({ kind }) => kind === 'namenode').map(({ haState, state }) => haState ?? state);
  }

  async function cleanUp(): Promise<void> {
    await halab('down', '--all');
    for (const directory of [home, sockets]) rmSync(directory, { recursive: true, force: true });
  }

  return { clone, env, shell, interrupted, labDir, json, roles, nameNodes, cleanUp };
}
