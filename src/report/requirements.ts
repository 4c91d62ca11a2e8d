/** The tree of a takeover's requirements as rows, for `check --verbose` and the dashboard. */
import type { Assessment } from '../readiness/assess.js';
import { reasonSentences } from '../readiness/findings.js';
import { distinct, isUsable, statementsText, type Need, type Problems } from '../readiness/problem.js';
import type { FindingId } from '../readiness/readiness.js';
import { answerOf, obstaclesOf, type Answer } from '../takeover/tree.js';

export interface RequirementRow {
  readonly depth: number;
  /** `slow` is a yes with a delay. `assumed` is a yes that cannot be verified from outside a real cluster. */
  readonly answer: Answer | 'slow' | 'assumed';
  readonly title: string;
  /** Empty if the rows below it have the evidence. */
  readonly evidence: string;
}

/** The title, from the ids of the requirement's roles, and the finding under which it may be listed as not verified. */
type Entry = readonly [title: (first?: string, second?: string) => string, unverified?: FindingId];

/** A requirement that is not listed here is part of the evidence of the row above it. */
const ROWS: Readonly<Record<string, Entry>> = {
  takeover: [() => 'A standby can take over'],
  journal: [() => 'A majority of the JournalNodes can store edits'],
  ensemble: [() => 'A ZooKeeper leader has a quorum'],
  release: [(active) => `Detect: the lock is released as soon as ${active} dies`],
  candidate: [(id) => `${id} can take over`],
  election: [(id) => `Elect: ${id} can be chosen`],
  standby: [(id) => `${id} runs as a standby`],
  healthy: [(id) => `${id} passes its health check`],
  controller: [(id, zkfc = 'A ZKFC') => `${zkfc} monitors ${id} and is in the election`],
  session: [(zkfc) => `${zkfc} reaches a ZooKeeper server`, 'standby-zkfc'],
  promotable: [(id) => `haadmin can promote ${id}`],
  fencing: [() => 'Fence: the old active no longer serves'],
  recognized: [(zkfc, former) => `${zkfc} knows the address in the breadcrumb of ${former}`, 'breadcrumb-mismatch'],
  fenced: [(zkfc, former) => `${former} steps down, or a fencing method of ${zkfc} succeeds`, 'fencing'],
  outlasts: [(_, rival) => `${rival} can be fenced too, if it wins and fails`],
  promotion: [(id) => `Recover: ${id} gets all edits`],
  resolving: [(id) => `${id} resolves every JournalNode`, 'journal-unresolved'],
  journalOf: [(id) => `${id} reaches a majority of the JournalNodes`, 'journal-quorum'],
  recovering: [() => 'They can agree on the open segment'],
  current: [(id) => `They have the edits that ${id} lacks`, 'edits-gap'],
  storage: [(id) => `${id} can write to its disk`, 'standby-storage'],
  service: [(id) => `Serve: ${id} accepts writes`],
  outOfSafeMode: [(id) => `${id} is out of safe mode`],
  answering: [(id) => `Clients get answers from ${id}`, 'standby-unreachable'],
  blocks: [() => 'Enough DataNodes can store a block', 'no-datanode'],
  supplied: [() => 'Enough DataNodes can store a block', 'no-datanode'],
  fairTurn: [(id) => `${id} does not keep the lock without serving`],
};

/** Their parts have rows of their own. */
const BRANCHES = ['takeover', 'successor', 'release', 'candidate', 'election', 'fencing', 'promotion', 'service'];
/** These are about races, and are shown only if there is one. */
const RACES = ['outlasts', 'fairTurn'];
/** Nothing is known of these while the NameNode has no majority of the JournalNodes. */
const OF_JOURNAL = ['recovering', 'current'];

function evidenceOf(problems: Problems): readonly string[] {
  const reasons = reasonSentences(problems.flatMap(({ why }) => why ?? []));
  const facts = problems.flatMap(({ evidence }) => evidence);
  // The facts about a process already say that it is down or paused.
  const stated = problems.filter(({ isOfProcess }) => !isOfProcess);
  return [...(stated.length > 0 ? [`${statementsText(stated)}.`] : []), ...reasons, ...facts];
}

function leafRow(need: Need, depth: number, { cluster, judgements }: Assessment): RequirementRow {
  const [title = () => need.name, id] = ROWS[need.name] ?? [];
  // Of ZooKeeper's possible leaders, only the best one counts.
  const shown = (need.name === 'ensemble' && need.parts[0]) || need;
  const hasMembers = shown.needs === 'quorum' || shown.name === 'session';
  const count = hasMembers ? [`${shown.parts.filter(isUsable).length} of ${shown.parts.length}.`] : [];
  const gaps = judgements.filter(
    ({ concern, standing }) => concern.id === id && (standing === 'unchecked' || concern.unseen !== undefined),
  );
  const unverified = gaps.map(({ problems }) => `Not verified: ${statementsText(problems)}.`);
  const isUnseen = gaps.some(({ standing }) => standing === 'unknown');
  const problems = obstaclesOf(shown);
  const holding = isUnseen ? 'maybe' : need.level ? 'slow' : cluster.isWatched && gaps.length > 0 ? 'assumed' : 'yes';
  const evidence = distinct([...count, ...evidenceOf(problems), ...unverified]).join(' ');
  return { depth, answer: isUsable(need) ? holding : answerOf(need), title: title(...need.roles), evidence };
}

/** Nothing is known of a NameNode that does not answer, so only what is known to fail has a row below it. */
function rowsOf(need: Need, depth: number, assessment: Assessment, isUnknown = false): readonly RequirementRow[] {
  const [title] = ROWS[need.name] ?? [];
  if (need.level === undefined && (isUnknown || RACES.includes(need.name))) return [];
  if (!BRANCHES.includes(need.name)) return title === undefined ? [] : [leafRow(need, depth, assessment)];
  const isAbsent = isUnknown || (need.name === 'candidate' && !assessment.cluster.role(need.roles[0])?.answers);
  const lacksJournal = need.parts.some((part) => part.name === 'journalOf' && !isUsable(part));
  const below = need.parts.flatMap((part) => {
    const isHidden = isAbsent || (lacksJournal && OF_JOURNAL.includes(part.name));
    return rowsOf(part, depth + Number(title !== undefined), assessment, isHidden);
  });
  if (title === undefined || below.length === 0) return below;
  const isUnseen = answerOf(need) === 'yes' && below.some(({ evidence, answer }) => answer === 'maybe' && evidence);
  const answer =
    isUnseen && assessment.cluster.isWatched ? 'maybe' : need.level === 'degraded' ? 'slow' : answerOf(need);
  return [{ depth, answer, title: title(...need.roles), evidence: '' }, ...below];
}

/** Empty if the cluster is too far from a takeover, as when it is stopped. */
export function requirementRows(services: readonly Assessment[]): readonly RequirementRow[] {
  return services.flatMap((assessment) => {
    const { cluster, takeover } = assessment;
    if (takeover === undefined) return [];
    const release = cluster.active && cluster.map.automaticFailover ? [cluster.needs.release(cluster.active)] : [];
    const rows = [...release, takeover].flatMap((need) => rowsOf(need, 0, assessment));
    const where = services.length > 1 ? ` [${cluster.map.nameservice}]` : '';
    return rows.map((row) => (row.depth === 0 ? { ...row, title: row.title + where } : row));
  });
}
