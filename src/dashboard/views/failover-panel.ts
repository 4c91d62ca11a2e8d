/** The failover panel: the stopwatch of the running or last failover, the running timer, and why it is stuck. */
import { durationText } from '../../base/duration.js';
import type { FailoverTimes } from '../../account/failover.js';
import { timesOf, type Failover } from '../history/failovers.js';
import { servicesByUrgency } from '../history/history.js';
import { isUnknown } from '../history/reach.js';
import { claimantsOf, isAutomatic, isStopped, lockHolderOf, servingOf } from '../history/service.js';
import { monitoredBy, roleIn } from '../history/status.js';
import { blockersOf, setbacksOf, successorsOf, waitOf, type Wait } from '../history/waits.js';
import { secondsText } from '../protocol/format.js';
import { bar } from '../protocol/layout.js';
import { rolesOfKind } from '../protocol/roles.js';
import type { Scene } from '../scene.js';
import { lineWidth, span, wrap, type Line } from '../text.js';
import { phaseChart, phaseLines, stagesOf } from './phases.js';

/** Clients that have had no answer for this long are shown as waiting. */
const STALLED_MS = 500;

/** What matters most comes first, because a low screen cuts the panel short. A tall one has a bar for each phase. */
export function failoverPanel(scene: Scene, width: number, isTall = false): readonly Line[] {
  const { history } = scene;
  if (isStopped(history)) return [[span(history.status.dir === '' ? 'No state is known yet.' : NOT_RUNNING, 'strong')]];
  const services = servicesByUrgency(history);
  const panels = services.map((name, index) => {
    const { running, last } = history.failovers.get(name) ?? {};
    // An active NameNode that merely cannot be read may still be serving.
    const isUnsure = rolesOfKind(history.status, 'namenode', name).some(
      (role) => role.id === running?.from && isUnknown(role),
    );
    if (isUnsure && (lockHolderOf(history, name)?.id ?? running?.from) === running?.from)
      return { first: [readiness(scene, name)], rest: [] };
    const label = services.length > 1 ? [span(`${name}: `, 'strong')] : [];
    const wait = waitOf(history, name);
    // Nothing follows from what logs do not mention.
    const blockers = scene.replay?.incident === undefined ? blockersOf(history, name) : setbacksOf(history, name);
    const trouble = [
      ...blockers.flatMap((text) => wrap([...label, span(text, 'bad')], width).slice(0, 2)),
      ...(wait === undefined ? [] : waitLines(withRecordedTimeout(wait, scene), scene.nowMs, width)),
    ];
    const shown = running ?? (trouble.length === 0 && index === 0 ? last : undefined);
    const serving = servingOf(history, name);
    const stale = claimantsOf(history, name)
      .filter((role) => role !== serving && role.state === 'running' && !isUnknown(role))
      .flatMap(({ id }) => wrap([span(`${id} still believes that it is active, but it cannot serve clients.`)], width));
    if (shown === undefined)
      return trouble.length > 0
        ? { first: trouble, rest: stale }
        : { first: [], rest: [readiness(scene, name), ...stale] };
    const times = stopwatchOf(scene, shown);
    const stages = scene.watched ? [] : stagesOf(shown, times, wait?.isApproximate === true);
    const phases = isTall && index === 0 ? phaseChart(stages, width) : phaseLines(stages, width);
    return { first: [...titleLines(scene, name, shown, times, width), ...trouble], rest: [...phases, ...stale] };
  });
  // With several failovers at once, there is only room for what each one is waiting for.
  const urgent = panels.filter(({ first }) => first.length > 0);
  if (urgent.length > 1) return urgent.flatMap(({ first }) => first);
  return [...urgent, ...panels.filter((panel) => !urgent.includes(panel))].flatMap(({ first, rest }) => [
    ...first,
    ...rest,
  ]);
}

const NOT_RUNNING = 'The lab is not running. Start it with halab up.';

/** What would happen if the active NameNode failed now. */
function readiness({ history, replay, watched }: Scene, nameservice: string): Line {
  const unknown = rolesOfKind(history.status, 'namenode', nameservice).filter(isUnknown);
  if (unknown.length > 0) return [span(`The state of ${unknown.map(({ id }) => id).join(', ')} is unknown.`)];
  const active = servingOf(history, nameservice)?.id;
  if (replay?.incident !== undefined) return [span(`${active ?? 'No NameNode'} is known to be active.`)];
  if (active === undefined) return [span(`No NameNode${nameservice && ` of ${nameservice}`} is active.`, 'bad')];
  const successors = successorsOf(history, nameservice)
    .map(({ id }) => id)
    .join(' or ');
  if (successors === '') return [span(`If ${active} fails, no standby is ready to take over.`, 'bad')];
  // Polling cannot show whether a real cluster's election and fencing would work.
  if (watched !== undefined) return [span(`${active} is active, with ${successors} as its standby.`)];
  const how = isAutomatic(history.map, nameservice) ? 'can take over' : 'must be promoted by hand';
  return [span(`If ${active} fails, ${successors} ${how}.`)];
}

