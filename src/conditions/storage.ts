/** Conditions of what a running cluster stores: name directories, checkpoints and blocks. */
import { citeRunbook, FORMATTED_SIDE_ADVICE } from '../base/runbooks.js';
import type { ConditionTable } from './condition.js';
import { NAME_DIR } from './keys.js';

const RESUME = citeRunbook('resume-checkpoints');
const RESTORE = 'dfs.namenode.name.dir.restore';
const PERIOD = 'dfs.namenode.checkpoint.period';
const TXNS = 'dfs.namenode.checkpoint.txns';
const TRANSFER = 'dfs.image.transfer.timeout';
const BANDWIDTH = 'dfs.image.transfer.bandwidthPerSec';

export const STORAGE = {
  'disk-full': {
    name: 'Full disk',
    consequence:
      'Writes to the disk fail. A NameNode that is low on space fails its health check and can enter safe mode.',
    remedies: [
      'Free space on the volume without deleting images, edits or transaction logs.',
      citeRunbook('leave-safe-mode', 'If a NameNode then stays in safe mode although every DataNode has reported'),
      citeRunbook('free-journal-disks', "If the disk is a JournalNode's"),
    ],
    keys: ['dfs.namenode.resource.du.reserved'],
  },
  'name-directory-failed': {
    name: 'Failed name directory',
    consequence: '{namenode} saves no edits or checkpoints in that directory.',
    remedies: [
      "Check the volume, and NameDirStatuses in the NameNode's JMX.",
      citeRunbook('resume-checkpoints', 'Once the disk works'),
    ],
    keys: [NAME_DIR, RESTORE],
    variants: {
      'not-restored': {
        remedies: [
          `Set ${RESTORE} to true, and alert on the active's LastCheckpointTime or TransactionsSinceLastCheckpoint.`,
          'Rehearse it with `halab drill run standby-stops-checkpointing`.',
        ],
      },
    },
  },
  'no-checkpoints': {
    name: 'Missing checkpoints',
    consequence: 'Edits accumulate, and a NameNode takes longer to restart.',
    remedies: ['Look for the reason in the log of the standby.', RESUME],
    keys: [PERIOD, TXNS],
    variants: {
      disabled: {
        remedies: ['Remove dfs.ha.standby.checkpoints (default true).'],
        keys: ['dfs.ha.standby.checkpoints'],
      },
      rare: { remedies: [`Set ${PERIOD} to 3600 and ${TXNS} to 1000000 (the defaults).`] },
      transfer: {
        remedies: [`Set ${TRANSFER} to 60000 and ${BANDWIDTH} to 52428800 (the defaults).`],
        keys: [TRANSFER, BANDWIDTH],
      },
      upload: {
        remedies: ["Check that the standby can reach the active's HTTP address, and the active's free space.", RESUME],
        keys: ['dfs.namenode.http-address.NAMESERVICE.ID', TRANSFER],
      },
      save: { remedies: ['Check the free space and permissions of the name directories.', RESUME], keys: [NAME_DIR] },
    },
  },
  'no-datanodes': {
    name: 'Too few usable DataNodes',
    consequence: 'No block can be written through {namenode}.',
    remedies: [
      "Run `hdfs dfsadmin -report`. If too few DataNodes are live, read a DataNode's log, and check that it has the " +
        'address of every NameNode.',
      'If a client excludes live DataNodes, it cannot reach their addresses. Otherwise check their free space.',
    ],
    keys: ['dfs.client.use.datanode.hostname', 'dfs.datanode.du.reserved'],
    variants: {
      'unreported': {
        remedies: ['Check "Last contact" in `hdfs dfsadmin -report`, and that the DataNodes can reach every NameNode.'],
        keys: [],
      },
      'none-live': { remedies: ["No DataNode is registered with this NameNode. Read a DataNode's log."], keys: [] },
      'excluded': {
        remedies: ['The client failed to write to every DataNode. Check that it can reach their addresses.'],
        keys: ['dfs.client.use.datanode.hostname'],
      },
      'out-of-service': {
        remedies: ['Check the file of dfs.hosts.exclude: the DataNodes that it lists get no new blocks.'],
        keys: ['dfs.hosts.exclude'],
      },
    },
  },
  'datanodes-partitioned': {
    name: 'DataNodes cut off from each other',
    consequence: 'A write through DataNodes that cannot reach each other waits for a timeout, and can fail.',
    remedies: ["Check that the DataNodes can reach each other's data transfer port."],
    keys: ['dfs.datanode.address'],
  },
  'datanodes-unregistered': {
    name: 'DataNode not registered',
    consequence: '{namenode} may not know where some replicas are.',
    remedies: ['Check that the DataNodes are running and are configured with the address of every NameNode.'],
    keys: [],
    variants: {
      'cluster-id': {
        remedies: [
          'A NameNode gets a new block pool whenever it is formatted, even if it keeps its clusterID. Compare ' +
            'current/VERSION on the NameNodes and DataNodes. The blocks are useless without the old namespace, so ' +
            'keep them until you know that it is not needed.',
          ...FORMATTED_SIDE_ADVICE,
        ],
        keys: ['dfs.datanode.data.dir'],
      },
      'copied': {
        remedies: [
          'A copied data directory has the datanodeUuid of the original, so a NameNode accepts only one of the two ' +
            'at a time. Keep both until you know which blocks only one of them has.',
        ],
        keys: ['dfs.datanode.data.dir'],
      },
      'reverse-dns': {
        remedies: ["Give the address a name in DNS or the NameNodes' /etc/hosts, or turn the check off."],
        keys: ['dfs.namenode.datanode.registration.ip-hostname-check'],
      },
      'not-included': {
        remedies: [
          'Check the include and exclude files on every NameNode, and how the NameNodes resolve the DataNode.',
        ],
        keys: ['dfs.hosts', 'dfs.hosts.exclude'],
      },
    },
  },
} as const satisfies ConditionTable;
