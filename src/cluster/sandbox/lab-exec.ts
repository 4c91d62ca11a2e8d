/** The child processes of a role or command in a lab, all of which are fence commands, under the script policy. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { modelCommand } from '../../base/trivial-command.js';
import type { ScriptPolicy } from '../../base/user-script.js';
import type { Exec } from '../../host/host.js';
import { hostsCommandsDir, ownSsh, pathOfOwnSsh, WRAPPED_CALL } from './ssh-path.js';

const MAX_TIMER_MS = 2 ** 31 - 1;
const NOT_PERMITTED = 126;

/** `env` is the environment that `exec` gives its children. */
export function labExec(exec: Exec, mayRun: ScriptPolicy, env: NodeJS.ProcessEnv): Exec {
  return {
    async run(command): ReturnType<Exec['run']> {
      if (command.file === 'ssh') {
        const own = ownSsh(env);
        const useOwn = own !== undefined && mayRun({ kind: 'own-ssh', command: own });
        // The marker makes the lab's ssh refuse hosts outside the lab: this host name comes from the configuration.
        const marked = { ...command.env, HALAB_SSHFENCE: '1', [WRAPPED_CALL]: 'ssh', PATH: pathOfOwnSsh(env) };
        return exec.run({ ...command, env: marked, file: useOwn ? own : join(hostsCommandsDir, 'ssh') });
      }
      const text = command.args.at(-1) ?? command.file;
      const { isTrivial, exitCode, stdout, sleepMs } = modelCommand(text, { ...env, ...command.env } as Variables);
      if (!isTrivial) {
        if (!mayRun({ kind: 'fence', command: text })) return { exitCode: 0 };
        return exec.run({ ...forThisSystem(command), env: { ...command.env, HALAB_FENCE_SCRIPT: '1' } });
      }
      for (const line of stdout) command.onStdout(line);
      if (sleepMs > 0) await sleep(Math.min(sleepMs, MAX_TIMER_MS));
      return { exitCode };
    },
  };
}

/** The same outside a lab. The old active is real there, so a fence that may not run fails instead of being stubbed. */
export function machineExec(exec: Exec, mayRun: ScriptPolicy): Exec {
  return {
    async run(command): ReturnType<Exec['run']> {
      const text = command.args.at(-1) ?? command.file;
      const isAllowed =
        command.file === 'ssh' || modelCommand(text).isTrivial || mayRun({ kind: 'fence', command: text });
      return isAllowed ? exec.run(command) : { exitCode: NOT_PERMITTED };
    },
  };
}

/** A fence often ends with `|| /bin/true`, which macOS has only in /usr/bin. */
function forThisSystem(command: Command): Command {
  if (existsSync('/bin/true')) return command;
  return { ...command, args: command.args.map((word) => word.replace(/(?<![\w./-])\/bin\/(true|false)\b/g, '/usr$&')) };
}

type Command = Parameters<Exec['run']>[0];
type Variables = Readonly<Record<string, string>>;
