/**
 * One connection of an RPC client: made when the first call wants it, with its retries; calls pipelined on it; closed
 * when idle, when a call has had no sign of life for too long, or when it breaks. Mirrors
 * org.apache.hadoop.ipc.Client.Connection.
 */
import { endpointText } from '../../../base/host-port.js';
import { LabError, hasCode } from '../../../base/errors.js';
import type { LabErrorCode } from '../../../base/errors.js';
import { Alarm } from '../../../host/alarm.js';
import type { Endpoint, Host, Stream, Timer } from '../../../host/host.js';
import { encodeContext, encodeHeader, encodeOpening, encodePing, ResponseReader } from './client-connection.js';
import type { ClientOutcome } from './client-connection.js';
import { ClientSasl } from './client-sasl.js';
import { AuthProtocol, CallId } from './constants.js';
import { decodeMessage } from './frame.js';
import type { AnyMethodSpec } from './spec.js';

export interface OutstandingCall {
  readonly callId: number;
  readonly bytes: Buffer;
  readonly method: AnyMethodSpec;
  readonly timeoutMs: number;
  sentAtMs: number;
  readonly done: (error: LabError | undefined, response: unknown) => void;
}

export interface ConnectionKey {
  readonly connectTimeoutMs: number;
  readonly connectRetries: number;
  readonly connectRetriesOnTimeouts: number;
  readonly connectRetryIntervalMs: number;
  readonly connectPausesMs: readonly number[] | undefined;
  readonly endpoint: Endpoint;
  readonly protocol: string;
  readonly user: string;
  readonly realUser: string | undefined;
}

/** The client's side of it. */
export interface ConnectionOwner {
  readonly host: Host;
  readonly clientId: Buffer;
  readonly maxIdleMs: number;
  readonly pingIntervalMs: number;
  readonly lookUp: boolean;
  readonly maxResponseLength: number | undefined;
  /** It is closed, and nothing is sent on it any more. */
  forget(connection: Connection): void;
  /** An answer told how far its server is. */
  heard(stateId: bigint): void;
  /** The server ended it while no answer was due. */
  disconnected(endpoint: Endpoint): void;
  /** It is sought once more now; `tried`: how often it was before for that reason, the first time aside. */
  retrying(endpoint: Endpoint, tried: number, retries: number, timedOut: boolean): void;
}

export class Connection {
  readonly key: ConnectionKey;
  readonly #owner: ConnectionOwner;
  readonly #calls = new Map<number, OutstandingCall>();
  readonly #reader: ResponseReader;
  #state: 'connecting' | 'open' | 'closed' = 'connecting';
  #stream: Stream | undefined;
  /** Set until the server has accepted the credentials. Calls wait, but their timeouts run. */
  #sasl: ClientSasl | undefined;
  #failures = 0;
  #timeouts = 0;
  #retryTimer: Timer | undefined;
  /** For call time-outs, pings and the end of idleness. */
  readonly #alarm: Alarm;
  #lastActivityMs = 0;
  #lastReceivedMs = 0;

  constructor(owner: ConnectionOwner, key: ConnectionKey) {
    this.key = key;
    this.#owner = owner;
    this.#reader = new ResponseReader(owner.maxResponseLength);
    this.#alarm = new Alarm(owner.host.clock, () => this.#tick());
    const { credentials } = owner.host;
    this.#sasl = credentials && new ClientSasl(owner.host, credentials);
    this.#attempt();
  }

  /** Each attempt has its own token, because a server rejects one that is five minutes old. */
  #attempt(): void {
    if (this.#sasl === undefined) this.#connect();
    else this.#whenAnswered(this.#sasl.prepare(), () => this.#connect());
  }

