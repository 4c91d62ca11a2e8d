/** The settings that a ZKFC reports when it starts. */
import { orElse } from '../base/or-else.js';
import type { FenceOutline, RunningConfig } from '../base/running-config.js';
import { modelCommand } from '../base/trivial-command.js';
import { parseConnectString } from '../zookeeper/client/connect-string.js';
import type { ZkfcConfig } from './config.js';
import { parseFencingMethods, parseSshArgument, shellCommandsOf, type FencingMethod } from './fencing/methods.js';

/** The quorum must already have been validated. */
export function runningConfigOf({
  local,
  others,
  quorum,
  sessionTimeoutMs,
  health,
  threadDump,
}: ZkfcConfig): RunningConfig {
  // A ZKFC fences only the other NameNodes. Methods that differ between them are not modelled.
  const [methods = '', ...different] = new Set(others.map(({ fencingMethods = '' }) => fencingMethods));
  return {
    zkfc: {
      fencing: different.length === 0 ? outlinesOf(methods) : [{ type: 'script' }],
      nameNodes: Object.fromEntries([local, ...others].map(({ nameNodeId, address }) => [nameNodeId, address])),
      servers: parseConnectString(quorum ?? '').servers,
      sessionTimeoutMs,
      healthTimeoutMs: health.rpcTimeoutMs,
      threadDumpTimeoutMs: threadDump.timeoutMs,
    },
  };
}

/** A ZKFC validates only its own NameNode's methods at its start. With another's invalid methods, each fence fails. */
function outlinesOf(methods: string): readonly FenceOutline[] {
  const failing: FenceOutline = { type: 'constant', succeeds: false, takesMs: 0 };
  return orElse(() => parseFencingMethods(methods).map(outlineOf), [failing]);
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
