/** Decides from the cluster's readiness whether a round can begin, and waits for as long as waiting can help. */
import type { Arena } from '../../arena/arena.js';
import { controllerOf, type ClusterMap } from '../../base/cluster-map.js';
import { durationText } from '../../base/duration.js';
import { assert, LabError } from '../../base/errors.js';
import { isQuorum } from '../../base/quorum.js';
import { rolesOf, type ClusterState, type RoleState } from '../../observe/cluster-state.js';
import { isDown } from '../../observe/lab-facts.js';
import { votingOf } from '../../observe/voting.js';
import { groupFindings } from '../../readiness/groups.js';
import type { FindingId, Readiness, ReadinessFinding, Remedy } from '../../readiness/readiness.js';
import { waitForReadiness } from '../../readiness/wait.js';
import { TARGETS, type RoundPlan } from './plan.js';
import type { KillTarget } from './result.js';

export interface WaitOptions {
  readonly limitMs: number;
  readonly say: (text: string) => void;
  readonly signal?: AbortSignal | undefined;
}

export interface PlanOptions extends WaitOptions {
  readonly target: KillTarget;
  /** Turns the arguments of `halab` into a command line that selects this lab. */
  readonly commandLine: (args: string) => string;
}

interface Obstacle extends Remedy {
  readonly summary: string;
  readonly evidence?: string;
}

interface Assessed {
  readonly state: ClusterState;
  readonly readiness: Readiness;
}

/** Resolves when there is no obstacle, when one cannot end by itself, or when the time is up. */
export async function waitOut(
  arena: Arena,
  obstaclesOf: (assessed: Assessed) => readonly Obstacle[],
  { limitMs, say, signal }: WaitOptions,
): Promise<Assessed & { readonly obstacles: readonly Obstacle[] }> {
  let state: ClusterState | undefined;
  let obstacles: readonly Obstacle[] = [];
  const reported = new Set<string>();
  const observe = async (): Promise<ClusterState> => {
    state = await arena.observe();
    return state;
  };
  const until = (readiness: Readiness): boolean => {
    assert(state !== undefined, 'the cluster was not observed');
    obstacles = obstaclesOf({ state, readiness });
    const [first] = obstacles;
    if (first === undefined || obstacles.some(({ transient }) => !transient)) return true;
    const reason = `${first.summary}. ${first.evidence ?? ''}`.trimEnd();
    if (!reported.has(reason)) say(`waiting: ${reason} ${first.nextStep}`);
    reported.add(reason);
    return false;
  };
  const readiness = await waitForReadiness({ map: arena.map, clock: arena.clock, observe }, { limitMs, signal, until });
  assert(state !== undefined, 'the cluster was not observed');
  return { state, readiness, obstacles };
}

/** `chance`, from 0 to 1, chooses among the JournalNodes. Rejects LabError `NOT_READY`, or with the signal's reason. */
export async function planRound(arena: Arena, options: PlanOptions, chance: number): Promise<RoundPlan> {
  const { map } = arena;
  const { target } = options;
  if (target === 'zkfc' && !map.automaticFailover)
    throw new LabError('NOT_READY', 'nothing was killed: failover is manual, so there is no ZKFC', {
      remedy: 'Omit --target to kill the active NameNode.',
    });
  const assessed = await waitOut(
    arena,
    (each) => obstaclesTo(target, each, victimsOf(map, each.state, target, chance)),
    options,
  );
  const { state, obstacles } = assessed;
  const first = obstacles.find(({ transient }) => !transient) ?? obstacles[0];
  if (first !== undefined) throw refusal(withRootCause(first, assessed.readiness), options);
  assert(state.active !== undefined, 'no NameNode is active');
  return {
    target,
    before: state,
    active: state.active,
    victims: victimsOf(map, state, target, chance).map(({ id }) => id),
    standby: standbyOf(assessed)?.id,
    promote: TARGETS[target].failsOver && !map.automaticFailover ? standbyOf(assessed)?.id : undefined,
  };
}

/** The obstacle as `check` presents it, together with the other findings of its root cause. */
function withRootCause(obstacle: Obstacle, { findings }: Readiness): Obstacle {
  const group = groupFindings(findings).find((each) => each.findings.some((finding) => finding === obstacle));
  if (group === undefined || group.why === '') return obstacle;
  return { ...obstacle, summary: group.summary, evidence: group.why };
}

function refusal(obstacle: Obstacle, { limitMs, commandLine }: PlanOptions): LabError {
  const { summary, evidence = '', nextStep, command, transient } = obstacle;
  const waited = transient ? `after ${durationText(limitMs)} of waiting, ` : '';
  const remedy = transient ? `${nextStep} Then try again, or raise --timeout.` : nextStep;
  return new LabError('NOT_READY', `nothing was killed: ${waited}${summary}.\n  ${evidence}`.trimEnd(), {
    remedy: command === undefined ? remedy : `${remedy}\n  Run \`${commandLine(command)}\`, then try again.`,
  });
}

