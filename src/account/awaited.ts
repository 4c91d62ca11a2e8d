/**
 * The faults that prolong an outage at this moment: those that make the difference to the requirement of the step that
 * is awaited. A fault that has ended is never one of them.
 */
import { CONNECT_RETRY_INTERVAL } from '../base/timer-keys.js';
import { all, any, obstaclesOf } from '../takeover/tree.js';
import { names, type Named } from './parts.js';
import { successorsOf, type Stage } from './progress.js';
import { inForce, isHalted, linkLevel } from './reach.js';
import { factsOf, memberOf, monitoredBy, votersOf, type Account, type Disturbance, type Member } from './state.js';
import { isPast, type Takeover } from './takeover.js';
import { culpritsOf, electionFaultsOf, fails, lockSilentSince, modelOf } from './world.js';
import type { Model, Need, Some } from './world.js';

export interface Awaited {
  readonly faults: Some;
  /** Until then a timer runs, for which the step would have to wait without these faults too. */
  readonly sinceMs?: number | undefined;
}

/** Hadoop's defaults, for timeouts that no event has shown. */
const [SESSION_MS, CHECK_MS, HEALTH_MS, THREAD_DUMP_MS] = [10_000, 1000, 45_000, 20_000];

/** Until a follower has noticed that the leader is frozen, a quorum of the others would be of no use. */
function presentModelOf(account: Account): Model {
  const isFrozen = inForce(account).some(({ kind, role }) => kind === 'paused' && role === account.leader);
  return modelOf(account, undefined, isFrozen && !votersOf(account).some(({ id }) => factsOf(account, id).isLooking));
}

/** `cause` is that of the outage. It has made the takeover necessary, which is not to prolong it. */
export function awaitedOf(account: Account, stage: Stage | undefined, cause: Named): readonly Awaited[] {
  const model = presentModelOf(account);
  const steps = stage === undefined ? [] : stepOf(model, stage.takeover);
  const active = memberOf(account, account.active);
  if (active === undefined || isPast(stage?.takeover, 'elect')) return steps;
  // Until it has been replaced, the old active would serve without its own faults.
  const write = all('write', [active], model.running(active), model.service(active), model.journalOf(active));
  const own = callCulprits(model, active, write);
  // If the end of some of those would let the step advance, the others make no difference.
  const isPart = ({ faults, sinceMs }: Awaited): boolean =>
    sinceMs === undefined && faults.length > 0 && faults.every((each) => own.includes(each));
  if (steps.some(isPart)) return steps;
  if (stage !== undefined && !factsOf(account, active.id).isActive)
    return [{ faults: culpritsOf(model, model.running(active)).filter((each) => !names(cause, each)) }, ...steps];
  const extension = account.timers.find(({ role, timer }) => role === active.id && timer === 'safe-mode');
  const sinceMs = extension && extension.startedMs + extension.timeoutMs;
  return [{ faults: own, sinceMs }, ...steps];
}

/** The faults in force for which the next step of a takeover is known to be waiting. */
export const stepCulprits = (account: Account, { takeover }: Stage): Some =>
  stepOf(presentModelOf(account), takeover).flatMap(({ faults, sinceMs }) => (sinceMs === undefined ? faults : []));

/** A JournalNode that has missed an edit stays out of the quorum, so a call can wait although a majority runs. */
function callCulprits(model: Model, nameNode: Member, need: Need): Some {
  const isSlow = model.account.timers.some(({ role, timer }) => role === nameNode.id && timer === 'journal-quorum');
  if (need.level !== undefined || !isSlow) return culpritsOf(model, need);
  const causes = obstaclesOf(model.journalOf(nameNode)).flatMap(({ causes }) => causes);
  return model.among.filter((each) => causes.includes(each));
}

