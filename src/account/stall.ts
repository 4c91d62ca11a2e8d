/** Whether the active NameNode can acknowledge a write, as far as events and faults show. */
import { rememberLast } from '../base/remember-last.js';
import { all, answerOf } from '../takeover/tree.js';
import { inForce, since } from './reach.js';
import { factsOf, memberOf, type Account, type Member } from './state.js';
import { blockersOf, culpritsOf, faultModelOf, modelOf, type Model, type Need, type Some } from './world.js';

/** TCP can take this long to deliver what a fault has held up. */
const AFTERMATH_MS = 30_000;

/** A Stall is a reason why no write can be acknowledged. */
export interface Stall {
  /** Empty if the NameNode has been demoted, or if nothing known explains it. */
  readonly reasons: Some;
  /** Set if only a slow call or an unanswered probe shows it: when that began. */
  readonly slowSinceMs?: number | undefined;
  /** That call carries edits, so its end acknowledges a write. */
  readonly isWrite?: boolean;
}

const answers = ({ running, is }: Model, nameNode: Member): Need =>
  all('answers', [nameNode], running(nameNode), is('answering', nameNode));

/** Those of the disturbances that can make a write slow. */
export function slowersOf(account: Account, nameNode: Member, among: Some): Some {
  const model = modelOf(account, among);
  return [answers(model, nameNode), model.journalOf(nameNode)].flatMap((need) => culpritsOf(model, need));
}

const stoppersOf = rememberLast((model: Model, active: Member): Some => {
  const own = blockersOf(model, answers(model, active));
  return own.length > 0 ? own : blockersOf(model, model.journalOf(active));
});

/** Undefined while it serves. */
export const stallOf = rememberLast((account: Account): Stall | undefined => {
  const [active, among] = [memberOf(account, account.active), inForce(account)];
  if (active === undefined) return undefined;
  const reasons = among.length === 0 ? among : stoppersOf(faultModelOf(account), active);
  const { isActive, isSuperseded, isInSafeMode } = factsOf(account, active.id);
  if (reasons.length > 0 || !isActive || isSuperseded || isInSafeMode) return { reasons };
  const silent = among.some(({ kind }) => kind === 'silent') ? silenceOf(account, active) : [];
  return silent.length > 0 ? { reasons: silent, slowSinceMs: silent.at(-1)?.atMs } : unreportedStallOf(account, active);
});

/** The silence of a role counts as a pause, unless every role is silent: then the observer has lost its connection. */
function silenceOf(account: Account, active: Member): Some {
  const among = inForce(account);
  if (account.members.every(({ id }) => among.some(({ role }) => role === id))) return [];
  const paused: Some = among.map((each) => (each.kind === 'silent' ? { ...each, kind: 'paused' } : each));
  return stoppersOf(modelOf(account, paused), active);
}

/** A signal from outside the lab leaves no event, and an unreliable link or disk may or may not stop the writes. */
function unreportedStallOf(account: Account, active: Member): Stall | undefined {
  const { timers, running } = account;
  const write = timers.find(({ role, timer }) => role === active.id && timer === 'journal-quorum');
  if (write !== undefined) {
    const reasons = slowersOf(account, active, since(account, write.startedMs));
    return { reasons, slowSinceMs: write.startedMs, isWrite: write.call === 'sendEdits' };
  }
  const zkfc = memberOf(account, active.zkfc);
  if (zkfc === undefined) return undefined;
  const isUnexplained = (ms: number): boolean => {
    const { running, is } = modelOf(account, since(account, ms));
    return (
      answerOf(all('check', [], running(zkfc), running(active), is('connected', zkfc, active, 'health'))) === 'yes'
    );
  };
  const check = timers.find(({ role, timer }) => role === zkfc.id && timer === 'health-check');
  if (check !== undefined && isUnexplained(check.startedMs)) return { reasons: [], slowSinceMs: check.startedMs };
  const isLost = factsOf(account, zkfc.id).isUnanswered === true && running?.cause.isSymptom === true;
  return isLost && isUnexplained(running.beganMs - AFTERMATH_MS) ? { reasons: [] } : undefined;
}
