/**
 * Applies the network faults for the JVMs of a lab, whose agent (lab/agent) makes one request for each connection:
 *
 *   connect ADDRESS PORT from=PORT ROLE   The JVM wants to connect there, from this port of its host.
 *   join ADDRESS PORT ROLE                The same, for a socket that has waited and is now connected to the agent.
 *   accept ADDRESS PORT ROLE              The JVM has accepted a client of this machine there, and passes its bytes on.
 *   screen ADDRESS PORT ROLE              The same for a peer that may be a client or a role, so no fault applies.
 *
 * The answer is `open PORT` (connect to this port of the relay, once), `refused`, `outside` (not an address of the lab)
 * or `wait` (no SYN gets through). `wait` is followed by `refused`, or by `reachable`, after which the agent joins.
 *
 * The agent also keeps one connection open, on which it asks about each connection that its JVM accepts:
 *
 *   peer ADDRESS PORT on=PORT ROLE        The answer is `direct`, `refused`, or the verb to use: `accept` or `screen`.
 */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import type { Endpoint, Stream, StreamHandler } from '../host.js';
import type { AccountGuard } from './account-guard.js';
import { MACHINE, RELAYED_ADDRESS } from './client-address.js';
import type { LiveFaults } from './faults.js';
import { lineSplitter } from './lines.js';
import { liveNet } from './net.js';
import { LiveStream } from './stream.js';

/** TCP gives up after its last SYN. */
const CONNECT_LIMIT_MS = 127_000;
/**
 * The agent blocks the connecting thread until the first answer, so a handshake up to this long takes exactly its time.
 * A slower one ends at a retransmitted SYN, but the caller's timeout applies. The shortest default timeout is 3.3 s.
 */
const ANSWER_LIMIT_MS = 3000;
/** How long a port stays open for a JVM that has ended its request, and so is connecting or dead. */
const LAST_CALL_MS = 10_000;
const HIGH_MARK_BYTES = 1024 * 1024;

export interface RelayedRole {
  readonly address: string;
  /** The ports in the plan, which include `httpPort`. Any other port of its JVM may speak HTTP too. */
  readonly ports: readonly number[];
  readonly httpPort?: number | undefined;
  readonly faults: LiveFaults;
  isPoweredOff(): boolean;
}

export interface JvmRelayOptions {
  /** Undefined for a role that the lab does not have. */
  role(id: string): RelayedRole | undefined;
  isLabAddress(address: string): boolean;
  readonly guard: AccountGuard;
  /** Returns the screen for the requests of one client (wire/http/request-screen.ts). */
  newScreen(): (chunk: Buffer) => Buffer | undefined;
}

/** The connections that the relay has opened to JVMs for clients that it screens. */
const screened = new Set<Socket>();

/** Resolves with its server, which listens on a free port of 127.0.0.1. */
export async function startJvmRelay(options: JvmRelayOptions): Promise<Server> {
  const { guard } = options;
  const server = await listen(
    (request) => guard.admitsSocket(request),
    (request) => {
      const lines = lineSplitter((line) => {
        if (!line.startsWith('peer ')) request.off('data', lines.data);
        serve(request, line, options);
      });
      request.on('data', lines.data).on('end', () => request.destroy());
    },
  );
  guard.watch({ host: MACHINE, port: (server.address() as AddressInfo).port });
  return server;
}

const REQUEST = /^(connect|join|accept|screen|peer) (\S+) (\d{1,5}) (?:(?:from|on)=(\d{1,5}) )?(.+)$/;

function serve(request: Socket, line: string, options: JvmRelayOptions): void {
  const [, verb, named = '', port, ownPort, id = ''] = REQUEST.exec(line) ?? [];
  const role = options.role(id);
  if (role === undefined || Number(port) > 65_535) {
    request.end('invalid request\n');
    return;
  }
  const own = { host: role.address, port: Number(ownPort) };
  if (verb === 'peer') {
    const peer = { host: named, port: Number(port) };
    request.write(`${options.guard.admits(peer, own) ? routeOf(peer, own, role) : 'refused'}\n`);
    return;
  }
  // To a role, this machine is its own host.
  const host = [MACHINE, '0.0.0.0', '0:0:0:0:0:0:0:0', '0:0:0:0:0:0:0:1'].includes(named) ? role.address : named;
  const target = { host, port: Number(port) };
  const isInbound = verb === 'accept' || verb === 'screen';
  // A JVM may write and close before the relay has accepted, and a closed socket has no owner.
  const admits = (socket: Socket): boolean =>
    (socket.remotePort === own.port && socket.remoteAddress === own.host) || options.guard.admitsSocket(socket);
  const offer: Offer = (then) => offerPort(request, admits, then);
  if (!options.isLabAddress(isInbound ? host : role.faults.listenerOf(host))) request.end('outside\n');
  else if (!isInbound) relayConnect(request, role, target, verb === 'connect', offer);
  else if (verb === 'accept' && role.faults.refuses(MACHINE, target.port)) request.end('refused\n');
  else offer((client) => client && relayClient(client, role, target, verb === 'accept', options.newScreen()));
}

/** Answers a request with a port for one connection. `then` receives undefined if none arrives. */
type Offer = (then: (socket: Socket | undefined) => void) => void;

