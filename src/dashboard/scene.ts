/** What a source gives the screens. A live lab, a running drill and a recording all produce a scene. */
import type { FileDamage } from '../base/file-damage.js';
import type { Inspection } from '../cluster/inspect/inspection.js';
import type { LogLine } from '../cluster/process/logs.js';
import type { Unavailable } from '../cluster/status.js';
import type { OutageList } from '../report/outages.js';
import type { ClientView } from '../report/result.js';
import type { Failover } from '../account/failover.js';
import type { DrillView } from './drill-view.js';
import type { History } from './history/history.js';
import type { ServiceObservation } from './history/outages.js';
import type { SimAction } from './sim/script.js';

export interface ReplayState {
  readonly run: string;
  readonly fromMs: number;
  readonly toMs: number;
  readonly paused: boolean;
  /** A multiple of real time. */
  readonly speed: number;
  /** The figures that `halab show` prints, which replace the dashboard's own for a finished failover. */
  readonly failovers: readonly Failover[];
  readonly client: ClientView | undefined;
  /** The summary of an incident that was reconstructed from logs. Such a recording may lack any role or event. */
  readonly incident: string | undefined;
  /** It was recorded from the polls of a watched cluster. */
  readonly isPolled: boolean;
}

/** Where a simulation stands. Times are virtual, and count from the boot of its hosts. */
export interface SimTime {
  readonly seed: number;
  /** When the cluster was ready. No rewind goes further back. */
  readonly startMs: number;
  readonly atMs: number;
  /** The furthest time that has been reached, or that of the last action. */
  readonly endMs: number;
  readonly paused: boolean;
  /** A multiple of real time. Infinity is as fast as possible. */
  readonly speed: number;
  /** The destination of a jump that is under way. */
  readonly seekingMs?: number | undefined;
  /** Set while a rewind is under way: the share of the run that has been repeated. */
  readonly rewound?: number | undefined;
  /** It is running until the next main event or promotion. */
  readonly isSkipping: boolean;
  /** Time stands still for a moment, because a failover has reached another phase. */
  readonly isDwelling?: boolean;
  /** A command waits for time to pass. */
  readonly isBusy: boolean;
  /** Why it has stopped by itself. */
  readonly notice?: string | undefined;
  /** Those after `atMs` run when their time comes. */
  readonly actions: readonly SimAction[];
}

export interface WatchedEndpoint {
  readonly role: string;
  /** `host:port`. */
  readonly address: string;
  /** What is read there, such as `HTTP /jmx`. */
  readonly protocol: string;
  readonly unavailable?: Unavailable | undefined;
  readonly detail?: string | undefined;
}

/** A real cluster that is only read. */
export interface Watched {
  /** Every address that is contacted. */
  readonly endpoints: readonly WatchedEndpoint[];
  readonly pollMs: number;
}

/** A period in which the dashboard's process was stopped, and so neither wrote nor polled. */
export interface Suspension {
  readonly fromMs: number;
  readonly toMs: number;
}

export interface Scene {
  readonly history: History;
  /** The wall clock, or the position in a recording. */
  readonly nowMs: number;
  readonly replay?: ReplayState | undefined;
  readonly sim?: SimTime | undefined;
  readonly watched?: Watched | undefined;
  readonly drill?: DrillView | undefined;
  /** The dashboard's own writer, while it runs. */
  readonly writer?: { readonly lost: number } | undefined;
  /** Undefined for a recording. */
  readonly inspection?: Inspection | undefined;
  readonly logs: readonly LogLine[];
  readonly suspensions?: readonly Suspension[];
  /** What the lab or the recording has stored about its outages. It takes precedence over the history. */
  readonly observed?: readonly ServiceObservation[];
  /** Of the files behind the history. */
  readonly damage?: readonly FileDamage[];
  /** Of the files behind `logs`. */
  readonly logDamage?: readonly FileDamage[] | undefined;
  /** The outages that had ended when the dashboard opened. Reading them yields a `list` or an `error`. */
  readonly earlier?: { readonly untilMs: number; readonly list?: OutageList; readonly error?: string } | undefined;
}

export const wasSuspended = ({ suspensions = [] }: Scene, fromMs: number, toMs: number): boolean =>
  suspensions.some((each) => each.fromMs < toMs && each.toMs > fromMs);

/** An entry of the Drills view. */
export interface CatalogItem {
  readonly kind: 'drill' | 'run';
  /** The drill's name or the run's id. */
  readonly name: string;
  readonly title: string;
  readonly lesson: string;
  readonly outcome?: string;
}

/** Whether events were derived from polls, so that times are coarse and the absence of an event says nothing. */
export const isPolled = ({ replay, watched }: Scene): boolean => watched !== undefined || replay?.isPolled === true;

/** Only a `live` lab, which may be simulated, can be changed. */
export const modeOf = ({ replay, watched }: Scene): 'live' | 'replay' | 'watched' =>
  watched !== undefined ? 'watched' : replay !== undefined ? 'replay' : 'live';
