/** The types of the public API for live labs. lab/guide/api.md is the manual. */
import type { StampedEvent } from '../base/events.js';
import type { Fault, FaultInForce, HeldState } from '../base/fault.js';
import type { StubGaps } from '../base/not-tested.js';
import type { ScriptMode } from '../base/user-script.js';
import type { FixedEndpoints, RuntimeOptions, Settings, Shape } from '../cluster/plan/shape.js';
import type { LabStatus } from '../cluster/status.js';
import type { KillActiveResult, KillTarget } from '../drill/kill-active/result.js';
import type { Readiness } from '../readiness/readiness.js';
import type { Profile } from '../config/profile.js';
import type { RehearsalGaps } from '../report/not-rehearsed.js';

/** A process (`nn1`), a host (`m1`), a kind (`journalnode`), an alias (`active`, `zk-leader`), or a list of these. */
export type Target = string | readonly string[];
/** Milliseconds, or text with a unit: `'200ms'`, `'20s'`, `'2m'`. */
export type Duration = number | string;
export type Environment = Readonly<Record<string, string | undefined>>;
export type { Settings };

export interface StartLabOptions extends Shape, FixedEndpoints, RuntimeOptions {
  /** A topology file or a configuration directory. Default: three hosts with two NameNodes and three DataNodes. */
  readonly topology?: string | undefined;
  /** `fast` shortens every timer. Default: the topology's profile, or `production`. */
  readonly profile?: Profile | undefined;
  /** Keep the lab's data in this directory, also after `stop`. Default: a temporary directory that `stop` removes. */
  readonly dir?: string | undefined;
  /** The environment of the lab's processes. Default: this process's, without NODE_OPTIONS and NODE_V8_COVERAGE. */
  readonly env?: Environment | undefined;
  /** Whether the fence, topology and env scripts of the configuration run. Default: `stub`. */
  readonly scripts?: ScriptMode | undefined;
  /** Lets every account of the machine connect. By default, on Linux, only yours and root can. `dir` remembers it. */
  readonly allowOtherUsers?: boolean | undefined;
  /** Aborting cancels the start, or stops the running lab. */
  readonly signal?: AbortSignal | undefined;
  /** How long the start may take. Default: two minutes. */
  readonly timeout?: Duration | undefined;
  /** Reports the progress of fetching `hadoop` and `zookeeper`, which does not count towards `timeout`. */
  readonly onProgress?: ((text: string) => void) | undefined;
}

export interface NameNodeEndpoint {
  /** `nn1` */
  readonly id: string;
  /** `127.70.1.11:9000` */
  readonly rpc: string;
  /** `http://127.70.1.11:50070`; the REST API is below `/webhdfs/v1`. */
  readonly webhdfs: string;
}

/** Addresses that any client on this machine can use. They never contain the lab's host names. */
export interface Endpoints {
  /** `hdfs://hdfs-cluster`, for clients that read `confDir`. */
  readonly fs: string;
  readonly nameNodes: readonly NameNodeEndpoint[];
  /** ZooKeeper's connect string. */
  readonly zookeeper: string;
}

export interface FaultOptions {
  /** End the fault after this time. Default: when it is healed. */
  readonly for?: Duration | undefined;
  /** The same as `for`, in milliseconds. */
  readonly forMs?: number | undefined;
}

export interface LinkOptions extends FaultOptions {
  /** Affect only the traffic from the first target to the second. */
  readonly oneWay?: boolean | undefined;
}

export interface JitterOptions extends FaultOptions {
  /** Add a random delay of up to this much. */
  readonly jitter?: Duration | undefined;
}

export interface FromOptions extends FaultOptions {
  /** Affect only these callers. Default: all. */
  readonly from?: Target | undefined;
}

