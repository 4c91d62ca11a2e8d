/** One event as one line for people: what happened, in the field's words, and how it weighs. */
import { durationText } from './duration.js';
import { isProgressEvent, UNKNOWN, type HealthState, type LabEvent } from './events.js';
import { OUTSIDE_LABELS } from './user-script.js';
import { zxidText } from './zxid.js';

/** `mark`: a step of the protocol that people look for. */
export type Weight = 'plain' | 'dim' | 'good' | 'wait' | 'bad' | 'mark';

export interface Description {
  readonly text: string;
  readonly style: Weight;
}

/** What an event says. One that a newer program wrote shows as its type. */
export function describeEvent(event: LabEvent): Description {
  return described(event) ?? { text: (event as { type: string }).type, style: 'dim' };
}

/** ` at txid 5`, or nothing if the value is unknown. */
const ifKnown = (words: string, value: bigint): string => (value === UNKNOWN ? '' : ` ${words} ${value}`);

const sessionText = (session: bigint): string => (session === UNKNOWN ? '' : ` (session ${zxidText(session)})`);

/** Total over the closed set, so that a new event cannot be forgotten. */
function described(event: LabEvent): Description {
  switch (event.type) {
    case 'RoleStarted':
      return { text: `listening on ${event.address}:${event.port}`, style: 'good' };
    case 'RoleStopped':
      return event.code === 0
        ? { text: 'stopped', style: 'dim' }
        : { text: `exited with code ${event.code}: ${event.reason}`, style: 'bad' };
    case 'FaultsApplied':
      return { text: `applied version ${event.version} of the fault list`, style: 'dim' };
    case 'TimerStarted': {
      const limit = event.timeoutMs === 0 ? 'with no timeout' : `up to ${durationText(event.timeoutMs)}`;
      return { text: `waiting ${limit} for ${awaitedText(event)}`, style: 'dim' };
    }
    case 'TimerEnded':
      return { text: `finished waiting for ${awaitedText(event)}`, style: 'dim' };
    case 'SafeModeEntered':
      return { text: `entered safe mode (${event.reason})`, style: 'wait' };
    case 'StepLogged':
      return { text: event.text, style: 'mark' };
    case 'RoleKilled':
      return { text: `${event.target} killed (${event.cause === 'power' ? 'power loss' : 'SIGKILL'})`, style: 'bad' };
    case 'RolePaused':
      return { text: `${event.target} paused (SIGSTOP)`, style: 'wait' };
    case 'StorageCorrupted':
      return { text: `${event.file} of ${event.target} corrupted`, style: 'bad' };
    case 'OutsideCommand':
      return { text: `${OUTSIDE_LABELS[event.outcome].toLowerCase()}: ${event.command}`, style: 'wait' };
    case 'RoleResumed':
      return { text: `${event.target} resumed (SIGCONT)`, style: 'good' };
    case 'RoleLaunched':
      return { text: `${event.target} launched${event.pid === undefined ? '' : `, pid ${event.pid}`}`, style: 'plain' };
    case 'RoleGone':
      return { text: `${event.target} is down`, style: 'bad' };
    case 'LookingStarted':
      return { text: `LOOKING for a leader in round ${event.round}`, style: 'wait' };
    case 'VoteChanged':
      return {
        text: `voted for server ${event.leader} in round ${event.round} (zxid ${zxidText(event.zxid)})`,
        style: 'dim',
      };
    case 'LeaderElected':
      return {
        text: `elected server ${event.leader} in round ${event.round} (zxid ${zxidText(event.zxid)})`,
        style: 'plain',
      };
    case 'EpochAccepted':
      return { text: `accepted epoch ${event.epoch}`, style: 'dim' };
    case 'LeaderEstablished':
      return { text: `LEADING in epoch ${event.epoch} with servers ${event.supporters.join(', ')}`, style: 'good' };
    case 'LeadershipEnded':
      return { text: `stopped leading: ${event.reason}`, style: 'bad' };
    case 'LearnerSynchronized':
      return {
        text: `synchronized server ${event.learner} to ${zxidText(event.zxid)} with ${event.mode}`,
        style: 'plain',
      };
    case 'FollowingEstablished':
      return { text: `FOLLOWING server ${event.leader}${ifKnown('in epoch', event.epoch)}`, style: 'good' };
    case 'FollowingEnded':
      return { text: `stopped following server ${event.leader}: ${event.reason}`, style: 'wait' };
    case 'EnsembleChanged':
      return { text: `reconfigured; the voters are servers ${event.voters.join(', ')}`, style: 'mark' };
    case 'SessionOpened':
      return {
        text: `opened session ${zxidText(event.session)} for ${event.client}, timeout ${durationText(event.timeoutMs)}`,
        style: 'dim',
      };
    case 'SessionExpired':
      return { text: `session ${zxidText(event.session)} EXPIRED`, style: 'wait' };
    case 'SessionClosed':
      return { text: `session ${zxidText(event.session)} closed`, style: 'dim' };
    case 'EphemeralsDeleted':
      return { text: `deleted the ephemeral znodes of session ${zxidText(event.session)}`, style: 'dim' };
    case 'JournalFormatted':
      return { text: `formatted journal ${event.journal}`, style: 'plain' };
    case 'EpochPromised': {
      const effect = event.previous === 0n ? '' : `; writers of epoch ${event.previous} are now rejected`;
      return { text: `promised epoch ${event.epoch}${effect}`, style: 'mark' };
    }
    case 'WriterRefused':
      return { text: `rejected ${event.call} from epoch ${event.epoch} (promised ${event.promised})`, style: 'bad' };
    case 'SegmentStarted':
      return { text: `started a segment at txid ${event.firstTxid} in epoch ${event.epoch}`, style: 'dim' };
    case 'SegmentFinalized':
      return { text: `finalized segment ${event.firstTxid}-${event.lastTxid}`, style: 'dim' };
    case 'SegmentFetched':
      return { text: `fetched missing segment ${event.firstTxid}-${event.lastTxid} from a peer`, style: 'plain' };
    case 'RecoveryAccepted':
      return {
        text: `accepted recovery of segment ${event.firstTxid}-${event.lastTxid} in epoch ${event.epoch}`,
        style: 'mark',
      };
    case 'HaStateChanged':
      return {
        text: `${event.from} -> ${event.to}${ifKnown('at txid', event.txid)}`,
        style: event.to === 'ACTIVE' ? 'good' : 'wait',
      };
    case 'PromotionStarted':
      return { text: 'began the transition to active', style: 'dim' };
    case 'WriterEpochEstablished':
      return { text: `became the journal's writer in epoch ${event.epoch}`, style: 'mark' };
    case 'RecoveryDecided': {
      const copy = event.copies.find(({ node }) => node === event.chosen);
      return copy === undefined
        ? { text: `found no copy of segment ${event.firstTxid} to recover`, style: 'dim' }
        : { text: `chose segment ${event.firstTxid}-${copy.endTxid} from ${copy.node}`, style: 'dim' };
    }
    case 'SegmentsRecovered':
      return { text: `recovered the journal${ifKnown('up to txid', event.lastTxid)}`, style: 'mark' };
    case 'EditsCaughtUp':
      if (event.edits < 0) return { text: `caught up to txid ${event.txid}`, style: 'plain' };
      return {
        text: `caught up to txid ${event.txid} (${event.edits} ${event.edits === 1 ? 'edit' : 'edits'})`,
        style: 'plain',
      };
    case 'BecameActive':
      return { text: `is ACTIVE${ifKnown('at txid', event.txid)}`, style: 'good' };
    case 'BecameStandby':
      return { text: `is standby${ifKnown('at txid', event.txid)}`, style: 'plain' };
    case 'QuorumLost':
      return { text: `lost the journal quorum: ${event.reason}`, style: 'bad' };
    case 'CheckpointSaved':
      return { text: `saved a checkpoint at txid ${event.txid}`, style: 'dim' };
    case 'CheckpointFailed':
      return { text: `checkpoint failed${ifKnown('at txid', event.txid)}: ${event.reason}`, style: 'bad' };
    case 'ReplyLost':
      return { text: `reply to ${event.operation} ${event.path} lost at txid ${event.txid}`, style: 'bad' };
    case 'DataNodeLost':
      return { text: `marked DataNode ${event.dataNode} as dead`, style: 'bad' };
    case 'SafeModeLeft':
      return { text: 'left safe mode', style: 'good' };
    case 'RegisteredWithNameNode':
      return { text: `registered with ${event.nameNode}`, style: 'plain' };
    case 'ActiveAcknowledged':
      return { text: `acknowledged ${event.nameNode} as active${ifKnown('at txid', event.txid)}`, style: 'mark' };
    case 'HealthChanged':
      return { text: HEALTH[event.to], style: event.to === 'SERVICE_HEALTHY' ? 'good' : 'wait' };
    case 'ElectionJoined':
      return { text: 'joined the election', style: 'plain' };
    case 'ElectionLeft':
      return { text: `left the election: ${event.reason}`, style: 'wait' };
    case 'LockCreated':
      return { text: `acquired the lock${sessionText(event.session)}`, style: 'mark' };
    case 'LockLost':
      return { text: `lost the lock: ${event.reason}`, style: 'wait' };
    case 'ZooKeeperSessionChanged':
      return { text: `ZooKeeper session ${event.to}`, style: event.to === 'connected' ? 'plain' : 'wait' };
    case 'BreadcrumbWritten':
      return { text: `wrote the breadcrumb; it now names ${event.nameNode}`, style: 'mark' };
    case 'BreadcrumbDeleted':
      return { text: `deleted the breadcrumb; ${event.nameNode} needs no fencing`, style: 'mark' };
    case 'FencingStarted':
      return { text: `fencing ${event.target}, which the breadcrumb names`, style: 'wait' };
    case 'FencingAttempted':
      return {
        text: `${methodText(event.method)} on ${event.target} ${event.succeeded ? 'succeeded' : 'failed'}`,
        style: event.succeeded ? 'dim' : 'wait',
      };
    case 'ActiveFenced':
      return { text: `fenced ${event.target} with ${methodText(event.method)}`, style: 'mark' };
    case 'FencingFailed':
      return { text: `FAILED to fence ${event.target}: ${event.reason}`, style: 'bad' };
    case 'ActivationRequested':
      return { text: `asked ${event.target} to become active`, style: 'plain' };
    case 'ActivationFailed':
      return { text: `${event.target} could not become active: ${event.reason}`, style: 'bad' };
    case 'StandbyRequested':
      return { text: `asked ${event.target} to become standby`, style: 'plain' };
  }
}

