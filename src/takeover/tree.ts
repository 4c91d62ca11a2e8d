/** A tree of requirements, its value, and the smallest sets of causes whose repair makes it hold. Pure. */
import type { Level } from '../base/reachability.js';

/** An Obstacle is in the way of one condition. It is gone once all its causes are repaired. */
export interface Obstacle<Cause = unknown> {
  /** `failed` makes the condition no, `unknown` makes it maybe, and `degraded` only slows it down. */
  readonly level: Level;
  readonly causes: readonly Cause[];
  /** What has to hold before those repairs can succeed. */
  readonly requires?: Requirement<Obstacle<Cause>> | undefined;
}

/** A Requirement is either a condition, which has obstacles, or a combination of parts. */
export interface Requirement<O extends Obstacle> {
  readonly name: string;
  /** The ids of the roles that it is about. */
  readonly roles: readonly string[];
  /** Undefined if it holds without delay. */
  readonly level: Level | undefined;
  readonly obstacles: readonly O[];
  readonly parts: readonly Requirement<O>[];
  readonly needs: 'all' | 'any' | 'quorum';
  /** Whether it holds if exactly the parts at these indexes do. */
  isMetBy(holds: (index: number) => boolean): boolean;
}

export type Answer = 'yes' | 'maybe' | 'no';

type Ids = readonly { readonly id: string }[];

const WORST_FIRST: readonly Level[] = ['failed', 'unknown', 'degraded'];
const RANKS: Readonly<Record<Level, number>> = { degraded: 1, unknown: 2, failed: 3 };

export const rankOf = (level: Level | undefined): number => (level === undefined ? 0 : RANKS[level]);

export const answerOf = ({ level }: { readonly level: Level | undefined }): Answer =>
  level === 'failed' ? 'no' : level === 'unknown' ? 'maybe' : 'yes';

export function condition<O extends Obstacle>(name: string, about: Ids, obstacles: readonly O[]): Requirement<O> {
  const level = WORST_FIRST.find((each) => obstacles.some(({ level }) => level === each));
  return { name, roles: about.map(({ id }) => id), level, obstacles, parts: [], needs: 'all', isMetBy: () => true };
}

/** A requirement without parts holds: nothing is needed of roles that the world does not have. */
function combined<O extends Obstacle>(
  name: string,
  about: Ids,
  { parts, needs, isMetBy }: Pick<Requirement<O>, 'parts' | 'needs' | 'isMetBy'>,
): Requirement<O> {
  const isImpaired = parts.some(({ level }) => level !== undefined);
  const fails = (level: Level): boolean => !isMetBy((index) => rankOf(parts[index]?.level) < RANKS[level]);
  const level = isImpaired ? WORST_FIRST.find(fails) : undefined;
  return { name, roles: about.map(({ id }) => id), level, obstacles: [], parts, needs, isMetBy };
}

export const all = <O extends Obstacle>(name: string, about: Ids, ...parts: Requirement<O>[]): Requirement<O> =>
  combined(name, about, { parts, needs: 'all', isMetBy: (holds) => parts.every((_, index) => holds(index)) });

export const any = <O extends Obstacle>(name: string, about: Ids, ...parts: Requirement<O>[]): Requirement<O> =>
  combined(name, about, { parts, needs: 'any', isMetBy: (holds) => parts.some((_, index) => holds(index)) });

/** It has one part for each member. `isEnough` is given a test for whether a member's part holds. */
export function quorum<Member, O extends Obstacle>(
  name: string,
  about: Ids,
  members: readonly Member[],
  partOf: (member: Member) => Requirement<O>,
  isEnough: (counts: (member: Member) => boolean) => boolean,
): Requirement<O> {
  const isMetBy: Requirement<O>['isMetBy'] = (holds) => isEnough((member) => holds(members.indexOf(member)));
  return combined(name, about, { parts: members.map((member) => partOf(member)), needs: 'quorum', isMetBy });
}

/** The same requirement, if its failure is no worse than `limit`: `unknown` for a race, or `degraded` for a delay. */
export const atMost = <O extends Obstacle>(limit: Level, requirement: Requirement<O>): Requirement<O> =>
  rankOf(requirement.level) > RANKS[limit] ? { ...requirement, level: limit } : requirement;

/** Each obstacle below the requirement once, whether or not it decides the value. */
export const obstaclesOf = <O extends Obstacle>({ obstacles, parts }: Requirement<O>): readonly O[] =>
  parts.length === 0 ? obstacles : [...new Set(parts.flatMap(obstaclesOf))];

type Sets<Cause> = readonly (readonly Cause[])[];

/** Of more sets than this, the smallest are kept. */
const MAX_SETS = 64;

function minimal<Cause>(sets: Sets<Cause>): Sets<Cause> {
  const kept: (readonly Cause[])[] = [];
  for (const set of sets.toSorted((a, b) => a.length - b.length))
    if (kept.length < MAX_SETS && !kept.some((other) => other.every((cause) => set.includes(cause)))) kept.push(set);
  return kept;
}

const both = <Cause>(a: Sets<Cause>, b: Sets<Cause>): Sets<Cause> =>
  minimal(a.flatMap((first) => b.map((second) => [...new Set([...first, ...second])])));

/**
 * The smallest sets of causes whose repair leaves the requirement better than `level`. Their members are its root
 * causes: each makes the difference, alone or with the others. `identify` gives one object for all equal causes.
 */
export function repairSets<Cause>(
  requirement: Requirement<Obstacle<Cause>>,
  level: Level = 'failed',
  identify: (cause: Cause) => Cause = (cause) => cause,
): Sets<Cause> {
  const { obstacles, parts, isMetBy } = requirement;
  const counts = (each: { readonly level: Level | undefined }): boolean => rankOf(each.level) >= RANKS[level];
  if (!counts(requirement)) return [[]];
  if (parts.length === 0)
    return obstacles
      .filter(counts)
      .map(({ causes, requires }) =>
        both(requires ? repairSets(requires, 'failed', identify) : [[]], [causes.map(identify)]),
      )
      .reduce(both, [[]]);
  const options = parts.map((part) => (counts(part) ? repairSets(part, level, identify) : undefined));
  // Each part from `next` on is either repaired or left out.
  const extend = (sets: Sets<Cause>, repaired: readonly number[], next: number): Sets<Cause> => {
    const holds = (index: number): boolean => options[index] === undefined || repaired.includes(index);
    if (isMetBy(holds)) return sets;
    if (!isMetBy((index) => holds(index) || index >= next)) return [];
    const own = options[next];
    const withIt = own === undefined ? [] : extend(both(sets, own), [...repaired, next], next + 1);
    return withIt.length >= MAX_SETS ? withIt : minimal([...withIt, ...extend(sets, repaired, next + 1)]);
  };
  return extend([[]], [], 0);
}

/** The sets that remain minimal if only the causes for which `counts` holds are compared. */
export function smallestOf<Cause>(
  sets: Sets<Cause>,
  counts: (cause: Cause, set: readonly Cause[]) => boolean,
): Sets<Cause> {
  const roots = sets.map((set) => set.filter((cause) => counts(cause, set)));
  const isNeedless = (own: readonly Cause[] = []): boolean =>
    roots.some((other) => other.length < own.length && other.every((cause) => own.includes(cause)));
  return sets.filter((_, index) => !isNeedless(roots[index]));
}

export const membersOf = <Cause>(sets: Sets<Cause>): readonly Cause[] => [...new Set(sets.flat())];
