/** Whether a ZKFC can fence the NameNode that the breadcrumb names. */
import { roleAt } from '../base/cluster-map.js';
import { durationText } from '../base/duration.js';
import { hostPortText } from '../base/host-port.js';
import type { FenceOutline } from '../base/running-config.js';
import type { RoleState } from '../observe/cluster-state.js';
import { hostCause, repair } from './causes.js';
import type { Cluster } from './cluster.js';
import type { ObservableRef } from './conditions.js';
import { linkProblem } from './infrastructure.js';
import {
  act,
  advise,
  concernOf,
  isUsable,
  limitingOf,
  notObserved,
  problemOf,
  riskOf,
  showing,
  unverified,
  worstOf,
  type Concern,
  type Problem,
} from './problem.js';

const KEY = 'dfs.ha.fencing.methods';
const SSH_PORT = 22;
/** A shell method has no timeout. One that takes longer than this counts as hanging. */
const HANGING_MS = 300_000;
/** The shortest connect timeout that ssh accepts. */
const SSH_TIMEOUT_MS = 1000;

export function fencingConcerns(cluster: Cluster, zkfc: RoleState, target: RoleState): readonly Concern[] {
  const config = zkfc.config?.zkfc;
  // A ZKFC does not start without a method. unseen-links.ts reports that it is not known.
  if (config === undefined && cluster.isWatched) return [];
  if (config === undefined) return concernOf('fencing', [notObserved(zkfc, 'the fencing methods')]);
  const standby = cluster.ofKind('namenode').find((each) => cluster.zkfcOf(each) === zkfc);
  const names = { zkfc: zkfc.id, standby: standby?.id, host: target.host };
  const mismatch = concernOf('breadcrumb-mismatch', [addressProblem(cluster, zkfc, target)], { names });
  const request = linkProblem(cluster, zkfc, target, { isNew: true, looksUp: true });
  // A former active that is running needs no fencing if it obeys transitionToStandby, unless a method already hangs.
  const holder = cluster.role(cluster.service.lockHolder?.id);
  const mayHang = holder !== undefined && cluster.zkfcOf(holder) === zkfc && config.fencing.some(isHanging);
  // An observer refuses every request of a ZKFC.
  const accepts = target.answers && target.haState !== 'OBSERVER';
  const obeys = cluster.active === undefined && accepts && isUsable(request) && !mayHang;
  if (mismatch.length > 0 || obeys) return mismatch;
  if (zkfc.configSource === 'conflict')
    return [unverified('fencing', 'unknown', `the files and /conf disagree on the fencing methods of ${zkfc.id}`)];

  const tried: (Problem | undefined)[] = [];
  for (const method of config.fencing) {
    tried.push(methodProblem(cluster, zkfc, target, method));
    if (isUsable(tried.at(-1)) || isHanging(method)) break;
  }
  if (tried.length === 0)
    tried.push(
      problemOf(
        zkfc,
        'failed',
        'no fencing method is configured',
        `${KEY} is empty.`,
        advise('fencing-fails/not-configured'),
      ),
    );
  const deciding = limitingOf(tried, 1);
  if (!isUsable(deciding))
    return concernOf('fencing', tried, {
      names,
      title: `${zkfc.id} cannot fence ${target.id}`,
      deciding,
      keepsLock: config.fencing.some(isHanging),
    });

  const methods = config.fencing.slice(0, tried.length);
  const delays = tried.filter((_, index) => mayDelay(methods[index]));
  const concerns = [...riskOf('fencing', [request, ...delays], { names, condition: 'fencing-slow' })];
  if (methods.some(({ type }) => type === 'script'))
    concerns.push(unverified('fencing', 'unchecked', 'how long the fencing script takes, and that it ends'));
  if (config.fencing.some((method) => method.type === 'constant' && method.succeeds)) {
    const summary = 'that the shared edits are on JournalNodes: otherwise fencing that does nothing can lose data';
    const hasJournalNodes = cluster.ofKind('journalnode').length > 0;
    return hasJournalNodes ? concerns : [...concerns, unverified('fencing', 'unchecked', summary)];
  }
  const login = unverified('fencing', 'unchecked', 'the ssh key and login of sshfence');
  // A method with an unknown result, such as a power-off script, is no evidence that fencing fails.
  const rest = config.fencing.filter(({ type }) => type !== 'ssh');
  if (rest.some((method) => methodProblem(cluster, zkfc, target, method)?.level === 'unknown')) {
    const summary = `that the fencing script succeeds if ${target.host} is lost, when sshfence cannot`;
    return [...concerns, unverified('fencing-needs-host', 'unchecked', summary), login];
  }
  const evidence = `${KEY} has no method that can succeed without the old active's host.`;
  const needsHost = problemOf(
    target,
    'degraded',
    `sshfence needs ${target.host} to be up`,
    evidence,
    advise('fencing-needs-host'),
  );
  return [...concerns, ...concernOf('fencing-needs-host', [needsHost], { names }), login];
}

