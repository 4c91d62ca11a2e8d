/** The state of the active role: whether exactly one NameNode has it, serves clients, and would give it up promptly. */
import { serves } from '../base/cluster-map.js';
import { PROBE } from '../base/reachability.js';
import { durationText } from '../base/duration.js';
import { shellWord } from '../base/shell-word.js';
import { conditionOf } from '../conditions/catalogue.js';
import type { RoleState } from '../observe/cluster-state.js';
import { isDown } from '../observe/lab-facts.js';
import { all, condition } from '../takeover/tree.js';
import type { Cluster } from './cluster.js';
import { CONDITIONS } from './conditions.js';
import { activeDataNodeConcerns } from './data-nodes.js';
import { dueToDisk, holdProblems, linkProblems, restartStep } from './infrastructure.js';
import { commitConcerns } from './journal.js';
import { sessionConcerns, toAvoidFencing } from './meanings.js';
import {
  CLUSTER,
  concernOf,
  hasFailed,
  isUsable,
  problemOf,
  problemsBehind,
  riskOf,
  statementsText,
  unverified,
} from './problem.js';
import type { Concern, Meaning, Problems } from './problem.js';
import { majorityOf } from './quorum.js';
import { act, advise, idsOf, inspecting, repairOf, withPurpose, type Repair } from './repair.js';
import { safeModeProblems } from './safe-mode.js';
import { isUnreported } from './standby.js';
import { rpcProblems, waitForElection } from './watched.js';

export function activeConcerns(cluster: Cluster): readonly Concern[] {
  const { active, actives, map } = cluster;
  if (active === undefined) return actives.length === 0 ? noActive(cluster) : twoActives(cluster);
  const refusals = [
    ...holdProblems(cluster, active, 'unresponsive'),
    ...safeModeProblems(cluster, active),
    ...rpcProblems(active),
    ...supersededProblems(cluster, active),
  ];
  return [
    ...concernOf('active-rejects-writes', refusals, {
      names: { namenode: active.id },
      ...(refusals.some(hasFailed) && { limit: 'degraded', blocksWrites: true }),
    }),
    ...activeDataNodeConcerns(cluster, active),
    ...(map.automaticFailover ? lockConcerns(cluster, active) : []),
    ...checkpointConcerns(cluster, active),
    ...commitConcerns(cluster, active),
  ];
}

/** After a forced transition and its undoing, the NameNode that holds the lock has an outdated epoch. */
function supersededProblems(cluster: Cluster, active: RoleState): Problems {
  const { id, grantedEpoch } = active;
  if (grantedEpoch === undefined || cluster.service.lockHolder?.id !== id) return [];
  const nodes = cluster.ofKind('journalnode');
  const newer = nodes.filter(({ promisedEpoch = '0' }) => BigInt(promisedEpoch) > BigInt(grantedEpoch));
  if (newer.length < majorityOf(nodes)) return [];
  const evidence = [
    `${id} has epoch ${grantedEpoch}, and ${idsOf(newer)} have promised a newer one.`,
    'Its reads can be stale.',
  ];
  const repair = restartStep(cluster, [active], `Restart ${id}.`);
  return problemOf(active, 'failed', '{} {has|have} an outdated epoch', evidence, repair, {
    condition: 'epoch-fenced',
  });
}

/** With JournalNodes, only the NameNode that opened the newest segment can still commit an edit. */
function twoActives(cluster: Cluster): readonly Concern[] {
  const segments = cluster.actives.flatMap(({ openSegment }) => (openSegment ? BigInt(openSegment.firstTxid) : []));
  const isKnown = !cluster.isWatched && segments.length === cluster.actives.length;
  const stale = cluster.actives.filter((_, at) => isKnown && segments.some((first) => first > (segments[at] ?? 0n)));
  const sentence = `Restart ${idsOf(stale)}, which the JournalNodes no longer accept as the writer.`;
  const repair = stale.length > 0 ? restartStep(cluster, stale, sentence) : advise('two-actives');
  const problems = cluster.actives.flatMap((each) =>
    problemOf(each, 'failed', '{} {is|are} active at the same time', `${each.id} reports the state active.`, repair),
  );
  return concernOf('two-actives', problems);
}

