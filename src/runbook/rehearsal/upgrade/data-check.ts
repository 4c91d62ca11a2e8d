/** DataCheck stores the sample data, notes the whole namespace, and compares it later. */
import type { Arena } from '../../../arena/arena.js';
import { durationText } from '../../../base/duration.js';
import { LabError } from '../../../base/errors.js';
import { compareVersions } from '../../../config/runtimes.js';
import { callsOver } from '../../../hdfs-client/call.js';
import { type DfsClient, dfsClientFor } from '../../../hdfs-client/dfs-client.js';
import { FailoverProxyShell } from '../../../hdfs-client/failover-proxy-shell.js';
import { listDirectory } from '../../../hdfs-client/list-directory.js';
import { sleep, type Timer } from '../../../host/host.js';
import { nameNodesOf, READ_BACK } from '../../../workload/writer.js';
import { contentText, differencesOf, type Namespace, readNamespace } from './namespace.js';
import { DATA_KINDS, type DataKind, type DataResult, type Difference } from './report.js';
import { changeSamples, openFileIn, storeSamples, truncatedFileIn } from './sample-data.js';

const CLIENT = 'client-upgrade';
const CLOSE_LIMIT_MS = 120_000;
/** A new request would interrupt a recovery that is under way. */
const RECOVERY_RETRY_MS = 15_000;
const POLL_MS = 250;
const RENEWAL_MS = 30_000;
const UNLOGGED_TIMES =
  'Hadoop before 3.3 does not log them. They change at a failover, and a newer release replays them as 1970.';

export interface DataCheckOptions {
  /** The version of the old release. */
  readonly version: string;
  /** The superuser. */
  readonly user: string;
  /** A new directory for the samples. */
  readonly root: string;
  /** The directory of the rehearsal's writer, which is not compared. */
  readonly except: string;
}

export class DataCheck {
  readonly #arena: Arena;
  readonly #options: DataCheckOptions;
  readonly #refused = new Map<DataKind, string>();
  /** The flushed content of each open file. */
  readonly #flushed = new Map<string, string | undefined>();
  readonly #differences = new Map<string, Difference>();
  readonly #leases: Timer[] = [];
  #before: Namespace = new Map();
  #notedOpen: readonly string[] = [];
  #isComplete = false;

  constructor(arena: Arena, options: DataCheckOptions) {
    this.#arena = arena;
    this.#options = options;
    if (compareVersions(options.version, '3.3') < 0) this.#refused.set('snapshot-times', UNLOGGED_TIMES);
  }

  get differences(): readonly Difference[] {
    return [...this.#differences.values()];
  }

  get comparedPaths(): number {
    return this.#isComplete || this.#differences.size > 0 ? this.#before.size : 0;
  }

  get results(): readonly DataResult[] {
    return DATA_KINDS.map((kind): DataResult => {
      if (this.differences.some((each) => each.kind === kind)) return { kind, result: 'changed' };
      const reason = this.#refused.get(kind);
      if (reason !== undefined) return { kind, result: 'not-stored', reason };
      return { kind, result: this.#isComplete ? 'kept' : 'not-compared' };
    });
  }

  /** Stores one set of samples in the directory `name`. */
  store(name: string): Promise<void> {
    const root = `${this.#options.root}/${name}`;
    return this.withClient(async (client) => {
      for (const [kind, reason] of await storeSamples(client, root)) this.#refused.set(kind, reason);
      const noSnapshots = this.#refused.get('snapshots');
      if (noSnapshots !== undefined) this.#refused.set('snapshot-times', noSnapshots);
      this.#flushed.set(openFileIn(root), await contentText(client, openFileIn(root)));
      // An expired lease would close the open file. During an outage, the next renewal is early enough.
      const { clientName } = client;
      const renew = (): void => void this.withClient(({ call }) => call('renewLease', { clientName })).catch(() => {});
      this.#leases.push(this.#arena.clock.every(RENEWAL_MS, renew));
    });
  }

  /** Deletes, overwrites, renames and truncates files of that set. */
  change(name: string): Promise<void> {
    const root = `${this.#options.root}/${name}`;
    return this.withClient(async (client) => {
      await changeSamples(client, root, [...this.#refused.keys()]);
      if (!(await this.#isClosed(client, truncatedFileIn(root), CLOSE_LIMIT_MS)))
        throw new LabError('NOT_READY', `the truncation did not complete within ${durationText(CLOSE_LIMIT_MS)}`);
    });
  }

  /** Notes the state that `compare` expects. Resolves with the number of paths. */
  async note(): Promise<number> {
    this.#before = await this.#read();
    this.#notedOpen = [...this.#flushed.keys()];
    return this.#before.size;
  }

  async compare(): Promise<void> {
    for (const each of differencesOf(this.#before, await this.#read()))
      this.#differences.set(`${each.kind} ${each.path}`, each);
  }

  /** Ends the comparison. After a DataNode's restart, an open file can be read only once its lease is recovered. */
  recoverOpenFiles(): Promise<void> {
    return this.withClient(async (client) => {
      const recover = async (path: string): Promise<void> => {
        const before = this.#flushed.get(path);
        const after = (await this.#isRecovered(client, path)) ? await contentText(client, path) : 'not recoverable';
        if (after !== before) this.#differences.set(`flushed ${path}`, { kind: 'open-files', path, before, after });
      };
      // One that is missing is a difference already.
      const present = this.#notedOpen.filter((path) => !this.#differences.has(`files ${path}`));
      await Promise.all(present.map(recover));
      this.#isComplete = true;
    });
  }

  /** The names in a directory. */
  async namesIn(directory: string): Promise<ReadonlySet<string>> {
    const listed = await this.withClient(({ call }) => listDirectory((page) => call('getListing', page), directory));
    return new Set(listed?.map(({ path }) => path.toString('utf8')));
  }

  close(): void {
    for (const timer of this.#leases) timer.cancel();
  }

  /** The client knows only the active NameNode, because an observer would answer reads from an older state. */
  async withClient<T>(work: (client: DfsClient) => Promise<T>): Promise<T> {
    const arena = this.#arena;
    const { user } = this.#options;
    const host = arena.client(CLIENT);
    const { active } = await arena.observe();
    const nameNodes = nameNodesOf(arena.map).filter(({ id }) => active === undefined || id === active);
    const conf = await arena.configuration();
    const proxy = new FailoverProxyShell(host, nameNodes, { ...READ_BACK, user });
    const client = dfsClientFor(host, conf, { user, call: callsOver(proxy) });
    try {
      return await work(client);
    } finally {
      client.close();
      proxy.close();
    }
  }

  #read(): Promise<Namespace> {
    const { root: contentBelow, except } = this.#options;
    const without = [...this.#refused.keys()];
    return this.withClient((client) => readNamespace(client, { except, contentBelow, without }));
  }

  async #isRecovered(client: DfsClient, src: string): Promise<boolean> {
    for (let waitedMs = 0; waitedMs < CLOSE_LIMIT_MS; waitedMs += RECOVERY_RETRY_MS) {
      await client.call('recoverLease', { src, clientName: client.clientName });
      if (await this.#isClosed(client, src, RECOVERY_RETRY_MS)) return true;
    }
    return false;
  }

  async #isClosed({ call }: DfsClient, src: string, limitMs: number): Promise<boolean> {
    const { clock } = this.#arena;
    for (const untilMs = clock.nowMs() + limitMs; clock.nowMs() < untilMs; await sleep(clock, POLL_MS))
      if ((await call('isFileClosed', { src })).result) return true;
    return false;
  }
}
