/** A prediction in words for a terminal: times, the phases with the keys that govern them, findings. */
import { FAILURE_NAMES } from '../predict/failure-name.js';
import { failureOf } from '../predict/failure.js';
import { SEVERITIES, type Finding } from '../predict/finding.js';
import { additionOf, type Addition } from '../predict/apache.js';
import type { Governing, Predicted, Report, Varied } from '../predict/prediction.js';
import type { Outcome } from '../predict/sample.js';
import {
  assumptionsOf,
  oneLine,
  outageCells,
  runErrors,
  seconds as number,
  shortPath,
  whereText,
  worstFirst,
} from '../predict/output/words.js';
import { addKnownBugs } from '../bugs/review-text.js';
import { PLAIN_STYLE, TextPage, type TextStyle } from '../report/text-page.js';
import { PHASE_WORDS, phaseWords, plural } from '../report/words.js';
import { table } from '../tools/shared/terminal.js';
import { budgetText, tableText } from './predict-budget-text.js';

/** Phases shorter than this say nothing. */
const WORTH_MS = 100;
const LATE_MS = 500;
const BAR_COLUMNS = 30;
/** The brief form names the keys of a phase that takes at least this long. */
const SLOW_MS = 1000;

const MORE_FINDINGS = 'Add --verbose for the effect of each finding, and the remedies of notes.';
const MORE_DETAIL = 'Add --verbose for the phases of each failure, and the details of each finding.';

/** The line that names what was simulated. */
export function subjectText({ source, nameservice, profile, hosts, runs, seed }: Report, columns: number): string {
  const what = hosts === 0 ? '' : `: nameservice ${nameservice ?? '-'}, ${plural(hosts, 'host')}, profile ${profile}`;
  const how =
    runs === 0 || hosts === 0 ? '' : `; ${plural(runs, 'simulated run')} each, seeds ${seed}..${seed + runs - 1}`;
  return wrapped(`${source}${what}${how}`, columns, '');
}

const assumptionsText = (report: Report, columns: number): string =>
  assumptionsOf(report)
    .map((note) => wrapped(note, columns, '  '))
    .join('\n');

/** The whole output if nothing was simulated. */
export function reviewText(report: Report, columns: number, isBrief: boolean): string {
  return [
    ...[findingsText(report, columns, isBrief), bugsText(report, columns, isBrief)].flatMap((text) =>
      text === '' ? [] : [text, ''],
    ),
    subjectText(report, columns),
    assumptionsText(report, columns),
    ...(isBrief && report.findings.length > 0 ? [wrapped(MORE_FINDINGS, columns, '')] : []),
  ].join('\n');
}

/** What follows the subject. With a varied key, its tables come first, and findings are counted. */
export function resultText(report: Report, style: TextStyle, isBrief: boolean): string {
  const { varied, scale, findings, budget } = report;
  const { width } = style;
  const predicted = worstFirst(report);
  const assumptions = assumptionsText(report, width);
  const parts =
    varied === undefined
      ? [
          outagesText(report, width),
          ...runErrors(report).map((error) => wrapped(error, width, '')),
          assumptions,
          ...(isBrief
            ? [
                budget === undefined ? slowPhasesText(predicted, width) : '',
                findingsText(report, width, true),
                bugsText(report, width, true),
                wrapped(MORE_DETAIL, width, ''),
              ]
            : [findingsText(report, width, false), bugsText(report, width, false), phasesText(predicted, style)]),
          budgetText(report, width),
        ]
      : [
          variedText(varied),
          assumptions,
          countsText(findings),
          bugsText(report, width, true),
          ...additionsText('A takeover on Apache adds:', scale.growth.map(additionOf), style),
        ];
  return `\n${parts.filter((part) => part !== '').join('\n\n')}`;
}

// --- times

const NAME_COLUMNS = Math.max(...FAILURE_NAMES.map((name) => name.length));
const NOT_RESUMED = 'over 2 min';

/** The table of outages. It describes each failure if there is room. */
function outagesText(report: Report, columns: number): string {
  if (report.predicted.length === 0) return '';
  const titles = ['what happens', ...worstFirst(report).map(({ title }) => title)];
  const cells = outageCells(report);
  const wide = tableText(cells.map((row, index) => [...row, titles[index] ?? '']));
  if (wide.split('\n').every((line) => line.length <= columns)) return wide;
  const pause = report.predicted.find(({ failure }) => failure === 'gc-pause');
  return [tableText(cells), pause === undefined ? [] : `(${pause.failure} is ${pause.title})`].flat().join('\n');
}

