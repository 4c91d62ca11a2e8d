/** SignalWatch supplies events for signals that halab did not send, such as a script's `kill -9` or `kill -STOP`. */
import type { StampedEvent } from '../base/events.js';
import { rolesOfPlan, type Lab } from '../cluster/plan/plan.js';
import { readPidFile } from '../cluster/process/pid-file.js';
import { pidFile } from '../cluster/state/state-dir.js';
import type { Clock } from '../host/host.js';
import { ProcessStates, type State } from './process-states.js';

const FULL_POLL = 0;

const EVENTS = { gone: 'RoleGone', paused: 'RolePaused', running: 'RoleResumed' } as const;

const REPORTED: Partial<Record<StampedEvent['type'], State>> = {
  RoleStopped: 'gone',
  RoleKilled: 'gone',
  RolePaused: 'paused',
  RoleResumed: 'running',
};

export interface SignalWatchOptions {
  readonly clock: Pick<Clock, 'wallMs'>;
  readonly pidOf: (role: string) => number | undefined;
  readonly states: Pick<ProcessStates, 'of' | 'forget'>;
  /** A change is held back for this many polls, because its own event may not have been read yet. */
  readonly heldPolls: number;
  readonly onEvent: (event: StampedEvent) => void;
}

interface Watched {
  readonly pid: number;
  seen: State;
  seenAtMs: number;
  /** The last poll that showed the state, and not only that the pid exists. */
  provenAtMs: number;
  /** The state according to the events, including those that are held back. */
  reported: State;
}

interface Change {
  readonly target: string;
  readonly pid: number;
  readonly state: State;
  /** The last poll before the change, so that the event precedes its consequences. */
  readonly wallMs: number;
  readonly duePoll: number;
}

export class SignalWatch {
  readonly #options: SignalWatchOptions;
  readonly #watched = new Map<string, Watched>();
  readonly #held = new Set<Change>();
  readonly #sinceMs: number;
  #polls = 0;

  constructor(roles: readonly string[], options: SignalWatchOptions) {
    this.#options = options;
    this.#sinceMs = options.clock.wallMs();
    for (const role of roles) this.#watch(role);
  }

  get isHolding(): boolean {
    return this.#held.size > 0;
  }

  close(): void {
    for (const { pid } of this.#watched.values()) this.#options.states.forget(pid);
    this.#watched.clear();
  }

  poll(): void {
    this.#polls++;
    this.#compare();
    this.#release(({ duePoll }) => duePoll <= this.#polls);
  }

  /** Call this before an event of the lab is delivered. */
  before(event: StampedEvent): void {
    if (event.wallMs < this.#sinceMs) return;
    const { type } = event;
    const state = REPORTED[type];
    if (state !== undefined) this.#reported('target' in event ? event.target : event.role, state);
    if (type === 'HealthChanged') this.#compare(FULL_POLL, event.wallMs);
    if (type !== 'HaStateChanged' && type !== 'RoleLaunched' && type !== 'RoleStarted') return;
    // The checks must learn of a process's end before they learn of its successor.
    this.#compare();
    this.#release(({ wallMs }) => wallMs <= event.wallMs);
    if (type === 'RoleStarted') this.#watch(event.role);
  }

  willReportEndOf(pid: number): boolean {
    if ([...this.#watched.values()].some((each) => each.pid === pid && each.reported !== 'gone'))
      this.#compare(FULL_POLL);
    return [...this.#held].some((change) => change.pid === pid && change.state === 'gone');
  }

  #watch(role: string): void {
    const { clock, pidOf, states } = this.#options;
    const pid = pidOf(role);
    if (pid === undefined) return;
    const earlier = this.#watched.get(role);
    if (earlier !== undefined) states.forget(earlier.pid);
    const seen = states.of(pid, FULL_POLL) ?? 'running';
    const nowMs = clock.wallMs();
    this.#watched.set(role, { pid, seen, seenAtMs: nowMs, provenAtMs: nowMs, reported: seen });
  }

  /** A change is dated no later than `consequenceMs`, unless a poll has ruled that out. */
  #compare(poll = this.#polls, consequenceMs = Infinity): void {
    const nowMs = this.#options.clock.wallMs();
    for (const [target, watched] of this.#watched) {
      const { pid, seen, seenAtMs, provenAtMs, reported } = watched;
      if (reported === 'gone') continue;
      const shown = this.#options.states.of(pid, poll);
      const state = shown ?? seen;
      if (state !== seen && state !== reported) {
        const wallMs = Math.max(provenAtMs, Math.min(seenAtMs, consequenceMs));
        this.#held.add({ target, pid, state, wallMs, duePoll: this.#polls + this.#options.heldPolls });
        watched.reported = state;
      }
      watched.seen = state;
      watched.seenAtMs = nowMs;
      if (shown !== undefined) watched.provenAtMs = nowMs;
    }
  }

  #reported(role: string, state: State): void {
    const held = [...this.#held].find((change) => change.target === role && change.state === state);
    const watched = this.#watched.get(role);
    if (held !== undefined) this.#held.delete(held);
    else if (watched !== undefined) watched.reported = state;
  }

  #release(isDue: (change: Change) => boolean): void {
    for (const change of [...this.#held].filter(isDue)) {
      const { target, pid, state, wallMs } = change;
      this.#held.delete(change);
      this.#options.onEvent({ type: EVENTS[state], target, pid, role: 'lab', wallMs });
    }
  }
}

/** Watches the processes of a live lab. */
export function watchSignals(lab: Lab, options: Omit<SignalWatchOptions, 'pidOf' | 'states'>): SignalWatch {
  const pidOf = (id: string): number | undefined => {
    const found = readPidFile(pidFile(lab.dir, id));
    return found.kind === 'alive' ? found.pid : undefined;
  };
  const roles = rolesOfPlan(lab.plan).map(({ id }) => id);
  return new SignalWatch(roles, { ...options, pidOf, states: new ProcessStates() });
}
