/** Rules for faults that can either start an incident or block a takeover, depending on where they are logged. */
import type { Diagnosis } from '../incident.js';
import type { MessageName } from '../../logs/messages/patterns.js';
import { beganAt, lengthMs, MINUTE_MS, named, type Observation } from '../observation.js';
import { KERBEROS_REASONS } from '../../logs/problems/kerberos.js';
import { rootOf } from '../../logs/quote.js';
import { journalAnswers, type JournalReason } from './journal-answers.js';
import { anywhere, type Condition, either, failing, inTakeover, type Rule, type Scope, where } from './rule.js';

/** The messages that report the end of a process or of its attempt to become active. */
const ABORTS: readonly MessageName[] = [
  'journal-failed',
  'transition-aborted',
  'start-failed',
  'tailer-failed',
  'activation-failed',
  'zkfc-fatal',
  'health-failed',
  'local-edits-failed',
  'exited',
];
const ABORT_WINDOW_MS = 1000;
const quotesJournalNodes = named('quorum-failed', 'quorum-timeout', 'journal-dropped', 'journal-waiting');

/**
 * Narrows a scope to the exceptions that an abort reports. One failing JournalNode or client is harmless, so a warning
 * counts only if nothing worse happened.
 */
const decisive =
  (scope: Scope): Scope =>
  (...names) =>
  (scene) => {
    const signals = scope('signal')(scene) ?? [];
    const isOrderly = ({ name, daemon, at }: Observation): boolean =>
      name === 'exited' && signals.some((signal) => signal.daemon === daemon && signal.at <= at);
    const aborts = (scope(...ABORTS)(scene) ?? []).filter((seen) => !isOrderly(seen));
    const isOnlyWarnings = !scene.hadActive && scene.attempt === undefined;
    const abortsWithReason = aborts.filter(({ name }) => name === 'journal-failed');
    return where(scope(...names), (seen) =>
      abortsWithReason.length > 0
        ? abortsWithReason
            .slice(0, 1)
            .some(({ at, daemon }) => daemon === seen.daemon && Math.abs(at - seen.at) < ABORT_WINDOW_MS)
        : (isOnlyWarnings &&
            !scene.all.some(({ name, record }) => name === 'journal-dropped' && record === seen.record)) ||
          aborts.some(({ at, daemon }) => daemon === seen.daemon && Math.abs(at - seen.at) < ABORT_WINDOW_MS),
    )(scene);
  };

/** The journal calls that ended a NameNode, and a wait that held up its promotion. */
const journalFailures = (scope: Scope): Condition =>
  either(decisive(scope)('quorum-failed', 'quorum-timeout'), (scene) => promotionWaited(scope)(scene)?.slice(-1));

/** A standby also waits while it reads edits, which does not delay a promotion. */
const promotionWaited = (scope: Scope): Condition =>
  where(
    scope('journal-waiting'),
    (seen, { takeover }) =>
      seen.standing === 'promoting' &&
      takeover.some(
        ({ name, daemon, at }) =>
          name === 'promotion-started' && daemon === seen.daemon && at <= beganAt(seen) + ABORT_WINDOW_MS,
      ),
  );

/** A JournalNode failed one of those calls for such a reason. */
export const journalNodeWas = (scope: Scope, ...reasons: readonly JournalReason[]): Condition =>
  where(journalFailures(scope), (seen) => journalAnswers(seen).some(({ reason }) => reasons.includes(reason)));

/** A JournalNode's own report, during a failed call whose answers do not explain the failure. */
const reportedByJournalNode =
  (scope: Scope, ...names: readonly MessageName[]): Condition =>
  (scene) => {
    const [failure] = scope('journal-failed')(scene) ?? [];
    if (failure === undefined) return undefined;
    const [call] = journalFailures(scope)(scene) ?? [];
    const answers = call ? journalAnswers(call) : [];
    if (
      answers.length > 0 &&
      !answers.some(({ reason }) => reason === 'out-of-sync' || reason === 'other' || reason === 'silent')
    )
      return undefined;
    const sinceMs = (call?.name === 'quorum-timeout' ? beganAt(call) : failure.at - 2 * MINUTE_MS) - ABORT_WINDOW_MS;
    return where(
      anywhere(...names),
      ({ daemon, at }) => daemon.kind === 'journalnode' && at >= sinceMs && at <= failure.at + ABORT_WINDOW_MS,
    )(scene);
  };

