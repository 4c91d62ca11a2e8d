/** The cells and sentences that every form of a prediction shares. */
import { basename, isAbsolute, relative } from 'node:path';
import { durationText } from '../../base/duration.js';
import { xmlText } from '../../base/xml-text.js';
import { COMMAND_LINE } from '../../config/hadoop/load.js';
import { PHASE_WORDS, plural } from '../../report/words.js';
import type { Advice, Change, Obstacle } from '../advice.js';
import type { Judged } from '../budget.js';
import { failureOf, type PauseName } from '../failure.js';
import type { Where } from '../finding.js';
import type { Predicted, Report } from '../prediction.js';
import { addedMs, byWorst, isWithin, type Wait } from '../wait.js';

type Cells = readonly (readonly string[])[];
export type Changes = Extract<Advice, { isPossible: true }>;

/** `0`, `0.04`, `1.2`, `51`. */
export function seconds(ms: number): string {
  const value = ms / 1000;
  if (value < 0.005) return '0';
  return value < 0.1 ? value.toFixed(2) : value < 20 ? value.toFixed(1) : value.toFixed(0);
}

export function waitText({ kind, ms }: Wait): string {
  if (ms === undefined) return kind === 'repair' ? 'until a repair' : 'unknown';
  return kind === 'longer' ? `over ${Math.floor(ms / 60_000)} min` : `${(ms / 1000).toFixed(1)} s`;
}

export const worstFirst = ({ predicted }: Report): readonly Predicted[] =>
  predicted.toSorted((a, b) => byWorst(a.withoutWrites, b.withoutWrites));

export const judgedOf = ({ budget }: Report, failure: Predicted['failure']): Judged | undefined =>
  budget?.failures.find((each) => each.failure === failure);

const budgetText = (judged: Judged | undefined): string =>
  judged === undefined ? 'not judged' : `${durationText(judged.budgetMs)} ${judged.isMet ? 'met' : 'MISSED'}`;

/** The titles, and a row for each failure. The first cell is its id. */
export function outageCells(report: Report): Cells {
  const [isMeasured, hasBudget] = [report.measuredOn !== undefined, report.budget !== undefined];
  const cells = (id: string, outage: string, measured: string, client: string, budget: string): readonly string[] =>
    [id, outage, isMeasured ? measured : [], client, hasBudget ? budget : []].flat();
  return [
    cells('failure', 'without writes', 'measured', 'client waits', 'budget'),
    ...worstFirst(report).map(({ failure, withoutWrites, measured = { kind: 'unknown' }, clientWait }) =>
      cells(
        failure,
        waitText(withoutWrites),
        waitText(measured),
        waitText(clientWait),
        budgetText(judgedOf(report, failure)),
      ),
    ),
  ];
}

/** Why a judged failure misses its budget, as the predicate of a sentence. */
export function missText({ predicted }: Report, { failure, budgetMs }: Judged): string {
  const row = predicted.find((each) => each.failure === failure);
  if (row === undefined) return 'could not be simulated';
  const isPredicted = !isWithin(row.withoutWrites, budgetMs);
  const wait = isPredicted ? row.withoutWrites : (row.measured ?? row.withoutWrites);
  if (wait.kind === 'unknown') return `could not be ${isPredicted ? 'simulated' : 'measured'}`;
  const length = `${wait.kind === 'repair' ? '' : 'for '}${waitText(wait)}`;
  const stops = isPredicted ? `stops writes ${length}` : `stopped writes ${length} when measured`;
  return `${stops}, and ${durationText(budgetMs)} is allowed`;
}

