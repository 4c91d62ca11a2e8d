/** The release that is installed on each host. A daemon keeps its own until it is next started, as on a real host. */
import { isRunning } from '../../../cluster/faults/fault-store.js';
import { type ApacheRuntime, hostOf, type Lab, type PlannedRole, rolesOfPlan } from '../../../cluster/plan/plan.js';
import { installRelease } from '../../../cluster/upgrade/install.js';

const isHadoop = ({ kind }: PlannedRole): boolean => kind !== 'zookeeper';

export class Installations {
  readonly #lab: Lab;
  /** By role: a release that it gets once it has stopped. */
  readonly #pending = new Map<string, ApacheRuntime>();
  readonly #versions: Map<string, string>;
  readonly #onHosts = new Map<string, string>();
  readonly #first: string;

  constructor(lab: Lab, first: ApacheRuntime) {
    this.#lab = lab;
    this.#first = first.version;
    const roles = rolesOfPlan(lab.plan).filter(isHadoop);
    this.#versions = new Map(roles.map(({ id }) => [id, first.version]));
  }

  /** By role of Hadoop: the version that it runs, or will run when it is started. */
  get versions(): ReadonlyMap<string, string> {
    return this.#versions;
  }

  /** The version that `hdfs` runs on a host. */
  versionOn(host: string): string {
    return this.#onHosts.get(host) ?? this.#first;
  }

  async install(host: string, release: ApacheRuntime): Promise<void> {
    this.#onHosts.set(host, release.version);
    for (const { id } of hostOf(this.#lab.plan, host).roles.filter(isHadoop)) this.#pending.set(id, release);
    await this.applyToStopped();
  }

  /** Call it before anything that could start a daemon. */
  async applyToStopped(): Promise<void> {
    for (const [id, { dir, version }] of this.#pending) {
      if (isRunning(this.#lab, id)) continue;
      await installRelease(this.#lab, [id], { hadoop: dir ?? version });
      this.#pending.delete(id);
      this.#versions.set(id, version);
    }
  }
}
