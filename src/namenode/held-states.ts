/**
 * Carries out the `hold` faults that name this NameNode. Each state uses the NameNode's ordinary mechanisms, so clients
 * get the ordinary exceptions, and the ZKFCs do the failover and the recovery:
 *
 *     no-active     step down, fail the health check, refuse to become active
 *     startup       step down, close the RPC ports, answer HTTP as while loading the image
 *     safe-mode     enter safe mode
 *     unresponsive  queue the calls of clients; HAServiceProtocol is still answered, so nothing fails over
 *     lost-reply    after the next write is durable: as no-active, then close that client's connection
 */
import { messageOf } from '../base/errors.js';
import type { Hold } from '../base/fault-policy.js';
import type { HeldState } from '../base/fault.js';
import type { Host } from '../host/host.js';
import type { Handlers, ProtocolSpec, RpcCall } from '../wire/hadoop/rpc/spec.js';
import type { NameNodeConfig } from './config.js';
import type { HaContextShell } from './ha/ha-context-shell.js';
import type { Lifetime } from './lifetime.js';
import type { SafeMode } from './safe-mode.js';

export interface HeldStatesParts {
  readonly host: Host;
  readonly config: NameNodeConfig;
  readonly ha: HaContextShell;
  readonly safeMode: SafeMode;
  readonly lifetime: Lifetime;
  readonly checkpoints: { settled(): Promise<unknown> };
}

/** What a NameNode opens at the end of its startup. Both methods are idempotent. */
export interface ClientPorts {
  open(): Promise<void>;
  close(): Promise<void>;
}

export class HeldStates {
  readonly #parts: HeldStatesParts;
  #holds: readonly Hold[] = [];
  /** Ids of the `lost-reply` holds that have lost their reply. */
  readonly #spent = new Set<string>();
  /** The calls that wait, oldest first. Undefined while the NameNode is responsive. */
  #queued: (() => void)[] | undefined;
  /** Whether `no-active` demoted this NameNode and there is no ZKFC to promote it again. */
  #reactivates = false;
  /** Changes are applied one at a time. */
  #applied: Promise<void> = Promise.resolve();

  constructor(parts: HeldStatesParts) {
    this.#parts = parts;
  }

  /** Opens the ports unless `startup` is held, and follows the holds from then on. Rejects as `ports.open` does. */
  start(ports: ClientPorts): Promise<void> {
    const { host, lifetime } = this.#parts;
    this.#holds = host.holds?.current() ?? [];
    // A restart has already caused the failover, and must not lose a second reply.
    for (const { id, state } of this.#holds) if (state === 'lost-reply') this.#spent.add(id);
    const started = this.#apply(ports);
    this.#applied = started.catch(() => undefined);
    host.holds?.onChange(() => {
      this.#applied = this.#applied
        .then(() => this.#apply(ports))
        .catch((error: unknown) => lifetime.fatal(`Cannot enter or leave a held state: ${messageOf(error)}`));
      return this.#applied;
    });
    return started;
  }

  /** Why this NameNode must not be active. Undefined if it may be. */
  get unfitReason(): string | undefined {
    const hold = this.#holds.find(
      ({ id, state }) => state === 'no-active' || state === 'startup' || this.#spent.has(id),
    );
    return hold && `The NameNode is held by fault ${hold.id} (${hold.state})`;
  }

  /** Calls `serve` at once, or when `unresponsive` ends. */
  whenResponsive(serve: () => void): void {
    if (this.#queued === undefined) serve();
    else this.#queued.push(serve);
  }

  /** The same handlers, each called through `whenResponsive`. */
  queueing<P extends ProtocolSpec>(handlers: Handlers<P>): Handlers<P> {
    type Handler = (request: unknown, call: RpcCall<unknown>) => void;
    const wrapped = Object.entries(handlers as Record<string, Handler>).map(([method, handler]): [string, Handler] => [
      method,
      (request, call) => this.whenResponsive(() => handler(request, call)),
    ]);
    return Object.fromEntries(wrapped) as Handlers<P>;
  }

  /** Whether the write that has just logged an edit loses its reply. True once for each `lost-reply` hold. */
  claimLostReply(): boolean {
    const hold = this.#holds.find(({ id, state }) => state === 'lost-reply' && !this.#spent.has(id));
    if (hold === undefined) return false;
    this.#spent.add(hold.id);
    return true;
  }

  /** Resolves when this NameNode is no longer active, after any transition in progress. */
  async stepDown(): Promise<void> {
    const { ha, config } = this.#parts;
    // A standby is asked too, because a request to become active may be waiting in the queue of transitions.
    if (!config.haEnabled || (ha.state !== 'ACTIVE' && ha.state !== 'STANDBY')) return;
    // A transition that fails ends the process and logs the reason.
    await ha.transitionTo('STANDBY').catch(() => undefined);
  }

  #has(state: HeldState): boolean {
    return this.#holds.some((hold) => hold.state === state);
  }

  async #apply(ports: ClientPorts): Promise<void> {
    const { host, config, ha, safeMode, checkpoints, lifetime } = this.#parts;
    if (lifetime.isEnding) return;
    this.#holds = host.holds?.current() ?? [];
    if (this.#has('unresponsive')) this.#queued ??= [];
    if (this.#has('safe-mode')) safeMode.hold();
    else if (safeMode.isHeld) {
      // The namespace must not change while an image is being saved.
      await checkpoints.settled();
      safeMode.release();
    }
    if (this.#has('no-active') && !config.automaticFailover && (ha.state === 'ACTIVE' || ha.holding))
      this.#reactivates = true;
    // Before the ports close: a successor would fence a NameNode that is still writing, and that one would abort.
    if (this.#has('no-active') || this.#has('startup')) await this.stepDown();
    await (this.#has('startup') ? ports.close() : ports.open());
    if (this.#reactivates && this.unfitReason === undefined) await this.#reactivate();
    if (!this.#has('unresponsive')) this.#serveQueued();
  }

  async #reactivate(): Promise<void> {
    const { ha, host } = this.#parts;
    this.#reactivates = false;
    await ha
      .transitionTo('ACTIVE')
      .catch((error: unknown) => host.log.warn(`Cannot become active again after the hold: ${messageOf(error)}`));
  }

  #serveQueued(): void {
    const queued = this.#queued ?? [];
    this.#queued = undefined;
    for (const serve of queued) serve();
  }
}
