/** Times as people write them: `200ms`, `1.5s`, `2m`, `1h`. */
import { LabError } from './errors.js';

const UNITS: Readonly<Record<string, number>> = { ms: 1, s: 1000, m: 60_000, min: 60_000, h: 3_600_000 };

/** Milliseconds. Throws LabError `USAGE` naming `what`. */
export function durationMs(text: string, what: string): number {
  const match = /^(\d+(?:\.\d+)?)(ms|s|m|min|h)$/.exec(text.trim());
  if (match === null) {
    throw new LabError('USAGE', `${what} ${text}: invalid duration`, {
      remedy: 'Specify a number and a unit, such as 200ms, 20s or 2m.',
    });
  }
  return Number(match[1]) * UNITS[match[2]!]!;
}

/** The largest unit that leaves a short number: `20 s`, `1.5 s`, `200 ms`, `2 min`. */
export function durationText(ms: number): string {
  const short = (value: number): string => String(Math.round(value * 10) / 10);
  if (ms < 1000) return `${short(ms)} ms`;
  if (ms < 120_000) return `${short(ms / 1000)} s`;
  return ms < 7_200_000 ? `${short(ms / 60_000)} min` : `${short(ms / 3_600_000)} h`;
}
