/**
 * An ensemble of three voters, and perhaps an observer, in which each server is Apache's or ours, on loopback addresses
 * of its own. Ours run in the test's process, on a live host; Apache's as `java
 * org.apache.zookeeper.server.quorum.QuorumPeerMain`. With faults, each server is on a host of its own, `m1` and so
 * on, and Apache's reach the others through relays. One of theirs has the lowest number then: a higher one would
 * connect back to the address that a lower one tells it, past its relay.
 */
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { apacheRuntime } from '../../../src/cluster/runtime/apache/runtime.js';
import { startRelay, type Relay } from '../../../src/host/relay.js';
import { createLiveHost } from '../../../src/host/live/index.js';
import type { Host } from '../../../src/host/host.js';
import type { StampedEvent } from '../../../src/base/events.js';
import { loadZooConfig } from '../../../src/config/zoo.js';
import { quorumPeerConfig } from '../../../src/config/quorum-peer-config.js';
import type { QuorumServer, SnapshotCompression } from '../../../src/config/quorum-peer-config.js';
import { ZooKeeperClient } from '../../../src/zookeeper/client/client.js';
import { startQuorumPeer } from '../../../src/zookeeper/quorum-peer.js';
import type { RunningQuorumPeer } from '../../../src/zookeeper/quorum-peer.js';
import { eventually, startRole } from '../apache.js';
import type { JavaServer } from '../apache.js';
import type { Breaking } from '../../host/live/breaking.js';
import { nextNetwork } from '../../network.js';

export type Make = 'apache' | 'ours';

interface Running {
  readonly stop: () => Promise<void>;
  readonly output: () => string;
}

const COMPLAINTS = [
  /digest.*(mismatch|not match)/i,
  /mismatch.*digest/i,
  /Unexpected exception causing/i,
  /NullPointer/i,
  /Severe unrecoverable/i,
];

export class MixedEnsemble {
  readonly #makes: Map<number, Make>;
  readonly #network = nextNetwork();
  readonly #directory = mkdtempSync(join(tmpdir(), 'halab-mixed-'));
  readonly #running = new Map<number, Running>();
  readonly #peers = new Map<number, RunningQuorumPeer>();
  readonly #clients: ZooKeeperClient[] = [];
  readonly #relays: Relay[] = [];
  readonly #faults: Breaking | undefined;
  /** Events of our servers, by sid. */
  readonly events: { sid: number; event: StampedEvent }[] = [];
  readonly log: string[] = [];

  /** By sid, of the snapshots that a server writes from its next start on. */
  compression: Readonly<Record<number, SnapshotCompression>> = {};
  readonly #tickMs: number;
  readonly #snapCount: number;
  /** Members come and go, and each server keeps its zoo.cfg. `joining`: the fourth is in nobody's but its own. */
  readonly #reconfig: boolean | 'joining';
  readonly #observerMasterPort: number;
  /** JVMs choose their own heap. */
  readonly #asShipped: boolean;
  /** Reads are served without a quorum, and sessions are local until they own a node. */
  readonly #readOnly: boolean;

  constructor(
    makes: readonly [Make, Make, Make, Make?],
    options: {
      tickMs?: number;
      snapCount?: number;
      faults?: Breaking;
      reconfig?: boolean | 'joining';
      observerMasterPort?: number;
      asShipped?: boolean;
      readOnly?: boolean;
    } = {},
  ) {
    this.#tickMs = options.tickMs ?? 500;
    this.#snapCount = options.snapCount ?? 100_000;
    this.#faults = options.faults;
    this.#asShipped = options.asShipped ?? false;
    this.#readOnly = options.readOnly ?? false;
    this.#reconfig = options.reconfig ?? false;
    this.#observerMasterPort = options.observerMasterPort ?? 0;
    this.#makes = new Map(makes.flatMap((make, index) => (make === undefined ? [] : [[index + 1, make] as const])));
  }

  get sids(): readonly number[] {
    return [...this.#makes.keys()];
  }

  /** From its next start on, this server is of that make, on the disk that is there. */
  becomes(sid: number, make: Make): void {
    this.#makes.set(sid, make);
  }

  /** What this server has on its disk: its log and its snapshots. */
  files(sid: number): readonly string[] {
    const directory = join(this.#directory, String(sid), 'data/version-2');
    return readdirSync(directory).map((name) => join(directory, name));
  }

  host(sid: number): string {
    return `${this.#network}.${sid}`;
  }

  /** As the server `seenBy` is told of them. */
  #servers(seenBy: number): QuorumServer[] {
    const relayed = this.#faults !== undefined && this.#makes.get(seenBy) === 'apache';
    const joining = this.#reconfig === 'joining';
    const sids = this.sids.filter((sid) => !joining || sid < 4 || sid === seenBy);
    return sids.map((sid) => ({
      sid,
      host: relayed && sid !== seenBy ? this.#relayHost(seenBy, sid) : this.host(sid),
      quorumPort: 2888,
      electionPort: 3888,
      type: sid > 3 && !joining ? 'observer' : 'participant',
      client: undefined,
    }));
  }

  #relayHost(from: number, to: number): string {
    return `${this.#network}.${from * 10 + to + 100}`;
  }

