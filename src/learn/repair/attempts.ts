/** The learner's record for each seed: the hints that were shown, and the evidence of the repair. */
import { hash, randomInt } from 'node:crypto';
import type { LiveOptions } from '../live/session.js';
import type { Attempt, Solution } from '../player/progress.js';

export const digest = (text: string): string => hash('sha256', text).slice(0, 16);

export const LAST_STAGE = 3;

export class Attempts {
  readonly labDir: string;
  #current: Attempt;
  readonly #onProgress: LiveOptions['onProgress'];
  /** The stage that has been shown for each problem. A solved attempt is final, so a replay counts only here. */
  readonly #stages: Map<string, number>;

  constructor({ dir, saved, seed: asked, onProgress }: Pick<LiveOptions, 'dir' | 'saved' | 'seed' | 'onProgress'>) {
    const all = saved?.attempts ?? [];
    const seed = asked ?? all.at(-1)?.seed ?? String(randomInt(100_000, 1_000_000));
    this.labDir = `${dir}-${digest(seed)}`;
    this.#current = all.find((each) => each.seed === seed) ?? { seed, begunAt: new Date().toISOString(), hints: [] };
    this.#onProgress = onProgress;
    const { hints, solution } = this.#current;
    this.#stages = new Map(solution ? [] : hints.map(({ problem, stage }) => [problem, stage]));
  }

  get seed(): string {
    return this.#current.seed;
  }

  save(): void {
    const attempts = [this.#current];
    this.#onProgress({ completed: this.#current.solution !== undefined, step: 0, steps: 1, attempts });
  }

  /** Returns the stage to show. Showing the last one again is not another hint. */
  nextStage(problem: string, about: string): number {
    const stage = (this.#stages.get(problem) ?? 0) + 1;
    if (stage > LAST_STAGE) return LAST_STAGE;
    this.#stages.set(problem, stage);
    this.#change({ hints: [...this.#current.hints, { at: new Date().toISOString(), problem, about, stage }] });
    return stage;
  }

  solve(solution: Solution): void {
    this.#change({ solution });
  }

  #change(change: Partial<Attempt>): void {
    if (this.#current.solution === undefined) this.#current = { ...this.#current, ...change };
    this.save();
  }
}
