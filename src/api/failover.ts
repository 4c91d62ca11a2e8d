/** Graceful failover, by `hdfs haadmin -failover`. */
import type { Arena } from '../arena/arena.js';
import { controllerOf } from '../base/cluster-map.js';
import { assert, LabError } from '../base/errors.js';
import { sleep } from '../host/host.js';
import { rolesOf } from '../observe/cluster-state.js';

interface FailoverOptions {
  readonly to: string | undefined;
  /** Timeout for the target's ZKFC to join the election. */
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
}

const POLL_MS = 100;

/** `arena` is the view of one nameservice. Rejects LabError `FAILOVER_FAILED` with haadmin's message. */
export async function failOver(
  arena: Arena,
  active: string,
  { to = 'standby', timeoutMs, signal }: FailoverOptions,
): Promise<void> {
  const [from] = await arena.resolve([active]);
  const target = (await arena.resolve([to])).find(({ kind }) => kind === 'namenode');
  if (target === undefined)
    throw new LabError('UNKNOWN_TARGET', `${to} is not a NameNode.`, { remedy: 'Name a standby NameNode.' });
  assert(from?.nameNodeId !== undefined && target.nameNodeId !== undefined, 'a NameNode has no id');
  const deadlineMs = arena.clock.nowMs() + timeoutMs;
  while ((await isAboutToJoin(arena, target.id)) && arena.clock.nowMs() < deadlineMs) {
    await sleep(arena.clock, POLL_MS);
    signal.throwIfAborted();
  }
  const argv = ['hdfs', 'haadmin', '-ns', arena.map.nameservice, '-failover', from.nameNodeId, target.nameNodeId];
  const { exitCode, stdout, stderr } = await arena.command(argv);
  if (exitCode !== 0) throw new LabError('FAILOVER_FAILED', `${stdout}\n${stderr}`.trim());
}

/** A ZKFC learns of its NameNode's recovery only at its next health check, and refuses a failover until then. */
async function isAboutToJoin(arena: Arena, nameNode: string): Promise<boolean> {
  const roles = rolesOf(await arena.observe());
  const state = roles.find(({ id }) => id === nameNode);
  const zkfc = roles.find(({ id }) => id === controllerOf(arena.map, nameNode)?.id);
  return state?.haState === 'STANDBY' && state.health === 'healthy' && zkfc?.answers === true && !zkfc.inElection;
}
