/**
 * A cluster that can be broken on purpose. Two implementations: `live` (processes of a lab on this machine) and `sim`
 * (the same roles in virtual time). Workloads, drills and checks know this interface only, so that whatever they do
 * runs live before one's eyes or over thousands of seeds.
 *
 * Calling order: the maker opens it with roles set up or not (see the maker); then anything in any order; `close` last,
 * which heals nothing and stops nothing. Verbs resolve when what they ask for has happened: a killed process is gone, a
 * fault is in force at every running role, a started role answers.
 */
import type { ClusterMap, MappedRole } from '../base/cluster-map.js';
import type { StampedEvent, StampedTrace } from '../base/events.js';
import type { Fault, FaultInForce, Party } from '../base/fault.js';
import type { Configuration } from '../config/hadoop/contract.js';
import type { NotTested } from '../base/not-tested.js';
import type { ObservedOutage } from '../base/observed-outage.js';
import type { UserScript } from '../base/user-script.js';
import type { Clock, Host } from '../host/host.js';
import type { RoleSignal } from '../host/role-signals.js';
import type { ClusterState } from '../observe/cluster-state.js';

export interface CommandResult {
  readonly exitCode: number;
  readonly stdout: string;
  readonly stderr: string;
  /** Of a live command with a `signal`: whether processes that it started still run. Roles do not count. */
  readonly hasBackgroundProcesses?: () => boolean;
}

/** The simulator ignores `env`, `isOutside` and `signal`. */
export interface CommandOptions {
  readonly host?: string;
  readonly stdin?: string;
  readonly onOutput?: OnOutput | undefined;
  /** Further environment variables. */
  readonly env?: Readonly<Record<string, string>>;
  /** Without `host`: any program is an outside client. */
  readonly isOutside?: boolean;
  /** The user wrote it, so a live lab confines it like the lab shell. */
  readonly isConfined?: boolean;
  /** Aborting kills the command and its background processes, also after it has exited. */
  readonly signal?: AbortSignal;
}

/** Receives the pieces of a running command's standard output and standard error. */
export type OnOutput = (text: string) => void;

/** A line of a role's log. */
export interface LogLine {
  readonly wallMs: number;
  readonly role: string;
  readonly level: 'debug' | 'info' | 'warn' | 'error';
  readonly text: string;
  /** The record's further lines, such as a stack trace. */
  readonly rest?: string;
}

/** How a process ended, and whose it was. */
export interface RoleEnded {
  readonly role: string;
  readonly how: 'exit' | 'crash' | 'kill' | 'power';
  readonly code: number;
  readonly reason: string;
}

export interface ArenaListener {
  onEvent?(event: StampedEvent): void;
  onLog?(line: LogLine): void;
  onEnd?(end: RoleEnded): void;
  /** One operation of a role: only the simulator tells, for checks. */
  onTrace?(trace: StampedTrace): void;
  /** A fault began or ended, by its own time or by a healing. */
  onFault?(change: { readonly phase: 'begun' | 'ended'; readonly fault: FaultInForce; readonly wallMs: number }): void;
}

/** A process that a verb addressed. */
export interface Affected {
  readonly id: string;
  /** False if it was not running; for `start`, if it was running already. */
  readonly changed: boolean;
  /** Only a live process has one. */
  readonly pid?: number | undefined;
  /** The versions, if `move` has changed its release. */
  readonly moved?: { readonly from: string; readonly to: string };
}

/** Releases of Apache's daemons, each as a version or a directory. */
export interface Releases {
  readonly hadoop?: string | undefined;
  readonly zookeeper?: string | undefined;
}

/** The faults that `heal` ended, and the ids of the roles that it resumed and started. */
export interface Healed {
  readonly faults: readonly FaultInForce[];
  readonly resumed: readonly string[];
  readonly started: readonly string[];
}

export interface ZooKeeperSession {
  readonly id: bigint;
  /** The ZKFC that opened it, also if its process has ended since. */
  readonly role: string | undefined;
  /** While its client is connected: the client's address, and the id of the server. */
  readonly from?: string | undefined;
  readonly connectedTo?: string | undefined;
}

export interface Arena {
  readonly kind: 'live' | 'sim';
  readonly map: ClusterMap;
  /** The cluster's Hadoop settings, with its profile and overrides. Faults work even if these cannot be read. */
  configuration(): Promise<Configuration>;
  /** The configuration's scripts of these kinds that a live lab replaces with stubs. */
  stubbedScripts?(kinds: readonly UserScript['kind'][]): Promise<readonly NotTested[]>;
  /** The arena's time: virtual in the simulator. Nobody in a drill uses any other. */
  readonly clock: Clock;
  /** A Host outside all hosts of the cluster, for a workload or a look: `client-1`. The same id, the same Host. */
  client(id: string): Host;
  observe(options?: { readonly timeoutMs?: number }): Promise<ClusterState>;

