/**
 * `halab predict`: from a configuration, how long each kind of failure will take and why, and what is to be found fault
 * with before production does. Nothing is started.
 */
import { writeFileSync } from 'node:fs';
import { predict } from '../../api/predict.js';
import { wholeNumber } from '../../api/arguments.js';
import { LabError } from '../../base/errors.js';
import type { Profile } from '../../config/profile.js';
import type { FailureName } from '../../predict/failure-name.js';
import { plotOf } from '../../predict/plot.js';
import { hasFailedRuns } from '../../predict/predict.js';
import { reportText } from '../predict-text.js';
import { Exit, notice, print, printJson } from '../../tools/shared/terminal.js';

export interface PredictCommandOptions {
  readonly failure?: readonly FailureName[];
  readonly runs: string;
  readonly seed: string;
  readonly profile?: Profile;
  readonly vary?: string;
  readonly svg?: string;
  readonly ns?: string;
  readonly findings?: true;
  readonly strict?: true;
  readonly jobs?: string;
  readonly json?: true;
}

const WIDEST = 110;

export async function predictCommand(source: string, options: PredictCommandOptions): Promise<number> {
  if (options.svg !== undefined && options.vary === undefined)
    throw new LabError('USAGE', '--svg draws a varied key: --vary is missing', {
      remedy: 'add --vary KEY=a..b',
    });
  const shown = progress();
  const report = await predict(source, {
    profile: options.profile,
    nameservice: options.ns,
    failures: options.failure,
    runs: options.findings === true ? 0 : wholeNumber('--runs', options.runs, 1, 'runs'),
    seed: wholeNumber('--seed', options.seed, 0),
    jobs: options.jobs === undefined ? undefined : wholeNumber('--jobs', options.jobs, 1, 'jobs'),
    vary: options.vary,
    onProgress: shown.tell,
  });
  shown.end();
  if (options.svg !== undefined && report.varied !== undefined) writeFileSync(options.svg, plotOf(report.varied));
  if (options.json === true) printJson(report);
  else print(reportText(report, Math.min(WIDEST, process.stdout.columns ?? WIDEST)));
  const strict = options.strict === true && report.findings.some(({ severity }) => severity === 'error');
  const failed = hasFailedRuns(report);
  if (failed) notice('halab: the prediction is incomplete: simulated runs failed or could not start (see above)');
  return strict || failed ? Exit.FAILED : Exit.OK;
}

/** On a terminal one line that is written over; elsewhere a line for each tenth. */
function progress(): { readonly tell: (done: number, all: number) => void; readonly end: () => void } {
  const live = process.stderr.isTTY === true;
  let tenth = 0;
  return {
    tell: (done, all) => {
      if (live) process.stderr.write(`\r${done} of ${all} simulated runs`);
      else if (Math.floor((10 * done) / all) > tenth) {
        tenth = Math.floor((10 * done) / all);
        notice(`${done} of ${all} simulated runs`);
      }
    },
    end: () => {
      if (live) process.stderr.write('\r\x1b[K');
    },
  };
}
