/**
 * A Runtime runs the roles of a lab: halab's own implementation (own.ts) or Apache's daemons (apache/runtime.ts). Pid
 * files, signals, probes and the order of a start are the same for both, and so are not part of it.
 */
import type { ClusterMap, MappedRole } from '../../base/cluster-map.js';
import type { StampedEvent } from '../../base/events.js';
import type { OnDamage } from '../../base/file-damage.js';
import type { CommandLine } from '../../config/hadoop/load.js';
import type { Host } from '../../host/host.js';
import type { RoleState } from '../../observe/cluster-state.js';
import type { ZkfcConfig } from '../../zkfc/config.js';
import type { Described } from '../plan/draft.js';
import type { ApacheRuntime, Lab, PlannedRole } from '../plan/plan.js';
import type { Product } from '../plan/releases.js';
import type { RuntimeTraits } from '../plan/runtime-traits.js';
import type { GateWord } from '../process/gate.js';

export interface Runtime extends RuntimeTraits {
  /** The program of this kind of role, without what a lab adds to it. */
  program(kind: PlannedRole['kind']): Program;
  /**
   * Checks that this machine has the program that runs these roles, and reports one that is not the user's default.
   * Rejects LabError `UNSUPPORTED`. Absent if that is this process's own program.
   */
  check?(lab: Lab, roles: readonly PlannedRole[], progress: Progress): Promise<void>;
  /** Writes what these roles start from. None of them is running. Absent if they need nothing. */
  prepare?(lab: Lab, roles: readonly PlannedRole[], options: PrepareOptions): Promise<Prepared>;
  /** Gives running roles the changed configuration files, for a refresh. Absent if they read the lab's own. */
  updateFiles?(lab: Lab, roles: readonly PlannedRole[], described: Described): Promise<void>;
  /** Starts the process of a prepared role. A NameNode formats or bootstraps when its gate is opened with that word. */
  launch(lab: Lab, role: PlannedRole, options: LaunchOptions): RoleProcess;
  /**
   * What a prepared role gets in place of the words and variables that a user gave to `--daemon start`. Absent if it
   * reads those itself. Rejects LabError `UNSUPPORTED`, `BAD_CONFIG`.
   */
  argumentsFor?(lab: Lab, role: PlannedRole, request: ToolRequest): Promise<readonly string[]>;
  /** `hdfs zkfc -formatZK`, unless the election's znode exists. Resolves with the tool's exit code. */
  formatElection(request: FormatRequest): Promise<number>;
  /**
   * Runs a command such as `hdfs namenode -format` in a child process, and resolves with its exit code. Absent if the
   * caller's own process runs such commands, and can also be the role in the foreground.
   */
  runTool?(lab: Lab, role: PlannedRole, request: ToolRequest): Promise<number>;
  readonly ready: Readiness;
  /** Absent if it has only one release, so that its roles cannot be upgraded. */
  readonly releases?: Releases;
  /** Follows the events that the role does not write to its event file. Each call returns the new ones. */
  followLog?(
    labDir: string,
    map: ClusterMap,
    role: MappedRole,
    sinceMs?: number,
    onDamage?: OnDamage,
  ): () => readonly StampedEvent[];
  /** Called when the role's process has exited after SIGTERM (`isOrderly`) or SIGKILL. */
  afterStop?(lab: Lab, role: PlannedRole, stopped: { readonly pid: number; readonly isOrderly: boolean }): void;
  /** Ends what ran only for these roles, whose start has failed and which have been stopped. */
  afterFailedStart?(lab: Lab, roles: readonly PlannedRole[]): Promise<void>;
  /** Starts again whatever applies faults for its running roles, if that has died. */
  restoreFaultPath?(lab: Lab): void;
  /** Ends its auxiliary processes. The lab's plan may be lost. */
  afterDown?(labDir: string): Promise<void>;
}

/** The steps of a start that a role's open port does not show. */
export interface Readiness {
  /** Whether a NameNode whose port is open accepts calls. */
  serves(probeNameNode: () => Promise<RoleState>): Promise<boolean>;
  /** Whether the ZKFC of a new lab holds the lock. */
  hasWon(lab: Lab, zkfc: PlannedRole, probeNameNode: () => Promise<RoleState>): Promise<boolean>;
  /** Whether the ZKFC of a healthy standby is in the election. This process has launched it. */
  hasJoined(lab: Lab, zkfc: PlannedRole, state: RoleState): boolean;
  /** Whether a ZKFC that has exited may have lost ZooKeeper, so that another start can succeed. */
  mayHaveLostZooKeeper(lab: Lab, zkfc: PlannedRole): boolean;
}

/** What an upgrade (cluster/upgrade/) needs of a runtime that has several releases. */
export interface Releases {
  /** The release that a role of this runtime runs. */
  of(role: PlannedRole): ApacheRuntime | undefined;
  /** `choice` is a version or an absolute path. Throws LabError `USAGE`. */
  resolve(product: Product, choice: string): ApacheRuntime;
  /** Checks that the releases of these roles can run on this machine, and fetches them. */
  provide(place: Pick<Lab, 'env'>, roles: readonly PlannedRole[], progress: Progress): Promise<unknown>;
  /** Whether a DataNode has registered with a NameNode since its launch, and so has opened its storage. */
  hasRegistered(lab: Lab, dataNode: PlannedRole): boolean;
}

export interface Program {
  readonly executable: string;
  /** The options of Node or the JVM. */
  readonly flags: readonly string[];
  /** The script or main class, and the words that select the role. */
  readonly entry: readonly string[];
}

export interface Progress {
  readonly notice?: ((text: string) => void) | undefined;
  readonly signal?: AbortSignal | undefined;
}

export interface PrepareOptions extends Progress {
  /** The lab's configuration, if the caller has read it. */
  readonly described?: Described;
  /** The caller calls `finish` once the roles have started, so they may record what makes later starts faster. */
  readonly mayRecord?: boolean;
}

export interface Prepared {
  readonly warning: string | undefined;
  /** What the lab does to run an older release, and what that release ignores. */
  readonly notices?: readonly string[];
  finish(): Promise<void>;
}

export interface LaunchOptions {
  /** The process loads its code and then waits at its gate. */
  readonly gated?: boolean;
  /** The arguments that the user typed. Default: those that an upgrade in progress needs. */
  readonly args?: readonly string[] | undefined;
  /** Overrides of the role's environment. */
  readonly env?: Readonly<Record<string, string>> | undefined;
}

export interface RoleProcess {
  readonly pid: number;
  /** Lets a gated process go on. It exits if its launcher dies first. */
  openGate(word: GateWord): void;
}

export interface FormatRequest {
  readonly lab: Lab;
  readonly zkfc: PlannedRole;
  /** The ZKFC's machine, seen from this process. */
  readonly host: Host;
  readonly config: ZkfcConfig;
  readonly signal: AbortSignal;
}

export interface ToolRequest extends Progress {
  /** The words after `hdfs namenode`, without any generic option. */
  readonly args: readonly string[];
  readonly commandLine: CommandLine;
  /** The directory of `--config`. */
  readonly confDir: string | undefined;
}
