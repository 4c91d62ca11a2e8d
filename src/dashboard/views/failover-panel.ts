/** The failover panel: the account of the running or last failover, and the readiness findings that matter now. */
import { progressOf, setbackText, waitOf, type Progress, type Wait } from '../../account/progress.js';
import { durationText } from '../../base/duration.js';
import { SESSION_TIMEOUT } from '../../base/timer-keys.js';
import type { RoleStatus } from '../../cluster/status.js';
import type { ReadinessFinding } from '../../readiness/readiness.js';
import type { Service } from '../history/clients.js';
import { servicesByUrgency } from '../history/history.js';
import { answersClients, isUnknown } from '../history/reach.js';
import { isStale, isStopped } from '../history/service.js';
import { roleIn } from '../history/status.js';
import { outlookOf } from '../outlook.js';
import { secondsText } from '../protocol/format.js';
import { bar } from '../protocol/layout.js';
import { rolesOfKind } from '../protocol/roles.js';
import { readinessOf } from '../readiness.js';
import { isPolled, type Scene } from '../scene.js';
import { lineWidth, span, wrap, type Line } from '../text.js';
import { clientNote, finishedTimes, finishedTitle, NO_FAILOVER, runningTitle } from './failover-title.js';
import { finishedStages, phaseChart, phaseLines, runningStages, type Stage } from './phases.js';
import { findingLines, nextStepLines } from './readiness.js';
import { safeModeLeftText } from './roles.js';

const NOT_RUNNING = 'The lab is not running. Start it with halab up.';
const SAFE_MODE_KEY = 'dfs.namenode.safemode.extension';
const MOST_FINDINGS = 2;

interface Panel {
  /** What keeps the nameservice from serving now. */
  readonly urgent: readonly Line[];
  readonly rest: readonly Line[];
}

/** What matters most comes first, because a low screen cuts the panel short. A tall one has a bar for each phase. */
export function failoverPanel(scene: Scene, width: number, isTall = false): readonly Line[] {
  const { history } = scene;
  if (isStopped(history)) return [[span(history.status.dir === '' ? 'No state is known yet.' : NOT_RUNNING, 'strong')]];
  const panels = servicesByUrgency(history).flatMap((name, index): Panel[] => {
    const service = history.services.get(name);
    if (service === undefined) return [];
    // Polls are too coarse for phases, and there is room for those of one nameservice only.
    const draw = (stages: readonly Stage[]): readonly Line[] =>
      isPolled(scene) || index > 0 ? [] : (isTall ? phaseChart : phaseLines)(stages, width);
    const label = history.services.size > 1 ? [span(`${name}: `, 'strong')] : [];
    const labelled = (lines: readonly Line[]): readonly Line[] =>
      lines.flatMap((line, at) => (at === 0 ? wrap([...label, ...line], width) : [line]));
    const { urgent, rest } = servicePanel(scene, name, service, width, draw);
    return [{ urgent: labelled(urgent), rest: labelled(rest) }];
  });
  return [...panels.flatMap(({ urgent }) => urgent), ...panels.flatMap(({ rest }) => rest)];
}

function servicePanel(
  scene: Scene,
  name: string,
  service: Service,
  width: number,
  draw: (stages: readonly Stage[]) => readonly Line[],
): Panel {
  const { account } = service;
  const { status } = scene.history;
  const findings = readinessOf(scene).findings.filter(({ nameservice }) => nameservice === name);
  const active = roleIn(status, account.active);
  // An active NameNode that merely cannot be read may still be serving.
  if (account.running === undefined && active !== undefined && isUnknown(active))
    return { urgent: [[span(`The state of ${active.id} is unknown.`)]], rest: reasonLines(findings, width) };
  const progress = progressOf(account);
  const wait = polledWait(scene, progress) ?? waitOf(account, (session) => sessionTimeoutOf(scene, session));
  const waiting = wait === undefined ? [] : waitLines(wait, scene.nowMs, width);
  const remarks = [clientNote(service), ...nameNodeRemarks(scene, rolesOfKind(status, 'namenode', name), wait)].flatMap(
    (text) => (text === undefined ? [] : wrap([span(text)], width)),
  );
  if (progress?.isUnderWay) {
    const obstacles = findings.filter(({ severity, blocksWrites }) => severity === 'not-ready' || blocksWrites);
    return {
      urgent: [
        ...runningTitle(scene, service, progress, width, outlookOf(scene, name, progress)),
        ...setbackLines(progress, width),
        ...waiting,
      ],
      rest: [...draw(runningStages(progress, scene.nowMs)), ...reasonLines(obstacles, width), ...remarks],
    };
  }
  const reasons = [
    ...remarks,
    ...waiting,
    ...reasonLines(findings, width),
    ...nextStepLines(scene, findings[0], width),
  ];
  if (progress !== undefined)
    return {
      urgent: [...runningTitle(scene, service, progress, width, outlookOf(scene, name, progress)), ...reasons],
      rest: [],
    };
  const { last } = account;
  const title = last?.from === undefined ? [] : finishedTitle(scene, service, last, width);
  // Watching may have begun in the middle of a failover.
  if (findings.some(({ id, transient }) => id === 'no-active' && (transient || isPolled(scene))))
    return { urgent: reasons, rest: title };
  if (findings.some(({ id, blocksWrites }) => blocksWrites || id === 'zookeeper-quorum'))
    return { urgent: [[NO_FAILOVER], ...reasons], rest: title };
  const phases = last?.from === undefined ? [] : draw(finishedStages(finishedTimes(scene, last), last));
  return { urgent: [], rest: [...title, ...phases, ...reasons] };
}

