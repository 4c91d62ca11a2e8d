/** Chooses the one step to take now. test/readiness/next follows it until the cluster is ready. */
import { isQuorum } from '../base/quorum.js';
import { rolesOf, type ClusterState, type RoleState } from '../observe/cluster-state.js';
import { isDown } from '../observe/lab-facts.js';
import { votingOf } from '../observe/voting.js';
import { causeKey, distinctCauses, healingOf, processCause, repairOf, type Repair } from './causes.js';
import type { Cluster } from './cluster.js';
import { causeBehind, wholeHostOf } from './hosts.js';
import { linkProblem, processProblem, startObstacle } from './infrastructure.js';
import { idsOf, isUsable, type Concern } from './problem.js';
import type { ReadinessFinding, Remedy, RootCause } from './readiness.js';
import { lacksEdits } from './storage-steps.js';
import { storageProblemOf } from './storage.js';

/** One fault has one cause and one step, which covers the whole host and the roles that the fault has made abort. */
export function withWholeStep(cluster: Cluster, concern: Concern): Concern {
  const { remedy, rootCauses } = concern;
  const { nextStep, command } = wholeStep(cluster, remedy);
  const widened = rootCauses?.map((cause) => wholeCause(cluster, cause));
  const sentence = nextStep.replace(/\.$/, () => `${remedy.purpose ?? ''}.`);
  return {
    ...concern,
    rootCauses: widened && distinctCauses(widened),
    remedy: { ...remedy, nextStep: command === 'heal' ? sentence + failingStartsText(cluster) : sentence, command },
  };
}

/** A bare `heal` starts every dead role, and exits with 1 if one of them fails. Its other repairs remain. */
function failingStartsText(cluster: Cluster): string {
  const failing = cluster.everyRole.filter(
    (role) => role.state === 'dead' && (lacksEdits(role) || storageProblemOf(cluster, role) !== undefined),
  );
  return failing.length === 0 ? '' : ` The command may fail to start ${idsOf(failing)}.`;
}

/** The cause as it is reported and repaired: that of the role's host, if all its roles share it. */
export function wholeCause(cluster: Cluster, cause: RootCause): RootCause {
  const host = revivableHost(cluster, cause);
  return host === undefined ? cause : { type: 'host', target: host, summary: `${host} is ${cause.type}` };
}

function wholeStep(cluster: Cluster, remedy: Repair): Remedy {
  const type = remedy.causes?.[0]?.type;
  if (remedy.isSpecial || type === undefined || type === 'storage') return remedy;
  const causes = remedy.causes?.filter((each) => each.type === type) ?? [];
  if (remedy.command === 'heal' || type === 'host') return remedy;
  const aborted = abortedBy(cluster, causes);
  if (type === 'fault') return withRestarts(cluster, remedy, causes, aborted);
  const targets = causes.map((cause) => processCause(type, revivableHost(cluster, cause) ?? cause.target));
  if (type === 'down') {
    // A ZKFC is not started with ZooKeeper, because it needs a znode that cannot be read until then.
    const nameNodes = aborted.filter(({ kind }) => kind === 'namenode');
    return repairOf(type, [...targets, ...nameNodes.map(({ id }) => processCause(type, id))]);
  }
  const step = repairOf(type, targets);
  // A NameNode that was replaced while it was frozen aborts, and `heal` starts it again.
  const mayAbort = cluster
    .ofKind('namenode')
    .some(({ id, host }) => targets.some((it) => [id, host].includes(it.target)));
  return mayAbort && cluster.active !== undefined
    ? { ...step, command: 'heal' }
    : withRestarts(cluster, step, causes, aborted);
}

/** Whether nothing but these causes keeps a role that is down from running. */
function needsOnly(cluster: Cluster, role: RoleState, causes: readonly RootCause[]): boolean {
  const { causes: needed, isSpecial } = processProblem(cluster, role)?.remedy ?? {};
  const keys = causes.map(causeKey);
  return needed?.every((each) => keys.includes(causeKey(each)) && !(isSpecial && each.type === 'down')) === true;
}

const abortedBy = (cluster: Cluster, causes: readonly RootCause[]): readonly RoleState[] =>
  cluster.roles.filter((role) => role.exit && startObstacle(cluster, role) && needsOnly(cluster, role, causes));

