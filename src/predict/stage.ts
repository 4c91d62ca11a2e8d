/**
 * Starts the simulated cluster of one run, with the chosen NameNode active and the ZooKeeper leader on or off its host.
 * The order of the start decides both.
 */
import type { Arena } from '../arena/arena.js';
import { openSimArena, runInSim, type SimArena } from '../arena/sim.js';
import { promote } from '../arena/sim-promote.js';
import { controllerOf, mappedRoles, type MappedRole } from '../base/cluster-map.js';
import { assert } from '../base/errors.js';
import { quorumLength, weightOf, type Voting } from '../base/quorum.js';
import type { RunningConfig } from '../base/running-config.js';
import type { Drafted } from '../cluster/plan/draft.js';
import { nameNodesOfPlan, observersOfPlan } from '../cluster/plan/plan.js';
import { runningConfigOf } from '../config/quorum-peer-config.js';
import { found } from './found.js';
import { USER } from './roles.js';
import type { Timing } from './timing.js';

/** A running cluster, and the part that each role plays before the fault. */
export interface Stage {
  readonly arena: Arena;
  /** The user who may write and administer. */
  readonly user: string;
  readonly active: MappedRole;
  readonly standby: MappedRole;
  /** The active's ZKFC. Undefined with manual failover. */
  readonly zkfc: MappedRole | undefined;
  /** The ids of the voting ZooKeeper servers. */
  readonly ensemble: RunningConfig['zookeeper'];
  leader(): MappedRole | undefined;
}

export interface SimStage extends Stage {
  readonly arena: SimArena;
  /** When the first health check of the active's ZKFC succeeded, in virtual time. */
  readonly healthyAtMs: number;
}

type Placed = Pick<MappedRole, 'id' | 'host' | 'sid'>;

const sidOf = ({ sid = 0 }: Placed): number => sid;

const ELECTION_LIMIT_MS = 5000;
const POLL_MS = 50;

/** Rejects LabError if the cluster does not start. */
export async function openStage(drafted: Drafted, seed: number, timing: Timing): Promise<SimStage> {
  const roles = drafted.draft.hosts.flatMap((host) => host.roles);
  const servers = roles.filter(({ kind }) => kind === 'zookeeper').sort((a, b) => sidOf(a) - sidOf(b));
  const config = servers[0] && (await drafted.zooConfig(servers[0].host, sidOf(servers[0])));
  const ensemble = config && runningConfigOf(config);
  const voters = servers.filter((server) => ensemble?.voters.includes(sidOf(server)));
  const observers = observersOfPlan(drafted.draft);
  const nameNodes = nameNodesOfPlan(drafted.draft).filter((role) => !observers.includes(role));
  const wanted = place(nameNodes, { voters, groups: ensemble?.groups }, timing);
  const plan = withFirst(drafted, wanted.active);
  const arena = await openSimArena({ drafted: plan, seed, setUp: 'nothing', observable: false });
  const { lab, map, world } = arena;
  const mapped = mappedRoles(map);
  const [active, standby] = lab.nameNodes;
  assert(active !== undefined && standby !== undefined, 'the nameservice has two NameNodes');
  const zkfc = map.automaticFailover ? controllerOf(map, active.id) : undefined;
  let leader: MappedRole | undefined;
  let healthyAtMs = 0;
  world.observe({
    onEvent: ({ type, role }, nowMs) => {
      if (type === 'LeaderEstablished') leader = mapped.find(({ id }) => id === role);
      if (type === 'HealthChanged' && role === zkfc?.id) healthyAtMs = nowMs;
    },
  });
  const elect = async (among: (sid: number) => boolean): Promise<void> => {
    leader = undefined;
    await lab.start(mapped.filter((role) => role.kind === 'zookeeper' && among(sidOf(role))));
    await found(arena.clock, ELECTION_LIMIT_MS, () => leader, POLL_MS);
  };
  await runInSim(arena, async () => {
    const wantedSid = wanted.leader?.sid;
    const quorumSid = voters[quorumLength({ voters, groups: ensemble?.groups }) - 1]?.sid ?? 0;
    if (wantedSid !== undefined && wantedSid < quorumSid) {
      // A low id is elected only with a newer epoch than the higher ones have.
      await elect((sid) => sid <= quorumSid);
      const higher = (role: MappedRole): boolean => sidOf(role) > wantedSid && sidOf(role) <= quorumSid;
      await arena.kill(mapped.filter((role) => role.kind === 'zookeeper' && higher(role)));
      await elect((sid) => sid > quorumSid);
    } else if (wantedSid !== undefined && servers.some((server) => sidOf(server) > wantedSid))
      await elect((sid) => sid <= wantedSid);
    await lab.setUp('active');
    if (zkfc === undefined) await promote(arena, active);
  });
  return { arena, user: USER, active, standby, zkfc, healthyAtMs, ensemble, leader: () => leader };
}

/** The voters are in the order of their ids. Among servers with equal data, the highest id of a quorum is elected. */
function place(
  nameNodes: readonly Placed[],
  voting: Voting<Placed>,
  { turn, hitsLeader }: Timing,
): { readonly active: Placed; readonly leader: Placed | undefined } {
  const weighted = voting.voters.filter(({ sid }) => weightOf(voting.groups, sid) > 0);
  const first = turn % nameNodes.length;
  const inTurn = [...nameNodes.slice(first), ...nameNodes.slice(0, first)];
  const leaderOn = ({ host }: Placed): Placed | undefined => weighted.findLast((server) => server.host === host);
  const shared = hitsLeader ? inTurn.find(leaderOn) : undefined;
  if (shared !== undefined) return { active: shared, leader: leaderOn(shared) };
  const [active] = inTurn;
  assert(active !== undefined, 'there is a NameNode');
  return { active, leader: weighted.findLast(({ host }) => host !== active.host) };
}

/** The plan with this NameNode first, and without DataNodes unless safe mode waits for them: no run stores a block. */
function withFirst(drafted: Drafted, nameNode: Placed): Drafted {
  const hasDataNodes = drafted.cluster.conf.getInt('dfs.namenode.safemode.min.datanodes') > 0;
  const first = <T>(all: readonly T[], is: (each: T) => boolean): T[] =>
    all.toSorted((a, b) => Number(is(b)) - Number(is(a)));
  const hosts = first(drafted.draft.hosts, ({ name }) => name === nameNode.host).map((host) => ({
    ...host,
    roles: first(host.roles, ({ id }) => id === nameNode.id).filter(({ kind }) => hasDataNodes || kind !== 'datanode'),
  }));
  const nameNodeOrder = first(nameNodesOfPlan(drafted.draft), ({ id }) => id === nameNode.id).map(({ id }) => id);
  return { ...drafted, draft: { ...drafted.draft, hosts, nameNodeOrder } };
}
