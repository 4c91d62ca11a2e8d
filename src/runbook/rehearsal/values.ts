/**
 * The values of a runbook's variables in a lab, for the operator's choices and for the steps around the script. Every
 * path is below the root of the host on which the command runs, and every address to connect to is the lab's.
 */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { assert } from '../../base/errors.js';
import { hostPortText } from '../../base/host-port.js';
import { orElse } from '../../base/or-else.js';
import { hadoopStorage, zooKeeperStorage } from '../../cluster/directory/storage-dirs.js';
import { portOn } from '../../cluster/plan/port-shift.js';
import { quorumOf } from '../../cluster/plan/hadoop-conf.js';
import { hostOf, type Lab, type PlannedRole } from '../../cluster/plan/plan.js';
import { addressing } from '../../cluster/plan/render.js';
import { confPlace } from '../../cluster/process/environment.js';
import { configurationOn } from '../../cluster/render-hosts.js';
import { confCopyDir, hostPath } from '../../cluster/state/state-dir.js';
import { versionField } from '../../cluster/state/storage-files.js';
import { zooFileFor } from '../../config/ensemble.js';
import { getSuffixed, type HostPort, SHARED_EDITS } from '../../config/hadoop/nameservice.js';
import { newestSegment } from '../../journal/names.js';
import { storageConfigFrom } from '../../namenode/storage-config.js';
import type { Runbook } from '../runbook.js';
import type { ScriptTarget } from '../script/script.js';
import { usedVariables, variablesFrom } from '../script/variables.js';
import { incomingIn, type Variable } from '../vocabulary.js';
import { type Cast, roleOn } from './cast.js';
import type { LabFiles } from './lab-files.js';
import { firstFree, type Site } from './site.js';

const RPC_ADDRESS = 'dfs.namenode.rpc-address';
const CHANGED_KEY = 'dfs.namenode.checkpoint.txns';

/** An operator reads these from the disks once, and the runbook then changes the disks. */
const NOTED_ONCE: readonly Variable[] = [
  'SEGMENT',
  'OPEN_SEGMENT',
  'BLOCK_POOL_ID',
  'NAMESPACE_ID',
  'FORMATTED_POOL_ID',
  'ROLLBACK_TXID',
  'NEEDS_IMAGE',
];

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
    NEW_HOST: newHost,
    NEW_ID: firstFree(ids.length + 1, (number) => `nn${number}`, ids),
    NEW_RPC: `${newHost}:${first?.rpc.port}`,
    NEW_HTTP: `${newHost}:${first?.http.port}`,
    WEB_SCHEME: 'http',
    RUN_ID: 'rehearsal',
    MISSING_BLOCKS: '0',
    KEY: CHANGED_KEY,
    VALUE: String(conf.getInt(CHANGED_KEY) + 1),
    ...(site.upgrade && { OLD_VERSION: site.upgrade.from.version, NEW_VERSION: site.upgrade.to.version }),
    DISCARD_WRITES: 'yes',
    APPENDED_ARE_SAVED: 'no',
    DAMAGE_IS_ACCEPTED: 'no',
    WAS_LAST_ACTIVE: 'yes',
    UNSEEN_MAY_BE_LOST: 'no',
    NO_FURTHER_DATANODE: 'yes',
    NAMESPACE_IS_CURRENT: 'yes',
    UNSEEN_WILL_ROLL_BACK: 'yes',
    LOST_HOSTS: '',
  };
}

export class Values {
  readonly #lab: Lab;
  readonly #cast: Cast;
  readonly #files: LabFiles;
  readonly #site: Site;
  readonly #noted = new Map<Variable, string | undefined>();

  constructor(site: Site, lab: Lab, cast: Cast, files: LabFiles) {
    this.#site = site;
    this.#lab = lab;
    this.#cast = cast;
    this.#files = files;
  }