/** A journal also cannot be constructed from a malformed URI. Hadoop 2 reports an unresolved name as a null pointer. */
const lacksAddress = ({ record, failure }: Observation): boolean =>
  failure === 'unknown-host' ||
  /^$|Unable to construct journal[^\n]*$|NullPointerException/.test(rootOf(record.message)?.text ?? '');

/** Faults that their exception names. */
export function explicitFaults(scope: Scope): readonly Rule<Diagnosis>[] {
  const fatal = decisive(scope);
  const also = [scope('journal-failed', 'transition-aborted', 'start-failed', 'tailer-failed', 'zkfc-fatal')];
  const unless = [fatal('epoch-refused')];
  const diskTrouble = (name: 'no-space' | 'disk-error'): Condition =>
    either(
      journalNodeWas(scope, name),
      where(fatal(name), ({ daemon }, scene) => daemon.kind === 'journalnode' || !!fatal('quorum-failed')(scene)),
      reportedByJournalNode(scope, name),
    );
  return [
    {
      name: 'out-of-memory',
      when: [where(scope('out-of-memory', 'oom-killed'), ({ daemon }) => daemon.kind === 'namenode')],
      also: [scope('pause')],
      summary: '{daemon} ran out of memory.',
    },
    {
      name: 'disk-full',
      when: [
        either(
          scope('no-resources'),
          where(
            fatal('no-space'),
            (seen, { all }) =>
              seen.daemon.kind === 'namenode' &&
              !all.some((other) => other.record === seen.record && quotesJournalNodes(other)),
          ),
        ),
      ],
      also: [scope('low-space', 'unhealthy')],
      summary: 'A volume of the NameNode ran out of space.',
    },
    {
      name: 'zk-not-formatted',
      when: [scope('parent-missing')],
      summary: 'The ZKFC cannot start because the parent znode of the election does not exist.',
    },
    { name: 'zk-auth', when: [scope('zk-denied')], also, summary: 'ZooKeeper denied the ZKFC access to the election.' },
    {
      name: 'journal-storage',
      variant: 'namespace-mismatch',
      when: [either(fatal('journal-mismatch'), journalNodeWas(scope, 'namespace-mismatch'))],
      unless,
      also,
      summary: 'A JournalNode directory belongs to another namespace. The NameNode or the journal was formatted again.',
    },
    {
      name: 'journal-storage',
      variant: 'not-formatted',
      when: [
        either(
          fatal('journal-unformatted'),
          journalNodeWas(scope, 'not-formatted'),
          where(fatal('writer-unknown'), ({ values }) => values.epoch === '0'),
        ),
      ],
      unless,
      also,
      summary: 'A JournalNode directory is empty or was formatted again.',
    },
    {
      name: 'journal-storage',
      variant: 'corrupt',
      when: [
        either(
          fatal('journal-corrupt'),
          journalNodeWas(scope, 'corrupt'),
          reportedByJournalNode(scope, 'journal-corrupt'),
        ),
      ],
      unless,
      also,
      summary: 'A JournalNode has a corrupt edit log segment.',
    },
    {
      name: 'journal-storage',
      variant: 'corrupt',
      when: [where(fatal('edits-corrupt'), ({ standing }) => standing !== 'starting')],
      also,
      summary: '{daemon} could not read an edit from the JournalNodes because its checksum is wrong.',
    },
    {
      name: 'journal-storage',
      variant: 'no-space',
      when: [diskTrouble('no-space')],
      unless,
      also,
      summary: 'JournalNodes ran out of disk space.',
    },
    {
      name: 'journal-storage',
      when: [diskTrouble('disk-error')],
      unless,
      also,
      summary: 'JournalNodes could not use their storage directories.',
    },
    ...KERBEROS_REASONS.map(
      ({ condition, stated, text }): Rule<Diagnosis> => ({
        name: 'kerberos',
        condition,
        when: [where(fatal('kerberos-failed'), ({ record }) => stated.test(record.message))],
        unless,
        also,
        summary: `{daemon} reported that Kerberos authentication failed ${text}.`,
      }),
    ),
    {
      name: 'kerberos',
      when: [fatal('kerberos-failed', 'servlet-denied')],
      unless,
      also,
      summary: '{daemon} reported a Kerberos authentication failure.',
    },
    {
      name: 'edits-gap',
      when: [scope('edits-gap')],
      also,
      summary: 'The NameNode could not load the edit log because transactions are missing.',
    },
    {
      name: 'name-resolution',
      when: [either(fatal('unknown-host', 'address-changed'), where(scope('journal-unresolved'), lacksAddress))],
      unless,
      also,
      summary: 'A host name did not resolve, or its address changed.',
    },
  ];
}