/** The verdict against the budget, or else the worst outage. The first sentence is the headline. */
export function verdictSentences(report: Report): readonly string[] {
  const { budget, findings } = report;
  const rows = worstFirst(report);
  const worst = rows.find(({ failure, lastsUntilRepair }) =>
    budget === undefined ? !lastsUntilRepair : judgedOf(report, failure) !== undefined,
  );
  const longest = worst && `${waitText(worst.withoutWrites)} (${worst.failure})`;
  if (budget === undefined)
    return [longest === undefined ? 'No outage was timed.' : `The longest outage that ends by itself is ${longest}.`];
  const rankOf = ({ failure }: Judged): number => rows.findIndex((row) => row.failure === failure);
  const missed = budget.failures.filter(({ isMet }) => !isMet).sort((a, b) => rankOf(a) - rankOf(b));
  const errors = findings.filter(({ severity }) => severity === 'error').length;
  const late = rows.filter(({ failure, clientWait }) => {
    const judged = judgedOf(report, failure);
    return judged?.isMet === true && !isWithin(clientWait, judged.budgetMs);
  });
  const [first] = missed;
  const verb = missed.length === 1 ? 'misses' : 'miss';
  return [
    budget.isMet ? 'The budget is met.' : 'The budget is missed.',
    ...(budget.isMet ? [`The longest outage that is judged is ${longest}.`] : []),
    ...(budget.failures.length === 0 ? ['None of the failures that it names can occur in this cluster.'] : []),
    ...(first === undefined
      ? []
      : [
          `${missed.length} of ${plural(budget.failures.length, 'failure')} ${verb} ` +
            `it. The worst is ${first.failure} (${failureOf(first.failure).title}): it ${missText(report, first)}.`,
        ]),
    ...(errors === 0 ? [] : [`The configuration has ${plural(errors, 'error')}, which the findings describe.`]),
    ...(late.length === 0
      ? []
      : [
          `A connected client waits longer than the budget for ${late.map(({ failure }) => failure).join(', ')}. ` +
            'That depends on its own settings, and is not judged.',
        ]),
  ];
}

/** What the times rest on. */
export function assumptionsOf(report: Report): readonly string[] {
  const { hadoop, hosts, runs, notes, varied, knownBugs, predicted, measuredOn } = report;
  const isChosen = knownBugs.some(({ product }) => product === 'hadoop');
  const mostMs = Math.max(0, ...predicted.map(({ failure, additions }) => addedMs(failure, additions)));
  const added = mostMs === 0 ? '' : `, plus up to ${seconds(mostMs)} s that Apache's daemons add`;
  return [
    ...(predicted.length === 0 ? [] : [`each time is the worst of the simulated runs${added}`]),
    ...(measuredOn === undefined ? [] : [`each measured time is one run on ${measuredOn}, on this machine`]),
    `assumes the defaults of Hadoop ${hadoop}${isChosen ? '' : '; --hadoop selects a release and lists its bugs'}`,
    ...(runs === 0 || hosts === 0 ? [] : [scaleText(report, varied !== undefined)]),
    ...notes,
  ];
}

function scaleText({ scale: { namespaceSize, editRate, growth } }: Report, isVaried: boolean): string {
  const small = 'the simulated times hold for a small, idle namespace';
  if (namespaceSize === 0 && editRate === 0)
    return `${small}; --namespace-size and --edit-rate add quota initialization and edit replay`;
  const [names, edits] = [namespaceSize, editRate].map((value) => value.toLocaleString('en-US'));
  const load = `${names} files and directories and ${edits} edits per second`;
  const basis = growth.some(({ extrapolated }) => extrapolated) ? ', which is extrapolated' : '';
  return isVaried ? `${small}; the last lines give the time for ${load}` : `that includes the time for ${load}${basis}`;
}

/** The first error of each failure's simulated and live runs. */
export const runErrors = ({ predicted }: Report): readonly string[] => [
  ...new Set(predicted.flatMap(({ error }) => (error === undefined ? [] : `a run failed: ${error}`))),
  ...predicted.flatMap(({ failure, measureError }) =>
    measureError === undefined ? [] : `${failure} could not be measured: ${measureError}`,
  ),
];

/** Relative where that is shorter to read. */
export function shortPath(file: string): string {
  const path = relative(process.cwd(), file);
  return isAbsolute(file) && !path.startsWith('..') ? path : file;
}

export const oneLine = (value = ''): string =>
  value
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '')
    .join(', ');

export function whereText({ key, value, file, line }: Where): string {
  const place = file === undefined ? 'default' : line === undefined ? shortPath(file) : `${shortPath(file)}:${line}`;
  const said = value === undefined ? (file === undefined ? `${key} is not set` : key) : `${key} = ${oneLine(value)}`;
  const isAbsent = file !== undefined && file !== COMMAND_LINE && line === undefined;
  return isAbsent ? `${place}: ${said} (not set there)` : `${place}: ${said}`;
}

