/** What the failover panel states about one nameservice: the subject that `subjectOf` has chosen. */
import { lengthOf } from '../../account/outage.js';
import { causeText, distinctParts } from '../../account/parts.js';
import { repairMsIn } from '../../account/repairs.js';
import { setbackText, waitOf, type Progress, type Wait } from '../../account/progress.js';
import { timeLeftOf, type Bound, type TimeLeft } from '../../account/time-left.js';
import { durationText } from '../../base/duration.js';
import { SESSION_TIMEOUT } from '../../base/timer-keys.js';
import type { RoleStatus } from '../../cluster/status.js';
import { groupFindings } from '../../readiness/groups.js';
import type { ReadinessFinding } from '../../readiness/readiness.js';
import { BASIS_TEXTS, basisOf, furtherSentences } from '../../report/outages.js';
import type { Service } from '../history/clients.js';
import { outageOfLast } from '../history/outages.js';
import { answersClients, isUnknown } from '../history/reach.js';
import { isStale, servingOf } from '../history/service.js';
import { roleIn } from '../history/status.js';
import { obstructionsOf, outlookOf } from '../outlook.js';
import { agoText, secondsText } from '../protocol/format.js';
import { bar } from '../protocol/layout.js';
import { rolesOfKind } from '../protocol/roles.js';
import { readinessOf } from '../readiness.js';
import { isPolled, type Scene } from '../scene.js';
import { isByDesign, isOutage, mayBeFailingOver, type Subject } from '../subject.js';
import { lineWidth, span, spread, type Span, type Style } from '../text.js';
import { clientNote, finishedTimes, finishedTitle, NO_FAILOVER, runningTitle } from './failover-title.js';
import { textItem, type PanelItem, type Topic } from './panel-items.js';
import { finishedStages, operatorItems, operatorText, phaseItems, runningStages } from './phases.js';
import { findingItem, isInVerdict, isManual, nextStepItems } from './readiness.js';
import { safeModeLeftText } from './roles.js';

export const PROBLEM: Span = span('Problem', 'strong');
const SAFE_MODE_KEY = 'dfs.namenode.safemode.extension';

/** A Detail follows the heading on its line if there is room. */
export interface Detail {
  readonly topic: Topic;
  readonly text: Span | false;
}

