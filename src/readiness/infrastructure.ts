/** The problems of a process, a link or a disk, from process states and injected faults. */
import { diskState, holdsOn, isUnresolved, staleSinceMs } from '../base/fault-policy.js';
import { describeFault } from '../base/fault-text.js';
import type { FaultInForce, HeldState } from '../base/fault.js';
import { isQuorum } from '../base/quorum.js';
import { latencyLevel, obstaclesOn, placeOf } from '../base/reachability.js';
import type { Level, LinkUse, Peer } from '../base/reachability.js';
import type { ConditionRef } from '../conditions/catalogue.js';
import type { RoleState } from '../observe/cluster-state.js';
import { isDown } from '../observe/lab-facts.js';
import { votingOf } from '../observe/voting.js';
import { all, condition, quorum } from '../takeover/tree.js';
import { causeBehind, firstRepairOf, lostHost, processCause } from './causes.js';
import type { Cluster } from './cluster.js';
import { hasFailed, having, problemOf, problemsBehind, statementsText } from './problem.js';
import type { Cause, Need, Problems } from './problem.js';
import type { Reason } from './readiness.js';
import { act, idsOf, readLog, repairOf, waitFor, withPurpose, type Repair } from './repair.js';
import { lacksEdits, restoreEdits } from './storage-steps.js';
import { storageProblems } from './storage.js';

export const CLIENTS: Peer = { id: 'clients' };

/** A process that does not answer counts as starting for this long. */
const STARTING_MS = 5000;

/** The problem that is caused by the faults for which `applies` holds. */
function byFaults(
  cluster: Cluster,
  applies: (one: readonly [FaultInForce]) => boolean,
  role: Pick<Peer, 'id'>,
  level: Level,
  phrase: string,
): Problems {
  const faults = cluster.faults.filter((fault) => applies([fault]));
  if (faults.length === 0) return [];
  const causes = faults.map((each) => causeBehind(cluster, each));
  const evidence = faults.map(({ id, fault }, index) =>
    causes[index]?.type === 'host'
      ? `${statementsText([causes[index]])}.`
      : `Fault ${id} is in force (${describeFault(fault)}).`,
  );
  return problemOf(role, level, phrase, evidence, causes);
}

/** What a role needs in order not to exit at its start, or abort again. */
function startNeedOf(cluster: Cluster, role: RoleState): Need {
  const { kind, exit, stored } = role;
  const reach = (peer: RoleState): Need =>
    all('peer', [peer], cluster.needs.running(peer), condition('link', [], newLink(cluster, role, peer)));
  const journalNodes = kind === 'namenode' ? cluster.ofKind('journalnode') : [];
  const disk = diskProblems(cluster, role, Infinity);
  const own = [
    ...storageProblems(cluster, role),
    ...linkProblems(cluster, CLIENTS, role),
    // A DataNode that is running may not need to sync, but one that starts does.
    ...disk.map((each) => (each.level === 'unknown' ? { ...each, level: 'failed' as const } : each)),
    ...journalNodes.flatMap((node) => nameProblems(cluster, role, node)),
    ...(cluster.ofKind('kdc').length > 0 ? keytabProblems(cluster, role, 'failed') : []),
  ];
  const peers = [
    ...journalNodes.filter(({ id }) => stored?.soleHolders?.includes(id)),
    ...(kind === 'kdc' ? [] : cluster.ofKind('kdc')),
  ];
  // A NameNode starts without the JournalNodes, but one that has aborted for want of them would do so again.
  const voting = votingOf(kind === 'zkfc' ? cluster.ofKind('zookeeper') : exit ? journalNodes : []);
  const serves = (member: RoleState): Need => {
    const storage = [...storageProblems(cluster, member), ...diskProblems(cluster, member, Infinity)];
    return all('member', [member], condition('storage', [], storage), reach(member));
  };
  const majority = quorum('quorum', [], voting.voters, serves, (counts) => isQuorum(voting, counts));
  return all('start', [role], condition('own', [], own), ...peers.map(reach), majority);
}

/** The restart that `sentence` advises. What would keep one of the roles from starting again is repaired first. */
export function restartStep(cluster: Cluster, roles: readonly RoleState[], sentence: string): Repair {
  const first = firstRepairOf(all('restart', [], ...roles.map((role) => startNeedOf(cluster, role))));
  if (first === undefined) return { ...repairOf('restart', roles), text: () => sentence };
  return { ...withPurpose(first, `, so that ${idsOf(roles)} can be restarted`), transient: false };
}

