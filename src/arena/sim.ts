/**
 * The Arena in virtual time: a simulated lab (sim-lab.ts) that can be broken. The same seed and the same verbs give the
 * same run, event for event.
 *
 * Calling order: `openSimArena` runs the world until the lab is set up. From then on time stands still, but while
 * `runInSim` or `world.run` runs, which can stop after any event. A verb takes effect when it is called, also between
 * two messages. One that waits for a role, such as `start`, resolves only while the world runs.
 */
import { isProgressEvent } from '../base/events.js';
import { isClientCommand } from '../base/client-commands.js';
import type { ClusterMap, MappedRole } from '../base/cluster-map.js';
import { assert, LabError } from '../base/errors.js';
import { checkFault, faultsNamed, dataInUse } from '../base/fault-check.js';
import { kindOf } from '../base/fault-kinds/kinds.js';
import { refuseFault, unsupportedIn } from '../base/fault-support.js';
import { sleep, type Host } from '../host/host.js';
import { createWorld, type Machine, type World, type WorldOptions } from '../host/sim/index.js';
import type { ClusterState, ProcessState } from '../observe/cluster-state.js';
import { resolveParties, resolveRoles } from '../observe/targets.js';
import type { Affected, Arena, ArenaListener, CommandResult, Healed, OnOutput } from './arena.js';
import { checkHasSession, expireConnectedSession, expireSession, serversOf } from '../cluster/expire-session.js';
import { drive, type DriveOptions } from './sim-drive.js';
import { copyAll, damage, dropNewestSegment, removeAll } from './sim-disk.js';
import { inspectSim } from './sim-inspector.js';
import { createSimLab, PROGRAM, type SetUp, type SimLab, type SimLabOptions } from './sim-lab.js';
import { SimMachines } from './sim-machines.js';
import type { SimProber } from './sim-prober.js';
import type { SimPlan } from './sim-roles.js';

/** Where a command runs, and what it gets. */
export interface SimCommandPlace {
  /** Of a process on that host. */
  readonly host: Host;
  readonly hostName: string;
  /** The host whose configuration applies: `hostName`, or the first host for an outside client. */
  readonly confHost: string;
  readonly lab: SimLab;
  readonly stdin: string;
  readonly onOutput: OnOutput | undefined;
}

/** Runs a command of the lab (`hdfs haadmin …`) over the Host it is given: cli knows them, an arena does not. */
export type SimCommand = (argv: readonly string[], place: SimCommandPlace) => Promise<CommandResult>;

export interface SimArenaOptions extends SimLabOptions {
  readonly drafted: SimPlan;
  readonly seed: number | bigint;
  /** Default `active`. */
  readonly setUp?: SetUp;
  /** From the first moment on: the set-up, too. */
  readonly listeners?: readonly ArenaListener[];
  readonly runCommand?: SimCommand;
  /** Default true. With false it opens faster, but `observe` and aliases such as `active` are not available. */
  readonly observable?: boolean;
  /** Wraps the network of each process, to read or hold its messages. */
  readonly wrapNet?: WorldOptions['wrapNet'];
}

export interface SimArena extends Arena {
  readonly kind: 'sim';
  readonly world: World;
  readonly lab: SimLab;
  readonly conf: SimLab['conf'];
  /** Never resolves; rejects with what one of the arena's own clients threw, which nobody else would hear. */
  readonly broken: Promise<never>;
  /** Unlike `observe`, this sends no message and takes no time. */
  stateOf(id: string): ProcessState;
}

/** So long one role may take to answer a look. */
const LOOK_MS = 1000;
/** So long a look is as good as a new one, if nothing has happened. */
const FRESH_MS = 100;
const EXPIRE_LIMIT_MS = 30_000;
const HOLD_POLL_MS = 5;
/** The machine outside the cluster on which client commands run. */
const TERMINAL = { name: 'client-host', address: '127.201.0.1' } as const;

