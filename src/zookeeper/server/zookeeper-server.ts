/**
 * The server half of a ZooKeeper server: here its rooms meet. The client port (client-port.ts) brings packets, session
 * opening (session-opening.ts), the throttler (request-throttler.ts) and the order of requests (request-order.ts)
 * decide, and the replica (replica.ts) holds what committed transactions change. How transactions become committed is
 * the Consensus's business. Mirrors org.apache.zookeeper.server.ZooKeeperServer and FinalRequestProcessor.
 *
 * Calling order: create; listen(); the peer restores history (restore, replay...); setServing(mode); apply... ;
 * setServing('looking') when the ensemble is lost; close(). Clients are only served in a serving mode.
 *
 * Watches fire while a transaction is applied, so they are in a client's stream before the reply that makes its effect
 * visible.
 */
import { LabError } from '../../base/errors.js';
import { Driver } from '../../base/machine.js';
import type { QuorumPeerConfig } from '../../config/quorum-peer-config.js';
import type { Endpoint, Host } from '../../host/host.js';
import type { Id } from '../../wire/zookeeper/data/acl.js';
import { ErrorCode } from '../../wire/zookeeper/error-code.js';
import { Op, opKind } from '../../wire/zookeeper/op.js';
import type { Consensus, ReplicatedServer, Request, Snapshot, SnapshotSink, Txn } from '../contract.js';
import { diskUse } from '../storage/disk-use.js';
import { result, type TxnResult } from '../tree/txn-result.js';
import type { AuditLog } from './audit-log.js';
import { Authentication } from './authentication.js';
import { ClientPort, type PortOwner } from './client-port.js';
import type { ClientConnection } from './connection.js';
import { earlyRefusal } from './early-refusal.js';
import { WORDS_OF_THE_DISK, fourLetterWord, type ServerView } from './four-letter-words.js';
import { answerRead } from './reads.js';
import { answerSync, answerWrite, hasMoved } from './replies.js';
import { Replica } from './replica.js';
import { HEADER_BYTES, RequestOrder, type ClientRequest, type OrderEffect } from './request-order.js';
import { RequestThrottler } from './request-throttler.js';
import { sessionText } from './session-id.js';
import { SessionOpeningShell, reachedZxid } from './session-opening-shell.js';
import type { ShownMembers } from './shown-members.js';
import type { Latency } from '../latency.js';
import { ServerStats } from './stats.js';

export interface ZooKeeperServer extends ReplicatedServer {
  /** Closes the client port and every connection. Idempotent. */
  close(): Promise<void>;
  /** Where clients connect, once listening. */
  readonly endpoint: Endpoint | undefined;
  readonly audit: AuditLog | undefined;
  /** What four-letter words show, for tests and status pages. */
  readonly view: ServerView;
}

/** `consensus` is not touched before the first client or `setServing`. */
export function createZooKeeperServer(host: Host, config: QuorumPeerConfig, consensus: Consensus): ZooKeeperServer {
  return new Server(host, config, consensus);
}

class Server implements ZooKeeperServer, PortOwner {
  readonly #host: Host;
  readonly #config: QuorumPeerConfig;
  readonly #consensus: Consensus;
  readonly #replica: Replica;
  readonly #port: ClientPort;
  readonly #sessions: SessionOpeningShell;
  readonly #throttler: RequestThrottler;
  readonly stats = new ServerStats();
  readonly #authentication: Authentication;
  readonly #startedMs: number;
  #mode: Consensus['mode'] = 'looking';