/** The commands of `halab net`. The target `client` is every program outside the lab's hosts, such as your test. */
export interface NetFaults {
  /** Drop all traffic between `a` and `b`, without resets. */
  cut(a: Target, b: Target, options?: LinkOptions): Promise<FaultInForce>;
  isolate(target: Target, options?: LinkOptions): Promise<FaultInForce>;
  halves(a: Target, b: Target, options?: LinkOptions): Promise<FaultInForce>;
  /** `a` and `b` cannot reach each other, and both reach `over`. */
  bridge(a: Target, b: Target, options: FaultOptions & { readonly over: Target }): Promise<FaultInForce>;
  /** Make whole hosts unreachable. */
  dark(hosts: Target, options?: FaultOptions): Promise<FaultInForce>;
  delay(a: Target, b: Target, by: Duration, options?: LinkOptions & JitterOptions): Promise<FaultInForce>;
  /** `chance` is between 0 and 1. */
  loss(a: Target, b: Target, chance: number, options?: LinkOptions): Promise<FaultInForce>;
  bandwidth(a: Target, b: Target, bytesPerSecond: number, options?: LinkOptions): Promise<FaultInForce>;
  /** Refuse new connections. */
  refuse(target: Target, options?: FromOptions & { readonly port?: number | undefined }): Promise<FaultInForce>;
  /** Silence the connections that are open now; new ones work. */
  halfOpen(a: Target, b: Target, options?: FaultOptions): Promise<FaultInForce>;
  /** Make the targets' host names fail to resolve. With `ownName`, they also fail on those hosts. */
  unresolve(target: Target, options?: FromOptions & { readonly ownName?: boolean | undefined }): Promise<FaultInForce>;
  /** Give the targets' hosts new addresses. The old ones are silent by default. Needs Apache's daemons. */
  readdress(
    target: Target,
    options?: FaultOptions & { readonly old?: 'silent' | 'refusing' | undefined },
  ): Promise<FaultInForce>;
}

export interface DiskChange {
  readonly id: string;
  readonly paths: readonly string[];
}

/** The commands of `halab disk`. */
export interface DiskFaults {
  slow(target: Target, by: Duration, options?: JitterOptions): Promise<FaultInForce>;
  full(target: Target, options?: FaultOptions): Promise<FaultInForce>;
  readOnly(target: Target, options?: FaultOptions): Promise<FaultInForce>;
  failSync(target: Target, options?: FaultOptions): Promise<FaultInForce>;
  /** A kill loses what was not synced. */
  loseUnsynced(target: Target, options?: FaultOptions): Promise<FaultInForce>;
  /** Delete the storage of stopped processes. */
  wipe(target: Target): Promise<readonly DiskChange[]>;
  /** Damage the newest data file. */
  corrupt(target: Target): Promise<readonly DiskChange[]>;
  /** Delete a JournalNode's newest finalized segment. */
  dropSegment(target: Target): Promise<readonly DiskChange[]>;
}

export interface WaitOptions {
  /** Default: one minute with the `fast` profile, and more with longer timers: 189 s with Apache's. */
  readonly timeout?: Duration | undefined;
  /** Required in a federated lab. */
  readonly nameservice?: string | undefined;
  readonly signal?: AbortSignal | undefined;
}

export interface FailoverOptions extends WaitOptions {
  /** Default: the first standby. */
  readonly to?: string | undefined;
}

export interface KillActiveOptions {
  /** What halab kills. Default: `active`. */
  readonly target?: KillTarget | undefined;
  /** A line for bash that runs in place of halab's kill, in this process's working directory. */
  readonly with?: string | undefined;
  /** Where it runs: a host, an alias or `client`. Default: the active's host. */
  readonly on?: string | undefined;
  /** Default: 1. */
  readonly rounds?: number | undefined;
  /** For becoming ready, for the command, and for a failover. Default: two minutes each, more with long timers. */
  readonly timeout?: Duration | undefined;
  /** A round fails if its outage is longer. The remaining rounds still run. */
  readonly maxOutage?: Duration | undefined;
  /** Required in a federated lab. */
  readonly nameservice?: string | undefined;
  /** After an abort, the lab is restored before the call rejects. */
  readonly signal?: AbortSignal | undefined;
  readonly onProgress?: ((text: string) => void) | undefined;
}

export interface RestartOptions {
  /** A version, or a directory. Another minor release needs a prepared rolling upgrade. */
  readonly hadoop?: string | undefined;
  readonly zookeeper?: string | undefined;
}