/** The last step of every plan where failover is manual. */
function promotionProblems(cluster: Cluster): Problems {
  const { needs, world } = cluster;
  const [successor] = world.successors.filter((it) => ![needs.election(it), needs.promotion(it)].some(hasFailed));
  // haadmin refuses if it cannot ask another NameNode. Here each of those is known to have exited.
  const force = cluster.ofKind('namenode').every(({ answers }) => answers) ? '' : ' --forceactive';
  const command =
    successor && cluster.haadmin(`-transitionToActive${force} ${shellWord(cluster.configuredId(successor))}`);
  const repair =
    cluster.isWatched || !successor ? advise('no-active/manual') : act(`Promote ${successor.id}.`, command);
  return problemOf(CLUSTER, 'failed', 'failover is manual', '', { ...repair, kind: 'promote' });
}

/** The nameservice is named if another has an active. The text is short, to leave room for the causes in 80 columns. */
function vacancyText({ everyRole, map: { nameservice } }: Cluster, isAnySilent: boolean): string {
  if (everyRole.some((role) => role.answers && role.haState === 'ACTIVE' && !serves(role, nameservice)))
    return isAnySilent ? `no active of ${nameservice} answers` : `${nameservice} has no active`;
  return isAnySilent ? 'no active NameNode answers' : 'no NameNode is active';
}

/** Its causes are those that keep every NameNode from becoming active. What they need only afterwards is none. */
function noActive(cluster: Cluster): readonly Concern[] {
  const { needs, world, service } = cluster;
  const nameNodes = cluster.ofKind('namenode');
  const absenceOf = (each: RoleState | undefined): Problems => (each ? problemsBehind(needs.standby(each)) : []);
  const absences = nameNodes.flatMap((each) => absenceOf(each).slice(0, 1));
  const unknown = absences.filter(({ level }) => level === 'unknown');
  if (unknown.length > 0) return concernOf('no-active', unknown);
  // A process that is paused or cut off may still consider itself active.
  const silent = nameNodes.filter((each) => !each.answers && !isDown(each));
  const summary = vacancyText(cluster, silent.length > 0);
  const states = [statementsText(absences), cluster.standbys.length > 0 && `standby: ${idsOf(cluster.standbys)}`];
  const meaning: Meaning = {
    title: summary,
    summary,
    roles: nameNodes.map(({ id }) => id),
    evidence: `${states.filter(Boolean).join('; ')}.`,
    condition: 'no-active',
    blocksWrites: true,
    isOverview: true,
  };
  const takeover = needs.takeover('active');
  if (!world.isAutomatic && nameNodes.length > 1) {
    const need = all('promoted', [], takeover, condition('requested', [], promotionProblems(cluster)));
    return [{ id: 'no-active', need, ...meaning, ...(!hasFailed(takeover) && { condition: 'no-active/manual' }) }];
  }
  const isUnfenced = cluster.standbys.some((each) => hasFailed(needs.fencing(each)));
  const purpose: Meaning['purpose'] = (cause) => (isUnfenced ? toAvoidFencing(cluster, cause) : undefined);
  if (hasFailed(takeover)) return [{ id: 'no-active', need: takeover, ...meaning, purpose }];
  const holder = silent.find(({ id }) => id === service.lockHolder?.id);
  // The ZKFC of a NameNode that runs but cannot be reached may keep the lock indefinitely.
  const awaited = service.electionUnreadable ? silent[0] : holder?.state === 'running' ? holder : undefined;
  const wait = waitForElection(cluster, cluster.standbys[0], 'for the failover');
  const pending = problemOf(CLUSTER, 'failed', 'a promotion is pending', '', wait);
  const lost = absenceOf(awaited ?? world.former);
  const doubt = holderDoubt(cluster, holder, awaited);
  const limit = doubt.length > 0 ? 'degraded' : undefined;
  const repair = awaited === undefined ? wait : undefined;
  return [...concernOf('no-active', lost.length > 0 ? lost : pending, { ...meaning, repair, limit }), ...doubt];
}

/** Nothing is known to prevent a takeover from a NameNode that does not answer, but it may not be needed either. */
function holderDoubt(cluster: Cluster, holder?: RoleState, awaited?: RoleState): readonly Concern[] {
  // Whether its ZKFC gives up the lock shows only once ZooKeeper has elected a leader.
  if (awaited !== undefined && cluster.service.electionUnreadable !== undefined && !hasLeader(cluster))
    return unverified('lock-mismatch', `${awaited.id} does not answer, and the lock could not be read`);
  const isPaused = holder?.state === 'paused';
  if (holder === undefined || (!isPaused && linkProblems(cluster, PROBE, holder).every(isUsable))) return [];
  // What it has written cannot be checked.
  return unverified('edits-gap', `${holder.id} holds the lock but is ${isPaused ? 'paused' : 'unreachable'}`);
}

