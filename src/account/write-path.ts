/** Whether the active NameNode can acknowledge a write, as far as events and faults show. */
import { holdsOn } from '../base/fault-policy.js';
import { isQuorum } from '../base/quorum.js';
import { placeOf, type Peer } from '../base/reachability.js';
import { rememberLast } from '../base/remember-last.js';
import {
  affectsLink,
  affectsPath,
  affectsRole,
  canWrite,
  faultsOf,
  inForce,
  isHalted,
  reaches,
  reasonsFor,
  since,
} from './reach.js';
import { factsOf, memberOf, membersOf, type Account, type Disturbance, type Member } from './state.js';

const CLIENT: Peer = { id: 'client' };
/** TCP can take this long to deliver what a fault has held up. */
export const AFTERMATH_MS = 30_000;

/** A Stall is a reason why no write can be acknowledged. */
export interface Stall {
  /** Empty if the NameNode has been demoted, or if nothing known explains it. */
  readonly reasons: readonly Disturbance[];
  /** Set if only a slow call or an unanswered probe shows it: when that began. */
  readonly slowSinceMs?: number | undefined;
  /** That call carries edits, so its end acknowledges a write. */
  readonly isWrite?: boolean;
}

/** The silence of a role counts as a pause, unless every role is silent: then the observer has lost its connection. */
function observed(account: Account): readonly Disturbance[] {
  const disturbances = inForce(account);
  if (!disturbances.some(({ kind }) => kind === 'silent')) return disturbances;
  const isHeard = account.members.some(({ id }) => !disturbances.some(({ role }) => role === id));
  return disturbances.map((each) => (each.kind === 'silent' && isHeard ? { ...each, kind: 'paused' } : each));
}

export const isHeld = (nameNode: Member, some: readonly Disturbance[]): boolean =>
  holdsOn(faultsOf(some), placeOf(nameNode)).some(({ state }) => state !== 'lost-reply');

function hasJournal(account: Account, isUsable: (node: Member) => boolean): boolean {
  const nodes = membersOf(account, 'journalnode');
  return nodes.length === 0 || isQuorum({ voters: nodes }, isUsable);
}

export const lacksJournal = (account: Account, nameNode: Member, some: readonly Disturbance[]): boolean =>
  !hasJournal(account, (node) => reaches(some, nameNode, node) && canWrite(some, node));

/** Whether every majority of the JournalNodes has one that is affected in some way. */
export const hasImpairedJournal = (account: Account, nameNode: Member, some: readonly Disturbance[]): boolean =>
  !hasJournal(account, (node) => !some.some((each) => affectsPath(each, nameNode, [node])));

/** Whether it can delay the answer to a write that the JournalNodes already have. */
export const delaysAnswer = (disturbance: Disturbance, nameNode: Member): boolean =>
  affectsRole(disturbance, nameNode) || affectsLink(disturbance, CLIENT, nameNode);

/** The faults that can make a write slow. */
export function slowersOf(account: Account, nameNode: Member, among: readonly Disturbance[]): readonly Disturbance[] {
  const own = among.filter((each) => delaysAnswer(each, nameNode));
  return [...own, ...reasonsFor(among, (some) => hasImpairedJournal(account, nameNode, some))];
}

function blockersOf(account: Account, active: Member, among: readonly Disturbance[]): readonly Disturbance[] {
  if (among.length === 0) return among;
  const own = reasonsFor(among, (some) => !reaches(some, CLIENT, active) || isHeld(active, some));
  return own.length > 0 ? own : reasonsFor(among, (some) => lacksJournal(account, active, some));
}

/** Undefined while it serves. */
export const stallOf = rememberLast((account: Account): Stall | undefined => {
  const active = memberOf(account, account.active);
  if (active === undefined) return undefined;
  const reasons = blockersOf(account, active, inForce(account));
  const { isActive, isSuperseded, isInSafeMode } = factsOf(account, active.id);
  if (reasons.length > 0 || !isActive || isSuperseded || isInSafeMode) return { reasons };
  const silent = blockersOf(account, active, observed(account));
  return silent.length > 0 ? { reasons: silent, slowSinceMs: silent.at(-1)?.atMs } : unreportedStallOf(account, active);
});

/** A signal from outside the lab leaves no event, and an unreliable link or disk may or may not stop the writes. */
function unreportedStallOf(account: Account, active: Member): Stall | undefined {
  const { timers, running } = account;
  const write = timers.find(({ role, timer }) => role === active.id && timer === 'journal-quorum');
  if (write !== undefined)
    return {
      reasons: slowersOf(account, active, since(account, write.startedMs)),
      slowSinceMs: write.startedMs,
      isWrite: write.call === 'sendEdits',
    };
  const zkfc = memberOf(account, active.zkfc);
  if (zkfc === undefined) return undefined;
  const isUnexplained = (ms: number): boolean =>
    !since(account, ms).some((each) => isHalted([each], zkfc.id) || !reaches([each], zkfc, active, 'yes'));
  const check = timers.find(({ role, timer }) => role === zkfc.id && timer === 'health-check');
  if (check !== undefined && isUnexplained(check.startedMs)) return { reasons: [], slowSinceMs: check.startedMs };
  const isLost = factsOf(account, zkfc.id).isUnanswered === true && running?.cause.isSymptom === true;
  return isLost && isUnexplained(running.beganMs - AFTERMATH_MS) ? { reasons: [] } : undefined;
}
