/**
 * The simulated world: machines, the network between them, one virtual clock, and one seed that decides every delay and
 * every loss. The same seed and the same calls give the same run, event for event.
 *
 * Calling order: `createWorld`, `addMachine`…, `machine.launch`…, faults by `at`, then `run`. Between two events all
 * promises settle (every microtask has run), so `await` in a role costs no virtual time and cannot interleave by
 * chance.
 */
import type { Fault, FaultInForce } from '../../base/fault.js';
import type { LabEvent, StampedEvent, StampedTrace } from '../../base/events.js';
import { LabError, messageOf } from '../../base/errors.js';
import { SeededRandom } from '../../base/prng.js';
import type { Host, Net } from '../host.js';
import { Digest } from './digest.js';
import { simDisk } from './disk.js';
import { Instance, type InstanceEnd } from './instance.js';
import type { Kernel, Sent } from './kernel.js';
import { FaultTable, type FaultChange } from './fault-table.js';
import { Links } from './links.js';
import { Machine, type Entered } from './machine.js';
import { simNet, type Wiring } from './network.js';
import { Places } from './place.js';
import { EventQueue } from './queue.js';
import { simHost, type LogLevel, type RunCommand } from './sim-host.js';
import { turns } from './turns.js';

export interface WorldOptions {
  readonly seed: number | bigint;
  /** Milliseconds since 1970 at virtual time 0. */
  readonly startWallMs?: number;
  /**
   * A turn of a process's event loop takes up to so long, and what arrives in it comes before `clock.soon` calls back:
   * a busy process finds several sockets ready at once. By default a turn takes no time, and holds one arrival.
   */
  readonly turnMs?: number;
  /** Commands that roles run; by default each succeeds. */
  readonly runCommand?: RunCommand;
  /** Wraps the network of each new process, for example to intercept its messages. */
  readonly wrapNet?: ((net: Net, instance: Instance) => Net) | undefined;
}

export interface WorldObserver {
  onEvent?(event: StampedEvent, nowMs: number, by: Instance | undefined): void;
  onTrace?(event: StampedTrace): void;
  onLog?(role: string, level: LogLevel, message: string, nowMs: number): void;
  onEnd?(instance: Instance, end: InstanceEnd): void;
  onFault?(change: FaultChange, nowMs: number): void;
  onSend?(sent: Sent): void;
}

export type RunEnd = 'time' | 'until' | 'idle';

const DEFAULT_START_WALL_MS = Date.UTC(2026, 0, 1);
/** So many events at one moment, and somebody goes round in a circle. */
const MOST_EVENTS_AT_ONCE = 500_000;

/** The world's own view: it alone moves the clock. */
type Ticking<K> = { -readonly [P in keyof K]: K[P] };

export class World {
  readonly seed: number | bigint;
  readonly #places = new Places();
  readonly #faults: FaultTable;
  readonly #queue = new EventQueue();
  readonly #random: SeededRandom;
  readonly #startWallMs: number;
  readonly #turnMs: number;
  readonly #runCommand: RunCommand;
  readonly #wrapNet: NonNullable<WorldOptions['wrapNet']>;
  readonly #machines = new Map<string, Machine>();
  readonly #byAddress = new Map<string, Machine>();
  /** By each of its names, in small letters. */
  readonly #byName = new Map<string, Machine>();
  readonly #incarnations = new Map<string, number>();
  readonly #observers: WorldObserver[] = [];
  readonly #digest = new Digest();
  #events = 0;
  #eventsNow = 0;
  #settling: (() => void)[] = [];
  readonly #kernel: Ticking<Kernel>;
  readonly #wiring: Wiring;

