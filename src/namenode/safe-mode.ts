/**
 * Safe mode: no change to the namespace, and nothing asked of DataNodes. On at start until the edits are read and
 * enough blocks are reported, and for a while after that; and whenever an administrator says so. Mirrors
 * BlockManagerSafeMode and FSNamesystem.checkNameNodeSafeMode.
 *
 *     threshold -> extension -> off       (no blocks, no extension, or no threshold at the start: off at once)
 */
import type { TimerReport } from '../base/timer-report.js';
import type { Clock, Log, Timer } from '../host/host.js';
import type { SafeModeConfig } from './blocks/config.js';
import { HadoopError } from './namespace/errors.js';

export interface SafeModeParts {
  readonly clock: Clock;
  readonly log: Log;
  readonly config: SafeModeConfig;
  readonly hostName: string;
  /** What DataNodes have told. */
  readonly counts: () => { readonly total: number; readonly safe: number };
  /** Goes through all of them: not to be asked for each replica. */
  readonly liveDataNodes: () => number;
  readonly extension: TimerReport;
  /** Called when a reason for it arises. A start counts only if safe mode outlasts the loading of the edits. */
  readonly entered: (reason: 'startup' | 'manual' | 'resources') => void;
  /** Called each time it ends. */
  readonly left: () => void;
}

const RECHECK_MS = 1000;

const NEWER =
  'Name node detected blocks with generation stamps in future. This means that Name node metadata is inconsistent. ' +
  'This can happen if Name node metadata files have been manually replaced.';

export class SafeMode {
  readonly #parts: SafeModeParts;
  #status: 'threshold' | 'extension' | 'off' = 'threshold';
  /** Until somebody ends it. */
  #entered: 'byHand' | 'noRoom' | undefined = undefined;
  /** By the hold `safe-mode`: like `byHand`, except that `leave` does not end it. */
  #held = false;
  /** The namespace is as new as it was to be had at the start. */
  #caughtUp = false;
  /** When the edits were read, and when it first ended: for who watches a start. */
  caughtUpMs: number | undefined = undefined;
  leftMs: number | undefined = undefined;
  /** Of blocks newer than the namespace: they would be deleted. */
  newerBytes = 0;
  #isBehind = false;
  #extensionEndMs = 0;
  #monitor: Timer | undefined;

  constructor(parts: SafeModeParts) {
    this.#parts = parts;
  }

  get isOn(): boolean {
    return this.#held || this.#entered !== undefined || this.#status !== 'off';
  }

  /**
   * An image has replaced the namespace, and with it all that was known of blocks. `isBehind`: with purpose it is older
   * than what DataNodes hold.
   */
  loaded(isBehind: boolean): void {
    this.#monitor?.cancel();
    this.#parts.extension.end();
    this.#status = 'threshold';
    this.#caughtUp = false;
    this.newerBytes = 0;
    this.#isBehind = isBehind;
  }

