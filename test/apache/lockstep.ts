/**
 * A server of Apache's and ours are asked the same by chance, one thing after the other, and must answer the same.
 * DIFFERENTIAL=20000 asks so many times, SEED=7 something else.
 */
import { expect } from 'vitest';
import { Exemptions, type Exemption } from './exemptions.js';

export const COUNT = Number(process.env['DIFFERENTIAL'] ?? 1500);
/** The one that is asked for, or these. */
export const seeds = (...usual: number[]): number[] =>
  process.env['SEED'] === undefined ? usual : [Number(process.env['SEED'])];

export class Lockstep<Server> {
  readonly #seed: number;
  readonly #theirs: Server;
  readonly #own: Server;
  readonly #asked: string[] = [];
  readonly exemptions = new Exemptions(COUNT);

  constructor(seed: number, { theirs, own }: { readonly theirs: Server; readonly own: Server }) {
    this.#seed = seed;
    this.#theirs = theirs;
    this.#own = own;
  }

  /**
   * `ask` gives an answer as text, without what may differ; `line` tells a reader what was asked. Resolves with
   * Apache's answer; `excused` returns the exemption that allows two answers to differ, if there is one.
   */
  async both(
    line: string,
    ask: (server: Server) => Promise<string>,
    excused: (theirs: string, own: string) => Exemption | undefined = () => undefined,
  ): Promise<string> {
    this.#asked.push(line);
    const [theirs, own] = await Promise.all([ask(this.#theirs), ask(this.#own)]);
    const story = `SEED=${this.#seed}, call ${this.#asked.length}:\n${this.#asked.slice(-30).join('\n')}`;
    const exemption = own === theirs ? undefined : excused(theirs, own);
    if (exemption === undefined) expect(own, story).toBe(theirs);
    else this.exemptions.use(exemption, `${story}\nApache: ${theirs}\nours: ${own}`);
    return theirs;
  }
}
