/**
 * `halab up`: from nothing, or from what is there, to a lab that serves. ZooKeeper and JournalNodes first, all at once;
 * then, on first use, the formatting; then NameNodes and ZKFCs. Nothing waits for a time: everything waits for an
 * answer. What was started is stopped again if something fails.
 */
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { untilAborted } from '../base/abort.js';
import { controllerOf, mappedServices } from '../base/cluster-map.js';
import { hasCode, LabError, messageOf } from '../base/errors.js';
import type { PreparedJvms } from './runtime/apache/prepare.js';
import { accepts, checkPort, portInUse } from './plan/addresses.js';
import { undoStart } from './down.js';
import type { Described } from './plan/draft.js';
import { forgetFaults } from './faults/fault-store.js';
import { releasePorts } from './faults/kept-ports.js';
import { checkFormattable, lateServers, lookWhatIsFormatted, writeMyIds } from './first-use.js';
import { parseEvent, readEvents } from './runtime/events.js';
import { openGate, type GateWord } from './process/gate.js';
import { guardLab, type Guard } from './process/guard.js';
import { saveLab, type Lab } from './lab.js';
import { takeLabLock } from './process/lab-lock.js';
import { launch, logOffsetOf, type Launched, type LaunchOptions } from './runtime/launch.js';
import { readPidFile, removePidFile } from './process/pid-file.js';
import {
  envOf,
  hostOf,
  isApache,
  labSeenBy,
  mapOfPlan,
  nameNodesOfPlan,
  observersOfPlan,
  rolesOfPlan,
  rolesToRun,
  type PlannedRole,
} from './plan/plan.js';
import type { Prober } from './probe.js';
import { waitFor } from './process/ready.js';
import { configurationOn } from './render-hosts.js';
import { LineTail } from './state/line-tail.js';
import { eventsFile, logFile, pidFile } from './state/state-dir.js';
import { isSettled, rolesOf, type RoleState } from '../observe/cluster-state.js';
import type { LabStatus } from './status.js';

export interface UpOptions {
  /** `active`: one NameNode active, the others standby. `started`: every role answers. */
  readonly wait: 'active' | 'started';
  /** With `active` and manual failover: make a NameNode active if none is. Default: if the lab's shape asks for it. */
  readonly promotes?: boolean;
  /** Default: a minute, and three with Apache's daemons. */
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

const DEFAULT_LIMIT_MS = 60_000;
const JVM_LIMIT_MS = 180_000;
/** A probe takes much more processor time from a JVM that has just started than from one of halab's roles. */
const JVM_POLL_MS = 150;

/** Resolves with the lab as it stands. Rejects LabError; then what this call started is stopped. */
export async function bringUp(lab: Lab, described: Described, options: UpOptions): Promise<LabStatus> {
  const { release } = await takeLabLock(lab, { waitMs: options.limitMs ?? DEFAULT_LIMIT_MS, notice: options.notice });
  const started: PlannedRole[] = [];
  const guard = guardLab(lab.dir, 'stop', envOf(lab));
  const start = new Start(lab, described, options, started, guard);
  try {
    options.signal?.throwIfAborted();
    return await untilAborted(start.run(), options.signal);
  } catch (error) {
    await start.giveUp();
    await undoStart(lab, started);
    throw error;
  } finally {
    guard.dismiss();
    await start.close();
    await release();
  }
}

/** Whether the last process of a role exited because it lost ZooKeeper or could not reach it. */
function lostZooKeeper(lab: Lab, { id }: PlannedRole): boolean {
  const last = readEvents(lab.dir).findLast((event) =>
    event.type === 'RoleLaunched' ? event.target === id : event.type === 'RoleStopped' && event.role === id,
  );
  const code = last?.type === 'RoleStopped' ? last.errorCode : undefined;
  return code === 'NO_ZOOKEEPER' || code === 'ConnectionLoss' || code === 'SessionExpired';
}

/** Whether the last process of one of Apache's ZKFCs has put its NameNode into the standby state. */
function hasLoggedStandby(lab: Lab, zkfc: PlannedRole): boolean {
  return readFileSync(logFile(lab.dir, zkfc.id)).includes(' to standby state', logOffsetOf(zkfc));
}

/** A DataNode of which some NameNode has not heard yet would be missed after the next failover. */
function isRegistered({ kind, liveAt }: RoleState, nameNodes: readonly PlannedRole[]): boolean {
  return kind !== 'datanode' || nameNodes.every(({ id }) => liveAt?.includes(id) === true);
}

class Start {
  readonly #lab: Lab;
  readonly #described: Described;
  readonly #options: UpOptions;
  readonly #started: PlannedRole[];
  readonly #guard: Guard;
  #deadline = 0;
  readonly #hasJvms: boolean;
  readonly #launched = new Map<PlannedRole, Launched>();
  readonly #givingUp = new AbortController();
  #loaded: Promise<Prober> | undefined;
  readonly #formattings: Promise<void>[] = [];
  /** By role id. Several steps wait for the same port, and share one poll. */
  readonly #opened = new Map<string, Promise<true>>();
  #isGivenUp = false;
  /** In a new lab, the first NameNode of each nameservice becomes the active one. */
  #firstIsActive = false;

