/** Groups the errors, exits and warnings that no rule explains, so that an unknown message still gives an answer. */
import { isError, signatureOf, STRAY_ERROR } from '../input/complaints.js';
import { countOf } from '../input/record.js';
import { groupBy } from '../observation.js';
import { rootExceptionOf } from '../../logs/quote.js';
import { distinctNames, namesText, ownName } from '../words.js';
import { isExcerpt, nameOf } from './circumstances.js';
import { isHarmless } from './harmless.js';
import { duringIncidents, duringShutdowns } from './periods.js';
import type { Entry, Finding, ProblemInput } from './problem.js';

const MAX_GROUPS = 30;
const NAMED_DAEMONS = 4;
/** An error explains an exit that follows this soon. */
const EXIT_MS = 10_000;
const EXIT_LINES = 200;
/** A warning without an exception is reported if it speaks of a failure and repeats this often, or ends an excerpt. */
const FLOOD = 10;
const FAILURE_WORDS =
  /fail|unable|cannot|n't|could not|error|refused|denied|timed? ?out|corrupt|invalid|missing|lost|abort|retry|dead/i;
const CONNECTION_FAILURE =
  /(?:Connect\w*|EOF|Socket|ClosedChannel)Exception|Connection (?:refused|reset)|Broken pipe|Socket closed|not running/;
