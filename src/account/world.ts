/** An account as the World in which the requirements of a takeover are evaluated. */
import { kindOf } from '../base/fault-kinds/kinds.js';
import { diskState } from '../base/fault-policy.js';
import { weightOf } from '../base/quorum.js';
import { latencyLevel, obstaclesOn, placeOf, SHORT_TIMEOUT_MS, type Level, type Peer } from '../base/reachability.js';
import { rememberLast } from '../base/remember-last.js';
import { requirementsIn } from '../takeover/requirements.js';
import {
  all,
  membersOf as causesIn,
  repairSets,
  smallestOf,
  type Obstacle,
  type Requirement,
} from '../takeover/tree.js';
import { askerOf, shared, type Ask, type Conditions, type Requirements } from '../takeover/world.js';
import { names } from './parts.js';
import { affectsPath, affectsRole, inForce, isHalted, useOf } from './reach.js';
import { factsOf, formQuorum, memberOf, membersOf, votersOf } from './state.js';
import type { Account, Disturbance, Member } from './state.js';

export type Some = readonly Disturbance[];

/** A role is the cause of an obstacle that it has reported, and that no fault in force explains. */
type Hindrance = Obstacle<Disturbance | Member>;

export type Need = Requirement<Hindrance>;

export interface Model extends Requirements<Member, Hindrance> {
  readonly account: Account;
  /** The disturbances that count as being in force, oldest first. */
  readonly among: Some;
  readonly is: Ask<Member, Hindrance>;
}

export const CLIENT: Peer = { id: 'client' };

export const fails = ({ level }: Need): boolean => level === 'failed';

/** With `keepsLeader`, no other ZooKeeper server may replace the present leader. */
export function modelOf(account: Account, among: Some = inForce(account), keepsLeader = false): Model {
  const [servers, voters] = [membersOf(account, 'zookeeper'), votersOf(account)];
  const world = {
    conditions: conditionsOf(account, among, () => model),
    isAutomatic: account.isAutomatic,
    successors: [],
    contenders: [],
    winner: undefined,
    former: memberOf(account, account.running?.breadcrumb ?? account.active),
    isFormerLost: false,
    zkfcOf: ({ zkfc }: Member) => memberOf(account, zkfc),
    methodCount: () => 1,
    voters,
    electable: voters.filter(({ id, sid }) =>
      keepsLeader ? id === account.leader : weightOf(account.groups, sid) > 0,
    ),
    leader: voters.find(({ id }) => id === account.leader),
    isQuorum: (counts: (voter: Member) => boolean) => formQuorum(account, counts),
    serversOf: () => servers,
    journalNodesOf: () => membersOf(account, 'journalnode'),
    dataNodes: [],
    hasReplicas: () => true,
  };
  const tree = requirementsIn<Member, Hindrance>(world);
  // The whole takeover needs the ensemble once. Here its steps are evaluated one by one.
  const served = (part: (role: Member) => Need) => (role: Member) =>
    account.isAutomatic ? all('served', [role], tree.ensemble(), part(role)) : part(role);
  const [session, election, is] = [served(tree.session), served(tree.election), askerOf<Member, Hindrance>(world)];
  const model: Model = { ...tree, session, election, is, account, among };
  return model;
}