/** Roles apply faults to the connections that they open. A client may not, and it may be a web browser. */
function routeOf(peer: Endpoint, own: Endpoint, role: RelayedRole): 'direct' | 'accept' | 'screen' {
  if (peer.host === MACHINE && own.host !== MACHINE) return 'accept';
  // On Linux, a client's connection leaves from the machine's address. On macOS, it leaves from its target's.
  const mayBeClient = peer.host === (process.platform === 'linux' ? MACHINE : own.host);
  const mayBeHttp = own.port === role.httpPort || !role.ports.includes(own.port);
  if (!mayBeClient || !mayBeHttp) return 'direct';
  return screened.values().some(({ localPort }) => localPort === peer.port) ? 'direct' : 'screen';
}

function relayConnect(request: Socket, role: RelayedRole, target: Endpoint, mayWait: boolean, offer: Offer): void {
  let state: 'connecting' | 'waiting' | 'open' = 'connecting';
  const wait = (): void => {
    if (state !== 'connecting' || !mayWait) return;
    state = 'waiting';
    request.write('wait\n');
  };
  const timer = setTimeout(wait, ANSWER_LIMIT_MS);
  let joined: StreamHandler | undefined;
  /** What the target sent before the JVM connected. */
  const early: ((handler: StreamHandler) => void)[] = [];
  const pass = (event: (handler: StreamHandler) => void): void => void (joined ? event(joined) : early.push(event));
  const stream: Stream = liveNet({ address: role.address, skipsHandshake: !mayWait }, role.faults).connect(
    target,
    { timeoutMs: CONNECT_LIMIT_MS },
    {
      onOpen() {
        clearTimeout(timer);
        // The JVM's next SYN may be many seconds away, and a silent connection would hold up a ZooKeeper election.
        if (state === 'waiting') {
          request.end('reachable\n');
          stream.destroy();
          return;
        }
        state = 'open';
        stream.pause();
        offer((jvm) => {
          if (jvm === undefined) return stream.destroy();
          joined = join(stream, jvm, role);
          stream.resume();
          for (const event of early) event(joined);
        });
      },
      onData: (chunk) => pass((handler) => handler.onData(chunk)),
      onDrain: () => joined?.onDrain?.(),
      onPeerEnd: () => pass((handler) => handler.onPeerEnd?.()),
      onClose(error) {
        clearTimeout(timer);
        if (state === 'open') pass((handler) => handler.onClose(error));
        else if (request.writable) request.end('refused\n');
      },
    },
  );
  request.on('close', () => state === 'open' || stream.destroy());
  if (role.faults.isCut(target.host, target.port)) wait();
}

/** Applies the faults for a third-party client, as the accepting side of halab's own roles does. */
function relayClient(
  client: Socket,
  role: RelayedRole,
  target: Endpoint,
  hasFaults: boolean,
  screen: ReturnType<JvmRelayOptions['newScreen']>,
): void {
  const stream = new LiveStream(client, undefined);
  const localAddress = hasFaults ? RELAYED_ADDRESS : target.host;
  const jvm = connect({ ...target, localAddress, allowHalfOpen: true, noDelay: true });
  if (!hasFaults) screened.add(jvm.on('close', () => screened.delete(jvm)));
  const joined = join(stream, jvm, role);
  stream.start({
    ...joined,
    onData(chunk) {
      if (jvm.destroyed) return;
      const refusal = screen(chunk);
      if (refusal === undefined) return joined.onData(chunk);
      jvm.destroy();
      stream.write(refusal);
      stream.end();
    },
  });
  if (hasFaults) role.faults.follow(stream, MACHINE);
}

function offerPort(request: Socket, admits: (socket: Socket) => boolean, then: Parameters<Offer>[0]): void {
  let isOver = false;
  const finish = (socket?: Socket): void => {
    if (isOver) return void socket?.destroy();
    isOver = true;
    void listening.then((server) => server.close()).catch(() => {});
    then(socket);
  };
  const listening = listen(admits, finish);
  listening.then(
    (server) => request.write(`open ${(server.address() as AddressInfo).port}\n`),
    () => request.destroy(),
  );
  request.on('close', () => isOver || setTimeout(finish, LAST_CALL_MS));
}

/** Copies between a stream under faults and a socket of the JVM. Returns the stream's handler. */
function join(stream: Stream, jvm: Socket, role: RelayedRole): StreamHandler {
  jvm.on('data', (chunk: Buffer) => {
    stream.write(chunk);
    if (stream.queuedBytes > HIGH_MARK_BYTES) jvm.pause();
  });
  jvm.on('drain', () => stream.resume());
  // The kernel still sends what a killed process has written. A host without power does not.
  jvm.on('end', () => (role.isPoweredOff() ? stream.destroy() : stream.end()));
  jvm.on('error', () => stream.destroy());
  return {
    onData: (chunk) => jvm.write(chunk) || stream.pause(),
    onDrain: () => jvm.resume(),
    onPeerEnd: () => jvm.end(),
    onClose: (error) => (error === undefined || jvm.destroyed ? jvm.destroySoon() : jvm.resetAndDestroy()),
  };
}

async function listen(admits: (socket: Socket) => boolean, onConnection: (socket: Socket) => void): Promise<Server> {
  const server = createServer({ noDelay: true, allowHalfOpen: true }, (socket) => {
    socket.on('error', () => {});
    if (admits(socket)) onConnection(socket);
    else socket.resetAndDestroy();
  });
  await once(server.listen(0, MACHINE), 'listening');
  return server.on('error', () => {});
}
