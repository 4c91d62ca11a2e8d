/** Carries a drill's steps out, one after the other, over an Arena. */
import { durationText } from '../../base/duration.js';
import type { Timer } from '../../host/host.js';
import { endsProcess } from '../../host/role-signals.js';
import type { MappedRole } from '../../base/cluster-map.js';
import { hasCode, LabError, messageOf } from '../../base/errors.js';
import { powerOff, undoOf, type Undo } from '../../arena/actions.js';
import type { Arena } from '../../arena/arena.js';
import { expireSessions } from '../../arena/sessions.js';
import { OUTSIDE } from '../../base/client-commands.js';
import type { Party } from '../../base/fault.js';
import { SeededRandom } from '../../base/prng.js';
import type { HostVerb, RoleVerb, RunAction, Step, When } from '../file/steps.js';
import type { PlannedFault, StormAction } from '../file/storm.js';
import type { StepResult } from '../../report/result.js';
import { runCommand, type EndedCommand } from './command.js';
import type { DrillClock } from './drill-clock.js';
import { lookFor, matcherOf } from './finder.js';
import type { SlowStarts } from './slow-starts.js';
import type { Names } from './names.js';
import { drawPlan, resolvePlan, runStorm } from './storm.js';
import type { Happening, Story } from './story.js';
import { actionText, seenText, expandedStepText } from './words.js';

export interface StepsOptions {
  readonly arena: Arena;
  readonly names: Names;
  readonly story: Story;
  readonly clock: DrillClock;
  readonly slowStarts: SlowStarts;
  readonly lookEveryMs: number;
  /** How long a step waits for a condition that has no `limit`. */
  readonly conditionLimitMs: number;
  /** Added to the `limit` of a condition. */
  readonly graceMs: number;
  /** The seed of the storms of a live run. */
  readonly stormSeed: number | undefined;
  /** The targets that the drill expects to end by themselves after this step. */
  readonly expectedToEnd: (step: Step) => readonly string[];
  readonly onBegun: (index: number, step: Step) => void;
  readonly onDone: (result: StepResult) => void;
  /** What was done to whom, in words. */
  readonly onAction: (text: string, targets: readonly string[]) => void;
  /** Called before the storage of a role is wiped. */
  readonly onWipe: (role: string) => void;
  /**
   * The moment in which a step acts: to find out who `active` is takes a while, and that is no part of an outage. Of a
   * storm each strike, with whom it meets, both ends of a link.
   */
  readonly onStrike: (text: string, met?: readonly Party[]) => void;
  /** Kills what is left of the commands that have a timeout. */
  readonly commandSignal: AbortSignal;
  readonly onCommandEnded: (ended: EndedCommand) => void;
}

/** Queries and file operations are never the cause of a failover, even if one follows at once. */
const CLIENT_COMMAND = /^(hdfs|hadoop) (dfs|fs|fsck|getconf|dfsadmin .*-report|haadmin .*-(get|checkHealth))(?!admin)/;

export class Steps {
  readonly results: StepResult[] = [];
  /** Commands that ended otherwise than the drill says. */
  readonly unexpected: string[] = [];
  /** The random faults of each storm that has begun. */
  readonly drawn = new Map<StormAction, readonly PlannedFault[]>();
  readonly #all: readonly Step[];
  readonly #options: StepsOptions;
  /** When each began on the drill's clock, by its name. */
  readonly #begun = new Map<string, number>();
  /** Ids of the faults that each inflicted, by its name. */
  readonly #faults = new Map<string, readonly string[]>();
  /** What is undone later, and what runs beside the steps. */
  readonly #later: Promise<void>[] = [];
  readonly #commands: AbortController[] = [];
  /** What has happened since the step before began. */
  #recent: Happening[] = [];

