/**
 * ZooKeeper servers of Apache's and of ours that are started from the same zoo.cfg, each on a loopback address of its
 * own: what a file says must come to the same, whoever reads it.
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { apacheRuntime } from '../../../src/cluster/runtime/apache/runtime.js';
import { fourLetterWord } from '../../../src/observe/four-letter.js';
import { loadZooConfig, systemProperties } from '../../../src/config/zoo.js';
import { createLiveHost } from '../../../src/host/live/index.js';
import { startQuorumPeer } from '../../../src/zookeeper/quorum-peer.js';
import { nextNetwork } from '../../network.js';
import { eventually, jar, startRole } from '../apache.js';
import type { Make } from './ensemble.js';

/** What ZooKeeper's AdminServer is made of comes with Hadoop's jars. */
const JETTY = ['jetty-server', 'jetty-servlet', 'jetty-security', 'jetty-http', 'jetty-io', 'jetty-util-9'];
const WEB = [...JETTY, 'jetty-util-ajax', 'javax.servlet-api', 'jackson-databind', 'jackson-core-2', 'jackson-ann'];

export class ZooServers {
  readonly directory = mkdtempSync(join(tmpdir(), 'halab-zoo-'));
  readonly #network = nextNetwork();
  readonly #running = new Map<
    number,
    { stop(): Promise<void>; output(): string; signal?(signal: NodeJS.Signals): void }
  >();

  host(sid: number): string {
    return `${this.#network}.${sid}`;
  }

  /** `sids`: all servers of the ensemble, or none. `{host}` in a line is the server's own address. */
  async start(
    sid: number,
    make: Make,
    {
      lines = [],
      sids = [],
      flags = [],
    }: { lines?: readonly string[]; sids?: readonly number[]; flags?: readonly string[] },
  ): Promise<void> {
    const home = join(this.directory, String(sid));
    mkdirSync(join(home, 'data'), { recursive: true });
    if (sids.length > 0) writeFileSync(join(home, 'data', 'myid'), `${sid}\n`);
    const file = join(home, 'zoo.cfg');
    const text = [
      `dataDir=${home}/data`,
      'clientPort=2181',
      'clientPortAddress={host}',
      'tickTime=500',
      'initLimit=20',
      'syncLimit=10',
      'admin.serverAddress={host}',
      ...sids.map((one) => `server.${one}=${this.host(one)}:2888:3888`),
      ...lines,
    ];
    writeFileSync(file, `${text.join('\n').replaceAll('{host}', this.host(sid))}\n`);
    const properties = flags.map((flag) => flag.replaceAll('{host}', this.host(sid)));
    this.#running.set(sid, make === 'ours' ? await this.#ours(sid, file, properties) : this.#theirs(file, properties));
  }

  async #ours(sid: number, file: string, flags: readonly string[]) {
    const log: string[] = [];
    const { config, warnings } = loadZooConfig(file, {
      properties: systemProperties({ SERVER_JVMFLAGS: flags.map((flag) => `-D${flag}`).join(' ') }),
    });
    log.push(...warnings);
    const host = createLiveHost({
      id: `zk${sid}`,
      address: this.host(sid),
      logLevel: 'debug',
      logStream: { write: (text) => log.push(text) },
    });
    const peer = await startQuorumPeer(host, config);
    return { stop: () => peer.stop(), output: () => log.join('') };
  }

  #theirs(file: string, flags: readonly string[]) {
    const server = startRole(apacheRuntime, 'zookeeper', [file], {
      extra: WEB.map((name) => jar('hadoop', name)),
      properties: Object.fromEntries(flags.map((flag) => flag.split(/=(.*)/s) as [string, string])),
    });
    return {
      output: () => server.output(),
      signal: (signal: NodeJS.Signals) => server.kill(signal),
      async stop() {
        server.kill();
        await server.exited;
      },
    };
  }

  /** One of Apache's stands still while this is done. */
  async frozen<T>(sid: number, meanwhile: () => Promise<T>): Promise<T> {
    const server = this.#running.get(sid)!;
    server.signal!('SIGSTOP');
    try {
      return await meanwhile();
    } finally {
      server.signal!('SIGCONT');
    }
  }

  output(sid: number): string {
    return this.#running.get(sid)?.output() ?? '';
  }

  /** `leader`, `standalone`, ...; undefined while it does not serve. */
  async mode(sid: number): Promise<string | undefined> {
    return /^Mode: (\w+)/m.exec(await this.word(sid, 'srvr'))?.[1];
  }

  /** The answer to a four-letter word; empty while nobody answers. */
  word(sid: number, word: string): Promise<string> {
    const at = { host: this.host(sid), port: 2181 };
    return fourLetterWord(createLiveHost({ id: 'asker' }), word, at, 2000).catch(() => '');
  }

  /** Waits until all these serve; returns which one leads, or stands alone. */
  serving(...sids: number[]): Promise<number> {
    return eventually(`servers ${sids.join(', ')} serving`, async () => {
      const modes = await Promise.all(sids.map((sid) => this.mode(sid)));
      if (modes.includes(undefined)) return undefined;
      return sids.find((_, index) => modes[index] === 'leader' || modes[index] === 'standalone');
    }).catch((error: unknown) => {
      throw new Error(`${String(error)}\n${sids.map((sid) => this.output(sid).slice(-6000)).join('\n')}`);
    });
  }

  async stop(...sids: number[]): Promise<void> {
    for (const sid of sids) {
      await this.#running.get(sid)?.stop();
      this.#running.delete(sid);
    }
  }

  async stopAll(): Promise<void> {
    await this.stop(...this.#running.keys());
    rmSync(this.directory, { recursive: true, force: true });
  }
}
