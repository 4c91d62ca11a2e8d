/**
 * A simulated cluster as a source, with time under the user's control. Virtual time advances in short slices, between
 * which input is handled. A rewind repeats the run from its start with the same seed and actions.
 */
import { progressOf } from '../../account/progress.js';
import type { OnOutput } from '../../arena/arena.js';
import type { SimMessage } from '../../arena/sim-messages.js';
import { LabError, messageOf } from '../../base/errors.js';
import { REAL_CLOCK, type RealClock, type RealTimer } from '../clock.js';
import type { Scene, SimTime } from '../scene.js';
import type { Source } from '../sources/source.js';
import type { Command, Play, ViewName } from '../state.js';
import { failure, type Outcome } from './context.js';
import { drillOf, type DrillHeader, type SavedDrill } from './drill.js';
import { earlyRefusalOf } from './dry-run.js';
import { forStorage, loadCommand, prepare, type AddCommands } from './program.js';
import { SimRun, type SimSetup, type Slicer, type Traffic } from './run.js';
import { checkActions, LAST_MS, type SimAction } from './script.js';

export const SPEEDS: readonly number[] = [0.001, 0.01, 0.1, 0.5, 1, 2, 5, 20, 100, Infinity];

/** The real time for which the simulator runs without a break. */
const SLICE_MS = 10;
/** The clock is read once in this many of the simulator's steps. */
const STEPS_PER_READING = 8;
const FRAME_MS = 100;
const SLOW_MOTION_FRAME_MS = 40;
/** A machine that is too slow for the speed falls behind by no more than this much real time. */
const MAX_LAG_MS = 250;
/** The longest of Hadoop's timers, which declares a DataNode dead, is 10.5 minutes. */
const SKIP_MINUTES = 15;

export interface SimOptions extends SimSetup {
  readonly actions?: readonly SimAction[] | undefined;
  readonly speed?: number | undefined;
  readonly paused?: boolean | undefined;
  readonly clock?: RealClock | undefined;
  /** At normal speed, time stands still for this much real time in each phase of a failover. The run is the same. */
  readonly dwellMs?: number | undefined;
}

/** A run at full speed until something has happened `count` times. */
interface Skip {
  readonly to: 'event' | 'promotion';
  count: number;
  readonly limitMs: number;
}

/** A command whose outcome the user waits for. */
interface Typed {
  readonly command: Command;
  readonly onOutput: OnOutput | undefined;
  resolve(outcome: Outcome): void;
}

const slicerOf =
  (clock: RealClock): Slicer =>
  () => {
    const endMs = clock.nowMs() + SLICE_MS;
    let steps = 0;
    return () => ++steps % STEPS_PER_READING === 0 && clock.nowMs() >= endMs;
  };

export class SimSource implements Source {
  readonly #setup: SimSetup;
  readonly #clock: RealClock;
  readonly #slicer: Slicer;
  readonly #dwellMs: number;
  /** The phase that was current when time last stood still or jumped. */
  #seenPhase: string | undefined;
  #isDwelling = false;
  /** The run on screen. */
  #shown: SimRun;
  /** The run that advances. During a rewind, it is not yet the one on screen. */
  #run: SimRun;
  #actions: readonly SimAction[];
  #reachedMs: number;
  #speed: number;
  #isPaused: boolean;
  #seekingMs: number | undefined;
  #skip: Skip | undefined;
  /** Commands that have neither become actions nor been refused yet. */
  readonly #typed: Typed[] = [];
  readonly #awaited = new Map<SimAction, Typed>();
  /** While playing: the virtual time that was due at a real time. */
  #pace: { readonly dueMs: number; readonly realMs: number } | undefined;
  #notice: string | undefined;
  #onChange: (() => void) | undefined;
  #changedMs = 0;
  /** The latest change got no frame, because the one before it was too recent. */
  #owesFrame = false;
  #arrived: (() => void)[] = [];
  /** Something has changed since the present turn began, so the loop must not sleep. */
  #isWoken = false;
  #endSleep = (): void => {};
  #isStopped = false;
  readonly #loop: Promise<void>;

  /** Resolves when a NameNode is active. Rejects LabError for a configuration that does not start. */
  static async open(options: SimOptions): Promise<SimSource> {
    const actions = checkActions(options.actions ?? []);
    return new SimSource(await SimRun.open(options, slicerOf(options.clock ?? REAL_CLOCK)), { ...options, actions });
  }

