/** The failover or the problem that `subjectOf` has chosen, as plain data without prose, so that a page can word it. */
import { PHASES, type Phase } from '../../account/failover.js';
import { holdupsOf, type Outage } from '../../account/outage.js';
import { frozenActiveOf, progressOf, waitOf, type Progress, type Wait } from '../../account/progress.js';
import { inForce } from '../../account/reach.js';
import { repairMsIn } from '../../account/repairs.js';
import { phaseFactsOf, type PhaseFacts } from '../../account/sentences.js';
import { asideMsOf, endedStagesOf, failedStages, type EndedStage } from '../../account/stages.js';
import { partsOf, type Account, type Disturbance } from '../../account/state.js';
import { stepOf, type Step } from '../../account/steps.js';
import { newTakeover, timesOf, type Period, type Setback, type Takeover } from '../../account/takeover.js';
import type { Fault } from '../../base/fault.js';
import { rolesOf } from '../../observe/cluster-state.js';
import type { FindingId, ReadinessFinding } from '../../readiness/readiness.js';
import type { Service } from '../history/clients.js';
import { outageOfLast, waitedMsOf } from '../history/outages.js';
import { servingOf } from '../history/service.js';
import { roleIn } from '../history/status.js';
import { obstructionsOf, outlookOf, type Outlook } from '../outlook.js';
import type { Scene } from '../scene.js';
import { subjectOf, type Subject } from '../subject.js';
import { replacedOf, type PictureReplaced } from './picture-replaced.js';

export type PictureCause =
  | { readonly kind: 'killed' | 'down' | 'aborted' | 'paused' | 'silent' | 'hostDown'; readonly subject: string }
  | { readonly kind: 'fault'; readonly fault: Fault }
  /** No fault is known. `session`: the first sign was the end of the lock's session. */
  | { readonly kind: 'request' | 'session' | 'unknown' };

export interface PictureStep {
  readonly step: Step;
  readonly state: 'ended' | 'current' | 'ahead';
  /** The configuration keys of the timers that ran to their end in an ended phase. */
  readonly keys: readonly string[];
  readonly lengthMs: number;
}

/** Faults, other than the cause, that made an outage longer. Those that blocked only together share one. */
export interface PictureHoldup {
  readonly causes: readonly PictureCause[];
  /** Undefined if no failover was under way. */
  readonly phase: Phase | undefined;
  readonly ms: number;
}

export interface PictureTakeover extends PhaseFacts {
  /** Replaces `to` while that NameNode is down or paused. The title omits it, but the phases still concern it. */
  readonly absentTo?: string | undefined;
  /** `withdrawn`: the fault ended, and the old active is still active. */
  readonly state: Outlook | 'withdrawn' | 'finished';
  readonly causes: readonly PictureCause[];
  /** The other faults in force that the current step waits for. */
  readonly obstructions: readonly PictureCause[];
  /** Empty until the outage is over. */
  readonly holdups: readonly PictureHoldup[];
  readonly steps: readonly PictureStep[];
  readonly lengthMs: number;
  /** The part of `lengthMs` that was spent waiting for an operator, and that no step includes. */
  readonly operatorWait: { readonly kind: 'repair' | 'transition'; readonly ms: number } | undefined;
  readonly setback: Omit<Setback, 'reason'> | undefined;
  /** The writer's longest wait, once the new active has acknowledged a write. */
  readonly waitedMs: number | undefined;
}

export interface PictureWait extends Pick<Wait, 'kind' | 'role' | 'target'> {
  /** `timeoutMs` is 0 if there is no limit or it is not known. */
  readonly timer?: { readonly elapsedMs: number; readonly timeoutMs: number; readonly key: string | undefined };
  readonly isApproximate: boolean;
  /** The connection attempt and their limit, if the timer can run several times. */
  readonly attempt?: readonly [number, number];
}

/** What is broken while no failover is running. */
export interface PictureProblem {
  /** What the cluster cannot do. */
  readonly effect: 'none' | 'failover' | 'writes';
  readonly causes: readonly PictureCause[];
  /** The findings that prevent nothing yet. */
  readonly risks: readonly FindingId[];
  /** Set if ZooKeeper's leader has been lost. It has no `leader` until the next is elected. */
  readonly ensemble: { readonly leader: string | undefined } | undefined;
  /** The NameNode that still serves. */
  readonly active: string | undefined;
}

/** It has a takeover or a problem, never both. */
export interface PictureFailover {
  readonly takeover: PictureTakeover | undefined;
  readonly problem: PictureProblem | undefined;
  readonly wait: PictureWait | undefined;
  /** The readiness finding that prevents a failover or a write now. */
  readonly obstacle: FindingId | undefined;
  /** A frozen NameNode that was active, on which a default Hadoop client stays blocked. */
  readonly frozenActive: string | undefined;
  readonly replaced: readonly PictureReplaced[];
}