  async #startRelays(from: number, faults: Breaking): Promise<void> {
    const far = createLiveHost({
      id: `zk${from}`,
      address: this.host(from),
      ...faults.follow(`zk${from}`, `m${from}`),
    });
    const routes = this.sids
      .filter((sid) => sid !== from)
      .flatMap((sid) =>
        [2888, 3888].map((port) => ({
          listen: { host: this.#relayHost(from, sid), port },
          to: { host: this.host(sid), port },
        })),
      );
    this.#relays.push(await startRelay(createLiveHost({ id: 'relay' }).net, far.net, routes));
  }

  async start(...sids: number[]): Promise<void> {
    await Promise.all(
      sids.map(async (sid) => {
        this.#faults?.place(`zk${sid}`, `m${sid}`, this.host(sid), 2181, 2888, 3888);
        if (this.#faults !== undefined && this.#makes.get(sid) === 'apache') await this.#startRelays(sid, this.#faults);
        this.#running.set(sid, this.#makes.get(sid) === 'ours' ? await this.#startOurs(sid) : this.#startApache(sid));
      }),
    );
  }

  async #startOurs(sid: number): Promise<Running> {
    const live = createLiveHost({
      id: `zk${sid}`,
      address: this.host(sid),
      root: this.#reconfig !== false ? undefined : join(this.#directory, String(sid)),
      logLevel: 'debug',
      logStream: { write: (text) => this.log.push(text) },
      ...this.#faults?.follow(`zk${sid}`, `m${sid}`),
    });
    const host: Host = {
      ...live,
      emit: (event) => {
        this.events.push({ sid, event: { ...event, wallMs: 0, role: `zk${sid}` } });
      },
    };
    const peer: RunningQuorumPeer = await startQuorumPeer(
      host,
      this.#reconfig !== false
        ? loadZooConfig(this.#writeZoo(sid)).config
        : quorumPeerConfig({
            sid,
            servers: this.#servers(sid),
            client: { host: this.host(sid), port: 2181 },
            dataDir: '/data',
            tickTimeMs: this.#tickMs,
            initLimit: 20,
            syncLimit: 10,
            snapCount: this.#snapCount,
            snapshotCompression: this.compression[sid] ?? 'none',
            fourLetterWordWhitelist: ['*'],
            observerMasterPort: this.#observerMasterPort,
            ...(this.#readOnly ? { readOnlyEnabled: true, localSessions: 'upgraded' } : {}),
          }),
    );
    this.#peers.set(sid, peer);
    return { stop: () => peer.stop(), output: () => '' };
  }

  /** Gives back its path. */
  #writeZoo(sid: number): string {
    const directory = join(this.#directory, String(sid));
    mkdirSync(join(directory, 'data'), { recursive: true });
    writeFileSync(join(directory, 'data', 'myid'), `${sid}\n`);
    const zoo = join(directory, 'zoo.cfg');
    if (this.#reconfig !== false && existsSync(zoo)) return zoo;
    writeFileSync(
      zoo,
      [
        `tickTime=${this.#tickMs}`,
        'initLimit=20',
        'syncLimit=10',
        `dataDir=${join(directory, 'data')}`,
        'clientPort=2181',
        `clientPortAddress=${this.host(sid)}`,
        '4lw.commands.whitelist=*',
        'admin.enableServer=false',
        `observerMasterPort=${this.#observerMasterPort}`,
        ...this.#servers(sid).map((server) => `server.${server.sid}=${server.host}:2888:3888:${server.type}`),
        ...(sid > 3 && this.#reconfig !== 'joining' ? ['peerType=observer'] : []),
        ...(this.#reconfig !== false ? ['reconfigEnabled=true', 'skipACL=yes'] : []),
        ...(this.#readOnly ? ['localSessionsEnabled=true', 'localSessionsUpgradingEnabled=true'] : []),
        '',
      ].join('\n'),
    );
    return zoo;
  }

  #startApache(sid: number): Running {
    const directory = join(this.#directory, String(sid));
    const zoo = this.#writeZoo(sid);
    writeFileSync(
      join(directory, 'logback.xml'),
      `<configuration><appender name="out" class="ch.qos.logback.core.ConsoleAppender"><encoder>
      <pattern>%d{HH:mm:ss.SSS} zk${sid} %-5p %c{1} - %m%n</pattern></encoder></appender>
      <root level="INFO"><appender-ref ref="out"/></root></configuration>`,
    );
    const server: JavaServer = startRole(apacheRuntime, 'zookeeper', [zoo], {
      conf: directory,
      asShipped: this.#asShipped,
      properties: {
        'readonlymode.enabled': String(this.#readOnly),
        'zookeeper.snapCount': String(this.#snapCount),
        'zookeeper.snapshot.compression.method': this.compression[sid] ?? '',
      },
    });
    return {
      stop: async () => {
        server.kill('SIGKILL');
        await server.exited;
      },
      output: () => server.output(),
    };
  }

  async stop(...sids: number[]): Promise<void> {
    for (const sid of sids) {
      const running = this.#running.get(sid);
      this.#running.delete(sid);
      await running?.stop();
    }
  }

  async stopAll(): Promise<void> {
    for (const client of this.#clients) await client.close().catch(() => undefined);
    await this.stop(...this.#running.keys());
    for (const relay of this.#relays) await relay.close();
    rmSync(this.#directory, { recursive: true, force: true });
  }

  /**
   * Waits until these servers stand at the same zxid, twice in a row. Apache's follower (3.8.4) loses its log thread,
   * and never serves again, when the leader goes just while it acknowledges (a NullPointerException in
   * SendAckRequestProcessor): a test that is not about that lets it finish first.
   */
  async settled(...sids: number[]): Promise<void> {
    let before = '';
    await eventually(`servers ${sids.join(', ')} settled`, async () => {
      const zxids = await Promise.all(
        sids.map(async (sid) => /^Zxid: (\w+)/m.exec((await this.word(sid, 'srvr')) ?? '')?.[1]),
      );
      const now = zxids.join(' ');
      const same = now === before && new Set(zxids).size === 1;
      before = now;
      return same ? true : undefined;
    });
  }

  /**
   * Waits until this server has that many requests in hand that no quorum acknowledges, and has had time to log them.
   */
  async hasOutstanding(sid: number, count: number): Promise<void> {
    const logged = (): bigint | undefined => this.#peers.get(sid)?.consensus.status().lastLoggedZxid;
    const committed = (): bigint | undefined => this.#peers.get(sid)?.consensus.status().lastCommittedZxid;
    let seen = 0;
    await eventually(`${count} requests outstanding at server ${sid}`, async () => {
      if (this.#makes.get(sid) === 'ours') return logged()! - committed()! >= BigInt(count) ? true : undefined;
      const outstanding = Number(/^Outstanding: (\d+)/m.exec((await this.word(sid, 'srvr')) ?? '')?.[1] ?? 0);
      return outstanding >= count && ++seen > 2 ? true : undefined;
    });
  }

  /** How this server was last brought to its leader's history, by its own account. */
  lastSynchronization(sid: number): string | undefined {
    const text = this.#makes.get(sid) === 'ours' ? this.log.join('') : this.output(sid);
    const words: [RegExp, string][] = [
      [/Getting a diff from/g, 'DIFF'],
      [/Getting a snapshot from/g, 'SNAP'],
      [/Truncating log to get/g, 'TRUNC'],
    ];
    let last: { at: number; mode: string } | undefined;
    for (const [pattern, mode] of words)
      for (const match of text.matchAll(pattern))
        if (last === undefined || match.index > last.at) last = { at: match.index, mode };
    return last?.mode;
  }

  output(sid: number): string {
    return this.#running.get(sid)?.output() ?? '';
  }

  /** A four-letter word's answer; undefined while nobody answers. */
  word(sid: number, word: string): Promise<string | undefined> {
    return new Promise((resolve) => {
      const socket = connect({ host: this.host(sid), port: 2181 });
      let text = '';
      socket.setTimeout(2000, () => socket.destroy());
      socket.on('connect', () => socket.write(word));
      socket.on('data', (chunk) => {
        text += chunk.toString();
      });
      socket.on('error', () => undefined);
      socket.on('close', () => resolve(text === '' ? undefined : text));
    });
  }

  /** What Apache's servers print when their tree and ours differ, or when one of them fails; empty if all is well. */
  complaints(): string[] {
    return [...this.#running.values()]
      .flatMap((running) => running.output().split('\n'))
      .filter((line) => COMPLAINTS.some((complaint) => complaint.test(line)));
  }

  /** `leader`, `follower`, ... as `srvr` says it; undefined while it does not serve. */
  async mode(sid: number): Promise<string | undefined> {
    return /^Mode: (\w+)/m.exec((await this.word(sid, 'srvr')) ?? '')?.[1];
  }

  /** Waits until all these serve, and returns which one leads. */
  serving(...sids: number[]): Promise<number> {
    return eventually(`servers ${sids.join(', ')} serving`, async () => {
      const modes = await Promise.all(sids.map((sid) => this.mode(sid)));
      if (modes.some((mode) => mode !== 'leader' && mode !== 'follower' && mode !== 'observer')) return undefined;
      return sids.find((_, index) => modes[index] === 'leader');
    }).catch((error: unknown) => {
      throw new Error(
        `${String(error)}\n--- ours\n${this.log.slice(-60).join('')}\n--- ` +
          `Apache\n${sids.map((sid) => this.output(sid).slice(-6000)).join('\n')}`,
      );
    });
  }

  /** A session, first on the server with this sid, and able to go on at the others given. */
  client(...sids: number[]): Promise<ZooKeeperClient> {
    return this.session(8000, ...sids);
  }

  async session(sessionTimeoutMs: number, ...sids: number[]): Promise<ZooKeeperClient> {
    const client = new ZooKeeperClient(createLiveHost({ id: 'client-test' }), {
      connectString: sids.map((sid) => `${this.host(sid)}:2181`).join(','),
      sessionTimeoutMs,
    });
    this.#clients.push(client);
    await client.connected(15_000);
    return client;
  }
}
