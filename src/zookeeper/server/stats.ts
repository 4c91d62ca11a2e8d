/** What `srvr`, `stat` and `mntr` count. Mirrors org.apache.zookeeper.server.ServerStats. */
import type { Consensus } from '../contract.js';
import { Distribution, Latency } from '../latency.js';

/** Last, smallest and largest of a series of sizes; -1 before the first. Mirrors BufferStats. */
export class Sizes {
  /** Of all since the start. */
  count = 0;
  last = -1;
  min = -1;
  max = -1;

  add(size: number): void {
    this.count++;
    this.last = size;
    if (this.min === -1 || size < this.min) this.min = size;
    if (size > this.max) this.max = size;
  }

  reset(): void {
    this.last = this.min = this.max = -1;
  }

  toString(): string {
    return `${this.last}/${this.min}/${this.max}`;
  }
}

export class ServerStats {
  readonly latency = new Latency();
  readonly proposals = new Sizes();
  readonly responses = new Sizes();
  readonly readLatency = new Distribution();
  readonly updateLatency = new Distribution();
  /** How old transactions are, by the clock of who leads, when this server applies them: in all, and by what it is. */
  readonly propagation = { all: new Distribution(), leader: new Distribution(), learner: new Distribution() };
  /** `stmk`: kept and told, as there; nothing here looks at it. */
  traceMask = 306n;
  packetsReceived = 0;
  packetsSent = 0;
  bytesReceived = 0;
  responseBytes = 0;
  watchBytes = 0;
  /** By the names of the metrics. */
  readonly throttling = {
    throttled_ops: 0,
    stale_requests: 0,
    stale_requests_dropped: 0,
    request_throttle_wait_count: 0,
    large_requests_rejected: 0,
  };
  readonly throttleQueueTime = new Distribution();
  authFailures = 0;
  /** Clients that said which ensemble they look for: this one, another, or none. */
  readonly ensembleAuth = { success: 0, fail: 0, skip: 0 };
  connectionRequests = 0;
  /** Those that went on with a session. */
  connectionRevalidations = 0;
  /** Leader: sessions that learners asked for. */
  learnerRevalidations = 0;
  /** Clients that were gone without a word. */
  connectionsDropped = 0;
  connectionsRejected = 0;
  sessionlessExpired = 0;
  sessionsExpired = 0;
  commits = 0;

  /** Mirrors Request.logLatency: clocks that disagree count for nothing. */
  applied(ageMs: number, mode: Consensus['mode']): void {
    this.commits++;
    if (ageMs < 0) return;
    this.propagation.all.add(ageMs);
    if (mode === 'leader') this.propagation.leader.add(ageMs);
    else if (mode !== 'standalone') this.propagation.learner.add(ageMs);
  }

  reset(): void {
    this.latency.reset();
    this.responses.reset();
    this.proposals.reset();
    this.authFailures = 0;
    this.packetsReceived = 0;
    this.packetsSent = 0;
  }
}

/** Two to four decimals, as Java prints the average it has rounded: 0.0, 0.25, 1.3333. */
export function averageText(value: number): string {
  const rounded = Math.round(value * 10000) / 10000;
  return Number.isInteger(rounded) ? `${rounded}.0` : String(rounded);
}
