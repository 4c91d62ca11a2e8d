/** Mistakes and gaps in the hosts' files, which come before every other step, and the steps of a build by hand. */
import { type ClusterState, rolesOf, type SetupProblem } from '../observe/cluster-state.js';
import { isDown } from '../observe/lab-facts.js';
import type { Cluster } from './cluster.js';
import { knownCondition } from './conditions.js';
import { CLUSTER, concernOf, problemOf, type Concern } from './problem.js';
import type { FindingId, Remedy } from './readiness.js';
import { act, type Repair } from './repair.js';

/** The finding that the failure of each reader causes. */
const IDS: Readonly<Record<SetupProblem['reader'], FindingId>> = {
  zookeeper: 'zookeeper-degraded',
  journalnode: 'journal-degraded',
  namenode: 'no-standby',
  zkfc: 'standby-zkfc',
  datanode: 'datanodes-unregistered',
  client: 'client-config',
};

/** A `pending` setting is due once the cluster runs as far as it is configured. */
function dueProblem(state: ClusterState): SetupProblem | undefined {
  const { setupProblems = [] } = state;
  const runs = !rolesOf(state).some(({ kind, answers }) => kind === 'namenode' && !answers);
  return setupProblems.find(({ effect }) => effect !== 'harmless' && (effect !== 'pending' || runs));
}

/** The files themselves only put a failover at risk. `hasFailed`: something else has failed already. */
export function setupConcerns(state: ClusterState, hasFailed: boolean): readonly Concern[] {
  const problem = dueProblem(state);
  if (problem === undefined) return [];
  const { hosts, file, key, value, replaces, reader, summary, nextStep, command, typed } = problem;
  const edit = typed === undefined && command === undefined ? { hosts, file, key, value, replaces } : undefined;
  const repair = { ...act(nextStep, command), ...(typed && { typed }), ...(edit && { edit }) };
  const id = hasFailed && state.active === undefined ? 'no-active' : IDS[reader];
  return concernOf(id, problemOf(CLUSTER, hasFailed ? 'failed' : 'degraded', summary, '', repair), {
    roles: rolesOf(state).flatMap(({ id, host, kind }) => (kind === reader && hosts.includes(host) ? id : [])),
    condition: knownCondition(problem.condition) ?? 'invalid-configuration',
    names: { nameservice: state.nameservice },
    blocksWrites: state.active === undefined,
    isSetup: true,
  });
}

const START: Readonly<Partial<Record<Repair['kind'], (kind: string) => string>>> = {
  start: (kind) => (kind === 'zookeeper' ? 'zkServer.sh start' : `hdfs --daemon start ${kind}`),
  stop: (kind) => (kind === 'zookeeper' ? 'zkServer.sh stop' : `hdfs --daemon stop ${kind}`),
  restart: (kind) =>
    kind === 'zookeeper' ? 'zkServer.sh restart' : `hdfs --daemon stop ${kind}; hdfs --daemon start ${kind}`,
};

/** Apache's commands for a step. In a lab that is built by hand, they also replace those that halab would run. */
export function typedCommandsOf({ everyRole, isByHand }: Cluster, step: Repair): Pick<Remedy, 'typed'> {
  if (step.typed !== undefined) return { typed: step.typed };
  const [lineOf, targets] = [START[step.kind], step.targets?.map(({ id }) => id) ?? []];
  const typed = ['zookeeper', 'journalnode', 'namenode', 'zkfc', 'datanode']
    .flatMap((kind) => everyRole.filter((role) => role.kind === kind))
    .filter(
      (role) => (targets.includes(role.id) || targets.includes(role.host)) && (step.kind !== 'start' || isDown(role)),
    )
    .flatMap(({ host, kind }) => (lineOf ? { host, line: lineOf(kind) } : []));
  const all = step.onHost === undefined ? typed : [step.onHost];
  return isByHand && all.length > 0 ? { typed: all } : {};
}

/** `On m1, m2: zkServer.sh start` */
export function typedLines(typed: Remedy['typed'] = []): readonly string[] {
  const hostsOf = (line: string): readonly string[] => [
    ...new Set(typed.flatMap((it) => (it.line === line ? it.host : []))),
  ];
  return [...new Set(typed.map(({ line }) => line))].map((line) => `On ${hostsOf(line).join(', ')}: ${line}`);
}
