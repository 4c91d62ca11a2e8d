/**
 * Loopback addresses and ports that no other test process on this machine has, also none of another clone that runs its
 * tests at the same time: a block of sixteen networks, ours as long as this process listens on an address in it.
 */
import { createServer, type Server } from 'node:net';

/** Away from what labs take (src/cluster/plan/addresses.ts): 127.20 to 127.59, sixteen blocks each. */
const BLOCKS = 40 * 16;
const NETWORKS = 16;
const LATCH_PORT = 7000;

function prefixOf(block: number, network: number): string {
  return `127.${20 + Math.floor(block / 16)}.${(block % 16) * 16 + (network % NETWORKS)}`;
}

/** Nothing but its being there counts. */
function latch(block: number): Promise<Server | undefined> {
  return new Promise((resolve) => {
    const server = createServer((socket) => socket.destroy());
    server.unref();
    server.once('error', () => resolve(undefined));
    server.listen({ host: `${prefixOf(block, 0)}.254`, port: LATCH_PORT, exclusive: true }, () => resolve(server));
  });
}

async function claim(): Promise<number> {
  for (let attempt = 0; attempt < BLOCKS; attempt++) {
    const block = (process.pid * 7 + attempt) % BLOCKS;
    if ((await latch(block)) !== undefined) return block;
  }
  throw new Error('no free block of loopback addresses in 127.20 to 127.59');
}

const block = await claim();
let networks = 0;

/** `127.x.y`, another one each time until all sixteen had their turn. Its hosts are 1 to 250. */
export function nextNetwork(): string {
  return prefixOf(block, networks++);
}

/** For what must listen on 127.0.0.1: ports 0 to 15, below those that the system gives away. */
export function ownPort(n: number): number {
  return 20_000 + block * 16 + n;
}
