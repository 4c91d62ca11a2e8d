/**
 * How a file's packets get onto DataNodes, decided: a new block for each that is full, a pipeline for each block, and
 * when a DataNode fails, the same block through those that are left, or with another one in its place. Knows no
 * connection: it asks its shell. Mirrors DataStreamer and ReplaceDatanodeOnFailure.
 *
 * The order of a recovery: the failed DataNode goes; another one gets what the block holds so far (`replace`,
 * `transfer`); the block gets a new generation stamp (`renew`), so that what the failed one holds is worth nothing; the
 * pipeline is opened anew; the NameNode is told of it (`update`); what nobody has acknowledged is sent again.
 */
import type { LabError } from '../base/errors.js';
import type { Machine } from '../base/machine.js';
import { blockText, targetText, type Target } from './blocks/options.js';
import { OpWriteBlockProto_BlockConstructionStage as Stage } from '../wire/hadoop/gen/data-transfer.js';
import type { DatanodeInfoProto, ExtendedBlockProto } from '../wire/hadoop/gen/hdfs.js';
import type { OutPacket } from './packets.js';
import type { OpenBlock, StreamerEffect, StreamerInput, StreamerOptions } from './streamer-types.js';

type Phase =
  | 'idle'
  | 'allocating'
  | 'opening'
  | 'abandoning'
  | 'streaming'
  | 'replacing'
  | 'transferring'
  | 'renewing'
  | 'updating';

const MAX_RECOVERIES = 5;
const MAX_REPLACEMENTS = 3;
const NOTHING: readonly StreamerEffect[] = [];

export class Streamer implements Machine<StreamerInput, StreamerEffect> {
  readonly #options: StreamerOptions;
  #phase: Phase = 'idle';
  #waiting: OutPacket[] = [];
  #sent: OutPacket[] = [];
  /** The block under way, or the last one, which the next call to the NameNode names. */
  #open: OpenBlock | undefined;
  #previous: ExtendedBlockProto | undefined;
  #isAppend: boolean;
  #acknowledgedBytes = 0;
  #sentBytes = 0;
  /** They could not begin a block, and are given another chance later. */
  #excluded: { readonly node: DatanodeInfoProto; readonly untilMs: number }[] = [];
  #failed: DatanodeInfoProto[] = [];
  #blockFailures = 0;
  #recoveries = 0;
  #replacements = 0;
  /** Before a replacement was asked for. */
  #original: OpenBlock | undefined;
  #renewedStamp = 0n;
  /** Who failed while the NameNode was told of the pipeline. */
  #brokenMeanwhile: number | undefined;
  /** Only the end of the block is unacknowledged. */
  #closing = false;
  #refusals = 0;
  #again: StreamerEffect | undefined;
  /** Somebody relies on what was written so far. */
  #flushed = false;
  #ended = false;
  /** Why there is no room for another block. */
  #full: LabError | undefined;
  #over = false;
  #nowMs = 0;

  constructor(options: StreamerOptions) {
    this.#options = options;
    this.#open = options.append;
    this.#previous = options.previous;
    this.#isAppend = options.append !== undefined;
    this.#acknowledgedBytes = this.#sentBytes = Number(options.append?.block.numBytes ?? 0n);
  }