  /** Somebody may have put an old image in place: an administrator must say that the blocks since then may go. */
  newer(bytes: number): void {
    if (this.#status === 'off' || this.#isBehind) return;
    if (this.newerBytes === 0) this.#parts.log.error(`${NEWER} Safe mode stays on.`);
    this.newerBytes += bytes;
  }

  /** The edits behind the image are read: what it asks of DataNodes is now known. Only the first time counts. */
  caughtUp(): void {
    if (this.#caughtUp) return;
    this.#caughtUp = true;
    this.caughtUpMs ??= this.#parts.clock.nowMs();
    // Whoever wants no blocks to be waited for wants no extension behind them either.
    if (this.#parts.config.threshold <= 0 && this.#isMet) this.#end();
    else this.counted();
    if (!this.isOn) return;
    this.#parts.log.info(`STATE* Safe mode ON. \n${this.tip}`);
    this.#parts.entered('startup');
  }

  /** Some count has changed. Called for each replica that is reported. */
  counted(): void {
    if (this.#status === 'off' || !this.#caughtUp) return;
    const { config, counts } = this.#parts;
    if (counts().total === 0 || config.extensionMs === 0) {
      if (this.#isMet) this.#end();
    } else if (this.#status === 'threshold' && this.#isMet) this.#extend();
  }

  #extend(): void {
    const { clock, config, extension, hostName, log } = this.#parts;
    this.#status = 'extension';
    this.#extensionEndMs = clock.nowMs() + config.extensionMs;
    log.info(`STATE* Safe mode extension entered. \n${this.tip}`);
    extension.start({ target: hostName, timeoutMs: config.extensionMs, key: 'dfs.namenode.safemode.extension' });
    const look = (): void => {
      extension.end(true);
      if (clock.nowMs() >= this.#extensionEndMs && this.#isMet) this.#end();
      else this.#monitor = clock.after(RECHECK_MS, look);
    };
    this.#monitor = clock.after(config.extensionMs, look);
  }

  get #needed(): number {
    return Math.floor(this.#parts.counts().total * this.#parts.config.threshold);
  }

  get #isMet(): boolean {
    const { config, counts, liveDataNodes } = this.#parts;
    return this.newerBytes === 0 && counts().safe >= this.#needed && liveDataNodes() >= config.minDataNodes;
  }

  #end(): void {
    this.#monitor?.cancel();
    this.#parts.extension.end();
    this.#status = 'off';
    if (this.#held || this.#entered !== undefined) return;
    this.leftMs ??= this.#parts.clock.nowMs();
    this.#parts.log.info('STATE* Safe mode is OFF');
    this.#parts.left();
  }

  /** `noRoom`: there is too little for edits. What was entered by hand ends by hand. */
  enter(why: 'byHand' | 'noRoom' = 'byHand'): void {
    if (this.#entered === undefined) this.#parts.entered(why === 'byHand' ? 'manual' : 'resources');
    if (why === 'byHand' || this.#entered === undefined) this.#entered = why;
  }

  get isHeld(): boolean {
    return this.#held;
  }

  hold(): void {
    if (!this.#held) this.#parts.entered('manual');
    this.#held = true;
  }

  /** Ends the hold. Safe mode stays on if it is also on for another reason. */
  release(): void {
    this.#held = false;
    if (this.#status === 'off') this.#end();
  }

  get isForRoom(): boolean {
    return this.#entered === 'noRoom';
  }

  /** Ends what was entered for want of room; a start that still waits for blocks goes on waiting. */
  leaveForRoom(): void {
    if (!this.isForRoom) return;
    this.#entered = undefined;
    if (this.#status === 'off') this.#end();
  }

  /** `force`: though blocks will be deleted that are newer than the namespace. */
  leave(force = false): void {
    if (this.newerBytes > 0 && !force) {
      this.#parts.log.error(
        `Refusing to leave safe mode without a force flag. Exiting safe mode will cause a deletion of ` +
          `${this.newerBytes} byte(s). Please use -forceExit flag to exit safe mode forcefully if data loss is ` +
          'acceptable.',
      );
      return;
    }
    this.newerBytes = 0;
    this.#entered = undefined;
    this.#end();
  }

  stop(): void {
    this.#monitor?.cancel();
  }

  /** FSNamesystem.getSafeModeTip */
  get tip(): string {
    const command = 'Use "hdfs dfsadmin -safemode leave" to turn safe mode off.';
    if (this.#held || this.#entered === 'byHand') return `It was turned on manually. ${command}`;
    if (this.#entered === 'noRoom')
      return (
        'Resources are low on NN. Please add or free up more resourcesthen turn off safe mode manually. NOTE:  If ' +
        `you turn off safe mode before adding resources, the NN will immediately return to safe mode. ${command}`
      );
    const { config, counts, clock } = this.#parts;
    const { total, safe } = counts();
    const liveDataNodes = this.#parts.liveDataNodes();
    const { minDataNodes } = config;
    const needed = this.#needed;
    const threshold = `threshold ${config.threshold.toFixed(4)} of total blocks ${total}.`;
    const blocks =
      safe < needed
        ? `The reported blocks ${safe} needs additional ${needed - safe} blocks to reach the ${threshold}\n`
        : `The reported blocks ${safe} has reached the ${threshold} `;
    const nodes =
      minDataNodes === 0
        ? 'The minimum number of live datanodes is not required. '
        : liveDataNodes < minDataNodes
          ? `The number of live datanodes ${liveDataNodes} needs an additional ${minDataNodes - liveDataNodes} live ` +
            `datanodes to reach the minimum number ${minDataNodes}.\n`
          : `The number of live datanodes ${liveDataNodes} has reached the minimum number ${minDataNodes}. `;
    if (this.newerBytes > 0)
      return (
        `${blocks}${nodes}${NEWER} Exiting safe mode will cause loss of ${this.newerBytes} byte(s). Please restart ` +
        'name node with right metadata or use "hdfs dfsadmin -safemode forceExit" if you are certain that the ' +
        'NameNode was started with the correct FsImage and edit logs. If you encountered this during a rollback, it ' +
        'is safe to exit with -safemode forceExit.'
      );
    const off = 'Safe mode will be turned off automatically ';
    const when = {
      threshold: `${off}once the thresholds have been reached.`,
      extension:
        `In safe mode extension. ${off}in ` +
        `${Math.max(0, Math.trunc((this.#extensionEndMs - clock.nowMs()) / 1000))} seconds.`,
      off: `${off}soon.`,
    };
    return blocks + nodes + when[this.#status];
  }

  /** Throws for a change: while the active of several NameNodes starts up, its client is told to try again. */
  check(what: string, haActive: boolean): void {
    if (!this.isOn) return;
    const words = `${what}. Name node is in safe mode.\n${this.tip} NamenodeHostName:${this.#parts.hostName}`;
    if (haActive && !this.#held && this.#entered === undefined) {
      throw new HadoopError('RetriableException', `org.apache.hadoop.hdfs.server.namenode.SafeModeException: ${words}`);
    }
    throw new HadoopError('SafeModeException', words);
  }
}