/** The lock can be read only through a leader that has a quorum. */
function hasLeader({ needs, world: { ensemble } }: Cluster): boolean {
  const [best] = needs.ensemble().parts;
  const isLed = ensemble.isFollowed || (best !== undefined && best.roles[0] === ensemble.leader?.id);
  return isLed && isUsable(needs.ensemble());
}

/** An active without a breadcrumb: ZooKeeper has lost its data, and refuses the clients that have seen more. */
function lostElection(cluster: Cluster): Repair | undefined {
  const { lockHolder, breadcrumb } = cluster.service;
  const refused = cluster.ofKind('zkfc').filter(({ inElection, hasSession }) => inElection && hasSession === false);
  if (lockHolder !== undefined || breadcrumb !== undefined || refused.length === 0) return undefined;
  return withPurpose(repairOf('stop', refused), ", because ZooKeeper has lost the election's data");
}

function lockConcerns(cluster: Cluster, active: RoleState): readonly Concern[] {
  if (!hasLeader(cluster)) return [];
  const { lockHolder, electionUnreadable, isLockHeld, breadcrumb } = cluster.service;
  // A ZKFC leaves the election if its NameNode is active without the lock, so a hidden lock is the active's.
  const isHidden = cluster.isWatched && electionUnreadable?.closed === true;
  if (electionUnreadable !== undefined && !isHidden)
    return unverified('lock-mismatch', `the lock could not be read (${electionUnreadable.why})`);
  const [release, zkfc] = [cluster.needs.release(active), cluster.zkfcOf(active)];
  if (isHidden ? isLockHeld === false : lockHolder?.id !== active.id) {
    const evidence = lockHolder === undefined ? 'The lock is free.' : `The ZKFC of ${lockHolder.id} holds the lock.`;
    const settling = lostElection(cluster) ?? waitForElection(cluster, active, 'for the election to settle');
    const phrase = '{} {is|are} active without the lock';
    const concerns = riskOf(
      'lock-mismatch',
      problemOf(active, 'failed', phrase, evidence, settling, { requires: release }),
    );
    if (lockHolder === undefined || lockHolder.id !== breadcrumb) return concerns;
    // Its outcome also depends on faults that have ended since it began.
    return [...concerns, ...unverified('lock-mismatch', `the promotion of ${lockHolder.id} has already begun`)];
  }
  const isUnknown = release.level === 'unknown' && (cluster.isWatched || isUnreported(zkfc));
  const names = { active: active.id, zkfc: zkfc?.id };
  const [controller, session] = release.parts;
  const concerns: readonly Concern[] = [
    ...(controller?.level ? [{ id: 'slow-detection' as const, need: controller }] : []),
    ...(session ? sessionConcerns('slow-detection', session, cluster) : []),
  ];
  return concerns.map((concern) => {
    const isSpecific = concern.condition ?? problemsBehind(concern.need).some((each) => each.condition);
    const detail = isSpecific ? conditionOf(CONDITIONS['slow-detection'], names).consequence : undefined;
    return { ...concern, names, detail, limit: isUnknown ? 'unknown' : 'degraded' };
  });
}

/** Ambari and Cloudera Manager also warn at twice the configured limits. */
function checkpointConcerns(cluster: Cluster, active: RoleState): readonly Concern[] {
  const { checkpoint } = active;
  const config = active.config?.namenode;
  if (checkpoint === undefined || config === undefined)
    return unverified('checkpoint-overdue', `the checkpoints of ${active.id} could not be read`);
  const nameNodes = cluster.ofKind('namenode');
  const broken = nameNodes.flatMap((each) => {
    if (!each.failedDirectories?.length) return [];
    const listed = `NameDirStatuses of ${each.id} lists ${each.failedDirectories.join(', ')}.`;
    const step = inspecting(advise('name-directory-failed', `logs ${each.id}`));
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
  const repair = inspecting(advise('no-checkpoints', `logs ${standby.id}`));
  const overdue = isOverdue ? problemOf(active, 'degraded', 'a checkpoint is overdue', evidence, repair) : [];
  return [...concernOf('checkpoint-overdue', overdue), ...concernOf('checkpoint-overdue', broken)];
}
