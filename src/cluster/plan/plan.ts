/**
 * The plan of a lab: every role with its id, host, address and ports, worked out once (draft.ts) from a topology and
 * the user's files, and kept as lab.json.
 */
import { mappedServices, seenBy, serves } from '../../base/cluster-map.js';
import type { ClusterMap, MappedRole, MappedService } from '../../base/cluster-map.js';
import { LabError } from '../../base/errors.js';
import type { ComposeProject } from '../../config/compose/project.js';
import { sameHost } from '../../config/hadoop/nameservice.js';
import type { Profile } from '../../config/profile.js';
import type { Selection } from '../../config/repository/selection.js';
import type { RuntimeChoices } from '../../config/runtimes.js';
import type { StoredShape } from './shape.js';

/** The release of Hadoop or ZooKeeper whose daemon runs a role. */
export interface ApacheRuntime {
  readonly version: string;
  /** The installation or directory of jars. Absent if the jars are in the cache. */
  readonly dir?: string;
}

/** A role's move to another release. It is forgotten when the role goes back. */
export interface Move {
  readonly from: ApacheRuntime;
  /** The txids of the rollback images at that time, by nameservice. They identify the rolling upgrade. */
  readonly rollbackImages: Readonly<Record<string, readonly number[]>>;
}

/** What a lab remembers once a role has changed its release (upgrade/). */
export interface Moves {
  readonly roles: Readonly<Record<string, Move>>;
  /** The releases that roles have moved from or to. `up` moves no role between two of them. */
  readonly releases: Readonly<Record<'hadoop' | 'zookeeper', readonly ApacheRuntime[]>>;
  /** Each NameNode's storage directories, relative to the lab's. */
  readonly nameDirs: Readonly<Record<string, readonly string[]>>;
}

/** An upgrade in progress. */
export interface UpgradeStatus {
  readonly product: 'hadoop' | 'zookeeper';
  readonly from: string;
  readonly to: string;
  /** The ids of the roles that have the version `to`, and of the others. */
  readonly moved: readonly string[];
  readonly remaining: readonly string[];
}

export interface PlannedRole extends Omit<MappedRole, 'address'> {
  /** A ZooKeeper server's own zoo.cfg; where there is none, the lab has written one (zooFileOf). */
  readonly zooFile?: string;
  /** Absent if the role runs on halab's own implementation. */
  readonly runtime?: ApacheRuntime;
}

export interface PlannedHost extends Omit<ClusterMap['hosts'][number], 'roles'> {
  /** Added to every port where all hosts share one address; 0 otherwise. */
  readonly portShift: number;
  /** Ports that the user has chosen instead of the shifted ones, by the port of the configuration. */
  readonly fixedPorts?: Readonly<Record<number, number>>;
  /** The zoo.cfg that holds here; where there is none, the lab has written one (zooFileOf). */
  readonly zooFile?: string;
  readonly roles: readonly PlannedRole[];
}

/** The hosts' own files define the cluster, and the rest of the plan follows them (by-hand/follow.ts). */
export interface ByHand {
  /** Present if the hosts began blank, with disks of their own: the user's home directory on them. */
  readonly home?: string;
}

export interface Plan extends Omit<ClusterMap, 'hosts'> {
  /** 2 if a role has a `runtime`, 3 with `kerberos` or `moves`, and 4 with `byHand`. */
  readonly version: 1 | 2 | 3 | 4;
  readonly byHand?: ByHand;
  readonly profile: Profile;
  /** The topology file or directory it was made from. */
  readonly source: string;
  /** The files that were chosen for it, or for what its copy was written from (select-files.ts). */
  readonly selection?: Selection | 'plain';
  readonly hadoopDir: string;
  /** There are several copies of the files, or none: the lab has written what holds (hadoopDirOf). */
  readonly hasCopies?: true;
  /** How many NameNodes of each nameservice, counted from its last, start as observers. */
  readonly observers?: number;
  /** The ids of the NameNodes, if their order is not that of their hosts. */
  readonly nameNodeOrder?: readonly string[];
  /** What the topology file specified when the lab was made. Options may have overridden it. */
  readonly declared?: { readonly name: string; readonly profile: Profile };
  /** Present if `source` is the lab's own copy of the configuration, written with these options. */
  readonly shape?: StoredShape;
  /** The values of `--hadoop` and `--zookeeper`, which apply until others are specified. */
  readonly runtimeOptions?: RuntimeChoices;
  /** Present in a Kerberized lab. `zookeeper`: the ZKFCs also authenticate to ZooKeeper with Kerberos. */
  readonly kerberos?: { readonly zookeeper: boolean };
  readonly moves?: Moves;
  /** The Compose project whose services are the lab's hosts (containers.ts). */
  readonly compose?: ComposeProject;
  readonly hosts: readonly PlannedHost[];
}

