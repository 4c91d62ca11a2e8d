/** What the dashboard needs from the CLI: its commands, their completion, the drills and the recordings. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate, setTimeout as sleep } from 'node:timers/promises';
import { LabError } from '../base/errors.js';
import { openLab } from '../cluster/lab.js';
import { packageRoot } from '../config/package-root.js';
import type { CatalogItem } from '../dashboard/scene.js';
import type { Services } from '../dashboard/screen.js';
import { LiveSource } from '../dashboard/sources/live.js';
import { ReplaySource } from '../dashboard/sources/replay.js';
import type { Command } from '../dashboard/state.js';
import type { RunFile } from '../recorder/run-file.js';
import { listRuns } from '../recorder/runs.js';
import { verdictWord } from '../report/outcome.js';
import { readRecorded } from '../report/recorded.js';
import { splitLine } from './completion/split-line.js';

const POLL_MS = 200;
const LISTED_RUNS = 10;
/** They need a terminal, or never end. */
const INTERACTIVE = ['dash', 'start-here', 'shell', 'relay', 'logs', 'learn'];

const withoutProgram = (line: string): string => line.replace(/^\s*(halab\s+)?/, '');

type Ran = Awaited<ReturnType<Services['run']>>;

/** The live runs that are under way, newest first. */
export const runningDrills = (runs: string): readonly RunFile[] =>
  listRuns(runs).flatMap((run) => (run.state === 'running' && existsSync(run.file.lab ?? '') ? [run.file] : []));

/** `signal` interrupts the drills that were started here. Other commands run to their end. */
export function dashServices(runs: string, signal: AbortSignal): Services {
  const halab = async (command: Command, dir: string | undefined, cancel?: AbortSignal): Promise<Ran> => {
    const { execa } = await import('execa');
    const { failed, all = '' } = await execa(process.execPath, [join(packageRoot, 'lab/bin/halab'), ...command], {
      env: { HALAB_DIR: dir ?? '', HALAB_HOST: '' },
      stdin: 'ignore',
      all: true,
      reject: false,
      killSignal: 'SIGINT',
      forceKillAfterDelay: false,
      ...(cancel === undefined ? {} : { cancelSignal: cancel }),
    });
    return { ok: !failed, output: all };
  };
  const watch = ({ id, lab = '' }: RunFile): Awaited<ReturnType<Services['open']>> => {
    const ended = async (): Promise<ReplaySource> => {
      while (runningDrills(runs).some((run) => run.id === id)) await sleep(POLL_MS, undefined, { signal });
      const replay = new ReplaySource(await readRecorded(runs, id));
      replay.play('end');
      return replay;
    };
    return { source: new LiveSource(openLab({ dir: lab, name: undefined }), [runs]), next: ended() };
  };
  return {
    run: halab,
    parse(line): Command {
      const words = splitLine(withoutProgram(line).trimEnd());
      if (INTERACTIVE.includes(words[0] ?? '')) throw new LabError('USAGE', `Run halab ${words[0]} in a shell.`);
      return words;
    },
    async complete(line, dir): Promise<readonly string[]> {
      // The command definitions import the dashboard, so it cannot import them.
      const { ok, output } = await halab(['__complete', 'fish', ...splitLine(withoutProgram(line))], dir);
      const [, ...candidates] = ok ? output.split('\n') : [];
      return candidates.map((candidate) => candidate.replace(/\t.*/, ''));
    },
    async catalog(): Promise<readonly CatalogItem[]> {
      const { findDrill, shippedDrills } = await import('../api/drills.js');
      const recorded = listRuns(runs).flatMap((run): CatalogItem[] =>
        'file' in run
          ? [
              {
                kind: 'run',
                name: run.id,
                title: run.file.meta.title,
                lesson: run.file.meta.lesson,
                outcome: run.file.result
                  ? verdictWord({ ...run.file.meta, verdict: run.file.result.verdict })
                  : run.state,
              },
            ]
          : [],
      );
      const drills: CatalogItem[] = [];
      for (const name of shippedDrills()) {
        // Parsing all of them in one turn would delay key presses.
        await setImmediate();
        const { title, lesson } = findDrill(name);
        drills.push({ kind: 'drill', name, title, lesson });
      }
      return [...recorded.slice(0, LISTED_RUNS), ...drills];
    },
    async open({ kind, name }): ReturnType<Services['open']> {
      if (kind === 'run') {
        const running = runningDrills(runs).find(({ id }) => id === name);
        return running === undefined ? { source: new ReplaySource(await readRecorded(runs, name)) } : watch(running);
      }
      const sinceMs = Date.now();
      const ran = halab(['drill', 'run', name], undefined, signal);
      for (;;) {
        const run = runningDrills(runs).find(
          ({ meta, recordedAtMs }) => meta.drill === name && recordedAtMs >= sinceMs,
        );
        if (run !== undefined) return watch(run);
        const ended = await Promise.race([ran, sleep(POLL_MS)]);
        if (ended !== undefined) throw new LabError('NOT_READY', `The drill has ended: ${ended.output}`);
      }
    },
  };
}
