/** Probes a simulated lab as cluster/probe.ts probes a live one: the roles' answers, plus processes and faults. */
import { mappedRoles, type MappedRole } from '../base/cluster-map.js';
import { credentialsOf } from '../cluster/plan/election-auth.js';
import { withTroubles, type TroubleSources } from '../cluster/diagnosis/role-troubles.js';
import { clientProblemsOf } from '../config/hadoop/client-problems.js';
import type { Host } from '../host/host.js';
import type { ClusterState, RoleState } from '../observe/cluster-state.js';
import type { Credentials } from '../observe/election-reader.js';
import { cutOffText, hasTrouble, RoleReports } from '../observe/lab-facts.js';
import { createObserver, type Observer } from '../observe/observer.js';
import { hasElectionZnode } from './sim-inspector.js';
import type { SimLab } from './sim-lab.js';
import type { SimMachines } from './sim-machines.js';
import { simTroubleSources } from './sim-troubles.js';

/** `detail` is the reason why the role cannot answer, or ''. */
type Process = Pick<RoleState, 'state' | 'uptimeMs' | 'powerless' | 'detail'>;

export class SimProber {
  readonly #lab: SimLab;
  readonly #machines: SimMachines;
  readonly #observer: Observer;
  readonly #sources: TroubleSources;
  readonly #reports = new RoleReports();
  readonly #launchedMs = new Map<string, number>();

  constructor(lab: SimLab, machines: SimMachines, host: Host) {
    this.#lab = lab;
    this.#machines = machines;
    const { map, conf, files, user } = lab;
    const nameNodeId = mappedRoles(map).find(({ kind }) => kind === 'zkfc')?.nameNodeId;
    const credentials = async (): Promise<Credentials> =>
      nameNodeId === undefined ? {} : credentialsOf(conf, files, { nameserviceId: map.nameservice, nameNodeId });
    // A further request would change the runs of existing seeds.
    this.#observer = createObserver(host, map, { user, credentials, hasParent: (id) => hasElectionZnode(lab, id) });
    this.#sources = simTroubleSources(lab);
    lab.world.observe({
      onEvent: (event) => {
        this.#reports.add(event);
        if (event.type === 'RoleLaunched') this.#launchedMs.set(event.target, lab.world.nowMs);
      },
    });
  }

  async probe(timeoutMs: number): Promise<ClusterState> {
    const { map, world, conf } = this.#lab;
    const processes = new Map(mappedRoles(map).map((role) => [role.id, this.#processOf(role)]));
    const silent = new Set([...processes].filter(([, { detail }]) => detail !== '').map(([id]) => id));
    const state = await this.#observer.observe({ timeoutMs, silent });
    const complete = (role: RoleState): RoleState => {
      const process = processes.get(role.id);
      return { ...this.#reports.addTo(role), ...process, detail: process?.detail || role.detail };
    };
    const hosts = state.hosts.map((host) => ({ ...host, roles: host.roles.map(complete) }));
    const clientProblems = clientProblemsOf(conf, [map.nameservice]);
    const probed = { ...state, hosts, faults: [...world.faults], ...(clientProblems.length > 0 && { clientProblems }) };
    return hasTrouble(probed) ? withTroubles(probed, this.#sources) : probed;
  }

  #processOf(role: MappedRole): Process {
    const { world } = this.#lab;
    const state = this.#machines.stateOf(role.id);
    if (!world.machine(role.host).isUp) return { state, powerless: true, detail: `${role.host} has no power` };
    if (state === 'dead' || state === 'stopped') return { state, detail: 'not running' };
    const uptimeMs = world.nowMs - (this.#launchedMs.get(role.id) ?? 0);
    return {
      state,
      uptimeMs,
      detail: state === 'paused' ? 'stopped by SIGSTOP' : cutOffText('arena', role, world.faults),
    };
  }
}
