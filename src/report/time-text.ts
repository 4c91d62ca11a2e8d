/** Times as people say them. */

/** A length: `350 ms`, `2.5 s`, `1 m 5 s`. */
export function timeText(ms: number): string {
  if (ms < 1000) return `${Math.round(ms)} ms`;
  if (ms < 60_000) return `${Number((ms / 1000).toFixed(ms < 10_000 ? 1 : 0))} s`;
  const seconds = Math.round((ms % 60_000) / 1000);
  return `${Math.floor(ms / 60_000)} m${seconds === 0 ? '' : ` ${seconds} s`}`;
}

export function timesText(count: number): string {
  return count === 1 ? 'once' : `${count} times`;
}
