/**
 * A simulated lab: what `halab up` makes of a topology or of a directory of configuration files, in a World. One
 * machine a host, one service a role, each with the very configuration that its process would get; and the first use,
 * in virtual time. Nothing here runs the world: what waits, waits for events.
 */
import type { ClusterMap, MappedRole } from '../base/cluster-map.js';
import { controllerOf, mappedRoles, seenBy } from '../base/cluster-map.js';
import type { HaState } from '../base/events.js';
import { LabError } from '../base/errors.js';
import { mapOfPlan, nameNodesOfPlan, observersOfPlan } from '../cluster/plan/plan.js';
import type { LoadedConfiguration } from '../config/hadoop/load.js';
import type { Host } from '../host/host.js';
import type { RunningRole } from '../host/role.js';
import type { RunCommand, World } from '../host/sim/index.js';
import { SimCluster, type Service } from './sim-cluster.js';
import { simulatedFencing, sshd, type FencingOptions } from './sim-fencing.js';
import { transition } from './sim-promote.js';
import { simRole, type SimPlan, type SimRole, type Tool } from './sim-roles.js';
import { showsObserver } from './observer-state.js';

export interface SimLabOptions {
  /** What the lab's processes and tools run as; default `hdfs`. */
  readonly user?: string;
  /** A role that ends by itself is started again; default false. */
  readonly supervised?: boolean;
  readonly fencing?: FencingOptions;
  /** Hosts on which no sshd runs; `all`: none has one. */
  readonly withoutSshd?: readonly string[] | 'all';
}

export type SetUp =
  /** As `halab up`: formatted, started, the first NameNode active and the others standby. */
  | 'active'
  /** Formatted and started; without automatic failover nobody becomes active. */
  | 'started'
  /** Bare machines. */
  | 'nothing';

/** The kind of a program. Only `SimLab.targets` has it, never a map that is observed or stored. */
export const PROGRAM = 'client' as MappedRole['kind'];

/** Of virtual time: whatever takes longer never comes. */
const STEP_LIMIT_MS = 300_000;
const FIRST_EDIT_LIMIT_MS = 100;

/** `world`: still without machines. Rejects LabError of the configuration. */
export async function createSimLab(world: World, drafted: SimPlan, options: SimLabOptions = {}): Promise<SimLab> {
  const { draft } = drafted;
  // 127.0.0.1 is every machine's own.
  const hosts = draft.hosts.map((host, index) => ({
    ...host,
    address: host.wanted ?? `127.0.1.${1 + index}`,
    portShift: 0,
  }));
  const map = seenBy(mapOfPlan({ ...draft, hosts }));
  const user = options.user ?? 'hdfs';
  const roles = new Map<string, SimRole>();
  for (const role of mappedRoles(map)) roles.set(role.id, await simRole(role, drafted, user));
  return new SimLab(world, drafted, map, roles, user, options);
}

export class SimLab {
  readonly world: World;
  readonly map: ClusterMap;
  readonly conf: LoadedConfiguration;
  readonly files: SimPlan['files'];
  readonly cluster: SimCluster;
  readonly roles: ReadonlyMap<string, SimRole>;
  /** In the order of dfs.ha.namenodes, so the first is the one that starts as the active. */
  readonly nameNodes: readonly MappedRole[];
  readonly user: string;
  /** For the world: what the roles' commands do. */
  readonly runCommand: RunCommand;
  /** NameNode -> its state by its own events. */
  readonly haStates = new Map<string, HaState>();
  /** NameNode -> whether it is an observer, or was one when it ended. */
  readonly observers = new Map<string, boolean>();
  /** ZKFC -> the ZooKeeper session that it has. */
  readonly sessions = new Map<string, bigint>();
  /** ZKFC -> the session of its process that has ended, until ZooKeeper closes it. */
  readonly abandonedSessions = new Map<string, bigint>();
  /** Roles that were started at least once. */
  readonly launched = new Set<string>();
  /** Roles that serve: their ports have been opened by the process that runs now. */
  readonly serving = new Set<string>();
  /** The object that the last process of each id started. It stays readable after that process has ended. */
  readonly latest = new Map<string, RunningRole | undefined>();
  /** Hadoop keys that apply to a role from its next start. */
  readonly settings = new Map<string, Readonly<Record<string, string>>>();
  /** Everything that a fault can name: the map, with the programs among its roles. */
  targets: ClusterMap;
  /** DataNode and NameNode: one has registered with the other. */
  readonly #registered = new Set<string>();
  /** The JournalNodes that have written an edit. */
  readonly #written = new Set<string>();
  /** ZKFCs that have joined the election. */
  readonly #joined = new Set<string>();
  /** The ids of the NameNodes that start as observers. */
  readonly #plannedObservers: readonly string[];
  #leaderKnown = false;
  #waiting: (() => void)[] = [];

