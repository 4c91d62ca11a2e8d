/**
 * Which NameNode a client asks next. Calls go to the NameNode that served last; one that does not serve sends them to
 * the next, sooner or later. Knows no wire: what went wrong comes classified (fault.ts). Mirrors
 * ConfiguredFailoverProxyProvider, RequestHedgingProxyProvider, RetryInvocationHandler and
 * RetryPolicies.failoverOnNetworkException.
 */
import type { Machine, TimerEffect, TimerInput } from '../base/machine.js';

/** What a failed attempt says about the next one. */
export type Fault =
  /** This NameNode does not serve, and has done nothing: another one is asked. */
  | 'failover'
  /** It serves, but not yet: the same one is asked again. */
  | 'retry'
  /** No answer. The call may have been carried out: its id lets the retry cache of whoever is asked next know it. */
  | 'lost'
  /** An answer, and a refusal: nobody else is asked. */
  | 'final';

export type FailoverInput =
  | { readonly type: 'call'; readonly call: number }
  | { readonly type: 'answered'; readonly call: number; readonly nameNode: number }
  /** `chance`: from 0 to 1, for the length of the pause. */
  | {
      readonly type: 'failed';
      readonly call: number;
      readonly nameNode: number;
      readonly fault: Fault;
      readonly chance: number;
    }
  | TimerInput<'retry'>;

export type FailoverEffect =
  /** `retryCount`: how often the call was sent before. */
  | { readonly type: 'ask'; readonly call: number; readonly nameNode: number; readonly retryCount: number }
  /** It failed, and will be sent once more: for those who are told of it. The counts leave this time out. */
  | ({ readonly type: 'again'; readonly call: number } & Again)
  /** The caller is told what went wrong last. */
  | { readonly type: 'giveUp'; readonly call: number }
  | TimerEffect<'retry'>;

export interface Again {
  /** To another NameNode. */
  readonly failover: boolean;
  readonly failovers: number;
  readonly retries: number;
  readonly pauseMs: number;
}

export interface FailoverOptions {
  readonly nameNodes: number;
  /** All are asked at once until one has answered: a dark NameNode holds nobody up. */
  readonly hedges?: boolean;
  /** dfs.client.failover.max.attempts */
  readonly maxFailovers: number;
  /** dfs.client.retry.max.attempts: beside the failovers. */
  readonly maxRetries: number;
  /** dfs.client.failover.sleep.base.millis */
  readonly sleepBaseMs: number;
  /** dfs.client.failover.sleep.max.millis */
  readonly sleepMaxMs: number;
}

interface Attempts {
  failovers: number;
  retries: number;
  /** How often the proxy had moved on when the call was sent. */
  sentAt: number;
  /** NameNodes that have yet to answer this time. */
  waiting: number;
}

interface Pause {
  readonly call: number;
  readonly dueMs: number;
}

const NOTHING: readonly FailoverEffect[] = [];

export class FailoverProxy implements Machine<FailoverInput, FailoverEffect> {
  readonly #options: FailoverOptions;
  readonly #calls = new Map<number, Attempts>();
  #pauses: Pause[] = [];
  #current = 0;
  /** Of a client that hedges: whether `#current` has answered. Until then all are asked but who failed last. */
  #found = false;
  #failedLast = -1;
  #moves = 0;

  constructor(options: FailoverOptions) {
    this.#options = options;
  }

  step(input: FailoverInput, nowMs: number): readonly FailoverEffect[] {
    switch (input.type) {
      case 'call':
        this.#calls.set(input.call, { failovers: 0, retries: 0, sentAt: 0, waiting: 0 });
        return this.#ask(input.call);
      case 'answered':
        if (this.#calls.delete(input.call) && this.#options.hedges === true && !this.#found) {
          this.#found = true;
          this.#current = input.nameNode;
        }
        return NOTHING;
      case 'failed':
        return this.#failed(input, nowMs);
      case 'timer':
        return this.#resume(nowMs);
    }
  }

  #failed(
    { call, nameNode, fault, chance }: Extract<FailoverInput, { type: 'failed' }>,
    nowMs: number,
  ): readonly FailoverEffect[] {
    const attempts = this.#calls.get(call);
    if (attempts === undefined || (--attempts.waiting > 0 && fault !== 'final')) return NOTHING;
    const { maxFailovers, maxRetries } = this.#options;
    const { failovers, retries } = attempts;
    if (fault === 'final' || failovers >= maxFailovers || retries - failovers > maxRetries) {
      this.#calls.delete(call);
      return [{ type: 'giveUp', call }];
    }
    attempts.retries++;
    if (fault !== 'retry') {
      attempts.failovers++;
      // Another call may have moved on meanwhile; then that is where to go.
      if (attempts.sentAt === this.#moves) {
        this.#moves++;
        this.#current = (this.#current + 1) % this.#options.nameNodes;
        this.#found = false;
        this.#failedLast = nameNode;
      }
    }
    const pauseMs = this.#pauseMs(fault === 'failover' ? failovers : retries, chance);
    const again = { type: 'again', call, failover: fault !== 'retry', failovers, retries, pauseMs } as const;
    if (pauseMs === 0) return [again, ...this.#ask(call)];
    this.#pauses.push({ call, dueMs: nowMs + pauseMs });
    return [again, ...this.#arm(nowMs)];
  }

  /** None before the second time; then twice as long each time, half of it to one and a half by chance. */
  #pauseMs(times: number, chance: number): number {
    if (times === 0) return 0;
    const { sleepBaseMs, sleepMaxMs } = this.#options;
    return Math.min(sleepMaxMs, sleepBaseMs * 2 ** times) * (0.5 + chance);
  }

  #ask(call: number): readonly FailoverEffect[] {
    const attempts = this.#calls.get(call)!;
    const { nameNodes, hedges = false } = this.#options;
    const targets = hedges && !this.#found ? Array.from({ length: nameNodes }, (_, index) => index) : [this.#current];
    const asked = targets.length === 1 ? targets : targets.filter((nameNode) => nameNode !== this.#failedLast);
    attempts.sentAt = this.#moves;
    attempts.waiting = asked.length;
    return asked.map((nameNode) => ({ type: 'ask', call, nameNode, retryCount: attempts.retries }));
  }

  #resume(nowMs: number): readonly FailoverEffect[] {
    const due = this.#pauses.filter(({ dueMs }) => dueMs <= nowMs);
    this.#pauses = this.#pauses.filter(({ dueMs }) => dueMs > nowMs);
    return [...due.flatMap(({ call }) => this.#ask(call)), ...this.#arm(nowMs)];
  }

  #arm(nowMs: number): readonly FailoverEffect[] {
    if (this.#pauses.length === 0) return NOTHING;
    const dueMs = Math.min(...this.#pauses.map((pause) => pause.dueMs));
    return [{ type: 'setTimer', timer: 'retry', delayMs: dueMs - nowMs }];
  }
}
