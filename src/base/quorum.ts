/**
 * What a quorum is: more than half of the voters or, where zoo.cfg has groups, more than half of the weight in more
 * than half of the groups. Mirrors org.apache.zookeeper.server.quorum.flexible.QuorumMaj and QuorumHierarchical.
 */
import { isMajority } from './zxid.js';

/** ZooKeeper's `group.N` and `weight.N`: the members of each group. */
export type QuorumGroups = readonly (readonly { readonly sid: number; readonly weight: number }[])[];

interface Voter {
  readonly sid?: number | undefined;
}

/** A Voting is a set of servers that decide together. JournalNodes have no groups. */
export interface Voting<V extends Voter> {
  /** Observers are not voters. */
  readonly voters: readonly V[];
  readonly groups?: QuorumGroups | undefined;
}

/** Whether the voters for which `counts` holds are a quorum. */
export function isQuorum<V extends Voter>({ voters, groups }: Voting<V>, counts: (voter: V) => boolean): boolean {
  const present = voters.filter(counts);
  if (groups === undefined) return isMajority(present.length, voters.length);
  const weigh = (members: QuorumGroups[number]): number => members.reduce((sum, { weight }) => sum + weight, 0);
  const voting = groups.filter((group) => weigh(group) !== 0);
  const won = voting.filter((group) =>
    isMajority(weigh(group.filter(({ sid }) => present.some((voter) => voter.sid === sid))), weigh(group)),
  );
  return isMajority(won.length, voting.length);
}

/** How many voters, from the first on, make a quorum. It exceeds their number if even all of them do not. */
export function quorumLength<V extends Voter>(voting: Voting<V>): number {
  const { voters } = voting;
  const last = voters.findIndex((_, end) => isQuorum(voting, (voter) => voters.indexOf(voter) <= end));
  return (last < 0 ? voters.length : last) + 1;
}

/** As many of the candidates as the quorum can lose together. Earlier ones are preferred. */
export function dispensable<V extends Voter>(
  voting: Voting<V>,
  candidates: readonly V[] = voting.voters,
): readonly V[] {
  const lost: V[] = [];
  for (const next of candidates)
    if (isQuorum(voting, (voter) => voter !== next && !lost.includes(voter))) lost.push(next);
  return lost;
}

/** A server of weight 0 is never elected. */
export const weightOf = (groups: QuorumGroups | undefined, sid: number | undefined): number =>
  groups?.flat().find((member) => member.sid === sid)?.weight ?? 1;