/** A ZKFC writes its own breadcrumb as soon as it has fenced the old active, and frees the lock if it cannot. */
function polledWait(scene: Scene, progress: Progress | undefined): Wait | undefined {
  const { lockHolder, breadcrumb, electionUnreadable } = scene.history.status;
  const from = progress?.takeover.from;
  if (!isPolled(scene) || !progress?.isUnderWay || electionUnreadable !== undefined) return undefined;
  if (lockHolder?.id === from) return undefined;
  const lock = lockHolder === undefined ? 'The lock is free' : `The ZKFC of ${lockHolder.id} holds the lock`;
  return {
    kind: 'lock',
    text: from !== undefined && breadcrumb === from ? `${lock}, and ${from} has not been fenced` : lock,
  };
}

function setbackLines({ takeover: { setback } }: Progress, width: number): readonly Line[] {
  return setback === undefined ? [] : wrap([span(setbackText(setback), 'bad')], width).slice(0, 2);
}

/** The header already shows how many NameNodes are active. The other findings say why. */
function reasonLines(findings: readonly ReadinessFinding[], width: number): readonly Line[] {
  return findings
    .filter(({ id }) => id !== 'no-active' && id !== 'two-actives')
    .slice(0, MOST_FINDINGS)
    .flatMap((finding) => findingLines(finding, width));
}

/** What the NameNodes' cards have no room for. */
function nameNodeRemarks(scene: Scene, nameNodes: readonly RoleStatus[], wait: Wait | undefined): readonly string[] {
  const { history } = scene;
  const aborted = nameNodes.filter(
    ({ id, state }) => state === 'dead' && history.notes.get(id)?.interrupted?.how === 'aborted',
  );
  const remarks =
    aborted.length === 0 ? [] : [`${aborted.map(({ id }) => id).join(', ')} aborted and must be started.`];
  for (const role of nameNodes) {
    if (isStale(history, role) && answersClients(role, history.status.faults))
      remarks.push(`${role.id} still acts as the active: it serves stale reads and cannot commit edits.`);
    const left = safeModeLeftText(role);
    if (left !== undefined && wait?.timer?.key !== SAFE_MODE_KEY)
      remarks.push(`${role.id} leaves safe mode in about ${left} (${SAFE_MODE_KEY}).`);
  }
  return remarks;
}

/** A recording starts after the ZKFCs have opened their sessions, so only its result has their timeout. */
function sessionTimeoutOf({ history, replay }: Scene, session: bigint | undefined): number | undefined {
  const opened = session === undefined ? undefined : history.protocol.zookeeper.sessions.get(session);
  return (
    opened?.timeoutMs ??
    replay?.failovers.flatMap(({ waits = [] }) => waits).find(({ key }) => key === SESSION_TIMEOUT)?.valueMs
  );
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
    span(seconds > 0 ? `${isApproximate ? 'about ' : ''}${durationText(seconds * 1000, 0)} left` : 'due now', 'strong'),
  ];
  const figures = [span(` ${elapsed} of ${durationText(timer.timeoutMs)}`), key];
  const barWidth = lineWidth(figures) + 8 > width ? 0 : width < 100 ? 8 : 24;
  return [...wrap([span(text), ...left], width), [...bar(elapsedMs / timer.timeoutMs, barWidth, 'wait'), ...figures]];
}
