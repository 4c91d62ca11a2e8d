/** A prediction in words for a terminal: times, the phases with the keys that govern them, findings. */
import { isAbsolute, relative } from 'node:path';
import { FAILURE_NAMES } from '../predict/failure-name.js';
import { failureOf } from '../predict/failure.js';
import { SEVERITIES, type Finding, type Where } from '../predict/finding.js';
import { additionOf, type Addition } from '../predict/apache.js';
import type { Governing, Predicted, Report, Varied } from '../predict/prediction.js';
import type { Outcome, Spread } from '../predict/sample.js';
import type { Scale } from '../predict/scale.js';
import { addKnownBugs } from '../bugs/review-text.js';
import { PLAIN_STYLE, TextPage, type TextStyle } from '../report/text-page.js';
import { PHASE_WORDS, phaseWords, plural } from '../report/words.js';
import { table } from '../tools/shared/terminal.js';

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

function assumptionsText({ hadoop, hosts, runs, scale, notes, varied, knownBugs }: Report, columns: number): string {
  const isChosen = knownBugs.some(({ product }) => product === 'hadoop');
  return [
    `assumes the defaults of Hadoop ${hadoop}${isChosen ? '' : '; --hadoop selects a release and lists its bugs'}`,
    ...(runs === 0 || hosts === 0 ? [] : [scaleText(scale, varied !== undefined)]),
    ...notes,
  ]
    .map((note) => wrapped(note, columns, '  '))
    .join('\n');
}

function scaleText({ namespaceSize, editRate }: Scale, isVaried: boolean): string {
  const small = 'the simulated times hold for a small, idle namespace';
  if (namespaceSize === 0 && editRate === 0)
    return `${small}; --namespace-size and --edit-rate add quota initialization and edit replay`;
  const [names, edits] = [namespaceSize, editRate].map((value) => value.toLocaleString('en-US'));
  const load = `${names} files and directories and ${edits} edits per second`;
  return `${small}; ${isVaried ? 'the last lines give' : 'ON APACHE includes'} the time for ${load}`;
}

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

