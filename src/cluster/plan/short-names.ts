/**
 * Files often have a host's full name in one place and its short name in another, such as `workers`. A resolver's
 * search domain makes them one host. Planned as two, a lost host would lose only some of its roles.
 */
import { journalNodesOf } from '../../config/hadoop/cluster.js';
import { hostKey, sameHost } from '../../config/hadoop/nameservice.js';
import { namePairs } from '../../config/host-forms.js';
import type { Topology, TopologyHost } from '../../config/topology.js';
import type { Described } from './draft.js';

/** Whether a configured name means this host. */
export const answersTo = ({ name, aliases = [] }: Pick<TopologyHost, 'name' | 'aliases'>, other: string): boolean =>
  [name, ...aliases].some((each) => sameHost(each, other));

/**
 * Gives the hosts their other names, and merges those that were derived from both. `apart` has the hosts of the user's
 * topology or of an existing lab. Two of those stay two.
 */
export function withShortNames(
  topology: Topology,
  { cluster, ensemble }: Described,
  apart: readonly Pick<TopologyHost, 'name'>[],
): { readonly topology: Topology; readonly warnings: readonly string[] } {
  const configured = [
    ...cluster.nameservices.flatMap(({ nameNodes }) => nameNodes.map(({ rpc }) => rpc)),
    ...journalNodesOf(cluster),
    ...ensemble.servers,
  ];
  const isApart = (name: string): boolean => apart.some((host) => sameHost(host.name, name));
  const pairs = namePairs([...configured.map(({ host }) => host), ...topology.hosts.map(({ name }) => name)]).filter(
    (pair) => !pair.every(isApart),
  );
  const hosts = topology.hosts.flatMap((host): TopologyHost | [] => {
    const pair = pairs.find((names) => names.includes(hostKey(host.name)));
    if (pair === undefined) return host;
    const both = topology.hosts.filter(({ name }) => pair.includes(hostKey(name)));
    const kept = both.find(({ name }) => isApart(name)) ?? both.find(({ name }) => name.includes('.')) ?? host;
    if (kept !== host) return [];
    const roles = [...new Set(both.flatMap((each) => each.roles))];
    return { ...host, roles, aliases: pair.filter((name) => !sameHost(name, host.name)) };
  });
  const [first, ...more] = pairs;
  const others = more.length === 0 ? '' : `, and likewise for ${more.map(([short]) => short).join(', ')}`;
  const warning = first && `assuming that ${first.join(' is ')}${others}; a topology that lists both keeps them apart`;
  return { topology: { ...topology, hosts }, warnings: warning ? [`${topology.source}: ${warning}`] : [] };
}
