/**
 * TCP as Net. Names are looked up in the lab's hosts table first. Between loopback addresses a connection leaves from
 * the role's own address, so that every simulated machine of a lab is recognizable by its address.
 */
import { lookup, lookupService } from 'node:dns/promises';
import { createServer, isIP, Socket } from 'node:net';
import { LabError } from '../../base/errors.js';
import type { ConnectOptions, Endpoint, Listener, Net, Stream, StreamHandler, TlsServer } from '../host.js';
import { endpointText } from '../../base/host-port.js';
import type { AccountGuard } from './account-guard.js';
import { MACHINE, recognizesClients, RELAYED_ADDRESS } from './client-address.js';
import { liveClock } from './clock.js';
import { listenError, streamError } from './errors.js';
import type { LiveFaults } from './faults.js';
import { LiveStream } from './stream.js';
import { secureAccept, secureConnect } from './tls.js';

const BACKLOG = 511;

const isLoopback = (address: string): boolean => address.startsWith('127.') || address === '::1';

/** `localhost` is first the host of the lab that somebody is on, then the machine: this tells which. */
function answers(host: string, port: number): Promise<boolean> {
  return new Promise<boolean>((resolve) => {
    const socket = new Socket();
    socket.once('connect', () => socket.destroy());
    socket.once('error', () => {});
    socket.once('close', (failed) => resolve(!failed));
    socket.connect({ host, port, localAddress: host });
  }).catch(() => false); // a wrong port, which the connection itself will tell
}

const hiddenName = (name: string): LabError =>
  new LabError('HOST_UNKNOWN', `host name ${name} does not resolve`, {
    remedy: 'An injected fault hides this name: see `halab status`, and end it with `halab heal`.',
    data: { host: name },
  });

export interface LiveNetOptions {
  /** The role's own address. */
  readonly address?: string | undefined;
  /** The address that is tried first for `localhost`. Default: `address`. */
  readonly localhost?: string | undefined;
  /** Names in small letters: their case does not matter. */
  readonly hosts?: ReadonlyMap<string, string> | undefined;
  /** The caller has already waited for the latency of the handshake. */
  readonly skipsHandshake?: boolean;
  /** Decides which accounts may connect to its listeners. Default: all. */
  readonly guard?: AccountGuard | undefined;
}

