/** CommandSupervisor controls a round in which a user's command replaces the kill, and collects what it did. */
import { allDownOf, effectsOf, SIGNAL_LAG_MS, type EffectEvidence, type RoleEffect } from '../../account/effects.js';
import type { Arena } from '../../arena/arena.js';
import { withTimeout } from '../../base/abort.js';
import { durationText } from '../../base/duration.js';
import type { LabError } from '../../base/errors.js';
import type { StampedEvent } from '../../base/events.js';
import { describeFault } from '../../base/fault-text.js';
import type { FaultInForce } from '../../base/fault.js';
import { shownFenceCommand } from '../../base/shown/fencing.js';
import { rolesOf, type ClusterState } from '../../observe/cluster-state.js';
import { isDown } from '../../observe/lab-facts.js';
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
/** After a takeover, background processes are killed this long after the command has exited. */
const BACKGROUND_MS = 15_000;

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
  readonly #faults: FaultInForce[] = [];
  /** Wall clock times. `ended` includes the command's background processes. */
  readonly #atMs = { began: Infinity, exited: Infinity, ended: Infinity, undone: Infinity };
  #exit: EndedCommand | undefined;
  #wasReplaced = false;
  #backgroundKilled = false;
  /** The last probe. */
  #state: ClusterState;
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
    this.#state = plan.before;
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
    if (entry.kind === 'fault' && entry.phase === 'begun') this.#faults.push(entry.fault);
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
    void clients.nextWrite('hdfs', this.#plan.active).then(() => {
      this.#wasReplaced = true;
    });
    this.#atMs.began = this.#arena.clock.wallMs();
    return true;
  }

  async #awaitOutcome(clients: Clients): Promise<RoundEnd['outcome']> {
    const { limitMs, say, signal } = this.#options;
    const { clock, map } = this.#arena;
    let untilMs = clock.nowMs() + limitMs;
    let service: Promise<boolean> | undefined;
    const mayPromote = !map.automaticFailover && !this.hasPromoted;
    if (!mayPromote && !signal?.aborted)
      say(`waiting up to ${durationText(limitMs)} for a new active to acknowledge a write`);
    let last: Outlook = 'open';
    for (let waitMs = mayPromote ? 0 : PROBE_EVERY_MS; ; waitMs = PROBE_EVERY_MS) {
      // Before a takeover, a background process may be the one that causes it.
      const isOverdue = this.#wasReplaced && clock.wallMs() >= this.#atMs.exited + BACKGROUND_MS;
      if (isOverdue && service === undefined) this.#killCommand();
      // Until its last process has ended, the command may go on to disturb the new active.
      if (this.#isCommandOver())
        service ??= clients.nextWrite('hdfs', this.#wasReplaced ? undefined : this.#plan.active);
      if (service === undefined) await this.#pause(waitMs);
      else if (await this.#wait(service, waitMs)) return 'resumed';
      if (service === undefined && this.#wasReplaced) untilMs = clock.nowMs() + limitMs;
      const isLate = clock.nowMs() >= untilMs;
      const isQuiet = clock.wallMs() >= this.#atMs.ended + SIGNAL_LAG_MS;
      if (!isQuiet && !isLate && !mayPromote) continue;
      const outlook = await this.#outlook(clients);
      if (isLate || (outlook === 'vacant' && mayPromote)) return outlook;
      // One probe can see the roles at different moments of a transition.
      if (isQuiet && outlook !== 'open' && outlook === last) return outlook;
      last = outlook;
    }
  }

  async #outlook(clients: Clients): Promise<Outlook> {
    this.#state = await this.#arena.observe({ timeoutMs: 1000 });
    const seen = { effects: this.#effects(0), wasReplaced: this.#wasReplaced };
    const outlook = outlookOf(this.#arena.map, this.#plan, this.#state, seen);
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
    if (!this.#isCommandOver()) {
      this.#options.say("kill the command's background processes");
      this.#backgroundKilled = true;
    }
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
    const end = { command, active: this.#plan.active, limitMs, state: this.#state, wasReplaced: this.#wasReplaced };
    this.error = outcome && commandError({ ...end, outcome, crlfIn: this.#command.findCrlf?.(command.output) }, remedy);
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
    const evidence = this.#evidence(startedAtMs);
    const downBefore = rolesOf(this.before).flatMap((role) => (isDown(role) ? role.id : []));
    return {
      line: shownFenceCommand(this.#command.line),
      host: this.#command.on,
      exitCode: timedOut ? null : exitCode,
      timedOut,
      durationMs: Math.round(Math.min(exited, ended) - began),
      output: this.#exit?.shown(`${stdout}\n${stderr}`.trim()).slice(-KEPT_OUTPUT) ?? '',
      before: evidence.before,
      effects: this.#effects(startedAtMs),
      faults: this.#faults.map(({ fault }) => describeFault(fault)),
      faultsAtMs: this.#faults.map(({ sinceMs }) => Math.round(sinceMs - startedAtMs)),
      allDown: allDownOf(evidence, downBefore),
      backgroundKilled: this.#backgroundKilled,
    };
  }

  #evidence(startedAtMs: number): EffectEvidence {
    const { ended: commandEndedAtMs, undone } = this.#atMs;
    const events = this.#events.filter(({ wallMs }) => wallMs < undone);
    const states = rolesOf(this.before).flatMap(({ id, haState }) => (haState ? [[id, haState.toLowerCase()]] : []));
    return { map: this.#arena.map, events, before: Object.fromEntries(states), startedAtMs, commandEndedAtMs };
  }

  #effects(startedAtMs: number): readonly RoleEffect[] {
    const seen = effectsOf(this.#evidence(startedAtMs));
    // The round receives no events from other nameservices.
    const unseen = this.#down.filter((id) => !seen.some(({ role }) => role === id));
    const atMs = Math.round(this.#atMs.undone - startedAtMs);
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
