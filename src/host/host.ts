/**
 * The world as a role sees it. A role never imports node:net, node:fs, timers, Date or Math.random: it is handed a
 * Host. `host/live` is Node on a real machine; `host/sim` is a seeded, virtual one in which whole clusters run in one
 * thread.
 *
 * Calling order, for both hosts: no callback ever runs inside the call that registered it; callbacks never overlap (one
 * thread); what a stream delivers arrives in order, after `onOpen`, and `onClose` is the last callback of a stream,
 * called exactly once.
 */
import type { Endpoint } from '../base/endpoint.js';
import type { LabEvent, TraceEvent } from '../base/events.js';
import type { Hold } from '../base/fault-policy.js';
import type { Random } from '../base/prng.js';

export type { Endpoint } from '../base/endpoint.js';

export interface Host {
  /** The instance's name in logs, events and reports: `zk1`, `jn2`, `nn1`, `zkfc1`, or `client-…`. */
  readonly id: string;
  readonly clock: Clock;
  readonly net: Net;
  readonly disk: Disk;
  readonly random: Random;
  readonly log: Log;
  readonly exec: Exec;
  /** What happened, past tense, for people and checks: rare enough to write each one down. */
  emit(event: LabEvent): void;
  /**
   * Per-operation facts for the simulator's checks; undefined when live, so write `host.trace?.({...})` (costs nothing
   * live).
   */
  readonly trace: ((event: TraceEvent) => void) | undefined;
  /**
   * Whether this lower-case name is one of the lab's or this machine's. It asks no resolver and ignores faults. Absent
   * outside a live lab, where the names of a cluster are not known.
   */
  readonly isLocalName?: ((name: string) => boolean) | undefined;
  /** How this client authenticates to a Kerberized cluster. Absent under simple authentication. */
  readonly credentials?: Credentials | undefined;
  /** The `hold` faults that name this process. Absent outside a lab. */
  readonly holds?: Holds | undefined;
  /** What this process takes of its machine, in bytes, for who watches it; absent where it is simulated. */
  readonly memory?: () => Memory;
  /** The same of processors and collectors; loads are since the last look. */
  readonly machine?: () => Machine;
  /** Files and connections that this process has open, and may have; undefined where the system does not say. */
  readonly openFiles?: () => { readonly count: number; readonly limit: number } | undefined;
  /**
   * The role cannot go on (disk failed, fatal protocol state): the live host logs, flushes and exits the process with
   * this code; the simulated host crashes the machine's process. Nothing of the role runs afterwards. `cause`
   * is the error that led to the exit; its code is published in the RoleStopped event.
   */
  exit(code: number, reason: string, cause?: unknown): void;
}

export type Credentials = KerberosCredentials | TokenCredentials;

export interface KerberosCredentials {
  readonly type: 'kerberos';
  /** Begins a GSSAPI exchange with a service, `hdfs` or `HTTP`. Its first challenge is empty. */
  gssapi(service: string): SaslClient;
}

/** A delegation token. */
export interface TokenCredentials {
  readonly type: 'token';
  readonly identifier: Buffer;
  readonly password: Buffer;
}

export interface SaslClient {
  /** The token that answers the server's. It may be empty. Rejects LabError `AUTH_FAILED`. */
  answer(challenge: Buffer): Promise<Buffer>;
}

export interface Holds {
  current(): readonly Hold[];
  /**
   * Registers the process's one listener, which is called when `current` may have changed. Injecting or healing a fault
   * completes when the listener's promise resolves.
   */
  onChange(listener: () => Promise<void>): void;
}

export interface Memory {
  readonly heapUsed: number;
  readonly heapTotal: number;
  readonly heapLimit: number;
  /** Beside the heap: what buffers hold. */
  readonly external: number;
  /** Of the whole process. */
  readonly resident: number;
}

