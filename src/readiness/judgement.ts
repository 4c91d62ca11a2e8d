/** Decides what each concern means for the verdict, which causes it has, and how it is repaired. It makes no text. */
import type { Level } from '../base/reachability.js';
import { atMost } from '../takeover/tree.js';
import type { Cluster } from './cluster.js';
import { takeoverConcerns } from './meanings.js';
import { isRemovable, type Planner } from './next.js';
import {
  hasFailed,
  problemsBehind,
  statementKey,
  type Cause,
  type Concern,
  type Need,
  type Problems,
} from './problem.js';
import type { Repair } from './repair.js';

/** From the mildest to the worst. */
const STANDINGS = ['unchecked', 'at-risk', 'unknown', 'not-ready'] as const;

export type Standing = (typeof STANDINGS)[number];

const STANDING_OF: Readonly<Record<Level, Standing>> = { degraded: 'at-risk', unknown: 'unknown', failed: 'not-ready' };

export interface Judgement {
  readonly concern: Concern;
  readonly standing: Standing;
  /** The problems that its summary states. */
  readonly problems: Problems;
  /** The members of the smallest sets whose repair ends it, and the cheapest of those sets. */
  readonly causes: readonly Cause[];
  readonly plan: readonly Cause[];
  readonly step: Repair;
  readonly isHeadline?: boolean;
}

/** The concern as a part of the tree whose value is the verdict. */
export const needOf = ({ need, limit }: Concern): readonly Need[] =>
  limit === 'unchecked' ? [] : [limit === undefined ? need : atMost(limit, need)];

const isWait = ({ repair }: Cause): boolean => repair.kind === 'wait';

/** A role whose process is gone gets no further statement, and a wait is not stated while a repair is needed. */
function statedOf({ needs, roles }: Cluster, need: Need, plan: readonly Cause[]): Problems {
  const all = problemsBehind(need);
  const process = roles.flatMap((role) => needs.running(role).obstacles.filter(hasFailed));
  const gone = all.filter((problem) => process.some((each) => statementKey(each) === statementKey(problem)));
  const distinct = all.filter((problem) => gone.includes(problem) || gone.every(({ role }) => role !== problem.role));
  const lasting = distinct.filter(({ causes, requires }) => requires !== undefined || !causes.every(isWait));
  return hasFailed(need) && !plan.every(isWait) && lasting.length > 0 ? lasting : distinct;
}

/** If `decisive` has any of its causes, the others are left out: their repair would not change the verdict. */
export function judge(
  cluster: Cluster,
  planner: Planner,
  concern: Concern,
  decisive: readonly Cause[] = [],
): Judgement {
  const { need, limit, repair, purpose } = concern;
  const whole = planner.plan(need, need.level);
  const counts = (cause: Cause): boolean =>
    decisive.includes(cause) || !whole.causes.some((it) => decisive.includes(it));
  const causes = whole.causes.filter(counts);
  const plan = whole.plan.some(counts) ? whole.plan.filter(counts) : causes;
  const step = repair ?? planner.stepOf(plan, causes, purpose);
  const standing = limit === 'unchecked' ? limit : STANDING_OF[needOf(concern)[0]?.level ?? 'degraded'];
  return { concern, standing, problems: statedOf(cluster, need, plan), causes, plan, step };
}

/**
 * A part of the takeover decides the verdict only if one of its causes is in a smallest repair of the whole. Otherwise
 * it costs redundancy. Of a NameNode that is no standby, only what would decide it after its return is reported.
 */
export function judgeTakeover(cluster: Cluster, planner: Planner, takeover: Need): readonly Judgement[] {
  const { causes: blocking, plan } = planner.plan(takeover, 'failed');
  const doubtful = planner.plan(takeover, 'unknown').causes.filter((cause) => !blocking.includes(cause));
  return takeoverConcerns(cluster, takeover).flatMap((concern): Judgement | readonly Judgement[] => {
    const own = judge(cluster, planner, concern, hasFailed(concern.need) ? blocking : []);
    const known = concern.absence && planner.plan(concern.absence, concern.absence.level).causes;
    // Beside a standby, a NameNode that is none decides only if its return is the plan.
    const failed = concern.need.name === 'standby' ? plan : blocking;
    const decisive = own.standing === 'not-ready' ? failed : own.standing === 'unknown' && !known ? doubtful : [];
    if (own.causes.some((cause) => decisive.includes(cause) && !known?.includes(cause))) return own;
    if (known !== undefined || concern.need.name === 'fairTurn' || concern.need.name === 'outlasts') return [];
    return { ...own, standing: own.problems.some(({ role }) => role !== '') ? 'at-risk' : 'unchecked' };
  });
}

/** The finding with which the cheapest plan for the takeover begins comes first, and gets that plan's step. */
export function withHeadline(planner: Planner, takeover: Need, all: readonly Judgement[]): readonly Judgement[] {
  const { plan } = planner.plan(takeover, 'failed');
  const [first] = plan;
  // Starts, resumptions and the ends of faults wait only for what they require.
  const early = plan.filter((cause) => cause === first || [first, cause].every((it) => it && isRemovable(it)));
  const head = all.find(({ standing, causes }) => standing === 'not-ready' && causes.some((it) => early.includes(it)));
  if (head === undefined || head.concern.isOverview || head.concern.repair) return all;
  const own = plan.filter((cause) => head.causes.includes(cause));
  const step = { ...planner.stepOf(own, head.causes, head.concern.purpose), transient: head.step.transient === true };
  return all.map((each) => (each === head ? { ...head, step, isHeadline: true } : each));
}

/** Leaves out the problems that an earlier concern has stated, unless they now mean something worse. */
export function withoutRepeats(cluster: Cluster, planner: Planner, all: readonly Judgement[]): readonly Judgement[] {
  const stated = new Map<string, number>();
  return all.flatMap((each) => {
    const { concern, standing, problems } = each;
    if (concern.isOverview) return each;
    const rank = STANDINGS.indexOf(standing);
    const fresh = problems.filter((problem) => (stated.get(statementKey(problem)) ?? -1) < rank);
    for (const problem of fresh) stated.set(statementKey(problem), rank);
    if (fresh.length === 0) return [];
    if (fresh.length === problems.length || concern.need.level !== 'degraded') return each;
    return judge(cluster, planner, { ...concern, need: { ...concern.need, parts: [], obstacles: fresh } });
  });
}
