/** Refuses faults that cannot be applied, in a live lab and in the simulator alike. */
import { OUTSIDE } from './client-commands.js';
import { mappedRoles, type ClusterMap } from './cluster-map.js';
import { LabError } from './errors.js';
import type { Objection } from './fault-kinds/kind.js';
import { kindOf } from './fault-kinds/kinds.js';
import { CLIENT, partiesOfFault } from './fault-parties.js';
import { describeFault } from './fault-text.js';
import type { Fault, FaultInForce, NetworkFault, Party } from './fault.js';
import { obstaclesOn, type Peer } from './reachability.js';

/** `clients` are parties beside those named `client-*`. Throws LabError `UNKNOWN_TARGET`, `USAGE` or `UNSUPPORTED`. */
export function checkFault(map: ClusterMap, fault: Fault, forMs?: number, clients: readonly string[] = []): void {
  const isClient = (party: Party): boolean => party.startsWith('client-') || clients.includes(party);
  if (forMs !== undefined && !(forMs > 0))
    throw new LabError('USAGE', `invalid fault duration ${forMs} ms: it must be greater than 0`);
  const parties = partiesOfFault(fault);
  for (const party of parties) if (!isClient(party) && party !== OUTSIDE) checkParty(map, party);
  if ('on' in fault && fault.on.length === 0) throw new LabError('USAGE', `${fault.type}: missing target`);
  const objection =
    (namesClients(map, fault) ? objectionForClients(fault) : undefined) ??
    kindOf(fault).check(fault, map) ??
    ('on' in fault || touchesAnybody(map, fault, parties.filter(isClient)) ? undefined : withoutEffect(fault));
  if (objection === undefined) return;
  const { code, reason, remedy } = objection;
  throw new LabError(code, `${describeFault(fault)}: ${reason}`, remedy === undefined ? {} : { remedy });
}

/** Whether the fault has the party `client`, and that is not the name of a host or role. */
export const namesClients = (map: ClusterMap, fault: Fault): boolean =>
  partiesOfFault(fault).includes(OUTSIDE) && !isNameIn(map, OUTSIDE);

const isNameIn = ({ hosts }: ClusterMap, word: string): boolean =>
  hosts.some(({ name, roles }) => name === word || roles.some(({ id }) => id === word));

/** The lab reaches a client only through the connections that the client opens. */
function objectionForClients(fault: Fault): Objection | undefined {
  const objection = (reason: string, remedy: string): Objection => ({ code: 'UNSUPPORTED', reason, remedy });
  if ('on' in fault) return objection('only network faults apply to clients', 'Name a role or a host.');
  if (fault.from.concat(fault.to).every((party) => party === OUTSIDE))
    return objection('the lab carries no traffic between clients', 'Name a role or a host as the other side.');
  const { effect } = kindOf(fault);
  if (effect === 'names')
    return objection("clients do not use the lab's name resolution", 'Use `halab net cut` or `halab net refuse`.');
  if (effect === 'refusal' && fault.to.includes(OUTSIDE))
    return objection('no role connects to a client', 'To refuse clients, use `halab net refuse TARGET --from client`.');
  return undefined;
}

const withoutEffect = (fault: NetworkFault): Objection =>
  kindOf(fault).effect === 'names'
    ? {
        code: 'UNSUPPORTED',
        reason: 'this would affect no lookup',
        remedy:
          'Name a host or a role, and with --from a different host. ' +
          'A host always resolves its own name, unless you add --own-name.',
      }
    : {
        code: 'UNSUPPORTED',
        reason: 'this would affect no connection',
        remedy: 'Specify two different roles. A fault between hosts does not separate roles on the same host.',
      };

/** The faults that `ids` names, or all. Throws LabError `NOT_FOUND` for an id that is not in force. */
export function faultsNamed(faults: readonly FaultInForce[], ids?: readonly string[]): readonly FaultInForce[] {
  const unknown = ids?.find((id) => !faults.some((fault) => fault.id === id));
  if (unknown === undefined) return faults.filter(({ id }) => ids === undefined || ids.includes(id));
  throw new LabError('NOT_FOUND', `fault ${unknown} is not active`, {
    remedy: `Active faults: ${faults.length === 0 ? 'none' : faults.map(({ id }) => id).join(', ')}`,
  });
}

function checkParty(map: ClusterMap, party: Party): void {
  if (party === '*' || isNameIn(map, party)) return;
  const roles = mappedRoles(map).map(({ id }) => id);
  const hosts = map.hosts.map(({ name }) => name);
  throw new LabError('UNKNOWN_TARGET', `${party} is neither a role nor a host of lab ${map.name}`, {
    remedy: `Roles: ${roles.join(', ')}; hosts: ${hosts.join(', ')}; * for all`,
  });
}

function touchesAnybody(map: ClusterMap, fault: NetworkFault, clients: readonly Party[]): boolean {
  const onClientHosts = map.hosts.flatMap(({ name, roles }) =>
    roles.length === 0 ? { id: CLIENT.role, host: name } : [],
  );
  const peers: Peer[] = [...mappedRoles(map), ...onClientHosts, ...[CLIENT.role, ...clients].map((id) => ({ id }))];
  const inForce = [{ id: '', fault, sinceMs: 0 }];
  const use = { ports: ['port' in fault ? (fault.port ?? 0) : 0], looksUp: true };
  return peers.some((a) => peers.some((b) => obstaclesOn(inForce, a, b, use).length > 0));
}

export const dataInUse = (id: string): LabError =>
  new LabError('ALREADY_RUNNING', `${id} is running, so its data is in use`, { remedy: `Stop or kill ${id} first.` });

/** Pairs the directories of a copy from one role to another. Throws LabError `USAGE` or `NOT_FOUND`. */
export function pairsToCopy(
  from: { readonly id: string; readonly kind: string; readonly directories: readonly string[] },
  to: typeof from,
  hasData: (directory: string) => boolean,
): readonly (readonly [source: string, target: string])[] {
  if (from.id === to.id || from.kind !== to.kind || from.directories.length !== to.directories.length)
    throw new LabError('USAGE', `the data of ${from.id} cannot be copied to ${to.id}`, {
      remedy: 'Name two different roles of one kind that have the same number of directories, such as jn1 and jn3.',
    });
  if (!from.directories.every(hasData))
    throw new LabError('NOT_FOUND', `${from.id} has no data in ${from.directories.join(', ')}`, {
      remedy: `To empty the directories of ${to.id}, use \`disk wipe\`.`,
    });
  return from.directories.map((source, index) => [source, to.directories[index] ?? '']);
}