/** Rejects LabError of the configuration, of what was set up, or `SIM_STUCK`. */
export async function openSimArena(options: SimArenaOptions): Promise<SimArena> {
  let lab: SimLab | undefined;
  const world = createWorld({
    ...options,
    runCommand: (command, by, host) => lab!.runCommand(command, by, host),
  });
  lab = await createSimLab(world, options.drafted, options);
  const probing = options.observable === false ? undefined : await import('./sim-prober.js');
  const arena = new Simulated(lab, options, probing?.SimProber);
  for (const listener of options.listeners ?? []) arena.listen(listener);
  await runInSim(arena, () => lab.setUp(options.setUp ?? 'active'));
  return arena;
}

/** Runs the world until `work` has settled, and settles as it does; see `drive` for what else it rejects with. */
export function runInSim<T>(arena: SimArena, work: () => Promise<T>, options: DriveOptions = {}): Promise<T> {
  return drive(arena.world, () => Promise.race([work(), arena.broken]), options);
}

class Simulated implements SimArena {
  readonly kind = 'sim';
  readonly world: World;
  readonly lab: SimLab;
  readonly map: ClusterMap;
  readonly conf: SimLab['conf'];
  readonly broken: Promise<never>;
  readonly #machines: SimMachines;
  readonly #clients = new Map<string, Host>();
  readonly #runCommand: SimCommand | undefined;
  readonly #listeners = new Set<ArenaListener>();
  readonly #prober: SimProber | undefined;
  #seen: { readonly state: ClusterState; readonly happened: number; readonly untilMs: number } | undefined;
  /** Counts what may show in a look. */
  #happened = 0;
  #commands = 0;
  #closed = false;

