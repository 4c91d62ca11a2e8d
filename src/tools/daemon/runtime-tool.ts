/** `hdfs namenode -format` and similar commands, on a lab host whose role is one of Apache's daemons. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { LabError } from '../../base/errors.js';
import { whereAmI } from '../../cluster/here.js';
import { isApache, type PlannedRole } from '../../cluster/plan/plan.js';
import { jvmEnvironment, START_SCRIPT } from '../../cluster/runtime/apache/jvm-process.js';
import { readPidFile } from '../../cluster/process/pid-file.js';
import { jvmDir, pidFile } from '../../cluster/state/state-dir.js';
import { exitCodeOfChild } from '../../host/live/index.js';
import type { Invocation } from '../shared/role-context.js';
import { notice } from '../shared/terminal.js';
import { daemonOf, refuseOtherConfiguration, type DaemonKind } from './daemon.js';

/** The options after which the program exits instead of serving. */
const ONCE =
  /^-(format|bootstrapStandby|initializeSharedEdits|metadataVersion|genclusterid|upgradeOnly|rollback|recover)/i;

/** Throws LabError `UNSUPPORTED` if the role is Apache's: halab's implementation must not open its data. */
export function refuseForeground(role: PlannedRole): void {
  if (isApache(role))
    throw new LabError('UNSUPPORTED', `${role.id} is one of Apache's daemons, which run only in the background`, {
      remedy: `Use \`halab start ${role.id}\`, or --daemon start.`,
    });
}

/** Runs the command with the role's own release and resolves with its exit code; undefined if the role is halab's. */
export async function runApacheTool(
  kind: DaemonKind,
  args: readonly string[],
  invocation: Invocation,
): Promise<number | undefined> {
  const env = invocation.env ?? process.env;
  const here = whereAmI(env);
  if (here?.host.roles.some((role) => role.kind === kind && isApache(role)) !== true) return undefined;
  const properties = (invocation.commandLine?.properties ?? []).map(([key, value]) => `-D${key}=${value}`);
  const role = daemonOf(kind, properties, here, env)?.place?.role;
  if (role === undefined || !isApache(role)) return undefined;
  if (kind === 'datanode' || !ONCE.test(args[0] ?? '')) refuseForeground(role);
  const { lab } = here;
  refuseOtherConfiguration(lab, role, invocation.confDir);
  const script = join(jvmDir(lab.dir, role.host, role.id), START_SCRIPT);
  if (readPidFile(pidFile(lab.dir, role.id)).kind !== 'alive' || !existsSync(script))
    await (await import('../../cluster/runtime/apache/prepare.js')).prepareJvms(lab, [role], { notice });
  const { execa } = await import('execa');
  const options = { env: jvmEnvironment(lab, role), extendEnv: false, stdio: 'inherit', reject: false } as const;
  return exitCodeOfChild(await execa('/bin/sh', [script, ...properties, ...args], options));
}
