/**
 * The one rule that chooses what is described about a nameservice: the present, or the last outage. The failover
 * panel and the playground both follow it.
 */
import type { Outage } from '../account/outage.js';
import { progressOf, type Progress } from '../account/progress.js';
import { inForce } from '../account/reach.js';
import { memberOf, partsOf, type Account, type Disturbance } from '../account/state.js';
import type { Promoted } from '../account/takeover.js';
import type { FaultInForce } from '../base/fault.js';
import type { FindingId, ReadinessFinding, RootCause } from '../readiness/readiness.js';
import type { History } from './history/history.js';
import { recentOutages } from './history/outages.js';
import { isUnknown } from './history/reach.js';
import { roleIn } from './history/status.js';
import { readinessOf } from './readiness.js';
import { isPolled, type Scene } from './scene.js';

/** A Subject has only the findings and faults that may be stated with it. */
export type Subject = {
  /** When it last gained a cause. -Infinity if that is not known. */
  readonly sinceMs: number;
  readonly findings: readonly ReadinessFinding[];
  readonly faults: readonly FaultInForce[];
} & (
  | { readonly kind: 'running'; readonly progress: Progress }
  | { readonly kind: 'finished'; readonly last: Promoted }
  /** It has ended without a failover. */
  | { readonly kind: 'outage'; readonly outage: Outage }
  /** No failover is running, and there may be nothing wrong. */
  | { readonly kind: 'present' }
);

/** These follow from the configuration, so they are older than any failover. */
const CONFIGURED: readonly FindingId[] = ['manual-failover', 'fencing', 'fencing-needs-host'];

/** A limit that the settings give a healthy cluster. It is part of the verdict, but nothing has gone wrong. */
export const isByDesign = ({ id, severity, rootCauses }: ReadinessFinding): boolean =>
  CONFIGURED.includes(id) && rootCauses.length === 0 && (severity === 'at-risk' || id === 'manual-failover');

/** When the fault, the role or the host that is named as a root cause broke. */
function onsetOf({ status, notes }: History, account: Account, { target }: RootCause): number | undefined {
  const times = [
    ...status.faults.flatMap(({ id, sinceMs }) => (id === target ? sinceMs : [])),
    ...inForce(account).flatMap(({ role, atMs }) =>
      role === target || memberOf(account, role)?.host === target ? atMs : [],
    ),
    ...[notes.get(target)?.interrupted?.atMs].filter((atMs) => atMs !== undefined),
  ];
  return times.length === 0 ? undefined : Math.min(...times);
}

/** A command that affects a host disturbs each of its roles. */
const isSameEvent = (a: Disturbance, b: Disturbance): boolean =>
  a === b ||
  (a.injected !== undefined && a.injected.verb === b.injected?.verb && a.injected.target === b.injected.target);

/** The last failover with its aftermath: its cause while that lasts, and the old active until it is a standby again. */
function lastFailoverOf(scene: Scene, name: string, account: Account): Subject | undefined {
  const { history } = scene;
  const { last } = account;
  if (last?.from === undefined) return undefined;
  const { from, to, cause, promotedMs } = last;
  const isBack = history.lanes
    .get(from)
    ?.some(({ state }, at, lane) => state === 'following' && (lane[at + 1]?.fromMs ?? Infinity) > promotedMs);
  const lost = isBack || from === to ? [] : [from];
  const parts = partsOf(account, cause);
  const causes = inForce(account).filter(
    (each) => each.atMs <= promotedMs && parts.some((part) => isSameEvent(part, each)),
  );
  const own = [...lost, ...causes.flatMap(({ role, fault, injected }) => [role, fault?.id, injected?.target])];
  const isOwn = ({ rootCauses, roles }: ReadinessFinding): boolean =>
    rootCauses.length > 0
      ? rootCauses.every(({ target }) => own.includes(target))
      : !isBack && roles.includes(from) && roles.every((role) => role === from || role === to);
  return {
    kind: 'finished',
    last,
    sinceMs: promotedMs,
    findings: findingsOf(scene, name).filter((each) => isOwn(each) && !isByDesign(each)),
    faults: history.status.faults.filter(({ id }) => own.includes(id)),
  };
}

/** The last outage, or the last failover if that is not older. */
export function pastOf(scene: Scene, name: string, account: Account): Subject | undefined {
  const service = scene.history.services.get(name);
  const outage = service && recentOutages(service, scene.observed).at(-1);
  const { endedMs: sinceMs = -Infinity, takeovers = [] } = outage ?? {};
  const isLatest =
    outage !== undefined &&
    outage.to === outage.from &&
    takeovers.length === 0 &&
    sinceMs > (account.last?.promotedMs ?? account.settledMs);
  return isLatest
    ? { kind: 'outage', outage, sinceMs, findings: [], faults: [] }
    : lastFailoverOf(scene, name, account);
}

const findingsOf = (scene: Scene, name: string): readonly ReadinessFinding[] =>
  readinessOf(scene).findings.filter(({ nameservice }) => nameservice === name);

/** Everything that is wrong now. */
function presentOf(scene: Scene, name: string, account: Account): Subject {
  const { history } = scene;
  const { faults } = history.status;
  const findings = findingsOf(scene, name);
  const onsets = findings.flatMap(({ rootCauses }) =>
    rootCauses.flatMap((each) => onsetOf(history, account, each) ?? []),
  );
  return { kind: 'present', findings, faults, sinceMs: Math.max(...onsets, ...faults.map(({ sinceMs }) => sinceMs)) };
}

/**
 * A running failover comes first, and then a nameservice that does not serve. Otherwise the last failover remains the
 * subject until something else breaks. An older problem that has not prevented it is left to the verdict.
 */
export function subjectOf(scene: Scene, name: string, account: Account): Subject {
  const { history } = scene;
  const present = presentOf(scene, name, account);
  const active = roleIn(history.status, account.active);
  // An active NameNode that merely cannot be read may still be serving.
  if (account.running === undefined && active !== undefined && isUnknown(active)) return present;
  const progress = progressOf(account);
  if (progress !== undefined) return { ...present, kind: 'running', progress, sinceMs: progress.takeover.beganMs };
  const finished = pastOf(scene, name, account);
  if (finished === undefined || present.findings.some((each) => isOutage(scene, each))) return present;
  const isNewer = ({ id, severity, transient, rootCauses }: ReadinessFinding): boolean => {
    const onsets = rootCauses.flatMap((each) => onsetOf(history, account, each) ?? []);
    if (onsets.length > 0) return Math.max(...onsets) > finished.sinceMs;
    // Without a time, only what would have prevented the failover is known to be newer.
    return severity === 'not-ready' && !transient && !CONFIGURED.includes(id);
  };
  const hasNews =
    present.faults.some(({ sinceMs }) => sinceMs > finished.sinceMs) ||
    present.findings.some((each) => !finished.findings.includes(each) && isNewer(each));
  return hasNews ? present : finished;
}

/** Watching may have begun in the middle of a failover. */
export const mayBeFailingOver = (scene: Scene, { id, transient }: ReadinessFinding): boolean =>
  id === 'no-active' && (transient || isPolled(scene));

/** Whether HDFS does not serve, or no lock can move. */
export const isOutage = (scene: Scene, finding: ReadinessFinding): boolean =>
  finding.blocksWrites || finding.id === 'zookeeper-quorum' || mayBeFailingOver(scene, finding);
