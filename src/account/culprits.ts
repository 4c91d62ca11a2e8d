/**
 * The faults that an outage is waiting for at this moment. Each step needs certain roles and links, and only their
 * faults count. If none in force blocks the step, it is still recovering from one that has ended, or is slowed by one.
 */
import { CONNECT_RETRY_INTERVAL } from '../base/timer-keys.js';
import { leadersOf } from './candidates.js';
import type { Progress } from './progress.js';
import {
  affectsLink,
  affectsPath,
  affectsRole,
  canWrite,
  inForce,
  isCutOff,
  isHalted,
  lockSilentSince,
  reaches,
  reasonsFor,
  since,
} from './reach.js';
import {
  activeZkfcOf,
  factsOf,
  memberOf,
  membersOf,
  partsOf,
  type Account,
  type Disturbance,
  type Member,
} from './state.js';
import { isPast, type Takeover } from './takeover.js';
import { AFTERMATH_MS, hasImpairedJournal, isHeld, lacksJournal } from './write-path.js';

type Some = readonly Disturbance[];
type Test = (some: Some) => boolean;

/** A NameNode that could become active, with its ZKFC. */
interface Pair {
  readonly nameNode: Member;
  readonly zkfc: Member;
}

/** As `sinceMs`, it leaves only the faults in force. */
const NOW = Infinity;
/** One command starts its roles within this time. */
const SAME_REPAIR_MS = 1000;

function pairsOf(account: Account): readonly Pair[] {
  return membersOf(account, 'namenode').flatMap((nameNode) => {
    const zkfc = memberOf(account, nameNode.zkfc);
    return zkfc === undefined || factsOf(account, nameNode.id).isObserver ? [] : [{ nameNode, zkfc }];
  });
}

/** The reasons why `test` holds or has held since `sinceMs`. Faults in force come first, and then the last to end. */
function reasonsSince(account: Account, sinceMs: number, test: Test): Some {
  return reasonsFor(
    since(account, sinceMs).toSorted((a, b) => (b.endedMs ?? NOW) - (a.endedMs ?? NOW) || 0),
    test,
  );
}

const firstOf = (...lists: readonly (() => Some)[]): Some =>
  lists.reduce<Some>((found, next) => (found.length > 0 ? found : next()), []);

const leadersUnder = (account: Account, some: Some): readonly Member[] =>
  leadersOf({ ...account, disturbances: some.map((each) => ({ ...each, endedMs: undefined })) }, 'maybe');

/** What has taken ZooKeeper's quorum or its leader away. */
export function ensembleCulprits(account: Account, sinceMs: number): Some {
  const servers = membersOf(account, 'zookeeper');
  if (servers.length === 0) return [];
  // Until a follower has noticed that the leader is frozen, a quorum of the others would be of no use.
  const frozen = inForce(account).filter(({ kind, role }) => kind === 'paused' && role === account.leader);
  const awake = servers.filter(({ id }) => !isHalted(inForce(account), id));
  if (frozen.length > 0 && awake.length > 0 && !awake.some(({ id }) => factsOf(account, id).isLooking)) return frozen;
  const canLead = (some: Some, server: string): boolean => leadersUnder(account, some).some(({ id }) => id === server);
  return [
    ...reasonsSince(account, sinceMs, (some) => leadersUnder(account, some).length === 0),
    ...since(account, sinceMs).filter((each) => each.leader !== undefined && !canLead([each], each.leader)),
  ];
}

const affectsAllLinks = (account: Account, fault: Disturbance, zkfc: Member): boolean =>
  membersOf(account, 'zookeeper').every((server) => affectsLink(fault, zkfc, server));

/** What delays a request of this ZKFC. Events do not show which server it is connected to. */
function zooKeeperCulprits(account: Account, zkfc: Member, sinceMs: number): Some {
  const servers = membersOf(account, 'zookeeper');
  const { connectedMs = -Infinity, disconnectedMs } = factsOf(account, zkfc.id);
  // It has connected under the present leader, so the ensemble's own faults are behind it.
  const hasRecovered = (): boolean =>
    disconnectedMs === undefined &&
    connectedMs > (account.leaderSinceMs ?? NOW) &&
    ensembleCulprits(account, sinceMs).every(({ atMs }) => atMs < connectedMs);
  return firstOf(
    () => reasonsSince(account, NOW, (some) => isCutOff(account, zkfc, some)),
    () => inForce(account).filter((each) => affectsAllLinks(account, each, zkfc) && hasRecovered()),
    () => [
      ...ensembleCulprits(account, sinceMs),
      ...since(account, sinceMs).filter((each) => servers.every((server) => affectsPath(each, zkfc, [server]))),
      ...reasonsSince(account, sinceMs, (some) => isHalted(some, zkfc.id)),
    ],
    () => since(account, sinceMs).filter((each) => affectsPath(each, zkfc, servers)),
  );
}