export interface Machine {
  readonly pid: number;
  readonly hostName: string;
  /** On its networks. */
  readonly addresses: readonly string[];
  /** Whose process it is, and that one's home. */
  readonly user: string;
  readonly home: string;
  /** Where it was started, and where files go that nobody keeps. */
  readonly directory: string;
  readonly temporary: string;
  /** `Linux`, `6.1.0`, `amd64`: as Java names them. */
  readonly system: string;
  readonly release: string;
  readonly arch: string;
  /** Node's version. */
  readonly runtime: string;
  readonly processors: number;
  readonly loadAverage: number;
  readonly memoryBytes: number;
  readonly freeBytes: number;
  /** Of this process, since its start. */
  readonly cpuTimeUs: number;
  /** 0 to 1, of all processors. */
  readonly systemLoad: number;
  readonly processLoad: number;
  readonly collectors: readonly Collector[];
  /** Lines of its log. */
  readonly logged: Readonly<Record<'info' | 'warn' | 'error', number>>;
  /** How often the process stood still, as long as is worth a word or a warning: counted by who watches for it. */
  readonly pauses: { short: number; long: number; totalMs: number };
}

/** A garbage collector, counted since somebody first looked. */
export interface Collector {
  readonly name: string;
  readonly runs: number;
  readonly timeMs: number;
  /** The latest, if there was one; since the start of the process. */
  readonly last?: { readonly startMs: number; readonly tookMs: number } | undefined;
}

export interface Clock {
  /** Monotonic milliseconds since an arbitrary start; may be fractional. For time-outs and durations. */
  nowMs(): number;
  /** Milliseconds since 1970, integer. For what is stored or shown: mtime, ctime, log stamps. */
  wallMs(): number;
  /** Calls once after `delayMs` (>= 0). */
  after(delayMs: number, callback: () => void): Timer;
  /**
   * Like `after`, for a timer that only reports progress. The simulator draws no random jitter for it, so it does not
   * change the run that a seed produces. Where it is absent, use `after`.
   */
  afterExactly?(delayMs: number, callback: () => void): Timer;
  /** Calls every `periodMs`; the first time after one period. */
  every(periodMs: number, callback: () => void): Timer;
  /** Calls once what is at hand now has been handled: the place to flush a batch. Not cancellable. */
  soon(callback: () => void): void;
}

/** For shells and clients, which may wait. A machine sets a timer. */
export function sleep(clock: Pick<Clock, 'after'>, delayMs: number): Promise<void> {
  return new Promise((resolve) => void clock.after(delayMs, resolve));
}

export interface Timer {
  /** Idempotent; the callback does not run afterwards. */
  cancel(): void;
}

export interface Net {
  /**
   * Resolves once bound; rejects LabError `ADDRESS_IN_USE` / `ADDRESS_NOT_AVAILABLE` naming address and port. With
   * `tls` a stream is accepted when its handshake is over; simulated hosts speak in the clear.
   */
  listen(
    endpoint: Endpoint,
    accept: (stream: Stream) => StreamHandler,
    options?: { readonly tls?: TlsServer | undefined },
  ): Promise<Listener>;
  /**
   * Opens a byte stream. Returns at once; `handler.onOpen` or `handler.onClose(error)` follows. Errors are LabError
   * with code `CONNECT_REFUSED`, `CONNECT_TIMEOUT`, `HOST_UNKNOWN`, `HOST_UNREACHABLE`, `CONNECTION_RESET`.
   */
  connect(endpoint: Endpoint, options: ConnectOptions, handler: StreamHandler): Stream;
  /** Addresses of a name, first choice first; rejects LabError `HOST_UNKNOWN`. */
  resolve(name: string): Promise<readonly string[]>;
  /** For a host that shares its address, so that only ports identify it: its ports, by configured port. */
  sharedPorts?(name: string): ReadonlyMap<number, number> | undefined;
}

export interface ConnectOptions {
  readonly timeoutMs: number;
  /** Where a name has several addresses, each attempt in a row takes the next of them; 0, the first, is the usual. */
  readonly attempt?: number;
  /**
   * Look the name up for this connection. By default a name that resolved when the process started keeps its address,
   * because Apache's servers resolve their configured peers once. This matters only under the fault `unresolved`.
   */
  readonly lookUp?: boolean;
  readonly tls?: TlsClient | undefined;
}

