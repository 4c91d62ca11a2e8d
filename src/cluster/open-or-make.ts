/** Opens a lab for `halab up`, from its hosts' own files if it is built by hand, and otherwise from the user's. */
import { type LabOptions, labExists, type OpenedLab, openFromFiles, openLab } from './lab.js';
import { saveOtherUsers } from './state/other-users.js';
import type { LabPlace } from './state/state-dir.js';

/** Makes the lab if there is none. Rejects LabError of the configuration, or `OTHER_TOPOLOGY`. */
export async function openOrMakeLab(place: LabPlace, options: LabOptions = {}): Promise<OpenedLab> {
  const lab = labExists(place) ? openLab(place) : undefined;
  const opened = await (lab?.plan.byHand
    ? (await import('./by-hand-lab.js')).openFinished(lab, options)
    : openFromFiles(place, lab, options));
  saveOtherUsers(opened.lab.dir, options.allowOtherUsers);
  return opened;
}
