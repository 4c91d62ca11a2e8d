/**
 * A client of a nameservice, or of a single NameNode: sends what FailoverProxy decides, over ClientProtocol. A call
 * keeps its id over all attempts, so that the retry cache of a NameNode knows it again. Mirrors DFSClient's proxy.
 */
import { unreachable, type LabError } from '../base/errors.js';
import { Driver, type Carried } from '../base/machine.js';
import type { Endpoint, Host } from '../host/host.js';
import type { HdfsFileStatusProto } from '../wire/hadoop/gen/hdfs.js';
import { clientNamenodeProtocol, COORDINATED_READS } from '../wire/hadoop/protocols/client-namenode.js';
import { createRpcClient, type RpcClient, type RpcClientOptions } from '../wire/hadoop/rpc/client.js';
import type { RequestOf, ResponseOf } from '../wire/hadoop/rpc/spec.js';
import {
  FailoverProxy,
  type Again,
  type FailoverEffect,
  type FailoverInput,
  type FailoverOptions,
} from './failover-proxy.js';
import { faultOf } from './fault.js';
import { listDirectory } from './list-directory.js';
import { ObserverReads, type ObserverOptions } from './observer-reads.js';

export interface NamedEndpoint extends Endpoint {
  /** `nn1` */
  readonly id: string;
}

export interface ClientOptions extends Omit<FailoverOptions, 'nameNodes'> {
  readonly user: string;
  /** Who stands for that user. */
  readonly realUser?: string | undefined;
  readonly callerContext?: string | undefined;
  readonly maxResponseLength?: number;
  readonly pingIntervalMs?: number;
  /** One attempt's limit, from sending to the answer; 0: none. */
  readonly callTimeoutMs: number;
  readonly connectTimeoutMs: number;
  /** How often a NameNode that does not answer is sought once more before another one is; default: never. */
  readonly connectRetriesOnTimeouts?: number;
  /** How long one that refuses is sought before another one is; default: not at all. */
  readonly connectPausesMs?: readonly number[] | undefined;
  readonly onConnectRetry?: RpcClientOptions['onConnectRetry'];
  readonly onAgain?: (told: ToldAgain) => void;
  /** Reads go to observers; absent: to the active. */
  readonly observers?: ObserverOptions;
}

/** A call failed there and is sent once more. */
export interface ToldAgain extends Again {
  readonly method: ClientMethod;
  readonly nameNode: NamedEndpoint;
  readonly error: LabError;
  /** A call of this client has been answered before. */
  readonly served: boolean;
}

/** Hadoop's defaults of dfs.client.failover.* and dfs.client.retry.*. */
export const HADOOP_CLIENT: Omit<ClientOptions, 'user'> = {
  callTimeoutMs: 0,
  connectTimeoutMs: 20_000,
  maxFailovers: 15,
  maxRetries: 10,
  sleepBaseMs: 500,
  sleepMaxMs: 15_000,
};

type Methods = (typeof clientNamenodeProtocol)['methods'];
export type ClientMethod = keyof Methods & string;
export type ClientRequest<M extends ClientMethod> = RequestOf<Methods[M]>;
export type ClientResponse<M extends ClientMethod> = ResponseOf<Methods[M]>;

export interface Answered<T> {
  readonly response: T;
  /** Who answered. */
  readonly by: string;
}

type OnFault = (error: LabError, nameNode: NamedEndpoint) => void;

interface Call {
  readonly method: ClientMethod;
  readonly request: unknown;
  readonly resolve: (answered: Answered<unknown>) => void;
  readonly reject: (error: LabError) => void;
  readonly onFault: OnFault | undefined;
  lastError: LabError | undefined;
  lastAsked: NamedEndpoint | undefined;
}

export class FailoverProxyShell {
  readonly #host: Host;
  readonly #rpc: RpcClient;
  readonly #nameNodes: readonly NamedEndpoint[];
  readonly #options: ClientOptions;
  readonly #driver: Driver<FailoverInput, FailoverEffect>;
  readonly #calls = new Map<number, Call>();
  readonly #observers: ObserverReads | undefined;
  #served = false;

