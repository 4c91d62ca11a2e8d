/** `halab down [--wipe] [--all]` */
import { relative } from 'node:path';
import { LabError } from '../../base/errors.js';
import { bringDownAt, type DownedAt } from '../../cluster/down.js';
import { knownLabs, selectLab, similarLab } from '../../cluster/registry.js';
import { labSelection } from '../../cluster/state/lab-command.js';
import { mentionImplied } from '../selected-lab.js';
import { commandEnv } from '../../tools/shared/embedding.js';
import type { PlaceOptions } from '../../tools/shared/place-options.js';
import { Exit, notice, print, printJson, report } from '../../tools/shared/terminal.js';

interface DownOptions extends PlaceOptions {
  readonly wipe?: boolean;
  readonly all?: boolean;
  readonly json?: boolean;
}

export async function down(options: DownOptions): Promise<number> {
  const one = (dir: string): Promise<DownedAt> =>
    bringDownAt(dir, { wipe: options.wipe === true, notice: (text) => notice(`halab: ${text}`) });
  if (options.all !== true) {
    const env = commandEnv();
    const { place, passedOver } = selectLab(options, env);
    // --wipe never deletes a lab that was only implied.
    const { dir } = options.wipe === true ? (passedOver ?? place) : place;
    if (passedOver !== undefined && dir === place.dir) mentionImplied(passedOver, place);
    const downed = await one(dir);
    if (options.json === true) printJson(jsonOf(downed));
    else print(textOf(downed));
    const meant = downed.name === undefined ? similarLab(dir, env) : undefined;
    if (meant !== undefined) notice(`halab: Did you mean --name ${meant}?`);
    const next = selectLab(options, env);
    const running = next.passedOver === undefined ? next.others : [next.place.dir];
    const selections = running.map((other) => labSelection({ dir: other, env })).join(' or ');
    if (running.length > 0) notice(`halab: Other labs are still running. To stop one, add ${selections}.`);
    return Exit.OK;
  }
  if (options.dir !== undefined || options.name !== undefined)
    throw new LabError('USAGE', '--all cannot be combined with --name or --dir', { remedy: 'Leave one of them out.' });
  const labs = knownLabs().filter(({ processes }) => processes > 0 || options.wipe === true);
  // A lab that cannot be stopped must not keep the others running.
  const results = await Promise.allSettled(labs.map(({ dir }) => one(dir)));
  const downed = results.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []));
  if (options.json === true) printJson(downed.map(jsonOf));
  else if (labs.length === 0) print('No lab is running.');
  else for (const each of downed) print(textOf(each, true));
  for (const result of results) if (result.status === 'rejected') report(result.reason);
  return downed.length === labs.length ? Exit.OK : Exit.FAILED;
}

function jsonOf({ name, dir, wiped, killed, strays, kept, trashed }: DownedAt): object {
  return {
    name,
    dir,
    wiped,
    killed,
    strays,
    ...(kept.length === 0 ? {} : { kept }),
    ...(trashed.length > 0 && { trashed }),
  };
}

function textOf({ name, dir, wiped, killed, strays, kept, trashed }: DownedAt, withDir = false): string {
  if (name === undefined && !wiped && strays.length === 0) return `no lab in ${dir}: nothing to stop`;
  const lab = name === undefined ? `the lab in ${dir}` : `lab ${name}${withDir && !wiped ? ` in ${dir}` : ''}`;
  const removed = kept.length === 0 ? `${dir} is removed` : `its state is removed from ${dir}`;
  return [
    `${lab} is down${wiped ? `, ${removed}` : ''}`,
    ...(killed.length > 0 ? [`  Killed after the stop timeout: ${killed.join(', ')}`] : []),
    ...(strays.length > 0 ? [`  Stopped without a pid file: ${strays.join(', ')}`] : []),
    ...(kept.length > 0 ? [`  Kept, because the lab did not create them: ${kept.join(', ')}`] : []),
    ...(trashed.length > 0 ? ['  Moved to the trash, because you may have supplied this data:'] : []),
    ...trashed.map(({ from, to }) => `    ${relative(dir, from)} -> ${to}`),
  ].join('\n');
}
