/** `halab completion SHELL` */
import { print } from '../../tools/shared/terminal.js';
import { SCRIPTS, type Shell } from '../completion/scripts.js';

export async function completionScript(shell: Shell): Promise<void> {
  print(SCRIPTS[shell]);
}
