/** Conditions of the NameNodes' roles: whether one is active and serves, and whether another can take over. */
import { citeRunbook } from '../base/runbooks.js';
import { HEALTH_TIMEOUT } from '../base/timer-keys.js';
import type { ConditionTable } from './condition.js';
import { AUTOMATIC, FENCING_METHODS, NAMENODE_IDS, RPC_ADDRESS, SHARED_EDITS, ZOOKEEPER_QUORUM } from './keys.js';

const OWN_QUEUE = [
  "On a busy cluster, keep the health checks out of the clients' queue with a lifeline or a service RPC address.",
  citeRunbook('change-rpc-address'),
];
const TAIL = 'dfs.ha.tail-edits.period';

export const NAMENODES = {
  'no-active': {
    name: 'No active NameNode',
    consequence: 'HDFS accepts no writes.',
    remedies: [
      'Check that a ZKFC is running beside each NameNode, and pass their logs to halab explain. Do not force a ' +
        'transition while automatic failover is enabled.',
      citeRunbook('enable-automatic-failover', 'If the cluster has no ZKFCs'),
    ],
    keys: [AUTOMATIC, ZOOKEEPER_QUORUM],
    variants: {
      stopped: { remedies: ['Start the cluster.'] },
      manual: { remedies: ['Check that failover is manual and that no NameNode is active, then promote one.'] },
      observers: {
        remedies: ['Set dfs.namenode.observer.enabled only in the files of the observers. The key takes no suffix.'],
        keys: ['dfs.namenode.observer.enabled'],
      },
    },
  },
  'two-actives': {
    name: 'Several active NameNodes',
    consequence:
      'With JournalNodes, the one with the older epoch serves stale reads, and aborts at its next edit. With a ' +
      'shared directory, both can write and corrupt the edit log.',
    remedies: [
      'Check which one accepts writes before you change either.',
      'Check that they are of one nameservice, that both use the same shared edits and ZooKeeper ensemble, and that ' +
        'fencing works.',
    ],
    keys: [SHARED_EDITS, ZOOKEEPER_QUORUM, FENCING_METHODS],
  },
  'namenode-unreachable': {
    name: 'Unreachable NameNode',
    consequence: 'Clients get no answer from {namenode}.',
    remedies: [
      'Check on its host with `ss -ltn` that the NameNode listens on that port, and not only on a loopback address.',
      "Then check the address in the caller's configuration, /etc/hosts and the firewall.",
    ],
    keys: [RPC_ADDRESS, 'dfs.namenode.rpc-bind-host'],
  },
  'namenode-unresponsive': {
    name: 'Unresponsive NameNode',
    consequence: '{namenode} answers no calls, and is replaced if its health check times out while it is active.',
    remedies: OWN_QUEUE,
    keys: [HEALTH_TIMEOUT, 'dfs.namenode.lifeline.rpc-address', 'dfs.namenode.servicerpc-address'],
    variants: {
      'lock': {
        remedies: [
          'Find the operation in the stack trace of the lock report, and split or reschedule it.',
          ...OWN_QUEUE,
        ],
      },
      'image-transfer': {
        remedies: ['Limit dfs.image.transfer.bandwidthPerSec, and keep images and edits on separate disks.'],
      },
      'group-lookup': {
        remedies: ['Fix the directory service, and enable hadoop.security.groups.cache.background.reload.'],
      },
    },
  },
  'namenode-unhealthy': {
    name: 'Unhealthy NameNode',
    consequence: 'A NameNode that fails its health check is not promoted.',
    remedies: ["Look for the reason in the NameNode's log, and check the free space of its name directories."],
    keys: ['dfs.namenode.resource.du.reserved', 'dfs.ha.nn.not-become-active-in-safemode'],
  },
  'no-standby': {
    name: 'No standby NameNode',
    consequence: 'No NameNode can take over from {active}.',
    remedies: ['Keep a second NameNode running as a standby, and run it under a supervisor.'],
    keys: [NAMENODE_IDS],
    variants: {
      'not-configured': { remedies: ["Configure a second NameNode, as Hadoop's guide to HA describes."] },
      'observer': { remedies: ['Keep one NameNode as a standby.'] },
    },
  },
  'standby-lost': {
    name: 'One standby of several is unavailable',
    consequence: 'A failover has one NameNode fewer to choose from.',
    remedies: ['Bring that NameNode back as a standby.'],
    keys: [NAMENODE_IDS],
  },
  'standby-lag': {
    name: 'Standby far behind the active',
    consequence: 'A takeover by {standby} takes longer, because it must catch up first.',
    remedies: ['Keep the standby tailing edits and checkpointing, and check how fast it can fetch segments.'],
    keys: [TAIL, 'dfs.ha.log-roll.period', 'ha.failover-controller.new-active.rpc-timeout.ms'],
    variants: {
      periods: {
        remedies: [
          `Set ${TAIL} to 60s and dfs.ha.log-roll.period to 120s (the defaults). With JournalNodes, in-progress ` +
            'tailing and a period of 0ms keep the standby closest.',
        ],
      },
    },
  },
  'slow-takeover': {
    name: 'Slow link or disk',
    consequence: 'A takeover by {standby} may take longer.',
    remedies: ['Check the latency and packet loss of the link or disk.'],
    keys: [],
  },
  'safe-mode': {
    name: 'NameNode in safe mode',
    consequence: '{namenode} can accept no writes until it leaves safe mode.',
    remedies: [
      'Check that every DataNode has reported its blocks. The message for manual or low-space safe mode does not ' +
        'show missing reports.',
      citeRunbook('leave-safe-mode', 'Only if they all have, and safe mode was entered for maintenance that is over'),
    ],
    keys: ['dfs.ha.nn.not-become-active-in-safemode'],
    variants: {
      'starting': {
        remedies: ['Wait. Safe mode ends by itself once the edits are read and the extension has passed.'],
      },
      'block-reports': {
        remedies: [
          'Check that the DataNodes are running and can reach the NameNode. Do not leave safe mode before they have ' +
            'reported: their blocks would count as missing.',
        ],
      },
      'missing-blocks': { remedies: ['Find the missing blocks. Every DataNode has reported.'] },
      'future-blocks': {
        remedies: [
          'Check that it has loaded the latest image and edits. Forcing it out of safe mode deletes those blocks.',
        ],
      },
    },
  },
} as const satisfies ConditionTable;
