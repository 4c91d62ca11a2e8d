/** A drill on this machine: a lab of its own is made, broken and taken down. */
import { randomInt } from 'node:crypto';
import { existsSync } from 'node:fs';
import { openLiveArena, type LiveArena } from '../arena/live.js';
import { untilAborted } from '../base/abort.js';
import { LabError } from '../base/errors.js';
import { lossCauseOf } from '../bugs/lost-writes.js';
import type { Described } from '../cluster/plan/draft.js';
import { envOf, labSeenBy, type Lab } from '../cluster/plan/plan.js';
import { limitOf } from '../cluster/plan/runtime-traits.js';
import type { FixedEndpoints, RuntimeOptions } from '../cluster/plan/shape.js';
import { userName } from '../cluster/plan/surroundings.js';
import type { Consent } from '../cluster/script-review.js';
import { stateDir } from '../cluster/state/state-dir.js';
import { originOf, writeClusterFiles } from '../cluster/cluster-files.js';
import type { Drill } from '../drill/file/drill.js';
import { drawsFaults } from '../drill/file/replay.js';
import { withNameCache } from '../drill/name-cache.js';
import { runDrill, type RunDrillOptions } from '../drill/runner/run.js';
import { checkRunnable } from '../drill/runner/runnable.js';
import { metaOf } from '../drill/runner/words.js';
import { openRecording, type Recording } from '../recorder/recording.js';
import type { RunResult } from '../report/result.js';
import { openPrivateLab } from './private-lab.js';
import type { Environment } from './types.js';
import { labCommand } from '../cluster/state/lab-command.js';

export interface LiveOptions extends Pick<RunDrillOptions, 'onStep' | 'onStepDone' | 'onExpectation' | 'say'> {
  /** Where the lab is made and stays; without it, in a directory that goes with it. */
  readonly dir?: string | undefined;
  readonly name?: string | undefined;
  readonly endpoints?: FixedEndpoints | undefined;
  readonly runtimes?: RuntimeOptions | undefined;
  /** Reports the progress of fetching a release. */
  readonly onProgress?: ((text: string) => void) | undefined;
  readonly repeat: string;
  /** The seed of the drill's storms. Default: as `stormSeedOf` chooses. */
  readonly seed?: number | undefined;
  readonly consent?: Consent | undefined;
  /** Directory of recordings; undefined: it is not recorded. */
  readonly runs: string | undefined;
  readonly notice: (text: string) => void;
  readonly env?: Environment | undefined;
  /** Aborting takes the lab down; the run then rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
  /** Called when the lab is up, before the first step. `finish` is awaited after the run, while the lab is still up. */
  readonly alongside?: (lab: Lab, described: Described) => Promise<{ finish(): Promise<void> }>;
}

/** The seed of a live run, or undefined if the drill draws no faults. `run` counts the runs of a series from 0. */
export function stormSeedOf(drill: Drill, given: number | undefined, run = 0): number | undefined {
  const first = given ?? drill.seed;
  if (!drawsFaults(drill)) return undefined;
  return first === undefined ? randomInt(1, 1_000_000) : first + run;
}

/** Throws LabError `ALREADY_RUNNING` if `dir` contains a lab. */
export function refuseExistingLab(dir: string | undefined, env: Environment | undefined, subject: string): void {
  if (dir !== undefined && existsSync(stateDir(dir).labFile))
    throw new LabError('ALREADY_RUNNING', `${stateDir(dir).dir} already contains a lab`, {
      remedy:
        `${subject} creates its own lab. Specify another --dir, or remove this lab with ` +
        `\`${labCommand({ dir, env }, 'down --wipe')}\`.`,
    });
}

/** Rejects LabError of the configuration, or if the lab does not come up; then it is taken down as well. */
export async function runLive(drill: Drill, options: LiveOptions): Promise<RunResult> {
  const { dir, name = drill.name, env, consent, notice, signal } = options;
  signal?.throwIfAborted();
  refuseExistingLab(dir, env, 'A drill');
  const writeFiles = (into: string): string => writeClusterFiles(withNameCache(drill), into);
  const { endpoints, onProgress } = options;
  const runtimes = drill.kerberos ? { ...options.runtimes, kerberos: true } : options.runtimes;
  const owned = await openPrivateLab({
    ...{ dir, name, env, consent, notice, writeFiles, endpoints, runtimes, onProgress, signal },
    origin: { ...originOf(drill), drillFile: drill.file },
  });
  try {
    checkRunnable(drill, labSeenBy(owned.lab).plan);
    for (const warning of owned.warnings) notice(`warning: ${warning}`);
    const wait = drill.begin === 'settled' ? 'active' : 'started';
    const limitMs = limitOf(owned.lab.plan, 'drillUpMs');
    if (drill.begin !== 'bare') await owned.start({ wait, promotes: true, limitMs, signal });
    const { lab, described } = owned;
    const arena = openLiveArena(lab, { nameservice: labSeenBy(lab).plan.nameservice, polls: true });
    const run = async (): Promise<RunResult> => {
      // Nothing can be formatted without a login.
      if (drill.begin === 'bare' && lab.plan.kerberos !== undefined) await arena.start(await arena.resolve(['kdc']));
      const companion = await options.alongside?.(lab, described);
      return runRecorded(drill, arena, options, companion?.finish);
    };
    return await untilAborted(run().finally(arena.close), signal);
  } finally {
    await owned.stop();
  }
}

/** `afterRun` is awaited before the recording is finished. */
export async function runRecorded(
  drill: Drill,
  arena: LiveArena,
  options: LiveOptions & Pick<RunDrillOptions, 'path'>,
  afterRun?: () => Promise<void>,
): Promise<RunResult> {
  const { notice, repeat, runs } = options;
  const { lab } = arena;
  const seed = stormSeedOf(drill, options.seed);
  let recording: Recording | undefined;
  try {
    const result = await runDrill(drill, arena, {
      ...options,
      user: userName(envOf(lab)),
      lossCauseOf,
      meta: metaOf(drill, arena.map, { mode: 'live', repeat, ...(seed !== undefined && { seed }) }),
      async onBegin(begun) {
        const where = { lab: lab.dir, labName: options.name };
        if (runs !== undefined) recording = await openRecording(runs, begun, { ...where, onTrouble: notice });
      },
      record: (entry) => recording?.append(entry),
    });
    await afterRun?.();
    const told = recording === undefined ? result : { ...result, id: recording.id };
    await recording?.finish(told);
    return told;
  } finally {
    await recording?.close();
  }
}
