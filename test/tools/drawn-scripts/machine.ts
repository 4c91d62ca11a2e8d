/**
 * A machine for drawn scripts, with a lab that has no processes. HALAB_UNDER_TEST names another release's `halab`.
 * Every PATH has stand-ins before the system directories, so that a failure reaches no real ssh or docker.
 */
import { spawnSync } from 'node:child_process';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { saveScriptChoice } from '../../../src/cluster/state/script-choice.js';
import { root } from '../../cluster/lab-fixture.js';
import { put } from '../../cluster/sandbox-fixture.js';

const halab = process.env.HALAB_UNDER_TEST ?? join(root, 'lab/bin/halab');

const STAND_INS = 'docker docker-compose kubectl pgrep ping pkill podman rsync scp sftp ssh sudo systemctl'.split(' ');

export type Files = Readonly<Record<string, string>>;
export type Machine = ReturnType<typeof buildMachine>;
type Environment = Readonly<Record<string, string>>;

export interface Outcome {
  readonly status: number | string | null;
  readonly stdout: string;
  readonly stderr: string;
  /** The calls that the stand-in scripts recorded, as `PATH ARGUMENTS`. */
  readonly calls: readonly string[];
}

/** `opens` are the arguments of a new `halab shell`. The others start in the environment of an open one. */
export const STARTS: Readonly<Record<string, (text: string) => { plain: string[]; opens?: string[]; input?: string }>> =
  {
    './s.sh': () => ({ plain: ['./s.sh'] }),
    'bash s.sh': () => ({ plain: ['bash', 's.sh'] }),
    'bash -x s.sh': () => ({ plain: ['bash', '-x', 's.sh'] }),
    'bash -c TEXT': (text) => ({ plain: ['bash', '-c', text] }),
    'halab shell -- ./s.sh': () => ({ plain: ['./s.sh'], opens: ['--', './s.sh'] }),
    'halab shell -- bash -x s.sh': () => ({ plain: ['bash', '-x', 's.sh'], opens: ['--', 'bash', '-x', 's.sh'] }),
    'halab shell -c TEXT': (text) => ({ plain: ['bash', '-c', text], opens: ['-c', text] }),
    typed: (text) => ({ plain: ['bash', '--norc', '-i'], opens: [], input: text }),
  };

/** A script records its call in a file. A binary is a copy of echo, so its call appears on the standard output. */
function installStandIns(directory: string, interpreter?: string): void {
  fs.mkdirSync(directory, { recursive: true });
  for (const name of STAND_INS)
    if (interpreter === undefined) fs.copyFileSync('/bin/echo', join(directory, name));
    else put(join(directory, name), `#!${interpreter}\necho "$0 $*" >> "$CALLS"\n`, 0o755);
}

export function buildMachine(parent = tmpdir()) {
  const box = fs.realpathSync(fs.mkdtempSync(join(parent, 'halab-scripts-')));
  const [conf, lab, home, work, tools] = ['conf', 'the lab', 'home', 'work', 'tools'].map((name) => join(box, name));
  const variables = {
    HOME: home,
    PATH: `${tools}:${box}/node:/usr/bin:/bin`,
    LANG: 'C.UTF-8',
    XDG_STATE_HOME: join(box, 'state'),
    DOCKER_HOST: `unix://${box}/absent`,
    // A stand-in must be able to record its call in a confined shell.
    CALLS: join(tmpdir(), `${basename(box)}-calls`),
    TOOLS: tools,
    WORK: work,
    NODE: process.execPath,
    STORAGE: join(box, 'data/hdfs/namenode'),
  };
  installStandIns(tools);
  installStandIns(join(home, 'bin'), '/bin/sh');
  installStandIns(join(home, 'venv/bin'), '/bin/bash');
  installStandIns(join(home, '.local/bin'));
  // Conda and Homebrew bring their own coreutils.
  fs.symlinkSync('/bin/rm', join(home, 'venv/bin/rm'));
  fs.mkdirSync(join(box, 'node'));
  fs.symlinkSync(process.execPath, join(box, 'node/node'));
  fs.mkdirSync(work);

  fs.cpSync(join(root, 'configs/book'), conf, { recursive: true });
  for (const file of [join(conf, 'hdfs-site.xml'), join(conf, 'zoo.cfg')])
    fs.writeFileSync(file, fs.readFileSync(file, 'utf8').replaceAll('/root/', `${box}/data/`));

  /** A new session has no terminal, so halab asks no question and an interactive bash reads the input. */
  function spawn([file, ...args]: readonly string[], env: Environment, input?: string, cwd = work): Outcome {
    fs.writeFileSync(variables.CALLS, '');
    const options = { env, input, cwd, detached: true, timeout: 120_000, maxBuffer: 2 ** 28 };
    const stdio = [input === undefined ? 'ignore' : 'pipe', 'pipe', 'pipe'] as ['pipe', 'pipe', 'pipe'];
    const { status, signal, stdout, stderr, error } = spawnSync(file, args, { ...options, stdio, encoding: 'utf8' });
    if (stdout === null) throw error;
    const calls = fs.readFileSync(variables.CALLS, 'utf8').split('\n').filter(Boolean);
    return { status: signal ?? status, stdout, stderr, calls };
  }

  const shell = [halab, 'shell', 'm1', '--dir', lab, '--topology', conf];
  const entry = spawn([...shell, '--', 'env', '-0'], variables);
  if (entry.status !== 0) throw new Error(`halab shell failed: ${entry.stderr}`);
  const inside = Object.fromEntries(entry.stdout.split('\0').map((line) => line.split(/=(.*)/s)));

  return {
    ...{ box, lab, home, work, variables },
    /** Runs `s.sh` in a working directory that has only these files, after `prepare` has added its own. */
    run(where: 'lab' | 'plain bash', start: string, files: Files, prepare = () => {}, cwd = work): Outcome {
      for (const path of [work, join(box, 'data')]) fs.rmSync(path, { recursive: true, force: true });
      for (const [name, text] of Object.entries(files)) put(join(work, name), text, 0o755);
      prepare();
      const { plain, opens, input } = STARTS[start](files['s.sh']);
      if (where === 'plain bash') return spawn(plain, variables, input, cwd);
      return opens === undefined ? spawn(plain, inside) : spawn([...shell, ...opens], variables, input, cwd);
    },
    withConsent<T>(work: () => T): T {
      saveScriptChoice(lab, { mode: 'run', decidedBy: 'flag', announced: [] });
      const result = work();
      fs.rmSync(join(lab, 'scripts.json'));
      return result;
    },
    remove: () => fs.rmSync(box, { recursive: true }),
  };
}
