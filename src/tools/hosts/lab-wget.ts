/**
 * Runs the machine's wget for a lab host. It cannot be given a table of names, so a proxy on loopback resolves those in
 * redirects, as WebHDFS sends them. The proxy connects only to the lab.
 */
import { once } from 'node:events';
import { readFileSync, statSync } from 'node:fs';
import { createServer, request, type Server } from 'node:http';
import { connect, type AddressInfo, type Socket } from 'node:net';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { orElse } from '../../base/or-else.js';
import { PROXY_PORT } from '../../cluster/confinement/ports.js';
import { labGuard } from '../../cluster/state/other-users.js';
import { exitCodeOfChild } from '../../host/live/exec.js';
import { onHost } from '../shared/on-host.js';
import { report } from '../shared/terminal.js';
import { inputFileOf, routesIn, wgetWords, type Endpoint, type Routes } from './wget-request.js';

const LOOPBACK = '127.0.0.1';

export async function main(argv: readonly string[]): Promise<void> {
  process.exitCode = await wget(argv).catch((error: unknown) => report(error, 'wget'));
}

async function wget(argv: readonly string[]): Promise<number> {
  const routes = routesIn(readFileSync(join(process.env.CURL_HOME ?? '', '.curlrc'), 'utf8'));
  // A confined shell can connect to no port that the kernel chooses, so each wget has its own address instead.
  const { pid, env } = process;
  const own = [127, 128 + (pid >> 16), (pid >> 8) & 255, pid & 255].join('.');
  const [host, wanted] = env.HALAB_TCP_CONFINED ? [own, PROXY_PORT] : [LOOPBACK, 0];
  const proxy = proxyTo(routes).listen(wanted, host).unref();
  await once(proxy, 'listening');
  const { port } = proxy.address() as AddressInfo;
  // The proxy connects to the lab as this user.
  const guard = labGuard(process.env.HALAB_DIR ?? '', () => {});
  guard.watch({ host, port });
  proxy.on('connection', (socket: Socket) => guard.admitsSocket(socket) || socket.resetAndDestroy());
  const file = inputFileOf(argv);
  const list = file === '-' ? readFileSync(0, 'utf8') : file ? textOf(onHost(file)) : '';
  const address = `http://${host}:${port}`;
  const words = wgetWords(argv, routes, address, list.match(/\S+/g) ?? []) ?? argv;
  const { execa } = await import('execa');
  const stdin = file === '-' ? Buffer.from(list) : 'inherit';
  const options = { env: { HALAB_WGET_MAPPED: '1' }, stdio: [stdin, 'inherit', 'inherit'], reject: false } as const;
  const ended = await execa(join(process.env.HALAB_COMMANDS ?? '', 'wget'), words, options);
  proxy.closeAllConnections();
  return exitCodeOfChild(ended);
}

/** Reading a pipe would take the URLs away from wget. */
const textOf = (path: string): string => orElse(() => (statSync(path).isFile() ? readFileSync(path, 'utf8') : ''), '');

function proxyTo(routes: Routes): Server {
  const targetOf = (url: string): Endpoint | undefined => (URL.canParse(url) ? routes(new URL(url)) : undefined);
  const server = createServer({ requestTimeout: 0 }, (incoming, outgoing) => {
    const { url = '', method, headers } = incoming;
    const fail = (reason: string): void => void (outgoing.headersSent || outgoing.writeHead(502, reason).end());
    const target = targetOf(url);
    if (!target?.port) return fail('Not an address of this lab');
    const path = url.replace(/^\w+:\/\/[^/]*/, '');
    const forwarded = request({ ...target, method, path, headers, agent: false }, (response) => {
      outgoing.writeHead(response.statusCode ?? 502, response.statusMessage, response.rawHeaders);
      pipeline(response, outgoing, () => {});
    });
    incoming.pipe(forwarded.on('error', ({ message }) => fail(message)));
    outgoing.on('close', () => forwarded.destroy());
  });
  return server.on('connect', ({ url }, client) => {
    const fail = (): void => void client.end('HTTP/1.1 502 Bad Gateway\r\n\r\n');
    const target = targetOf(`https://${url}`);
    client.on('error', () => {});
    if (!target?.port) return fail();
    const tunnel = connect(target).once('error', fail);
    client.on('close', () => tunnel.destroy());
    tunnel.on('connect', () => {
      client.write('HTTP/1.1 200 OK\r\n\r\n');
      pipeline(client, tunnel.off('error', fail), client, () => {});
    });
  });
}