/** A recording starts after the ZKFCs have opened their sessions, so only its result has their timeout. */
function withRecordedTimeout(wait: Wait, { replay }: Scene): Wait {
  const { timer } = wait;
  const recorded = replay?.failovers.flatMap(({ waits = [] }) => waits).find(({ key }) => key === timer?.key);
  return timer?.timeoutMs === 0 && recorded ? { ...wait, timer: { ...timer, timeoutMs: recorded.valueMs } } : wait;
}

function waitLines({ text, timer, isApproximate }: Wait, nowMs: number, width: number): readonly Line[] {
  if (timer === undefined) return [[span(text)]];
  const elapsedMs = Math.max(0, nowMs - timer.startedMs);
  const elapsed = secondsText(elapsedMs);
  const key = span(timer.key === undefined ? '' : ` (${timer.key})`, 'dim');
  if (timer.timeoutMs === 0) return [[span(text)], [span(isApproximate ? elapsed : `${elapsed}, no timeout`), key]];
  const seconds = Math.ceil((timer.timeoutMs - elapsedMs) / 1000);
  const left = [
    span(': '),
    span(seconds > 0 ? `${isApproximate ? 'about ' : ''}${seconds} s left` : 'due now', 'strong'),
  ];
  const figures = [span(` ${elapsed} of ${durationText(timer.timeoutMs)}`), key];
  const barWidth = lineWidth(figures) + 8 > width ? 0 : width < 100 ? 8 : 24;
  return [...wrap([span(text), ...left], width), [...bar(elapsedMs / timer.timeoutMs, barWidth, 'wait'), ...figures]];
}

function successorOf({ history }: Scene, { activated, events }: Failover): string | undefined {
  const elected = events.findLast(({ type }) => type === 'LockCreated');
  return activated?.to ?? (elected && monitoredBy(history.status, elected.role));
}

/** Whether the promotion falls into this period of the recording. */
function isPromotedWithin({ replay }: Scene, { activated }: Failover, beganMs: number, lengthMs: number): boolean {
  const sinceMs = (activated?.atMs ?? -Infinity) - (replay?.fromMs ?? 0) - beganMs;
  return sinceMs >= 0 && sinceMs <= lengthMs + 1;
}

function stopwatchOf(scene: Scene, failover: Failover): FailoverTimes {
  const to = successorOf(scene, failover);
  const recorded = scene.replay?.failovers.find(
    (each) => each.to === to && isPromotedWithin(scene, failover, each.beganMs, each.times.totalMs),
  );
  return recorded?.times ?? timesOf(failover, scene.history.map, to, scene.nowMs);
}

function clientsText(scene: Scene, nameservice: string, failover: Failover): string {
  const { served, activated, beganMs } = failover;
  if (served?.waitedMs) {
    const { longestOutageAtMs = -1, longestOutageMs = 0 } = scene.replay?.client ?? {};
    const isLongest = isPromotedWithin(scene, failover, longestOutageAtMs, longestOutageMs);
    return `   clients waited ${durationText(isLongest ? longestOutageMs : served.waitedMs)}`;
  }
  const lastAckMs = scene.history.failovers.get(nameservice)?.lastAckMs;
  if (activated !== undefined || lastAckMs === undefined) return '';
  // The client's usual pause before the fault is not part of the wait.
  const waitingMs = scene.nowMs - (beganMs - lastAckMs < STALLED_MS ? Math.max(beganMs, lastAckMs) : lastAckMs);
  return waitingMs > STALLED_MS ? `   clients waiting ${durationText(waitingMs)}` : '';
}

function titleLines(
  scene: Scene,
  nameservice: string,
  failover: Failover,
  { totalMs }: FailoverTimes,
  width: number,
): readonly Line[] {
  const { from, activated, cause } = failover;
  const candidate = roleIn(scene.history.status, successorOf(scene, failover));
  const to = activated?.to ?? (candidate?.state === 'running' ? candidate.id : '?');
  const polled = totalMs === 0 ? 'between two polls' : `about ${Math.round(totalMs / 1000)} s`;
  const title = [
    span(activated?.to === from ? `${from} is active again` : `Failover ${from} → ${to}`, activated ? 'good' : 'bad'),
    span(`   ${scene.watched === undefined ? durationText(totalMs) : polled}`, 'strong'),
  ];
  const [clients, why] = [span(clientsText(scene, nameservice, failover)), span(`   cause: ${cause}`)];
  if (lineWidth([...title, clients, why]) <= width) return [[...title, clients, why]];
  return activated === undefined ? [[...title, why]] : [[...title, clients], [span(why.text.trimStart())]];
}
