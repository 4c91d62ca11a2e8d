/**
 * Expectations while a run goes on: each is opened when its step begins, and decided as soon as it can be: by what
 * happens, by a look at the cluster, by its time running out, or at the end.
 */
import { mappedRoles, type MappedRole } from '../../base/cluster-map.js';
import { durationText } from '../../base/duration.js';
import type { Timer } from '../../host/host.js';
import type { Arena } from '../../arena/arena.js';
import { isObservedByLog } from '../../cluster/plan/runtime-traits.js';
import { whyUnobservable } from '../../logs/events/coverage.js';
import type { EventClaim } from '../file/claims.js';
import type { Expectation } from '../file/expect.js';
import type { ExpectationResult, NotChecked } from '../../report/result.js';
import type { DrillClock } from './drill-clock.js';
import { isHeard, lookFor, matcherOf } from './finder.js';
import type { SlowStarts } from './slow-starts.js';
import type { Names } from './names.js';
import { pause, type Happening, type Story } from './story.js';
import { expandedExpectationText, timesText } from './words.js';

export interface ExpectationsOptions {
  readonly arena: Arena;
  readonly names: Names;
  readonly story: Story;
  readonly clock: DrillClock;
  readonly slowStarts: SlowStarts;
  /** Live events come a moment after they happened. */
  readonly graceMs: number;
  /** Pause between two looks. */
  readonly lookEveryMs: number;
  /** Whether the workload has the writer whose errors an `error` expectation matches. */
  readonly hasHdfsWriter: boolean;
  readonly onDecided: (result: ExpectationResult) => void;
  /** Something in an expectation cannot be asked: the drill is broken. */
  readonly onBroken: (error: unknown) => void;
}

/** The wall clock has whole milliseconds: what happened at once may seem to have happened before. */
const ROUNDING_MS = 1;
/** The clock stops this much before a deadline, so that a fault that ends at the same time is still in force. */
const HOLD_LEAD_MS = 100;

export class Expectations {
  readonly results: (ExpectationResult | undefined)[];
  readonly #all: readonly Expectation[];
  readonly #options: ExpectationsOptions;
  readonly #firstStep: string;
  readonly #stops = new Set<() => void>();
  readonly #opened = new Map<number, number>();
  /** The clock's `stoppedMs` when each was opened. */
  readonly #stoppedBefore = new Map<number, number>();
  /** Those that look at the cluster, until what their step does is done. */
  readonly #waiting = new Map<string, (() => void)[]>();
  /** Texts of expectations whose variables were bound when they opened. A later step may redefine a variable. */
  readonly #texts = new Map<number, string>();
  /** State expectations without a successful poll, with the reason. They cannot pass. */
  readonly #unpolled = new Map<number, string>();
  /** Event expectations whose event could occur unreported, with the reason. Only its occurrence decides them. */
  readonly #unobservable = new Map<number, string | undefined>();
  /** How often the claims with `times` have matched. */
  readonly #counts = new Map<number, number>();
  readonly #skipped = new Map<number, NotChecked>();
  #idle: (() => void)[] = [];
  #undecidedInTime: number;

  /** `stepKeys`: how steps are opened, by index; their names beside them. */
  constructor(all: readonly Expectation[], options: ExpectationsOptions) {
    this.#all = all;
    this.#options = options;
    this.#firstStep = '#0';
    this.results = all.map(() => undefined);
    this.#undecidedInTime = all.filter(endsByItself).length;
  }

  /** What is looked for from this moment on: `start`, or a step by its index and its name. */
  open(index: number | 'start', name?: string): void {
    const keys = index === 'start' ? ['start'] : [`#${index}`, ...(name === undefined ? [] : [name])];
    this.#all.forEach((expectation, at) => {
      if (!keys.includes(expectation.after ?? this.#firstStep) || this.#opened.has(at)) return;
      const openedMs = this.#options.story.nowMs;
      this.#opened.set(at, openedMs);
      this.#stoppedBefore.set(at, this.#options.clock.stoppedMs);
      this.#holdWhenDue(expectation, at);
      const acted = index === 'start' ? Promise.resolve() : this.#untilActed(`#${index}`);
      this.#watch(expectation, at, openedMs, acted).catch(this.#options.onBroken);
    });
  }