/** The simulated runs of a failure, without what Apache's daemons add. */
function runsText({ outage, runs, limitMs }: Outcome): string {
  const count = outage?.count ?? 0;
  const rest =
    count < runs ? [`${runs - count} of ${runs} runs did not end within ${Math.round(limitMs / 1000)} s`] : [];
  const times = outage && `${number(outage.least)} to ${number(outage.most)} s, median ${number(outage.median)} s`;
  return [times ?? [], rest].flat().join('; ');
}

// --- phases

/** What to tune: for each failure, the first key with an effect on its longest phase. */
function slowPhasesText(predicted: readonly Predicted[], columns: number): string {
  const lines = predicted.flatMap(({ failure, outcome, governed, withoutWrites }) => {
    if (withoutWrites.kind !== 'ends' || (outcome.outage?.most ?? 0) < SLOW_MS) return [];
    const [longest] = outcome.phases.toSorted((a, b) => b.spread.median - a.spread.median);
    const key = governed.find(({ phase }) => phase === longest?.phase)?.keys.find(({ unseen }) => !unseen);
    if (longest === undefined || key === undefined || longest.spread.median < SLOW_MS) return [];
    const { name } = phaseWords({ graceful: failure === 'graceful-failover' }, longest.phase);
    const text = `${name} ${number(longest.spread.median)} s: ${key.key}=${oneLine(key.value)}`;
    return [wrapped(text, columns, `  ${failure.padEnd(NAME_COLUMNS)}  `)];
  });
  return lines.length === 0 ? '' : ['Longest phases, and a key that governs each:', ...lines].join('\n');
}

function phasesText(predicted: readonly Predicted[], style: TextStyle): string {
  const timed = predicted.filter(({ outcome }) => outcome.runs > 0);
  const blocks = timed.map((one) => {
    const { title, meaning, outcome, governed, additions } = one;
    const page = new TextPage(style);
    const addRow = (name: string, time: string, bar: string, keys: readonly Governing[]): void => {
      page.line(`  ${name.padEnd(9)}${time.padStart(7)}  ${bar}`);
      for (const key of keys) page.paragraph('    ', keyText(key));
    };
    for (const { phase, spread } of outcome.phases) {
      const isSlowerOnApache = phase === 'detect' && additions.some((addition) => addition.phase === phase);
      if (spread.median < WORTH_MS && !isSlowerOnApache) continue;
      const bar = page.bar(spread.median / Math.max(1, spread.median, outcome.total?.median ?? 0), BAR_COLUMNS);
      const keys = governed.find((each) => each.phase === phase)?.keys ?? [];
      addRow(
        phaseWords({ graceful: one.failure === 'graceful-failover' }, phase).name,
        `${number(spread.median)} s`,
        bar,
        keys,
      );
    }
    const late = lateText(outcome);
    if (late !== undefined) addRow('client', late, '', one.applicationKeys);
    if (meaning !== undefined) page.paragraph('  The phases: ', meaning);
    page.paragraph('  Without writes: ', runsText(outcome));
    return `${one.failure}: ${title}\n${page.toString()}`;
  });
  return [
    ...(blocks.length === 0 ? [] : ['Phases and the keys that govern them', ...blocks]),
    ...additionsText(
      "Apache's daemons add:",
      timed.flatMap((one) => one.additions),
      style,
    ),
  ].join('\n\n');
}

function additionsText(heading: string, additions: readonly Addition[], { width }: TextStyle): readonly string[] {
  const lines = additions.map(
    ({ phase, leastMs, mostMs, why, extrapolated }) =>
      `${PHASE_WORDS[phase].name} +${number(leastMs)} to ${number(mostMs)} s${extrapolated ? '*' : ''}: ${why}`,
  );
  return lines.length === 0
    ? []
    : [[heading, ...[...new Set(lines)].map((line) => wrapped(line, width, '  '))].join('\n')];
}

/** Where an application that was connected waits longer than HDFS takes. */
function lateText({ application: { waited, spread }, total }: Outcome): string | undefined {
  if (waited === 0 || total === undefined) return undefined;
  if (spread === undefined) return NOT_RESUMED;
  const lateMs = spread.median - total.median;
  return lateMs > LATE_MS ? `+${number(lateMs)} s` : undefined;
}

