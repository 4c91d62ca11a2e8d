/** Which events the logs of Apache's daemons show. What they do not show can be neither confirmed nor ruled out. */
import { DAEMON_NAMES, type MappedRole } from '../../base/cluster-map.js';
import type { LabEvent } from '../../base/events.js';

interface Gap {
  /** The role that reports the event. Absent if all do. */
  readonly of?: MappedRole['kind'];
  /** `never`: no occurrence is reported. `partly`: some are not. Absent if only fields are missing. */
  readonly shown?: 'never' | 'partly';
  /** The fields that can be unknown, or that Apache words differently. */
  readonly fields?: readonly string[];
}

const GAPS: Readonly<Partial<Record<LabEvent['type'], Gap>>> = {
  RoleStopped: { fields: ['errorCode'] },
  LeaderElected: { of: 'zookeeper', shown: 'partly' },
  EpochAccepted: { of: 'zookeeper', shown: 'never' },
  LearnerSynchronized: { of: 'zookeeper', shown: 'never' },
  FollowingEstablished: { of: 'zookeeper', fields: ['epoch'] },
  EnsembleChanged: { of: 'zookeeper', shown: 'never' },
  SessionOpened: { of: 'zookeeper', shown: 'never' },
  SessionClosed: { of: 'zookeeper', shown: 'partly' },
  SegmentStarted: { of: 'journalnode', shown: 'partly' },
  SegmentFinalized: { of: 'journalnode', fields: ['epoch'] },
  SegmentFetched: { of: 'journalnode', shown: 'never' },
  HaStateChanged: { of: 'namenode', fields: ['txid'] },
  SegmentsRecovered: { of: 'namenode', fields: ['lastTxid'] },
  EditsCaughtUp: { of: 'namenode', fields: ['edits'] },
  BecameStandby: { of: 'namenode', fields: ['txid'] },
  CheckpointFailed: { of: 'namenode', fields: ['txid'] },
  ReplyLost: { of: 'namenode', shown: 'never' },
  ActiveAcknowledged: { of: 'datanode', fields: ['txid'] },
  ElectionJoined: { of: 'zkfc', shown: 'partly' },
  ElectionLeft: { of: 'zkfc', fields: ['reason'] },
};

/** Why the log of one of `roles` might not show such an event with these fields. Undefined if all of them would. */
export function whyUnobservable(
  type: LabEvent['type'],
  fields: readonly string[],
  roles: readonly MappedRole[],
): string | undefined {
  const gap = GAPS[type];
  const role = gap && roles.find(({ kind }) => kind === (gap.of ?? kind));
  if (gap === undefined || role === undefined) return undefined;
  const daemon = `Apache's ${DAEMON_NAMES[role.kind]}`;
  if (gap.shown !== undefined) return `${daemon} does not log ${gap.shown === 'partly' ? 'every ' : ''}${type}`;
  const field = fields.find((each) => gap.fields?.includes(each));
  return field && `${daemon} does not always log the ${field} of ${type}`;
}

/** Whether no role among `roles` can ever report such an event. */
export function isNeverReported(
  type: LabEvent['type'],
  roles: readonly MappedRole[],
  isObservedByLog: (role: MappedRole) => boolean,
): boolean {
  const gap = GAPS[type];
  const reporters = roles.filter(({ kind }) => kind === (gap?.of ?? kind));
  return gap?.shown === 'never' && reporters.length > 0 && reporters.every(isObservedByLog);
}
