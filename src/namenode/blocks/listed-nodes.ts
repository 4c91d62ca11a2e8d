/**
 * The DataNodes that reports tell of: of those that came, whom dfs.hosts still lets in, so that one that was taken out
 * of service and out of the lists is forgotten; and among the dead whom it names and who never came. Mirrors
 * DatanodeManager.getDatanodeListForReport.
 */
import type { BlockManager } from './block-manager.js';
import { AdminState, DataNode } from './data-node.js';
import { DEFAULT_RACK } from './racks.js';

/** Where a DataNode listens unless somebody says otherwise; the list may name its port for data. */
const PORTS = { xferPort: 9866, infoPort: 9864, infoSecurePort: 0, ipcPort: 9867 };

export function listedNodes({ nodes, administration: { lists } }: BlockManager): readonly DataNode[] {
  const absent = lists.absent(nodes.all()).map(({ host, port }) => {
    const id = { ...PORTS, xferPort: port || PORTS.xferPort, ipAddr: host, hostName: host, datanodeUuid: '' };
    const node = new DataNode(id, DEFAULT_RACK, '', { ms: 0, wallMs: 0 });
    node.alive = false;
    if (lists.wantedOf(node).state === AdminState.DECOMMISSIONED) node.admin = AdminState.DECOMMISSIONED;
    return node;
  });
  return [...[...nodes.all()].filter((node) => lists.isIncluded(node)), ...absent];
}
