/** Actions on processes and hosts, each with the action that undoes it. The CLI, the API and drills all use these. */
import { untilAborted } from '../base/abort.js';
import { mappedRoles, type MappedRole } from '../base/cluster-map.js';
import { LabError } from '../base/errors.js';
import type { Timer } from '../host/host.js';
import type { Affected, Arena, Releases } from './arena.js';

export type Verb = 'kill' | 'pause' | 'resume' | 'stop' | 'start' | 'restart';

interface Performed {
  /** `isAlready`: the process exists, but `pause` found it paused, or `resume` found it running. */
  readonly affected: readonly (Affected & { readonly isAlready?: boolean })[];
  /** It leaves alone the processes that were not running before. */
  readonly undo: Undo | undefined;
}

export interface Undo {
  readonly verb: 'start' | 'resume' | 'restorePower';
  /** Role ids, or host names for `restorePower`. */
  readonly targets: readonly string[];
  run(): Promise<unknown>;
}

const UNDONE_BY: Partial<Record<Verb, 'start' | 'resume'>> = { kill: 'start', stop: 'start', pause: 'resume' };

/** What a command prints for a process that it has changed. */
export const PAST: Readonly<Record<Verb | 'powerLoss', string>> = {
  kill: 'killed',
  pause: 'paused',
  resume: 'resumed',
  stop: 'stopped',
  start: 'started',
  restart: 'restarted',
  powerLoss: 'lost power',
};

export const changedIds = (affected: readonly Affected[]): readonly string[] =>
  affected.filter(({ changed }) => changed).map(({ id }) => id);

/** The action that undoes `verb` on these roles, if it is a fault. */
export function undoOf(arena: Arena, verb: Verb, roles: readonly MappedRole[]): Undo | undefined {
  const undoneBy = UNDONE_BY[verb];
  return undoneBy && { verb: undoneBy, targets: roles.map(({ id }) => id), run: () => arena[undoneBy](roles) };
}

export async function powerOff(arena: Arena, hosts: readonly string[]): Promise<Performed> {
  const affected = await arena.losePower(hosts);
  return { affected, undo: { verb: 'restorePower', targets: hosts, run: () => arena.restorePower(hosts) } };
}

/** Resolves the targets and acts on them. Rejects LabError `USAGE` if a power loss names only part of a host. */
export async function actOn(arena: Arena, verb: Verb | 'powerLoss', targets: readonly string[]): Promise<Performed> {
  const roles = await arena.resolve(targets);
  if (verb !== 'powerLoss') {
    // A signal reaches a process that is already in the state that it asks for.
    const isAlready = ({ id }: MappedRole): boolean =>
      verb === 'resume' ? arena.isRunning(id) : verb === 'pause' && !arena.isRunning(id);
    const already = roles.filter(isAlready).map(({ id }) => id);
    const reached = await arena[verb](roles);
    const affected = reached.map((each) =>
      each.changed && already.includes(each.id) ? { ...each, changed: false, isAlready: true } : each,
    );
    const changed = roles.filter(({ id }) => changedIds(reached).includes(id));
    return { affected, undo: undoOf(arena, verb, changed) };
  }
  const hosts = [...new Set(roles.map(({ host }) => host))];
  if (roles.length === mappedRoles(arena.map).filter(({ host }) => hosts.includes(host)).length)
    return powerOff(arena, hosts);
  throw new LabError('USAGE', `${targets.join(' ')}: a power loss applies to whole hosts only`, {
    remedy: `Specify hosts: halab kill ${hosts.join(' ')} --power-loss`,
  });
}

/** Restarts the targets, on other releases if any is specified. */
export async function restartOn(
  arena: Arena,
  targets: readonly string[],
  { hadoop, zookeeper }: Releases,
  signal?: AbortSignal,
): Promise<Performed> {
  if (hadoop === undefined && zookeeper === undefined) return actOn(arena, 'restart', targets);
  return { affected: await arena.move(await arena.resolve(targets), { hadoop, zookeeper }, signal), undo: undefined };
}

/** Undoes an action after `forMs`, or as soon as the signal aborts. */
export async function undoAfter({ clock }: Arena, undo: Undo, forMs: number, signal: AbortSignal): Promise<void> {
  let timer: Timer | undefined;
  const elapsed = new Promise<void>((resolve) => {
    timer = clock.after(forMs, resolve);
  });
  await untilAborted(elapsed, signal).catch(() => timer?.cancel());
  await undo.run();
}
