/** Whether a ZKFC can fence the NameNode that the breadcrumb names, and how long that takes. */
import { roleAt } from '../base/cluster-map.js';
import { durationText } from '../base/duration.js';
import { hostPortText } from '../base/host-port.js';
import type { Level } from '../base/reachability.js';
import type { FenceOutline } from '../base/running-config.js';
import type { ConditionRef } from '../conditions/catalogue.js';
import type { RoleState } from '../observe/cluster-state.js';
import { any } from '../takeover/tree.js';
import { firstRepairOf, hostCause } from './causes.js';
import type { Cluster } from './cluster.js';
import { linkProblems } from './infrastructure.js';
import { concernOf, doubtOf, having, isUsable, notObserved, problemOf, riskOf, unchecked } from './problem.js';
import type { Concern, Problems } from './problem.js';
import { act, advise } from './repair.js';

const KEY = 'dfs.ha.fencing.methods';
const SSH_PORT = 22;
/** A shell method has no timeout. One that takes longer than this counts as hanging. */
const HANGING_MS = 300_000;
/** The shortest connect timeout that ssh accepts. */
const SSH_TIMEOUT_MS = 1000;

const isHanging = (method: FenceOutline): boolean => method.type === 'constant' && method.takesMs > HANGING_MS;

const mayDelay = (method: FenceOutline | undefined): boolean =>
  method?.type === 'ssh' || (method?.type === 'constant' && method.takesMs > 0);

/** A lab's ZKFC that does not answer is expected to have the same methods as one that does. */
const methodsOf = (cluster: Cluster, zkfc: RoleState): readonly FenceOutline[] | undefined =>
  [zkfc, ...(zkfc.answers || cluster.isWatched ? [] : cluster.ofKind('zkfc'))].find(({ config }) => config?.zkfc)
    ?.config?.zkfc?.fencing;

/** The problems of each method that the ZKFC would try. They are tried in order, until one succeeds or hangs. */
export function attemptsOf(cluster: Cluster, zkfc: RoleState, target: RoleState): readonly Problems[] {
  const methods = methodsOf(cluster, zkfc);
  // A ZKFC does not start without a method. unseen-links.ts reports that those of a real cluster are not known.
  if (methods === undefined)
    return [zkfc.answers && !cluster.isWatched ? notObserved(zkfc, 'the fencing methods') : []];
  if (zkfc.configSource === 'conflict')
    return [doubtOf(`the files and /conf disagree on the fencing methods of ${zkfc.id}`)];
  const none = advise('fencing-fails/not-configured');
  if (methods.length === 0)
    return [problemOf(zkfc, 'failed', 'no fencing method is configured', `${KEY} is empty.`, none)];
  const attempts = methods.map((method) => methodProblems(cluster, zkfc, target, method));
  const last = methods.findIndex((method, index) => isHanging(method) || attempts[index]?.every(isUsable));
  return last < 0 ? attempts : attempts.slice(0, last + 1);
}

export const requestLink = (cluster: Cluster, zkfc: RoleState, target: RoleState): Problems =>
  linkProblems(cluster, zkfc, target, { isNew: true, looksUp: true });

/** Whether the target would become standby on request now. An observer refuses every request of a ZKFC. */
const obeys = (cluster: Cluster, zkfc: RoleState, target: RoleState): boolean =>
  target !== cluster.active &&
  target.answers &&
  target.haState !== 'OBSERVER' &&
  requestLink(cluster, zkfc, target).every(isUsable);

/** A method that hangs keeps the lock for good. If the ZKFC has the lock, that method may have begun already. */
export function hangProblems(cluster: Cluster, zkfc: RoleState, target: RoleState): Problems {
  const methods = methodsOf(cluster, zkfc) ?? [];
  const holder = cluster.role(cluster.service.lockHolder?.id);
  const hasLock = holder !== undefined && cluster.zkfcOf(holder) === zkfc;
  if (!methods.some(isHanging) || (!hasLock && obeys(cluster, zkfc, target))) return [];
  const attempts = attemptsOf(cluster, zkfc, target);
  return methods.slice(0, attempts.length).some(isHanging) ? (attempts.at(-1) ?? []) : [];
}

/** The delays and the weaknesses of fencing that would succeed. */
export function fencingRisks(cluster: Cluster, standby: RoleState, target: RoleState): readonly Concern[] {
  const zkfc = cluster.zkfcOf(standby);
  const methods = zkfc?.answers ? zkfc.config?.zkfc?.fencing : undefined;
  if (zkfc === undefined || methods === undefined || target === standby || obeys(cluster, zkfc, target)) return [];
  const attempts = attemptsOf(cluster, zkfc, target);
  if (!attempts.at(-1)?.every(isUsable)) return [];
  const names = { zkfc: zkfc.id, standby: standby.id, host: target.host };
  const delays = attempts.filter((_, index) => mayDelay(methods[index])).flat();
  const slow = riskOf('fencing', [...requestLink(cluster, zkfc, target), ...delays], {
    names,
    condition: 'fencing-slow',
  });
  const hasScript = methods.slice(0, attempts.length).some(({ type }) => type === 'script');
  const concerns = [
    ...slow,
    ...(hasScript ? unchecked('fencing', 'how long the fencing script takes, and that it ends') : []),
  ];
  if (methods.some((method) => method.type === 'constant' && method.succeeds)) {
    const summary = 'that the shared edits are on JournalNodes: otherwise fencing that does nothing can lose data';
    return cluster.ofKind('journalnode').length > 0 ? concerns : [...concerns, ...unchecked('fencing', summary)];
  }
  const login = unchecked('fencing', 'the ssh key and login of sshfence');
  // A method with an unknown result, such as a power-off script, is no evidence that fencing fails.
  const rest = methods.flatMap((each) => (each.type === 'ssh' ? [] : methodProblems(cluster, zkfc, target, each)));
  if (rest.some(({ level }) => level === 'unknown')) {
    const summary = `that the fencing script succeeds if ${target.host} is lost, when sshfence cannot`;
    return [...concerns, ...unchecked('fencing-needs-host', summary), ...login];
  }
  const evidence = `${KEY} has no method that can succeed without the old active's host.`;
  const phrase = `sshfence needs ${target.host} to be up`;
  const needsHost = problemOf(target, 'degraded', phrase, evidence, advise('fencing-needs-host'));
  return [...concerns, ...concernOf('fencing-needs-host', needsHost, { names }), ...login];
}

