/** What a NameNode and its ZKFC report about their fitness to take over. */
import { durationText } from '../base/duration.js';
import { shellWord } from '../base/shell-word.js';
import type { RoleState } from '../observe/cluster-state.js';
import { isDown } from '../observe/lab-facts.js';
import { all, condition } from '../takeover/tree.js';
import type { Cluster } from './cluster.js';
import { CLIENTS, diskProblems, holdProblems, linkProblems, newLink, UNREACHABLE } from './infrastructure.js';
import { hasFailed, having, notObserved, problemOf, problemsBehind, riskOf } from './problem.js';
import type { Concern, Problems } from './problem.js';
import { act, advise, readLog, waitFor } from './repair.js';
import { safeModeProblems } from './safe-mode.js';
import { storageProblems } from './storage.js';
import { normalLoadIntervalMs, tailingProblems } from './tailing.js';
import { activityProblems, rpcProblems, samplingProblems } from './watched.js';

export const isObserver = ({ answers, haState }: RoleState): boolean => answers && haState === 'OBSERVER';

/** Why a NameNode that has not exited is no standby. */
export function stateProblems(cluster: Cluster, nameNode: RoleState): Problems {
  const { id, haState, answers } = nameNode;
  if (isDown(nameNode)) return [];
  if (!answers) return having(newLink(cluster, CLIENTS, nameNode).filter(hasFailed), { phrase: UNREACHABLE });
  const storage = storageProblems(cluster, nameNode);
  if (storage.length > 0 || haState === 'STANDBY') return storage;
  if (haState === undefined) return notObserved(nameNode, 'the HA state');
  const [state, evidence] = [haState.toLowerCase(), `${id} reports the state ${haState.toLowerCase()}.`];
  if (haState !== 'OBSERVER')
    return problemOf(
      nameNode,
      'failed',
      `{} {is|are} ${state}`,
      evidence,
      waitFor(`for ${id} to finish its transition`),
    );
  // With automatic failover, the transition asks for a confirmation.
  const force = cluster.map.automaticFailover ? '--forcemanual ' : '';
  const command = cluster.haadmin(`-transitionToStandby ${force}${shellWord(cluster.configuredId(nameNode))}`);
  const facts = [evidence, 'Observers are never elected.'];
  return problemOf(
    nameNode,
    'failed',
    '{} {is|are} in the observer state',
    facts,
    advise('no-standby/observer', command),
  );
}

export function healthProblems(cluster: Cluster, nameNode: RoleState): Problems {
  const held = [
    ...holdProblems(cluster, nameNode, 'no-active'),
    ...(nameNode.isUnhealthyInSafeMode ? holdProblems(cluster, nameNode, 'safe-mode') : []),
  ];
  if (held.length > 0 || !nameNode.answers || nameNode.health === 'healthy') return held;
  // The problem of its ZKFC says why the health is unknown.
  if (nameNode.healthChecks === 'stalled' && cluster.map.automaticFailover) return [];
  if (nameNode.health === undefined)
    return [...samplingProblems(nameNode), ...notObserved(nameNode, 'the health')].slice(0, 1);
  const reason = [
    ...diskProblems(cluster, nameNode, Infinity),
    ...holdProblems(cluster, nameNode, 'lost-reply'),
    ...safeModeProblems(cluster, nameNode),
  ].find(hasFailed);
  const evidence = `monitorHealth fails on ${nameNode.id}.`;
  const unhealthy = problemOf(
    nameNode,
    'failed',
    '{} {is|are} unhealthy',
    evidence,
    reason?.causes ?? readLog(nameNode),
  );
  return having(unhealthy, { requires: reason?.requires, condition: reason?.condition });
}

export const isUnreported = (zkfc: RoleState | undefined): boolean =>
  zkfc?.inElection === undefined || zkfc.hasSession === undefined;

