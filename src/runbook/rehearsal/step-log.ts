/** StepLog collects the steps of a rehearsal. A script is one step of the drill, and reports each command here. */
import type { Clock } from '../../host/host.js';
import type { StepResult } from '../../report/result.js';
import type { Report } from './plan.js';
import type { RehearsedStep } from './result.js';

interface Listener {
  onStep(step: RehearsedStep): void;
  onStepDone(step: RehearsedStep): void;
  onOutput(host: string, line: string): void;
}

interface Timed {
  readonly step: RehearsedStep;
  /** The drill's step that it belongs to, and how long after that one it began. */
  readonly entry: number;
  readonly afterMs: number;
}

export class StepLog implements Report {
  readonly #clock: Clock;
  readonly #listener: Listener;
  readonly #done: Timed[] = [];
  #entry = { index: 0, begunMs: 0 };
  #current: Timed | undefined;

  constructor(clock: Clock, listener: Listener) {
    this.#clock = clock;
    this.#listener = listener;
  }

  get done(): readonly RehearsedStep[] {
    return this.#done.map(({ step }) => step);
  }

  /** A step of the drill begins. */
  enter(index: number): void {
    this.#entry = { index, begunMs: this.#clock.nowMs() };
  }

  begun(step: RehearsedStep): void {
    this.ended({});
    this.#current = { step, entry: this.#entry.index, afterMs: this.#sinceEntryMs };
    this.#listener.onStep(step);
  }

  /** Does nothing if no step is under way. */
  ended(outcome: Pick<RehearsedStep, 'result' | 'error'>): void {
    const current = this.#current;
    if (current === undefined) return;
    const step = { ...current.step, ...outcome, tookMs: this.#sinceEntryMs - current.afterMs };
    this.#current = undefined;
    this.#done.push({ ...current, step });
    this.#listener.onStepDone(step);
  }

  printed(host: string, line: string): void {
    this.#listener.onOutput(host, line);
  }

  /** The drill's steps, with a script's commands in its place, and without those that were skipped. */
  inPlaceOf(entries: readonly StepResult[]): readonly StepResult[] {
    return this.#done.map(({ step: { text, tookMs = 0, error }, entry, afterMs }, index) => {
      const { line = 0, begunMs: entryMs = 0 } = entries.find((each) => each.index === entry) ?? {};
      const begunMs = entryMs + afterMs;
      return { index, text, line, begunMs, doneMs: begunMs + tookMs, ...(error !== undefined && { error }) };
    });
  }

  get #sinceEntryMs(): number {
    return Math.round(this.#clock.nowMs() - this.#entry.begunMs);
  }
}
