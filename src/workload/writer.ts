/**
 * Writers that remember what was acknowledged. `Workload` goes through a client that fails over, as applications do:
 * its first acknowledgement after a failure is when the service is back. Beside it each NameNode is asked directly,
 * without failover, again and again: two that both acknowledge, in turns, were both writable.
 */
import { mappedRoles, type ClusterMap } from '../base/cluster-map.js';
import { sleep, type Host } from '../host/host.js';
import { hasCode, messageOf } from '../base/errors.js';
import { fetchDelegationToken } from '../hdfs-client/delegation-token.js';
import { FailoverProxyShell, type ClientOptions, type NamedEndpoint } from '../hdfs-client/failover-proxy-shell.js';
import { faultOf } from '../hdfs-client/fault.js';
import { clientNamenodeProtocol } from '../wire/hadoop/protocols/client-namenode.js';
import { createRpcClient, type RpcClient } from '../wire/hadoop/rpc/client.js';
import type { OperationFact } from '../recorder/entry.js';
import { Pace } from './pace.js';

export interface Acknowledged {
  readonly path: string;
  /** The NameNode that acknowledged. */
  readonly by: string;
  /** Wall clock, milliseconds. */
  readonly issuedAtMs: number;
  readonly ackedAtMs: number;
  /** Set if it was sent to this NameNode directly, and not by the client that fails over. */
  readonly isDirect?: true;
  /** Set if this NameNode had left an earlier attempt unanswered: how long the client waited for that answer. */
  readonly repeatedAfterMs?: number;
}

export interface WorkloadOptions {
  /** The failover client presents a delegation token, as the tasks of a job do. */
  readonly usesToken?: boolean;
  readonly user: string;
  /** Directory that all paths lie in; made by `begin`. */
  readonly directory: string;
  /** Writes outstanding at a time. */
  readonly lanes: number;
  /** Pause between two writes of a lane: enough to measure with, not a load. */
  readonly pauseMs: number;
  /** The same while nothing happens, of which `stir` tells; without it, `pauseMs` always. */
  readonly calmMs?: number | undefined;
  /** How the client that fails over goes about it; without it, it asks again at once and for ever. */
  readonly client?: Omit<ClientOptions, 'user'>;
  /** The NameNodes that the client knows; without it, all. */
  readonly known?: readonly NamedEndpoint[];
  /** Each write of the client that came to an end; `atMs` is the wall clock. */
  readonly onOperation?: (operation: OperationFact, atMs: number, write?: Acknowledged) => void;
  /** Each attempt that failed, in the words of the error. */
  readonly onFault?: (error: string, atMs: number) => void;
}

/** Asks again at once and for ever: what it meets is the cluster's outage, not its own patience. */
export const PATIENT: Omit<ClientOptions, 'user'> = {
  callTimeoutMs: 2000,
  connectTimeoutMs: 1000,
  maxFailovers: 1_000_000,
  maxRetries: 1_000_000,
  sleepBaseMs: 10,
  sleepMaxMs: 10,
};

/** Where no process is, none acknowledges before it has started: to knock more often only takes from the takeover. */
const REFUSED_MS = 50;

const PERMISSION = { perm: 0o755 };

export class Workload {
  readonly acknowledged: Acknowledged[] = [];
  /** When the client was told of each success, wall clock. */
  readonly ackedAtMs: number[] = [];
  retried = 0;
  failed = 0;
  readonly #host: Host;
  readonly #nameNodes: readonly NamedEndpoint[];
  readonly #options: WorkloadOptions;
  #client: FailoverProxyShell;
  readonly #direct: RpcClient;
  readonly #lanes: Promise<void>[] = [];
  readonly #pace: Pace;
  /** Of those that ask without failover. */
  readonly #askingPace: Pace;
  #stopped = false;
  #waiting: { matches: (write: Acknowledged) => boolean; resolve: (first: Acknowledged) => void }[] = [];

