/**
 * Counts the live DataNodes on which a NameNode would place no block. Its own counts are too late for that: a silent
 * DataNode stays live for 10.5 minutes, and NumStaleDataNodes is updated every 5.
 */
import type { RoleState } from '../cluster-state.js';
import { jsonAttribute } from '../data-nodes.js';
import type { Settings } from './settings.js';
import type { Bean, WebClient } from './web-client.js';

/** LiveNodes has about 600 bytes for each DataNode. */
const MAX_DATA_NODES = 5000;
/** The pause between two requests for each DataNode that they list, which bounds the load on a large cluster. */
const PAUSE_MS = 5;

type Counts = Pick<RoleState, 'missedHeartbeats' | 'unusableDataNodes'>;

export class LiveNodes {
  #counts: Counts = {};
  #nextMs = -Infinity;

  async read(web: WebClient, live: number, limits: Settings['limits'], nowMs: number): Promise<Counts> {
    if (live > MAX_DATA_NODES) return {};
    if (nowMs < this.#nextMs) return this.#counts;
    this.#nextMs = nowMs + live * PAUSE_MS;
    const bean = await web.attributes(['get=Hadoop:service=NameNode,name=NameNodeInfo::LiveNodes']);
    const nodes = jsonAttribute(bean.LiveNodes);
    this.#counts = nodes ? countsOf(Object.values(nodes).map(Object), limits) : {};
    return this.#counts;
  }
}

function countsOf(nodes: readonly Bean[], { heartbeatMs, staleMs, blockSize }: Settings['limits']): Counts {
  const heardWithin = (ms: number): readonly Bean[] => nodes.filter((node) => !(Number(node.lastContact) * 1000 > ms));
  // lastContact is in whole seconds.
  const lateMs = 2 * heartbeatMs + 1000;
  const heard = heardWithin(Math.max(lateMs, staleMs));
  const inService = heard.filter(({ adminState = 'In Service' }) => adminState === 'In Service');
  return {
    missedHeartbeats: { late: nodes.length - heardWithin(lateMs).length, silent: nodes.length - heard.length },
    unusableDataNodes: {
      retired: heard.length - inService.length,
      full: inService.filter(({ remaining }) => Number(remaining) < blockSize).length,
    },
  };
}
