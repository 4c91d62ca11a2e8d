/** `hdfs zkfc -formatZK` by Apache's own tool. */
import { join } from 'node:path';
import { LabError } from '../../../base/errors.js';
import type { Lab, PlannedRole } from '../../plan/plan.js';
import { jvmEnvironment, START_SCRIPT } from './jvm-process.js';
import { lastError } from '../../process/ready.js';
import { jvmDir, setupLogFile } from '../../state/state-dir.js';

/** The exit code if the election's node exists, and so stays. */
const FORMAT_DENIED = 2;

/** `zkfc` has been prepared. Rejects LabError `FORMAT_FAILED`. */
export async function formatZkWithApache(lab: Lab, zkfc: PlannedRole, signal: AbortSignal): Promise<void> {
  const { execa } = await import('execa');
  const log = setupLogFile(lab.dir, zkfc.id);
  const script = join(jvmDir(lab.dir, zkfc.host, zkfc.id), START_SCRIPT);
  // The tool gives up if it has no session within the session timeout, which may be too short for a starting JVM.
  const words = ['-Dha.zookeeper.session-timeout.ms=30000', '-formatZK', '-nonInteractive'];
  const { exitCode } = await execa('/bin/sh', ['-c', 'exec /bin/sh "$@" >"$0" 2>&1', log, script, ...words], {
    ...{ env: jvmEnvironment(lab, zkfc), extendEnv: false, stdio: 'ignore', reject: false, cleanup: false },
    ...{ cancelSignal: signal, killSignal: 'SIGKILL' },
  });
  if (exitCode !== 0 && exitCode !== FORMAT_DENIED)
    throw new LabError('FORMAT_FAILED', `hdfs zkfc -formatZK failed: ${lastError(log, 0) ?? `exit code ${exitCode}`}`, {
      remedy: `See its log, ${log}.`,
    });
}
