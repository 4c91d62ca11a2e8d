/**
 * What is to happen, in order of virtual time; ties in the order of scheduling. A binary heap, and beside it a plain
 * list of what happens at the present moment, which is a third of everything.
 */

/** Who a callback belongs to: it decides whether and when it runs. */
export interface Owner {
  fire(item: Scheduled): void;
}

export class Scheduled {
  readonly atMs: number;
  readonly order: number;
  /** Undefined: cancelled, or done. */
  run: (() => void) | undefined;
  /** Undefined: the world itself. */
  readonly owner: Owner | undefined;

  constructor(atMs: number, order: number, run: () => void, owner: Owner | undefined) {
    this.atMs = atMs;
    this.order = order;
    this.run = run;
    this.owner = owner;
  }

  cancel(): void {
    this.run = undefined;
  }
}

const before = (a: Scheduled, b: Scheduled): boolean => a.atMs < b.atMs || (a.atMs === b.atMs && a.order < b.order);

export class EventQueue {
  readonly #heap: Scheduled[] = [];
  /** The `atMs` of each item of the heap, so that a comparison does not load the items. */
  readonly #times: number[] = [];
  #now: Scheduled[] = [];
  #nowHead = 0;
  #order = 0;

  /** `atMs` is later than the present moment. */
  push(atMs: number, run: () => void, owner: Owner | undefined): Scheduled {
    const item = new Scheduled(atMs, this.#order++, run, owner);
    const heap = this.#heap;
    const times = this.#times;
    let at = heap.length;
    heap.push(item);
    times.push(atMs);
    while (at > 0) {
      const parent = (at - 1) >> 1;
      if (times[parent]! <= atMs) break;
      heap[at] = heap[parent]!;
      times[at] = times[parent]!;
      at = parent;
    }
    heap[at] = item;
    times[at] = atMs;
    return item;
  }

  /** At the present moment, behind what happens then already. */
  pushNow(nowMs: number, run: () => void, owner: Owner | undefined): Scheduled {
    const item = new Scheduled(nowMs, this.#order++, run, owner);
    this.#now.push(item);
    return item;
  }

  /** The next one that is not cancelled; it stays in the queue. */
  peek(): Scheduled | undefined {
    const heap = this.#heap;
    while (heap.length > 0 && heap[0]!.run === undefined) this.#drop();
    const now = this.#now;
    while (this.#nowHead < now.length && now[this.#nowHead]!.run === undefined) this.#nowHead++;
    if (this.#nowHead === now.length) return heap[0];
    const first = now[this.#nowHead]!;
    return heap.length > 0 && before(heap[0]!, first) ? heap[0] : first;
  }

  /** Takes out what `peek` has shown. */
  take(item: Scheduled): void {
    if (this.#heap[0] === item) {
      this.#drop();
      return;
    }
    this.#nowHead++;
    if (this.#nowHead < this.#now.length) return;
    this.#now = [];
    this.#nowHead = 0;
  }

  #drop(): void {
    const heap = this.#heap;
    const times = this.#times;
    const last = heap.length - 1;
    let at = 0;
    for (let child = 1; child < last; child = 2 * at + 1) {
      if (child + 1 < last && this.#precedes(child + 1, child)) child++;
      if (!this.#precedes(child, last)) break;
      heap[at] = heap[child]!;
      times[at] = times[child]!;
      at = child;
    }
    heap[at] = heap[last]!;
    times[at] = times[last]!;
    heap.pop();
    times.pop();
  }

  #precedes(a: number, b: number): boolean {
    const times = this.#times;
    return times[a] === times[b] ? this.#heap[a]!.order < this.#heap[b]!.order : times[a]! < times[b]!;
  }
}
