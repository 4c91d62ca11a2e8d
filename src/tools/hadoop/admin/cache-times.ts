/**
 * How long cache directives live, as people write and read it. Mirrors DFSUtil.parseRelativeTime and durationToString.
 */
import type { CacheDirectiveInfoExpirationProto } from '../../../wire/hadoop/gen/client-namenode-protocol.js';

/** CacheDirectiveInfo.Expiration.MAX_RELATIVE_EXPIRY_MS */
export const NEVER = (2n ** 63n - 1n) / 4n;
const SECONDS: Readonly<Record<string, bigint>> = { s: 1n, m: 60n, h: 3600n, d: 86400n };

export class TimeFault extends Error {}

/** `30m` in milliseconds. Throws TimeFault. */
export function relativeTime(text: string): bigint {
  const wrong = (why: string): TimeFault => new TimeFault(`Unable to parse relative time value of ${text}: ${why}`);
  if (text.length < 2) throw wrong('too short');
  const number = text.slice(0, -1);
  if (!/^[+-]?\d{1,18}$/.test(number)) throw wrong(`${number} is not a number`);
  const unit = SECONDS[text.at(-1)!];
  if (unit === undefined) throw wrong(`unknown time unit ${text.at(-1)}`);
  return BigInt(number) * unit * 1000n;
}

/** `001:02:03:04.005`: days, hours, minutes, seconds. */
export function durationText(ms: bigint): string {
  const [sign, all] = ms < 0n ? ['-', -ms] : ['', ms];
  const part = (unit: bigint, of: bigint, width: number): string => String((all / unit) % of).padStart(width, '0');
  const days = String(all / 86_400_000n).padStart(3, '0');
  const time = [part(3_600_000n, 24n, 2), part(60_000n, 60n, 2), part(1000n, 60n, 2)].join(':');
  return `${sign}${days}:${time}.${part(1n, 1000n, 3)}`;
}

export function expiryText(expiration: CacheDirectiveInfoExpirationProto | undefined): string {
  const { millis, isRelative } = expiration ?? { millis: NEVER, isRelative: true };
  if (millis > NEVER / 2n) return 'never';
  if (isRelative) return durationText(millis);
  const date = new Date(Number(millis));
  const two = (value: number): string => String(value).padStart(2, '0');
  const offset = -date.getTimezoneOffset();
  const zone = `${offset < 0 ? '-' : '+'}${two(Math.floor(Math.abs(offset) / 60))}${two(Math.abs(offset) % 60)}`;
  const day = `${date.getFullYear()}-${two(date.getMonth() + 1)}-${two(date.getDate())}`;
  return `${day}T${two(date.getHours())}:${two(date.getMinutes())}:${two(date.getSeconds())}${zone}`;
}
