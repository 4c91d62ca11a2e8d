/** A recording as reports want it: a whole result, even of a run that did not end, and what is to be said about it. */
import { join } from 'node:path';
import { hasCode, LabError, messageOf } from '../base/errors.js';
import type { FileDamage } from '../base/file-damage.js';
import type { Entry } from '../recorder/entry.js';
import type { RunFile } from '../recorder/run-file.js';
import { readRun, type RecordedRun } from '../recorder/runs.js';
import type { RunResult } from './result.js';

export interface Recorded {
  readonly state: RecordedRun['state'];
  /** This machine's clock. */
  readonly recordedAtMs: number;
  readonly result: RunResult;
  /** In the order of time. */
  readonly entries: readonly Entry[];
  /** What a reader must know of the recording itself: what it lacks, and why. */
  readonly notes: readonly string[];
  /** The notes that mean that entries are absent, as data. */
  readonly damage: readonly FileDamage[];
}

/** A result with the state of its recording, which distinguishes a running drill from a broken one. */
export type ReportedRun = RunResult & { readonly state?: Recorded['state'] };

export const reportedRun = ({ result, state }: Recorded): ReportedRun => ({ ...result, state });

/**
 * Rejects LabError `UNKNOWN_TARGET`, `NEWER_FORMAT`; `CORRUPT` where not even the result can be read; a disk error
 * where the entries exist but cannot be read now.
 */
export async function readRecorded(runsDir: string, name: string): Promise<Recorded> {
  const run = readRun(runsDir, name);
  const entries: Entry[] = [];
  const notes: string[] = [];
  const path = join(runsDir, run.file.id);
  const damage: FileDamage[] = [];
  try {
    for await (const entry of run.entries()) entries.push(entry);
  } catch (error) {
    // A result tells much without its entries, and what is there of them is worth showing.
    if (!hasCode(error, 'CORRUPT', 'LOCKED')) throw error;
    const isRunning = run.state === 'running';
    notes.push(isRunning ? RUNNING : told(error));
    damage.push(isRunning ? { path, kind: 'incomplete', detail: RUNNING } : damageOf(error, path));
  }
  return {
    state: run.state,
    recordedAtMs: run.file.recordedAtMs,
    result: resultOf(run, entries),
    entries,
    notes: [...notes, ...notesOf(run.file)],
    damage: [...damage, ...gapsOf(run.file).map((detail): FileDamage => ({ path, kind: 'incomplete', detail }))],
  };
}

function told(error: LabError): string {
  return error.remedy === undefined ? messageOf(error) : `${error.message} (${error.remedy})`;
}

const RUNNING = 'the run is still in progress; its events can be shown when it has ended';

function damageOf({ message, data }: LabError, runDir: string): FileDamage {
  const path = typeof data['path'] === 'string' ? data['path'] : runDir;
  return { path, kind: 'malformed', detail: message.replace(`${path}: `, '') };
}

function gapsOf({ trouble, omitted }: RunFile): readonly string[] {
  return [
    ...(trouble === undefined ? [] : [`the recording is incomplete: ${trouble}`]),
    ...(omitted?.entries ? [`the recording was full: ${omitted.entries} entries were omitted`] : []),
  ];
}

function notesOf(file: RunFile): readonly string[] {
  const gathered = file.omitted?.gatheredOperations ?? 0;
  return [...gapsOf(file), ...(gathered > 0 ? [`${gathered} client operations are aggregated per second`] : [])];
}

/** What `result.ts` promises, from what the recorder kept; a run that did not end is `broken`, and says so. */
function resultOf({ file, state }: RecordedRun, entries: readonly Entry[]): RunResult {
  // The recorder keeps it as it was handed over; the file's format says that it is of this shape.
  if (file.result !== undefined) return file.result as RunResult;
  const { meta, progress } = file;
  const since = (wallMs: number): number => wallMs - meta.startedAtMs;
  const lastMs = entries.at(-1)?.wallMs ?? progress.steps.at(-1)?.wallMs ?? meta.startedAtMs;
  return {
    ...meta,
    id: file.id,
    durationMs: since(lastMs),
    verdict: 'broken',
    error: state === 'running' ? 'the run is still in progress' : 'its process ended before the run did',
    steps: progress.steps.map(({ index, phase, text, wallMs }) => ({
      index,
      text,
      line: 0,
      begunMs: since(wallMs),
      doneMs: phase === 'done' ? since(wallMs) : undefined,
      ...(phase === 'failed' ? { error: 'failed' } : {}),
    })),
    expectations: [],
    violations: [],
    failovers: [],
    client: undefined,
    explanation: [],
  };
}
