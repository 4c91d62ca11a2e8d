/**
 * Which of a bundled drill's expectations apply to the user's cluster. One is left out only if it rests on something
 * in which the two clusters differ. What must never happen, or must always be so, is never left out.
 */
import type { LeftOut } from '../../report/result.js';
import type { Claim, Expectation } from '../file/expect.js';
import { expectationText } from '../runner/words.js';

export interface Differences {
  /** The timers or the fencing methods, which decide how long a failover takes. */
  readonly timers: boolean;
  readonly fencing: boolean;
  /** The drill freezes the active NameNode, which other fencing methods may kill. */
  readonly mayKill: boolean;
  /** `$standby` stands for several NameNodes. */
  readonly standbys: boolean;
}

interface Split {
  /** What still applies. */
  readonly kept?: Claim;
  readonly dropped: Claim;
  readonly reason: string;
}

/** The name of graceful fencing in events. It comes before the configured methods. */
const GRACEFUL = 'transitionToStandby';

/** Whether the drill expects no failover, so that its outages do not depend on the failover timers. */
const expectsNoFailover = (all: readonly Expectation[]): boolean =>
  all.some(({ claim, timing }) => {
    if (claim.claims === 'failovers') return claim.range.atMost === 0;
    const isOfAny = claim.claims === 'event' && claim.event === 'BecameActive' && claim.role === undefined;
    return isOfAny && timing.holds === 'never' && timing.forMs === undefined;
  });

function split(claim: Claim, differences: Differences, all: readonly Expectation[]): Split | undefined {
  const ofTimers = 'it assumes the timers and fencing of the default cluster';
  const ofSurvivor = 'it assumes that fencing leaves the old active NameNode running';
  switch (claim.claims) {
    case 'phase':
      return differences.timers ? { dropped: claim, reason: ofTimers } : undefined;
    case 'outage': {
      if (!differences.timers || expectsNoFailover(all)) return undefined;
      // An upper bound also requires that the writes resume.
      const kept = claim.rangeMs.atMost !== undefined && {
        ...claim,
        rangeMs: { atLeast: undefined, atMost: Infinity },
      };
      return { ...(kept && { kept }), dropped: claim, reason: ofTimers };
    }
    case 'ends':
      return differences.mayKill && claim.role === '$active' ? { dropped: claim, reason: ofSurvivor } : undefined;
    case 'event': {
      if (differences.mayKill && claim.event === 'WriterRefused') return { dropped: claim, reason: ofSurvivor };
      const method = claim.where.find(([field, pattern]) => field === 'method' && !pattern.matches(GRACEFUL));
      if (!differences.fencing || method === undefined) return undefined;
      const kept = { ...claim, where: claim.where.filter((each) => each !== method) };
      return { kept, dropped: claim, reason: 'it assumes the fencing method of the default cluster' };
    }
    case 'state': {
      const ofSuccessor = claim.states.filter(
        (state) => state.of === 'role' && state.target === '$standby' && state.is === 'active',
      );
      if (!differences.standbys || ofSuccessor.length === 0) return undefined;
      const others = claim.states.filter((state) => !ofSuccessor.includes(state));
      const serving = others.some(({ of }) => of === 'cluster') ? [] : [{ of: 'cluster', is: 'serving' } as const];
      const kept = { ...claim, states: [...others, ...serving] };
      return { kept, dropped: { ...claim, states: ofSuccessor }, reason: 'it assumes a single standby' };
    }
    default:
      return undefined;
  }
}

export function expectationsFor(
  all: readonly Expectation[],
  differences: Differences,
): { readonly expectations: readonly Expectation[]; readonly leftOut: readonly LeftOut[] } {
  const leftOut: LeftOut[] = [];
  const expectations = all.flatMap((expectation) => {
    const { claim, timing, line } = expectation;
    const isSafety = timing.holds === 'never' || timing.holds === 'always';
    const parts = isSafety ? undefined : split(claim, differences, all);
    if (parts === undefined) return expectation;
    leftOut.push({ text: expectationText({ ...expectation, claim: parts.dropped }), line, reason: parts.reason });
    return parts.kept === undefined ? [] : { ...expectation, claim: parts.kept };
  });
  return { expectations, leftOut };
}
