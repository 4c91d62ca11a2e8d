/** A drill on this machine: a lab of its own is made, broken and taken down. */
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { openLiveArena } from '../arena/live.js';
import { LabError } from '../base/errors.js';
import { bringDown } from '../cluster/down.js';
import { guardLab } from '../cluster/process/guard.js';
import { openOrMakeLab } from '../cluster/lab.js';
import { checkVacant, claimDirectory } from '../cluster/directory/lab-directory.js';
import type { Consent } from '../cluster/script-review.js';
import { drillDir, stateDir } from '../cluster/state/state-dir.js';
import { userName } from '../cluster/plan/surroundings.js';
import { bringUp } from '../cluster/up.js';
import { writeClusterFiles } from '../drill/cluster-files.js';
import type { Drill } from '../drill/file/drill.js';
import type { RunResult } from '../report/result.js';
import { runDrill, type RunDrillOptions } from '../drill/runner/run.js';
import { metaOf } from '../drill/runner/words.js';
import { openRecording, type Recording } from '../recorder/recording.js';
import { onInterrupt } from '../tools/shared/interrupt.js';

export interface LiveOptions extends Pick<RunDrillOptions, 'onStep' | 'onStepDone' | 'onExpectation' | 'say'> {
  /** Where the lab is made and stays; without it, in a directory that goes with it. */
  readonly dir?: string | undefined;
  readonly name?: string | undefined;
  readonly repeat: string;
  readonly consent?: Consent | undefined;
  /** Directory of recordings; undefined: it is not recorded. */
  readonly runs: string | undefined;
  readonly notice: (text: string) => void;
}

const UP_LIMIT_MS = 120_000;

/** Rejects LabError of the configuration, or if the lab does not come up; then it is taken down as well. */
export async function runLive(drill: Drill, options: LiveOptions): Promise<RunResult> {
  const { notice, repeat, runs } = options;
  const kept = options.dir === undefined ? undefined : resolve(options.dir);
  const dir = kept ?? mkdtempSync(join(tmpdir(), `halab-${drill.name}-`));
  if (existsSync(stateDir(dir).labFile))
    throw new LabError('ALREADY_RUNNING', `${dir} holds a lab already`, {
      remedy: 'a drill makes one of its own: give another --dir, or remove it with `halab down --wipe`',
    });
  checkVacant(dir, []);
  claimDirectory(dir, [drillDir(dir)]);
  const guard = guardLab(dir, kept === undefined ? 'wipe' : 'down');
  const removeTemporary = (): void => {
    if (kept === undefined) rmSync(dir, { recursive: true, force: true, maxRetries: 3 });
  };
  try {
    const topology = writeClusterFiles(drill, drillDir(dir));
    const place = { dir, name: options.name ?? drill.name };
    const { lab, described, warnings } = await openOrMakeLab(place, { topology, consent: options.consent });
    for (const warning of warnings) notice(`warning: ${warning}`);
    const down = async (): Promise<void> => void (await bringDown(lab, { wipe: kept === undefined, notice }));
    // The lab's processes are nobody's children: who breaks off must not leave them behind.
    const interruption = new AbortController();
    let starting: Promise<unknown> | undefined;
    const removeHandlers = onInterrupt(async () => {
      notice('interrupted: the lab is taken down');
      interruption.abort();
      await starting?.catch(() => {});
      await down();
      removeTemporary();
      guard.dismiss();
    });
    try {
      if (drill.begin !== 'bare')
        starting = bringUp(lab, described, {
          wait: drill.begin === 'settled' ? 'active' : 'started',
          limitMs: UP_LIMIT_MS,
          notice,
          signal: interruption.signal,
        });
      await starting;
      const arena = await openLiveArena(lab);
      const meta = metaOf(drill, arena.map, { mode: 'live', repeat });
      let recording: Recording | undefined;
      try {
        const result = await runDrill(drill, arena, {
          ...options,
          user: userName(),
          meta,
          async onBegin(begun) {
            if (runs !== undefined) recording = await openRecording(runs, begun, { lab: dir, onTrouble: notice });
          },
          record: (entry) => recording?.append(entry),
        });
        const told = recording === undefined ? result : { ...result, id: recording.id };
        await recording?.finish(told);
        return told;
      } finally {
        await recording?.close();
        await arena.close();
      }
    } finally {
      // After an interruption the handler takes the lab down and ends the process.
      await (interruption.signal.aborted ? new Promise(() => {}) : down());
      removeHandlers();
    }
  } finally {
    removeTemporary();
    guard.dismiss();
  }
}