  constructor({
    seed,
    startWallMs = DEFAULT_START_WALL_MS,
    turnMs = 0,
    runCommand = () => ({ exitCode: 0 }),
    wrapNet = (net) => net,
  }: WorldOptions) {
    this.seed = seed;
    this.#random = new SeededRandom(seed);
    this.#startWallMs = startWallMs;
    this.#turnMs = turnMs;
    this.#runCommand = runCommand;
    this.#wrapNet = wrapNet;
    const queue = this.#queue;
    const kernel: Ticking<Kernel> = {
      nowMs: 0,
      schedule: (delayMs, run, owner) =>
        delayMs > 0 ? queue.push(kernel.nowMs + delayMs, run, owner) : queue.pushNow(kernel.nowMs, run, owner),
      whenSettled: (run) => void this.#settling.push(run),
      random: this.#random.fork(),
    };
    this.#kernel = kernel;
    const links = new Links(this.#random.fork());
    this.#faults = new FaultTable({
      kernel,
      links,
      places: this.#places,
      wallMs: () => this.wallMs(),
      streams: () => [...this.#machines.values()].flatMap((machine) => [...machine.stack.streams]),
      onChange: (change) => {
        this.#digest.text(`fault ${change.phase} ${change.fault.id} ${JSON.stringify(change.fault.fault)}`);
        for (const observer of this.#observers) observer.onFault?.(change, kernel.nowMs);
      },
    });
    this.#wiring = {
      kernel: this.#kernel,
      links,
      places: this.#places,
      faults: this.#faults,
      machineAt: (address) => this.#byAddress.get(address),
      addressOf: (name) => this.#byName.get(name.toLowerCase())?.address,
    };
  }

  get nowMs(): number {
    return this.#kernel.nowMs;
  }

  wallMs(): number {
    return this.#startWallMs + Math.floor(this.#kernel.nowMs);
  }

  /** Events run so far: the simulator's measure of work. */
  get eventCount(): number {
    return this.#events;
  }

  /** A random sequence of its own for whoever drives the world. */
  forkRandom(): SeededRandom {
    return this.#random.fork();
  }

  observe(observer: WorldObserver): void {
    this.#observers.push(observer);
    if (observer.onSend === undefined) return;
    this.#kernel.onSend = (sent) => {
      for (const each of this.#observers) each.onSend?.(sent);
    };
  }

