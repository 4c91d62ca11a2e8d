/** What the words of a docker command line name in a lab. Pure. */
import { createHash } from 'node:crypto';
import { containersOf, otherServices, type Container } from '../../../cluster/plan/containers.js';
import type { Plan } from '../../../cluster/plan/plan.js';
import type { CommandLine } from './command-line.js';

export type Scope = Pick<Plan, 'compose' | 'hosts'>;

/** Of a container or a network. */
export const idOf = ({ name }: { readonly name: string }): string =>
  createHash('sha256').update(`halab ${name}`).digest('hex');

/** A shorter prefix of an ID could be an ordinary word. */
const MIN_ID_PREFIX = 6;

const isAddress = (name: string): boolean => /^(localhost|\d+(\.\d+)+)$/.test(name);

/** The containers that match the first rule that any container matches. */
function lookUp(all: readonly Container[], word: string, { isCompose, options }: CommandLine): readonly Container[] {
  const name = word.replace(/^\//, '').toLowerCase();
  if (isAddress(name)) return [];
  const index = options.last('index');
  const isReplica = ({ service, number }: Container): boolean =>
    isCompose && service?.name === word && (index === undefined || number === Number(index));
  const hasContainerName = (each: Container): boolean => each.name.toLowerCase() === name;
  const isFirstReplica = ({ service, number }: Container): boolean => service?.name === word && number === 1;
  const isHostWithAlias = ({ names, hosts }: Container): boolean =>
    hosts.length > 0 && names.some((each) => each.toLowerCase() === name);
  const hasAlias = ({ names }: Container): boolean => names.includes(name);
  const hasId = (each: Container): boolean => name.length >= MIN_ID_PREFIX && idOf(each).startsWith(name);
  const meansLaterReplica = index !== undefined && index !== '1';
  const rules = meansLaterReplica
    ? [isReplica]
    : [isReplica, hasContainerName, isFirstReplica, isHostWithAlias, hasAlias, hasId];
  return rules.map((rule) => all.filter(rule)).find(({ length }) => length > 0) ?? [];
}

/** A generated name is PROJECT-SERVICE-NUMBER. Both names may contain a separator, so each split is a candidate. */
const servicesInGeneratedName = (word: string): readonly string[] =>
  [...word.matchAll(/[-_](?=(.+)[-_]\d+$)/g)].map(([, service = '']) => service);

/** The names in `m1:/file` and `name=m1`, and the service in a generated name such as `hadoop-m1-1`. */
const namesIn = (word: string): readonly string[] => [...word.split(/[^\w.-]+/), ...servicesInGeneratedName(word)];

/** Swarm puts the name of the stack in front of a service's, as in `hadoop_m1`. */
const withoutStack = (name: string): string => name.replace(/^[^_]*_/, '');

/** The containers whose namespaces, volumes or name a new container would take. */
const containersSharedBy = (words: readonly string[]): readonly string[] =>
  words.join(' ').match(/(?<=container:|--volumes-from[ =]|--name[ =])[\w.-]+/g) ?? [];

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
  const isSwarmCommand = scope.compose !== undefined && name.startsWith('service');
  const ofSwarm = isSwarmCommand ? parts.map(withoutStack) : [];
  const resources = all
    .flatMap(({ service }) => service ?? [])
    .flatMap(({ image, networks, mounts }) => [untagged(image), ...networks, ...mounts.map(([source]) => source)]);
  const isResource = (word: string): boolean => !word.startsWith('/') && resources.includes(word);
  const namesResource = [...words.map(untagged), ...parts].some(isResource);
  const shared = containersSharedBy(words).flatMap(find);
  const sharesWithService = shared.some(({ service }) => service !== undefined);
  return {
    all,
    found: [...new Set(targets.flatMap(find))],
    others: targets.filter(isOther),
    foreign: targets.find((word) => !isOther(word) && find(word).length === 0),
    mentioned: [...parts, ...ofSwarm].flatMap(find)[0],
    mentionsOther: words.flatMap(namesIn).some(isOther),
    usesResource: namesResource || sharesWithService,
    ofImage: all
      .filter(({ service }) => service && untagged(service.image) === untagged(targets[0]))
      .sort((a, b) => a.roles.length - b.roles.length)[0],
  };
}
