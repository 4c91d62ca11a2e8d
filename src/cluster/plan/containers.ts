/**
 * The containers of a lab, as a function of its plan. A Compose service's container has the hosts that the site files
 * call by one of its names. Every other host is a container of its own name.
 */
import type { ComposeProject, ComposeService } from '../../config/compose/project.js';
import { replicaOf, replicasOf, stableName, type Named, type Replica } from '../../config/compose/replicas.js';
import type { PlannedRole } from './plan.js';

export interface Container extends Omit<Replica, 'service'> {
  readonly service: ComposeService | undefined;
  /** Where its commands run. */
  readonly host: string;
  /** The hosts that stop with it. A ZKFC's own container has none, because the lab runs it beside its NameNode. */
  readonly hosts: readonly string[];
  readonly roles: readonly PlannedRole[];
}

interface Placed {
  readonly compose?: ComposeProject | undefined;
  readonly hosts: readonly (Named & { readonly roles: readonly PlannedRole[] })[];
}

/** It identifies a container also after its project is renamed. */
export const keyOf = ({ name, service, number }: Container): string =>
  service ? stableName({ service, number }) : name;

/** Whether a service has `network_mode: service:` or `container:` with this container. */
const usesNetworkOf = (user: ComposeService | undefined, { service, name, number }: Container): boolean =>
  (service !== undefined && service.name === user?.sharesNetworkOf && number === 1) ||
  user?.networkMode === `container:${name}`;

/** The container of the NameNode that a ZKFC's service belongs to. `index` counts such services. */
function watchedBy({ service, names }: Replica, index: number, nameNodes: readonly Container[]): Container | undefined {
  const tests: readonly ((each: Container) => boolean)[] = [
    (each) => usesNetworkOf(service, each),
    (each) => each.names.some((name) => names.includes(name)),
    (each) => service.dependsOn.includes(each.service?.name ?? ''),
  ];
  return tests.map((test) => nameNodes.filter(test)).find(({ length }) => length === 1)?.[0] ?? nameNodes[index];
}

function placeContainers({ compose, hosts }: Placed): readonly Container[] {
  const replicas = replicasOf(compose);
  const owners = hosts.map((host) => replicaOf(compose, host));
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

/** The container whose network this one uses, if the lab has it. */
export const networkOwnerOf = (plan: Placed, { service }: Container): Container | undefined =>
  containersOf(plan).find((each) => each.service !== service && usesNetworkOf(service, each));

/** The services that the lab does not run. */
export function otherServices(plan: Placed): readonly ComposeService[] {
  const inLab = new Set(containersOf(plan).map(({ service }) => service));
  return plan.compose?.services.filter((service) => !inLab.has(service)) ?? [];
}
