/**
 * The roles of a simulated lab: for each planned one the configuration that a lab's process of that role gets, how it
 * is started with it, and where it keeps what it keeps.
 */
import { assert } from '../base/errors.js';
import type { MappedRole } from '../base/cluster-map.js';
import { LabError } from '../base/errors.js';
import type { Draft, Drafted } from '../cluster/plan/draft.js';
import type { LoadedConfiguration } from '../config/hadoop/load.js';
import { confinedTo, type QuorumPeerConfig } from '../config/quorum-peer-config.js';
import type { DataNodeConfig } from '../datanode/config.js';
import type { Host } from '../host/host.js';
import type { RunningRole } from '../host/role.js';
import type { JournalNodeConfig } from '../journal/config.js';
import type { NameNodeConfig } from '../namenode/config.js';
import type { ZkfcConfig } from '../zkfc/config.js';
import { startQuorumPeer } from '../zookeeper/quorum-peer.js';

/** A command of the first use. Resolves with its exit code. */
export type Tool = (host: Host) => Promise<{ readonly exitCode: number }>;
type Keys = Readonly<Record<string, string>>;

interface Configured<Kind, Config> {
  readonly role: MappedRole;
  readonly kind: Kind;
  readonly config: Config;
  /** `keys` override the Hadoop configuration for this process. */
  start(host: Host, keys?: Keys): Promise<RunningRole>;
}

export type SimRole =
  | Configured<'zookeeper', QuorumPeerConfig>
  | Configured<'journalnode', JournalNodeConfig>
  | (Configured<'namenode', NameNodeConfig> & { readonly format: Tool; readonly bootstrap: Tool })
  | (Configured<'zkfc', ZkfcConfig> & { readonly format: Tool })
  | Configured<'datanode', DataNodeConfig>;

/** The part of a drafted plan that the simulator uses. A lesson specifies it without any files. */
export interface SimPlan extends Pick<Drafted, 'files' | 'zooConfig'> {
  readonly draft: Omit<Draft, 'version' | 'profile' | 'source' | 'hadoopDir'>;
  readonly cluster: { readonly conf: LoadedConfiguration };
}

/** Rejects LabError `BAD_CONFIG`, as the role's process would. */
export async function simRole(role: MappedRole, drafted: SimPlan, user: string): Promise<SimRole> {
  const conf = drafted.cluster.conf.saying({ properties: Object.entries(role.settings ?? {}) });
  const { address } = role;
  const nameNode = { nameserviceId: drafted.draft.nameservice, nameNodeId: role.nameNodeId!, user, address };
  const configured = <Kind, Config>(
    kind: Kind,
    configure: (conf: LoadedConfiguration) => Config,
    start: (host: Host, config: Config) => Promise<RunningRole>,
  ): Configured<Kind, Config> => ({
    role,
    kind,
    config: configure(conf),
    async start(host, keys) {
      return start(host, keys ? configure(conf.saying({ properties: Object.entries(keys) })) : this.config);
    },
  });
  assert(role.kind !== 'kdc', 'the simulator has no KDC');
  // Each kind is loaded on demand, so that a ZooKeeper lesson does not wait for the HDFS code.
  switch (role.kind) {
    case 'zookeeper': {
      const config = confinedTo(address, await drafted.zooConfig(role.host, role.sid!));
      // Node unzips in threads of its own, which know no virtual time. And all disks are new.
      const simulated = { snapshotCompression: 'none', autoCreateDb: true } as const;
      return configured('zookeeper', (): QuorumPeerConfig => ({ ...config, ...simulated }), startQuorumPeer);
    }
    case 'journalnode': {
      const { journalNodeConfigFrom } = await import('../journal/config.js');
      const { startJournalNode } = await import('../journal/journal-node.js');
      return configured('journalnode', (it) => journalNodeConfigFrom(it, { address, user }), startJournalNode);
    }
    case 'namenode': {
      const { nameNodeConfigFrom } = await import('../namenode/config.js');
      const { bootstrapStandby, formatNameNode, startNameNode } = await import('../namenode/name-node.js');
      const own = configured('namenode' as const, (it) => nameNodeConfigFrom(it, nameNode), startNameNode);
      // The volumes that a NameNode checks for free space exist on a real host, and it is unhealthy without them.
      const withVolumes =
        (tool: Tool): Tool =>
        async (host) => {
          const result = await tool(host);
          for (const volume of own.config.resources.required) await host.disk.makeDirectory(volume);
          return result;
        };
      const format = withVolumes((host) =>
        formatNameNode(host, own.config, { interactive: false, sharesDirectories: true, allowFormat: true }),
      );
      const bootstrap = withVolumes((host) =>
        bootstrapStandby(host, own.config, { force: true, interactive: false, allowFormat: true }),
      );
      return { ...own, format, bootstrap };
    }
    case 'zkfc': {
      const { zkfcConfigOn } = await import('../cluster/plan/election-auth.js');
      const { ensureChroot } = await import('../cluster/plan/chroot.js');
      const { formatZk } = await import('../zkfc/format-zk.js');
      const { startZkfc } = await import('../zkfc/zkfc.js');
      const own = configured('zkfc' as const, (it) => zkfcConfigOn(it, drafted.files, nameNode), startZkfc);
      const options = { force: true, nonInteractive: true, confirm: async () => true };
      const format: Tool = async (host) => {
        await ensureChroot(host, own.config);
        return { exitCode: await formatZk(host, own.config, options) };
      };
      return { ...own, format };
    }
    case 'datanode': {
      const { dataNodeConfigFrom } = await import('../datanode/config.js');
      const { startDataNodes } = await import('../datanode/many.js');
      return configured(
        'datanode',
        (it) => dataNodeConfigFrom(it, { user, hostName: role.host, address }),
        (host, config) => startDataNodes(host, config, role.count ?? 1),
      );
    }
  }
}

/** What it would lose with its disk. Throws LabError `UNSUPPORTED` for a ZKFC, which keeps nothing. */
export function directoriesOf(role: SimRole): readonly string[] {
  switch (role.kind) {
    case 'zookeeper':
      return [...new Set([role.config.dataDir, role.config.dataLogDir])];
    case 'journalnode':
      return [...new Set([role.config.editsDir, ...Object.values(role.config.editsDirs)])];
    case 'namenode':
      return [...new Set([...role.config.imageDirs, ...role.config.editsDirs])];
    case 'datanode':
      return role.config.dataDirs.map(({ path }) => path);
    case 'zkfc':
      throw new LabError('UNSUPPORTED', `${role.role.id} stores no data on disk`);
  }
}