export function failoverPictureOf(scene: Scene, service: Service): PictureFailover {
  const { account } = service;
  const { sessions } = scene.history.protocol.zookeeper;
  const wait = waitOf(account, (session) => (session === undefined ? undefined : sessions.get(session)?.timeoutMs));
  const subject = subjectOf(scene, scene.history.status.nameservice, account);
  const obstacles = subject.findings.filter(isObstacle);
  const obstacle = obstacles.find(({ blocksWrites }) => blocksWrites) ?? obstacles[0];
  const problem = subject.kind === 'present' ? problemOf(scene, account, subject) : undefined;
  const isPast = subject.kind === 'finished' || subject.kind === 'outage';
  return {
    takeover: problem === undefined ? takeoverOf(scene, service, subject) : undefined,
    problem,
    wait: wait === undefined || isPast ? undefined : waitPictureOf(account, wait, scene.nowMs),
    obstacle: obstacle?.id,
    frozenActive: frozenActiveOf(account),
    replaced: replacedOf(scene.history),
  };
}

const isObstacle = ({ id, severity, blocksWrites, transient }: ReadinessFinding): boolean =>
  (severity === 'not-ready' || blocksWrites) && !transient && id !== 'no-active' && id !== 'two-actives';

function problemOf({ history }: Scene, account: Account, { findings }: Subject): PictureProblem | undefined {
  const { status } = history;
  const disturbances = inForce(account);
  const causes = distinctCauses(disturbances);
  const isBlocked = findings.some(({ blocksWrites }) => blocksWrites);
  if (causes.length === 0 && !isBlocked && !findings.some(isObstacle)) return undefined;
  const servers = rolesOf(status).filter(({ kind }) => kind === 'zookeeper');
  const { leader, leaderSinceMs = -Infinity } = account;
  const isLeaderLost = account.leaderlessMs !== undefined || disturbances.some(({ role }) => role === leader);
  const isLeaderNew = disturbances.some(
    ({ role, fault, atMs }) => atMs < leaderSinceMs && (fault !== undefined || servers.some(({ id }) => id === role)),
  );
  const hasQuorum = servers.length > 1 && findings.every(({ id, transient }) => id !== 'zookeeper-quorum' || transient);
  return {
    effect: isBlocked ? 'writes' : findings.some(isObstacle) ? 'failover' : 'none',
    causes,
    risks: [...new Set(findings.flatMap(({ id, severity }) => (severity === 'at-risk' ? id : [])))],
    ensemble: hasQuorum && (isLeaderLost || isLeaderNew) ? { leader: isLeaderLost ? undefined : leader } : undefined,
    active: isBlocked ? undefined : servingOf(history, status.nameservice)?.id,
  };
}

function waitPictureOf({ timers }: Account, full: Wait, nowMs: number): PictureWait {
  const { kind, role, target, timer, isApproximate = false } = full;
  const wait = { kind, role, target, isApproximate };
  if (timer === undefined) return wait;
  const { startedMs, timeoutMs, key } = timer;
  const { attempt, attempts } = timers.find((each) => each.role === role && each.timer === kind) ?? {};
  return {
    ...wait,
    timer: { elapsedMs: Math.max(0, nowMs - startedMs), timeoutMs, key },
    ...(attempt !== undefined && attempts !== undefined && { attempt: [attempt, attempts] }),
  };
}

function takeoverOf(scene: Scene, service: Service, subject: Subject): PictureTakeover | undefined {
  const { account } = service;
  const { history, nowMs } = scene;
  if (subject.kind === 'running') {
    const { progress } = subject;
    const { takeover, isUnderWay } = progress;
    const outlook = outlookOf(scene, history.status.nameservice, progress);
    const shown = described(account, takeover, outlook, account.repairWaits);
    return {
      ...shown,
      ...(roleIn(history.status, takeover.to)?.state !== 'running' && { to: undefined, absentTo: takeover.to }),
      obstructions: otherThan(shown.causes, distinctCauses(obstructionsOf(account, progress))),
      steps: isUnderWay ? [...shown.steps, ...openSteps(account, progress, nowMs)] : shown.steps,
      lengthMs: Math.max(0, nowMs - takeover.beganMs),
    };
  }
  const withdrawn = withdrawnOf(account);
  if (subject.kind === 'outage') return withoutFailover(account, subject.outage, withdrawn);
  if (withdrawn !== undefined) return described(account, withdrawn, 'withdrawn', undefined);
  const { last } = account;
  if (last?.from === undefined) return undefined;
  const shown = described(account, last, 'finished', last.repairWaits);
  const outage = outageOfLast(service, scene.observed);
  return {
    ...shown,
    holdups: outage === undefined ? [] : holdupPictures(account, outage, shown.causes),
    waitedMs: last.servedMs === undefined ? undefined : waitedMsOf(service),
  };
}

