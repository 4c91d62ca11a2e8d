/** One nameservice as the readiness rules see it. */
import { controllerOf, mappedRoles, mappedServices, seenBy, serves } from '../base/cluster-map.js';
import type { ClusterMap, MappedRole } from '../base/cluster-map.js';
import { kindOf } from '../base/fault-kinds/kinds.js';
import type { FaultInForce } from '../base/fault.js';
import { hostPortText } from '../base/host-port.js';
import { shellWord } from '../base/shell-word.js';
import { rolesOf, servicesOf, type ClusterState, type RoleState, type ServiceState } from '../observe/cluster-state.js';
import { requirementsIn } from '../takeover/requirements.js';
import { shared, type Requirements } from '../takeover/world.js';
import type { Problem } from './problem.js';
import type { ObservedWorld } from './world.js';

export class Cluster {
  readonly map: ClusterMap;
  readonly service: ServiceState;
  readonly roles: readonly RoleState[];
  /** Also those that serve only other nameservices. */
  readonly everyRole: readonly RoleState[];
  readonly faults: readonly FaultInForce[];
  readonly nowMs: number;
  readonly isWatched: boolean;
  readonly isByHand: boolean;
  /** The NameNodes that answer and report that they are active. */
  readonly actives: readonly RoleState[];
  readonly standbys: readonly RoleState[];
  readonly world: ObservedWorld;
  readonly needs: Requirements<RoleState, Problem>;
  readonly #isFederated: boolean;
  readonly #byKind: ReadonlyMap<string, readonly RoleState[]>;
  readonly #byHost: ReadonlyMap<string | undefined, readonly RoleState[]>;
  readonly #mapped: ReadonlyMap<string, MappedRole>;
  /** The faults that halab's own runtime applies. */
  readonly #ownFaults: readonly FaultInForce[];
  readonly zkfcOf = shared((nameNode: RoleState) => this.role(controllerOf(this.map, nameNode.id)?.id));

  constructor(
    whole: ClusterMap,
    state: ClusterState,
    nameservice: string,
    worldOf: (cluster: Cluster) => ObservedWorld,
  ) {
    this.map = seenBy(whole, nameservice);
    this.service = servicesOf(state).find((each) => each.nameservice === nameservice) ?? state;
    this.everyRole = rolesOf(state);
    this.roles = this.everyRole
      .filter((role) => serves(role, nameservice))
      .map((role) => {
        const served = mappedServices(whole).filter((each) => serves(role, each.nameservice));
        const own = role.forOthers?.[served.findIndex((each) => each.nameservice === nameservice) - 1];
        if (own === undefined) return role;
        const { state = 'running', uptimeMs, corruptedFiles = [] } = role;
        return { ...own, state, uptimeMs, corruptedFiles };
      });
    this.#byKind = Map.groupBy(this.roles, ({ kind }) => kind);
    this.#byHost = Map.groupBy(this.roles, ({ host }) => host);
    this.faults = state.faults ?? [];
    this.#mapped = new Map(mappedRoles(this.map).map((role) => [role.id, role]));
    this.#ownFaults = this.faults.filter(({ fault }) => kindOf(fault).support.halab === true);
    this.nowMs = state.observedAtMs;
    this.isWatched = state.isWatched === true;
    this.isByHand = state.isByHand === true;
    this.actives = this.ofKind('namenode').filter(({ answers, haState }) => answers && haState === 'ACTIVE');
    this.#isFederated = this.ofKind('namenode').some(({ nameservices }) => nameservices !== undefined);
    this.standbys = this.ofKind('namenode').filter(({ answers, haState }) => answers && haState === 'STANDBY');
    this.world = worldOf(this);
    this.needs = requirementsIn(this.world);
  }

  /** The faults that the runtime of this role applies to its connections. */
  faultsFor(id: string): readonly FaultInForce[] {
    return this.#mapped.has(id) && this.#mapped.get(id)?.runtime === undefined ? this.#ownFaults : this.faults;
  }

  get active(): RoleState | undefined {
    return this.actives.length === 1 ? this.actives[0] : undefined;
  }

  ofKind(kind: RoleState['kind']): readonly RoleState[] {
    return this.#byKind.get(kind) ?? [];
  }

  rolesOn(host: string | undefined): readonly RoleState[] {
    return this.#byHost.get(host) ?? [];
  }

  role(id: string | undefined): RoleState | undefined {
    return this.roles.find((role) => role.id === id);
  }

  portsOf({ id }: RoleState): readonly number[] {
    return this.#mapped.get(id)?.ports ?? [];
  }

  /** The NameNode's id in dfs.ha.namenodes. */
  configuredId({ id }: RoleState): string {
    return this.#mapped.get(id)?.nameNodeId ?? id;
  }

  /** The arguments of `halab` that run dfsadmin on this nameservice. */
  dfsadmin(words: string): string {
    return `hdfs dfsadmin ${this.#isFederated ? `-fs ${shellWord(`hdfs://${this.map.nameservice}`)} ` : ''}${words}`;
  }

  /** The same for one NameNode. */
  dfsadminAt({ address, port }: RoleState, words: string): string {
    return `hdfs dfsadmin -fs hdfs://${hostPortText(address, port)} ${words}`;
  }

  haadmin(words: string): string {
    return `haadmin ${this.#isFederated ? `-ns ${shellWord(this.map.nameservice)} ` : ''}${words}`;
  }
}
