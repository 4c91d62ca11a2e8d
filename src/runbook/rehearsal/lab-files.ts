/** The lab's copy of the user's configuration, which the steps of a rehearsal change. The originals are only read. */
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type ClusterSource, writeClusterFiles } from '../../cluster/cluster-files.js';
import { type Drafted, draftPlan } from '../../cluster/plan/draft.js';
import { type Lab, type PlannedRole, rolesOfPlan } from '../../cluster/plan/plan.js';
import { isRunning } from '../../cluster/faults/fault-store.js';
import { renderHosts } from '../../cluster/render-hosts.js';
import { byRuntime } from '../../cluster/runtime/select.js';
import { labScripts } from '../../cluster/state/script-choice.js';
import { findHadoopDirs } from '../../config/hadoop/copies.js';
import { SHARED_EDITS } from '../../config/hadoop/nameservice.js';
import type { Settings } from '../file.js';
import type { Site } from './site.js';
import { refreshConfiguration } from '../../cluster/process/environment.js';

const MOST_DATANODES = 3;

/** In a federation, an operator changes these keys for one nameservice. */
const PER_NAMESERVICE = [SHARED_EDITS, 'dfs.ha.fencing.methods', 'ha.zookeeper.parent-znode'];

export class LabFiles {
  readonly #source: ClusterSource;
  readonly #site: Site;
  #changes: Settings = {};
  #drafted: Drafted;

  constructor(source: ClusterSource, site: Site) {
    this.#source = source;
    this.#site = site;
    this.#drafted = site.drafted;
  }

  /** What the files say now. */
  get drafted(): Drafted {
    return this.#drafted;
  }

  /**
   * Writes the files with these keys, which also replace their suffixed forms. There is no topology file, so that the
   * hosts and roles follow from the keys.
   */
  write(into: string, given: Settings): string {
    const { overrides } = this.#source;
    const { isFederated, service } = this.#site;
    const own = (key: string): string => (isFederated && PER_NAMESERVICE.includes(key) ? `${key}.${service.id}` : key);
    const settings = Object.fromEntries(Object.entries(given).map(([key, value]) => [own(key), value]));
    const hadoop = [...new Map([...overrides.hadoop, ...Object.entries(settings)])];
    const unset = Object.keys(settings).map((key) => `${key}.*`);
    writeClusterFiles({ ...this.#source, overrides: { ...overrides, hadoop, unset } }, into);
    rmSync(join(into, 'topology.yaml'), { force: true });
    const workers = [...new Set(this.#site.roles('datanode').map(({ host }) => host))].slice(0, MOST_DATANODES);
    for (const directory of findHadoopDirs(into)) {
      rmSync(join(directory, 'workers'), { force: true });
      writeFileSync(join(directory, 'workers'), `${workers.join('\n')}\n`);
    }
    return into;
  }

  /** Sets keys on every host. A daemon reads them when it next starts, or at a refresh command. */
  async change(lab: Lab, settings: Settings): Promise<void> {
    this.#changes = { ...this.#changes, ...settings };
    this.write(lab.plan.source, this.#changes);
    this.#drafted = await draftPlan(lab.plan.source, { scripts: labScripts(lab.dir), env: lab.env });
    await renderHosts(lab, this.#drafted);
    for (const { name } of lab.plan.hosts) refreshConfiguration(lab, name);
    const running = rolesOfPlan(lab.plan).filter(({ id }) => isRunning(lab, id));
    for (const [runtime, roles] of byRuntime(running)) await runtime.updateFiles?.(lab, roles, this.#drafted);
  }

  /** Whether the files now make this role a part of the cluster. */
  includes({ kind, host }: Pick<PlannedRole, 'kind' | 'host'>): boolean {
    const { hosts, automaticFailover } = this.#drafted.draft;
    if (kind === 'datanode' || kind === 'zookeeper') return true;
    if (kind === 'zkfc' && !automaticFailover) return false;
    return hosts.some(({ name, roles }) => name === host && roles.some((role) => role.kind === kind));
  }

  /** The lab without the roles that a later step adds. */
  presentPart(lab: Lab): Lab {
    const hosts = lab.plan.hosts.map((host) => ({ ...host, roles: host.roles.filter((role) => this.includes(role)) }));
    return { ...lab, plan: { ...lab.plan, hosts, automaticFailover: this.#drafted.draft.automaticFailover } };
  }
}
