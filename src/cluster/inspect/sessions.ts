/**
 * Reads the open sessions from ZooKeeper's AdminServer, which unlike the four-letter words needs no whitelist. The
 * leader's `dump` has their expiry times, and each server's `connections` has their clients.
 */
import { LabError } from '../../base/errors.js';
import { zooConfigOf } from '../../config/zoo.js';
import type { Host } from '../../host/host.js';
import { httpGet } from '../../wire/http/client.js';
import { hostOf, type Lab, type PlannedRole } from '../plan/plan.js';
import { readZooOf } from '../host-conf/describe-host.js';
import type { OpenSession } from './inspection.js';

const MAX_SESSIONS = 200;
const MAX_ANSWER_BYTES = 4 * 1024 * 1024;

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

export class SessionReader {
  readonly #lab: Lab;
  readonly #host: Host;
  readonly #timeoutMs: number;
  /** By role; undefined for a server without an AdminServer. */
  readonly #admins = new Map<string, { readonly port: number; readonly commandUrl: string } | undefined>();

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

  /** Empty for a server that does not answer. */
  async #connections(server: PlannedRole): Promise<readonly (Connection & { readonly server: string })[]> {
    type Answer = Partial<Record<'connections' | 'secure_connections', readonly Connection[]>>;
    const answer = await this.#command<Answer>(server, 'connections').catch((): Answer => ({}));
    const all = [...(answer.connections ?? []), ...(answer.secure_connections ?? [])];
    return all.map((connection) => ({ ...connection, server: server.id }));
  }

  async #command<Answer>(server: PlannedRole, name: string): Promise<Answer> {
    if (!this.#admins.has(server.id)) {
      const zoo = readZooOf(this.#lab, server);
      const { admin } = zooConfigOf(zoo, server.sid ?? 0).config;
      this.#admins.set(server.id, admin && { port: admin.endpoint.port, commandUrl: admin.commandUrl });
    }
    const admin = this.#admins.get(server.id);
    if (admin === undefined)
      throw new LabError('UNSUPPORTED', `${server.id} has no AdminServer (admin.enableServer is false)`);
    const timeoutMs = this.#timeoutMs;
    const endpoint = { host: hostOf(this.#lab.plan, server.host).address, port: admin.port };
    const request = { endpoint, path: `${admin.commandUrl}/${name}`, connectTimeoutMs: timeoutMs, timeoutMs };
    const text = (await httpGet(this.#host, request, MAX_ANSWER_BYTES)).toString('utf8');
    // Session ids have 64 bits, which JSON.parse would round. Strings are matched so that they are left alone.
    const exact = text.replace(/"(?:[^"\\]|\\.)*"|(-?\d{16,})/g, (all, id?: string) => (id ? `"${id}"` : all));
    const answer = JSON.parse(exact) as Answer & { readonly error?: string | null };
    if (typeof answer.error === 'string') throw new LabError('NO_ANSWER', `${server.id}: ${answer.error}`);
    return answer;
  }
}
