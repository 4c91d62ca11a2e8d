/** What the dashboard needs from the CLI: its commands, their completion, the drills and the recordings. */
import { existsSync } from 'node:fs';
import { setImmediate, setTimeout as sleep } from 'node:timers/promises';
import { openLiveArena } from '../arena/live.js';
import { LabError } from '../base/errors.js';
import { splitLine } from '../base/split-line.js';
import { openLab } from '../cluster/lab.js';
import type { CatalogItem } from '../dashboard/scene.js';
import type { Services } from '../dashboard/screen.js';
import { LiveSource } from '../dashboard/sources/live.js';
import { ReplaySource } from '../dashboard/sources/replay.js';
import type { Command } from '../dashboard/state.js';
import type { RunFile } from '../recorder/run-file.js';
import { listRuns, type ListedRun } from '../recorder/runs.js';
import { verdictWord } from '../report/outcome.js';
import { readRecorded } from '../report/recorded.js';
import { embedding } from '../tools/shared/embedding.js';
import type { Dispatch } from '../commands/command.js';
import { runLabShell, suspendJob } from '../tools/hosts/job-control.js';

const POLL_MS = 200;
const LISTED_RUNS = 10;
/** They need the terminal or the whole process, or never end. */
const NEEDS_SHELL =
  /^(dash|start-here|relay|logs|learn|run|sim)( |$)|^(up|recipe|explain) (.* )?(--foreground|--client|-)( |=|$)/;

const withoutProgram = (line: string): string => line.replace(/^\s*(halab\s+)?/, '');

/** The live runs that are under way, newest first. */
export const runningDrills = (runs: string): readonly RunFile[] =>
  listRuns(runs).flatMap((run) => (run.state === 'running' && existsSync(run.file.lab ?? '') ? [run.file] : []));

/** Commands run in this process. `signal` interrupts them as Ctrl-C would. `isListed` selects the catalog's runs. */
export function dashServices(
  runs: string,
  dispatch: Dispatch,
  signal: AbortSignal,
  isListed: (run: ListedRun) => boolean = () => true,
): Services {
  const execute: Services['run'] = async (command, dir, onOutput) => {
    const [first, ...rest] = command;
    // Of `shell`, only the form `shell HOST -- hdfs ...` gets here.
    if (dir !== undefined && (first === 'hdfs' || first === 'haadmin' || first === 'shell')) {
      const arena = openLiveArena(openLab({ dir, name: undefined }));
      const argv = first === 'shell' ? rest.slice(2) : ['hdfs', ...(first === 'hdfs' ? rest : command)];
      const place = first === 'shell' ? { host: rest[0] ?? '' } : {};
      const { exitCode, stdout, stderr } = await arena.command(argv, { ...place, onOutput });
      return { ok: exitCode === 0, output: [stdout, stderr].filter(Boolean).join('\n') };
    }
    const own = { env: { ...process.env, HALAB_DIR: dir }, signal, output: '', exitCode: 0 };
    await embedding.run(own, dispatch, command);
    return { ok: own.exitCode === 0, output: own.output.trimEnd() };
  };
  const unfinished = new Set<Command>();
  const halab: Services['run'] = (command, dir, onOutput) => {
    unfinished.add(command);
    return execute(command, dir, onOutput).finally(() => unfinished.delete(command));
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
    jobs: { shell: runLabShell, suspend: suspendJob, running: () => [...unfinished] },
    run: halab,
    parse(line): Command {
      const words = splitLine(withoutProgram(line).trimEnd());
      const isOneCommand = words[0] === 'shell' && words[2] === '--' && words[3] === 'hdfs';
      if (!isOneCommand && words[0] === 'shell')
        throw new LabError('USAGE', 'Only shell HOST -- hdfs ... runs here. In a live lab, ! opens a shell.');
      if (!isOneCommand && NEEDS_SHELL.test(words.join(' ')))
        throw new LabError('USAGE', `Run halab ${words[0]} in a shell.`);
      return words;
    },
    async complete(line, dir): Promise<readonly string[]> {
      const { ok, output } = await execute(['__complete', 'fish', ...splitLine(withoutProgram(line))], dir);
      const [, ...candidates] = ok ? output.split('\n') : [];
      return candidates.map((candidate) => candidate.replace(/\t.*/, ''));
    },
    async catalog(): Promise<readonly CatalogItem[]> {
      const { findDrill, shippedDrills } = await import('../api/drills.js');
      const recorded = listRuns(runs).flatMap((run): CatalogItem[] =>
        'file' in run && isListed(run)
          ? [
              {
                kind: 'run',
                name: run.id,
                title: run.file.meta.title,
                lesson: run.file.meta.lesson,
                outcome: run.file.result ? verdictWord({ ...run.file.meta, ...run.file.result }) : run.state,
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
      const ran = halab(['drill', 'run', name], undefined);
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
