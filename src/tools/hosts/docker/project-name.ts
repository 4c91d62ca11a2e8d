/** Which project a Compose command names. One that names another project does not act on the lab's containers. */
import { dirname, resolve } from 'node:path';
import { orElse } from '../../../base/or-else.js';
import { printableLine } from '../../../base/printable.js';
import type { Container } from '../../../cluster/plan/containers.js';
import { notice } from '../../shared/terminal.js';
import type { Command } from './command-line.js';
import { filesOf } from './ownership.js';
import type { Request } from './request.js';

/** These need no container. */
const FOR_ANY_PROJECT: readonly (Command | undefined)[] = ['config', 'version', 'build', 'pull'];
/** These create the project that they name. */
const CREATING: readonly (Command | undefined)[] = ['up', 'run'];
/** Compose fails these for a project without containers. */
const NEED_CONTAINER: readonly (Command | undefined)[] = ['start', 'exec', 'cp'];

type Line = Omit<Request, 'project'>;

/** The name in `-p`, or in the variable of the environment or of `--env-file`. */
const givenName = ({ globals, composeEnv }: Line): string | undefined =>
  (globals.last('project-name') || composeEnv.COMPOSE_PROJECT_NAME)?.toLowerCase() || undefined;

/** As Compose finds it: the given name, or else that of `.env`, of the files' `name` or of the project's directory. */
export async function projectNameOf(line: Line): Promise<string | undefined> {
  const { isCompose, globals, cwd, composeEnv, here } = line;
  const { compose } = here.lab.plan;
  if (!isCompose || compose === undefined) return undefined;
  const given = givenName(line);
  if (given !== undefined) return given;
  const files = filesOf(line, cwd, composeEnv) ?? [];
  // The lab has joined a second file to its project, and does not store that file's own name.
  if (files[0] === undefined || compose.services.some(({ file }) => file === files[0])) return undefined;
  const dir = resolve(cwd, globals.last('project-directory') ?? dirname(files[0]));
  const { readLeniently } = await import('../../../config/compose/read.js');
  return orElse(() => readLeniently(files, composeEnv, dir).project.name, undefined);
}

const isInProject = ({ project, here }: Request, { service }: Partial<Container> = {}): boolean =>
  project === undefined || project === (service?.project ?? here.lab.plan.compose?.name);

/** The containers on which the command acts, or undefined if it is only for another project. */
export function containersInProject(request: Request, usesLabFiles: boolean): readonly Container[] | undefined {
  const { command, containers } = request;
  const creates = CREATING.includes(command) && (usesLabFiles || givenName(request) !== undefined);
  if (creates || FOR_ANY_PROJECT.includes(command)) return containers;
  if (containers.length === 0) return isInProject(request) ? containers : undefined;
  const own = containers.filter((each) => isInProject(request, each));
  return own.length === 0 ? undefined : own;
}

/** Behaves as Compose does for a project without containers. Returns the exit code. */
export function skipOtherProject({ program, name, command, project, containers, here }: Request): number {
  const lab = containers[0]?.service?.project ?? here.lab.plan.compose?.name;
  const remedy = `\`docker compose -p ${project} up -d\` renames it`;
  notice(
    printableLine(`${program}: ${name} does nothing for the project ${project}, because the lab is ${lab}. ${remedy}`),
  );
  return NEED_CONTAINER.includes(command) || CREATING.includes(command) ? 1 : 0;
}
