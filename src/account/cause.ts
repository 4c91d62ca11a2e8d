/** Selects the cause of a failover: a disturbance on the path that its first symptom implicates. */
import { lingeringInCalls, lingeringInSegment, lingeringInSession } from './lingering.js';
import { withParts } from './parts.js';
import { affectsPath, affectsRole, inForce, linkLevel, since } from './reach.js';
import { factsOf, memberOf, membersOf, type Account, type Disturbance, type Member } from './state.js';
import type { Cause, Symptom } from './takeover.js';
import { blockersOf, demotingHolds, diskLevel, fails, heartbeatBlocker, modelOf, onsetOf } from './world.js';
import type { Model, Need, Some } from './world.js';

/** A live lab reports a signal after sending it, so the first symptom can precede its cause by this much. */
export const REPORT_LAG_MS = 1000;

/** The earliest disturbance that will end the active NameNode's term unless it is healed. */
export function threatOf(account: Account): Disturbance | undefined {
  const active = memberOf(account, account.active);
  if (active === undefined) return undefined;
  const zkfc = account.isAutomatic ? memberOf(account, active.zkfc) : undefined;
  const blocker = heartbeatBlocker(account, zkfc?.id);
  return inForce(account).find(
    (each) => each === blocker || each.role === active.id || (zkfc && linkLevel(each, zkfc, active) === 'failed'),
  );
}

export function causeOf(account: Account, symptom: Symptom): Cause {
  const { parts, disturbanceIds, atMs, effectMs, step, isSymptom }: Cause = findCause(account, symptom) ?? {
    ...symptom,
    parts: [{ text: symptom.text }],
    isSymptom: true,
  };
  const active = memberOf(account, account.active);
  const isCertain = (threatOf(account) ?? (active && demotingHolds(account, active).at(-1))) !== undefined;
  const guessedFrom = isCertain ? undefined : symptom;
  return { parts, atMs, effectMs, step, isSymptom, guessedFrom, disturbanceIds };
}

function findCause(account: Account, symptom: Symptom): Cause | undefined {
  const { injection } = account;
  const step = injection && { parts: [{ text: injection.text }], step: injection.text, atMs: injection.atMs };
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

/** What has held up the fencing of a ZKFC that has lost the lock. Its late request still demotes the NameNode. */
function delayOfFencing(account: Account, active: Member): Disturbance | undefined {
  const delays = membersOf(account, 'zkfc').flatMap((zkfc) => {
    const { fencingMs } = factsOf(account, zkfc.id);
    if (fencingMs === undefined || zkfc.id === account.lock?.zkfc) return [];
    return since(account, fencingMs).filter((each) => each.role === zkfc.id || linkLevel(each, zkfc, active));
  });
  return delays.at(-1);
}

/** The disturbance with which a requirement failed. It also names the earlier ones without which it would hold. */
function lossOf(account: Account, among: Some, needOf: (model: Model) => Need): Cause | undefined {
  const onset = onsetOf(modelOf(account, among), (model) => fails(needOf(model)));
  const last = onset?.among.at(-1);
  return onset && last && withParts(last, blockersOf(onset, needOf(onset)));
}

const journalBlocker = (account: Account, active: Member, among: Some): Cause | undefined =>
  lossOf(account, among, ({ journalOf }) => journalOf(active));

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
      latest((each) => diskLevel(each, active) === 'failed') ??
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
  const hold = of === 'session' ? undefined : demotingHolds(account, active).at(-1);
  const dormant = hold ?? (handover === 'demotion' ? delayOfFencing(account, active) : undefined);
  if (dormant !== undefined || of === 'request') return dormant && { ...dormant, effectMs: atMs };
  return (
    latest((each) => zkfc !== undefined && affectsRole(each, zkfc)) ??
    lossOf(account, recent, ({ ensemble }) => ensemble()) ??
    latest(
      (each) =>
        zkfc !== undefined &&
        // The loss of one server does not make a ZKFC give up: it connects to another.
        (of !== 'lock' || each.kind === 'fault') &&
        [zkfc, ...servers].some((from) => isOnPath(each, from, servers)),
    )
  );
}
