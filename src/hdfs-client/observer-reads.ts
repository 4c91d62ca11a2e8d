/**
 * Reads at an observer, for who asks for them: first the client hears from the active how far that is, then it looks
 * for an observer and stays with it. Mirrors ObserverReadProxyProvider.
 */
import { LabError } from '../base/errors.js';
import type { Clock } from '../host/host.js';
import { HAServiceStateProto } from '../wire/hadoop/gen/ha-service-protocol.js';
import { JavaException, remoteClassName } from '../wire/hadoop/rpc/exceptions.js';
import type { Answered, ClientMethod, ClientRequest, ClientResponse, NamedEndpoint } from './failover-proxy-shell.js';
import { faultOf } from './fault.js';

export interface ObserverOptions {
  /** dfs.client.failover.observer.auto-msync-period.<nameservice>: how old the active's word may be; below 0: any. */
  readonly autoSyncMs: number;
  /** dfs.client.failover.observer.probe.retry.period: of no use to look again so soon where there was none. */
  readonly probeMs: number;
}

export interface ObserverParts extends ObserverOptions {
  readonly clock: Clock;
  readonly nameNodes: readonly NamedEndpoint[];
  /** This one, once. */
  readonly ask: <M extends ClientMethod>(
    nameNode: NamedEndpoint,
    method: M,
    request: ClientRequest<M>,
  ) => Promise<ClientResponse<M>>;
  /** Asks the active how far it is. */
  readonly sync: () => Promise<unknown>;
}

export class ObserverReads {
  readonly #parts: ObserverParts;
  #at = 0;
  /** Of the NameNode at `#at`, once it has been asked. */
  #isObserver: Promise<boolean> | undefined;
  #syncing: Promise<unknown> | undefined;
  #syncedMs: number | undefined;
  #noneUntilMs = 0;

  constructor(parts: ObserverParts) {
    this.#parts = parts;
  }

  /** The active has answered: what it has is known now. */
  synced(): void {
    this.#syncedMs = this.#parts.clock.nowMs();
  }

  /** Undefined: the active is to be asked. Rejects what an observer refuses. */
  async read<M extends ClientMethod>(
    method: M,
    request: ClientRequest<M>,
  ): Promise<Answered<ClientResponse<M>> | undefined> {
    const { clock, nameNodes, ask, autoSyncMs, probeMs } = this.#parts;
    if (clock.nowMs() < this.#noneUntilMs) return undefined;
    const isOld = this.#syncedMs === undefined || (autoSyncMs >= 0 && clock.nowMs() - this.#syncedMs >= autoSyncMs);
    if (isOld) await (this.#syncing ??= this.#parts.sync().finally(() => (this.#syncing = undefined)));
    let failed = false;
    for (let tried = 0; tried < nameNodes.length; tried++) {
      const at = this.#at;
      const nameNode = nameNodes[at]!;
      this.#isObserver ??= ask(nameNode, 'getHAServiceState', {}).then(
        ({ state }) => state === HAServiceStateProto.OBSERVER,
        () => false,
      );
      if (await this.#isObserver) {
        try {
          return { response: await ask(nameNode, method, request), by: nameNode.id };
        } catch (error) {
          if (remoteClassName(error) === JavaException.OBSERVER_RETRY_ON_ACTIVE) return undefined;
          if (!(error instanceof LabError) || faultOf(error) === 'final') throw error;
          failed = true;
        }
      }
      // Another read may have moved on meanwhile.
      if (at !== this.#at) continue;
      this.#at = (at + 1) % nameNodes.length;
      this.#isObserver = undefined;
    }
    if (!failed) this.#noneUntilMs = clock.nowMs() + probeMs;
    return undefined;
  }
}
