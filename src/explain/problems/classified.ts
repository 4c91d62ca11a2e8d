/** Reports the records that match the table of known problems. */
import { isIncidentCause } from '../../logs/problems/advice.js';
import { groupBy, MINUTE_MS } from '../observation.js';
import { summaryOf, valuesOf } from '../../logs/problems/match.js';
import { answererAt } from '../rules/journal-answers.js';
import { described, distinctNames, type Name, nameText } from '../words.js';
import {
  type Circumstances,
  circumstancesIn,
  type Ending,
  isClient,
  isDataNode,
  isDuring,
  isEcho,
  isExcerpt,
  nameOf,
  sourceOf,
} from './circumstances.js';
import type { KnownProblem } from '../../logs/problems/known-problem.js';
import { chooseRow } from '../../logs/problems/reason.js';
import { type Hit, type Marked, markedLogs, milestone } from './marks.js';
import type { Entry, Finding, ProblemInput } from './problem.js';

const LASTING_MS = 5 * MINUTE_MS;
const NEAR_LINES = 300;
const NAMED_SUBJECTS = 5;
const LEADS: Readonly<Record<Ending, string>> = {
  start: 'did not start:',
  run: 'gave up:',
  service: 'gave up on one NameNode, and serves another:',
};

interface Sighting extends Circumstances {
  readonly entry: Entry;
  readonly row: KnownProblem;
  readonly hit: Hit;
  readonly index: number;
  readonly position: number;
  readonly hasUnknownRoot: boolean;
}

/** One known problem in one log. The most telling sighting is first. */
interface Case {
  readonly sightings: readonly [Sighting, ...Sighting[]];
  readonly explains: Entry[];
  readonly outcome: keyof typeof OUTCOMES;
}

const OUTCOMES = { open: '', started: ' It started later.', ended: ' The problem ended later.' } as const;

export function classified(input: ProblemInput): readonly Finding[] {
  const cases = markedLogs(input.entries).flatMap((log) => casesIn(log, input));
  const isPartOfIncident = ({ sightings }: Case): boolean =>
    sightings.every(
      ({ row, entry, exits }) =>
        row.until && exits.length === 0 && isDuring(input.incidents, entry) && !input.needsReason(entry, row.cause),
    );
  const echoes = markedLogs(input.entries).flatMap((log) =>
    log.filter(({ known }, index) => known.some(({ row }) => row.survived && isEcho(log, index, row))),
  );
  const explains = [...echoes, ...cases.filter(isPartOfIncident).flatMap(({ sightings }) => sightings)].map(
    ({ entry }) => entry,
  );
  const alike = groupBy(
    cases.filter((each) => !isPartOfIncident(each)),
    ({ sightings: [first], outcome }) => JSON.stringify([statementOf(first), outcome]),
  );
  return [...[...alike.values()].map(findingOf), { cause: null, summary: '', entries: [], explains }];
}

function casesIn(log: readonly Marked[], { isExplained, needsReason, incidents }: ProblemInput): readonly Case[] {
  const circumstancesAt = circumstancesIn(log);
  const hasDiagnosis = incidents.some(({ trigger, obstacle }) =>
    [trigger, obstacle].some((name) => name && name !== 'cannot-tell'),
  );
  const sightings = log.flatMap(({ entry, known }, index): Sighting | [] => {
    const candidates = known.filter(({ row }) => appliesTo(row, entry) && !isEcho(log, index, row));
    const { chosen: found, hasUnknownRoot = false } = chooseRow(candidates, entry.record.message) ?? {};
    if (found === undefined) return [];
    const sighting = { entry, ...found, index, hasUnknownRoot, ...circumstancesAt(index, found.row) };
    const addsNothing = isIncidentCause(found.row.cause) || found.row.harmless || found.row.secondary;
    const isKnown =
      addsNothing &&
      (hasDiagnosis || entry.observations.length === 0) &&
      isExplained(entry) &&
      !needsReason(entry, found.row.cause);
    return isKnown && entry.command === undefined && !(sighting.ending === 'start' && !isIncidentCause(found.row.cause))
      ? []
      : sighting;
  });
  const groups = groupBy(sightings, ({ hit, hasUnknownRoot }) => `${hit.name} ${hasUnknownRoot}`);
  const cases = [...groups.values()].flatMap((group) => caseOf(group, log) ?? []);
  return cases.filter(({ sightings: own, explains }) => {
    const [{ row, entry }] = own;
    const isNear = ({ entry: { record } }: Sighting): boolean => Math.abs(record.line - entry.record.line) < NEAR_LINES;
    const cause = cases.find(({ sightings: other }) => row.secondary && !other[0].row.secondary && other.some(isNear));
    for (const each of [...own.map((sighting) => sighting.entry), ...explains]) cause?.explains.push(each);
    return cause === undefined;
  });
}

