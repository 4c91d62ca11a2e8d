/** Hadoop does not store the observer state, so a command that restarts an observer reports the change. */
import type { Arena } from '../../arena/arena.js';
import { mappedRoles } from '../../base/cluster-map.js';

export async function observersIn(arena: Arena): Promise<readonly string[]> {
  const ids = mappedRoles(arena.map).flatMap(({ id, kind }) => (kind === 'namenode' ? id : []));
  const answers = await Promise.all(ids.map((id) => arena.wasObserver?.(id)));
  return ids.filter((_, index) => answers[index] === true);
}

/** Those of the earlier `observers` that were `started`, and have since reported another state. */
export async function formerObserversIn(
  arena: Arena,
  observers: readonly string[],
  started: readonly string[],
): Promise<readonly string[]> {
  const restarted = observers.filter((id) => started.includes(id));
  const still = restarted.length === 0 ? [] : await observersIn(arena);
  return restarted.filter((id) => !still.includes(id));
}

export const formerObserverText = (id: string): string =>
  `${id} is no longer an observer: as in Hadoop, it restarted as a standby`;
