/**
 * The parts of one running NameNode, wired. Each part owns its state and changes it alone; here nothing changes any
 * more. Mirrors the fields of NameNode and FSNamesystem.
 */
import { TimerReport } from '../base/timer-report.js';
import type { Host } from '../host/host.js';
import type { RpcServer } from '../wire/hadoop/rpc/server.js';
import { BlockManager } from './blocks/block-manager.js';
import { Racks } from './blocks/racks.js';
import type { NameNodeConfig } from './config.js';
import { EditLogWriter } from './edit-log/edit-log-writer.js';
import { replayLocal } from './edit-log/replay-local.js';
import { SharedEdits } from './edit-log/shared-edits.js';
import { HaContextShell } from './ha/ha-context-shell.js';
import { HeldStates } from './held-states.js';
import { Checkpoints } from './image/checkpoints.js';
import type { NameDirectories } from './image/name-directories.js';
import { StandbyCheckpointerShell } from './image/standby-checkpointer-shell.js';
import type { NamespaceInfo } from './image/storage-info.js';
import { Lifetime } from './lifetime.js';
import { Namespace } from './namespace/namespace.js';
import { Resources } from './resources.js';
import { RollingUpgrade } from './rolling-upgrade.js';
import { ConfiguredProxyUsers } from './rpc/proxy-users.js';
import { StateContext } from './rpc/state-context.js';
import { SafeMode } from './safe-mode.js';
import { EditLogTailerShell } from './tailer/edit-log-tailer-shell.js';
import { tailOnce } from './tailer/tail-once.js';
import { TopUsers } from './top-users.js';
import { TrashEmptier } from './trash-emptier.js';
import type { Files } from './writing/blocks-of-file.js';
import { releaseLease } from './writing/recovery.js';

export class NameNodeCore {
  readonly host: Host;
  readonly config: NameNodeConfig;
  readonly info: NamespaceInfo;
  readonly directories: NameDirectories;
  readonly lifetime: Lifetime;
  readonly namespace: Namespace;
  readonly blocks: BlockManager;
  /** Files with their blocks: both halves of them. */
  readonly files: Files;
  readonly safeMode: SafeMode;
  readonly resources: Resources;
  readonly sharedEdits: SharedEdits;
  readonly writer: EditLogWriter;
  readonly checkpoints: Checkpoints;
  readonly rollingUpgrade: RollingUpgrade;
  readonly tailer: EditLogTailerShell;
  readonly ha: HaContextShell;
  readonly held: HeldStates;
  readonly proxyUsers: ConfiguredProxyUsers;
  readonly stateContext = new StateContext(this);
  readonly topUsers: TopUsers | undefined;
  /** The one that was loaded at the start. */
  image: { readonly path: string; readonly bytes: number; readonly loadedMs: number } | undefined = undefined;
  /** Once their ports are open. */
  rpcServers: readonly RpcServer[] = [];

  constructor(host: Host, config: NameNodeConfig, directories: NameDirectories, info: NamespaceInfo) {
    this.host = host;
    this.config = config;
    this.info = info;
    this.directories = directories;
    this.lifetime = new Lifetime(host);
    this.topUsers = config.top && new TopUsers(config.top.minutes, config.top.users);
    this.proxyUsers = new ConfiguredProxyUsers(host, config);
    const clock = { nowMs: () => host.clock.nowMs(), wallMs: () => host.clock.wallMs() };
    this.namespace = new Namespace(config.limits, clock, Number(info.cTime));
    this.blocks = new BlockManager({
      host,
      namespace: this.namespace,
      // Some of it may change while this runs.
      config: { ...config.blocks },
      poolId: info.blockPoolId,
      racks: new Racks(config.blocks, config.site, (text) => host.log.warn(text)),
      whenDurable: (callback) => {
        if (this.writer.isOpen) this.writer.log.whenSynced(this.writer.lastTxid, callback);
      },
      counted: () => this.safeMode.counted(),
      newer: (bytes) => this.safeMode.newer(bytes),
    });
    this.namespace.blockIndex = this.blocks;
    const files = { ns: this.namespace, blocks: this.blocks };
    this.files = files;
    this.namespace.releaseLease = (file, path) => releaseLease(files, file, path);
    this.safeMode = new SafeMode({
      clock: host.clock,
      log: host.log,
      config: config.blocks.safeMode,
      hostName: config.rpc.host,
      counts: () => this.blocks.reported,
      liveDataNodes: () => this.blocks.nodes.liveCount,
      extension: new TimerReport(host, 'safe-mode'),
      entered: (reason) => host.emit({ type: 'SafeModeEntered', reason }),
      left: () => {
        host.emit({ type: 'SafeModeLeft' });
        this.blocks.redundancy.start();
      },
    });
    this.resources = new Resources(host, config.resources, this.safeMode);
    this.sharedEdits = new SharedEdits(host, config, info);
    this.writer = new EditLogWriter(this);
    this.checkpoints = new Checkpoints(this);
    this.rollingUpgrade = new RollingUpgrade(this);
    this.tailer = new EditLogTailerShell(this);
    this.ha = new HaContextShell({
      host,
      config,
      namespace: this.namespace,
      files: this.files,
      safeMode: this.safeMode,
      writer: this.writer,
      sharedEdits: this.sharedEdits,
      lifetime: this.lifetime,
      catchUp: async (upTo) => {
        await this.catchUp(upTo);
        if (!config.haEnabled && !this.rollingUpgrade.isUnderWay) await this.checkpoints.saveIfStale();
      },
      standbyServices: [this.tailer, new StandbyCheckpointerShell(this)],
      activeServices: [this.resources, new TrashEmptier(host, config.trash, this.namespace, this.safeMode)],
    });
    this.held = new HeldStates(this);
  }

  get haEnabled(): boolean {
    return this.config.haEnabled;
  }

  /** Everything that the old active had acknowledged is applied when it resolves. */
  async catchUp(upTo: bigint): Promise<void> {
    const { host, namespace } = this;
    if (this.config.sharedEdits === undefined) return replayLocal(this);
    host.log.info('Catching up to latest edits from old active before taking over writer role in edits logs');
    let edits = 0;
    // As in Hadoop, only a pass that finds no edits ends the catch-up.
    for (let applied = -1; applied !== 0; edits += applied)
      applied = await tailOnce(namespace, this.sharedEdits, { inProgressOk: false, onlyDurable: false });
    // The old active may have died between an upgrade's first edit and the end of its segment.
    this.rollingUpgrade.segmentEnded();
    if (namespace.lastTxid >= upTo) host.emit({ type: 'EditsCaughtUp', txid: namespace.lastTxid, edits });
  }
}