const isUnhealthy = ({ nameNode, zkfc }: Pair, some: Some): boolean =>
  isHalted(some, zkfc.id) || !reaches(some, zkfc, nameNode) || isHeld(nameNode, some);

const isUnfit = (account: Account, pair: Pair, some: Some): boolean =>
  isUnhealthy(pair, some) || isCutOff(account, pair.zkfc, some) || lacksJournal(account, pair.nameNode, some);

/** Whether these disturbances keep some NameNode from becoming or staying active. */
export const isUnfitBy = (account: Account, some: Some): boolean =>
  pairsOf(account).some((pair) => isUnfit(account, pair, some));

/** Whether this one fault keeps every NameNode from becoming active. */
export const disablesAll = (account: Account, fault: Disturbance): boolean =>
  fault.kind === 'fault' && account.isAutomatic && pairsOf(account).every((pair) => isUnfit(account, pair, [fault]));

const journalCulprits = (account: Account, nameNode: Member, sinceMs: number): Some =>
  firstOf(
    () => reasonsSince(account, NOW, (some) => lacksJournal(account, nameNode, some)),
    () => reasonsSince(account, NOW, (some) => hasImpairedJournal(account, nameNode, some)),
    () => reasonsSince(account, sinceMs, (some) => lacksJournal(account, nameNode, some)),
    () => reasonsSince(account, sinceMs, (some) => hasImpairedJournal(account, nameNode, some)),
  );

/** What ended a role that aborted. */
export function abortCulprits(account: Account, role: Member, sinceMs: number): Some {
  if (role.kind === 'zkfc') return zooKeeperCulprits(account, role, sinceMs);
  return role.kind === 'namenode' ? journalCulprits(account, role, sinceMs) : [];
}

/** What kept a fit ZKFC from reaching a ZooKeeper server, or slowed it down, when another one took the lock. */
function connectionCulprits(account: Account, pair: Pair, electedMs: number): Some {
  const { connectedMs = -Infinity, disconnectedMs } = factsOf(account, pair.zkfc.id);
  const wasConnected = disconnectedMs === undefined ? connectedMs <= electedMs : disconnectedMs > electedMs;
  const faults = since(account, electedMs).filter(({ atMs }) => atMs <= electedMs);
  const servers = membersOf(account, 'zookeeper');
  if (isUnfit(account, pair, faults)) return blockedCallCulprits(account, pair, faults);
  return faults.filter((each) =>
    wasConnected ? affectsAllLinks(account, each, pair.zkfc) : affectsPath(each, pair.zkfc, servers),
  );
}

/**
 * A ZKFC that reconnects calls its NameNode, and takes no lock until that answers. Otherwise it would have kept the
 * lock for its NameNode, which costs nothing once that is fit again.
 */
function blockedCallCulprits(account: Account, pair: Pair, faults: Some): Some {
  const { connectedMs = -Infinity, joinedMs = -Infinity, hasLeft } = factsOf(account, pair.zkfc.id);
  const earlier = faults.filter(({ atMs }) => atMs <= connectedMs);
  const isBlocked = earlier.some(
    ({ kind, role, atMs }) => kind === 'paused' && role === pair.nameNode.id && atMs > joinedMs,
  );
  if (!isBlocked || hasLeft || isUnfit(account, pair, inForce(account))) return [];
  return earlier.filter((each) => affectsPath(each, pair.zkfc, membersOf(account, 'zookeeper')));
}

/**
 * Whether a successor would have aborted too, because the journal stayed away for as long again after the lock was
 * free. Undefined unless the old active aborted for want of it.
 */
function outlastsAbort({ disturbances, last }: Account, journal: Some, freeMs = NOW): boolean | undefined {
  const abort = disturbances.findLast(({ role, isAbort, atMs }) => isAbort && role === last?.from && atMs <= freeMs);
  const lostMs = Math.max(...journal.map(({ atMs }) => atMs));
  if (journal.length === 0 || abort === undefined || abort.atMs < lostMs) return undefined;
  const backMs = Math.min(...journal.map(({ endedMs = NOW }) => endedMs));
  return backMs - freeMs > abort.atMs - lostMs;
}

