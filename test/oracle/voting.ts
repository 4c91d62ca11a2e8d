/** Random groups and weights for ZooKeeper, and the oracles' own rule for a quorum, which shares no code with src. */
import { mappedRoles } from '../../src/base/cluster-map.js';

/** Seeds from here on draw groups and weights, so that the lower seeds keep their cases. */
export const FIRST_WEIGHTED_SEED = 1_000_000;

/** `groups` lists each group's `[sid, weight]` pairs. A server in no group is an observer. */
export function drawVoting({ pick, chance, below }) {
  const zookeepers = pick([3, 3, 5]);
  const voters = zookeepers === 5 && chance(0.3) ? 4 : zookeepers;
  const groups = Array.from({ length: pick([1, 1, 2, 3]) }, () => []);
  const heavy = 1 + below(voters);
  for (let sid = 1; sid <= voters; sid++)
    pick(groups).push([sid, sid === heavy ? pick([2, 3, 5]) : pick([0, 1, 1, 1])]);
  return { zookeepers, groups: groups.filter((group) => group.length > 0) };
}

/** The lines of zoo.cfg. */
export function votingKeys({ zookeepers, groups }) {
  if (groups === undefined) return [];
  const observers = groups.flat().length < zookeepers ? [zookeepers] : [];
  return [
    ...observers.map((sid) => [`server.${sid}`, `m${sid}:2888:3888:observer`]),
    ...groups.map((group, index) => [`group.${index + 1}`, group.map(([sid]) => sid).join(':')]),
    ...groups.flat().map(([sid, weight]) => [`weight.${sid}`, String(weight)]),
  ];
}

/** Whether the servers with these role ids outvote the others in more groups than they do not. */
export function holdsQuorum({ zookeepers, groups }, ids) {
  const all = groups ?? [Array.from({ length: zookeepers }, (_, index) => [index + 1, 1])];
  const lead = (group) => group.reduce((sum, [sid, weight]) => sum + (ids.includes(`zk${sid}`) ? weight : -weight), 0);
  const voting = all.filter((group) => group.some(([, weight]) => weight > 0));
  return voting.reduce((sum, group) => sum + (lead(group) > 0 ? 1 : -1), 0) > 0;
}

/** Kills servers. If it can, it leaves a set that a count of servers would misjudge. Resolves with a description. */
export async function loseServers(arena, shape, { pick }) {
  const servers = mappedRoles(arena.map).filter(({ kind }) => kind === 'zookeeper');
  const losses = Array.from({ length: 2 ** servers.length - 2 }, (_, n) =>
    servers.filter((_, at) => ((n + 1) >> at) & 1),
  );
  const misjudged = losses.filter((lost) => {
    const left = servers.filter((server) => !lost.includes(server)).map(({ id }) => id);
    return holdsQuorum(shape, left) !== left.length > lost.length;
  });
  const lost = pick(misjudged.length > 0 ? misjudged : losses);
  await arena.kill(lost);
  return `kill ${lost.map(({ id }) => id).join(' ')} of the groups ${JSON.stringify(shape.groups)}`;
}
