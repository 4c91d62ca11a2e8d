/** Which finding each requirement of a takeover becomes. */
import { conditionOf, type ConditionRef } from '../conditions/catalogue.js';
import { obstaclesOf } from '../takeover/tree.js';
import type { Cluster } from './cluster.js';
import { CONDITIONS } from './conditions.js';
import { journalNodesOf } from './journal-lists.js';
import { ERASED_EDITS, journalRisks, quorumCondition } from './journal.js';
import { hasFailed, isUsable, problemsBehind, riskOf } from './problem.js';
import type { Cause, Concern, Meaning, Need } from './problem.js';
import { marginText, silenceText } from './quorum.js';
import type { FindingId } from './readiness.js';

type Concerns = readonly Concern[];

/** `nameNode` is the candidate whose requirement it is, or the one that it names. */
type Interpretation = (need: Need, cluster: Cluster, nameNode: string) => Concerns;

const as = (id: FindingId, need: Need, meaning: Meaning = {}): Concerns => [{ id, need, ...meaning }];

const orSlow = (need: Need): ConditionRef | undefined =>
  need.level === 'degraded' && problemsBehind(need).some(({ causes }) => causes[0]?.type === 'fault')
    ? 'slow-takeover'
    : undefined;

/** A NameNode that was active when it froze finds its epoch outdated, and aborts. */
const toRegainStandby = ({ repair }: Cause): string =>
  ` to regain a standby${repair.kind === 'resume' ? '; restart it if it aborts' : ''}`;

export const toAvoidFencing = ({ world: { former } }: Cluster, { roles }: Cause): string | undefined =>
  former && roles.includes(former.id) ? `, so that ${former.id} needs no fencing` : undefined;

function lostJournal(need: Need, cluster: Cluster, id?: string): Concerns {
  const voters = journalNodesOf(cluster, cluster.role(id));
  const meaning = { doubt: silenceText(cluster, { voters }), condition: quorumCondition(need) };
  if (id !== undefined) return as('journal-quorum', need, { ...meaning, title: `no JournalNode quorum for ${id}` });
  const names = { namenode: cluster.active?.id };
  return as('journal-quorum', need, { ...meaning, title: 'no JournalNode quorum', names, blocksWrites: true });
}

/** A ZKFC's session may be on any of the servers, so each link is a risk. The ensemble has a finding of its own. */
export function sessionConcerns(id: FindingId, need: Need, { needs }: Cluster): Concerns {
  const linksOf = (servers: readonly Need[]): readonly Need[] => servers.flatMap(({ parts }) => parts.slice(1));
  const slow = id === 'standby-zkfc' ? ({ condition: 'slow-takeover' } as const) : {};
  const working = need.parts.filter(({ parts }) => parts.slice(0, 1).every(isUsable));
  if (isUsable(need)) return riskOf(id, linksOf(working).flatMap(obstaclesOf), slow);
  if (!isUsable(needs.ensemble()) && !linksOf(need.parts).every(hasFailed)) return [];
  const summary = `${need.roles[0]} ${hasFailed(need) ? 'cannot' : 'may not'} reach a ZooKeeper quorum`;
  return as(id, need, { summary, roles: need.roles, condition: 'zkfc-session-lost', isOverview: true });
}

function dataNodeConcerns(need: Need, { active, needs, isWatched }: Cluster, id: string): Concerns {
  if (isUsable(need)) return [];
  const effect =
    active === undefined || hasFailed(needs.blocks(active))
      ? { names: { namenode: 'any NameNode' }, detail: 'A failover does not change that.' }
      : { detail: `Clients are affected once ${id} is promoted.` };
  return as('no-datanode', need, { ...effect, ...(!isWatched && { title: 'too few DataNodes' }) });
}

