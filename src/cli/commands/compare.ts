/** `halab compare A B`: two recorded runs side by side. */
import { readRecorded, reportedRun, type Recorded } from '../../report/recorded.js';
import { compareText } from '../../report/compare-text.js';
import { compareRuns } from '../../report/compare.js';
import type { PlaceOptions } from '../../tools/shared/place-options.js';
import { notice, printJson } from '../../tools/shared/terminal.js';
import { printPage, textStyle } from '../text-output.js';
import { chooseRun, labRuns } from '../lab-runs.js';

export async function compare(
  a: string,
  b: string,
  options: PlaceOptions & { json?: boolean; verbose?: boolean },
): Promise<void> {
  const runs = labRuns(options);
  const read = (name: string): Promise<Recorded> => readRecorded(runs.dir, chooseRun(runs, name, notice));
  const [first, second] = [await read(a), await read(b)];
  const rows = compareRuns(first.result, second.result);
  if (options.json === true) {
    printJson({ a: first.result.id, b: second.result.id, rows });
    return;
  }
  for (const { result, notes } of [first, second]) for (const note of notes) notice(`note: ${result.id}: ${note}`);
  printPage(compareText(reportedRun(first), reportedRun(second), textStyle(), options.verbose === true));
}
