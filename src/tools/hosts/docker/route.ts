/** Whether a command line of docker is for the lab, is refused, or is for the machine's other containers. Pure. */
import type { Container } from '../../../cluster/plan/containers.js';
import type { Command, CommandLine } from './command-line.js';
import { namesOf, untagged, type Names, type Scope } from './names.js';

export type Route =
  | { readonly type: 'machine' }
  | { readonly type: 'refused'; readonly reason: string; readonly advice: string }
  /** `skipped` are the project's other services among the targets. */
  | {
      readonly type: 'lab';
      readonly command: Command;
      readonly containers: readonly Container[];
      readonly skipped: readonly string[];
    };

/**
 * What the files of a Compose command are: the lab's, one of its two files, others that may have the same services, or
 * neither.
 */
export type Ownership = 'lab' | 'first file' | 'second file' | 'similar' | 'other';

export const isLabsProject = (ownership: Ownership): boolean => ownership !== 'similar' && ownership !== 'other';

const ADVICE = 'A lab has up, start, stop, kill, restart, pause, unpause, down, exec, run, cp, logs, ps and inspect.';
const ALTERNATIVES: readonly (readonly [RegExp, string])[] = [
  [/^volume|prune$/, "`docker compose down -v` deletes the data in the project's volumes."],
  [/^(rm|scale|service|stack)/, 'Use `docker stop NAME` or `docker kill NAME`, and `docker start NAME`.'],
  [/^(create|run)$/, 'Use `docker start NAME`, or `docker exec NAME COMMAND`.'],
  [/^(top|stats)$/, 'Use `docker exec NAME ps -ef`, or `halab status`.'],
  [/^(attach|events)$/, 'Use `docker logs -f NAME`.'],
  [/^(port|wait)$/, 'Use `docker inspect NAME`.'],
  [/^network/, 'A lab has `docker network ls`, `disconnect` and `connect`.'],
  [/^(image|rmi|tag|push)/, 'A lab needs no images.'],
];

/** Without a container's name, these would act on all, including a real cluster's. */
const FOR_ALL = /^(down|kill|pause|restart|start|stop|unpause)$/;
const FOR_ALL_OF_PROJECT = /^(events|stats|stack)$|prune$/;

const MACHINE: Route = { type: 'machine' };

const refused = (reason: string, advice: string): Route => ({ type: 'refused', reason, advice });

const alternativeTo = (name: string): string => ALTERNATIVES.find(([pattern]) => pattern.test(name))?.[1] ?? ADVICE;

/** It is meant for the lab, which either has it or refuses it. `problem` applies only in the first case. */
function forLab(
  { command, name, unknown, supported }: CommandLine,
  { others }: Names,
  containers: readonly Container[],
  problem?: Route,
): Route {
  if (command === undefined) return refused(`a lab has no \`${name}\``, alternativeTo(name));
  if (unknown.length > 0)
    return refused(`a lab has no \`${name} ${unknown[0]}\``, `Its options are: ${supported.join(' ') || 'none'}`);
  return problem ?? { type: 'lab', command, containers, skipped: others };
}

/** These have an image in the place of a container, so a host's name among their words is only an address. */
function withImage(line: CommandLine, names: Names): Route {
  if (names.ofImage !== undefined) return forLab(line, names, [names.ofImage]);
  return names.usesResource
    ? refused("it uses an image, network or volume of the lab's services", alternativeTo(line.name))
    : MACHINE;
}

/** Whether a `build` or `pull` is only for what the lab does not run, which may well need its image. */
function isForOtherImages({ isCompose, command, options }: CommandLine, { all }: Names, { compose }: Scope): boolean {
  const words = !isCompose && command === 'build' ? options.all('tag') : options.operands;
  const inLab = all.flatMap(({ service }) => service ?? []);
  if (!isCompose) return !inLab.some(({ image }) => words.map(untagged).includes(untagged(image)));
  const named = compose?.services.filter(({ name }) => words.includes(name)) ?? [];
  return named.length > 0 && !named.some((service) => inLab.includes(service));
}

/** A Compose command for the lab's project, none of whose targets is in the lab. */
function ofProject(line: CommandLine, names: Names, ownership: Ownership): Route {
  // In `up --exit-code-from tests`, the service is the value of an option, and all services start.
  const values = line.unknown.flatMap((it) =>
    it.startsWith('--') ? line.words.filter((_, at) => line.words[at - 1] === it) : [],
  );
  const isInFile = ({ service }: Container): boolean =>
    ownership === 'lab' || (service?.file !== undefined) === (ownership === 'second file');
  if (line.targets.every((word) => values.includes(word))) return forLab(line, names, names.all.filter(isInFile));
  const problem = refused(
    `there is no such service: ${names.foreign}`,
    '`docker compose config --services` lists them.',
  );
  return names.foreign === undefined ? MACHINE : forLab(line, names, [], problem);
}

/** Any other command without a target in the lab. `isProject`: the lab stands for all of the machine's containers. */
function withoutTarget(line: CommandLine, names: Names, isProject: boolean): Route {
  const { command, name, targets, words } = line;
  const { mentioned, usesResource } = names;
  const isOurs = command === 'ps' ? mentioned !== undefined || (isProject && !names.mentionsOther) : isProject;
  if (isOurs && command !== undefined && targets.join('') === '') return forLab(line, names, []);
  if (mentioned !== undefined) {
    const renaming = isProject ? ' `docker compose -p NAME up -d` renames the project.' : '';
    const reason = `it could reach a container of the lab host's name, ${mentioned.host}`;
    return forLab(line, names, [], refused(reason, `In the lab, that container is ${mentioned.name}.${renaming}`));
  }
  if (targets.length === 0 && FOR_ALL.test(name) && !words.includes('--help'))
    return refused(
      'it names no container',
      'Name a lab host, or give the lab this project with `halab up --compose FILE`.',
    );
  if (isProject && command === undefined && (usesResource || FOR_ALL_OF_PROJECT.test(name)))
    return forLab(line, names, []);
  return MACHINE;
}

export function routeOf(line: CommandLine, scope: Scope, ownership: Ownership): Route {
  const { isCompose, name, command } = line;
  const names = namesOf(line, scope);
  const { found, foreign } = names;
  const isLabs = isLabsProject(ownership);
  const isProject = isCompose ? isLabs : scope.compose !== undefined;
  if (!isCompose && /^(create|image.*|run)$/.test(name)) return withImage(line, names);
  const isForImage = command === 'build' || command === 'pull';
  if (isForImage && isForOtherImages(line, names, scope)) return MACHINE;
  if (isForImage || command === 'version' || command === 'info')
    return isProject || ownership === 'similar' ? forLab(line, names, []) : MACHINE;
  if (found.length > 0 && (command !== 'down' || isProject)) {
    const problem = refused(`it names both a lab host and the container ${foreign}`, 'Use two commands.');
    return forLab(line, names, found, foreign === undefined ? undefined : problem);
  }
  if (isLabs) return ofProject(line, names, ownership);
  if (ownership !== 'similar') return withoutTarget(line, names, isProject);
  return refused(
    `it does not use the lab's Compose file, ${scope.compose?.files[0]}`,
    'Name that file with -f, or give the lab another with `halab up --compose FILE`.',
  );
}
