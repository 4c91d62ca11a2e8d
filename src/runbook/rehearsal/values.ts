/**
 * The values of a runbook's variables in a lab. Every path is below the root of the host on which the command runs, and
 * every address to connect to is the lab's, so the printed commands stay in the sandbox.
 */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { assert } from '../../base/errors.js';
import { hostPortText } from '../../base/host-port.js';
import { hadoopStorage, zooKeeperStorage } from '../../cluster/directory/storage-dirs.js';
import { portOn } from '../../cluster/plan/addresses.js';
import { quorumOf } from '../../cluster/plan/hadoop-conf.js';
import { hostOf, type Lab, type PlannedRole } from '../../cluster/plan/plan.js';
import { hadoopDirOf } from '../../cluster/process/environment.js';
import { hostPath } from '../../cluster/state/state-dir.js';
import { versionField } from '../../cluster/state/storage-files.js';
import { zooFileFor } from '../../config/ensemble.js';
import { getSuffixed, type HostPort } from '../../config/hadoop/nameservice.js';
import { newestSegment } from '../../journal/names.js';
import { storageConfigFrom } from '../../namenode/storage-config.js';
import type { Variable } from '../vocabulary.js';
import { type Cast, roleOn } from './cast.js';
import type { LabFiles } from './lab-files.js';
import { firstFree, type Site } from './site.js';

const CHANGED_KEY = 'dfs.namenode.checkpoint.txns';

function journalUri({ service }: Site, nodes: readonly HostPort[]): string {
  return `qjournal://${nodes.map(({ host, port }) => hostPortText(host, port)).join(';')}/${service.journal.name}`;
}

/** The values that follow from the configuration alone. They are known before there is a lab. */
export function siteValues(site: Site): Partial<Record<Variable, string>> {
  const { service, drafted, newHost } = site;
  const { conf } = drafted.cluster;
  const { nodes } = service.journal;
  const ids = service.nameNodes.map(({ nameNodeId }) => nameNodeId);
  const [first] = service.nameNodes;
  const moved = nodes.map((node, index) => (index === site.affectedJournalNode ? { ...node, host: newHost } : node));
  // A cluster with manual failover may have no ensemble yet.
  const besideJournal = nodes.map(({ host }) => hostPortText(host, 2181));
  return {
    NAMESERVICE: service.id,
    ZK_QUORUM: conf.get('ha.zookeeper.quorum') || quorumOf(drafted.ensemble) || besideJournal.join(','),
    SHARED_EDITS: journalUri(site, nodes),
    ALL_SHARED_EDITS: journalUri(site, [...nodes, ...moved.filter(({ host }) => host === newHost)]),
    NEW_SHARED_EDITS: journalUri(site, moved),
    NAMENODE_IDS: ids.join(','),
    NEW_ID: firstFree(ids.length + 1, (number) => `nn${number}`, ids),
    NEW_RPC: `${newHost}:${first?.rpc.port}`,
    NEW_HTTP: `${newHost}:${first?.http.port}`,
    KEY: CHANGED_KEY,
    VALUE: String(conf.getInt(CHANGED_KEY) + 1),
  };
}

export class Values {
  readonly #lab: Lab;
  readonly #cast: Cast;
  readonly #files: LabFiles;
  readonly #site: Site;
  #segment: string | undefined;

  constructor(site: Site, lab: Lab, cast: Cast, files: LabFiles) {
    this.#site = site;
    this.#lab = lab;
    this.#cast = cast;
    this.#files = files;
  }

  /** The value in the shell of a host. It is never empty where it is a path. */
  on(host: string, name: Variable): string {
    const value = this.#ofLab(host, name) ?? siteValues(this.#site)[name];
    assert(value !== undefined, `$${name} has a value on ${host}`);
    return value;
  }

  /** The value in a configuration file, whose addresses the lab translates itself. */
  inSetting(host: string, name: Variable): string {
    return name === 'THIS_NEW_RPC' ? hostPortText(host, this.#newPort) : this.on(host, name);
  }

  get #newPort(): number {
    return firstFree(
      8022,
      (port) => port,
      this.#site.roles().flatMap(({ ports }) => ports),
    );
  }