const HEALTH: Readonly<Record<HealthState, string>> = {
  INITIALIZING: 'health monitor is starting',
  SERVICE_HEALTHY: 'health check passed (SERVICE_HEALTHY)',
  SERVICE_NOT_RESPONDING: 'health check failed (SERVICE_NOT_RESPONDING)',
  SERVICE_UNHEALTHY: 'health check failed (SERVICE_UNHEALTHY)',
  HEALTH_MONITOR_FAILED: 'health monitor failed (HEALTH_MONITOR_FAILED)',
};

/** A fencing method as dfs.ha.fencing.methods spells it. Events and logs name Hadoop's class instead. */
export function methodText(method: string): string {
  return method
    .replace(/^(?:[\w.]+\.)?ShellCommandFencer/, 'shell')
    .replace(/^(?:[\w.]+\.)?PowerShellFencer/, 'powershell')
    .replace(/^(?:[\w.]+\.)?SshFenceByTcpPort(\(null\))?/, 'sshfence');
}

type Awaited = Pick<
  Extract<LabEvent, { type: 'TimerStarted' }>,
  'timer' | 'target' | 'method' | 'call' | 'attempt' | 'attempts'
>;

/** What a timer waits for, as a phrase that can follow "waiting for". */
export function awaitedText(wait: Awaited): string {
  const attempt = wait.attempt === undefined ? '' : ` (attempt ${wait.attempt} of ${wait.attempts})`;
  return `${subjectText(wait)}${attempt}`;
}

