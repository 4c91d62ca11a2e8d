/** `--allow-write` and `--unconfined`. The library reads them from its environment (cluster/confinement). */
import { delimiter, resolve } from 'node:path';
import { LabError } from '../base/errors.js';
import { embedding } from '../tools/shared/embedding.js';

export interface ConfinementOptions {
  readonly allowWrite?: readonly string[];
  readonly unconfined?: boolean;
}

export function applyConfinementOptions({ allowWrite = [], unconfined }: ConfinementOptions): void {
  const { env } = process;
  if (embedding.getStore() !== undefined && (unconfined || allowWrite.length > 0))
    throw new LabError('USAGE', '--allow-write and --unconfined cannot be used in the dashboard', {
      remedy: 'Run the command in a shell.',
    });
  const paths = allowWrite.map((path) => resolve(path));
  const unlistable = paths.find((path) => path.includes(delimiter));
  if (unlistable !== undefined)
    throw new LabError('USAGE', `--allow-write ${unlistable}: the path must not contain "${delimiter}"`, {
      remedy: 'Name a directory above it, or a link to it.',
    });
  if (paths.length > 0) env.HALAB_ALLOW_WRITE = [env.HALAB_ALLOW_WRITE || [], paths].flat().join(delimiter);
  if (unconfined) env.HALAB_UNCONFINED = '1';
}
