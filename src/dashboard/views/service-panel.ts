/** What the failover panel states about one nameservice: its running or last failover, and what matters now. */
import { progressOf, setbackText, waitOf, type Progress, type Wait } from '../../account/progress.js';
import { timeLeftOf, type Bound, type TimeLeft } from '../../account/time-left.js';
import { durationText } from '../../base/duration.js';
import { SESSION_TIMEOUT } from '../../base/timer-keys.js';
import type { RoleStatus } from '../../cluster/status.js';
import { groupFindings } from '../../readiness/groups.js';
import type { ReadinessFinding } from '../../readiness/readiness.js';
import type { Service } from '../history/clients.js';
import { answersClients, isUnknown } from '../history/reach.js';
import { isStale, servingOf } from '../history/service.js';
import { roleIn } from '../history/status.js';
import { outlookOf } from '../outlook.js';
import { agoText, secondsText } from '../protocol/format.js';
import { bar } from '../protocol/layout.js';
import { rolesOfKind } from '../protocol/roles.js';
import { readinessOf } from '../readiness.js';
import { isPolled, type Scene } from '../scene.js';
import { lineWidth, span, spread, type Span, type Style } from '../text.js';
import { clientNote, finishedTimes, finishedTitle, NO_FAILOVER, runningTitle } from './failover-title.js';
import { spaced, textItem, type PanelItem, type Topic } from './panel-items.js';
import { finishedStages, phaseChart, phaseLines, phaseSummary, runningStages, type Stage } from './phases.js';
import { findingItem, isInVerdict, isManual, nextStepItems } from './readiness.js';
import { safeModeLeftText } from './roles.js';

const SAFE_MODE_KEY = 'dfs.namenode.safemode.extension';

/** A Detail follows the heading on its line if there is room. */
export interface Detail {
  readonly topic: Topic;
  readonly text: Span | false;
}

export interface ServicePanel {
  /** The nameservice does not serve, or cannot fail over. */
  readonly isUrgent: boolean;
  /** Empty if there is no failover to describe. */
  readonly heading: readonly Span[];
  readonly details: readonly Detail[];
  /** How long ago the failover ended. */
  readonly age?: string | undefined;
  readonly items: readonly PanelItem[];
}

const urgent = (
  heading: readonly Span[],
  items: readonly PanelItem[],
  details: readonly Detail[] = [],
): ServicePanel => ({ isUrgent: true, heading, details, items });

export function servicePanel(scene: Scene, name: string, service: Service, width: number): ServicePanel {
  const { account } = service;
  const { history, nowMs } = scene;
  const findings = readinessOf(scene).findings.filter(({ nameservice }) => nameservice === name);
  const active = roleIn(history.status, account.active);
  // An active NameNode that merely cannot be read may still be serving.
  if (account.running === undefined && active !== undefined && isUnknown(active))
    return urgent([span(`The state of ${active.id} is unknown`, 'strong')], findingItems(scene, findings, width));
  const progress = progressOf(account);
  const last = account.last?.from === undefined ? undefined : account.last;
  const wait = polledWait(scene, progress) ?? waitOf(account, (session) => sessionTimeoutOf(scene, session));
  const waiting = wait === undefined ? [] : waitItems(wait, nowMs, width);
  const note = clientNote(service);
  const remarks = [
    ...(note === undefined ? [] : [textItem('client', [span(note)], width)]),
    ...nameNodeRemarks(scene, rolesOfKind(history.status, 'namenode', name), wait, width),
  ];
  const unexpected = findings.filter((each) => !isManual(each));
  const next = nextStepItems(scene, groupFindings(unexpected)[0], width);
  const lost = next.length === 0 ? undefined : (progress?.takeover ?? last)?.from;
  const reasons = [...remarks, ...waiting, ...findingItems(scene, withoutLossOf(lost, findings), width), ...next];
  const isBlocked = findings.some(({ blocksWrites }) => blocksWrites);
  if (progress !== undefined) {
    const obstacles = unexpected.filter(({ severity, blocksWrites }) => severity === 'not-ready' || blocksWrites);
    const { heading, cause, writer } = runningTitle(scene, service, progress, outlookOf(scene, name, progress));
    // The old active may serve until it is fenced.
    const alarm: Style = isBlocked || servingOf(history, name) === undefined ? 'bad' : 'wait';
    const { setback } = progress.takeover;
    const running = [
      ...(setback === undefined ? [] : [textItem('setback', [span(setbackText(setback), alarm)], width)]),
      // One more attempt's timer matters less than the phase that is being repeated.
      ...waiting.map((item): PanelItem => (setback && item.topic === 'timer' ? { ...item, topic: 'remark' } : item)),
      ...phaseItems(scene, runningStages(progress, nowMs), width),
      ...findingItems(scene, withoutLossOf(progress.takeover.from, obstacles), width),
      ...remarks,
    ];
    return urgent(
      heading.map((part) => (part.style === 'bad' ? { ...part, style: alarm } : part)),
      progress.isUnderWay ? running : reasons,
      [
        { topic: 'cause', text: cause },
        { topic: 'aside', text: writer },
      ],
    );
  }
  const finished = last && finishedTitle(scene, service, last);
  const age = last && agoText(nowMs, last.promotedMs);
  const earlier =
    finished === undefined
      ? []
      : [textItem('aside', spaced([...finished.heading, finished.cause, span(age ?? '', 'dim')]), width)];
  // Watching may have begun in the middle of a failover.
  if (findings.some(({ id, transient }) => id === 'no-active' && (transient || isPolled(scene))))
    return urgent([], [...reasons, ...earlier]);
  if (isBlocked || findings.some(({ id }) => id === 'zookeeper-quorum'))
    return urgent([NO_FAILOVER], [...reasons, ...earlier]);
  if (last === undefined || finished === undefined)
    return { isUrgent: false, heading: [], details: [], items: reasons };
  return {
    isUrgent: false,
    heading: finished.heading,
    details: [finished.writer, finished.cause].map((text) => ({ topic: 'cause', text })),
    age,
    items: [...phaseItems(scene, finishedStages(finishedTimes(scene, last), last), width), ...reasons],
  };
}