  constructor(lab: Lab, described: Described, options: UpOptions, started: PlannedRole[], guard: Guard) {
    this.#lab = lab;
    this.#described = described;
    this.#options = options;
    this.#started = started;
    this.#guard = guard;
    this.#hasJvms = rolesOfPlan(lab.plan).some(isApache);
  }

  /** Clients of every protocol, loaded while the processes load theirs. */
  #prober(): Promise<Prober> {
    return (this.#loaded ??= import('./probe.js').then(({ createProber }) => createProber(this.#lab)));
  }

  /** While ZooKeeper is still there: a client that has lost it would keep this command for another minute. */
  async giveUp(): Promise<void> {
    this.#isGivenUp = true;
    this.#givingUp.abort();
    await Promise.allSettled(this.#formattings);
  }

  async close(): Promise<void> {
    await (await this.#loaded)?.close();
  }

  async run(): Promise<LabStatus> {
    const lab = this.#lab;
    const all = rolesToRun(lab.plan);
    const kind = (...kinds: PlannedRole['kind'][]): PlannedRole[] => all.filter((role) => kinds.includes(role.kind));
    const missing = all.filter((role) => !this.#runs(role));
    const jvms = await this.#prepare(missing.filter(isApache));
    this.#deadline = Date.now() + (this.#options.limitMs ?? (this.#hasJvms ? JVM_LIMIT_MS : DEFAULT_LIMIT_MS));
    await releasePorts(lab.dir);
    await this.#checkPorts(missing);
    // Left over from a lab whose processes were gone before `down`.
    if (missing.length === all.length) forgetFaults(lab);
    this.#firstIsActive =
      this.#options.wait === 'active' && lab.startedAt === undefined && missing.length === all.length;
    const services = mappedServices(lab.plan).map(({ nameservice }) => {
      const view = labSeenBy(lab, nameservice);
      const found = lookWhatIsFormatted(view, this.#described);
      checkFormattable(view, found);
      return { view, found };
    });
    writeMyIds(lab, this.#described);

    // All at once: what may only begin later loads its code meanwhile and waits at its gate.
    const late = lateServers(lab, this.#described);
    const early = kind('zookeeper').filter((role) => !late.includes(role));
    this.#launch([...early, ...kind('journalnode')]);
    this.#launch(late, { gated: true });
    const joined = late.length === 0 ? undefined : this.#leader(early).then(() => this.#begin(late, 'start'));
    joined?.catch(() => {}); // heard below
    // What one cluster's nameservices have in common, and DataNodes insist on.
    const clusterId = services.map(({ found }) => found.clusterId).find((id) => id !== undefined);
    const env = { HALAB_CLUSTER_ID: clusterId ?? `CID-${randomUUID()}` };
    this.#launch(kind('namenode', 'zkfc', 'datanode'), { gated: true, ...(services.length > 1 ? { env } : {}) });
    const underWay = services.map(({ view, found }) => {
      const election = view.plan.automaticFailover ? this.#election(view) : Promise.resolve();
      // A failure of the other branch must not go unheard while this one waits.
      election.catch(() => {});
      return { election, controllers: this.#nameNodes(view, found, election) };
    });
    const controllers = (await Promise.all(underWay.map((each) => each.controllers))).flat();
    const elections = underWay.map(({ election }) => election);
    await Promise.all([joined, ...elections, this.#dataNodes(kind('datanode'), kind('namenode')), ...controllers]);
    const status = await this.#stable(all);
    saveLab({ ...lab, startedAt: missing.length > 0 ? Date.now() : lab.startedAt });
    await jvms?.finish();
    return status;
  }

  async #prepare(roles: readonly PlannedRole[]): Promise<PreparedJvms | undefined> {
    if (roles.length === 0) return undefined;
    const { prepareJvms } = await import('./runtime/apache/prepare.js');
    const { notice, onProgress } = this.#options;
    const how = { notice: onProgress, signal: this.#givingUp.signal, described: this.#described, mayRecord: true };
    const prepared = await prepareJvms(this.#lab, roles, how);
    if (prepared.warning !== undefined) notice?.(`warning: ${prepared.warning}`);
    return prepared;
  }

  /** Resolves with what still goes on when all NameNodes are launched: each has its ZKFC launched once it answers. */
  async #nameNodes(
    { plan }: Lab,
    found: ReturnType<typeof lookWhatIsFormatted>,
    election: Promise<void>,
  ): Promise<readonly Promise<void>[]> {
    const journalNodes = rolesOfPlan(plan).filter((role) => role.kind === 'journalnode');
    let first = found.nameNodes;
    let { bare } = found;
    let others: readonly PlannedRole[] = [];
    const hasJournal = found.journalNodes.length > 0 || journalNodes.length === 0;
    // A starting NameNode reads the shared edits, and a format needs every JournalNode, not a majority.
    await Promise.all(journalNodes.map((role) => this.#open(role)));
    if (first.length > 0 && hasJournal) this.#begin(first, 'start');
    else {
      // A name directory that somebody brought along: its edits go to the journal.
      const word = first.length > 0 ? 'adopt' : 'format';
      if (word === 'format') [first, bare] = [bare.slice(0, 1), bare.slice(1)];
      else [first, others] = [first.slice(0, 1), first.slice(1)];
      this.#begin(first, word);
    }
    const controllers: Promise<void>[] = [];
    const [preferred] = nameNodesOfPlan(plan);
    const elected = election.then(() => this.#elected(preferred!));
    elected.catch(() => {}); // reported through the controllers
    const follow = (roles: readonly PlannedRole[]): void => {
      for (const role of roles) {
        const controller = this.#controller(role, role === preferred ? election : elected);
        controller.catch(() => {}); // heard by whoever waits for all
        controllers.push(controller);
      }
    };
    follow(first);
    if (bare.length + others.length > 0) {
      await this.#serves(first[0]!);
      this.#begin(others, 'start');
      this.#begin(bare, 'bootstrap');
      follow([...others, ...bare]);
    }
    return controllers;
  }

  /** Apache's NameNode listens before it has started, and refuses calls until then. A bootstrap does not retry. */
  async #serves(nameNode: PlannedRole): Promise<void> {
    await this.#open(nameNode);
    if (!isApache(nameNode)) return;
    const wait = { what: `${nameNode.id} to answer`, limitMs: this.#left(), roles: [nameNode], pollMs: JVM_POLL_MS };
    await waitFor(this.#lab, wait, async () => (await (await this.#prober()).look(nameNode)).haState);
  }

  /** A ZKFC that finds its NameNode not there yet looks again only after a second: so it comes after. */
  async #controller(nameNode: PlannedRole, election: Promise<void>): Promise<void> {
    const zkfc = this.#zkfcOf(nameNode);
    if (zkfc === undefined) return;
    await Promise.all([this.#open(nameNode), election]);
    // The ZKFC of an observer then never joins the election.
    if (this.#observers().includes(nameNode.id)) {
      const { makeObserver } = await import('./initial-states.js');
      const wait = { what: `${nameNode.id} to become an observer`, limitMs: this.#left(), roles: [nameNode] };
      await waitFor(this.#lab, wait, () => makeObserver(this.#lab, nameNode.id, this.#callMs()).then(() => true));
    }
    this.#begin([zkfc], 'start');
  }

  #zkfcOf(nameNode: PlannedRole): PlannedRole | undefined {
    const { plan } = this.#lab;
    const beside = controllerOf(mapOfPlan(plan), nameNode.id);
    return rolesToRun(plan).find(({ id }) => id === beside?.id);
  }

  /** The ids of the planned observers that this call started. A running NameNode keeps its state. */
  #observers(): readonly string[] {
    return observersOfPlan(this.#lab.plan).flatMap((role) => (this.#started.includes(role) ? [role.id] : []));
  }

  /**
   * In a new lab, resolves when this NameNode's ZKFC holds the lock. The other ZKFCs start only then, so there is no
   * race to win. It normally happens while their NameNodes are still bootstrapping.
   */
  async #elected(nameNode: PlannedRole): Promise<void> {
    const zkfc = this.#zkfcOf(nameNode);
    if (!this.#firstIsActive || zkfc === undefined) return;
    const events = new LineTail(eventsFile(this.#lab.dir, zkfc.id));
    const wait = {
      what: `${zkfc.id} to win the election`,
      limitMs: this.#left(),
      roles: [nameNode, zkfc],
      pollMs: isApache(zkfc) ? JVM_POLL_MS : 5,
    };
    const hasWon = async (): Promise<boolean> =>
      isApache(zkfc)
        ? (await (await this.#prober()).look(nameNode)).haState === 'ACTIVE'
        : events.read().some((line) => parseEvent(line)?.type === 'LockCreated');
    await waitFor(this.#lab, wait, async () => this.#isGivenUp || (await hasWon()) || undefined).catch(
      (error: unknown) => {
        // #stable restarts the role, or reports why it exited.
        if (!hasCode(error, 'ROLE_DIED')) throw error;
      },
    );
  }

  /** One that finds no NameNode looks again only after 5 s: so they come when all of those serve. */
  async #dataNodes(dataNodes: readonly PlannedRole[], nameNodes: readonly PlannedRole[]): Promise<void> {
    if (dataNodes.length === 0) return;
    await Promise.all(nameNodes.map((role) => this.#open(role)));
    this.#begin(dataNodes, 'start');
  }

  async #election(view: Lab): Promise<void> {
    const first = rolesOfPlan(view.plan).find((role) => role.kind === 'zkfc');
    if (first === undefined) return;
    await this.#leader(rolesOfPlan(view.plan).filter((role) => role.kind === 'zookeeper'));
    const { formatElection } = await import('./format-election.js');
    if (this.#isGivenUp) return;
    const withApache = async (): Promise<void> =>
      (await import('./runtime/apache/format-zk.js')).formatZkWithApache(this.#lab, first, this.#givingUp.signal);
    const conf = configurationOn(this.#lab, first.host, this.#described);
    const formatting = formatElection(view, first, conf, isApache(first) ? withApache : undefined);
    this.#formattings.push(formatting);
    await formatting;
  }

  /** One that serves is enough: it has a leader. Asked in turn, since any of them may be down. */
  #leader(servers: readonly PlannedRole[]): Promise<true> {
    let turn = 0;
    return waitFor(
      this.#lab,
      {
        what: 'ZooKeeper to elect a leader',
        limitMs: this.#left(),
        roles: servers,
        pollMs: this.#hasJvms ? JVM_POLL_MS : 30,
      },
      async () => {
        const { mode } = await (await this.#prober()).look(servers[turn++ % servers.length]!);
        return mode === undefined || mode === 'looking' ? undefined : true;
      },
    );
  }

  /**
   * On a busy machine the other NameNode may take over before all have settled, and the first one ends: fenced, or
   * without its journal. Or a ZKFC ends with its session. Whoever runs a cluster starts them again. Once: what ends
   * again has reasons of its own.
   */
  async #stable(all: readonly PlannedRole[]): Promise<LabStatus> {
    const again = new Set<PlannedRole>();
    for (;;) {
      try {
        return await this.#settled(all);
      } catch (error) {
        const ended = all.find(({ id }) => hasCode(error, 'ROLE_DIED') && error.data['role'] === id);
        const isUsual =
          ended?.kind === 'namenode' ||
          (ended?.kind === 'zkfc' && (isApache(ended) || lostZooKeeper(this.#lab, ended)));
        if (ended === undefined || !isUsual || again.has(ended)) throw error;
        again.add(ended);
        this.#options.notice?.(`${messageOf(error)}; starting it again`);
        removePidFile(pidFile(this.#lab.dir, ended.id));
        this.#launch([ended]);
      }
    }
  }

  /** With one active and the others standby, or with every role answering. */
  #settled(all: readonly PlannedRole[]): Promise<LabStatus> {
    const active =
      this.#options.wait === 'active' &&
      mappedServices(this.#lab.plan).every(({ automaticFailover }) => automaticFailover);
    const nameNodes = all.filter((role) => role.kind === 'namenode');
    return waitFor(
      this.#lab,
      {
        what: active ? 'one NameNode to become active' : 'every role to respond',
        limitMs: this.#left(),
        roles: all,
        pollMs: this.#hasJvms ? JVM_POLL_MS : 20,
      },
      async () => {
        // They start last, and probing the whole lab meanwhile would only take processor time from them.
        for (const { id, host, ports } of all.filter(({ kind }) => kind === 'datanode'))
          if (!(await accepts(hostOf(this.#lab.plan, host).address, ports[0]!)))
            throw new Error(`${id} does not answer`);
        const prober = await this.#prober();
        const look = async (memory: boolean): Promise<LabStatus> => {
          const status = await prober.probe({ memory });
          const silent = rolesOf(status)
            .filter(({ id }) => all.some((role) => role.id === id))
            .filter((role) => !role.answers || role.mode === 'looking' || !isRegistered(role, nameNodes));
          if (silent.length === 0) return status;
          // Why, should it never come to be.
          throw new Error(
            silent.map(({ id, detail }) => `${id} ${detail === '' ? 'does not answer' : `(${detail})`}`).join(', '),
          );
        };
        // What is told in the end is a lab that answers, too: on a busy machine a second look may be too short for one.
        const settled = await look(false);
        if (active && !(isSettled(settled) && this.#haveJoined(settled))) return undefined;
        await this.#checkStates(settled);
        return this.#options.memory === false ? settled : look(true);
      },
    );
  }

  /** Rejects while a NameNode is not in the state that the lab promises, after requesting the transition. */
  async #checkStates(status: LabStatus): Promise<void> {
    if (this.#isGivenUp) return;
    const { approachStates } = await import('./initial-states.js');
    const { wait, promotes = this.#lab.plan.shape?.manualFailover === true } = this.#options;
    const wanted = {
      firstIsActive: this.#firstIsActive,
      promotes: promotes && wait === 'active',
      observers: this.#observers(),
    };
    const pending = await approachStates(this.#lab, status, wanted, this.#callMs());
    if (pending !== undefined) throw new Error(pending);
  }

  /** A standby cannot take over before its ZKFC is in the election. */
  #haveJoined(status: LabStatus): boolean {
    const map = mapOfPlan(this.#lab.plan);
    return rolesOf(status)
      .filter(({ haState, health }) => haState === 'STANDBY' && health === 'healthy')
      .map(({ id }) => rolesOf(status).find((role) => role.id === controllerOf(map, id)?.id))
      .every((zkfc) => {
        const started = this.#started.find(({ id }) => id === zkfc?.id);
        if (started === undefined) return true;
        return isApache(started) ? hasLoggedStandby(this.#lab, started) : zkfc?.inElection !== false;
      });
  }

  #launch(roles: readonly PlannedRole[], options: LaunchOptions = {}): void {
    for (const role of roles) {
      if (this.#isGivenUp || this.#runs(role)) continue;
      this.#guard.add(role.id);
      const launched = launch(this.#lab, role, options);
      const { stale } = launched;
      this.#launched.set(role, launched);
      if (!this.#started.includes(role)) this.#started.push(role);
      if (stale !== undefined) this.#options.notice?.(`${role.id}: removed the stale pid file of process ${stale}`);
    }
  }

  /** Only those that this call started wait for it. */
  #begin(roles: readonly PlannedRole[], word: GateWord): void {
    if (this.#isGivenUp) return;
    for (const role of roles) {
      if (isApache(role)) this.#launched.get(role)?.openGate?.(word);
      else if (this.#started.includes(role)) openGate(this.#lab.dir, role.id, word);
    }
  }

  #runs(role: PlannedRole): boolean {
    return readPidFile(pidFile(this.#lab.dir, role.id)).kind === 'alive';
  }

  async #checkPorts(roles: readonly PlannedRole[]): Promise<void> {
    await Promise.all(
      roles.flatMap((role) =>
        role.ports.map(async (port) => {
          const { address } = hostOf(this.#lab.plan, role.host);
          const verdict = await checkPort(address, port);
          if (verdict === 'in-use') throw portInUse(address, port, role.id);
          if (verdict === 'forbidden')
            throw new LabError('PORT_FORBIDDEN', `${role.id} needs ${address}:${port}, which only root may open`, {
              remedy: 'use a port above 1023',
            });
        }),
      ),
    );
  }

  /** The port accepts connections. */
  #open(role: PlannedRole): Promise<true> {
    const opened = this.#opened.get(role.id) ?? this.#pollPort(role);
    this.#opened.set(role.id, opened);
    return opened;
  }

  #pollPort(role: PlannedRole): Promise<true> {
    const { address } = hostOf(this.#lab.plan, role.host);
    return waitFor(
      this.#lab,
      {
        what: `${role.id} to listen on ${address}:${role.ports[0]}`,
        limitMs: this.#left(),
        roles: [role],
        pollMs: isApache(role) ? 50 : 10,
      },
      async () => ((await accepts(address, role.ports[0]!)) ? true : undefined),
    );
  }

  /** The timeout of an RPC, for which 0 would mean none. */
  #callMs(): number {
    return Math.max(1000, this.#left());
  }

  #left(): number {
    return Math.max(0, this.#deadline - Date.now());
  }
}
