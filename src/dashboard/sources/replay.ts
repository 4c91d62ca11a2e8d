/** A recording as a source: the scene at any moment of the run, played forwards or stepped backwards. */
import type { ClusterMap } from '../../base/cluster-map.js';
import type { FileDamage } from '../../base/file-damage.js';
import { partitionPoint } from '../../base/partition-point.js';
import { zxidText } from '../../base/zxid.js';
import type { Entry } from '../../recorder/entry.js';
import { isWatch, verdictWord } from '../../report/outcome.js';
import type { RunResult } from '../../report/result.js';
import { type DrillView, stepsOf } from '../drill-view.js';
import { isMajor } from '../history/feed.js';
import { newHistory } from '../history/history.js';
import type { ServiceObservation } from '../history/outages.js';
import { emptyStatus } from '../history/status.js';
import type { Scene } from '../scene.js';
import type { Play } from '../state.js';
import { Checkpoints } from './checkpoints.js';
import type { Source } from './source.js';

const SPEEDS = [0.0625, 0.125, 0.25, 0.5, 1, 2, 4, 8, 16, 32, 64];
const LANE_STEPS_MS = [50, 100, 200, 500, 1000, 2000, 5000, 10_000, 30_000];
const LANE_COLUMNS = 70;

export interface Recorded {
  /** That of its recording, if it has one. */
  readonly state?: string;
  readonly result: RunResult;
  readonly entries: readonly Entry[];
  readonly damage?: readonly FileDamage[];
}

function mapOf({ drill, hosts, outages }: RunResult, entries: readonly Entry[]): ClusterMap {
  const [journal = ''] = entries.flatMap((entry) =>
    entry.kind === 'event' && 'journal' in entry.event ? entry.event.journal : [],
  );
  const mapped = hosts.map(({ name, roles }) => ({
    name,
    address: '',
    roles: roles.flatMap(({ id, kind }) => {
      const sid = kind === 'zookeeper' ? { sid: Number(id.replace(/\D/g, '')) } : {};
      return kind === 'client' ? [] : [{ id, kind, host: name, address: '', ports: [0], ...sid }];
    }),
  }));
  const automaticFailover = entries.some(
    (entry) => entry.role.includes('zkfc') && (entry.kind !== 'state' || entry.state !== 'stopped'),
  );
  const nameservice = outages?.[0]?.nameservice ?? journal;
  return { name: drill, nameservice, journal, electionZnode: '', automaticFailover, hosts: mapped };
}

/** An older recording has stored only its longest outage, and no cause. */
function observedIn({ outages, client, startedAtMs }: RunResult, nameservice: string): readonly ServiceObservation[] {
  if (outages !== undefined || client === undefined) return outages ?? [];
  if (client.outageOpen === true || (client.zooKeeper !== undefined && client.hdfs === undefined)) return [];
  const startMs = startedAtMs + client.longestOutageAtMs;
  return [{ nameservice, startMs, durationMs: client.longestOutageMs, durationFrom: 'writer', isOver: true }];
}

/** A recording does not name the first lock's session. It is the last one that ended before the lock was next taken. */
function withLockSession(entries: readonly Entry[]): readonly Entry[] {
  let session: string | undefined;
  for (const entry of entries) {
    if (entry.kind !== 'event') continue;
    const { event } = entry;
    if (event.type === 'LockCreated') break;
    if (event.type === 'SessionExpired' || event.type === 'SessionClosed') session = zxidText(event.session);
  }
  const position = session === undefined ? {} : { session };
  return entries.map((entry) =>
    entry.kind === 'state' && entry.state === 'holds lock' ? { ...entry, position } : entry,
  );
}

/** How many of the entries, which are in time order, have happened by `atMs`. */
const countUntil = (entries: readonly Entry[], atMs: number): number =>
  partitionPoint(entries, ({ wallMs }) => wallMs <= atMs);

export class ReplaySource implements Source {
  readonly #result: RunResult;
  readonly #verdict: DrillView['verdict'];
  readonly #entries: readonly Entry[];
  readonly #steps: readonly Extract<Entry, { kind: 'step' }>[];
  readonly #logs: readonly Extract<Entry, { kind: 'log' }>[];
  readonly #observed: readonly ServiceObservation[];
  readonly #damage: readonly FileDamage[];
  readonly #fromMs: number;
  /** The first moment at which the roles' states are known. */
  readonly #firstMs: number;
  readonly #toMs: number;
  readonly #checkpoints: Checkpoints;
  #atMs: number;
  #speed: number;
  /** The real time at which `#atMs` was reached; undefined while paused. */
  #playingSinceMs: number | undefined;

