/**
 * What `halab kill X` means: a role's id, a host (all its roles), a kind, `all`, or a name whose meaning changes over
 * time (`active`, `standby`, `zk-leader`), which is worked out from how the cluster looks at the moment of asking. Of
 * several nameservices each has an active of its own: `ns2.active`.
 */
import { OUTSIDE } from '../base/client-commands.js';
import {
  DAEMON_NAMES,
  controllerOf,
  mappedRoles,
  mappedServices,
  serves,
  type ClusterMap,
  type MappedRole,
} from '../base/cluster-map.js';
import { hasCode, LabError } from '../base/errors.js';
import type { Party } from '../base/fault.js';
import { nearestWord } from '../base/nearest.js';
import { dispensable, weightOf } from '../base/quorum.js';
import { sameHost } from '../config/hadoop/nameservice.js';
import { rolesOf, type ClusterState, type RoleState } from './cluster-state.js';
import { votingOf } from './voting.js';

/** The one KDC of a lab has its kind as its id. */
const KINDS = Object.keys(DAEMON_NAMES).filter((kind) => kind !== 'kdc');

/** Names whose meaning only a look at the cluster tells, and the kind of role that each selects. */
const MOVING = {
  active: 'namenode',
  standby: 'namenode',
  'active-zkfc': 'zkfc',
  'standby-zkfc': 'zkfc',
  'active-host': 'namenode',
  'standby-host': 'namenode',
  'zk-leader': 'zookeeper',
  'zk-follower': 'zookeeper',
  'zk:minority': 'zookeeper',
  'zk:majority': 'zookeeper',
  'jn:minority': 'journalnode',
  'jn:majority': 'journalnode',
} as const;
export type MovingTarget = keyof typeof MOVING;
export const MOVING_TARGETS = Object.keys(MOVING) as readonly MovingTarget[];

/** Those that each nameservice has to itself. */
const OF_SERVICE: readonly string[] = MOVING_TARGETS.filter((name) => !name.startsWith('zk'));

/** Looks at the cluster, so long at each role: asked for only where a name moves. */
export type Look = (timeoutMs: number) => Promise<ClusterState>;

const LOOK_MS = 1000;
/** Where a name means nobody, and somebody has not answered: on a busy machine it may be that one. */
const SECOND_LOOK_MS = 10_000;

/**
 * The roles meant, in the order of the topology. Rejects LabError `UNKNOWN_TARGET` naming what there is, or
 * `NO_SUCH_ROLE_NOW` where nobody is active or leads at the moment.
 */
export async function resolveRoles(
  map: ClusterMap,
  names: readonly string[],
  look: Look,
): Promise<readonly MappedRole[]> {
  const wanted = new Set<string>();
  const state = await stateFor(map, names, look);
  for (const name of names) {
    const fixed = fixedTarget(map, name);
    const ids = fixed?.map((role) => role.id) ?? moving(map, state!, name);
    for (const id of ids) wanted.add(id);
  }
  return mappedRoles(map).filter((role) => wanted.has(role.id));
}

/**
 * The parties of a fault: a host stays a host, `*` stays `*`, and so do all clients (`client`) and one of them
 * (`client-1`). Rejects as `resolveRoles` does.
 */
export async function resolveParties(map: ClusterMap, names: readonly string[], look: Look): Promise<readonly Party[]> {
  const partyOf = (name: string): readonly Party[] | undefined => {
    if (name === '*' || /^client-./.test(name)) return [name];
    const host = hostNamed(map, name);
    if (host !== undefined && !mappedRoles(map).some((role) => role.id === name)) return [host.name];
    return fixedTarget(map, name)?.map((role) => role.id) ?? (name === OUTSIDE ? [name] : undefined);
  };
  const state = await stateFor(
    map,
    names.filter((name) => partyOf(name) === undefined),
    look,
  );
  const parties = names.flatMap((name) => {
    if (partyOf(name) !== undefined) return partyOf(name)!;
    if (!/(^|\.)(active|standby)-host$/.test(name)) return moving(map, state!, name);
    const nameNodes = moving(map, state!, name.replace(/-host$/, ''));
    return mappedRoles(map)
      .filter((role) => nameNodes.includes(role.id))
      .map((role) => role.host);
  });
  return [...new Set(parties)];
}

