/**
 * A recording that is being written: a directory a run, with `run.json` and the entries in a store of their own. What
 * is told is gathered for a moment and written behind the run's back; whatever the disk does, the run goes on, and is
 * told once.
 */
import { existsSync } from 'node:fs';
import { chmod, mkdir } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { messageOf } from '../base/errors.js';
import type { FaultInForce } from '../base/fault.js';
import { diskError, systemCode } from '../host/live/errors.js';
import { makeDirectory } from '../host/live/make-directory.js';
import { processStartTicks } from '../host/live/lock-file.js';
import { openLevelStore } from '../host/live/store.js';
import type { Store, StoreOperation } from '../host/live/store.js';
import { entryKey, entryValue } from './codec.js';
import type { Entry } from './entry.js';
import { Gatherer, RECORDING_LIMITS, type RecordingLimits } from './gather.js';
import { prune, RETENTION, type Retention } from './retention.js';
import { writeRunFile, type Progress, type RunFile, type RunMeta, type RunSummary } from './run-file.js';
import { replacedKeys } from '../base/replaced-keys.js';

export interface Recording {
  /** `20261125-164512-kill-active`; unique in its directory. */
  readonly id: string;
  /** The recording's own directory. */
  readonly dir: string;
  /** Costs no wait and never throws. */
  append(entry: Entry): void;
  /** The run is over: what was told is on disk when it resolves. Never rejects. */
  finish(result: RunSummary): Promise<void>;
  /** Without a `finish` before, the run is listed as unfinished. Never rejects; idempotent. */
  close(): Promise<void>;
}

export interface RecordingOptions {
  /** Directory of the lab that is broken. */
  readonly lab?: string;
  readonly labName?: string | undefined;
  readonly limits?: Partial<RecordingLimits>;
  readonly retention?: Retention;
  /** Called once, when the disk takes no more: the run continues, but its recording is incomplete. */
  readonly onTrouble?: (message: string) => void;
}

/**
 * `runsDir` holds one directory a run, and is made. The oldest runs go when there are too many. Rejects LabError
 * `DISK_FULL`, `DISK_FAILED` when it cannot even begin.
 */
export async function openRecording(
  runsDir: string,
  meta: RunMeta,
  options: RecordingOptions = {},
): Promise<Recording> {
  const recordedAtMs = Date.now();
  const retention = options.retention ?? RETENTION;
  const { id, dir } = await newRun(runsDir, idStem(meta, recordedAtMs));
  const startTicks = processStartTicks(process.pid);
  let file: RunFile = {
    format: 1,
    hidesSecrets: true,
    id,
    recordedAtMs,
    ...(options.lab === undefined ? {} : { lab: resolve(options.lab) }),
    ...(options.labName === undefined ? {} : { labName: options.labName }),
    meta: metaOf(meta),
    writer: { pid: process.pid, ...(startTicks === undefined ? {} : { startTicks }) },
    progress: { steps: [], faults: [] },
  };
  let store: Store;
  try {
    // In this order, entries without their run.json are a sign of damage.
    await writeRunFile(dir, file);
    store = await openLevelStore(entriesDir(dir), entriesDir(dir));
  } catch (error) {
    throw diskError(error, dir);
  }
  await prune(runsDir, retention);
  const writer = new Writer(store, dir, options, () => file);

  const save = async (changes: Partial<RunFile>): Promise<void> => {
    file = { ...file, ...changes };
    await writer.saveFile();
  };
  let closed: Promise<void> | undefined;
  return {
    id,
    dir,
    append(entry) {
      if (closed !== undefined) return;
      writer.append(entry);
      const progress = progressed(file.progress, entry);
      if (progress === file.progress) return;
      file = { ...file, progress };
      writer.fileChanged();
    },
    async finish(result) {
      await writer.drain();
      await save({ result, ...writer.account() });
    },
    close() {
      closed ??= (async () => {
        await writer.drain();
        if (file.result === undefined) await save(writer.account());
        await writer.close();
        await prune(runsDir, retention);
      })();
      return closed;
    },
  };
}

/** Nothing but what a RunMeta has: a whole result, which is one too, is not to be kept twice. */
function metaOf(meta: RunMeta): RunMeta {
  const { drill, title, mode, seed, profile, source, startedAtMs, hosts, lesson, repeat, plan, round } = meta;
  return {
    drill,
    title,
    mode,
    ...(seed === undefined ? {} : { seed }),
    profile,
    ...replacedKeys(meta.replacedByProfile),
    source,
    startedAtMs,
    hosts,
    lesson,
    repeat,
    ...(plan === undefined ? {} : { plan }),
    ...(round === undefined ? {} : { round }),
  };
}

export const entriesDir = (runDir: string): string => join(runDir, 'entries');

/** `20261125-164512-kill-active`, of a simulated run with its seed; in UTC. */
function idStem(meta: RunMeta, atMs: number): string {
  const [day, time] = new Date(atMs).toISOString().slice(0, 19).split('T') as [string, string];
  const drill = meta.drill.replace(/[^A-Za-z0-9_.-]+/g, '-').slice(0, 60);
  const seed = meta.seed === undefined ? [] : [`s${meta.seed}`];
  return [day.replaceAll('-', ''), time.replaceAll(':', ''), drill, ...seed].join('-');
}

