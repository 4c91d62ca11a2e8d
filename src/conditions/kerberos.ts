/** Conditions of a Kerberized cluster's KDC and keytabs. */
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
} as const satisfies ConditionTable;
