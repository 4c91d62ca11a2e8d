/** The state of the active role: whether exactly one NameNode has it, serves clients, and would give it up promptly. */
import { durationText } from '../base/duration.js';
import { shellWord } from '../base/shell-word.js';
import type { RoleState } from '../observe/cluster-state.js';
import type { Repair } from './causes.js';
import type { Cluster } from './cluster.js';
import { CONDITIONS, observedCondition } from './conditions.js';
import { activeDataNodeConcerns, missingBlockConcerns } from './data-nodes.js';
import { CLIENTS, dueToDisk, holdProblem, linkProblem, restartStep } from './infrastructure.js';
import {
  act,
  advise,
  concernOf,
  idsOf,
  isUsable,
  problemOf,
  problemsText,
  riskOf,
  unverified,
  worstOf,
  type Concern,
  type Problem,
} from './problem.js';
import type { Promotion } from './promotion.js';
import { majorityOf } from './quorum.js';
import type { Remedy } from './readiness.js';
import { safeModeProblem } from './safe-mode.js';
import { absenceOf, controllerProblem, isUnreported } from './standby.js';
import { rpcProblem, waitForElection } from './watched.js';
import type { Ensemble } from './zookeeper.js';

export function activeConcerns(
  cluster: Cluster,
  active: RoleState,
  ensemble: Ensemble | undefined,
): readonly Concern[] {
  const refusal = worstOf(
    holdProblem(cluster, active, 'unresponsive'),
    safeModeProblem(cluster, active),
    rpcProblem(active),
    supersededProblem(cluster, active),
  );
  return [
    ...concernOf('active-rejects-writes', [refusal], {
      names: { namenode: active.id },
      ...(refusal?.level === 'failed' && { level: 'degraded', blocksWrites: true }),
    }),
    ...activeDataNodeConcerns(cluster, active),
    ...missingBlockConcerns(cluster, active),
    ...(ensemble === undefined ? [] : lockConcerns(cluster, active, ensemble)),
    ...checkpointConcerns(cluster, active),
  ];
}

/** After a forced transition and its undoing, the NameNode that holds the lock has an outdated epoch. */
function supersededProblem(cluster: Cluster, active: RoleState): Problem | undefined {
  const { id, grantedEpoch } = active;
  if (grantedEpoch === undefined || cluster.service.lockHolder?.id !== id) return undefined;
  const nodes = cluster.ofKind('journalnode');
  const newer = nodes.filter(({ promisedEpoch = '0' }) => BigInt(promisedEpoch) > BigInt(grantedEpoch));
  if (newer.length < majorityOf(nodes)) return undefined;
  const evidence = `${id} has epoch ${grantedEpoch}, and ${idsOf(newer)} have promised a newer one.`;
  const remedy = { ...restartStep(cluster, [active], `Restart ${id}.`), condition: 'epoch-fenced' as const };
  return problemOf(active, 'failed', '{} {has|have} an outdated epoch', `${evidence} Its reads can be stale.`, remedy);
}

/** With JournalNodes, only the NameNode that opened the newest segment can still commit an edit. */
function staleActivesRepair(cluster: Cluster): Repair | undefined {
  const segments = cluster.actives.flatMap(({ openSegment }) => (openSegment ? BigInt(openSegment.firstTxid) : []));
  if (cluster.isWatched || segments.length < cluster.actives.length) return undefined;
  const stale = cluster.actives.filter((_, index) => segments.some((first) => first > (segments[index] ?? 0n)));
  if (stale.length === 0) return undefined;
  return restartStep(cluster, stale, `Restart ${idsOf(stale)}, which the JournalNodes no longer accept as the writer.`);
}

export function twoActives(cluster: Cluster): readonly Concern[] {
  const { actives } = cluster;
  const remedy = staleActivesRepair(cluster) ?? advise('two-actives');
  return concernOf(
    'two-actives',
    actives.map((each) =>
      problemOf(each, 'failed', '{} {is|are} active at the same time', `${each.id} reports the state active.`, remedy),
    ),
  );
}

/** Without ZKFCs, the end of a wait makes no NameNode active. */
function withManualPromotion(remedy: Remedy, successor: RoleState | undefined): Remedy {
  if (!remedy.transient) return remedy;
  if (remedy.command !== undefined) return { ...remedy, transient: false };
  return act(`${remedy.nextStep} Then promote ${successor?.id ?? 'a NameNode'}.`);
}

