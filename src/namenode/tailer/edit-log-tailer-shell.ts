/** The I/O around EditLogTailer: reads the shared journal into the namespace, and asks other NameNodes to roll. */
import { hasCode, messageOf, unreachable } from '../../base/errors.js';
import { Driver, type Carried } from '../../base/machine.js';
import type { Host } from '../../host/host.js';
import { namenodeProtocol } from '../../wire/hadoop/protocols/namenode.js';
import { createRpcClient } from '../../wire/hadoop/rpc/client.js';
import type { RpcClient } from '../../wire/hadoop/rpc/client.js';
import { Rate } from '../../wire/hadoop/rpc/server-metrics.js';
import type { NameNodeConfig } from '../config.js';
import type { SharedEdits } from '../edit-log/shared-edits.js';
import { unreadJournal } from '../edit-log/words.js';
import type { StandbyService } from '../ha/ha-context-shell.js';
import type { Lifetime } from '../lifetime.js';
import type { Namespace } from '../namespace/namespace.js';
import type { SafeMode } from '../safe-mode.js';
import { EditLogTailer, type TailerEffect, type TailerInput } from './edit-log-tailer.js';
import { tailOnce } from './tail-once.js';

export interface TailerParts {
  readonly host: Host;
  readonly config: NameNodeConfig;
  readonly namespace: Namespace;
  readonly sharedEdits: SharedEdits;
  readonly lifetime: Lifetime;
  readonly safeMode: SafeMode;
  readonly stateContext: { applied(): void };
}

export class EditLogTailerShell implements StandbyService {
  readonly #parts: TailerParts;
  readonly #rpc: RpcClient;
  readonly #driver: Driver<TailerInput, TailerEffect>;
  #stopped: () => void = () => undefined;
  #interrupt: () => void = () => undefined;
  #lastTailMs = 0;
  #lastLoadMs = 0;
  /** As NameNodeMetrics names them; NumEditLogLoaded counts edits, the others milliseconds. */
  readonly rates = {
    EditLogTailTime: new Rate(),
    EditLogFetchTime: new Rate(),
    EditLogTailInterval: new Rate(),
    NumEditLogLoaded: new Rate(),
  };

