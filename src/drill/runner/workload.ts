/** The clients of a drill: who writes while things break, and what they saw of it. */
import { withTimeout } from '../../base/abort.js';
import { durationText } from '../../base/duration.js';
import { connectStringOf, mappedRoles } from '../../base/cluster-map.js';
import { LabError } from '../../base/errors.js';
import type { Arena } from '../../arena/arena.js';
import { apacheNameNodesOf } from '../../cluster/plan/runtime-traits.js';
import type { Configuration } from '../../config/hadoop/contract.js';
import type { OperationFact } from '../../recorder/entry.js';
import { refuseMisspeltProvider } from '../../config/hadoop/class-names.js';
import { clientOptionsFrom } from '../../hdfs-client/config.js';
import type { NamedEndpoint } from '../../hdfs-client/failover-proxy-shell.js';
import type { DrillWorkload } from '../file/drill.js';
import type { Writer } from '../file/expect.js';
import {
  countedTimes,
  judgeWrites,
  lostRepeats,
  mayBeFromMemory,
  uncountedPeriods,
  type ApacheNameNodes,
  type JudgedAck,
  type JudgedWrite,
  type LostRepeat,
} from '../../workload/durable.js';
import { EnsembleWriter } from '../../workload/ensemble-writer.js';
import type { ClientView, WriteCounts } from '../../report/result.js';
import {
  missingOf,
  missingText,
  nameNodesOf,
  Workload,
  type Acknowledged,
  type Handover,
} from '../../workload/writer.js';
import { FilesClient } from './files-client.js';
import { WriteEvidence } from './write-evidence.js';

const HDFS_CLIENT = 'client-1';
const ENSEMBLE_CLIENT = 'client-2';

/** Of a writer in virtual time, while nothing happens. */
const CALM_MS = 250;
/** The file writer also reads and deletes, so several of its pauses can pass without a write. */
const FILE_PAUSES = 5;
/** The writers retry indefinitely, so every wait for them needs a limit. */
const BEGIN_LIMIT_MS = 60_000;
const READ_BACK_LIMIT_MS = 600_000;
const ENSEMBLE_READ_LIMIT_MS = 30_000;
const LISTED_LOST = 50;
const LISTED_PERIODS = 20;

export interface ClientsOptions {
  /** As whom: the cluster's superuser. */
  readonly user: string;
  readonly conf: Configuration;
  /** The HDFS directory and the znode to write to. Default: new ones. */
  readonly path?: string | undefined;
  /**
   * Ends an outage at the first write that any NameNode acknowledges, including those sent to each one directly. The
   * client that fails over may still be waiting for a NameNode that is unreachable.
   */
  readonly measuresService?: boolean;
  /** Added to the time within which the files must have all their replicas. */
  readonly repairGraceMs?: number;
  readonly onOperation: (client: string, operation: OperationFact, wallMs: number) => void;
  readonly onTold: (client: string, error: string, wallMs: number) => void;
  /** Called by `discard`. */
  readonly onDiscard?: () => void;
}

export interface Gap {
  readonly lengthMs: number;
  /** Wall clock. */
  readonly sinceMs: number;
}

interface Outage extends Gap {
  /** Set if the run ended during an outage: the last acknowledgement that counts, on the wall clock. */
  readonly openSinceMs: number | undefined;
}

interface Gaps extends Pick<Outage, 'openSinceMs'> {
  readonly gaps: readonly Gap[];
  readonly fromMs: number;
}

export class Clients {
  readonly #arena: Arena;
  readonly #hdfs: Workload | undefined;
  readonly #files: FilesClient | undefined;
  readonly #ensemble: EnsembleWriter | undefined;
  readonly #directory: string;
  readonly #user: string;
  readonly #measuresService: boolean;
  readonly #readBackLimitMs: number;
  /** Wall clock; undefined: nobody has written yet. */
  #begunMs: number | undefined;
  #endedMs = Infinity;
  readonly #evidence = new Map<Writer, WriteEvidence>();
  /** The writers that were served at the end of the run, and when that test began. */
  readonly #servedSinceMs = new Map<Writer, number>();
  readonly #apache: ApacheNameNodes;
  #lostWrites: ReadonlySet<Acknowledged> = new Set();
  /** Undefined until the writes have been read back. */
  #lost: readonly string[] | undefined;
  #isDiscarded = (_write: Acknowledged): boolean => false;
  readonly #onDiscard: ClientsOptions['onDiscard'];

