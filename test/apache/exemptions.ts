/** Counts the answers that a differential test does not compare, so that an exemption cannot hide a wide difference. */
import { expect, onTestFinished } from 'vitest';

export interface Exemption {
  readonly reason: string;
  /** The most uses in 1,500 calls: twice what the default seeds need, or 3 to 8 where they need almost none. */
  readonly cap: number;
}

const CALLS_PER_CAP = 1500;

export class Exemptions {
  readonly #scale: number;
  readonly #uses = new Map<Exemption, number>();

  /** Must be called inside a test, which then prints the counts when it ends. */
  constructor(calls: number) {
    this.#scale = Math.max(1, calls / CALLS_PER_CAP);
    onTestFinished(({ task }) => {
      const counts = [...this.#uses].map(([each, uses]) => `\n  ${uses} of at most ${this.#cap(each)}: ${each.reason}`);
      console.log(`Exemptions in "${task.name}":${counts.join('') || ' none'}`);
    });
  }

  /** Fails the test if this use exceeds the cap. */
  use(exemption: Exemption, context: string): void {
    const uses = (this.#uses.get(exemption) ?? 0) + 1;
    this.#uses.set(exemption, uses);
    expect(uses, `Too many exemptions: ${exemption.reason}\n${context}`).toBeLessThanOrEqual(this.#cap(exemption));
  }

  #cap({ cap }: Exemption): number {
    return Math.ceil(cap * this.#scale);
  }
}
