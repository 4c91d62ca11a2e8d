/**
 * Notices signals that did not come from halab, such as `kill -9`, which leave no event. It is polled many times a
 * second, so it keeps each process's /proc file open. Without /proc, it notices only the end of a process.
 */
import { closeSync, openSync, readSync } from 'node:fs';
import { orElse } from '../../base/or-else.js';
import { parseStat } from '../../base/stat-fields.js';
import type { RoleStatus } from '../../cluster/status.js';

const EVENTS = { dead: 'RoleGone', paused: 'RolePaused', running: 'RoleResumed' } as const;
type State = keyof typeof EVENTS;

export interface ProcessChange {
  readonly state: State;
  readonly event: { readonly type: (typeof EVENTS)[State]; readonly target: string; readonly pid: number };
}

/** Enough for the pid, the name and the state. */
const head = Buffer.alloc(64);

function openStat(pid: number): number | undefined {
  return orElse(() => openSync(`/proc/${pid}/stat`, 'r'), undefined);
}

function stateOf(pid: number, fd: number | undefined): State {
  try {
    if (fd === undefined) {
      process.kill(pid, 0);
      return 'running';
    }
    const text = head.toString('latin1', 0, readSync(fd, head, 0, head.length, 0));
    const letter = parseStat(text).state;
    if (letter === 'Z' || letter === 'X') return 'dead';
    return letter === 'T' ? 'paused' : 'running';
  } catch {
    return 'dead';
  }
}

export class ProcessWatch {
  readonly #watched = new Map<number, { readonly fd: number | undefined; state: State }>();

  /** Returns the changes since the last call, and stops watching any process that is not in `roles`. */
  poll(roles: readonly Pick<RoleStatus, 'id' | 'pid'>[]): readonly ProcessChange[] {
    for (const [pid, { fd }] of this.#watched) {
      if (roles.some((role) => role.pid === pid)) continue;
      if (fd !== undefined) closeSync(fd);
      this.#watched.delete(pid);
    }
    const changes: ProcessChange[] = [];
    for (const { id: target, pid } of roles) {
      if (pid === undefined) continue;
      const known = this.#watched.get(pid);
      const fd = known === undefined ? openStat(pid) : known.fd;
      const state = stateOf(pid, fd);
      if (state === known?.state) continue;
      this.#watched.set(pid, { fd, state });
      if (known !== undefined) changes.push({ state, event: { type: EVENTS[state], target, pid } });
    }
    return changes;
  }

  close(): void {
    this.poll([]);
  }
}
