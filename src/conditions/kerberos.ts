/** Conditions of a Kerberized cluster's KDC, keytabs and security settings. */
import type { ConditionTable } from './condition.js';

const CURRENT_KEY = "the current key to the daemon's keytab. It needs no restart.";

export const KERBEROS = {
  'kerberos': {
    name: 'Kerberos authentication fails',
    consequence: 'The caller is refused.',
    remedies: [
      'Check the clocks, principals and reverse DNS of the hosts, and whether each keytab has the key version that ' +
        'the KDC uses.',
      `If a keytab is stale, append ${CURRENT_KEY}`,
    ],
    keys: ['dfs.namenode.kerberos.principal', 'dfs.journalnode.kerberos.principal'],
  },
  'kdc-unavailable': {
    name: 'The KDC is unavailable',
    consequence:
      'No daemon can restart, and no client can log in. Only the tickets that were already issued work: a daemon ' +
      'that needs another one can lose its login, and a NameNode can abort while it becomes active.',
    remedies: ['Bring the KDC back before restarting any daemon.'],
    keys: [],
  },
  'stale-keytab': {
    name: 'A keytab lacks the current key',
    consequence: 'The daemon rejects newly issued tickets (GSS initiate failed), and cannot log in after a restart.',
    remedies: [`Append ${CURRENT_KEY}`],
    keys: ['dfs.namenode.keytab.file', 'dfs.journalnode.keytab.file', 'dfs.datanode.keytab.file'],
  },
  'security-refused': {
    name: 'A daemon refuses its security settings',
    consequence: 'A daemon that is started with these settings never serves.',
    remedies: ['Set {key} to the path of the keytab.'],
    keys: ['dfs.namenode.keytab.file', 'dfs.journalnode.keytab.file', 'dfs.datanode.keytab.file'],
    variants: {
      'block-tokens': {
        remedies: ['Set dfs.block.access.token.enable to true.'],
        keys: ['dfs.block.access.token.enable'],
      },
      'datanode': {
        remedies: [
          'Set dfs.data.transfer.protection, and dfs.http.policy to HTTPS_ONLY. Alternatively, use ports below 1024 ' +
            'and start the DataNodes with jsvc.',
        ],
        keys: ['dfs.data.transfer.protection', 'dfs.http.policy'],
      },
      'datanode-data': {
        remedies: ['Set dfs.data.transfer.protection, or use a port below 1024 and start the DataNodes with jsvc.'],
        keys: ['dfs.data.transfer.protection', 'dfs.datanode.address'],
      },
      'datanode-http': {
        remedies: [
          'Set dfs.http.policy to HTTPS_ONLY, with a key store in ssl-server.xml, or use a port below 1024 and start ' +
            'the DataNodes with jsvc.',
        ],
        keys: ['dfs.http.policy', 'dfs.datanode.http.address'],
      },
      'spnego': {
        remedies: ['Set dfs.journalnode.kerberos.internal.spnego.principal, usually to HTTP/_HOST@REALM.'],
        keys: ['dfs.journalnode.kerberos.internal.spnego.principal'],
      },
      'choice': { remedies: ['Write one of {choices}, without white space around it.'], keys: [] },
      'name-rules': {
        remedies: ['Write each rule as DEFAULT or RULE:[n:format](regex)s/from/to/, without commas or comments.'],
        keys: ['hadoop.security.auth_to_local'],
      },
      'zookeeper': { remedies: ['Set {key}={value} in zoo.cfg.'], keys: [] },
      'zookeeper-flag': {
        remedies: ['Set {key}={value} in zoo.cfg, unless the servers are started with -Dzookeeper.{key}.'],
        keys: [],
      },
    },
  },
} as const satisfies ConditionTable;