/** What keeps the NameNode's ZKFC out of the election, apart from its process and its links. */
export function electionProblems(cluster: Cluster, nameNode: RoleState, mayJoin: boolean): Problems {
  const { host } = nameNode;
  const zkfc = cluster.zkfcOf(nameNode);
  if (zkfc === undefined) {
    const repair = act(`Add a ZKFC to ${host} in the topology.`);
    return problemOf(nameNode, 'failed', '{} {has|have} no ZKFC', `The topology has no ZKFC on ${host}.`, repair);
  }
  if (cluster.isWatched) return nameNode.answers ? activityProblems(zkfc, nameNode, mayJoin) : [];
  if (!zkfc.answers) return [];
  const storage = storageProblems(cluster, zkfc);
  // An open port proves nothing: that of a frozen process still accepts connections.
  if (isUnreported(zkfc)) return [...storage, ...notObserved(zkfc, 'the election state')];
  if ((zkfc.inElection && zkfc.hasSession) || !mayJoin) return storage;
  const evidence = `${zkfc.id} has not reported ${zkfc.inElection ? 'a ZooKeeper session' : 'joining the election'}.`;
  const absent = problemOf(
    zkfc,
    'degraded',
    '{} {is|are} not in the election',
    evidence,
    waitFor(`for ${zkfc.id} to join`),
  );
  return [...storage, ...having(absent, { condition: 'zkfc-session-lost' })];
}

/** haadmin connects as a client does. It fences nothing, so every NameNode that has not exited has to answer first. */
export function requestProblems(cluster: Cluster, nameNode: RoleState): Problems {
  if (cluster.actives.length > 0) return [];
  const silent = cluster.ofKind('namenode').filter((each) => !each.answers && !isDown(each));
  return [
    ...linkProblems(cluster, CLIENTS, nameNode, { isNew: true, looksUp: true }),
    ...silent.flatMap((each) => problemsBehind(cluster.needs.standby(each))),
  ];
}

export const answerProblems = (cluster: Cluster, nameNode: RoleState): Problems => [
  ...having(holdProblems(cluster, nameNode, 'unresponsive'), { condition: 'namenode-unresponsive' }),
  ...holdProblems(cluster, nameNode, 'lost-reply'),
  ...newLink(cluster, CLIENTS, nameNode),
  ...rpcProblems(nameNode),
];

export function lagConcerns(cluster: Cluster, standby: RoleState): readonly Concern[] {
  const { id, sinceEditsMs = 0, lag = '0' } = standby;
  // The one transaction that opens a segment is always unread.
  if (cluster.active === undefined || BigInt(lag) <= 1n) return [];
  const normalMs = normalLoadIntervalMs(cluster, standby);
  if (sinceEditsMs <= normalMs || tailingProblems(cluster, standby).some(hasFailed)) return [];
  const evidence = [
    `${id} is ${lag} transactions behind, and last loaded edits ${durationText(sinceEditsMs)} ago.`,
    `Its roll and tail periods account for ${durationText(normalMs)}.`,
  ];
  const couldRoll = cluster.nowMs - (cluster.active.leftSafeModeMs ?? -Infinity) > normalMs;
  const repair = couldRoll ? readLog(standby) : waitFor('for the next roll, which safe mode had prevented');
  const problems = problemOf(standby, 'degraded', '{} {is|are} lagging', evidence, repair);
  return riskOf('standby-lag', problems, { names: { standby: id, namenode: id } });
}

/** An observer makes a read wait until it has the client's edits, and no failover ends that wait. */
export function observerConcerns(cluster: Cluster, observer: RoleState): readonly Concern[] {
  const own = [...tailingProblems(cluster, observer), ...holdProblems(cluster, observer, 'unresponsive')];
  const need = all('reads', [observer], cluster.needs.journalOf(observer), condition('current', [observer], own));
  if (!hasFailed(need) || hasFailed(cluster.needs.journal())) return [];
  const meaning = { title: `${observer.id} blocks reads`, names: { namenode: observer.id } };
  return [{ id: 'observer-blocks-reads', need, ...meaning, limit: 'degraded' }];
}
