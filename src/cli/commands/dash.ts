/** `halab dash`: the dashboard on a terminal, lines elsewhere. */
import { writeFile } from 'node:fs/promises';
import { perform } from '../../api/processes.js';
import { LabError } from '../../base/errors.js';
import { readEvents, tailEvents } from '../../cluster/process/events.js';
import { openLab, type Lab } from '../../cluster/lab.js';
import { createProber } from '../../cluster/probe.js';
import { healAll } from '../../cluster/power.js';
import { placeOf, runsDir } from '../../cluster/state/state-dir.js';
import { resolveTargets } from '../../cluster/targets.js';
import { drillViewOf } from '../../dashboard/drill-view.js';
import type { DashboardSources } from '../../dashboard/index.js';
import { readRecorded } from '../../report/recorded.js';
import { newestRunOf } from '../../recorder/runs.js';
import type { PlaceOptions } from '../../tools/shared/place-options.js';
import { notice, print } from '../../tools/shared/terminal.js';

export interface WatchOptions {
  readonly lines?: boolean;
  readonly once?: boolean;
  /** Write one picture there instead. */
  readonly svg?: string;
}

interface ReplayOptions {
  /** A recorded run in place of the lab. */
  readonly replay?: string;
  readonly speed?: string;
}

const PICTURE = { width: 120, height: 40 };

export async function dash(options: PlaceOptions & WatchOptions & ReplayOptions): Promise<void> {
  if (options.replay !== undefined) await replay(options.replay, options);
  else if (options.speed !== undefined)
    throw new LabError('USAGE', '--speed is for a replay', { remedy: 'name the run, too: --replay RUN' });
  else await watch(openLab(placeOf(options)), options);
}

async function replay(run: string, options: PlaceOptions & WatchOptions & ReplayOptions): Promise<void> {
  const speed = Number(options.speed ?? '1');
  if (!(speed > 0 && speed <= 1000))
    throw new LabError('USAGE', `--speed ${options.speed}: not a number above 0`, { remedy: '4 is four times life' });
  const recorded = await readRecorded(runsDir(placeOf(options)), run);
  for (const note of recorded.notes) notice(`note: ${note}`);
  const { replayLines, replayPicture, runReplay } = await import('../../dashboard/replay-screen.js');
  if (options.svg !== undefined) await writeFile(options.svg, replayPicture(recorded, PICTURE));
  else if (options.once === true || options.lines === true || process.stdout.isTTY !== true)
    for (const line of replayLines(recorded)) print(line);
  else await runReplay(recorded, speed);
}

/** Resolves when the user leaves. The lab goes on. */
export async function watch(lab: Lab, options: WatchOptions = {}): Promise<void> {
  const prober = createProber(lab);
  try {
    const { pictureOf, printLines, runDashboard } = await import('../../dashboard/index.js');
    const sources = sourcesOf(lab, prober);
    if (options.svg !== undefined) {
      await writeFile(options.svg, await pictureOf(sources, PICTURE));
    } else if (options.once === true || options.lines === true || process.stdout.isTTY !== true) {
      const abort = new AbortController();
      if (options.once === true) abort.abort();
      for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => abort.abort());
      await printLines(sources, print, abort.signal);
    } else {
      await runDashboard(sources);
    }
  } finally {
    await prober.close();
  }
}

/** A drill's verdict stays for so long. */
const SHOWN_AFTER_MS = 120_000;

function sourcesOf(lab: Lab, prober: ReturnType<typeof createProber>): DashboardSources {
  return {
    probe: () => prober.probe(),
    follow(listener) {
      const abort = new AbortController();
      void (async () => {
        const before = readEvents(lab.dir);
        listener(before);
        const seen = before.at(-1)?.wallMs ?? 0;
        for await (const event of tailEvents(lab.dir, { sinceMs: seen + 1, signal: abort.signal })) listener([event]);
      })();
      return () => abort.abort();
    },
    drill() {
      // With a directory of its own, or beside the labs of the state home, if the drill was told nothing else.
      const dirs = new Set([runsDir({ dir: lab.dir, name: undefined }), runsDir(placeOf({ name: 'book' }))]);
      const found = [...dirs].flatMap((dir) => newestRunOf(dir, lab.dir) ?? []);
      const [newest] = found.sort((a, b) => b.file.recordedAtMs - a.file.recordedAtMs);
      if (newest === undefined) return undefined;
      const { file, state } = newest;
      const endedMs = file.recordedAtMs + (file.result?.durationMs ?? 0);
      if (state !== 'running' && Date.now() - endedMs > SHOWN_AFTER_MS) return undefined;
      return drillViewOf(file, state === 'running');
    },
    async act(action, target) {
      if (action === 'heal') await healAll(lab);
      else await perform(lab, action, await resolveTargets(lab, [target]));
    },
  };
}
