/** A real cluster as a source. It is polled at a fixed rate, whatever the user does on the screen. */
import { messageOf } from '../../base/errors.js';
import type { Inspection } from '../../cluster/inspect/inspection.js';
import { readTree } from '../../cluster/inspect/znode-tree.js';
import { electionPaths } from '../../observe/election-reader.js';
import type { ClusterWatcher, EndpointStatus, WatchedStatus } from '../../observe/watch/watcher.js';
import type { Entry } from '../../recorder/entry.js';
import { foldEntries, foldProbe, newHistory, withoutRunningFailover, type History } from '../history/history.js';
import { emptyStatus } from '../history/status.js';
import type { Scene, Suspension } from '../scene.js';
import type { ViewName } from '../state.js';
import { Transitions } from './cluster-transitions.js';
import type { Source } from './source.js';

const MAX_TIMEOUT_MS = 5000;
const CLOSE_MS = 500;
const NOT_READ = { problem: 'not read from a real cluster' };

export class ClusterSource implements Source {
  /** Receives the entries of each poll, and the history that includes them. */
  onPoll: (entries: readonly Entry[], history: History) => void = () => {};
  readonly #watcher: ClusterWatcher;
  readonly #pollMs: number;
  readonly #transitions: Transitions;
  #history: History;
  #endpoints: readonly EndpointStatus[];
  #inspection: Inspection = { atMs: 0, sessions: NOT_READ, journals: NOT_READ };
  #view: ViewName = 'Overview';
  #nextPollMs = 0;
  #polling: Promise<unknown> | undefined;
  #timer: NodeJS.Timeout | undefined;
  #isStopped = false;
  #suspensions: readonly Suspension[] = [];
  #onChange: (() => void) | undefined;

  constructor(watcher: ClusterWatcher, pollMs: number) {
    const { map, dir } = watcher.target;
    this.#watcher = watcher;
    this.#pollMs = pollMs;
    this.#endpoints = watcher.endpoints;
    this.#transitions = new Transitions(map);
    this.#history = newHistory(
      map,
      emptyStatus(map, { name: map.name, dir, startedAt: undefined, profile: 'production' }),
      1000,
    );
  }

  start(onChange: () => void): void {
    this.#onChange = onChange;
    const round = async (): Promise<void> => {
      this.#polling = this.poll();
      await this.#polling;
      if (this.#isStopped) return;
      onChange();
      this.start(onChange);
    };
    this.#timer = setTimeout(round, Math.max(0, this.#nextPollMs - performance.now()));
  }

  async poll(): Promise<WatchedStatus> {
    this.#nextPollMs = performance.now() + this.#pollMs;
    const timeoutMs = Math.min(this.#pollMs, MAX_TIMEOUT_MS);
    const status = await this.#watcher.poll(timeoutMs);
    const entries = this.#transitions.next(status);
    this.#endpoints = status.endpoints;
    this.#history = foldProbe(foldEntries(this.#history, entries), status, []);
    this.onPoll(entries, this.#history);
    const showsZnodes = this.#view === 'Znodes' || this.#view === 'ZKFC';
    const znodes = showsZnodes ? { znodes: await this.#znodes(timeoutMs) } : {};
    this.#inspection = { atMs: status.probedAt, sessions: NOT_READ, journals: NOT_READ, ...znodes };
    return status;
  }

  /** The election's znodes and their ancestors. The rest of the tree belongs to other applications. */
  #znodes(timeoutMs: number): Promise<NonNullable<Inspection['znodes']>> {
    const paths = electionPaths(this.#watcher.target.map.electionZnode);
    return this.#watcher
      .withSession(timeoutMs, async (server, client) => ({ server, root: await readTree(client, paths, 0) }))
      .catch((error: unknown) => ({ problem: messageOf(error) }));
  }

  scene(view: ViewName): Scene {
    this.#view = view;
    const watched = { endpoints: this.#endpoints, pollMs: this.#pollMs };
    return {
      history: this.#history,
      nowMs: Date.now(),
      watched,
      inspection: this.#inspection,
      logs: [],
      suspensions: this.#suspensions,
    };
  }

  async suspend(): Promise<() => void> {
    await this.#polling;
    clearTimeout(this.#timer);
    // The session would expire. The next poll opens another.
    await this.#watcher.withSession(CLOSE_MS, (_, client) => client.close()).catch(() => {});
    const fromMs = Date.now();
    return () => {
      this.#suspensions = [...this.#suspensions, { fromMs, toMs: Date.now() }];
      this.#history = withoutRunningFailover(this.#history);
      if (this.#onChange !== undefined) this.start(this.#onChange);
    };
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    clearTimeout(this.#timer);
    await this.#polling;
    await this.#watcher.close();
  }
}