  constructor(arena: Arena, { hdfs, files, ensemble }: DrillWorkload, options: ClientsOptions) {
    this.#arena = arena;
    const stamp = arena.clock.wallMs().toString(36);
    this.#directory = options.path ?? `/drill/${stamp}`;
    const { user, conf, onTold } = options;
    const follow = (writer: Writer, pauseMs: number): ClientsOptions['onOperation'] => {
      const evidence = new WriteEvidence(arena.clock, pauseMs);
      this.#evidence.set(writer, evidence);
      return (client, operation, wallMs) => {
        evidence.add(operation, wallMs);
        options.onOperation(client, operation, wallMs);
      };
    };
    this.#apache = apacheNameNodesOf(mappedRoles(arena.map));
    this.#user = user;
    this.#onDiscard = options.onDiscard;
    this.#measuresService = options.measuresService === true;
    this.#readBackLimitMs = READ_BACK_LIMIT_MS + (options.repairGraceMs ?? 0);
    const calmMs = arena.kind === 'sim' ? CALM_MS : undefined;
    if (hdfs !== undefined) {
      const nameNodes = nameNodesOf(arena.map);
      const known = ['patient', 'configured'].includes(hdfs.client) ? nameNodes : [wired(nameNodes, hdfs.client)];
      if (hdfs.client === 'configured') refuseMisspeltProvider(conf, arena.map.nameservice);
      const client = clientOptionsFrom(conf, { user, ha: hdfs.client === 'configured' });
      const evidence = new WriteEvidence(arena.clock, hdfs.everyMs);
      this.#evidence.set('hdfs', evidence);
      this.#hdfs = new Workload(arena.client(HDFS_CLIENT), nameNodes, {
        user,
        directory: this.#directory,
        lanes: hdfs.lanes,
        pauseMs: hdfs.everyMs,
        calmMs,
        known,
        usesToken: hdfs.credentials === 'token',
        ...(hdfs.client === 'patient' ? {} : { client }),
        onOperation: (operation, atMs, write) => {
          if (write === undefined || !mayBeFromMemory(write, this.#apache)) evidence.add(operation, atMs);
          else void this.#nextDurable(write)?.then(() => evidence.add(operation, atMs));
          options.onOperation(HDFS_CLIENT, operation, atMs);
        },
        onFault: (error, atMs) => onTold(HDFS_CLIENT, error, atMs),
      });
    }
    if (files !== undefined)
      this.#files = new FilesClient(arena, files, `${this.#directory}-files`, {
        ...options,
        onOperation: follow('files', FILE_PAUSES * files.everyMs),
      });
    if (ensemble !== undefined) {
      const connectString = connectStringOf(arena.map, ({ address }) => address);
      const onOperation = follow('ensemble', ensemble.everyMs);
      const znode = options.path ?? `/halab-drill-${stamp}`;
      this.#ensemble = new EnsembleWriter(arena.client(ENSEMBLE_CLIENT), connectString, znode, {
        pauseMs: ensemble.everyMs,
        calmMs,
        onOperation: (operation, atMs) => onOperation(ENSEMBLE_CLIENT, operation, atMs),
      });
    }
  }

  get acknowledged(): readonly Acknowledged[] {
    return this.#hdfs?.acknowledged ?? [];
  }

  #nextDurable({ by, ackedAtMs }: Acknowledged): Promise<Acknowledged> | undefined {
    return this.#hdfs?.firstAcknowledged(
      (write) => write.ackedAtMs >= ackedAtMs && write.by === by && !mayBeFromMemory(write, this.#apache),
    );
  }

  #judged(): readonly JudgedWrite[] {
    return judgeWrites(this.acknowledged, this.#lostWrites, this.#apache);
  }

  /** The directories that end an outage, each with the time at which it does. Final once they have been read back. */
  get durable(): readonly Acknowledged[] {
    return this.#judged().flatMap(({ write, countsAtMs }) =>
      countsAtMs === undefined ? [] : { ...write, ackedAtMs: countsAtMs },
    );
  }

  /** The lost directories that an answer from memory explains. */
  lostRepeats(handovers: readonly Handover[]): readonly LostRepeat[] {
    return lostRepeats(this.#judged(), this.#apache, handovers);
  }

  /** The acknowledgements from which a writer's outages are derived. */
  #acks(writer: Writer): readonly JudgedAck[] {
    if (writer !== 'hdfs') return (writer === 'files' ? this.#files : this.#ensemble)?.acks ?? [];
    return this.#judged().filter(({ write }) => this.#measuresService || write.isDirect !== true);
  }

  get fileFlaws(): FilesClient['flaws'] {
    return this.#files?.flaws ?? [];
  }

  /** Resolves when each has written once. */
  async begin(): Promise<void> {
    await this.#all('the first writes', BEGIN_LIMIT_MS, [
      this.#hdfs?.begin(),
      this.#files?.begin(),
      this.#ensemble?.begin(),
    ]);
    this.#begunMs = this.#arena.clock.wallMs();
  }

  /** Announces a rollback: the HDFS writes acknowledged between these wall clock times need not be read back. */
  discard(fromMs: number, toMs: number): void {
    this.#isDiscarded = ({ ackedAtMs }) => ackedAtMs >= fromMs && ackedAtMs <= toMs;
    this.#onDiscard?.();
  }

  /** Something happens: nobody rests now. */
  stir(): void {
    this.#hdfs?.stir();
    this.#ensemble?.stir();
  }

  /** As `WriteEvidence.nextWrite`. Resolves with false if the workload lacks this writer. */
  async nextWrite(writer: Writer, except?: string): Promise<boolean> {
    return this.#evidence.get(writer)?.nextWrite(except) ?? false;
  }

  /** Tests whether each writer is served now. Without this evidence, its outage is open. */
  async confirm(): Promise<void> {
    if (this.#begunMs === undefined) return;
    const sinceMs = this.#arena.clock.wallMs();
    const tests = [...this.#evidence].map(async ([writer, evidence]) => {
      // A direct write shows that the service is back while the client is still trying an unreachable NameNode.
      const isServed =
        (await evidence.isServed()) ||
        (writer === 'hdfs' && this.#measuresService && this.durable.some(({ issuedAtMs }) => issuedAtMs > sinceMs));
      if (isServed) this.#servedSinceMs.set(writer, sinceMs);
    });
    this.stir();
    await Promise.all(tests);
  }

  /** No more writes are wanted; those that are under way end. */
  async stop(): Promise<void> {
    this.#endedMs = Math.min(this.#endedMs, this.#arena.clock.wallMs());
    this.#ensemble?.stop();
    this.#files?.stop();
    await this.#hdfs?.stop();
  }

  /** The longest time without a durable write while writes were wanted, from a moment of the wall clock on. */
  outage(writer: Writer, sinceMs = 0): Outage | undefined {
    const found = this.#gaps(writer, sinceMs);
    return found && { ...longestOf(found.gaps, found.fromMs), openSinceMs: found.openSinceMs };
  }

  /** The times between the durable writes to HDFS, of which `view` reports the longest. */
  get gaps(): readonly Gap[] {
    return (this.#gaps('hdfs', 0) ?? this.#gaps('files', 0))?.gaps ?? [];
  }

  #gaps(writer: Writer, sinceMs: number): Gaps | undefined {
    const client = { hdfs: this.#hdfs, files: this.#files, ensemble: this.#ensemble }[writer];
    if (client === undefined || this.#begunMs === undefined) return undefined;
    const judged = this.#acks(writer);
    const periods = uncountedPeriods(judged, this.#begunMs, this.#endedMs);
    // A writer that rests after an acknowledgement that does not count has still not been served.
    const rested = (client instanceof FilesClient ? [] : client.restedMs).filter(
      (atMs) => !periods.some(({ fromMs, toMs }) => atMs > fromMs && atMs < toMs),
    );
    const acks = countedTimes(judged);
    // The write that passed the test in `confirm` may have been lost since.
    const isServed = (acks.at(-1) ?? -Infinity) >= (this.#servedSinceMs.get(writer) ?? Infinity);
    const lastAckMs = acks.findLast((atMs) => atMs <= this.#endedMs) ?? this.#begunMs;
    const fromMs = Math.max(sinceMs, this.#begunMs);
    return { gaps: gapsOf(acks, fromMs, this.#endedMs, rested), fromMs, openSinceMs: isServed ? undefined : lastAckMs };
  }

  #counts(): WriteCounts & Pick<ClientView, 'hdfs' | 'zooKeeper'> {
    const hdfs = {
      acknowledged: (this.#hdfs?.ackedAtMs.length ?? 0) + (this.#files?.acks.length ?? 0),
      retried: this.#hdfs?.retried ?? 0,
      failed: (this.#hdfs?.failed ?? 0) + (this.#files?.failed ?? 0),
    };
    const zooKeeper = {
      acknowledged: this.#ensemble?.ackedAtMs.length ?? 0,
      retried: this.#ensemble?.retried ?? 0,
      failed: 0,
    };
    return {
      acknowledged: hdfs.acknowledged + zooKeeper.acknowledged,
      retried: hdfs.retried + zooKeeper.retried,
      failed: hdfs.failed,
      ...((this.#hdfs ?? this.#files) && { hdfs }),
      ...(this.#ensemble && { zooKeeper }),
    };
  }

  /** Looks for every acknowledged write. The cluster must serve. */
  async readBack(): Promise<void> {
    const inHdfs = await this.#all('HDFS to return the writes', this.#readBackLimitMs, [
      this.#missing(),
      this.#files?.judge(),
    ]);
    const inZooKeeper = await this.#all('ZooKeeper to return the writes', ENSEMBLE_READ_LIMIT_MS, [
      this.#ensemble?.end(),
    ]);
    this.#lost = [...inHdfs.flat(), ...inZooKeeper].filter((text) => text !== undefined);
  }

  async #all<T>(what: string, limitMs: number, work: readonly T[]): Promise<Awaited<T>[]> {
    const results = await withTimeout(this.#arena.clock, limitMs, Promise.all(work));
    if (results !== undefined) return results;
    throw new LabError('NOT_READY', `timed out after ${durationText(limitMs)} waiting for ${what}`, {
      remedy: 'Check the logs of the roles.',
    });
  }

  async #missing(): Promise<readonly string[]> {
    if (this.acknowledged.length === 0) return [];
    const check = this.#arena.client('client-check');
    // Not whoever answers first: an observer answers reads, too, from what it has seen so far.
    const { active } = await this.#arena.observe();
    const nameNodes = nameNodesOf(this.#arena.map).filter(({ id }) => active === undefined || id === active);
    const promised = this.acknowledged.filter((write) => !this.#isDiscarded(write));
    const missing = await missingOf(check, nameNodes, this.#user, this.#directory, promised);
    this.#lostWrites = new Set(missing);
    return missing.map(missingText);
  }

  view(): ClientView | undefined {
    const main: Writer = this.#hdfs !== undefined ? 'hdfs' : this.#files !== undefined ? 'files' : 'ensemble';
    const outage = this.outage(main);
    if (outage === undefined) return undefined;
    const ensemble = this.outage('ensemble');
    const sinceBegin = (wallMs: number): number => Math.max(0, wallMs - (this.#begunMs ?? 0));
    const lost = this.#lost ?? [];
    const uncounted = uncountedPeriods(this.#acks(main), this.#begunMs ?? 0, this.#endedMs)
      .toSorted((a, b) => b.toMs - b.fromMs - (a.toMs - a.fromMs))
      .slice(0, LISTED_PERIODS)
      .map((period) => ({ ...period, fromMs: sinceBegin(period.fromMs), toMs: sinceBegin(period.toMs) }));
    return {
      ...this.#counts(),
      longestOutageMs: outage.lengthMs,
      longestOutageAtMs: sinceBegin(outage.sinceMs),
      outageOpen: outage.openSinceMs !== undefined,
      ...(outage.openSinceMs === undefined ? {} : { openSinceMs: sinceBegin(outage.openSinceMs) }),
      ...(ensemble && { ensembleOutageMs: ensemble.lengthMs, ensembleOutageOpen: ensemble.openSinceMs !== undefined }),
      readBack: this.#lost !== undefined,
      lost: lost.length > LISTED_LOST ? [...lost.slice(0, LISTED_LOST), `and ${lost.length - LISTED_LOST} more`] : lost,
      lostCount: lost.length,
      ...(uncounted.length > 0 && { uncounted }),
    };
  }

  async close(): Promise<void> {
    await Promise.all([this.#hdfs?.stop(), this.#files?.close(), this.#ensemble?.close()]);
  }
}

function wired(nameNodes: readonly NamedEndpoint[], id: string): NamedEndpoint {
  const found = nameNodes.find((nameNode) => nameNode.id === id);
  if (found !== undefined) return found;
  throw new LabError('UNKNOWN_TARGET', `workload.hdfs.client: ${id} is not a NameNode`, {
    remedy: `Allowed values: patient, configured, ${nameNodes.map((nameNode) => nameNode.id).join(', ')}`,
  });
}

/**
 * Both ends count: a write that never came again is an outage, too. `restedMs`: when writers went on that had wanted
 * nothing since the acknowledgement before.
 */
function gapsOf(
  ackedAtMs: readonly number[],
  sinceMs: number,
  untilMs: number,
  restedMs: readonly number[],
): readonly Gap[] {
  const gaps: Gap[] = [];
  let before = sinceMs;
  const points = [
    ...restedMs.map((atMs) => ({ atMs, rested: true })),
    ...ackedAtMs.map((atMs) => ({ atMs, rested: false })),
    ...(untilMs === Infinity ? [] : [{ atMs: untilMs, rested: false }]),
  ].filter(({ atMs }) => atMs > sinceMs && atMs <= untilMs);
  for (const { atMs, rested } of points.sort((a, b) => a.atMs - b.atMs)) {
    if (!rested && atMs > before) gaps.push({ lengthMs: atMs - before, sinceMs: before });
    before = atMs;
  }
  return gaps;
}

const longestOf = (gaps: readonly Gap[], sinceMs: number): Gap =>
  gaps.reduce((longest, gap) => (gap.lengthMs > longest.lengthMs ? gap : longest), { lengthMs: 0, sinceMs });

export const longestGap = (
  ackedAtMs: readonly number[],
  sinceMs: number,
  untilMs: number,
  restedMs: readonly number[] = [],
): Gap => longestOf(gapsOf(ackedAtMs, sinceMs, untilMs, restedMs), sinceMs);
