/** The problems of a process, a link or a disk, from process states and injected faults. */
import { diskState, holdsOn, isUnresolved, staleSinceMs } from '../base/fault-policy.js';
import { describeFault } from '../base/fault-text.js';
import type { FaultInForce, HeldState } from '../base/fault.js';
import { latencyLevel, obstaclesOn, placeOf, reachOf } from '../base/reachability.js';
import type { Level, LinkUse, Peer } from '../base/reachability.js';
import type { RoleState } from '../observe/cluster-state.js';
import { isDown } from '../observe/lab-facts.js';
import { votingOf } from '../observe/voting.js';
import { healingOf, processCause, repair, repairOf, type Repair } from './causes.js';
import type { Cluster } from './cluster.js';
import type { ObservableRef } from './conditions.js';
import { causeBehind, lostHost } from './hosts.js';
import {
  act,
  allCausesOf,
  concernOf,
  idsOf,
  problemOf,
  readLog,
  sentences,
  showing,
  waitFor,
  worstOf,
  type Problem,
} from './problem.js';
import { quorumProblem } from './quorum.js';
import { lacksEdits, restoreEdits } from './storage-steps.js';
import { storageProblemOf } from './storage.js';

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
): Problem | undefined {
  const faults = cluster.faults.filter((fault) => applies([fault]));
  if (faults.length === 0) return undefined;
  const evidence = faults.map((each) => {
    const { type, summary } = causeBehind(cluster, each);
    return type === 'host' ? `${summary}.` : `Fault ${each.id} is in force (${describeFault(each.fault)}).`;
  });
  const causes = faults.map((each) => causeBehind(cluster, each));
  const transient = faults.every(({ untilMs }) => untilMs !== undefined);
  return problemOf(role, level, phrase, sentences(evidence), healingOf(causes, transient));
}

function restartOf(cluster: Cluster, role: RoleState): Repair {
  const { id, host, state } = role;
  const storage = storageProblemOf(cluster, role);
  // The repair of its host or of its links would start it too, and fail.
  if (storage === undefined && lacksEdits(role)) return { ...restoreEdits(role), condition: 'edits-gap' };
  const lost = state === 'dead' || role.powerless ? lostHost(cluster, host) : undefined;
  if (lost !== undefined) return repair(lost);
  const down = processCause('down', id);
  if (reachOf(cluster.faults, CLIENTS, role) === 'no') {
    const { causes = [] } = linkProblem(cluster, CLIENTS, role)?.remedy ?? {};
    const step =
      state === 'dead' && storage === undefined ? act(`End the faults and start ${id}.`, 'heal') : healingOf(causes);
    return { ...step, isSpecial: true, causes: [...causes, ...(role.exit ? [] : [down])] };
  }
  if (storage !== undefined) return { ...storage.remedy, condition: undefined };
  // Without a breadcrumb, another ZKFC would promote its NameNode without fencing the active.
  const first = cluster.active && cluster.service.breadcrumb === undefined ? cluster.zkfcOf(cluster.active) : undefined;
  if (role.kind === 'zkfc' && first !== undefined && first !== role && isDown(first))
    return { ...restartOf(cluster, first), purpose: ` before ${id}`, isSpecial: true, causes: [down] };
  const login = loginProblem(cluster, role)?.remedy;
  if (login === undefined) {
    const obstacle = startObstacle(cluster, role)?.remedy;
    if (obstacle === undefined) return repairOf('down', [down]);
    // The obstacle explains an abort, but not a kill.
    return { ...obstacle, condition: undefined, causes: [...(obstacle.causes ?? []), ...(role.exit ? [] : [down])] };
  }
  const { causes = [], nextStep, command } = login;
  // One command starts the KDC and then the daemon.
  if (causes.length > 0 && causes.every(({ type }) => type === 'down')) return repairOf('down', [...causes, down]);
  return act(`${nextStep} Then start ${id}, which cannot log in until that is done.`, command);
}

