/** The values that the readiness rules exchange. */
import type { Level } from '../base/reachability.js';
import type { Values } from '../conditions/condition.js';
import type { RoleState } from '../observe/cluster-state.js';
import { causeKey, decisiveCauses, distinctCauses, repairOf, type Need, type Repair } from './causes.js';
import { observedCondition, type ObservableRef } from './conditions.js';
import type { FindingId, Remedy, RootCause } from './readiness.js';

/** A Problem is an observed defect of one process, link or disk. */
export interface Problem {
  readonly level: Level;
  /**
   * `{}` stands for the roles, so that equal problems share a phrase: `nn1 cannot reach {}`. A verb after it that
   * agrees with their number has both forms: `{} {is|are} down`.
   */
  readonly phrase: string;
  readonly role: string;
  readonly evidence: string;
  readonly remedy: Repair;
  /** Why the role exited or is refused. It follows the evidence. */
  readonly why?: string | undefined;
  /** The causes of the role's other failures, which remain after the remedy. */
  readonly furtherCauses?: readonly RootCause[];
  /** The role's milder problems that have a cause of their own. */
  readonly lesser?: readonly Problem[];
}

/** A Concern is what problems mean for a failover. assess.ts turns it into a finding or an unverified item. */
export interface Concern {
  readonly id: FindingId;
  /** `unchecked`: never observable, or not needed for the verdict. */
  readonly level: Level | 'unchecked';
  readonly roles: readonly string[];
  readonly summary: string;
  readonly evidence: string;
  /** By default it is the one that `id` maps to. */
  readonly condition?: ObservableRef | undefined;
  /** The roles that the condition's consequence names. */
  readonly names?: Values;
  /** What this case adds to the condition's consequence. */
  readonly detail?: string | undefined;
  readonly remedy: Repair;
  readonly blocksWrites?: boolean;
  readonly rootCauses?: readonly RootCause[] | undefined;
  /** Which repairs end it. By default it takes all of `rootCauses`. */
  readonly need?: Need | undefined;
  readonly otherCauses?: readonly string[];
  readonly blocksPromotion?: boolean;
  readonly impact?: string;
  /** The summary without the impact. */
  readonly reason?: string;
  readonly why?: string;
  /** A ZKFC that meets this never gives the lock up. */
  readonly keepsLock?: boolean;
}

export const waitFor = (what: string): Remedy => ({ nextStep: `Wait ${what}.`, transient: true });

export const act = (nextStep: string, command?: string): Remedy => ({ nextStep, command, transient: false });

/** The catalogue's remedy as the next step. `command` performs it in a lab. */
export const advise = (condition: ObservableRef, command?: string): Repair => ({
  ...act(observedCondition(condition).remedies.join(' '), command),
  condition,
});

/** The same problem, as evidence of this condition. */
export const showing = (condition: ObservableRef | undefined, problem: Problem | undefined): Problem | undefined =>
  problem && { ...problem, remedy: { ...problem.remedy, condition } };

export const readLog = ({ id }: Pick<RoleState, 'id'>): Remedy =>
  act(`Look for the reason in the log of ${id}.`, `logs ${id}`);

export const idsOf = (roles: readonly Pick<RoleState, 'id'>[]): string => roles.map(({ id }) => id).join(', ');

export const problemOf = (
  role: Pick<RoleState, 'id'>,
  level: Level,
  phrase: string,
  evidence: string,
  remedy: Repair,
): Problem => ({
  level,
  phrase,
  role: role.id,
  evidence,
  remedy,
});

export const notObserved = (role: RoleState, what: string): Problem =>
  problemOf(role, 'unknown', `${what} of {} could not be read`, role.detail, readLog(role));

/** 0 without a problem. A failure that ends by itself ranks below one that does not. */
export function rankOf(problem: Pick<Concern, 'level' | 'remedy'> | undefined): number {
  if (problem === undefined) return 0;
  return { unchecked: 0, degraded: 1, unknown: 2, failed: problem.remedy.transient ? 3 : 4 }[problem.level];
}

/** The worst problem, with the causes of all that are as bad for the same role. */
export function worstOf(...problems: readonly (Problem | undefined)[]): Problem | undefined {
  const worst = problems.reduce((before, each) => (rankOf(each) > rankOf(before) ? each : before), undefined);
  if (worst === undefined) return undefined;
  const known = allCausesOf([worst]).map(causeKey);
  const isNew = (problem: Problem): boolean => allCausesOf([problem]).some((cause) => !known.includes(causeKey(cause)));
  const others = problems
    .filter((each) => each !== undefined)
    .filter((each) => each.role === worst.role && rankOf(each) === rankOf(worst))
    .filter(isNew);
  const lesser = problems
    .flatMap((each) => (each?.role === worst.role ? [each, ...(each.lesser ?? [])] : []))
    .filter((each) => rankOf(each) < rankOf(worst) && isNew(each));
  const found = lesser.length === 0 ? worst : { ...worst, lesser };
  return others.length === 0 ? found : withCausesOf(found, others);
}

function withCausesOf(problem: Problem, others: readonly Problem[]): Problem {
  const all = [problem, ...others];
  return { ...problem, evidence: sentences(all.map(({ evidence }) => evidence)), furtherCauses: allCausesOf(all) };
}

export const isUsable = (problem: Pick<Concern, 'level' | 'remedy'> | undefined): boolean => rankOf(problem) <= 1;

/** The problem that decides whether `needed` of the members work: that of the last one needed, from best to worst. */
export function limitingOf(members: readonly (Problem | undefined)[], needed: number): Problem | undefined {
  const problems = members.filter((each) => each !== undefined).sort((a, b) => rankOf(a) - rankOf(b));
  return problems[needed - (members.length - problems.length) - 1];
}

