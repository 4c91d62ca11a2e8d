/** Applies the problem rules, and then reports the errors that neither they nor an incident explain. */
import { adviceFor, conditionRefOf } from '../../logs/problems/advice.js';
import type { Claim, Evidence } from '../incident.js';
import { isError } from '../input/complaints.js';
import { countOf, type LogRecord } from '../input/record.js';
import { isInRange, type TimeRange } from '../input/repeats.js';
import { groupBy } from '../observation.js';
import { contextOf, quoteOf, rootExceptionOf } from '../../logs/quote.js';
import { disruptions } from './disruptions.js';
import { lostDataNodes, stoppedDaemons } from './final-state.js';
import type { Sighting } from './known-bugs.js';
import { loneSteps } from './lone-steps.js';
import type { Entry, Finding, Problem, ProblemInput, ProblemRule } from './problem.js';
import { PROBLEM_RULES } from './rules.js';
import { lostZkfcs, noActive, silentRestarts } from './service.js';
import { uncitedFaults } from './uncited.js';
import { subjectOf, unexplainedErrors } from './unexplained.js';

const MAX_EVIDENCE = 5;
/** These need no knowledge of a problem's cause. */
const FALLBACKS = [
  uncitedFaults,
  loneSteps,
  disruptions,
  noActive,
  lostZkfcs,
  stoppedDaemons,
  lostDataNodes,
  silentRestarts,
];

/** A record that an incident cites for its trigger or an obstacle. */
export interface Citation {
  readonly record: LogRecord;
  readonly claim: Claim;
}

interface InIncidents {
  /** The records that the incidents account for. */
  readonly explained: ReadonlySet<LogRecord>;
  readonly citations: readonly Citation[];
}

/** These say that a daemon ended or gave up, and leave the reason to the exception that they cite. */
const leavesReasonOpen = ({ claim: { name, variant } }: Citation): boolean =>
  name === 'cannot-tell' || name === 'promotion-failed' || variant === 'aborted';

/** A record has one cause: that of the incident or of the first finding that cites it. */
export function findProblems(
  given: Omit<ProblemInput, 'isExplained' | 'needsReason'>,
  inIncidents: InIncidents,
  range: TimeRange,
  sightings: readonly Sighting[],
): readonly Problem[] {
  const explained = new Set(inIncidents.explained);
  const decided = inIncidents.citations.filter((each) => !leavesReasonOpen(each));
  const diagnosed = new Map<LogRecord, string>(decided.map(({ record, claim }) => [record, claim.name]));
  const cited = groupBy(inIncidents.citations, ({ record }) => record);
  const input: ProblemInput = {
    ...given,
    isExplained: ({ record }) => explained.has(record),
    needsReason: ({ record }, cause) =>
      isError(record) &&
      (cited
        .get(record)
        ?.every((each) => leavesReasonOpen(each) && !each.claim.candidates.some((it) => it === cause)) ??
        false),
  };
  const problems = sightings.flatMap((sighting) => bugProblem(sighting, range) ?? []);
  // A bug takes no record from the other rules, whose advice repairs the damage. But its errors have an explanation.
  const ofBugs = sightings.flatMap(({ knownBug, occurrences }) => (knownBug.match === 'identified' ? occurrences : []));
  const knownErrors = new Set(ofBugs.flat());
  const unknownErrors: ProblemRule = () =>
    unexplainedErrors({ ...input, isExplained: (entry) => input.isExplained(entry) || knownErrors.has(entry) });
  for (const rule of [...PROBLEM_RULES, ...FALLBACKS, unknownErrors])
    for (const finding of rule(input)) {
      const { cause } = finding;
      for (const { record } of [...finding.entries, ...(finding.explains ?? [])]) explained.add(record);
      const own = finding.entries.filter(({ record }) => (diagnosed.get(record) ?? cause) === cause);
      if (cause !== null) for (const { record } of own) diagnosed.set(record, cause);
      const entries = own.filter(({ at }) => isInRange(at, range));
      if (entries.length > 0) problems.push(problemOf({ ...finding, entries }));
    }
  return problems;
}

function bugProblem({ bug, knownBug, condition, occurrences }: Sighting, range: TimeRange): Problem | undefined {
  const selected = occurrences.filter((own) => isInRange(own.at(-1)?.at, range));
  // The last record of a signature is the failure, and the others lead up to it.
  const entries = [...new Set(selected.flatMap((own) => own.toReversed()))];
  if (entries.length === 0) return undefined;
  const summary =
    knownBug.match === 'identified'
      ? `${subjectOf(entries, true)} hit ${bug.id}.`
      : `What ${subjectOf(entries)} logged resembles ${bug.id}.`;
  const positions = ({ record }: Entry): readonly number[] =>
    bug.signature
      .flatMap(({ text }) => text)
      .map((text) => record.message.indexOf(text))
      .filter((index) => index >= 0);
  const problem = problemOf({ cause: 'known-bug', summary, entries, positions });
  return { ...problem, condition, remedies: condition.remedies, keys: condition.keys, knownBug };
}

function problemOf(finding: Finding): Problem {
  const { cause, variant = null, summary, entries, missingLogs = [] } = finding;
  const { condition = cause && conditionRefOf(cause, finding.variant) } = finding;
  const advice = adviceFor(condition);
  const times = entries.flatMap(({ at }) => at ?? []).sort((a, b) => a - b);
  const firstOfEachLog = [...groupBy(entries, ({ log }) => log).values()].flatMap((own) => own.slice(0, 1));
  const cited = [...new Set([...firstOfEachLog, ...entries.slice(0, MAX_EVIDENCE)])].slice(0, MAX_EVIDENCE);
  return {
    cause,
    variant,
    summary,
    exception: cited.map(({ record }) => rootExceptionOf(record.message)?.text).find(Boolean) ?? null,
    daemons: [...new Set(entries.flatMap(({ daemon }) => daemon?.id ?? []))],
    count: countOf(entries),
    startMs: times[0] ?? null,
    endMs: times.at(-1) ?? null,
    evidence: cited.map((entry) => evidenceOf(entry, finding)),
    missingLogs,
    ...advice,
    keys: finding.keys ?? advice.keys,
  };
}

function evidenceOf(entry: Entry, { cause, positions }: Finding): Evidence {
  const { record, daemon, at = null, observations } = entry;
  const known = observations.find(({ pattern }) => pattern.meaning !== undefined);
  return {
    file: record.file,
    line: record.line,
    daemon: daemon?.id ?? 'unknown',
    atMs: at,
    message: known?.name ?? cause ?? 'unknown',
    text: quoteOf(record.message, [0, ...(positions?.(entry) ?? []), ...contextOf(record.message)]),
    meaning: known?.pattern.meaning ?? (cause === null ? 'No rule explains this record.' : `It shows ${cause}.`),
  };
}
