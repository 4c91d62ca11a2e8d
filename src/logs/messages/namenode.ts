/** Messages of the NameNode, including its client of the JournalNodes. */
import type { Pattern } from './pattern.js';

const by = ['namenode'] as const;

export const NAMENODE_MESSAGES = {
  'rpc-up': {
    by,
    text: ['NameNode RPC up at: {self}', 'NameNode service RPC up at: {self}', 'NameNode lifeline RPC up at: {self}'],
  },
  // Before Hadoop 3.4, only this shows the lifeline port. Its host can be a wildcard.
  'lifeline-bound': { by, text: ['Lifeline RPC server is binding to {_}:{port}'] },
  'nameservice': { by, text: ['Determined nameservice ID: {nameservice}'] },
  'ha-setting': { by, text: ['HA Enabled: {word}'] },
  'image-loaded': { by, text: ['Loaded image for txid'], enters: 'starting' },
  'start-failed': {
    by,
    text: ['Failed to start namenode', 'Exception in namenode join', 'Encountered exception loading fsimage'],
    during: 'starting',
    alarm: 'warning',
    meaning: 'The NameNode failed to start.',
  },

  // State transitions
  'transition-forced': {
    by,
    text: ['Allowing manual HA control from'],
    meaning: 'An administrator requested a transition with --forcemanual.',
  },
  'standby-started': {
    by,
    text: ['Starting services required for standby state', 'Starting services required for observer state'],
    enters: 'standby',
    meaning: 'The NameNode became standby.',
  },
  'standby-stopped': {
    by,
    text: ['Stopping services started for standby state'],
    during: 'standby',
    meaning: 'The NameNode left the standby state.',
  },
  'active-stopped': {
    by,
    text: ['Stopping services started for active state'],
    alarm: 'loss',
    meaning: 'The NameNode left the active state.',
  },
  'promotion-started': {
    by,
    text: ['Starting services required for active state'],
    enters: 'promoting',
    alarm: 'takeover',
    meaning: 'The NameNode began its transition to active.',
  },
  'recovery-started': {
    by,
    text: ['Starting recovery process for unclosed journal segments'],
    during: 'promoting',
    alarm: 'takeover',
    meaning: 'Journal recovery began.',
  },
  'epoch-started': {
    by,
    text: ['Successfully started new epoch {epoch}'],
    during: 'promoting',
    meaning: 'The JournalNodes granted a new epoch.',
  },
  'segment-recovering': {
    by,
    text: ['Beginning recovery of unclosed segment'],
    during: 'promoting',
    meaning: 'The last edit log segment is being recovered.',
  },
  'catch-up-started': {
    by,
    text: ['Catching up to latest edits from old active'],
    during: 'promoting',
    alarm: 'takeover',
    meaning: 'Recovery ended and the NameNode began to apply the missing edits.',
  },
  'replaying': {
    by,
    text: ['replaying edit log:', 'edits file(s) (the last named', 'Start loading edits file'],
    meaning: 'The NameNode is replaying edits.',
  },
  'caught-up': {
    by,
    text: ['Marking all datandoes as stale', 'Marking all datanodes as stale'],
    during: 'promoting',
    meaning: 'The NameNode has applied all edits.',
  },
  'writing': {
    by,
    text: ['Will take over writing edit logs at txnid'],
    details: ['txnid {txid}'],
    during: 'promoting',
    enters: 'active',
    alarm: 'takeover',
    meaning: 'The NameNode took over the edit log.',
  },
  'transition-aborted': {
    by,
    text: ['Error encountered requiring NN shutdown'],
    alarm: 'fatal',
    meaning: 'The NameNode aborted during a state transition.',
  },
  'txid-taken': {
    by,
    text: ['Cannot start writing at txid'],
    nested: true,
    during: 'promoting',
    alarm: 'fatal',
    meaning: 'The journal has edits that the NameNode has not applied.',
  },
  'roll-requested': {
    by,
    text: ['Triggering log roll on remote NameNode', 'Triggering log rolling to the remote NameNode'],
    during: 'standby',
  },
  'roll-received': { by, text: ['Roll Edit Log from'], during: 'active' },
  'services-started': {
    by,
    text: ['Starting CacheReplicationMonitor with interval', 'Not starting CacheReplicationMonitor as'],
    meaning: 'The services of the active state are running.',
  },
  // The JournalNodes' caches lack the edits, as after any start. The segments are read instead.
  'cache-missed': { by, text: ['via RPC; falling back to streaming'], exclusive: true },
  'roll-failed': {
    by,
    text: ['Unable to trigger a roll of the active NN', 'Exception from remote name node'],
    during: 'standby',
    alarm: 'warning',
    meaning: 'The standby could not reach an active NameNode.',
  },

  // The journal
  'journal-waiting': {
    by,
    text: ['Waited {ms} ms (timeout={timeout} ms) for a response for {word}'],
    alarm: 'warning',
    meaning: 'The NameNode is waiting for a quorum of JournalNodes.',
  },
  'journal-slow': {
    by,
    text: ['Took {ms}ms to send a batch of'],
    meaning: 'A JournalNode was slow to acknowledge edits.',
  },
  'journal-dropped': { by, text: ['failed to write txns'], meaning: 'The NameNode stopped writing to a JournalNode.' },
  'journal-resumed': { by, text: ['Restarting previously-stopped writes to'] },
  'journal-failed': {
    by,
    text: ['failed for required journal'],
    alarm: 'fatal',
    meaning: 'A required journal operation failed, so the NameNode aborts.',
  },
  'flush-failed': { by, text: ['flush failed for required'], nested: true, during: 'active' },
  'recovery-failed': { by, text: ['recoverUnfinalizedSegments failed for'], nested: true, during: 'promoting' },
  'segment-start-failed': { by, text: ['Error: starting log segment'], nested: true },
  'segment-end-failed': { by, text: ['Error: finalize log segment'], nested: true, during: 'active' },
  'journal-unreadable': {
    by,
    text: ['Unable to determine input streams from'],
    meaning: 'The NameNode could not list the edits on the JournalNodes.',
  },
  'quorum-timeout': {
    by,
    text: ['Timed out waiting {ms}ms for a quorum of nodes'],
    nested: true,
    alarm: 'warning',
    meaning: 'No quorum of JournalNodes answered in time.',
  },
  'quorum-failed': {
    by,
    text: [
      'Got too many exceptions to achieve quorum size',
      'Unable to check if JNs are ready for formatting',
      'Could not format one or more JournalNodes',
    ],
    nested: true,
    alarm: 'warning',
    meaning: 'Too many JournalNodes returned errors.',
  },
  'journal-unresolved': {
    by,
    text: ['Unable to construct journal'],
    nested: true,
    alarm: 'fatal',
    meaning: 'The NameNode could not set up its JournalNode addresses.',
  },
  'edits-gap': {
    by,
    text: ['There appears to be a gap in the edit log', 'Gap in transactions'],
    nested: true,
    alarm: 'fatal',
    meaning: 'Transactions are missing from the edit log.',
  },
  'edits-unreadable': {
    by,
    text: ['Error replaying edit log at offset', 'got premature end-of-file at txid'],
    nested: true,
    alarm: 'warning',
    meaning: 'The NameNode could not read an edit log segment.',
  },
  'edits-corrupt': {
    by,
    text: ['Transaction is corrupt. Calculated checksum', 'checksum of operation {count} does not match'],
    nested: true,
    meaning: 'An edit has a wrong checksum.',
  },
  'tailer-failed': {
    by,
    text: ['Unknown error encountered while tailing edits'],
    during: 'standby',
    alarm: 'fatal',
    meaning: 'The standby aborted while reading edits.',
  },
  'local-edits-failed': {
    by,
    text: ['Could not sync enough journals to persistent storage'],
    during: 'active',
    alarm: 'fatal',
    meaning: 'The NameNode could not persist its edits.',
  },

  // Stalls and resources
  'quorum-pause': {
    by,
    text: ['Pause detected while waiting for QuorumCall response'],
    details: ['pause time of {ms} ms'],
    meaning: 'The NameNode paused while waiting for the JournalNodes.',
  },
  'lock-held': {
    by,
    text: ['lock held for {ms} ms', '-lock held at {_} for {ms}ms'],
    meaning: 'The namesystem lock was held for a long time.',
  },
  'image-transferred': {
    by: ['namenode', 'journalnode'],
    text: ['Transfer took {seconds}s at', 'and fsync to all disks took {seconds}s'],
    meaning: 'An fsimage transfer ended.',
  },
  'slow-groups': {
    by,
    text: ['Potential performance problem: getGroups'],
    details: ['took {ms} milliseconds'],
    generic: true,
    meaning: 'A group lookup was slow.',
  },
  'low-space': {
    by,
    text: ['below the configured reserved amount'],
    alarm: 'warning',
    meaning: 'A NameNode volume is almost full.',
  },
  'no-resources': {
    by: ['namenode', 'zkfc'],
    text: [
      'NameNode low on available disk space',
      'The NameNode has no resources available',
      'Resources are low on NN',
    ],
    nested: true,
    alarm: 'loss',
    meaning: 'The NameNode is out of disk space.',
  },
  'safe-mode-on': {
    by,
    text: ['STATE* Safe mode ON', 'STATE* Safe mode is ON', 'STATE* Safe mode extension entered'],
    meaning: 'The NameNode is in safe mode.',
  },
  'safe-mode-entered': { by, text: ['STATE* Safe mode is ON'], nested: true },
  'safe-mode-off': {
    by,
    text: ['STATE* Safe mode is OFF', 'STATE* Leaving safe mode after'],
    meaning: 'The NameNode left safe mode.',
  },
  'safe-mode-forced': {
    by,
    text: ['Leaving safe mode due to forceExit', 'forceExit used when normal'],
    meaning: 'An administrator forced the NameNode out of safe mode.',
  },
  'safe-mode-refusal': {
    by,
    text: ['Name node is in safe mode'],
    generic: true,
    nested: true,
    meaning: 'The NameNode refused a write in safe mode.',
  },
  'safe-mode-ineligible': {
    by: ['zkfc', 'namenode'],
    text: ['still not leave safemode', 'report UNHEALTHY to ZKFC in Safemode'],
    nested: true,
    alarm: 'warning',
    meaning: 'The NameNode may not be active in safe mode.',
  },
} as const satisfies Record<string, Pattern>;
