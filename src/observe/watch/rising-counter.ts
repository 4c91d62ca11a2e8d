/** A RisingCounter dates the last increase of a value that is polled. */
export class RisingCounter {
  #last: { readonly value: number; readonly atMs: number } | undefined;
  #roseAfterMs: number | undefined;

  /** Returns the longest time that can have passed since the increase. Undefined until one has been observed. */
  add(value: number, atMs: number): number | undefined {
    const last = this.#last;
    this.#last = { value, atMs };
    if (last !== undefined && value !== last.value) this.#roseAfterMs = value > last.value ? last.atMs : undefined;
    return this.#roseAfterMs === undefined ? undefined : Math.round(atMs - this.#roseAfterMs);
  }
}