/** All keys and certificates are PEM. */
export interface TlsSettings {
  /** Undefined: a client without a name. */
  readonly key: string | undefined;
  /** That of the key first. */
  readonly certificates: readonly string[];
  /** Undefined: those that everybody trusts. */
  readonly trusted: readonly string[] | undefined;
  readonly protocols: readonly string[];
  /** In OpenSSL's names; undefined: the usual ones. */
  readonly ciphers?: string | undefined;
}

export interface TlsServer extends TlsSettings {
  readonly clientAuth: 'need' | 'want' | 'none';
  /** Whoever does not begin with a handshake is served in the clear. */
  readonly alsoPlain: boolean;
  /** A certificate has to name the host that it comes from. */
  readonly checksHost: boolean;
  /** Told of handshakes that failed. */
  readonly refused?: (from: Endpoint, why: string) => void;
}

export interface TlsClient extends TlsSettings {
  /** The server's certificate has to name the host that was asked for. */
  readonly checksHost: boolean;
}

export interface Listener {
  readonly endpoint: Endpoint;
  /** Stops accepting; streams already open stay. */
  close(): Promise<void>;
}

export interface StreamHandler {
  /** Only for streams made by `connect`. */
  onOpen?(): void;
  /** The chunk is the receiver's to keep. */
  onData(chunk: Buffer): void;
  /** `queuedBytes` has fallen below the low mark after having been above the high one (see Stream.write). */
  onDrain?(): void;
  /**
   * The peer sends no more, but may still read: whoever has this goes on writing, and calls `end` in the end. Without
   * it the stream is over as soon as the last bytes have been answered. Between simulated hosts an end is always both.
   */
  onPeerEnd?(): void;
  /** The stream is over, in both directions. `error` is undefined after an orderly end by either side. */
  onClose(error: Error | undefined): void;
}

export interface Stream {
  readonly local: Endpoint;
  readonly remote: Endpoint;
  /** The subject of the certificate that the peer has shown, where there is TLS: `CN=alice,O=lab`. */
  readonly peerName?: string | undefined;
  /**
   * Bytes written and not yet taken by the network. A sender that cares holds back above 1 MiB until `onDrain` (256
   * KiB).
   */
  readonly queuedBytes: number;
  /**
   * Queues bytes; the host sends what was written during one turn as one piece. The bytes must not change afterwards.
   */
  write(bytes: Uint8Array): void;
  /** Stops / restarts `onData`, so that a slow receiver pushes back on the sender. */
  pause(): void;
  resume(): void;
  /** Sends what is queued, then closes. */
  end(): void;
  /** Closes at once, dropping what is queued; the peer sees a reset or an end. */
  destroy(): void;
}

/**
 * Paths are absolute, `/`-separated; a live host may map them below a directory (a lab's host has a root of its own).
 * Failures reject with LabError `DISK_FULL`, `DISK_FAILED`, `NOT_FOUND`, `LOCKED`, `CORRUPT`, naming the path.
 */
export interface Disk {
  /** An append-only file; creates it if absent. The first sync, or its end, makes the new name durable. */
  openAppend(path: string, options?: AppendOptions): Promise<AppendFile>;
  /** Whole content, or undefined if absent. */
  readFile(path: string): Promise<Buffer | undefined>;
  /** Part of a file: up to `length` bytes from `offset` (fewer at the end); rejects NOT_FOUND. */
  readRange(path: string, offset: number, length: number): Promise<Buffer>;
  /** For many reads of one file: it goes on although the file is renamed or removed. Rejects NOT_FOUND. */
  openRead(path: string): Promise<ReadFile>;
  /**
   * Replaces the file durably: temporary file, sync, rename, sync of the directory. Either the old or the new survives
   * a crash.
   */
  writeFile(path: string, bytes: Uint8Array): Promise<void>;
  /** Names in a directory, sorted; undefined if it is absent. */
  list(path: string): Promise<readonly string[] | undefined>;
  stat(path: string): Promise<FileStatus | undefined>;
  makeDirectory(path: string): Promise<void>;
  /** Atomic and durable when it resolves. */
  rename(from: string, to: string, options?: NameOptions): Promise<void>;
  /** A second name for a file: whoever replaces or removes one leaves the other as it is. Rejects NOT_FOUND. */
  link(from: string, to: string, options?: NameOptions): Promise<void>;
  /** File or whole directory; absent is fine. */
  remove(path: string, options?: NameOptions): Promise<void>;
  /** Of the file system that holds the path. Rejects NOT_FOUND. */
  space(path: string): Promise<Space>;
  /**
   * Takes `path` as an exclusive lock file that dies with the process (stale ones are taken over).
   * Rejects LOCKED, naming the holder where known.
   */
  lock(path: string): Promise<{ release(): Promise<void> }>;
}

