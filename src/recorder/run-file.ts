/**
 * `run.json`: what is known of a run without opening its entries, so that runs are listed, and one that goes on is
 * watched, while its writer holds the store. Written whole each time, beside and then renamed.
 */
import { readFileSync } from 'node:fs';
import { open, rename } from 'node:fs/promises';
import { join } from 'node:path';
import { LabError } from '../base/errors.js';
import { narrowed } from '../base/event-json.js';
import type { RoleKind } from '../base/events.js';
import type { FaultInForce } from '../base/fault.js';
import { shellWord } from '../base/shell-word.js';
import { refuseNewerFormat } from '../base/stored-format.js';
import type { Omitted } from './gather.js';
import type { ReplacedKeys } from '../base/replaced-keys.js';

/** What is known when a run begins. */
export interface RunMeta extends ReplacedKeys {
  /** `kill-active`: a word for file names, as drills have. */
  readonly drill: string;
  readonly title: string;
  readonly mode: 'live' | 'sim';
  readonly seed?: number;
  readonly profile: 'production' | 'fast';
  /** Where the cluster came from: topology file or directory. */
  readonly source: string;
  /** By the arena's clock (virtual in the simulator), milliseconds since 1970: the zero of all that is told. */
  readonly startedAtMs: number;
  /** Who is where: lanes of reports are drawn from it. */
  readonly hosts: readonly {
    readonly name: string;
    readonly roles: readonly { readonly id: string; readonly kind: RoleKind }[];
  }[];
  /** What the drill's author wants learned. */
  readonly lesson: string;
  /** The one line that repeats it. */
  readonly repeat: string;
  /** What the drill will do, in its words: shown while it runs. */
  readonly plan?: readonly string[];
  /** Present if the run is one of several rounds of `kill-active`. */
  readonly round?: RoundPlace;
}

export interface RoundPlace {
  /** The same for all rounds of one command. */
  readonly series: string;
  /** From 1. */
  readonly number: number;
  readonly of: number;
  /** The NameNode that was active before this round. */
  readonly from: string;
  /** A report needs these even if their recordings have been removed. */
  readonly earlier: readonly RoundRow[];
}

/** The result of one round, in brief. */
export interface RoundRow {
  readonly id: string;
  readonly passed: boolean;
  readonly failure?: string;
  readonly from: string;
  /** The NameNode that took over, or else `from`. */
  readonly to: string;
  readonly longestOutageMs: number;
  readonly outageOpen: boolean;
  /** No write failed or was retried, so the outage is only a pause. */
  readonly uninterrupted: boolean;
  /** By HDFS. */
  readonly acknowledged: number;
  /** Null if the writes were not read back. */
  readonly lost: number | null;
}

/** What a recorder must know of how a run ended; the rest is its maker's. */
export interface RunSummary {
  readonly id: string;
  readonly verdict: 'passed' | 'failed' | 'broken' | 'inconclusive';
  readonly interrupted?: true;
  readonly durationMs: number;
  readonly client: { readonly longestOutageMs: number; readonly outageOpen?: boolean } | undefined;
}

/** How far a run has come: kept here, since its entries cannot be read while they are written. */
export interface Progress {
  readonly steps: readonly {
    readonly index: number;
    readonly phase: 'begun' | 'done' | 'failed';
    readonly text: string;
    readonly wallMs: number;
  }[];
  readonly faults: readonly FaultInForce[];
}

export interface RunFile {
  readonly format: 1;
  readonly id: string;
  /** This machine's clock. */
  readonly recordedAtMs: number;
  /** Directory of the lab that was broken; undefined for a simulated one. */
  readonly lab?: string;
  /** The `--name` with which a drill was run. */
  readonly labName?: string;
  readonly meta: RunMeta;
  readonly writer: { readonly pid: number; readonly startTicks?: string };
  readonly progress: Progress;
  /** How many there are; undefined until the recording is closed. */
  readonly entries?: number;
  readonly omitted?: Omitted;
  readonly result?: RunSummary;
  /** Why the recording is not whole. */
  readonly trouble?: string;
  /** Absent if the recording may have commands and settings in full. */
  readonly hidesSecrets?: true;
}

const NAME = 'run.json';

export async function writeRunFile(dir: string, file: RunFile): Promise<void> {
  const path = join(dir, NAME);
  const beside = `${path}.new`;
  const handle = await open(beside, 'w');
  try {
    await handle.writeFile(`${JSON.stringify(file, narrowed, 1)}\n`);
    await handle.sync();
  } finally {
    await handle.close();
  }
  await rename(beside, path);
}

/** Undefined where there is none. Throws LabError `CORRUPT` or `NEWER_FORMAT`. */
export function readRunFile(dir: string): RunFile | undefined {
  const path = join(dir, NAME);
  let text: string;
  try {
    text = readFileSync(path, 'utf8');
  } catch (error) {
    if (['ENOENT', 'ENOTDIR'].includes((error as NodeJS.ErrnoException).code ?? '')) return undefined;
    throw damaged(path, (error as Error).message, dir);
  }
  let value: Partial<RunFile>;
  try {
    value = JSON.parse(text) as Partial<RunFile>;
  } catch (error) {
    throw damaged(path, (error as Error).message, dir);
  }
  refuseNewerFormat(path, value?.format, 1);
  if (value?.format !== 1) throw damaged(path, `format ${String(value?.format)} is not a known recording format`, dir);
  const { id, meta, writer } = value;
  if (typeof id !== 'string' || typeof meta?.drill !== 'string' || !Array.isArray(meta.hosts) || writer === undefined)
    throw damaged(path, 'it does not identify its run', dir);
  return value as RunFile;
}

export function damaged(path: string, why: string, dir: string, cause?: unknown): LabError {
  return new LabError('CORRUPT', `${path}: damaged recording: ${why}`, {
    remedy: `other recordings are not affected; remove this one (rm -r ${shellWord(dir)}) or move it aside`,
    data: { path },
    cause,
  });
}