export interface ServicePanel {
  /** The nameservice does not serve, or cannot fail over. */
  readonly isUrgent: boolean;
  /** Empty if there is neither a failover nor a problem to describe. */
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

export function servicePanel(
  scene: Scene,
  name: string,
  service: Service,
  subject: Subject,
  width: number,
): ServicePanel {
  if (subject.kind === 'finished') return finishedPanel(scene, name, service, subject, width);
  if (subject.kind === 'outage') return outagePanel(scene, service, subject, width);
  const { account } = service;
  const { history, nowMs } = scene;
  const { findings } = subject;
  const active = roleIn(history.status, account.active);
  const progress = subject.kind === 'running' ? subject.progress : undefined;
  if (progress === undefined && active !== undefined && isUnknown(active))
    return urgent([span(`The state of ${active.id} is unknown`, 'strong')], findingItems(scene, findings, width));
  const wait = polledWait(scene, progress) ?? waitOf(account, (session) => sessionTimeoutOf(scene, session));
  const waiting = wait === undefined ? [] : waitItems(wait, nowMs, width);
  const remarks = [
    ...clientItems(service, width),
    ...nameNodeRemarks(scene, rolesOfKind(history.status, 'namenode', name), wait, width),
  ];
  const unexpected = findings.filter((each) => !isByDesign(each));
  const [worst] = groupFindings(unexpected);
  const next = nextStepItems(scene, worst, width);
  const reasons = (shown: readonly PanelItem[]): readonly PanelItem[] => [...remarks, ...waiting, ...shown, ...next];
  if (progress !== undefined) {
    const { from, setback, beganMs } = progress.takeover;
    const obstacles = unexpected.filter(({ severity, blocksWrites }) => severity === 'not-ready' || blocksWrites);
    const outlook = outlookOf(scene, name, progress);
    const { heading, cause, writer } = runningTitle(scene, service, progress, outlook);
    const needsRepair = (outlook === 'stuck' || outlook === 'impossible') && worst?.findings[0]?.transient === false;
    const isHeadline = worst?.findings[0] === readinessOf(scene).findings[0];
    // The old active may serve until it is fenced.
    const isBlocked = findings.some(({ blocksWrites }) => blocksWrites);
    const alarm: Style = isBlocked || servingOf(history, name) === undefined ? 'bad' : 'wait';
    const steps = needsRepair ? next : [];
    const shown = findingItems(scene, withoutLossOf(from, obstacles), width);
    const minor = (item: PanelItem): PanelItem => ({ ...item, topic: 'finding' });
    const obstructions = obstructionsOf(account, progress);
    const running = [
      ...(setback === undefined ? [] : [textItem('setback', [span(setbackText(setback), alarm)], width)]),
      ...holdupItems(
        obstructions.length > 0 ? [`Held up by: ${causeText({ parts: distinctParts(obstructions) })}`] : [],
        width,
      ),
      // One more attempt's timer matters less than the phase that is being repeated.
      ...waiting.map((item): PanelItem => (setback && item.topic === 'timer' ? { ...item, topic: 'remark' } : item)),
      ...phaseItems(scene, runningStages(account, progress, nowMs), width),
      ...operatorItems(account, repairMsIn(account.repairWaits, beganMs), width),
      // If rows are short, the step replaces the obstacle only where the verdict names that.
      ...(isHeadline && steps.length > 0 ? shown.map(minor) : shown),
      ...remarks,
      ...(isHeadline ? steps : steps.map(minor)),
    ];
    return urgent(
      heading.map((part) => (part.style === 'bad' ? { ...part, style: alarm } : part)),
      progress.isUnderWay
        ? running
        : reasons(findingItems(scene, withoutLossOf(next.length === 0 ? undefined : from, findings), width)),
      [
        { topic: 'cause', text: cause },
        { topic: 'aside', text: writer },
      ],
    );
  }
  const stated = (): readonly PanelItem[] => reasons(findingItems(scene, findings, width));
  if (findings.some((each) => mayBeFailingOver(scene, each))) return urgent([], stated());
  if (findings.some((each) => isOutage(scene, each))) return urgent([NO_FAILOVER], stated());
  if (worst === undefined) return { isUrgent: false, heading: [], details: [], items: stated() };
  const others = findings.filter((each) => !worst.findings.includes(each));
  return {
    isUrgent: false,
    heading: [PROBLEM],
    details: [{ topic: 'state', text: span(worst.summary, 'wait') }],
    items: reasons([
      textItem('obstacle', [span(worst.consequences[0] ?? '')], width),
      ...findingItems(scene, others, width),
    ]),
  };
}

/** Of the present, it has only what the failover has left behind, and a frozen NameNode that blocks clients. */
function finishedPanel(
  scene: Scene,
  name: string,
  service: Service,
  { last, findings }: Extract<Subject, { kind: 'finished' }>,
  width: number,
): ServicePanel {
  const { account } = service;
  const { heading, writer, cause } = finishedTitle(scene, service, last);
  const outage = outageOfLast(service, scene.observed);
  const holdups = outage === undefined ? [] : furtherSentences(outage, (outage.takeovers.at(-1) ?? last).cause);
  const repairMs = repairMsIn(last.repairWaits, last.beganMs, last.ledger.beganMs);
  const old = rolesOfKind(scene.history.status, 'namenode', name).filter(({ id }) => id === last.from);
  return {
    isUrgent: false,
    heading,
    details: [writer, cause].map((text) => ({ topic: 'cause', text })),
    age: agoText(scene.nowMs, last.promotedMs),
    items: [
      ...holdupItems(holdups, width, repairMs < 1 ? undefined : operatorText(account, repairMs)),
      ...phaseItems(scene, finishedStages(account, last, finishedTimes(scene, last)), width),
      ...(holdups.length === 0 ? operatorItems(account, repairMs, width) : []),
      ...clientItems(service, width),
      ...nameNodeRemarks(scene, old, undefined, width),
      // The step of `check` can be about another problem.
      ...nextStepItems(scene, groupFindings(findings)[0], width).filter(({ step }) =>
        findings.some(({ command }) => command === step?.command),
      ),
    ],
  };
}

function clientItems(service: Service, width: number): readonly PanelItem[] {
  const note = clientNote(service);
  return note === undefined ? [] : [textItem('client', [span(note)], width)];
}

/** The short form leaves out `rest`. */
function holdupItems(sentences: readonly string[], width: number, rest?: string): readonly PanelItem[] {
  const line = [span(`${sentences.join('; ')}.`, 'wait')];
  return sentences.length === 0 ? [] : [textItem('holdup', rest ? [...line, span(` ${rest}`)] : line, width, line)];
}

/** An outage that has ended without a failover. */
function outagePanel(
  scene: Scene,
  service: Service,
  { outage }: Extract<Subject, { kind: 'outage' }>,
  width: number,
): ServicePanel {
  const { from, cause, endedMs = scene.nowMs } = outage;
  const basis = basisOf(outage, isPolled(scene));
  const length = durationText(lengthOf(outage, scene.nowMs), basis === 'polls' ? 0 : undefined);
  return {
    isUrgent: false,
    heading: [span('Outage', 'good'), span(basis === 'polls' ? `about ${length}` : length, 'strong')],
    details: [{ topic: 'cause', text: span(`cause: ${causeText(cause)}`) }],
    age: agoText(scene.nowMs, endedMs),
    items: [
      textItem('cause', [span(`${from} stayed active. The duration was ${BASIS_TEXTS[basis]}.`)], width),
      ...holdupItems(furtherSentences(outage, cause), width),
      ...clientItems(service, width),
    ],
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

/** The header already shows how many NameNodes are active. The other findings say why. */
function findingItems(scene: Scene, findings: readonly ReadinessFinding[], width: number): readonly PanelItem[] {
  const groups = groupFindings(findings.filter(({ id }) => id !== 'no-active' && id !== 'two-actives'));
  return groups.map((group, index) => {
    const matters = group.findings.some(
      (each) => each.blocksWrites || (each.severity === 'not-ready' && !isManual(each)),
    );
    const topic = group.findings.every(isByDesign) ? 'aside' : index === 0 && matters ? 'obstacle' : 'finding';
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
    textItem('wait', [span(text), ...left], width, spread([span(text)], left, width), left),
    textItem('timer', [...bar(elapsedMs / timer.timeoutMs, barWidth, 'wait'), ...figures], width),
  ];
}
