/** Decides what each concern means for the verdict, which causes it has, and how it is repaired. It makes no text. */
import type { Level } from '../base/reachability.js';
import { atMost } from '../takeover/tree.js';
import { takeoverConcerns } from './meanings.js';
import { isRemovable, type Plan, type Planner } from './next.js';
import { distinct, hasFailed, problemsBehind, statementKey } from './problem.js';
import type { Cause, Concern, Need, Problems } from './problem.js';
import type { Repair } from './repair.js';

/** From the mildest to the worst. */
const STANDINGS = ['unchecked', 'degraded', 'unknown', 'failed'] as const;

export interface Judgement extends Plan {
  readonly planner: Planner;
  readonly concern: Concern;
  /** What it is for the verdict, which can be less than for its own requirement. */
  readonly standing: Level | 'unchecked';
  /** The problems that its summary states. */
  readonly problems: Problems;
  readonly step: Repair;
}

/** The concern as a part of the tree whose value is the verdict. */
export const needOf = ({ need, limit = 'failed' }: Concern): readonly Need[] =>
  limit === 'unchecked' ? [] : [atMost(limit, need)];

const isWait = ({ repair }: Cause): boolean => repair.kind === 'wait';

/** A role whose process is gone gets no further statement, and a wait is not stated while a repair is needed. */
function statedOf(need: Need, plan: readonly Cause[]): Problems {
  const all = problemsBehind(need);
  const kept = all.filter((it) => it.isOfProcess || !all.some((each) => each.isOfProcess && each.role === it.role));
  const lasting = kept.filter(({ causes, requires }) => requires !== undefined || !causes.every(isWait));
  return hasFailed(need) && !plan.every(isWait) && lasting.length > 0 ? lasting : kept;
}

/** If `decisive` has any of its causes, the others are left out: their repair would not change the verdict. */
export function judge(planner: Planner, concern: Concern, decisive: readonly Cause[] = []): Judgement {
  const { need, repair, purpose } = concern;
  const whole = planner.plan(need, need.level);
  const own = whole.causes.filter((cause) => decisive.includes(cause));
  const causes = own.length > 0 ? own : whole.causes;
  const plan = whole.plan.every((cause) => causes.includes(cause)) ? whole.plan : causes;
  const alike = causes.filter((cause) => plan.includes(cause) || whole.alike.includes(cause));
  const step = repair ?? planner.stepOf(plan, alike, purpose);
  const standing = needOf(concern)[0]?.level ?? 'unchecked';
  return { planner, concern, standing, problems: statedOf(need, plan), causes, plan, alike, step };
}

/** Returns a filter that leaves out the problems which it has passed before, unless they now mean something worse. */
export function repeatFilter(): (judgement: Judgement) => readonly Judgement[] {
  const stated = new Map<string, number>();
  return (judgement) => {
    const { planner, concern, standing, problems } = judgement;
    if (concern.isOverview) return [judgement];
    const rank = STANDINGS.indexOf(standing);
    const fresh = problems.filter((problem) => (stated.get(statementKey(problem)) ?? -1) < rank);
    for (const problem of fresh) stated.set(statementKey(problem), rank);
    if (fresh.length === 0) return [];
    if (fresh.length === problems.length || concern.need.level !== 'degraded') return [judgement];
    return [judge(planner, { ...concern, need: { ...concern.need, parts: [], obstacles: fresh } })];
  };
}

/**
 * A part of the takeover decides the verdict only if one of its causes is in a smallest repair of the whole. Otherwise
 * it costs redundancy. Of a NameNode that is no standby, only what would decide it after its return is reported.
 */
export function judgeTakeover(planner: Planner, takeover: Need, filter: ReturnType<typeof repeatFilter>): Judgement[] {
  const { causes: blocking, plan } = planner.plan(takeover, 'failed');
  const doubtful = planner.plan(takeover, 'unknown').causes.filter((cause) => !blocking.includes(cause));
  const all = takeoverConcerns(planner.cluster, takeover).flatMap(({ absence, ...concern }) => {
    const { need } = concern;
    const own = judge(planner, concern, hasFailed(need) && absence ? blocking : []);
    const known = absence?.level && planner.plan(absence, absence.level).causes;
    // Beside a standby, a NameNode that is none decides only if its return is the plan.
    const failed = need.name === 'standby' ? plan : blocking;
    const decisive = hasFailed(need) ? failed : need.level === 'unknown' && !known ? doubtful : [];
    if (own.causes.some((cause) => decisive.includes(cause) && !known?.includes(cause))) return [own];
    if (known !== undefined || need.name === 'fairTurn' || need.name === 'outlasts') return [];
    return [{ ...own, standing: own.problems.some(({ role }) => role !== '') ? 'degraded' : 'unchecked' } as const];
  });
  // A finding that two standbys share remains until the causes of both are repaired.
  const keyOf = ({ standing, problems }: Judgement): string => [standing, ...problems.map(statementKey)].join();
  const judged = all.flatMap((each) => {
    const same = all.filter((other) => keyOf(other) === keyOf(each));
    return filter({ ...each, causes: distinct(same.flatMap(({ causes }) => causes)) });
  });
  // The part with which the cheapest plan can begin comes first, and gets that plan's step.
  const early = plan.filter((_, index) => index === 0 || plan.slice(0, index + 1).every(isRemovable));
  const head = judged.find(({ standing, causes }) => standing === 'failed' && causes.some((it) => early.includes(it)));
  if (head === undefined) return judged;
  const own = plan.filter((cause) => head.causes.includes(cause));
  const step = {
    ...planner.stepOf(own, distinct([...head.alike, ...own]), head.concern.purpose),
    transient: head.step.transient === true,
  };
  return [{ ...head, step }, ...judged.filter((each) => each !== head)];
}
