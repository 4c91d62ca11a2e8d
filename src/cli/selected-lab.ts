/** Opens the lab that a command line selects. cluster/registry.ts has the rule. */
import { LabError } from '../base/errors.js';
import { labExists, openLab, type Lab } from '../cluster/lab.js';
import { selectLab } from '../cluster/registry.js';
import { labSelection } from '../cluster/state/lab-command.js';
import type { Use } from '../commands/context.js';
import { commandEnv } from '../tools/shared/embedding.js';
import type { PlaceOptions } from '../tools/shared/place-options.js';
import { notice } from '../tools/shared/terminal.js';

/** Throws LabError `NO_LAB`, or `USAGE` for a guess that could destroy data. */
export function selectedLab(options: PlaceOptions, { destroys = false }: Use = {}): Lab {
  const { place, passedOver, others } = selectLab(options, commandEnv());
  if (passedOver !== undefined && labExists(passedOver)) {
    const doubt = 'The default lab is not running';
    if (destroys)
      throw new LabError('USAGE', `${doubt}, but lab ${place.name} is. This command destroys data.`, {
        remedy: `Select the lab with ${labSelection(passedOver)} or ${labSelection(place)}.`,
      });
    notice(`halab: ${doubt}; using lab ${place.name}.`);
  }
  mentionOthers(others);
  return openLab(place);
}

export function mentionOthers(dirs: readonly string[]): void {
  if (dirs.length === 0) return;
  const selections = dirs.map((dir) => labSelection({ dir })).join(' or ');
  notice(`halab: The default lab is not running. To select a running lab, add ${selections}.`);
}