/** The roles that a name can mean in any state of the cluster. An unknown name means none. */
export function possibleRoles(map: ClusterMap, name: string): readonly MappedRole[] {
  const fixed = fixedTarget(map, name === '*' ? 'all' : name);
  const target = MOVING_TARGETS.find((each) => name === each || name.endsWith(`.${each}`));
  if (fixed !== undefined || target === undefined) return fixed ?? [];
  const roles = mappedRoles(map).filter(({ kind }) => kind === MOVING[target]);
  return target.endsWith('-host') ? roles.flatMap(({ host }) => possibleRoles(map, host)) : roles;
}

/** Undefined where no name moves. */
async function stateFor(map: ClusterMap, names: readonly string[], look: Look): Promise<ClusterState | undefined> {
  const others = names.filter((name) => fixedTarget(map, name) === undefined);
  for (const name of others) parted(map, name);
  if (others.length === 0) return undefined;
  const state = await look(LOOK_MS);
  const sure =
    rolesOf(state).every(({ answers }) => answers) || others.every((name) => meansSomebody(map, state, name));
  return sure ? state : look(SECOND_LOOK_MS);
}

function meansSomebody(map: ClusterMap, state: ClusterState, name: string): boolean {
  try {
    return moving(map, state, name).length > 0;
  } catch (error) {
    if (hasCode(error, 'NO_SUCH_ROLE_NOW')) return false;
    throw error;
  }
}

/** The name without its nameservice. Throws LabError `UNKNOWN_TARGET`; `USAGE` where a nameservice has to be said. */
function parted(map: ClusterMap, name: string): { readonly target: MovingTarget; readonly nameservice?: string } {
  const services = mappedServices(map).map(({ nameservice }) => nameservice);
  const nameservice = services.length < 2 ? undefined : services.find((id) => name.startsWith(`${id}.`));
  const target = nameservice === undefined ? name : name.slice(nameservice.length + 1);
  const known = MOVING_TARGETS.find((each) => each === target);
  if (known === undefined) throw unknownTarget(map, name);
  if (nameservice !== undefined) return { target: known, nameservice };
  if (services.length > 1 && OF_SERVICE.includes(target))
    throw new LabError('USAGE', `${name} is ambiguous: the lab has the nameservices ${services.join(', ')}`, {
      remedy: `Specify ${services.map((id) => `${id}.${name}`).join(' or ')}.`,
    });
  return { target: known };
}

function moving(map: ClusterMap, state: ClusterState, name: string): readonly string[] {
  const { target, nameservice } = parted(map, name);
  if (nameservice === undefined) return movingTarget(map, state, target);
  const hosts = state.hosts.map((host) => ({ ...host, roles: host.roles.filter((role) => serves(role, nameservice)) }));
  return movingTarget(map, { ...state, hosts }, target);
}

function fixedTarget(map: ClusterMap, name: string): readonly MappedRole[] | undefined {
  const all = mappedRoles(map);
  if (name === 'all') return all;
  const byId = all.filter((role) => role.id === name);
  if (byId.length > 0) return byId;
  const host = hostNamed(map, name);
  if (host !== undefined) return host.roles;
  return KINDS.includes(name) ? all.filter((role) => role.kind === name) : undefined;
}

/** Whether the word names roles or a host in any state of the cluster. */
export const isFixedTarget = (map: ClusterMap, word: string): boolean => fixedTarget(map, word) !== undefined;

/** Whether the word is a kind of role, or another target that is not a name. */
export const isReservedTarget = (word: string): boolean => [...KINDS, ...MOVING_TARGETS, 'all'].includes(word);

/** A host's alias counts unless the word has another meaning, as a Compose service named `standby` has. */
function hostNamed({ hosts }: ClusterMap, name: string): ClusterMap['hosts'][number] | undefined {
  const isFree = !isReservedTarget(name);
  const hasAlias = ({ aliases = [] }: ClusterMap['hosts'][number]): boolean => aliases.includes(name.toLowerCase());
  return hosts.find((host) => sameHost(host.name, name)) ?? (isFree ? hosts.find(hasAlias) : undefined);
}

