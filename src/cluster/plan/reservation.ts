/**
 * Reserves addresses between choosing them and binding them, and while a lab's roles are down. A reservation is a bound
 * UDP socket: the kernel grants it to one process, it does not conflict with TCP, and it ends with the process.
 */
import { createSocket, type Socket } from 'node:dgram';
import type { Endpoint } from '../../base/endpoint.js';

const held = new Map<string, readonly Socket[]>();

/** Reserves all of `endpoints` for the lab in `dir`, or none. Replaces this process's earlier reservation for it. */
export async function reserve(dir: string, endpoints: readonly Endpoint[]): Promise<boolean> {
  await release(dir);
  const sockets = (await Promise.all(endpoints.map(bind))).filter((socket) => socket !== undefined);
  held.set(dir, sockets);
  if (sockets.length < endpoints.length) await release(dir);
  return sockets.length === endpoints.length;
}

export async function release(dir: string): Promise<void> {
  const sockets = held.get(dir) ?? [];
  held.delete(dir);
  await Promise.all(sockets.map((socket) => new Promise<void>((resolve) => socket.close(resolve))));
}

function bind({ host, port }: Endpoint): Promise<Socket | undefined> {
  return new Promise((resolve) => {
    const socket = createSocket('udp4');
    socket.once('error', () => socket.close(() => resolve(undefined)));
    socket.bind({ address: host, port, exclusive: true }, () => resolve(socket.unref()));
  });
}