/** The errors of YARN, HBase and other services count only where they are clients of HDFS or ZooKeeper. */
function appliesTo(row: KnownProblem, entry: Entry): boolean {
  if (row.client) return isClient(entry);
  if (row.only) return entry.daemon?.kind === row.only;
  return entry.origin !== 'other' || isDataNode(entry) || row.harmless === true || row.cause === 'client-misconfigured';
}

const isSevere = ({ entry: { record }, exits }: Sighting): boolean =>
  record.level === 'ERROR' ||
  record.level === 'FATAL' ||
  (record.level ?? record.time) === undefined ||
  exits.length > 0;

function caseOf(all: readonly Sighting[], log: readonly Marked[]): Case | undefined {
  const [{ row, entry }] = all as [Sighting];
  const resolvedAt = log.findLastIndex((marked) => milestone(marked, ...(row.until ?? [])));
  const open = all.filter(({ index }) => index > resolvedAt);
  const lasts = row.until !== undefined && (open.at(-1)?.entry.at ?? 0) - (open[0]?.entry.at ?? 0) >= LASTING_MS;
  const countsOpen = !row.harmless || lasts || isExcerpt(entry.log);
  const counted = all.filter((each) => isSevere(each) || (countsOpen && each.index > resolvedAt));
  const weight = (each: Sighting): number => Object.keys(each.hit.values).length + (each.exits.length > 0 ? 10 : 0);
  const [first, ...others] = counted.toSorted((a, b) => weight(b) - weight(a));
  if (first === undefined) return undefined;
  const last = counted.at(-1)?.index ?? 0;
  const started = first.ending === 'start' && log.findLastIndex((marked) => milestone(marked, 'serving')) > last;
  const outcome = started ? 'started' : resolvedAt > last ? 'ended' : 'open';
  return { sightings: [first, ...others], explains: counted.flatMap(({ exits }) => exits), outcome };
}

function findingOf(cases: readonly Case[]): Finding {
  const [
    {
      sightings: [first],
      outcome,
    },
  ] = cases as [Case];
  const { row } = first;
  const sightings = cases.flatMap((each) => each.sightings);
  const hits = new Map(sightings.map(({ entry, hit }) => [entry, hit.positions]));
  const others = distinctNames(cases.map((each) => subjectOf(each.sightings[0]))).slice(1);
  const subject = nameText(subjectOf(first), true);
  const named =
    others.length > NAMED_SUBJECTS ? `${others.length} others` : others.map((name) => nameText(name)).join(', ');
  return {
    cause: row.cause,
    variant: row.variant,
    summary: `${subject} ${statementText(first)}${OUTCOMES[outcome]}${named && ` The same applies to ${named}.`}`,
    entries: sightings.map(({ entry }) => entry),
    explains: cases.flatMap(({ explains }) => explains),
    positions: (entry) => hits.get(entry) ?? [],
    condition: first.hasUnknownRoot ? null : row.condition,
    missingLogs: row.missingLogs,
  };
}

function subjectOf({ entry, row }: Sighting): Name {
  if (entry.command === undefined && row.client && row.by === undefined)
    return described(`client in ${sourceOf(entry)}`);
  return nameOf(entry, row.by ?? (entry.origin === 'other' ? 'client' : undefined));
}

/** What a finding says about its subject. Cases that agree in it are reported together. */
interface Statement {
  readonly problem: string;
  readonly values: Readonly<Record<string, string | undefined>>;
  readonly ending: Ending | 'failure' | undefined;
  /** The JournalNode that had the problem, if the subject only quotes it. */
  readonly node: string | undefined;
  readonly hasUnknownRoot: boolean;
}

const statementOf = ({ entry, row, hit, position, ending, hasUnknownRoot }: Sighting): Statement => ({
  problem: hit.name,
  values: valuesOf(row, hit),
  ending: entry.command !== undefined || row.client ? 'failure' : ending,
  node: row.relayed ? answererAt(entry.record.message, position) : undefined,
  hasUnknownRoot,
});

function statementText(sighting: Sighting): string {
  const { ending, node, hasUnknownRoot } = statementOf(sighting);
  const lead = ending === 'failure' ? 'failed:' : ending ? LEADS[ending] : 'reports that';
  const source = node === undefined ? '' : `JournalNode ${node} answered that `;
  const doubt = hasUnknownRoot ? ' No rule explains the root exception.' : '';
  return `${lead} ${source}${summaryOf(sighting.row, sighting.hit)}.${doubt}`;
}