/** A NameNode that took over soon after its start is in safe mode. Another one would not have been. */
function safeModeCulprits(account: Account, nameNode: Member): Some {
  const { safeModeMs = NOW, isKeptSafe } = factsOf(account, nameNode.id);
  if (isKeptSafe) return [];
  const { beganMs = NOW, from, cause, phases } = account.last ?? {};
  // Another NameNode's fault does not count if that NameNode had recovered before the lock became free.
  const election = phases?.find(({ phase }) => phase === 'elect');
  const unfitMs = Math.max(beganMs, (election?.beganMs ?? beganMs) - AFTERMATH_MS);
  const isCounting = account.timers.some(({ role, timer }) => role === nameNode.id && timer === 'safe-mode');
  const isMissing: Test = (some) => membersOf(account, 'datanode').some((node) => !reaches(some, nameNode, node));
  const restart = account.disturbances.filter(({ kind, role }) => kind === 'down' && role === nameNode.id).slice(-1);
  // A JournalNode's disk is the same for every NameNode, so it did not decide which one took over.
  const isOwn = (each: Disturbance): boolean =>
    each.kind !== 'fault' || membersOf(account, 'journalnode').every((node) => canWrite([each], node));
  // Had it been running, it would have aborted for want of a journal, unless that was back before the lock was free.
  const neededMs = Math.max((restart[0]?.endedMs ?? NOW) - SAME_REPAIR_MS, election?.beganMs ?? -Infinity);
  const journal = reasonsSince(account, neededMs, (some) =>
    lacksJournal(
      account,
      nameNode,
      some.filter((each) => each.kind === 'down' || !isOwn(each)),
    ),
  );
  const isDoomed = outlastsAbort(account, journal, election?.beganMs);
  const others = isDoomed ? [] : pairsOf(account).filter((pair) => pair.nameNode !== nameNode);
  // The journal plays no part in an election, so a fault of it that ended earlier matters only to a writer.
  const mayMatter = (pair: Pair, each: Disturbance): boolean =>
    (each.endedMs ?? NOW) >= (election?.beganMs ?? beganMs) ||
    (factsOf(account, pair.nameNode.id).promotionMs ?? -Infinity) >= beganMs ||
    pair.nameNode.id === from ||
    isUnhealthy(pair, [each]) ||
    affectsPath(each, pair.zkfc, membersOf(account, 'zookeeper'));
  const wasUnfit = (pair: Pair, some: Some): boolean =>
    isUnfit(
      account,
      pair,
      some.filter((each) => isOwn(each) && mayMatter(pair, each)),
    );
  const lostBy = cause !== undefined && from !== nameNode.id ? partsOf(account, cause) : [];
  return [
    ...(journal.length > 0 && isDoomed !== false ? journal : restart),
    ...(isCounting ? [] : reasonsSince(account, safeModeMs, isMissing)),
    ...others.flatMap((pair) => reasonsSince(account, unfitMs, (some) => wasUnfit(pair, some))),
    ...others.flatMap((pair) => (election === undefined ? [] : connectionCulprits(account, pair, election.endedMs))),
    // The fault for which another one lost the role may have ended before that.
    ...firstOf(
      () => reasonsFor(lostBy, (some) => isUnfitBy(account, some)),
      () => lostBy,
    ),
  ];
}

/**
 * The lock is free. If a ZKFC could take it, ZooKeeper is awaited, or a standby whose ZKFC would not be delayed.
 * Otherwise any NameNode would do.
 */
function electionCulprits(account: Account, { beganMs: sinceMs, from }: Takeover): Some {
  const pairs = pairsOf(account);
  const servers = membersOf(account, 'zookeeper');
  const faults = inForce(account);
  const isHealthy = (pair: Pair): boolean =>
    !factsOf(account, pair.zkfc.id).hasFailedCheck && !isUnhealthy(pair, faults);
  const ready = pairs.filter((pair) => isHealthy(pair) && !isCutOff(account, pair.zkfc, faults));
  const found = ready.flatMap(({ zkfc }) => zooKeeperCulprits(account, zkfc, sinceMs));
  const quicker = pairs.filter(({ zkfc }) => !found.every((each) => affectsPath(each, zkfc, servers)));
  const keepsOut = (pair: Pair, each: Disturbance): boolean =>
    isUnhealthy(pair, [each])
      ? pair.nameNode.id !== from
      : isCutOff(account, pair.zkfc, [each]) && !isHalted(faults, pair.nameNode.id);
  if (found.length > 0) return [...found, ...quicker.flatMap((pair) => faults.filter((each) => keepsOut(pair, each)))];
  return pairs.flatMap((pair) =>
    isHealthy(pair)
      ? zooKeeperCulprits(account, pair.zkfc, sinceMs)
      : [
          ...reasonsSince(account, sinceMs, (some) => isUnhealthy(pair, some)),
          ...faults.filter((each) => isUnhealthy(pair, [each])),
        ],
  );
}