  constructor(lab: SimLab, { runCommand }: SimArenaOptions, Prober?: typeof SimProber) {
    const { world, map, conf } = lab;
    this.world = world;
    this.lab = lab;
    this.map = map;
    this.conf = conf;
    this.#runCommand = runCommand;
    this.#machines = new SimMachines(lab);
    this.broken = new Promise((_resolve, reject) =>
      world.observe({
        onEnd: ({ id }, end) => {
          if (this.#clients.has(id) && !this.#closed) reject(end.error ?? new Error(`${id} exited: ${end.reason}`));
        },
      }),
    );
    this.broken.catch(() => {});
    this.#prober = Prober && new Prober(lab, this.#machines, this.client('arena'));
    this.#tell();
  }

  #tell(): void {
    const { world } = this;
    const each = (call: (listener: ArenaListener) => void): void => {
      for (const listener of [...this.#listeners]) call(listener);
    };
    const happened = (): void => void this.#happened++;
    world.observe({
      // A look has sessions of its own.
      onEvent: ({ type }) => {
        if (type !== 'SessionOpened' && type !== 'SessionClosed' && !isProgressEvent({ type })) happened();
      },
      onEnd: happened,
      onFault: happened,
    });
    world.observe({
      onEvent: (event) => each((listener) => listener.onEvent?.(event)),
      onTrace: (trace) => each((listener) => listener.onTrace?.(trace)),
      onLog: (role, level, text) => each((listener) => listener.onLog?.({ wallMs: world.wallMs(), role, level, text })),
      onEnd: (instance, end) => {
        if (!this.lab.launched.has(instance.id)) return;
        const { how, code, reason } = end;
        each((listener) => listener.onEnd?.({ role: instance.id, how, code, reason }));
      },
      onFault: (change) => each((listener) => listener.onFault?.({ ...change, wallMs: world.wallMs() })),
    });
  }

  // --- looking

  get clock(): Arena['clock'] {
    return this.client('arena').clock;
  }

  stateOf(id: string): ProcessState {
    return this.#machines.stateOf(id);
  }

  async configuration(): ReturnType<Arena['configuration']> {
    return this.conf;
  }

  client(id: string): Host {
    const known = this.#clients.get(id);
    if (known !== undefined) return known;
    const count = this.#clients.size;
    const machine = this.world.addMachine(id, `127.200.${Math.floor(count / 250)}.${1 + (count % 250)}`);
    const { host } = machine.enter(id);
    this.#clients.set(id, host);
    return host;
  }

  /** Who looks up several names at once, or looks twice, sees the same: a look asks every role. */
  async observe({ timeoutMs = LOOK_MS }: { readonly timeoutMs?: number } = {}): ReturnType<Arena['observe']> {
    assert(this.#prober !== undefined, 'the arena is observable');
    const { nowMs } = this.world;
    if (this.#seen?.happened === this.#happened && nowMs <= this.#seen.untilMs) return this.#seen.state;
    const happened = this.#happened;
    const state = await this.#prober.probe(timeoutMs);
    this.#seen = { state, happened, untilMs: nowMs + FRESH_MS };
    return state;
  }

  async wasObserver(id: string): Promise<boolean> {
    return this.lab.observers.get(id) === true;
  }

  isRunning(id: string): boolean {
    return this.#machines.stateOf(id) === 'running';
  }

  resolve(targets: readonly string[]): ReturnType<Arena['resolve']> {
    return resolveRoles(this.lab.targets, targets, (timeoutMs) => this.observe({ timeoutMs }));
  }

  parties(targets: readonly string[]): ReturnType<Arena['parties']> {
    return resolveParties(this.lab.targets, targets, (timeoutMs) => this.observe({ timeoutMs }));
  }

  listen(listener: ArenaListener): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  // --- processes and hosts

  start(roles: readonly MappedRole[]): Promise<readonly Affected[]> {
    return this.#machines.start(roles);
  }

  async restart(roles: readonly MappedRole[]): Promise<readonly Affected[]> {
    await this.stop(roles);
    return this.start(roles);
  }

  async move(): Promise<readonly Affected[]> {
    throw new LabError('UNSUPPORTED', "the simulator runs halab's own roles, which cannot be upgraded", {
      remedy: 'To rehearse an upgrade, start a lab with `halab up --hadoop 3.4.3`.',
    });
  }

  stop(roles: readonly MappedRole[]): Promise<readonly Affected[]> {
    return this.#machines.stop(roles);
  }

  async kill(roles: readonly MappedRole[]): Promise<readonly Affected[]> {
    return this.#machines.control(roles, 'kill');
  }

  signal(...[roles, signal]: Parameters<Arena['signal']>): Promise<readonly Affected[]> {
    return this.#machines.signal(roles, signal);
  }

  async pause(roles: readonly MappedRole[]): Promise<readonly Affected[]> {
    return this.#machines.control(roles, 'pause');
  }

  async resume(roles: readonly MappedRole[]): Promise<readonly Affected[]> {
    return this.#machines.control(roles, 'resume');
  }

  async losePower(hosts: readonly string[]): Promise<readonly Affected[]> {
    return this.#machines.losePower(hosts);
  }

  restorePower(hosts: readonly string[]): Promise<void> {
    return this.#machines.restorePower(hosts);
  }

  // --- faults

  async inflict(...[fault, options]: Parameters<Arena['inflict']>): ReturnType<Arena['inflict']> {
    const { targets } = this.lab;
    // The arena's own client, which probes, may be a party too.
    const own = { id: 'arena', kind: PROGRAM, host: 'arena', address: '', ports: [] };
    checkFault(
      { ...targets, hosts: [...targets.hosts, { ...own, name: own.host, roles: [own] }] },
      fault,
      options?.forMs,
      [...this.#clients.keys()],
    );
    refuseFault(fault, unsupportedIn('simulator', fault.type));
    const inForce = this.world.inflict(fault, options);
    if (kindOf(fault).effect === 'hold') await this.#untilHoldsApplied();
    return inForce;
  }

  faults(): ReturnType<Arena['faults']> {
    return this.world.faults;
  }

  async heal(ids?: readonly string[]): Promise<Healed> {
    const faults = faultsNamed(this.world.faults, ids);
    this.world.heal(ids);
    const roles = ids === undefined ? await this.#machines.mend() : { resumed: [], started: [] };
    await this.#untilHoldsApplied();
    return { faults, ...roles };
  }

  async #untilHoldsApplied(): Promise<void> {
    while (this.world.isApplyingHolds) await sleep(this.clock, HOLD_POLL_MS);
  }

  async expireSession(role: MappedRole): Promise<void> {
    const { id } = checkHasSession(role);
    const session = this.lab.sessions.get(id) ?? this.lab.abandonedSessions.get(id);
    if (session === undefined)
      throw new LabError('NO_SUCH_ROLE_NOW', `${role.id} currently has no ZooKeeper session`, {
        remedy: 'A ZKFC has a session only while it is running and its NameNode is healthy.',
      });
    await expireSession(this.client('arena'), serversOf(this.map), session, EXPIRE_LIMIT_MS);
  }

  expireSessionById(...[session]: Parameters<Arena['expireSessionById']>): Promise<boolean> {
    return expireConnectedSession(this.client('arena'), this.map, session, EXPIRE_LIMIT_MS);
  }

  async sessions(): ReturnType<Arena['sessions']> {
    const { sessions = [] } = inspectSim(this.lab, 'zookeeper');
    if ('problem' in sessions) throw new LabError('NO_ANSWER', sessions.problem);
    const owned = [...this.lab.sessions, ...this.lab.abandonedSessions];
    return sessions
      .filter(({ isOwn }) => !isOwn)
      .map(({ id, connection }) => ({
        id,
        role: owned.find(([, session]) => session === id)?.[0],
        connectedTo: connection?.server,
        from: connection?.client.replace(/:\d+$/, ''),
      }));
  }

  async wipe(role: MappedRole): Promise<readonly string[]> {
    return this.#onIdleDisk(role, (machine) => removeAll(machine, this.lab.roles.get(role.id)!));
  }

  async copyData(from: MappedRole, to: MappedRole): Promise<readonly string[]> {
    const { roles } = this.lab;
    const source = this.world.machine(from.host);
    return this.#onIdleDisk(to, (machine) => copyAll(source, roles.get(from.id)!, machine, roles.get(to.id)!));
  }

  async #onIdleDisk(role: MappedRole, change: (machine: Machine) => readonly string[]): Promise<readonly string[]> {
    if (this.lab.cluster.running(role.id) !== undefined) throw dataInUse(role.id);
    const machine = this.world.machine(role.host);
    // A call that a killed process had under way would bring a part of it back.
    const busyMs = machine.diskBusyUntilMs - this.world.nowMs;
    if (busyMs >= 0) await sleep(this.clock, busyMs);
    return change(machine);
  }

  async corrupt(role: MappedRole): Promise<readonly string[]> {
    const path = damage(this.world.machine(role.host), this.lab.roles.get(role.id)!);
    this.world.emit({ type: 'StorageCorrupted', target: role.id, file: path.slice(path.lastIndexOf('/') + 1) });
    return [path];
  }

  async dropSegment(role: MappedRole): Promise<readonly string[]> {
    return [dropNewestSegment(this.world.machine(role.host), this.lab.roles.get(role.id)!)];
  }

  // --- commands

  command(...[argv, options = {}]: Parameters<Arena['command']>): Promise<CommandResult> {
    const { stdin = '', onOutput, host: confHost = this.map.hosts[0]!.name } = options;
    const run = this.#runCommand;
    if (run === undefined)
      return Promise.reject(
        new LabError('UNSUPPORTED', `${argv.join(' ')}: this arena cannot run commands`, {
          remedy: 'Open the arena with the runCommand option.',
        }),
      );
    const hostName = options.host === undefined && isClientCommand(argv) ? this.#terminal() : confHost;
    return this.lab.asProcess(hostName, `command-${++this.#commands}`, (host) =>
      run(argv, { host, hostName, confHost, lab: this.lab, stdin, onOutput }),
    );
  }

  /** Added on first use, because a machine draws a random number. */
  #terminal(): string {
    const { name, address } = TERMINAL;
    return (this.world.findMachine(name) ?? this.world.addMachine(name, address)).name;
  }

  /** Needs no running world: its clients are gone at once. */
  async close(): Promise<void> {
    this.#closed = true;
    for (const id of this.#clients.keys()) for (const instance of this.world.machine(id).instances) instance.kill();
  }
}
