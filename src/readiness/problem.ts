/** The obstacles that observed state shows, and what they mean for the verdict. */
import type { Level } from '../base/reachability.js';
import type { ConditionRef } from '../conditions/catalogue.js';
import type { Values } from '../conditions/condition.js';
import type { RoleState } from '../observe/cluster-state.js';
import { condition, rankOf, type Obstacle, type Requirement } from '../takeover/tree.js';
import type { FindingId, Reason, RootCause, Unverified } from './readiness.js';
import { NO_REPAIR, readLog, type Repair, type Target } from './repair.js';

/** A Statement is one thing that is said of a role. Equal statements about several roles share a clause. */
export interface Statement {
  /** `{}` stands for the roles. A verb after it that agrees with their number has both forms: `{} {is|are} down`. */
  readonly phrase: string;
  /** Empty if the phrase is complete. */
  readonly role: string;
}

/** A Cause is what one repair removes. The type `state` is a setting or a state, which is no `RootCause`. */
export interface Cause extends Statement {
  readonly type: RootCause['type'] | 'state';
  readonly target: string;
  /** The roles whose state it is. */
  readonly roles: readonly string[];
  readonly repair: Repair;
  /** What has to hold before its repair. */
  readonly requires?: Need | undefined;
  /** It needs its repair, but has followed from the causes that `requires` names. */
  readonly isEffect?: boolean;
}

/** A Problem is an observed defect of one process, link or disk. */
export interface Problem extends Obstacle<Cause>, Statement {
  readonly requires?: Need | undefined;
  readonly evidence: readonly string[];
  readonly why?: Reason | undefined;
  /** The role's process is down or paused. */
  readonly isOfProcess?: boolean;
  /** The condition that it shows, if that is more specific than the finding's. */
  readonly condition?: ConditionRef | undefined;
}

export type Problems = readonly Problem[];

export type Need = Requirement<Problem>;

/** A Concern is a requirement that becomes a finding or an unverified item if it does not simply hold. */
export interface Concern extends Meaning {
  readonly id: FindingId;
  readonly need: Need;
}

export interface Meaning {
  /** The worst that it can be for the verdict. `unchecked`: never observable, or not needed for the verdict. */
  readonly limit?: Level | 'unchecked' | undefined;
  /** What the cluster has lost. It precedes the problems in the summary. */
  readonly title?: string;
  /** Precedes them instead if their effect is unknown. */
  readonly doubt?: string | undefined;
  /** These replace what the problems give. */
  readonly summary?: string;
  readonly roles?: readonly string[];
  readonly evidence?: string;
  readonly condition?: ConditionRef | undefined;
  readonly repair?: Repair | undefined;
  /** Continues the sentence of a step that begins with this cause. */
  readonly purpose?: (cause: Cause) => string | undefined;
  /** The roles that the condition's consequence names, and what this case adds to it. */
  readonly names?: Values;
  readonly detail?: string | undefined;
  readonly blocksWrites?: boolean;
  /** Other findings repeat its problems, and it is reported beside them. */
  readonly isOverview?: boolean;
  readonly unseen?: Pick<Unverified, 'link' | 'reveal'>;
  /** A mistake in the hosts' files, whose repair comes before every other. */
  readonly isSetup?: boolean;
}

/** The subject of a problem that is no role's. */
export const CLUSTER: Target = { id: '' };

export const statementKey = ({ phrase, role }: Statement): string => `${role} ${phrase}`;

/** `cause` is the repair of the problem itself, or else the causes behind it. */
export function problemOf(
  { id: role }: Target,
  level: Level,
  phrase: string,
  evidence: string | readonly string[],
  cause: Repair | readonly Cause[],
  more: Partial<Problem> = {},
): Problems {
  const problem = { level, phrase, role, evidence: [evidence].flat().filter(Boolean) };
  if (!('kind' in cause)) return [{ ...problem, causes: cause, ...more }];
  // A setting is one cause, however many roles run with it.
  const target = statementKey({ phrase, role: cause.kind === 'advise' && cause.remedyOf ? '' : role });
  const own: Cause = { type: 'state', target, phrase, role, roles: [role], repair: cause };
  return [{ ...problem, causes: [own], condition: cause.remedyOf, ...more }];
}

export const having = (problems: Problems, change: Partial<Problem>): Problems =>
  problems.map((problem) => ({ ...problem, ...change }));

export const notObserved = (role: RoleState, what: string): Problems =>
  problemOf(role, 'unknown', `${what} of {} could not be read`, role.detail, readLog(role));

/** Missing evidence that belongs to no role. */
export const doubtOf = (summary: string, repair = NO_REPAIR): Problems =>
  problemOf(CLUSTER, 'unknown', summary, '', repair);

export const hasFailed = ({ level }: Pick<Need, 'level'>): boolean => level === 'failed';

export const isUsable = ({ level }: Pick<Need, 'level'>): boolean => rankOf(level) <= rankOf('degraded');

export const unusable = (problems: Problems): Problems => problems.filter((each) => !isUsable(each));

/** The problems that give the requirement its level. Of ZooKeeper's possible leaders, only the best one counts. */
export function problemsBehind(need: Need, level: Level | undefined = need.level): Problems {
  const counts = (each: Pick<Need, 'level'>): boolean => level !== undefined && rankOf(each.level) >= rankOf(level);
  const parts = need.name === 'ensemble' ? need.parts.slice(0, 1) : need.parts;
  return [...need.obstacles.filter(counts), ...parts.filter(counts).flatMap((part) => problemsBehind(part, level))];
}

export const distinct = <T>(items: readonly T[]): readonly T[] => [...new Set(items)];

/** `jn1, jn2 are down; nn1 cannot reach jn3` */
export function statementsText(statements: readonly Statement[]): string {
  const clauses = [...Map.groupBy(statements, ({ phrase }) => phrase)].map(([phrase, same]) => {
    const roles = distinct(same.map(({ role }) => role)).filter(Boolean);
    if (roles.length === 0) return phrase;
    const agreed = phrase.replace(/(?<=\{\} )\{([\w ]+)\|([\w ]+)\}/g, roles.length > 1 ? '$2' : '$1');
    return agreed.replace('{}', () => roles.join(', '));
  });
  return clauses.join('; ');
}

/** Returns no concern if there is no problem. */
export const concernOf = (id: FindingId, problems: Problems, meaning: Meaning = {}): readonly Concern[] =>
  problems.length === 0 ? [] : [{ id, need: condition(id, [], problems), ...meaning }];

/** Problems that delay a failover or cost redundancy, but cannot prevent it. */
export const riskOf = (id: FindingId, problems: Problems, meaning: Meaning = {}): readonly Concern[] =>
  concernOf(id, having(problems, { level: 'degraded' }), meaning);

export const unverified = (id: FindingId, summary: string): readonly Concern[] => concernOf(id, doubtOf(summary));

export const unchecked = (id: FindingId, summary: string): readonly Concern[] =>
  concernOf(id, doubtOf(summary), { limit: 'unchecked' });