  /** Whether the role's process exists and is not paused. It contacts nothing. */
  isRunning(id: string): boolean;
  /** Whether a NameNode's latest process reported being an observer, even if it has ended. It contacts nothing. */
  wasObserver?(id: string): Promise<boolean>;

  /**
   * Roles meant by names: ids, hosts, kinds, `all`, or names that move: `active`, `standby`, `active-zkfc`,
   * `standby-zkfc`, `active-host`, `standby-host`, `zk-leader`, `zk-follower`, `jn:minority`, `jn:majority`,
   * `zk:minority`, `zk:majority`. Rejects LabError `UNKNOWN_TARGET`, `NO_SUCH_ROLE_NOW`.
   */
  resolve(targets: readonly string[]): Promise<readonly MappedRole[]>;
  /** As `resolve`, for the parties of a fault: a host (`active-host` too), `client` and `*` stay as they are. */
  parties(targets: readonly string[]): Promise<readonly Party[]>;

  start(roles: readonly MappedRole[]): Promise<readonly Affected[]>;
  restart(roles: readonly MappedRole[]): Promise<readonly Affected[]>;
  /** Restarts them on other releases. Rejects LabError `UNSUPPORTED` for halab's own roles, `UPGRADE_REFUSED`. */
  move(roles: readonly MappedRole[], releases: Releases, signal?: AbortSignal): Promise<readonly Affected[]>;
  /** SIGTERM, in order: ZKFCs and DataNodes, then NameNodes, then the quorums. */
  stop(roles: readonly MappedRole[]): Promise<readonly Affected[]>;
  /** SIGKILL, all at once. These four reject LabError `NOT_RUNNING` if none of the roles is running. */
  kill(roles: readonly MappedRole[]): Promise<readonly Affected[]>;
  /** Another signal, all at once. A paused process receives it when it resumes. */
  signal(roles: readonly MappedRole[], signal: RoleSignal): Promise<readonly Affected[]>;
  pause(roles: readonly MappedRole[]): Promise<readonly Affected[]>;
  resume(roles: readonly MappedRole[]): Promise<readonly Affected[]>;
  /** The whole host at once: processes gone, nobody told (its links are cut), what was not synced lost. */
  losePower(hosts: readonly string[]): Promise<readonly Affected[]>;
  /** Its links heal and its roles start. */
  restorePower(hosts: readonly string[]): Promise<void>;

  /** Resolves when every running role that it concerns carries it. Rejects LabError `UNSUPPORTED` with the reason. */
  inflict(fault: Fault, options?: { readonly forMs?: number | undefined }): Promise<FaultInForce>;
  faults(): readonly FaultInForce[];
  /** Ends these faults; without ids, all that is broken: faults, paused and killed roles, powerless hosts. */
  heal(ids?: readonly string[]): Promise<Healed>;
  /** Ends the ZooKeeper session that this ZKFC (or client of the ensemble) has now, as the ensemble would. */
  expireSession(role: MappedRole): Promise<void>;
  /** Ends any ZooKeeper session. Resolves with false if it was not open. Rejects LabError `NO_ANSWER`. */
  expireSessionById(session: Pick<ZooKeeperSession, 'id' | 'connectedTo'>): Promise<boolean>;
  /** The open ZooKeeper sessions. Rejects LabError `NO_ANSWER`, `UNSUPPORTED`. */
  sessions(): Promise<readonly ZooKeeperSession[]>;
  /** Removes the data of a role that is not running. Rejects `ALREADY_RUNNING`. These three resolve with the paths. */
  wipe(role: MappedRole): Promise<readonly string[]>;
  /** Damages the newest file of data that a role keeps, of a NameNode its newest image; it may be running. */
  corrupt(role: MappedRole): Promise<readonly string[]>;
  /**
   * Removes the newest finalized segment of edits that a JournalNode keeps; it may be running. Rejects LabError
   * `NOT_FOUND`, `UNSUPPORTED`.
   */
  dropSegment(role: MappedRole): Promise<readonly string[]>;
  /**
   * Replaces the data of a role that is not running with a copy of that of another role of its kind, which may be
   * running. Resolves with the replaced directories. Rejects LabError `ALREADY_RUNNING`, `USAGE`, `NOT_FOUND`.
   */
  copyData(from: MappedRole, to: MappedRole): Promise<readonly string[]>;

  /**
   * Runs one of the lab's commands (`hdfs haadmin -failover nn1 nn2`), without a shell. Without `host`, a client
   * command (base/client-commands.ts) is an outside client with the first host's configuration, and any other command
   * runs on the first host.
   */
  command(argv: readonly string[], options?: CommandOptions): Promise<CommandResult>;
  /** Stores what a run has observed with a live lab, for its list of outages and its dashboards. */
  keepOutages?(outages: readonly ObservedOutage[]): Promise<void>;
  /** From now on; returns how to stop. */
  listen(listener: ArenaListener): () => void;
  close(): Promise<void>;
}