  step(input: StreamerInput, nowMs: number): readonly StreamerEffect[] {
    this.#nowMs = nowMs;
    if (this.#over) return NOTHING;
    switch (input.type) {
      case 'packet':
        this.#waiting.push(input.packet);
        return this.#pump();
      case 'located':
        this.#refusals = 0;
        return this.#phase === 'allocating' ? this.#allocated(input.open) : this.#replaced(input.open);
      case 'ready':
        return this.#ready();
      case 'abandoned':
        return this.#abandoned();
      case 'acknowledged':
        return this.#acknowledged(input.seqno);
      case 'broken':
        return this.#broken(input.bad);
      case 'transferred':
        return this.#transferred(input.ok);
      case 'renewed':
        this.#renewedStamp = input.generationStamp;
        this.#open = { ...this.#open!, token: input.token };
        return this.#connect(this.#recoveryStage());
      case 'updated':
        return this.#updated();
      case 'refused':
        return input.isFull === true && this.#phase === 'allocating' && this.#full === undefined
          ? this.#endFull(input.error)
          : this.#refused(input.error, input.later);
      case 'flushed':
        this.#flushed = true;
        return NOTHING;
      case 'end':
        this.#ended = true;
        return this.#pump();
      case 'completed':
        if (!input.done) return this.#completeLater();
        if (this.#full !== undefined) return this.#refused(this.#full, false);
        this.#over = true;
        return [{ type: 'closed' }];
      case 'timer':
        if (input.timer === 'heartbeat') return [{ type: 'heartbeat' }, this.#heartbeat()];
        return this.#again === undefined ? NOTHING : [this.#again];
    }
  }

  #pump(): readonly StreamerEffect[] {
    if (this.#phase === 'idle') {
      if (this.#waiting.length > 0) return this.#isAppend ? this.#reopen() : this.#allocate();
      return this.#ended ? [{ type: 'complete', last: this.#open?.block ?? this.#previous }] : NOTHING;
    }
    if (this.#phase !== 'streaming') return NOTHING;
    const effects: StreamerEffect[] = [];
    let count = 0;
    for (const packet of this.#waiting) {
      // The end of a block goes when all before it is there: then a recovery has nothing to send again.
      if (this.#closing || (packet.last && this.#sent.length > 0)) break;
      this.#closing = packet.last;
      this.#sent.push(packet);
      this.#sentBytes = Math.max(this.#sentBytes, packet.end);
      effects.push({ type: 'send', packet });
      count++;
    }
    if (count > 0) this.#waiting.splice(0, count);
    return effects;
  }

  /** A NameNode that has just taken over may not know yet where the block is. */
  #reopen(): readonly StreamerEffect[] {
    const { block, targets } = this.#open!;
    if (targets.length > 0) return this.#renew();
    return this.#fail(`Unable to retrieve blocks locations for last block ${blockText(block)}`);
  }

  #allocate(): readonly StreamerEffect[] {
    this.#phase = 'allocating';
    this.#excluded = this.#excluded.filter(({ untilMs }) => untilMs > this.#nowMs);
    const excluded = this.#excluded.map(({ node }) => node);
    return this.#ask({ type: 'allocate', previous: this.#open?.block ?? this.#previous, excluded });
  }

  /** It may be refused for now, and then be asked again. */
  #ask(effect: StreamerEffect): readonly StreamerEffect[] {
    this.#again = effect;
    return [effect];
  }

  #allocated(open: OpenBlock): readonly StreamerEffect[] {
    this.#original = this.#open;
    this.#open = { ...open, block: { ...open.block, numBytes: 0n } };
    this.#acknowledgedBytes = this.#sentBytes = 0;
    this.#failed = [];
    if (open.targets.length === 0) return this.#fail('Unable to create new block.');
    return this.#connect(Stage.PIPELINE_SETUP_CREATE);
  }

  #connect(stage: Stage): readonly StreamerEffect[] {
    this.#phase = 'opening';
    return [
      {
        type: 'connect',
        open: this.#open!,
        stage,
        acknowledgedBytes: this.#acknowledgedBytes,
        sentBytes: this.#sentBytes,
        generationStamp: this.#renewedStamp,
      },
    ];
  }

