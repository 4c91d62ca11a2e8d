/**
 * `halab kill|pause|resume|stop|start|restart TARGET…`. With `--for`, kill and pause stay until the time is up, or
 * until Ctrl-C, and then undo what they did.
 */
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { durationText } from '../../base/duration.js';
import { LabError } from '../../base/errors.js';
import { control, stopRoles } from '../../cluster/process/control.js';
import { openLab, reviewScripts, type Lab } from '../../cluster/lab.js';
import { underLabLock } from '../../cluster/process/lab-lock.js';
import { readPidFile } from '../../cluster/process/pid-file.js';
import { hostOf, type PlannedRole } from '../../cluster/plan/plan.js';
import { losePower, restorePower } from '../../cluster/power.js';
import { startRoles } from '../../cluster/start.js';
import { pidFile, placeOf } from '../../cluster/state/state-dir.js';
import { resolveTargets } from '../../cluster/targets.js';
import { forMsOf, type BreakOptions } from '../inflict.js';
import { consentOf } from '../../tools/shared/script-consent.js';
import { notice, print, printJson } from '../../tools/shared/terminal.js';

export type Verb = 'kill' | 'pause' | 'resume' | 'stop' | 'start' | 'restart';

interface Done {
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

export interface ActOptions extends BreakOptions {
  /** kill: whole hosts, of which nobody hears any more, and which keep only what was synced. */
  readonly powerLoss?: boolean;
}

export async function act(verb: Verb, targets: readonly string[], options: ActOptions): Promise<void> {
  const forMs = forMsOf(options);
  const lab = openLab(placeOf(options));
  const roles = await resolveTargets(lab, targets);
  const tell = (text: string): void => notice(`halab: ${text}`);
  if (verb === 'start' || verb === 'restart') await reviewScripts(lab, consentOf());
  const hosts = options.powerLoss === true ? wholeHosts(lab, targets, roles) : undefined;
  const done = hosts === undefined ? await perform(lab, verb, roles, tell) : await powerOff(lab, hosts, roles);
  if (options.json === true) printJson({ name: lab.plan.name, action: verb, roles: done });
  else for (const { id, pid, done: what } of done) print(`${id} ${what}${pid === undefined ? '' : ` (pid ${pid})`}`);
  if (forMs === undefined) return;

  const over = untilOver(forMs);
  tell(`for ${durationText(forMs)}; Ctrl-C ends it sooner`);
  // Whoever had not been running stays so.
  const struck = roles.filter(({ id }) => done.some((one) => one.id === id && one.pid !== undefined));
  await over;
  if (hosts !== undefined) await restorePower(lab, hosts, { notice: tell });
  else await perform(lab, verb === 'pause' ? 'resume' : 'start', struck, tell);
  tell(`${struck.map(({ id }) => id).join(', ')} ${verb === 'pause' ? 'resumed' : 'started'}`);
}

/** Resolves when the time is up, or with the first signal to stop. */
async function untilOver(forMs: number): Promise<void> {
  const over = new AbortController();
  const { signal } = over;
  await Promise.race([
    sleep(forMs, undefined, { signal }),
    once(process, 'SIGINT', { signal }),
    once(process, 'SIGTERM', { signal }),
    once(process, 'SIGHUP', { signal }),
  ]).finally(() => over.abort());
}

/** Names of the hosts meant. Throws LabError `USAGE` where only some of a host's roles are. */
function wholeHosts(lab: Lab, targets: readonly string[], roles: readonly PlannedRole[]): readonly string[] {
  const names = [...new Set(roles.map(({ host }) => host))];
  for (const name of names)
    if (roles.filter(({ host }) => host === name).length < hostOf(lab.plan, name).roles.length) {
      throw new LabError('USAGE', `${targets.join(' ')}: power is lost by whole hosts`, {
        remedy: `name hosts: halab kill ${names.join(' ')} --power-loss`,
      });
    }
  return names;
}

async function powerOff(lab: Lab, hosts: readonly string[], roles: readonly PlannedRole[]): Promise<readonly Done[]> {
  const pids = roles.map(({ id }): Done => {
    const found = readPidFile(pidFile(lab.dir, id));
    const pid = found.kind === 'alive' ? found.pid : undefined;
    return { id, pid, done: pid === undefined ? 'was not running' : 'lost its power' };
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
  return launched.map(({ role, pid, ran }) => ({ id: role.id, pid, done: ran ? 'is running already' : what }));
}
