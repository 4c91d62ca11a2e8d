/** The clients of a drill that write files with bytes, through whatever happens to NameNodes and DataNodes. */
import { mappedRoles } from '../../base/cluster-map.js';
import type { Arena } from '../../arena/arena.js';
import { callsOver } from '../../hdfs-client/call.js';
import { dfsClientFor, type DfsClient } from '../../hdfs-client/dfs-client.js';
import { FailoverProxyShell } from '../../hdfs-client/failover-proxy-shell.js';
import type { FilesWorkload } from '../file/drill.js';
import { judgedAck, type JudgedAck } from '../../workload/durable.js';
import { judgeFiles, writeFiles, type FileFinding, type WrittenFile } from '../../workload/files.js';
import { nameNodesOf, PATIENT } from '../../workload/writer.js';
import type { ClientsOptions } from './workload.js';

const CLIENT = 'client-3';
/** Leases are recovered and blocks copied within this time, or it is a finding. */
const JUDGE_LIMIT_MS = 60_000;

export class FilesClient {
  /** Each success, with its time on the wall clock and the file's length. */
  readonly #acks: { readonly atMs: number; readonly path: string; readonly bytes: number }[] = [];
  /** What is left of each file that has lost bytes. It is complete after `judge`. */
  readonly #keptBytes = new Map<string, number>();
  failed = 0;
  /** What is wrong although no acknowledged byte is lost. It is complete after `judge`. */
  readonly flaws: { readonly check: FileFinding; readonly message: string }[] = [];
  readonly #arena: Arena;
  readonly #workload: FilesWorkload;
  readonly #directory: string;
  readonly #options: ClientsOptions;
  readonly #proxy: FailoverProxyShell;
  readonly #client: DfsClient;
  readonly #files: WrittenFile[] = [];
  #lanes: Promise<void>[] = [];
  #over = false;

  constructor(arena: Arena, workload: FilesWorkload, directory: string, options: ClientsOptions) {
    this.#arena = arena;
    this.#workload = workload;
    this.#directory = directory;
    this.#options = options;
    const host = arena.client(CLIENT);
    const { user, conf } = options;
    this.#proxy = new FailoverProxyShell(host, nameNodesOf(arena.map), { ...PATIENT, user });
    this.#client = dfsClientFor(host, conf, { user, call: callsOver(this.#proxy) });
  }

  get acks(): readonly JudgedAck[] {
    return this.#acks.map(({ atMs, path, bytes }) => judgedAck(atMs, bytes > (this.#keptBytes.get(path) ?? bytes)));
  }

  async begin(): Promise<void> {
    const { lanes, everyMs, pieces, bytes } = this.#workload;
    const { onOperation } = this.#options;
    const host = this.#arena.client(CLIENT);
    await this.#proxy.call('mkdirs', { src: this.#directory, masked: { perm: 0o755 }, createParent: true });
    for (let lane = 0; lane < lanes; lane++)
      this.#lanes.push(
        writeFiles(host, this.#client, this.#files, {
          directory: `${this.#directory}`,
          pauseMs: everyMs,
          pieceBytes: bytes,
          pieces,
          revisits: 0.3,
          working: () => !this.#over,
          over: () => this.#over,
          onWrong: (message) => void this.flaws.push({ check: 'ReadsWhatWasWritten', message }),
          onTold: (path, what, tookMs, error) => {
            const atMs = host.clock.wallMs();
            const bytes = this.#files.findLast((file) => file.path === path)?.acknowledged ?? 0;
            if (what === 'acknowledged') this.#acks.push({ atMs, path, bytes });
            else this.failed++;
            const told = error === undefined ? {} : { error };
            onOperation(CLIENT, { operation: 'write', path, tookMs, outcome: what, retries: 0, ...told }, atMs);
          },
        }),
      );
  }

  /** Begins no further file. Those under way can be closed only when the cluster serves, so `judge` waits for them. */
  stop(): void {
    this.#over = true;
  }

  /** The acknowledged data that cannot be read, in words. The cluster must serve. */
  async judge(): Promise<readonly string[]> {
    await Promise.all(this.#lanes);
    const [{ conf, repairGraceMs = 0 }, { map }] = [this.#options, this.#arena];
    const dataNodes = mappedRoles(map).filter(({ kind }) => kind === 'datanode').length;
    const lost: string[] = [];
    await judgeFiles(
      this.#arena.client(CLIENT),
      this.#client,
      this.#files,
      {
        replication: Math.min(dataNodes, conf.getInt('dfs.replication')),
        limitMs: JUDGE_LIMIT_MS + repairGraceMs,
        recovers: true,
      },
      (check, message, isLost, { path, bytes }) => {
        if (!isLost) return void this.flaws.push({ check, message });
        lost.push(message);
        this.#keptBytes.set(path, bytes);
      },
    );
    return lost;
  }

  async close(): Promise<void> {
    this.#over = true;
    this.#client.close();
    this.#proxy.close();
  }
}
