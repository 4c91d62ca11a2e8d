/**
 * `halab predict`: from a configuration, how long each kind of failure will take and why, and what is to be found fault
 * with before production does.
 */
import { predict, quantity } from '../../api/predict.js';
import { wholeNumber } from '../../api/arguments.js';
import { LabError } from '../../base/errors.js';
import type { Profile } from '../../config/profile.js';
import { checkDestinations } from '../../explain/output/destinations.js';
import type { FailureName } from '../../predict/failure-name.js';
import { failsStrictCheck } from '../../predict/findings.js';
import { plotOf } from '../../predict/plot.js';
import { hasFailedRuns } from '../../predict/predict.js';
import { interruptible } from '../interrupt.js';
import { budgetText } from '../predict-budget-text.js';
import { resultText, reviewText, subjectText } from '../predict-text.js';
import { progressLine } from '../progress-line.js';
import type { Report } from '../../predict/prediction.js';
import { shapeOf } from '../shape-options.js';
import { clearJunit, textStyle, writeOutput } from '../text-output.js';
import { Exit, notice, print, printJson } from '../../tools/shared/terminal.js';

export interface PredictCommandOptions {
  readonly failure?: readonly FailureName[];
  readonly runs: string;
  readonly seed: string;
  readonly profile?: Profile;
  readonly hadoop?: string;
  readonly zookeeper?: string;
  readonly namespaceSize?: string;
  readonly editRate?: string;
  readonly vary?: string;
  readonly svg?: string;
  readonly set?: Readonly<Record<string, string>>;
  readonly maxOutage?: readonly string[];
  readonly measure?: true;
  readonly html?: string;
  readonly markdown?: string;
  readonly junit?: string;
  readonly ns?: string;
  readonly findings?: true;
  readonly verbose?: true;
  readonly strict?: true;
  readonly jobs?: string;
  readonly json?: true;
}

const WIDEST = 100;

const isSimulated = ({ runs, hosts }: Report): boolean => runs > 0 && hosts > 0;

/** Whether one of the files is the standard output. Throws LabError `USAGE`. */
function checkOutputs(options: PredictCommandOptions): boolean {
  const refuse = (problem: string, remedy: string): never => {
    throw new LabError('USAGE', problem, { remedy });
  };
  if (options.svg !== undefined && options.vary === undefined) refuse('--svg requires --vary', 'add --vary KEY=a..b');
  if (options.junit !== undefined && options.maxOutage === undefined)
    refuse('--junit requires --max-outage', 'Add a budget, such as --max-outage 30s.');
  if ((options.html ?? options.markdown) !== undefined && options.vary !== undefined)
    refuse('--html and --markdown cannot be combined with --vary', 'Use --svg for a chart of the values.');
  return checkDestinations(options).includes('-');
}

async function writeOutputs(report: Report, options: PredictCommandOptions, startedAtMs: number): Promise<void> {
  const { html, markdown, junit, svg } = options;
  if (svg !== undefined && report.varied !== undefined) await writeOutput(svg, plotOf(report.varied, report.hadoop));
  if (html !== undefined)
    await writeOutput(html, (await import('../../predict/output/html.js')).predictionHtml(report));
  if (markdown !== undefined)
    await writeOutput(markdown, (await import('../../predict/output/markdown.js')).predictionMarkdown(report));
  if (junit === undefined) return;
  const { predictionJunit } = await import('../../predict/output/junit.js');
  await writeOutput(junit, predictionJunit(report, startedAtMs, Date.now() - startedAtMs));
}

export async function predictCommand(source: string, options: PredictCommandOptions): Promise<number> {
  const hasText = !checkOutputs(options);
  await clearJunit(options.junit);
  const style = textStyle();
  const columns = Math.min(style.width, WIDEST);
  const isBrief = options.verbose !== true;
  const progress = progressLine();
  const { config, zoo } = shapeOf({ set: options.set ?? {} });
  const startedAtMs = Date.now();
  const run = (signal?: AbortSignal): Promise<Report> =>
    predict(source, {
      config,
      zoo,
      signal,
      profile: options.profile,
      hadoop: options.hadoop,
      zookeeper: options.zookeeper,
      namespaceSize: quantity('--namespace-size', options.namespaceSize),
      editRate: quantity('--edit-rate', options.editRate),
      nameservice: options.ns,
      failures: options.failure,
      runs: options.findings === true ? 0 : wholeNumber('--runs', options.runs, 1, 'runs'),
      seed: wholeNumber('--seed', options.seed, 0),
      jobs: options.jobs === undefined ? undefined : wholeNumber('--jobs', options.jobs, 1, 'jobs'),
      vary: options.vary,
      maxOutage: options.maxOutage,
      measure: options.measure,
      onFindings: (head) => {
        if (hasText) print(isSimulated(head) ? subjectText(head, columns) : reviewText(head, columns, isBrief));
      },
      onProgress: (done, all) => progress.show(`${done} of ${all} simulated runs`),
      onSearch: (runs) => progress.show(`searching the timers: ${runs} simulated runs`),
      onMeasure: (text) => {
        progress.clear();
        notice(text);
      },
    });
  const report = await (options.measure === true ? interruptible(run) : run());
  progress.clear();
  if (options.json === true) printJson(report);
  else if (hasText && isSimulated(report)) print(resultText(report, { ...style, width: columns }, isBrief));
  else if (hasText && report.budget !== undefined) print(`\n${budgetText(report, columns)}`);
  await writeOutputs(report, options, startedAtMs);
  const strict = options.strict === true && report.findings.some(failsStrictCheck);
  const failed = hasFailedRuns(report);
  if (failed) notice('halab: the prediction is incomplete: runs failed or could not start (see above)');
  return strict || failed || report.budget?.isMet === false ? Exit.FAILED : Exit.OK;
}
