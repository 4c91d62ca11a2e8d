/** Chooses the one step to take now. test/readiness/next follows it until the cluster is ready. */
import type { FaultInForce } from '../base/fault.js';
import type { ClusterState } from '../observe/cluster-state.js';
import { isDown } from '../observe/lab-facts.js';
import { faultCause, processCause, repairOf } from './causes.js';
import type { Cluster } from './cluster.js';
import { startObstacle } from './infrastructure.js';
import type { Concern } from './problem.js';
import type { FindingId, Remedy } from './readiness.js';
import { storageProblemOf } from './storage.js';

/**
 * A step that restores the JournalNodes' quorum also starts the NameNodes that aborted for the lack of it. A ZKFC is
 * not started with ZooKeeper, because it needs a znode that cannot be read until then.
 */
export function withDependents(cluster: Cluster, concern: Concern): Concern {
  const { causes = [] } = concern.remedy;
  if (causes.length === 0 || causes.some(({ type }) => type !== 'down')) return concern;
  const starts = (id: string): boolean => causes.some(({ target }) => target === id);
  const dependents = cluster.roles.filter((role) => {
    if (role.kind !== 'namenode' || role.exit === undefined || starts(role.id) || storageProblemOf(cluster, role))
      return false;
    return startObstacle(cluster, role)?.remedy.causes?.every(({ type, target }) => type === 'down' && starts(target));
  });
  if (dependents.length === 0) return concern;
  const { nextStep, command } = repairOf('down', [...causes, ...dependents.map(({ id }) => processCause('down', id))]);
  return { ...concern, remedy: { ...concern.remedy, nextStep, command } };
}

/** A role that is down cannot be started while its host's own files are invalid, so they are repaired first. */
export function invalidFilesStep({ differingHosts = [], hosts }: ClusterState): Remedy | undefined {
  const blocked = differingHosts.find(
    ({ host, error }) => error !== undefined && hosts.some(({ name, roles }) => name === host && roles.some(isDown)),
  );
  if (blocked === undefined) return undefined;
  const nextStep = `Correct ${blocked.host}'s own files, or discard all hosts' own files and the --set values.`;
  return { nextStep, command: 'up --reset', transient: false };
}

const repairs = ({ command }: Remedy): boolean => command !== undefined && !command.startsWith('logs ');

/** `steps` are those of the findings and doubts, the most urgent first. */
export function nextOf(
  faults: readonly FaultInForce[],
  steps: readonly (Remedy & { readonly id: FindingId })[],
): Remedy | undefined {
  const [first] = steps;
  if (first === undefined) return undefined;
  const lasting = faults.filter(({ untilMs }) => untilMs === undefined);
  const healing = lasting.length > 0 ? repairOf('fault', lasting.map(faultCause)) : undefined;
  // The rules for a failover consider every fault. Those for an election or a heartbeat do not.
  const mayNotEnd = first.transient && first.id !== 'no-active' && healing !== undefined;
  const isEnough = repairs(first) || first.needsDecision === true || (first.transient && !mayNotEnd);
  const { nextStep, command, transient, needsDecision } = isEnough ? first : (steps.find(repairs) ?? healing ?? first);
  return nextStep === '' ? undefined : { nextStep, command, transient, ...(needsDecision && { needsDecision }) };
}
