/** Conditions of a ZooKeeper server's settings and data, and of the access to it. */
import { citeRunbook } from '../base/runbooks.js';
import type { ConditionTable } from './condition.js';
import { ZOOKEEPER_QUORUM } from './keys.js';

const RESYNC = citeRunbook('resync-zookeeper', 'If the other servers have a quorum');
const ELECTION_ACCESS = ['ha.zookeeper.auth', 'ha.zookeeper.acl'];

export const ZOOKEEPER_SERVERS = {
  'zookeeper-misconfigured': {
    name: 'Invalid ZooKeeper configuration',
    consequence: 'The server does not join the ensemble.',
    remedies: ['Check the path of zoo.cfg, and its lines with `halab predict` on the configuration directory.'],
    keys: [],
    variants: {
      myid: {
        remedies: [
          'Each server needs a file named myid in its dataDir, with only the N of its own server.N line. No two of ' +
            'these lines may lead to the same address.',
        ],
        keys: ['dataDir', 'server.N'],
      },
      servers: {
        remedies: ['Use the form server.1=host:2888:3888, with distinct ports and no space or comment at its end.'],
        keys: ['server.N'],
      },
      'dynamic-file': {
        remedies: ['Keep the server.N, group and weight lines only in the file that dynamicConfigFile names.'],
        keys: ['dynamicConfigFile', 'server.N'],
      },
    },
  },
  'zookeeper-storage': {
    name: 'Unusable ZooKeeper storage',
    consequence: 'The server does not count towards the quorum.',
    remedies: ['Check the free space, and look for files of length 0 in version-2.', RESYNC],
    keys: ['dataDir', 'dataLogDir'],
    variants: {
      'directory': { remedies: ['Check the mount, owner and mode with `namei -l PATH`.'] },
      'no-autocreate': {
        remedies: [
          'Check the path and its mount first: a server that starts on an empty directory has lost its data. Create ' +
            'the directory only for a new server.',
        ],
        keys: ['dataDir', 'dataLogDir', 'zookeeper.datadir.autocreate'],
      },
      'swapped': { remedies: ['Check whether dataLogDir was added or swapped after the server had written data.'] },
      'no-snapshot': {
        remedies: [
          'Only after an upgrade from ZooKeeper 3.4, set snapshot.trust.empty=true until a snapshot exists. If a ' +
            'snapshot was deleted, the server would then start without its data.',
          RESYNC,
        ],
        keys: ['snapshot.trust.empty', 'dataDir'],
      },
      'corrupt': { remedies: [RESYNC] },
    },
  },
  'zookeeper-unreachable': {
    name: 'Client without a ZooKeeper session',
    consequence: 'The client cannot use ZooKeeper. If it is a ZKFC, its NameNode cannot be elected.',
    remedies: [
      'Ask each server for its mode with `echo srvr | nc HOST 2181`. A majority must be serving.',
      'Check the client port and the firewall from this host.',
    ],
    keys: [ZOOKEEPER_QUORUM],
    variants: {
      'client-ahead': {
        remedies: ["Check whether the ensemble's data was replaced. Such a client must be restarted."],
        keys: ['dataDir'],
      },
    },
  },
  'zookeeper-connection-limit': {
    name: "ZooKeeper's limit on connections per host",
    consequence: 'Further connections from that host are refused, including that of its ZKFC.',
    remedies: [
      'Keep maxClientCnxns at 60 (the default) or more. Before raising it further, find the program that opens the ' +
        'connections with `ss -tnp`.',
    ],
    keys: ['maxClientCnxns'],
  },
  'zookeeper-packet-limit': {
    name: "ZooKeeper's limit on packet size",
    consequence: 'A larger packet is refused. Between servers, that prevents a follower from rejoining.',
    remedies: [
      'Use one jute.maxbuffer on all servers and clients, at least the default of 1048575. An absurd length in a log ' +
        'means another protocol or a damaged file.',
    ],
    keys: ['jute.maxbuffer'],
  },
  'zookeeper-never-purges': {
    name: 'ZooKeeper without autopurge',
    consequence:
      'Snapshots and logs accumulate until the disk is full. A server that cannot write its log fails, and the ' +
      'other disks fill at the same rate. Without a quorum, there is no failover.',
    remedies: ['Add autopurge.purgeInterval=24 and autopurge.snapRetainCount=5.'],
    keys: ['autopurge.purgeInterval', 'autopurge.snapRetainCount'],
  },
  'zookeeper-unsynced': {
    name: 'ZooKeeper without fsync',
    consequence:
      'After a power loss, servers can restart without transactions that a majority had acknowledged. The lock and ' +
      'the breadcrumb may be stale, and two NameNodes may both consider themselves active.',
    remedies: ['Remove forceSync=no.'],
    keys: ['forceSync'],
  },
  'zookeeper-snapshot-interval': {
    name: 'Unusual ZooKeeper snapshot interval',
    consequence: 'ZooKeeper stalls more often, or takes longer to restart.',
    remedies: ['Set snapCount to 100000 (the default).'],
    keys: ['snapCount'],
  },
  'zookeeper-unmonitored': {
    name: 'Disabled four-letter words',
    consequence:
      'Monitoring that uses ruok, stat or mntr is refused, so it reports a healthy ensemble as down or has no ' +
      'metrics during a failover.',
    remedies: [
      "Add 4lw.commands.whitelist=srvr,ruok,mntr,stat,conf. To see the standby's ZKFC in the election, " +
        '`halab check --cluster` needs the AdminServer, or also wchs and wchp.',
    ],
    keys: ['4lw.commands.whitelist'],
  },
  'election-unprotected': {
    name: 'Election without access control',
    consequence:
      'Any ZooKeeper client can read, delete or overwrite the lock and the breadcrumb of the active NameNode.',
    remedies: [
      'Set {key} and ha.zookeeper.auth (digest:user:password, best as @file).',
      'Keep world:anyone:r in the ACL if you use `halab check --cluster`: it sends no credentials, and otherwise ' +
        'cannot verify the breadcrumb.',
      citeRunbook('reset-election', 'Then'),
    ],
    keys: ELECTION_ACCESS,
    variants: { 'skip-acl': { remedies: ['Remove skipACL=yes.'], keys: ['skipACL'] } },
  },
  'election-denied': {
    name: 'Access denied by ZooKeeper',
    consequence: 'A ZKFC that is denied access cannot take part in the election.',
    remedies: ["Use the same credentials and JAAS file on all ZKFCs, and match the election znode's ACL to them."],
    keys: ELECTION_ACCESS,
  },
  'election-not-formatted': {
    name: 'Missing election znode',
    consequence: 'The ZKFC exits, so its NameNode cannot be elected.',
    remedies: ['Check the parent znode setting.', citeRunbook('reset-election', 'If it is correct')],
    keys: ['ha.zookeeper.parent-znode'],
  },
} as const satisfies ConditionTable;
