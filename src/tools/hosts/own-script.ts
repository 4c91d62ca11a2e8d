/**
 * The user's own wrapper or mock of a program that can leave the lab. It may call the real program, so it gets a
 * command for the lab only with explicit consent.
 */
import { spawnSync } from 'node:child_process';
import { dirname } from 'node:path';
import { shellWord } from '../../base/shell-word.js';
import type { UserScript } from '../../base/user-script.js';
import type { Lab } from '../../cluster/plan/plan.js';
import { firstScript, isInStartPath, pathOfOwnScript, WRAPPED_CALL } from '../../cluster/sandbox/ssh-path.js';
import { runsText, updateChoice } from '../../cluster/script-review.js';
import { labCommand } from '../../cluster/state/lab-command.js';
import { recordOutside } from '../../cluster/state/outside-record.js';
import { permits, scriptText } from '../../cluster/state/script-choice.js';
import { consentOf } from '../shared/script-consent.js';
import { notice } from '../shared/terminal.js';

const FAILED = 255;

/** Call it before acting on the lab. Resolves with the script's exit code, or undefined if the lab's program acts. */
export async function runOwnScript(lab: Lab, program: string, argv: readonly string[]): Promise<number | undefined> {
  const { env } = process;
  const callers = env[WRAPPED_CALL]?.split(' ') ?? [];
  if (callers.includes(program)) {
    // The commands and daemons that this call starts are not part of the script.
    env[WRAPPED_CALL] = callers.filter((name) => name !== program).join(' ');
    return undefined;
  }
  const file = firstScript(program, env);
  if (file === undefined) return undefined;
  // Such a script may be the system's, so it causes no question. Only an ssh runs, as it does for sshfence.
  const wasInPath = isInStartPath(dirname(file), env);
  if (wasInPath && program !== 'ssh') return undefined;
  const script: UserScript = { kind: program === 'ssh' ? 'own-ssh' : 'own-script', command: file };
  const asked = { ...script, source: `with stub, the lab's ${program} runs instead` };
  const choice = await updateChoice(lab.dir, [asked], wasInPath ? undefined : { ...consentOf(), warn: () => {} });
  if (!permits(choice, script)) {
    const advice = `\`${labCommand(lab, 'up --scripts run')}\` allows it`;
    if (wasInPath) return undefined;
    notice(`${program}: using the lab's ${program}, not the ${scriptText(script)}; ${advice}`);
    recordOutside(lab.dir, scriptText(script), 'stubbed');
    return undefined;
  }
  notice(`halab: warning: ${runsText(script)}`);
  recordOutside(lab.dir, [file, ...argv].map(shellWord).join(' '), 'ran');
  const own = { PATH: pathOfOwnScript(file, env), [WRAPPED_CALL]: [...callers, program].join(' ') };
  return spawnSync(file, argv, { env: { ...env, ...own }, stdio: 'inherit' }).status ?? FAILED;
}