  #holdWhenDue({ timing }: Expectation, index: number): void {
    const { clock } = this.#options;
    if (!clock.canStop || timing.holds !== 'within') return;
    const timer = clock.after(Math.max(0, timing.limitMs - HOLD_LEAD_MS), () => {
      const release = clock.hold();
      if (release === undefined) this.skip(index, 'the time ran out while the drill waited for another expectation');
      else this.#until(index, release);
    });
    this.#until(index, () => timer.cancel());
  }

  /** How much the stops of the clock can postpone the end of this expectation. */
  #postponedMs(index: number): number {
    return this.#options.clock.mostStoppedMs - (this.#stoppedBefore.get(index) ?? 0);
  }

  /** What the step does is done: a look sees it. */
  acted(index: number): void {
    for (const go of this.#waiting.get(`#${index}`) ?? []) go();
    this.#waiting.delete(`#${index}`);
  }

  #untilActed(key: string): Promise<void> {
    return new Promise((resolve) => this.#waiting.set(key, [...(this.#waiting.get(key) ?? []), resolve]));
  }

  /** From when on it was looked for; undefined: its step never began. */
  openedMs(index: number): number | undefined {
    return this.#opened.get(index);
  }

  /** Resolves when everything that has a time of its own is decided. */
  whenDecided(): Promise<void> {
    return this.#undecidedInTime === 0 ? Promise.resolve() : new Promise((resolve) => this.#idle.push(resolve));
  }

  /** Nothing happens any more: what was never to happen did not, what is to be so in the end is looked at. */
  async finish(): Promise<void> {
    const { arena, names } = this.#options;
    for (const stop of [...this.#stops]) stop();
    for (const [index, { claim, timing, after }] of this.#all.entries()) {
      if (this.#isSettled(index)) continue;
      if (!this.#opened.has(index)) this.#decide(index, false, `step ${after ?? ''} never started`);
      else if (timing.holds === 'never') this.#decideAbsent(index, true, 'did not occur');
      else if (timing.holds === 'always') this.#decide(index, true, 'true at every poll');
      else if (timing.holds === 'within') this.#decideAbsent(index, false, 'had not occurred when the run ended');
      else if (claim.claims === 'state') {
        const { differs } = await lookFor(claim, arena, names);
        this.#decide(index, differs === undefined, differs ?? 'confirmed');
      }
    }
  }

  /** For what is known when all is over. */
  judge(index: number, held: boolean, detail: string): void {
    this.#decide(index, held, detail);
  }

  get notChecked(): readonly NotChecked[] {
    return this.#all.flatMap((_, index) => this.#skipped.get(index) ?? []);
  }

  /** Reports the expectation as not checked. */
  skip(index: number, reason: string): void {
    const expectation = this.#all[index];
    if (expectation === undefined || this.#isSettled(index)) return;
    this.#skipped.set(index, { of: 'expectation', text: this.#textOf(index), index, line: expectation.line, reason });
    this.#release(index);
  }

  #isSettled(index: number): boolean {
    return this.results[index] !== undefined || this.#skipped.has(index);
  }

  #textOf(index: number): string {
    const { names, clock } = this.#options;
    return this.#texts.get(index) ?? expandedExpectationText(this.#all[index]!, names.expand, !clock.canStop);
  }

  /** Decides an expectation whose event has not been reported. */
  #decideAbsent(index: number, held: boolean, detail: string): void {
    const reason = this.#unobservable.get(index);
    const count = this.#counts.get(index);
    if (reason === undefined) this.#decide(index, held, count === undefined ? detail : `occurred ${timesText(count)}`);
    else this.skip(index, reason);
  }

  #noteGap(index: number, { event, where }: EventClaim, roles: readonly MappedRole[]): void {
    const fields = where.map(([field]) => field);
    this.#unobservable.set(index, whyUnobservable(event, fields, roles.filter(isObservedByLog)));
  }

  async #watch(expectation: Expectation, index: number, openedMs: number, acted: Promise<void>): Promise<void> {
    const { claim, timing } = expectation;
    if (timing.holds === 'atEnd') return;
    if (claim.claims === 'error' && timing.holds === 'never' && !this.#options.hasHdfsWriter)
      return this.#decide(index, false, 'the workload has no hdfs writer');
    const limitMs = timing.holds === 'within' ? timing.limitMs : timing.forMs;
    if (isHeard(claim)) {
      // Asynchronous: what happens meanwhile is kept for it.
      const waiting: Happening[] = [];
      let match: ((happening: Happening) => void) | undefined;
      const unhear = this.#options.story.hear((happening) =>
        match === undefined ? waiting.push(happening) : match(happening),
      );
      this.#until(index, unhear);
      this.#texts.set(index, this.#textOf(index));
      if (claim.claims === 'event') this.#noteGap(index, claim, mappedRoles(this.#options.arena.map));
      const matches = await matcherOf(claim, this.#options.names);
      if (claim.claims === 'event' && claim.role !== undefined && this.#unobservable.get(index) !== undefined)
        this.#noteGap(index, claim, await this.#options.names.roles([claim.role]));
      const { times = 1 } = expectation;
      match = (happening) => {
        const endMs = openedMs + (limitMs ?? Infinity) + this.#postponedMs(index);
        if (happening.atMs < openedMs - ROUNDING_MS || happening.atMs > endMs) return;
        const how = matches(happening);
        // A step prints only once.
        if (how === undefined && claim.claims === 'output' && happening.what === 'output' && claim.step !== undefined)
          if (happening.step === claim.step) this.#decide(index, timing.holds !== 'within', 'was not printed');
        if (how === undefined) return;
        const count = (this.#counts.get(index) ?? 0) + 1;
        this.#counts.set(index, count);
        if (count < times) return;
        const afterText = `after ${durationText(Math.max(0, happening.atMs - openedMs))}, ${how}`;
        this.#decide(index, timing.holds === 'within', afterText);
      };
      for (const happening of waiting) match(happening);
      this.#limit(index, limitMs, timing.holds !== 'within', 'did not occur');
    } else if (claim.claims === 'state') {
      this.#unpolled.set(index, 'never polled');
      await acted;
      await this.#look(expectation, index, openedMs, limitMs);
    }
  }

  async #look({ claim, timing }: Expectation, index: number, openedMs: number, limitMs = Infinity): Promise<void> {
    const { arena, names, story, lookEveryMs, slowStarts } = this.#options;
    // The time to reach a state does not include the start of a JVM.
    const startsMs = (): number => (timing.holds === 'within' ? slowStarts.spentSince(openedMs) : 0);
    const endMs = (): number => openedMs + limitMs + startsMs() + this.#postponedMs(index);
    let over = false;
    this.#until(index, () => (over = true));
    let seen = 'never polled';
    for (;;) {
      const lookedMs = story.nowMs;
      const late = lookedMs > endMs();
      if (claim.claims !== 'state' || over) return;
      if (!late) {
        const { differs, failed } = await lookFor(claim, arena, names);
        if (over) return;
        if (failed !== true) this.#unpolled.delete(index);
        else if (this.#unpolled.has(index)) this.#unpolled.set(index, `never polled: ${differs}`);
        seen = differs ?? 'confirmed';
        const holds = differs === undefined;
        const excluded = startsMs() > 0 ? `, including ${durationText(startsMs())} to start JVMs` : '';
        const at = `after ${durationText(lookedMs - openedMs)}${excluded}`;
        if (timing.holds === 'within' && holds) return this.#decide(index, true, at);
        if (timing.holds === 'always' && !holds) return this.#decide(index, false, `${at}: ${seen}`);
        if (timing.holds === 'never' && holds) return this.#decide(index, false, at);
      }
      if (late || lookedMs + lookEveryMs > endMs()) {
        const dueMs = endMs();
        await pause(arena, dueMs - story.nowMs);
        if (!late && endMs() > dueMs) continue;
        if (!over)
          this.#decide(
            index,
            timing.holds !== 'within',
            timing.holds === 'within' ? seen : timing.holds === 'never' ? 'did not occur' : 'true for the whole period',
          );
        return;
      }
      await story.untilNews(lookEveryMs, endMs() - story.nowMs);
    }
  }

  #limit(index: number, limitMs: number | undefined, held: boolean, detail: string): void {
    if (limitMs === undefined || this.results[index] !== undefined) return;
    const { clock, story, graceMs } = this.#options;
    const stoppedMs = clock.stoppedMs - (this.#stoppedBefore.get(index) ?? 0);
    const leftMs = (this.#opened.get(index) ?? 0) + limitMs + graceMs + stoppedMs - story.nowMs;
    const timer: Timer = clock.after(Math.max(0, leftMs), () => this.#decideAbsent(index, held, detail));
    this.#until(index, () => timer.cancel());
  }

  /** Done when it is decided, or when all is over. */
  #until(index: number, stop: () => void): void {
    if (this.results[index] !== undefined) stop();
    else {
      const list = this.#stopsOf.get(index) ?? [];
      this.#stopsOf.set(index, [...list, stop]);
      this.#stops.add(stop);
    }
  }

  readonly #stopsOf = new Map<number, readonly (() => void)[]>();

  #decide(index: number, held: boolean, detail: string): void {
    if (this.#isSettled(index)) return;
    const unpolled = this.#unpolled.get(index);
    if (held && unpolled !== undefined) return this.#decide(index, false, unpolled);
    const expectation = this.#all[index]!;
    const result: ExpectationResult = {
      text: this.#textOf(index),
      line: expectation.line,
      held,
      atMs: Math.max(0, Math.round(this.#options.story.nowMs)),
      detail: held || expectation.because === undefined ? detail : `${detail} (${expectation.because})`,
    };
    this.results[index] = result;
    this.#options.onDecided(result);
    this.#release(index);
  }

  #release(index: number): void {
    for (const stop of this.#stopsOf.get(index) ?? []) {
      stop();
      this.#stops.delete(stop);
    }
    if (endsByItself(this.#all[index]!) && --this.#undecidedInTime === 0)
      for (const resolve of this.#idle.splice(0)) resolve();
  }
}

/** It has a time after which it is decided. */
function endsByItself({ timing }: Expectation): boolean {
  return (
    timing.holds === 'within' || ((timing.holds === 'never' || timing.holds === 'always') && timing.forMs !== undefined)
  );
}