/** A key that the user's files lack goes where Hadoop documents it. */
function placeOf({ from: { key, file, line } }: Change): { readonly file: string; readonly line?: number } {
  if (file !== undefined && line !== undefined && !file.endsWith('-default.xml')) return { file: basename(file), line };
  return { file: key.startsWith('dfs.') ? 'hdfs-site.xml' : 'core-site.xml' };
}

/** The properties to paste, by file. */
export function adviceXml({ changes }: Changes): string {
  // XML allows no "--" in a comment.
  const comment = (text: string): string => `<!-- ${xmlText(text).replace(/-(?=-)/g, '- ')} -->`;
  const propertyOf = (change: Change): readonly string[] => {
    const { line } = placeOf(change);
    return [
      `<property>${line === undefined ? '' : ` ${comment(`replaces the one on line ${line}`)}`}`,
      `  <name>${xmlText(change.from.key)}</name>`,
      `  <value>${change.value}</value>`,
      '</property>',
    ];
  };
  return [...Map.groupBy(changes, (change) => placeOf(change).file)]
    .map(([file, own]) => [comment(file), ...own.flatMap(propertyOf)].join('\n'))
    .join('\n\n');
}

export const adviceHeadline = ({ changes }: Changes): string =>
  `Changing ${plural(changes.length, 'setting')} brings the outages within the budget. ` +
  'The ZKFCs read their files when they start.';

export const changeText = ({ from, value, risk }: Change): string =>
  `${from.key}, from ${oneLine(from.value)} to ${value}: ${risk}`;

/** The failures whose outage changes. */
export function afterCells(report: Report, { after }: Changes): Cells {
  const rows = worstFirst(report).flatMap((before) => {
    const then = after.find(({ failure }) => failure === before.failure) ?? before;
    const [was, is] = [before.withoutWrites, then.withoutWrites];
    const isSame = was.kind === is.kind && Math.abs((was.ms ?? 0) - (is.ms ?? 0)) < 500;
    return isSame ? [] : [[before.failure, waitText(was), waitText(is), waitText(then.clientWait)]];
  });
  return [['failure', 'before', 'after', 'client then waits'], ...rows];
}

export const PAUSED: Readonly<Record<PauseName, string>> = {
  'gc-pause': 'the active NameNode',
  'zkfc-pause': "the active's ZKFC",
  'network-pause': "the active's network",
};

export const PAUSE_HEADING = 'The price is the longest pause that causes no failover';

export const pauseCells = ({ pauses }: Changes): Cells => [
  ['pause of', 'before', 'after'],
  ...pauses.map(({ pause, before, after }) => [PAUSED[pause], waitText(before), waitText(after)]),
];

export const OBSTACLE_HEADLINE = 'No safe change of the timers meets the budget.';

/** A sentence about the failure, and one about each thing that it still waits for. */
export function obstacleTexts(obstacle: Obstacle): readonly [string, ...string[]] {
  const { failure, withoutWrites, worstPhases, timers, stopsIn } = obstacle;
  const where = stopsIn && ` The failover does not get past the phase "${PHASE_WORDS[stopsIn].name}".`;
  if (withoutWrites.kind === 'repair')
    return [`${failure} lasts until a repair, whatever the timers are.${where ?? ''}`];
  const phases = worstPhases
    .filter(({ ms }) => ms >= 500)
    .map(({ phase, ms }) => `${PHASE_WORDS[phase].name} ${seconds(ms)} s`);
  return [
    `With every timer at its floor, ${failure} still takes ${waitText(withoutWrites)}` +
      `${phases.length === 0 ? '' : ` (${phases.join(', ')})`}.${where ?? ''}`,
    ...timers.map(({ key, value, whyNoLower }) => `${key}=${oneLine(value)}: ${whyNoLower}.`),
    ...(obstacle.addedMs > 0 ? [`Apache's daemons add up to ${seconds(obstacle.addedMs)} s.`] : []),
  ];
}

/** The shortest budget that the timers can meet, if there is one. */
export function reachableText(obstacles: readonly Obstacle[]): string | undefined {
  if (obstacles.some(({ withoutWrites }) => withoutWrites.kind !== 'ends')) return undefined;
  const ms = Math.max(...obstacles.map(({ withoutWrites }) => withoutWrites.ms ?? 0));
  return `A budget of ${Math.ceil(ms / 1000)} s for ${obstacles.length === 1 ? 'it' : 'them'} can be met.`;
}