/** A bare `heal` also starts dead roles. It is the step if it would undo nothing else. */
function withRestarts(
  cluster: Cluster,
  step: Remedy,
  causes: readonly RootCause[],
  aborted: readonly RoleState[],
): Remedy {
  const covered = [...causes.map(({ target }) => target), ...aborted.map(({ id }) => id)];
  const broken = cluster.everyRole.filter(({ state }) => state === 'dead' || state === 'paused');
  const isAll = [...cluster.faults, ...broken].every(({ id }) => covered.includes(id));
  if (!isAll || aborted.length === 0 || aborted.some(({ state }) => state !== 'dead')) return step;
  return { ...step, nextStep: step.nextStep.replace(/\.$/, ` and start ${idsOf(aborted)}.`), command: 'heal' };
}

/** The host that shares this role's fate, if one command can bring all its roles back. */
function revivableHost(cluster: Cluster, cause: RootCause): string | undefined {
  const host = wholeHostOf(cluster, cause);
  if (host === undefined || cause.type === 'paused') return host;
  const own = cluster.roles.filter((role) => role.host === host);
  const starts = own.map(({ id }) => processCause('down', id));
  const canStart = (role: RoleState): boolean =>
    needsOnly(cluster, role, starts) && (role.kind !== 'zkfc' || findsElection(cluster, role));
  return own.every(canStart) ? host : undefined;
}

/** A ZKFC exits unless it reaches a quorum and its znode. Any ZKFC that has run is evidence of the znode. */
function findsElection(cluster: Cluster, zkfc: RoleState): boolean {
  const serves = (server: RoleState): boolean =>
    (server.answers || server.host === zkfc.host) && isUsable(linkProblem(cluster, zkfc, server, { isNew: true }));
  const hasRun = cluster.ofKind('zkfc').some(({ state, exit }) => state !== 'stopped' && exit === undefined);
  return hasRun && isQuorum(votingOf(cluster.ofKind('zookeeper')), serves);
}

/** A role that is down cannot be started while its host's own files are invalid, so they are repaired first. */
export function invalidFilesStep({ differingHosts = [], hosts }: ClusterState): Remedy | undefined {
  const blocked = differingHosts.find(
    ({ host, error }) => error !== undefined && hosts.some(({ name, roles }) => name === host && roles.some(isDown)),
  );
  if (blocked === undefined) return undefined;
  const { host, keys, files } = blocked;
  return { nextStep: `Correct ${[...keys, ...files].join(', ')} in ${host}'s own files.`, transient: false };
}

const repairs = ({ command }: Remedy): boolean => command !== undefined && !command.startsWith('logs ');

type Step = Remedy & Pick<ReadinessFinding, 'id'> & Partial<Pick<ReadinessFinding, 'nameservice' | 'blocksPromotion'>>;

/** A manual promotion that has to wait is not yet the step. */
function waitBeforePromotion([first, ...others]: readonly Step[]): Step | undefined {
  if (first?.id !== 'no-active' || first.command !== undefined) return undefined;
  return others.find((each) => each.blocksPromotion && each.transient && each.nameservice === first.nameservice);
}

/** Both lists have the most urgent first. */
export function nextOf(state: ClusterState, findings: readonly Step[], doubts: readonly Step[]): Remedy | undefined {
  const steps = [...findings, ...doubts];
  // Waiting for a failover is no advice while a fault puts its outcome in doubt.
  const isAwaited = steps[0]?.id === 'no-active' && steps[0].transient;
  const first = (isAwaited ? doubts.find(repairs) : waitBeforePromotion(steps)) ?? steps[0];
  if (first === undefined) return undefined;
  const { faults = [] } = state;
  const lasting = faults.filter(({ untilMs }) => untilMs === undefined);
  const healing =
    lasting.length > 0 ? healingOf(lasting.map((it) => causeBehind({ roles: rolesOf(state), faults }, it))) : undefined;
  // The rules for a failover consider every fault. Those for an election or a heartbeat do not.
  const mayNotEnd = first.transient && first.id !== 'no-active' && healing !== undefined;
  const isEnough = repairs(first) || first.needsDecision === true || (first.transient && !mayNotEnd);
  // A standby reads its next edits once the roll has ended.
  const roll =
    first.id === 'standby-lag' ? doubts.find(({ id, transient }) => id === 'edits-gap' && transient) : undefined;
  const { nextStep, command, transient, needsDecision, cure } = isEnough
    ? first
    : (steps.find(repairs) ?? healing ?? roll ?? first);
  return nextStep === ''
    ? undefined
    : { nextStep, command, transient, ...(needsDecision && { needsDecision }), ...(cure && { cure }) };
}
