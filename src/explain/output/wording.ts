/** The phrases that the text, Markdown and HTML reports share. */
import { basename } from 'node:path';
import { durationText } from '../../base/duration.js';
import { PRODUCTS } from '../../cluster/plan/releases.js';
import { handoverText, plural } from '../../report/words.js';
import type { BugMatch, Claim, ClockOffset, Evidence, Incident, IncidentWait, Intervention } from '../incident.js';
import { isDataFailure } from '../incident.js';
import type { Unread } from '../input/record.js';
import { hasDay, hasFullDate } from '../../logs/timestamp.js';
import { groupBy } from '../observation.js';
import type { Problem } from '../problems/problem.js';
import type { ExplainedIncident, Explanation, IncidentPrediction, Setting } from './explanation.js';

export type Statement = Claim | Intervention;

export const PARTS: readonly { readonly part: Statement['part']; readonly title: string }[] = [
  { part: 'trigger', title: 'Trigger' },
  { part: 'obstacle', title: 'Obstacle' },
  { part: 'intervention', title: 'Intervention' },
  { part: 'consequence', title: 'Consequences' },
];

export const statementsOf = ({ claims, interventions }: Incident, part: Statement['part']): readonly Statement[] =>
  [...claims, ...interventions].filter((each) => each.part === part);

/** Without a zone, because the logs have none, and without a year or date that they lack. */
export function dateTimeText(ms: number | null): string {
  if (ms === null) return 'no timestamp';
  const start = hasFullDate(ms) ? 0 : hasDay(ms) ? 5 : 11;
  return new Date(ms).toISOString().slice(start, 19).replace('T', ' ');
}

export const clockText = (ms: number | null): string => (ms === null ? '' : new Date(ms).toISOString().slice(11, 23));

export interface Verdict {
  readonly word: string;
  readonly tone: 'good' | 'warn' | 'bad';
  /** `nn1 → nn2 in 2.20 s`, or empty. */
  readonly figure: string;
}

export function verdictOf({ from, to, durationMs, obstacle, consequences, interventions }: Incident): Verdict {
  if (to === null) {
    const isProven = consequences.includes('no-active');
    return { word: isProven ? 'No failover' : 'No failover seen', tone: isProven ? 'bad' : 'warn', figure: '' };
  }
  const took = durationMs === null ? '' : ` in ${durationText(durationMs)}`;
  const isClean = obstacle === null && interventions.length === 0;
  const tone = consequences.some(isDataFailure) ? 'bad' : isClean ? 'good' : 'warn';
  if (from === to) return { word: 'Recovered', tone, figure: `${to} active again${took}` };
  return { word: 'Failover', tone, figure: (from === null ? `to ${to}` : handoverText({ from, to })) + took };
}

/** What keeps a takeover from being an ordinary one, besides its obstacles. */
const qualifiersOf = ({ interventions, consequences }: Incident): readonly string[] => [
  ...interventions.map(({ name }) => `intervention: ${name}`),
  ...consequences.filter(isDataFailure).map((name) => `then: ${name}`),
];

export function overviewRow(incident: ExplainedIncident): string[] {
  const { word, figure } = verdictOf(incident);
  const { number, startMs, trigger, obstacles } = incident;
  return [
    String(number),
    dateTimeText(startMs),
    trigger ?? '-',
    obstacles.join('+') || '-',
    [figure || word.toLowerCase(), ...qualifiersOf(incident)].join(', '),
  ];
}
export const OVERVIEW_COLUMNS = ['#', 'start', 'trigger', 'obstacle', 'outcome'];

export function causesText(incident: Incident): string {
  const { trigger, obstacles, claims } = incident;
  const bugs = claims.flatMap(({ knownBug }) => (knownBug === undefined ? [] : bugLabel(knownBug)));
  return [
    trigger && `trigger: ${trigger}`,
    ...obstacles.map((obstacle) => `obstacle: ${obstacle}`),
    ...qualifiersOf(incident),
    ...new Set(bugs),
  ]
    .filter(Boolean)
    .join(', ');
}

const bugLabel = ({ id, match }: BugMatch): string => `${match === 'identified' ? 'known bug:' : 'resembles'} ${id}`;

/** The bug, and what the daemon's release shows. */
function bugText({ id, title, doubt, product, version }: BugMatch): string {
  const release = `${PRODUCTS[product].name} ${version}`;
  if (doubt === null) return `${release} has the known bug ${id}: ${title}.`;
  const reasons = {
    'no-version': "The log does not show the daemon's release: add the log of its last start.",
    vendor: `The number of ${release} proves nothing, because vendors backport fixes.`,
    unlisted: `The catalogue does not cover ${release}.`,
    partial: `${release} has it, but the log lacks the records that would rule out other causes.`,
  };
  return `This resembles the known bug ${id}: ${title}. ${reasons[doubt]}`;
}