/** A plan with the directory that its state lies in. */
export interface Lab {
  readonly dir: string;
  readonly plan: Plan;
  /** Milliseconds since 1970 of the last `up`. */
  readonly startedAt: number | undefined;
  /** The environment of its processes, if it is not this process's own. It is not stored. */
  readonly env?: NodeJS.ProcessEnv | undefined;
}

export const envOf = (lab: Pick<Lab, 'env'>): NodeJS.ProcessEnv => lab.env ?? process.env;

/** The profile that the user chose. With a shape it is part of the files, and `plan.profile` adds nothing to them. */
export const chosenProfile = (plan: Plan): Profile => plan.shape?.profile ?? plan.profile;

/** Whether two plans of one lab have the same profile and overridden settings. */
export function hasSameSettings(a: Plan, b: Plan): boolean {
  const textOf = (plan: Plan): string => {
    const settings = [plan.shape?.config, plan.shape?.zoo].map((keys) => Object.entries(keys ?? {}).sort());
    return JSON.stringify([chosenProfile(plan), settings]);
  };
  return textOf(a) === textOf(b);
}

export function rolesOfPlan(plan: Plan): readonly PlannedRole[] {
  return plan.hosts.flatMap((host) => host.roles);
}

/** The host whose files a client outside the hosts reads. In a lab that is built by hand, some hosts have none. */
export function clientHostOf(plan: Plan): string {
  return (plan.byHand && nameNodesOfPlan(plan)[0]?.host) ?? plan.hosts[0]!.name;
}

/** The part of a plan that is known before its hosts have addresses. */
export interface Placement extends Pick<Plan, 'nameNodeOrder'> {
  readonly hosts: readonly Pick<PlannedHost, 'name' | 'roles'>[];
}

export function nameNodesOfPlan({ hosts, nameNodeOrder = [] }: Placement): readonly PlannedRole[] {
  return hosts
    .flatMap(({ roles }) => roles.filter(({ kind }) => kind === 'namenode'))
    .sort((a, b) => nameNodeOrder.indexOf(a.id) - nameNodeOrder.indexOf(b.id));
}

/** The NameNodes that start as observers. The first of a nameservice never does. */
export function observersOfPlan(
  plan: Placement & MappedService & Pick<Plan, 'observers' | 'others'>,
): readonly PlannedRole[] {
  const { observers = 0 } = plan;
  if (observers === 0) return [];
  return mappedServices(plan).flatMap(({ nameservice }) =>
    nameNodesOfPlan(seenBy(plan, nameservice)).slice(1).slice(-observers),
  );
}

/** Without automatic failover a ZKFC would only refuse to run. */
export function rolesToRun(plan: Plan): readonly PlannedRole[] {
  const automatic = mappedServices(plan).filter(({ automaticFailover }) => automaticFailover);
  return rolesOfPlan(plan).filter(
    (role) => role.kind !== 'zkfc' || automatic.some(({ nameservice }) => serves(role, nameservice)),
  );
}

/** A lab as one of its nameservices knows it (base/cluster-map.ts). Throws LabError `USAGE`. */
export function labSeenBy(lab: Lab, nameservice?: string): Lab {
  return { ...lab, plan: seenBy(lab.plan, nameservice) };
}

/** By its name, or else by an alias. */
export const findHost = ({ hosts }: Plan, name: string): PlannedHost | undefined =>
  hosts.find((host) => sameHost(host.name, name)) ?? hosts.find((host) => host.aliases?.includes(name.toLowerCase()));

export function hostOf(plan: Plan, name: string): PlannedHost {
  const found = findHost(plan, name);
  if (found === undefined)
    throw new LabError('UNKNOWN_TARGET', `no host ${name} in lab ${plan.name}`, {
      remedy: `the hosts are ${plan.hosts.map((host) => host.name).join(', ')}`,
    });
  return found;
}

/** The addresses of all hosts by each of their names, in small letters: what a lab has in place of DNS. */
export function hostsTable(plan: Plan): ReadonlyMap<string, string> {
  return new Map(
    plan.hosts.flatMap(({ name, aliases = [], address }) =>
      [name, ...aliases].map((each): [string, string] => [each.toLowerCase(), address]),
    ),
  );
}

/** Who is where, for an observer, a workload, a drill. */
export function mapOfPlan(plan: Pick<Plan, keyof ClusterMap>): ClusterMap {
  const { name, nameservice, journal, automaticFailover, electionZnode, others, hosts } = plan;
  return {
    name,
    nameservice,
    journal,
    automaticFailover,
    electionZnode,
    ...(others === undefined ? {} : { others }),
    hosts: hosts.map((host) => ({
      name: host.name,
      ...(host.aliases === undefined ? {} : { aliases: host.aliases }),
      address: host.address,
      roles: host.roles.map((role) => ({ ...role, address: host.address })),
    })),
  };
}