function reasonOf({ id: role, exit, stored }: RoleState): Reason | undefined {
  const { missingTxid } = stored ?? {};
  if (missingTxid) return { role, verb: 'needs', text: `transaction ${missingTxid}, which no JournalNode has` };
  return exit && { role, verb: exit.code === 0 ? 'exited' : 'aborted', text: exit.summary };
}

/** Without a breadcrumb, another ZKFC would promote its NameNode without fencing the active. */
function startOf(cluster: Cluster, role: RoleState): Cause {
  const down = processCause('down', role.id);
  const first = cluster.active && cluster.service.breadcrumb === undefined ? cluster.zkfcOf(cluster.active) : undefined;
  if (role.kind !== 'zkfc' || first === undefined || first === role || !isDown(first)) return down;
  return { ...down, repair: withPurpose(repairOf('start', [first]), ` before ${role.id}`) };
}

function downProblems(cluster: Cluster, role: RoleState): Problems {
  const { id, host, state, detail, exit } = role;
  const [why, hasDefect] = [reasonOf(role), storageProblems(cluster, role).length > 0];
  const evidence = why ? '' : cluster.isWatched ? `Connections to ${id} fail (${detail}).` : `${id} is not running.`;
  if (!hasDefect && lacksEdits(role)) {
    const more = { why, condition: 'edits-gap', isOfProcess: true } as const;
    return problemOf(role, 'failed', 'edits that {} {needs|need} are missing', evidence, restoreEdits(role), more);
  }
  const need = startNeedOf(cluster, role);
  const [requires, obstacles] = hasFailed(need) ? [need, problemsBehind(need)] : [undefined, []];
  // The obstacle explains an abort, but not a kill. The repair of storage includes a start.
  const isLasting = obstacles.some(({ causes }) => causes.some(({ repair }) => repair.kind !== 'wait'));
  const isEffect = hasDefect || (exit !== undefined && isLasting);
  const lost = state === 'dead' || role.powerless ? lostHost(cluster, host) : undefined;
  const cause = lost ?? { ...startOf(cluster, role), requires, isEffect };
  const facts = [evidence, ...obstacles.flatMap((each) => each.evidence)];
  return problemOf(role, 'failed', '{} {is|are} down', facts, [cause], { why, requires, isOfProcess: true });
}

export function processProblems(cluster: Cluster, role: RoleState): Problems {
  const { id, state, detail } = role;
  if (role.answers && state !== 'paused' && !isDown(role)) return [];
  const held = holdProblems(cluster, role, 'startup');
  if (isDown(role)) return [...downProblems(cluster, role), ...held];
  if (state === 'paused') {
    const [paused, evidence] = [processCause('paused', id), `${id} is stopped by SIGSTOP.`];
    return [...problemOf(role, 'failed', paused.phrase, evidence, [paused], { isOfProcess: true }), ...held];
  }
  if (role.unavailable !== undefined && role.unavailable !== 'slow') {
    const repair = act(`Check that this machine is allowed to read the state of ${id}.`);
    return problemOf(role, 'unknown', `{} could not be read (${detail})`, `${id}: ${detail}.`, repair);
  }
  const known = [...held, ...keytabProblems(cluster, role)];
  if (known.length > 0) return known;
  const links = newLink(cluster, CLIENTS, role);
  // Roles on its own host may still reach it.
  if (links.some(hasFailed)) return having(links.filter(hasFailed), { level: 'unknown', phrase: UNREACHABLE });
  const evidence = `${id} did not answer${detail === '' ? '' : ` (${detail})`}.`;
  if ((role.uptimeMs ?? Infinity) < STARTING_MS)
    return problemOf(role, 'failed', '{} {is|are} starting', evidence, waitFor(`for ${id} to start`));
  const cause = links.length > 0 ? links.flatMap(({ causes }) => causes) : readLog(role);
  return problemOf(role, 'unknown', '{} {is|are} not responding', evidence, cause);
}

export const UNREACHABLE = '{} {is|are} unreachable';

export function holdProblems(cluster: Cluster, role: RoleState, state: HeldState): Problems {
  const applies = (one: readonly FaultInForce[]): boolean =>
    role.kind === 'namenode' && holdsOn(one, placeOf(role)).some((hold) => hold.state === state);
  return byFaults(cluster, applies, role, 'failed', `{} {is|are} held in the state ${state}`);
}

