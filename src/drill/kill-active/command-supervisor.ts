/** CommandSupervisor controls a round in which a user's command replaces the kill, and collects what it did. */
import { effectsOf, SIGNAL_LAG_MS, type RoleEffect } from '../../account/effects.js';
import type { Arena, LogLine } from '../../arena/arena.js';
import { withTimeout } from '../../base/abort.js';
import { durationText } from '../../base/duration.js';
import type { LabError } from '../../base/errors.js';
import type { StampedEvent } from '../../base/events.js';
import { describeFault } from '../../base/fault-text.js';
import { rolesOf, type ClusterState } from '../../observe/cluster-state.js';
import type { Entry } from '../../recorder/entry.js';
import { NO_FAILOVER_NEEDED } from '../../report/explain.js';
import type { RunResult, TestedCommand } from '../../report/result.js';
import type { Step } from '../file/steps.js';
import type { EndedCommand } from '../runner/command.js';
import { pause } from '../runner/story.js';
import type { Clients } from '../runner/workload.js';
import { Baseline } from './baseline.js';
import { outlookOf, type Outlook } from './command-outlook.js';
import type { KillCommand } from './command-plan.js';
import { commandError, type RoundEnd } from './command-verdict.js';
import type { RoundPlan } from './plan.js';
import {
  interruptible,
  resumeService,
  SERVE_MS,
  WARM_UP_MS,
  type KillSupervisor,
  type SupervisorOptions,
} from './supervisor.js';

/** Each probe takes processor time from the failover that is being measured. */
const PROBE_EVERY_MS = 500;
const KEPT_OUTPUT = 8192;
/** What halab's roles log on SIGTERM. No event marks that moment. */
const SHUTDOWN_REQUEST = 'stopping: SIG';

export class CommandSupervisor implements KillSupervisor {
  readonly before: ClusterState;
  readonly #commands = new AbortController();
  readonly commandSignal: AbortSignal = this.#commands.signal;
  hasPromoted = false;
  error: LabError | undefined;
  readonly #arena: Arena;
  readonly #plan: RoundPlan;
  readonly #command: KillCommand;
  readonly #options: SupervisorOptions & { readonly remedy: string };
  readonly #baselines: Baseline[] = [];
  readonly #events: StampedEvent[] = [];
  readonly #shutdowns: LogLine[] = [];
  #stopListening: (() => void) | undefined;
  readonly #faults: string[] = [];
  /** Wall clock times. `ended` includes the command's background processes. */
  readonly #atMs = { began: Infinity, exited: Infinity, ended: Infinity, undone: Infinity };
  #exit: EndedCommand | undefined;
  #takeover: Promise<boolean> = Promise.resolve(false);
  #outcome: RoundEnd['outcome'] | undefined;
  /** The roles that were down when the restoration began. */
  #down: readonly string[] = [];

  /** `command.on` is the name of a host, or `client`. */
  constructor(arena: Arena, plan: RoundPlan, command: KillCommand, options: SupervisorOptions & { remedy: string }) {
    this.#arena = arena;
    this.#plan = plan;
    this.#command = command;
    this.#options = options;
    this.before = plan.before;
  }

  get hasBegun(): boolean {
    return this.#atMs.began !== Infinity;
  }

  get killed(): readonly string[] {
    const own = this.#effects(0).filter(({ effect, by }) => effect === 'killed' && by === 'command');
    return [...new Set(own.map(({ role }) => role))];
  }

  get resumed(): boolean {
    return this.#outcome === 'resumed';
  }

  note(entry: Entry): void {
    const { role, wallMs } = entry;
    if (entry.kind === 'event') this.#events.push({ ...entry.event, role, wallMs });
    if (entry.kind === 'fault' && entry.phase === 'begun') this.#faults.push(describeFault(entry.fault.fault));
  }

  onCommandEnded(ended: EndedCommand): void {
    if (this.commandSignal.aborted) return;
    if (this.#exit === undefined) {
      this.#exit = ended;
      this.#atMs.exited = this.#arena.clock.wallMs();
      this.#isCommandOver();
    } else if (ended.exitCode === 0) {
      // The promotion has succeeded, so the outcome is open again.
      this.#outcome = undefined;
    }
  }

  async mayBegin({ action }: Step, clients: Clients): Promise<boolean | 'skip'> {
    const { limitMs, say, signal } = this.#options;
    if (!this.hasBegun) return this.#begin(clients);
    if (action.does === 'wait') {
      await withTimeout(this.#arena.clock, limitMs, interruptible(clients.nextWrite('ensemble'), signal));
      return true;
    }
    this.#outcome ??= await this.#awaitOutcome(clients);
    if (action.does === 'run') {
      if (this.#outcome !== 'vacant') return 'skip';
      say(`failover is manual: promoting ${this.#plan.promote} as an operator would`);
      this.hasPromoted = true;
      return true;
    }
    if (this.resumed) await this.#pause(SERVE_MS);
    return this.resumed;
  }

  async #begin(clients: Clients): Promise<true> {
    const { others = [], signal } = this.#options;
    this.#baselines.push(new Baseline(this.#arena, this.before));
    for (const arena of others) this.#baselines.push(new Baseline(arena, await arena.observe()));
    await this.#pause(WARM_UP_MS);
    signal?.addEventListener('abort', this.#killCommand);
    this.#stopListening = this.#arena.listen({
      onLog: (line) => {
        if (line.text.includes(SHUTDOWN_REQUEST)) this.#shutdowns.push(line);
      },
    });
    this.#takeover = clients.nextWrite('hdfs', this.#plan.active);
    this.#atMs.began = this.#arena.clock.wallMs();
    return true;
  }

