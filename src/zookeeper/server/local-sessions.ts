/**
 * Sessions that only the server knows whose clients they are: no transaction opens or closes them, and they own no
 * ephemeral nodes. They end when their server loses its place in the ensemble. Where they may become sessions of the
 * ensemble is decided in session-opening-shell.ts. Mirrors org.apache.zookeeper.server.quorum.LocalSessionTracker and
 * what LeaderSessionTracker accepts of sessions that it does not know.
 */
import { ByteReader } from '../../base/bytes.js';
import { hasCode } from '../../base/errors.js';
import type { Clock } from '../../host/host.js';
import { readCreateRequest } from '../../wire/zookeeper/client/create.js';
import { CreateMode } from '../../wire/zookeeper/client/modes.js';
import { readMultiRequest } from '../../wire/zookeeper/client/multi.js';
import { ErrorCode } from '../../wire/zookeeper/error-code.js';
import { Op } from '../../wire/zookeeper/op.js';
import { SessionTracker } from './session-tracker.js';

/** So many sessions that are over are remembered, at least: more than end while a request is on its way. */
const MOST_ENDED = 50_000;

export class LocalSessions {
  readonly tracker: SessionTracker;
  readonly #sid: number;
  readonly #timeouts = new Map<bigint, number>();
  /** The latest ones, and those before them. */
  #ended = [new Set<bigint>(), new Set<bigint>()] as const;

  /** `expired` is told of each session that was not heard from in time, and must close it. */
  constructor(clock: Clock, tickMs: number, sid: number, expired: (sessionId: bigint) => void) {
    this.tracker = new SessionTracker(clock, tickMs, expired);
    this.#sid = sid;
  }

  open(sessionId: bigint, timeoutMs: number): void {
    this.#timeouts.set(sessionId, timeoutMs);
    this.tracker.track(sessionId, timeoutMs);
  }

  has(sessionId: bigint): boolean {
    return this.#timeouts.has(sessionId);
  }

  /** Its time-out; undefined: there is no such session. */
  close(sessionId: bigint): number | undefined {
    const timeoutMs = this.#timeouts.get(sessionId);
    this.#timeouts.delete(sessionId);
    this.tracker.remove(sessionId);
    return timeoutMs;
  }

  /**
   * As leader: a session of the ensemble is over. What it has asked for at a server that it has left may still be on
   * its way, and would be taken for a local session's, behind its later writes. Apache's leader takes it.
   */
  ended(sessionId: bigint): void {
    const [latest] = this.#ended;
    if (latest.add(sessionId).size >= MOST_ENDED) this.#ended = [new Set(), latest];
  }

  /** As leader, of a session that the ensemble does not know: the ErrorCode for its request. */
  check(sessionId: bigint, ownsNode: boolean): number {
    const ours = this.has(sessionId);
    if (ownsNode) return ours ? ErrorCode.EPHEMERALONLOCALSESSION : ErrorCode.SESSIONEXPIRED;
    if (this.#ended.some((ended) => ended.has(sessionId))) return ErrorCode.SESSIONEXPIRED;
    // Another server's: only that one knows whether it lives.
    return ours || Number(BigInt.asUintN(64, sessionId) >> 56n) !== (this.#sid & 0xff)
      ? ErrorCode.OK
      : ErrorCode.SESSIONEXPIRED;
  }
}

/** Whether a request makes a node that lives as long as its session. */
export function makesEphemeral(op: number, body: Buffer): boolean {
  if (op !== Op.create && op !== Op.create2 && op !== Op.multi) return false;
  const r = new ByteReader(body);
  try {
    if (op !== Op.multi) return isEphemeral(readCreateRequest(r).flags);
    return readMultiRequest(r).some(
      (part) => (part.op === Op.create || part.op === Op.create2) && isEphemeral(part.request.flags),
    );
  } catch (error) {
    if (!hasCode(error, 'MALFORMED')) throw error;
    // The leader tells its client.
    return false;
  }
}

function isEphemeral(mode: number): boolean {
  return mode === CreateMode.EPHEMERAL || mode === CreateMode.EPHEMERAL_SEQUENTIAL;
}
