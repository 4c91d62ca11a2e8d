/** A lab whose configuration is no longer where it was. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { LabError } from '../base/errors.js';
import { bundledPath } from './plan/bundled.js';
import type { Lab } from './plan/plan.js';
import { labCommand } from './state/lab-command.js';

/** Whether a lab that was made from `before` may continue with the topology that the user has named. */
export function mayReplace(before: string, named: string): boolean {
  const gainsTopology = named === join(before, 'topology.yaml');
  return before === named || gainsTopology || !existsSync(before) || (bundledPath(before) ?? '') === bundledPath(named);
}

/** Throws LabError `CONFIG_MISSING` if the lab's topology is gone. */
export function checkStillThere(lab: Lab, source: string): void {
  if (existsSync(source)) return;
  throw new LabError('CONFIG_MISSING', `The lab in ${lab.dir} was made from ${source}, which no longer exists.`, {
    remedy: `If the files have moved, specify their path. The lab keeps its data: ${labCommand(lab, 'up NEW_PATH')}`,
  });
}