export function startText({ startMs, startUncertaintyMs }: Incident): string {
  const margin = (startUncertaintyMs ?? 0) >= 100 ? ` (give or take ${durationText(startUncertaintyMs ?? 0)})` : '';
  return dateTimeText(startMs) + margin;
}

export interface Summary {
  readonly word: string;
  readonly tone: Verdict['tone'];
  readonly text: string;
  readonly reasons: readonly string[];
}

/** The headline of logs without an incident or a problem. This is the only all-clear. */
export function quietSummary({ verdict, doubts, excluded }: Explanation): Summary | undefined {
  const period = excluded > 0 ? ' in the specified period' : '';
  if (verdict === 'cannot-tell') {
    const text = `No failover or error was recognized${period}, but that does not show that the cluster is healthy:`;
    return { word: 'Cannot tell', tone: 'warn', text, reasons: doubts };
  }
  if (verdict !== 'healthy') return undefined;
  const text = `These logs show an active NameNode, no failover and no unresolved error${period}.`;
  return { word: 'No incident', tone: 'good', text, reasons: [] };
}

/** How often and when: `3 records, 2024-01-31 12:00:00 to 14:00:00`. */
export function extentText({ count, startMs, endMs }: Problem): string {
  const records = count === 1 ? [] : [`${count.toLocaleString('en-US')} records`];
  return [...records, ...(startMs === null ? [] : [spanText(startMs, endMs ?? startMs)])].join(', ');
}

function spanText(fromMs: number, toMs: number): string {
  const [from, to] = [dateTimeText(fromMs), dateTimeText(toMs)];
  return from === to ? from : `${from} to ${from.slice(0, -8) === to.slice(0, -8) ? to.slice(-8) : to}`;
}

export const problemTitle = ({ cause }: Problem): string => `Problem${cause === null ? '' : `: ${cause}`}`;
export const FAILURE_TITLE = 'The last failed attempt ended with';

/** The record that ended a failed takeover, unless a cause already quotes it. */
export function unquotedFailure({ failure, claims }: Incident, quoted = Infinity): readonly Evidence[] {
  const shown = claims.flatMap(({ part, evidence }) =>
    part === 'consequence' ? [] : quotesOf(evidence).slice(0, quoted),
  );
  return failure === null || shown.some((each) => isSameRecord(each, failure)) ? [] : [failure];
}

/** A record with several known messages is cited once for each, but quoted once. */
export const quotesOf = (evidence: readonly Evidence[]): Evidence[] =>
  [...groupBy(evidence, ({ file, line }) => `${file}:${line}`).values()].flatMap((own) => {
    const text = [...new Set(own.flatMap((each) => each.text.split('\n')))].join('\n');
    return own.slice(0, 1).map((first) => ({ ...first, text }));
  });

export const isSameRecord = (a: Evidence, b: Evidence): boolean => a.file === b.file && a.line === b.line;

/** The condition that a claim shows, and what it leaves open. */
export function remarksOf({
  condition,
  candidates = [],
  missingLogs,
  knownBug,
}: Pick<Claim, 'condition' | 'missingLogs' | 'knownBug'> & Partial<Pick<Claim, 'candidates'>>): string[] {
  return [
    ...(knownBug === undefined ? [] : [bugText(knownBug)]),
    ...(condition === null ? [] : [`Condition: ${condition.name}. ${condition.consequence}`]),
    ...(candidates.length > 0 ? [`Candidates: ${candidates.join(', ')}.`] : []),
    ...(missingLogs.length > 0 ? [`Check next: ${missingLogs.join('; ')}.`] : []),
  ];
}

export const sourceOf = ({ file, line }: Setting): string => (file === null ? 'default' : `${basename(file)}:${line}`);

export function waitText({ key, valueMs, count }: IncidentWait, { settings }: ExplainedIncident): string {
  const setting = settings.find((each) => each.key === key);
  const ms = valueMs ?? setting?.valueMs ?? null;
  const source = setting !== undefined && (setting.valueMs ?? ms) === ms ? [sourceOf(setting)] : [];
  const remarks = [...source, ...(count > 1 ? [`${count} times`] : [])].join(', ');
  return `${key}${ms === null ? '' : ` = ${durationText(ms)}`}${remarks === '' ? '' : ` (${remarks})`}`;
}

