/** Gives a judgement its text, as a finding or as an unverified item. */
import { conditionOf } from '../conditions/catalogue.js';
import { causeKey, rootCauseOf } from './causes.js';
import { CONDITIONS } from './conditions.js';
import type { Judgement } from './judgement.js';
import { distinct, problemsBehind, statementsText, type Cause, type Problem } from './problem.js';
import type { ReadinessFinding, Reason, Unverified } from './readiness.js';

const VERBS: Readonly<Record<NonNullable<Reason['verb']>, readonly [one: string, several: string]>> = {
  aborted: ['aborted:', 'each aborted:'],
  exited: ['exited:', 'each exited:'],
  reports: ['reports that', 'each report that'],
  has: ['has', 'have'],
  needs: ['needs', 'need'],
};

/** One sentence for each reason. Roles with the same reason share it. */
export const reasonSentences = (reasons: readonly Reason[]): readonly string[] =>
  [...Map.groupBy(reasons, ({ verb, text }) => `${verb} ${text}`).values()].flatMap((same) => {
    const roles = distinct(same.map(({ role }) => role));
    return same.slice(0, 1).map(({ verb, text }) => {
      const subject = verb === undefined ? '' : `${roles.join(', ')} ${VERBS[verb][Number(roles.length > 1)]} `;
      return `${subject}${text}${text.endsWith('.') ? '' : '.'}`;
    });
  });

const isRoot = ({ type, isEffect }: Cause): boolean => type !== 'state' && !isEffect;

function summaryOf({ concern, problems }: Judgement): string {
  const { summary, title, doubt, need } = concern;
  const impact = need.level === 'unknown' ? doubt : title;
  return summary ?? (impact === undefined ? statementsText(problems) : `${impact} (${statementsText(problems)})`);
}

/** Whether the summary's own words describe the root causes. Those of a fault do so unless a role is down as well. */
function namesCauses({ concern, problems }: Judgement, roots: readonly Cause[], roles: readonly string[]): boolean {
  const isNamed = (cause: Cause): boolean =>
    cause.type === 'fault'
      ? roots.length <= roles.length && problems.every(({ why }) => why === undefined)
      : cause.type !== 'host' && problems.some(({ causes }) => causes.map(causeKey).includes(causeKey(cause)));
  return concern.id !== 'no-active' && roots.every(isNamed);
}

/** The settings and states that keep every NameNode from becoming active. A wait counts only if it is all there is. */
function otherCausesOf({ causes, plan }: Judgement): readonly Cause[] {
  const isWaiting = plan.every(({ repair }) => repair.kind === 'wait' || repair.kind === 'promote');
  return causes.filter(
    ({ type, role, repair: { kind } }) =>
      type === 'state' && (kind !== 'wait' || isWaiting) && (kind !== 'inspect' || role !== ''),
  );
}

/** `all` are the judgements that become findings. */
export function findingOf(judgement: Judgement, all: readonly Judgement[]): ReadinessFinding {
  const { planner, concern, standing, problems, causes, plan, step } = judgement;
  const { nameservice } = planner.cluster.map;
  const vacancy = all.find((it) => it.planner === planner && it.concern.id === 'no-active' && it.concern.isOverview);
  const isBlocker = standing === 'failed' && judgement !== vacancy && causes.some((it) => vacancy?.causes.includes(it));
  const { id, title, names, detail, blocksWrites = false } = concern;
  const severity = standing === 'failed' ? 'not-ready' : 'at-risk';
  const roles = concern.roles ?? distinct(problems.map(({ role }) => role)).filter(Boolean);
  const summary = summaryOf(judgement);
  const roots = causes.filter(isRoot);
  const others = judgement === vacancy ? otherCausesOf(judgement) : [];
  const isOnlyCause = problems.every(({ phrase }) => roots.some((cause) => cause.phrase === phrase));
  const effect = title ?? (severity === 'not-ready' && (concern.summary || !isOnlyCause) ? summary : undefined);
  // A setting or a state is harder to see than a process that is down, so a short line must not cut it off.
  const cause = statementsText([...others, ...roots]);
  const isFirst = ({ causes }: Problem): boolean => causes.some(({ target }) => target === plan[0]?.target);
  const deciding = problemsBehind(concern.need).find(isFirst) ?? problems[0];
  const ref = concern.condition ?? deciding?.condition ?? CONDITIONS[id];
  const reasons = concern.evidence === undefined ? problems.flatMap(({ why }) => why ?? []) : [];
  const evidence = [...reasonSentences(reasons), ...problems.flatMap((each) => each.evidence)];
  const { typed: _typed, edit: _edit, ...remedy } = planner.remedyOf(step);
  return {
    id,
    severity,
    nameservice,
    roles,
    summary,
    ...(title !== undefined && { impact: title }),
    ...(cause !== '' && { causeSummary: effect === undefined ? cause : `${effect} (${cause})` }),
    namesCauses: namesCauses(judgement, roots, roles),
    evidence: concern.evidence ?? distinct(evidence).join(' '),
    ...(reasons.length > 0 && { reasons }),
    consequence: [conditionOf(ref, names).consequence, detail].filter(Boolean).join(' '),
    condition: conditionOf(ref, { nameservice }),
    ...remedy,
    hasFurtherRemedies: !remedy.transient && step.remedyOf === undefined,
    blocksWrites,
    rootCauses: roots.flatMap(rootCauseOf),
    ...(id === 'no-active' && { otherCauses: distinct(others.map((each) => statementsText([each]))) }),
    ...(isBlocker && { blocksPromotion: true }),
  };
}

export function unverifiedOf(judgement: Judgement): Unverified {
  const { planner, concern, standing, causes } = judgement;
  const rootCauses = causes.filter(isRoot).flatMap(rootCauseOf);
  return {
    id: concern.id,
    nameservice: planner.cluster.map.nameservice,
    summary: summaryOf(judgement),
    decisive: standing === 'unknown',
    ...concern.unseen,
    ...(rootCauses.length > 0 && { rootCauses }),
  };
}
