/** What stands between one NameNode and the active role, in the order in which a takeover meets it. */
import { durationText } from '../base/duration.js';
import { shellWord } from '../base/shell-word.js';
import type { RoleState } from '../observe/cluster-state.js';
import type { Cluster } from './cluster.js';
import { CONDITIONS, observedCondition, type ObservableRef } from './conditions.js';
import { dataNodeConcerns } from './data-nodes.js';
import { refusalConcerns } from './differing-settings.js';
import { fencingConcerns } from './fencing.js';
import { CLIENTS, diskProblem, holdProblem, linkProblem, processProblem } from './infrastructure.js';
import { recoveryConcerns } from './journal.js';
import {
  act,
  advise,
  concernOf,
  notObserved,
  problemOf,
  readLog,
  riskOf,
  showing,
  waitFor,
  worstOf,
  type Concern,
  type Problem,
} from './problem.js';
import { safeModeProblem } from './safe-mode.js';
import { decision } from './storage-steps.js';
import { storageProblemOf } from './storage.js';
import { normalLoadIntervalMs, tailingProblem } from './tailing.js';
import { activityProblem, rpcProblem, samplingProblem } from './watched.js';
import type { Ensemble } from './zookeeper.js';

export interface Candidate {
  readonly nameNode: RoleState;
  /** A failure here keeps its ZKFC from taking the lock. */
  readonly election: readonly Concern[];
  /** After a failure here its ZKFC gives the lock up, so another standby can try. */
  readonly promotion: readonly Concern[];
  /** After a failure here it stays active without serving. */
  readonly service: readonly Concern[];
}

/** `ensemble` is undefined with manual failover. */
export function candidateOf(cluster: Cluster, nameNode: RoleState, ensemble: Ensemble | undefined): Candidate {
  const absent = concernOf('no-standby', [absenceOf(cluster, nameNode)], { condition: 'standby-lost' });
  if (absent.length > 0) return { nameNode, election: absent, promotion: [], service: [] };
  return asStandby(cluster, nameNode, ensemble);
}

/** All that precedes the active state. For an absent NameNode of a lab, that includes what awaits it on its return. */
export function promotionObstacles(
  cluster: Cluster,
  nameNode: RoleState,
  ensemble: Ensemble | undefined,
): readonly Concern[] {
  const absent = concernOf('no-standby', [absenceOf(cluster, nameNode)]);
  if (absent.length > 0 && cluster.isWatched) return absent;
  const { election, promotion } = asStandby(cluster, nameNode, ensemble);
  // Without ZKFCs, the request comes from haadmin, which connects as a client does.
  const isManual = ensemble === undefined && absent.length === 0;
  const link = isManual ? linkProblem(cluster, CLIENTS, nameNode, { isNew: true, looksUp: true }) : undefined;
  const request = concernOf('standby-unreachable', [link], { names: { standby: nameNode.id } });
  return [...absent, ...request, ...election, ...promotion];
}