function stepOf(model: Model, takeover: Takeover): readonly Awaited[] {
  const { account, is, running, promotion } = model;
  const chosen = memberOf(account, takeover.to);
  // A promotion that has begun needs neither ZooKeeper nor the ZKFC.
  if (chosen && (factsOf(account, chosen.id).isPromotionOpen || !account.isAutomatic)) {
    const faults = callCulprits(model, chosen, all('promoting', [chosen], running(chosen), promotion(chosen)));
    if (faults.length > 0) return [{ faults }];
  }
  if (!account.isAutomatic) return [];
  const zkfc = memberOf(account, account.lock?.zkfc);
  const holder = zkfc && memberOf(account, monitoredBy(account, zkfc.id));
  const of = (...needs: Need[]): Awaited[] => [{ faults: culpritsOf(model, all('step', [], ...needs)) }];
  // After a failed attempt, the takeover advances only when another one has come further.
  const repeated = (nameNode: Member): Need[] => [
    ...(takeover.setback?.step === 'fencing' ? [model.fencing(nameNode)] : []),
    ...(isPast(takeover, 'fence') && fails(promotion(nameNode)) ? [promotion(nameNode)] : []),
  ];
  const attempt = (each: Member): Need => all('attempt', [each], model.election(each), ...repeated(each));
  if (!zkfc || !holder) return of(any('successor', [], ...successorsOf(account, takeover).map(attempt)));
  const { hasLeft, fencingMs, isPromoting } = factsOf(account, zkfc.id);
  const isWinner = holder === chosen && isPast(takeover, 'elect') && !hasLeft;
  if (!isWinner || lockSilentSince(account) !== undefined) return releaseOf(model, takeover, holder, zkfc);
  const timers = account.timers.filter(({ role }) => role === zkfc.id);
  const target = memberOf(account, takeover.breadcrumb ?? account.active);
  // The pause after a refused connection is not the doing of a fault on the link.
  const isRefused = target !== undefined && timers.some(({ key }) => key === CONNECT_RETRY_INTERVAL);
  if (fencingMs !== undefined) return of(isRefused ? running(target) : model.fencing(holder));
  // A ZKFC does nothing else while it waits for a thread dump.
  const isCalling = isPromoting || timers.some(({ timer }) => timer === 'thread-dump');
  const needs = isCalling ? [running(holder), is('connected', zkfc, holder, 'health')] : [model.session(zkfc)];
  return of(...needs, ...repeated(holder));
}

/** The lock is released when its ZKFC has noticed the failure and tells ZooKeeper, or when its session expires. */
function releaseOf(model: Model, takeover: Takeover, nameNode: Member, zkfc: Member): readonly Awaited[] {
  const { account, among } = model;
  const { lock, timeouts = {} } = account;
  const silentMs = lockSilentSince(account);
  const isGone = !factsOf(account, nameNode.id).isActive;
  const isNoticed =
    factsOf(account, zkfc.id).hasLeft || isPast(takeover, 'elect') || (isGone && silentMs !== undefined);
  const { sessionTimeoutMs = SESSION_MS, healthTimeoutMs = HEALTH_MS, threadDumpTimeoutMs = THREAD_DUMP_MS } = timeouts;
  const hides = (each: Disturbance): boolean =>
    isHalted([each], nameNode.id) || linkLevel(each, zkfc, nameNode) === 'failed';
  const noticedMs = (among.find(hides)?.atMs ?? Infinity) + (isGone ? CHECK_MS : healthTimeoutMs + threadDumpTimeoutMs);
  const request =
    fails(model.running(zkfc)) || lock?.orphanedMs !== undefined ? model.running(zkfc) : model.session(zkfc);
  const telling = { faults: culpritsOf(model, request), sinceMs: isNoticed ? undefined : noticedMs };
  // A fault on the link turns the refusal of a health check into a timeout.
  const checking = isGone && !isNoticed ? culpritsOf(model, model.is('connected', zkfc, nameNode, 'health')) : [];
  if (silentMs === undefined) return [telling, { faults: checking }];
  // Only a working leader expires a session, and a new one starts the timeout again.
  const expiring = [...culpritsOf(model, model.ensemble()), ...electionFaultsOf(model, silentMs)];
  return [telling, { faults: expiring, sinceMs: silentMs + sessionTimeoutMs }];
}
