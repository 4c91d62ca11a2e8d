/** Which NameNodes can take over. `least` is the weakest answer of the reachability model that counts. */
import { kindOf } from '../base/fault-kinds/kinds.js';
import { isQuorum, weightOf } from '../base/quorum.js';
import type { Reach } from '../base/reachability.js';
import { demotingHold } from './cause.js';
import { canWrite, heartbeatBlocker, inForce, isHalted, quorumOf, reaches } from './reach.js';
import { factsOf, formQuorum, memberOf, membersOf, votersOf, type Account, type Member } from './state.js';
import type { Takeover } from './takeover.js';
import { blockingTimer } from './waits.js';

/** The ZooKeeper servers that could lead. One that cannot log a transaction does not help to move the lock. */
export function leadersOf(account: Account, least: Reach): readonly Member[] {
  const disturbances = inForce(account);
  const writers = votersOf(account).filter((server) => canWrite(disturbances, server, least));
  const canLead = (server: Member): boolean =>
    writers.includes(server) &&
    weightOf(account.groups, server.sid) > 0 &&
    formQuorum(account, (peer) => writers.includes(peer) && reaches(disturbances, server, peer, least));
  return quorumOf(account).filter(canLead);
}

export const hasQuorum = (account: Account): boolean =>
  votersOf(account).length === 0 || leadersOf(account, 'maybe').length > 0;

/** The NameNodes whose promotion is running, or that a ZKFC will try to promote. */
export function candidatesOf(account: Account, takeover: Takeover, least: Reach): readonly Member[] {
  const disturbances = inForce(account);
  const chosen = membersOf(account, 'namenode').filter(({ id }) => id === takeover.to && !isHalted(disturbances, id));
  if (!account.isAutomatic) return chosen;
  const leaders = leadersOf(account, least);
  // A ZKFC joins the election again when its NameNode is healthy, as after a restart.
  const mayRejoin = (nameNode: Member): boolean =>
    canWrite(disturbances, nameNode) && !factsOf(account, nameNode.id).isObserver;
  const canTakeLock = (nameNode: Member): boolean => {
    const zkfc = memberOf(account, nameNode.zkfc) ?? nameNode;
    return (
      demotingHold(account, nameNode) === undefined &&
      reaches(disturbances, zkfc, nameNode, least) &&
      (!factsOf(account, nameNode.zkfc).hasLeft || (least === 'maybe' && mayRejoin(nameNode))) &&
      heartbeatBlocker(account, nameNode.zkfc) === undefined &&
      (least === 'maybe' ||
        leaders.length === 0 ||
        leaders.some((server) => reaches(disturbances, zkfc, server, least)))
    );
  };
  const hasEnsemble = leaders.length > 0 || votersOf(account).length === 0;
  const others = hasEnsemble ? membersOf(account, 'namenode').filter(canTakeLock) : [];
  return least === 'maybe' && blockingTimer(account) !== undefined ? [...chosen, ...others] : others;
}

/** Whether the NameNode can write to a majority of the JournalNodes, if there are any. */
export function reachesJournal(account: Account, nameNode: Member, least: Reach): boolean {
  const disturbances = inForce(account);
  const nodes = membersOf(account, 'journalnode');
  // A promotion resolves every JournalNode, and in a recovery they resolve each other.
  const lookups = disturbances.filter(({ fault }) => fault !== undefined && kindOf(fault.fault).effect === 'names');
  const mayNotResolve = (from: Member): boolean => nodes.some((node) => !reaches(lookups, from, node, least));
  if (least === 'yes' && [nameNode, ...nodes].some(mayNotResolve)) return false;
  const usable = nodes.filter(
    (node) => reaches(disturbances, nameNode, node, least) && canWrite(disturbances, node, least),
  );
  return nodes.length === 0 || isQuorum({ voters: nodes }, (node) => usable.includes(node));
}
