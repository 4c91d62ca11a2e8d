/** Keeps the machine's other accounts away from a lab's ports, as the mode of its directory does for its files. */
import type { Socket } from 'node:net';
import { endpointText } from '../../base/host-port.js';
import { orElse } from '../../base/or-else.js';
import type { Endpoint } from '../host.js';
import { netlinkTable, NO_PEER, procTable, type SocketTable } from './socket-table.js';

const ROOT = 0;

export interface AccountGuardOptions {
  /** Whether the lab has been opened to all accounts. It is asked only before a refusal. */
  readonly allowsOthers: () => boolean;
  readonly warn: (text: string) => void;
  /** The tables to try, in order. */
  readonly tables?: readonly (() => SocketTable)[];
}

/** The kernel files a connection of an IPv6 socket with an IPv4 peer under IPv4. */
const endOf = (host = '', port = 0): Endpoint => ({ host: host.startsWith('::ffff:') ? host.slice(7) : host, port });

export class AccountGuard {
  readonly #options: AccountGuardOptions;
  readonly #owner = process.geteuid?.();
  readonly #reported = new Set<number | undefined>();
  /** `none`: this system does not reveal the owner of a socket. */
  #table: SocketTable | 'none' | undefined = process.platform === 'linux' ? undefined : 'none';

  constructor(options: AccountGuardOptions) {
    this.#options = options;
  }

  /** Call it with a listener of this process before its first connection. A table that lacks it is of no use. */
  watch(listener: Endpoint): void {
    if (this.#table !== undefined) return;
    const { tables = [netlinkTable, () => procTable], warn } = this.#options;
    for (const open of tables) {
      const table = orElse(open, undefined);
      if (
        table === undefined ||
        orElse(() => table(endOf(listener.host, listener.port), NO_PEER), undefined) === undefined
      )
        continue;
      this.#table = table;
      return;
    }
    this.#table = 'none';
    warn('This kernel does not report the owners of sockets, so other users of the machine can connect to the lab');
  }

  admitsSocket(socket: Socket): boolean {
    if (this.#table === 'none') return true;
    return this.admits(endOf(socket.remoteAddress, socket.remotePort), endOf(socket.localAddress, socket.localPort));
  }

  /** True for this account and root. A peer that has closed its socket, or is on another machine, has no owner. */
  admits(peer: Endpoint, listener: Endpoint): boolean {
    const table = this.#table;
    if (table === 'none') return true;
    const entry = peer.port === 0 ? { uid: undefined } : orElse(() => table?.(peer, listener), undefined);
    const uid = entry?.uid;
    if (uid === ROOT || (uid !== undefined && uid === this.#owner) || this.#options.allowsOthers()) return true;
    // The lab's own probes close at once.
    const isClosed = uid === undefined && (entry !== undefined || peer.host.startsWith('127.'));
    if (!isClosed && !this.#reported.has(uid)) {
      this.#reported.add(uid);
      const who = uid === undefined ? `${peer.host}, whose user is unknown,` : `uid ${uid}`;
      this.#options.warn(
        `Refused a connection from ${who} to ${endpointText(listener)}: only the lab's owner and root may connect. ` +
          'To admit all users, run `halab up --allow-other-users` on this lab',
      );
    }
    return false;
  }
}
