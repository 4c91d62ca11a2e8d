/**
 * A recording as the dashboard's states: what it would have shown at any moment of the run, forwards and backwards.
 * Pure; who lets the time pass is replay-screen.ts.
 */
import { isDetail } from '../base/event-text.js';
import type { StampedEvent } from '../base/events.js';
import type { FaultInForce } from '../base/fault.js';
import type { LabStatus, RoleStatus } from '../cluster/status.js';
import type { RunResult } from '../report/result.js';
import { stretchesOf, type State, type Stretch } from '../report/states.js';
import type { Entry } from '../recorder/entry.js';
import { stepsOf, type DrillView } from './drill-view.js';
import { KEPT_EVENTS, type DashboardState } from './model.js';
import { factsOf, haStateOf, modeOf } from './replay-facts.js';
import type { Change, LaneState } from './timeline.js';

const LANE: Partial<Readonly<Record<State, LaneState>>> = {
  active: 'active',
  standby: 'standby',
  observer: 'observer',
  starting: 'starting',
  paused: 'paused',
  silent: 'down',
  stopped: 'down',
  dead: 'down',
};

const LANE_STEPS_MS = [10, 20, 50, 100, 200, 500, 1000, 2000, 5000, 10_000, 30_000, 60_000];
/** A run is about so many characters long. */
const LANE_CHARACTERS = 60;

type Told = Extract<Entry, { kind: 'fault' | 'step' | 'verdict' }>;

export class Replay {
  /** The arena's clock. */
  readonly fromMs: number;
  readonly toMs: number;
  readonly laneStepMs: number;
  readonly #result: RunResult;
  readonly #events: readonly StampedEvent[];
  readonly #told: readonly Told[];
  readonly #stretches: ReadonlyMap<string, readonly Stretch[]>;
  readonly #momentsMs: readonly number[];

  constructor(result: RunResult, entries: readonly Entry[]) {
    this.#result = result;
    this.fromMs = result.startedAtMs;
    this.toMs = Math.max(entries.at(-1)?.wallMs ?? 0, result.startedAtMs + result.durationMs);
    const durationMs = this.toMs - this.fromMs;
    this.laneStepMs = LANE_STEPS_MS.find((step) => step * LANE_CHARACTERS >= durationMs) ?? LANE_STEPS_MS.at(-1)!;
    this.#events = entries.flatMap((entry) =>
      entry.kind === 'event' ? [{ ...entry.event, wallMs: entry.wallMs, role: entry.role }] : [],
    );
    this.#told = entries.filter((entry) => entry.kind === 'fault' || entry.kind === 'step' || entry.kind === 'verdict');
    const roles = result.hosts.flatMap((host) => host.roles);
    this.#stretches = stretchesOf(entries, roles, this.fromMs, durationMs);
    const moments = [...this.#told, ...this.#events.filter((event) => !isDetail(event))].map(({ wallMs }) => wallMs);
    this.#momentsMs = [...new Set([this.fromMs, ...moments, this.toMs])].sort((a, b) => a - b);
  }

  /** When something happens next; the end, if nothing does. */
  after(atMs: number): number {
    return this.#momentsMs.find((ms) => ms > atMs) ?? this.toMs;
  }

  before(atMs: number): number {
    return this.#momentsMs.findLast((ms) => ms < atMs) ?? this.fromMs;
  }

  /** `state` as it would be at that moment; what the user chose (selection, scrolling) stays. */
  at(state: DashboardState, atMs: number): DashboardState {
    const events = this.#events.filter(({ wallMs }) => wallMs <= atMs);
    const told = this.#told.filter(({ wallMs }) => wallMs <= atMs);
    const status = this.#status(events, told, atMs);
    return {
      ...state,
      status,
      events: events.slice(-KEPT_EVENTS),
      lanes: this.#lanes(atMs),
      laneStepMs: this.laneStepMs,
      drill: this.#drill(told),
      selected: state.selected ?? status.hosts[0]?.roles[0]?.id,
      nowMs: atMs,
    };
  }