/** What would make a role exit at its start, or abort again: its disk, DNS, or the servers it needs. */
export function startObstacle(
  cluster: Cluster,
  role: RoleState,
): Pick<Problem, 'evidence' | 'remedy' | 'furtherCauses'> | undefined {
  const journalNodes = role.kind === 'namenode' ? cluster.ofKind('journalnode') : [];
  const obstacles = [
    diskProblem(cluster, role, Infinity),
    ...journalNodes.map((it) => nameProblem(cluster, role, it)),
    ...journalNodes
      .filter(({ id }) => role.stored?.soleHolders?.includes(id))
      .flatMap((it) => [processProblem(cluster, it), linkProblem(cluster, role, it, { isNew: true })]),
  ];
  // Each of them stops this role, whichever role has the problem.
  const own = worstOf(...obstacles.map((each) => each && { ...each, role: role.id }));
  // A DataNode that is running may not need to sync, but one that starts does.
  if (own?.level === 'failed' || (role.kind === 'datanode' && own?.level === 'unknown')) return own;
  // A ZKFC cannot start without ZooKeeper. Servers that are down have a finding of their own, which comes first.
  const isCutOff = (): boolean =>
    cluster.ofKind('zookeeper').some((it) => !isDown(it) && linkProblem(cluster, role, it));
  if (role.exit === undefined && !(role.kind === 'zkfc' && isCutOff())) return undefined;
  const kind = role.kind === 'namenode' ? 'journalnode' : role.kind === 'zkfc' ? 'zookeeper' : undefined;
  const voting = votingOf(kind === undefined ? [] : cluster.ofKind(kind));
  const problems = voting.voters.map((member) =>
    worstOf(
      storageProblemOf(cluster, member),
      processProblem(cluster, member),
      diskProblem(cluster, member, Infinity),
      linkProblem(cluster, role, member, { isNew: true }),
    ),
  );
  const deciding = quorumProblem(voting, problems);
  return deciding?.level === 'failed' ? concernOf('journal-quorum', problems, { deciding })[0] : undefined;
}

/** The restart that `sentence` advises. What would keep one of the roles from starting again is repaired first. */
export function restartStep(cluster: Cluster, roles: readonly RoleState[], sentence: string): Repair {
  const [obstacle] = roles.flatMap((role) => startObstacle(cluster, role)?.remedy ?? []);
  if (obstacle === undefined) return act(sentence, `restart ${roles.map(({ id }) => id).join(' ')}`);
  return act(obstacle.nextStep.replace(/\.$/, `, so that ${idsOf(roles)} can be restarted.`), obstacle.command);
}

/** `nn1 aborted: the parent znode does not exist.` */
function exitText({ id, exit }: RoleState): string | undefined {
  return exit && `${id} ${exit.code === 0 ? 'exited' : 'aborted'}: ${exit.summary}`.replace(/(?<!\.)$/, '.');
}

const gapText = ({ id, stored }: RoleState): string | undefined =>
  stored?.missingTxid && `No JournalNode has transaction ${stored.missingTxid}, which ${id} needs at its start.`;

/** Why a daemon of a Kerberized lab would exit again if it were started now. */
function loginProblem(cluster: Cluster, role: RoleState): Problem | undefined {
  const [kdc] = cluster.ofKind('kdc');
  if (kdc === undefined || role.kind === 'kdc') return undefined;
  const obstacle = processProblem(cluster, kdc) ?? linkProblem(cluster, role, kdc, { isNew: true });
  return obstacle?.level === 'failed' ? obstacle : keytabProblem(cluster, role);
}

export function processProblem(cluster: Cluster, role: RoleState): Problem | undefined {
  const { id, state, detail } = role;
  if (state === 'paused')
    return worstOf(
      problemOf(
        role,
        'failed',
        '{} {is|are} paused',
        `${id} is stopped by SIGSTOP.`,
        repair(processCause('paused', id)),
      ),
      holdProblem(cluster, role, 'startup'),
    );
  if (isDown(role)) {
    const evidence = cluster.isWatched ? `Connections to ${id} fail (${detail}).` : `${id} is not running.`;
    const why = gapText(role) ?? exitText(role);
    const obstacle = startObstacle(cluster, role);
    const all = [why ?? evidence, obstacle?.evidence ?? []].flat().join(' ');
    const remedy = restartOf(cluster, role);
    const phrase = remedy.condition === 'edits-gap' ? 'edits that {} {needs|need} are missing' : '{} {is|are} down';
    const down = problemOf(role, 'failed', phrase, all, remedy);
    const furtherCauses = [obstacle, storageProblemOf(cluster, role)].flatMap((it) => (it ? allCausesOf([it]) : []));
    return worstOf({ ...down, why, furtherCauses }, holdProblem(cluster, role, 'startup'));
  }
  if (role.answers) return undefined;
  if (role.unavailable !== undefined && role.unavailable !== 'slow')
    return problemOf(
      role,
      'unknown',
      `{} could not be read (${detail})`,
      `${id}: ${detail}.`,
      act(`Check that this machine is allowed to read the state of ${id}.`),
    );
  const held = holdProblem(cluster, role, 'startup') ?? keytabProblem(cluster, role);
  if (held !== undefined) return held;
  const link = linkProblem(cluster, CLIENTS, role, { isNew: true });
  // Roles on its own host may still reach it.
  if (link?.level === 'failed') return { ...link, level: 'unknown', phrase: '{} {is|are} unreachable' };
  const evidence = `${id} did not answer${detail === '' ? '' : ` (${detail})`}.`;
  return (role.uptimeMs ?? Infinity) < STARTING_MS
    ? problemOf(role, 'failed', '{} {is|are} starting', evidence, waitFor(`for ${id} to start`))
    : problemOf(role, 'unknown', '{} {is|are} not responding', evidence, link?.remedy ?? readLog(role));
}

