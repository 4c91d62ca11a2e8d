/** A Host whose clock and connections the test moves by hand, for orders of events that a simulation seldom draws. */
import { setImmediate } from 'node:timers/promises';
import { LabError } from '../../src/base/errors.js';

export class ScriptedStream {
  queuedBytes = 0;
  isPaused = false;
  handler;
  #written = [];

  constructor(
    readonly host: ScriptedHost,
    readonly remote,
    public state: 'connecting' | 'open' | 'ended' | 'destroyed' | 'closed',
    readonly timeoutMs?: number,
  ) {}

  write(bytes) {
    this.#written.push(Buffer.from(bytes));
  }
  pause() {
    this.isPaused = true;
  }
  resume() {
    this.isPaused = false;
  }
  end() {
    this.#close('ended');
  }
  destroy() {
    this.#close('destroyed');
  }

  #close(state, error?: Error) {
    if (this.state !== 'open' && this.state !== 'connecting') return;
    this.state = state;
    this.host.clock.soon(() => this.handler.onClose(error));
  }

  /** Returns the bytes that were written since the last call. */
  take() {
    return Buffer.concat(this.#written.splice(0));
  }

  /** These are the peer's actions. */
  accept() {
    this.state = 'open';
    this.handler.onOpen();
    return this.host.pass();
  }
  send(...chunks: Buffer[]) {
    for (const chunk of chunks) this.handler.onData(chunk);
    return this.host.pass();
  }
  close(message?: string) {
    this.#close('closed', message === undefined ? undefined : new Error(message));
    return this.host.pass();
  }
  drain() {
    this.queuedBytes = 0;
    this.handler.onDrain();
    return this.host.pass();
  }
}

const textOf = ({ host, port }) => `${host}:${port}`;

export class ScriptedHost {
  nowMs = 100_000;
  readonly events = [];
  readonly lines: string[] = [];
  readonly exits: string[] = [];
  readonly listeners = new Map();
  /** Addresses at which listening fails. */
  readonly taken = new Set<string>();
  #connects: ScriptedStream[] = [];
  #timers = new Set<{ dueMs: number; fire: () => void }>();

  readonly clock = {
    nowMs: () => this.nowMs,
    after: (delayMs, fire) => {
      const timer = { dueMs: this.nowMs + delayMs, fire };
      this.#timers.add(timer);
      return { cancel: () => this.#timers.delete(timer) };
    },
    soon: (fire) => void this.clock.after(0, fire),
  };
  readonly random = { below: (limit) => limit - 1 };
  readonly log = Object.fromEntries(
    ['info', 'warn', 'error'].map((level) => [level, (line) => this.lines.push(`${level} ${line}`)]),
  );
  readonly net = {
    listen: async (endpoint, accept) => {
      const address = textOf(endpoint);
      if (this.taken.has(address) || this.listeners.has(address))
        throw new LabError('ADDRESS_IN_USE', `${address} is in use`);
      this.listeners.set(address, accept);
      return { endpoint, close: async () => void this.listeners.delete(address) };
    },
    connect: (endpoint, { timeoutMs }, handler) => {
      const stream = Object.assign(new ScriptedStream(this, endpoint, 'connecting', timeoutMs), { handler });
      this.#connects.push(stream);
      return stream;
    },
  };
  readonly emit = (event) => void this.events.push(event);
  readonly exit = (code, reason) => void this.exits.push(`${code} ${reason}`);

  get timers() {
    return this.#timers.size;
  }

  /** Returns the connection attempts since the last call, and requires them to be to these addresses. */
  connects(...addresses: string[]) {
    const streams = this.#connects.splice(0);
    const actual = streams.map(({ remote }) => textOf(remote));
    if (`${actual}` !== `${addresses}`) throw new Error(`connected to [${actual}] instead of [${addresses}]`);
    return streams;
  }

  /** A peer connects to a listener. */
  incoming(address: string, from = 'peer') {
    const stream = new ScriptedStream(this, { host: from, port: 5000 }, 'open');
    stream.handler = this.listeners.get(address)(stream);
    return stream;
  }

  eventsOf(type: string) {
    return this.events.filter((event) => event.type === type);
  }

  /** Runs all that is due within `ms`. */
  async pass(ms = 0) {
    const untilMs = this.nowMs + ms;
    for (;;) {
      await setImmediate();
      const [next] = [...this.#timers].sort((a, b) => a.dueMs - b.dueMs);
      if (next === undefined || next.dueMs > untilMs) break;
      this.#timers.delete(next);
      this.nowMs = next.dueMs;
      next.fire();
    }
    this.nowMs = untilMs;
  }
}
