/** Names this machine's zone; for who prints many dates, since it is slow to make. */
export function zoneNames(): Intl.DateTimeFormat {
  return new Intl.DateTimeFormat('en-US', { timeZoneName: 'short' });
}

/** A moment as Java's Date.toString prints it: `Sat Nov 21 10:15:30 UTC 2026`. */
export function javaDate(wallMs: number, zones = zoneNames()): string {
  const date = new Date(wallMs);
  const days = ['Sun', 'Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat'];
  const months = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];
  const two = (value: number): string => String(value).padStart(2, '0');
  const zone = zones.formatToParts(date).find((part) => part.type === 'timeZoneName')?.value ?? 'UTC';
  return (
    `${days[date.getDay()]} ${months[date.getMonth()]} ${two(date.getDate())} ` +
    `${two(date.getHours())}:${two(date.getMinutes())}:${two(date.getSeconds())} ${zone} ${date.getFullYear()}`
  );
}

/** The calendar repeats itself after 400 years. */
const CYCLE_MS = 146_097n * 86_400_000n;

/**
 * `2026-12-18 15:04:05`, of any long as Java reads it. Clients do set times in nanoseconds by mistake, and those lie
 * far beyond what a Date holds. Days before 1582 are Gregorian here, and Julian in Java.
 */
export function javaSecond(long: bigint, zone: 'local' | 'UTC'): string {
  const wallMs = BigInt.asIntN(64, long);
  // The first cycle has the zones' histories, the second only their rules.
  const cycles = wallMs < 2n * CYCLE_MS ? (wallMs < 0n ? wallMs / CYCLE_MS : 0n) : wallMs / CYCLE_MS - 1n;
  const nearMs = Number(wallMs - cycles * CYCLE_MS);
  const text = zone === 'UTC' ? new Date(nearMs).toISOString() : localTime(nearMs);
  const year = Number(text.slice(0, 4)) + 400 * Number(cycles);
  // Java counts years before the first one backwards, and says so only where it is asked for the era.
  return `${String(year > 0 ? year : 1 - year).padStart(4, '0')}${text.slice(4, 10)} ${text.slice(11, 19)}`;
}

/** `2026-12-18 15:04`, in this machine's zone. */
export const javaMinute = (long: bigint): string => javaSecond(long, 'local').slice(0, -3);

/** `2026-12-18T15:04:05+0100` */
export function isoDate(wallMs: number): string {
  const minutes = -new Date(wallMs).getTimezoneOffset();
  const two = (value: number): string => String(Math.trunc(Math.abs(value))).padStart(2, '0');
  return `${localTime(wallMs).slice(0, 19)}${minutes < 0 ? '-' : '+'}${two(minutes / 60)}${two(minutes % 60)}`;
}

/** `2026-12-18 15:04:05,123`, as log4j begins a line. In each line of a log: no pattern is searched for. */
export function logDate(wallMs: number): string {
  const at = new Date(wallMs);
  const two = (value: number): string => (value < 10 ? `0${value}` : `${value}`);
  return (
    `${at.getFullYear()}-${two(at.getMonth() + 1)}-${two(at.getDate())} ${two(at.getHours())}:` +
    `${two(at.getMinutes())}:${two(at.getSeconds())},${String(at.getMilliseconds()).padStart(3, '0')}`
  );
}

/** This machine's, in the form of ISO 8601. */
export function localTime(wallMs: number): string {
  return new Date(wallMs - new Date(wallMs).getTimezoneOffset() * 60_000).toISOString();
}