  #ofLab(host: string, name: Variable): string | undefined {
    const lab = this.#lab;
    const cast = this.#cast;
    const { cluster, ensemble } = this.#files.drafted;
    const here = (kind: PlannedRole['kind']): PlannedRole => roleOn(lab, host, kind);
    const at = (role: PlannedRole, port = role.ports[0]): string => `${hostOf(lab.plan, role.host).address}:${port}`;
    const storage = (kind: PlannedRole['kind']): string | undefined => hadoopStorage(lab, here(kind), cluster.conf)[0];
    const zooStorage = (): readonly string[] => {
      const zoo = zooFileFor(ensemble, host, here('zookeeper').sid);
      return zoo === undefined ? [] : zooKeeperStorage(lab, here('zookeeper'), zoo);
    };
    switch (name) {
      case 'ACTIVE_ID':
        return roleOn(lab, cast.active[0], 'namenode').nameNodeId;
      case 'ACTIVE_RPC':
        return at(roleOn(lab, cast.active[0], 'namenode'));
      case 'STANDBY_ID':
        return roleOn(lab, cast.standby[0], 'namenode').nameNodeId;
      case 'THIS_ID':
        return here('namenode').nameNodeId;
      case 'THIS_NEW_RPC':
        return at(here('namenode'), portOn(hostOf(lab.plan, host), this.#newPort));
      case 'THIS_RPC':
        return at(here('namenode'));
      case 'THIS_HTTP':
        return at(here('namenode'), here('namenode').httpPort);
      case 'THIS_JN_HTTP':
        return at(here('journalnode'), here('journalnode').httpPort);
      case 'GOOD_JN_HOST': {
        const good = hostOf(lab.plan, this.#goodHost);
        // scp would take a colon for the end of the name.
        return good.name.includes(':') ? good.address : good.name;
      }
      case 'NAME_DIR':
        return storage('namenode');
      case 'EDITS_DIR': {
        const [path] = storageConfigFrom(cluster.conf, this.#site.service.id, this.on(host, 'THIS_ID')).editsDirs;
        return path === undefined ? undefined : hostPath(lab.dir, host, path);
      }
      case 'JOURNAL_DIR':
        return storage('journalnode');
      case 'DATA_DIR':
        return storage('datanode');
      case 'CONF_DIR':
        return hadoopDirOf(lab, host);
      case 'ZK_DATA_DIR':
        return zooStorage()[0];
      case 'ZK_LOG_DIR':
        return zooStorage().at(-1);
      case 'BACKUP_DIR':
        return hostPath(lab.dir, host, '/runbook-backup');
      case 'FENCING_METHODS':
        return getSuffixed(cluster.conf, 'dfs.ha.fencing.methods', this.#site.service.id) ?? '';
      case 'SEGMENT':
        this.#segment ??= this.#newestSegment();
        return this.#segment;
      case 'CLUSTER_ID':
        return versionField(this.on(cast.datanode[0] ?? host, 'DATA_DIR'), 'clusterID');
      case 'BLOCK_POOL_ID':
        return versionField(this.on(cast.active[0] ?? host, 'NAME_DIR'), 'blockpoolID');
      case 'NAMESPACE_ID':
        return versionField(this.on(cast.active[0] ?? host, 'NAME_DIR'), 'namespaceID');
      case 'FORMATTED_POOL_ID':
        return versionField(this.on(cast.standby[0] ?? host, 'NAME_DIR'), 'blockpoolID');
      default:
        return undefined;
    }
  }

  get #goodHost(): string {
    return this.#cast['good-journalnode'][0] ?? '';
  }

  #newestSegment(): string {
    const directory = join(this.on(this.#goodHost, 'JOURNAL_DIR'), 'current');
    const paths = readdirSync(directory).map((file) => join(directory, file));
    return newestSegment(paths, [directory]).slice(directory.length + 1);
  }
}