  constructor(host: Host, config: QuorumPeerConfig, consensus: Consensus) {
    this.#host = host;
    this.#config = config;
    this.#consensus = consensus;
    this.#startedMs = host.clock.nowMs();
    this.#port = new ClientPort(host, config, this);
    this.#authentication = new Authentication(host, config, this.stats);
    this.#throttler = new RequestThrottler(config.requestThrottle, host.clock, {
      admit: (connection, frame, identities, sinceMs, isLate) =>
        this.#admit(connection, frame, identities, sinceMs, isLate),
      drop: (connection, why) => this.#port.hangUp(connection, why),
      eased: (connection) => this.#port.pump(connection),
      // As there: each voter has the share of one follower.
      sharers: () =>
        this.#mode === 'leader' || this.#mode === 'follower' ? Math.max(1, this.members.active.voters.length - 1) : 1,
      stats: this.stats,
    });
    this.#replica = new Replica(host, config, {
      expired: (sessionId) => this.#sessions.expire(sessionId),
      reconfigured: (request, version) => consensus.reconfigured(request, version),
      deleteContainer: (path) => this.#submit(0n, 0, Op.deleteContainer, Buffer.from(path), []),
    });
    this.#sessions = new SessionOpeningShell({
      host,
      config,
      consensus,
      port: this.#port,
      replica: this.#replica,
      stats: this.stats,
      submit: (sessionId, op, body) => this.#submit(sessionId, 0, op, body, []),
      opened: (connection) => this.#takeRequests(connection),
    });
  }

  // --- what the peer half calls

  get lastProcessedZxid(): bigint {
    return this.#replica.lastZxid;
  }

  prepare(request: Request, zxid: bigint): Txn {
    return this.#replica.prepare(request, zxid);
  }

  apply(txn: Txn): void {
    const { clientId: sessionId, cxid, type: op } = txn.header;
    if (op === Op.closeSession && this.#mode !== 'follower' && this.#replica.tree.ephemerals.has(sessionId))
      this.#host.emit({ type: 'EphemeralsDeleted', session: sessionId });
    const result = this.#replica.apply(txn);
    this.stats.applied(this.#host.clock.wallMs() - Number(txn.header.time), this.#mode);
    if (this.#replica.tracker !== undefined) this.stats.proposals.add(txn.bytes.length);
    const connection = this.#sessions.speakerOf(sessionId);
    if (connection === undefined) return;
    if (op === Op.createSession) this.#sessions.created(sessionId);
    else if (connection.requests !== undefined) connection.requests.feed({ type: 'applied', op, cxid, result });
    // Closed before it was answered.
    else if (op === Op.closeSession) this.#port.end(connection);
    else return;
    this.#port.pump(connection);
  }

  syncDone(request: Request): void {
    const connection = this.#sessions.speakerOf(request.sessionId);
    if (connection === undefined) return;
    connection.requests?.feed({ type: 'synced', cxid: request.cxid });
    this.#port.pump(connection);
  }

  replay(txn: Txn): void {
    this.#replica.replay(txn);
  }

  snapshot(): Snapshot {
    return this.#replica.snapshot();
  }

  restore(zxid: bigint): SnapshotSink {
    return this.#replica.restore(zxid);
  }

  reset(): void {
    this.#replica.reset();
  }

  setServing(mode: Consensus['mode']): void {
    if (mode === this.#mode) return;
    this.#mode = mode;
    if (mode === 'leader' || mode === 'standalone') {
      const sid = mode === 'leader' ? this.#consensus.sid : 0;
      const { reconfigEnabled } = this.#config;
      this.#host.log.info(`PrepRequestProcessor (sid:${sid}) started, reconfigEnabled=${reconfigEnabled}`);
    }
    this.#replica.serve(mode);
    this.#sessions.serve(this.#serving());
    if (this.#serving()) return;
    this.#throttler.clear();
    this.#port.dismissAll();
  }

  /** To clients, a leader that does not serve them (leaderServes=no) is like one that looks for its ensemble. */
  #serving(): boolean {
    return this.#mode !== 'looking' && (this.#mode !== 'leader' || this.#config.leaderServes);
  }

  touchSessions(sessions: ReadonlyMap<bigint, number>): void {
    const { tracker } = this.#replica;
    for (const [sessionId, timeoutMs] of sessions) tracker?.touch(sessionId, timeoutMs);
  }

  takeTouchedSessions(): Map<bigint, number> {
    return this.#replica.takeTouched();
  }

  adoptSession(sessionId: bigint, timeoutMs: number, sid: number): boolean {
    this.stats.learnerRevalidations++;
    return this.#replica.adopt(sessionId, timeoutMs, sid);
  }

  revalidated(sessionId: bigint, valid: boolean): void {
    this.#sessions.validated(sessionId, valid);
  }

  // --- what users of the server call

  get endpoint(): Endpoint | undefined {
    return this.#port.endpoint;
  }

  get audit(): AuditLog | undefined {
    return this.#replica.audit;
  }

  get members(): ShownMembers {
    return this.#replica.members;
  }

  listen(at?: Endpoint): Promise<void> {
    return this.#port.listen(at);
  }

  async close(): Promise<void> {
    this.setServing('looking');
    await this.#port.close();
  }

  get view(): ServerView {
    const { tree, sessions, tracker, local, digestMismatches, digests } = this.#replica;
    const { clock } = this.#host;
    return {
      config: this.#config,
      mode: this.#serving() ? this.#mode : 'looking',
      members: this.members.active,
      tree,
      stats: this.stats,
      status: this.#consensus.status(),
      connections: this.#port.connections,
      outstanding: this.#throttler.inProcess,
      sessions,
      tracker,
      localSessions: local?.tracker,
      lastZxid: reachedZxid(this.#consensus, this.#replica),
      digestMismatches,
      digests: digests.all,
      sid: this.#consensus.sid,
      nowMs: clock.nowMs(),
      wallMs: clock.wallMs(),
      uptimeMs: clock.nowMs() - this.#startedMs,
      droppedShare: this.#sessions.droppedShare,
      openFiles: this.#host.openFiles,
      machine: this.#host.machine,
      memory: this.#host.memory,
    };
  }

  // --- what the client port calls

  packet(connection: ClientConnection, frame: Buffer): void {
    this.stats.packetsReceived++;
    if (connection.state === 'handshake') this.#sessions.connectRequest(connection, frame);
    else this.#request(connection, frame);
  }

  fourLetterWord(word: string, argument: bigint): string | Promise<string> {
    this.stats.packetsReceived++;
    if (!WORDS_OF_THE_DISK.includes(word)) return fourLetterWord(word, argument, this.view);
    return diskUse(this.#host.disk, this.#config).then((use) => fourLetterWord(word, argument, this.view, use));
  }

  holds(connection: ClientConnection): boolean {
    return this.#throttler.holds(connection);
  }

  gone(connection: ClientConnection): void {
    this.#sessions.gone(connection);
    connection.requests?.stop();
    this.#throttler.gone(connection);
    const { tree } = this.#replica;
    tree.dataWatches.removeAll(connection);
    tree.childWatches.removeAll(connection);
  }

  // --- requests

  #takeRequests(connection: ClientConnection): void {
    connection.requests = new Driver(new RequestOrder<TxnResult>(), {
      // The order sets no timer and does not ask for the time.
      clock: { nowMs: () => connection.lastHeardMs, after: this.#host.clock.after },
      carryOut: (effect) => this.#carryOutRequest(connection, effect),
    });
  }

  #request(connection: ClientConnection, frame: Buffer): void {
    if (frame.length < HEADER_BYTES)
      throw new LabError('MALFORMED', `malformed bytes: a request of ${frame.length} bytes has no header`);
    const xid = frame.readInt32BE(0);
    const op = frame.readInt32BE(4);
    const kind = opKind(op);
    const stays =
      kind === 'connection'
        ? this.#authentication.packet(connection, op, xid, frame.subarray(HEADER_BYTES))
        : this.#authentication.admits(connection, xid);
    if (!stays) this.#port.end(connection);
    else if (kind !== 'connection') this.#throttler.take(connection, frame);
  }

  #admit(
    connection: ClientConnection,
    frame: Buffer,
    identities: readonly Id[],
    receivedMs: number,
    isLate: boolean,
  ): void {
    const xid = frame.readInt32BE(0);
    const op = frame.readInt32BE(4);
    const kind = opKind(op);
    if (connection.state === 'closed') {
      // Nobody waits for the answer, but a write is still a write.
      if (kind === 'ensemble' && !isLate) this.#submitOrphan(connection.sessionId, xid, op, frame, identities);
      return;
    }
    if (!connection.touched) {
      if (!this.#replica.touch(connection.sessionId, connection.timeoutMs))
        return this.#throttler.finished(connection, frame);
      connection.touched = true;
    }
    if (kind === undefined || kind === 'server') {
      this.#host.log.warn(`${connection.address}: request of unknown type ${op}`);
      connection.replyHeader(xid, -1n, ErrorCode.UNIMPLEMENTED);
      this.#port.end(connection);
      return;
    }
    const isOurs = op === Op.closeSession && this.#replica.local?.has(connection.sessionId) === true;
    const refusal = isLate
      ? ErrorCode.THROTTLEDOP
      : this.#config.eagerAclCheck && kind === 'ensemble' && this.#mode !== 'standalone'
        ? earlyRefusal(this.#replica.tree, op, frame.subarray(HEADER_BYTES), identities)
        : undefined;
    const isQueued = kind === 'local' && !isLate && this.#consensus.isBusy;
    connection.requests!.feed({ type: 'request', xid, op, frame, identities, receivedMs, isOurs, refusal, isQueued });
  }

  #submitOrphan(sessionId: bigint, xid: number, op: number, frame: Buffer, identities: readonly Id[]): void {
    const { local } = this.#replica;
    if (op === Op.closeSession && local?.has(sessionId) === true) this.#closeLocal(sessionId);
    else if (this.#mode !== 'read-only') this.#submitAsked(sessionId, xid, op, frame, identities);
  }

  #submitAsked(sessionId: bigint, xid: number, op: number, frame: Buffer, identities: readonly Id[]): void {
    const body = frame.subarray(HEADER_BYTES);
    this.#sessions.upgrade(sessionId, op, body);
    this.#submit(sessionId, xid, op, body, identities);
  }

  #closeLocal(sessionId: bigint): void {
    this.#replica.local?.close(sessionId);
    this.#host.emit({ type: 'SessionClosed', session: sessionId });
  }

  #carryOutRequest(connection: ClientConnection, effect: OrderEffect<TxnResult>): void {
    if (connection.state === 'closed') return;
    const { lastZxid, tree } = this.#replica;
    switch (effect.type) {
      case 'submit': {
        const { xid, op, frame, identities } = effect.request;
        if (this.#mode !== 'read-only') return this.#submitAsked(connection.sessionId, xid, op, frame, identities);
        const refusal = result(Op.error, ErrorCode.NOTREADONLY, '');
        connection.requests!.feed({ type: 'applied', op: Op.error, cxid: xid, result: refusal });
        return;
      }
      case 'close':
        this.#closeLocal(connection.sessionId);
        connection.replyHeader(effect.request.xid, lastZxid, ErrorCode.OK);
        this.#answered(connection, effect.request, this.stats.updateLatency);
        return;
      case 'read':
        if (effect.request.refusal === undefined) answerRead(tree, connection, effect.request, lastZxid);
        else connection.replyHeader(effect.request.xid, lastZxid, effect.request.refusal);
        this.#answered(connection, effect.request, this.stats.readLatency);
        return;
      case 'reply': {
        const { request } = effect;
        const result = this.#replica.asSeenHere(effect.result, connection.sessionId);
        // That the session has moved to another server is told by closing the connection.
        if (hasMoved(result)) {
          this.#port.end(connection);
          return;
        }
        answerWrite(connection, request, result, lastZxid, tree);
        this.audit?.answered(connection, request, result);
        this.#answered(connection, request, this.stats.updateLatency);
        if (result.type === Op.closeSession) this.#host.emit({ type: 'SessionClosed', session: connection.sessionId });
        return;
      }
      case 'syncReply':
        answerSync(connection, effect.request, lastZxid);
        this.#answered(connection, effect.request, this.stats.updateLatency);
        return;
      case 'end':
        this.#port.end(connection);
    }
  }

  #answered(connection: ClientConnection, request: ClientRequest, ofItsKind: Latency): void {
    const latencyMs = connection.answered(request, this.#host.clock.nowMs(), this.#replica.lastZxid);
    this.stats.latency.add(latencyMs);
    ofItsKind.add(latencyMs);
    this.stats.responses.add(connection.lastSentBytes);
    this.stats.responseBytes += connection.lastSentBytes;
    this.#throttler.finished(connection, request.frame);
  }

  #submit(sessionId: bigint, cxid: number, op: number, body: Buffer, authInfo: Request['authInfo']): void {
    if (op === Op.closeSession && this.#mode !== 'standalone')
      this.#host.log.info(`Submitting global closeSession request for session ${sessionText(sessionId)}`);
    this.#consensus.submit({ sessionId, cxid, op, body, authInfo, origin: this.#consensus.sid });
  }
}
