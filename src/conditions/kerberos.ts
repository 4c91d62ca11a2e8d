/** Conditions of a Kerberized cluster's KDC and keytabs. */
import type { ConditionTable } from './condition.js';

export const KERBEROS = {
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
    remedies: ["Append the current key to the daemon's keytab. It needs no restart."],
    keys: ['dfs.namenode.keytab.file', 'dfs.journalnode.keytab.file', 'dfs.datanode.keytab.file'],
  },
} as const satisfies ConditionTable;