/** In the order of the findings. */
const MEANINGS: Readonly<Record<string, Interpretation>> = {
  // A NameNode that is started before the JournalNodes have a quorum aborts again, so they come first.
  journal: (need, cluster) => (isUsable(need) ? journalRisks(cluster) : lostJournal(need, cluster)),
  ensemble(need, cluster): Concerns {
    const [{ voting }, [best = need]] = [cluster.world.ensemble, need.parts];
    const detail = marginText(cluster, voting, ({ id }) => best.parts.some((it) => it.roles[0] === id && isUsable(it)));
    if (isUsable(need)) return riskOf('zookeeper-degraded', obstaclesOf(best), { detail });
    return as('zookeeper-quorum', need, { title: 'no ZooKeeper quorum', doubt: silenceText(cluster, voting) });
  },
  standbys(need, { active }): Concerns {
    const meaning = { title: 'no standby', names: { active: active?.id }, ...(active && { purpose: toRegainStandby }) };
    return isUsable(need) ? [] : as('no-standby', need, meaning);
  },
  standby(need, cluster, id): Concerns {
    // While no NameNode is active, one that is down counts among the candidates, but it was no second standby.
    const [other, ...more] = cluster.ofKind('namenode').filter((each) => each.id !== id);
    return as('no-standby', need, more.length > 0 ? { condition: 'standby-lost' } : { names: { active: other?.id } });
  },
  healthy(need): Concerns {
    const { consequence: detail } = conditionOf(CONDITIONS['standby-unhealthy']);
    return as('standby-unhealthy', need, need.obstacles.some(({ condition }) => condition) ? { detail } : {});
  },
  controller: (need) => as('standby-zkfc', need, { condition: orSlow(need) }),
  session: (need, cluster) => sessionConcerns('standby-zkfc', need, cluster),
  promotable: (need) => as('standby-unreachable', need),
  recognized: (need) => as('breadcrumb-mismatch', need),
  fenced(need, cluster): Concerns {
    const [zkfc, target] = need.roles;
    const condition = problemsBehind(need).findLast((each) => each.condition)?.condition;
    const purpose = (cause: Cause): string | undefined => toAvoidFencing(cluster, cause);
    return isUsable(need) ? [] : as('fencing', need, { title: `${zkfc} cannot fence ${target}`, condition, purpose });
  },
  resolving: (need) => as('journal-unresolved', need),
  journalOf: (need, cluster, id) => (isUsable(need) ? [] : lostJournal(need, cluster, id)),
  recovering: (need, { isWatched }, id) =>
    as('journal-quorum', need, isWatched ? {} : { title: `${id} cannot recover the edit log` }),
  current: (need) =>
    as('edits-gap', need, { blocksWrites: need.obstacles.some(({ condition }) => condition === ERASED_EDITS) }),
  storage: (need) => as('standby-storage', need, { condition: orSlow(need) ?? 'name-directory-failed' }),
  outOfSafeMode: (need) => as('standby-safe-mode', need),
  answering: (need) => as('standby-unreachable', need, { condition: orSlow(need) }),
  blocks: dataNodeConcerns,
  supplied: dataNodeConcerns,
  outlasts(need, _, id): Concerns {
    const summary = `${need.roles[1]} may win the election and fail, and ${id} may be unable to fence it`;
    return need.level === 'unknown' ? as('fencing', need, { summary }) : [];
  },
  fairTurn(need, { world }, id): Concerns {
    if (isUsable(need)) return [];
    if (id === world.winner?.id) return as('standby-zkfc', need, { title: `${id} keeps the lock and cannot serve` });
    return as('no-standby', need, { summary: `${id} may win the election and then not serve` });
  },
};

/** `absence` is the requirement that the concern's NameNode is a standby, if the concern is about another one. */
type TakeoverConcern = Concern & { readonly absence?: Need | undefined };

/** The concerns for all parts of the tree that have a meaning. */
export function takeoverConcerns(cluster: Cluster, takeover: Need): readonly TakeoverConcern[] {
  const concernsIn = (need: Need, owner: string): readonly (TakeoverConcern & Pick<Need, 'name'>)[] => {
    const { name, roles, parts } = need;
    const id = name === 'candidate' || name === 'fairTurn' ? (roles[0] ?? owner) : owner;
    if (!Object.hasOwn(MEANINGS, name)) return parts.flatMap((part) => concernsIn(part, id));
    const found = MEANINGS[name]?.(need, cluster, id).filter((each) => each.need.level !== undefined) ?? [];
    if (found.length === 0) return [];
    const nameNode = cluster.role(id);
    const absence = nameNode && name !== 'standby' && name !== 'fairTurn' ? cluster.needs.standby(nameNode) : undefined;
    const zkfc = nameNode && cluster.zkfcOf(nameNode)?.id;
    const names = nameNode && { standby: id, namenode: id, zkfc, host: cluster.world.former?.host };
    return found.map((each) => ({ ...each, name, absence, names: { ...names, ...each.names } }));
  };
  const order = Object.keys(MEANINGS);
  return concernsIn(takeover, '').toSorted((a, b) => order.indexOf(a.name) - order.indexOf(b.name));
}