const cutsPower = ({ injected }: Disturbance, { host }: Member): boolean =>
  injected?.verb === 'lost power' && injected.target === host;

/** A host without power answers as little as one behind a cut. */
const hides = (fault: Disturbance, from: Member, target: Member): boolean =>
  affectsLink(fault, from, target) || cutsPower(fault, target);

/** The ZKFC has the lock, and is fencing or promoting. */
function promotionCulprits(account: Account, pair: Pair, { beganMs: sinceMs, cause }: Takeover): Some {
  const { nameNode, zkfc } = pair;
  const step = account.timers.findLast(({ role, timer }) => role === zkfc.id && timer !== 'health-check');
  const target = membersOf(account, 'namenode').find(({ id, nameNodeId = id }) => nameNodeId === step?.target);
  if (target !== undefined && (step?.timer === 'graceful-fence' || step?.timer === 'fence-method'))
    // A fault on the link turns a refusal into a timeout. The pause after a refusal is not its doing.
    return firstOf(
      () =>
        since(account, step.startedMs).filter(
          (each) => step.key === CONNECT_RETRY_INTERVAL && affectsRole(each, target),
        ),
      () => partsOf(account, cause).filter((each) => each.endedMs === undefined && hides(each, zkfc, target)),
      ...[NOW, step.startedMs].flatMap((ms) => [
        () => since(account, ms).filter((each) => hides(each, zkfc, target)),
        () => since(account, ms).filter((each) => affectsRole(each, target)),
      ]),
    );
  const { isPromoting } = factsOf(account, zkfc.id);
  const hasRequest = (factsOf(account, nameNode.id).promotionMs ?? -Infinity) >= (step?.startedMs ?? NOW);
  const journal = isPromoting ? reasonsSince(account, NOW, (some) => lacksJournal(account, nameNode, some)) : [];
  return firstOf(
    // A NameNode that does not run would otherwise be waiting for the journal.
    () => [...reasonsSince(account, NOW, (some) => isUnhealthy(pair, some)), ...journal],
    () => (hasRequest ? reasonsSince(account, NOW, (some) => hasImpairedJournal(account, nameNode, some)) : []),
    () => reasonsSince(account, step?.startedMs ?? NOW, (some) => isUnhealthy(pair, some)),
    () => (isPromoting ? journalCulprits(account, nameNode, sinceMs) : zooKeeperCulprits(account, zkfc, sinceMs)),
  );
}

/**
 * The lock stays until its session expires. That is a delay only if the ZKFC would otherwise have given it up by now,
 * and not if it would still be waiting for a health check, or if it was lost with its host.
 */
function silenceCulprits(account: Account, { nameNode, zkfc }: Pair, silentMs: number, takeover: Takeover): Some {
  const own = since(account, silentMs).filter(({ role }) => role === nameNode.id);
  const isWithHost = own.some(({ injected }) => injected?.target === nameNode.host);
  if (isWithHost) return own;
  const isChecking = factsOf(account, nameNode.id).isActive && !factsOf(account, zkfc.id).hasLeft;
  if (isChecking && !isPast(takeover, 'elect')) return [];
  return firstOf(
    () => reasonsSince(account, silentMs, (some) => isCutOff(account, zkfc, some)),
    () => zooKeeperCulprits(account, zkfc, takeover.beganMs),
  );
}

/** What has silenced the ZKFC of an active NameNode that does not answer its health checks. */
export function undetectedBy(account: Account): Some {
  const { nameNode, zkfc } = pairsOf(account).find((pair) => pair.nameNode.id === account.active) ?? {};
  if (nameNode === undefined || zkfc === undefined || zkfc.id !== account.lock?.zkfc) return [];
  const isSilent = factsOf(account, nameNode.id).isActive && !reaches(inForce(account), zkfc, nameNode);
  return isSilent ? reasonsSince(account, NOW, (some) => isCutOff(account, zkfc, some)) : [];
}

/** The faults that expired the old active's session, if its own fault ended before a health check could time out. */
export function needlessExpiryOf(account: Account, detectMs: number): Some {
  const { running } = account;
  const { nameNode, zkfc } = pairsOf(account).find((pair) => pair.nameNode.id === account.active) ?? {};
  if (running?.release !== 'expired' || nameNode === undefined || zkfc === undefined) return [];
  const own = partsOf(account, running.cause);
  const hasEnded = since(account, running.beganMs).some(({ kind, role }) => kind === 'down' && role === nameNode.id);
  const isBrief = own.length > 0 && own.every(({ endedMs = Infinity }) => endedMs < running.beganMs + detectMs);
  if (hasEnded || !isBrief || isCutOff(account, zkfc, own)) return [];
  const expiredMs = running.phases.find(({ phase }) => phase === 'expire')?.endedMs ?? 0;
  return since(account, running.beganMs).filter((each) => each.atMs < expiredMs && isCutOff(account, zkfc, [each]));
}