  /** The value in the shell of a host. It is never empty where it is a path. */
  on(host: string, name: Variable): string {
    if (NOTED_ONCE.includes(name) && !this.#noted.has(name)) this.#noted.set(name, this.#ofLab(host, name));
    const value = this.#noted.get(name) ?? this.#ofLab(host, name) ?? siteValues(this.#site)[name];
    assert(value !== undefined, `$${name} has a value on ${host}`);
    return value;
  }

  /** The value in a configuration file, whose addresses the lab translates itself. */
  inSetting(host: string, name: Variable): string {
    return name === 'THIS_NEW_RPC'
      ? hostPortText(host, this.#newPort)
      : (siteValues(this.#site)[name] ?? this.on(host, name));
  }

  /** The value that an operator gives the script. */
  typed(host: string, name: Variable): string {
    if (name !== 'NEW_RPCS') return this.on(host, name);
    return this.#withLabPorts(this.#cast.namenodes.map((each) => this.inSetting(each, 'THIS_NEW_RPC')).join(','));
  }

  /** Addresses as the hosts' files have them: with shifted ports where the hosts share an address. */
  #withLabPorts(addresses: string): string {
    return addressing(this.#lab, true)(addresses);
  }

  /** What `--script` would read from the cluster's files now. */
  scriptTarget(runbook: Runbook): ScriptTarget {
    const cast = this.#cast;
    const names = (hosts: readonly string[]): readonly string[] => hosts.map((host) => this.#nameOf(host));
    const [first = ''] = cast.namenodes;
    const written = usedVariables(runbook).filter((name) => [...variablesFrom('written'), 'ZK_QUORUM'].includes(name));
    const ids = cast.namenodes.map((host) => this.on(host, 'THIS_ID')).join(',');
    return {
      values: { ...Object.fromEntries(written.map((name) => [name, this.on(first, name)])), NAMENODE_IDS: ids },
      nameNodeHosts: names(cast.namenodes),
      journalNodeHosts: names(cast.journalnodes),
      zooKeeperHosts: names([...cast.zookeeper, ...cast['other-zookeepers']].sort()),
    };
  }

  /** The lab's name for a host of the script. */
  hostCalled(name: string): string {
    return this.#lab.plan.hosts.find((host) => this.#nameOf(host.name) === name)?.name ?? name;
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
    const configured = (key: string, nameNodeId?: string): string | undefined =>
      getSuffixed(configurationOn(lab, host, this.#files.drafted), key, this.#site.service.id, nameNodeId)?.trim();
    const configuredDirs = (kind: 'imageDirs' | 'editsDirs'): readonly string[] =>
      storageConfigFrom(cluster.conf, this.#site.service.id, this.on(host, 'THIS_ID'))[kind];
    const nameDirs = (kind: 'imageDirs' | 'editsDirs'): readonly string[] =>
      configuredDirs(kind).map((path) => hostPath(lab.dir, host, path));
    const zooStorage = (): readonly string[] => {
      const zoo = zooFileFor(ensemble, host, here('zookeeper').sid);
      return zoo === undefined ? [] : zooKeeperStorage(lab, here('zookeeper'), zoo);
    };
    switch (name) {
      case 'ACTIVE_ID':
        return roleOn(lab, cast.active[0], 'namenode').nameNodeId;
      case 'ACTIVE_RPC':
        return configured(RPC_ADDRESS, this.on(host, 'ACTIVE_ID'));
      case 'STANDBY_ID':
        return roleOn(lab, cast.standby[0], 'namenode').nameNodeId;
      case 'STANDBY_RPC':
        return configured(RPC_ADDRESS, this.on(host, 'STANDBY_ID'));
      case 'OTHER_ID':
        return this.on(host, cast.active.includes(host) ? 'STANDBY_ID' : 'ACTIVE_ID');
      case 'OTHER_RPC':
        return configured(RPC_ADDRESS, this.on(host, 'OTHER_ID'));
      case 'AFFECTED_ID':
        return roleOn(lab, cast.namenode[0], 'namenode').nameNodeId;
      case 'ZK_HOST':
        return this.#nameOf(cast.zookeeper[0] ?? '');
      case 'DATANODE_HOSTS':
        return cast.datanodes.map((each) => this.#nameOf(each)).join(',');
      case 'THIS_DN_IPC':
        return `${this.#nameOf(host)}:${configured('dfs.datanode.ipc.address')?.split(':').at(-1)}`;
      case 'OBSERVER_IDS':
        return cast.observers.map((each) => roleOn(lab, each, 'namenode').nameNodeId).join(',');
      case 'THIS_HOST':
        return this.#nameOf(host);
      case 'JN_HOST':
        return this.#nameOf(cast.journalnode[0] ?? '');
      case 'THIS_ID':
        return hostOf(lab.plan, host).roles.find(({ kind }) => kind === 'namenode')?.nameNodeId ?? '';
      case 'THIS_NEW_RPC':
        return at(here('namenode'), portOn(hostOf(lab.plan, host), this.#newPort));
      case 'NEW_RPC':
      case 'NEW_HTTP':
        return this.#withLabPorts(siteValues(this.#site)[name] ?? '');
      case 'THIS_RPC':
        return configured(RPC_ADDRESS, here('namenode').nameNodeId) ?? at(here('namenode'));
      case 'SHARED_EDITS':
        return configured(SHARED_EDITS, this.on(host, 'THIS_ID'));
      case 'ZK_QUORUM':
        return configured('ha.zookeeper.quorum') || undefined;
      case 'THIS_HTTP':
        return at(here('namenode'), here('namenode').httpPort);
      case 'ACTIVE_HTTP':
        return this.on(cast.active[0] ?? host, 'THIS_HTTP');
      case 'ALL_NN_HTTP':
        return cast.namenodes.map((each) => this.on(each, 'THIS_HTTP')).join(',');
      case 'THIS_JN_HTTP':
        return at(here('journalnode'), here('journalnode').httpPort);
      case 'THIS_DN_HTTP':
        return at(here('datanode'), here('datanode').httpPort);
      case 'GOOD_JN_HOST':
        return this.#nameOf(this.#goodHost);
      case 'NAME_DIR':
        return nameDirs('imageDirs')[0];
      case 'EDITS_DIR':
        return nameDirs('editsDirs')[0];
      case 'NAME_DIRS':
        return [...new Set([...nameDirs('imageDirs'), ...nameDirs('editsDirs')])].join(',');
      // These are options of Hadoop's command, whose paths the lab maps itself.
      case 'INCOMING_IMAGES':
        return incomingIn(configuredDirs('imageDirs'));
      case 'INCOMING_EDITS':
        return incomingIn(configuredDirs('editsDirs'));
      case 'NEEDS_IMAGE': {
        const incoming = join(this.on(cast.standby[0] ?? host, 'NAME_DIR'), 'incoming/current');
        return orElse(() => readdirSync(incoming), []).some((file) => file.endsWith('.md5')) ? 'no' : 'yes';
      }
      case 'JOURNAL_DIR':
        return storage('journalnode');
      case 'DATA_DIR':
        return storage('datanode');
      case 'DATA_DIRS':
        return hadoopStorage(lab, here('datanode'), cluster.conf).join(',');
      case 'CONF_DIR':
        return confCopyDir(confPlace(lab, host, 'hadoop'));
      case 'ZK_DATA_DIR':
        return zooStorage()[0];
      case 'ZK_LOG_DIR':
        return zooStorage().at(-1);
      case 'BACKUP_DIR':
        return hostPath(lab.dir, host, '/runbook-backup');
      case 'FENCING_METHODS':
        return getSuffixed(cluster.conf, 'dfs.ha.fencing.methods', this.#site.service.id) ?? '';
      case 'SEGMENT':
        return this.#newestSegment();
      case 'OPEN_SEGMENT': {
        const files = readdirSync(join(this.on(cast.active[0] ?? host, 'EDITS_DIR'), 'current')).sort();
        return files.findLast((file) => /^edits_inprogress_\d+$/.test(file)) ?? '';
      }
      case 'ROLLBACK_TXID': {
        const files = readdirSync(join(this.on(cast.active[0] ?? host, 'NAME_DIR'), 'current')).sort();
        return files.flatMap((file) => /^fsimage_rollback_0*(\d+)$/.exec(file)?.[1] ?? []).at(-1) ?? '';
      }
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

  /** scp would take a colon for the end of the name. */
  #nameOf(host: string): string {
    const { name, address } = hostOf(this.#lab.plan, host);
    return name.includes(':') ? address : name;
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
