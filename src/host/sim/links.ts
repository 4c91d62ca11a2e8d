/**
 * The network between places, one link a direction from one process to another: latency, and what the faults in force
 * add (delay, loss, which TCP turns into lateness, bandwidth, cuts). A cut link loses nothing that TCP would
 * retransmit: bytes wait and go on some time after it is healed.
 */
import { latenessMs, linkState, SOUND_LINK, type LinkState } from '../../base/fault-policy.js';
import type { FaultInForce } from '../../base/fault.js';
import type { SeededRandom } from '../../base/prng.js';
import type { SimPlace } from './place.js';

export class Link {
  readonly from: SimPlace;
  readonly to: SimPlace;
  isCut = false;
  readonly #local: boolean;
  readonly #random: SeededRandom;
  #state: LinkState = SOUND_LINK;
  #waiting: (() => void)[] = [];

  constructor(from: SimPlace, to: SimPlace, random: SeededRandom) {
    this.from = from;
    this.to = to;
    this.#local = from.host === to.host;
    this.#random = random;
  }

  /** From now on. Who waited for the healing of a cut is called. */
  become(state: LinkState): void {
    this.#state = state;
    this.isCut = state.cut;
    if (!state.cut) for (const callback of this.#waiting.splice(0)) callback();
  }

  /** Called at the healing. */
  whenHealed(callback: () => void): void {
    this.#waiting.push(callback);
  }

  latencyMs(): number {
    const random = this.#random;
    let latency: number;
    if (this.#local) latency = 0.02 + 0.06 * random.unit();
    else {
      latency = 0.15 + 0.25 * random.unit();
      // A switch's queue, a scheduler's whim.
      if (random.below(64) === 0) latency += 8 * random.unit() * random.unit();
    }
    if (this.#state === SOUND_LINK) return latency;
    return latency + latenessMs(this.#state, random);
  }

  get isNarrow(): boolean {
    return this.#state.bytesPerSecond !== undefined;
  }

  /** How long so many bytes take to be sent. */
  transmissionMs(bytes: number): number {
    const { bytesPerSecond } = this.#state;
    return bytesPerSecond === undefined ? 0 : (1000 * bytes) / bytesPerSecond;
  }

  /** After the healing: when TCP tries again. */
  retransmissionMs(): number {
    return 5 + 1000 * this.#random.unit() * this.#random.unit();
  }
}

/** All links, made as they are asked for. */
export class Links {
  readonly #links = new Map<SimPlace, Map<SimPlace, Link>>();
  readonly #random: SeededRandom;
  #faults: readonly FaultInForce[] = [];

  constructor(random: SeededRandom) {
    this.#random = random;
  }

  between(from: SimPlace, to: SimPlace): Link {
    let row = this.#links.get(from);
    if (row === undefined) this.#links.set(from, (row = new Map<SimPlace, Link>()));
    let link = row.get(to);
    if (link === undefined) {
      row.set(to, (link = new Link(from, to, this.#random.fork())));
      if (this.#faults.length > 0) link.become(linkState(this.#faults, from, to));
    }
    return link;
  }

  /** These are in force from now on. */
  obey(faults: readonly FaultInForce[]): void {
    this.#faults = faults;
    for (const row of this.#links.values())
      for (const link of row.values()) link.become(linkState(faults, link.from, link.to));
  }
}