export function predictionText({ durationMs, apacheAddsMs, title, runs, meaning }: IncidentPrediction): string {
  const figure = durationMs === null ? 'no takeover' : durationText(durationMs);
  const added =
    durationMs === null || apacheAddsMs === 0 ? '' : `, plus up to ${durationText(apacheAddsMs)} on Hadoop,`;
  return `${figure}${added} for "${title}" (median of ${runs} simulated runs${meaning === null ? '' : `; ${meaning}`})`;
}

export type Cite = (place: Pick<Evidence, 'file'> & { readonly line?: number }) => string;

/** Cites `file:line` without the directories that all logs share. */
export function citer({ input: { logs } }: Explanation): Cite {
  let prefix = logs[0]?.file.replace(/[^/!]*$/, '') ?? '';
  while (!logs.every(({ file }) => file.startsWith(prefix))) prefix = prefix.replace(/[^/!]*[/!]$/, '');
  return ({ file, line }) => (file.startsWith(prefix) ? file.slice(prefix.length) : file) + (line ? `:${line}` : '');
}

function clockOffsetText(
  { daemons, reference, offsetMs, uncertaintyMs, zoneMs, evidence }: ClockOffset,
  cite: Cite,
): string {
  const amount = `${uncertaintyMs === null ? 'at least ' : ''}${durationText(Math.abs(offsetMs))}`;
  const margin = uncertaintyMs === null ? '' : `, give or take ${durationText(uncertaintyMs)}`;
  const zone = zoneMs === 0 ? '' : ` ${Math.abs(zoneMs) / 3_600_000} h of it may be a time zone.`;
  const sources = evidence.length === 0 ? '' : ` (${evidence.slice(0, 2).map(cite).join(', ')})`;
  const direction = offsetMs > 0 ? 'ahead of' : 'behind';
  const offset = `The clock of ${daemons.join(', ')} is ${amount} ${direction} ${reference}'s`;
  return `${offset}${margin}${sources}.${zone} Times are corrected.`;
}

export function unreadText({ file, reason, lines, count = 0 }: Unread, cite: Cite): string {
  if (lines === undefined) return `${cite({ file })}: ${reason}`;
  const more = count > lines.length ? ` and ${count - lines.length} more` : '';
  return `${cite({ file })}, ${count === 1 ? 'line' : 'lines'} ${lines.join(', ')}${more}: ${reason}`;
}

export function inputText({ input: { files, lines, logs } }: Explanation): string {
  const times = logs.flatMap(({ firstMs, lastMs }) => (firstMs === null ? [] : [firstMs, lastMs ?? firstMs]));
  times.sort((a, b) => a - b);
  const span = times[0] === undefined ? 'no timestamps' : spanText(times[0], times.at(-1) ?? 0);
  return `${plural(files, 'file')}, ${lines.toLocaleString('en-US')} ${lines === 1 ? 'line' : 'lines'}, ${span}`;
}

export const LOG_COLUMNS = ['log', 'daemon', 'from', 'to'];

export function logRows({ input, daemons }: Explanation, cite: Cite): string[][] {
  return input.logs.map(({ file, label, firstMs, lastMs }) => [
    cite({ file }) + (label === null ? '' : ` (${label})`),
    daemons.flatMap(({ id, files }) => (files.includes(file) ? id : [])).join(', ') || '-',
    dateTimeText(firstMs),
    dateTimeText(lastMs),
  ]);
}

/** `m1: nn1, zkfc1 (no log)` for each host. */
export function hostTexts({ daemons }: Explanation): string[] {
  const fullName = (host: string): string => daemons.find((each) => each.host?.startsWith(`${host}.`))?.host ?? host;
  return [...groupBy(daemons, ({ host }) => (host === null ? 'unknown host' : fullName(host)))].map(
    ([host, own]) => `${host}: ${own.map(({ id, files }) => (files.length === 0 ? `${id} (no log)` : id)).join(', ')}`,
  );
}

/** The remarks on the input as a whole. */
export const inputNotes = ({ clocks, notes }: Explanation, cite: Cite): string[] => [
  ...clocks.map((clock) => clockOffsetText(clock, cite)),
  ...notes,
];

export const TIMELINE_COLUMNS = ['time', 'daemon', 'event', 'source'];
export const DRAFT_TITLE = 'HDFS HA post-mortem (draft)';
export const DRAFT_NOTICE =
  "Generated by halab explain. Times are on the logs' clock. Check the cited lines before you publish it.";

export function titleOf(incident: ExplainedIncident): string {
  const { word, figure } = verdictOf(incident);
  return [`Incident ${incident.number}: ${word.toLowerCase()} ${figure}`.trimEnd(), ...qualifiersOf(incident)].join(
    ', ',
  );
}
