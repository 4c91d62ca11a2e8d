/** Conditions that an HDFS client meets. */
import { citeRunbook } from '../base/runbooks.js';
import type { ConditionTable } from './condition.js';
import { NAMENODE_IDS, PROXY_PROVIDER, RPC_ADDRESS } from './keys.js';

const REPLACE = 'dfs.client.block.write.replace-datanode-on-failure';
const USE_NAMESERVICE = 'In fs.defaultFS and in paths, write hdfs://{nameservice}, without a host or port.';

export const CLIENTS = {
  'client-misconfigured': {
    name: 'Client that cannot find the nameservice',
    consequence: 'Its requests fail or go to another file system.',
    remedies: [USE_NAMESERVICE],
    keys: ['fs.defaultFS'],
    variants: {
      'proxy-provider': {
        remedies: [
          'Set dfs.client.failover.proxy.provider.{nameservice} to a class such as ' +
            'org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider, and give the client the ids ' +
            'and RPC addresses of all NameNodes.',
        ],
        keys: [PROXY_PROVIDER, NAMENODE_IDS, RPC_ADDRESS],
      },
      'file-system': {
        remedies: [
          "Put the cluster's core-site.xml and hdfs-site.xml, and hadoop-hdfs-client, on the client's class path.",
        ],
      },
      'port': {
        remedies: ['Check that the address has the RPC port (often 8020 or 9000), not the HTTP port (9870 or 50070).'],
        keys: ['fs.defaultFS', 'ipc.maximum.response.length'],
      },
    },
  },
  'client-without-failover': {
    name: 'Client that does not fail over',
    consequence: 'Its requests fail whenever the NameNode that it uses is not active.',
    remedies: [USE_NAMESERVICE],
    keys: ['fs.defaultFS', PROXY_PROVIDER],
    variants: {
      'or-no-active': {
        remedies: [
          'Run `hdfs haadmin -getAllServiceState` with the same configuration.',
          USE_NAMESERVICE,
          citeRunbook('enable-automatic-failover', 'If no NameNode is active and the cluster has no ZKFCs'),
        ],
      },
    },
  },
  'observer-blocks-reads': {
    name: 'Observer that cannot catch up',
    consequence: 'A read that is sent to {namenode} waits for edits that it cannot get, or returns stale data.',
    remedies: ["Restore the observer's connections to the JournalNodes. Until then, clients can read from the active."],
    keys: ['dfs.ha.tail-edits.in-progress', PROXY_PROVIDER],
  },
  'observer-reads-unprepared': {
    name: 'Observer reads without their settings',
    consequence: 'Reads from an observer are stale or slow.',
    remedies: ['Set {key} to true on all NameNodes and JournalNodes.'],
    keys: ['dfs.namenode.state.context.enabled', 'dfs.ha.tail-edits.in-progress'],
  },
  'no-spare-datanode': {
    name: 'No DataNode to replace a failed one',
    consequence:
      'Writing a file that was flushed or appended to, such as an HBase WAL, fails with "Failed to replace a bad ' +
      'datanode on the existing pipeline".',
    remedies: [
      'Run `hdfs dfsadmin -report`, and read the logs of the DataNodes that failed.',
      `If the cluster has no spare, add a DataNode, or set ${REPLACE}.best-effort to true for clients.`,
    ],
    keys: [`${REPLACE}.policy`, `${REPLACE}.best-effort`],
  },
  'missing-blocks': {
    name: 'Unreadable block',
    consequence: 'The file cannot be read.',
    remedies: ['Run `hdfs fsck PATH -files -blocks -locations`. If it lists replicas, the client cannot reach them.'],
    keys: ['dfs.client.use.datanode.hostname'],
  },
  'access-denied': {
    name: 'Access denied by HDFS',
    consequence: "That user's request fails.",
    remedies: ['Check the groups with `hdfs groups USER` and the path with `hdfs dfs -getfacl PATH`.'],
    keys: ['dfs.permissions.superusergroup'],
    variants: {
      'proxy-user': {
        remedies: ["Check the hosts, groups and users that the NameNodes' core-site.xml allows this proxy user."],
        keys: ['hadoop.proxyuser.USER.hosts', 'hadoop.proxyuser.USER.groups'],
      },
      'service-acl': {
        remedies: [
          "Check the ACL of the named protocol in the server's hadoop-policy.xml, and the client's principal.",
        ],
        keys: ['hadoop.security.authorization'],
      },
    },
  },
  'lease-conflict': {
    name: 'Lease conflict',
    consequence: 'The request for that file fails.',
    remedies: ['List the writers with `hdfs dfsadmin -listOpenFiles`, and check for jobs that write the same path.'],
    keys: [],
  },
} as const satisfies ConditionTable;
