/** Keeps halab's own commands from giving away the repair of a lesson's broken cluster. */
import { LabError } from '../base/errors.js';
import { isUnsolved } from '../cluster/state/state-dir.js';
import type { HalabCommand } from '../commands/command.js';
import { topLevelName } from '../commands/program.js';

/** They neither diagnose nor repair. Any other command, including a future one, is refused. */
const ALLOWED = ['learn', 'shell', 'logs', 'list', 'down', 'doctor', 'completion', 'version', 'help'];

/** Throws LabError `USAGE` in the lesson's shell, or if `--dir` selects its lab. */
export function refuseInUnsolvedLab(command: HalabCommand, env: NodeJS.ProcessEnv): void {
  const name = topLevelName(command);
  if (ALLOWED.includes(name) || ![command.optsWithGlobals().dir, env.HALAB_DIR].some(isUnsolved)) return;
  throw new LabError('USAGE', `\`halab ${name}\` is not available until the lesson's cluster is repaired.`, {
    remedy: "Use jps, hdfs haadmin and the daemons' logs, as on a real cluster. In the lesson, type `hint` for help.",
  });
}
