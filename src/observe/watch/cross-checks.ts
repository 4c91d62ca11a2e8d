/** What one daemon of a real cluster reveals about another. Pure. */
import { controllerOf, type ClusterMap } from '../../base/cluster-map.js';
import { parseHostPort } from '../../base/host-port.js';
import type { RoleState, ServiceState } from '../cluster-state.js';
import { openSegmentOf, syncFacts } from '../journal-facts.js';

type Roles = readonly RoleState[];
type Election = Omit<ServiceState, 'nameservice' | 'active'>;

/** The host names that daemons spell differently, so that only their addresses can be compared. */
export function namesToResolve(map: ClusterMap, roles: Roles, { breadcrumb, breadcrumbAddress }: Election): string[] {
  const spellings = map.hosts
    .flatMap((host) => host.roles.filter(({ kind }) => kind === 'namenode'))
    .map(({ id, nameNodeId = '' }) => [
      ...(id === breadcrumb && breadcrumbAddress !== undefined ? [breadcrumbAddress.host] : []),
      ...roles.flatMap(({ config }) => config?.zkfc?.nameNodes[nameNodeId]?.host ?? []),
    ]);
  // The active names JournalNodes by their IP addresses, and so does ZooKeeper its clients.
  const isNamed = {
    journalnode: roles.some(({ openSegment, journalsBehind }) => openSegment?.outOfSync.length || journalsBehind),
    zkfc: roles.some(({ lockWatcherHosts }) => lockWatcherHosts),
  };
  const named = roles.filter(({ kind }) => (kind === 'journalnode' || kind === 'zkfc') && isNamed[kind]);
  const names = [...spellings.filter((each) => new Set(each).size > 1).flat(), ...named.map((each) => each.address)];
  return [...new Set(names)];
}

/** The facts to add to `role`. */
export function crossCheck(map: ClusterMap, roles: Roles, election: Election, role: RoleState): Partial<RoleState> {
  switch (role.kind) {
    case 'journalnode':
      return journalFacts(roles, election, role);
    case 'namenode':
      return role.config === undefined ? {} : { config: role.config.namenode && { namenode: role.config.namenode } };
    case 'zkfc': {
      const nameNode = roles.find(({ id }) => controllerOf(map, id)?.id === role.id);
      const { config: { zkfc } = {}, configSource } = nameNode ?? {};
      return {
        ...(zkfc && configSource && { config: { zkfc }, configSource }),
        ...electionFacts(map, roles, election, role),
      };
    }
    default:
      return {};
  }
}

const isAt = ({ resolvedHosts = {} }: Election, { address }: RoleState, host: string): boolean =>
  [address, ...(resolvedHosts[address] ?? [])].includes(host);

function journalFacts(roles: Roles, election: Election, node: RoleState): Partial<RoleState> {
  const nodeAt = (address: string): RoleState | undefined => {
    const { host = '', port } = parseHostPort(address) ?? {};
    return roles.find((each) => each.port === port && isAt(election, each, host));
  };
  const dropped = openSegmentOf(roles)?.outOfSync.map(nodeAt);
  if (dropped === undefined) return {};
  const lags = roles.flatMap(({ journalsBehind = [] }) => journalsBehind);
  const reported = [...dropped, ...lags.map(({ address }) => nodeAt(address))];
  // The active may know a JournalNode by an address that this machine does not.
  if (reported.includes(undefined) && !reported.includes(node)) return {};
  const behind = lags.find(({ address }) => nodeAt(address) === node);
  return { ...syncFacts(node, dropped.includes(node)), ...(behind && { behind }) };
}

/** Whether the NameNodes' settings list more ZooKeeper servers than are watched. */
export const hasUnwatchedServers = (roles: Roles): boolean =>
  roles.some(({ quorumAddresses = 0 }) => quorumAddresses > roles.filter(({ kind }) => kind === 'zookeeper').length);

/** Whether every server that a ZKFC can use is watched. A single address may lead to any member of an ensemble. */
export function isWholeEnsemble(roles: Roles): boolean {
  const servers = roles.filter(({ kind }) => kind === 'zookeeper');
  return !hasUnwatchedServers(roles) && (servers.length > 1 || servers[0]?.mode === 'standalone');
}

/** A ZKFC in the election watches the lock. Its session is recognized by its address, or else they are counted. */
function electionFacts(map: ClusterMap, roles: Roles, election: Election, zkfc: RoleState): Partial<RoleState> {
  const { lockHolder, electionUnreadable } = election;
  const joined = (inElection: boolean): Partial<RoleState> => ({ inElection, hasSession: inElection });
  const holder = lockHolder && controllerOf(map, lockHolder.id)?.id;
  if (zkfc.id === holder) return joined(true);
  if (lockHolder === undefined && electionUnreadable?.closed !== true) return {};
  const zkfcs = roles.filter(({ kind }) => kind === 'zkfc');
  const servers = roles.filter(
    ({ kind, state, mode }) => kind === 'zookeeper' && state !== 'dead' && mode !== 'looking',
  );
  const ownerAt = (host = ''): string | undefined => {
    const [first, second] = zkfcs.filter((each) => isAt(election, each, host));
    return second === undefined ? first?.id : undefined;
  };
  const owners = new Map(
    servers.flatMap(({ lockWatchers = [], lockWatcherHosts = [] }) =>
      lockWatchers.map((session, index) => [session, ownerAt(lockWatcherHosts[index])] as const),
    ),
  );
  const areAddressesKnown = [...owners.values()].some(Boolean);
  // The holder watches the lock too. Without its watch, the lists are incomplete or older than the election.
  const isCurrent = lockHolder === undefined ? owners.size > 0 : owners.delete(lockHolder.session);
  const isComplete = isCurrent && isWholeEnsemble(roles) && servers.every(({ lockWatchers }) => lockWatchers);
  const others = [...owners.values()];
  if (others.includes(zkfc.id)) return joined(true);
  if (!others.includes(undefined)) return isComplete ? joined(false) : {};
  // Where addresses identify ZKFCs, a watcher from another address may be any program.
  return !areAddressesKnown && others.length >= zkfcs.filter(({ id }) => id !== holder).length ? joined(true) : {};
}