/** The NameNode as if it were a standby. For an absent one, that is what awaits it on its return. */
export function asStandby(cluster: Cluster, nameNode: RoleState, ensemble: Ensemble | undefined): Candidate {
  const { id } = nameNode;
  const zkfc = ensemble && cluster.zkfcOf(nameNode);
  const health = healthProblem(cluster, nameNode);
  const control = ensemble && controllerProblem(cluster, nameNode, ensemble, health === undefined);
  const target = cluster.active ?? cluster.role(cluster.service.breadcrumb);
  const disk = diskProblem(cluster, nameNode, zkfc?.config?.zkfc?.healthTimeoutMs ?? Infinity);
  const access = worstOf(
    showing('namenode-unresponsive', holdProblem(cluster, nameNode, 'unresponsive')),
    holdProblem(cluster, nameNode, 'lost-reply'),
    linkProblem(cluster, CLIENTS, nameNode, { isNew: true }),
    rpcProblem(nameNode),
  );
  const lag = lagProblem(cluster, nameNode);
  const tailing = tailingProblem(cluster, nameNode);
  const recovery = recoveryConcerns(cluster, nameNode);
  // This safe mode ends with the first read from the JournalNodes, so waiting is no advice while that cannot succeed.
  const awaitsJournal =
    cluster.isWatched && nameNode.safeModeReason === 'starting' && recovery.some(({ level }) => level === 'failed');
  const names = { standby: id, namenode: id, zkfc: zkfc?.id };
  const orSlow = (problem: Problem | undefined): ObservableRef | undefined =>
    problem?.level === 'degraded' ? 'slow-takeover' : undefined;
  const notPromoted = health?.remedy.condition && observedCondition(CONDITIONS['standby-unhealthy']).consequence;
  return {
    nameNode,
    election: [
      ...concernOf('standby-unhealthy', [health], { names, detail: notPromoted }),
      ...concernOf('standby-zkfc', [control], { names, condition: control?.remedy.condition ?? orSlow(control) }),
    ],
    promotion: [
      ...(zkfc?.answers && target !== undefined && target !== nameNode ? fencingConcerns(cluster, zkfc, target) : []),
      ...recovery,
      ...concernOf('edits-gap', [storedGapProblem(cluster, nameNode)], { names }),
      ...concernOf('standby-storage', [disk], { names, condition: orSlow(disk) ?? 'name-directory-failed' }),
      ...concernOf('journal-quorum', [tailing], { names }),
      ...riskOf('standby-lag', [tailing?.level === 'failed' ? undefined : lag], { names }),
    ],
    service: [
      ...concernOf('standby-safe-mode', [awaitsJournal ? undefined : safeModeProblem(cluster, nameNode)], { names }),
      ...concernOf('standby-unreachable', [access], { names, condition: orSlow(access) }),
      ...dataNodeConcerns(cluster, nameNode),
      ...refusalConcerns(cluster, nameNode),
    ],
  };
}

/** Why this NameNode is not a standby that answers. */
export function absenceOf(cluster: Cluster, nameNode: RoleState): Problem | undefined {
  const { id, haState } = nameNode;
  const process = processProblem(cluster, nameNode);
  if (process !== undefined) {
    const link = linkProblem(cluster, CLIENTS, nameNode, { isNew: true });
    return link?.level === 'failed' ? worstOf({ ...process, level: 'failed' }, link) : process;
  }
  const storage = storageProblemOf(cluster, nameNode);
  if (storage !== undefined) return storage;
  if (haState === undefined) return notObserved(nameNode, 'the HA state');
  if (haState === 'STANDBY') return undefined;
  const evidence = `${id} reports the state ${haState.toLowerCase()}.`;
  const force = cluster.map.automaticFailover ? '--forcemanual ' : '';
  return haState === 'OBSERVER'
    ? problemOf(
        nameNode,
        'failed',
        '{} {is|are} in the observer state',
        `${evidence} Observers are never elected.`,
        // With automatic failover, the transition asks for a confirmation.
        advise(
          'no-standby/observer',
          cluster.haadmin(`-transitionToStandby ${force}${shellWord(cluster.configuredId(nameNode))}`),
        ),
      )
    : problemOf(
        nameNode,
        'failed',
        `{} {is|are} ${haState.toLowerCase()}`,
        evidence,
        waitFor(`for ${id} to finish its transition`),
      );
}

function healthProblem(cluster: Cluster, nameNode: RoleState): Problem | undefined {
  const held = worstOf(
    holdProblem(cluster, nameNode, 'no-active'),
    nameNode.isUnhealthyInSafeMode && holdProblem(cluster, nameNode, 'safe-mode'),
  );
  if (held !== undefined || nameNode.health === 'healthy') return held;
  // The problem of its ZKFC says why the health is unknown.
  if (nameNode.healthChecks === 'stalled' && cluster.map.automaticFailover) return undefined;
  if (nameNode.health === undefined) return samplingProblem(nameNode) ?? notObserved(nameNode, 'the health');
  const causes = [
    diskProblem(cluster, nameNode, Infinity),
    holdProblem(cluster, nameNode, 'lost-reply'),
    safeModeProblem(cluster, nameNode),
  ];
  const remedy = causes.find((cause) => cause?.level === 'failed')?.remedy ?? readLog(nameNode);
  return problemOf(nameNode, 'failed', '{} {is|are} unhealthy', `monitorHealth fails on ${nameNode.id}.`, remedy);
}

