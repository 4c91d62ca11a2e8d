/** Messages of normal operation. A live lab turns them into events. `explain` skips them: logs are full of them. */
import type { Wordings } from './pattern.js';

export const ROUTINE_MESSAGES = {
  'rpc-listening': { text: ['IPC Server listener on {count}: starting'] },

  // The KDC of a lab
  'kdc-starting': { text: ['Starting the KDC of'] },
  'kdc-listening': { text: ['The KDC listens on'] },

  // ZooKeeper servers
  'zk-starting': { text: ['Reading configuration from:'] },
  'zk-listening': { text: ['binding to port'] },
  'zk-exited': { text: ['Exiting JVM with code {status}'] },
  'zk-vote': {
    text: [
      'Notification: my state:LOOKING; n.sid:{sid}, n.state:{word}, n.leader:{leader}, n.round:0x{round}, ' +
        'n.peerEpoch:0x{hex}, n.zxid:0x{zxid}',
      // ZooKeeper 3.5
      '{leader} (n.leader), 0x{zxid} (n.zxid), 0x{round} (n.round), {word} (n.state), {sid} (n.sid), ' +
        '0x{hex} (n.peerEPoch), LOOKING (my state)',
    ],
  },
  'zk-leading': { text: ['Have quorum of supporters, sids: {sids}; starting up {_}zxid: 0x{zxid}'] },
  'zk-leading-ended': { text: ['Shutdown called. For the reason {argument}', 'shutdown Leader! reason: {argument}'] },
  'zk-leader-connected': { text: ['Successfully connected to leader, using address: {peer}'] },
  'zk-synchronizing': {
    text: [
      'Getting a diff from the leader 0x{zxid}',
      'Getting a snapshot from leader 0x{zxid}',
      'Truncating log to get in sync with the leader 0x{zxid}',
    ],
  },
  'zk-following': { text: ['Learner received UPTODATE message'] },
  'zk-following-ended': { text: ['Disconnected from leader (with address', 'Exception: shutdown Follower'] },

  // JournalNodes
  'journal-opened': { text: ['Initializing journal in directory'] },
  'journal-formatted': { text: ['Formatting journal id : {nameservice} with {_};nsid={count}'] },
  'segment-renamed': { text: ['/{nameservice}/current/edits_{txid}-{lastTxid}'], nested: true },
  'recovery-accepted': {
    text: ['Accepted recovery for segment {txid}:'],
    details: ['endTxId: {lastTxid}', 'acceptedInEpoch: {epoch}', 'journal id: {nameservice}'],
  },
  'journal-call-failed': {
    text: ['QJournalProtocol.{word} from'],
    details: ["IPC's epoch {count} is less than the last promised epoch {epoch}", 'journal id: {nameservice}'],
  },

  // NameNodes
  'recovery-chosen': {
    text: ['Using longest log:', 'Using already-accepted recovery for segment'],
    details: ['endTxId: {lastTxid}'],
  },
  'checkpoint-triggered': { text: ['Triggering checkpoint because', 'Triggering a rollback fsimage'] },
  'image-saving': { text: ['Saving image file'], details: ['fsimage.ckpt_{txid}'] },
  'image-saved': { text: ['fsimage.ckpt_{txid} of size {count} bytes saved', 'Downloaded file fsimage.ckpt_{txid}'] },
  'checkpoint-failed': { text: ['Exception in doCheckpoint'] },
  'data-node-lost': { text: ['BLOCK* removeDeadDatanode: lost heartbeat from {peer}'] },

  // ZKFCs
  'breadcrumb-deleting': { text: ['Deleting bread-crumb of active node'] },
  'breadcrumb-kept': { text: ['Unable to delete our own bread-crumb'] },
  'monitor-failed': { text: ['Entering state HEALTH_MONITOR_FAILED'] },

  // DataNodes
  'registered': { text: ['service to {target} successfully registered with NN'] },
  'active-claimed': { text: ['trying to claim ACTIVE state with txid={txid}'] },
  'active-acknowledged': {
    text: ['Acknowledging ACTIVE Namenode {_}service to {target}', 'service to {target} taking over ACTIVE state'],
  },
} as const satisfies Record<string, Wordings>;
