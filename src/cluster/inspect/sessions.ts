/**
 * Reads the open sessions from ZooKeeper's AdminServer, which unlike the four-letter words needs no whitelist. The
 * leader's `dump` has their expiry times, and each server's `connections` has their clients.
 */
import { LabError } from '../../base/errors.js';
import type { Host } from '../../host/host.js';
import { adminCommand, type AdminServer } from '../../observe/admin-server.js';
import type { Lab, PlannedRole } from '../plan/plan.js';
import { adminServerIn } from './admin-server.js';
import type { OpenSession } from './inspection.js';

const MAX_SESSIONS = 200;

type Id = string | number;

interface Dump {
  /** By the leader's monotonic clock. */
  readonly expiry_time_to_session_ids?: Readonly<Record<string, readonly Id[]>>;
  readonly session_id_to_ephemeral_paths?: Readonly<Record<string, readonly string[]>>;
}

interface Connection {
  readonly session_id: Id;
  readonly remote_socket_address: string;
  readonly session_timeout: number;
  /** By the server's monotonic clock. */
  readonly last_response_time: number;
}

/** The inspector's own session with the leader, which has just answered a request at `answeredMs` (wall clock). */
export interface LeaderContact {
  readonly leader: PlannedRole;
  readonly session: bigint;
  readonly answeredMs: number;
}

interface ListedSession {
  readonly id: bigint;
  readonly from?: string;
  readonly connectedTo?: string;
}

export class SessionReader {
  readonly #lab: Lab;
  readonly #host: Host;
  readonly #timeoutMs: number;
  /** By role; undefined for a server without an AdminServer. */
  readonly #admins = new Map<string, AdminServer | undefined>();

  constructor(lab: Lab, host: Host, timeoutMs: number) {
    this.#lab = lab;
    this.#host = host;
    this.#timeoutMs = timeoutMs;
  }

  /** Sessions with ephemeral znodes come first. Rejects if the leader's AdminServer does not answer. */
  async read(servers: readonly PlannedRole[], contact: LeaderContact): Promise<readonly OpenSession[]> {
    const [dump, ...lists] = await Promise.all([
      this.#command<Dump>(contact.leader, 'dump'),
      ...servers.map((server) => this.#connections(server)),
    ]);
    const connections = new Map(lists.flat().map((connection) => [BigInt(connection.session_id), connection]));
    // The time of its last answer to us relates the leader's monotonic clock to our wall clock.
    const answeredAt = connections.get(contact.session)?.last_response_time;
    const sessions = Object.entries(dump.expiry_time_to_session_ids ?? {}).flatMap(([expiry, ids]) =>
      ids.map((text): OpenSession => {
        const id = BigInt(text);
        const found = connections.get(id);
        const client = found?.remote_socket_address.replace(/^\//, '') ?? '';
        return {
          id,
          expiresMs: answeredAt === undefined ? undefined : contact.answeredMs + Number(expiry) - answeredAt,
          ...(found && { connection: { server: found.server, client, timeoutMs: found.session_timeout } }),
          ephemerals: dump.session_id_to_ephemeral_paths?.[String(id)] ?? [],
          isOwn: id === contact.session,
        };
      }),
    );
    return sessions.sort((a, b) => b.ephemerals.length - a.ephemerals.length).slice(0, MAX_SESSIONS);
  }

  /** Every session, without its times. A local session is known only while its client is connected. */
  async list(leader: PlannedRole, others: readonly PlannedRole[]): Promise<readonly ListedSession[]> {
    const dump = await this.#command<Dump>(leader, 'dump');
    const lists = await Promise.all([leader, ...others].map((server) => this.#connections(server)));
    const global = Object.values(dump.expiry_time_to_session_ids ?? {}).flatMap((ids) =>
      ids.map((id) => ({ id: BigInt(id) })),
    );
    const connected = lists.flat().map(({ session_id: id, remote_socket_address: address, server }) => ({
      id: BigInt(id),
      from: address.replace(/^.*\/|:\d+$/g, ''),
      connectedTo: server,
    }));
    const byId = new Map([...global, ...connected].map((session) => [session.id, session]));
    // A connection without a session has the id 0.
    return [...byId.values()].filter(({ id }) => id !== 0n);
  }

  /** Empty for a server that does not answer. */
  async #connections(server: PlannedRole): Promise<readonly (Connection & { readonly server: string })[]> {
    type Answer = Partial<Record<'connections' | 'secure_connections', readonly Connection[]>>;
    const answer = await this.#command<Answer>(server, 'connections').catch((): Answer => ({}));
    const all = [...(answer.connections ?? []), ...(answer.secure_connections ?? [])];
    return all.map((connection) => ({ ...connection, server: server.id }));
  }

  async #command<Answer>(server: PlannedRole, name: string): Promise<Answer> {
    if (!this.#admins.has(server.id)) this.#admins.set(server.id, adminServerIn(this.#lab, server));
    const admin = this.#admins.get(server.id);
    if (admin === undefined)
      throw new LabError('UNSUPPORTED', `${server.id} has no AdminServer (admin.enableServer is false)`, {
        remedy: "Only the AdminServer lists sessions. Turn it on in zoo.cfg, or specify a session's id.",
      });
    return adminCommand(this.#host, admin, name, this.#timeoutMs);
  }
}
