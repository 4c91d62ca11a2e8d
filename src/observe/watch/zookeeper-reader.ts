/** Reads a ZooKeeper server's mode, and the sessions that watch the election's lock. */
import { parseHostPort } from '../../base/host-port.js';
import { zxidText } from '../../base/zxid.js';
import type { Host } from '../../host/host.js';
import { adminCommand } from '../admin-server.js';
import { serverFacts } from '../ask-role.js';
import type { RoleState } from '../cluster-state.js';
import { fourLetterWord, parseServerReport } from '../four-letter.js';
import { TIMEOUTS, UnavailableError } from './polled-endpoint.js';
import type { Daemon } from './target.js';

type Watchers = Pick<RoleState, 'lockWatchers' | 'lockWatcherHosts' | 'hasManyWatches'>;

interface Connection {
  readonly session_id?: string | number;
  readonly remote_socket_address?: string;
}

/** Listing every watch or connection is too costly on an ensemble that other applications use heavily. */
export const MAX_WATCHES = 1000;
/** The pause after an interface has failed to list the watches, or has counted too many. */
const WATCHES_BACKOFF_MS = 60_000;
const NOT_WHITELISTED = 'not in the whitelist';

export class ZooKeeperReader {
  readonly #host: Host;
  readonly #server: Daemon;
  readonly #lock: string;
  /** The four-letter words come first: their port is known to answer, and a firewall may drop the AdminServer's. */
  readonly #sources = [this.#fromWords, this.#fromAdminServer].map((read) => ({ read, afterMs: -Infinity }));
  #manyUntilMs = -Infinity;
  #connections = 0;

  constructor(host: Host, server: Daemon, lock: string) {
    this.#host = host;
    this.#server = server;
    this.#lock = lock;
  }

  async read(): Promise<Partial<RoleState>> {
    const text = await this.#ask('srvr');
    if (text.includes(NOT_WHITELISTED)) throw new UnavailableError('whitelist', 'add srvr to 4lw.commands.whitelist');
    if (!/^Mode: |not currently serving/m.test(text))
      throw new UnavailableError('error', 'no valid reply to srvr; the port may require TLS');
    const facts = serverFacts(parseServerReport(text));
    this.#connections = facts.connections ?? 0;
    return facts;
  }

  /** Resolves with `{}` if no interface shows them. */
  async readWatchers(): Promise<Watchers> {
    const { clock } = this.#host;
    if (clock.nowMs() < this.#manyUntilMs) return { hasManyWatches: true };
    for (const source of this.#sources.filter(({ afterMs }) => afterMs <= clock.nowMs())) {
      const watchers = await source.read.call(this).catch(() => undefined);
      if (watchers?.hasManyWatches) this.#manyUntilMs = clock.nowMs() + WATCHES_BACKOFF_MS;
      if (watchers !== undefined) return watchers;
      source.afterMs = clock.nowMs() + WATCHES_BACKOFF_MS;
    }
    return {};
  }

  async #fromWords(): Promise<Watchers | undefined> {
    return withinLimit(Number(/^Total watches: *(\d+)/m.exec(await this.#ask('wchs'))?.[1]), async () => {
      const text = await this.#ask('wchp');
      if (!text.startsWith('/')) return undefined;
      // Each path is followed by its sessions, one to an indented line.
      const [, ...lockWatchers] =
        text
          .split(/\n(?=\/)/)
          .map((entry) => entry.trim().split(/\n\s+/))
          .find(([path]) => path === this.#lock) ?? [];
      return { lockWatchers };
    });
  }

  async #fromAdminServer(): Promise<Watchers | undefined> {
    const { admin, endpoint } = this.#server;
    if (admin === undefined) return undefined;
    const ask = <Answer>(name: string): Promise<Answer> =>
      adminCommand(this.#host, admin, name, TIMEOUTS.connectTimeoutMs);
    // Another server of the same host, or another program, may have taken the port.
    if ((await ask<{ client_port?: number }>('configuration')).client_port !== endpoint.port) return undefined;
    return withinLimit((await ask<{ num_total_watches: number }>('watch_summary')).num_total_watches, async () => {
      const paths = await ask<{ path_to_session_ids: Record<string, (string | number)[]> }>('watches_by_path');
      const sessions = paths.path_to_session_ids[this.#lock] ?? [];
      const lockWatchers = sessions.map((id) => zxidText(BigInt(id)));
      if (sessions.length === 0 || this.#connections > MAX_WATCHES) return { lockWatchers };
      const lists = await ask<Partial<Record<'connections' | 'secure_connections', Connection[]>>>('connections');
      const all = [...(lists.connections ?? []), ...(lists.secure_connections ?? [])];
      const clients = sessions.map((id) => all.find((each) => each.session_id === id)?.remote_socket_address);
      return {
        lockWatchers,
        lockWatcherHosts: clients.map((address) => parseHostPort(address?.replace(/.*\//, '') ?? '')?.host ?? ''),
      };
    });
  }

  #ask(word: string): Promise<string> {
    return fourLetterWord(this.#host, word, this.#server.endpoint, TIMEOUTS.connectTimeoutMs);
  }
}

async function withinLimit(total: number, list: () => Promise<Watchers | undefined>): Promise<Watchers | undefined> {
  if (!Number.isInteger(total)) return undefined;
  if (total > MAX_WATCHES) return { hasManyWatches: true };
  return total === 0 ? { lockWatchers: [] } : list();
}
