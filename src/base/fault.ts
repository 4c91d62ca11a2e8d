/**
 * The one vocabulary of faults, as data: what the command line, a drill's YAML, the dashboard's keys and the
 * simulator's storms all say. A fault here lasts until it is healed or its time is up; what happens at one moment
 * (kill, wipe, expire) is a verb of the Arena. Each kind has a descriptor in fault-kinds/, and fault-policy.ts
 * combines their effects on one connection, disk or clock. `host/live`, `host/sim` and the relay apply the result.
 *
 * A party is a role's id (`nn1`), a host's name (`m1`: every role on it), `client` (the programs outside all hosts,
 * without halab's probes), or `*` (everybody, clients and probes too).
 * Names whose meaning moves (`active`) are looked up before a fault is made. A fault between hosts never parts two
 * roles of one host; one that names a role does.
 */
export type Party = string;

interface Between {
  readonly from: readonly Party[];
  readonly to: readonly Party[];
  /** Only what goes from `from` to `to`; default: both ways. */
  readonly oneWay?: boolean;
}

export type NetworkFault =
  /**
   * Nothing gets through: no reset, no refusal. A connect waits for its time-out; what TCP would send again goes on
   * after the healing. Halves, a bridge, a host that is dark or isolated are all lists of cuts.
   */
  | ({ readonly type: 'cut' } & Between)
  | ({ readonly type: 'delay'; readonly delayMs: number; readonly jitterMs?: number } & Between)
  /** A chance (0..1) that a piece is lost; TCP sends it again after 200 ms, 400 ms, …: the stream stalls. */
  | ({ readonly type: 'loss'; readonly chance: number } & Between)
  | ({ readonly type: 'bandwidth'; readonly bytesPerSecond: number } & Between)
  /** Connections to `to` are refused, as if nothing listened there; those that are open stay. */
  | { readonly type: 'refuse'; readonly from: readonly Party[]; readonly to: readonly Party[]; readonly port?: number }
  /**
   * Connections that are open when this begins stay open and silent, both ways; new ones are fine. When it ends, the
   * silent ones are reset: what a firewall does that forgot them.
   */
  | { readonly type: 'halfOpen'; readonly from: readonly Party[]; readonly to: readonly Party[] }
  /**
   * The names of the hosts in `to` (a role stands for its host) do not resolve for `from`. A host still resolves its
   * own name, unless `ownName` is set. Addresses, open connections and addresses that a process has cached keep
   * working.
   */
  | {
      readonly type: 'unresolved';
      readonly from: readonly Party[];
      readonly to: readonly Party[];
      readonly ownName?: boolean;
    };

interface On {
  readonly on: readonly Party[];
}

export type DiskFault =
  /** Every write and sync takes so much longer. */
  | ({ readonly type: 'slowDisk'; readonly delayMs: number; readonly jitterMs?: number } & On)
  /** Writes fail: no space is left. */
  | ({ readonly type: 'fullDisk' } & On)
  /** Writes fail: read-only file system. */
  | ({ readonly type: 'readOnlyDisk' } & On)
  /** Writes go well, every sync fails. */
  | ({ readonly type: 'failingSync' } & On)
  /** What is written and not synced is gone when the process is killed, as at a power loss. */
  | ({ readonly type: 'unsyncedLost' } & On);

/** The wall clock stands off by so much (a step, there and, when it is healed, back); monotonic time is not touched. */
type ClockFault = { readonly type: 'clock'; readonly byMs: number } & On;

/** The states in which a NameNode can be held. lab/guide/faults.md describes what clients see in each. */
export const HELD_STATES = ['no-active', 'startup', 'safe-mode', 'unresponsive', 'lost-reply'] as const;
export type HeldState = (typeof HELD_STATES)[number];

/** The NameNodes in `on` enter a state and stay in it. Other roles ignore this fault. */
export type HoldFault = { readonly type: 'hold'; readonly state: HeldState } & On;

/** The HDFS daemons' key is rotated, and the keytabs of these roles lack the new key until the fault ends. */
type KeytabFault = { readonly type: 'staleKeytab' } & On;

export type ProcessFault = ClockFault | HoldFault | KeytabFault;

/** What an address does once its host has left it: drop packets, or refuse and reset connections. */
export const OLD_ADDRESS_MODES = ['silent', 'refusing'] as const;
export type OldAddressMode = (typeof OLD_ADDRESS_MODES)[number];

/** The hosts in `on` (a role stands for its host) get new addresses under the same names. `old` defaults to silent. */
export type AddressFault = { readonly type: 'readdress'; readonly old?: OldAddressMode } & On;

export type Fault = NetworkFault | DiskFault | ProcessFault | AddressFault;

export type FaultType = Fault['type'];

export type FaultOf<T extends FaultType> = Extract<Fault, { type: T }>;

/** One that is in force. Times are the wall clock's, milliseconds since 1970. */
export interface FaultInForce {
  /** Short, unique within a lab: `f1`. */
  readonly id: string;
  readonly fault: Fault;
  readonly sinceMs: number;
  /** It ends by itself then. */
  readonly untilMs?: number;
}