  constructor(all: readonly Step[], options: StepsOptions) {
    this.#all = all;
    this.#options = options;
    options.commandSignal.addEventListener('abort', () => {
      for (const command of this.#commands) command.abort();
    });
  }

  /**
   * Resolves when all steps are done and what was to be undone is, or with false as soon as `mayBegin` declines a step.
   * Rejects with what the drill could not do.
   */
  async run(mayBegin?: (step: Step) => Promise<boolean | 'skip'>): Promise<boolean> {
    const { story } = this.#options;
    const unhear = story.hear((happening) => this.#recent.push(happening));
    try {
      for (const [index, step] of this.#all.entries()) {
        const decision = mayBegin === undefined || (await mayBegin(step));
        if (decision === false) return false;
        if (decision !== 'skip') await this.#step(index, step);
      }
      await Promise.all(this.#later);
      return true;
    } finally {
      unhear();
    }
  }

  async #step(index: number, step: Step): Promise<void> {
    const { story, clock, onBegun, onDone } = this.#options;
    const result = { index, text: expandedStepText(step, this.#options.names.expand), line: step.line };
    let begunMs = story.nowMs;
    try {
      await this.#until(step.when);
      begunMs = story.nowMs;
      if (step.name !== undefined) this.#begun.set(step.name, begunMs - clock.stoppedMs);
      clock.renewBudget();
      this.#recent = [];
      onBegun(index, step);
      await this.#actOrFail(step);
      this.#done({ ...result, begunMs, doneMs: story.nowMs }, onDone);
    } catch (error) {
      this.#done({ ...result, begunMs, doneMs: undefined, error: messageOf(error) }, onDone);
      // The drill failed, but it can go on.
      if (!hasCode(error, 'UNEXPECTED_RESULT')) throw error;
      this.unexpected.push(error.message);
    }
  }

  #done(result: StepResult, onDone: (result: StepResult) => void): void {
    const whole = (ms: number): number => Math.max(0, Math.round(ms));
    const { begunMs, doneMs } = result;
    const rounded = { ...result, begunMs: whole(begunMs), doneMs: doneMs === undefined ? undefined : whole(doneMs) };
    this.results.push(rounded);
    onDone(rounded);
  }

  // --- when

  async #until(when: When): Promise<void> {
    const { story, clock } = this.#options;
    const nowMs = story.nowMs - clock.stoppedMs;
    switch (when.when) {
      case 'next':
        return;
      case 'at':
        return clock.pause(when.atMs - nowMs);
      case 'step':
        return clock.pause((this.#begun.get(when.step) ?? 0) + when.plusMs - nowMs);
      case 'seen':
        await this.#seen(when);
        return clock.pause(when.plusMs);
    }
  }

  async #seen({ claim, limitMs: givenMs }: Extract<When, { when: 'seen' }>): Promise<void> {
    const { arena, names, story, lookEveryMs, conditionLimitMs, graceMs } = this.#options;
    const limitMs = (givenMs ?? conditionLimitMs) + graceMs;
    const untilMs = story.nowMs + limitMs;
    const never = (why: string): LabError =>
      new LabError(
        'NOT_READY',
        `timed out after ${durationText(limitMs)} waiting until ${seenText(claim, names.expand)}${why}`,
        {
          remedy: "Increase `limit` in the step's `after`, or wait for a different condition.",
        },
      );
    if (claim.claims === 'state') {
      for (;;) {
        const { differs } = await lookFor(claim, arena, names);
        if (differs === undefined) return;
        if (story.nowMs + lookEveryMs > untilMs) throw never(`: ${differs}`);
        await story.untilNews(lookEveryMs, untilMs - story.nowMs);
      }
    }
    const matches = await matcherOf(claim, names);
    // From here to the hearing nothing is awaited: what comes is not missed.
    if (this.#recent.some((happening) => matches(happening) !== undefined)) return;
    await new Promise<void>((resolve, reject) => {
      const finish = (end: () => void): void => {
        timer.cancel();
        unhear();
        end();
      };
      const timer: Timer = arena.clock.after(limitMs, () => finish(() => reject(never(''))));
      const unhear = story.hear((happening) => {
        if (matches(happening) !== undefined) finish(resolve);
      });
    });
  }

  // --- what

  /** Rejects LabError `UNEXPECTED_RESULT` if it was to be refused and was not, or in other words. */
  async #actOrFail(step: Step): Promise<void> {
    const { fails, action } = step;
    if (fails === undefined)
      return this.#act(step).catch(async (error: unknown) => {
        if (!hasCode(error, 'ROLE_DIED')) throw error;
        // Whether a role that ends at once is seen to answer first is luck. Its end is the expectation's to judge.
        const expected = await this.#options.names.roles(this.#options.expectedToEnd(step));
        if (!expected.some(({ id }) => id === error.data['role'])) throw error;
      });
    const refused = await this.#act(step).then(
      () => undefined,
      (error: unknown) => messageOf(error),
    );
    if (refused !== undefined && fails.matches(refused)) return;
    const text = actionText(action, this.#options.names.expand);
    throw new LabError(
      'UNEXPECTED_RESULT',
      refused === undefined
        ? `${text} was expected to fail with "${fails.written}", but succeeded`
        : `${text} was expected to fail with "${fails.written}", but failed with: ${refused}`,
      { remedy: 'If this result is correct, update `fails` in the drill.' },
    );
  }

  async #act(step: Step): Promise<void> {
    const { arena, names, clock, onAction, onStrike } = this.#options;
    const { action, forMs } = step;
    const text = expandedStepText(step, names.expand);
    const strikes = (): void => onStrike(text);
    switch (action.does) {
      case 'wait':
        return clock.pause(action.forMs);
      case 'call':
        strikes();
        if (action.wipes !== undefined) this.#options.onWipe(action.wipes);
        await action.perform(arena);
        return;
      case 'storm':
        return this.#storm(action, forMs!);
      case 'run':
        // A script can do much before it acts, so its failover is timed from the first effect.
        if (action.shell) onStrike(text, []);
        else if (!CLIENT_COMMAND.test(action.argv.join(' '))) strikes();
        onAction(actionText(action, names.expand), []);
        if (!action.background) return this.#run(action, step.name);
        this.#beside(
          this.#run(action, step.name).catch((error: unknown) => {
            if (!hasCode(error, 'UNEXPECTED_RESULT')) throw error;
            this.unexpected.push(error.message);
            const index = this.#all.indexOf(step);
            const started = this.results[index];
            if (started !== undefined) this.results[index] = { ...started, error: error.message };
          }),
        );
        return;
      case 'heal': {
        // A fault with `for` may have ended already.
        const named = action.steps.flatMap((name) => this.#faults.get(name) ?? []);
        const ids = named.filter((id) => arena.faults().some((fault) => fault.id === id));
        strikes();
        onAction(actionText(action, names.expand), []);
        await arena.heal(action.steps.length === 0 ? undefined : ids);
        return;
      }
      case 'fault': {
        const fault = await names.fault(action.fault);
        strikes();
        const { id } = await arena.inflict(fault, { forMs: clock.canStop ? undefined : forMs });
        if (step.name !== undefined) this.#faults.set(step.name, [id]);
        if (forMs === undefined) return;
        // The arena's own timer cannot follow a clock that stops.
        const heal = (): unknown => arena.faults().some((each) => each.id === id) && arena.heal([id]);
        const elapsed = clock.pause(forMs);
        this.#beside(clock.canStop ? elapsed.then(heal).then(() => {}) : elapsed);
        return;
      }
      case 'powerLoss':
      case 'restorePower': {
        const hosts = await names.hosts(action.targets);
        if (step.as !== undefined) names.remember(step.as, hosts);
        strikes();
        return this.#hostVerb(action.does, hosts, forMs);
      }
      default: {
        if (action.does === 'expire' && action.targets.includes(OUTSIDE)) {
          onAction(actionText(action, names.expand), []);
          strikes();
          await expireSessions(arena, action.targets.flatMap(names.expand));
          return;
        }
        const roles = await names.roles(action.targets);
        const ids = roles.map(({ id }) => id);
        if (step.as !== undefined) names.remember(step.as, ids);
        // Recording and printing the action comes first, so that a failover never begins before its recorded cause.
        onAction(actionText({ ...action, targets: ids }), ids);
        if (action.signal === undefined || endsProcess(action.signal)) onStrike(text, ids);
        if (action.signal === undefined) return this.#roleVerb(action.does, roles, forMs);
        await arena.signal(roles, action.signal);
        return this.#undo(forMs, undoOf(arena, 'kill', roles));
      }
    }
  }

  async #storm(storm: StormAction, forMs: number): Promise<void> {
    const { arena, names, stormSeed, onAction, onStrike } = this.#options;
    const options = { arena, storm, forMs, onAction, onStrike };
    if (storm.faults !== undefined) return runStorm({ ...options, plan: await resolvePlan(storm.faults, names) });
    const plan =
      stormSeed === undefined
        ? undefined
        : drawPlan(storm, forMs, arena.map, new SeededRandom(stormSeed, this.drawn.size));
    const drawn = [...(plan ?? [])];
    this.drawn.set(storm, drawn);
    return runStorm({ ...options, plan, onDrawn: (fault) => drawn.push(fault) });
  }

  async #hostVerb(verb: HostVerb, hosts: readonly string[], forMs: number | undefined): Promise<void> {
    const { arena, onAction } = this.#options;
    onAction(actionText({ does: verb, targets: hosts }), hosts);
    if (verb === 'restorePower') return this.#options.slowStarts.measure(hosts, arena.restorePower(hosts));
    this.#undo(forMs, (await powerOff(arena, hosts)).undo);
  }

  async #roleVerb(verb: RoleVerb, roles: readonly MappedRole[], forMs: number | undefined): Promise<void> {
    const { arena, onWipe } = this.#options;
    const ids = roles.map(({ id }) => id);
    if (verb === 'wipe') for (const id of ids) onWipe(id);
    if (verb === 'expire' || verb === 'wipe' || verb === 'corrupt' || verb === 'dropSegment')
      for (const role of roles) await arena[verb === 'expire' ? 'expireSession' : verb](role);
    else {
      const starting = verb === 'start' || verb === 'restart' ? ids : [];
      await this.#options.slowStarts.measure<unknown>(starting, arena[verb](roles));
      this.#undo(forMs, undoOf(arena, verb, roles));
    }
  }

  #undo(forMs: number | undefined, undo: Undo | undefined): void {
    if (forMs === undefined || undo === undefined) return;
    const { clock, onAction } = this.#options;
    this.#beside(
      clock.pause(forMs).then(async () => {
        onAction(actionText({ does: undo.verb, targets: undo.targets }), undo.targets);
        if (undo.verb !== 'resume') await this.#options.slowStarts.measure(undo.targets, undo.run());
        else
          await undo.run().catch((error: unknown) => {
            // A fence has killed the paused role.
            if (!hasCode(error, 'NOT_RUNNING')) throw error;
          });
      }),
    );
  }

  #beside(work: Promise<void>): void {
    work.catch(() => {}); // heard by `run`
    this.#later.push(work);
  }

  /** Rejects LabError `UNEXPECTED_RESULT` if it ends otherwise than the drill says. */
  async #run(action: RunAction, step: string | undefined): Promise<void> {
    const { exit, stdout, stderr, timeoutMs = 0 } = action;
    const kill = new AbortController();
    this.#commands.push(kill);
    if (this.#options.commandSignal.aborted) kill.abort();
    const result = await runCommand(action, this.#options, kill);
    this.#options.onCommandEnded(result);
    this.#options.story.printed(step, result.shown(`${result.stdout}\n${result.stderr}`.trim()));
    const wrong: string[] = [];
    if (result.timedOut) wrong.push(`did not exit within ${durationText(timeoutMs)}`);
    else if (!exit.includes(result.exitCode))
      wrong.push(`exited with code ${result.exitCode} (expected ${exit.join(' or ')})`);
    if (stdout?.matches(result.stdout) === false) wrong.push(`did not print "${stdout.written}"`);
    if (stderr?.matches(result.stderr) === false) wrong.push(`did not print "${stderr.written}" to stderr`);
    if (wrong.length === 0) return;
    const said = [result.stdout, result.stderr].map((text) => result.shown(text.trim())).filter((text) => text !== '');
    throw new LabError(
      'UNEXPECTED_RESULT',
      `${result.text} ${wrong.join(' and ')}: ${said.join(' / ').slice(0, 500)}`,
      {
        remedy:
          'Check the logs of the roles. If this result is correct, update `exit`, `stdout` or `stderr` in the drill.',
      },
    );
  }
}
