/** A lab without processes, on a machine with a home of its own whose remote clients only record their calls. */
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { userInfo } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll } from 'vitest';
import { EXIT_COMMANDS, SERVICE_COMMANDS } from '../../src/cluster/sandbox/system-links.js';
import { copyMasters, LabFixture, root, run } from '../cluster/lab-fixture.js';
import { put } from '../cluster/sandbox-fixture.js';

const INFRASTRUCTURE = ['aws', 'az', 'fence_apc', 'gcloud', 'ipmitool', 'virsh'];

export function mockMachine({ writeFiles = copyMasters, host = 'm1' } = {}) {
  const lab = new LabFixture();
  afterAll(() => lab.end());
  const [conf, bin, home, log] = ['conf', 'bin', 'home', 'log/calls'].map((name) => join(lab.home, name));
  // If the machine has storage, a confined shell can create no file beside it.
  mkdirSync(dirname(log));
  writeFiles(conf);
  put(join(home, '.bashrc'), '');
  for (const name of [...EXIT_COMMANDS, ...SERVICE_COMMANDS, ...INFRASTRUCTURE])
    put(join(bin, name), `#!/bin/sh\necho "${name} $*" >> '${log}'\n`, 0o755);
  const env = { PATH: `${bin}:${process.env.PATH}`, HOME: home, XDG_DATA_HOME: '', MOCKS: bin };
  const [halab, ...words] = [join(root, 'lab/bin/halab'), 'shell', host, '--dir', lab.dir, '--topology', conf];
  return {
    ...{ lab, conf, home, env, shellCommand: [halab, ...words] },
    shell: (line, ...options) => run(halab, [...words, ...options, '-c', `cd || exit; ${line}`], env),
    halab: (command, ...args) => run(halab, [command, '--dir', lab.dir, ...args], env),
    /** Those since the last call. */
    calls() {
      const lines = existsSync(log) ? readFileSync(log, 'utf8').trimEnd().split('\n') : [];
      rmSync(log, { force: true });
      return lines;
    },
  };
}

/** A directory for files that a confined shell must not change. The temporary directories are writable there. */
export function lastingDirectory() {
  const directory = join(userInfo().homedir, '.cache');
  mkdirSync(directory, { recursive: true });
  return directory;
}
