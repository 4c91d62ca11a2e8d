/** Reports known faults that no incident names as its cause. This keeps a cause in the report when logs are added. */
import { durationText } from '../../base/duration.js';
import type { MessageName } from '../../logs/messages/patterns.js';
import { mayBeActive } from '../episodes.js';
import type { ConditionRef } from '../../conditions/catalogue.js';
import type { CauseName } from '../incident.js';
import { beganAt, groupBy, lengthMs, messagesOf, type Observation } from '../observation.js';
import { QUOTES_JOURNAL_NODE } from '../../logs/problems/known-problem.js';
import { duringIncidents, NOTICE_MS } from './periods.js';
import type { Finding, ProblemInput } from './problem.js';
import { subjectOf } from './unexplained.js';

/** A NameNode reports a pause or a lock of this length as a warning. */
const LONG_STALL_MS = 10_000;
/** Half of the default session timeout. */
const SLOW_DISK_MS = 5000;

const FAULTS: Readonly<Partial<Record<MessageName, { readonly cause: CauseName | null; readonly minMs?: number }>>> = {
  'journal-corrupt': { cause: 'journal-storage' },
  'journal-mismatch': { cause: 'journal-storage' },
  'journal-unformatted': { cause: 'journal-storage' },
  'writer-unknown': { cause: null },
  'edits-gap': { cause: 'edits-gap' },
  'edits-unreadable': { cause: null },
  'low-space': { cause: 'disk-full' },
  'no-resources': { cause: 'disk-full' },
  'no-space': { cause: 'disk-full' },
  'disk-error': { cause: null },
  'out-of-memory': { cause: 'out-of-memory' },
  'oom-killed': { cause: 'out-of-memory' },
  'kerberos-failed': { cause: 'kerberos' },
  'servlet-denied': { cause: 'kerberos' },
  'unknown-host': { cause: 'name-resolution' },
  'zk-denied': { cause: 'zk-auth' },
  'parent-missing': { cause: 'zk-not-formatted' },
  'pause': { cause: 'jvm-pause', minMs: LONG_STALL_MS },
  'full-gc': { cause: 'jvm-pause', minMs: LONG_STALL_MS },
  'lock-held': { cause: null, minMs: LONG_STALL_MS },
  'slow-groups': { cause: null, minMs: LONG_STALL_MS },
  'journal-slow': { cause: null, minMs: SLOW_DISK_MS },
  'sync-slow': { cause: null, minMs: SLOW_DISK_MS },
  'zk-fsync-slow': { cause: null, minMs: SLOW_DISK_MS },
};

/** The messages that show more than their cause does. */
const CONDITIONS: Readonly<Partial<Record<MessageName, ConditionRef>>> = {
  'journal-corrupt': 'edits-corrupt',
  'journal-mismatch': 'namespace-mismatch',
  'journal-unformatted': 'journal-storage/not-formatted',
};

/** During an incident these follow from its trigger, such as a pause. */
const SYMPTOMS: readonly MessageName[] = ['lock-held', 'journal-slow'];

/** A NameNode holds its lock throughout a start, a transition, and a standby's batch of edits. */
const isRoutineLock = (seen: Observation): boolean =>
  seen.name === 'lock-held' && (!mayBeActive(seen) || /HAContext|loadFSImage|EditLogTailer/.test(seen.record.message));

export const isFault = (seen: Observation): boolean =>
  FAULTS[seen.name] !== undefined && lengthMs(seen) >= (FAULTS[seen.name]?.minMs ?? 0) && !isRoutineLock(seen);

function causeOf({ name, daemon, record }: Observation): CauseName | null {
  const isJournal = daemon.kind === 'journalnode' || QUOTES_JOURNAL_NODE.test(record.message);
  return name === 'no-space' && isJournal ? 'journal-storage' : (FAULTS[name]?.cause ?? null);
}

export function uncitedFaults({ entries, daemons, incidents, isExplained }: ProblemInput): readonly Finding[] {
  // The JournalNodes of a new cluster run before they are formatted.
  const firstEpoch = daemons
    .flatMap((daemon) => [...messagesOf(daemon, 'epoch-promised'), ...messagesOf(daemon, 'epoch-started')])
    .find(({ values }) => values.epoch === '1');
  const counts = (seen: Observation): boolean =>
    isFault(seen) && !(seen.name === 'journal-unformatted' && seen.at < (firstEpoch?.at ?? -Infinity));
  const faults = entries.flatMap((entry) => {
    const seen = isExplained(entry) ? undefined : entry.observations.find(counts);
    return seen === undefined ? [] : { entry, seen };
  });
  return [...groupBy(faults, ({ seen }) => `${seen.name} ${causeOf(seen)}`).values()].flatMap((group): Finding[] => {
    const [{ seen: first }] = group as [(typeof group)[number]];
    const [name, cause] = [first.name, causeOf(first)];
    const naming = incidents.filter(
      ({ claims }) => SYMPTOMS.includes(name) || claims.some((claim) => claim.name === cause),
    );
    // A full disk outlasts its incident, but a stall that begins after the incident is a new one.
    const isDuring = FAULTS[name]?.minMs === undefined ? duringIncidents(naming) : duringIncidents(naming, NOTICE_MS);
    const isNamed = ({ entry, seen }: (typeof group)[number]): boolean =>
      isDuring(entry.at) || (entry.at !== undefined && isDuring(beganAt(seen)));
    const explains = group.filter(isNamed).map(({ entry }) => entry);
    const own = group.filter((fault) => !isNamed(fault)).sort((a, b) => lengthMs(b.seen) - lengthMs(a.seen));
    const worst = own[0]?.seen ?? first;
    const ms = FAULTS[name]?.minMs === undefined ? 0 : lengthMs(worst);
    const cited = own.map(({ entry }) => entry);
    const length = ms === 0 ? '' : `, with a duration of ${own.length > 1 ? 'up to ' : ''}${durationText(ms)}`;
    return [
      {
        cause,
        condition: name === 'no-space' && cause === 'journal-storage' ? 'journal-storage/no-space' : CONDITIONS[name],
        summary: `${worst.pattern.meaning} ${subjectOf(cited, true)} logged this${length}.`,
        entries: cited,
        explains,
        positions: ({ observations }) => observations.find(isFault)?.positions ?? [],
      },
    ];
  });
}
