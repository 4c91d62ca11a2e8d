/** Why no NameNode becomes active. What would only keep it from serving afterwards, such as DataNodes, is no reason. */
import type { RoleState } from '../observe/cluster-state.js';
import { isDown } from '../observe/lab-facts.js';
import { causeKey, decisiveCauses, type Need, type Repair } from './causes.js';
import type { Cluster } from './cluster.js';
import { holdProblem, processProblem } from './infrastructure.js';
import { wholeCause } from './next.js';
import { concernOf, rankOf, type Concern } from './problem.js';
import type { RootCause } from './readiness.js';
import { absenceOf, asStandby, promotionObstacles } from './standby.js';
import type { Ensemble } from './zookeeper.js';

/** A Blockage is all that has to be repaired before a NameNode can be promoted. */
export interface Blockage {
  readonly concerns: readonly Concern[];
  readonly rootCauses: readonly RootCause[];
  readonly otherCauses: readonly string[];
  /** The first repair. */
  readonly remedy: Repair;
}

export interface Promotion {
  /** The NameNode that is closest to a promotion. */
  readonly nameNode: RoleState | undefined;
  readonly blockage: Blockage | undefined;
}

const hasFailed = ({ level }: Concern): boolean => level === 'failed';
const isLasting = ({ remedy }: Concern): boolean => !remedy.transient;
const needsStorage = ({ remedy }: Concern): boolean => remedy.causes?.[0]?.type === 'storage';

const needsOf = (concerns: readonly Concern[]): readonly Need[] =>
  concerns.map(({ need, rootCauses = [] }) => need ?? { members: [rootCauses], count: 1 });

/** A host that must return for one of its roles brings the others back too, which can make a cause irrelevant. */
function rootCausesOf(cluster: Cluster, concerns: readonly Concern[]): readonly RootCause[] {
  const needs = needsOf(concerns);
  const whole = (cause: RootCause): RootCause => wholeCause(cluster, cause);
  const byHost = needs.map(({ members, count }) => ({ members: members.map((causes) => causes.map(whole)), count }));
  const keys = decisiveCauses(byHost).map(causeKey);
  return decisiveCauses(needs).filter((cause) => keys.includes(causeKey(whole(cause))));
}

const otherCausesOf = (concerns: readonly Concern[]): readonly string[] =>
  concerns.flatMap(({ rootCauses = [], reason, summary }) => (rootCauses.length > 0 ? [] : (reason ?? summary)));

interface Circumstances {
  /** The NameNodes that can get a turn, the preferred one first. */
  readonly contenders: readonly RoleState[];
  /** The concerns of the JournalNodes and of ZooKeeper, in the order of their repair. */
  readonly quorums: readonly Concern[];
  readonly standbys: readonly Concern[];
}

/** The fencing methods fail whatever their target is. */
const cannotFenceAny = ({ id, rootCauses = [], keepsLock }: Concern): boolean =>
  id === 'fencing' && rootCauses.length === 0 && !keepsLock;

/**
 * What makes a standby abort once the former active is back and needs no fencing. The breadcrumb then names the
 * standby, which cannot be fenced either, so the former active does not get its turn. The same goes for a paused
 * standby whose ZKFC has not noticed that yet. A method that hangs is the obstacle itself, because it can begin before
 * the former active is back.
 */
function fatalObstacles(cluster: Cluster, standby: RoleState, ensemble: Ensemble | undefined): readonly Concern[] {
  const absent = concernOf('no-standby', [absenceOf(cluster, standby)]);
  const isUnnoticed = standby.state === 'paused' && cluster.zkfcOf(standby)?.inElection === true;
  if (absent.length > 0 && !isUnnoticed) return [];
  const { election, promotion } = asStandby(cluster, standby, ensemble);
  const failed = promotion.filter(hasFailed);
  const fatal = [...absent, ...failed.filter(({ id }) => id !== 'fencing')];
  if (election.some(hasFailed) || fatal.length === 0) return [];
  return failed.some(cannotFenceAny) ? fatal : failed.filter(({ keepsLock }) => keepsLock);
}

