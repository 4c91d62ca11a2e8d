/** A process's Net: ports and connections of its machine over the world's links. */
import { LabError } from '../../base/errors.js';
import type { LabErrorCode } from '../../base/errors.js';
import { inForceSince, isUnresolved } from '../../base/fault-policy.js';
import { isWildcard } from '../../base/host-port.js';
import type { ConnectOptions, Endpoint, Listener, Net, Stream, StreamHandler } from '../host.js';
import type { Kernel, Process } from './kernel.js';
import type { FaultTable } from './fault-table.js';
import type { Links } from './links.js';
import type { Places } from './place.js';
import { SimStream, type StreamMachine } from './stream.js';

const FIRST_EPHEMERAL_PORT = 32768;
/** A SYN that finds nobody is sent again after this, then after twice as long, and so on. */
const SYN_RETRY_MS = 1000;

interface OpenPort {
  readonly process: Process;
  accept(stream: Stream): StreamHandler;
}

/** A machine's ports and streams. */
export class NetworkStack {
  readonly ports = new Map<number, OpenPort>();
  readonly streams = new Set<SimStream>();
  #ephemeral = FIRST_EPHEMERAL_PORT;

  nextPort(): number {
    do this.#ephemeral = this.#ephemeral >= 60_999 ? FIRST_EPHEMERAL_PORT : this.#ephemeral + 1;
    while (this.ports.has(this.#ephemeral));
    return this.#ephemeral;
  }

  /** The kernel closes what a dead process had open. */
  abandon(process: Process): void {
    for (const [port, open] of this.ports) if (open.process === process) this.ports.delete(port);
    for (const stream of [...this.streams]) if (stream.process === process) stream.abandon();
  }

  /** Power is gone: nobody is told anything. */
  vanish(): void {
    this.ports.clear();
    this.streams.clear();
  }
}

export interface NetworkMachine extends StreamMachine {
  readonly address: string;
  readonly stack: NetworkStack;
}

export interface Wiring {
  readonly kernel: Kernel;
  readonly links: Links;
  readonly places: Places;
  readonly faults: FaultTable;
  machineAt(address: string): NetworkMachine | undefined;
  addressOf(name: string): string | undefined;
}

const isAddress = (name: string): boolean => /^\d+\.\d+\.\d+\.\d+$/.test(name);
const error = (code: LabErrorCode, { host, port }: Endpoint, what: string): LabError =>
  new LabError(code, `${host}:${port}: ${what}`, { data: { host, port } });

export function simNet(wiring: Wiring, machine: NetworkMachine, process: Process): Net {
  const { kernel, links, places } = wiring;
  const here = process.place;
  const addressOf = (name: string): string | undefined =>
    name === 'localhost' ? '127.0.0.1' : (wiring.addressOf(name) ?? (isAddress(name) ? name : undefined));
  const machineAt = (address: string): NetworkMachine | undefined =>
    wiring.machineAt(address) ?? (address === '127.0.0.1' ? machine : undefined);
  const faultsAtStart = wiring.faults.inForce;

  /** As `addressOf`, under the faults in force. `cached`: the process resolved the name at its start. */
  function lookUpName(name: string, cached: boolean): string | undefined {
    const address = addressOf(name);
    const { inForce } = wiring.faults;
    if (address === undefined || inForce.length === 0 || isAddress(name)) return address;
    const target = machineAt(address);
    const faults = cached ? inForceSince(inForce, faultsAtStart) : inForce;
    return target !== undefined && isUnresolved(faults, here, places.on(target.name)) ? undefined : address;
  }

  function listen(endpoint: Endpoint, accept: (stream: Stream) => StreamHandler): Promise<Listener> {
    return new Promise((resolve, reject) => {
      process.schedule(0, () => {
        const address = isWildcard(endpoint.host) ? machine.address : addressOf(endpoint.host);
        if (address === undefined || machineAt(address) !== machine) {
          reject(error('ADDRESS_NOT_AVAILABLE', endpoint, 'not an address of this machine'));
          return;
        }
        const port = endpoint.port === 0 ? machine.stack.nextPort() : endpoint.port;
        if (machine.stack.ports.has(port)) {
          reject(error('ADDRESS_IN_USE', endpoint, 'address already in use'));
          return;
        }
        const open: OpenPort = { process, accept };
        machine.stack.ports.set(port, open);
        resolve({
          endpoint: { host: address, port },
          async close() {
            if (machine.stack.ports.get(port) === open) machine.stack.ports.delete(port);
          },
        });
      });
    });
  }

  function connect(endpoint: Endpoint, { timeoutMs, lookUp = false }: ConnectOptions, handler: StreamHandler): Stream {
    const address = lookUpName(endpoint.host, !lookUp);
    const target = address === undefined ? undefined : machineAt(address);
    const local = { host: machine.address, port: machine.stack.nextPort() };
    const stream = new SimStream(kernel, process, machine, { local, remote: endpoint });
    stream.setHandler(handler);
    if (process.dead) return stream;
    machine.stack.streams.add(stream);
    process.schedule(timeoutMs, () => {
      if (stream.isConnecting)
        stream.refuse(error('CONNECT_TIMEOUT', endpoint, `no connection within ${timeoutMs} ms`));
    });
    if (target === undefined) {
      const code = address === undefined ? 'HOST_UNKNOWN' : 'HOST_UNREACHABLE';
      process.schedule(1, () =>
        stream.refuse(
          error(code, endpoint, address === undefined ? 'host name does not resolve' : 'host is unreachable'),
        ),
      );
      return stream;
    }

    const boot = machine.boot;
    const wanted = (): boolean => stream.isConnecting && !process.dead && machine.isUp && machine.boot === boot;
    const attempt = (waitMs: number): void => {
      if (!wanted()) return;
      const again = (): void => void kernel.schedule(waitMs, () => attempt(waitMs * 2));
      // Faults may name the one who listens there; where nobody does, the machine.
      const there = target.stack.ports.get(endpoint.port)?.process.place ?? places.of('', target.name);
      const out = links.between(here, there);
      const back = links.between(there, here);
      if (out.isCut || !target.isUp) {
        again();
        return;
      }
      kernel.schedule(out.latencyMs(), () => {
        if (!wanted()) return;
        if (out.isCut || back.isCut || !target.isUp) {
          again();
          return;
        }
        const answerMs = back.latencyMs();
        const open = target.stack.ports.get(endpoint.port);
        if (open === undefined || wiring.faults.refuses(here, open.process.place, endpoint.port)) {
          process.schedule(answerMs, () => stream.refuse(error('CONNECT_REFUSED', endpoint, 'connection refused')));
          return;
        }
        const accepted = new SimStream(kernel, open.process, target, {
          local: { host: target.address, port: endpoint.port },
          remote: local,
        });
        target.stack.streams.add(accepted);
        const [to, fro] = [links.between(here, open.process.place), links.between(open.process.place, here)];
        accepted.join(stream, fro, to, kernel.nowMs + answerMs);
        stream.join(accepted, to, fro, kernel.nowMs + answerMs);
        open.process.dispatch(() => accepted.setHandler(open.accept(accepted)));
        process.schedule(answerMs, () => stream.opened());
      });
    };
    kernel.schedule(0, () => attempt(SYN_RETRY_MS));
    return stream;
  }

  function resolve(name: string): Promise<readonly string[]> {
    return new Promise((done, failed) => {
      process.schedule(0.2, () => {
        const address = lookUpName(name, false);
        if (address === undefined)
          failed(new LabError('HOST_UNKNOWN', `host name ${name} does not resolve`, { data: { host: name } }));
        else done([address]);
      });
    });
  }

  return Object.freeze({ listen, connect, resolve });
}
