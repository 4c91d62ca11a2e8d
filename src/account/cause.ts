/** Selects the cause of a failover: a disturbance on the path that its first symptom implicates. */
import { lingeringInCalls, lingeringInSegment, lingeringInSession } from './lingering.js';
import {
  affectsLink,
  affectsPath,
  affectsRole,
  canWrite,
  heartbeatBlocker,
  inForce,
  quorumOf,
  reaches,
  since,
  tippingPoint,
} from './reach.js';
import { factsOf, memberOf, membersOf, type Account, type Disturbance, type Member } from './state.js';
import { withParts, type Cause, type Symptom } from './takeover.js';

/** A live lab reports a signal after sending it, so the first symptom can precede its cause by this much. */
export const REPORT_LAG_MS = 1000;

/** The earliest disturbance that will end the active NameNode's term unless it is healed. */
export function threatOf(account: Account): Disturbance | undefined {
  const active = memberOf(account, account.active);
  if (active === undefined) return undefined;
  const zkfc = account.isAutomatic ? memberOf(account, active.zkfc) : undefined;
  const blocker = heartbeatBlocker(account, zkfc?.id);
  return inForce(account).find(
    (each) => each === blocker || each.role === active.id || (zkfc !== undefined && !reaches([each], zkfc, active)),
  );
}

export function causeOf(account: Account, symptom: Symptom): Cause {
  const { text, disturbanceIds, atMs, effectMs, step, isSymptom }: Cause = findCause(account, symptom) ?? {
    ...symptom,
    isSymptom: true,
  };
  const active = memberOf(account, account.active);
  const isCertain = (threatOf(account) ?? (active && demotingHold(account, active))) !== undefined;
  const guessedFrom = isCertain ? undefined : symptom;
  return { text, atMs, effectMs, step, isSymptom, guessedFrom, disturbanceIds };
}

function findCause(account: Account, symptom: Symptom): Cause | undefined {
  const { injection } = account;
  const step = injection && { text: injection.text, step: injection.text, atMs: injection.atMs };
  const active = memberOf(account, account.active);
  if (active === undefined) return step;
  const threat = threatOf(account);
  const lostJournal = symptom.of === 'abort' ? journalBlocker(account, active, inForce(account)) : undefined;
  if (lostJournal !== undefined && lostJournal.atMs < (threat?.atMs ?? Infinity)) return lostJournal;
  if (threat !== undefined) return threat;
  const suspect = suspectOf(account, active, symptom);
  if (step === undefined) return suspect;
  const isRequest = symptom.of === 'request' || symptom.of === 'lock';
  if (!isRequest && (suspect !== undefined || symptom.atMs - step.atMs > REPORT_LAG_MS)) return suspect;
  // A step that no event has shown is a command, the closing of a session, or a signal that is yet to be reported.
  const near = [active.id, active.zkfc, active.host];
  const isNear = injection?.targets?.some((target) => near.includes(target)) ?? true;
  return injection?.isSeen !== true && isNear ? step : suspect;
}

/** A hold that takes a NameNode out of the active state. `lost-reply` does so at the active's next write. */
export function demotingHold(account: Account, nameNode: Member): Disturbance | undefined {
  const states = ['no-active', 'startup', ...(account.facts.get(nameNode.id)?.hasLostReply ? ['lost-reply'] : [])];
  return inForce(account).findLast(
    (each) =>
      each.fault?.fault.type === 'hold' && states.includes(each.fault.fault.state) && affectsRole(each, nameNode),
  );
}

/** What has held up the fencing of a ZKFC that has lost the lock. Its late request still demotes the NameNode. */
function delayOfFencing(account: Account, active: Member): Disturbance | undefined {
  const delays = membersOf(account, 'zkfc').flatMap((zkfc) => {
    const { fencingMs } = factsOf(account, zkfc.id);
    if (fencingMs === undefined || zkfc.id === account.lock?.zkfc) return [];
    return since(account, fencingMs).filter((each) => each.role === zkfc.id || affectsLink(each, zkfc, active));
  });
  return delays.at(-1);
}