const isHanging = (method: FenceOutline): boolean => method.type === 'constant' && method.takesMs > HANGING_MS;

const mayDelay = (method: FenceOutline | undefined): boolean =>
  method?.type === 'ssh' || (method?.type === 'constant' && method.takesMs > 0);

function methodProblem(
  cluster: Cluster,
  zkfc: RoleState,
  target: RoleState,
  method: FenceOutline,
): Problem | undefined {
  const configured = (level: Problem['level'], phrase: string, condition: ObservableRef): Problem =>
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
    return method.takesMs > 0
      ? configured('degraded', `the fencing command takes ${durationText(method.takesMs)}`, 'fencing-slow')
      : undefined;
  }
  const sshd = { id: `sshd on ${target.host}`, host: target.host, port: method.port };
  const link = linkProblem(cluster, zkfc, sshd, { isNew: true, looksUp: true, timeoutMs: SSH_TIMEOUT_MS });
  const isHostSeen = cluster.roles.some(
    ({ id, host, state }) => host === target.host && id !== target.id && state === 'running',
  );
  const problem = worstOf(
    target.powerless
      ? problemOf(
          target,
          'failed',
          `${target.host} has no power`,
          `sshfence must log in to ${target.host}.`,
          repair(hostCause(target.host, true)),
        )
      : undefined,
    link && { ...link, role: target.id, phrase: link.phrase.replace('{}', sshd.id) },
    isHostSeen && method.port === SSH_PORT
      ? undefined
      : configured(
          'unknown',
          `sshfence needs port ${method.port} of ${target.host}, which was not probed`,
          'fencing-needs-host',
        ),
  );
  return showing('fencing-needs-host', problem);
}

function addressProblem(cluster: Cluster, zkfc: RoleState, target: RoleState): Problem | undefined {
  const { breadcrumb, breadcrumbAddress } = cluster.service;
  const id = cluster.configuredId(target);
  // A breadcrumb that cannot be read holds the address that the target's own ZKFC runs with.
  const stored = (breadcrumb === target.id && breadcrumbAddress) || cluster.zkfcOf(target)?.config?.zkfc?.nameNodes[id];
  if (stored === undefined) return breadcrumb === target.id ? notObserved(target, 'the breadcrumb') : undefined;
  const known = zkfc.config?.zkfc?.nameNodes[id];
  const [knownIp, storedIp] = [known, stored].map((at) => at && cluster.service.resolvedHosts?.[at.host]);
  const isSameHost =
    known?.host === stored.host ||
    [known, stored].every((at) => roleAt(cluster.map, at)?.id === target.id) ||
    knownIp?.some((address) => storedIp?.includes(address));
  if (known?.port === stored.port) {
    if (isSameHost) return undefined;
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
  const remedy = advise('breadcrumb-mismatch');
  // A client's files may lack the service address.
  const level = zkfc.configSource === 'files' ? 'unknown' : 'failed';
  return problemOf(zkfc, level, "the breadcrumb's address is not the one that {} {expects|expect}", evidence, remedy);
}
