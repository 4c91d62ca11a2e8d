/** Turns a plan into the one step to take now. test/readiness/next follows such steps until the cluster is ready. */
import { involves } from '../base/fault-parties.js';
import { placeOf, type Level } from '../base/reachability.js';
import type { ClusterState, RoleState } from '../observe/cluster-state.js';
import { isDown } from '../observe/lab-facts.js';
import { cheapestOf } from '../takeover/repairs.js';
import { membersOf, repairSets, smallestOf } from '../takeover/tree.js';
import { healingOf, identifier, processCause } from './causes.js';
import type { Cluster } from './cluster.js';
import type { Cause, Meaning, Need } from './problem.js';
import type { Remedy } from './readiness.js';
import { act, idsOf, NO_REPAIR, repairOf, withPurpose, type Repair, type TargetedKind } from './repair.js';
import { typedCommandsOf } from './setup.js';
import { lacksEdits } from './storage-steps.js';
import { storageProblems } from './storage.js';

/** A role needs those of the kinds before it. */
const START_ORDER = ['kdc', 'journalnode', 'zookeeper', 'namenode', 'zkfc', 'datanode'] as const;

/** A process, a host or a fault. One command repairs any number of those of one kind. */
export const isRemovable = ({ type }: Cause): boolean => type !== 'state' && type !== 'storage';

export interface Plan {
  /** The members of the smallest sets of repairs that are enough, and the cheapest of those sets, in order. */
  readonly causes: readonly Cause[];
  readonly plan: readonly Cause[];
  /** The members of those sets that need no other kind of repair. Half of another plan can make things worse. */
  readonly alike: readonly Cause[];
}

