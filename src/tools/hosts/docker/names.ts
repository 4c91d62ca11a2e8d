/** What the words of a docker command line name in a lab. Pure. */
import { createHash } from 'node:crypto';
import { containersOf, otherServices, type Container } from '../../../cluster/plan/containers.js';
import type { Plan } from '../../../cluster/plan/plan.js';
import type { CommandLine } from './command-line.js';

export type Scope = Pick<Plan, 'compose' | 'hosts'>;

/** Of a container or a network. */
export const idOf = ({ name }: { readonly name: string }): string =>
  createHash('sha256').update(`halab ${name}`).digest('hex');

function lookUp(all: readonly Container[], word: string, { isCompose, options }: CommandLine): readonly Container[] {
  const name = word.replace(/^\//, '').toLowerCase();
  const index = options.last('index');
  const tests: readonly ((each: Container) => boolean)[] = [
    ({ service, number }) => isCompose && service?.name === word && number === Number(index ?? number),
    (each) => each.name.toLowerCase() === name,
    ({ service, number }) => service?.name === word && number === 1,
    ({ names, hosts }) => hosts.length > 0 && names.some((each) => each.toLowerCase() === name),
    ({ names }) => names.includes(name),
    (each) => name.length >= 6 && idOf(each).startsWith(name),
  ];
  if (/^(localhost|\d+(\.\d+)+)$/.test(name)) return [];
  const usable = index === undefined || index === '1' ? tests : tests.slice(0, 1);
  return usable.map((test) => all.filter(test)).find(({ length }) => length > 0) ?? [];
}

/** The names in `m1:/file` and `name=m1`, and the service in a generated name such as `hadoop-m1-1`. */
const namesIn = (word: string): readonly string[] => [
  ...word.split(/[^\w.-]+/),
  ...[...word.matchAll(/[-_](?=(.+)[-_]\d+$)/g)].map(([, service = '']) => service),
];

export const untagged = (image = ''): string => image.replace(/^docker\.io\/(library\/)?|:latest$/g, '');

export interface Names {
  readonly all: readonly Container[];
  /** The targets, as the lab's containers, the project's other services, and the first unknown name. */
  readonly found: readonly Container[];
  readonly others: readonly string[];
  readonly foreign: string | undefined;
  /** A container whose name is part of any word. */
  readonly mentioned: Container | undefined;
  readonly mentionsOther: boolean;
  /** A word is an image, network or volume of the lab's containers. */
  readonly usesResource: boolean;
  /** If the first target is an image: a container that has it, preferably a client. */
  readonly ofImage: Container | undefined;
}

export function namesOf(line: CommandLine, scope: Scope): Names {
  const { targets, words, name } = line;
  const [all, otherNames] = [containersOf(scope), otherServices(scope).flatMap((it) => [it.name, ...it.containers])];
  const isOther = (word: string): boolean => otherNames.includes(word);
  const find = (word: string): readonly Container[] => (isOther(word) ? [] : lookUp(all, word, line));
  const parts = words.filter((word) => !isOther(word)).flatMap(namesIn);
  // Swarm puts the name of the stack in front.
  const ofSwarm = scope.compose && name.startsWith('service') ? parts.map((it) => it.replace(/^[^_]*_/, '')) : [];
  const resources = all
    .flatMap(({ service }) => service ?? [])
    .flatMap(({ image, networks, mounts }) => [untagged(image), ...networks, ...mounts.map(([source]) => source)]);
  const shared = words.join(' ').match(/(?<=container:|--volumes-from[ =]|--name[ =])[\w.-]+/g) ?? [];
  return {
    all,
    found: [...new Set(targets.flatMap(find))],
    others: targets.filter(isOther),
    foreign: targets.find((word) => !isOther(word) && find(word).length === 0),
    mentioned: [...parts, ...ofSwarm].flatMap(find)[0],
    mentionsOther: words.flatMap(namesIn).some(isOther),
    usesResource:
      [...words.map(untagged), ...parts].some((word) => !word.startsWith('/') && resources.includes(word)) ||
      shared.flatMap(find).some(({ service }) => service !== undefined),
    ofImage: all
      .filter(({ service }) => service && untagged(service.image) === untagged(targets[0]))
      .sort((a, b) => a.roles.length - b.roles.length)[0],
  };
}
