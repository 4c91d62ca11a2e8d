/** `halab show RUN`: a recorded run as text, or as a report. */
import { durationText } from '../../base/duration.js';
import { narrowed } from '../../base/event-json.js';
import { LabError } from '../../base/errors.js';
import { REDACTED } from '../../base/shown/forms.js';
import { labCommand } from '../../cluster/state/lab-command.js';
import { readRecorded, reportedRun, type Recorded, type ReportedRun } from '../../report/recorded.js';
import { htmlReport } from '../../report/html.js';
import { junitXml } from '../../report/junit.js';
import { markdown } from '../../report/markdown.js';
import { isWatch } from '../../report/outcome.js';
import { plainReport } from '../../report/text.js';
import { commandEnv } from '../../tools/shared/embedding.js';
import type { PlaceOptions } from '../../tools/shared/place-options.js';
import { notice, print, printJson } from '../../tools/shared/terminal.js';
import { checkDestinations } from '../../explain/output/destinations.js';
import { printPage, textStyle, writeOutput } from '../text-output.js';
import { readSeries } from '../../report/recorded-series.js';
import type { Series } from '../../report/rounds.js';
import { chooseRun, labRuns } from '../lab-runs.js';

const DAY_MS = 86_400_000;

interface ShowOptions extends PlaceOptions {
  readonly json?: boolean;
  readonly verbose?: boolean;
  readonly entries?: boolean;
  readonly outages?: boolean;
  readonly junit?: string;
  readonly markdown?: string;
  readonly html?: string;
  readonly drill?: string;
}

export async function show(names: readonly string[], options: ShowOptions): Promise<void> {
  checkDestinations({ ...options, json: false });
  const runs = labRuns(options);
  const { place, dir } = runs;
  const idOf = (name: string): string => chooseRun(runs, name, notice);
  if (options.outages === true) return (await import('./show-outages.js')).showOutages(place, names.map(idOf), options);
  const wanted = names.length === 0 ? ['latest'] : names;
  const files = [options.junit, options.markdown, options.html, options.drill].filter((file) => file !== undefined);
  if (wanted.length > 1 && (files.length !== 1 || options.junit === undefined || options.entries === true))
    throw new LabError('USAGE', 'several runs can only be combined with --junit FILE', {
      remedy: 'show the runs one at a time',
    });
  const all: Recorded[] = [];
  for (const name of wanted) all.push(await readRecorded(dir, idOf(name)));
  const [first] = all as [Recorded];
  const { result, notes, entries, state } = first;
  const series = readSeries(dir, result);
  const command = labCommand({ dir: place.dir, env: commandEnv() }, `show ${result.id}`);
  if (options.drill !== undefined) {
    if (result.replay === undefined)
      throw new LabError('USAGE', `run ${result.id} has no list of random faults`, {
        remedy: 'Use --drill with a finished run of a drill whose `storm` step drew faults.',
      });
    await writeOutput(options.drill, result.replay);
    if (result.replay.includes(REDACTED))
      notice(`${options.drill}: replace each ${REDACTED} with the value from the original drill before you run it`);
  }
  if (options.junit !== undefined) await writeOutput(options.junit, await junitOf(dir, all));
  if (options.markdown !== undefined) await writeOutput(options.markdown, markdown(result, notes, state, series));
  if (options.html !== undefined) await writeOutput(options.html, htmlReport(result, entries, notes, state, series));
  if (options.entries === true) for (const entry of entries) print(JSON.stringify(entry, narrowed));
  else if (options.json === true)
    printJson({ state, notes, damage: first.damage, ...result, ...(isWatch(result) ? { watched: true } : {}), series });
  else if (files.length === 0)
    printPage(
      plainReport(result, notes, { style: textStyle(), verbose: options.verbose, state, show: command, series }),
    );
  if (files.length > 0 || options.entries === true) for (const note of notes) notice(`note: ${note}`);
  if (names.length === 0 && options.json !== true && options.entries !== true)
    notice(ageNote(first, result.command !== undefined));
}

/** A round stands for all rounds of its series. */
async function junitOf(dir: string, named: readonly Recorded[]): Promise<string> {
  const reported: ReportedRun[] = [];
  const allSeries: Series[] = [];
  for (const recorded of named) {
    const series = readSeries(dir, recorded.result);
    if (series === undefined) reported.push(reportedRun(recorded));
    else if (!reported.some(({ id }) => id === recorded.result.id)) {
      allSeries.push(series);
      for (const id of series.recordings) reported.push(reportedRun(await readRecorded(dir, id)));
    }
  }
  return junitXml(reported, allSeries);
}

/** The latest run is easily mistaken for the result of whatever the user did last. */
function ageNote({ recordedAtMs }: Recorded, isOfScript: boolean): string {
  const ageMs = Math.max(0, Date.now() - recordedAtMs);
  const age = ageMs < 2 * DAY_MS ? durationText(ageMs, 0) : `${Math.floor(ageMs / DAY_MS)} days`;
  const note = `note: this run was recorded ${age} ago, and shows nothing later.`;
  return isOfScript ? note : `${note}\n      To record your own script, use \`halab kill-active --with COMMAND\`.`;
}