  /** `aliases`: what else its name resolves by. */
  addMachine(name: string, address: string, aliases: readonly string[] = []): Machine {
    const machine = new Machine(name, address, this.#random.fork(), {
      launch: (on, id, main) => this.#launch(on, id, main),
      enter: (on, id) => this.#enter(on, id),
    });
    this.#machines.set(name, machine);
    this.#byAddress.set(address, machine);
    for (const each of [name, ...aliases]) this.#byName.set(each.toLowerCase(), machine);
    return machine;
  }

  machine(name: string): Machine {
    const found = this.#machines.get(name);
    if (found === undefined) throw new Error(`no machine ${name}`);
    return found;
  }

  /** The machine with this name, alias or address. */
  findMachine(host: string): Machine | undefined {
    return this.#byName.get(host.toLowerCase()) ?? this.#byAddress.get(host);
  }

  /** For the driver: runs outside any process. */
  at(delayMs: number, run: () => void): void {
    this.#kernel.schedule(delayMs, run);
  }

  /** An event of the driver's own: faults, verdicts. */
  emit(event: LabEvent, role = 'lab'): void {
    this.#record(event, role, undefined);
  }

  // --- faults

  /** Those in force. */
  get faults(): readonly FaultInForce[] {
    return this.#faults.inForce;
  }

  /** From now on, until it is healed or `forMs` are over. */
  inflict(fault: Fault, options: { readonly forMs?: number | undefined } = {}): FaultInForce {
    return this.#faults.inflict(fault, options.forMs);
  }

  /** Those of these ids; without ids all. */
  heal(ids?: readonly string[]): void {
    this.#faults.heal(ids);
  }

  /** Whether a running process is still entering or leaving a held state. */
  get isApplyingHolds(): boolean {
    return this.#places.isApplyingHolds;
  }

  healNetwork(): void {
    this.heal(this.faults.filter(({ fault }) => 'from' in fault).map(({ id }) => id));
  }

  /** Both directions. */
  partition(a: string, b: string): void {
    this.inflict({ type: 'cut', from: [a], to: [b] });
  }

  /** Over the time of every step, the kind of every trace, and all of every event: equal for equal runs. */
  digest(): string {
    return this.#digest.toString();
  }

  #launch(machine: Machine, id: string, main: (host: Host) => unknown): Instance {
    const { instance, host } = this.#enter(machine, id);
    instance.schedule(0.5 + this.#random.unit(), () => {
      const failed = (error: unknown): void =>
        instance.dispatch(() => {
          const reason = `could not start: ${messageOf(error)}`;
          // A live role that fails to start reports it in the same way.
          host.emit({ type: 'RoleStopped', code: 1, reason });
          instance.finish({ how: 'exit', code: 1, reason, error });
        });
      void Promise.resolve(main(host)).catch(failed);
    });
    return instance;
  }

  #enter(machine: Machine, id: string): Entered {
    const incarnation = (this.#incarnations.get(id) ?? 0) + 1;
    this.#incarnations.set(id, incarnation);
    const instance = new Instance(this.#kernel, this.#places.of(id, machine.name), incarnation, (ended, end) => {
      machine.clear(ended);
      this.#digest.text(`end ${ended.id} ${end.how} ${end.code}`);
      for (const observer of this.#observers) observer.onEnd?.(ended, end);
    });
    const host = simHost({
      kernel: this.#kernel,
      instance,
      startWallMs: this.#startWallMs,
      turnMs: this.#turnMs,
      net: this.#wrapNet(simNet(this.#wiring, machine, instance), instance),
      disk: simDisk(this.#kernel, machine, instance),
      random: this.#random.fork(),
      runCommand: this.#runCommand,
      onEvent: (event) => this.#record(event, id, instance),
      onTrace: (event) => {
        this.#digest.text(event.type);
        // Made for this call, and of many shapes: a copy would cost more than the rest.
        const stamped = event as Ticking<StampedTrace>;
        stamped.nowMs = this.#kernel.nowMs;
        stamped.role = id;
        stamped.incarnation = incarnation;
        for (const observer of this.#observers) observer.onTrace?.(stamped);
      },
      onLog: (level, message) => {
        for (const observer of this.#observers) observer.onLog?.(id, level, message, this.#kernel.nowMs);
      },
    });
    return { instance, host };
  }

  #record(event: LabEvent, role: string, by: Instance | undefined): void {
    const stamped: StampedEvent = { ...event, wallMs: this.wallMs(), role };
    // These fields only inform observers, so they must not change the digest of a seed.
    const isSignal = event.type === 'RoleKilled' || event.type === 'RolePaused';
    this.#digest.text(lineOf(stamped, isSignal ? 'host' : event.type === 'EnsembleChanged' ? 'groups' : undefined));
    for (const observer of this.#observers) observer.onEvent?.(stamped, this.#kernel.nowMs, by);
  }

  /**
   * Runs until the virtual time is reached, `until` holds (asked after every event) or nothing is left to happen. Time
   * then stands at `untilMs`, or at the last event. Rejects LabError `LIVELOCK` when it never goes on.
   */
  async run({ untilMs = Infinity, until }: { untilMs?: number; until?: () => boolean }): Promise<RunEnd> {
    // What was done to processes from outside.
    this.#settled();
    let end: RunEnd | undefined;
    await turns(
      () => {
        end = this.#step(untilMs, until);
        return end === undefined;
      },
      () => this.#settled(),
    );
    return end!;
  }

  /** One event; or why there is none. */
  #step(untilMs: number, until: (() => boolean) | undefined): RunEnd | undefined {
    if (until?.() === true) return 'until';
    const kernel = this.#kernel;
    const next = this.#queue.peek();
    if (next === undefined || next.atMs > untilMs) {
      if (untilMs !== Infinity) kernel.nowMs = Math.max(kernel.nowMs, untilMs);
      return next === undefined ? 'idle' : 'time';
    }
    this.#queue.take(next);
    this.#events++;
    this.#eventsNow = next.atMs === kernel.nowMs ? this.#eventsNow + 1 : 0;
    if (this.#eventsNow > MOST_EVENTS_AT_ONCE)
      throw new LabError(
        'LIVELOCK',
        `livelock: ${this.#eventsNow} events at ${kernel.nowMs} ms without virtual time advancing`,
      );
    kernel.nowMs = next.atMs;
    this.#digest.number(next.atMs);
    if (next.owner === undefined) next.run!();
    else next.owner.fire(next);
    return undefined;
  }

  #settled(): void {
    if (this.#settling.length === 0) return;
    const settling = this.#settling;
    this.#settling = [];
    for (const run of settling) run();
  }
}

/** For the digest only: quick, and the same for the same event. */
function lineOf(event: object, omitted: string | undefined): string {
  let line = '';
  for (const key in event) if (key !== omitted) line += `${String((event as Record<string, unknown>)[key])} `;
  return line;
}

export function createWorld(options: WorldOptions): World {
  return new World(options);
}
