/** LabFold follows the outages of all nameservices through any number of a lab's events and fault changes. */
import { foldEntry, foldEvent } from '../../account/account.js';
import type { Outage } from '../../account/outage.js';
import { mappedServices, type ClusterMap } from '../../base/cluster-map.js';
import type { StampedEvent } from '../../base/events.js';
import { isLabBoundary } from '../../base/lab-boundary.js';
import type { FaultRecord } from '../../cluster/state/fault-history.js';
import type { Service } from './clients.js';
import { withAccount } from './in-order.js';
import { freshService } from './outages.js';
import { stateBeforeDown, type UnmarkedStop } from './unmarked-stop.js';

export type LabInput = FaultRecord | StampedEvent;

/** A service copies its outages with each new one, so the older ones are set aside in parts. */
interface Folded {
  readonly service: Service;
  readonly older: readonly (readonly Outage[])[];
}

/** Plain data, so that a fold can be stored and continued. */
export interface FoldState {
  folds: readonly Folded[];
  /** Undefined once the lab has recorded a start or a stop. */
  unmarked: UnmarkedStop<readonly Folded[]> | undefined;
}

/** A service revises at most this many of its latest outages. */
const REVISED = 2;
const PART = 64;

function withInput(folded: Folded, input: LabInput): Folded {
  const { service: before, older } = folded;
  const account = 'type' in input ? foldEvent(before.account, input) : foldEntry(before.account, input);
  const service = withAccount(before, account, input.wallMs);
  const { ended } = service.outages;
  if (service === before) return folded;
  if (ended.length < PART) return { service, older };
  const outages = { ...service.outages, ended: ended.slice(-REVISED) };
  return { service: { ...service, outages }, older: [...older, ended.slice(0, -REVISED)] };
}

export class LabFold {
  readonly state: FoldState;
  readonly #map: ClusterMap;

  constructor(map: ClusterMap, state?: FoldState) {
    this.#map = map;
    this.state = state ?? {
      folds: mappedServices(map).map(({ nameservice }) => ({ service: freshService(map, nameservice), older: [] })),
      unmarked: { running: new Set() },
    };
  }

  add(input: LabInput): void {
    const { state } = this;
    const isBoundary = !('type' in input) && isLabBoundary(input);
    if (isBoundary) state.unmarked = undefined;
    const beforeDown = 'type' in input && state.unmarked && stateBeforeDown(state.unmarked, input, state.folds);
    if (beforeDown) state.folds = beforeDown;
    if (beforeDown || isBoundary) this.stop();
    else state.folds = state.folds.map((each) => withInput(each, input));
  }

  /** No process of the lab is left. */
  stop(): void {
    this.state.folds = this.state.folds.map(({ service, older }) => ({
      service: freshService(this.#map, service.name, service),
      older,
    }));
  }

  /** Drops the parts whose outages all began before that time. */
  forgetBefore(sinceMs: number): void {
    this.state.folds = this.state.folds.map(({ service, older }) => ({
      service,
      older: older.filter((part) => part.some(({ beganMs }) => beganMs >= sinceMs)),
    }));
  }

  /** By nameservice, each with all of its outages. */
  services(): ReadonlyMap<string, Service> {
    return new Map(
      this.state.folds.map(({ service, older }) => [
        service.name,
        { ...service, outages: { ...service.outages, ended: [...older.flat(), ...service.outages.ended] } },
      ]),
    );
  }
}