  async #awaitOutcome(clients: Clients): Promise<RoundEnd['outcome']> {
    const { limitMs, say, signal } = this.#options;
    const { clock, map } = this.#arena;
    const untilMs = clock.nowMs() + limitMs;
    // The command may have gone on to disturb the new active.
    const service = Promise.all([this.#takeover, clients.nextWrite('hdfs')]);
    const mayPromote = !map.automaticFailover && !this.hasPromoted;
    if (!mayPromote && !signal?.aborted)
      say(`waiting up to ${durationText(limitMs)} for a new active to acknowledge a write`);
    let last: Outlook = 'open';
    for (let waitMs = mayPromote ? 0 : PROBE_EVERY_MS; ; waitMs = PROBE_EVERY_MS) {
      if (await this.#wait(service, waitMs)) return 'resumed';
      const isLate = clock.nowMs() >= untilMs;
      const isQuiet = this.#isCommandOver() && clock.wallMs() >= this.#atMs.ended + SIGNAL_LAG_MS;
      if (!isQuiet && !isLate && !mayPromote) continue;
      const outlook = await this.#outlook(clients);
      if (isLate || (outlook === 'vacant' && mayPromote)) return outlook;
      // One probe can see the roles at different moments of a transition.
      if (isQuiet && outlook !== 'open' && outlook === last) return outlook;
      last = outlook;
    }
  }

  async #outlook(clients: Clients): Promise<Outlook> {
    const state = await this.#arena.observe({ timeoutMs: 1000 });
    const outlook = outlookOf(this.#arena.map, this.#plan, state, this.#effects(0));
    // An active that cannot write may be about to abort.
    return outlook !== 'undisturbed' || (await this.#wait(clients.nextWrite('hdfs'), SIGNAL_LAG_MS)) ? outlook : 'open';
  }

  #isCommandOver(): boolean {
    const nowMs = this.#arena.clock.wallMs();
    if (this.#atMs.ended === Infinity && !this.#exit?.hasBackgroundProcesses?.()) this.#atMs.ended = nowMs;
    return this.#atMs.ended !== Infinity;
  }

  readonly #killCommand = (): void => {
    this.#options.signal?.removeEventListener('abort', this.#killCommand);
    if (!this.#isCommandOver()) this.#options.say("kill the command's background processes");
    this.#atMs.ended = Math.min(this.#atMs.ended, this.#arena.clock.wallMs());
    this.#commands.abort();
  };

  /** Ends what is left of the command, and undoes what it did to processes and faults. */
  async undo(): Promise<void> {
    if (this.#atMs.undone === Infinity) {
      this.#killCommand();
      this.#atMs.undone = this.#arena.clock.wallMs();
      this.#down = [...new Set(this.#baselines.flatMap((baseline) => baseline.down()))];
    }
    for (const baseline of this.#baselines) await baseline.restore(this.#options.say);
  }

  async restore(): Promise<void> {
    if (!this.hasBegun) return;
    this.#stopListening?.();
    await this.undo();
    const touched = this.#effects(0).map(({ role }) => role);
    const wasInSync = rolesOf(this.before).flatMap(({ id, inSync }) => (inSync ? id : []));
    await resumeService(this.#arena, [...touched, ...(this.#faults.length > 0 ? wasInSync : [])], this.#options);
  }

  conclude(run: RunResult): RunResult {
    if (!this.hasBegun) return run;
    const { limitMs, remedy } = this.#options;
    const command = this.#tested(run.startedAtMs);
    const outcome = this.#outcome;
    this.error = outcome && commandError({ command, active: this.#plan.active, outcome, limitMs }, remedy);
    const error = this.error?.message;
    return {
      ...run,
      title:
        run.title +
        (this.hasPromoted ? `; failover is manual, so halab ran haadmin to promote ${this.#plan.promote}` : ''),
      steps: run.steps.map((step) => (step.index === 0 && error !== undefined ? { ...step, error } : step)),
      explanation: run.explanation.filter((sentence) => sentence !== NO_FAILOVER_NEEDED),
      command,
    };
  }

  #tested(startedAtMs: number): TestedCommand {
    const { began, exited, ended } = this.#atMs;
    const { exitCode = null, timedOut = false, stdout = '', stderr = '' } = this.#exit ?? {};
    const states = rolesOf(this.before).flatMap(({ id, haState }) => (haState ? [[id, haState.toLowerCase()]] : []));
    return {
      line: this.#command.line,
      host: this.#command.on,
      exitCode: timedOut ? null : exitCode,
      timedOut,
      durationMs: Math.round(Math.min(exited, ended) - began),
      output: `${stdout}\n${stderr}`.trim().slice(-KEPT_OUTPUT),
      before: Object.fromEntries(states),
      effects: this.#effects(startedAtMs),
      faults: this.#faults,
    };
  }

  #effects(startedAtMs: number): readonly RoleEffect[] {
    const { ended: commandEndedAtMs, undone } = this.#atMs;
    const events = this.#events.filter(({ wallMs }) => wallMs < undone);
    const seen = effectsOf({ map: this.#arena.map, events, shutdowns: this.#shutdowns, startedAtMs, commandEndedAtMs });
    // The round receives no events from other nameservices.
    const unseen = this.#down.filter((id) => !seen.some(({ role }) => role === id));
    const atMs = Math.round(undone - startedAtMs);
    return [...seen, ...unseen.map((role): RoleEffect => ({ role, effect: 'exited', by: 'unknown', atMs }))];
  }

  #pause(ms: number): Promise<void> {
    return interruptible(pause(this.#arena, ms), this.#options.signal);
  }

  /** For short waits that are repeated. It leaves no listener on the signal. */
  #wait<T>(work: Promise<T>, limitMs: number): Promise<T | undefined> {
    return interruptible(withTimeout(this.#arena.clock, limitMs, work), this.#options.signal);
  }
}
