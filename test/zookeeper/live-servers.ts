/** Servers alone, each as its zoo.cfg has it, on a real machine; and clients of theirs. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { loadZooConfig, systemProperties } from '../../src/config/zoo.js';
import { createLiveHost } from '../../src/host/live/index.js';
import { ZooKeeperClient } from '../../src/zookeeper/client/client.js';
import type { ConnectionOptions } from '../../src/zookeeper/client/connect-string.js';
import { startQuorumPeer, type RunningQuorumPeer } from '../../src/zookeeper/quorum-peer.js';
import { nextNetwork } from '../network.js';

export class LiveServers {
  readonly address = `${nextNetwork()}.1`;
  readonly directory = mkdtempSync(join(tmpdir(), 'halab-server-'));
  readonly #log: string[] = [];
  readonly #peers: RunningQuorumPeer[] = [];
  readonly #clients: ZooKeeperClient[] = [];

  get log(): string {
    return this.#log.join('');
  }

  forgetLog(): void {
    this.#log.length = 0;
  }

  /** A file beside the configurations; returns its path. */
  write(name: string, text: string | Buffer): string {
    const path = join(this.directory, name);
    writeFileSync(path, text);
    return path;
  }

  /** `flags`: what `-D` says. */
  async start(name: string, lines: readonly string[], flags: readonly string[] = []): Promise<RunningQuorumPeer> {
    const { address } = this;
    const own = [`dataDir=${this.directory}/${name}`, `clientPortAddress=${address}`, `admin.serverAddress=${address}`];
    const file = this.write(`${name}.cfg`, `${[...own, ...lines].join('\n')}\n`);
    const properties = systemProperties({ SERVER_JVMFLAGS: flags.map((flag) => `-D${flag}`).join(' ') });
    const host = createLiveHost({ id: name, address, logStream: { write: (text) => this.#log.push(text) } });
    const peer = await startQuorumPeer(host, loadZooConfig(file, { properties }).config);
    this.#peers.push(peer);
    return peer;
  }

  client(options: Partial<ConnectionOptions> = {}): ZooKeeperClient {
    const host = createLiveHost({ id: 'client' });
    const client = new ZooKeeperClient(host, {
      connectString: `${this.address}:2181`,
      sessionTimeoutMs: 10_000,
      ...options,
    });
    this.#clients.push(client);
    return client;
  }

  async stop(): Promise<void> {
    for (const client of this.#clients) await client.close();
    for (const peer of this.#peers) await peer.stop();
    rmSync(this.directory, { recursive: true, force: true });
  }
}
