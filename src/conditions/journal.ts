/** Conditions of the JournalNodes, and of a NameNode's way to them and to the edits that they store. */
import { citeRunbook, FORMATTED_SIDE_ADVICE } from '../base/runbooks.js';
import { JOURNAL_TIMEOUT } from '../base/timer-keys.js';
import type { ConditionTable } from './condition.js';
import { JOURNAL_DIR, NAME_DIR, PROXY_PROVIDER, SHARED_EDITS } from './keys.js';

const TIMEOUTS = [JOURNAL_TIMEOUT, 'dfs.qjournal.start-segment.timeout.ms'];
const FIND_SLOW = 'Check the disks, pauses and network of the JournalNodes that do not answer in time.';
const CHECK_NAME = 'Check the name with `getent hosts` on the host that cannot resolve it.';
const FIND_FORMATTED = [
  'Compare current/VERSION in all name directories and journal directories before you change any.',
  ...FORMATTED_SIDE_ADVICE,
];

export const JOURNAL = {
  'journal-quorum-lost': {
    name: 'No JournalNode quorum',
    consequence: 'Without a majority no edit can be committed, and {namenode} aborts if it tries or is promoted.',
    remedies: [
      'Check that the JournalNodes are running, and that their RPC port is reachable from the NameNodes. A NameNode ' +
        'needs a majority, and formatting needs all.',
      'Start the JournalNodes before the NameNodes, and restart only one between two edit log rolls.',
    ],
    keys: [SHARED_EDITS, 'dfs.journalnode.rpc-address', 'ipc.client.connect.max.retries'],
    variants: {
      'timeout': { remedies: [FIND_SLOW], keys: TIMEOUTS },
      'slow-disk': {
        remedies: ['Give each JournalNode a dedicated disk before raising the timeouts.', FIND_SLOW],
        keys: TIMEOUTS,
      },
      'port': {
        remedies: [
          `In ${SHARED_EDITS}, use the port of dfs.journalnode.rpc-address (often 8485), not the HTTP port (8480).`,
        ],
      },
      // A roll would itself make the active abort.
      'out-of-sync': { remedies: ['Expect a failover, and start the old active after it.'] },
      'erased-edits': { remedies: ['Back up all name and journal directories before you restart a NameNode.'] },
    },
  },
  'journal-stalled': {
    name: 'JournalNode majority not responding',
    consequence: 'No write is acknowledged meanwhile, and {namenode} aborts if the wait reaches its timeout.',
    remedies: [FIND_SLOW],
    keys: TIMEOUTS,
  },
  'journal-degraded': {
    name: 'Impaired JournalNode',
    consequence: 'A failover is slower or has less redundancy.',
    remedies: ['Repair the JournalNode, and wait for an edit log roll before you stop another.'],
    keys: [],
  },
  'journal-out-of-sync': {
    name: 'JournalNode out of sync',
    consequence: 'It takes no edits until the next roll.',
    remedies: ['Roll the edit log, or wait for the next roll.'],
    keys: ['dfs.ha.log-roll.period'],
  },
  'journal-storage': {
    name: 'Unusable JournalNode storage',
    consequence: 'That JournalNode does not count towards the quorum, and a NameNode aborts without a majority.',
    remedies: [
      'Check the free space, mount and permissions of each JournalNode directory. Do not delete edit log files.',
    ],
    keys: [JOURNAL_DIR],
    variants: {
      'not-formatted': {
        remedies: [
          'Check that the directory is persistent and mounted.',
          citeRunbook('replace-journal-disk', 'If a majority of the JournalNodes still has the journal'),
          'Otherwise back up all journal and name directories, and format none: each may have the only copy of ' +
            'an edit.',
          'With dfs.journalnode.enable.sync.format, a JournalNode of Hadoop 3.5 formats itself from its peers.',
        ],
      },
      'no-space': { remedies: ['Do not delete edit log files.', citeRunbook('free-journal-disks')] },
    },
  },
  'namespace-mismatch': {
    name: 'Storage of different namespaces',
    consequence:
      "The daemons refuse each other's edits and images. One side was formatted, and only the other has the data.",
    remedies: [...FIND_FORMATTED, citeRunbook('replace-journal-disk', 'If only one JournalNode differs')],
    keys: [NAME_DIR, JOURNAL_DIR, 'dfs.namenode.support.allow.format'],
    // A format normally erases the JournalNodes too, so the NameNode that differs from them may have the data.
    variants: { namenode: { remedies: FIND_FORMATTED } },
  },
  'edits-gap': {
    name: 'Gap in the edit log',
    consequence: '{namenode} aborts at the gap if it is promoted or started.',
    remedies: [
      citeRunbook('repair-edits-gap'),
      'If no NameNode is active, back up all name and journal directories and search them for the missing segment. ' +
        'Recovery mode loses edits.',
    ],
    keys: ['dfs.namenode.num.extra.edits.retained'],
  },
  'name-resolution': {
    name: 'Unresolvable host name',
    consequence: 'No connection to that host opens. If it is a JournalNode, {standby} aborts when it is promoted.',
    remedies: [CHECK_NAME, 'Give the hosts stable names and addresses that resolve even while a daemon is down.'],
    keys: [SHARED_EDITS, 'hadoop.security.dns.log-slow-lookups.enabled'],
    variants: {
      'maybe-nameservice': {
        remedies: [
          CHECK_NAME,
          'If it is a nameservice, the program lacks its hdfs-site.xml: it needs dfs.nameservices, the addresses and ' +
            `${PROXY_PROVIDER}.`,
        ],
        keys: [PROXY_PROVIDER],
      },
      'kubernetes': {
        remedies: [
          'Give each JournalNode its own ClusterIP Service and use those names. publishNotReadyAddresses helps only ' +
            'while the pod exists.',
          'Rehearse it with `halab drill run journalnode-name-vanishes`.',
        ],
      },
    },
  },
} as const satisfies ConditionTable;