/** What is neither used nor available is kept for root. */
export interface Space {
  readonly capacityBytes: number;
  readonly usedBytes: number;
  /** To a user's files. */
  readonly availableBytes: number;
}

export interface FileStatus {
  readonly kind: 'file' | 'directory';
  readonly size: number;
  /** Milliseconds since 1970; absent where it is simulated. */
  readonly modifiedMs?: number;
}

/**
 * `lazy`: a file's new name, or its end, is not synced: the death of the process leaves it, a loss of power may undo
 * it.
 */
export interface NameOptions {
  readonly lazy?: boolean;
}

export interface AppendOptions extends NameOptions {
  /**
   * The file is longer than it need be, by zeros that nothing here counts, and grows by so much at a time. A simulated
   * one is not.
   */
  readonly roomBytes?: number;
  /**
   * Once it is written to often, this byte is written ahead of its end until it is closed: a sync within what is there
   * costs half as much as one that makes a file longer. A crash leaves them there. Not in a simulated one.
   */
  readonly padding?: number;
  /** Whoever appends waits for a sync each time: to write and to sync are one step then. */
  readonly synced?: boolean;
}

export interface ReadFile {
  /** When it was opened. */
  readonly size: number;
  /** Up to `length` bytes from `offset`: fewer only at the end. */
  read(offset: number, length: number): Promise<Buffer>;
  close(): Promise<void>;
}

export interface AppendFile {
  /** Bytes appended, synced or not. */
  readonly size: number;
  /**
   * Queues bytes behind what is there; order is kept; failures surface at the next `sync`. The bytes must not change
   * until a `settle` or `sync` behind it has resolved.
   */
  append(bytes: Uint8Array): void;
  /** As append, but in place of what stands from `offset` on, which must not be longer than `bytes`. */
  replaceEnd(offset: number, bytes: Uint8Array): void;
  /** Resolves when the system has all that was appended before the call: the death of the process does not lose it. */
  settle(): Promise<void>;
  /** Resolves when everything appended before the call is durable, and a new file's name. Calls coalesce. */
  sync(): Promise<void>;
  read(offset: number, length: number): Promise<Buffer>;
  /** Cuts the file to `size`, durably. */
  truncate(size: number): Promise<void>;
  close(): Promise<void>;
}

/** The words of log4j for what a log lets through. */
export const LOG_THRESHOLDS = ['ALL', 'TRACE', 'DEBUG', 'INFO', 'WARN', 'ERROR', 'FATAL', 'OFF'] as const;
export type LogThreshold = (typeof LOG_THRESHOLDS)[number];

/** One line of a role's log: WARN and above are shown to people who did not ask. */
export interface Log {
  /** May be changed at any time; undefined: nobody can. */
  threshold?: LogThreshold;
  debug(message: string): void;
  info(message: string): void;
  warn(message: string): void;
  error(message: string): void;
}

/** Whether it is worth the while to say what each call does. */
export const tellsEverything = ({ threshold }: Log): boolean =>
  threshold !== undefined && LOG_THRESHOLDS.indexOf(threshold) <= LOG_THRESHOLDS.indexOf('DEBUG');

/** Child processes: only fencing uses them. */
export interface Exec {
  run(command: {
    readonly file: string;
    readonly args: readonly string[];
    /** Added to the role's own environment. */
    readonly env: Readonly<Record<string, string>>;
    readonly onStdout: (line: string) => void;
    readonly onStderr: (line: string) => void;
    /** Absent: no limit. On expiry the child is killed and the promise rejects LabError `EXEC_TIMEOUT`. */
    readonly timeoutMs?: number;
  }): Promise<{ readonly exitCode: number }>;
}
