/** `halab explain PATH...`: diagnoses a cluster's logs, and writes reports of them. */
import { fstatSync } from 'node:fs';
import { wholeNumber } from '../../api/arguments.js';
import { explain, type ExplainOptions } from '../../api/explain.js';
import type { Drilled } from '../../api/reproduce.js';
import { LabError } from '../../base/errors.js';
import { shellWord } from '../../base/shell-word.js';
import { placeOf, runsDir } from '../../cluster/state/state-dir.js';
import { reproductionText } from '../../explain/drill/outcome.js';
import { identityOf, listFiles } from '../../explain/input/files.js';
import { sizeText } from '../../explain/input/limits.js';
import type { ReadProgress } from '../../explain/input/record.js';
import { checkDestinations, configurationFiles } from '../../explain/output/destinations.js';
import type { Explanation } from '../../explain/output/explanation.js';
import { explanationHtml } from '../../explain/output/html.js';
import { explanationMarkdown } from '../../explain/output/markdown.js';
import { explanationText } from '../../explain/output/text.js';
import { withDisplayNames } from '../../explain/sources/display-names.js';
import { TextPage } from '../../report/text-page.js';
import { commandEnv } from '../../tools/shared/embedding.js';
import { notice, printJson, writeOut } from '../../tools/shared/terminal.js';
import { progressLine } from '../progress-line.js';
import { printPage, textStyle, writeOutput } from '../text-output.js';

interface Options extends ExplainOptions {
  readonly incident?: string;
  readonly verbose?: boolean;
  readonly json?: boolean;
  readonly html?: string;
  readonly markdown?: string;
  readonly drill?: string;
  readonly record?: boolean;
}

const BAR_CELLS = 30;

export async function explainCommand(given: readonly string[], options: Options): Promise<void> {
  if (given.length === 0 && process.stdin.isTTY)
    throw new LabError('USAGE', 'no logs specified', {
      remedy: 'Name log files, directories or archives. To paste lines, run `halab explain -`.',
    });
  const paths = given.filter((path) => path !== '-');
  const usesStdin = given.length === 0 || given.includes('-');
  const number = options.incident === undefined ? undefined : wholeNumber('--incident', options.incident, 1);
  const outputs = checkDestinations(options, inputsOf(paths, usesStdin, options.conf));
  if (usesStdin && process.stdin.isTTY) notice('Paste the log lines, then press Ctrl-D on an empty line.');

  const progress = progressLine();
  const sources = usesStdin ? [...paths, { name: 'stdin', stream: process.stdin }] : paths;
  const onProgress = (read: ReadProgress): void => {
    if (read.bytes > 1024 * 1024) progress.show(progressText(read));
  };
  const found = select(await explain(sources, { ...options, onProgress }).finally(progress.clear), number);
  const isOnlyJson = options.json === true && outputs.length === 1 && options.record !== true;
  const explanation = isOnlyJson ? found : withDisplayNames(found);

  const drilled = options.drill === undefined ? undefined : await drillOf(explanation);
  const drill = drilled === undefined || drilled instanceof LabError ? null : drilled.reproduction;
  if (options.json === true) printJson(options.drill === undefined ? found : { ...found, drill });
  else if (!outputs.includes('-')) printPage(explanationText(explanation, textStyle(), options.verbose));
  if (options.markdown !== undefined) await writeOutput(options.markdown, explanationMarkdown(explanation));
  if (options.html !== undefined) await writeOutput(options.html, explanationHtml(explanation));
  if (options.record === true || options.drill !== undefined)
    await writeLast(explanation, options, outputs.includes('-'), drilled);
}

function inputsOf(paths: readonly string[], usesStdin: boolean, conf: string | undefined): Set<string> {
  const logs = listFiles(paths).files.map(({ identity }) => identity);
  return new Set([
    ...logs,
    ...(usesStdin ? [identityOf(fstatSync(0))] : []),
    ...(conf === undefined ? [] : configurationFiles(conf)),
  ]);
}

function progressText({ bytes, totalBytes }: ReadProgress): string {
  if (!totalBytes) return `Reading logs: ${sizeText(bytes)}`;
  const bar = new TextPage(textStyle(process.stderr)).bar(bytes / totalBytes, BAR_CELLS).padEnd(BAR_CELLS);
  return `Reading logs [${bar}] ${Math.floor((100 * bytes) / totalBytes)}% of ${sizeText(totalBytes)}`;
}

function select(explanation: Explanation, number: number | undefined): Explanation {
  if (number === undefined) return explanation;
  const incidents = explanation.incidents.filter((incident) => incident.number === number);
  if (incidents.length > 0) return { ...explanation, incidents };
  throw new LabError('USAGE', `--incident ${number}: no such incident`, { remedy: 'Omit --incident to list them.' });
}

/** The drill of the last incident, or the error that prevents it. The reports are written in either case. */
async function drillOf({ incidents }: Explanation): Promise<Drilled | LabError | undefined> {
  const incident = incidents.at(-1);
  if (incident === undefined) return undefined;
  const { reproduce } = await import('../../api/reproduce.js');
  return reproduce(incident).catch((error: unknown) => (error instanceof LabError ? error : Promise.reject(error)));
}

async function writeLast(
  explanation: Explanation,
  options: Options,
  isStdoutTaken: boolean,
  drilled?: Drilled | LabError,
): Promise<void> {
  const { record, drill } = options;
  const incident = explanation.incidents.at(-1);
  if (incident === undefined)
    throw new LabError(
      'NOT_FOUND',
      `${record ? '--record' : '--drill'}: no incident was found, so nothing was written`,
    );
  if (explanation.incidents.length > 1)
    notice(`using the last incident (${incident.number}); --incident N selects another`);
  if (record === true) {
    const { recordIncident } = await import('../../explain/output/recording.js');
    const id = await recordIncident(runsDir(placeOf({}, commandEnv())), explanation, incident);
    notice(`recorded; play it with: halab dash --replay ${id}`);
  }
  if (drilled instanceof LabError) throw drilled;
  if (drill === undefined || drilled === undefined) return;
  await writeOutput(drill, drilled.text, `; run it with: halab drill run ${shellWord(drill)} --sim`);
  const text = reproductionText(drilled.reproduction, incident);
  if (isStdoutTaken) notice(text);
  else writeOut(`\n${text}\n`);
}
