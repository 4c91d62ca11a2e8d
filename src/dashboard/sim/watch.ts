/**
 * Folds a simulated lab into what the screens show. Probes and folds happen at moments that only the run determines, so
 * the history at a virtual time does not depend on when or how often it was read.
 */
import type { SimArena } from '../../arena/sim.js';
import { isProgressEvent } from '../../base/events.js';
import type { LogLine } from '../../cluster/process/logs.js';
import type { LabStatus } from '../../cluster/status.js';
import { rolesOf } from '../../observe/cluster-state.js';
import type { Entry } from '../../recorder/entry.js';
import { isMajor } from '../history/feed.js';
import { entryOfEvent, foldEntries, foldProbe, newHistory, withoutWriter, type History } from '../history/history.js';
import { withNewLines } from '../history/logs.js';
import { emptyStatus } from '../history/status.js';

const PROBE_MS = 1000;
/** A probe costs as much as ten seconds of an idle cluster, so without events there are fewer. */
const BROKEN_PROBE_MS = 5000;
const ROUTINE_PROBE_MS = 4000;
const HEALTHY_PROBE_MS = 30_000;
/** After a main event or an action, every second is probed for this long. Other events cause one probe. */
const AFTERMATH_MS = 4000;
const FOLD_ENTRIES = 200;
const TRIM_LINES = 2000;
const KEPT_STOPS = 1000;

export class SimWatch {
  /** The virtual times of the latest main events, oldest first. */
  readonly stops: number[] = [];
  /** The virtual time at which a NameNode last became active. */
  promotedMs = 0;
  readonly #arena: SimArena;
  readonly #identity: Pick<LabStatus, 'name' | 'dir' | 'startedAt' | 'profile'>;
  #folded: History;
  #unfolded: Entry[] = [];
  #current: History | undefined;
  /** Defined while a probe is under way. */
  #sinceProbe: Entry[] | undefined;
  #logs: readonly LogLine[] = [];
  #newLines: LogLine[] = [];
  #hasNews = false;
  #routineDueMs = Infinity;
  #eventfulUntilMs = 0;

  constructor(arena: SimArena, profile: LabStatus['profile']) {
    const { map, world } = arena;
    this.#arena = arena;
    this.#identity = { name: map.name, dir: 'the simulator', startedAt: world.wallMs(), profile };
    this.#folded = newHistory(map, emptyStatus(map, this.#identity), 1000);
    world.observe({
      onEvent: (event) => {
        if (event.type === 'BecameActive') this.promotedMs = world.nowMs;
        // The simulator's sshds are not roles.
        if (event.type !== 'RoleLaunched' || !event.target.startsWith('sshd-')) this.add(entryOfEvent(event));
      },
      onFault: (change) => this.add({ kind: 'fault', ...change, role: 'lab', wallMs: world.wallMs() }),
      onLog: (role, level, text) => {
        if (level !== 'debug' && arena.lab.roles.has(role)) this.log({ role, level, text, wallMs: world.wallMs() });
      },
    });
  }

  get history(): History {
    this.#current ??= foldEntries(this.#folded, this.#unfolded);
    return this.#current;
  }

  get logs(): readonly LogLine[] {
    this.#trimLogs();
    return this.#logs;
  }

  /** A routine entry causes a probe only after a few seconds. */
  add(entry: Entry, isRoutine = false): void {
    const { nowMs } = this.#arena.world;
    if (isRoutine) this.#routineDueMs = Math.min(this.#routineDueMs, nowMs + ROUTINE_PROBE_MS);
    else if (entry.kind !== 'event' || !isProgressEvent(entry.event)) this.#hasNews = true;
    if (isMajor(entry) || entry.kind === 'action') this.#eventfulUntilMs = nowMs + AFTERMATH_MS;
    if (isMajor(entry) && this.stops.at(-1) !== nowMs && this.stops.push(nowMs) > KEPT_STOPS) this.stops.shift();
    this.#sinceProbe?.push(entry);
    this.#current = undefined;
    if (this.#unfolded.push(entry) >= FOLD_ENTRIES) this.#commit(this.history);
  }

  log(line: LogLine): void {
    if (this.#newLines.push(line) >= TRIM_LINES) this.#trimLogs();
  }

  forgetWriter(): void {
    this.#commit(withoutWriter(this.history));
  }

  /** Resolves after the first probe. The later ones follow for as long as the world runs. */
  async start(): Promise<void> {
    const { world } = this.#arena;
    this.#hasNews = false;
    this.#routineDueMs = Infinity;
    const since: Entry[] = [];
    this.#sinceProbe = since;
    const state = await this.#arena.observe();
    this.#sinceProbe = undefined;
    // The simulated prober adds each process's state and the faults in force.
    const probed = { ...state, ...this.#identity, probedAt: state.observedAtMs, pssKb: undefined } as LabStatus;
    this.#commit(foldProbe(this.history, probed, since));
    const roles = rolesOf(state);
    const isHealthy = world.faults.length === 0 && roles.every(({ answers }) => answers);
    // Safe mode counts down without an event.
    const isCounting = roles.some(({ safeModeLeftMs }) => safeModeLeftMs !== undefined);
    const dueMs = world.nowMs + (isCounting ? 0 : isHealthy ? HEALTHY_PROBE_MS : BROKEN_PROBE_MS);
    const tick = (): void => {
      const isDue = world.nowMs >= Math.min(dueMs, this.#routineDueMs);
      if (this.#hasNews || world.nowMs < this.#eventfulUntilMs || isDue) void this.start();
      else world.at(PROBE_MS, tick);
    };
    world.at(PROBE_MS, tick);
  }

  #commit(history: History): void {
    this.#folded = this.#current = history;
    this.#unfolded = [];
  }

  #trimLogs(): void {
    this.#logs = withNewLines(this.#logs, this.#newLines);
    this.#newLines = [];
  }
}