  constructor(host: Host, nameNodes: readonly NamedEndpoint[], options: WorkloadOptions) {
    this.#host = host;
    this.#nameNodes = nameNodes;
    this.#options = options;
    const { calmMs, lanes, pauseMs } = options;
    this.#pace = new Pace(host.clock, { pauseMs, calmMs, lanes });
    this.#askingPace = new Pace(host.clock, { pauseMs, calmMs, lanes: nameNodes.length });
    this.#client = this.#clientOn(host);
    this.#direct = createRpcClient(host, {
      user: options.user,
      connectTimeoutMs: 1000,
      connectRetries: 0,
      connectRetriesOnTimeouts: 0,
    });
  }

  #clientOn(host: Host): FailoverProxyShell {
    const { known = this.#nameNodes, client = PATIENT, user } = this.#options;
    return new FailoverProxyShell(host, known, { ...client, user });
  }

  /** Resolves with the first acknowledgement: the service is there. */
  async begin(): Promise<void> {
    if (this.#options.usesToken === true) {
      const credentials = await fetchDelegationToken(this.#client);
      this.#client.close();
      this.#client = this.#clientOn({ ...this.#host, credentials });
    }
    await this.#client.call('mkdirs', { src: this.#options.directory, masked: PERMISSION, createParent: true });
    for (let lane = 0; lane < this.#options.lanes; lane++) this.#lanes.push(this.#write(lane));
    for (const nameNode of this.#nameNodes) this.#lanes.push(this.#ask(nameNode));
  }

  /** When all writers had rested, and went on: wall clock. */
  get restedMs(): readonly number[] {
    return this.#pace.restedMs;
  }

  /** Something happens: nobody rests now. */
  stir(): void {
    this.#pace.stir();
    this.#askingPace.stir();
  }

  /** The first acknowledgement of a write that was issued after this moment. */
  nextAcknowledged(issuedAfterMs: number): Promise<Acknowledged> {
    return this.firstAcknowledged((write) => write.issuedAtMs > issuedAfterMs);
  }

  firstAcknowledged(matches: (write: Acknowledged) => boolean): Promise<Acknowledged> {
    const found = this.acknowledged.find(matches);
    if (found !== undefined) return Promise.resolve(found);
    return new Promise((resolve) => this.#waiting.push({ matches, resolve }));
  }

  /** No write is outstanding when it resolves. */
  async stop(): Promise<void> {
    this.#stopped = true;
    this.stir();
    this.#client.close();
    this.#direct.close();
    await Promise.all(this.#lanes);
  }

  async #write(lane: number): Promise<void> {
    const { clock, log } = this.#host;
    const { directory, onFault, onOperation } = this.#options;
    for (let n = 0; !this.#stopped; n++) {
      const path = `${directory}/w${lane}-${n}`;
      const issuedAtMs = clock.wallMs();
      let [faults, served] = [0, false];
      let attemptMs = issuedAtMs;
      const unansweredMs = new Map<string, number>();
      const told = (
        fact: Pick<OperationFact, 'outcome' | 'retries' | 'by' | 'error'>,
        atMs: number,
        write?: Acknowledged,
      ): void => onOperation?.({ operation: 'mkdirs', path, tookMs: atMs - issuedAtMs, ...fact }, atMs, write);
      try {
        const { by } = await this.#client.call(
          'mkdirs',
          { src: path, masked: PERMISSION, createParent: false },
          (error, { id }) => {
            faults++;
            if (faultOf(error) === 'lost' && !unansweredMs.has(id)) unansweredMs.set(id, clock.wallMs() - attemptMs);
            attemptMs = clock.wallMs();
            if (!this.#stopped) onFault?.(error.message, clock.wallMs());
          },
        );
        const ackedAtMs = clock.wallMs();
        served = true;
        this.ackedAtMs.push(ackedAtMs);
        if (faults > 0) this.retried++;
        const repeatedAfterMs = unansweredMs.get(by);
        const write = { path, by, issuedAtMs, ackedAtMs, ...(repeatedAfterMs !== undefined && { repeatedAfterMs }) };
        this.#record(write);
        told({ outcome: 'acknowledged', retries: faults, by }, ackedAtMs, write);
      } catch (error) {
        if (!this.#stopped) {
          this.failed++;
          log.warn(`${path}: ${messageOf(error)}`);
          told({ outcome: 'failed', retries: Math.max(0, faults - 1), error: messageOf(error) }, clock.wallMs());
        }
      }
      if (!this.#stopped) await this.#pace.next(served);
    }
  }

  /** Directly, and never retried: what it acknowledges, this very NameNode did, within this very interval. */
  async #ask(nameNode: NamedEndpoint): Promise<void> {
    for (let n = 0; !this.#stopped; n++) {
      const src = `${this.#options.directory}/${nameNode.id}-${n}`;
      const issuedAtMs = this.#host.clock.wallMs();
      try {
        await this.#direct.call(
          clientNamenodeProtocol,
          'mkdirs',
          nameNode,
          { src, masked: PERMISSION, createParent: false },
          { timeoutMs: 10_000 },
        );
        this.#record({ path: src, by: nameNode.id, issuedAtMs, ackedAtMs: this.#host.clock.wallMs(), isDirect: true });
      } catch (error) {
        if (!this.#stopped && hasCode(error, 'MALFORMED')) throw error;
        if (hasCode(error, 'CONNECT_REFUSED')) await sleep(this.#host.clock, REFUSED_MS);
      }
      await this.#askingPace.next(true);
    }
  }

  #record(write: Acknowledged): void {
    this.acknowledged.push(write);
    this.#waiting = this.#waiting.filter(({ matches, resolve }) => {
      if (!matches(write)) return true;
      resolve(write);
      return false;
    });
  }
}

export function nameNodesOf(map: ClusterMap): readonly NamedEndpoint[] {
  return mappedRoles(map)
    .filter(({ kind }) => kind === 'namenode')
    .map(({ id, address, ports }) => ({ id, host: address, port: ports[0]! }));
}

/** What reading back is given: a client that waits until a settled cluster answers. */
export const READ_BACK: Omit<ClientOptions, 'user'> = {
  callTimeoutMs: 10_000,
  connectTimeoutMs: 2000,
  maxFailovers: 30,
  maxRetries: 30,
  sleepBaseMs: 200,
  sleepMaxMs: 1000,
};

export const missingText = ({ path, by }: Acknowledged): string => `${path} was acknowledged by ${by} but is missing`;

/** What was acknowledged in this directory and is not there. */
export async function missingOf(
  host: Host,
  nameNodes: readonly NamedEndpoint[],
  user: string,
  directory: string,
  acknowledged: readonly Acknowledged[],
): Promise<readonly Acknowledged[]> {
  const client = new FailoverProxyShell(host, nameNodes, { ...READ_BACK, user });
  try {
    const listed = (await client.list(directory)) ?? [];
    const found = new Set(listed.map(({ path }) => `${directory}/${path.toString('utf8')}`));
    return acknowledged.filter(({ path }) => !found.has(path));
  } finally {
    client.close();
  }
}

export interface Handover {
  readonly nameNode: string;
  /** Wall clock, milliseconds. */
  readonly atMs: number;
}

export interface Conflict {
  /** Acknowledged by another NameNode ... */
  readonly other: Acknowledged;
  /** ... before this was issued to one that had been active before, and that did not become active again in between. */
  readonly write: Acknowledged;
}

/**
 * Acknowledgements that only two writable NameNodes at a time explain: A, then B, then A again, each issued after the
 * one before was acknowledged, though A did not become active anew (`handovers`) in between.
 */
export function writableTogether(
  acknowledged: readonly Acknowledged[],
  handovers: readonly Handover[],
): readonly Conflict[] {
  const byIssue = [...acknowledged].sort((a, b) => a.issuedAtMs - b.issuedAtMs);
  const byAck = [...acknowledged].sort((a, b) => a.ackedAtMs - b.ackedAtMs);
  const firstAckMs = new Map<string, number>();
  for (const { by, ackedAtMs } of byAck) if (!firstAckMs.has(by)) firstAckMs.set(by, ackedAtMs);
  const out: Conflict[] = [];
  /** Of each NameNode, the last write acknowledged before the one looked at was issued. */
  const latest = new Map<string, Acknowledged>();
  let acked = 0;
  for (const write of byIssue) {
    while (acked < byAck.length && byAck[acked]!.ackedAtMs < write.issuedAtMs)
      latest.set(byAck[acked]!.by, byAck[acked++]!);
    for (const [id, other] of latest) {
      if (id === write.by || (firstAckMs.get(write.by) ?? Infinity) >= other.issuedAtMs) continue;
      const anew = handovers.some(
        ({ nameNode, atMs }) => nameNode === write.by && atMs >= other.issuedAtMs && atMs <= write.ackedAtMs,
      );
      if (!anew) out.push({ other, write });
    }
  }
  return out;
}