/** Recordings contain the user's host names and configuration values. */
const PRIVATE = 0o700;

async function newRun(runsDir: string, stem: string): Promise<{ id: string; dir: string }> {
  try {
    const isNew = !existsSync(runsDir);
    makeDirectory(runsDir);
    if (isNew) await chmod(runsDir, PRIVATE);
    for (let n = 1; ; n++) {
      const id = n === 1 ? stem : `${stem}-${n}`;
      const dir = join(runsDir, id);
      try {
        await mkdir(dir, { mode: PRIVATE });
        return { id, dir };
      } catch (error) {
        if (systemCode(error) !== 'EEXIST' || n === 1000) throw error;
      }
    }
  } catch (error) {
    throw diskError(error, runsDir);
  }
}

/** The same object where this entry changes nothing of it. */
function progressed(progress: Progress, entry: Entry): Progress {
  if (entry.kind === 'step') {
    const { index, phase, text, wallMs } = entry;
    const steps = progress.steps.filter((step) => step.index !== index);
    return { ...progress, steps: [...steps, { index, phase, text, wallMs }].sort((a, b) => a.index - b.index) };
  }
  if (entry.kind !== 'fault') return progress;
  const others: readonly FaultInForce[] = progress.faults.filter(({ id }) => id !== entry.fault.id);
  return { ...progress, faults: entry.phase === 'begun' ? [...others, entry.fault] : others };
}

/** So long entries are gathered for a batch. */
const GATHER_MS = 200;

/** Writes behind the run's back, one batch at a time. */
class Writer {
  readonly #store: Store;
  readonly #dir: string;
  readonly #options: RecordingOptions;
  readonly #fileNow: () => RunFile;
  readonly #gatherer: Gatherer;
  #waiting: StoreOperation[] = [];
  #fileIsOld = false;
  #working: Promise<void> | undefined;
  /** Ends the pause before the next batch; undefined: there is none. */
  #hurry: (() => void) | undefined;
  #isDraining = false;
  #sequence = 0;
  #written = 0;
  #trouble: string | undefined;

  constructor(store: Store, dir: string, options: RecordingOptions, fileNow: () => RunFile) {
    this.#store = store;
    this.#dir = dir;
    this.#options = options;
    this.#fileNow = fileNow;
    this.#gatherer = new Gatherer({ ...RECORDING_LIMITS, ...options.limits });
  }

  append(entry: Entry): void {
    if (this.#trouble !== undefined) return;
    for (const kept of this.#gatherer.take(entry)) this.#put(kept);
    this.#work();
  }

  fileChanged(): void {
    this.#fileIsOld = true;
    this.#work();
  }

  account(): Pick<RunFile, 'entries' | 'omitted' | 'trouble'> {
    const trouble = this.#trouble === undefined ? {} : { trouble: this.#trouble };
    return { entries: this.#written, omitted: this.#gatherer.omitted, ...trouble };
  }

  async drain(): Promise<void> {
    this.#isDraining = true;
    this.#hurry?.();
    for (const kept of this.#gatherer.rest()) this.#put(kept);
    this.#work();
    while (this.#working !== undefined) await this.#working;
    this.#isDraining = false;
  }

  async saveFile(): Promise<void> {
    this.#fileIsOld = true;
    await this.drain();
  }

  async close(): Promise<void> {
    await this.#store.close().catch((error: unknown) => this.#fail(error));
  }

  #put(entry: Entry): void {
    const value = entryValue(entry);
    if (this.#gatherer.admits(entry, value.length))
      this.#waiting.push({ put: entryKey(entry.wallMs, this.#sequence++), value });
  }

  #work(): void {
    if (this.#working !== undefined || (this.#waiting.length === 0 && !this.#fileIsOld)) return;
    this.#working = this.#gathered()
      .then(() => this.#writeWaiting())
      .catch((error: unknown) => this.#fail(error))
      .then(() => {
        this.#working = undefined;
        this.#work();
      });
  }

  /** What is recorded competes with what it costs: a failover that is measured shares its processors with us. */
  #gathered(): Promise<void> {
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, this.#isDraining ? 0 : GATHER_MS);
      this.#hurry = () => {
        clearTimeout(timer);
        resolve();
      };
    });
  }

  async #writeWaiting(): Promise<void> {
    const group = this.#waiting;
    this.#waiting = [];
    if (group.length > 0 && this.#trouble === undefined) {
      await this.#store.batch(group, { sync: false });
      this.#written += group.length;
    }
    if (!this.#fileIsOld) return;
    this.#fileIsOld = false;
    await writeRunFile(this.#dir, this.#fileNow());
  }

  #fail(error: unknown): void {
    if (this.#trouble !== undefined) return;
    this.#trouble = messageOf(diskError(error, this.#dir));
    this.#options.onTrouble?.(`${this.#trouble}; the run continues, but its recording is incomplete`);
  }
}
