/** Runs a command of a live arena under the confinement of the lab shell. */
import { explainErrors } from '../cluster/confinement/denials.js';
import { confinedLaunch } from '../cluster/confinement/launch.js';
import type { Lab } from '../cluster/plan/plan.js';
import type { CommandResult, OnOutput } from './arena.js';

/** Adds the explanation of a denied write to the command's errors. Rejects as `confinementOf` throws. */
export async function runConfined(
  lab: Lab,
  argv: readonly string[],
  env: NodeJS.ProcessEnv,
  run: (argv: readonly string[], env: NodeJS.ProcessEnv) => Promise<CommandResult>,
  onOutput: OnOutput | undefined,
): Promise<CommandResult> {
  const launch = confinedLaunch(lab, argv, env);
  const result = await run(launch.argv, launch.env).finally(launch.release);
  const denial = explainErrors(launch.env, result.stderr);
  if (denial === undefined) return result;
  onOutput?.(`${denial}\n`);
  return { ...result, stderr: `${result.stderr}\n${denial}` };
}
