/** The verdict is the value of the requirements. Pure: all evidence is in the cluster's map and observed state. */
import { mappedServices, type ClusterMap } from '../base/cluster-map.js';
import type { ClusterState } from '../observe/cluster-state.js';
import { all, answerOf } from '../takeover/tree.js';
import { Cluster } from './cluster.js';
import { concernsOf, successorsOf } from './concerns.js';
import { findingOf, unverifiedOf } from './findings.js';
import { judge, judgeTakeover, needOf, repeatFilter, type Judgement } from './judgement.js';
import { invalidFilesStep, Planner } from './next.js';
import { hasFailed, type Concern, type Need } from './problem.js';
import type { Readiness, Remedy } from './readiness.js';
import { setupConcerns } from './setup.js';
import { worldOf } from './world.js';

/** One nameservice. `need` is the tree whose value is its verdict, and `takeover` is a part of that. */
export interface Assessment {
  readonly cluster: Cluster;
  readonly need: Need;
  readonly takeover: Need | undefined;
  readonly judgements: readonly Judgement[];
}

function assessService(cluster: Cluster, state: ClusterState, isFirst: boolean): Assessment {
  const [planner, filter] = [new Planner(cluster), repeatFilter()];
  const judged = (some: readonly Concern[]): readonly Judgement[] => some.flatMap((it) => filter(judge(planner, it)));
  const { before, takeover, after } = concernsOf(cluster, state);
  const parts = [...before.flatMap(needOf), ...(takeover ? [takeover] : []), ...after.flatMap(needOf)];
  const mistakes = isFirst ? setupConcerns(state, parts.some(hasFailed)) : [];
  const judgements = [...judged(mistakes)];
  // Of a cluster that has yet to run, the user knows that its daemons are down.
  if (mistakes.length === 0 || !state.isByHand || state.active !== undefined)
    judgements.push(...judged(before), ...(takeover ? judgeTakeover(planner, takeover, filter) : []), ...judged(after));
  return { cluster, need: all('ready', [], ...mistakes.flatMap(needOf), ...parts), takeover, judgements };
}

/** Throws LabError `USAGE` for an unknown name. */
export function assessServices(map: ClusterMap, state: ClusterState, nameservice?: string): readonly Assessment[] {
  const names = nameservice === undefined ? mappedServices(map).map((each) => each.nameservice) : [nameservice];
  return names.map((name, index) => assessService(new Cluster(map, state, name, worldOf), state, index === 0));
}

/** The first finding is the headline. Among risks, that is one which stops writes, or else one with a definite step. */
function urgencyOf({ standing, concern, step, planner }: Judgement): number {
  if (concern.isSetup) return 5;
  const isDefinite = planner.cluster.isWatched || (step.kind !== 'inspect' && step.kind !== 'advise');
  if (standing !== 'failed') return concern.blocksWrites ? 3 : Number(isDefinite);
  // `dfsadmin -safemode enter` reaches every NameNode, and the one that rejects the writes comes first.
  return concern.id === 'standby-safe-mode' && planner.cluster.active?.safeModeReason === 'manual' ? 2 : 4;
}

/** The step of the headline. Waiting or reading a log yields to the end of a fault that may be the reason. */
function nextOf(state: ClusterState, head: Judgement, doubts: readonly Judgement[]): Remedy | undefined {
  const { step, concern, problems, planner } = head;
  const isPassive = step.kind === 'wait' || step.kind === 'inspect' || step.kind === 'none';
  // The requirements of a failover consider every fault. The rules for a heartbeat or a transition do not.
  const roles = concern.id === 'no-active' && step.kind === 'wait' ? [] : problems.map(({ role }) => role);
  const ofDoubt = doubts.find(({ step }) => step.command !== undefined && step.kind !== 'inspect')?.step;
  const chosen = (isPassive ? (ofDoubt ?? planner.suspectsOf(roles)) : undefined) ?? step;
  const first = chosen.command === undefined || concern.isSetup ? chosen : (invalidFilesStep(state) ?? chosen);
  return first.kind === 'none' ? undefined : planner.remedyOf(first);
}

/** Without `nameservice`, the verdict is that of the least ready one. Throws LabError `USAGE` for an unknown name. */
export const assessReadiness = (map: ClusterMap, state: ClusterState, nameservice?: string): Readiness =>
  readinessFrom(assessServices(map, state, nameservice), state);

export function readinessFrom(services: readonly Assessment[], state: ClusterState): Readiness {
  const judged = services.flatMap(({ judgements }) => judgements);
  const [doubts = [], unchecked = []] = ['unknown', 'unchecked'].map((it) => judged.filter((j) => j.standing === it));
  const found = judged.filter(({ standing }) => standing === 'failed' || standing === 'degraded');
  // In a federation, a nameservice that is down comes before one that could not fail over.
  const isDown = ({ planner }: Judgement): number => Number(planner.cluster.actives.length === 0);
  found.sort((a, b) => urgencyOf(b) - urgencyOf(a) || isDown(b) - isDown(a));
  const answer = answerOf(all('ready', [], ...services.map(({ need }) => need)));
  const isInDoubt = answer === 'maybe' && !found[0]?.concern.isSetup;
  const head = doubts.find(({ step }) => isInDoubt && step.kind !== 'none') ?? found[0];
  const next = head && nextOf(state, head, doubts);
  return {
    verdict: ({ no: 'not-ready', maybe: 'unknown', yes: found.length > 0 ? 'at-risk' : 'ready' } as const)[answer],
    findings: found.map((each) => findingOf(each, found)),
    unverified: [...doubts, ...unchecked].map(unverifiedOf),
    ...(next && { next }),
    successors: services.flatMap(({ cluster, takeover }) => successorsOf(cluster, takeover).map(({ id }) => id)),
  };
}