function subjectText(wait: Awaited): string {
  switch (wait.timer) {
    case 'health-check':
      return `${wait.target} to answer a health check`;
    case 'thread-dump':
      return `a thread dump of ${wait.target}`;
    case 'graceful-fence':
      return `${wait.target} to become standby`;
    case 'fence-method':
      return `${wait.method === undefined ? 'a method' : methodText(wait.method)} to fence ${wait.target}`;
    case 'activation':
      return `${wait.target} to become active`;
    case 'rejoin-election':
      return 'its turn to rejoin the election';
    case 'leader-contact':
      return `its leader, server ${wait.target}`;
    case 'safe-mode':
      return 'the safe mode extension to end';
    case 'journal-quorum':
      return `a JournalNode quorum${wait.call === undefined ? '' : ` (${wait.call})`}`;
  }
}

/**
 * Events that tell the story; the rest is detail, shown on demand (BecameActive says again what HaStateChanged says).
 */
const DETAIL = new Set<LabEvent['type']>([
  'FaultsApplied',
  'SessionOpened',
  'SessionClosed',
  'SegmentStarted',
  'SegmentFinalized',
  'EpochAccepted',
  'RoleStarted',
  'RegisteredWithNameNode',
  'CheckpointSaved',
  'BecameActive',
  'BecameStandby',
]);

export function isDetail(event: LabEvent): boolean {
  if (event.type === 'SafeModeEntered' || event.type === 'StepLogged') return false;
  return DETAIL.has(event.type) || isProgressEvent(event);
}
