/** The outages that a live lab has stored, to which a dashboard adds those that it observes itself. */
import { observedOf } from '../../account/observed.js';
import type { OnDamage } from '../../base/file-damage.js';
import type { ObservedOutage } from '../../base/observed-outage.js';
import { followOutageLog, keepOutages } from '../../cluster/state/outage-log.js';
import type { History } from '../history/history.js';

/** More than the lab's file can hold. */
const KEPT = 100_000;
/** More than can end between two probes: outages that are less than 50 ms apart count as one. */
const REVISABLE = 64;

export class KeptOutages {
  readonly #lab: { readonly dir: string };
  readonly #sinceMs: number;
  readonly #readLog: () => readonly ObservedOutage[];
  #all: readonly ObservedOutage[] = [];
  /** What the last call of `keep` found, as JSON. A late event or the first write can revise an outage. */
  #stored: ReadonlySet<string> = new Set();

  /** The dashboard has not observed what began before `sinceMs`. */
  constructor(lab: { readonly dir: string }, sinceMs: number, onDamage: OnDamage) {
    this.#lab = lab;
    this.#sinceMs = sinceMs;
    this.#readLog = followOutageLog(lab, onDamage);
  }

  /** The same array until the file grows. */
  read(): readonly ObservedOutage[] {
    const added = this.#readLog();
    if (added.length > 0) this.#all = this.#all.concat(added).slice(-KEPT);
    return this.#all;
  }

  /** Stores the outages that have ended or changed since the last call. */
  keep({ services }: Pick<History, 'services'>): void {
    const observed = [...services.values()].flatMap(({ name: nameservice, outages }) =>
      outages.ended
        .slice(-REVISABLE)
        .filter(({ beganMs, to }) => beganMs >= this.#sinceMs && to !== undefined)
        .map((outage) => observedOf(outage, { nameservice, observer: 'dashboard' }, Infinity)),
    );
    keepOutages(
      this.#lab,
      observed.filter((each) => !this.#stored.has(JSON.stringify(each))),
    );
    this.#stored = new Set(observed.map((each) => JSON.stringify(each)));
  }
}
