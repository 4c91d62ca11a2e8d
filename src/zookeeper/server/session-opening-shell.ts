/**
 * The shell around session-opening.ts: it answers clients that ask for a session, has the ensemble make, confirm and
 * close sessions, and does so itself for those that only this server knows (local-sessions.ts). Mirrors
 * ZooKeeperServer.processConnectRequest and QuorumZooKeeperServer.checkUpgradeSession.
 */
import { ByteReader } from '../../base/bytes.js';
import { Driver } from '../../base/machine.js';
import { makeZxid, zxidText } from '../../base/zxid.js';
import type { QuorumPeerConfig } from '../../config/quorum-peer-config.js';
import type { Host } from '../../host/host.js';
import { readConnectRequest, type ConnectRequest } from '../../wire/zookeeper/client/connect.js';
import { Op, opLetters } from '../../wire/zookeeper/op.js';
import type { Consensus } from '../contract.js';
import type { ClientPort } from './client-port.js';
import { ConnectionThrottle } from './connection-throttle.js';
import type { ClientConnection } from './connection.js';
import { makesEphemeral } from './local-sessions.js';
import { answerConnectRequest } from './replies.js';
import type { Replica } from './replica.js';
import { NO_PASSWORD, firstSessionId, sessionPassword, sessionText } from './session-id.js';
import { SessionOpening, type OpeningEffect, type OpeningInput } from './session-opening.js';
import type { ServerStats } from './stats.js';

export interface OpeningWorld {
  readonly host: Host;
  readonly config: QuorumPeerConfig;
  readonly consensus: Consensus;
  readonly port: ClientPort;
  readonly replica: Replica;
  readonly stats: ServerStats;
  /** To the ensemble. */
  submit(sessionId: bigint, op: number, body: Buffer): void;
  /** The connection has its session, and its requests are taken from now on. */
  opened(connection: ClientConnection): void;
}

/** How far a server has come. A leader is where its epoch begins, before the first transaction. */
export function reachedZxid({ mode, epoch }: Consensus, { lastZxid }: Replica): bigint {
  const begun = mode === 'leader' ? makeZxid(epoch, 0n) : 0n;
  return lastZxid > begun ? lastZxid : begun;
}

export class SessionOpeningShell {
  readonly #world: OpeningWorld;
  readonly #throttle: ConnectionThrottle;
  readonly #opening: SessionOpening<ClientConnection>;
  readonly #driver: Driver<OpeningInput<ClientConnection>, OpeningEffect<ClientConnection>>;

