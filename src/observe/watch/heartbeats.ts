/**
 * Counts the DataNodes whose heartbeats a NameNode misses. Its own counts are too late for that: a silent DataNode
 * stays live for 10.5 minutes, and NumStaleDataNodes is updated every 5.
 */
import type { RoleState } from '../cluster-state.js';
import { jsonAttribute } from '../data-nodes.js';
import type { Settings } from './settings.js';
import type { Bean, WebClient } from './web-client.js';

/** LiveNodes has about 600 bytes for each DataNode. */
const MAX_DATA_NODES = 5000;
/** The pause between two requests for each DataNode that they list, which bounds the load on a large cluster. */
const PAUSE_MS = 5;

export class Heartbeats {
  #missed: RoleState['missedHeartbeats'];
  #nextMs = -Infinity;

  async read(
    web: WebClient,
    live: number,
    { heartbeatMs, staleMs }: Settings['timers'],
    nowMs: number,
  ): Promise<RoleState['missedHeartbeats']> {
    if (live > MAX_DATA_NODES) return undefined;
    if (nowMs < this.#nextMs) return this.#missed;
    this.#nextMs = nowMs + live * PAUSE_MS;
    const { LiveNodes } = await web.attributes(['get=Hadoop:service=NameNode,name=NameNodeInfo::LiveNodes']);
    const nodes = jsonAttribute(LiveNodes) ?? undefined;
    const olderThan = (ms: number): number =>
      Object.values(nodes ?? {}).filter((node) => Number((node as Bean | null)?.lastContact) * 1000 > ms).length;
    // lastContact is in whole seconds.
    const lateMs = 2 * heartbeatMs + 1000;
    this.#missed = nodes && { late: olderThan(lateMs), silent: olderThan(Math.max(lateMs, staleMs)) };
    return this.#missed;
  }
}
