/** One entry for each root cause, as every text for people presents the findings. */
import { causeKey, causesText } from './causes.js';
import { sentences } from './problem.js';
import type { ReadinessFinding, RootCause } from './readiness.js';

/** A FindingGroup has the severity and the next step of its most urgent finding, and the texts of all. */
export interface FindingGroup extends Pick<ReadinessFinding, 'severity' | 'summary' | 'evidence' | 'nextStep'> {
  readonly command?: string | undefined;
  /** Why roles exited or are refused, or ''. */
  readonly why: string;
  /** The names of the conditions. */
  readonly conditions: readonly string[];
  readonly consequences: readonly string[];
  /** The catalogue's remedies, unless the next step is those or the trouble ends by itself. */
  readonly remedies: readonly string[];
  readonly findings: readonly ReadinessFinding[];
}

const distinct = (texts: readonly string[]): readonly string[] => [...new Set(texts)];

/**
 * Joins the findings that have exactly the same root causes, and keeps their order. A finding that needs two causes,
 * such as a lost quorum, therefore joins neither of them.
 */
export function groupFindings(findings: readonly ReadinessFinding[]): readonly FindingGroup[] {
  const groups = new Map<string | number, [ReadinessFinding, ...ReadinessFinding[]]>();
  for (const [index, finding] of findings.entries()) {
    const isOfPromotion = finding.id === 'no-active' || finding.blocksPromotion;
    const key = finding.rootCauses.map(causeKey).sort().join('\n') || (isOfPromotion ? finding.nameservice : index);
    const members = groups.get(key);
    groups.set(key, members === undefined ? [finding] : [...members, finding]);
  }
  return [...groups.values()].map((members) => {
    const [{ severity, nextStep, command }] = members;
    return {
      severity,
      summary: summaryOf(members[0], members),
      evidence: sentences(members.map(({ evidence }) => evidence)),
      why: whyOf(members),
      conditions: distinct(members.map(({ condition }) => condition.name)),
      remedies: remediesOf(members[0], members),
      consequences: distinct(members.map(({ consequence }) => consequence)),
      nextStep,
      command,
      findings: members,
    };
  });
}

const PLURALS: Readonly<Record<string, string>> = {
  has: 'have',
  reports: 'each report',
  aborted: 'each aborted',
  exited: 'each exited',
};

/** The state of the storage comes before the exits that it caused. Roles with the same sentence share it. */
function whyOf(members: readonly ReadinessFinding[]): string {
  const ids = members.flatMap(({ roles }) => roles);
  const rootFirst = members.toSorted((a, b) => Number(isOfStorage(b)) - Number(isOfStorage(a)));
  const subjects = new Map<string, readonly string[]>();
  for (const sentence of distinct(rootFirst.flatMap(({ why }) => why?.split(/(?<=\.) /) ?? []))) {
    const id = ids.find((each) => sentence.startsWith(`${each} `)) ?? '';
    const rest = sentence.slice(id.length);
    subjects.set(rest, [...(subjects.get(rest) ?? []), id]);
  }
  const agreed = (rest: string): string => rest.replace(/\w+/, (verb) => PLURALS[verb] ?? verb);
  return [...subjects].map(([rest, all]) => all.join(', ') + (all.length > 1 ? agreed(rest) : rest)).join(' ');
}

export const isOfStorage = ({ id }: Pick<ReadinessFinding, 'id'>): boolean =>
  id === 'not-formatted' || id === 'storage-mismatch';

function remediesOf(first: ReadinessFinding, members: readonly ReadinessFinding[]): readonly string[] {
  // That no NameNode is active follows from the other findings.
  const root = members.find(isOfStorage);
  const { remedies } = (root ?? members.find(({ id }) => id !== 'no-active') ?? first).condition;
  return first.transient || first.nextStep === remedies.join(' ') ? [] : remedies;
}

/** Whether a finding's own words describe its root causes. Those of a fault do so unless a role is down as well. */
function namesItsCauses({ id, rootCauses, roles, why }: ReadinessFinding): boolean {
  const isNamed = ({ type, target }: RootCause): boolean =>
    type === 'fault'
      ? rootCauses.length <= roles.length && why === undefined
      : target.split(', ').some((it) => roles.includes(it));
  return id !== 'no-active' && rootCauses.every(isNamed);
}

/** The worst effect and its cause: `no standby (m1 is isolated)`. For a mere risk, the cause says enough. */
function summaryOf(first: ReadinessFinding, members: readonly ReadinessFinding[]): string {
  const { summary, severity, impact, rootCauses, otherCauses = [] } = first;
  const cause = [causesText(rootCauses), ...otherCauses].filter(Boolean).join('; ');
  if (cause === '' || (namesItsCauses(first) && members.every((each) => each.summary === summary))) return summary;
  const isCause = rootCauses.some((each) => each.summary === summary);
  const effect = impact ?? (severity === 'not-ready' && !isCause ? summary : cause);
  return effect === cause ? cause : `${effect} (${cause})`;
}

/** Whether the summary of `first` already gives the causes of `group` as those for which no NameNode is active. */
export function isExplainedBy(first: FindingGroup | undefined, group: FindingGroup): boolean {
  const { id, nameservice, rootCauses = [] } = first?.findings[0] ?? {};
  const isNamed = (cause: RootCause): boolean => rootCauses.map(causeKey).includes(causeKey(cause));
  const isBlocker = (each: ReadinessFinding): boolean =>
    each.nameservice === nameservice &&
    (each.rootCauses.length > 0 ? each.rootCauses.every(isNamed) : each.blocksPromotion === true);
  return group !== first && id === 'no-active' && group.findings.some(isBlocker);
}
