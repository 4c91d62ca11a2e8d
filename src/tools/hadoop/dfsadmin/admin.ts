/**
 * Whom a command of dfsadmin speaks to: the file system of the configuration, whose client finds the active NameNode,
 * or each NameNode of the nameservice, one after another and without a second try. Mirrors DFSAdmin.getDFS and
 * HAUtil.getProxiesForAllNameNodesInNameservice.
 */
import { parseHostPort } from '../../../base/host-port.js';
import type { Configuration } from '../../../config/hadoop/contract.js';
import { ipcClientFrom } from '../../../config/hadoop/ipc-client.js';
import { addressedNameNodes } from '../../../config/hadoop/nameservice.js';
import type { Disk, Endpoint, Host } from '../../../host/host.js';
import type { ClientMethod, ClientRequest, ClientResponse } from '../../../hdfs-client/failover-proxy-shell.js';
import { clientDatanodeProtocol } from '../../../wire/hadoop/protocols/client-datanode.js';
import { clientNamenodeProtocol } from '../../../wire/hadoop/protocols/client-namenode.js';
import { remoteClassName } from '../../../wire/hadoop/rpc/exceptions.js';
import { createRpcClient, type RpcClient } from '../../../wire/hadoop/rpc/client.js';
import type { ProtocolSpec, RequestOf, ResponseOf } from '../../../wire/hadoop/rpc/spec.js';
import { addressOf, socketAddressText } from '../../../zkfc/target-text.js';
import { LineFault } from '../fs-shell/fault.js';
import { DEFAULT_RPC_PORT, FileSystems, type FileSystem } from '../fs-shell/file-systems.js';
import { absolute, parsePath } from '../fs-shell/fs-path.js';
import { Items } from '../fs-shell/items.js';
import { javaClassOf, javaMessage } from '../../../wire/hadoop/rpc/java-message.js';
import { CallFault, callFault } from './fault.js';
import { cliCallerContext } from '../../../base/call-log.js';

export interface DfsadminWorld {
  readonly host: Host;
  readonly conf: Configuration;
  readonly user: string;
  /** Who speaks for that user, if it is somebody else. */
  readonly realUser?: string | undefined;
  /** `name/address` of this machine, for messages. */
  readonly localName: string;
  /** A line of standard output. */
  readonly out: (line: string) => void;
  /** A line of standard error. */
  readonly err: (line: string) => void;
  /** The least that is logged there, `info` if absent. */
  readonly logLevel?: string | undefined;
  /** Where a file with this typed path is written. By default, that is the path on the host's disk. */
  readonly localOutput?: ((typed: string) => { readonly disk: Disk; readonly path: string }) | undefined;
}

type DataNodeMethods = typeof clientDatanodeProtocol.methods;

/** One of the NameNodes. */
export interface Proxy {
  /** `m1/127.0.1.1:8020` */
  readonly text: string;
  /** Rejects CallFault. */
  call<M extends ClientMethod>(method: M, request: ClientRequest<M>): Promise<ClientResponse<M>>;
  /** The same in another protocol. */
  ask<P extends ProtocolSpec, M extends keyof P['methods'] & string>(
    protocol: P,
    method: M,
    request: RequestOf<P['methods'][M]>,
  ): Promise<ResponseOf<P['methods'][M]>>;
}

export class Admin {
  readonly world: DfsadminWorld;
  readonly #fileSystems: FileSystems;
  readonly #rpc: RpcClient;
  /** Seeks a connection again and again, as Hadoop's does everywhere else. */
  #patient: RpcClient | undefined;