export function promotionOf(
  cluster: Cluster,
  ensemble: Ensemble | undefined,
  { contenders, quorums, standbys }: Circumstances,
): Promotion {
  // A manual promotion does no fencing, so every NameNode that runs has to answer first.
  const silent = cluster.ofKind('namenode').filter((it) => ensemble === undefined && !it.answers && !isDown(it));
  const unfenced = silent.flatMap((it) => concernOf('no-standby', [absenceOf(cluster, it)]));
  // A ZKFC can win the lock before it learns that its NameNode is no standby, and keeps it while its fencing hangs.
  const holder = cluster.role(cluster.service.lockHolder?.id);
  const awaiting = holder && absenceOf(cluster, holder) ? asStandby(cluster, holder, ensemble).promotion : [];
  const held = awaiting.filter(({ keepsLock }) => keepsLock);
  const shared = [...quorums, ...unfenced, ...held].filter(hasFailed);
  const failures = new Map(contenders.map((it) => [it, promotionObstacles(cluster, it, ensemble).filter(hasFailed)]));
  const failingFence = [...failures.values()].flat().find(cannotFenceAny) ?? [];
  const paths = [...failures].map(([nameNode, obstacles]) => {
    const isFenced = nameNode === cluster.role(cluster.service.breadcrumb);
    // A paused holder of the lock resumes its term without an election.
    const keepsTerm = nameNode === holder && nameNode.state === 'paused' && cluster.zkfcOf(nameNode)?.inElection;
    const rivals =
      isFenced && !keepsTerm ? contenders.flatMap((rival) => fatalObstacles(cluster, rival, ensemble)) : [];
    const isHeld = ({ keepsLock }: Concern): boolean => keepsLock === true && held.length > 0 && nameNode === holder;
    // A ZKFC that does not answer is expected to have the same fencing methods as one that does.
    const fence = isFenced || cluster.zkfcOf(nameNode)?.answers ? [] : failingFence;
    const own = [rivals, obstacles.filter((it) => !isHeld(it)), fence].flat();
    const { answers, haState } = nameNode;
    // A standby that runs is the one that was meant to take over.
    const distance = !answers ? 1 : haState === 'OBSERVER' ? 2 : 0;
    const lasting = [...shared, ...own].filter(isLasting);
    // One command starts all roles of a host.
    const steps = new Set(rootCausesOf(cluster, lasting).map((cause) => causeKey(wholeCause(cluster, cause))));
    const repairs = steps.size + otherCausesOf(lasting).length;
    const isOpen = own.some(({ remedy }) => remedy.needsDecision);
    // An absent NameNode that is held in safe mode would accept no writes, even if it may be promoted.
    const isHeldSafe = !answers && holdProblem(cluster, nameNode, 'safe-mode') !== undefined;
    const cost = [Math.max(0, ...own.map(rankOf)), Number(isOpen), Number(isHeldSafe), repairs, distance];
    return { nameNode, own, cost };
  });
  type Path = (typeof paths)[number];
  const compare = (a: Path, b: Path): number => a.cost.map((it, at) => it - (b.cost[at] ?? 0)).find(Boolean) ?? 0;
  const [best] = paths.toSorted(compare);
  const equals = paths.filter((each) => best !== undefined && compare(each, best) === 0);
  // One finding, with one step, covers NameNodes that are all absent.
  const absent = standbys.find(({ id, roles }) => id === 'no-standby' && roles.length > 1);
  const isAlike = equals.length === paths.length && paths.every(({ own }) => own.length === 1);
  const own = absent !== undefined && isAlike ? [absent] : (best?.own ?? []);
  const failed = [...shared, ...own];
  const concerns = failed.some(isLasting) ? failed.filter(isLasting) : failed;
  const rootCauses = rootCausesOf(cluster, concerns);
  const isDecisive = ({ remedy: { causes } }: Concern): boolean =>
    causes?.some((cause) => rootCauses.map(causeKey).includes(causeKey(cause))) ?? true;
  const first =
    concerns.find(needsStorage) ??
    concerns.find(({ remedy }) => remedy.needsDecision) ??
    // A promotion that gets past its fencing aborts at any other obstacle.
    concerns.find((each) => isDecisive(each) && !cannotFenceAny(each)) ??
    concerns.find(isDecisive) ??
    concerns[0];
  return {
    nameNode: best?.nameNode,
    blockage: first && {
      concerns,
      rootCauses,
      otherCauses: [...new Set(otherCausesOf(concerns))],
      remedy: withoutFencing(cluster, first) ?? first.remedy,
    },
  };
}

/** A NameNode that runs again or leaves the observer state obeys transitionToStandby, and then needs no fencing. */
function withoutFencing(cluster: Cluster, { id, remedy, keepsLock }: Concern): Repair | undefined {
  const old = cluster.role(cluster.service.breadcrumb);
  if (id !== 'fencing' || remedy.command !== undefined || keepsLock || cluster.isWatched || !old) return undefined;
  if (old.answers && old.haState === 'OBSERVER') return absenceOf(cluster, old)?.remedy;
  const step = processProblem(cluster, old)?.remedy;
  return step?.causes && { ...step, purpose: `, so that ${old.id} needs no fencing` };
}
