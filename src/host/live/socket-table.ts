/** Linux's table of TCP sockets, which says which account owns the other end of a connection within the machine. */
import { readFileSync } from 'node:fs';
import { endianness } from 'node:os';
import { orElse } from '../../base/or-else.js';
import type { Endpoint } from '../host.js';
import { libc } from './libc.js';

export interface SocketEntry {
  /** Undefined once its program has closed it, after which the kernel no longer records the owner. */
  readonly uid: number | undefined;
}

/** Finds the socket with these two ends. A listener's remote end is `NO_PEER`. Throws if the table cannot be read. */
export type SocketTable = (local: Endpoint, remote: Endpoint) => SocketEntry | undefined;

export const NO_PEER: Endpoint = { host: '0.0.0.0', port: 0 };

const [AF_INET, AF_INET6, AF_NETLINK] = [2, 10, 16];
const [SOCK_DGRAM, SOCK_CLOEXEC, MSG_DONTWAIT] = [2, 0x80000, 0x40];
const [NETLINK_SOCK_DIAG, SOCK_DIAG_BY_FAMILY, NLM_F_REQUEST] = [4, 20, 1];
const [IPPROTO_TCP, LOOPBACK_INTERFACE] = [6, 1];
const IS_LITTLE_ENDIAN = endianness() === 'LE';

/** Offsets in `nlmsghdr` followed by `inet_diag_req_v2`, and followed by `inet_diag_msg`. See sock_diag(7). */
const HEADER = { length: 0, type: 4, flags: 6 };
const REQUEST = { family: 16, protocol: 17, ports: 24, local: 28, remote: 44, interface: 60, cookie: 64, size: 72 };
const REPLY = { remotePort: 22, uid: 80, inode: 84, size: 1024 };

const isIpv6 = ({ host }: Endpoint): boolean => host.includes(':');

/** Writes an address in network order, padded to 16 bytes. */
function writeAddress(endpoint: Endpoint, into: Uint8Array, at: number): void {
  into.fill(0, at, at + 16);
  if (!isIpv6(endpoint)) {
    into.set(endpoint.host.split('.').map(Number), at);
    return;
  }
  const bytesOf = (group: string): number[] => [Number.parseInt(group, 16) >> 8, Number.parseInt(group, 16)];
  const [head = [], tail = []] = endpoint.host.split('::').map((part) => part.match(/[^:]+/g)?.flatMap(bytesOf));
  into.set(head, at);
  into.set(tail, at + 16 - tail.length);
}

/** A closed socket has no inode, and reports the uid 0 whoever owned it. */
const entryOf = (uid: number, inode: number): SocketEntry => ({ uid: uid === 0 && inode === 0 ? undefined : uid });

/** One exact lookup in the kernel's hash table. Throws if Node cannot call the C library, or there is no sock_diag. */
export function netlinkTable(): SocketTable {
  const transfer = { arguments: ['i32', 'pointer', 'u64', 'i32'], return: 'i32' } as const;
  const { socket, send, recv } = libc({
    socket: { arguments: ['i32', 'i32', 'i32'], return: 'i32' },
    send: transfer,
    recv: transfer,
  });
  const descriptor = socket(AF_NETLINK, SOCK_DGRAM | SOCK_CLOEXEC, NETLINK_SOCK_DIAG);
  if (descriptor < 0) throw new Error('cannot open a sock_diag socket');
  const [request, reply] = [new Uint8Array(REQUEST.size), new Uint8Array(REPLY.size)];
  const [requestSize, replySize] = [BigInt(REQUEST.size), BigInt(REPLY.size)];
  const [asked, answer] = [new DataView(request.buffer), new DataView(reply.buffer)];
  asked.setUint32(HEADER.length, REQUEST.size, IS_LITTLE_ENDIAN);
  asked.setUint16(HEADER.type, SOCK_DIAG_BY_FAMILY, IS_LITTLE_ENDIAN);
  asked.setUint16(HEADER.flags, NLM_F_REQUEST, IS_LITTLE_ENDIAN);
  asked.setUint8(REQUEST.protocol, IPPROTO_TCP);
  // This also finds a socket that is bound to no interface.
  asked.setUint32(REQUEST.interface, LOOPBACK_INTERFACE, IS_LITTLE_ENDIAN);
  request.fill(0xff, REQUEST.cookie);

  return (local, remote) => {
    asked.setUint8(REQUEST.family, isIpv6(local) ? AF_INET6 : AF_INET);
    asked.setUint16(REQUEST.ports, local.port);
    asked.setUint16(REQUEST.ports + 2, remote.port);
    writeAddress(local, request, REQUEST.local);
    writeAddress(remote, request, REQUEST.remote);
    // The kernel has queued its one reply by the time that `send` returns.
    if (send(descriptor, request, requestSize, 0) < 0 || recv(descriptor, reply, replySize, MSG_DONTWAIT) < 0)
      throw new Error('sock_diag did not answer');
    if (answer.getUint16(HEADER.type, IS_LITTLE_ENDIAN) !== SOCK_DIAG_BY_FAMILY) return undefined;
    // Without such a connection, the kernel returns a listener on its local port.
    if (answer.getUint16(REPLY.remotePort) !== remote.port) return undefined;
    return entryOf(answer.getUint32(REPLY.uid, IS_LITTLE_ENDIAN), answer.getUint32(REPLY.inode, IS_LITTLE_ENDIAN));
  };
}

/** An endpoint as /proc/net/tcp prints it, or with `isWide`, /proc/net/tcp6. */
function procText(endpoint: Endpoint, isWide: boolean): string {
  const bytes = Buffer.alloc(28);
  const isMapped = isWide && !isIpv6(endpoint) && endpoint !== NO_PEER;
  writeAddress(endpoint, bytes, isMapped ? 12 : 0);
  if (isMapped) bytes.fill(0xff, 10, 12);
  if (IS_LITTLE_ENDIAN) bytes.swap32();
  return `${bytes.toString('hex', 0, isWide ? 16 : 4)}:${endpoint.port.toString(16).padStart(4, '0')}`.toUpperCase();
}

/** Reads the whole table for each lookup, which takes milliseconds. */
export const procTable: SocketTable = (local, remote) => {
  for (const isWide of isIpv6(local) ? [true] : [false, true]) {
    const text = orElse(() => readFileSync(`/proc/net/tcp${isWide ? '6' : ''}`, 'latin1'), '');
    const at = text.indexOf(`: ${procText(local, isWide)} ${procText(remote, isWide)} `);
    if (at < 0) continue;
    const [uid, , inode] = text.slice(at, text.indexOf('\n', at)).split(/ +/).slice(7);
    return entryOf(Number(uid), Number(inode));
  }
  return undefined;
};