  #whenAnswered<T>(step: Promise<T>, next: (result: T) => void): void {
    step.then(
      (result) => this.#state !== 'closed' && next(result),
      (error: unknown) => this.fail(asLabError(error, 'AUTH_FAILED', 'cannot authenticate')),
    );
  }

  #authenticate(sasl: ClientSasl, payload: Buffer): void {
    this.#whenAnswered(sasl.answer(payload), (packet) => {
      if (packet !== undefined) return this.#stream!.write(packet);
      this.#sasl = undefined;
      const { user, realUser, protocol } = this.key;
      // Naming a user asks to act as a proxy for that user.
      const context = { user: realUser === undefined ? undefined : user, protocol, clientId: this.#owner.clientId };
      this.#stream!.write(encodeContext(context));
      for (const call of this.#calls.values()) this.#stream!.write(call.bytes);
    });
  }

  get #host(): Host {
    return this.#owner.host;
  }

  add(call: OutstandingCall): void {
    this.#calls.set(call.callId, call);
    if (this.#state === 'open') {
      this.#send(call, this.#host.clock.nowMs());
      this.#alarm.ringBy(Math.min(this.#lastActivityMs + this.#owner.pingIntervalMs, deadlineOf(call)));
    }
  }

  #connect(): void {
    const { endpoint, connectTimeoutMs } = this.key;
    let opened = false;
    const stream = this.#host.net.connect(
      endpoint,
      { timeoutMs: connectTimeoutMs, lookUp: this.#owner.lookUp },
      {
        onOpen: () => {
          opened = true;
          if (this.#stream === stream) this.#opened();
        },
        onData: (chunk) => {
          if (this.#stream === stream) this.#received(chunk);
        },
        onClose: (error) => {
          if (this.#stream !== stream) return;
          if (opened) {
            const idle = this.#calls.size === 0;
            this.fail(this.#lost(error));
            if (idle) this.#owner.disconnected(endpoint);
          } else {
            this.#connectFailed(error);
          }
        },
      },
    );
    this.#stream = stream;
  }

  #opened(): void {
    const now = this.#host.clock.nowMs();
    this.#state = 'open';
    this.#lastReceivedMs = now;
    this.#stream!.write(
      this.#sasl === undefined
        ? encodeOpening({ ...this.key, clientId: this.#owner.clientId })
        : Buffer.concat([encodeHeader(AuthProtocol.SASL), this.#sasl.negotiate()]),
    );
    for (const call of this.#calls.values()) this.#send(call, now);
    this.#alarm.ringBy(this.#nextDueMs());
  }

  #connectFailed(error: Error | undefined): void {
    const timedOut = hasCode(error, 'CONNECT_TIMEOUT');
    const { connectPausesMs: pauses, connectRetries, connectRetryIntervalMs } = this.key;
    const retries = timedOut ? this.key.connectRetriesOnTimeouts : (pauses?.length ?? connectRetries);
    const tried = timedOut ? this.#timeouts++ : this.#failures++;
    if (tried >= retries) {
      this.fail(asLabError(error, 'CONNECT_REFUSED', `cannot connect to ${endpointText(this.key.endpoint)}`));
      return;
    }
    this.#stream = undefined;
    const refusedMs = pauses === undefined ? connectRetryIntervalMs : pauses[tried]! * (0.5 + this.#host.random.unit());
    this.#retryTimer = this.#host.clock.after(timedOut ? 0 : refusedMs, () => {
      this.#owner.retrying(this.key.endpoint, tried, retries, timedOut);
      this.#attempt();
    });
  }

  #lost(error: Error | undefined): LabError {
    const where = `the connection to ${endpointText(this.key.endpoint)} was lost before the answer`;
    return error === undefined
      ? new LabError('CONNECTION_CLOSED', where)
      : asLabError(error, 'CONNECTION_RESET', where);
  }

  #send(call: OutstandingCall, now: number): void {
    call.sentAtMs = now;
    this.#lastActivityMs = now;
    if (this.#sasl === undefined) this.#stream!.write(call.bytes);
  }

  #received(chunk: Buffer): void {
    const now = this.#host.clock.nowMs();
    this.#lastActivityMs = now;
    this.#lastReceivedMs = now;
    let outcomes: ClientOutcome[];
    try {
      outcomes = this.#reader.receive(chunk);
    } catch (error) {
      this.fail(asLabError(error, 'MALFORMED', `a malformed answer from ${endpointText(this.key.endpoint)}`));
      return;
    }
    for (const outcome of outcomes) {
      if (this.#state === 'closed') return;
      if (outcome.kind === 'fatal') {
        this.fail(outcome.error);
        return;
      }
      if (this.#sasl !== undefined && outcome.kind === 'response' && outcome.callId === CallId.SASL)
        this.#authenticate(this.#sasl, outcome.payload);
      const call = this.#calls.get(outcome.callId);
      if (call === undefined) continue; // given up before its answer came
      this.#calls.delete(outcome.callId);
      this.#settle(call, outcome);
    }
    if (this.#calls.size === 0) this.#alarm.ringBy(this.#lastActivityMs + this.#owner.maxIdleMs);
  }

  #settle(call: OutstandingCall, outcome: Exclude<ClientOutcome, { kind: 'fatal' }>): void {
    if (outcome.kind === 'failure') {
      call.done(outcome.error, undefined);
      return;
    }
    if (outcome.stateId !== undefined) this.#owner.heard(outcome.stateId);
    let response: unknown;
    try {
      response = decodeMessage(call.method.response, outcome.payload);
    } catch (error) {
      call.done(
        asLabError(error, 'MALFORMED', `a malformed answer from ${endpointText(this.key.endpoint)}`),
        undefined,
      );
      return;
    }
    call.done(undefined, response);
  }

  /** Closes the connection; every outstanding call fails, none of them inside this turn's caller. */
  fail(error: LabError): void {
    if (this.#state === 'closed') return;
    this.#state = 'closed';
    this.#owner.forget(this);
    this.#retryTimer?.cancel();
    this.#alarm.stop();
    const stream = this.#stream;
    this.#stream = undefined;
    stream?.destroy();
    const calls = [...this.#calls.values()];
    this.#calls.clear();
    if (calls.length > 0) {
      this.#host.clock.soon(() => {
        for (const call of calls) call.done(error, undefined);
      });
    }
  }

  #nextDueMs(): number {
    if (this.#calls.size === 0) return this.#lastActivityMs + this.#owner.maxIdleMs;
    let due = this.#lastActivityMs + this.#owner.pingIntervalMs;
    for (const call of this.#calls.values()) due = Math.min(due, deadlineOf(call));
    return due;
  }

  #tick(): void {
    const now = this.#host.clock.nowMs();
    if (this.#calls.size === 0) {
      if (now - this.#lastActivityMs >= this.#owner.maxIdleMs) {
        this.fail(new LabError('CONNECTION_CLOSED', 'idle'));
        return;
      }
    } else {
      this.#expire(now);
      if (this.#state !== 'open') return;
      if (this.#calls.size > 0 && now - this.#lastActivityMs >= this.#owner.pingIntervalMs) {
        this.#lastActivityMs = now;
        if (this.#sasl === undefined) this.#stream!.write(encodePing(this.#owner.clientId));
      }
    }
    this.#alarm.ringBy(this.#nextDueMs());
  }

  /**
   * A server that has said nothing since the call was sent may be gone: then the connection goes too, and all that
   * waits on it.
   */
  #expire(now: number): void {
    for (const call of this.#calls.values()) {
      if (now < deadlineOf(call)) continue;
      const error = new LabError(
        'RPC_TIMEOUT',
        `no answer from ${endpointText(this.key.endpoint)} within ${call.timeoutMs} ms`,
        {
          remedy: 'Check whether the process is running (`jps`), paused or unreachable.',
          data: { timeoutMs: call.timeoutMs },
        },
      );
      if (this.#lastReceivedMs <= call.sentAtMs || this.#sasl !== undefined) {
        this.fail(error);
        return;
      }
      this.#calls.delete(call.callId);
      call.done(error, undefined);
    }
  }
}

function deadlineOf(call: OutstandingCall): number {
  return call.timeoutMs > 0 ? call.sentAtMs + call.timeoutMs : Infinity;
}

function asLabError(error: unknown, code: LabErrorCode, message: string): LabError {
  if (error instanceof LabError) return error;
  return new LabError(code, error instanceof Error ? `${message}: ${error.message}` : message, { cause: error });
}
