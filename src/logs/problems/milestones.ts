/** Messages that show what a program was doing, that it gave up, or that it got past a problem. */
import type { Wordings } from '../messages/pattern.js';
import { ROUTINE_MESSAGES } from '../messages/routine.js';

export const MILESTONES = {
  'launched': {
    text: [
      'STARTUP_MSG: Starting {word}',
      'Reading configuration from:',
      'createNameNode [',
      'STARTUP_MSG:   args = [',
    ],
  },
  'start-failed': {
    text: [
      'Failed to start namenode',
      'Encountered exception loading fsimage',
      'FSNamesystem initialization failed',
      'Failed to start journalnode',
      'Failed to start JournalNode',
      'Unable to start failover controller',
    ],
  },
  /** A failed start, unless the program has served. */
  'main-failed': { text: ['Exception in namenode join', 'Exception in secureMain', 'exiting abnormally'] },
  /** A DataNode gives up on one NameNode. */
  'service-ended': { text: ['Ending block pool service for'] },
  'service-failed': { text: ['Initialization failed for Block pool'] },
  'data-node-opened': { text: ['Opened streaming server at'] },
  'gave-up': {
    text: [
      'Exiting with status {status}',
      'Exiting JVM with code {status}',
      'Exception in thread "main"',
      'DFSZKFailOverController exiting due to',
      'The failover controller encounters runtime error',
      'Got a fatal error, exiting now',
      'Unknown error encountered while tailing edits',
      'Encountered exception during format',
      'Could not initialize shared edits dir',
      'Unable to load database on disk',
      'Leaving listener thread for address',
      "As I'm leaving the listener thread",
    ],
  },
  'serving': {
    text: [
      'IPC Server listener on {count}: starting',
      'successfully registered with NN',
      'LEADER ELECTION TOOK',
      'PrepRequestProcessor (sid:0) started',
    ],
  },
  'registered': { text: ['successfully registered with NN', 'Acknowledging ACTIVE Namenode'] },
  'data-node-joined': { text: ['BLOCK* registerDatanode: from'] },
  'data-node-lost': ROUTINE_MESSAGES['data-node-lost'],
  'edits-unopened': { text: ['caught exception initializing'] },
  'checkpointed': {
    text: ['Uploaded image with txid', 'Downloaded file fsimage.ckpt_', 'Checkpoint finished success'],
  },
  'zk-connected': { text: ['Session establishment complete on server'] },
  'zk-elected': { text: ['LEADER ELECTION TOOK'] },
  'zk-synchronized': {
    text: ['Learner received UPTODATE message', 'Have quorum of supporters', 'following - broadcast'],
  },
  'zk-looking': { text: ['New election. My id =', 'Notification time out: {ms}'] },
  'zk-peer-unreachable': { text: ['Cannot open channel to {sid} at election address {peer}'] },
  'zk-ensemble': { text: ['Initiating client connection, connectString={argument}'] },
  'journal-list': { text: ['from QJM to [{argument}', 'mgr=QJM to [{argument}'] },
} as const satisfies Record<string, Wordings>;

export type MilestoneName = keyof typeof MILESTONES;