export function holdProblem(cluster: Cluster, role: RoleState, state: HeldState): Problem | undefined {
  const applies = (one: readonly FaultInForce[]): boolean =>
    role.kind === 'namenode' && holdsOn(one, placeOf(role)).some((hold) => hold.state === state);
  return byFaults(cluster, applies, role, 'failed', `{} {is|are} held in the state ${state}`);
}

/** Other daemons may still have tickets that it accepts, but a client with a new one cannot use a NameNode. */
export function keytabProblem(cluster: Cluster, role: RoleState): Problem | undefined {
  if (role.kind === 'kdc' || role.kind === 'zookeeper') return undefined;
  const applies = (one: readonly FaultInForce[]): boolean => staleSinceMs(one, placeOf(role)) < Infinity;
  return byFaults(
    cluster,
    applies,
    role,
    role.kind === 'namenode' ? 'failed' : 'unknown',
    '{} {has|have} a stale keytab',
  );
}

/** By default, the caller needs the first port of `to`. */
export function linkProblem(
  cluster: Cluster,
  from: Peer,
  to: Peer & { readonly port: number },
  use: LinkUse = {},
): Problem | undefined {
  if (cluster.faults.length === 0) return undefined;
  const defaults = { nowMs: cluster.nowMs, ports: [to.port], neighbours: rolesBeside(cluster, to) };
  const obstacles = obstaclesOn(cluster.faultsFor(from.id), from, to, { ...defaults, ...use });
  const phrases = new Set(obstacles.toSorted((a, b) => a.rank - b.rank).map(({ phrase }) => phrase));
  const problems = [...phrases].flatMap((phrase) => {
    const alike = obstacles.filter((each) => each.phrase === phrase);
    return alike.map(({ level }) => {
      const causes = alike.filter((each) => each.level === level).map(({ cause }) => cause);
      return byFaults(cluster, ([fault]) => causes.includes(fault), to, level, `${from.id} ${phrase}`);
    });
  });
  return worstOf(...problems);
}

/** Whether a lookup of the host of `to` fails now. */
export function nameProblem(cluster: Cluster, from: Peer, to: Peer): Problem | undefined {
  const places = rolesBeside(cluster, to).map(placeOf);
  const applies = (one: readonly FaultInForce[]): boolean => isUnresolved(one, placeOf(from), places);
  return byFaults(cluster, applies, to, 'failed', `${from.id} cannot resolve the host of {}`);
}

const rolesBeside = ({ roles }: Cluster, { host }: Peer): readonly Peer[] => roles.filter((role) => role.host === host);

function diskCondition({ kind }: RoleState, isFull: boolean): ObservableRef | undefined {
  if (kind === 'journalnode') return isFull ? 'journal-storage/no-space' : 'journal-storage';
  if (kind === 'namenode') return isFull ? 'disk-full' : 'name-directory-failed';
  return undefined;
}

export function diskProblem(cluster: Cluster, role: RoleState, timeoutMs: number): Problem | undefined {
  // A ZKFC has no storage.
  if (role.kind === 'zkfc') return undefined;
  const stateUnder = (faults: readonly FaultInForce[]): ReturnType<typeof diskState> =>
    diskState(faults, placeOf(role));
  const latencyMs = (faults: readonly FaultInForce[]): number =>
    stateUnder(faults).delayMs + stateUnder(faults).jitterMs;
  const failure = byFaults(
    cluster,
    (one) => stateUnder(one).failure !== undefined || stateUnder(one).failingSync,
    role,
    // A DataNode syncs a block only if the client or dfs.datanode.synconclose asks for it.
    role.kind === 'datanode' && stateUnder(cluster.faults).failure === undefined ? 'unknown' : 'failed',
    '{} cannot write to disk',
  );
  return worstOf(
    showing(diskCondition(role, stateUnder(cluster.faults).failure === 'full'), failure),
    byFaults(
      cluster,
      (one) => latencyMs(one) > 0,
      role,
      latencyLevel(latencyMs(cluster.faults), timeoutMs),
      '{} {has|have} a slow disk',
    ),
  );
}

/** A state that a failing disk explains is attributed to that fault, which has to end before any other repair. */
export function dueToDisk(cluster: Cluster, role: RoleState, problem: Problem): Problem {
  const disk = diskProblem(cluster, role, Infinity);
  if (disk?.level !== 'failed') return problem;
  const remedy = { ...disk.remedy, condition: problem.remedy.condition, transient: false };
  return { ...problem, evidence: `${problem.evidence} ${disk.evidence}`, remedy };
}
