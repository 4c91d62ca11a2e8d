/** A lab as a cluster to be broken and measured beside Apache's (breakage.ts). */
import { control } from '../../src/cluster/process/control.js';
import { openLab, type Lab } from '../../src/cluster/lab.js';
import { hostOf, rolesOfPlan, type PlannedRole } from '../../src/cluster/plan/plan.js';
import { createProber, type Prober } from '../../src/cluster/probe.js';
import { startRoles } from '../../src/cluster/start.js';
import { isSettled, rolesOf, type ClusterState } from '../../src/observe/cluster-state.js';
import { hasCode } from '../../src/base/errors.js';
import type { Endpoint } from '../../src/host/host.js';
import type { NamedEndpoint } from '../../src/hdfs-client/failover-proxy-shell.js';
import { eventually } from '../apache/apache.js';
import { TestLab } from '../apache/lab.js';
import type { BreakableCluster } from './breakage.js';

export class LabCluster implements BreakableCluster {
  readonly #fixture = new TestLab();
  #lab: Lab | undefined;
  #prober: Prober | undefined;

  async up(): Promise<void> {
    await this.#fixture.up();
    this.#lab = openLab({ dir: this.#fixture.dir, name: undefined });
    this.#prober = createProber(this.#lab);
  }

  async down(): Promise<void> {
    await this.#prober?.close();
    await this.#fixture.end();
  }

  get nameNodes(): readonly NamedEndpoint[] {
    return this.#ofKind('namenode').map((role) => ({ id: role.id, ...this.#endpoint(role) }));
  }

  get zooKeepers(): string {
    return this.#ofKind('zookeeper')
      .map((role) => this.#endpoint(role))
      .map(({ host, port }) => `${host}:${port}`)
      .join(',');
  }

  get roles(): readonly string[] {
    return rolesOfPlan(this.#lab!.plan).map(({ id }) => id);
  }

  zkfc(host: string): Endpoint {
    return this.#endpoint(this.#named([`zkfc${host}`])[0]!);
  }

  async settled(): Promise<string> {
    const status = await eventually('the lab settled', () => this.#look());
    return status.active!;
  }

  async zooKeeperLeader(): Promise<string | undefined> {
    return rolesOf(await this.#prober!.probe({ memory: false })).find(({ mode }) => mode === 'leader')?.id;
  }

  async kill(ids: readonly string[]): Promise<void> {
    await control(this.#lab!, this.#named(ids), 'kill').catch((error: unknown) => {
      if (!hasCode(error, 'NOT_RUNNING')) throw error;
    });
  }

  pause(id: string): void {
    void control(this.#lab!, this.#named([id]), 'pause');
  }

  resume(id: string): void {
    void control(this.#lab!, this.#named([id]), 'resume');
  }

  async start(ids: readonly string[]): Promise<void> {
    await startRoles(this.#lab!, this.#named(ids));
  }

  async #look(): Promise<ClusterState | undefined> {
    const status = await this.#prober!.probe({ memory: false });
    const whole = rolesOf(status).every((role) => role.answers && role.mode !== 'looking');
    return whole && isSettled(status) ? status : undefined;
  }

  #ofKind(kind: PlannedRole['kind']): readonly PlannedRole[] {
    return rolesOfPlan(this.#lab!.plan).filter((role) => role.kind === kind);
  }

  #named(ids: readonly string[]): readonly PlannedRole[] {
    return rolesOfPlan(this.#lab!.plan).filter(({ id }) => ids.includes(id));
  }

  #endpoint(role: PlannedRole): Endpoint {
    return { host: hostOf(this.#lab!.plan, role.host).address, port: role.ports[0]! };
  }
}
