/** What has come of many runs of one drill. Of their results it keeps one: the first that failed. */
import { durationText } from '../base/duration.js';
import { notTestedLines, stubGaps, type NotTested } from '../base/not-tested.js';
import { outsideLines, type OutsideCommand } from '../report/outside.js';
import { adaptationLines } from '../report/outcome.js';
import type { RunResult } from '../report/result.js';
import { plural } from '../report/words.js';

export class Tally {
  readonly drill: string;
  runs = 0;
  failed = 0;
  /** Of simulated runs, which end in any order, that of the lowest seed. */
  first: RunResult | undefined;
  /** The same for all runs. */
  adapted: RunResult['adapted'];
  #kind = 'live';
  #openOutages = 0;
  #notChecked = 0;
  readonly #outside: OutsideCommand[] = [];
  #notTested: readonly NotTested[] = [];
  readonly #outagesMs: number[] = [];

  constructor(drill: string) {
    this.drill = drill;
  }

  add(result: RunResult): void {
    const { mode, client, verdict, seed = 0 } = result;
    this.runs++;
    this.adapted = result.adapted;
    this.#outside.push(...(result.outside ?? []));
    this.#notTested = stubGaps([...this.#notTested, ...(result.notTested ?? [])]).notTested ?? [];
    this.#notChecked += result.notChecked?.filter(({ of }) => of === 'expectation').length ?? 0;
    if (mode === 'sim') this.#kind = 'simulated';
    if (client?.outageOpen === true) this.#openOutages++;
    else if (client?.longestOutageMs !== undefined) this.#outagesMs.push(client.longestOutageMs);
    if (verdict === 'passed') return;
    this.failed++;
    if (this.first === undefined || (mode === 'sim' && seed < (this.first.seed ?? 0))) this.first = result;
  }

  /** One line, and below it what was changed for the user's files. */
  get text(): string {
    const outages = this.#outagesMs.toSorted((a, b) => a - b);
    const spread =
      outages.length === 0
        ? ''
        : `; longest outage ${durationText(outages[Math.floor(outages.length / 2)]!)} ` +
          `(median; ${durationText(outages[0]!)} to ${durationText(outages.at(-1)!)})`;
    const open = this.#openOutages === 0 ? '' : `; outage still open at the end of ${plural(this.#openOutages, 'run')}`;
    const verdict =
      this.first === undefined
        ? 'all passed'
        : `${this.failed} failed; to repeat the first failure: ${this.first.repeat}`;
    const skipped = this.#notChecked === 0 ? '' : `; ${plural(this.#notChecked, 'expectation')} not checked`;
    const runs = `${this.runs} ${this.#kind} ${this.runs === 1 ? 'run' : 'runs'}`;
    const gaps = [...outsideLines(this.#outside), ...notTestedLines(this.#notTested)];
    const line = [`${this.drill}: ${runs}, ${verdict}${spread}${open}${skipped}`, ...gaps].join('; ');
    return [line, ...adaptationLines(this.adapted)].join('\n  ');
  }
}
