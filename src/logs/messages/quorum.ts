/** Messages of JournalNodes and ZooKeeper servers. NameNodes repeat the exceptions of JournalNodes. */
import type { Pattern } from './pattern.js';

const by = ['zookeeper'] as const;

export const QUORUM_MESSAGES = {
  'epoch-promised': {
    by: ['journalnode'],
    text: ['Updating lastPromisedEpoch from {count} to {epoch}'],
    details: ['journal id: {nameservice}'],
    meaning: 'The JournalNode promised a new epoch.',
  },
  'segment-finalized': {
    by: ['namenode', 'journalnode'],
    text: ['Finalizing edits file {_}edits_inprogress_{txid}'],
    generic: true,
  },
  'sync-slow': {
    by: ['journalnode'],
    text: ['Sync of transaction range'],
    details: ['took {ms}ms'],
    meaning: 'The JournalNode was slow to sync its disk.',
  },
  'epoch-refused': {
    by: ['namenode', 'journalnode', 'zkfc'],
    text: ['is less than the last promised epoch'],
    details: ['promised epoch {epoch}'],
    nested: true,
    alarm: 'fatal',
    meaning: 'A JournalNode rejected a superseded writer.',
  },
  'writer-unknown': {
    by: ['namenode', 'journalnode'],
    text: ['is not the current writer epoch {epoch}'],
    nested: true,
    alarm: 'warning',
    meaning: 'The JournalNode does not know this writer.',
  },
  'journal-unformatted': {
    by: ['namenode', 'journalnode'],
    text: ['Journal Storage Directory {_} not formatted', 'JournalNotFormattedException'],
    nested: true,
    alarm: 'warning',
    meaning: 'A JournalNode directory is not formatted.',
  },
  'journal-no-segment': {
    by: ['namenode', 'journalnode'],
    text: ["Can't write, no segment open", 'Journal disabled until next roll', 'JournalOutOfSyncException'],
    nested: true,
    meaning: 'A JournalNode restarted or missed edits, and is out of sync until the next roll.',
  },
  'journal-mismatch': {
    by: ['namenode', 'journalnode'],
    text: ['Incompatible namespaceID for journal', 'Incompatible clusterID for journal'],
    nested: true,
    alarm: 'warning',
    meaning: 'A JournalNode directory belongs to another namespace.',
  },
  'journal-corrupt': {
    by: ['journalnode', 'namenode'],
    text: ['Caught exception after scanning through', "Can't scan a pre-transactional edit log"],
    nested: true,
    alarm: 'warning',
    meaning: 'An edit log segment is corrupt.',
  },
  'servlet-denied': {
    by: ['namenode', 'journalnode'],
    text: ['Only Namenode and another JournalNode may access', 'Received non-NN/JN request for edits'],
    nested: true,
    alarm: 'warning',
    meaning: 'A JournalNode rejected the principal that asked for edits.',
  },

  // ZooKeeper servers
  'session-granted': {
    by,
    text: ['Established session {session} with negotiated timeout {timeout}', 'Committing global session {session}'],
  },
  'session-closing': {
    by,
    text: [
      'Submitting global closeSession request for session {session}',
      'Processed session termination for sessionid: {session}',
    ],
    meaning: 'ZooKeeper ended the session, which releases the lock.',
  },
  'session-dropped': {
    by,
    text: ['Unable to read additional data from client{_}{session}'],
    meaning: 'The connection of the ZKFC closed without ending its session.',
  },
  'session-expiring': {
    by,
    text: ['Expiring session {session}'],
    details: ['timeout of {timeout}ms'],
    meaning: 'ZooKeeper expired the session.',
  },
  'zk-fsync-slow': {
    by,
    text: ['fsync-ing the write ahead log in'],
    details: ['took {ms}ms'],
    meaning: 'ZooKeeper was slow to sync its disk.',
  },
  'zk-standalone': { by, text: ['running in standalone mode'] },
  'zk-looking': { by, text: ['New election. My id ='], meaning: 'The ZooKeeper server began to look for a leader.' },
  'zk-elected': { by, text: ['LEADER ELECTION TOOK'], meaning: 'The ZooKeeper ensemble elected a leader.' },
  'zk-peer-lost': {
    by,
    text: [
      'Exception when following the leader',
      'Closing connection to peer due to transaction timeout',
      'Not sufficient followers synced',
    ],
    meaning: 'ZooKeeper servers lost contact with each other.',
  },
} as const satisfies Record<string, Pattern>;
