/** The account of the running or last failover as plain data without prose, so that a page can word it. */
import { PHASES, type FencingRun } from '../../account/failover.js';
import { frozenActiveOf, progressOf, waitOf, type Progress, type Wait } from '../../account/progress.js';
import { memberOf, type Account, type Disturbance } from '../../account/state.js';
import { stepOf, type Step } from '../../account/steps.js';
import { timesOf, type Setback, type Takeover } from '../../account/takeover.js';
import type { Fault } from '../../base/fault.js';
import type { FindingId } from '../../readiness/readiness.js';
import type { Service } from '../history/clients.js';
import { roleIn } from '../history/status.js';
import { outlookOf, type Outlook } from '../outlook.js';
import { readinessOf } from '../readiness.js';
import type { Scene } from '../scene.js';

export type PictureCause =
  | { readonly kind: 'down' | 'aborted' | 'paused' | 'silent' | 'hostDown'; readonly subject: string }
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

export interface PictureTakeover {
  /** `withdrawn`: the fault ended, and the old active is still active. */
  readonly state: Outlook | 'withdrawn' | 'finished';
  readonly from: string | undefined;
  /** Undefined until there is a candidate that runs. */
  readonly to: string | undefined;
  readonly fromZkfc: string | undefined;
  readonly toZkfc: string | undefined;
  readonly causes: readonly PictureCause[];
  readonly steps: readonly PictureStep[];
  readonly lengthMs: number;
  readonly release: Takeover['release'];
  /** The method that fenced the old active. */
  readonly fencedBy: FencingRun['method'] | undefined;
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

export interface PictureFailover {
  readonly takeover: PictureTakeover | undefined;
  readonly wait: PictureWait | undefined;
  /** The readiness finding that prevents a failover or a write now. */
  readonly obstacle: FindingId | undefined;
  /** A frozen NameNode that was active, on which a default Hadoop client stays blocked. */
  readonly frozenActive: string | undefined;
}

export function failoverPictureOf(scene: Scene, service: Service): PictureFailover {
  const { account } = service;
  const { sessions } = scene.history.protocol.zookeeper;
  const wait = waitOf(account, (session) => (session === undefined ? undefined : sessions.get(session)?.timeoutMs));
  const obstacle = readinessOf(scene).findings.find(
    ({ id, severity, blocksWrites, transient }) =>
      (severity === 'not-ready' || blocksWrites) && !transient && id !== 'no-active' && id !== 'two-actives',
  );
  return {
    takeover: takeoverOf(scene, service),
    wait: wait && waitPictureOf(account, wait, scene.nowMs),
    obstacle: obstacle?.id,
    frozenActive: frozenActiveOf(account),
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

function takeoverOf(scene: Scene, { account, waitedMs }: Service): PictureTakeover | undefined {
  const { history, nowMs } = scene;
  const progress = progressOf(account);
  if (progress !== undefined) {
    const { takeover, isUnderWay } = progress;
    const shown = described(account, takeover, outlookOf(scene, history.status.nameservice, progress));
    return {
      ...shown,
      ...(roleIn(history.status, takeover.to)?.state !== 'running' && { to: undefined }),
      steps: isUnderWay ? [...shown.steps, ...openSteps(progress, nowMs)] : shown.steps,
      lengthMs: Math.max(0, nowMs - takeover.beganMs),
    };
  }
  const withdrawn = withdrawnOf(account);
  if (withdrawn !== undefined) return described(account, withdrawn, 'withdrawn');
  const { last } = account;
  if (last?.from === undefined) return undefined;
  return { ...described(account, last, 'finished'), waitedMs: last.servedMs === undefined ? undefined : waitedMs };
}

function described(account: Account, takeover: Takeover, state: PictureTakeover['state']): PictureTakeover {
  const { from, to, release, fencing, setback } = takeover;
  return {
    state,
    from,
    to,
    fromZkfc: memberOf(account, from)?.zkfc,
    toZkfc: memberOf(account, to)?.zkfc,
    causes: causesOf(account, takeover),
    steps: takeover.phases.map(({ phase, beganMs, endedMs, waits }) => ({
      step: stepOf(takeover, phase),
      state: 'ended',
      keys: [...new Set(waits.map(({ key }) => key))],
      lengthMs: endedMs - beganMs,
    })),
    lengthMs: timesOf(takeover).totalMs,
    release,
    fencedBy: fencing.findLast(({ succeeded }) => succeeded)?.method,
    setback: setback && { step: setback.step, target: setback.target, count: setback.count },
    waitedMs: undefined,
  };
}

function openSteps({ takeover, phase, phaseBeganMs }: Progress, nowMs: number): readonly PictureStep[] {
  return PHASES.slice(PHASES.indexOf(phase)).map((each, index) => ({
    step: stepOf(takeover, each, false),
    state: index === 0 ? 'current' : 'ahead',
    keys: [],
    lengthMs: index === 0 ? Math.max(0, nowMs - phaseBeganMs) : 0,
  }));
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

/** A cause has its disturbance's text, or joins those of several. The roles of a host that lost power share one. */
function causesOf(account: Account, { cause, graceful, phases }: Takeover): readonly PictureCause[] {
  if (graceful) return [{ kind: 'request' }];
  const equal = account.disturbances.filter(({ text }) => text === cause.text);
  const named = equal.length > 0 ? equal : account.disturbances.filter(({ text }) => cause.text.includes(text));
  const causes = [...new Set(named.map(({ text }) => text))].flatMap((text) =>
    causeOf(
      account,
      named.filter((each) => each.text === text),
    ),
  );
  return causes.length > 0 ? causes : [{ kind: phases[0]?.phase === 'expire' ? 'session' : 'unknown' }];
}

function causeOf(account: Account, alike: readonly Disturbance[]): readonly PictureCause[] {
  const fault = alike.find((each) => each.fault !== undefined)?.fault?.fault;
  const { kind, role, isAbort } = alike.findLast((each) => each.role !== undefined) ?? {};
  if (kind === undefined || kind === 'fault' || role === undefined) return fault ? [{ kind: 'fault', fault }] : [];
  if (alike.some((each) => each.role !== role))
    return [{ kind: 'hostDown', subject: memberOf(account, role)?.host ?? role }];
  return [{ kind: isAbort ? 'aborted' : kind, subject: role }];
}
