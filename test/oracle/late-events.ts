/** A simulated arena whose listeners receive events as those of a busy live lab do. */
import { withMethods } from '../../src/dashboard/sim/trail.js';

export const MOST_LATE_MS = 800;
/** How long after the end of a process its report can be dated. */
export const MOST_MISDATED_MS = 60;

/** Each process has a delay of its own, and the events about it keep their order. */
export function withLateEvents(arena, { below, pick }) {
  const { world } = arena;
  const mostMs = pick([20, 200, MOST_LATE_MS]);
  function listen(listener) {
    const latest = new Map();
    const onEvent = (event) => {
      const source = event.type.startsWith('Role') ? (event.target ?? event.role) : event.role;
      const isEnd = event.type === 'RoleKilled' || (event.type === 'RoleStopped' && event.code === 0);
      const wallMs = event.wallMs + (isEnd ? below(MOST_MISDATED_MS) : 0);
      const dueMs = Math.max(wallMs + below(mostMs), (latest.get(source) ?? 0) + 0.01);
      latest.set(source, dueMs);
      world.at(dueMs - world.wallMs(), () => listener.onEvent?.({ ...event, wallMs }));
    };
    return arena.listen({ ...listener, onEvent });
  }
  return withMethods(arena, { listen });
}
