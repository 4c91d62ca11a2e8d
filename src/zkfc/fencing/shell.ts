/**
 * `shell(command)`: runs a command under bash with the configuration and the target in its environment; exit code 0 is
 * success. There is no time-out, as in Hadoop: a script that hangs hangs the failover. Mirrors
 * org.apache.hadoop.ha.ShellCommandFencer.
 */
import { emptyEnvironment } from '../../base/environment.js';
import { LabError, messageOf } from '../../base/errors.js';
import { shownFenceCommand } from '../../base/shown/fencing.js';
import type { Host } from '../../host/host.js';
import type { HaServiceState } from '../ha-service.js';
import { shellCommandsOf } from './methods.js';
import type { FencingSubject } from './subject.js';
import { fenceOutputFilter } from '../../config/hadoop/fence-output.js';

/** Long commands are shortened to this many characters in front of what they print. */
const ABBREVIATED_LENGTH = 20;
/** A program by its path, and nothing for a shell to read. */
const PROGRAM = /^\/[\w./-]+$/;

export async function fenceByShell(host: Host, subject: FencingSubject, argument: string): Promise<boolean> {
  const command = commandFor(subject.transitionTo, argument);
  const shown = shownFenceCommand(command);
  const prefix = abbreviate(shown, ABBREVIATED_LENGTH);
  host.log.info(`Launched fencing command '${shown}'`);
  const env = shellEnvironment(subject);
  const safe = fenceOutputFilter(command, env);
  const onStdout = (line: string): void => host.log.info(`${prefix}: ${safe(line)}`);
  const onStderr = (line: string): void => host.log.warn(`${prefix}: ${safe(line)}`);
  const run = (file: string, ...args: readonly string[]) => host.exec.run({ file, args, env, onStdout, onStderr });
  const byShell = () => run('bash', '-e', '-c', command);
  try {
    // Bash takes longer to read a thousand variables than most programs take. What is none, it tells about.
    const { exitCode } = await (PROGRAM.test(command) ? run(command).catch(byShell) : byShell());
    return exitCode === 0;
  } catch (error) {
    host.log.warn(`Unable to execute ${shown}: ${safe(messageOf(error))}`);
    return false;
  }
}

/**
 * One command for both sides of a failover, or two with a comma between: the first for the node that is to become
 * active, the second for the one that is to become standby.
 */
function commandFor(transitionTo: HaServiceState | undefined, argument: string): string {
  const commands = shellCommandsOf(argument);
  if (commands.length === 1) return commands[0]!;
  if (commands.length > 2) {
    const shown = shellCommandsOf(shownFenceCommand(argument)).join(', ');
    throw new LabError('BAD_FENCING', `Expecting arguments size of at most two, getting [${shown}]`);
  }
  if (transitionTo === 'ACTIVE') return commands[0]!;
  if (transitionTo === 'STANDBY') return commands[1]!;
  throw new LabError('BAD_FENCING', `Unexpected HA service state:${transitionTo ?? 'null'}`);
}

/**
 * The configuration as the target sees it, then `target_` (`source_` for the node that a manual failover makes
 * standby) and host, port, address, nameserviceid, namenodeid.
 */
export function shellEnvironment(subject: FencingSubject): Readonly<Record<string, string>> {
  const env = Object.assign(emptyEnvironment(), subject.target.environment());
  const prefix = subject.transitionTo === 'STANDBY' ? 'source_' : 'target_';
  env[`${prefix}host`] = subject.target.address.host;
  env[`${prefix}port`] = String(subject.target.address.port);
  env[`${prefix}address`] = subject.addressText;
  env[`${prefix}nameserviceid`] = subject.target.nameserviceId;
  env[`${prefix}namenodeid`] = subject.target.nameNodeId;
  return env;
}

/** The middle of a long text gives way to `...`. */
export function abbreviate(text: string, length: number): string {
  if (text.length <= length || length < 5) return text;
  const first = Math.floor((length - 3) / 2);
  return `${text.slice(0, first)}...${text.slice(text.length - (length - first - 3))}`;
}