/** That the old active is not a standby yet is part of its failover. The verdict and the next step cover it. */
function withoutLossOf(id: string | undefined, findings: readonly ReadinessFinding[]): readonly ReadinessFinding[] {
  const isLoss = (each: ReadinessFinding): boolean =>
    each.id === 'no-standby' && each.roles.every((role) => role === id);
  return groupFindings(findings.filter((each) => each.id !== 'no-active'))
    .filter(({ findings: [first] }) => id === undefined || first === undefined || !isLoss(first))
    .flatMap((group) => group.findings);
}

/** Polls are too coarse for phases. */
function phaseItems(scene: Scene, stages: readonly Stage[], width: number): readonly PanelItem[] {
  if (isPolled(scene) || stages.length === 0) return [];
  const forms = [phaseLines(stages, width), [phaseSummary(stages, width)]];
  return [{ topic: 'phases', forms, ...(width >= 72 && { chart: phaseChart(stages, width) }) }];
}

/** The header already shows how many NameNodes are active. The other findings say why. */
function findingItems(scene: Scene, findings: readonly ReadinessFinding[], width: number): readonly PanelItem[] {
  const groups = groupFindings(findings.filter(({ id }) => id !== 'no-active' && id !== 'two-actives'));
  return groups.map((group, index) => {
    const matters = group.findings.some(
      (each) => each.blocksWrites || (each.severity === 'not-ready' && !isManual(each)),
    );
    const topic = group.findings.every(isManual) ? 'aside' : index === 0 && matters ? 'obstacle' : 'finding';
    return groups.length === 1 && isInVerdict(scene, group, width)
      ? textItem(topic, [span(group.consequences[0] ?? '')], width)
      : findingItem(topic, group, width);
  });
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

/** What the NameNodes' cards have no room for. */
function nameNodeRemarks(
  scene: Scene,
  nameNodes: readonly RoleStatus[],
  wait: Wait | undefined,
  width: number,
): readonly PanelItem[] {
  const { history } = scene;
  const remarks: PanelItem[] = [];
  const add = (topic: Topic, text: string): void => {
    remarks.push(textItem(topic, [span(text)], width));
  };
  const aborted = nameNodes.filter(
    ({ id, state }) => state === 'dead' && history.notes.get(id)?.interrupted?.how === 'aborted',
  );
  if (aborted.length > 0) add('remark', `${aborted.map(({ id }) => id).join(', ')} aborted and must be started.`);
  for (const role of nameNodes) {
    if (isStale(history, role) && answersClients(role, history.status.faults))
      add('stale', `${role.id} still acts as the active: it serves stale reads and cannot commit edits.`);
    const left = safeModeLeftText(role);
    if (left !== undefined && wait?.timer?.key !== SAFE_MODE_KEY)
      add('remark', `${role.id} leaves safe mode in about ${left} (${SAFE_MODE_KEY}).`);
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

const BOUNDS: Readonly<Record<Bound, string>> = { exactly: '', about: 'about ', atMost: 'at most ' };

function leftText(left: TimeLeft): string {
  if (typeof left === 'string') return left === 'due' ? 'due now' : left;
  return `${BOUNDS[left.bound]}${durationText(left.leftMs, 0)} left`;
}

function waitItems(wait: Wait, nowMs: number, width: number): readonly PanelItem[] {
  const { text, timer, isApproximate } = wait;
  if (timer === undefined) return [textItem('wait', [span(text)], width)];
  const elapsedMs = Math.max(0, nowMs - timer.startedMs);
  const elapsed = secondsText(elapsedMs);
  const key = span(timer.key === undefined ? '' : ` (${timer.key})`, 'dim');
  if (timer.timeoutMs === 0)
    return [
      textItem('wait', [span(text)], width),
      textItem('timer', [span(isApproximate ? elapsed : `${elapsed}, no timeout`), key], width),
    ];
  const left = [span(': '), span(leftText(timeLeftOf(wait, elapsedMs, timer.timeoutMs)), 'strong')];
  const figures = [span(` ${elapsed} of ${durationText(timer.timeoutMs)}`), key];
  const barWidth = lineWidth(figures) + 8 > width ? 0 : width < 100 ? 8 : 24;
  return [
    textItem('wait', [span(text), ...left], width, spread([span(text)], left, width)),
    textItem('timer', [...bar(elapsedMs / timer.timeoutMs, barWidth, 'wait'), ...figures], width),
  ];
}