export function noActive(
  cluster: Cluster,
  ensemble: Ensemble | undefined,
  { nameNode: successor, blockage: blocker }: Promotion,
): readonly Concern[] {
  const nameNodes = cluster.ofKind('namenode');
  const absences = nameNodes.flatMap((each) => absenceOf(cluster, each) ?? []);
  const unknown = absences.filter(({ level }) => level === 'unknown');
  if (unknown.length > 0) return [unverified('no-active', 'unknown', problemsText(unknown))];
  // A process that is paused or cut off may still consider itself active.
  const silent = nameNodes.filter(({ answers, state }) => !answers && state !== 'dead' && state !== 'stopped');
  const standbys = nameNodes.filter(({ id }) => !absences.some(({ role }) => role === id));
  const states = [problemsText(absences), standbys.length > 0 && `standby: ${idsOf(standbys)}`].filter(Boolean);
  const { lockHolder, electionUnreadable } = cluster.service;
  const holder = silent.find(({ id }) => id === lockHolder?.id);
  // The ZKFC of a NameNode that runs but cannot be reached may keep the lock indefinitely.
  const awaited =
    ensemble === undefined || electionUnreadable !== undefined
      ? silent[0]
      : holder?.state === 'running'
        ? holder
        : undefined;
  const obstacle = blocker ?? absences.find(({ role }) => role === awaited?.id);
  const lost = absences.find(({ role }) => role === cluster.service.breadcrumb);
  const summary = silent.length === 0 ? 'no NameNode is active' : 'no active NameNode answers';
  const isManual = obstacle === undefined && ensemble === undefined && successor !== undefined;
  const remedyOf = (): Remedy => {
    if (obstacle !== undefined)
      return ensemble === undefined ? withManualPromotion(obstacle.remedy, successor) : obstacle.remedy;
    if (!isManual) return waitForElection(cluster, successor, 'for the failover');
    if (cluster.isWatched) return advise('no-active/manual');
    // haadmin refuses if it cannot ask another NameNode. Here each of those is known to have exited.
    const force = nameNodes.every(({ answers }) => answers) ? '' : ' --forceactive';
    return act(
      `Promote ${successor.id}.`,
      cluster.haadmin(`-transitionToActive${force} ${shellWord(cluster.configuredId(successor))}`),
    );
  };
  const rootCauses = blocker?.rootCauses ?? (isManual ? [] : (obstacle ?? lost)?.remedy.causes) ?? [];
  const pending =
    obstacle === undefined && rootCauses.length === 0 && !cluster.isWatched ? ['a promotion is pending'] : [];
  const concern: Concern = {
    id: 'no-active',
    level: 'failed',
    roles: nameNodes.map(({ id }) => id),
    summary,
    impact: summary,
    rootCauses,
    otherCauses: blocker?.otherCauses ?? (isManual ? ['failover is manual'] : pending),
    evidence: `${states.join('; ')}.`,
    condition: isManual ? 'no-active/manual' : undefined,
    remedy: remedyOf(),
    blocksWrites: true,
  };
  if (blocker !== undefined) return [concern];
  // Whether its ZKFC gives up the lock shows only once ZooKeeper has elected a leader.
  if (ensemble?.hasLeader === false && electionUnreadable !== undefined && awaited !== undefined)
    return [
      { ...concern, level: 'degraded' },
      unverified('lock-mismatch', 'unknown', `${awaited.id} does not answer, and the lock could not be read`),
    ];
  if (holder === undefined) return [concern];
  const isPaused = holder.state === 'paused';
  if (!isPaused && isUsable(linkProblem(cluster, CLIENTS, holder))) return [concern];
  // Nothing is known to prevent a takeover from it, but what it has written cannot be checked.
  return [
    { ...concern, level: 'degraded' },
    unverified('edits-gap', 'unknown', `${holder.id} holds the lock but is ${isPaused ? 'paused' : 'unreachable'}`),
  ];
}

