/** Whether a ZKFC can fence the NameNode that the breadcrumb names. */
import { roleAt } from '../base/cluster-map.js';
import { durationText } from '../base/duration.js';
import { citeRunbook } from '../base/runbooks.js';
import { hostPortText } from '../base/host-port.js';
import type { FenceOutline } from '../base/running-config.js';
import type { RoleState } from '../observe/cluster-state.js';
import { hostCause, repair } from './causes.js';
import type { Cluster } from './cluster.js';
import { linkProblem } from './infrastructure.js';
import {
  act,
  concernOf,
  isUsable,
  limitingOf,
  notObserved,
  problemOf,
  riskOf,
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
const REVIEW = act(`Review ${KEY}.`);

export function fencingConcerns(cluster: Cluster, zkfc: RoleState, target: RoleState): readonly Concern[] {
  const config = zkfc.config?.zkfc;
  if (config === undefined) return concernOf('fencing', [notObserved(zkfc, 'the fencing methods')], '');
  const stuck = `${zkfc.id} can take the lock, but cannot promote its NameNode.`;
  const mismatch = concernOf('breadcrumb-mismatch', [addressProblem(cluster, zkfc, target)], stuck);
  const request = linkProblem(cluster, zkfc, target, { isNew: true, looksUp: true });
  // A former active that is running needs no fencing if it obeys transitionToStandby, unless a method already hangs.
  const holder = cluster.role(cluster.service.lockHolder?.id);
  const mayHang = holder !== undefined && cluster.zkfcOf(holder) === zkfc && config.fencing.some(isHanging);
  const obeys = cluster.active === undefined && target.answers && isUsable(request) && !mayHang;
  if (mismatch.length > 0 || obeys) return mismatch;
  if (zkfc.configSource === 'conflict')
    return [unverified('fencing', 'unknown', `the files and /conf disagree on the fencing methods of ${zkfc.id}`)];

  const tried: (Problem | undefined)[] = [];
  for (const method of config.fencing) {
    tried.push(methodProblem(cluster, zkfc, target, method));
    if (isUsable(tried.at(-1)) || isHanging(method)) break;
  }
  if (tried.length === 0) tried.push(problemOf(zkfc, 'failed', 'no method is configured', `${KEY} is empty.`, REVIEW));
  const deciding = limitingOf(tried, 1);
  if (!isUsable(deciding))
    return concernOf('fencing', tried, stuck, {
      title: `${zkfc.id} cannot fence ${target.id}`,
      deciding,
      keepsLock: config.fencing.some(isHanging),
    });

  const methods = config.fencing.slice(0, tried.length);
  const delays = tried.filter((_, index) => mayDelay(methods[index]));
  const concerns = [...riskOf('fencing', [request, ...delays], `Fencing ${target.id} may take longer.`)];
  if (methods.some(({ type }) => type === 'script'))
    concerns.push(unverified('fencing', 'unchecked', 'how long the fencing script takes, and that it ends'));
  if (config.fencing.some((method) => method.type === 'constant' && method.succeeds)) return concerns;
  const evidence = `${KEY} has no method that is known to succeed without the old active's host.`;
  const needsHost = problemOf(target, 'degraded', `sshfence needs ${target.host} to be up`, evidence, REVIEW);
  return [
    ...concerns,
    ...concernOf(
      'fencing-needs-host',
      [needsHost],
      `If ${target.host} itself is lost, sshfence fails until it returns.`,
    ),
    unverified('fencing', 'unchecked', 'the ssh key and login of sshfence'),
  ];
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
  const configured = (level: Problem['level'], phrase: string): Problem =>
    problemOf(zkfc, level, phrase, `${zkfc.id} started with this method in ${KEY}.`, REVIEW);
  if (method.type === 'script') return configured('unknown', 'fencing depends on a script');
  if (method.type === 'constant') {
    if (isHanging(method)) return configured('failed', 'the fencing command hangs');
    if (!method.succeeds) return configured('failed', 'the fencing command always fails');
    return method.takesMs > 0
      ? configured('degraded', `the fencing command takes ${durationText(method.takesMs)}`)
      : undefined;
  }
  const sshd = { id: `sshd on ${target.host}`, host: target.host, port: method.port };
  const link = linkProblem(cluster, zkfc, sshd, { isNew: true, looksUp: true, timeoutMs: SSH_TIMEOUT_MS });
  const isHostSeen = cluster.roles.some(
    ({ id, host, state }) => host === target.host && id !== target.id && state === 'running',
  );
  return worstOf(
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
      : configured('unknown', `sshfence needs port ${method.port} of ${target.host}, which was not probed`),
  );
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
  const remedy = act(
    "Compare the NameNodes' RPC addresses in the configuration of every host. " +
      citeRunbook('reset-election', 'If they agree'),
  );
  // A client's files may lack the service address.
  const level = zkfc.configSource === 'files' ? 'unknown' : 'failed';
  return problemOf(zkfc, level, "the breadcrumb's address is not the one that {} expects", evidence, remedy);
}