/** What readiness could not verify, such as a fencing script, is no obstacle: the round is its test. */
function obstaclesTo(target: KillTarget, assessed: Assessed, victims: readonly RoleState[]): readonly Obstacle[] {
  const { state, readiness } = assessed;
  const findings = readiness.findings.filter((finding) => prevents(target, finding));
  if (findings.length > 0) return findings;
  const { failsOver, what } = TARGETS[target];
  if (state.active === undefined || (failsOver && standbyOf(assessed) === undefined)) {
    const summary = `no ${state.active === undefined ? 'active' : 'standby'} NameNode answers`;
    return [{ summary, nextStep: 'Wait for its answer.', transient: true }];
  }
  if (victims.length === 0)
    return [{ summary: `${what} is not running`, nextStep: 'Choose another --target.', transient: false }];
  return [
    ...lostQuorum('journalnode', target, assessed, victims),
    ...lostQuorum('zookeeper', target, assessed, victims),
  ];
}

/** These matter even beside a standby that is ready, because the one that is starting may win the election. */
const STARTING_STANDBY: readonly FindingId[] = ['no-standby', 'standby-safe-mode', 'standby-zkfc', 'no-datanode'];

function prevents(target: KillTarget, { id, severity, blocksWrites, transient }: ReadinessFinding): boolean {
  if (blocksWrites || id === 'two-actives') return true;
  // The active is about to change.
  if (id === 'lock-mismatch') return transient;
  if (transient && STARTING_STANDBY.includes(id)) return TARGETS[target].failsOver;
  if (severity !== 'not-ready' || id === 'manual-failover') return false;
  // A NameNode that outlives its ZKFC steps down on request.
  if (id === 'fencing' && target === 'zkfc') return false;
  return TARGETS[target].failsOver || (target === 'zk-leader' && id === 'zookeeper-quorum');
}

function standbyOf({ state, readiness }: Assessed): RoleState | undefined {
  const standbys = rolesOf(state).filter(({ answers, haState }) => answers && haState === 'STANDBY');
  return standbys.find(({ id }) => readiness.successors.includes(id)) ?? standbys[0];
}

/** A JournalNode that is out of sync is of no use to the current active, but takes part in a successor's recovery. */
const canVote = ({ answers, formatted, inSync, mode }: RoleState, target: KillTarget): boolean =>
  answers && formatted !== false && mode !== 'looking' && (inSync !== false || TARGETS[target].failsOver);

function victimsOf(map: ClusterMap, state: ClusterState, target: KillTarget, chance: number): readonly RoleState[] {
  const roles = rolesOf(state).filter((role) => !isDown(role));
  const active = roles.find(({ id }) => id === state.active);
  switch (target) {
    case 'active':
      return roles.filter((role) => role === active);
    case 'zkfc':
      return roles.filter(({ id }) => id === controllerOf(map, state.active)?.id);
    case 'host':
      return roles.filter(({ host }) => host === active?.host);
    case 'zk-leader':
      return roles.filter(({ mode }) => mode === 'leader' || mode === 'standalone');
    case 'jn':
      return roles
        .filter((role) => role.kind === 'journalnode' && canVote(role, target))
        .filter((_, index, all) => index === Math.floor(chance * all.length));
  }
}

/** Readiness assumes that only the NameNode dies. The other targets also cost a quorum one of its members. */
function lostQuorum(
  kind: 'journalnode' | 'zookeeper',
  target: KillTarget,
  { state, readiness: { findings } }: Assessed,
  victims: readonly RoleState[],
): readonly Obstacle[] {
  const voting = votingOf(rolesOf(state).filter((role) => role.kind === kind));
  const members = voting.voters;
  const killed = members.filter((role) => victims.includes(role));
  const absent = members.filter((role) => !canVote(role, target));
  const left = members.filter((role) => !killed.includes(role) && !absent.includes(role));
  if (killed.length === 0 || isQuorum(voting, (role) => left.includes(role))) return [];
  // Without a failover by ZKFCs, ZooKeeper is not needed until the round has restarted its server.
  const needsElection = target === 'host' && !findings.some(({ id }) => id === 'manual-failover');
  if (kind === 'zookeeper' && !needsElection && absent.length === 0) return [];
  const cause = findings.find(({ roles }) => absent.some(({ id }) => roles.includes(id)));
  const quorum = kind === 'zookeeper' ? 'ZooKeeper' : 'JournalNode';
  return [
    {
      ...(cause ?? { nextStep: 'Choose another --target.', transient: false }),
      summary: `killing ${killed.map(({ id }) => id).join(', ')} would leave no ${quorum} quorum`,
      evidence: cause === undefined ? `${left.length} of ${members.length} would remain.` : `${cause.summary}.`,
    },
  ];
}
