/**
 * Decides whether the logs prove a clock offset. One pair of records does not: it can be a coincidence, or one of the
 * daemons was paused and logged its part late.
 */
import { between, lastBefore, MINUTE_MS, named, type Observation, spans } from '../observation.js';
import type { Link } from './links.js';

/** The clock of `own` is between `low` and `high` ahead of the clock of `other`, and probably `likely`. */
export interface Vote {
  readonly link: Link;
  readonly own: Observation;
  readonly other: Observation;
  /** Whether `own` is the cause and `other` the effect. */
  readonly isCause: boolean;
  readonly low: number;
  readonly high: number;
  readonly likely: number;
  readonly weight: number;
}

export interface Proof {
  readonly votes: readonly Vote[];
  /** False if the order of two records only shows a minimum. */
  readonly isBounded: boolean;
}

export const ZONE_STEP_MS = 30 * MINUTE_MS;
/** A link that allows a longer delay than this says little. */
export const LOOSE_MS = 30_000;
/** Smaller differences are within the delays of a busy host. */
const MIN_OFFSET_MS = 2000;
/** One stall cannot delay two records that are this far apart by the same amount. */
const MOMENT_MS = 2500;
/** Assumed if the logs show none. It is twice the default. */
const SESSION_TIMEOUT_MS = 20_000;

export const allows = ({ low, high }: Vote, offsetMs: number): boolean => low <= offsetMs && offsetMs <= high;

/** `votes` compare a group of daemons with those whose clock is already known. */
export function proofOf(offsetMs: number, votes: readonly Vote[]): Proof | undefined {
  if (Math.abs(offsetMs) < MIN_OFFSET_MS) return undefined;
  const agreeing = votes.filter((vote) => allows(vote, offsetMs) && !allows(vote, 0));
  const opposed = votes.filter((vote) => allows(vote, 0) && !allows(vote, offsetMs));
  const steps = agreeing.filter((vote) => !vote.link.isWeak && !(vote.link.isImmediate && isDisturbed(vote)));
  const keyed = opposed.filter(({ link }) => link.key !== undefined);
  if (steps.length === 0 || 3 * momentsOf(keyed) > momentsOf(steps)) return undefined;

  // Without a key, two similar events in logs of different periods would look like one.
  const isOneEvent = steps.some(
    ({ link, own, other }) => link.key !== undefined || spans(own.daemon, other.at) || spans(other.daemon, own.at),
  );
  const support = opposed.length === 0 ? agreeing.filter(({ low, high }) => high - low < LOOSE_MS) : steps;
  const isRepeated = momentsOf(support) >= (isOneEvent ? 2 : 3);
  const zoneMs = Math.round(offsetMs / ZONE_STEP_MS) * ZONE_STEP_MS;
  const isZone = zoneMs !== 0 && steps.every((vote) => allows(vote, zoneMs));
  if (isRepeated || isZone) return { votes: steps, isBounded: true };

  const unpaired = steps.filter(({ own, other }) => !opposed.some((vote) => vote.own === own || vote.other === other));
  const isReversed = ({ isCause }: Vote): boolean => isCause === offsetMs > 0;
  const reversed = unpaired.filter(isReversed);
  if (precedesQuorum(reversed) || reversed.some(cannotBeEarly)) return { votes: reversed, isBounded: false };
  const late = unpaired.filter((vote) => !isReversed(vote) && cannotBeLate(vote));
  return late.length > 0 ? { votes: late, isBounded: true } : undefined;
}

/** The number of separate occasions on which both sides logged. */
function momentsOf(votes: readonly Vote[]): number {
  const times = votes.map(({ own }) => own.at).sort((a, b) => a - b);
  return times.filter((at, index) => at - (times[index - 1] ?? -Infinity) > MOMENT_MS).length;
}

const causeOf = ({ isCause, own, other }: Vote): Observation => (isCause ? own : other);
const effectOf = ({ isCause, own, other }: Vote): Observation => (isCause ? other : own);

/** A NameNode cannot start an epoch before a majority has promised it. One JournalNode can be late. */
function precedesQuorum(reversed: readonly Vote[]): boolean {
  const promises = reversed.filter((vote) => effectOf(vote).name === 'epoch-started');
  return new Set(promises.map((vote) => causeOf(vote).daemon)).size >= 2;
}

const losesSession = named('session-silent', 'session-expired', 'session-rejected');

/** Moving to another server at once delays nothing. */
const staysDisconnected = ({ name, daemon, at }: Observation): boolean =>
  name === 'disconnected' && !between(daemon.observations, at, at + MOMENT_MS).some(named('connected'));

/** A ZKFC that is paused or cut off acts late, and reports trouble with its session before or afterwards. */
function isDisturbed(vote: Vote): boolean {
  const times = [vote.own.at, vote.other.at];
  const [fromMs, toMs] = [Math.min(...times) - MINUTE_MS, Math.max(...times) + MINUTE_MS];
  return [vote.own, vote.other].some(
    ({ daemon: { observations } }) =>
      lastBefore(observations, fromMs, named('connected', 'disconnected', 'zkfc-started'))?.name === 'disconnected' ||
      between(observations, fromMs, toMs).some((seen) => losesSession(seen) || staysDisconnected(seen)),
  );
}

/** Whether the effect cannot have come first. It can if it followed an earlier loss of the active role. */
function cannotBeEarly(vote: Vote): boolean {
  const [cause, effect] = [causeOf(vote), effectOf(vote)];
  if (!vote.link.isNecessary || isDisturbed(vote)) return false;
  const change = between(cause.daemon.observations, effect.at, cause.at - 1).find(({ pattern }) => pattern.enters);
  return change === undefined || !spans(cause.daemon, effect.at) || !['active', 'unknown'].includes(change.standing);
}

const rejoins = ({ name, daemon, at }: Observation): boolean =>
  name === 'healthy' && lastBefore(daemon.observations, at, named('election-quit')) !== undefined;

/** Whether the effect cannot have taken this long. Even a lock that was not released expires with its session. */
function cannotBeLate(vote: Vote): boolean {
  const [cause, effect] = [causeOf(vote), effectOf(vote)];
  if (!vote.link.isImmediate) return false;
  const session = lastBefore(cause.daemon.observations, cause.at, named('session-established'));
  return (
    effect.at - cause.at > Math.max(LOOSE_MS, 2 * Number(session?.values.timeout ?? SESSION_TIMEOUT_MS)) &&
    (effect.standing !== 'unknown' || spans(effect.daemon, cause.at)) &&
    !between(cause.daemon.observations, cause.at, effect.at).some(named('lock-won')) &&
    // A ZKFC that has only just joined the election could not act any sooner.
    !between(effect.daemon.observations, effect.at - LOOSE_MS, effect.at).some(rejoins)
  );
}
