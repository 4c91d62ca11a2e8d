/** Baseline remembers a cluster's processes and faults, to undo whatever a user's command changes about them. */
import type { Arena } from '../../arena/arena.js';
import { mappedRoles, type MappedRole } from '../../base/cluster-map.js';
import { rolesOf, type ClusterState, type RoleState } from '../../observe/cluster-state.js';
import { restart } from './restore.js';

export class Baseline {
  readonly #arena: Arena;
  readonly #running: readonly string[];
  readonly #answering: readonly string[];
  readonly #faults: readonly string[];

  constructor(arena: Arena, before: ClusterState) {
    this.#arena = arena;
    const running = rolesOf(before).filter(({ state }) => state === 'running');
    this.#running = running.map(({ id }) => id);
    this.#answering = running.flatMap(({ id, answers, mode }) => (answers && mode !== 'looking' ? id : []));
    this.#faults = arena.faults().map(({ id }) => id);
  }

  /** The roles that have gone down. */
  down(): readonly string[] {
    return this.#running.filter((id) => !this.#arena.isRunning(id));
  }

  /** Rejects LabError if a role does not return. */
  async restore(say: (text: string) => void): Promise<void> {
    const arena = this.#arena;
    const roles = (ids: readonly string[]): readonly MappedRole[] =>
      mappedRoles(arena.map).filter(({ id }) => ids.includes(id));
    const undo = async (verb: string, ids: readonly string[], act: () => Promise<unknown>): Promise<void> => {
      if (ids.length === 0) return;
      say(`${verb} ${ids.join(', ')}`);
      await act();
    };
    const faults = arena.faults().flatMap(({ id }) => (this.#faults.includes(id) ? [] : id));
    await undo('heal', faults, () => arena.heal(faults));
    const paused = rolesOf(await arena.observe()).flatMap(({ id, state }) =>
      state === 'paused' && this.#running.includes(id) ? id : [],
    );
    await undo('resume', paused, () => arena.resume(roles(paused)));
    const down = this.down();
    await undo('start', down, () => arena.start(roles(down)));
    await restart(arena, this.#answering, rivalActives);
  }
}

/** An old active that returns from a pause or a partition answers at first, and then aborts. */
function rivalActives(roles: readonly RoleState[]): readonly RoleState[] {
  const actives = roles.filter(({ haState }) => haState === 'ACTIVE' || haState === 'STOPPING');
  return actives.length < 2 ? [] : actives;
}
