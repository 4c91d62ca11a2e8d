/**
 * DataNodes: whose word counts.
 *
 * - `NewestActiveObeyed`: a DataNode goes from one NameNode to another only for a claim that is newer.
 * - `NothingDeletedForOthers`: it deletes for the NameNode alone that it takes for the active one.
 */
import type { Check, Report } from './check.js';

export function dataNodes(report: Report): Check {
  /** By DataNode; one that starts anew knows nothing. */
  const obeyed = new Map<string, { readonly nameNode: string; readonly txid: bigint }>();
  return {
    onEvent(event, nowMs) {
      if (event.type !== 'ActiveAcknowledged') return;
      const { role, nameNode, txid } = event;
      const before = obeyed.get(role);
      if (before !== undefined && before.nameNode !== nameNode && txid <= before.txid)
        report(
          'NewestActiveObeyed',
          nowMs,
          `${role} accepted commands from ${nameNode} (active at txid ${txid}), although ${before.nameNode} became ` +
            `active later, at txid ${before.txid}`,
        );
      obeyed.set(role, { nameNode, txid });
    },
    onTrace(event) {
      if (event.type !== 'ReplicaDeleted') return;
      const { role, nameNode, blockId, nowMs } = event;
      const now = obeyed.get(role)?.nameNode;
      if (now !== nameNode)
        report(
          'NothingDeletedForOthers',
          nowMs,
          `${role} deleted blk_${blockId} for ${nameNode}, although it considers ${now ?? 'no NameNode'} ` + 'active',
        );
    },
    onEnd: (role) => void obeyed.delete(role),
  };
}
