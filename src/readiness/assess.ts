/** Combines the rules into a verdict. Pure: all evidence is in the cluster's map and observed state. */
import { mappedServices, type ClusterMap } from '../base/cluster-map.js';
import { rolesOf, type ClusterState, type RoleState } from '../observe/cluster-state.js';
import { activeConcerns, noActive, twoActives } from './active.js';
import { causeKey, distinctCauses, meets } from './causes.js';
import { Cluster } from './cluster.js';
import { CONDITIONS, observedCondition } from './conditions.js';
import { writePathConcerns } from './data-nodes.js';
import { settingConcerns } from './differing-settings.js';
import { isOfStorage } from './groups.js';
import { journalConcerns } from './journal.js';
import { kerberosConcerns } from './kerberos.js';
import { labFileConcerns } from './lab-files.js';
import { invalidFilesStep, nextOf, withWholeStep } from './next.js';
import { act, advise, unverified as unverifiedOf, type Concern } from './problem.js';
import { promotionOf } from './promotion.js';
import type { Readiness, ReadinessFinding, ReadinessVerdict, Remedy, Unverified } from './readiness.js';
import { setupConcern, withTypedCommands } from './setup.js';
import { storageConcerns } from './storage.js';
import { succession } from './succession.js';
import { unseenLinks } from './unseen-links.js';
import { blindSpots, jmxConcerns } from './watched.js';
import { Ensemble } from './zookeeper.js';

const MANUAL_FAILOVER: Concern = {
  id: 'manual-failover',
  level: 'failed',
  roles: [],
  summary: 'failover is manual',
  evidence: 'dfs.ha.automatic-failover.enabled is false.',
  remedy: advise('automatic-failover-off'),
};

const STOPPED: Concern = {
  id: 'no-active',
  level: 'failed',
  roles: [],
  summary: 'the cluster is not running',
  evidence: 'Every process is down.',
  condition: 'no-active/stopped',
  remedy: advise('no-active/stopped', 'up'),
  blocksWrites: true,
};

const UNREACHABLE: Concern = {
  ...STOPPED,
  summary: 'no daemon accepts connections',
  evidence: 'Every connection from this machine was refused, or had no route.',
  condition: 'namenode-unreachable',
  names: { namenode: 'any NameNode' },
  remedy: advise('namenode-unreachable'),
};

const WITHOUT_HA: Concern = {
  id: 'no-standby',
  level: 'failed',
  roles: [],
  summary: 'no standby is configured',
  evidence: 'The configuration has one NameNode.',
  condition: 'no-standby/not-configured',
  remedy: advise('no-standby/not-configured'),
};

/** Without `nameservice`, the verdict is that of the least ready one. Throws LabError `USAGE` for an unknown name. */
export function assessReadiness(map: ClusterMap, state: ClusterState, nameservice?: string): Readiness {
  const findings: ReadinessFinding[] = [];
  const unverified: Unverified[] = [];
  const successors: string[] = [];
  const doubts: (Remedy & Pick<Concern, 'id'>)[] = [];
  let setup: Concern | undefined;
  for (const name of nameservice === undefined ? mappedServices(map).map((each) => each.nameservice) : [nameservice]) {
    const cluster = new Cluster(map, state, name);
    const service = state.undiscovered === undefined ? assessService(cluster) : undiscovered(state.undiscovered);
    const observed = [...labFileConcerns(state, name), ...service.concerns].map((it) => withWholeStep(cluster, it));
    const mistake = setup === undefined ? setupConcern(state, observed) : undefined;
    setup ??= mistake;
    // Of a cluster that has yet to run, the user knows that its daemons are down.
    const isUnfinished = mistake !== undefined && state.isByHand && state.active === undefined;
    const concerns = [mistake ?? [], isUnfinished ? [] : observed].flat();
    successors.push(...service.successors.map(({ id }) => id));
    unverified.push(...unseenLinks(cluster, service.successors));
    for (const {
      id,
      level,
      remedy,
      blocksWrites = false,
      rootCauses = [],
      keepsLock: _,
      reason: _reason,
      need: _need,
      condition = CONDITIONS[id],
      names,
      detail,
      ...texts
    } of merged(concerns)) {
      // The commands act on a lab.
      const command = state.isWatched ? undefined : remedy.command;
      if (level === 'unknown') doubts.push({ id, ...remedy, command });
      if (level === 'unknown' || level === 'unchecked')
        unverified.push({ id, nameservice: name, summary: texts.summary, decisive: level === 'unknown' });
      else
        findings.push({
          id,
          severity: level === 'failed' ? 'not-ready' : 'at-risk',
          nameservice: name,
          ...texts,
          consequence: [observedCondition(condition, names).consequence, detail].filter(Boolean).join(' '),
          condition: observedCondition(condition, { nameservice: name }),
          nextStep: remedy.nextStep,
          transient: remedy.transient,
          ...(remedy.needsDecision && { needsDecision: true }),
          ...(remedy.cure && !state.isWatched && { cure: remedy.cure }),
          command,
          blocksWrites,
          rootCauses,
        });
    }
  }
  // `dfsadmin -safemode enter` reaches every NameNode, and the one that rejects the writes comes first.
  const isActiveSafe = rolesOf(state).some(
    ({ haState, safeModeReason }) => haState === 'ACTIVE' && safeModeReason === 'manual',
  );
  const urgency = ({ id, severity, blocksWrites }: ReadinessFinding): number =>
    severity !== 'not-ready' ? Number(blocksWrites) : isActiveSafe && id === 'standby-safe-mode' ? 1 : 2;
  findings.sort((a, b) => urgency(b) - urgency(a));
  unverified.sort((a, b) => Number(b.decisive) - Number(a.decisive));
  const usual = nextOf(state, findings, doubts);
  const step = setup?.remedy ?? (usual?.command === undefined ? usual : (invalidFilesStep(state) ?? usual));
  const next = step && state.isByHand ? withTypedCommands(state, step) : step;
  return { verdict: verdictOf(findings, unverified), findings, unverified, ...(next && { next }), successors };
}