const distinct = (texts: readonly string[]): readonly string[] => [...new Set(texts)];

/** Joins the texts, with each sentence once. */
export const sentences = (texts: readonly string[]): string =>
  distinct(texts.flatMap((text) => text.split(/(?<=\.) /))).join(' ');

/** `jn1, jn2 are down; nn1 cannot reach jn3` */
export function problemsText(problems: readonly Problem[]): string {
  return distinct(problems.map(({ phrase }) => phrase))
    .map((phrase) => {
      const roles = distinct(problems.filter((each) => each.phrase === phrase).map(({ role }) => role));
      const agreed = phrase.replace(/(?<=\{\} )\{(\w+)\|(\w+)\}/g, roles.length > 1 ? '$2' : '$1');
      return agreed.replace('{}', () => roles.join(', '));
    })
    .join('; ');
}

interface Meaning
  extends Partial<Pick<Concern, 'level' | 'blocksWrites' | 'keepsLock' | 'condition' | 'names' | 'detail'>> {
  /** Precedes the problems in the summary. */
  readonly title?: string;
  /** Precedes them instead if their effect is unknown. */
  readonly doubt?: string | undefined;
  /** The problem that sets the level and the remedy. By default it is the worst one. */
  readonly deciding?: Problem | undefined;
}

/** Returns no concern if there is no problem. */
export function concernOf(
  id: FindingId,
  found: readonly (Problem | undefined)[],
  meaning: Meaning = {},
): readonly Concern[] {
  const { title, doubt, deciding = worstOf(...found), condition = deciding?.remedy.condition, ...overrides } = meaning;
  if (deciding === undefined) return [];
  // A member that is merely slow is no reason for a loss.
  const isLoss = title !== undefined && deciding.level === 'failed';
  const problems = found.filter((each) => each !== undefined).filter((each) => !isLoss || !isUsable(each));
  const need = meaning.deciding?.level === 'failed' ? needOf(problems, deciding) : undefined;
  const rootCauses = need === undefined ? allCausesOf(problems) : decisiveCauses([need]);
  const isDecisive = (cause: RootCause): boolean => rootCauses.map(causeKey).includes(causeKey(cause));
  const helpful = need === undefined ? [] : [deciding, ...problems].filter((it) => allCausesOf([it]).some(isDecisive));
  // The step leaves out a member that would also need a repair that makes no difference.
  const direct = helpful.filter((each) => allCausesOf([each]).every(isDecisive));
  const first = direct[0] ?? helpful[0] ?? deciding;
  const covered = problems.filter((each) => direct.length === 0 || direct.includes(each) || !helpful.includes(each));
  const text = problemsText(problems);
  const why = sentences(problems.flatMap((each) => each.why ?? []));
  const impact = deciding.level === 'unknown' ? doubt : title;
  return [
    {
      id,
      level: deciding.level,
      roles: distinct(problems.map(({ role }) => role)),
      summary: impact === undefined ? text : `${impact} (${text})`,
      ...(impact !== undefined && { impact, reason: text }),
      rootCauses: deciding.remedy.causes && rootCauses,
      need,
      evidence: sentences(problems.flatMap((each) => [each.evidence, each.why ?? []].flat())),
      ...(why !== '' && { why }),
      condition,
      remedy: forAll(first.remedy, covered),
      ...overrides,
    },
  ];
}

/** `deciding` is the last member that is needed, as `limitingOf` finds it. */
function needOf(problems: readonly Problem[], deciding: Problem): Need | undefined {
  const equals = problems.filter((each) => rankOf(each) === rankOf(deciding));
  const members = equals.map((each) => allCausesOf([each]));
  const count = equals.findIndex(({ role }) => role === deciding.role) + 1;
  if (count === 0 || members.some(({ length }) => length === 0)) return undefined;
  // A member in doubt has been counted on, but may need its repair too.
  const doubtful = problems.filter(({ level }) => level === 'unknown').map((each) => allCausesOf([each]));
  return { members: [...members, ...doubtful], count: count + doubtful.length };
}

/** Problems that delay a failover or cost redundancy, but cannot prevent it. */
export function riskOf(
  id: FindingId,
  found: readonly (Problem | undefined)[],
  meaning: Meaning = {},
): readonly Concern[] {
  // A milder problem is a risk too, so it remains after the repair of a worse one.
  const all = found.map((each) => (each?.lesser ? withCausesOf(each, each.lesser) : each));
  return concernOf(id, all, { ...meaning, level: 'degraded' });
}

export function unverified(id: FindingId, level: 'unknown' | 'unchecked', summary: string): Concern {
  return { id, level, roles: [], summary, evidence: '', remedy: act('') };
}

type Caused = Pick<Problem, 'remedy' | 'furtherCauses'>;

const causesOf = (problems: readonly Caused[]): readonly RootCause[] =>
  problems.flatMap(({ remedy }) => remedy.causes ?? []);

export const allCausesOf = (problems: readonly Caused[]): readonly RootCause[] =>
  distinctCauses([...causesOf(problems), ...problems.flatMap(({ furtherCauses = [] }) => furtherCauses)]);

/** Combines `start jn1` and `start jn2` into `start jn1 jn2`. */
function forAll(remedy: Repair, problems: readonly Problem[]): Repair {
  const [cause] = remedy.causes ?? [];
  if (cause === undefined || cause.type === 'storage' || remedy.isSpecial) return remedy;
  // A role that needs another repair first cannot simply be started.
  const alike = problems.filter((each) => each.remedy.causes?.[0]?.type === cause.type);
  return repairOf(cause.type, causesOf(alike), remedy.transient);
}
