/** One entry for each root cause, as every text for people presents the findings. */
import { causeKey } from './causes.js';
import { reasonSentences } from './findings.js';
import { distinct } from './problem.js';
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

const isOfStorage = ({ id }: ReadinessFinding): boolean => id === 'not-formatted' || id === 'storage-mismatch';

/**
 * Joins the findings that have exactly the same root causes, and keeps their order. A finding that needs two causes,
 * such as a lost quorum, therefore joins neither of them.
 */
export function groupFindings(findings: readonly ReadinessFinding[]): readonly FindingGroup[] {
  const groups = Map.groupBy(findings, ({ id, blocksPromotion, rootCauses, nameservice }, index) => {
    const isOfPromotion = id === 'no-active' || blocksPromotion;
    return rootCauses.map(causeKey).sort().join('\n') || (isOfPromotion ? nameservice : index);
  });
  return [...groups.values()].flatMap((members) => members.slice(0, 1).map((first) => groupOf(first, members)));
}

function groupOf(first: ReadinessFinding, members: readonly ReadinessFinding[]): FindingGroup {
  const { severity, summary, causeSummary = summary, nextStep, command } = first;
  // The state of the storage comes before the exits that it caused. That no NameNode is active follows from the rest.
  const rootFirst = members.toSorted((a, b) => Number(isOfStorage(b)) - Number(isOfStorage(a)));
  const { condition } = rootFirst.find(({ id }) => id !== 'no-active') ?? first;
  return {
    severity,
    summary:
      first.namesCauses && members.every((each) => each === first || each.nameservice !== first.nameservice)
        ? summary
        : causeSummary,
    evidence: distinct(members.map(({ evidence }) => evidence)).join(' '),
    why: reasonSentences(rootFirst.flatMap(({ reasons = [] }) => reasons)).join(' '),
    conditions: distinct(members.map(({ condition }) => condition.name)),
    remedies: first.hasFurtherRemedies ? condition.remedies : [],
    consequences: distinct(members.map(({ consequence }) => consequence)),
    nextStep,
    command,
    findings: members,
  };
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
