/** A live lab as a source. Events update the screen at once; a probe each second adds what no event reports. */
import { setImmediate as nextTurn } from 'node:timers/promises';
import { openLiveArena, type LiveArena } from '../../arena/live.js';
import { watchSignals, type SignalWatch } from '../../arena/signal-watch.js';
import { messageOf } from '../../base/errors.js';
import { DamageList, damageText } from '../../base/file-damage.js';
import type { ObservedOutage } from '../../base/observed-outage.js';
import type { Inspection } from '../../cluster/inspect/inspection.js';
import type { Inspector } from '../../cluster/inspect/inspector.js';
import { withChangedRoles, type Lab } from '../../cluster/lab.js';
import { userName } from '../../cluster/plan/surroundings.js';
import { openLogs, type LogLine, type LogReader } from '../../cluster/process/logs.js';
import { drillDir } from '../../cluster/state/state-dir.js';
import { rolesOf } from '../../observe/cluster-state.js';
import type { Entry } from '../../recorder/entry.js';
import { newestRunOf } from '../../recorder/runs.js';
import { drillViewOf, type DrillView } from '../drill-view.js';
import { entryOfEvent, foldEntries, foldProbe, newHistory, withoutWriter, type History } from '../history/history.js';
import { withNewLines } from '../history/logs.js';
import { emptyStatus } from '../history/status.js';
import type { Scene, Suspension } from '../scene.js';
import type { ViewName } from '../state.js';
import { KeptOutages } from './kept-outages.js';
import { LabEntries } from './lab-entries.js';
import { SUBJECTS, type Source } from './source.js';

const PROBE_MS = 1000;
const PROCESS_POLL_MS = 50;
/** Changes to the lab's files within this time are read together. */
const GATHER_MS = 15;
const VERDICT_SHOWN_MS = 10_000;
/** The number of old entries to fold before the event loop runs again. */
const FOLDED_AT_ONCE = 200;

type StopWriter = () => Promise<readonly string[]>;

function blankHistory({ map, lab: { dir, plan, startedAt } }: LiveArena): History {
  return newHistory(map, emptyStatus(map, { name: plan.name, dir, startedAt, profile: plan.profile }), 1000);
}