  #ready(): readonly StreamerEffect[] {
    if (this.#renewedStamp === 0n) return this.#stream();
    this.#phase = 'updating';
    const { block, targets } = this.#open!;
    const old = { ...block, numBytes: BigInt(this.#acknowledgedBytes) };
    const renewed = { ...old, generationStamp: this.#renewedStamp };
    this.#open = { ...this.#open!, block: renewed };
    return this.#ask({ type: 'update', old, renewed, targets });
  }

  #updated(): readonly StreamerEffect[] {
    this.#renewedStamp = 0n;
    this.#refusals = 0;
    const bad = this.#brokenMeanwhile;
    this.#brokenMeanwhile = undefined;
    if (bad !== undefined) return this.#recover(bad);
    if (!this.#closing) return this.#stream();
    // The DataNodes have closed the block in answer to the new pipeline.
    const last = this.#waiting.shift()!;
    return [{ type: 'progress', seqno: last.seqno }, ...this.#endBlock()];
  }

  #stream(): readonly StreamerEffect[] {
    this.#phase = 'streaming';
    this.#isAppend = false;
    this.#blockFailures = 0;
    this.#replacements = 0;
    return [this.#heartbeat(), ...this.#pump()];
  }

  #heartbeat(): StreamerEffect {
    return { type: 'setTimer', timer: 'heartbeat', delayMs: this.#options.heartbeatMs };
  }

  #acknowledged(seqno: number): readonly StreamerEffect[] {
    const packet = this.#sent[0];
    if (packet === undefined || packet.seqno !== seqno) return this.#recover(0);
    this.#sent.shift();
    this.#recoveries = 0;
    this.#acknowledgedBytes = packet.end;
    const progress: StreamerEffect = { type: 'progress', seqno };
    if (packet.last) return [progress, ...this.#endBlock()];
    return this.#sent.length === 0 ? [progress, ...this.#pump()] : [progress];
  }

  #endBlock(): readonly StreamerEffect[] {
    const open = this.#open!;
    this.#open = { ...open, block: { ...open.block, numBytes: BigInt(this.#acknowledgedBytes) } };
    this.#phase = 'idle';
    this.#closing = false;
    return [{ type: 'disconnect' }, { type: 'clearTimer', timer: 'heartbeat' }, ...this.#pump()];
  }

  #broken(bad: number): readonly StreamerEffect[] {
    if (this.#phase === 'opening' && this.#renewedStamp === 0n) return this.#notCreated(bad);
    if (this.#phase === 'updating') {
      // A block that was only to be closed is, and its pipeline ends by itself; all else waits for the NameNode.
      if (!this.#closing) this.#brokenMeanwhile = bad;
      return NOTHING;
    }
    return this.#recover(bad);
  }

  /**
   * A new block is given back, and only then one is asked for without the DataNode that failed: the NameNode gives the
   * last block once more while that is empty, and an `abandon` behind it would take what was written to it since.
   */
  #notCreated(bad: number): readonly StreamerEffect[] {
    const { block, targets } = this.#open!;
    this.#excluded.push({ node: targets[bad]!.node, untilMs: this.#nowMs + this.#options.excludedMs });
    this.#open = this.#original;
    this.#phase = 'abandoning';
    return this.#ask({ type: 'abandon', block });
  }

  #abandoned(): readonly StreamerEffect[] {
    if (this.#blockFailures++ >= this.#options.blockRetries) return this.#fail('Unable to create new block.');
    return this.#allocate();
  }

  #recover(bad: number): readonly StreamerEffect[] {
    if (this.#phase === 'streaming') this.#recoveries++;
    this.#waiting.unshift(...this.#sent);
    this.#sent = [];
    const quiet: StreamerEffect[] = [{ type: 'disconnect' }, { type: 'clearTimer', timer: 'heartbeat' }];
    if (this.#recoveries > MAX_RECOVERIES)
      return [...quiet, ...this.#fail('Failing write. Tried pipeline recovery 5 times without success.')];
    const { targets } = this.#open!;
    if (targets.length <= 1)
      return [...quiet, ...this.#fail(`All datanodes [${targets.map(targetText).join(', ')}] are bad. Aborting...`)];
    this.#failed.push(targets[bad]!.node);
    this.#open = { ...this.#open!, targets: targets.filter((_, index) => index !== bad) };
    return [...quiet, ...(this.#wantsAnother() ? this.#replace() : this.#renew())];
  }

  /** Whether a pipeline that lost a DataNode goes on without it. */
  #wantsAnother(): boolean {
    const { replication, replace, append } = this.#options;
    const left = this.#open!.targets.length;
    if (left >= replication || replace.policy === 'NEVER' || replace.policy === 'DISABLE') return false;
    if (replace.policy === 'ALWAYS') return true;
    return replication >= 3 && (left <= Math.floor(replication / 2) || append !== undefined || this.#flushed);
  }

  #replace(): readonly StreamerEffect[] {
    this.#phase = 'replacing';
    this.#original = this.#open;
    return this.#ask({ type: 'replace', open: this.#blockNow(), excluded: [...this.#failed] });
  }

  #replaced(open: OpenBlock): readonly StreamerEffect[] {
    const { targets } = this.#original!;
    const added = this.#addedTo(targets, open.targets);
    if (added === undefined) return this.#noneToAdd(open.targets);
    this.#open = { ...this.#original!, targets: open.targets, token: open.token };
    this.#phase = 'transferring';
    const from = targets[this.#replacements % targets.length]!;
    return [{ type: 'transfer', open: this.#blockNow(), from, to: added }];
  }

  #addedTo(old: readonly Target[], now: readonly Target[]): Target | undefined {
    const known = new Set(old.map(({ node }) => node.id.datanodeUuid));
    return now.find(({ node }) => !known.has(node.id.datanodeUuid));
  }

  #noneToAdd(current: readonly Target[]): readonly StreamerEffect[] {
    const { policy, minReplication } = this.#options.replace;
    const original = this.#original!.targets;
    if (this.#doesWithout || (minReplication > 0 && original.length >= minReplication)) return this.#renew();
    const text = (targets: readonly Target[]): string => `[${targets.map(targetText).join(', ')}]`;
    return this.#fail(
      'Failed to replace a bad datanode on the existing pipeline due to no more good datanodes being available to ' +
        `try. (Nodes: current=${text(current)}, original=${text(original)}). The current failed datanode replacement ` +
        `policy is ${policy}, and a client may configure this via ` +
        "'dfs.client.block.write.replace-datanode-on-failure.policy' in its configuration.",
    );
  }

  #transferred(ok: boolean): readonly StreamerEffect[] {
    if (ok) return this.#renew();
    this.#failed.push(this.#addedTo(this.#original!.targets, this.#open!.targets)!.node);
    this.#open = this.#original;
    if (++this.#replacements < MAX_REPLACEMENTS) return this.#replace();
    return this.#doesWithout ? this.#renew() : this.#fail('Failed to add a node');
  }

  /** Who can have no other DataNode goes on with those that are left. A block that has all its data need not fail. */
  get #doesWithout(): boolean {
    return this.#closing || this.#options.replace.bestEffort;
  }

  #renew(): readonly StreamerEffect[] {
    this.#phase = 'renewing';
    return this.#ask({ type: 'renew', block: this.#blockNow().block });
  }

  #blockNow(): OpenBlock {
    const open = this.#open!;
    return { ...open, block: { ...open.block, numBytes: BigInt(this.#acknowledgedBytes) } };
  }

  #recoveryStage(): Stage {
    if (this.#closing) return Stage.PIPELINE_CLOSE_RECOVERY;
    if (!this.#isAppend) return Stage.PIPELINE_SETUP_STREAMING_RECOVERY;
    return this.#failed.length > 0 ? Stage.PIPELINE_SETUP_APPEND_RECOVERY : Stage.PIPELINE_SETUP_APPEND;
  }

  #refused(error: LabError, later: boolean): readonly StreamerEffect[] {
    if (later && this.#refusals < this.#options.nameNodeRetries) return [this.#later()];
    const reason = this.#full ?? error;
    if (this.#phase === 'replacing' && this.#doesWithout) return this.#renew();
    this.#over = true;
    return [{ type: 'disconnect' }, { type: 'clearTimer', timer: 'heartbeat' }, { type: 'fail', error: reason }];
  }

  /** What is there is closed first: nobody could write or remove the file's lease after the error. */
  #endFull(error: LabError): readonly StreamerEffect[] {
    this.#full = error;
    return [{ type: 'complete', last: this.#open?.block ?? this.#previous }];
  }

  #completeLater(): readonly StreamerEffect[] {
    const last = this.#open?.block ?? this.#previous;
    if (this.#refusals >= this.#options.nameNodeRetries) {
      if (this.#full !== undefined) return this.#refused(this.#full, false);
      const name = last === undefined ? '' : ` ${blockText(last)}`;
      return this.#fail(`Unable to close file because the last block${name} does not have enough number of replicas.`);
    }
    this.#again = { type: 'complete', last };
    return [this.#later()];
  }

  #later(): StreamerEffect {
    return { type: 'setTimer', timer: 'again', delayMs: this.#options.retryMs * 2 ** this.#refusals++ };
  }

  #fail(why: string): readonly StreamerEffect[] {
    this.#over = true;
    return [{ type: 'fail', why }];
  }
}
