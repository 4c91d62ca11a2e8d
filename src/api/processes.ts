/** Signals, starts and session expiry for the processes of a live lab. The CLI and the public API both use these. */
import { mappedRoles } from '../base/cluster-map.js';
import { assert, LabError } from '../base/errors.js';
import { hostOf, type Lab, type PlannedRole } from '../cluster/plan/plan.js';
import { losePower } from '../cluster/power.js';
import { control, stopRoles } from '../cluster/process/control.js';
import { underLabLock } from '../cluster/process/lab-lock.js';
import { readPidFile } from '../cluster/process/pid-file.js';
import { startRoles } from '../cluster/start.js';
import { pidFile } from '../cluster/state/state-dir.js';

export type Verb = 'kill' | 'pause' | 'resume' | 'stop' | 'start' | 'restart';

export interface Done {
  readonly id: string;
  readonly pid: number | undefined;
  readonly done: string;
}

const PAST: Readonly<Record<Verb, string>> = {
  kill: 'killed',
  pause: 'paused',
  resume: 'resumed',
  stop: 'stopped',
  start: 'started',
  restart: 'restarted',
};

/** Names of the hosts meant. Throws LabError `USAGE` where only some of a host's roles are. */
export function wholeHosts(lab: Lab, targets: readonly string[], roles: readonly PlannedRole[]): readonly string[] {
  const names = [...new Set(roles.map(({ host }) => host))];
  for (const name of names)
    if (roles.filter(({ host }) => host === name).length < hostOf(lab.plan, name).roles.length) {
      throw new LabError('USAGE', `${targets.join(' ')}: a power loss applies to whole hosts only`, {
        remedy: `Specify hosts: halab kill ${names.join(' ')} --power-loss`,
      });
    }
  return names;
}

export async function powerOff(
  lab: Lab,
  hosts: readonly string[],
  roles: readonly PlannedRole[],
): Promise<readonly Done[]> {
  const pids = roles.map(({ id }): Done => {
    const found = readPidFile(pidFile(lab.dir, id));
    const pid = found.kind === 'alive' ? found.pid : undefined;
    return { id, pid, done: pid === undefined ? 'was not running' : 'lost power' };
  });
  await losePower(lab, hosts);
  return pids;
}

/** Also what the dashboard's keys do. */
export async function perform(
  lab: Lab,
  verb: Verb,
  roles: readonly PlannedRole[],
  tell: (text: string) => void = () => {},
): Promise<readonly Done[]> {
  switch (verb) {
    case 'kill':
    case 'pause':
    case 'resume':
      return (await control(lab, roles, verb)).map(({ role, pid }) => ({
        id: role.id,
        pid,
        done: pid === undefined ? 'was not running' : PAST[verb],
      }));
    case 'stop':
      await underLabLock(lab, { notice: tell }, () => stopRoles(lab, roles));
      return roles.map((role) => ({ id: role.id, pid: undefined, done: PAST.stop }));
    case 'restart':
      return started(await startRoles(lab, roles, { notice: tell, restart: true }), PAST.restart);
    case 'start':
      return started(await startRoles(lab, roles, { notice: tell }), PAST.start);
  }
}

function started(
  launched: readonly { readonly role: PlannedRole; readonly pid: number; readonly ran: boolean }[],
  what: string,
): readonly Done[] {
  return launched.map(({ role, pid, ran }) => ({ id: role.id, pid, done: ran ? 'is already running' : what }));
}

/** Resolves when the ZKFC's ZooKeeper session has ended. Rejects LabError `NO_SUCH_ROLE_NOW`. */
export async function expireSession(lab: Lab, { id, nameservices }: PlannedRole): Promise<void> {
  const { openLiveArena } = await import('../arena/live.js');
  const arena = await openLiveArena(lab, nameservices?.[0] ?? lab.plan.nameservice);
  try {
    const zkfc = mappedRoles(arena.map).find((role) => role.id === id);
    assert(zkfc !== undefined, `${id} is not a member of its nameservice`);
    await arena.expireSession(zkfc);
  } finally {
    await arena.close();
  }
}