/** The loss of the JournalNode quorum, for which a pause of the NameNode must be ruled out first. */
export function quorumFaults(scope: Scope): readonly Rule<Diagnosis>[] {
  const fatal = decisive(scope);
  const timedOut: Condition = fatal('quorum-timeout');
  const also = [scope('journal-waiting', 'journal-failed')];
  const unless = [fatal('epoch-refused')];
  /** Every JournalNode that the timeout waited for is known to have been down. */
  const allAnswered = where(timedOut, (seen) => {
    const answers = journalAnswers(seen);
    return (
      answers.some(({ reason }) => reason === 'down') &&
      !answers.some(({ reason }) => reason === 'silent') &&
      /QJM to/.test(seen.record.message)
    );
  });
  /** A sync explains the timeout only if it was under way during the wait. */
  const slowDisk = where(anywhere('sync-slow'), (sync, scene) => {
    const [wait] = timedOut(scene) ?? [];
    return (
      wait !== undefined && lengthMs(sync) >= lengthMs(wait) / 4 && beganAt(sync) <= wait.at && sync.at >= beganAt(wait)
    );
  });
  return [
    {
      name: 'journal-timeout',
      variant: 'slow-disk',
      when: [timedOut, slowDisk],
      unless: [...unless, allAnswered],
      also,
      summary: 'No quorum of JournalNodes answered within {length}, and a JournalNode reported a slow disk.',
    },
    {
      name: 'journal-timeout',
      when: [either(timedOut, failing(fatal('quorum-failed'), 'timeout'), journalNodeWas(scope, 'silent'))],
      unless: [...unless, allAnswered],
      also,
      missing: ['journalnode', 'gc'],
      summary: 'No quorum of JournalNodes answered within {length}. The logs show no pause of the NameNode.',
    },
    {
      name: 'journal-timeout',
      when: [(scene) => promotionWaited(scope)(scene)?.slice(-1)],
      unless: [...unless, allAnswered],
      missing: ['journalnode'],
      summary: 'The promotion of {daemon} waited at least {length} for a quorum of JournalNodes.',
    },
    {
      name: 'journal-down',
      when: [
        either(
          failing(fatal('quorum-failed'), 'refused', 'closed', 'unreachable'),
          journalNodeWas(scope, 'down', 'unreachable'),
        ),
      ],
      unless,
      also,
      summary: '{daemon} could not connect to enough JournalNodes.',
    },
    {
      name: 'journal-down',
      isFallback: true,
      when: [fatal('quorum-failed'), fatal('journal-no-segment')],
      // A JournalNode also closes its segment when a write to its disk fails.
      unless: [...unless, journalNodeWas(inTakeover, 'disk-error', 'no-space')],
      also,
      summary: 'Too many JournalNodes were restarted or dropped between two log rolls.',
    },
    {
      name: 'cannot-tell',
      isFallback: true,
      when: [either(scope('journal-failed'), fatal('quorum-failed'))],
      unless,
      also,
      candidates: ['journal-timeout', 'journal-down', 'journal-storage', 'epoch-fenced'],
      missing: ['old-namenode', 'journalnode'],
      summary: 'A journal operation failed, but the exception that gives the reason is missing or unknown.',
    },
  ];
}
