/**
 * Reads ActiveStandbyElectorLock and ActiveBreadCrumb over one session that is kept. Where their ACLs let nobody else
 * read, it says who it is (as the ZKFCs do, ha.zookeeper.auth); where that does not do, it says that it cannot read.
 */
import { mappedRoles, type ClusterMap, type MappedRole } from '../base/cluster-map.js';
import { hasCode, LabError, messageOf } from '../base/errors.js';
import { hostPortText } from '../base/host-port.js';
import { zxidText } from '../base/zxid.js';
import type { Host } from '../host/host.js';
import { ActiveNodeInfo } from '../wire/hadoop/gen/ha-zk-info.js';
import { ZooKeeperClient } from '../zookeeper/client/client.js';
import type { ConnectionOptions } from '../zookeeper/client/connect-string.js';
import type { ClusterState } from './cluster-state.js';

export type Credentials = Pick<ConnectionOptions, 'auth' | 'sasl'>;

export type Elected = Pick<
  ClusterState,
  'lockHolder' | 'breadcrumb' | 'breadcrumbAddress' | 'electionUnreadable' | 'electionMissing'
>;

/** Whether this server has the election's parent znode, if that is known without a request. */
export type HasParent = (server: string) => boolean | undefined;

function unreadable(why: string, closed = false): Elected {
  return { lockHolder: undefined, breadcrumb: undefined, electionUnreadable: { why, closed } };
}

/** The first look opens a session, may be refused, says who it is and asks once more: so many answers are awaited. */
const FIRST_ANSWERS = 4;

/** Short, since it is left behind where its server is lost. */
const SESSION_TIMEOUT_MS = 10_000;

/** The paths of the lock and the breadcrumb below a nameservice's election znode. */
export function electionPaths(parent: string): readonly string[] {
  return [`${parent}/ActiveStandbyElectorLock`, `${parent}/ActiveBreadCrumb`];
}

export class ElectionReader {
  readonly #host: Host;
  readonly #map: ClusterMap;
  readonly #credentials: () => Promise<Credentials>;
  #client: ZooKeeperClient | undefined;
  /** Whom it talks to. */
  #server: string | undefined;
  #address = '';
  /** Whom it says it is, once it had to. */
  #identity: Credentials | undefined;
  #last: Elected | undefined;
  readonly #hasParent: HasParent | undefined;

  /** `credentials` are asked for where the nodes turn out to be closed, and never otherwise. */
  constructor(host: Host, map: ClusterMap, credentials: () => Promise<Credentials>, hasParent?: HasParent) {
    this.#hasParent = hasParent;
    this.#host = host;
    this.#map = map;
    this.#credentials = credentials;
  }

  /**
   * `serving`: the first server that is found to serve at this look; undefined if there is none. `silent`: those that
   * are known not to answer.
   */
  async read(
    timeoutMs: number,
    serving: Promise<MappedRole | undefined>,
    silent: ReadonlySet<string>,
  ): Promise<Elected> {
    if (!this.#map.automaticFailover) return { lockHolder: undefined, breadcrumb: undefined };
    try {
      if (this.#server !== undefined && silent.has(this.#server)) this.#drop();
      const limitMs = this.#last === undefined ? FIRST_ANSWERS * timeoutMs : timeoutMs;
      return (this.#last = await withLimit(this.#host, this.#ask(serving), limitMs));
    } catch (error) {
      if (hasCode(error, 'NoAuth', 'AuthFailed', 'SessionClosedRequireSaslAuth', 'BAD_CONFIG'))
        return unreadable(messageOf(error), true);
      return this.#last !== undefined && hasCode(error, 'NO_ANSWER') && this.#client?.connection.connected === true
        ? this.#last
        : unreadable(`ZooKeeper: ${messageOf(error)}`);
    }
  }

  /** The session that `read` opened, while it is connected. */
  session(): { readonly server: string; readonly client: ZooKeeperClient } | undefined {
    return this.#client?.connection.connected ? { server: this.#server!, client: this.#client } : undefined;
  }

  async #ask(serving: Promise<MappedRole | undefined>): Promise<Elected> {
    if (this.#client?.connection.connected !== true) {
      // A client with all the servers would wait for one that is dark, longer than a look may take.
      const server = await serving;
      if (server === undefined) throw new LabError('NO_ANSWER', 'no server is serving requests');
      this.#server = server.id;
      this.#connect(hostPortText(server.address, server.ports[0]!));
    }
    const client = this.#client!;
    try {
      return await this.#nodes(client);
    } catch (error) {
      if (this.#identity !== undefined || !hasCode(error, 'NoAuth', 'SessionClosedRequireSaslAuth')) throw error;
    }
    this.#identity = await this.#credentials();
    return this.#nodes(this.#connect(this.#address));
  }

  #connect(address: string): ZooKeeperClient {
    this.#drop();
    this.#address = address;
    const options = { connectString: address, sessionTimeoutMs: SESSION_TIMEOUT_MS, ...this.#identity };
    return (this.#client = new ZooKeeperClient(this.#host, options));
  }

  /** Its session ends by its time-out. */
  #drop(): void {
    void this.#client?.close();
    this.#client = undefined;
  }

  async #nodes(client: ZooKeeperClient): Promise<Elected> {
    const [lock, crumb] = await Promise.all(
      electionPaths(this.#map.electionZnode).map((path) =>
        client.getData(path).catch((error: unknown) => {
          if (hasCode(error, 'NoNode')) return undefined;
          throw error;
        }),
      ),
    );
    // A ZKFC checks the parent only at its start, so it also runs after ZooKeeper has lost its data.
    const mayBeMissing = lock === undefined && crumb === undefined;
    const isMissing =
      mayBeMissing && !(this.#hasParent?.(this.#server ?? '') ?? (await client.exists(this.#map.electionZnode)));
    return {
      ...(isMissing && { electionMissing: true }),
      lockHolder:
        lock?.data == null ? undefined : { id: this.#roleOf(lock.data), session: zxidText(lock.stat.ephemeralOwner) },
      breadcrumb: crumb?.data == null ? undefined : this.#roleOf(crumb.data),
      breadcrumbAddress: crumb?.data == null ? undefined : addressIn(crumb.data),
    };
  }

  /** Of the NameNode that a node of the election names; '?' of what is no such thing. */
  #roleOf(data: Buffer): string {
    try {
      const { namenodeId } = ActiveNodeInfo.decode(data);
      const known = mappedRoles(this.#map).find(
        ({ kind, nameNodeId }) => kind === 'namenode' && nameNodeId === namenodeId,
      );
      return known?.id ?? namenodeId;
    } catch {
      return '?';
    }
  }

  async close(): Promise<void> {
    const client = this.#client;
    this.#client = undefined;
    if (client !== undefined) await withLimit(this.#host, client.close(), 500).catch(() => {});
  }
}

function addressIn(data: Buffer): Elected['breadcrumbAddress'] {
  try {
    const { hostname, port } = ActiveNodeInfo.decode(data);
    return { host: hostname, port };
  } catch {
    return undefined;
  }
}

/** Rejects LabError `NO_ANSWER` if `work` takes longer than `timeoutMs`. */
export function withLimit<T>({ clock }: Host, work: Promise<T>, timeoutMs: number): Promise<T> {
  return new Promise<T>((resolve, reject) => {
    const timer = clock.after(timeoutMs, () => reject(new LabError('NO_ANSWER', `no answer within ${timeoutMs} ms`)));
    work.then(resolve, reject).finally(() => timer.cancel());
  });
}
