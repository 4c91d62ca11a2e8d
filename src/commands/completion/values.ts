/** The values that completion offers for an argument or option. */
import type { Arena } from '../../arena/arena.js';
import { OUTSIDE } from '../../base/client-commands.js';
import { mappedRoles, mappedServices, serves, type ClusterMap } from '../../base/cluster-map.js';
import { describeFault } from '../../base/fault-text.js';
import { MOVING_TARGETS } from '../../observe/targets.js';
import type { ValueKind } from '../command.js';

/** What a program knows: its cluster, and the kinds of value that do not depend on one. */
export interface Values extends Partial<Record<ValueKind, () => readonly Candidate[]>> {
  cluster(): Pick<Arena, 'map' | 'faults'>;
  readonly hdfsCommands: readonly string[];
  subcommandsOf?(hdfsCommand: string): readonly string[];
}

export interface Candidate {
  readonly word: string;
  readonly description?: string;
}

export const candidatesOf = (words: readonly string[]): Candidate[] => words.map((word) => ({ word }));

function roles(map: ClusterMap, kind?: string): readonly Candidate[] {
  return mappedRoles(map)
    .filter((role) => kind === undefined || role.kind === kind)
    .map((role) => ({ word: role.id, description: `${role.kind} on ${role.host}` }));
}

const hosts = (map: ClusterMap): readonly Candidate[] =>
  map.hosts.map(({ name }) => ({ word: name, description: 'host' }));

/** In a federated lab, all aliases but ZooKeeper's begin with a nameservice. */
function aliases(map: ClusterMap, pattern = /./): readonly Candidate[] {
  const services = mappedServices(map);
  return MOVING_TARGETS.filter((alias) => pattern.test(alias))
    .flatMap((alias) =>
      services.length === 1 || alias.startsWith('zk')
        ? [alias]
        : services.map(({ nameservice }) => `${nameservice}.${alias}`),
    )
    .map((word) => ({ word, description: 'alias' }));
}

const CLIENTS: Candidate = { word: OUTSIDE, description: 'every program outside the hosts' };

function targets(map: ClusterMap): readonly Candidate[] {
  const kinds = mappedRoles(map).map(({ kind }) => ({ word: kind, description: `every ${kind}` }));
  return [...roles(map), ...hosts(map), ...aliases(map), ...kinds, { word: 'all', description: 'every process' }];
}

/** Unlike `orElse`, it catches every error: lab.json can be damaged in any way, and Tab must not print a stack. */
function orNothing<T>(list: () => readonly T[]): readonly T[] {
  try {
    return list();
  } catch {
    return [];
  }
}

/** The ids that `hdfs haadmin` uses for NameNodes. They can differ from the ids of the roles. */
export function nameNodeIds(values: Values, nameservice: string | undefined): readonly Candidate[] {
  return orNothing(() => mappedRoles(values.cluster().map))
    .filter((role) => role.kind === 'namenode' && (nameservice === undefined || serves(role, nameservice)))
    .flatMap(({ nameNodeId, host }) => (nameNodeId ? [{ word: nameNodeId, description: `NameNode on ${host}` }] : []));
}

const OF_CLUSTER: Partial<Record<ValueKind, (cluster: ReturnType<Values['cluster']>) => readonly Candidate[]>> = {
  target: ({ map }) => targets(map),
  party: ({ map }) => [...targets(map), CLIENTS],
  host: ({ map }) => hosts(map),
  role: ({ map }) => roles(map),
  session: ({ map }) => [...roles(map, 'zkfc'), ...aliases(map, /-zkfc$/), CLIENTS],
  namenode: ({ map }) => [...roles(map, 'namenode'), ...aliases(map, /^(active|standby)$/)],
  nameservice: ({ map }) => candidatesOf(mappedServices(map).map(({ nameservice }) => nameservice)),
  fault: (cluster) => cluster.faults().map(({ id, fault }) => ({ word: id, description: describeFault(fault) })),
};

/** The shell completes paths. A missing or damaged lab offers nothing, and the command will report the problem. */
export const valuesOf = (kind: ValueKind, values: Values): readonly Candidate[] =>
  orNothing(() => OF_CLUSTER[kind]?.(values.cluster()) ?? values[kind]?.() ?? []);