export interface CheckOptions {
  /** Wait up to this long for the verdict `ready`. Default: do not wait. */
  readonly wait?: Duration | undefined;
  /** Default: every nameservice. */
  readonly nameservice?: string | undefined;
  readonly signal?: AbortSignal | undefined;
}

export interface EventOptions {
  /** Milliseconds since 1970; 0 includes all that rotation has kept. Default: the time of the call. */
  readonly since?: number | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** A lab that `startLab` has started. Methods on processes resolve with the ids of those that they affected. */
export interface RunningLab extends RehearsalGaps, AsyncDisposable {
  readonly dir: string;
  /** Holds core-site.xml, hdfs-site.xml and zoo.cfg for clients. */
  readonly confDir: string;
  readonly endpoints: Endpoints;
  /** The environment for a client process: HADOOP_CONF_DIR, the endpoints, and `halab` on the PATH. */
  readonly env: Environment;
  /** What the lab changed or ignored in the configuration. */
  readonly warnings: readonly string[];

  /** Resolves with the id of a NameNode once it has acknowledged a write. */
  waitForActive(options?: WaitOptions): Promise<string>;
  /**
   * Graceful failover, as `hdfs haadmin -failover`; by default to the first standby. Resolves with the new active.
   * Given only an id, it makes that NameNode active unless it already is.
   */
  failover(options?: FailoverOptions | string): Promise<string>;
  /** Times a failover under load and restores the lab, as `halab kill-active`. Resolves whatever the verdict. */
  killActive(options?: KillActiveOptions): Promise<KillActiveResult>;
  status(): Promise<LabStatus>;
  /** Whether HDFS would come back if the active NameNode died now, as `halab check`. Resolves whatever the verdict. */
  check(options?: CheckOptions): Promise<Readiness & RehearsalGaps & StubGaps>;
  /** Events in time order, until the lab stops or the signal aborts. It throws if an event file is damaged. */
  events(options?: EventOptions): AsyncGenerator<StampedEvent, void, void>;
  /** The last 16 MiB of the log of one process, or of several in turn. Rejects if a log is damaged. */
  logs(target: Target): Promise<string>;

  /** SIGKILL. With `powerLoss`, whole hosts become unreachable and lose what they had not synced. */
  kill(target: Target, options?: { readonly powerLoss?: boolean | undefined }): Promise<readonly string[]>;
  /** SIGSTOP. */
  pause(target: Target): Promise<readonly string[]>;
  resume(target: Target): Promise<readonly string[]>;
  /** SIGTERM: an orderly stop of these processes, as `halab stop`. */
  terminate(target: Target): Promise<readonly string[]>;
  start(target: Target): Promise<readonly string[]>;
  /** With a release, moves Apache's daemons to it, as `halab restart --hadoop`. */
  restart(target: Target, options?: RestartOptions): Promise<readonly string[]>;
  /** Hold NameNodes in a state until it is healed. Resolves when clients can observe the state. */
  hold(state: HeldState, options?: FaultOptions & { readonly target?: Target | undefined }): Promise<FaultInForce>;
  /** With `kerberos`: rotates the daemons' key, and withholds it from these roles' keytabs until the fault ends. */
  staleKeytab(target: Target, options?: FaultOptions): Promise<FaultInForce>;
  /**
   * Expire the ZooKeeper sessions of ZKFCs, of every `client`, or with these ids: bigints, or hexadecimal or decimal
   * text. Resolves with the ids of the ZKFCs, and those of the other sessions in hexadecimal.
   */
  expire(target: string | bigint | readonly (string | bigint)[]): Promise<readonly string[]>;
  readonly net: NetFaults;
  readonly disk: DiskFaults;
  /** Move the wall clock by a positive or negative number of milliseconds. */
  stepClock(target: Target, byMs: number, options?: FaultOptions): Promise<FaultInForce>;
  /** Inject a fault given as data. Its parties are process ids, host names, `client` or `*`. */
  inject(fault: Fault, options?: FaultOptions): Promise<FaultInForce>;
  /** End these faults. Without arguments: end all faults, resume paused processes and start killed ones. */
  heal(...faults: readonly (FaultInForce | string)[]): Promise<void>;

  /** Stop every process and remove the temporary directory. It can be called more than once. */
  stop(): Promise<void>;
}
