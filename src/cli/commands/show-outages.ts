/** `halab show --outages [RUN]`: the outages of the lab, or of a recorded run. */
import { openLiveArena } from '../../arena/live.js';
import { LabError } from '../../base/errors.js';
import { damageWarning } from '../../base/file-damage.js';
import { orElse } from '../../base/or-else.js';
import { openLab } from '../../cluster/lab.js';
import { runsDir, type LabPlace } from '../../cluster/state/state-dir.js';
import { outageListOf } from '../../dashboard/outage-list.js';
import { readLabOutages } from '../../dashboard/sources/lab-outages.js';
import { ReplaySource } from '../../dashboard/sources/replay.js';
import { outagesHtml } from '../../report/html-outages.js';
import { outageRecords, outagesText, type OutageList } from '../../report/outages.js';
import { readRecorded } from '../../report/recorded.js';
import { setExitCode } from '../../tools/shared/embedding.js';
import { Exit, notice, print, printJson } from '../../tools/shared/terminal.js';
import { writeOutput } from '../text-output.js';

interface NamedList {
  readonly name: string;
  readonly list: OutageList;
}

async function ofLab(place: LabPlace): Promise<NamedList> {
  const lab = openLab(place);
  const arena = openLiveArena(lab);
  const faults = orElse(() => arena.faults(), []);
  await arena.close();
  return { name: lab.plan.name, list: await readLabOutages(lab, faults) };
}

async function ofRun(place: LabPlace, name: string): Promise<NamedList> {
  const recorded = await readRecorded(runsDir(place), name);
  const source = new ReplaySource(recorded);
  source.seek(Infinity);
  return { name: recorded.result.id, list: outageListOf(source.scene()) };
}

export async function showOutages(
  place: LabPlace,
  [run, ...others]: readonly string[],
  { json, html }: { readonly json?: boolean; readonly html?: string },
): Promise<void> {
  if (others.length > 0)
    throw new LabError('USAGE', '--outages takes at most one run', { remedy: 'Show the runs one at a time.' });
  const { name, list } = await (run === undefined ? ofLab(place) : ofRun(place, run));
  if (html !== undefined) await writeOutput(html, outagesHtml(name, list));
  if (json === true)
    printJson({ name, keptSinceMs: list.sinceMs ?? null, damage: list.damage ?? [], outages: outageRecords(list) });
  else if (html === undefined) print(outagesText(list));
  else for (const damage of list.damage ?? []) notice(damageWarning(damage));
  if (list.damage?.length) setExitCode(Exit.FAILED);
}