/** A ZKFC that has reconnected promotes its NameNode again, and cannot leave the election until that call returns. */
export function reconnectionCulprits(account: Account): Some {
  const zkfc = memberOf(account, activeZkfcOf(account));
  const call = account.timers.find(({ role, timer }) => role === zkfc?.id && timer === 'activation');
  if (zkfc === undefined || call === undefined || isPast(account.running, 'detect')) return [];
  return zooKeeperCulprits(account, zkfc, call.startedMs - AFTERMATH_MS);
}

/**
 * What has kept a role that was down already from starting: a host without power, a disk that failed, or the journal
 * that a starting NameNode reads.
 */
export function startBlockersOf(account: Account, found: Some): Some {
  return found.flatMap(({ kind, role: id, atMs, endedMs }) => {
    const role = kind === 'down' && !endedMs ? memberOf(account, id) : undefined;
    if (role === undefined) return [];
    const { launchedMs = -Infinity, failedStartMs } = factsOf(account, role.id);
    const isLoading = role.kind === 'namenode' && launchedMs > Math.max(atMs, failedStartMs ?? atMs);
    return [
      ...(isLoading ? reasonsSince(account, NOW, (some) => lacksJournal(account, role, some)) : []),
      ...inForce(account).filter((each) => cutsPower(each, role)),
      ...(failedStartMs === undefined ? [] : since(account, failedStartMs).filter((each) => !canWrite([each], role))),
    ];
  });
}

/** What the next step of a failover is waiting for. */
export function stepCulprits(account: Account, { takeover, phase }: Progress): Some {
  const { beganMs, to } = takeover;
  const chosen = memberOf(account, to);
  if (!account.isAutomatic) return chosen === undefined ? [] : journalCulprits(account, chosen, beganMs);
  const holder = pairsOf(account).find(({ zkfc }) => zkfc.id === account.lock?.zkfc);
  if (holder === undefined) return electionCulprits(account, takeover);
  const silentMs = lockSilentSince(account);
  if (silentMs !== undefined) return silenceCulprits(account, holder, silentMs, takeover);
  if (factsOf(account, holder.zkfc.id).hasLeft) return zooKeeperCulprits(account, holder.zkfc, beganMs);
  const { isActive, isInSafeMode } = factsOf(account, holder.nameNode.id);
  if (isActive && isInSafeMode) return safeModeCulprits(account, holder.nameNode);
  if (phase === 'detect') return inForce(account).filter((each) => affectsLink(each, holder.zkfc, holder.nameNode));
  return promotionCulprits(account, holder, takeover);
}

/** `own` are the faults that keep the active NameNode itself from serving. */
export function culpritsOf(account: Account, progress: Progress | undefined, own: Some): Some {
  const active = memberOf(account, account.active);
  if (active === undefined) return [];
  const { isActive, isInSafeMode } = factsOf(account, active.id);
  if (progress === undefined) return own.length === 0 && isInSafeMode ? safeModeCulprits(account, active) : own;
  // Until it has been replaced, the old active would serve again if its own fault ended.
  const mayReturn = progress.phase === 'detect' || (isActive && !isPast(progress.takeover, 'elect'));
  return [...(mayReturn ? own : []), ...stepCulprits(account, progress)];
}

/** A NameNode can be promoted, or lose its lock, because of a call that a fault had held up until just before. */
export function aftermathOf(account: Account, atMs: number): Some {
  const isInvolved = ({ nameNode, zkfc }: Pair): boolean =>
    nameNode.id === account.active
      ? factsOf(account, zkfc.id).hasFailedCheck === true || (account.lock ?? { zkfc: zkfc.id }).zkfc !== zkfc.id
      : nameNode.id === account.running?.to && zkfc.id !== account.lock?.zkfc;
  return pairsOf(account)
    .filter(isInvolved)
    .flatMap((pair) =>
      firstOf(
        () => reasonsSince(account, atMs - AFTERMATH_MS, (some) => isUnhealthy(pair, some)),
        () => reasonsSince(account, atMs - AFTERMATH_MS, (some) => isUnfit(account, pair, some)),
      ),
    );
}
