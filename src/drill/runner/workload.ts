/** The clients of a drill: who writes while things break, and what they saw of it. */
import { connectStringOf } from '../../base/cluster-map.js';
import { LabError } from '../../base/errors.js';
import type { Arena } from '../../arena/arena.js';
import type { OperationFact } from '../../recorder/entry.js';
import { refuseMisspeltProvider } from '../../config/hadoop/class-names.js';
import { clientOptionsFrom } from '../../hdfs-client/config.js';
import type { NamedEndpoint } from '../../hdfs-client/failover-proxy-shell.js';
import type { DrillWorkload } from '../file/drill.js';
import type { Writer } from '../file/expect.js';
import { EnsembleWriter } from '../../workload/ensemble-writer.js';
import type { ClientView } from '../../report/result.js';
import { missingOf, nameNodesOf, Workload, type Acknowledged } from '../../workload/writer.js';
import { FilesClient } from './files-client.js';

const HDFS_CLIENT = 'client-1';
const ENSEMBLE_CLIENT = 'client-2';

/** Of a writer in virtual time, while nothing happens. */
const CALM_MS = 250;

export interface ClientsOptions {
  /** As whom: the cluster's superuser. */
  readonly user: string;
  readonly onOperation: (client: string, operation: OperationFact, wallMs: number) => void;
  readonly onTold: (client: string, error: string, wallMs: number) => void;
}

export interface Gap {
  readonly lengthMs: number;
  /** Wall clock. */
  readonly sinceMs: number;
}

export class Clients {
  readonly #arena: Arena;
  readonly #hdfs: Workload | undefined;
  readonly #files: FilesClient | undefined;
  readonly #ensemble: EnsembleWriter | undefined;
  readonly #directory: string;
  readonly #user: string;
  /** Wall clock; undefined: nobody has written yet. */
  #begunMs: number | undefined;
  #endedMs = Infinity;

