/** In a lab's shell, `hdfs` and `hadoop` follow the rule of hosts/own-script.ts, which is loaded only if needed. */
import { dirname } from 'node:path';
import { firstScript, isInStartPath } from '../../cluster/sandbox/ssh-path.js';

/** Resolves with the exit code of the user's script, or undefined if the lab's program acts. */
export async function runOwnWrapper(program: string, argv: readonly string[]): Promise<number | undefined> {
  const file = process.env.HALAB_START_PATH ? firstScript(program, process.env) : undefined;
  if (file === undefined || isInStartPath(dirname(file), process.env)) return undefined;
  const here = (await import('../../cluster/here.js')).whereAmI();
  return here && (await import('../hosts/own-script.js')).runOwnScript(here.lab, program, argv);
}
