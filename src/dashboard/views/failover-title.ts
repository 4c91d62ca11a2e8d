/** The heading of a running, stalled or finished failover: who, for how long, and why. */
import type { FailoverTimes } from '../../account/failover.js';
import { lengthOf, type Outage } from '../../account/outage.js';
import { causeText } from '../../account/parts.js';
import { frozenActiveOf, type Progress } from '../../account/progress.js';
import { timesOf, type Promoted } from '../../account/takeover.js';
import { durationText } from '../../base/duration.js';
import { waitingMs, type Service } from '../history/clients.js';
import { outageOfLast, waitedMsOf } from '../history/outages.js';
import { roleIn } from '../history/status.js';
import type { Outlook } from '../outlook.js';
import { agoText } from '../protocol/format.js';
import { isPolled, type Scene } from '../scene.js';
import { span, type Span } from '../text.js';

export const NO_FAILOVER: Span = span('No failover is under way', 'strong');

/** A Title's parts are laid out by the panel. */
export interface Title {
  readonly heading: readonly Span[];
  readonly cause: Span;
  readonly writer: Span | false;
}

const IDLE_TITLES: Partial<Record<Outlook, Span>> = {
  none: NO_FAILOVER,
  leaderless: span('No failover can proceed now', 'strong'),
  possible: span('A failover may follow', 'strong'),
};

function activityText(outlook: Outlook, from: string | undefined, candidate: string | undefined): string {
  const subject = from === undefined ? `Promotion of ${candidate ?? 'a NameNode'}` : `Failover from ${from}`;
  if (outlook === 'stuck') return `${subject} is stuck`;
  if (outlook === 'impossible') return `${subject} cannot complete`;
  const isSure = outlook === 'proceeding';
  const promoting = `${isSure ? 'Promoting' : 'Trying to promote'} ${candidate ?? '?'}`;
  if (from === undefined) return promoting;
  if (from === candidate) return `${promoting} again`;
  return `${isSure ? 'Failing over' : 'Trying to fail over'} ${from} → ${candidate ?? '?'}`;
}

export function runningTitle(
  scene: Scene,
  service: Service,
  { takeover, isUnderWay }: Progress,
  outlook: Outlook,
): Title {
  const { history, nowMs } = scene;
  const { from, to, beganMs, cause } = takeover;
  const waitedMs = waitingMs(service, beganMs, nowMs);
  const writer = waitedMs !== undefined && span(`writer waiting ${durationText(waitedMs, isUnderWay ? 1 : 0)}`);
  const idle = IDLE_TITLES[outlook];
  if (idle !== undefined) {
    // Nothing follows from what logs do not mention.
    const stalled = scene.replay?.incident === undefined ? idle : span('The logs show no takeover', 'strong');
    return { heading: [stalled], cause: span(`${agoText(nowMs, cause.atMs)}: ${causeText(cause)}`), writer };
  }
  const title = activityText(outlook, from, roleIn(history.status, to)?.state === 'running' ? to : undefined);
  const elapsed = durationText(Math.max(0, nowMs - beganMs), isPolled(scene) ? 0 : 1);
  return {
    heading: [span(title, 'bad'), span(`${elapsed} so far`, 'strong')],
    cause: span(`cause: ${causeText(cause)}`),
    writer,
  };
}

/** The writer gives up on a call after two seconds, so its wait says nothing about such a client. */
export function clientNote({ account }: Service): string | undefined {
  const frozen = frozenActiveOf(account);
  return frozen && `A default Hadoop client stays blocked on ${frozen}: it has no RPC timeout.`;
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

/** An outage differs from its failover by more if the old active kept serving, or the new one did not begin to. */
const DIFFERENT_MS = 1000;

function writerText(scene: Scene, service: Service, last: Promoted, outage: Outage | undefined): string | undefined {
  const isWaiting = last.servedMs === undefined && (service.acks?.lastMs ?? 0) <= last.promotedMs;
  const soFarMs = isWaiting ? waitingMs(service, last.beganMs, scene.nowMs) : undefined;
  if (soFarMs !== undefined && outage?.measured === undefined) return `writer waiting ${durationText(soFarMs, 0)}`;
  const waitedMs = waitedMsOf(service, scene.observed);
  if (waitedMs !== undefined) return `writer waited ${durationText(waitedMs)}`;
  const ms = outage && lengthOf(outage, scene.nowMs);
  if (ms === undefined || isPolled(scene) || Math.abs(ms - timesOf(last).totalMs) < DIFFERENT_MS) return undefined;
  return `outage ${durationText(ms)}, from events`;
}

export function finishedTitle(scene: Scene, service: Service, last: Promoted): Title {
  const outage = outageOfLast(service, scene.observed);
  const { from, to, cause } = outage?.takeovers.at(-1) ?? last;
  const { totalMs } = finishedTimes(scene, last);
  const polled = totalMs === 0 ? 'between two polls' : `about ${durationText(totalMs, 0)}`;
  const writer = writerText(scene, service, last, outage);
  return {
    heading: [
      span(to === from ? `${from} became active again` : `Failover ${from} → ${to}`, 'good'),
      span(isPolled(scene) ? polled : durationText(totalMs), 'strong'),
    ],
    cause: span(`cause: ${causeText(cause)}`),
    writer: writer !== undefined && span(writer),
  };
}