  constructor(arena: Arena, { hdfs, files, ensemble }: DrillWorkload, options: ClientsOptions) {
    this.#arena = arena;
    const stamp = arena.clock.wallMs().toString(36);
    this.#directory = `/drill/${stamp}`;
    const { user, onOperation, onTold } = options;
    this.#user = user;
    const calmMs = arena.kind === 'sim' ? CALM_MS : undefined;
    if (hdfs !== undefined) {
      const nameNodes = nameNodesOf(arena.map);
      const known = ['patient', 'configured'].includes(hdfs.client) ? nameNodes : [wired(nameNodes, hdfs.client)];
      if (hdfs.client === 'configured') refuseMisspeltProvider(arena.conf, arena.map.nameservice);
      const client = clientOptionsFrom(arena.conf, { user, ha: hdfs.client === 'configured' });
      this.#hdfs = new Workload(arena.client(HDFS_CLIENT), nameNodes, {
        user,
        directory: this.#directory,
        lanes: hdfs.lanes,
        pauseMs: hdfs.everyMs,
        calmMs,
        known,
        ...(hdfs.client === 'patient' ? {} : { client }),
        onOperation: (operation, atMs) => onOperation(HDFS_CLIENT, operation, atMs),
        onFault: (error, atMs) => onTold(HDFS_CLIENT, error, atMs),
      });
    }
    if (files !== undefined) this.#files = new FilesClient(arena, files, `${this.#directory}-files`, options);
    if (ensemble !== undefined) {
      const connectString = connectStringOf(arena.map, ({ address }) => address);
      this.#ensemble = new EnsembleWriter(arena.client(ENSEMBLE_CLIENT), connectString, `/halab-drill-${stamp}`, {
        pauseMs: ensemble.everyMs,
        calmMs,
        onOperation: (operation, atMs) => onOperation(ENSEMBLE_CLIENT, operation, atMs),
      });
    }
  }

  get acknowledged(): readonly Acknowledged[] {
    return this.#hdfs?.acknowledged ?? [];
  }

  /** Resolves when each has written once. */
  async begin(): Promise<void> {
    await Promise.all([this.#hdfs?.begin(), this.#files?.begin(), this.#ensemble?.begin()]);
    this.#begunMs = this.#arena.clock.wallMs();
  }

  /** Something happens: nobody rests now. */
  stir(): void {
    this.#hdfs?.stir();
    this.#ensemble?.stir();
  }

  /** No more writes are wanted; those that are under way end. */
  async stop(): Promise<void> {
    this.#endedMs = Math.min(this.#endedMs, this.#arena.clock.wallMs());
    this.#ensemble?.stop();
    await Promise.all([this.#hdfs?.stop(), this.#files?.stop()]);
  }

  /** The longest time without an acknowledgement while writes were wanted, from a moment of the wall clock on. */
  outage(writer: Writer, sinceMs = 0): Gap | undefined {
    const client = { hdfs: this.#hdfs, files: this.#files, ensemble: this.#ensemble }[writer];
    if (client === undefined || this.#begunMs === undefined) return undefined;
    const rested = client instanceof FilesClient ? [] : client.restedMs;
    return longestGap(client.ackedAtMs, Math.max(sinceMs, this.#begunMs), this.#endedMs, rested);
  }

  count(what: 'acknowledged' | 'retried' | 'failed'): number {
    const hdfs = this.#hdfs;
    const files = this.#files;
    const ensemble = this.#ensemble;
    switch (what) {
      case 'acknowledged':
        return (hdfs?.ackedAtMs.length ?? 0) + (files?.ackedAtMs.length ?? 0) + (ensemble?.ackedAtMs.length ?? 0);
      case 'retried':
        return (hdfs?.retried ?? 0) + (ensemble?.retried ?? 0);
      case 'failed':
        return (hdfs?.failed ?? 0) + (files?.failed ?? 0);
    }
  }

  /** What was acknowledged and is not there, in words. The cluster must serve. */
  async readBack(): Promise<readonly string[]> {
    const lost = [...(await this.#missing()), ...((await this.#files?.judge()) ?? [])];
    const ensemble = await this.#ensemble?.end();
    if (ensemble !== undefined) lost.push(ensemble);
    return lost;
  }

  async #missing(): Promise<readonly string[]> {
    if (this.acknowledged.length === 0) return [];
    const check = this.#arena.client('client-check');
    // Not whoever answers first: an observer answers reads, too, from what it has seen so far.
    const { active } = await this.#arena.observe();
    const nameNodes = nameNodesOf(this.#arena.map).filter(({ id }) => active === undefined || id === active);
    return missingOf(check, nameNodes, this.#user, this.#directory, this.acknowledged);
  }

  view(lost: readonly string[]): ClientView | undefined {
    const main: Writer = this.#hdfs !== undefined ? 'hdfs' : this.#files !== undefined ? 'files' : 'ensemble';
    const outage = this.outage(main);
    if (outage === undefined) return undefined;
    const ensemble = this.outage('ensemble');
    return {
      acknowledged: this.count('acknowledged'),
      retried: this.count('retried'),
      failed: this.count('failed'),
      longestOutageMs: outage.lengthMs,
      longestOutageAtMs: Math.max(0, outage.sinceMs - (this.#begunMs ?? 0)),
      ...(ensemble === undefined ? {} : { ensembleOutageMs: ensemble.lengthMs }),
      lost,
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
export function longestGap(
  ackedAtMs: readonly number[],
  sinceMs: number,
  untilMs: number,
  restedMs: readonly number[] = [],
): Gap {
  let longest: Gap = { lengthMs: 0, sinceMs };
  let before = sinceMs;
  const points = [
    ...restedMs.map((atMs) => ({ atMs, rested: true })),
    ...ackedAtMs.map((atMs) => ({ atMs, rested: false })),
    ...(untilMs === Infinity ? [] : [{ atMs: untilMs, rested: false }]),
  ].filter(({ atMs }) => atMs > sinceMs && atMs <= untilMs);
  for (const { atMs, rested } of points.sort((a, b) => a.atMs - b.atMs)) {
    if (!rested && atMs - before > longest.lengthMs) longest = { lengthMs: atMs - before, sinceMs: before };
    before = atMs;
  }
  return longest;
}
