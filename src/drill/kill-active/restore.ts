/** Returns a cluster to the state in which a round found it. */
import type { Arena } from '../../arena/arena.js';
import { withTimeout } from '../../base/abort.js';
import { connectStringOf, mappedRoles } from '../../base/cluster-map.js';
import { durationText } from '../../base/duration.js';
import { hasCode, LabError, messageOf } from '../../base/errors.js';
import {
  FailoverProxyShell,
  type ClientMethod,
  type ClientRequest,
  type ClientResponse,
} from '../../hdfs-client/failover-proxy-shell.js';
import { rolesOf, type RoleState } from '../../observe/cluster-state.js';
import { nameNodesOf, PATIENT } from '../../workload/writer.js';
import { ZooKeeperClient } from '../../zookeeper/client/client.js';
import type { DrillWorkload } from '../file/drill.js';
import { pause } from '../runner/story.js';
import { isDown } from '../../observe/lab-facts.js';

export const RESTORE_LIMIT_MS = 60_000;
const CALL_LIMIT_MS = 10_000;
const POLL_MS = 150;
/** A fencing method that is still running can kill a NameNode that was just started. */
const MAX_STARTS = 3;

const hasJoined = ({ answers, mode, haState }: RoleState): boolean =>
  answers && mode !== 'looking' && haState !== 'INITIALIZING';

/**
 * Starts those of the roles that are down, and waits until all have joined and `unstableOf` selects none of them.
 * Rejects LabError.
 */
export async function restart(
  arena: Arena,
  ids: readonly string[],
  unstableOf: (roles: readonly RoleState[]) => readonly RoleState[] = () => [],
): Promise<void> {
  let starts = 0;
  await pollRoles(arena, ids, 'the cluster', RESTORE_LIMIT_MS, async (roles) => {
    const down = roles.filter(isDown).map(({ id }) => id);
    if (down.length > 0 && starts++ < MAX_STARTS) await arena.start(await arena.resolve(down));
    const unstable = unstableOf(roles);
    return roles.filter((role) => !hasJoined(role) || unstable.includes(role));
  });
}

/** Rolls the edit log, because a restarted JournalNode takes part again only from the next segment. */
export async function rejoinQuorum(arena: Arena, ids: readonly string[], user: string): Promise<void> {
  const nodes = mappedRoles(arena.map)
    .filter(({ id, kind }) => kind === 'journalnode' && ids.includes(id))
    .map(({ id }) => id);
  if (nodes.length === 0) return;
  const { newSegmentTxId } = await callActive(arena, user, 'rollEdits', {});
  await pollRoles(arena, nodes, 'the quorum', CALL_LIMIT_MS, async (roles) =>
    roles.filter(({ txid }) => txid === undefined || BigInt(txid) < newSegmentTxId),
  );
}

async function pollRoles(
  arena: Arena,
  ids: readonly string[],
  group: string,
  limitMs: number,
  awaitedOf: (roles: readonly RoleState[]) => Promise<readonly RoleState[]>,
): Promise<void> {
  const untilMs = arena.clock.nowMs() + limitMs;
  for (;;) {
    const awaited = await awaitedOf(rolesOf(await arena.observe()).filter(({ id }) => ids.includes(id)));
    if (awaited.length === 0) return;
    const names = awaited.map(({ id }) => id).join(', ');
    if (arena.clock.nowMs() > untilMs)
      throw new LabError('NOT_READY', `${names} did not rejoin ${group} within ${durationText(limitMs)}`);
    await pause(arena, POLL_MS);
  }
}

interface Writes {
  readonly path: string;
  readonly user: string;
  readonly say: (text: string) => void;
}

/** Removes what a drill's writers have stored, and warns of what remains. */
export async function removeWrites(arena: Arena, workload: DrillWorkload, { path, user, say }: Writes): Promise<void> {
  const warn = (what: string) => (error: unknown) =>
    say(`warning: could not remove ${what}: ${messageOf(error).split('\n')[0]}`);
  for (const src of [workload.hdfs && path, workload.files && `${path}-files`])
    if (src !== undefined)
      await callActive(arena, user, 'delete', { src, recursive: true }).catch(warn(`the HDFS directory ${src}`));
  if (workload.ensemble !== undefined) await removeZnode(arena, path).catch(warn(`the znode ${path}`));
}

async function removeZnode(arena: Arena, path: string): Promise<void> {
  const connectString = connectStringOf(arena.map, ({ address }) => address);
  const client = new ZooKeeperClient(arena.client('client-check'), { connectString, sessionTimeoutMs: CALL_LIMIT_MS });
  try {
    await client.connected(CALL_LIMIT_MS);
    await client.delete(path);
  } catch (error) {
    if (!hasCode(error, 'NoNode')) throw error;
  } finally {
    await client.close();
  }
}

async function callActive<M extends ClientMethod>(
  arena: Arena,
  user: string,
  method: M,
  request: ClientRequest<M>,
): Promise<ClientResponse<M>> {
  const client = new FailoverProxyShell(arena.client('client-check'), nameNodesOf(arena.map), { ...PATIENT, user });
  try {
    const answer = await withTimeout(arena.clock, CALL_LIMIT_MS, client.call(method, request));
    if (answer !== undefined) return answer.response;
    throw new LabError('NOT_READY', `no NameNode accepted ${method} within ${durationText(CALL_LIMIT_MS)}`);
  } finally {
    client.close();
  }
}
