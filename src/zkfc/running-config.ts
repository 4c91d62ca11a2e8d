/** The settings that a ZKFC reports when it starts. */
import type { FenceOutline, RunningConfig } from '../base/running-config.js';
import { modelCommand } from '../base/trivial-command.js';
import { parseConnectString } from '../zookeeper/client/connect-string.js';
import type { ZkfcConfig } from './config.js';
import { parseFencingMethods, parseSshArgument, shellCommandsOf, type FencingMethod } from './fencing/methods.js';

/** The quorum and the fencing methods must already have been validated. */
export function runningConfigOf({
  local,
  others,
  quorum,
  sessionTimeoutMs,
  health,
  threadDump,
}: ZkfcConfig): RunningConfig {
  // Methods that differ between NameNodes are not modelled.
  const isUniform = others.every(({ fencingMethods }) => fencingMethods === local.fencingMethods);
  return {
    zkfc: {
      fencing: isUniform ? parseFencingMethods(local.fencingMethods ?? '').map(outlineOf) : [{ type: 'script' }],
      nameNodes: Object.fromEntries([local, ...others].map(({ nameNodeId, address }) => [nameNodeId, address])),
      servers: parseConnectString(quorum ?? '').servers,
      sessionTimeoutMs,
      healthTimeoutMs: health.rpcTimeoutMs,
      threadDumpTimeoutMs: threadDump.timeoutMs,
    },
  };
}

function outlineOf({ kind, argument }: FencingMethod): FenceOutline {
  if (kind === 'sshfence') return { type: 'ssh', port: parseSshArgument(argument).port };
  const [command = '', ...others] = shellCommandsOf(argument ?? '');
  if (kind === 'shell' && others.length > 0) return { type: 'split' };
  const { isTrivial, exitCode, sleepMs } = modelCommand(command);
  return kind === 'shell' && isTrivial
    ? { type: 'constant', succeeds: exitCode === 0, takesMs: sleepMs }
    : { type: 'script' };
}
