/**
 * What the commands of `dfs.ha.fencing.methods` do in the simulator. `shell(...)` is read by a very small model of
 * bash; `ssh`, as sshfence calls it, is a connection to a simulated sshd on the target's machine, so that it meets cut
 * links, dark hosts and refused ports as everybody does.
 */
import { shownCommand } from '../base/shown/command.js';
import { modelCommand } from '../base/trivial-command.js';
import type { Host } from '../host/host.js';
import type { Command, CommandResult, Machine, RunCommand } from '../host/sim/index.js';
import type { Service } from './sim-cluster.js';

export interface FencingOptions {
  /** Exit code of a command that the model does not know; default 0. */
  readonly unknownExitCode?: number;
  /** Told of such a command, once for each text. */
  readonly onUnknown?: (command: string) => void;
}

const SSH_PORT = 22;
const SSH_FAILED = 255;
const NO_SUCH_COMMAND = 127;
/** Keys, login and a shell: what a connection costs before its command runs. */
const LOGIN_MS = 150;
const BASH_MS = 5;

export function simulatedFencing(options: FencingOptions = {}): RunCommand {
  const told = new Set<string>();
  return (command, _by, host) => {
    if (command.file === 'ssh') return ssh(command.args, host);
    return shell(command, options, (text) => {
      host.emit({ type: 'OutsideCommand', command: `fence command ${shownCommand(text)}`, outcome: 'stubbed' });
      if (!told.has(text)) options.onUnknown?.(shownCommand(text));
      told.add(text);
    });
  };
}

// --- bash

function shell({ file, args, env }: Command, options: FencingOptions, unknown: (text: string) => void): CommandResult {
  const text = args.at(-1) ?? file;
  const { callsUnknown, exitCode, stdout, sleepMs } = modelCommand(text, env, options.unknownExitCode);
  if (callsUnknown) unknown(text);
  return { exitCode, stdout, tookMs: BASH_MS + sleepMs };
}

// --- ssh

/** Sends the command as one line; the answer is a line for each line of output, then `exit N`. */
function ssh(args: readonly string[], host: Host): Promise<CommandResult> {
  const seconds = Number(optionOf(args, 'ConnectTimeout') ?? '30');
  const aliveMs = 1000 * Number(optionOf(args, 'ServerAliveInterval') ?? '0');
  const port = Number(args[args.indexOf('-p') + 1] ?? SSH_PORT);
  const [name = '', command = ''] = args.slice(-2);
  const failed = (why: string): CommandResult => ({ exitCode: SSH_FAILED, stderr: [why], tookMs: 1 });
  return new Promise((resolve) => {
    let answer = '';
    const stream = host.net.connect(
      { host: name, port },
      { timeoutMs: 1000 * seconds, lookUp: true },
      {
        onOpen: () => {
          stream.write(Buffer.from(`${command}\n`));
          // A host that goes dark in the middle is noticed after an unanswered question or two.
          if (aliveMs > 0)
            host.clock.after(LOGIN_MS + 2 * aliveMs, () => {
              resolve(failed(`Timeout, server ${name} not responding.`));
              stream.destroy();
            });
        },
        onData: (chunk) => {
          answer += chunk.toString();
        },
        onClose: (error) => {
          const lines = answer.split('\n').slice(0, -1);
          const exitCode = /^exit (\d+)$/.exec(lines.at(-1) ?? '')?.[1];
          resolve(
            exitCode === undefined
              ? failed(`ssh: connect to host ${name} port ${port}: ${error?.message ?? 'closed by the remote host'}`)
              : { exitCode: Number(exitCode), stdout: lines.slice(0, -1), tookMs: 1 },
          );
        },
      },
    );
  });
}

function optionOf(args: readonly string[], name: string): string | undefined {
  return args.find((arg) => arg.startsWith(`${name}=`))?.slice(name.length + 1);
}

/** An sshd that lets everybody in and knows the two commands of SshFenceByTcpPort. */
export function sshd(machine: Machine): Service {
  return {
    id: `sshd-${machine.name}`,
    machine: machine.name,
    main: (host) =>
      host.net.listen({ host: machine.address, port: SSH_PORT }, (stream) => {
        let asked = '';
        return {
          onData: (chunk) => {
            asked += chunk.toString();
            if (!asked.endsWith('\n')) return;
            host.clock.after(LOGIN_MS, () => {
              stream.write(Buffer.from(carriedOut(asked.trim(), machine, host)));
              stream.end();
            });
          },
          onClose: () => {},
        };
      }),
  };
}

function carriedOut(command: string, machine: Machine, host: Host): string {
  const kill = /\bfuser -v -k -n tcp (\d+)$/.exec(command);
  if (kill !== null) {
    const killed = machine.killListener(Number(kill[1]));
    if (killed === undefined) return 'exit 1\n';
    host.emit({ type: 'RoleKilled', target: killed.id });
    return `${kill[1]}/tcp: ${killed.id}\nexit 0\n`;
  }
  const look = /^nc -z \S+ (\d+)$/.exec(command);
  if (look !== null) return machine.stack.ports.has(Number(look[1])) ? 'exit 0\n' : 'exit 1\n';
  return `exit ${NO_SUCH_COMMAND}\n`;
}