/** An active without a breadcrumb: ZooKeeper has lost its data, and refuses the clients that have seen more. */
function lostElection(cluster: Cluster): Repair | undefined {
  const { lockHolder, breadcrumb } = cluster.service;
  const refused = cluster.ofKind('zkfc').filter(({ inElection, hasSession }) => inElection && hasSession === false);
  if (lockHolder !== undefined || breadcrumb !== undefined || refused.length === 0) return undefined;
  const command = `stop ${refused.map(({ id }) => id).join(' ')}`;
  return act(`Stop ${idsOf(refused)}, because ZooKeeper has lost the election's data.`, command);
}

function lockConcerns(cluster: Cluster, active: RoleState, ensemble: Ensemble): readonly Concern[] {
  if (!ensemble.hasLeader) return [];
  const { lockHolder, electionUnreadable, isLockHeld } = cluster.service;
  // A ZKFC leaves the election if its NameNode is active without the lock, so a hidden lock is the active's.
  const isHidden = cluster.isWatched && electionUnreadable?.closed === true;
  if (electionUnreadable !== undefined && !isHidden)
    return [unverified('lock-mismatch', 'unknown', `the lock could not be read (${electionUnreadable.why})`)];
  const control = controllerProblem(cluster, active, ensemble, true);
  if (isHidden ? isLockHeld === false : lockHolder?.id !== active.id) {
    const evidence = lockHolder === undefined ? 'The lock is free.' : `The ZKFC of ${lockHolder.id} holds the lock.`;
    const remedy =
      control?.level === 'failed'
        ? control.remedy
        : (lostElection(cluster) ?? waitForElection(cluster, active, 'for the election to settle'));
    const problem = problemOf(active, 'degraded', '{} {is|are} active without the lock', evidence, remedy);
    const concerns = concernOf('lock-mismatch', [problem], { condition: 'lock-mismatch' });
    if (lockHolder === undefined || lockHolder.id !== cluster.service.breadcrumb) return concerns;
    // Its outcome also depends on faults that have ended since it began.
    return [...concerns, unverified('lock-mismatch', 'unknown', `the promotion of ${lockHolder.id} has already begun`)];
  }
  if (control?.level === 'unknown' && (cluster.isWatched || isUnreported(cluster.zkfcOf(active))))
    return concernOf('slow-detection', [control]);
  const names = { active: active.id, zkfc: cluster.zkfcOf(active)?.id };
  const detail = control?.remedy.condition && observedCondition(CONDITIONS['slow-detection'], names).consequence;
  return riskOf('slow-detection', [control], { names, detail });
}

/** Ambari and Cloudera Manager also warn at twice the configured limits. */
function checkpointConcerns(cluster: Cluster, active: RoleState): readonly Concern[] {
  const { checkpoint } = active;
  const config = active.config?.namenode;
  if (checkpoint === undefined || config === undefined)
    return [unverified('checkpoint-overdue', 'unknown', `the checkpoints of ${active.id} could not be read`)];
  const nameNodes = cluster.ofKind('namenode');
  const broken = nameNodes.flatMap((each) => {
    if (!each.failedDirectories?.length) return [];
    const listed = `NameDirStatuses of ${each.id} lists ${each.failedDirectories.join(', ')}.`;
    const step = advise('name-directory-failed', `logs ${each.id}`);
    return dueToDisk(cluster, each, problemOf(each, 'degraded', '{} {has|have} a failed name directory', listed, step));
  });
  const ageMs = cluster.nowMs - checkpoint.atMs;
  // No checkpoint is due for the time in which the cluster was stopped.
  const runningMs = Math.min(ageMs, active.uptimeMs ?? Infinity);
  const graceMs = config.checkpointCheckMs + Math.max(0, config.rollPeriodMs) + config.tailPeriodMs;
  const isOverdue =
    runningMs > 2 * config.checkpointPeriodMs + graceMs ||
    (checkpoint.txnsSince > 2 * config.checkpointTxns && runningMs > graceMs);
  const evidence = `The image of ${active.id} is ${durationText(ageMs)} and ${checkpoint.txnsSince} transactions old.`;
  const standby = nameNodes.find((each) => each !== active) ?? active;
  const remedy = advise('no-checkpoints', `logs ${standby.id}`);
  const overdue = isOverdue ? problemOf(active, 'degraded', 'a checkpoint is overdue', evidence, remedy) : undefined;
  return [...concernOf('checkpoint-overdue', [overdue]), ...concernOf('checkpoint-overdue', broken)];
}
