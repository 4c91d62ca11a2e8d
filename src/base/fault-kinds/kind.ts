/** The descriptor of a kind of fault. CONTRIBUTING.md has the recipe for adding one. */
import type { ClusterMap, MappedRole } from '../cluster-map.js';
import type { Place } from '../fault-parties.js';
import type { Fault, HeldState, NetworkFault, OldAddressMode, Party } from '../fault.js';
import type { Random } from '../prng.js';

/** A descriptor for each kind in the union `F`. */
export type KindsOf<F extends Fault> = { readonly [T in F['type']]: FaultKind<Extract<F, { type: T }>> };

export type FaultKind<F extends Fault = Fault> = Description<F> & Application<F>;

/** Every field is required, so that a new kind inherits no answer by omission. */
interface Description<F extends Fault> {
  /** The colour of its band in a report. */
  readonly family: 'network' | 'disk' | 'clock';
  /** What is wrong with its values, or with its use on this cluster. The parties have been checked. */
  check(fault: F, map: ClusterMap): Objection | undefined;
  /** Its name without the targets: `200 ms latency`. */
  name(fault: F): string;
  /** The text that follows the name. `list` formats a list of parties. */
  targets(fault: F, list: (parties: readonly Party[]) => string): string;
  /** A root cause in `status` and `check`. `a` lists the parties in `on` or `from`, and `b` those in `to`. */
  clause(a: string, b: string, fault: F): string;
  /** The cause of a failover in the playground. */
  readonly sentence: Readonly<Record<'en' | 'zh', (a: string, b: string) => string>>;
  /** The kinds of role that receive it. It has no effect on other roles among its parties. */
  readonly receivers: readonly MappedRole['kind'][] | 'all';
  /** The kinds of role whose own work it can stop or delay, which a failover's account may then blame on it. */
  readonly impairs: readonly MappedRole['kind'][];
  /** Its effect on reachability. */
  readonly link: LinkEffect<F> | 'none';
  /** How random fault schedules draw it. Changing a draw changes the runs of existing seeds. */
  readonly draws: Draws<F> | 'never';
}

export interface Objection {
  readonly code: 'USAGE' | 'UNSUPPORTED';
  readonly reason: string;
  readonly remedy?: string;
}

export type RuntimeName = 'halab' | 'apache' | 'simulator';

/** A Refusal explains why a runtime rejects a kind of fault. */
export interface Refusal {
  /** The subject of "cannot be applied to": `disk faults`. */
  readonly what: string;
  readonly because?: string;
  readonly remedy?: string;
}

/** An effect is a mechanism of the runtimes. fault-policy.ts combines the faults that share one. */
interface Effects<F extends Fault> {
  /** Delays or drops the traffic between the parties. */
  link: { worsenLink(state: LinkState, fault: F): LinkState };
  /** Refuses new connections. */
  refusal: { refuses(fault: F, caller: Place, called: Place, port: number): boolean };
  /** Silences the open connections between the parties, and resets them when the fault ends. */
  silence: unknown;
  /** Makes lookups of the host of `places` fail. */
  names: { hides(fault: F, asker: Place, places: readonly Place[]): boolean };
  /** Gives the parties' hosts new addresses, and breaks their open connections (base/moved-hosts.ts). */
  address: { oldAddress(fault: F): OldAddressMode };
  disk: { worsenDisk(state: DiskState, fault: F): DiskState };
  clock: { offsetMs(fault: F): number };
  hold: { heldState(fault: F): HeldState };
  /** Rotates the Kerberos key, and withholds it from the parties' keytabs. */
  keytab: unknown;
}

/** The effects that each runtime implements. Add one here only together with its code in that runtime. */
interface Implemented extends Record<RuntimeName, keyof Effects<Fault>> {
  /** host/live/faults.ts */
  halab: 'link' | 'refusal' | 'silence' | 'names' | 'disk' | 'clock' | 'hold';
  /** The relay, a JVM's hosts file, and cluster/kerberos/realm.ts. */
  apache: 'link' | 'refusal' | 'silence' | 'names' | 'address' | 'keytab';
  /** host/sim/fault-table.ts */
  simulator: 'link' | 'refusal' | 'silence' | 'names' | 'disk' | 'clock' | 'hold';
}

/** Two effects need a fault with two sides. */
type EffectFor<F> =
  Exclude<keyof Effects<Fault>, 'link' | 'silence'> | (F extends NetworkFault ? 'link' | 'silence' : never);

/** A kind has one effect, and can claim support only in the runtimes that implement that effect. */
type Application<F extends Fault> = {
  [E in keyof Effects<F>]: Effects<F>[E] & {
    readonly effect: E;
    readonly support: { readonly [R in RuntimeName]: Refusal | (E extends Implemented[R] ? true : never) };
  };
}[EffectFor<F>];

export interface LinkState {
  /** Nothing gets through in this direction. */
  readonly cut: boolean;
  readonly delayMs: number;
  readonly jitterMs: number;
  /** 0..1 */
  readonly loss: number;
  readonly bytesPerSecond: number | undefined;
}

export interface DiskState {
  readonly failure: 'full' | 'readOnly' | undefined;
  readonly failingSync: boolean;
  readonly delayMs: number;
  readonly jitterMs: number;
  readonly unsyncedLost: boolean;
}

/** `degraded`: it works, with a delay. `unknown`: the evidence does not show whether it works. */
export type Level = 'degraded' | 'unknown' | 'failed';

export interface LinkEffect<F extends Fault> {
  /** Undefined if the fault does not affect this call. */
  level(fault: F, call: Call): Level | undefined;
  /** What a readiness finding says of the caller. `{}` stands for the called role. */
  readonly phrase: string;
  /** Of two equally bad problems of a link, readiness reports the one with the lower rank. */
  readonly rank: number;
  /** Whether it always acts only from `from` to `to`. */
  readonly isDirected: boolean;
}

/** A Call is one process's use of another, as one fault sees it. reachability.ts describes the caller's needs. */
export interface Call {
  readonly caller: Place;
  readonly called: Place;
  /** All processes on the called host. */
  readonly neighbours: readonly Place[];
  readonly ports: readonly number[];
  readonly isNew: boolean;
  readonly looksUp: boolean;
  /** The caller started before the fault began. */
  readonly isCallerOlder: boolean;
  /** The caller may have a connection that is older than the fault. */
  readonly mayBeConnected: boolean;
  /** The level of the packet loss of all faults together. */
  lossLevel(): Level;
  /** The level of the latency of all faults together. */
  latencyLevel(): Level;
}

export interface Draws<F extends Fault> {
  /** For a drill's `storm` step. */
  storm(site: StormSite, random: Random): F;
  /** For the campaigns of `halab sim`. */
  campaign(site: CampaignSite, random: Random): F;
}

/** The parties that a storm has drawn for its next fault. */
interface StormSite {
  readonly role: string;
  readonly host: string;
  /** `on` and `from` are each the role or its host. */
  readonly on: readonly Party[];
  readonly from: readonly Party[];
  /** Another host, or `*` if there is none. */
  readonly to: readonly Party[];
}

/** The victim of a campaign's next fault. */
interface CampaignSite {
  readonly role: string;
  readonly host: string;
  /** The victim's host if faults may be injected there, otherwise another. */
  readonly machine: string;
  /** The host that the victim is about to call, if the fault follows such an event. */
  readonly peer: string | undefined;
  /** These draw a random party. */
  anyRole(): string;
  otherHost(): string;
}
