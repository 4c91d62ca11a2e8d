/**
 * Empties everybody's trash where fs.trash.interval says how long things stay: at the end of each interval what users
 * threw away is put aside as a checkpoint, and checkpoints that are old enough go. Mirrors TrashPolicyDefault.Emptier,
 * which runs in the active NameNode.
 */
import { messageOf } from '../base/errors.js';
import { checkpointName, checkpointTime } from '../base/trash-checkpoint.js';
import type { Configuration } from '../config/hadoop/contract.js';
import type { Host, Timer } from '../host/host.js';
import { NO_RPC_IDS } from '../wire/edits/ops/writable.js';
import { deletePath } from './namespace/delete.js';
import { HadoopError } from './namespace/errors.js';
import type { InodeDirectory } from './namespace/inode.js';
import type { Namespace } from './namespace/namespace.js';
import { lastInode } from './namespace/path.js';
import type { Caller } from './namespace/permissions.js';
import { rename2 } from './namespace/rename.js';
import type { SafeMode } from './safe-mode.js';

export interface TrashConfig {
  /** fs.trash.interval: how long a checkpoint stays; 0: there is no trash. */
  readonly keepMs: number;
  /** fs.trash.checkpoint.interval */
  readonly checkpointMs: number;
  /** dfs.user.home.dir.prefix */
  readonly homes: string;
}

export function trashConfigFrom(conf: Configuration): TrashConfig {
  const keepMs = Math.max(0, 60_000 * conf.getLong('fs.trash.interval'));
  const checkpointMs = 60_000 * conf.getDecimal('fs.trash.checkpoint.interval');
  return Object.freeze({
    keepMs,
    checkpointMs: checkpointMs > keepMs || checkpointMs <= 0 ? keepMs : checkpointMs,
    homes: conf.getText('dfs.user.home.dir.prefix') ?? '/user',
  });
}

export class TrashEmptier {
  readonly #host: Host;
  readonly #config: TrashConfig;
  readonly #ns: Namespace;
  readonly #safeMode: SafeMode;
  readonly #caller: Caller;

  constructor(host: Host, config: TrashConfig, ns: Namespace, safeMode: SafeMode) {
    this.#host = host;
    this.#config = config;
    this.#ns = ns;
    this.#safeMode = safeMode;
    this.#caller = { user: ns.limits.superUser, groups: [ns.limits.superGroup], isSuperUser: true };
  }

  /** While this is the active. */
  watch(): Timer {
    const { clock, log } = this.#host;
    const { keepMs, checkpointMs } = this.#config;
    let timer: Timer | undefined;
    const waitFor = (end: number): void => {
      timer = clock.after(Math.max(0, end - clock.wallMs()), () => {
        if (clock.wallMs() < end) return waitFor(end);
        this.#empty();
        waitFor(endOf(clock.wallMs(), checkpointMs));
      });
    };
    if (checkpointMs > 0) {
      log.info(
        `Namenode trash configuration: Deletion interval = ${keepMs / 60_000} minutes, Emptier interval = ` +
          `${checkpointMs / 60_000} minutes.`,
      );
      waitFor(endOf(clock.wallMs(), checkpointMs));
    }
    return { cancel: () => timer?.cancel() };
  }

  #empty(): void {
    if (this.#safeMode.isOn) return;
    const { homes } = this.#config;
    const users = this.#directoryAt(homes);
    for (const { name } of [...(users?.children() ?? [])]) {
      const root = `${homes}/${name}/.Trash`;
      const trash = this.#directoryAt(root);
      if (trash === undefined) continue;
      try {
        this.#deleteOld(root, trash);
        if (trash.child('Current') !== undefined) this.#putAside(root, trash);
      } catch (error) {
        if (!(error instanceof HadoopError)) throw error;
        this.#host.log.warn(`Trash caught: ${messageOf(error)}. Skipping ${root}.`);
      }
    }
  }

  #directoryAt(path: string): InodeDirectory | undefined {
    const inode = lastInode(this.#ns.resolveUnchecked(path));
    return inode?.kind === 'directory' ? inode : undefined;
  }

  #deleteOld(root: string, trash: InodeDirectory): void {
    const { clock, log } = this.#host;
    const oldest = clock.wallMs() - this.#config.keepMs;
    for (const { name } of [...trash.children()]) {
      if (name === 'Current') continue;
      const path = `${root}/${name}`;
      const at = checkpointTime(name);
      if (at === undefined) log.warn(`Unexpected item in trash: ${path}. Ignoring.`);
      else if (at < oldest) {
        deletePath(this.#ns, this.#caller, path, true, NO_RPC_IDS);
        log.info(`Deleted trash checkpoint: ${path}`);
      }
    }
  }

  #putAside(root: string, trash: InodeDirectory): void {
    const base = checkpointName(this.#host.clock.wallMs());
    let name = base;
    for (let attempt = 1; trash.child(name) !== undefined; attempt++) name = `${base}-${attempt}`;
    rename2(this.#ns, this.#caller, `${root}/Current`, `${root}/${name}`, [], NO_RPC_IDS);
    this.#host.log.info(`Created trash checkpoint: ${root}/${name}`);
  }
}

/** Of the interval in which `wallMs` is: all NameNodes agree on it. */
function endOf(wallMs: number, intervalMs: number): number {
  return (Math.floor(wallMs / intervalMs) + 1) * intervalMs;
}