/** Other daemons may still have tickets that it accepts, but a client with a new one cannot use a NameNode. */
export function keytabProblems(
  cluster: Cluster,
  role: RoleState,
  level: Level = role.kind === 'namenode' ? 'failed' : 'unknown',
): Problems {
  if (role.kind === 'kdc' || role.kind === 'zookeeper') return [];
  const applies = (one: readonly FaultInForce[]): boolean => staleSinceMs(one, placeOf(role)) < Infinity;
  return byFaults(cluster, applies, role, level, '{} {has|have} a stale keytab');
}

type Called = Peer & { readonly port: number };

/** By default, the caller needs the first port of `to`, and the problems are those of `to`. */
export function linkProblems(
  cluster: Cluster,
  from: Peer,
  to: Called,
  use: LinkUse & { readonly isOfCaller?: boolean } = {},
): Problems {
  if (cluster.faults.length === 0) return [];
  const defaults = { nowMs: cluster.nowMs, ports: [to.port], neighbours: cluster.rolesOn(to.host) };
  const obstacles = obstaclesOn(cluster.faultsFor(from.id), from, to, { ...defaults, ...use });
  const alike = Map.groupBy(
    obstacles.toSorted((a, b) => a.rank - b.rank),
    ({ phrase, level }) => `${level} ${phrase}`,
  );
  return [...alike.values()].flatMap((same) => {
    const [{ level, phrase } = { level: 'failed' as const, phrase: '' }] = same;
    const applies = ([fault]: readonly [FaultInForce]): boolean => same.some(({ cause }) => cause === fault);
    return use.isOfCaller
      ? byFaults(cluster, applies, from, level, `{} ${statementsText([{ phrase, role: to.id }])}`)
      : byFaults(cluster, applies, to, level, `${from.id} ${phrase}`);
  });
}

/** The problems of a connection that is opened now. */
export const newLink = (cluster: Cluster, from: Peer, to: Called): Problems =>
  linkProblems(cluster, from, to, { isNew: true });

/** Whether a lookup of the host of `to` fails now. */
export function nameProblems(cluster: Cluster, from: Peer, to: Peer): Problems {
  const applies = (one: readonly FaultInForce[]): boolean =>
    isUnresolved(one, placeOf(from), cluster.rolesOn(to.host).map(placeOf));
  return byFaults(cluster, applies, to, 'failed', `${from.id} cannot resolve the host of {}`);
}

function diskCondition({ kind }: RoleState, isFull: boolean): ConditionRef | undefined {
  if (kind === 'journalnode') return isFull ? 'journal-storage/no-space' : 'journal-storage';
  if (kind === 'namenode') return isFull ? 'disk-full' : 'name-directory-failed';
  return undefined;
}

export function diskProblems(cluster: Cluster, role: RoleState, timeoutMs: number): Problems {
  // A ZKFC has no storage.
  if (role.kind === 'zkfc' || cluster.faults.length === 0) return [];
  type Faults = readonly FaultInForce[];
  const stateUnder = (faults: Faults): ReturnType<typeof diskState> => diskState(faults, placeOf(role));
  const latencyMs = (faults: Faults): number => stateUnder(faults).delayMs + stateUnder(faults).jitterMs;
  const fails = (faults: Faults): boolean => stateUnder(faults).failure !== undefined || stateUnder(faults).failingSync;
  const { failure, failingSync, delayMs, jitterMs } = stateUnder(cluster.faults);
  if (failure === undefined && !failingSync && delayMs + jitterMs === 0) return [];
  // A DataNode syncs a block only if the client or dfs.datanode.synconclose asks for it.
  const level = role.kind === 'datanode' && failure === undefined ? 'unknown' : 'failed';
  const slowness = latencyLevel(delayMs + jitterMs, timeoutMs);
  return [
    ...having(byFaults(cluster, fails, role, level, '{} cannot write to disk'), {
      condition: diskCondition(role, failure === 'full'),
    }),
    ...byFaults(cluster, (one) => latencyMs(one) > 0, role, slowness, '{} {has|have} a slow disk'),
  ];
}

/** A state that a failing disk explains is attributed to that fault, which has to end before any other repair. */
export function dueToDisk(cluster: Cluster, role: RoleState, problems: Problems): Problems {
  const [disk] = diskProblems(cluster, role, Infinity).filter(hasFailed);
  if (disk === undefined) return problems;
  return problems.map((each) => ({
    ...each,
    evidence: [...each.evidence, ...disk.evidence],
    causes: [...disk.causes, ...each.causes],
  }));
}