  constructor(
    world: World,
    drafted: SimPlan,
    map: ClusterMap,
    roles: ReadonlyMap<string, SimRole>,
    user: string,
    options: SimLabOptions,
  ) {
    this.world = world;
    this.map = this.targets = map;
    this.conf = drafted.cluster.conf;
    this.files = drafted.files;
    this.nameNodes = nameNodesOfPlan(drafted.draft).flatMap(({ id }) => roles.get(id)?.role ?? []);
    this.#plannedObservers = observersOfPlan(drafted.draft).map(({ id }) => id);
    this.roles = roles;
    this.user = user;
    this.cluster = new SimCluster(world, { supervised: options.supervised ?? false });
    this.runCommand = simulatedFencing(options.fencing);
    const { withoutSshd = [] } = options;
    for (const { name, address, aliases } of map.hosts) {
      const machine = world.addMachine(name, address, aliases);
      if (withoutSshd !== 'all' && !withoutSshd.includes(name)) this.cluster.add(sshd(machine));
    }
    for (const [id, role] of roles)
      this.#add(id, role.role.host, async (host) => {
        this.latest.set(id, await role.start(host, this.settings.get(id)));
        return this.latest.get(id);
      });
    world.observe({
      onEvent: (event) => {
        if (event.type === 'SessionClosed')
          for (const [id, session] of this.abandonedSessions)
            if (session === event.session) this.abandonedSessions.delete(id);
        if (event.type === 'HaStateChanged') {
          this.haStates.set(event.role, event.to);
          this.observers.set(event.role, showsObserver(event));
        } else if (event.type === 'ElectionJoined') this.#joined.add(event.role);
        else if (event.type === 'RoleStarted') this.serving.add(event.role);
        else if (event.type === 'RegisteredWithNameNode') this.#registered.add(`${event.role} ${event.nameNode}`);
        else if (event.type === 'ZooKeeperSessionChanged') {
          if (event.to === 'connected') this.sessions.set(event.role, event.session);
          else if (event.to === 'expired') this.sessions.delete(event.role);
        } else if (event.type === 'LeaderEstablished') this.#leaderKnown = true;
        else return;
        this.#look();
      },
      onTrace: ({ role, type }) => {
        if (type !== 'EditsWritten' || this.#written.has(role)) return;
        this.#written.add(role);
        this.#look();
      },
      onEnd: ({ id }) => {
        this.haStates.delete(id);
        this.serving.delete(id);
        const session = this.sessions.get(id);
        if (session !== undefined) this.abandonedSessions.set(id, session);
        this.sessions.delete(id);
        this.#look();
      },
    });
    for (const { id } of this.cluster.services) if (!roles.has(id)) this.cluster.start(id);
  }

  #add(id: string, machine: string, main: Service['main']): void {
    this.cluster.add({ id, machine, main });
    // Power that comes back starts what ran before it went.
    this.cluster.hold(id);
  }

  /** Adds a process other than a role, such as a lesson's client. The process verbs and faults apply to it too. */
  addProgram(id: string, hostName: string, main: Service['main']): void {
    const program = { id, kind: PROGRAM, host: hostName, address: this.world.machine(hostName).address, ports: [] };
    const hosts = this.targets.hosts.map((it) =>
      it.name === hostName ? { ...it, roles: [...it.roles, program] } : it,
    );
    this.targets = { ...this.targets, hosts };
    this.#add(id, hostName, async (host) => {
      await main(host);
      this.serving.add(id);
      this.#look();
    });
  }

  /** Roles that a start of the whole lab starts: without automatic failover a ZKFC would only refuse to run. */
  get started(): readonly MappedRole[] {
    return mappedRoles(this.targets).filter(({ kind }) => kind !== 'zkfc' || this.map.automaticFailover);
  }

  get isSettled(): boolean {
    const nameNodes = mappedRoles(this.map).filter(({ kind }) => kind === 'namenode');
    const states = nameNodes.map(({ id }) => this.haStates.get(id));
    return (
      states.filter((state) => state === 'ACTIVE').length === 1 &&
      states.every((state) => state === 'ACTIVE' || state === 'STANDBY' || state === 'OBSERVER')
    );
  }

  /**
   * Resolves as soon as it holds; looked at whenever a role starts, ends or changes its state. Rejects LabError
   * `NOT_READY`.
   */
  until(what: string, holds: () => boolean, limitMs = STEP_LIMIT_MS): Promise<void> {
    return new Promise((resolve, reject) => {
      let over = false;
      const look = (): void => {
        if (over || !holds()) return;
        over = true;
        this.#waiting = this.#waiting.filter((each) => each !== look);
        resolve();
      };
      this.#waiting.push(look);
      this.world.at(limitMs, () => {
        if (over) return;
        over = true;
        this.#waiting = this.#waiting.filter((each) => each !== look);
        reject(
          new LabError('NOT_READY', `timed out after ${limitMs} ms of virtual time waiting for ${what}`, {
            remedy: 'Check the logs of the simulated roles.',
          }),
        );
      });
      look();
    });
  }

  #look(): void {
    for (const look of [...this.#waiting]) look();
  }

  /** Starts them and waits until they serve. Rejects LabError `ROLE_DIED` with what a role said when it ended. */
  async start(roles: readonly MappedRole[]): Promise<void> {
    await Promise.all(
      roles.map(async ({ id }) => {
        this.launched.add(id);
        this.cluster.release(id);
        const instance = this.cluster.running(id);
        const over = (): boolean => instance?.dead !== false;
        await this.until(`${id} to respond`, () => this.serving.has(id) || over());
        if (this.serving.has(id)) return;
        throw new LabError(
          'ROLE_DIED',
          `${id} exited during startup: ${instance?.end?.reason ?? 'its host has no power'}`,
          {
            remedy: 'Fix the reported problem, then start the role again.',
            data: { role: id },
          },
        );
      }),
    );
  }

  /** Runs `main` in a process of its own on a host; the process is gone afterwards. */
  async asProcess<T>(hostName: string, id: string, main: (host: Host) => Promise<T>): Promise<T> {
    const { instance, host } = this.world.machine(hostName).enter(id);
    try {
      return await main(host);
    } finally {
      instance.kill();
    }
  }

  /** As `halab up` on first use. Rejects LabError. */
  async setUp(wanted: SetUp): Promise<void> {
    if (wanted === 'nothing') return;
    const of = (kind: MappedRole['kind']): readonly MappedRole[] => this.started.filter((role) => role.kind === kind);
    const [first, ...others] = this.nameNodes.flatMap(({ id }) => {
      const role = this.roles.get(id);
      return role?.kind === 'namenode' ? role : [];
    });
    const { id, nameNodeId } = first!.role;
    await this.start([...of('zookeeper'), ...of('journalnode')]);
    const election = this.#formatElection(of('zkfc')[0]);
    // Heard below, where it is waited for.
    election.catch(() => {});
    await this.#tool(first!, 'namenode -format', first!.format);
    await this.start([first!.role]);
    await Promise.all(others.map((role) => this.#tool(role, 'namenode -bootstrapStandby', role.bootstrap)));
    await this.start(of('namenode'));
    // The ZKFC of an observer then never joins the election.
    const observers = this.nameNodes.filter((it) => this.#plannedObservers.includes(it.id));
    for (const it of observers)
      await this.asProcess(it.host, `${it.id}-tool`, (host) => transition(host, this.user, it, 'transitionToObserver'));
    await election;
    const elects = wanted === 'active' && this.map.automaticFailover;
    // The other ZKFCs start later, so the first NameNode wins the election.
    await this.start([...of('zkfc').filter((it) => it.nameNodeId === nameNodeId), ...of('datanode'), ...of(PROGRAM)]);
    if (elects) await this.until(`${id} to become active`, () => this.haStates.get(id) === 'ACTIVE');
    await this.start(of('zkfc'));
    const wantedAt = of('datanode').length * of('namenode').length;
    await this.until('the DataNodes to register with every NameNode', () => this.#registered.size >= wantedAt);
    const candidates = of('zkfc').filter((zkfc) => !observers.some(({ id }) => controllerOf(this.map, id) === zkfc));
    const haveJoined = (): boolean => candidates.every((it) => this.#joined.has(it.id) && this.sessions.has(it.id));
    if (!elects) return;
    await this.until('the other NameNodes to become standby', () => this.isSettled && haveJoined());
    await this.untilJournalNodesWrite();
  }

  /**
   * A NameNode is active once a majority has its first edit, but a probe reports the other JournalNodes as out of sync
   * until they have it too. One that does not belong to the journal never will, so a timeout is not an error.
   */
  async untilJournalNodesWrite(): Promise<void> {
    const haveWritten = (): boolean =>
      this.started.every(({ id, kind }) => kind !== 'journalnode' || this.#written.has(id));
    await this.until('the first edit', haveWritten, FIRST_EDIT_LIMIT_MS).catch(() => {});
  }

  /** `hdfs zkfc -formatZK`, once the ensemble serves; undefined: there is no election. */
  async #formatElection(zkfc: MappedRole | undefined): Promise<void> {
    const role = zkfc === undefined ? undefined : this.roles.get(zkfc.id);
    if (role?.kind !== 'zkfc') return;
    const servers = [...this.roles.values()].filter((each) => each.kind === 'zookeeper');
    const alone = servers.every(({ config }) => config.mode === 'standalone');
    await this.until('ZooKeeper to elect a leader', () => alone || this.#leaderKnown);
    await this.#tool(role, 'zkfc -formatZK', role.format);
  }

  async #tool({ role: { id, host } }: SimRole, name: string, run: Tool): Promise<void> {
    const { exitCode } = await this.asProcess(host, `${id}-tool`, run);
    if (exitCode !== 0)
      throw new LabError('FORMAT_FAILED', `hdfs ${name} on ${host} exited with code ${exitCode}`, {
        remedy: 'Check the log of the simulated command.',
      });
  }
}