function conditionsOf(account: Account, among: Some, model: () => Model): Partial<Conditions<Member, Hindrance>> {
  const faults = among.flatMap(({ fault }) => fault ?? []);
  const by = (level: Level, causes: Hindrance['causes']): Hindrance[] => (causes.length > 0 ? [{ level, causes }] : []);
  const on = (role: Member): Some => among.filter((each) => each.fault !== undefined && affectsRole(each, role));
  const link = (from: Peer, to: Member): Hindrance[] =>
    obstaclesOn(faults, from, to, useOf(to)).map(({ level, cause }) => ({
      level,
      causes: among.filter(({ fault }) => fault === cause),
    }));
  const reconnection = shared((zkfc: Member) => by('degraded', reconnectionFaultsOf(model(), zkfc)));
  const journalNodes = membersOf(account, 'journalnode');
  return {
    running: (role) => among.filter((each) => isHalted([each], role.id)).map((end) => absenceOf(model(), role, end)),
    // A NameNode can have further directories.
    writable: (role) =>
      on(role).flatMap((each) => {
        const level = diskLevel(each, role);
        return level ? by(level === 'failed' && role.kind === 'namenode' ? 'unknown' : level, [each]) : [];
      }),
    connected: (from, to, use) => (use === 'session' ? [...link(from, to), ...reconnection(from)] : link(from, to)),
    healthy: (nameNode) =>
      factsOf(account, nameNode.zkfc).hasLeft
        ? on(nameNode).flatMap((each) => by(diskLevel(each, nameNode) ? 'failed' : 'unknown', [each]))
        : [],
    inStandbyState: (nameNode) => by('failed', demotingHolds(account, nameNode)),
    joined: (nameNode) => (factsOf(account, nameNode.zkfc).hasLeft ? by('unknown', [nameNode]) : []),
    // A method runs only after a wait, and events do not show its result in advance.
    effective: (zkfc) => by(account.running?.setback?.step === 'fencing' ? 'failed' : 'degraded', [zkfc]),
    // A promotion resolves every JournalNode, and in a recovery they resolve each other.
    resolving: (nameNode) =>
      among
        .filter(({ fault }) => fault !== undefined && kindOf(fault.fault).effect === 'names')
        .filter((each) => [nameNode, ...journalNodes].some((from) => affectsPath(each, from, journalNodes)))
        .flatMap((each) => by('unknown', [each])),
    outOfSafeMode: (nameNode) => {
      const { isInSafeMode, isKeptSafe } = factsOf(account, nameNode.id);
      const isMissing = (each: Disturbance): boolean => affectsPath(each, nameNode, membersOf(account, 'datanode'));
      return isInSafeMode ? by('failed', [nameNode, ...(isKeptSafe ? [] : among.filter(isMissing))]) : [];
    },
    answering: (nameNode) => [
      ...link(CLIENT, nameNode),
      ...on(nameNode).flatMap((each) =>
        by((heldState(each) ?? 'lost-reply') === 'lost-reply' ? 'degraded' : 'failed', [each]),
      ),
    ],
  };
}

/** A later power loss would have ended the role anyway, and keeps it down. A NameNode's start reads the journal. */
function absenceOf({ account, among, journalOf }: Model, role: Member, end: Disturbance): Hindrance {
  const { launchedMs = -Infinity, failedStartMs = -Infinity } = factsOf(account, role.id);
  const isLoading = role.kind === 'namenode' && launchedMs > Math.max(end.atMs, failedStartMs);
  const power = among
    .slice(among.indexOf(end) + 1)
    .find(({ injected }) => injected?.verb === 'lost power' && injected.target === role.host);
  return { level: 'failed', causes: [power ?? end], requires: isLoading ? journalOf(role) : undefined };
}

export function diskLevel({ fault }: Disturbance, role: Member): Level | undefined {
  const { failure, failingSync, delayMs, jitterMs } = diskState(fault ? [fault] : [], placeOf(role));
  if (failure !== undefined || failingSync) return 'failed';
  return delayMs + jitterMs > 0 ? latencyLevel(delayMs + jitterMs, SHORT_TIMEOUT_MS) : undefined;
}

const heldState = ({ fault }: Disturbance): string | undefined =>
  fault?.fault.type === 'hold' ? fault.fault.state : undefined;

/** The holds that take a NameNode out of the active state. `lost-reply` does so at the active's next write. */
export function demotingHolds(account: Account, nameNode: Member): Some {
  const states = ['no-active', 'startup', ...(factsOf(account, nameNode.id).hasLostReply ? ['lost-reply'] : [])];
  return inForce(account).filter((each) => states.includes(heldState(each) ?? '') && affectsRole(each, nameNode));
}

/** The faults that took ZooKeeper's last lost leader away, unless the next one was established by `sinceMs`. */
export function electionFaultsOf(model: Model, sinceMs: number): Some {
  const { account, among } = model;
  const lossesAt = ({ leader: id }: Disturbance): Some => {
    const leader = memberOf(account, id);
    return leader === undefined ? [] : blockersOf(model, model.ledBy(leader));
  };
  const last = among.findLast((each) => lossesAt(each).includes(each));
  const isOver = last?.leader !== account.leader && (account.leaderSinceMs ?? Infinity) <= sinceMs;
  return last === undefined || isOver ? [] : lossesAt(last);
}

