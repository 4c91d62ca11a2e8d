/**
 * The machines and services of a simulated cluster, and who looks after them. Under supervision a service that gives up
 * by itself is started again after a while; one that was taken down waits for whoever did it.
 */
import type { Host } from '../host/host.js';
import { endsProcess, receiveSignal, type RoleSignal } from '../host/role-signals.js';
import type { RunningRole } from '../host/role.js';
import type { Instance, Machine, World } from '../host/sim/index.js';

export interface Service {
  readonly id: string;
  readonly machine: string;
  /** Runs in the process; a rejection ends it. A role resolves with its RunningRole. */
  readonly main: (host: Host) => unknown;
}

interface Running {
  readonly instance: Instance;
  host: Host | undefined;
  role: RunningRole | undefined;
}

const RESTART_AFTER_EXIT_MS = 700;

export class SimCluster {
  readonly world: World;
  readonly #supervised: boolean;
  readonly #services = new Map<string, Service>();
  readonly #running = new Map<string, Running>();
  /** Taken down by a fault: not to be started by anyone else. */
  readonly #held = new Set<string>();
  readonly #goneWaiters: { readonly instance: Instance; readonly gone: () => void }[] = [];

  constructor(world: World, options: { readonly supervised?: boolean } = {}) {
    this.world = world;
    this.#supervised = options.supervised ?? true;
    world.observe({
      onEnd: (instance, end) => {
        const { id } = instance;
        if (this.#running.get(id)?.instance !== instance) return;
        this.#running.delete(id);
        for (const waiter of this.#goneWaiters.filter((each) => each.instance === instance)) waiter.gone();
        if (this.#supervised && (end.how === 'exit' || end.how === 'crash'))
          world.at(RESTART_AFTER_EXIT_MS, () => this.startIfFree(id));
      },
    });
  }

  add(service: Service): void {
    this.#services.set(service.id, service);
  }

  /** In the order they were added. */
  get services(): readonly Service[] {
    return [...this.#services.values()];
  }

  get machines(): readonly Machine[] {
    return [...new Set(this.services.map((service) => service.machine))].map((name) => this.world.machine(name));
  }

  machineOf(id: string): string {
    return this.#services.get(id)!.machine;
  }

  running(id: string): Instance | undefined {
    return this.#running.get(id)?.instance;
  }

  /** What the service's `main` resolved with. Undefined while the service is down or still starting. */
  role(id: string): RunningRole | undefined {
    return this.#running.get(id)?.role;
  }

  start(id: string): void {
    const service = this.#services.get(id)!;
    const machine = this.world.machine(service.machine);
    if (this.#running.has(id) || !machine.isUp) return;
    this.world.emit({ type: 'RoleLaunched', target: id });
    const instance = machine.launch(id, async (host) => {
      running.host = host;
      running.role = (await service.main(host)) as RunningRole | undefined;
    });
    const running: Running = { instance, host: undefined, role: undefined };
    this.#running.set(id, running);
  }

  startIfFree(id: string): void {
    if (!this.#held.has(id)) this.start(id);
  }

  /** Not to be started by anyone else, until `release`. */
  hold(id: string): void {
    this.#held.add(id);
  }

  /** SIGKILL, until `release`. */
  kill(id: string, whole: { readonly host?: string } = {}): void {
    this.hold(id);
    this.world.emit({ type: 'RoleKilled', target: id, ...whole });
    this.running(id)?.kill();
  }

  /** SIGTERM and SIGCONT. Resolves when the process is gone. */
  stop(id: string): Promise<void> {
    this.running(id)?.resume();
    return this.signal(id, 'SIGTERM');
  }

  /** Resolves when the signal has ended the process, which stays down until `release`, or at once if it will not. */
  async signal(id: string, signal: RoleSignal): Promise<void> {
    if (endsProcess(signal)) this.hold(id);
    const running = this.#running.get(id);
    if (running === undefined) return;
    const { instance } = running;
    instance.schedule(0, () => {
      const { host, role } = running;
      const { name, address } = this.world.machine(this.machineOf(id));
      if (host && role) receiveSignal(host.log, { kind: role.kind, at: `${name}/${address}`, running: role }, signal);
      if (!endsProcess(signal)) return;
      if (host === undefined) instance.finish({ how: 'exit', code: 0, reason: 'stopped' });
      else host.exit(0, 'stopped');
    });
    if (endsProcess(signal) && instance.state === 'running')
      await new Promise<void>((gone) => this.#goneWaiters.push({ instance, gone }));
  }

  pause(id: string, whole: { readonly host?: string } = {}): void {
    if (this.running(id)?.state === 'paused') return;
    this.world.emit({ type: 'RolePaused', target: id, ...whole });
    this.running(id)?.pause();
  }

  resume(id: string): void {
    if (this.running(id)?.state !== 'paused') return;
    this.world.emit({ type: 'RoleResumed', target: id });
    this.running(id)?.resume();
  }

  release(id: string): void {
    this.#held.delete(id);
    this.start(id);
  }

  powerOff(machine: string): void {
    this.world.emit({ type: 'RoleGone', target: machine });
    this.world.machine(machine).powerOff();
  }

  powerOn(machine: string): void {
    this.world.emit({ type: 'RoleLaunched', target: machine });
    this.world.machine(machine).powerOn();
    for (const service of this.services) if (service.machine === machine) this.startIfFree(service.id);
  }

  /** The calm: everything runs, nothing is cut, slow or full. */
  calm(): void {
    this.world.heal();
    this.#held.clear();
    for (const machine of this.machines) machine.powerOn();
    for (const { id } of this.services) {
      this.running(id)?.resume();
      this.start(id);
    }
  }
}