export class LiveSource implements Source {
  readonly dir: string;
  /** The directories that a writer could not delete. The list is complete once `stop` has resolved. */
  readonly leftBehind: string[] = [];
  #lab: Lab;
  #arena: LiveArena;
  readonly #runsDirs: readonly string[];
  #blank: History;
  readonly #stopping = new AbortController();
  #entries: LabEntries;
  #signals: SignalWatch | undefined;
  #processTimer: NodeJS.Timeout | undefined;
  readonly #inspections = new Map<ViewName, Inspection>();
  #history: History;
  #view: ViewName = 'Overview';
  #drill: DrillView | undefined;
  /** Writes and signals, which are in no file. */
  #unfolded: Entry[] = [];
  #sinceProbe: Entry[] = [];
  #logs: readonly LogLine[] = [];
  #logReader: LogReader | undefined;
  #inspector: Promise<Inspector> | undefined;
  #probing: Promise<void> | undefined;
  #inspecting: Promise<void> | undefined;
  #writer: { lost: number; readonly stop: Promise<StopWriter> } | undefined;
  #writersStopped: Promise<unknown> = Promise.resolve();
  #isSuspended = false;
  #suspensions: readonly Suspension[] = [];
  #earlier: NonNullable<Scene['earlier']> = { untilMs: Date.now() };
  readonly #kept: KeptOutages;
  #observed: readonly ObservedOutage[] = [];
  /** The overview shows damage among its events. */
  readonly #damage = new DamageList((damage) =>
    this.#unfolded.push({ kind: 'log', level: 'warn', text: damageText(damage), role: 'lab', wallMs: Date.now() }),
  );
  readonly #logDamage = new DamageList();
  #readingEarlier: Promise<void> | undefined;
  #onChange = (): void => {};
  #unwatch = (): void => {};
  #probeTimer: NodeJS.Timeout | undefined;
  #readTimer: NodeJS.Timeout | undefined;

  /** `runsDirs`: where a drill that runs against this lab is recorded. */
  constructor(lab: Lab, runsDirs: readonly string[]) {
    this.#arena = openLiveArena(lab, { polls: true });
    this.dir = lab.dir;
    this.#lab = lab;
    this.#runsDirs = runsDirs;
    this.#kept = new KeptOutages(lab, this.#earlier.untilMs, this.#damage.report);
    this.#entries = new LabEntries(this.#arena, true, this.#damage.report);
    this.#blank = blankHistory(this.#arena);
    this.#history = this.#blank;
    this.#readFirst();
  }

  /** An account of thinned events would be wrong. */
  #readFirst(): void {
    this.#read();
    if (this.#entries.isPartial) this.#history = { ...this.#history, services: this.#blank.services };
  }

  get #isStopped(): boolean {
    return this.#stopping.signal.aborted;
  }

  start(onChange: () => void): void {
    this.#onChange = onChange;
    this.#unwatch = this.#entries.watch(() => {
      this.#readTimer ??= setTimeout(() => {
        this.#readTimer = undefined;
        this.#read();
        onChange();
      }, GATHER_MS);
    });
    this.#watchSignals();
    this.#processTimer = setInterval(() => this.#pollProcesses(), PROCESS_POLL_MS);
    const round = async (): Promise<void> => {
      // A failed probe leaves the screen to the events until the next one.
      this.#probing = this.probe().catch(() => {});
      await this.#probing;
      if (this.#isStopped || this.#isSuspended) return;
      this.#inspect();
      onChange();
      this.#probeTimer = setTimeout(round, PROBE_MS);
    };
    this.#probeTimer = setTimeout(round, 0);
  }

  /** The roles of a lab that is built by hand change with its files. The history is then read again. */
  async #followPlan(): Promise<void> {
    const lab = withChangedRoles(this.#lab);
    if (lab === this.#lab) return;
    await this.#inspecting;
    if (this.#writer !== undefined) this.toggleWriter();
    const [arena, inspector] = [this.#arena, this.#inspector];
    this.#lab = lab;
    this.#arena = openLiveArena(lab, { polls: true });
    this.#entries = new LabEntries(this.#arena, true, this.#damage.report);
    this.#blank = blankHistory(this.#arena);
    this.#history = this.#blank;
    this.#readFirst();
    this.#inspector = undefined;
    this.#logReader = undefined;
    this.#logs = [];
    if (this.#signals !== undefined) this.#watchSignals();
    await Promise.all([arena.close(), inspector?.then((each) => each.close())]);
  }

  #watchSignals(): void {
    this.#signals?.close();
    this.#signals = watchSignals(this.#lab, {
      clock: this.#arena.clock,
      heldPolls: 1,
      onEvent: (event) => this.#unfolded.push(entryOfEvent(event)),
    });
  }

  async probe(): Promise<void> {
    await this.#followPlan();
    // Unless the screen lacks the active NameNode, the old events need not wait for a role that does not answer.
    if (this.#entries.isPartial && this.#history.status.active !== undefined) return this.#completeHistory();
    this.#read();
    this.#sinceProbe = [];
    const probed = await this.#arena.observe();
    this.#read();
    const [run] = this.#runsDirs
      .flatMap((dir) => newestRunOf(dir, this.dir) ?? [])
      .filter(({ file }) => file.recordedAtMs >= (this.#lab.startedAt ?? 0))
      .sort((a, b) => b.file.recordedAtMs - a.file.recordedAtMs);
    const endedMs = (run?.file.recordedAtMs ?? 0) + (run?.file.result?.durationMs ?? 0);
    const isShown = run !== undefined && (run.state === 'running' || Date.now() - endedMs < VERDICT_SHOWN_MS);
    const isRunning = run?.state === 'running';
    this.#drill = isShown
      ? { ...drillViewOf(run.file, isRunning), endedMs: isRunning ? undefined : endedMs }
      : undefined;
    // A drill writes its profile into its lab's files, so only its recording names the profile.
    const isDrillLab = this.#lab.plan.shape === undefined && this.#lab.plan.source.startsWith(drillDir(this.dir));
    const profile = (isDrillLab ? run?.file.meta.profile : undefined) ?? probed.profile;
    // The lab may have been stopped and started since its file was read.
    const oldestMs = probed.probedAt - Math.max(0, ...rolesOf(probed).map(({ uptimeMs = 0 }) => uptimeMs));
    const startedAt = probed.startedAt && Math.max(probed.startedAt, oldestMs);
    this.#history = foldProbe(this.#history, { ...probed, profile, startedAt }, this.#sinceProbe);
    this.#kept.keep(this.#history);
    if (this.#entries.isPartial) await this.#completeHistory();
  }

  /** Replaces a history that lacks old events. The screen shows that one meanwhile. */
  async #completeHistory(): Promise<void> {
    this.#onChange();
    const entries = await this.#entries.completed(this.#stopping.signal);
    const old = entries.read().sort((a, b) => a.wallMs - b.wallMs);
    let history = this.#blank;
    for (let at = 0; at < old.length && !this.#isStopped; at += FOLDED_AT_ONCE) {
      history = foldEntries(history, old.slice(at, at + FOLDED_AT_ONCE));
      await nextTurn();
    }
    if (this.#isStopped) return;
    this.#entries = entries;
    this.#history = history;
    await this.probe();
  }

  scene(view: ViewName): Scene {
    const isNewView = view !== this.#view;
    this.#view = view;
    if (isNewView) this.#inspect();
    if (this.#unfolded.length > 0) this.#read();
    if (view === 'Logs') {
      this.#logReader ??= openLogs(this.#lab, { onDamage: this.#logDamage.report });
      this.#logs = withNewLines(this.#logs, this.#logReader.read());
    }
    if (view === 'Outages') this.#readingEarlier ??= this.#readEarlier();
    return {
      history: this.#history,
      earlier: this.#earlier,
      observed: this.#observed,
      damage: this.#damage.all,
      logDamage: this.#logDamage.all,
      nowMs: Date.now(),
      drill: this.#drill,
      writer: this.#writer && { lost: this.#writer.lost },
      inspection: this.#inspections.get(view) ?? { atMs: 0 },
      logs: this.#logs,
      suspensions: this.#suspensions,
    };
  }

  /** Only this view needs every event that the lab has kept. */
  async #readEarlier(): Promise<void> {
    const { readLabOutages } = await import('./lab-outages.js');
    const result = await readLabOutages(this.#lab, this.#history.status.faults, this.#stopping.signal).then(
      (list) => ({ list }),
      (error: unknown) => ({ error: messageOf(error) }),
    );
    this.#earlier = { ...this.#earlier, ...result };
    if (!this.#isStopped) this.#onChange();
  }

  toggleWriter(): void {
    if (this.#writer !== undefined) {
      const stopped = this.#writer.stop.then(async (stop) => this.leftBehind.push(...(await stop())));
      this.#writersStopped = Promise.all([this.#writersStopped, stopped]);
      this.#writer = undefined;
      this.#read();
      this.#history = withoutWriter(this.#history);
      return;
    }
    const stop: Promise<StopWriter> = import('./lab-writer.js').then(({ startLabWriter }) =>
      startLabWriter(this.#arena, {
        user: userName(),
        id: `${process.pid}-${Date.now()}`,
        onWrite: (entry) => {
          if (this.#writer === writer && !this.#isSuspended) this.#unfolded.push(entry);
        },
        onLost: (count) => {
          writer.lost += count;
        },
      }),
    );
    const writer = { lost: 0, stop };
    this.#writer = writer;
  }

  /** The writer is kept, so that it still checks its earlier writes after a failover in the meantime. */
  async suspend(): Promise<() => void> {
    const fromMs = Date.now();
    this.#isSuspended = true;
    this.#read();
    this.#history = withoutWriter(this.#history);
    await this.#disconnect();
    this.#arena = openLiveArena(this.#lab, { polls: true });
    this.#inspector = undefined;
    return () => {
      this.#isSuspended = false;
      this.#suspensions = [...this.#suspensions, { fromMs, toMs: Date.now() }];
      this.#read();
      if (!this.#isStopped) this.start(this.#onChange);
    };
  }

  async stop(): Promise<void> {
    this.#stopping.abort();
    if (this.#writer !== undefined) this.toggleWriter();
    await Promise.all([this.#disconnect(), this.#writersStopped]);
  }

  /** Stops polling, and closes the ZooKeeper sessions. */
  async #disconnect(): Promise<void> {
    this.#unwatch();
    clearInterval(this.#processTimer);
    clearTimeout(this.#probeTimer);
    clearTimeout(this.#readTimer);
    this.#readTimer = undefined;
    // A probe that is under way could otherwise open a connection after the close.
    await Promise.all([this.#probing, this.#inspecting]);
    this.#kept.keep(this.#history);
    this.#signals?.close();
    this.#signals = undefined;
    await Promise.all([this.#arena.close(), this.#inspector?.then((each) => each.close())]);
  }

  #read(): void {
    const read = this.#entries.read();
    this.#observed = this.#kept.read();
    for (const entry of read)
      if (entry.kind === 'event') this.#signals?.before({ ...entry.event, role: entry.role, wallMs: entry.wallMs });
    const entries = [...read, ...this.#unfolded].sort((a, b) => a.wallMs - b.wallMs);
    this.#unfolded = [];
    this.#sinceProbe = this.#sinceProbe.concat(entries);
    this.#history = foldEntries(this.#history, entries);
  }

  #pollProcesses(): void {
    const isDue = this.#signals?.isHolding === true;
    // If halab sent the signal, or the role exited by itself, an event explains the change.
    if (isDue) this.#read();
    this.#signals?.poll();
    if (!isDue) return;
    this.#read();
    this.#onChange();
  }

  #inspect(): void {
    const view = this.#view;
    if (!(view in SUBJECTS) || this.#inspecting !== undefined || this.#isSuspended) return;
    this.#inspector ??= import('../../cluster/inspect/inspector.js').then((it) => it.openInspector(this.#lab));
    this.#inspecting = this.#inspector.then(async (inspector) => {
      this.#inspections.set(view, await inspector.inspect(SUBJECTS[view as keyof typeof SUBJECTS]));
      this.#inspecting = undefined;
      if (view !== this.#view && !this.#isStopped) this.#inspect();
      this.#onChange();
    });
  }
}
