/** Follows the log of a role that is one of Apache's daemons, and returns it as events. */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { ClusterMap, MappedRole } from '../../../base/cluster-map.js';
import type { StampedEvent } from '../../../base/events.js';
import type { OnDamage } from '../../../base/file-damage.js';
import { LineTail } from '../../../host/live/line-tail.js';
import { storedSummary, summarize, type Summarized, type Summary } from '../../../host/live/summary.js';
import { DaemonLog, HEADER } from '../../../logs/events/daemon-log.js';
import type { LaunchSettings } from '../../../logs/events/translator.js';
import { jvmDir, LAUNCH_SETTINGS } from '../../state/state-dir.js';
import { readStateFile } from '../../state/state-file.js';
import { summarizedLog } from './log-summary.js';

const CHUNK_BYTES = 1024 * 1024;
/** The offset of every time zone is a multiple of this. */
const ZONE_STEP_MS = 15 * 60_000;
const MAX_ZONE_MS = 14 * 3_600_000;
/** How long after its timestamp a record may have reached the file. */
const WRITE_LAG_MS = 10_000;
/** A summary keeps enough records of each kind to be complete for this long. */
const RECENT_MS = 1000;
const TIMESTAMP_CHARS = '2026-01-31 12:00:00,000'.length;

export class ApacheEvents {
  readonly #id: string;
  readonly #file: Summarized;
  readonly #sinceMs: number;
  #tail: LineTail | undefined;
  readonly #log: DaemonLog;
  /** The last segment in progress, by journal directory. */
  readonly #segments = new Map<string, { changedMs?: number; name?: string }>();
  #zoneMs: number | undefined;

  /** Without `sinceMs`, older events are thinned out to the last ones of each kind. */
  constructor(dir: string, map: ClusterMap, role: MappedRole, sinceMs = Infinity, onDamage?: OnDamage) {
    this.#id = role.id;
    this.#file = { ...summarizedLog(dir, role), onDamage };
    this.#sinceMs = sinceMs;
    this.#log = new DaemonLog({
      role,
      map,
      settings: () =>
        (readStateFile(join(jvmDir(dir, role.host, role.id), LAUNCH_SETTINGS), 1) ?? {}) as LaunchSettings,
      onJournal: (directory) => void this.#segments.set(directory, this.#segments.get(directory) ?? {}),
    });
  }

  /** The events since the last call. The first call returns the earlier ones too. */
  read(): readonly StampedEvent[] {
    return [...this.#logged(), ...[...this.#segments.keys()].flatMap((directory) => this.#started(directory))];
  }

  #logged(): readonly StampedEvent[] {
    const chunks: (readonly StampedEvent[])[] = [];
    if (this.#tail === undefined) {
      const { lines, tail } = this.#sinceMs < Date.now() - RECENT_MS ? this.#retained() : summarize(this.#file);
      this.#tail = tail;
      chunks.push(this.#log.add(lines, tail.unreadBytes() === 0));
    }
    for (let lines = this.#tail.read(CHUNK_BYTES); lines.length > 0; lines = this.#tail.read(CHUNK_BYTES))
      chunks.push(this.#log.add(lines, this.#tail.leftBytes === 0));
    const { lastMs } = this.#log;
    if (chunks.length === 0 || lastMs === undefined) return [];
    const zoneMs = this.#zoneAt(lastMs);
    return chunks.flat().map((event) => ({ ...event, wallMs: event.wallMs - zoneMs }));
  }

  /** All that rotation has kept, after the part of the summary that precedes it. The translator needs that part. */
  #retained(): Summary {
    const tail = new LineTail(this.#file.path, [], this.#file.onDamage);
    const retained = tail.readLast(() => false);
    const first = retained.find((line) => HEADER.test(line))?.slice(0, TIMESTAMP_CHARS) ?? '';
    const { lines } = storedSummary(this.#file);
    const end = lines.findIndex((line) => HEADER.test(line) && line >= first);
    return { lines: [...lines.slice(0, end < 0 ? undefined : end), ...retained], tail };
  }

  /**
   * Timestamps have no zone, and the JVM's can differ from this process's. The file's modification time shows it,
   * unless the file was copied.
   */
  #zoneAt(lastMs: number): number {
    const aheadMs = lastMs - (statSync(this.#file.path, { throwIfNoEntry: false })?.mtimeMs ?? Number.NaN);
    const zoneMs = Math.round(aheadMs / ZONE_STEP_MS) * ZONE_STEP_MS;
    if (Math.abs(aheadMs - zoneMs) < WRITE_LAG_MS && Math.abs(zoneMs) <= MAX_ZONE_MS) this.#zoneMs = zoneMs;
    return this.#zoneMs ?? -60_000 * new Date(lastMs).getTimezoneOffset();
  }

  /** A JournalNode does not log the start of a segment, so its directory is polled. */
  #started(directory: string): readonly StampedEvent[] {
    const current = join(directory, 'current');
    const known = this.#segments.get(directory) ?? {};
    const epochIn = (name: string): bigint => BigInt(readFileSync(join(current, name), 'utf8'));
    try {
      const changedMs = statSync(current).mtimeMs;
      // Two changes within one tick of the file system's clock have the same time.
      if (changedMs === known.changedMs && Date.now() - changedMs > 1000) return [];
      known.changedMs = changedMs;
      const name = readdirSync(current)
        .filter((each) => /^edits_inprogress_\d+$/.test(each))
        .sort()
        .at(-1);
      if (name === undefined || name === known.name) return [];
      known.name = name;
      const epoch = epochIn('last-writer-epoch');
      // A recovery downloads a segment under the same name, before the new writer has started one.
      if (epoch !== epochIn('last-promised-epoch')) return [];
      const wallMs = Math.floor(statSync(join(current, name)).birthtimeMs || changedMs);
      const firstTxid = BigInt(name.slice(name.lastIndexOf('_') + 1));
      return [{ type: 'SegmentStarted', journal: basename(directory), epoch, firstTxid, role: this.#id, wallMs }];
    } catch {
      // The journal is not formatted, or a fault has wiped or damaged it.
      return [];
    }
  }
}
