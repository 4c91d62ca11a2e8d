/** `systemctl` and `service` for the roles of a host, with the messages and exit codes of systemd 252. */
import { ACCEPTED, namesOfEntry } from '../../../base/accepted.js';
import { hasCode } from '../../../base/errors.js';
import type { PlannedRole } from '../../../cluster/plan/plan.js';
import { notice, print, report } from '../../shared/terminal.js';
import { signalNamed, type Supervisor } from '../supervisor.js';
import { rolesOfUnit, type UnitRequest } from './request.js';

/** The exit codes of LSB init scripts. */
const [NOT_ACTIVE, NO_SUCH_UNIT, NOT_INSTALLED] = [3, 4, 5];

/** By the state of the role's pid file, which only an orderly stop removes. */
const STATES = {
  alive: { ActiveState: 'active', SubState: 'running', Result: 'success' },
  // The pid file does not show how the role ended.
  stale: { ActiveState: 'failed', SubState: 'failed', Result: undefined },
  absent: { ActiveState: 'inactive', SubState: 'dead', Result: 'success' },
} as const;

interface Unit {
  readonly roles: readonly PlannedRole[];
  readonly properties: Readonly<
    Record<'MainPID' | 'Id' | 'LoadState' | 'ActiveState' | 'SubState' | 'UnitFileState', string>
  > & {
    readonly Result: string | undefined;
  };
}

function unitOf(supervisor: Supervisor, name: string, roles: readonly PlannedRole[]): Unit {
  const main = roles.find((role) => supervisor.pidOf(role) !== 0) ?? roles[0];
  const properties = {
    MainPID: String(supervisor.pidOf(main)),
    Id: name.replace(/(\.service)?$/, '.service'),
    LoadState: main ? 'loaded' : 'not-found',
    // A host starts its roles when it boots.
    UnitFileState: main ? 'enabled' : '',
    ...STATES[main ? supervisor.processOf(main).kind : 'absent'],
  };
  return { roles, properties };
}

function status({ roles, properties: { Id, ActiveState, SubState, MainPID } }: Unit): number {
  if (roles.length === 0) {
    notice(`Unit ${Id} could not be found.`);
    return NO_SUCH_UNIT;
  }
  print(`${{ active: '●', failed: '×' }[ActiveState] ?? '○'} ${Id} - ${roles.map(({ id }) => id).join(', ')} in halab`);
  print(`     Loaded: loaded\n     Active: ${ActiveState === SubState ? ActiveState : `${ActiveState} (${SubState})`}`);
  if (ActiveState !== 'active') return NOT_ACTIVE;
  print(`   Main PID: ${MainPID} (java)`);
  return 0;
}

/** Without their names, the values after a missing one would be misread. */
function show(units: readonly Unit[], { options }: UnitRequest): number {
  const known = namesOfEntry(ACCEPTED.fields['systemctl show']);
  const asked = [...options.all('property'), ...options.all('P')].flatMap((list) => list.split(','));
  const isBare = options.has('value') || options.has('P');
  const lists = units.map(({ properties }) => {
    const values = new Map(Object.entries(properties));
    const shown = known.filter(
      (name) => values.get(name) !== undefined && (asked.length === 0 || asked.includes(name)),
    );
    return new Map(shown.map((name) => [name, isBare ? values.get(name) : `${name}=${values.get(name)}`]));
  });
  const missing = asked.filter((name) => lists.some((list) => !list.has(name)));
  if (missing.length > 0)
    notice(`systemctl: the lab has no value for ${missing.join(', ')}. Use ActiveState, SubState or MainPID.`);
  if (missing.length > 0 && (isBare || missing.length === asked.length)) return 1;
  print(lists.map((list) => [...list.values()].join('\n')).join('\n\n'));
  return 0;
}

function isEnabled({ properties: { Id, UnitFileState } }: Unit, { options }: UnitRequest): number {
  if (UnitFileState === '') notice(`Failed to get unit file state for ${Id}: No such file or directory`);
  else if (!options.has('quiet')) print(UnitFileState);
  return UnitFileState === '' ? 1 : 0;
}

async function change(supervisor: Supervisor, units: readonly Unit[], { verb, signal }: UnitRequest): Promise<number> {
  const missing = units.flatMap(({ roles, properties }) => (roles.length === 0 ? properties.Id : []));
  const phrase = { kill: 'kill unit', 'reset-failed': 'reset failed state of unit' }[verb];
  const starts = verb === 'start' || verb === 'restart';
  for (const id of missing) notice(`Failed to ${phrase ?? verb} ${id}: Unit ${id} not ${starts ? 'found' : 'loaded'}.`);
  const roles = units.flatMap((unit) => unit.roles);
  if (verb === 'kill') await supervisor.signal(roles, signalNamed(signal));
  if (verb === 'stop' || verb === 'restart') await supervisor.stop(roles);
  if (verb === 'reset-failed') await supervisor.stop(roles.filter((role) => supervisor.pidOf(role) === 0));
  try {
    if (starts) await supervisor.start(roles);
  } catch (error) {
    // A daemon that waits for its peers has started, although it does not answer.
    if (!hasCode(error, 'NOT_READY')) throw error;
    report(error, 'halab: warning');
  }
  return missing.length === 0 ? 0 : phrase ? 1 : NOT_INSTALLED;
}

export async function systemctl(
  supervisor: Supervisor,
  roles: readonly PlannedRole[],
  request: UnitRequest,
): Promise<number> {
  const { verb, options } = request;
  const units = request.units.map((name) => unitOf(supervisor, name, rolesOfUnit(name, roles)));
  switch (verb) {
    case 'is-active':
    case 'is-failed': {
      const states = units.map(({ properties }) => properties.ActiveState);
      if (!options.has('quiet')) print(states.join('\n'));
      return states.includes(verb.slice('is-'.length)) ? 0 : verb === 'is-active' ? NOT_ACTIVE : 1;
    }
    case 'status':
      return units.map(status).find(Boolean) ?? 0;
    case 'show':
      return show(units, request);
    case 'is-enabled':
      return units.some((unit) => isEnabled(unit, request) !== 0) ? 1 : 0;
    case 'daemon-reload':
      return 0;
    default:
      return change(supervisor, units, request);
  }
}