export function liveNet(
  { address, localhost = address, hosts, skipsHandshake = false, guard }: LiveNetOptions,
  faults?: LiveFaults,
): Net {
  /** Without asking anyone: an address, or a name of the table. */
  const known = (name: string): string | undefined =>
    hosts?.get(name.toLowerCase()) ?? (isIP(name) === 0 ? undefined : name);

  /** An address needs no lookup, even where it is what the configuration calls a host. */
  const isHidden = (name: string, cached: boolean): boolean =>
    faults?.hidesName(name, cached) === true && isIP(name) === 0;

  async function resolve(name: string): Promise<readonly string[]> {
    if (isHidden(name, false)) throw hiddenName(name);
    const at = known(name);
    if (at !== undefined) return [at];
    try {
      const found = await lookup(name, { all: true });
      // IPv4 first: a loopback lab lives there, whatever the resolver prefers.
      return found.sort((a, b) => a.family - b.family).map((entry) => entry.address);
    } catch (error) {
      throw new LabError('HOST_UNKNOWN', `host name ${name} does not resolve`, {
        remedy: `add ${name} to the topology's hosts or to /etc/hosts, or use an address`,
        data: { host: name },
        cause: error,
      });
    }
  }

  /** Whom a certificate may speak of. */
  async function aliasesOf(name: string): Promise<readonly string[]> {
    const listed = [...(hosts ?? [])].filter(([, one]) => one === name).map(([one]) => one);
    if (listed.length > 0) return listed;
    const asked = isIP(name) === 0 ? resolve(name) : lookupService(name, 0).then(({ hostname }) => [hostname]);
    return await asked.catch(() => []);
  }

  async function listen(
    endpoint: Endpoint,
    plain: (stream: Stream) => StreamHandler,
    { tls }: { readonly tls?: TlsServer | undefined } = {},
  ): Promise<Listener> {
    const accept = tls === undefined ? plain : secureAccept(tls, plain, aliasesOf);
    const host = (await resolve(endpoint.host))[0]!;
    const server = createServer({ noDelay: true, allowHalfOpen: true }, (socket) => {
      const from = faults === undefined ? undefined : socket.remoteAddress;
      if (guard?.admitsSocket(socket) === false || (from !== undefined && faults!.refuses(from, socket.localPort!))) {
        socket.resetAndDestroy();
        return;
      }
      const stream = new LiveStream(socket, undefined);
      stream.start(accept(stream));
      if (from === undefined) return;
      faults!.follow(stream, from);
      faults!.kept?.addConnection(socket);
    });
    await new Promise<void>((done, failed) => {
      server.once('error', (error) => failed(listenError(error, endpoint)));
      server.listen({ host, port: endpoint.port, backlog: BACKLOG, exclusive: true }, done);
    });
    server.removeAllListeners('error');
    faults?.kept?.addServer(server);
    // EMFILE and the like at accept: that one connection is lost, the port stays open.
    server.on('error', () => {});
    const bound = server.address();
    const port = bound !== null && typeof bound === 'object' ? bound.port : endpoint.port;
    guard?.watch({ host, port });
    return {
      endpoint: { host, port },
      async close() {
        // The port is free at once; the callback would wait for every open stream.
        server.close();
      },
    };
  }

  /** Undefined leaves the choice to the kernel. */
  function sourceFor(to: string): string | undefined {
    if (address === undefined) return faults !== undefined && recognizesClients(to) ? RELAYED_ADDRESS : undefined;
    return isLoopback(to) && isLoopback(address) && isIP(to) === isIP(address) ? address : undefined;
  }

  function connect(endpoint: Endpoint, options: ConnectOptions, handler: StreamHandler): Stream {
    const { timeoutMs, attempt = 0, lookUp = false, tls } = options;
    if (tls !== undefined)
      return secureConnect(
        tls,
        endpoint,
        handler,
        (below) => connect(endpoint, { timeoutMs, attempt, lookUp }, below),
        aliasesOf,
      );
    const socket = new Socket({ allowHalfOpen: true });
    socket.setNoDelay(true);
    const stream = new LiveStream(socket, endpoint);
    stream.start(handler);
    const timer = liveClock.after(timeoutMs, () => {
      if (stream.isOpen) return;
      stream.fail(
        new LabError('CONNECT_TIMEOUT', `${endpointText(endpoint)}: no connection within ${timeoutMs} ms`, {
          data: { ...endpoint },
        }),
      );
    });
    socket.once('close', timer.cancel);
    socket.once('connect', timer.cancel);
    const go = (to: string): void => {
      if (socket.destroyed) return;
      if (faults === undefined) {
        dial(to);
        return;
      }
      socket.once('connect', () => faults.follow(stream, to, endpoint.port));
      const giveUp = faults.reach(to, endpoint.port, skipsHandshake, (refused) => {
        if (!refused) dial(faults.listenerOf(to));
        else stream.fail(streamError(Object.assign(new Error(), { code: 'ECONNREFUSED' }), endpoint));
      });
      socket.once('close', giveUp);
    };
    const dial = (to: string): void => {
      if (socket.destroyed) return;
      const localAddress = sourceFor(to);
      try {
        socket.connect({ host: to, port: endpoint.port, ...(localAddress === undefined ? {} : { localAddress }) });
      } catch (error) {
        // A wrong port: an error of the stream, like any other.
        stream.fail(streamError(error, endpoint));
      }
    };
    const to = known(endpoint.host) ?? (endpoint.host === 'localhost' ? MACHINE : undefined);
    if (isHidden(endpoint.host, !lookUp)) process.nextTick(() => stream.fail(hiddenName(endpoint.host)));
    else if (to === MACHINE && localhost !== undefined && localhost !== MACHINE && isLoopback(localhost))
      void answers(localhost, endpoint.port).then((here) => go(here ? localhost : MACHINE));
    else if (to !== undefined) process.nextTick(go, to);
    else
      resolve(endpoint.host)
        .then((found) => {
          // A network that is not wanted is not tried: there may be no way there.
          const alike = found.filter((one) => isIP(one) === isIP(found[0]!));
          go(alike[attempt % alike.length]!);
        })
        .catch((error: unknown) => stream.fail(error as Error));
    return stream;
  }

  return Object.freeze({ listen, connect, resolve });
}