  constructor(host: Host, nameNodes: readonly NamedEndpoint[], options: ClientOptions) {
    this.#host = host;
    this.#nameNodes = nameNodes;
    this.#options = options;
    this.#rpc = createRpcClient(host, {
      user: options.user,
      aligned: options.observers !== undefined,
      realUser: options.realUser,
      callerContext: options.callerContext,
      ...(options.maxResponseLength === undefined ? {} : { maxResponseLength: options.maxResponseLength }),
      connectTimeoutMs: options.connectTimeoutMs,
      pingIntervalMs: options.pingIntervalMs,
      connectRetries: 0,
      connectPausesMs: options.connectPausesMs,
      ...(options.onConnectRetry === undefined ? {} : { onConnectRetry: options.onConnectRetry }),
      connectRetriesOnTimeouts: options.connectRetriesOnTimeouts ?? 0,
    });
    this.#driver = new Driver(new FailoverProxy({ ...options, nameNodes: nameNodes.length }), {
      clock: host.clock,
      carryOut: (effect) => this.#carryOut(effect),
    });
    this.#observers =
      options.observers &&
      new ObserverReads({
        ...options.observers,
        clock: host.clock,
        nameNodes,
        ask: (nameNode, method, request) =>
          this.#rpc.call(clientNamenodeProtocol, method, nameNode, request as never, {
            timeoutMs: options.callTimeoutMs,
          }) as never,
        sync: () => this.#callActive('msync', {}),
      });
  }

  /**
   * Rejects LabError: `REMOTE` (what the NameNode refused), or why none of them could be asked. `onFault` hears of
   * every attempt that failed, the last one included.
   */
  call<M extends ClientMethod>(
    method: M,
    request: ClientRequest<M>,
    onFault?: OnFault,
  ): Promise<Answered<ClientResponse<M>>> {
    if (this.#observers === undefined || !COORDINATED_READS.has(method))
      return this.#callActive(method, request, onFault);
    return this.#observers
      .read(method, request)
      .then((answered) => answered ?? this.#callActive(method, request, onFault));
  }

  #callActive<M extends ClientMethod>(
    method: M,
    request: ClientRequest<M>,
    onFault?: OnFault,
  ): Promise<Answered<ClientResponse<M>>> {
    return new Promise((resolve, reject) => {
      const id = this.#rpc.nextCallId();
      this.#calls.set(id, {
        method,
        request,
        resolve: resolve as Call['resolve'],
        reject,
        onFault,
        lastError: undefined,
        lastAsked: undefined,
      });
      this.#driver.feed({ type: 'call', call: id });
    });
  }

  /** A whole directory; undefined if there is nothing at the path. */
  list(src: string): Promise<readonly HdfsFileStatusProto[] | undefined> {
    return listDirectory(async (request) => (await this.call('getListing', request)).response, src);
  }

  /** Outstanding calls end with RPC_CLIENT_CLOSED. */
  close(): void {
    this.#rpc.close();
  }

  #carryOut(effect: Carried<FailoverEffect>): void {
    switch (effect.type) {
      case 'ask':
        this.#ask(effect.call, effect.nameNode, effect.retryCount);
        return;
      case 'again': {
        const { type: _type, call: id, ...again } = effect;
        const { method, lastAsked, lastError } = this.#calls.get(id)!;
        this.#options.onAgain?.({ ...again, method, nameNode: lastAsked!, error: lastError!, served: this.#served });
        return;
      }
      case 'giveUp': {
        const call = this.#calls.get(effect.call)!;
        this.#calls.delete(effect.call);
        call.reject(call.lastError!);
        return;
      }
      default:
        unreachable(effect);
    }
  }

  #ask(id: number, index: number, retryCount: number): void {
    const call = this.#calls.get(id)!;
    const nameNode = this.#nameNodes[index]!;
    this.#rpc.send(
      clientNamenodeProtocol,
      call.method,
      nameNode,
      call.request as never,
      { timeoutMs: this.#options.callTimeoutMs, callId: id, retryCount },
      (error, response) => {
        // Another one was faster.
        if (!this.#calls.has(id)) return;
        if (error === undefined) {
          this.#calls.delete(id);
          this.#served = true;
          this.#observers?.synced();
          this.#driver.feed({ type: 'answered', call: id, nameNode: index });
          call.resolve({ response, by: nameNode.id });
        } else {
          call.lastError = error;
          call.lastAsked = nameNode;
          call.onFault?.(error, nameNode);
          const chance = this.#host.random.unit();
          this.#driver.feed({ type: 'failed', call: id, nameNode: index, fault: faultOf(error), chance });
        }
      },
    );
  }
}
