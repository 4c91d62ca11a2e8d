/** `hdfs zkfc -formatZK` by Apache's own tool. */
import { LabError } from '../../../base/errors.js';
import { LineTail } from '../../../host/live/line-tail.js';
import { electorConfigFrom } from '../../../zkfc/zkfc.js';
import { ZooKeeperClient } from '../../../zookeeper/client/client.js';
import { lastError } from '../../process/ready.js';
import { setupLogFile } from '../../state/state-dir.js';
import type { FormatRequest } from '../runtime.js';
import { jvmEnvironment, startScriptOf } from './jvm-process.js';

/** The exit code if the election's node exists, and so stays. */
const FORMAT_DENIED = 2;

/** The ZKFC has been prepared. Rejects LabError `FORMAT_FAILED`. */
export async function formatZkWithApache(request: FormatRequest): Promise<number> {
  if (await isFormatted(request)) return FORMAT_DENIED;
  const { lab, zkfc, signal } = request;
  const { execa } = await import('execa');
  const log = setupLogFile(lab.dir, zkfc.id);
  // The tool gives up if it has no session within the session timeout, which may be too short for a starting JVM.
  const words = [startScriptOf(lab, zkfc), '-Dha.zookeeper.session-timeout.ms=30000', '-formatZK', '-nonInteractive'];
  const { exitCode } = await execa('/bin/sh', ['-c', 'exec /bin/sh "$@" >"$0" 2>&1', log, ...words], {
    env: jvmEnvironment(lab, zkfc),
    extendEnv: false,
    stdio: 'ignore',
    reject: false,
    cleanup: false,
    cancelSignal: signal,
    killSignal: 'SIGKILL',
  });
  if (exitCode === 0 || exitCode === FORMAT_DENIED) return exitCode;
  const why = lastError(new LineTail(log).peek()) ?? `exit code ${exitCode}`;
  throw new LabError('FORMAT_FAILED', `hdfs zkfc -formatZK failed: ${why}`, {
    remedy: `See its log, ${log}.`,
  });
}

/** Saves the start of a JVM. False if it cannot be determined: the tool then finds out, or reports why it cannot. */
async function isFormatted({ host, config }: FormatRequest): Promise<boolean> {
  const client = new ZooKeeperClient(host, await electorConfigFrom(host, config));
  try {
    await client.connected(config.sessionTimeoutMs);
    return (await client.exists(config.parentZnode)) !== undefined;
  } catch {
    return false;
  } finally {
    await client.close();
  }
}