  /** Throws LineFault if fs.defaultFS is no URI. */
  constructor(world: DfsadminWorld) {
    const { host, conf, user, realUser } = world;
    this.world = world;
    this.#fileSystems = new FileSystems(world);
    this.#rpc = createRpcClient(host, {
      callerContext: cliCallerContext(conf),
      user,
      realUser,
      ...ipcClientFrom(conf),
      connectRetries: 0,
    });
  }

  /** Paths of the command line. */
  get items(): Items {
    return new Items(this.#fileSystems, this.home);
  }

  /** Where paths begin that do not begin at the root. */
  get home(): string {
    return this.#fileSystems.home;
  }

  /** The one of fs.defaultFS. Rejects CommandFault and LineFault. */
  fileSystem(): Promise<FileSystem> {
    return this.#fileSystems.default();
  }

  /** The one that a path is on. Rejects CommandFault and LineFault. */
  fileSystemOf(typed: string): Promise<FileSystem> {
    return this.#fileSystems.of(parsePath(typed));
  }

  /** A path of the command line as the NameNode knows it. */
  pathOf(typed: string): string {
    return absolute(parsePath(typed), this.home);
  }

  /** Rejects CallFault; the exceptions of these classes are told as a whole. */
  async ask<M extends ClientMethod>(
    fs: FileSystem,
    method: M,
    request: ClientRequest<M>,
    unwraps: readonly string[] = [],
  ): Promise<ClientResponse<M>> {
    try {
      return await fs.call(method, request);
    } catch (error) {
      throw callFault(error, unwraps);
    }
  }

  /** In the order of dfs.ha.namenodes. Rejects LineFault if a name of theirs does not resolve. */
  async nameNodes(nameservice: string): Promise<readonly Proxy[]> {
    const found: Proxy[] = [];
    for (const { rpc } of addressedNameNodes(this.world.conf, nameservice)) found.push(await this.#proxy(rpc));
    return found;
  }

  /** Those of a nameservice, or the one that there is. */
  async nameNodesOf({ nameservice, uri }: FileSystem): Promise<readonly Proxy[]> {
    return nameservice === undefined ? [await this.daemonAt(uri.slice('hdfs://'.length))] : this.nameNodes(nameservice);
  }

  /** `host:port` of a command line. Rejects LineFault if its name does not resolve. */
  async daemonAt(typed: string): Promise<Proxy> {
    const { host, port = DEFAULT_RPC_PORT } = parseHostPort(typed) ?? { host: typed };
    return this.#proxy({ host, port });
  }

  async #proxy(endpoint: Endpoint): Promise<Proxy> {
    const address = await addressOf(this.world.host, endpoint.host);
    if (address === undefined) throw new LineFault(`java.net.UnknownHostException: ${endpoint.host}`);
    const ask: Proxy['ask'] = (protocol, method, request) => this.#askOne(endpoint, protocol, method, request);
    return {
      text: socketAddressText(endpoint, address),
      ask,
      call: (method, request) => ask(clientNamenodeProtocol, method, request as never) as never,
    };
  }

  async #askOne<P extends ProtocolSpec, M extends keyof P['methods'] & string>(
    endpoint: Endpoint,
    protocol: P,
    method: M,
    request: RequestOf<P['methods'][M]>,
  ): Promise<ResponseOf<P['methods'][M]>> {
    const { conf, localName } = this.world;
    try {
      return await this.#rpc.call(protocol, method, endpoint, request, {
        timeoutMs: conf.getInt('ipc.client.rpc-timeout.ms'),
      });
    } catch (error) {
      if (remoteClassName(error) !== undefined) throw callFault(error);
      const text = javaMessage(error, endpoint, localName, conf.getTimeMs('ipc.client.connect.timeout'));
      throw new CallFault(text, javaClassOf(error), false);
    }
  }

  /** `typed` is a DataNode's `host:ipc_port`. Rejects CallFault, LineFault if it names none. */
  async askDataNode<M extends keyof DataNodeMethods & string>(
    typed: string,
    method: M,
    request: RequestOf<DataNodeMethods[M]>,
  ): Promise<ResponseOf<DataNodeMethods[M]>> {
    const { host, conf, user, realUser, localName } = this.world;
    const endpoint = parseHostPort(typed);
    if (endpoint?.port === undefined) throw new LineFault(`Does not contain a valid host:port authority: ${typed}`);
    this.#patient ??= createRpcClient(host, {
      user,
      realUser,
      callerContext: cliCallerContext(conf),
      ...ipcClientFrom(conf),
    });
    const to = { host: endpoint.host, port: endpoint.port };
    try {
      return (await this.#patient.call(clientDatanodeProtocol, method, to, request as never)) as never;
    } catch (error) {
      if (remoteClassName(error) !== undefined) throw callFault(error);
      const text = javaMessage(error, to, localName, conf.getTimeMs('ipc.client.connect.timeout'));
      throw new CallFault(text, javaClassOf(error), false);
    }
  }

  close(): void {
    this.#fileSystems.close();
    this.#rpc.close();
    this.#patient?.close();
  }
}
