/**
 * Who is in the ensemble, and which of them are a quorum. Its text goes into notifications, NEWLEADER packets and
 * /zookeeper/config. Mirrors org.apache.zookeeper.server.quorum.flexible.QuorumVerifier and
 * QuorumPeer.QuorumServer.toString.
 */
import { bracketed, hostPortText } from '../base/host-port.js';
import { isQuorum, weightOf, type Voting } from '../base/quorum.js';
import { addressesOf, configuredVoting, type QuorumServer, type VotingGroups } from '../config/quorum-peer-config.js';
import { parseDynamicConfig } from '../config/zookeeper/dynamic-config.js';

export class Membership {
  /** The zxid with which it came to be; 0: as somebody wrote it. */
  readonly version: bigint;
  readonly servers: readonly QuorumServer[];
  readonly voters: readonly number[];
  readonly voting: Voting<QuorumServer>;
  readonly #voters: ReadonlySet<number>;
  readonly #groups: VotingGroups | undefined;
  #text: string | undefined;

  constructor(config: {
    readonly servers: readonly QuorumServer[];
    readonly groups?: VotingGroups | undefined;
    readonly version?: bigint;
  }) {
    const { servers, groups, version = 0n } = config;
    this.version = version;
    this.servers = [...servers].sort((a, b) => a.sid - b.sid);
    this.voting = configuredVoting({ servers: this.servers, groups });
    this.voters = this.voting.voters.map((server) => server.sid);
    this.#voters = new Set(this.voters);
    this.#groups = groups;
  }

  /** As `text` has it. Throws LabError BAD_CONFIG. */
  static parse(text: string, source: string): Membership {
    return new Membership(parseDynamicConfig(text, source));
  }

  withVersion(version: bigint): Membership {
    return new Membership({ servers: this.servers, groups: this.#groups, version });
  }

  /** Only where everybody has one vote can servers come and go one by one. */
  get hasGroups(): boolean {
    return this.#groups !== undefined;
  }

  isVoter(sid: number): boolean {
    return this.#voters.has(sid);
  }

  server(sid: number): QuorumServer | undefined {
    return this.servers.find((server) => server.sid === sid);
  }

  votesOf(sid: number): number {
    return weightOf(this.voting.groups, sid);
  }

  /** Whether these are a quorum of the voters; others in the set do not count. */
  isQuorum(sids: Iterable<number>): boolean {
    const present = new Set(sids);
    return isQuorum(this.voting, ({ sid }) => present.has(sid));
  }

  /** The greatest of these values (by sid) that a quorum has reached; undefined if too few voters have one. */
  reachedByQuorum(values: ReadonlyMap<number, bigint>): bigint | undefined {
    let greatest: bigint | undefined;
    for (const value of values.values()) {
      if (greatest !== undefined && value <= greatest) continue;
      if (isQuorum(this.voting, ({ sid }) => (values.get(sid) ?? value - 1n) >= value)) greatest = value;
    }
    return greatest;
  }

  /** `server.1=host:2888:3888:participant` lines, groups, weights, and `version=` in hexadecimal. */
  get text(): string {
    return (this.#text ??= this.#lines());
  }

  #lines(): string {
    const lines = this.servers.map((server) => {
      const client = server.client === undefined ? '' : `;${hostPortText(server.client.host, server.client.port)}`;
      const addresses = addressesOf(server)
        .map(({ host, quorumPort, electionPort }) => `${bracketed(host)}:${quorumPort}:${electionPort}`)
        .sort();
      return `server.${server.sid}=${addresses.join('|')}:${server.type}${client}\n`;
    });
    const { groups = new Map<number, number[]>(), weights = new Map<number, number>() } = this.#groups ?? {};
    for (const [group, sids] of groups) lines.push(`group.${group}=${sids.join(':')}\n`);
    for (const [sid, votes] of weights) lines.push(`weight.${sid}=${votes}\n`);
    return `${lines.join('')}version=${this.version.toString(16)}`;
  }
}
