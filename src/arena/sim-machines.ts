/** What a simulated arena does to processes and hosts, and what it remembers of it for a healing of everything. */
import { mappedRoles, wholeHostOf, type MappedRole } from '../base/cluster-map.js';
import { LabError } from '../base/errors.js';
import type { RoleSignal } from '../host/role-signals.js';
import type { ProcessState } from '../observe/cluster-state.js';
import type { Affected, Healed } from './arena.js';
import { PROGRAM, type SimLab } from './sim-lab.js';

/** As a lab's supervisor stops: no role exits because it has lost its quorum. */
const WAVES: readonly (readonly MappedRole['kind'][])[] = [
  ['zkfc', 'datanode', PROGRAM],
  ['namenode'],
  ['journalnode', 'zookeeper'],
];

export class SimMachines {
  readonly #lab: SimLab;
  /** Asked to stop, and not started since: no healing starts them. */
  readonly #stopped = new Set<string>();

  constructor(lab: SimLab) {
    this.#lab = lab;
  }

  async start(roles: readonly MappedRole[]): Promise<readonly Affected[]> {
    const affected = this.#running(roles).map(({ id, changed }) => ({ id, changed: !changed }));
    for (const { id } of roles) this.#stopped.delete(id);
    await this.#lab.start(roles);
    return affected;
  }

  async stop(roles: readonly MappedRole[]): Promise<readonly Affected[]> {
    const affected = this.#running(roles);
    for (const { id } of roles) this.#stopped.add(id);
    for (const wave of WAVES)
      await Promise.all(roles.filter(({ kind }) => wave.includes(kind)).map(({ id }) => this.#lab.cluster.stop(id)));
    return affected;
  }

  stateOf(id: string): ProcessState {
    const instance = this.#lab.cluster.running(id);
    if (instance !== undefined) return instance.state === 'paused' ? 'paused' : 'running';
    return this.#stopped.has(id) || !this.#lab.launched.has(id) ? 'stopped' : 'dead';
  }

  control(roles: readonly MappedRole[], verb: 'kill' | 'pause' | 'resume'): readonly Affected[] {
    const affected = this.#someRunning(roles);
    const { cluster, map } = this.#lab;
    for (const { id, changed } of affected) if (changed) cluster[verb](id, wholeHostOf(map.hosts, roles, id));
    return affected;
  }

  async signal(roles: readonly MappedRole[], signal: RoleSignal): Promise<readonly Affected[]> {
    const affected = this.#someRunning(roles);
    await Promise.all(affected.map(({ id, changed }) => changed && this.#lab.cluster.signal(id, signal)));
    return affected;
  }

  /** Throws LabError `NOT_RUNNING` if none of the roles is running. */
  #someRunning(roles: readonly MappedRole[]): readonly Affected[] {
    const affected = this.#running(roles);
    if (affected.some(({ changed }) => changed)) return affected;
    throw new LabError('NOT_RUNNING', `${roles.map(({ id }) => id).join(', ')}: not running`, {
      remedy: 'Start the role first.',
    });
  }

  /** Marks the running roles as changed. */
  #running(roles: readonly MappedRole[]): readonly Affected[] {
    return roles.map(({ id }) => ({ id, changed: this.#lab.cluster.running(id) !== undefined }));
  }

  losePower(hosts: readonly string[]): readonly Affected[] {
    const affected = this.#running(mappedRoles(this.#lab.targets).filter(({ host }) => hosts.includes(host)));
    for (const name of hosts) this.#lab.cluster.powerOff(name);
    return affected;
  }

  async restorePower(hosts: readonly string[]): Promise<void> {
    const powerless = hosts.filter((name) => !this.#lab.world.machine(name).isUp);
    for (const name of powerless) this.#lab.cluster.powerOn(name);
    await this.#lab.start(this.#missing().filter(({ host }) => powerless.includes(host)));
  }

  /** Hosts without power, paused roles, and those that are gone without having been asked to stop. */
  async mend(): Promise<Omit<Healed, 'faults'>> {
    const { world, cluster } = this.#lab;
    const ids = mappedRoles(this.#lab.targets).map(({ id }) => id);
    const inState = (state: ProcessState): string[] => ids.filter((id) => this.stateOf(id) === state);
    const healed = { resumed: inState('paused'), started: inState('dead') };
    for (const { name } of this.#lab.map.hosts) if (!world.machine(name).isUp) cluster.powerOn(name);
    for (const id of ids) cluster.resume(id);
    await this.#lab.start(this.#missing());
    return healed;
  }

  /** Of those that were started once. */
  #missing(): readonly MappedRole[] {
    const { launched, serving } = this.#lab;
    return this.#lab.started.filter(({ id }) => launched.has(id) && !serving.has(id) && !this.#stopped.has(id));
  }
}
