/** The `hold` faults that name one simulated role, and their delivery to the process that currently runs it. */
import type { Hold } from '../../base/fault-policy.js';
import type { Holds } from '../host.js';

/** The part of a simulated process that delivery needs. */
interface Receiver {
  readonly state: 'running' | 'paused' | 'dead';
  schedule(delayMs: number, callback: () => void): unknown;
}

interface Subscription {
  readonly receiver: Receiver;
  readonly listener: () => Promise<void>;
  /** Changes that the listener has not finished applying. */
  pending: number;
}

export class SimHolds {
  #current: readonly Hold[] = [];
  #subscription: Subscription | undefined;

  /** Whether a running process is still applying a change. A paused process applies it when it resumes. */
  get isApplying(): boolean {
    return this.#subscription?.receiver.state === 'running' && this.#subscription.pending > 0;
  }

  /** The `Host.holds` of a process. */
  viewFor(receiver: Receiver): Holds {
    return {
      current: () => this.#current,
      onChange: (listener) => {
        this.#subscription = { receiver, listener, pending: 0 };
      },
    };
  }

  update(holds: readonly Hold[]): void {
    // A run without holds schedules nothing here, so its seed replays unchanged.
    if (holds.length === 0 && this.#current.length === 0) return;
    this.#current = holds;
    const subscription = this.#subscription;
    if (subscription === undefined) return;
    subscription.pending++;
    subscription.receiver.schedule(0, () => void subscription.listener().then(() => subscription.pending--));
  }
}