/** What keeps the NameNode's ZKFC from watching it and from acting in the election. */
export function controllerProblem(
  cluster: Cluster,
  nameNode: RoleState,
  ensemble: Ensemble,
  isHealthy: boolean,
): Problem | undefined {
  const zkfc = cluster.zkfcOf(nameNode);
  if (zkfc === undefined)
    return problemOf(
      nameNode,
      'failed',
      '{} {has|have} no ZKFC',
      `The topology has no ZKFC on ${nameNode.host}.`,
      act(`Add a ZKFC to ${nameNode.host} in the topology.`),
    );
  const mayJoin = isHealthy && !ensemble.concerns.some(({ level }) => level === 'failed');
  if (cluster.isWatched) return activityProblem(cluster, zkfc, nameNode, mayJoin);
  const isJoined = zkfc.inElection === true && zkfc.hasSession === true;
  const evidence = `${zkfc.id} has not reported ${zkfc.inElection ? 'a ZooKeeper session' : 'joining the election'}.`;
  const joining = problemOf(
    zkfc,
    'degraded',
    '{} {is|are} not in the election',
    evidence,
    waitFor(`for ${zkfc.id} to join`),
  );
  const process = processProblem(cluster, zkfc);
  const link = linkProblem(cluster, zkfc, nameNode, {
    timeoutMs: zkfc.config?.zkfc?.healthTimeoutMs ?? 0,
    isNew: nameNode !== cluster.active,
    ports: cluster.portsOf(nameNode),
  });
  return worstOf(
    showing(zkfc.state === 'paused' ? 'zkfc-session-lost' : undefined, process),
    zkfc.answers ? storageProblemOf(cluster, zkfc) : undefined,
    // A ZKFC that does not run needs both repairs, and only the problems of one role are combined.
    link && process?.level === 'failed' ? { ...link, role: zkfc.id } : link,
    ensemble.accessProblem(zkfc),
    // An open port proves nothing: that of a frozen process still accepts connections.
    isUnreported(zkfc) ? notObserved(zkfc, 'the election state') : undefined,
    isJoined || !mayJoin ? undefined : showing('zkfc-session-lost', joining),
  );
}

export const isUnreported = (zkfc: RoleState | undefined): boolean =>
  zkfc?.inElection === undefined || zkfc.hasSession === undefined;

/** Without an active, only the JournalNodes' directories show a gap. */
function storedGapProblem(cluster: Cluster, nameNode: RoleState): Problem | undefined {
  const { id, txid, config, stored: { missingTxid } = {} } = nameNode;
  if (cluster.actives.length > 0 || missingTxid === undefined || txid === undefined) return undefined;
  if (BigInt(txid) >= BigInt(missingTxid)) return undefined;
  const remedy = decision(
    config?.namenode?.tailsInProgress
      ? `restore the missing edits, unless ${id} still reads them from the JournalNodes' memory`
      : `${id} cannot be promoted until the missing edits are restored`,
  );
  return problemOf(
    nameNode,
    'failed',
    'edits that {} {needs|need} are missing',
    `No JournalNode has transaction ${missingTxid}.`,
    remedy,
  );
}

function lagProblem(cluster: Cluster, nameNode: RoleState): Problem | undefined {
  const { id, sinceEditsMs = 0, lag = '0' } = nameNode;
  // The one transaction that opens a segment is always unread.
  if (cluster.active === undefined || BigInt(lag) <= 1n) return undefined;
  const normalMs = normalLoadIntervalMs(cluster, nameNode);
  if (sinceEditsMs <= normalMs) return undefined;
  const evidence =
    `${id} is ${lag} transactions behind, and last loaded edits ${durationText(sinceEditsMs)} ago. ` +
    `Its roll and tail periods account for ${durationText(normalMs)}.`;
  const couldRoll = cluster.nowMs - (cluster.active.leftSafeModeMs ?? -Infinity) > normalMs;
  const remedy = couldRoll ? readLog(nameNode) : waitFor('for the next roll, which safe mode had prevented');
  return problemOf(nameNode, 'degraded', '{} {is|are} lagging', evidence, remedy);
}
