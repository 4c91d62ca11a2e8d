/** The failover panel: the stopwatch of the running or last failover, the running timer, and why it is stuck. */
import { durationText } from '../../base/duration.js';
import { servicesOf } from '../../observe/cluster-state.js';
import { PHASES, type FailoverTimes } from '../../report/stopwatch.js';
import { lengthText, PHASE_WORDS } from '../../report/words.js';
import { timesOf, type Failover } from '../history/failovers.js';
import { claimantsOf, servingOf } from '../history/service.js';
import { nameNodeOf } from '../history/status.js';
import { blockersOf, waitOf, type Wait } from '../history/waits.js';
import { bar } from '../protocol/layout.js';
import type { Scene } from '../scene.js';
import { cell, lineWidth, span, wrap, type Line, type Span } from '../text.js';

export function failoverPanel(scene: Scene, width: number): readonly Line[] {
  const { history } = scene;
  const services = servicesOf(history.status).map(({ nameservice }) => nameservice);
  const lastMs = (name: string): number => history.failovers.get(name)?.last?.beganMs ?? 0;
  const [latest] = [...services].sort((a, b) => lastMs(b) - lastMs(a));
  const panels = services.map((name) => {
    const { running, last } = history.failovers.get(name) ?? {};
    const wait = waitOf(history, name);
    const serving = servingOf(history, name);
    const stale = claimantsOf(history, name).filter((role) => role !== serving && role.state === 'running');
    const trouble = [
      ...blockersOf(history, name).flatMap((text) => wrap([span(text, 'bad')], width).slice(0, 2)),
      ...(wait === undefined ? [] : waitLines(wait, scene.nowMs)),
      ...stale.map(({ id }) => [span(`${id} still believes that it is active, but it cannot serve clients.`)]),
    ];
    const shown = running ?? (trouble.length === 0 && name === latest ? last : undefined);
    const [title, ...phases] = shown === undefined ? [] : stopwatchLines(scene, name, shown, width);
    // What matters most comes first, because a low screen cuts the panel short.
    const lines = title === undefined ? trouble : [title, ...trouble, ...phases];
    const label = services.length > 1 && lines.length > 0 ? [span(`${name}: `, 'strong')] : [];
    return lines.map((line, index) => (index === 0 ? [...label, ...line] : line));
  });
  return panels.flat().length > 0 ? panels.flat() : [[span('No failover so far.', 'dim')]];
}

function waitLines({ text, timer, isApproximate }: Wait, nowMs: number): readonly Line[] {
  if (timer === undefined) return [[span(text)]];
  const elapsedMs = Math.max(0, nowMs - timer.startedMs);
  const elapsed = `${(elapsedMs / 1000).toFixed(1)} s`;
  const key = span(timer.key === undefined ? '' : ` (${timer.key})`, 'dim');
  if (timer.timeoutMs === 0) return [[span(text)], [span(elapsed), key]];
  const left = `${isApproximate ? 'about ' : ''}${Math.max(0, Math.ceil((timer.timeoutMs - elapsedMs) / 1000))} s left`;
  return [
    [span(`${text}: `), span(left, 'strong')],
    [...bar(elapsedMs / timer.timeoutMs, 8, 'wait'), span(` ${elapsed} of ${durationText(timer.timeoutMs)}`), key],
  ];
}

function stopwatchLines(scene: Scene, nameservice: string, failover: Failover, width: number): readonly Line[] {
  const { history, nowMs, replay } = scene;
  const { from, activated, served, cause } = failover;
  const elected = failover.events.findLast(({ type }) => type === 'LockCreated');
  const to = activated?.to ?? (elected && nameNodeOf(history.map, elected.role));
  const recorded = replay?.failovers.find(({ to: id, beganMs, times }) => {
    const sinceMs = (activated?.atMs ?? -Infinity) - replay.fromMs - beganMs;
    return id === to && sinceMs >= 0 && sinceMs <= times.totalMs + 1;
  });
  const times = recorded?.times ?? timesOf(failover, history.map, to, nowMs);
  const lastAckMs = history.failovers.get(nameservice)?.lastAckMs;
  const waitingMs = activated === undefined && lastAckMs !== undefined ? nowMs - lastAckMs : 0;
  const clients = served?.waitedMs ? `   clients waited ${lengthText(served.waitedMs)}` : '';
  const title = [
    span(`Failover ${from} → ${to ?? '?'}`, activated === undefined ? 'bad' : 'good'),
    span(`   ${lengthText(times.totalMs)}`, 'strong'),
    span(waitingMs > 500 ? `   clients waiting ${lengthText(waitingMs)}` : clients),
    span(`   cause: ${cause}`),
  ];
  const isExpiring = waitOf(history, nameservice)?.isApproximate === true;
  // The stopwatch takes a failed health check for the end of detection until the ZKFC has left the election.
  const hasLeft = elected !== undefined || failover.events.some(({ type }) => type === 'ElectionLeft');
  const detecting = { ...times, phases: { ...times.phases, detect: undefined, serve: times.totalMs } };
  const shown = activated !== undefined || hasLeft || isExpiring ? times : detecting;
  return [title, ...phaseLines(shown, activated === undefined, isExpiring, width)];
}

/** One line if it fits, and otherwise the lengths below the names. */
function phaseLines({ phases }: FailoverTimes, isRunning: boolean, isExpiring: boolean, width: number): Line[] {
  const lastDone = PHASES.findLastIndex((phase) => phase !== 'serve' && phases[phase] !== undefined);
  const current = !isRunning ? -1 : isExpiring ? PHASES.indexOf('expire') : lastDone + 1;
  const parts = PHASES.flatMap((phase, index) => {
    const isAhead = isRunning && index > current;
    // While the failover runs, the stopwatch counts the unfinished phase as the last one.
    const lengthMs = index === current ? phases.serve : isAhead ? undefined : phases[phase];
    if (lengthMs === undefined && !isAhead) return [];
    const name = `${index === current ? '▶ ' : ''}${PHASE_WORDS[phase].name}`;
    const style: Span['style'] = index === current ? 'strong' : isAhead ? 'dim' : 'plain';
    return [{ name, style, length: lengthMs === undefined ? '' : lengthText(lengthMs) }];
  });
  const joined = (spans: readonly Span[], between: string): Line =>
    spans.flatMap((part, index) => (index === 0 ? [part] : [span(between, 'dim'), part]));
  const line = joined(
    parts.map(({ name, length, style }) => span(`${name} ${length}`.trim(), style)),
    ' › ',
  );
  if (lineWidth(line) <= width) return [line];
  const row = (field: 'name' | 'length'): readonly Span[] =>
    parts.map((part) => cell(part[field], Math.max(part.name.length, part.length.length), part.style));
  const between = width >= 70 ? ' › ' : ' ';
  return [joined(row('name'), between), joined(row('length'), ' '.repeat(between.length))];
}