/** What follows the subject and the rows. With a varied key, its tables come first, and findings are counted. */
export function tailText(report: Report, style: TextStyle, isBrief: boolean): string {
  const { predicted, varied, scale, findings } = report;
  const { width } = style;
  const assumptions = assumptionsText(report, width);
  const extrapolated = predicted.flatMap(({ additions }) => additions).filter((each) => each.extrapolated);
  const parts =
    varied === undefined
      ? [
          footnotesText(predicted, width),
          assumptions,
          ...(isBrief
            ? [
                slowPhasesText(predicted, width),
                findingsText(report, width, true),
                bugsText(report, width, true),
                ...errorsText(predicted, width),
                ...additionsText('* marks an extrapolation:', extrapolated, style),
                wrapped(MORE_DETAIL, width, ''),
              ]
            : [findingsText(report, width, false), bugsText(report, width, false), phasesText(predicted, style)]),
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

const TITLE_COLUMNS = Math.max(...FAILURE_NAMES.map((name) => failureOf(name).title.length));
const NAME_COLUMNS = Math.max(...FAILURE_NAMES.map((name) => name.length));
const NOT_RESUMED = 'not within 2 min';
/** Of each cell after the failure, with the gap that follows it. */
const CELL_COLUMNS = [10, 13, 14, NOT_RESUMED.length];

/** Whether the table has room for the failures' titles. Otherwise it has their names, as `--failure` takes them. */
const hasTitles = (columns: number): boolean => CELL_COLUMNS.reduce((a, b) => a + b, TITLE_COLUMNS + 2) <= columns;

const labelOf = ({ title, failure }: Predicted, columns: number): string => (hasTitles(columns) ? title : failure);

/** One row of the table, after the heading if it is the first. Columns are fixed, so rows can be printed one by one. */
export function rowText(predicted: Predicted, isFirst: boolean, columns: number): string {
  const row = (name: string, cells: readonly string[]): string => {
    const figures = cells.map((cell, index) => `${cell}  `.padEnd(CELL_COLUMNS[index] ?? 0)).join('');
    return `${name.padEnd(hasTitles(columns) ? TITLE_COLUMNS : NAME_COLUMNS)}  ${figures}`.trimEnd();
  };
  return [
    ...(isFirst ? ['', row('FAILURE', ['MEDIAN', 'P5-P95', 'ON APACHE', 'CLIENT RESUMES'])] : []),
    row(labelOf(predicted, columns), cellsOf(predicted)),
  ].join('\n');
}

function cellsOf({ outcome, additions, error, lastsUntilRepair }: Predicted): readonly string[] {
  const { total } = outcome;
  if (lastsUntilRepair && total !== undefined)
    return [`down until a repair; the active aborts after ${medianText(outcome)}`];
  return [
    error !== undefined && total === undefined ? 'unknown' : medianText(outcome),
    rangeText(total),
    additions.length === 0 || total === undefined ? '' : withApacheText(total, additions),
    applicationText(outcome),
  ];
}

/** Explains each `+`, which marks a median that leaves out runs without an end. */
function footnotesText(predicted: readonly Predicted[], columns: number): string {
  return predicted
    .flatMap((one) => {
      const { total, ended, runs, limitMs, application } = one.outcome;
      const { waited, spread } = application;
      const late = spread === undefined ? 0 : waited - spread.count;
      return [
        ...(total !== undefined && ended < runs
          ? [`${runs - ended} of ${runs} runs did not end within ${Math.round(limitMs / 1000)} s`]
          : []),
        ...(late > 0 ? [`${late} of ${waited} clients did not resume within 2 min`] : []),
      ].map((text) => wrapped(`${labelOf(one, columns)}: ${text}`, columns, '+ '));
    })
    .join('\n');
}

function medianText({ total, ended, runs, limitMs }: Outcome): string {
  if (total === undefined) return `never (${Math.round(limitMs / 1000)} s waited)`;
  return `${number(total.median)} s${ended < runs ? '+' : ''}`;
}

function withApacheText({ p5, p95 }: Spread, additions: readonly Addition[]): string {
  const mark = additions.some(({ extrapolated }) => extrapolated) ? '*' : '';
  return `${number(p5 + sum(additions, 'leastMs'))}-${number(p95 + sum(additions, 'mostMs'))} s${mark}`;
}

function rangeText(total: Spread | undefined): string {
  return total === undefined ? '' : `${number(total.p5)}-${number(total.p95)} s`;
}

function applicationText({ application: { waited, spread } }: Outcome): string {
  if (waited === 0) return '';
  if (spread === undefined) return NOT_RESUMED;
  return `${number(spread.median)} s${spread.count < waited ? '+' : ''}`;
}

const sum = <K extends string>(all: readonly Readonly<Record<K, number>>[], key: K): number =>
  all.reduce((total, each) => total + each[key], 0);

/** `0`, `0.04`, `1.2`, `51`. */
function number(ms: number): string {
  const value = ms / 1000;
  if (value < 0.005) return '0';
  return value < 0.1 ? value.toFixed(2) : value < 20 ? value.toFixed(1) : value.toFixed(0);
}

// --- phases

/** What to tune: for each failure, the first key with an effect on its longest phase. */
function slowPhasesText(predicted: readonly Predicted[], columns: number): string {
  const lines = predicted.flatMap(({ failure, outcome, governed }) => {
    const [longest] = outcome.phases.toSorted((a, b) => b.spread.median - a.spread.median);
    const key = governed.find(({ phase }) => phase === longest?.phase)?.keys.find(({ unseen }) => !unseen);
    if (longest === undefined || key === undefined || longest.spread.median < SLOW_MS) return [];
    const { name } = phaseWords({ graceful: failure === 'graceful-failover' }, longest.phase);
    const text = `${name} ${number(longest.spread.median)} s: ${key.key}=${oneLine(key.value)}`;
    return [wrapped(text, columns, `  ${failure.padEnd(NAME_COLUMNS)}  `)];
  });
  return lines.length === 0 ? '' : ['Longest phases, and a key that governs each:', ...lines].join('\n');
}

const errorsText = (predicted: readonly Predicted[], columns: number): readonly string[] =>
  [...new Set(predicted.flatMap(({ error }) => error ?? []))].map((error) =>
    wrapped(`a run failed: ${error}`, columns, ''),
  );

function phasesText(predicted: readonly Predicted[], style: TextStyle): string {
  const timed = predicted.filter(({ outcome }) => outcome.runs > 0);
  const blocks = timed.flatMap((one) => {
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
    if (meaning !== undefined) page.paragraph('  ', `Measured: ${meaning}`);
    const heading = hasTitles(style.width) ? title : `${one.failure}: ${title}`;
    return page.toString() === '' ? [] : [`${heading}\n${page.toString()}`];
  });
  return [
    ...(blocks.length === 0 ? [] : ['Phases and the keys that govern them', ...blocks]),
    ...errorsText(predicted, style.width),
    ...additionsText(
      'The column ON APACHE adds:',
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
  const where = file === undefined || line === undefined ? source : `${short(file)}:${line}`;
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

function whereText({ key, value, file, line }: Where): string {
  const place = file === undefined ? 'default' : line === undefined ? short(file) : `${short(file)}:${line}`;
  const said = value === undefined ? (file === undefined ? `${key} is not set` : key) : `${key} = ${oneLine(value)}`;
  return file !== undefined && line === undefined ? `${place}: ${said} (not set there)` : `${place}: ${said}`;
}

function oneLine(value: string | undefined): string {
  return (value ?? '')
    .trim()
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '')
    .join(', ');
}

/** Relative where that is shorter to read. */
function short(file: string): string {
  const path = relative(process.cwd(), file);
  return isAbsolute(file) && !path.startsWith('..') ? path : file;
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