/**
 * Two standbys can have the same concern. If nothing else has failed, one that recovers is enough, so a cause that only
 * the other has is left out. Otherwise the concern remains until the causes of both are repaired.
 */
function merged(concerns: readonly Concern[]): readonly Concern[] {
  const groups = Map.groupBy(concerns, (each) => `${each.level} ${each.summary} ${isOfStorage(each)}`);
  return [...groups.values()].map((same) =>
    same.reduce((earlier, each) => {
      const [own = [], others = []] = [each.rootCauses, earlier.rootCauses];
      const common = own.filter((cause) => others.map(causeKey).includes(causeKey(cause)));
      const isAlone = concerns.every((it) => same.includes(it) === (it.level === 'failed'));
      const isEnough = isAlone && same.some(({ need }) => need !== undefined && meets(common, need));
      return { ...each, rootCauses: isEnough ? common : distinctCauses([...own, ...others]) };
    }),
  );
}

function verdictOf(findings: readonly ReadinessFinding[], unverified: readonly Unverified[]): ReadinessVerdict {
  if (findings.some(({ severity }) => severity === 'not-ready')) return 'not-ready';
  if (unverified.some(({ decisive }) => decisive)) return 'unknown';
  return findings.length > 0 ? 'at-risk' : 'ready';
}

/** One NameNode that is down says nothing about the others. */
function undiscovered(why: string): ReturnType<typeof assessService> {
  const remedy = act("Specify another NameNode's web address, or the configuration directory, which names all.");
  return { concerns: [{ ...unverifiedOf('no-active', 'unknown', why), remedy }], successors: [] };
}

function assessService(cluster: Cluster): { concerns: readonly Concern[]; successors: readonly RoleState[] } {
  const { actives, active, map } = cluster;
  const isStopped = cluster.roles.every(({ state }) => state === 'stopped' || state === 'dead');
  if (isStopped && cluster.isWatched) return { concerns: [UNREACHABLE], successors: [] };
  if (cluster.isByHand && cluster.ofKind('namenode').length === 0) return { concerns: [STOPPED], successors: [] };
  const storage = storageConcerns(cluster);
  // `up` formats a new lab, but does not repair one.
  const isNew = cluster.roles.every(({ stored }) => stored?.namespaceId === undefined);
  if (isStopped && cluster.faults.length === 0 && (isNew ? !cluster.isByHand : storage.length === 0))
    return { concerns: [STOPPED], successors: [] };
  const hasHa = cluster.ofKind('namenode').length > 1;
  if (!hasHa && active !== undefined) return { concerns: [WITHOUT_HA], successors: [] };
  const ensemble = map.automaticFailover ? new Ensemble(cluster) : undefined;
  const { concerns: standbys, successors, contenders } = succession(cluster, ensemble);
  // A NameNode that is started before the JournalNodes have a quorum aborts again, so they come first.
  const quorums = [...(hasHa ? journalConcerns(cluster) : []), ...(ensemble?.concerns ?? [])];
  const promotion =
    actives.length === 0 ? promotionOf(cluster, ensemble, { contenders, quorums, standbys }) : undefined;
  const blockers = promotion && (promotion.blockage?.concerns ?? [MANUAL_FAILOVER]);
  const marked = (concern: Concern): Concern =>
    blockers?.some(({ summary }) => summary === concern.summary) ? { ...concern, blocksPromotion: true } : concern;
  const obstacles = [...quorums, ...standbys].map(marked);
  const role =
    active !== undefined
      ? activeConcerns(cluster, active, ensemble)
      : promotion === undefined
        ? twoActives(cluster)
        : noActive(cluster, ensemble, promotion);
  return {
    concerns: [
      ...jmxConcerns(cluster),
      ...kerberosConcerns(cluster),
      ...role,
      ...obstacles,
      ...writePathConcerns(cluster),
      ...storage,
      ...(hasHa ? modeConcerns(cluster).map(marked) : []),
      ...settingConcerns(cluster),
      ...blindSpots(cluster),
    ],
    successors,
  };
}

/** A client's configuration may omit automatic failover, so in a watched cluster the NameNodes' settings decide. */
function modeConcerns(cluster: Cluster): readonly Concern[] {
  const { automaticFailover } = cluster.map;
  if (!cluster.isWatched) return automaticFailover ? [] : [MANUAL_FAILOVER];
  const modes = cluster.ofKind('namenode').flatMap((each) => each.automaticFailover ?? []);
  if (modes.length > 0 && !modes.includes(true)) return [MANUAL_FAILOVER];
  if (automaticFailover && !modes.includes(false)) return [];
  const summary = modes.includes(false)
    ? 'the NameNodes disagree on dfs.ha.automatic-failover.enabled'
    : 'ZooKeeper and the ZKFCs were not read: these files do not enable automatic failover';
  return [unverifiedOf('manual-failover', 'unknown', summary)];
}
