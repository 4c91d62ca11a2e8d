/**
 * The catalogue of runbooks. Advice that changes a cluster's state cites one of them and prints no command of its own.
 * The procedures are in lab/runbooks, where each is also the drill that executes it.
 */

/** What each runbook achieves, as it continues "To ...". */
export const RUNBOOK_GOALS = {
  'replace-journal-disk': "rebuild one JournalNode's lost or damaged directory from another JournalNode",
  'move-journalnode': 'move a JournalNode to another host',
  'free-journal-disks': 'recover from full JournalNode disks',
  'repair-corrupt-segment': 'replace a corrupt edit log segment with a valid copy',
  'repair-edits-gap': 'get a standby past a gap in the edits while another NameNode is active',
  'rebuild-standby': "rebuild a standby's name directory from the active NameNode (-bootstrapStandby)",
  'restore-formatted-namenode': "restore a formatted NameNode's name directory from the other one (-bootstrapStandby)",
  'restore-formatted-journal': 'restore formatted JournalNodes from the NameNode that was active',
  'resume-checkpoints': 'save a checkpoint and make the standby take them again',
  'unblock-fencing': 'complete a failover that is blocked because fencing cannot succeed',
  'change-rpc-address': "change the NameNodes' RPC addresses, or add a service RPC port",
  'add-namenode': 'add a NameNode to a nameservice',
  'rolling-restart': 'restart the JournalNodes, NameNodes and ZKFCs one at a time',
  'reset-election': 'recreate the election znode (zkfc -formatZK)',
  'enable-automatic-failover': 'enable automatic failover',
  'leave-safe-mode': 'take a NameNode out of manual or low-space safe mode',
  'hand-over': 'hand the active role to the standby before maintenance',
  'resync-zookeeper': "rebuild one ZooKeeper server's data from the ensemble",
  'rolling-upgrade': 'upgrade HDFS to another release, one daemon at a time',
  'roll-back-upgrade': 'return to the old release, and to the data from before a rolling upgrade',
} as const;

export type RunbookId = keyof typeof RUNBOOK_GOALS;

/** A sentence for a remedy. `condition` restricts it, as in "If another NameNode is active". */
export function citeRunbook(id: RunbookId, condition?: string): string {
  const command = `\`halab runbook ${id}\``;
  return condition === undefined
    ? `To ${RUNBOOK_GOALS[id]}, follow ${command}.`
    : `${condition}, follow ${command} to ${RUNBOOK_GOALS[id]}.`;
}

/** How to choose a runbook after an accidental format. A JournalNode's VERSION file has no blockpoolID. */
export const FORMATTED_SIDE_ADVICE: readonly string[] = [
  'The old namespace is the one whose blockpoolID names a pool that holds blocks on the DataNodes. ' +
    'The clusterID can survive a format.',
  citeRunbook('restore-formatted-namenode', "If the JournalNodes have that pool's namespaceID"),
  citeRunbook('restore-formatted-journal', 'If the JournalNodes have another namespaceID'),
];