/** An outage that the active has survived. It has phases only if a failover had begun. */
function withoutFailover(account: Account, outage: Outage, begun: Takeover | undefined): PictureTakeover {
  const takeover = begun ?? newTakeover(outage.from, outage.cause, outage.beganMs);
  const causes = causesOf(account, { ...takeover, cause: outage.cause });
  return {
    ...described(account, takeover, 'withdrawn', undefined),
    causes,
    holdups: holdupPictures(account, outage, causes),
  };
}

function holdupPictures(account: Account, outage: Outage, named: readonly PictureCause[]): readonly PictureHoldup[] {
  const alike = Map.groupBy(holdupsOf(outage), ({ phase, ms }) => `${phase} ${Math.round(ms / 1000)}`);
  return [...alike.values()].flatMap((shares) => {
    const causes = otherThan(named, distinctCauses(shares.flatMap((share) => partsOf(account, share))));
    const [first] = shares;
    return first === undefined || causes.length === 0 ? [] : { causes, phase: first.phase, ms: first.ms };
  });
}

function described(
  account: Account,
  takeover: Takeover,
  state: PictureTakeover['state'],
  repairs: readonly Period[] | undefined,
): PictureTakeover {
  const { setback } = takeover;
  const ms = repairMsIn(repairs, takeover.beganMs, state === 'finished' ? takeover.ledger.beganMs : Infinity);
  return {
    state,
    ...phaseFactsOf(account, takeover),
    causes: causesOf(account, takeover),
    obstructions: [],
    holdups: [],
    steps: endedStagesOf(takeover, repairs).map((stage) => endedStep(takeover, stage)),
    lengthMs: timesOf(takeover).totalMs,
    operatorWait: ms < 1 ? undefined : { kind: account.isAutomatic ? 'repair' : 'transition', ms },
    setback: setback && { step: setback.step, target: setback.target, count: setback.count },
    waitedMs: undefined,
  };
}

function endedStep({ phases }: Takeover, { step, phase, ms }: EndedStage): PictureStep {
  const waits = step === 'retry' ? [] : phases.flatMap((each) => (each.phase === phase ? each.waits : []));
  return { step, state: 'ended', keys: [...new Set(waits.map(({ key }) => key))], lengthMs: ms };
}

function openSteps(
  { repairWaits }: Account,
  { takeover, phase, phaseBeganMs: fromMs }: Progress,
  nowMs: number,
): readonly PictureStep[] {
  const currentMs = Math.max(0, nowMs - fromMs - asideMsOf(takeover, phase, repairWaits, { fromMs, toMs: Infinity }));
  return [
    ...failedStages(takeover, phase, repairWaits).map((stage) => endedStep(takeover, stage)),
    ...PHASES.slice(PHASES.indexOf(phase)).map(
      (each, index): PictureStep => ({
        step: stepOf(takeover, each, false),
        state: index === 0 ? 'current' : 'ahead',
        keys: [],
        lengthMs: index === 0 ? currentMs : 0,
      }),
    ),
  ];
}

/** The account forgets a withdrawn failover, so this asks what it said just before a disturbance ended. */
function withdrawnOf(account: Account): Takeover | undefined {
  const { disturbances, last } = account;
  const ends = disturbances.flatMap(({ atMs, endedMs }) => (atMs > (last?.promotedMs ?? 0) ? (endedMs ?? []) : []));
  for (const endMs of ends.toSorted((a, b) => b - a)) {
    const then = disturbances
      .filter(({ atMs, endedMs = Infinity }) => atMs <= endMs && endedMs >= endMs)
      .map(({ endedMs: _, ...inForce }) => inForce);
    const progress = progressOf({ ...account, disturbances: then });
    if (progress !== undefined) return progress.takeover;
  }
  return undefined;
}

function causesOf(account: Account, { cause, graceful, phases }: Takeover): readonly PictureCause[] {
  if (graceful) return [{ kind: 'request' }];
  const causes = distinctCauses(partsOf(account, cause));
  return causes.length > 0 ? causes : [{ kind: phases[0]?.phase === 'expire' ? 'session' : 'unknown' }];
}

const keyOf = (cause: PictureCause): string => JSON.stringify(cause);

const otherThan = (named: readonly PictureCause[], causes: readonly PictureCause[]): readonly PictureCause[] =>
  causes.filter((cause) => !named.map(keyOf).includes(keyOf(cause)));

/** The roles of a failed host give the same cause. */
const distinctCauses = (disturbances: readonly Disturbance[]): readonly PictureCause[] => [
  ...new Map(disturbances.flatMap(causeOf).map((cause) => [keyOf(cause), cause])).values(),
];

const INJECTED = { killed: 'killed', paused: 'paused', 'lost power': 'hostDown' } as const;

function causeOf({ kind, role, fault, injected, isAbort }: Disturbance): readonly PictureCause[] {
  if (injected !== undefined) return [{ kind: INJECTED[injected.verb], subject: injected.target }];
  if (kind === 'fault' || role === undefined) return fault ? [{ kind: 'fault', fault: fault.fault }] : [];
  return [{ kind: isAbort ? 'aborted' : kind, subject: role }];
}