  private constructor(run: SimRun, options: SimOptions) {
    const { clock = REAL_CLOCK, speed = 1, paused = false, actions = [] } = options;
    this.#setup = options;
    this.#clock = clock;
    this.#dwellMs = options.dwellMs ?? 0;
    this.#slicer = slicerOf(clock);
    this.#shown = this.#run = run;
    // With other timers, the cluster may be ready later than it was when the actions were recorded.
    this.#actions = actions.map(({ atMs, command }) => ({ atMs: Math.max(atMs, run.startMs + 1), command }));
    this.#reachedMs = run.startMs;
    this.#speed = speed;
    this.#isPaused = paused;
    this.#loop = this.#drive();
  }

  get actions(): readonly SimAction[] {
    return this.#actions;
  }

  /** Whether a command has yet to become an action or be refused. */
  get hasQueued(): boolean {
    return this.#typed.length > 0;
  }

  get messages(): readonly SimMessage[] {
    return this.#shown.messages;
  }

  get traffic(): Traffic {
    return this.#shown.traffic;
  }

  get time(): SimTime {
    const { startMs, nowMs: atMs, isBusy } = this.#shown;
    const seekingMs = this.#seekingMs;
    const isRewinding = seekingMs !== undefined && (this.#run !== this.#shown || seekingMs < atMs);
    const repeatedMs = this.#run === this.#shown ? 0 : this.#run.nowMs;
    return {
      seed: this.#setup.seed,
      startMs,
      atMs,
      isBusy,
      seekingMs,
      actions: this.#actions,
      notice: this.#notice,
      endMs: Math.max(this.#reachedMs, this.#actions.at(-1)?.atMs ?? 0),
      paused: this.#isPaused,
      speed: this.#speed,
      rewound: isRewinding ? Math.min(repeatedMs / seekingMs, 1) : undefined,
      isSkipping: this.#skip !== undefined,
      isDwelling: this.#isDwelling,
    };
  }

  /** The actions up to the present, with what came of them. Throws LabError `USAGE` if there are none. */
  drill(header: DrillHeader): SavedDrill {
    const { trail, watch, nowMs: atMs, promotion } = this.#shown;
    return drillOf(trail, { status: watch.history.status, atMs, seed: this.#setup.seed, promotion }, header);
  }

  hasPower(host: string): boolean {
    return this.#shown.arena.world.machine(host).isUp;
  }

  /** Of every step of the simulator so far. It is equal for equal runs. */
  digest(): string {
    return this.#shown.arena.world.digest();
  }

  /** Time passes by itself only from now on. */
  start(onChange: () => void): void {
    this.#onChange = onChange;
    this.#wake();
  }

  scene(view: ViewName): Scene {
    return { ...this.#shown.scene(view), sim: this.time };
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#wake();
    await this.#loop;
  }

  /**
   * Runs a command at the next whole millisecond, and drops the actions after it. A command that is refused at once,
   * before it has done anything, leaves the run and its actions as they were. Never rejects.
   */
  async run(typed: Command, onOutput?: OnOutput): Promise<Outcome> {
    const command = forStorage(typed);
    try {
      checkActions([...this.#actions.filter(({ atMs }) => atMs <= this.#positionMs), { atMs: LAST_MS, command }]);
      if (prepare(command).isQuery) return await this.query(command);
    } catch (error) {
      return failure(error);
    }
    return new Promise((resolve) => {
      this.#typed.push({ command, onOutput, resolve });
      this.#skip = undefined;
      this.#changed();
    });
  }

  /** Runs a command now, without making it an action. Never rejects. */
  async query(command: Command, addCommands?: AddCommands): Promise<Outcome> {
    return (await loadCommand(command, addCommands))(this.#shown.controls);
  }

  /** Shows a notice until the user's next action. */
  announce(notice: string): void {
    this.#notice = notice;
    this.#report(0);
  }

  toggleWriter(): void {
    void this.run(['writer', this.#shown.hasWriter ? 'stop' : 'start']);
  }

  setSpeed(speed: number): void {
    if (speed > 0) this.#speed = speed;
    this.#changed();
  }

  pause(): void {
    this.#isPaused = true;
    this.#skip = undefined;
    this.#changed();
  }

  /** Goes to that virtual time and pauses. Resolves when no jump is under way any more. */
  seek(atMs: number): Promise<void> {
    if (!Number.isNaN(atMs)) this.#seekingMs = Math.max(this.#shown.startMs, Math.min(atMs, LAST_MS));
    this.pause();
    return this.arrived();
  }

  /** Resolves when no jump or skip is under way, and every command has begun. */
  arrived(): Promise<void> {
    return new Promise((resolve) => {
      this.#arrived.push(resolve);
      this.#wake();
    });
  }

  play(play: Play): void {
    const atMs = this.#positionMs;
    const past = this.#actions.filter((action) => action.atMs <= atMs);
    const limitMs = Math.min(atMs + SKIP_MINUTES * 60_000, LAST_MS);
    switch (play) {
      case 'toggle':
        // A forward jump can be stopped where it is. A rewind has nothing to show before it arrives.
        if (this.#skip !== undefined || (this.#seekingMs !== undefined && this.time.rewound === undefined))
          this.#skip = this.#seekingMs = undefined;
        else this.#isPaused = !this.#isPaused;
        break;
      case 'faster':
        this.#speed = SPEEDS.find((each) => each > this.#speed) ?? this.#speed;
        break;
      case 'slower':
        this.#speed = SPEEDS.findLast((each) => each < this.#speed) ?? this.#speed;
        break;
      case 'forward':
        this.#isPaused = true;
        this.#skip = { to: 'event', count: this.#skip?.to === 'event' ? this.#skip.count + 1 : 1, limitMs };
        break;
      case 'skip':
        this.#skip = { to: 'promotion', count: 1, limitMs };
        break;
      case 'back': {
        const stops = [...this.#shown.watch.stops, ...past.map((action) => action.atMs - 1)];
        return void this.seek(Math.max(0, ...stops.filter((each) => each < atMs)));
      }
      case 'start':
      case 'end':
        return void this.seek(play === 'start' ? 0 : this.time.endMs);
      case 'undo': {
        const last = past.at(-1);
        if (last === undefined) break;
        this.#keep(past.slice(0, -1), last.atMs - 1);
        return void this.seek(last.atMs - 1);
      }
      case 'forget':
        this.#keep(past, atMs);
    }
    this.#changed();
  }

  /** Where the user is, or is about to be. */
  get #positionMs(): number {
    return this.#seekingMs ?? this.#shown.nowMs;
  }

  #changed(): void {
    this.#pace = this.#notice = undefined;
    this.#wake();
  }

  /** Replaces the actions. What had been reached after `fromMs` belonged to another future. */
  #keep(actions: readonly SimAction[], fromMs: number): void {
    this.#actions = actions;
    this.#reachedMs = fromMs;
    const undone = failure(new LabError('CLOSED', 'undone'));
    for (const action of this.#awaited.keys()) if (!actions.includes(action)) this.#settle(action, undone);
  }

  readonly #settle = (action: SimAction, outcome: Outcome): void => {
    this.#awaited.get(action)?.resolve(outcome);
    this.#awaited.delete(action);
  };

  /** Only this loop advances a run. */
  async #drive(): Promise<void> {
    while (!this.#isStopped) {
      try {
        await this.#turn();
      } catch (error) {
        this.#run = this.#shown;
        this.#skip = this.#seekingMs = undefined;
        this.#halt(`The simulator failed: ${messageOf(error)}`);
      }
    }
    for (const resolve of this.#arrived) resolve();
  }

  async #turn(): Promise<void> {
    this.#isWoken = false;
    // An action may have been dropped while the slice that performed it was under way.
    if (!this.#run.follows(this.#actions)) this.#seekingMs ??= this.#shown.nowMs;
    if (this.#seekingMs !== undefined) return this.#seekSlice(this.#seekingMs);
    const [typed] = this.#typed;
    if (typed !== undefined) {
      await this.#begin(typed).finally(() => this.#typed.shift());
      return this.#report(0);
    }
    if (this.#skip !== undefined) return this.#skipSlice(this.#skip);
    if (this.#isPaused && this.#owesFrame) this.#report(0);
    for (const resolve of this.#arrived.splice(0)) resolve();
    return this.#isPaused || this.#onChange === undefined ? this.#sleep(Infinity) : this.#playSlice();
  }

  /** Makes a typed command an action, unless it is refused. */
  async #begin(typed: Typed): Promise<void> {
    const { command } = typed;
    const { nowMs, controls, trail } = this.#run;
    const early = await earlyRefusalOf(await loadCommand(command), controls);
    if (early !== undefined) return typed.resolve(early);
    const action = { atMs: Math.min(Math.floor(nowMs) + 1, LAST_MS), command };
    const withAction = (): readonly SimAction[] => [...this.#actions.filter(({ atMs }) => atMs <= nowMs), action];
    let outcome: Outcome | undefined;
    this.#awaited.set(action, { ...typed, resolve: (each) => (outcome = each) });
    const stepCount = trail.steps.length;
    const isAccepted = await this.#run.tentatively(async () => {
      await this.#advance(action.atMs, () => false, withAction());
      return outcome?.code === undefined || trail.steps.length > stepCount;
    });
    if (isAccepted) this.#keep(withAction(), action.atMs);
    // The attempt was an event of this run, which must therefore be repeated.
    else this.#seekingMs ??= nowMs;
    if (outcome === undefined) this.#awaited.set(action, typed);
    else typed.resolve(outcome);
  }

  async #seekSlice(toMs: number): Promise<void> {
    if (toMs < this.#run.nowMs || !this.#run.follows(this.#actions)) {
      this.#run = await SimRun.open(this.#setup, this.#slicer);
      return;
    }
    await this.#advance(toMs, this.#slicer());
    if (this.#run.nowMs !== this.#seekingMs) return this.#report(FRAME_MS);
    this.#shown = this.#run;
    this.#seekingMs = undefined;
    this.#seenPhase = this.#phase();
    this.#report(0);
  }

  async #skipSlice({ to, limitMs }: Skip): Promise<void> {
    const { watch } = this.#run;
    const lastMs = (): number | undefined => (to === 'event' ? watch.stops.at(-1) : watch.promotedMs);
    const [beforeMs, isOver] = [lastMs(), this.#slicer()];
    await this.#advance(limitMs, () => lastMs() !== beforeMs || isOver());
    this.#seenPhase = this.#phase();
    const skip = this.#skip;
    if (skip?.to !== to) return this.#report(0);
    if (lastMs() !== beforeMs && --skip.count === 0) this.#skip = undefined;
    else if (this.#run.nowMs >= skip.limitMs) {
      this.#skip = undefined;
      this.#halt(`No ${to === 'event' ? 'main event' : 'NameNode became active'} in ${SKIP_MINUTES} min.`);
    }
    this.#report(this.#skip === undefined ? 0 : FRAME_MS);
  }

  async #playSlice(): Promise<void> {
    const [speed, { nowMs }, realMs] = [this.#speed, this.#run, this.#clock.nowMs()];
    const pace = this.#pace ?? { dueMs: nowMs, realMs };
    const pacedMs = speed === Infinity ? Infinity : pace.dueMs + (realMs - pace.realMs) * speed;
    const dueMs = Math.min(pacedMs, nowMs + MAX_LAG_MS * speed, LAST_MS);
    this.#pace = { dueMs, realMs };
    const isOver = this.#slicer();
    const hasNewPhase = (): boolean => speed === 1 && this.#phase() !== this.#seenPhase;
    if (!hasNewPhase()) await this.#advance(dueMs, () => isOver() || hasNewPhase());
    if (hasNewPhase()) return this.#dwell();
    if (this.#run.nowMs >= LAST_MS) return this.#halt('A simulation ends after 24 hours.');
    if (this.#run.nowMs < dueMs) return this.#report(FRAME_MS);
    this.#report(0);
    await this.#sleep(speed < 1 ? SLOW_MOTION_FRAME_MS : FRAME_MS);
  }

  /** The current phase of a failover that is under way, if time is to stand still for phases. */
  #phase(): string | undefined {
    if (this.#dwellMs === 0) return undefined;
    const { services, status } = this.#run.watch.history;
    const service = services.get(status.nameservice);
    const progress = service && progressOf(service.account);
    return progress?.isUnderWay ? `${progress.takeover.beganMs} ${progress.phase}` : undefined;
  }

  /** Any input ends it early. */
  async #dwell(): Promise<void> {
    this.#seenPhase = this.#phase();
    this.#isDwelling = this.#seenPhase !== undefined;
    this.#report(0);
    if (!this.#isDwelling) return;
    await this.#sleep(this.#dwellMs);
    this.#isDwelling = false;
    this.#pace = undefined;
  }

  async #advance(untilMs: number, shouldStop: () => boolean, actions = this.#actions): Promise<void> {
    await this.#run.advance(untilMs, actions, shouldStop, this.#settle, (action, text) =>
      this.#awaited.get(action)?.onOutput?.(text),
    );
    if (actions === this.#actions) this.#reachedMs = Math.max(this.#reachedMs, this.#run.nowMs);
  }

  #halt(notice: string): void {
    this.#isPaused = true;
    this.announce(notice);
  }

  /** Asks for a frame, unless the last one is less than `spacingMs` old. */
  #report(spacingMs: number): void {
    this.#owesFrame = this.#clock.nowMs() - this.#changedMs < spacingMs;
    if (this.#owesFrame) return;
    this.#onChange?.();
    this.#changedMs = this.#clock.nowMs();
  }

  #wake(): void {
    this.#isWoken = true;
    this.#endSleep();
  }

  async #sleep(ms: number): Promise<void> {
    if (this.#isWoken) return;
    let timer: RealTimer | undefined;
    await new Promise<void>((resolve) => {
      this.#endSleep = resolve;
      if (ms !== Infinity) timer = this.#clock.after(ms, resolve);
    });
    timer?.cancel();
  }
}
