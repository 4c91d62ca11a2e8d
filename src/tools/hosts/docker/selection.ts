/** What Compose's `--profile` and `--env-file`, and their variables, select of the lab's project. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { containersOf, type Container } from '../../../cluster/plan/containers.js';
import { isEnabled, type ComposeService } from '../../../config/compose/project.js';
import { assignmentsIn, withEnvFile, type Variables } from '../../../config/compose/variables.js';
import { settingOf } from '../../../config/hadoop/image-env.js';
import type { CommandLine } from './command-line.js';
import { DockerError, serviceName, unsupported, type Request } from './request.js';

const listIn = (text: string | undefined): readonly string[] | undefined => text?.match(/[^,\s]+/g) ?? undefined;

/** The environment in which Compose reads its files. A later env file overrides an earlier one. */
export function withEnvFiles(
  { isCompose, globals }: CommandLine,
  cwd: string,
  env: NodeJS.ProcessEnv,
): NodeJS.ProcessEnv {
  const given = globals.has('env-file') ? globals.all('env-file') : listIn(env.COMPOSE_ENV_FILES);
  if (!isCompose || given === undefined) return env;
  const files = given.map((file) => resolve(cwd, file));
  const missing = files.find((file) => !existsSync(file));
  if (missing !== undefined) throw new DockerError(`couldn't find env file: ${missing}`);
  const variables = files.reduceRight<Variables>(withEnvFile, new Map(Object.entries(env)));
  const names = files.flatMap((file) => assignmentsIn(file)).map(({ name }) => name);
  return { ...env, ...Object.fromEntries(names.map((name) => [name, variables.get(name)])) };
}

/** A lab does not read its services again, so it refuses to create them from env files that would change them. */
export async function checkEnvFiles({ here, env, composeEnv }: Request): Promise<void> {
  const { plan } = here.lab;
  const files = plan.compose?.files ?? [];
  if (composeEnv === env || files.length === 0 || !files.every(existsSync)) return;
  const { readLeniently } = await import('../../../config/compose/read.js');
  const read = (variables: NodeJS.ProcessEnv): ReadonlyMap<string, unknown> =>
    new Map(
      readLeniently(files, { ...variables, COMPOSE_PROJECT_NAME: 'lab' }).project.services.map((service) => [
        service.name,
        { ...service, environment: [...service.environment].filter(([name]) => settingOf(name) !== undefined) },
      ]),
    );
  const [before, after] = [read(env), read(composeEnv)];
  const names = containersOf(plan).map(serviceName);
  const changed = names.find((name) => !isDeepStrictEqual(before.get(name), after.get(name)));
  if (changed !== undefined)
    throw unsupported(
      `way to apply --env-file, which changes the service ${changed}`,
      'Export its variables before `halab up` and `halab shell`.',
    );
}

export const isSelected = ({ globals, composeEnv, here }: Request, service: ComposeService | undefined): boolean =>
  service === undefined ||
  isEnabled(
    service,
    listIn(globals.all('profile').join()) ??
      listIn(composeEnv.COMPOSE_PROFILES) ??
      here.lab.plan.compose?.profiles ??
      [],
  );

/** Naming a service enables it. `ps` lists what exists, whatever its profile. */
export const enabledOf = (request: Request, containers: readonly Container[]): readonly Container[] =>
  request.targets.length > 0 || request.command === 'ps'
    ? containers
    : containers.filter(({ service }) => isSelected(request, service));