/** Ids of the roles that the name means in this state. Throws LabError `NO_SUCH_ROLE_NOW`. */
export function movingTarget(map: ClusterMap, state: ClusterState, name: MovingTarget): readonly string[] {
  const all = rolesOf(state);
  const idsOf = (roles: readonly RoleState[]): readonly string[] => roles.map((role) => role.id);
  const inState = (wanted: 'ACTIVE' | 'STANDBY'): readonly RoleState[] => {
    const found = all.filter((role) => role.kind === 'namenode' && role.haState === wanted);
    if (found.length === 0) throw nobody(name, `no NameNode is ${wanted.toLowerCase()} now`);
    return found;
  };
  const onHostsOf = (nameNodes: readonly RoleState[]): readonly RoleState[] =>
    all.filter((role) => nameNodes.some((other) => other.host === role.host));
  const zkfcs = (nameNodes: readonly RoleState[]): readonly string[] =>
    nameNodes.flatMap(({ id }) => controllerOf(map, id)?.id ?? []);
  const inMode = (mode: 'leader' | 'follower'): readonly RoleState[] => {
    const found = all.filter((role) => role.mode === mode);
    if (found.length === 0) throw nobody(name, `no ZooKeeper server is ${mode} now`);
    return found;
  };
  switch (name) {
    case 'active':
      return idsOf(inState('ACTIVE'));
    case 'active-zkfc':
      return zkfcs(inState('ACTIVE'));
    case 'active-host':
      return idsOf(onHostsOf(inState('ACTIVE')));
    case 'standby':
      return idsOf(inState('STANDBY'));
    case 'standby-zkfc':
      return zkfcs(inState('STANDBY'));
    case 'standby-host':
      return idsOf(onHostsOf(inState('STANDBY')));
    case 'zk-leader':
      return idsOf(inMode('leader'));
    case 'zk-follower':
      return idsOf(inMode('follower').slice(0, 1));
    case 'zk:minority':
    case 'zk:majority':
    case 'jn:minority':
    case 'jn:majority':
      return idsOf(
        partOf(
          all.filter(({ kind }) => kind === MOVING[name]),
          name,
        ),
      );
  }
}

/** As many as the quorum can lose, or one more than that. */
function partOf(roles: readonly RoleState[], name: Extract<MovingTarget, `${string}:${string}`>): readonly RoleState[] {
  const { voters, groups } = votingOf(roles);
  // The leader comes last, so that a minority does not make the others elect.
  const ordered = voters.toSorted(
    (a, b) =>
      Number(a.mode === 'leader') - Number(b.mode === 'leader') || weightOf(groups, a.sid) - weightOf(groups, b.sid),
  );
  const minority = dispensable({ voters: ordered, groups });
  if (name.endsWith(':majority'))
    return [...minority, ...ordered.filter((role) => !minority.includes(role)).slice(0, 1)];
  if (minority.length === 0)
    throw nobody(name, `a group of ${voters.length} has no minority: losing any member loses the quorum`);
  return minority;
}

function nobody(name: MovingTarget, what: string): LabError {
  return new LabError('NO_SUCH_ROLE_NOW', `${name}: ${what}`, {
    remedy: 'Check `halab status`, wait until the lab has settled, or specify a role.',
  });
}

function unknownTarget(map: ClusterMap, name: string): LabError {
  if (name === OUTSIDE)
    return new LabError('UNKNOWN_TARGET', `${name} is not a process or a host of the lab`, {
      remedy: 'It is a target only for network faults and for `expire`.',
    });
  const roles = mappedRoles(map).map((role) => role.id);
  const hosts = map.hosts.map((host) => host.name);
  const services = mappedServices(map).map(({ nameservice }) => nameservice);
  const moving = MOVING_TARGETS.flatMap((target) =>
    services.length > 1 && OF_SERVICE.includes(target) ? services.map((id) => `${id}.${target}`) : [target],
  );
  const others = [...moving, ...KINDS, 'all'];
  // Ids and host names differ in one digit, so a wrong number has no likely correction.
  const near = /\d$/.test(name) ? undefined : nearestWord(name, [...others, OUTSIDE, ...roles, ...hosts]);
  return new LabError(
    'UNKNOWN_TARGET',
    `unknown target ${name}${near === undefined ? '' : `; did you mean ${near}?`}`,
    {
      remedy: `roles: ${roles.join(', ')}; hosts: ${hosts.join(', ')}; also ${others.join(', ')}`,
    },
  );
}
