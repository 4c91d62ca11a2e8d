/** The processes that one `halab up` launches, and its waits for them, which share one deadline. */
import type { RoleState } from '../observe/cluster-state.js';
import { accepts } from './plan/addresses.js';
import { envOf, hostOf, observersOfPlan, type Lab, type PlannedRole } from './plan/plan.js';
import { limitOf, traitsOf } from './plan/runtime-traits.js';
import type { Prober } from './probe.js';
import { resumePaused } from './process/control.js';
import type { GateWord } from './process/gate.js';
import { guardLab, type Guard } from './process/guard.js';
import { readPidFile } from './process/pid-file.js';
import { waitFor } from './process/ready.js';
import { launch } from './launch.js';
import type { LaunchOptions, RoleProcess } from './runtime/runtime.js';
import { pidFile } from './state/state-dir.js';

export interface UpOptions {
  /** `active`: one NameNode active, the others standby. `started`: every role answers. */
  readonly wait: 'active' | 'started';
  /** With `active` and manual failover: make a NameNode active if none is. Default: if the lab's shape asks for it. */
  readonly promotes?: boolean;
  /** Default: that of the slowest runtime. */
  readonly limitMs?: number | undefined;
  /** Whether the resulting status includes memory, which takes another probe. Default: true. */
  readonly memory?: boolean;
  /** Something a user should know, as it happens. */
  readonly notice?: (text: string) => void;
  /** Reports slow steps that are not problems: fetching a release, and archiving its classes. */
  readonly onProgress?: ((text: string) => void) | undefined;
  /** Aborts the start, which then fails with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
}

export class Launcher {
  readonly lab: Lab;
  readonly options: UpOptions;
  readonly #givingUp = new AbortController();
  /** Aborted when the start has failed. Steps that are still waiting then launch nothing. */
  readonly signal: AbortSignal = this.#givingUp.signal;
  /** What must end before ZooKeeper is stopped: a client that has lost it would run for another minute. */
  readonly zooKeeperClients: Promise<void>[] = [];
  readonly #guard: Guard;
  readonly #launched = new Map<PlannedRole, RoleProcess>();
  /** Several steps wait for the same port, and share one poll. */
  readonly #listening = new Map<string, Promise<unknown>>();
  #prober: Promise<Prober> | undefined;
  #deadline = 0;

  constructor(lab: Lab, options: UpOptions) {
    this.lab = lab;
    this.options = options;
    this.#guard = guardLab(lab.dir, 'stop', envOf(lab));
  }

  get started(): readonly PlannedRole[] {
    return [...this.#launched.keys()];
  }

  /** The ids of the planned observers that were started. A running NameNode keeps its state. */
  get observers(): readonly string[] {
    return observersOfPlan(this.lab.plan).flatMap((role) => (this.#launched.has(role) ? [role.id] : []));
  }

  /** The timeout of an RPC, for which 0 would mean none. */
  get callMs(): number {
    return Math.max(1000, this.#deadline - Date.now());
  }

  startClock(): void {
    this.#deadline = Date.now() + (this.options.limitMs ?? limitOf(this.lab.plan, 'upMs'));
  }

  isRunning({ id }: PlannedRole): boolean {
    return readPidFile(pidFile(this.lab.dir, id)).kind === 'alive';
  }

  /** Resumes those that are paused. */
  async resume(roles: readonly PlannedRole[]): Promise<void> {
    const resumed = await resumePaused(this.lab, roles);
    if (resumed.length > 0) this.options.notice?.(`resumed ${resumed.map(({ id }) => id).join(', ')}`);
    // A former active may now abort. No step waits for its port, so that up-settle.ts can start it again.
    for (const { id, kind } of resumed) if (kind === 'namenode') this.#listening.set(id, Promise.resolve());
  }

  /** Launches those that are not running. */
  launch(roles: readonly PlannedRole[], options: LaunchOptions = {}): void {
    for (const role of roles) {
      if (this.signal.aborted || this.isRunning(role)) continue;
      this.#guard.add(role.id);
      this.#listening.delete(role.id);
      this.#launched.set(role, launch(this.lab, role, options, this.options.notice));
    }
  }

  /** Opens the gates of those that were launched here. */
  begin(roles: readonly PlannedRole[], word: GateWord): void {
    if (!this.signal.aborted) for (const role of roles) this.#launched.get(role)?.openGate(word);
  }

  /** The clients of every protocol are loaded while the processes load their own code. */
  prober(): Promise<Prober> {
    this.#prober ??= import('./probe.js').then(({ createProber }) => createProber(this.lab));
    return this.#prober;
  }

  async probe(role: PlannedRole): Promise<RoleState> {
    return (await this.prober()).look(role);
  }

  /** Polls until `result` is neither undefined nor false. Rejects LabError `ROLE_DIED` for `roles`, `NOT_READY`. */
  waitFor<T>(
    what: string,
    roles: readonly PlannedRole[],
    result: () => Promise<T | undefined | false>,
    interval: 'probeMs' | 'connectMs' = 'probeMs',
  ): Promise<T> {
    const limitMs = Math.max(0, this.#deadline - Date.now());
    const pollMs = Math.max(...roles.map((role) => traitsOf(role).limits[interval]));
    return waitFor(this.lab, { what, roles, limitMs, pollMs }, async () => (await result()) || undefined);
  }

  async listening(role: PlannedRole): Promise<void> {
    const { address } = hostOf(this.lab.plan, role.host);
    const [port = 0] = role.ports;
    const what = `${role.id} to listen on ${address}:${port}`;
    const poll = this.#listening.get(role.id) ?? this.waitFor(what, [role], () => accepts(address, port), 'connectMs');
    this.#listening.set(role.id, poll);
    await poll;
  }

  async giveUp(): Promise<void> {
    this.#givingUp.abort();
    await Promise.allSettled(this.zooKeeperClients);
  }

  async close(): Promise<void> {
    this.#guard.dismiss();
    await (await this.#prober)?.close();
  }
}