  constructor({ result, entries, state, damage = [] }: Recorded, speed = 1) {
    const { drill: name, profile, startedAtMs, durationMs } = result;
    this.#result = result;
    this.#verdict = verdictWord(result, state) === 'unfinished' ? 'gone' : result.verdict;
    this.#entries = withLockSession(entries);
    this.#steps = entries.filter((entry) => entry.kind === 'step');
    this.#logs = entries.filter((entry) => entry.kind === 'log');
    this.#fromMs = startedAtMs;
    this.#firstMs = Math.max(entries.find(({ kind }) => kind === 'state')?.wallMs ?? 0, startedAtMs);
    this.#atMs = this.#firstMs;
    this.#toMs = Math.max(entries.at(-1)?.wallMs ?? 0, startedAtMs + durationMs);
    this.#speed = speed;
    const map = mapOf(result, entries);
    this.#observed = observedIn(result, map.nameservice);
    this.#damage = damage;
    const leastMs = (this.#toMs - startedAtMs) / LANE_COLUMNS;
    const stepMs = LANE_STEPS_MS.find((each) => each >= leastMs) ?? Math.ceil(leastMs / 60_000) * 60_000;
    const empty = newHistory(map, emptyStatus(map, { name, dir: '', startedAt: startedAtMs, profile }), stepMs, true);
    this.#checkpoints = new Checkpoints(this.#entries, empty);
  }

  start(): void {
    if (this.#atMs < this.#toMs) this.#playingSinceMs = Date.now();
  }

  async suspend(): Promise<() => void> {
    this.#advance();
    if (this.#playingSinceMs === undefined) return () => {};
    this.#playingSinceMs = undefined;
    return () => this.start();
  }

  async stop(): Promise<void> {}

  play(play: Play): void {
    this.#advance();
    const atMs = this.#atMs;
    if (play === 'faster') this.#speed = SPEEDS.find((each) => each > this.#speed) ?? this.#speed;
    else if (play === 'slower') this.#speed = SPEEDS.findLast((each) => each < this.#speed) ?? this.#speed;
    else if (play === 'toggle') {
      if (atMs >= this.#toMs) this.#atMs = this.#firstMs;
      this.#playingSinceMs = this.#playingSinceMs === undefined ? Date.now() : undefined;
    } else if (play === 'forward')
      this.seek(this.#entries.find((entry) => entry.wallMs > atMs && isMajor(entry))?.wallMs ?? this.#toMs);
    else if (play === 'back')
      this.seek(this.#entries.findLast((entry) => entry.wallMs < atMs && isMajor(entry))?.wallMs ?? this.#fromMs);
    else this.seek(play === 'start' ? this.#fromMs : this.#toMs);
  }

  /** Goes to that moment and pauses. */
  seek(atMs: number): void {
    this.#atMs = Math.max(this.#firstMs, Math.min(atMs, this.#toMs));
    this.#playingSinceMs = undefined;
  }

  scene(): Scene {
    this.#advance();
    const nowMs = this.#atMs;
    const { id: run, title, plan, steps, failovers, client } = this.#result;
    const past = <T extends Entry>(some: readonly T[]): readonly T[] => some.slice(0, countUntil(some, nowMs));
    const latest = new Map(past(this.#steps).map((entry) => [entry.index, entry]));
    const incident = this.#result.source === 'logs' ? title : undefined;
    const isPolled = isWatch(this.#result);
    const paused = this.#playingSinceMs === undefined;
    return {
      history: this.#checkpoints.after(countUntil(this.#entries, nowMs)),
      nowMs,
      observed: this.#observed.filter(({ startMs, durationMs }) => Math.min(startMs + durationMs, this.#toMs) <= nowMs),
      damage: this.#damage,
      replay: {
        run,
        fromMs: this.#fromMs,
        toMs: this.#toMs,
        paused,
        speed: this.#speed,
        failovers,
        client,
        incident,
        isPolled,
      },
      drill:
        incident !== undefined || isPolled
          ? undefined
          : {
              title,
              steps: stepsOf(plan ?? steps.map(({ text }) => text), [...latest.values()]),
              verdict: nowMs >= this.#toMs ? this.#verdict : undefined,
            },
      logs: past(this.#logs).slice(-2000),
    };
  }

  #advance(): void {
    if (this.#playingSinceMs === undefined) return;
    const nowMs = Date.now();
    this.#atMs = Math.min(this.#atMs + (nowMs - this.#playingSinceMs) * this.#speed, this.#toMs);
    this.#playingSinceMs = this.#atMs < this.#toMs ? nowMs : undefined;
  }
}