const TOOL = /args = \[-\w|successfully formatted|Successfully created \S+ in ZK|About to bootstrap Standby/;

/** The daemons that logged the entries, or else their files. */
export function subjectOf(entries: readonly Entry[], beginsSentence = false): string {
  const names = distinctNames(entries.map((entry) => nameOf(entry)));
  const shown = names.length > NAMED_DAEMONS ? [...names.slice(0, NAMED_DAEMONS - 1), ownName('others')] : names;
  return namesText(shown, beginsSentence);
}

const exitStatusOf = ({ record }: Entry): string | undefined =>
  /^Exiting (?:with status|JVM with code) (-?\d+)/.exec(record.message)?.[1];

function isFailure(entry: Entry): boolean {
  const { level, message } = entry.record;
  if (isError(entry.record)) return !isHarmless(entry);
  if (level === undefined) return STRAY_ERROR.test(message) || rootExceptionOf(message) !== undefined;
  // A line in an unknown layout becomes part of the record before it.
  const stray = strayIn(entry);
  return stray >= 0 && !/^STARTUP_MSG|thread dump/.test(message.slice(0, 100));
}

function strayIn({ record: { message } }: Entry): number {
  const start = message.indexOf('\n') + 1;
  const index = start === 0 ? -1 : message.slice(start).search(STRAY_ERROR);
  return index < 0 ? -1 : start + index;
}

/** Each exit that was not requested, with the error before it. */
function exitsIn(entries: readonly Entry[]): ReadonlyMap<Entry, Entry | undefined> {
  const exits = new Map<Entry, Entry | undefined>();
  for (const log of groupBy(entries, (entry) => entry.log).values()) {
    let error: Entry | undefined;
    let isExpected = false;
    for (const entry of log) {
      const { message, line } = entry.record;
      const status = exitStatusOf(entry);
      if (message.includes('STARTUP_MSG: Starting')) isExpected = false;
      isExpected ||= status === '0' || /RECEIVED SIGNAL|stopping: SIG/.test(message) || TOOL.test(message);
      isExpected ||= entry.command !== undefined;
      const isEnd = message.includes('SHUTDOWN_MSG: Shutting down') && !isExpected;
      if ((status ?? '0') !== '0' || isEnd) {
        const isRecent = (entry.at ?? 0) - (error?.at ?? 0) < EXIT_MS && line - (error?.record.line ?? 0) < EXIT_LINES;
        exits.set(entry, isRecent ? error : undefined);
        error = (isRecent && error) || entry;
      } else if (isFailure(entry)) error = entry;
    }
  }
  return exits;
}

export function unexplainedErrors({ entries, daemons, incidents, isExplained }: ProblemInput): readonly Finding[] {
  const isInIncident = duringIncidents(incidents);
  const isInShutdown = duringShutdowns(daemons);
  const exits = exitsIn(entries);
  // Every stop breaks connections, and the HA daemons' own logs show whether the stop was a problem.
  const followsStop = (entry: Entry): boolean =>
    (isInShutdown(entry.at) || (entry.origin === 'other' && daemons.length > 0)) &&
    !exits.has(entry) &&
    CONNECTION_FAILURE.test(entry.record.message);
  const open = entries.filter((entry) => !isExplained(entry) && !followsStop(entry));
  const fatal = groupBy([...exits.keys()], (exit) => exits.get(exit));
  const errors = open.filter((entry) => (exits.has(entry) ? exits.get(entry) === undefined : isFailure(entry)));
  const warnings = open.filter(
    (entry) =>
      entry.record.level === 'WARN' &&
      (entry.origin !== 'other' || daemons.length === 0) &&
      !(isFailure(entry) || isHarmless(entry) || isInIncident(entry.at) || isInShutdown(entry.at)) &&
      entry.observations.every(({ pattern }) => pattern.nested || pattern.meaning === undefined),
  );
  const groupsOf = (some: readonly Entry[]): Entry[][] => [
    ...groupBy(some, ({ record }) => signatureOf(record)).values(),
  ];
  const findings = [
    ...groupsOf(errors)
      .map((group) =>
        errorFinding(
          group,
          exits.has(group[0] as Entry),
          group.flatMap((entry) => fatal.get(entry) ?? []),
        ),
      )
      .sort((a, b) => Number(b.isFatal) - Number(a.isFatal)),
    ...groupsOf(warnings).filter(isNotable).map(warningFinding),
  ];
  if (findings.length <= MAX_GROUPS) return findings;
  const rest = findings.slice(MAX_GROUPS - 1);
  const summary = `The logs have ${rest.length} more kinds of errors and warnings that no rule explains.`;
  const all = [...rest.flatMap((each) => each.entries.slice(0, 1)), ...rest.flatMap((each) => each.entries.slice(1))];
  return [...findings.slice(0, MAX_GROUPS - 1), { cause: null, summary, entries: all }];
}

function errorFinding(
  group: readonly Entry[],
  isExit: boolean,
  exits: readonly Entry[],
): Finding & { isFatal: boolean } {
  const status = [...group, ...exits].map(exitStatusOf).find(Boolean);
  const exit = status === undefined ? 'shut down' : `exited with status ${status}`;
  const meaning = group[0]?.observations.find(({ pattern }) => pattern.meaning && !pattern.nested)?.pattern.meaning;
  const subject = subjectOf(group, true);
  const error = meaning === undefined ? 'an error that no rule explains.' : `an error. ${meaning}`;
  const summary = isExit
    ? `${subject} ${exit}. No signal or earlier error explains it.`
    : `${subject} ${exits.length > 0 ? `${exit} after` : 'logged'} ${error}`;
  return {
    cause: null,
    summary,
    entries: group,
    positions: (entry) => [Math.max(0, strayIn(entry))],
    missingLogs: isExit && status === undefined ? ['the .out file of that process'] : [],
    isFatal: isExit || exits.length > 0 || group[0]?.record.level === 'FATAL',
  };
}

function isNotable(group: readonly Entry[]): boolean {
  const [{ record, log }] = group as [Entry];
  if (rootExceptionOf(record.message) !== undefined) return true;
  return FAILURE_WORDS.test(record.message) && (isExcerpt(log) || countOf(group) >= FLOOD);
}

const warningFinding = (group: readonly Entry[]): Finding => ({
  cause: null,
  summary: `No rule explains a warning of ${subjectOf(group)}.`,
  entries: group,
});
