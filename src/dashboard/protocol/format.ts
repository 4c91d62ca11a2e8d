/** Times, counts and zxids as the protocol views print them. */
import { durationText } from '../../base/duration.js';
import { counterOf, epochOf } from '../../base/zxid.js';

/** Local time with milliseconds: `12:00:20.645`. */
export function clockText(wallMs: number): string {
  const date = new Date(wallMs);
  const time = [date.getHours(), date.getMinutes(), date.getSeconds()].map((part) => String(part).padStart(2, '0'));
  return `${time.join(':')}.${String(date.getMilliseconds()).padStart(3, '0')}`;
}

/** Whole seconds, so that an idle screen changes once a second at most. */
export function ageText(nowMs: number, wallMs: number): string {
  const seconds = Math.floor(Math.max(0, nowMs - wallMs) / 1000);
  return durationText((seconds < 120 ? seconds : seconds - (seconds % 60)) * 1000, 0);
}

export const agoText = (nowMs: number, wallMs: number): string => `${ageText(nowMs, wallMs)} ago`;

export const whenText = (nowMs: number, wallMs: number): string => `${clockText(wallMs)} (${agoText(nowMs, wallMs)})`;

/** Seconds with one decimal, for a running timer: `1.0 s`. */
export const secondsText = (ms: number): string => durationText(Math.max(0, ms), 1);

export const countText = (count: number | bigint, noun: string): string =>
  `${count} ${noun}${Number(count) === 1 ? '' : 's'}`;

/** A zxid's two halves: `2:17`. */
export const zxidParts = (zxid: bigint): string => (zxid < 0n ? 'none' : `${epochOf(zxid)}:${counterOf(zxid)}`);

export const bigintOf = (text: string | undefined): bigint | undefined =>
  text !== undefined && /^-?\d+$/.test(text) ? BigInt(text) : undefined;

/** The profile by its effect. Beside a lab's name, `production` would read as a kind of cluster. */
export const timersText = (profile: 'production' | 'fast'): string =>
  `${profile === 'fast' ? 'fast' : 'normal'} timers`;
