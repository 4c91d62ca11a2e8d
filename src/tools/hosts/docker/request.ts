/** What the commands of the lab's docker share. */
import { LabError } from '../../../base/errors.js';
import { printableLine } from '../../../base/printable.js';
import type { Container } from '../../../cluster/plan/containers.js';
import { notice } from '../../shared/terminal.js';
import type { Supervisor } from '../supervisor.js';
import type { Surroundings } from '../surroundings.js';
import type { CommandLine } from './command-line.js';

export interface Request extends CommandLine, Surroundings {
  readonly program: string;
  /** With the variables of Compose's `--env-file`. */
  readonly composeEnv: NodeJS.ProcessEnv;
  /** The Compose project that it names. Undefined if that is whichever the lab has. */
  readonly project: string | undefined;
  readonly supervisor: Supervisor;
  /** Those that it names. For Compose without a service, all that its profiles enable. */
  readonly containers: readonly Container[];
}

/** Resolves with the exit code. */
export type Handler = (request: Request) => number | Promise<number>;

/** A DockerError is printed in Docker's own words, and the exit code is 1. */
export class DockerError extends Error {}

export const fromDaemon = (text: string): string => `Error response from daemon: ${text}`;

/** For something that Docker has and a lab does not. The command is reported as refused. */
export const unsupported = (what: string, remedy: string): LabError =>
  new LabError('UNSUPPORTED', `a lab has no ${what}`, { remedy });

/** One line for what a command goes on without, if there is any. */
export function warnNotApplied({ program }: Request, things: readonly string[], reason?: string): void {
  const text = `${program}: not applied: ${[...new Set(things)].join(', ')}${reason ? `, because ${reason}` : ''}`;
  if (things.length > 0) notice(printableLine(text));
}

/** Warns of the Compose keys of these containers that a lab does not apply: of all, or of those in `observed`. */
export function warnOfKeys(request: Request, containers: readonly Container[], observed?: readonly string[]): void {
  const keys = containers.flatMap(({ service }) => service?.unapplied ?? []);
  warnNotApplied(
    request,
    keys.filter((key) => observed?.includes(key) ?? true),
    'a lab does not emulate such Compose keys',
  );
}

export const serviceName = ({ service, name }: Container): string => service?.name ?? name;

/** The container of a command that takes one. Throws DockerError. */
export function onlyContainer({ containers: [first], targets, name, supervisor, isCompose }: Request): Container {
  if (first === undefined || targets.length === 0)
    throw new DockerError(`docker: 'docker ${name}' requires a container`);
  if (!isCompose && name !== 'run' && supervisor.stateOf(first).status === 'removed')
    throw new DockerError(fromDaemon(`No such container: ${targets[0]}`));
  return first;
}