function methodProblems(cluster: Cluster, zkfc: RoleState, target: RoleState, method: FenceOutline): Problems {
  const configured = (level: Level, phrase: string, condition: ConditionRef): Problems =>
    problemOf(zkfc, level, phrase, `${zkfc.id} started with this method in ${KEY}.`, advise(condition));
  if (method.type === 'script') return configured('unknown', 'fencing depends on a script', 'fencing-fails/script');
  // Releases without HDFS-15404 run the command whole, and a watched cluster can have any release.
  if (method.type === 'split')
    return cluster.isWatched
      ? configured('unknown', 'the fencing command has a comma, so it fails on recent releases', 'fencing-fails/comma')
      : configured('failed', 'the fencing command has a comma', 'fencing-fails/comma');
  if (method.type === 'constant') {
    if (isHanging(method)) return configured('failed', 'the fencing command hangs', 'fencing-fails/unfinished');
    if (!method.succeeds) return configured('failed', 'the fencing command always fails', 'fencing-fails/script');
    const phrase = `the fencing command takes ${durationText(method.takesMs)}`;
    return method.takesMs > 0 ? configured('degraded', phrase, 'fencing-slow') : [];
  }
  const { host, powerless } = target;
  const sshd = { id: `sshd on ${host}`, host, port: method.port };
  // Any other role that runs there shows that the host is up.
  const witnesses = method.port === SSH_PORT ? cluster.rolesOn(host).filter((each) => each !== target) : [];
  const start = firstRepairOf(any('seen', [], ...witnesses.map((each) => cluster.needs.running(each))));
  const isSeen = witnesses.some(({ state }) => state === 'running');
  const unprobed = `sshfence needs port ${method.port} of ${host}, which was not probed`;
  const problems = [
    ...(powerless
      ? problemOf(zkfc, 'failed', `${host} has no power`, `sshfence must log in to ${host}.`, [hostCause(host, true)])
      : []),
    ...linkProblems(cluster, zkfc, sshd, { isNew: true, looksUp: true, timeoutMs: SSH_TIMEOUT_MS, isOfCaller: true }),
    ...(isSeen ? [] : problemOf(zkfc, 'unknown', unprobed, '', start ?? advise('fencing-needs-host'))),
  ];
  return having(problems, { condition: 'fencing-needs-host' });
}

/** A ZKFC checks the breadcrumb's address even if that is its own NameNode's. */
export function addressProblems(cluster: Cluster, zkfc: RoleState, target: RoleState): Problems {
  const { breadcrumb, breadcrumbAddress } = cluster.service;
  if (!zkfc.answers || zkfc.config?.zkfc === undefined) return [];
  const id = cluster.configuredId(target);
  // A breadcrumb that cannot be read holds the address that the target's own ZKFC runs with.
  const stored = (breadcrumb === target.id && breadcrumbAddress) || cluster.zkfcOf(target)?.config?.zkfc?.nameNodes[id];
  if (stored === undefined) return breadcrumb === target.id ? notObserved(target, 'the breadcrumb') : [];
  const known = zkfc.config.zkfc.nameNodes[id];
  const [knownIp, storedIp] = [known, stored].map((at) => at && cluster.service.resolvedHosts?.[at.host]);
  const isSameHost =
    known?.host === stored.host ||
    [known, stored].every((at) => roleAt(cluster.map, at)?.id === target.id) ||
    knownIp?.some((address) => storedIp?.includes(address));
  if (known?.port === stored.port) {
    if (isSameHost) return [];
    // A ZKFC compares IP addresses.
    if (cluster.isWatched && !(knownIp?.length && storedIp?.length)) {
      const phrase = `${known.host} and the breadcrumb's ${stored.host} could not both be resolved`;
      return problemOf(zkfc, 'unknown', phrase, '', act('Check that both names resolve on this machine.'));
    }
  }
  const expected = known === undefined ? 'no address for it' : hostPortText(known.host, known.port);
  const evidence =
    `The breadcrumb has ${hostPortText(stored.host, stored.port)} for ${target.id}, ` +
    `and ${zkfc.id} has ${expected}.`;
  const repair = advise('breadcrumb-mismatch');
  // A client's files may lack the service address.
  const level = zkfc.configSource === 'files' ? 'unknown' : 'failed';
  return problemOf(zkfc, level, "the breadcrumb's address is not the one that {} {expects|expect}", evidence, repair);
}