  constructor(parts: TailerParts) {
    this.#parts = parts;
    const { host, config } = parts;
    this.#rpc = createRpcClient(host, {
      user: config.limits.superUser,
      connectRetries: 0,
      connectTimeoutMs: config.ipcClient.connectTimeoutMs,
      pingIntervalMs: config.ipcClient.pingIntervalMs,
    });
    const { tailEditsPeriodMs, tailEditsBackoffMaxMs: backoffMaxMs, logRollPeriodMs, peers } = config;
    const times = { tailEditsPeriodMs, backoffMaxMs, logRollPeriodMs };
    this.#driver = new Driver(new EditLogTailer({ ...times, peers: peers.length }), {
      clock: host.clock,
      carryOut: (effect) => this.#carryOut(effect),
    });
  }

  /** Monotonic time at which edits were last loaded, or at which tailing started. */
  get lastLoadMs(): number {
    return this.#lastLoadMs;
  }

  /**
   * Applies the finalized segments of the shared journal during start-up, as FSImage.loadFSImage does. JournalNodes
   * that do not answer are skipped after the timeout. Rejects if the edits have a gap or cannot be applied.
   */
  async loadEdits(): Promise<void> {
    const { host, namespace, sharedEdits } = this.#parts;
    const imageTxid = namespace.lastTxid;
    try {
      await tailOnce(namespace, sharedEdits, { inProgressOk: false, onlyDurable: true });
    } catch (error) {
      if (isPermanent(error)) throw error;
      host.log.warn(unreadJournal(sharedEdits.journal!, error));
    }
    const txid = namespace.lastTxid;
    if (txid > imageTxid) host.emit({ type: 'EditsCaughtUp', txid, edits: Number(txid - imageTxid) });
  }

  start(): void {
    this.#lastLoadMs = this.#parts.host.clock.nowMs();
    this.#driver.feed({ type: 'start', txid: this.#parts.namespace.lastTxid });
  }

  stop(): Promise<void> {
    return new Promise((resolve) => {
      this.#stopped = resolve;
      // Whoever is to become active must not wait for JournalNodes that do not answer a reading.
      this.#interrupt();
      this.#driver.feed({ type: 'stop' });
    });
  }

  close(): void {
    this.#driver.stop();
    this.#rpc.close();
  }

  #carryOut(effect: Carried<TailerEffect>): void | Promise<TailerInput> {
    const { host, lifetime } = this.#parts;
    switch (effect.type) {
      case 'tail':
        return this.#tail();
      case 'rollActive':
        this.#rollActive(effect.peer, effect.txid);
        return;
      case 'caughtUp':
        host.emit({ type: 'EditsCaughtUp', txid: effect.txid, edits: effect.edits });
        this.#parts.stateContext.applied();
        return;
      case 'warn':
        host.log.warn(effect.text);
        return;
      case 'halt':
        lifetime.fatal(effect.reason);
        return;
      case 'stopped':
        this.#stopped();
        return;
      default:
        unreachable(effect);
    }
  }

  async #tail(): Promise<TailerInput> {
    const { host, config, namespace, safeMode, sharedEdits } = this.#parts;
    const { EditLogTailTime, EditLogFetchTime, EditLogTailInterval, NumEditLogLoaded } = this.rates;
    const startMs = host.clock.nowMs();
    const since = (rate: Rate, fromMs: number): void => rate.add(host.clock.nowMs() - fromMs, host.clock.nowMs());
    let whole = true;
    const interrupted = new Promise<void>((resolve) => {
      this.#interrupt = () => {
        whole = false;
        resolve();
      };
    });
    try {
      if (this.#lastTailMs > 0) since(EditLogTailInterval, this.#lastTailMs);
      const found = (): void => since(EditLogFetchTime, startMs);
      const options = { inProgressOk: config.tailInProgress, onlyDurable: true, found };
      const edits = await tailOnce(namespace, sharedEdits, options, interrupted);
      since(EditLogTailTime, startMs);
      this.#lastTailMs = host.clock.nowMs();
      if (edits > 0) this.#lastLoadMs = this.#lastTailMs;
      NumEditLogLoaded.add(edits, this.#lastTailMs);
      // Who becomes active in the middle has not heard of all the blocks that safe mode waits for.
      if (whole) safeMode.caughtUp();
      return { type: 'tailed', txid: namespace.lastTxid, edits };
    } catch (error) {
      const fatal = isPermanent(error);
      return {
        type: 'tailFailed',
        reason: fatal ? messageOf(error) : unreadJournal(sharedEdits.journal!, error),
        fatal,
      };
    }
  }

  #rollActive(index: number, txid: bigint): void {
    const { config, host } = this.#parts;
    host.log.info('Triggering log roll on remote NameNode');
    this.#rpc.send(
      namenodeProtocol,
      'rollEditLog',
      config.peers[index]!.rpc,
      {},
      { timeoutMs: config.logRollRpcTimeoutMs },
      (error) => {
        this.#driver.feed(error === undefined ? { type: 'rolled', txid } : { type: 'notRolled' });
        if (hasCode(error, 'RPC_TIMEOUT'))
          host.log.warn(`Unable to finish rolling edits in ${config.logRollRpcTimeoutMs} ms`);
        else if (error !== undefined)
          host.log.warn(`Unable to trigger a roll of the active NN: ${error.message.split('\n')[0]}`);
      },
    );
  }
}

/** True if reading the edits again cannot help. */
function isPermanent(error: unknown): boolean {
  return hasCode(error, 'EDITS_GAP', 'CORRUPT', 'UNSUPPORTED_OP', 'MALFORMED');
}
