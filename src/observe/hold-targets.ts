/** Turns a request to hold a state into a fault on specific NameNodes, or explains why the cluster cannot hold it. */
import { mappedRoles, mappedServices, serves, type ClusterMap, type MappedRole } from '../base/cluster-map.js';
import { LabError } from '../base/errors.js';
import { HELD_STATES, type HeldState, type HoldFault } from '../base/fault.js';
import { rolesOf } from './cluster-state.js';
import { resolveRoles, type Look } from './targets.js';

/** The target of each state when the caller names none. */
export const DEFAULT_HOLD_TARGETS: Readonly<Record<HeldState, string>> = {
  'no-active': 'namenode',
  startup: 'active',
  'safe-mode': 'namenode',
  unresponsive: 'active',
  'lost-reply': 'active',
};

/** Timeout for confirming that a `lost-reply` target is active. It is long enough for a busy machine. */
const CONFIRM_TIMEOUT_MS = 5000;

/** Throws LabError `USAGE` unless `name` is a held state. */
export function heldStateNamed(name: string): HeldState {
  const state = HELD_STATES.find((each) => each === name);
  if (state !== undefined) return state;
  throw new LabError('USAGE', `Unknown state "${name}"`, { remedy: `Use one of ${HELD_STATES.join(', ')}.` });
}

/** Rejects LabError `USAGE`, `UNKNOWN_TARGET`, `NO_SUCH_ROLE_NOW` or `UNSUPPORTED`. */
export async function resolveHold(
  map: ClusterMap,
  state: HeldState,
  targets: readonly string[],
  look: Look,
): Promise<HoldFault> {
  const named = (await resolveRoles(map, targets, look)).filter(isNameNode);
  if (named.length === 0)
    throw new LabError('USAGE', `Cannot hold ${state}: the target "${targets.join(',')}" includes no NameNode`, {
      remedy: 'Name a NameNode, its host or an alias (active, standby, namenode).',
    });
  const services = mappedServices(map)
    .filter(({ nameservice }) => named.some((role) => serves(role, nameservice)))
    .map((service) => ({
      ...service,
      nameNodes: mappedRoles(map).filter((role) => isNameNode(role) && serves(role, service.nameservice)),
    }));
  if ((state === 'no-active' || state === 'lost-reply') && services.some(({ nameNodes }) => nameNodes.length < 2))
    throw new LabError('UNSUPPORTED', `Cannot hold ${state}: the NameNode has no standby`, {
      remedy: 'Use a configuration with at least two NameNodes in the nameservice.',
    });
  if (state === 'lost-reply' && services.some(({ automaticFailover }) => !automaticFailover))
    throw new LabError('UNSUPPORTED', 'Cannot hold lost-reply: automatic failover is disabled', {
      remedy: 'Set dfs.ha.automatic-failover.enabled to true.',
    });
  const on =
    state === 'no-active'
      ? services.flatMap(({ nameNodes }) => nameNodes)
      : state === 'lost-reply'
        ? await activeAmong(named, look)
        : named;
  return { type: 'hold', state, on: on.map(({ id }) => id) };
}

function isNameNode({ kind }: MappedRole): boolean {
  return kind === 'namenode';
}

async function activeAmong(nameNodes: readonly MappedRole[], look: Look): Promise<readonly MappedRole[]> {
  const seen = rolesOf(await look(CONFIRM_TIMEOUT_MS));
  const active = nameNodes.filter(({ id }) => seen.some((role) => role.id === id && role.haState === 'ACTIVE'));
  if (active.length > 0) return active;
  const ids = nameNodes.map(({ id }) => id).join(', ');
  throw new LabError('NO_SUCH_ROLE_NOW', `Cannot hold lost-reply on ${ids}: only an active NameNode accepts writes`, {
    remedy: 'Omit the target, or wait until that NameNode is active.',
  });
}