/**
 * The faults from which a ZKFC's session has yet to recover. Events do not show its server, but it notices the end of
 * that server at once. After a reconnection it calls its NameNode, and does nothing else until that has answered.
 */
function reconnectionFaultsOf(model: Model, zkfc: Member): Some {
  const { account, among } = model;
  const { connectedMs = -Infinity, disconnectedMs } = factsOf(account, zkfc.id);
  const servers = membersOf(account, 'zookeeper');
  const isCalling = account.timers.some(({ role, timer }) => role === zkfc.id && timer === 'activation');
  const election = electionFaultsOf(model, isCalling ? -Infinity : connectedMs);
  const isUnsettled = (each: Disturbance): boolean =>
    affectsPath(each, zkfc, servers) &&
    (isCalling || disconnectedMs !== undefined || (each.kind !== 'down' && each.atMs >= connectedMs));
  return election.length > 0 ? election : among.filter(isUnsettled);
}

const isOriginOf = (effect: Disturbance | Member, cause: Disturbance | Member): boolean =>
  'origins' in effect && 'disturbanceIds' in cause && cause.disturbanceIds.some((id) => effect.origins?.includes(id));

/** The faults that make the difference to a requirement, alone or together, oldest first. */
export function culpritsOf({ among }: Model, need: Need): Some {
  if (need.level === undefined) return [];
  // One command on a host disturbs each of its roles.
  const first = (cause: Disturbance | Member): Disturbance | Member =>
    ('injected' in cause && cause.injected && among.find((each) => names(each, cause))) || cause;
  const sets = repairSets(need, need.level, first);
  // A role that has aborted under faults which are still in force does not make their set larger.
  const causes = causesIn(smallestOf(sets, (cause, set) => !set.some((each) => isOriginOf(cause, each))));
  return among.filter((each) => causes.includes(each));
}

export const blockersOf = (model: Model, need: Need): Some => (fails(need) ? culpritsOf(model, need) : []);

const SHAPE = ['disturbances', 'members', 'isAutomatic', 'leader', 'voters', 'groups'] as const;
let latest: Model | undefined;

/** The model without what the roles have reported. It changes seldom, and a fold asks for it hundreds of times. */
export function faultModelOf(account: Account): Model {
  if (latest === undefined || SHAPE.some((key) => latest?.account[key] !== account[key]))
    latest = modelOf({ ...account, facts: new Map(), timers: [], running: undefined });
  return latest;
}

/** The model of the oldest disturbances that make `holds` true, if it is true of all of them. */
export function onsetOf(model: Model, holds: (model: Model) => boolean): Model | undefined {
  if (!holds(model)) return undefined;
  const prefixes = model.among.keys().map((end) => modelOf(model.account, model.among.slice(0, end + 1)));
  return prefixes.find(holds);
}

const cutOffBy = rememberLast((model: Model, zkfc: Member): Disturbance | undefined => {
  const isCutOff = ({ running, session, ensemble }: Model): boolean =>
    fails(running(zkfc)) || (fails(session(zkfc)) && !fails(ensemble()));
  return onsetOf(model, isCutOff)?.among.at(-1);
});

/** What keeps a ZKFC's heartbeats from a working ensemble, so that its session will expire. */
export function heartbeatBlocker(account: Account, id: string | undefined): Disturbance | undefined {
  const [zkfc, among] = [memberOf(account, id), inForce(account)];
  if (zkfc && among.some(({ fault }) => fault !== undefined)) return cutOffBy(faultModelOf(account), zkfc);
  return zkfc && among.find((each) => isHalted([each], id));
}

/** Since when the lock's session has had no heartbeats, if that is known. */
export const lockSilentSince = (account: Account): number | undefined =>
  account.lock?.orphanedMs ?? heartbeatBlocker(account, account.lock?.zkfc)?.atMs;
