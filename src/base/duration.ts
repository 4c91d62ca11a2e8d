/** Times as people write them: `200ms`, `1.5s`, `2m`, `1h`. */
import { LabError } from './errors.js';

const UNITS: Readonly<Record<string, number>> = { ms: 1, s: 1000, m: 60_000, min: 60_000, h: 3_600_000 };

export type BareUnit = 's' | 'ms';

/** Milliseconds. A number without a unit is valid only with a `bareUnit`. Throws LabError `USAGE` naming `what`. */
export function durationMs(text: string, what: string, bareUnit?: BareUnit): number {
  const isBare = bareUnit !== undefined && Number(text) >= 0;
  const [, amount, unit = ''] = isBare ? ['', text, bareUnit] : (/^(\d+(?:\.\d+)?)([a-z]+)$/.exec(text.trim()) ?? []);
  if (!Object.hasOwn(UNITS, unit)) {
    throw new LabError('USAGE', `${what} ${text}: invalid duration`, {
      remedy: 'Specify a number and a unit, such as 200ms, 20s or 2m.',
    });
  }
  // Without the rounding, 1.1 s would be 1100.0000000000002 ms.
  return Number((Number(amount) * UNITS[unit]!).toPrecision(15));
}

/** A time limit in milliseconds. A number without a unit is in `bareUnit`. Throws LabError `USAGE` naming `what`. */
export function timeLimitMs(text: string, what: string, bareUnit: BareUnit): number {
  const ms = durationMs(text, what, bareUnit);
  if (ms > 0) return ms;
  throw new LabError('USAGE', `${what} ${text}: invalid time limit`, { remedy: 'Specify a time greater than 0.' });
}

/**
 * A duration for people: `767 ms`, `1.24 s`, `45 s`, `12 min 5 s`, `3 h`. A value that counts up or down on a screen
 * passes `decimals`, and then stays in seconds with that many decimals, so that its width does not jump.
 */
export function durationText(ms: number, decimals?: 0 | 1): string {
  if (ms <= -0.5) return `-${durationText(-ms, decimals)}`;
  if (decimals === undefined && ms < 999.5) return `${Math.abs(Math.round(ms))} ms`;
  if (ms < 119_950) {
    const text = Math.abs(ms / 1000).toFixed(decimals ?? (ms < 9995 ? 2 : 1));
    return `${decimals === undefined ? Number(text) : text} s`;
  }
  const [count, large, small] =
    ms < 7_199_500 ? [Math.round(ms / 1000), 'min', 's'] : [Math.round(ms / 60_000), 'h', 'min'];
  return `${Math.floor(count / 60)} ${large}${count % 60 === 0 ? '' : ` ${count % 60} ${small}`}`;
}

/** A duration of several units, as Docker writes it: 1m30s. Throws as `durationMs` does. */
export const compoundDurationMs = (text: string, name: string): number =>
  text.split(/(?<=[a-z])(?=\d)/).reduce((ms, part) => ms + durationMs(part, name), 0);