  #lanes(atMs: number): ReadonlyMap<string, readonly Change[]> {
    return new Map(
      [...this.#stretches].map(([role, stretches]) => [
        role,
        stretches.flatMap(({ fromMs, state }) => {
          const lane = LANE[state];
          return lane === undefined || this.fromMs + fromMs > atMs
            ? []
            : [{ fromMs: this.fromMs + fromMs, state: lane }];
        }),
      ]),
    );
  }

  #drill(told: readonly Told[]): DrillView {
    const steps = told.filter((entry) => entry.kind === 'step');
    const isOver = told.some(({ kind }) => kind === 'verdict');
    const latest = new Map(steps.map((step) => [step.index, step]));
    const plan = this.#result.plan ?? this.#result.steps.map(({ text }) => text);
    return {
      title: this.#result.title,
      steps: stepsOf(plan, [...latest.values()]),
      verdict: isOver ? this.#result.verdict : undefined,
    };
  }

  /** The NameNode whose ZKFC, beside it, holds the lock. */
  #holderBy(stateOf: (role: string) => State | undefined): string | undefined {
    const holding = this.#result.hosts.find(({ roles }) => roles.some(({ id }) => stateOf(id) === 'holds lock'));
    return holding?.roles.find(({ kind }) => kind === 'namenode')?.id;
  }

  #status(events: readonly StampedEvent[], told: readonly Told[], atMs: number): LabStatus {
    const result = this.#result;
    const facts = factsOf(events, { breadcrumb: this.#holderBy((role) => this.#stretches.get(role)?.[0]?.state) });
    const faults = new Map<string, FaultInForce>();
    for (const entry of told) {
      if (entry.kind !== 'fault') continue;
      if (entry.phase === 'begun') faults.set(entry.fault.id, entry.fault);
      else faults.delete(entry.fault.id);
    }
    const stateOf = (role: string): State | undefined =>
      this.#stretches.get(role)?.findLast(({ fromMs }) => this.fromMs + fromMs <= atMs)?.state;
    const hosts = result.hosts.map(({ name, roles }) => ({
      name,
      address: '',
      roles: roles.flatMap(({ id, kind }) =>
        kind === 'client' ? [] : [roleAt(id, kind, name, stateOf(id), facts.of.get(id) ?? {})],
      ),
    }));
    const active = hosts.flatMap(({ roles }) => roles).filter(({ haState }) => haState === 'ACTIVE');
    const holder = this.#holderBy(stateOf);
    return {
      name: result.drill,
      dir: '',
      startedAt: this.fromMs,
      probedAt: atMs,
      observedAtMs: atMs,
      profile: result.profile,
      nameservice: '',
      active: active.length === 1 ? active[0]!.id : undefined,
      lockHolder: holder === undefined ? undefined : { id: holder, session: facts.lockSession ?? '' },
      breadcrumb: facts.breadcrumb,
      pssKb: undefined,
      faults: [...faults.values()],
      hosts,
    };
  }
}

function roleAt(
  id: string,
  kind: RoleStatus['kind'],
  host: string,
  state: State | undefined,
  facts: Partial<RoleStatus>,
): RoleStatus {
  const isThere = state !== 'dead' && state !== 'stopped' && state !== 'paused' && state !== undefined;
  return {
    id,
    kind,
    host,
    address: '',
    port: 0,
    pid: undefined,
    uptimeMs: undefined,
    pssKb: undefined,
    detail: '',
    ...facts,
    state: isThere ? 'running' : (state ?? 'stopped'),
    answers: isThere && state !== 'silent' && state !== 'starting',
    ...(kind === 'namenode' && isThere ? haStateOf(state) : {}),
    ...(kind === 'zookeeper' && isThere ? modeOf(state) : {}),
  };
}
