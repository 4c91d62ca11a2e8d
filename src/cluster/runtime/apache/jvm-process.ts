/** Starts the script that prepare.ts has written for a role, with a clean environment. */
import { delimiter, join } from 'node:path';
import { envOf, type Lab, type PlannedRole } from '../../plan/plan.js';
import { machinePath } from '../../sandbox/ssh-path.js';
import { jvmDir, logFile } from '../../state/state-dir.js';
import { roleEnvironment } from '../../process/environment.js';
import { spawnDetached } from '../../process/spawn.js';
import { TASK_MARK } from '../../process/strays.js';
import type { LaunchOptions, RoleProcess } from '../runtime.js';
import { JVM_LOCALE } from './command.js';

export const START_SCRIPT = 'start.sh';

export const startScriptOf = (lab: Lab, { host, id }: PlannedRole): string =>
  join(jvmDir(lab.dir, host, id), START_SCRIPT);

/** Everything else stays out, above all JAVA_TOOL_OPTIONS, CLASSPATH and the variables of a real installation. */
const INHERITED = [
  'HOME',
  'USER',
  'LOGNAME',
  'TZ',
  'XDG_STATE_HOME',
  'XDG_CACHE_HOME',
  'HADOOP_USER_NAME',
  'HALAB_INSPECTOR',
];

function cleanEnvironment(lab: Lab): Record<string, string> {
  const env = envOf(lab);
  return {
    ...Object.fromEntries(INHERITED.flatMap((name) => (env[name] === undefined ? [] : [[name, env[name]]]))),
    PATH: machinePath(env).join(delimiter),
    LC_ALL: JVM_LOCALE,
    MALLOC_ARENA_MAX: '2',
  };
}

export const jvmEnvironment = (lab: Lab, role: PlannedRole): Record<string, string> => ({
  ...cleanEnvironment(lab),
  ...roleEnvironment(lab, role),
  // Hadoop would otherwise look for the user's own ticket in /tmp before it logs in with its keytab.
  ...(lab.plan.kerberos && { KRB5CCNAME: `FILE:${join(jvmDir(lab.dir, role.host, role.id), 'no-ticket')}` }),
});

/** For a JVM that is not a role, and that `halab down` must still find. */
export const taskEnvironment = (lab: Lab): Record<string, string> => ({
  ...cleanEnvironment(lab),
  ...TASK_MARK,
  HALAB_DIR: lab.dir,
});

/** Its gate is a pipe from this process. Throws LabError `LAUNCH_FAILED`. */
export function spawnJvm(lab: Lab, role: PlannedRole, { gated = false, args = [], env }: LaunchOptions): RoleProcess {
  const { pid, stdin } = spawnDetached('/bin/sh', [startScriptOf(lab, role), ...args], {
    env: { ...jvmEnvironment(lab, role), ...env, HALAB_DAEMON: '1', ...(gated && { HALAB_GATE: 'stdin' }) },
    log: logFile(lab.dir, role.id),
    stdin: gated ? 'pipe' : 'ignore',
  });
  return { pid, openGate: (word) => void stdin?.end(`${word}\n`) };
}
