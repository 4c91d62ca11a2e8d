/** An event in two or three words, to be written beside its mark; what it says in full is event-text.ts's affair. */
import type { LabEvent } from '../base/events.js';

/** Empty: its mark is enough. */
export function shortWords(event: LabEvent): string {
  switch (event.type) {
    case 'RoleKilled':
      return 'SIGKILL';
    case 'RolePaused':
      return 'SIGSTOP';
    case 'RoleResumed':
      return 'SIGCONT';
    case 'RoleLaunched':
      return 'launched';
    case 'RoleStopped':
      return event.code === 0 ? 'stopped' : `exit ${event.code}`;
    case 'LookingStarted':
      return 'looking';
    case 'LeaderElected':
      return `elects ${event.leader}`;
    case 'LeaderEstablished':
      return `leads epoch ${event.epoch}`;
    case 'LeadershipEnded':
      return 'leadership ended';
    case 'FollowingEstablished':
      return `follows ${event.leader}`;
    case 'FollowingEnded':
      return 'lost its leader';
    case 'EnsembleChanged':
      return `voters ${event.voters.join(' ')}`;
    case 'SessionExpired':
      return 'session expired';
    case 'EpochPromised':
      return `promised ${event.epoch}`;
    case 'WriterRefused':
      return `refused epoch ${event.epoch}`;
    case 'RecoveryAccepted':
      return 'recovery accepted';
    case 'HaStateChanged':
      return event.to.toLowerCase();
    case 'WriterEpochEstablished':
      return `writer epoch ${event.epoch}`;
    case 'SegmentsRecovered':
      return 'edits recovered';
    case 'EditsCaughtUp':
      return 'caught up';
    case 'QuorumLost':
      return 'lost its quorum';
    case 'HealthChanged':
      return event.to.toLowerCase().replace('service_', '').replaceAll('_', ' ');
    case 'ElectionJoined':
      return 'joined';
    case 'ElectionLeft':
      return 'left the election';
    case 'LockCreated':
      return 'took the lock';
    case 'LockLost':
      return 'lost the lock';
    case 'ZooKeeperSessionChanged':
      return event.to;
    case 'BreadcrumbWritten':
      return 'breadcrumb';
    case 'BreadcrumbDeleted':
      return 'breadcrumb deleted';
    case 'FencingStarted':
      return `fences ${event.target}`;
    case 'ActiveFenced':
      return `fenced ${event.target}`;
    case 'FencingFailed':
      return `could not fence ${event.target}`;
    case 'ActivationRequested':
      return `asks ${event.target}`;
    case 'ActivationFailed':
      return `${event.target} failed`;
    case 'StandbyRequested':
      return `asks ${event.target} back`;
    default:
      return '';
  }
}
