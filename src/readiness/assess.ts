/** The verdict is the value of the requirements. Pure: all evidence is in the cluster's map and observed state. */
import { mappedServices, type ClusterMap } from '../base/cluster-map.js';
import type { ClusterState } from '../observe/cluster-state.js';
import { all, answerOf } from '../takeover/tree.js';
import { Cluster } from './cluster.js';
import { concernsOf, successorsOf } from './concerns.js';
import { findingOf, unverifiedOf } from './findings.js';
import { judge, judgeTakeover, needOf, withHeadline, withoutRepeats, type Judgement } from './judgement.js';
import { invalidFilesStep, Planner } from './next.js';
import { hasFailed, type Need } from './problem.js';
import type { Readiness, Remedy } from './readiness.js';
import { setupConcerns } from './setup.js';
import { worldOf } from './world.js';

/** One nameservice. `need` is the tree whose value is its verdict. */
export interface Assessment {
  readonly cluster: Cluster;
  readonly planner: Planner;
  readonly need: Need;
  readonly takeover: Need | undefined;
  readonly judgements: readonly Judgement[];
}

function assessService(cluster: Cluster, state: ClusterState, isFirst: boolean): Assessment {
  const planner = new Planner(cluster);
  const { before, takeover, after } = concernsOf(cluster, state);
  const parts = [...before.flatMap(needOf), ...(takeover ? [takeover] : []), ...after.flatMap(needOf)];
  const mistakes = isFirst ? setupConcerns(state, parts.some(hasFailed)) : [];
  const judged = (some: typeof before): readonly Judgement[] => some.map((each) => judge(cluster, planner, each));
  const need = all('ready', [], ...mistakes.flatMap(needOf), ...parts);
  // Of a cluster that has yet to run, the user knows that its daemons are down.
  if (mistakes.length > 0 && state.isByHand && state.active === undefined)
    return { cluster, planner, need, takeover, judgements: judged(mistakes) };
  const ofTakeover = takeover ? judgeTakeover(cluster, planner, takeover) : [];
  const stated = withoutRepeats(cluster, planner, [
    ...judged([...mistakes, ...before]),
    ...ofTakeover,
    ...judged(after),
  ]);
  return { cluster, planner, need, takeover, judgements: takeover ? withHeadline(planner, takeover, stated) : stated };
}

/** Throws LabError `USAGE` for an unknown name. */
export function assessServices(map: ClusterMap, state: ClusterState, nameservice?: string): readonly Assessment[] {
  const names = nameservice === undefined ? mappedServices(map).map((each) => each.nameservice) : [nameservice];
  return names.map((name, index) => assessService(new Cluster(map, state, name, worldOf), state, index === 0));
}

type Item = Judgement & Pick<Assessment, 'cluster' | 'planner'> & { readonly blocksPromotion: boolean };

function itemsOf({ cluster, planner, judgements }: Assessment): readonly Item[] {
  const vacancy = judgements.find(({ concern }) => concern.id === 'no-active' && concern.isOverview);
  return judgements.map((each) => {
    const isBlocker = each !== vacancy && each.causes.some((cause) => vacancy?.causes.includes(cause));
    return { ...each, cluster, planner, blocksPromotion: isBlocker && each.standing === 'not-ready' };
  });
}

const isCommand = ({ step }: Judgement): boolean => step.command !== undefined && step.kind !== 'inspect';

/** The first finding is the headline. Among risks, that is one which stops writes, or else one with a definite step. */
function urgencyOf(item: Item): number {
  const { standing, concern, step, cluster } = item;
  if (concern.isSetup) return 4;
  if (standing !== 'not-ready')
    return concern.blocksWrites ? 2 : Number(step.kind !== 'inspect' && step.kind !== 'advise');
  // `dfsadmin -safemode enter` reaches every NameNode, and the one that rejects the writes comes first.
  return concern.id === 'standby-safe-mode' && cluster.active?.safeModeReason === 'manual'
    ? 1.5
    : 3 + Number(item.isHeadline === true || !item.concern.isOfTakeover) / 2;
}

/** The step of the headline. Waiting or reading a log yields to the end of a fault that may be the reason. */
function nextOf(state: ClusterState, head: Item | undefined, doubts: readonly Item[]): Remedy | undefined {
  if (head === undefined) return undefined;
  const { step, concern, problems, planner } = head;
  const isPassive = step.kind === 'wait' || step.kind === 'inspect' || step.kind === 'none';
  // The requirements of a failover consider every fault. The rules for a heartbeat or a transition do not.
  const roles = concern.id === 'no-active' && step.kind === 'wait' ? [] : problems.map(({ role }) => role);
  const chosen = (isPassive ? (doubts.find(isCommand)?.step ?? planner.suspectsOf(roles)) : undefined) ?? step;
  const first = chosen.command === undefined || concern.isSetup ? chosen : (invalidFilesStep(state) ?? chosen);
  return first.kind === 'none' ? undefined : planner.remedyOf(first);
}

/** Without `nameservice`, the verdict is that of the least ready one. Throws LabError `USAGE` for an unknown name. */
export function assessReadiness(map: ClusterMap, state: ClusterState, nameservice?: string): Readiness {
  const services = assessServices(map, state, nameservice);
  const items = services.flatMap(itemsOf);
  const having = (...standings: readonly Item['standing'][]): readonly Item[] =>
    items.filter(({ standing }) => standings.includes(standing));
  const found = having('not-ready', 'at-risk').toSorted((a, b) => urgencyOf(b) - urgencyOf(a));
  const doubts = having('unknown');
  const answer = answerOf(all('ready', [], ...services.map(({ need }) => need)));
  const verdict =
    answer === 'no' ? 'not-ready' : answer === 'maybe' ? 'unknown' : found.length > 0 ? 'at-risk' : 'ready';
  const doubt =
    verdict === 'unknown' && !found[0]?.concern.isSetup ? doubts.find(({ step }) => step.kind !== 'none') : undefined;
  const next = nextOf(state, doubt ?? found[0], doubts);
  return {
    verdict,
    findings: found.map(({ cluster, planner, blocksPromotion, ...each }) =>
      findingOf(each, planner.remedyOf(each.step), { nameservice: cluster.map.nameservice, blocksPromotion }),
    ),
    unverified: [
      ...doubts.map((each) => unverifiedOf(each, each.cluster.map.nameservice)),
      ...having('unchecked').map((each) => unverifiedOf(each, each.cluster.map.nameservice)),
    ],
    ...(next && { next }),
    successors: services.flatMap(({ cluster, takeover }) => successorsOf(cluster, takeover).map(({ id }) => id)),
  };
}