/** The disturbance that took a majority away. Its text also names the earlier `losses`. */
function lastLoss(
  losses: readonly Disturbance[],
  isLost: (some: readonly Disturbance[]) => boolean,
): Cause | undefined {
  const last = tippingPoint(losses, isLost);
  return last && withParts(last, losses.slice(0, losses.indexOf(last) + 1));
}

function journalBlocker(account: Account, active: Member, among: readonly Disturbance[]): Cause | undefined {
  const nodes = membersOf(account, 'journalnode');
  const lostBy = (some: readonly Disturbance[]): number =>
    nodes.filter((node) => !reaches(some, active, node) || !canWrite(some, node)).length;
  const losses = among.filter((each) => lostBy([each]) > 0);
  return lastLoss(losses, (some) => 2 * lostBy(some) >= nodes.length);
}

function ensembleBlocker(account: Account, recent: readonly Disturbance[]): Cause | undefined {
  const servers = membersOf(account, 'zookeeper');
  const losses = recent.filter((each) => servers.some((from) => servers.some((to) => !reaches([each], from, to))));
  return lastLoss(losses, (some) => servers.length > 0 && quorumOf(account, some).length === 0);
}

/** The latest disturbance that can produce the symptom. One in force comes before one that has ended. */
function suspectOf(account: Account, active: Member, { of, handover, atMs }: Symptom): Cause | undefined {
  const zkfc = memberOf(account, active.zkfc);
  const servers = membersOf(account, 'zookeeper');
  const isOnPath = (each: Disturbance, from: Member | undefined, peers: readonly Member[]): boolean =>
    from !== undefined && affectsPath(each, from, peers);
  const recent = (of === 'health' || of === 'abort' ? lingeringInCalls : lingeringInSession)(account, atMs);
  const latest = (matches: (each: Disturbance) => boolean): Disturbance | undefined =>
    inForce(account).findLast(matches) ?? recent.findLast(matches);
  if (of === 'health') return latest((each) => isOnPath(each, zkfc, [active]));
  const inSegment = lingeringInSegment(account);
  const delayed = membersOf(account, 'namenode').filter(({ id }) => factsOf(account, id).isPromotionOpen);
  // A lost journal majority has been ruled out, so the active's own disk comes before a minority of JournalNodes.
  if (of === 'abort')
    return (
      latest((each) => !canWrite([each], active)) ??
      journalBlocker(account, active, recent) ??
      // A restarted JournalNode has certainly left the quorum, whereas one that was slow may have caught up.
      journalBlocker(
        account,
        active,
        inSegment.filter((each) => each.kind === 'down' || recent.includes(each)),
      ) ??
      journalBlocker(account, active, inSegment) ??
      latest((each) => isOnPath(each, active, [active, ...membersOf(account, 'journalnode')])) ??
      // A promotion that a fault has held up takes a newer epoch when that fault ends.
      latest((each) => delayed.some((nameNode) => isOnPath(each, nameNode, membersOf(account, 'journalnode'))))
    );
  const hold = of === 'session' ? undefined : demotingHold(account, active);
  const dormant = hold ?? (handover === 'demotion' ? delayOfFencing(account, active) : undefined);
  if (dormant !== undefined || of === 'request') return dormant && { ...dormant, effectMs: atMs };
  return (
    latest((each) => zkfc !== undefined && affectsRole(each, zkfc)) ??
    ensembleBlocker(account, recent) ??
    latest(
      (each) =>
        zkfc !== undefined &&
        // The loss of one server does not make a ZKFC give up: it connects to another.
        (of !== 'lock' || each.kind === 'fault') &&
        [zkfc, ...servers].some((from) => isOnPath(each, from, servers)),
    )
  );
}
