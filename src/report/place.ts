/** Numbers for drawing along a line: a scale with round ticks, the room a text takes, rows where nothing overlaps. */

export const SMALL_TEXT = 11;

/** Wide enough for the widest of the usual faces: no text is longer than this. */
export function textWidth(text: string, size = SMALL_TEXT): number {
  let ems = 0;
  for (const character of text)
    ems += /[A-Z@%&—→↔mwMW…]/.test(character) ? 0.8 : /[ilj.,:;'|!()[\]]/.test(character) ? 0.4 : 0.64;
  return ems * size;
}

export interface Scale {
  readonly fromMs: number;
  readonly toMs: number;
  readonly left: number;
  readonly right: number;
}

/** Clamped to the figure. */
export function xOf({ fromMs, toMs, left, right }: Scale, ms: number): number {
  const part = (ms - fromMs) / (toMs - fromMs);
  return left + Math.min(1, Math.max(0, part)) * (right - left);
}

export interface Tick {
  readonly x: number;
  readonly text: string;
}

const STEPS_MS = [
  1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000, 10_000, 15_000, 30_000, 60_000, 120_000, 300_000,
];

/** Round moments, counted from `zeroMs`, at least `apart` from each other. */
export function ticksOf(scale: Scale, zeroMs: number, apart = 90): readonly Tick[] {
  const perMs = (scale.right - scale.left) / (scale.toMs - scale.fromMs);
  const hours = 3_600_000 * Math.ceil(apart / perMs / 3_600_000);
  const stepMs = STEPS_MS.find((step) => step * perMs >= apart) ?? hours;
  const out: Tick[] = [];
  for (let n = Math.ceil((scale.fromMs - zeroMs) / stepMs); zeroMs + n * stepMs <= scale.toMs; n++) {
    const ms = n * stepMs;
    const text = scale.toMs - scale.fromMs < 1000 ? `${ms} ms` : `${ms / 1000} s`;
    out.push({ x: xOf(scale, zeroMs + ms), text: ms > 0 && zeroMs !== 0 ? `+${text}` : text });
  }
  return out;
}

/** Hands out the first row in which a piece from `from` to `to` touches no other. */
export class Rows {
  readonly #rows: (readonly [from: number, to: number])[][] = [];
  readonly #most: number;

  constructor(most: number) {
    this.#most = most;
  }

  get used(): number {
    return this.#rows.length;
  }

  /** Undefined: there is room in none of them. */
  place(from: number, to: number): number | undefined {
    for (let row = 0; row < this.#most; row++) {
      const taken = this.#rows[row] ?? [];
      if (taken.every(([start, end]) => from >= end || to <= start)) {
        this.#rows[row] = [...taken, [from, to]];
        return row;
      }
    }
    return undefined;
  }
}

/** Where a text of this width goes beside `x`, so that it stays between the borders: behind it, else before it. */
export function beside(x: number, width: number, left: number, right: number, gap = 4): number {
  if (x + gap + width <= right) return x + gap;
  return Math.max(left, x - gap - width);
}
