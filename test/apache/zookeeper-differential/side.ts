/** One of the two servers that are asked the same: its clients' connections, and what comes back over them. */
import { connect, type Socket } from 'node:net';
import { ByteReader } from '../../../src/base/bytes.js';
import { readConnectResponse, writeConnectRequest } from '../../../src/wire/zookeeper/client/connect.js';
import { Op } from '../../../src/wire/zookeeper/op.js';
import { normalise } from '../../zookeeper/server/scribe.js';
import { packet } from '../../zookeeper/server/test-client.js';
import { eventually } from '../apache.js';
import type { RandomStep } from './steps.js';

const PING = -2;
const isPong = (bytes: Buffer): boolean => bytes.readInt32BE(0) === PING;
/** Who has said nothing for so long says nothing: the connection is closed then. */
const PATIENCE_MS = 20_000;

class Line {
  readonly #socket: Socket;
  #rest = Buffer.alloc(0);
  #packets: Buffer[] = [];
  #wake: (() => void) | undefined;
  closed = false;

  constructor(host: string) {
    this.#socket = connect(2181, host);
    this.#socket.setNoDelay(true);
    this.#socket.on('data', (bytes) => this.#take(bytes));
    this.#socket.on('error', () => undefined);
    this.#socket.on('close', () => {
      this.closed = true;
      this.#wake?.();
    });
  }

  #take(bytes: Buffer): void {
    this.#rest = Buffer.concat([this.#rest, bytes]);
    while (this.#rest.length >= 4 && this.#rest.length >= 4 + this.#rest.readInt32BE(0)) {
      const end = 4 + this.#rest.readInt32BE(0);
      this.#packets.push(this.#rest.subarray(4, end));
      this.#rest = this.#rest.subarray(end);
    }
    this.#wake?.();
  }

  send(bytes: Buffer): void {
    this.#socket.write(bytes);
  }

  /** All packets up to its answer, or the connection's end. */
  ping(): Promise<Buffer[]> {
    if (!this.closed) this.send(packet((w) => w.i32(PING).i32(Op.ping)));
    return this.until(isPong);
  }

  /** All packets up to the first that `ends`, which must come, or the connection's end. */
  async until(ends: (packet: Buffer) => boolean): Promise<Buffer[]> {
    const timer = setTimeout(() => this.#socket.destroy(new Error('silence')), PATIENCE_MS);
    try {
      return await this.#until(ends);
    } finally {
      clearTimeout(timer);
    }
  }

  async #until(ends: (packet: Buffer) => boolean): Promise<Buffer[]> {
    for (;;) {
      const last = this.#packets.findIndex(ends);
      if (last >= 0) return this.#packets.splice(0, last + 1);
      if (this.closed) return this.#packets.splice(0);
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
    }
  }

  end(): void {
    this.#socket.destroy();
  }
}

export class Side {
  readonly #host: string;
  readonly #lines: Line[] = [];
  /** By client. */
  readonly #sessions: bigint[] = [];
  /** Over, or without a connection. */
  readonly #former = new Set<bigint>();
  readonly #fromMs = BigInt(Date.now() - 60_000);
  #xid = 1;

  constructor(host: string) {
    this.#host = host;
  }

  /** A new session on line `client`. */
  async open(client: number): Promise<void> {
    const request = { protocolVersion: 0, lastZxidSeen: 0n, timeOut: 3_600_000, sessionId: 0n, readOnly: false };
    const [line, answer] = await eventually(`a session on ${this.#host}`, async () => {
      const tried = new Line(this.#host);
      tried.send(packet((w) => writeConnectRequest(w, { ...request, passwd: Buffer.alloc(16) })));
      const [first] = await tried.until(() => true);
      return first === undefined ? undefined : ([tried, first] as const);
    });
    this.#lines[client] = line;
    if (this.#sessions[client] !== undefined) this.#former.add(this.#sessions[client]);
    this.#sessions[client] = readConnectResponse(new ByteReader(answer)).sessionId;
  }

  /** Asks, and gives back all that any client is told of it, without what differs from run to run. */
  async ask(client: number, step: RandomStep): Promise<readonly string[]> {
    const xid = step.xid ?? this.#xid++;
    const line = this.#lines[client]!;
    line.send(packet((w) => w.i32(xid).i32(step.op).bytes(step.body)));
    const told = new Map([[client, await line.until((bytes) => bytes.readInt32BE(0) === xid)]]);
    // What others are told comes before the answer to a ping that is sent now.
    const later = await Promise.all(this.#lines.map((one) => one.ping()));
    // Apache's server may answer a ping in the very write after which it closes. A second one finds that out.
    later[client]!.push(...(await line.ping()));
    for (const [other, packets] of later.entries()) {
      const counted = this.#lines[other]!.closed ? packets.filter((bytes) => !isPong(bytes)) : packets;
      told.set(other, [...(told.get(other) ?? []), ...counted]);
    }
    const toMs = BigInt(Date.now() + 60_000);
    const shown: string[] = [];
    const plain = { ...step, client: '', op: Op.ping };
    for (const [other, packets] of [...told].sort(([a], [b]) => a - b)) {
      for (const bytes of packets) {
        for (let at = 0; at + 8 <= bytes.length; at++)
          if (this.#former.has(bytes.readBigInt64BE(at))) bytes.write('<former>', at);
        const answered = bytes.readInt32BE(0) === xid ? { ...plain, op: step.op } : plain;
        shown.push(`${other} < ${normalise(answered, bytes, this.#sessions, this.#fromMs, toMs)}`);
      }
      if (this.#lines[other]!.closed) shown.push(`${other} closed`);
    }
    return shown;
  }

  isClosed(client: number): boolean {
    return this.#lines[client]!.closed;
  }

  end(): void {
    for (const line of this.#lines) line.end();
  }
}
