/** The heading of a running, stalled or finished failover: who, for how long, and why. */
import type { FailoverTimes } from '../../account/failover.js';
import type { Progress } from '../../account/progress.js';
import { timesOf, type Promoted } from '../../account/takeover.js';
import { durationText } from '../../base/duration.js';
import { waitingMs, type Service } from '../history/clients.js';
import { roleIn } from '../history/status.js';
import { agoText } from '../protocol/format.js';
import { isPolled, type Scene } from '../scene.js';
import { lineWidth, span, type Line, type Span } from '../text.js';

export const NO_FAILOVER: Span = span('No failover is under way', 'strong');

/** Puts as many parts on each line as fit. */
function flow(parts: readonly (Span | false)[], width: number): readonly Line[] {
  const lines: Line[] = [];
  for (const part of parts.filter((each) => each !== false)) {
    const longer = [...(lines.at(-1) ?? []), span('   '), part];
    if (lines.length > 0 && lineWidth(longer) <= width) lines[lines.length - 1] = longer;
    else lines.push([part]);
  }
  return lines;
}

export function runningTitle(
  scene: Scene,
  service: Service,
  { takeover, isUnderWay, mayResume }: Progress,
  width: number,
  isStuck = false,
): readonly Line[] {
  const { history, nowMs } = scene;
  const { from, to, beganMs, cause } = takeover;
  const waitedMs = waitingMs(service, beganMs, nowMs);
  const clients = waitedMs !== undefined && span(`clients waiting ${durationText(waitedMs, isUnderWay ? 1 : 0)}`);
  const idle = mayResume ? span('No failover can proceed now', 'strong') : NO_FAILOVER;
  // Nothing follows from what logs do not mention.
  const stalled = scene.replay?.incident === undefined ? idle : span('The logs show no takeover', 'strong');
  if (!isUnderWay) return flow([stalled, span(`${agoText(nowMs, cause.atMs)}: ${cause.text}`), clients], width);
  const candidate = roleIn(history.status, to)?.state === 'running' ? to : '?';
  const title =
    from === undefined
      ? `Promoting ${candidate}`
      : isStuck || takeover.setback !== undefined
        ? `Failover from ${from} is stuck`
        : `Failing over ${from} → ${candidate}`;
  const elapsed = durationText(Math.max(0, nowMs - beganMs), isPolled(scene) ? 0 : 1);
  return flow([span(title, 'bad'), span(`${elapsed} so far`, 'strong'), span(`cause: ${cause.text}`), clients], width);
}

/** Whether the promotion falls into this period of the recording. */
function isPromotedWithin({ replay }: Scene, { promotedMs }: Promoted, beganMs: number, lengthMs: number): boolean {
  const sinceMs = promotedMs - (replay?.fromMs ?? 0) - beganMs;
  return sinceMs >= 0 && sinceMs <= lengthMs + 1;
}

/** A recording keeps the figures that `halab show` prints. */
export function finishedTimes(scene: Scene, last: Promoted): FailoverTimes {
  const recorded = scene.replay?.failovers.find(
    ({ to, beganMs, times }) => to === last.to && isPromotedWithin(scene, last, beganMs, times.totalMs),
  );
  return recorded?.times ?? timesOf(last);
}

function clientsText(scene: Scene, service: Service, last: Promoted): string | undefined {
  if (last.servedMs === undefined) {
    const ms =
      (service.acks?.lastMs ?? 0) > last.promotedMs ? undefined : waitingMs(service, last.beganMs, scene.nowMs);
    return ms === undefined ? undefined : `clients waiting ${durationText(ms, 0)}`;
  }
  const { longestOutageAtMs = -1, longestOutageMs = 0, outageOpen = false } = scene.replay?.client ?? {};
  const isLongest = !outageOpen && isPromotedWithin(scene, last, longestOutageAtMs, longestOutageMs);
  return `clients waited ${durationText(isLongest ? longestOutageMs : (service.waitedMs ?? 0))}`;
}

export function finishedTitle(scene: Scene, service: Service, last: Promoted, width: number): readonly Line[] {
  const { from, to, cause, promotedMs } = last;
  const { totalMs } = finishedTimes(scene, last);
  const polled = totalMs === 0 ? 'between two polls' : `about ${durationText(totalMs, 0)}`;
  const clients = clientsText(scene, service, last);
  return flow(
    [
      span(to === from ? `${from} became active again` : `Failover ${from} → ${to}`, 'good'),
      span(isPolled(scene) ? polled : durationText(totalMs), 'strong'),
      clients !== undefined && span(clients),
      span(`cause: ${cause.text}`),
      span(agoText(scene.nowMs, promotedMs), 'dim'),
    ],
    width,
  );
}
