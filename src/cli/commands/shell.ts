/** `halab shell`. The parser drops `--`, so in `halab shell -- jps` the command arrives in the place of the host. */
import { LabError } from '../../base/errors.js';
import { machineData } from '../../cluster/confinement/confinement.js';
import { openLab } from '../../cluster/lab.js';
import { refreshPaths } from '../../cluster/paths/report.js';
import { selectLab } from '../../cluster/registry.js';
import { labSelection } from '../../cluster/state/lab-command.js';
import { notice } from '../../tools/shared/terminal.js';
import { shell, type ShellOptions } from '../../tools/hosts/shell.js';
import { applyConfinementOptions, type ConfinementOptions } from '../confinement-options.js';

/** Other commands would use a running named lab. The default lab's shell does not protect that one's storage paths. */
async function checkOtherLab(options: ShellOptions): Promise<void> {
  const { place, passedOver } = selectLab(options, process.env);
  if (passedOver === undefined || options.topology !== undefined) return;
  const running = openLab(place);
  await refreshPaths(running);
  if (machineData(running) !== undefined)
    throw new LabError('USAGE', `Lab ${place.name} is running, and this machine has data at its paths.`, {
      remedy: `Only its own shell protects that. Select ${labSelection(place)} or ${labSelection(passedOver)}.`,
    });
  notice(`halab: This is the default lab. For the running one, add ${labSelection(place)}.`);
}

export async function labShell(
  host: string | undefined,
  command: readonly string[],
  options: ShellOptions & ConfinementOptions,
): Promise<number> {
  const isHostOptional = process.argv.at(-2 - command.length) === '--';
  applyConfinementOptions(options);
  await checkOtherLab(options);
  return shell(host, command, { ...options, isHostOptional, confines: true });
}