function keyText({ key, value, line, file, source, unseen }: Governing): string {
  const where = file === undefined || line === undefined ? source : `${shortPath(file)}:${line}`;
  return `${key}=${oneLine(value)} (${where}${unseen ? '; no effect in these runs' : ''})`;
}

// --- a varied key

const ABORT_TIMES = ': down until a repair. The active aborts after';

function variedText({ key, failures }: Varied): string {
  return failures
    .map(
      ({ failure, title, points }) =>
        `${title}${failureOf(failure).measured === 'end' ? ABORT_TIMES : ''}\n${table([
          [`  ${key}`, 'P5', 'MEDIAN', 'P95', 'RUNS'],
          ...points.map(({ value, outcome, error }) => [
            `  ${value}`,
            ...(outcome.total === undefined
              ? ['-', error ?? 'never', '-']
              : [outcome.total.p5, outcome.total.median, outcome.total.p95].map((ms) => `${number(ms)} s`)),
            outcome.ended === outcome.runs ? String(outcome.runs) : `${outcome.ended} of ${outcome.runs}`,
          ]),
        ])}`,
    )
    .join('\n\n');
}

// --- findings

/**
 * The user's own settings come before the defaults that they keep. `isBrief` reduces notes to their titles, and the
 * other findings to where and what to change.
 */
function findingsText({ findings, hadoop }: Report, columns: number, isBrief: boolean): string {
  const headings = { files: 'In your files:', defaults: `Defaults that your files keep (Hadoop ${hadoop}):` };
  const gap = isBrief ? '\n' : '\n\n';
  const sections = Object.entries(headings).flatMap(([origin, heading]) => {
    const all = findings.filter((finding) => finding.origin === origin);
    const texts = all.map((finding) => (isBrief ? briefFindingText : findingText)(finding, columns));
    return all.length === 0 ? [] : [[heading, ...texts].join(gap)];
  });
  return [countsText(findings), ...sections].join('\n\n');
}

function bugsText({ knownBugs, nameservice }: Report, width: number, isBrief: boolean): string {
  const page = new TextPage({ ...PLAIN_STYLE, width });
  const named = knownBugs.flatMap(({ bugs }) => bugs.flatMap(({ nameservices }) => nameservices));
  addKnownBugs(page, knownBugs, { isVerbose: !isBrief, isFederated: named.some((each) => each !== nameservice) });
  return page.toString();
}

function briefFindingText({ id, severity, title, why, where, remedy }: Finding, columns: number): string {
  const heading = wrapped(title, columns, `${severity}: `);
  if (severity === 'note') return heading;
  const lines = [
    ...where.filter(({ file }) => file !== undefined).map(whereText),
    // The title of a refusal does not say who refuses the value.
    ...(severity === 'error' || id === 'refused' ? [why] : []),
  ];
  return [heading, ...lines.map((line) => wrapped(line, columns, '  ')), wrapped(remedy, columns, '  Fix: ')].join(
    '\n',
  );
}

function countsText(findings: readonly Finding[]): string {
  if (findings.length === 0) return 'Findings: none';
  const counts = SEVERITIES.map((severity) => findings.filter((finding) => finding.severity === severity).length);
  const names = SEVERITIES.map((severity, index) => `${counts[index]} ${severity}${counts[index] === 1 ? '' : 's'}`);
  return `Findings: ${names.filter((_, index) => counts[index]! > 0).join(', ')}`;
}

function findingText({ severity, title, why, where, remedy, condition }: Finding, columns: number): string {
  return [
    wrapped(`${severity}: ${title}`, columns, ''),
    ...where.map((each) => wrapped(whereText(each), columns, '  ')),
    wrapped(`Condition: ${condition.name}`, columns, '  '),
    wrapped(why, columns, '  '),
    wrapped(`Fix: ${remedy}`, columns, '  '),
  ].join('\n');
}

function wrapped(text: string, width: number, lead: string): string {
  const page = new TextPage({ ...PLAIN_STYLE, width });
  const [first = '', ...rest] = text.split('\n');
  page.paragraph(lead, first);
  // A line that is indented by four columns belongs to a command, which must stay as it is.
  for (const line of rest)
    if (line.startsWith('    ')) page.line(line.padStart(line.length + lead.length - 2));
    else page.paragraph(' '.repeat(lead.length), line.trimStart());
  return page.toString();
}