export class Planner {
  /** Gives a cause as it is reported and repaired: as that of the role's host, if all its roles share it. */
  readonly identify = identifier((cause) => this.#hostCauseOf(cause) ?? cause);
  readonly cluster: Cluster;

  constructor(cluster: Cluster) {
    this.cluster = cluster;
  }

  /** What would leave a requirement better than `level`. */
  plan(need: Need, level: Level | undefined): Plan {
    const all = repairSets(need, level, this.identify);
    // What ends by itself, or has only followed from another cause, does not make a set larger.
    const sets = level === 'failed' ? smallestOf(all, (it) => !it.isEffect && it.repair.kind !== 'wait') : all;
    const roles = START_ORDER.flatMap((kind) => this.cluster.ofKind(kind).map(({ id }) => id));
    const rank = ({ type, roles: [id = ''] }: Cause): number => (type === 'state' ? roles.length : roles.indexOf(id));
    const plan = cheapestOf(sets.map((set) => set.toSorted((a, b) => rank(a) - rank(b))));
    const kinds = ['wait', ...plan.map(({ repair }) => repair.kind)];
    const alike = membersOf(sets.filter((set) => set.every((it) => it.isEffect || kinds.includes(it.repair.kind))));
    const causes = membersOf(sets).toSorted((a, b) => rank(a) - rank(b));
    return {
      causes,
      alike: causes.filter((cause) => alike.includes(cause)),
      // The repair of storage includes whatever else it needs.
      plan: plan.toSorted((a, b) => Number(b.type === 'storage') - Number(a.type === 'storage')),
    };
  }

  /** The first repair of a plan, together with those of `related` that the same command can perform. */
  stepOf(plan: readonly Cause[], related: readonly Cause[], purposeOf: Meaning['purpose']): Repair {
    const like = ({ repair }: Cause, among: readonly Cause[]): readonly Cause[] =>
      among.filter((each) => isRemovable(each) && each.repair.kind === repair.kind);
    const first = plan.find((cause) => this.#canJoin(cause, like(cause, plan))) ?? plan[0];
    const transient = plan.every(({ repair }) => repair.transient);
    if (first === undefined || !isRemovable(first)) return { ...(first?.repair ?? NO_REPAIR), transient };
    const [alike, kind] = [like(first, related), first.repair.kind as TargetedKind];
    const batch = alike.filter((each) => each === first || this.#canJoin(each, alike));
    // The roles that have waited only for these repairs.
    const freed = this.cluster.roles
      .flatMap((role) => this.#causesOf(role).map(this.identify))
      .filter((cause) => cause.requires && !batch.includes(cause) && this.#canJoin(cause, batch));
    const causes = kind === 'start' ? [...batch, ...freed.filter(({ isEffect }) => isEffect)] : batch;
    const targets = causes.flatMap(({ repair }) => repair.targets ?? []);
    const step = causes.length === 1 ? first.repair : repairOf(kind, targets);
    const isWhole = kind !== 'start' && kind !== 'power' && freed.length > 0 && this.#isAll([...batch, ...freed]);
    const starts = isWhole ? ` and start ${freed.map(({ target }) => target).join(', ')}` : '';
    // A NameNode that was replaced while it was frozen aborts, and a bare `heal` starts it again.
    const hasNameNode = batch.some(({ roles }) => roles.some((id) => this.cluster.role(id)?.kind === 'namenode'));
    const mayAbort = kind === 'resume' && this.cluster.active && hasNameNode;
    const whole = isWhole || mayAbort ? ({ kind: 'power', command: 'heal' } as const) : {};
    return { ...withPurpose(step, starts + (purposeOf?.(first) ?? '')), ...whole, transient };
  }

  /** Waiting or reading a log is no advice while a lasting fault affects the roles concerned. */
  suspectsOf(ids: readonly string[]): Repair | undefined {
    const { cluster } = this;
    const places = ids.flatMap((id) => cluster.role(id) ?? []).map(placeOf);
    const suspects = cluster.faults.filter(
      ({ fault, untilMs }) => untilMs === undefined && places.some((place) => involves(fault, place)),
    );
    return suspects.length === 0 ? undefined : healingOf(cluster, suspects);
  }

  /** The step as it is reported. The commands act on a lab. */
  remedyOf(repair: Repair): Remedy {
    const { cluster } = this;
    const { kind, command, transient = false, cure, edit } = repair;
    // A bare `heal` starts every dead role, and exits with 1 if one of them fails. Its other repairs remain.
    const mayFail = (role: RoleState): boolean =>
      role.state === 'dead' && (lacksEdits(role) || storageProblems(cluster, role).length > 0);
    const failing = kind === 'power' ? cluster.everyRole.filter(mayFail) : [];
    const isShown = cure !== undefined && !cluster.isWatched;
    return {
      nextStep: repair.text() + (failing.length === 0 ? '' : ` The command may fail to start ${idsOf(failing)}.`),
      command: cluster.isWatched ? undefined : command,
      transient,
      ...(kind === 'decide' && { needsDecision: true }),
      ...(isShown && { cure: { nextStep: cure.step.text(), command: cure.step.command, discards: cure.discards } }),
      ...(edit && { edit }),
      ...typedCommandsOf(cluster, repair),
    };
  }

  #causesOf(role: RoleState): readonly Cause[] {
    const { obstacles } = this.cluster.needs.running(role);
    return isDown(role) ? obstacles.flatMap(({ causes }) => causes.filter(({ type }) => type === 'down')) : [];
  }

  /** Whether the cause's repair can succeed once `others` are repaired. */
  #isFreedBy({ requires }: Cause, others: readonly Cause[], identify = this.identify): boolean {
    return !requires || repairSets(requires, 'failed', identify).some((set) => set.every((it) => others.includes(it)));
  }

  /** A ZKFC is not started with ZooKeeper, because it needs a znode that cannot be read until then. */
  #canJoin(cause: Cause, batch: readonly Cause[]): boolean {
    const isZkfc = cause.type === 'down' && this.cluster.role(cause.target)?.kind === 'zkfc';
    return this.#isFreedBy(cause, isZkfc ? batch.filter(({ repair }) => repair.kind !== 'start') : batch);
  }

  /** Whether a bare `heal`, which also starts dead roles, would do exactly these repairs. */
  #isAll(causes: readonly Cause[]): boolean {
    const { faults, everyRole } = this.cluster;
    const broken = [...faults, ...everyRole.filter(({ state }) => state === 'dead' || state === 'paused')];
    const covered = causes.flatMap(({ target, roles }) => [target, ...roles]);
    const isStopped = everyRole.some(({ id, state }) => state === 'stopped' && covered.includes(id));
    return !isStopped && broken.every(({ id }) => covered.includes(id));
  }

  /** A host is one cause if the same was done to all its roles, and one command can bring them all back. */
  #hostCauseOf({ type, target }: Cause): Cause | undefined {
    const { cluster } = this;
    const role = cluster.role(target);
    if (role === undefined || cluster.isWatched || (type !== 'down' && type !== 'paused')) return undefined;
    const own = cluster.everyRole.filter(({ host }) => host === role.host);
    const isWhole = own.length > 1 && own.every(({ state, exit }) => state === role.state && exit === undefined);
    if (!isWhole || !cluster.roles.some(({ state }) => state === 'running')) return undefined;
    if (type === 'down' && !this.#canStartTogether(cluster.rolesOn(role.host))) return undefined;
    return { ...processCause(type, role.host), type: 'host', roles: own.map(({ id }) => id) };
  }

  /** A ZKFC also exits unless it finds its znode. Any ZKFC that has run is evidence of that. */
  #canStartTogether(roles: readonly RoleState[]): boolean {
    const identify = identifier();
    const causes = roles.flatMap((role) => this.#causesOf(role)).map(identify);
    const hasZnode = this.cluster.ofKind('zkfc').some(({ state, exit }) => state !== 'stopped' && exit === undefined);
    return (
      causes.length === roles.length &&
      causes.every((it) => it.repair.targets?.[0]?.id === it.target && this.#isFreedBy(it, causes, identify)) &&
      (hasZnode || roles.every(({ kind }) => kind !== 'zkfc'))
    );
  }
}

/** A role that is down cannot be started while its host's own files are invalid, so they are repaired first. */
export function invalidFilesStep({ differingHosts = [], hosts }: ClusterState): Repair | undefined {
  const blocked = differingHosts.find(
    ({ host, error }) => error !== undefined && hosts.some(({ name, roles }) => name === host && roles.some(isDown)),
  );
  return blocked && act(`Correct ${[...blocked.keys, ...blocked.files].join(', ')} in ${blocked.host}'s own files.`);
}
