/** Starts the script that cluster/apache/prepare.ts has written for a role, with a clean environment. */
import { spawn } from 'node:child_process';
import { closeSync, mkdirSync, openSync } from 'node:fs';
import type { Socket } from 'node:net';
import { dirname, join } from 'node:path';
import { LabError } from '../../../base/errors.js';
import { envOf, type Lab, type PlannedRole } from '../../plan/plan.js';
import { jvmDir, logFile } from '../../state/state-dir.js';
import { roleEnvironment } from '../../process/environment.js';
import type { GateWord } from '../../process/gate.js';
import { TASK_MARK } from '../../process/strays.js';

export const START_SCRIPT = 'start.sh';

/** Everything else stays out, above all JAVA_TOOL_OPTIONS, CLASSPATH and the variables of a real installation. */
const INHERITED = ['PATH', 'HOME', 'USER', 'LOGNAME', 'TZ', 'XDG_STATE_HOME', 'XDG_CACHE_HOME', 'HADOOP_USER_NAME'];

function cleanEnvironment(lab: Lab): Record<string, string> {
  const env = envOf(lab);
  return {
    ...Object.fromEntries(INHERITED.flatMap((name) => (env[name] === undefined ? [] : [[name, env[name]]]))),
    // Java takes the encoding of file names from the locale.
    LC_ALL: process.platform === 'darwin' ? 'en_US.UTF-8' : 'C.UTF-8',
    MALLOC_ARENA_MAX: '2',
  };
}

export const jvmEnvironment = (lab: Lab, role: PlannedRole): Record<string, string> => ({
  ...cleanEnvironment(lab),
  ...roleEnvironment(lab, role),
});

/** For a JVM that is not a role, and that `halab down` must still find. */
export const taskEnvironment = (lab: Lab): Record<string, string> => ({
  ...cleanEnvironment(lab),
  ...TASK_MARK,
  HALAB_DIR: lab.dir,
});

export interface JvmProcess {
  readonly pid: number;
  /** Of a gated process. Its gate is a pipe from this process, so it exits if this process dies first. */
  readonly openGate?: (word: GateWord) => void;
}

/** Throws LabError `LAUNCH_FAILED`. */
export function spawnJvm(
  lab: Lab,
  role: PlannedRole,
  options: { gated?: boolean; args?: readonly string[] | undefined; env?: Record<string, string> | undefined },
): JvmProcess {
  const { gated = false, args = [], env } = options;
  const log = logFile(lab.dir, role.id);
  mkdirSync(dirname(log), { recursive: true });
  const output = openSync(log, 'a');
  try {
    const child = spawn('/bin/sh', [join(jvmDir(lab.dir, role.host, role.id), START_SCRIPT), ...args], {
      detached: true,
      stdio: [gated ? 'pipe' : 'ignore', output, output],
      env: { ...jvmEnvironment(lab, role), ...env, ...(gated && { HALAB_GATE: 'stdin' }) },
      cwd: '/',
    });
    child.on('error', () => {});
    if (child.pid === undefined)
      throw new LabError('LAUNCH_FAILED', `cannot start /bin/sh for ${role.id}`, {
        remedy: 'Check the available memory and the process limit (ulimit -u).',
      });
    child.unref();
    const gate = child.stdin as Socket | null;
    if (gate === null) return { pid: child.pid };
    gate.on('error', () => {}).unref();
    return { pid: child.pid, openGate: (word) => void gate.end(`${word}\n`) };
  } finally {
    closeSync(output);
  }
}
