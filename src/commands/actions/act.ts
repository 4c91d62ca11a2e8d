/**
 * `halab kill|pause|resume|stop|start|restart TARGET…`. With `--for`, kill and pause stay until the time is up, or
 * until Ctrl-C, and then undo what they did.
 */
import { actOn, changedIds, PAST, restartOn, undoAfter, type Verb } from '../../arena/actions.js';
import type { Releases } from '../../arena/arena.js';
import { durationMs, durationText } from '../../base/duration.js';
import type { CommandContext, SharedOptions } from '../context.js';
import { formerObserversIn, formerObserverText, observersIn } from './observers.js';

interface ActOptions extends SharedOptions, Releases {
  readonly for?: string;
  /** kill: whole hosts, of which nobody hears any more, and which keep only what was synced. */
  readonly powerLoss?: boolean;
}

export const act =
  (verb: Verb) =>
  async (context: CommandContext, options: ActOptions, targets: readonly string[]): Promise<void> => {
    const { print, printJson, notice } = context;
    const forMs = options.for === undefined ? undefined : durationMs(options.for, '--for');
    const { arena, reviewScripts } = await context.open(options);
    const starts = verb === 'start' || verb === 'restart';
    if (starts) await reviewScripts();
    const observers = starts || forMs !== undefined ? await observersIn(arena) : [];
    const action = options.powerLoss === true ? 'powerLoss' : verb;
    const { affected, undo } = await (verb === 'restart'
      ? restartOn(arena, targets, options)
      : actOn(arena, action, targets));
    const unchanged = starts ? 'is already running' : 'was not running';
    const already = verb === 'pause' ? 'is already paused' : 'was not paused';
    const roles = affected.map(({ id, pid, changed, isAlready, moved }) => ({
      id,
      pid,
      done: changed ? PAST[action] : isAlready === true ? already : unchanged,
      ...(moved && { moved }),
    }));
    const formerObservers = starts ? await formerObserversIn(arena, observers, changedIds(affected)) : [];
    if (options.json === true)
      printJson({ name: arena.map.name, action: verb, roles, ...(formerObservers.length > 0 && { formerObservers }) });
    else
      for (const { id, pid, done, moved } of roles) {
        const release = moved === undefined ? '' : ` on ${moved.to}, from ${moved.from}`;
        print(`${id} ${done}${release}${pid === undefined ? '' : ` (pid ${pid})`}`);
      }
    if (options.json !== true) for (const id of formerObservers) print(formerObserverText(id));
    if (forMs === undefined || undo === undefined) return;
    await context.untilInterrupted((signal) => {
      notice(`halab: waiting for ${durationText(forMs)}; press Ctrl-C to end the fault sooner`);
      return undoAfter(arena, undo, forMs, signal);
    });
    const undone = verb === 'pause' ? undo.targets : changedIds(affected);
    notice(`halab: ${undone.join(', ')} ${PAST[verb === 'pause' ? 'resume' : 'start']}`);
    if (verb === 'pause') return;
    for (const id of await formerObserversIn(arena, observers, undone)) notice(`halab: ${formerObserverText(id)}`);
  };
