/**
 * The containers of a lab, as a function of its plan. A Compose service's container has the hosts that the site files
 * call by one of its names. Every other host is a container of its own name.
 */
import type { ComposeProject, ComposeService } from '../../config/compose/project.js';
import type { PlannedRole } from './plan.js';

/** One container of a service, whether or not the lab has it. */
export interface Replica {
  readonly name: string;
  readonly service: ComposeService;
  /** It counts from 1. */
  readonly number: number;
  /** The names that it answers to. */
  readonly names: readonly string[];
}

export interface Container extends Omit<Replica, 'service'> {
  readonly service: ComposeService | undefined;
  /** Where its commands run. */
  readonly host: string;
  /** The hosts that stop with it. A ZKFC's own container has none, because the lab runs it beside its NameNode. */
  readonly hosts: readonly string[];
  readonly roles: readonly PlannedRole[];
}

interface Named {
  readonly name: string;
  readonly aliases?: readonly string[] | undefined;
}

interface Placed {
  readonly compose?: ComposeProject | undefined;
  readonly hosts: readonly (Named & { readonly roles: readonly PlannedRole[] })[];
}

/** A host name without the project's, which can change. Java accepts no underscore, and `client-1` is reserved. */
export const stableName = ({ service, number }: Pick<Replica, 'service' | 'number'>): string =>
  `${service.name}-${number}`.replaceAll('_', '-').replace(/^(?=client-)/, 'compose-');

/** It identifies a container also after its project is renamed. */
export const keyOf = ({ name, service, number }: Container): string =>
  service ? stableName({ service, number }) : name;

export function replicasOf(project: ComposeProject | undefined): readonly Replica[] {
  return (project?.services ?? []).flatMap((service) =>
    service.containers.map((name, index) => {
      const { hostname, domainname, aliases } = service;
      const shared = [hostname, service.name, hostname && domainname && `${hostname}.${domainname}`, ...aliases];
      // Compose 1 used underscores.
      const generated = ['-', '_'].map((separator) => [project?.name, service.name, index + 1].join(separator));
      const own = [name, ...generated, stableName({ service, number: index + 1 })];
      const names = [...(index === 0 ? shared : []), ...own];
      return { name, service, number: index + 1, names: [...new Set(names.flatMap((each) => each || []))] };
    }),
  );
}

/** A helper, such as a formatting job or a ZKFC, may have the same `hostname` as the service that it belongs to. */
export function replicaOf(replicas: readonly Replica[], host: Named): Replica | undefined {
  const answering = (name: string): readonly Replica[] => {
    const is = (each: string): boolean => each.toLowerCase() === name.toLowerCase();
    const all = replicas.filter(({ names, service }) =>
      names.some((each) => is(each) || service.networks.some((network) => is(`${each}.${network}`))),
    );
    const isHelper = ({ service }: Replica): boolean => service.runs === 'zkfc' || /format|init/.test(service.name);
    return [...all.filter((it) => is(it.service.name) || is(it.name)), ...all.filter((it) => !isHelper(it)), ...all];
  };
  return [host.name, ...(host.aliases ?? [])].map((name) => answering(name)[0]).find(Boolean);
}

/** The container of the NameNode that a ZKFC's service belongs to. `index` counts such services. */
function watchedBy({ service, names }: Replica, index: number, nameNodes: readonly Container[]): Container | undefined {
  const tests: readonly ((each: Container) => boolean)[] = [
    (each) => each.service !== undefined && each.service.name === service.sharesNetworkOf,
    (each) => each.names.some((name) => names.includes(name)),
    (each) => service.dependsOn.includes(each.service?.name ?? ''),
  ];
  return tests.map((test) => nameNodes.filter(test)).find(({ length }) => length === 1)?.[0] ?? nameNodes[index];
}

function placeContainers({ compose, hosts }: Placed): readonly Container[] {
  const replicas = replicasOf(compose);
  const owners = hosts.map((host) => replicaOf(replicas, host));
  const whole = hosts.flatMap((host, at): Container[] => {
    const owner = owners[at];
    if (owner !== undefined && owners.indexOf(owner) < at) return [];
    const its = owner === undefined ? [host] : hosts.filter((_, index) => owners[index] === owner);
    const roles = its.flatMap((each) => each.roles);
    const names = [...(owner?.names ?? []), ...its.flatMap(({ name, aliases = [] }) => [name, ...aliases])];
    const main = roles.find(({ kind }) => kind === 'namenode')?.host ?? host.name;
    const named = owner ?? { name: host.name, service: undefined, number: 1 };
    return [{ ...named, names: [...new Set(names)], host: main, hosts: its.map(({ name }) => name), roles }];
  });
  const isZkfc = ({ kind }: PlannedRole): boolean => kind === 'zkfc';
  const nameNodes = whole.filter(({ roles }) => roles.some(isZkfc));
  const apart = replicas
    .filter((replica) => replica.service.runs === 'zkfc' && !owners.includes(replica))
    .flatMap((replica, index): Container[] => {
      const watched = watchedBy(replica, index, nameNodes);
      return watched ? [{ ...replica, host: watched.host, hosts: [], roles: watched.roles.filter(isZkfc) }] : [];
    });
  const taken = apart.flatMap(({ roles }) => roles);
  return [...whole.map((each) => ({ ...each, roles: each.roles.filter((role) => !taken.includes(role)) })), ...apart];
}

const placed = new WeakMap<Placed, readonly Container[]>();

/** A start asks for each role and host, so the result is cached. */
export function containersOf(plan: Placed): readonly Container[] {
  const containers = placed.get(plan) ?? placeContainers(plan);
  placed.set(plan, containers);
  return containers;
}

/** Every host has one. */
export const containerOfHost = (plan: Placed, host: string): Container | undefined =>
  containersOf(plan).find(({ hosts }) => hosts.includes(host));

/** The services that the lab does not run. */
export function otherServices(plan: Placed): readonly ComposeService[] {
  const inLab = containersOf(plan).map(({ service }) => service);
  return plan.compose?.services.filter((service) => !inLab.includes(service)) ?? [];
}
