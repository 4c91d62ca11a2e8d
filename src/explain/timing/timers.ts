/** The timers that ran out during an incident, with the values that the logs show, and the fencing attempts. */
import type { Phase } from '../../account/failover.js';
import {
  CONNECT_RETRY_INTERVAL,
  CONNECT_TIMEOUT,
  HEALTH_TIMEOUT,
  JOURNAL_TIMEOUT,
  SSH_TIMEOUT,
  THREAD_DUMP_TIMEOUT,
} from '../../base/timer-keys.js';
import type { FenceAttempt, IncidentWait } from '../incident.js';
import type { MessageName } from '../messages/patterns.js';
import { groupBy, isTimed, lengthMs, named, type Observation } from '../observation.js';
import { healthTimedOut } from '../rules/conditions.js';
import { atOnset, type Condition, failing, first, inTakeover, where } from '../rules/rule.js';
import type { Scene } from '../scene.js';

const JOURNAL_KEYS: Readonly<Record<string, string>> = {
  'sendEdits': JOURNAL_TIMEOUT,
  'flush-failed': JOURNAL_TIMEOUT,
  'startLogSegment': 'dfs.qjournal.start-segment.timeout.ms',
  'segment-start-failed': 'dfs.qjournal.start-segment.timeout.ms',
  'finalizeLogSegment': 'dfs.qjournal.finalize-segment.timeout.ms',
  'segment-end-failed': 'dfs.qjournal.finalize-segment.timeout.ms',
  'getJournalState': 'dfs.qjournal.get-journal-state.timeout.ms',
  'newEpoch': 'dfs.qjournal.new-epoch.timeout.ms',
  'prepareRecovery': 'dfs.qjournal.prepare-recovery.timeout.ms',
  'acceptRecovery': 'dfs.qjournal.accept-recovery.timeout.ms',
  'selectInputStreams': 'dfs.qjournal.select-input-streams.timeout.ms',
  'selectStreamingInputStreams': 'dfs.qjournal.select-input-streams.timeout.ms',
};

interface Timer {
  readonly phase: Phase;
  /** Absent for a journal call, whose name selects the key. */
  readonly key?: string;
  /** The records that report its expiry. */
  readonly expired: Condition;
  /** The message that starts it, for a timer whose value is not logged. */
  readonly since?: MessageName;
}

const graceful = inTakeover('graceful-failed');
const retries = where(inTakeover('connect-retry'), ({ daemon }) => daemon.kind === 'zkfc');

const TIMERS: readonly Timer[] = [
  { phase: 'detect', key: HEALTH_TIMEOUT, expired: failing(healthTimedOut, 'timeout') },
  { phase: 'detect', expired: first(atOnset('quorum-timeout')) },
  {
    phase: 'detect',
    key: THREAD_DUMP_TIMEOUT,
    expired: first(failing(atOnset('thread-dump-failed'), 'timeout')),
    since: 'not-responding',
  },
  {
    phase: 'fence',
    key: CONNECT_RETRY_INTERVAL,
    expired: where(retries, ({ values }) => values.timeout !== undefined),
  },
  {
    phase: 'fence',
    key: CONNECT_TIMEOUT,
    expired: where(failing(graceful, 'unreachable'), (seen) => lengthMs(seen) > 0),
  },
  {
    phase: 'fence',
    key: 'ha.failover-controller.graceful-fence.rpc-timeout.ms',
    expired: failing(graceful, 'timeout'),
  },
  {
    phase: 'fence',
    key: SSH_TIMEOUT,
    expired: where(
      failing(inTakeover('ssh-failed'), 'unreachable', 'timeout'),
      ({ record }) => !/No ?Route/i.test(record.message),
    ),
    since: 'method-started',
  },
  { phase: 'recover', expired: first(inTakeover('quorum-timeout')) },
  {
    phase: 'catchUp',
    key: 'ha.failover-controller.new-active.rpc-timeout.ms',
    expired: failing(inTakeover('activation-failed'), 'timeout'),
  },
];

export type Wait = IncidentWait & { readonly phase: Phase };

const before = ({ all }: Scene, seen: Observation): readonly Observation[] =>
  all.slice(0, all.indexOf(seen)).filter(({ daemon }) => daemon === seen.daemon);

function elapsedMs(scene: Scene, since: MessageName, seen: Observation): number | null {
  const start = before(scene, seen).findLast(named(since));
  return start !== undefined && isTimed(start) && isTimed(seen) ? seen.at - start.at : null;
}

export function waitsOf(scene: Scene): readonly Wait[] {
  return TIMERS.flatMap(({ phase, key: fixedKey, expired, since }) => {
    const records = expired(scene) ?? [];
    const [seen] = records;
    if (seen === undefined) return [];
    const key =
      fixedKey ??
      before(scene, seen)
        .map(({ name, values }) => JOURNAL_KEYS[values.word ?? name])
        .findLast((each) => typeof each === 'string');
    const measuredMs = since && Math.floor(((elapsedMs(scene, since, seen) ?? 0) + 100) / 1000) * 1000;
    const valueMs = lengthMs(seen) || Number(seen.values.timeout) || measuredMs || null;
    // One graceful attempt connects several times, but reports only the last failure.
    const tries =
      key === CONNECT_TIMEOUT ? Math.round((elapsedMs(scene, 'should-fence', seen) ?? 0) / lengthMs(seen)) : 1;
    return key === undefined
      ? []
      : { phase, key, valueMs, count: new Set(records.map(({ record }) => record)).size * Math.max(1, tries) };
  });
}

/** The negotiated value, which can differ from the configured one. */
export function sessionTimeoutOf({ expiry, daemons, symptom }: Scene): number | undefined {
  const sessions = daemons.flatMap(({ observations }) => observations.filter(named('session-established')));
  const latest = sessions.sort((a, b) => a.at - b.at).findLast(({ at }) => at <= symptom.at) ?? sessions[0];
  return Number(expiry?.values.timeout ?? latest?.values.timeout) || undefined;
}

const METHODS = new Map([
  ['SshFenceByTcpPort', 'sshfence'],
  ['ShellCommandFencer', 'shell'],
  ['PowerShellFencer', 'powershell'],
]);

export function fencingOf({ takeover }: Scene): readonly FenceAttempt[] {
  const attempts: FenceAttempt[] = [];
  let start: Observation | undefined;
  for (const seen of takeover) {
    if (named('should-fence', 'method-started')(seen)) start = seen;
    const succeeded = named('graceful-succeeded', 'fence-succeeded')(seen);
    if (start === undefined || !(succeeded || named('graceful-failed', 'method-failed')(seen))) continue;
    const { method = 'graceful', argument = 'null' } = start.values;
    attempts.push({
      method: METHODS.get(method.replace(/.*\./, '')) ?? method,
      argument: argument === 'null' ? null : argument,
      succeeded,
      count: 1,
      durationMs: isTimed(start) && isTimed(seen) ? seen.at - start.at : null,
    });
    start = undefined;
  }
  const groups = groupBy(attempts, ({ method, argument, succeeded }) => `${method} ${argument} ${succeeded}`);
  return [...groups.values()].flatMap((group) =>
    group.slice(0, 1).map((attempt) => ({ ...attempt, count: group.length })),
  );
}
