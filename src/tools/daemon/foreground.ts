/** A role that runs in the foreground: in a lab it is seen by `halab status` and `jps` as well. */
import { LabError } from '../../base/errors.js';
import { roleEnvironment } from '../../cluster/process/environment.js';
import { releasePorts } from '../../cluster/faults/kept-ports.js';
import { whereAmI } from '../../cluster/here.js';
import { readPidFile, removePidFile, writePidFile } from '../../cluster/process/pid-file.js';
import { refuseForeground } from './runtime-tool.js';
import { daemonOf, locked, type DaemonKind } from './daemon.js';
import type { Invocation } from '../shared/role-context.js';
import { runRole } from './run-role.js';

/** Resolves never: the process lives until it is stopped. Rejects what keeps it from starting. */
export async function foreground(kind: DaemonKind, args: readonly string[], invocation: Invocation): Promise<number> {
  const env = invocation.env ?? process.env;
  const said = (invocation.commandLine?.properties ?? []).map(([key, value]) => `${key}=${value}`);
  const { confDir: asked, ...others } = invocation;
  const told: Record<string, string> = asked === undefined ? {} : { HADOOP_CONF_DIR: asked };
  const found = daemonOf(kind, said, whereAmI(env), env, told);
  const place = found?.place;
  if (found !== undefined && place !== undefined) {
    refuseForeground(place.role);
    await locked(found, async () => {
      const before = readPidFile(found.pidFile);
      if (before.kind === 'alive')
        throw new LabError(
          'ALREADY_RUNNING',
          `${kind} is running as process ${before.pid}.  Stop it first and ensure ${found.pidFile} file is empty ` +
            `before retry.`,
        );
      await releasePorts(place.here.lab.dir, [place.role.host]);
      writePidFile(found.pidFile, process.pid);
    });
    process.once('exit', () => removePidFile(found.pidFile));
  }
  const inLab = place === undefined ? {} : roleEnvironment(place.here.lab, place.role);
  const confDir = found === undefined ? asked : found.env?.['HADOOP_CONF_DIR'];
  await runRole(kind, args, { ...others, ...(confDir === undefined ? {} : { confDir }), env: { ...env, ...inLab } });
  return new Promise<number>(() => {});
}
