/** The first NameNode is the first of dfs.ha.namenodes, however the hosts are named or listed. */
import { serves } from '../../base/cluster-map.js';
import type { HadoopCluster } from '../../config/hadoop/cluster.js';
import { nameNodesOfPlan, type Placement, type Plan } from './plan.js';

/** An existing lab keeps its order, because its fixed ports and its observers follow from it. */
export function withNameNodeOrder<T extends Placement>(draft: T, { nameservices }: HadoopCluster, before?: Plan): T {
  const byHost = nameNodesOfPlan(draft);
  const ids = byHost.map(({ id }) => id);
  if (before !== undefined) {
    const kept = before.nameNodeOrder;
    return kept === undefined ? draft : { ...draft, nameNodeOrder: [...new Set([...kept, ...ids])] };
  }
  // The NameNodes of a nameservice exchange places only with each other.
  const nameNodeOrder = [...ids];
  for (const { id, nameNodes } of nameservices) {
    const own = byHost.filter((role) => serves(role, id));
    const configured = nameNodes.flatMap((node) => own.filter(({ nameNodeId }) => nameNodeId === node.nameNodeId));
    for (const [index, role] of own.entries()) nameNodeOrder[byHost.indexOf(role)] = (configured[index] ?? role).id;
  }
  return nameNodeOrder.join() === ids.join() ? draft : { ...draft, nameNodeOrder };
}
