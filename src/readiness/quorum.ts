/** What ZooKeeper and the JournalNodes have in common: they need a quorum of their members. */
import { isQuorum, quorumLength, type Voting } from '../base/quorum.js';
import type { RoleState } from '../observe/cluster-state.js';
import { isDown } from '../observe/lab-facts.js';
import type { Cluster } from './cluster.js';

/** How many JournalNodes are a quorum. */
export const majorityOf = (voters: readonly RoleState[]): number => quorumLength({ voters });

const membersText = (voters: readonly RoleState[]): string =>
  voters[0]?.kind === 'zookeeper' ? 'ZooKeeper servers' : 'JournalNodes';

/** Whether a role is down or hangs. One that refuses to show its state is neither. */
const isSilent = (role: RoleState): boolean =>
  isDown(role) || (!role.answers && (role.unavailable ?? 'slow') === 'slow');

/**
 * Says so if the members of a real cluster that answer are no quorum. From outside, a member that hangs looks like one
 * behind a firewall, so this does not show that the quorum is lost.
 */
export function silenceText({ isWatched }: Cluster, voting: Voting<RoleState>): string | undefined {
  const { voters } = voting;
  if (!isWatched || isQuorum(voting, (voter) => !isSilent(voter))) return undefined;
  return 2 * voters.filter(isSilent).length > voters.length
    ? `a majority of the ${membersText(voters)} does not answer`
    : `too few ${membersText(voters)} answer for a quorum`;
}

/** How many more failures a working quorum survives, if it lacks a member. */
export function marginText(
  { active }: Cluster,
  voting: Voting<RoleState>,
  works: (voter: RoleState) => boolean,
): string {
  const { voters, groups } = voting;
  const usable = voters.filter(works);
  if (usable.length === voters.length) return '';
  const kind = membersText(voters);
  const enough = groups === undefined ? `${quorumLength(voting)} are needed` : 'their weights make a quorum';
  const count = `${usable.length} of ${voters.length} ${kind} are known to work, and ${enough}.`;
  if (active === undefined) return count;
  const survives = isQuorum(voting, (voter) => usable.includes(voter) && voter.host !== active.host);
  return `${count} The quorum would ${survives ? '' : 'not '}survive the loss of the active's host ${active.host}.`;
}
