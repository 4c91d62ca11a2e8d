/**
 * One run of a simulated cluster under a list of actions. It only moves forwards. Its events and its scene at a virtual
 * time depend on the files, the seed and the actions, and not on the slices in which it was advanced.
 */
import { simHaadmin } from '../../api/sim-haadmin.js';
import type { OnOutput } from '../../arena/arena.js';
import { inspectSim } from '../../arena/sim-inspector.js';
import { SimMessages, type SimMessage } from '../../arena/sim-messages.js';
import { openSimArena, type SimArena, type SimCommand } from '../../arena/sim.js';
import { LabError } from '../../base/errors.js';
import type { StampedEvent } from '../../base/events.js';
import type { Drafted } from '../../cluster/plan/draft.js';
import type { LabStatus } from '../../cluster/status.js';
import { resolveParties, resolveRoles } from '../../observe/targets.js';
import { Pace } from '../../workload/pace.js';
import { PAUSE_MS } from '../../workload/steady-writer.js';
import { commandText } from '../commands.js';
import { withRoles } from '../history/status.js';
import type { Scene } from '../scene.js';
import { startLabWriter } from '../sources/lab-writer.js';
import { SUBJECTS } from '../sources/source.js';
import type { ViewName } from '../state.js';
import type { Controls, Outcome } from './context.js';
import type { Attempts } from './picture-writer.js';
import { loadCommand, type Loaded } from './program.js';
import type { SimAction } from './script.js';
import { withMethods, withTrail, type Trail } from './trail.js';
import { SimWatch } from './watch.js';

export interface SimSetup {
  readonly drafted: Drafted;
  readonly seed: number;
  /** The profile to show, if it was written into the files. Default: that of `drafted`. */
  readonly profile?: LabStatus['profile'] | undefined;
  /** Default: only `hdfs haadmin` runs. */
  readonly runCommand?: SimCommand | undefined;
  /** Keep the latest messages between the roles. */
  readonly messages?: boolean | undefined;
  /** The writer runs from the start. It slows down between actions, because a rewind repeats every write. */
  readonly isWriting?: boolean | undefined;
  readonly onEvent?: ((event: StampedEvent) => void) | undefined;
}

export interface Traffic {
  /** Those of the writer, while it runs. */
  readonly attempts: Attempts | undefined;
  /** The ZooKeeper server that each ZKFC last sent to. Empty unless messages are kept. */
  readonly servers: ReadonlyMap<string, string>;
}

/** Returns a function that turns true when the slice that begins now has taken long enough. */
export type Slicer = () => () => boolean;

const SETTLE_MS = 500;
/** It is shorter than a step of the timeline's writes, which therefore shows no gap. */
const CALM_PAUSE_MS = 240;
const KEPT_OUTCOMES = 1000;

export class SimRun {
  readonly arena: SimArena;
  readonly watch: SimWatch;
  readonly trail: Trail = { steps: [], outcomes: [], load: [] };
  readonly controls: Controls;
  readonly #messages: SimMessages | undefined;
  readonly #performed: SimAction[] = [];
  #startMs = 0;
  #running = 0;
  #loads = 0;
  #writer: { lost: number; attempts: Attempts; stop(): Promise<unknown> } | undefined;
  #pace: Pace | undefined;
  #error: unknown;
  /** Calls of `onEvent` that are held back. */
  #held: (() => void)[] | undefined;

  /** Resolves when the cluster is as `halab up` leaves it. Rejects LabError. */
  static async open(setup: SimSetup, slicer: Slicer): Promise<SimRun> {
    const { drafted, seed, runCommand = simHaadmin } = setup;
    let run: SimRun | undefined;
    const onUnknown = (command: string): void => {
      const text = `The simulator runs no scripts, and assumes that this one succeeds: ${command}`;
      run?.watch.log({ role: 'lab', level: 'warn', text, wallMs: run.arena.world.wallMs() });
    };
    run = new SimRun(
      await openSimArena({ drafted, seed, runCommand, setUp: 'nothing', fencing: { onUnknown } }),
      setup,
    );
    await run.#boot(setup, slicer);
    return run;
  }

