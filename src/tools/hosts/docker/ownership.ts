/** Whether a Compose command means the lab's project. Another project's `down -v` must not delete the lab's data. */
import { resolve } from 'node:path';
import { orElse } from '../../../base/or-else.js';
import { containersOf } from '../../../cluster/plan/containers.js';
import type { Plan } from '../../../cluster/plan/plan.js';
import { canonical } from '../../../cluster/process/strays.js';
import { defaultFiles, type ProjectFiles } from '../../../config/compose/find.js';
import { replicaOf } from '../../../config/compose/replicas.js';
import type { CommandLine } from './command-line.js';
import type { Ownership } from './route.js';

/** The files that Compose would read. */
export const filesOf = ({ globals }: CommandLine, cwd: string, env: NodeJS.ProcessEnv): ProjectFiles | undefined =>
  globals.has('file')
    ? globals.all('file').map((file) => resolve(cwd, file))
    : defaultFiles(resolve(cwd, globals.last('project-directory') ?? ''), env);

export async function ownershipOf(
  line: CommandLine,
  plan: Plan,
  cwd: string,
  env: NodeJS.ProcessEnv,
): Promise<Ownership> {
  const [{ isCompose, globals }, { compose }] = [line, plan];
  if (!isCompose || compose === undefined) return 'other';
  const files = filesOf(line, cwd, env);
  const isGiven = (file: string): boolean => files?.map(canonical).includes(canonical(file)) === true;
  if (compose.files.some(isGiven)) {
    const second = compose.services.find(({ file }) => file !== undefined)?.file;
    const isMain = isGiven(compose.files[0] ?? '');
    return second === undefined || isMain === isGiven(second) ? 'lab' : isMain ? 'first file' : 'second file';
  }
  if (!globals.has('file') && globals.last('project-name') === compose.name) return 'lab';
  if (files === undefined) return 'similar';
  const { readLeniently } = await import('../../../config/compose/read.js');
  const names = containersOf(plan).flatMap(({ roles, names: its }) => (roles.length > 0 ? its : []));
  const project = orElse(() => readLeniently(files, env).project, undefined);
  const isSimilar = project && names.some((name) => replicaOf(project, { name }) !== undefined);
  return isSimilar === false ? 'other' : 'similar';
}