  constructor(world: OpeningWorld) {
    const { config, host } = world;
    this.#world = world;
    this.#throttle = new ConnectionThrottle(config.connectionThrottle, host.clock, host.random);
    this.#opening = new SessionOpening(world.config);
    this.#driver = new Driver(this.#opening, {
      clock: world.host.clock,
      carryOut: (effect) => this.#carryOut(effect),
    });
  }

  get droppedShare(): number {
    return this.#throttle.droppedShare;
  }

  speakerOf(sessionId: bigint): ClientConnection | undefined {
    return this.#opening.speakerOf(sessionId);
  }

  serve(serving: boolean): void {
    const { consensus, host } = this.#world;
    this.#driver.feed(
      serving
        ? { type: 'serve', firstSessionId: firstSessionId(consensus.sid, host.clock.wallMs()) }
        : { type: 'stopServing' },
    );
  }

  connectRequest(connection: ClientConnection, frame: Buffer): void {
    const request = readConnectRequest(new ByteReader(frame));
    const { consensus, host, port, replica, stats } = this.#world;
    stats.connectionRequests++;
    const { sessionId, timeOut, lastZxidSeen } = request;
    if (sessionId !== 0n) stats.connectionRevalidations++;
    const readOnly = consensus.mode === 'read-only';
    const refusal = readOnly ? this.#refusalWithoutQuorum(request) : undefined;
    if (refusal !== undefined) {
      host.log.info(`Refusing ${refusal} ${connection.address}`);
      port.end(connection);
      return;
    }
    if (!this.#throttle.admits(sessionId === 0n)) {
      stats.connectionsRejected++;
      port.end(connection);
      return;
    }
    connection.readOnly = request.readOnly === undefined ? undefined : readOnly;
    connection.state = 'opening';
    connection.sessionId = sessionId;
    this.#driver.feed({
      type: 'connectRequest',
      client: connection,
      sessionId,
      passwd: request.passwd ?? NO_PASSWORD,
      timeoutMs: timeOut,
      lastZxidSeen,
      // Who has read from a server without a quorum may have seen what was never committed.
      lastZxid: reachedZxid(consensus, replica),
    });
  }

  /** What a server without a quorum does not take, in Apache's words as far as it has any. */
  #refusalWithoutQuorum({ readOnly, sessionId }: ConnectRequest): string | undefined {
    const { config, replica } = this.#world;
    if (readOnly !== true) return 'session request for not-read-only client';
    // It may live on elsewhere: to call it expired would end it.
    if (replica.sessions.has(sessionId)) return 'global session reconnection in RO mode';
    return config.localSessions === 'none' ? 'a session in RO mode without localSessionsEnabled for' : undefined;
  }

  created(sessionId: bigint): void {
    this.#driver.feed({ type: 'created', sessionId });
  }

  validated(sessionId: bigint, valid: boolean): void {
    this.#driver.feed({ type: 'validated', sessionId, valid });
  }

  gone(connection: ClientConnection): void {
    this.#driver.feed({ type: 'gone', client: connection, sessionId: connection.sessionId });
  }

  /** It was not heard from in time. */
  expire(sessionId: bigint): void {
    const { config, host, port, replica, stats, submit } = this.#world;
    const local = replica.local?.close(sessionId);
    const timeoutMs = local ?? replica.sessions.get(sessionId);
    host.log.info(`Expiring session ${sessionText(sessionId)}, timeout of ${timeoutMs ?? '?'}ms exceeded`);
    host.emit({ type: 'SessionExpired', session: sessionId, timeoutMs, tickMs: config.tickTimeMs });
    stats.sessionsExpired++;
    const connection = this.speakerOf(sessionId);
    if (local === undefined) submit(sessionId, Op.closeSession, Buffer.alloc(0));
    else if (connection !== undefined) port.end(connection);
  }

  /** Before a request goes to the ensemble: a session that only we know may not own the node that it makes. */
  upgrade(sessionId: bigint, op: number, body: Buffer): void {
    const { config, replica } = this.#world;
    if (config.localSessions !== 'upgraded' || replica.local?.has(sessionId) !== true || !makesEphemeral(op, body))
      return;
    this.#create(sessionId, replica.local.close(sessionId)!);
  }

  #create(sessionId: bigint, timeoutMs: number): void {
    this.#world.replica.tracker?.track(sessionId, timeoutMs);
    const body = Buffer.alloc(4);
    body.writeInt32BE(timeoutMs);
    this.#world.submit(sessionId, Op.createSession, body);
  }

  #carryOut(effect: OpeningEffect<ClientConnection>): void {
    const { host, port, replica, consensus } = this.#world;
    switch (effect.type) {
      case 'create': {
        const { sessionId, timeoutMs, client } = effect;
        client.sessionId = sessionId;
        if (replica.local === undefined) this.#create(sessionId, timeoutMs);
        else {
          replica.local.open(sessionId, timeoutMs);
          this.created(sessionId);
        }
        return;
      }
      case 'validate': {
        const { sessionId, timeoutMs } = effect;
        if (replica.local?.tracker.touch(sessionId, timeoutMs) === true) this.validated(sessionId, true);
        // A local session of before: its client has to be told, or it never asks for a new one.
        else if (consensus.mode === 'read-only') this.validated(sessionId, false);
        else if (replica.tracker === undefined) consensus.revalidate(sessionId, timeoutMs);
        else this.validated(sessionId, replica.adopt(sessionId, timeoutMs, consensus.sid));
        return;
      }
      case 'accept':
        this.#accept(effect.client, effect.sessionId, effect.timeoutMs, effect.isNew);
        return;
      case 'reject': {
        const { client, sessionId, reason } = effect;
        if (reason === 'wrong password')
          host.log.warn(`Incorrect password from ${client.address} for session ${sessionText(sessionId)}`);
        host.log.info(`Invalid session ${sessionText(sessionId)} for client ${client.address}, probably expired`);
        answerConnectRequest(client, 0n, 0, NO_PASSWORD);
        port.end(client);
        return;
      }
      case 'refuse':
        if (effect.reason === 'ahead of us') {
          const [seen, ours] = [zxidText(effect.lastZxidSeen), zxidText(replica.lastZxid)];
          host.log.info(
            `Refusing session request for client ${effect.client.address} as it has seen zxid ${seen} ` +
              `our last zxid is ${ours} client must try another server`,
          );
        } else host.log.warn(`closing the connection of ${effect.client.address}: ZooKeeperServer not running`);
        port.end(effect.client);
        return;
      case 'drop':
        port.destroy(effect.client);
    }
  }

  #accept(connection: ClientConnection, sessionId: bigint, timeoutMs: number, isNew: boolean): void {
    if (connection.state === 'closed') return;
    const { host, port, replica } = this.#world;
    connection.state = 'open';
    connection.timeoutMs = timeoutMs;
    this.#world.opened(connection);
    answerConnectRequest(connection, sessionId, timeoutMs, sessionPassword(sessionId));
    connection.lastOperation = opLetters(Op.createSession);
    connection.lastXid = 0;
    connection.lastZxid = replica.lastZxid;
    // To the leader's tracker a session that is made or taken up was heard from just now.
    if (replica.tracker === undefined) replica.touch(sessionId, timeoutMs);
    if (isNew) {
      const client = `${connection.address}:${connection.stream.remote.port}`;
      host.emit({ type: 'SessionOpened', session: sessionId, timeoutMs, client });
    }
    port.pump(connection);
  }
}