  private constructor(arena: SimArena, { drafted, profile = drafted.draft.profile, messages, onEvent }: SimSetup) {
    this.arena = arena;
    // It comes before the watch, so that an outcome has the status from before its event.
    arena.world.observe({ onEvent: (event) => this.#noteOutcome(event) });
    this.watch = new SimWatch(arena, profile);
    this.#messages = messages === true ? new SimMessages(arena.lab) : undefined;
    if (onEvent !== undefined)
      arena.listen({ onEvent: (event) => (this.#held ? this.#held.push(() => onEvent(event)) : onEvent(event)) });
    arena.broken.catch((error: unknown) => {
      this.#error = error;
    });
    const probing = withTrail(arena, this.trail.steps, () => this.watch.history.status);
    const observe = async (): Promise<LabStatus> =>
      withRoles(this.watch.history.status, (role) =>
        role.answers ? undefined : { haState: undefined, mode: undefined },
      );
    this.controls = {
      probing,
      arena: withMethods(probing, {
        observe,
        resolve: (targets) => resolveRoles(arena.map, targets, observe),
        parties: (targets) => resolveParties(arena.map, targets, observe),
      }),
      user: arena.lab.user,
      scene: () => this.scene('Overview'),
      setWriter: (isOn) => this.#setWriter(isOn),
      setLoaded: (isOn) => this.#setLoaded(isOn),
    };
  }

  get startMs(): number {
    return this.#startMs;
  }

  get nowMs(): number {
    return this.arena.world.nowMs;
  }

  /** Whether a command is under way. */
  get isBusy(): boolean {
    return this.#running > 0;
  }

  get hasWriter(): boolean {
    return this.#writer !== undefined;
  }

  /** Without automatic failover, the command that repeats the start's promotion of the first NameNode. */
  get promotion(): readonly string[] | undefined {
    const [first = '', second] = this.arena.lab.nameNodes.map(({ nameNodeId = '' }) => nameNodeId);
    const { automaticFailover, nameservice } = this.arena.map;
    if (automaticFailover || second === undefined) return undefined;
    return ['hdfs', 'haadmin', '-ns', nameservice, '-transitionToActive', first];
  }

  get messages(): readonly SimMessage[] {
    return this.#messages?.latest ?? [];
  }

  get traffic(): Traffic {
    return { attempts: this.#writer?.attempts, servers: this.#messages?.servers ?? new Map() };
  }

  /** Whether `actions` lead through this run's present moment. */
  follows(actions: readonly SimAction[]): boolean {
    const nextMs = actions[this.#performed.length]?.atMs ?? Infinity;
    return nextMs >= this.nowMs && this.#performed.every((action, index) => action === actions[index]);
  }

  /**
   * Runs until `untilMs`, or until `shouldStop` returns true. In both cases, everything that is due at the moment that
   * it has reached has happened. Rejects with what broke the simulator.
   */
  async advance(
    untilMs: number,
    actions: readonly SimAction[],
    shouldStop: () => boolean,
    onOutcome: (action: SimAction, outcome: Outcome) => void,
    onOutput: (action: SimAction, text: string) => void = () => {},
  ): Promise<void> {
    const { world } = this.arena;
    for (;;) {
      const next = actions[this.#performed.length];
      const end = await world.run({ untilMs: Math.min(untilMs, next?.atMs ?? Infinity), until: shouldStop });
      if (end === 'until') await world.run({ untilMs: world.nowMs });
      if (this.#error !== undefined) throw this.#error;
      if (next === undefined || next.atMs > world.nowMs) return;
      const run = await loadCommand(next.command);
      this.#performed.push(next);
      // As an event of the world, its promises settle before the next event.
      const print = (text: string): void => onOutput(next, text);
      world.at(0, () => void this.#perform(next, run, print).then((outcome) => onOutcome(next, outcome)));
      await world.run({ untilMs: world.nowMs });
    }
  }

  /** Calls `onEvent` for the events during `attempt` only afterwards, and not if it resolves with false. */
  async tentatively(attempt: () => Promise<boolean>): Promise<boolean> {
    const held: (() => void)[] = [];
    this.#held = held;
    const isKept = await attempt().finally(() => {
      this.#held = undefined;
    });
    if (isKept) for (const call of held) call();
    return isKept;
  }

  scene(view: ViewName): Scene {
    const { watch, arena } = this;
    const subject = view in SUBJECTS ? SUBJECTS[view as keyof typeof SUBJECTS] : undefined;
    return {
      history: watch.history,
      nowMs: arena.world.wallMs(),
      writer: this.#writer && { lost: this.#writer.lost },
      inspection: subject === undefined ? { atMs: 0 } : inspectSim(arena.lab, subject),
      logs: view === 'Logs' ? watch.logs : [],
    };
  }

  async #boot(setup: SimSetup, slicer: Slicer): Promise<void> {
    const { world } = this.arena;
    let booted: Promise<void> | undefined;
    let isDone = false;
    const done = (): void => {
      isDone = true;
    };
    world.at(0, () => {
      booted = this.#setUp(setup);
      booted.then(done, done);
    });
    while (!isDone) {
      const isOver = slicer();
      await world.run({ until: () => isDone || isOver() });
    }
    await booted;
    this.#startMs = Math.ceil(world.nowMs / 1000) * 1000;
    await world.run({ untilMs: this.#startMs });
  }

  async #setUp({ isWriting = false }: SimSetup): Promise<void> {
    const { arena, promotion } = this;
    await arena.lab.setUp('active');
    if (promotion !== undefined) {
      const { exitCode, stderr } = await arena.command(promotion, { stdin: 'Y\n' });
      if (exitCode !== 0) throw new LabError('NOT_READY', `${promotion.join(' ')} failed: ${stderr.trim()}`);
    }
    if (isWriting) this.#pace = new Pace(arena.clock, { pauseMs: PAUSE_MS, calmMs: CALM_PAUSE_MS, lanes: 1 });
    this.#setWriter(isWriting);
    // The slowest JournalNode and ZKFC are still catching up.
    await new Promise<void>((resolve) => arena.world.at(SETTLE_MS, resolve));
    await this.watch.start();
  }

  #perform({ command }: SimAction, run: Loaded, onOutput: OnOutput): Promise<Outcome> {
    const wallMs = this.arena.world.wallMs();
    this.watch.add({ kind: 'action', text: commandText(command), targets: [], role: 'lab', wallMs });
    this.#running++;
    this.#pace?.stir();
    return run({ ...this.controls, onOutput }).finally(() => this.#running--);
  }

  #noteOutcome(event: StampedEvent): void {
    const { outcomes, steps } = this.trail;
    if (steps.length === 0 || outcomes.length >= KEPT_OUTCOMES) return;
    const seen = { atMs: this.nowMs, role: event.role };
    if (event.type === 'BecameActive') outcomes.push({ ...seen, is: 'promoted', before: this.watch.history.status });
    else if (event.type === 'RoleStopped' && event.code !== 0) outcomes.push({ ...seen, is: 'exited' });
  }

  #setLoaded(isOn: boolean): void {
    this.#loads += isOn ? 1 : -1;
    if (this.#loads === Number(isOn)) this.trail.load.push({ atMs: this.nowMs, isOn });
  }

  #setWriter(isOn: boolean): void {
    if (isOn === this.hasWriter) return;
    this.#setLoaded(isOn);
    if (this.#writer !== undefined) {
      void this.#writer.stop();
      this.#writer = undefined;
      this.watch.forgetWriter();
      return;
    }
    const writer = {
      lost: 0,
      attempts: { failures: {} } as Attempts,
      stop: startLabWriter(this.arena, {
        user: this.arena.lab.user,
        id: String(this.arena.world.wallMs()),
        pace: this.#pace,
        onWrite: (entry) => {
          if (entry.kind === 'operation') writer.attempts = { by: entry.operation.by, failures: {} };
          if (this.#writer === writer) this.watch.add(entry, this.#pace !== undefined);
        },
        onFailure: (nameNode, how) => {
          const { by, failures } = writer.attempts;
          writer.attempts = { by, failures: { ...failures, [nameNode]: how } };
        },
        onLost: (count) => {
          writer.lost += count;
        },
      }),
    };
    this.#writer = writer;
  }
}
