/** The client's strip: how many writes were acknowledged when, and where there were none. Pure. */
import { durationText } from '../base/duration.js';
import { bucketsOf, type ClientStory } from './client-strip.js';
import type { DrawnClient } from './figure.js';
import { STILL_OPEN } from './outcome.js';
import { beside, Rows, textWidth, xOf, type Scale } from './place.js';
import { momentText } from './words.js';

const HEIGHT = 40;
/** A bar is at least so wide. */
const BAR = 4;

/** Undefined where no client said anything. */
export function layoutClient(
  { acks, failuresMs, gaps, service = 'client' }: ClientStory,
  scale: Scale,
  y: number,
): DrawnClient | undefined {
  if (acks.length === 0 && failuresMs.length === 0) return undefined;
  const { fromMs, toMs, left, right } = scale;
  const count = Math.max(1, Math.floor((right - left) / BAR));
  const buckets = bucketsOf(acks, fromMs, toMs, count);
  const most = Math.max(...buckets, 1);
  const width = (right - left) / count;
  const bucketMs = (toMs - fromMs) / count;
  const rows = new Rows(1);
  return {
    x: left,
    y,
    width: right - left,
    height: HEIGHT,
    label: { x: 0, y: y + 13, text: service },
    bars: buckets.flatMap((value, index) => {
      if (value === 0) return [];
      const height = Math.max(1.5, (value / most) * (HEIGHT - 2));
      const atMs = fromMs + index * bucketMs;
      return [
        {
          x: left + index * width,
          y: y + HEIGHT - height,
          width: Math.max(1, width - 0.8),
          height,
          title:
            `${Math.max(1, Math.round(value))} acknowledged in ` +
            `${durationText(bucketMs)} from ${momentText(atMs)} s`,
        },
      ];
    }),
    failuresX: failuresMs.filter((ms) => ms >= fromMs && ms <= toMs).map((ms) => xOf(scale, ms)),
    gaps: gaps
      .filter((gap) => gap.toMs > fromMs && gap.fromMs < toMs)
      .map((gap, index, shown) => {
        const x = xOf(scale, gap.fromMs);
        const gapWidth = Math.max(1.5, xOf(scale, gap.toMs) - x);
        const text = gap.open === true ? STILL_OPEN : durationText(gap.toMs - gap.fromMs);
        const length = gap.open === true ? 'until the end' : `for ${text}`;
        const room = textWidth(text, 12);
        const at = room + 6 <= gapWidth ? x + (gapWidth - room) / 2 : beside(x + gapWidth, room, left, right);
        // On top of a longer outage, the text would read as that one's duration.
        const isOnLonger = shown
          .slice(0, index)
          .some((longer) => xOf(scale, longer.fromMs) < at + room && at < xOf(scale, longer.toMs));
        const isFree = !isOnLonger && rows.place(at - 3, at + room + 3) !== undefined;
        return {
          x,
          y,
          width: gapWidth,
          height: HEIGHT,
          title: `no write acknowledged ${length}, from ${momentText(gap.fromMs)} s`,
          text: isFree ? { x: at, y: y + HEIGHT / 2 + 4, text } : undefined,
        };
      }),
  };
}
