/** `halab dash`: the dashboard on a terminal, lines elsewhere. */
import { writeFile } from 'node:fs/promises';
import { openLiveArena } from '../../arena/live.js';
import { LabError } from '../../base/errors.js';
import { DamageList, damageWarning } from '../../base/file-damage.js';
import { describeEvent, isDetail } from '../../base/event-text.js';
import type { StampedEvent } from '../../base/events.js';
import type { Lab } from '../../cluster/lab.js';
import { tailEvents } from '../../cluster/runtime/events.js';
import { selectLab } from '../../cluster/registry.js';
import { labCommand } from '../../cluster/state/lab-command.js';
import { placeOf, runsDir } from '../../cluster/state/state-dir.js';
import type { LabStatus } from '../../cluster/status.js';
import { renderFrame } from '../../dashboard/frame.js';
import { statusLines } from '../../dashboard/lines.js';
import { openPainter } from '../../dashboard/painter.js';
import { clockText } from '../../dashboard/protocol/format.js';
import { readinessOf } from '../../dashboard/readiness.js';
import type { Scene } from '../../dashboard/scene.js';
import { runScreen } from '../../dashboard/screen.js';
import { LiveSource } from '../../dashboard/sources/live.js';
import { ReplaySource } from '../../dashboard/sources/replay.js';
import type { Source } from '../../dashboard/sources/source.js';
import { initialState } from '../../dashboard/state.js';
import { renderSvg } from '../../dashboard/svg.js';
import { rowText } from '../../dashboard/text.js';
import { assessReadiness } from '../../readiness/assess.js';
import type { Readiness } from '../../readiness/readiness.js';
import { readinessLine } from '../../readiness/text.js';
import { readRecorded } from '../../report/recorded.js';
import type { PlaceOptions } from '../../tools/shared/place-options.js';
import { notice, print } from '../../tools/shared/terminal.js';
import { dashServices, runningDrills } from '../dash-services.js';
import type { Dispatch } from '../../commands/command.js';
import { untilInterrupted } from '../interrupt.js';
import { selectedLab } from '../selected-lab.js';
import { chooseRun, labRuns, type LabRuns } from '../lab-runs.js';

export interface WatchOptions {
  readonly dispatch: Dispatch;
  readonly lines?: boolean;
  readonly once?: boolean;
  /** Write one picture there instead. */
  readonly svg?: string;
  /** Start the writer, and suggest what to try first. */
  readonly isFirstVisit?: boolean;
}

interface ReplayOptions {
  /** A recorded run in place of the lab. */
  readonly replay?: string;
  readonly speed?: string;
}

const PICTURE = { width: 120, height: 40 };
const FIRST_HINT = 'Try it: press a to select the active NameNode, then k twice to kill it.';

export const defaultRunsDir = (): string => runsDir(placeOf({ name: 'book' }));

export const wantsLines = ({ once, lines }: WatchOptions): boolean =>
  once === true || lines === true || !process.stdout.isTTY || !process.stdin.isTTY || process.env.TERM === 'dumb';

export const eventText = (event: StampedEvent): string =>
  rowText(`${clockText(event.wallMs)} ${event.role.padEnd(6)} ${describeEvent(event).text}`);

function printStatus(status: LabStatus, readiness: Readiness): void {
  for (const line of [...statusLines(status), `Failover ${readinessLine(readiness)}`]) print(line);
}

export const pictureOf = (scene: Scene, title: string): string =>
  renderSvg(renderFrame(initialState(scene, PICTURE)), title);

export async function dash(options: PlaceOptions & WatchOptions & ReplayOptions): Promise<void> {
  if (options.replay !== undefined) await replay(options.replay, options);
  else if (options.speed !== undefined)
    throw new LabError('USAGE', '--speed applies only to a replay or a simulation.', {
      remedy: 'Add --replay RUN or --sim.',
    });
  else await watch(labToWatch(options), options);
}

/** If no lab is selected or running, a running drill's lab is shown. */
function labToWatch(options: PlaceOptions): Lab {
  const { others } = selectLab(options, process.env);
  const drill = runningDrills(defaultRunsDir()).find(({ lab = '' }) => others.includes(lab));
  return selectedLab(drill?.lab === undefined ? options : { dir: drill.lab });
}

export function speedOf(options: ReplayOptions): number {
  const speed = Number(options.speed ?? '1');
  if (!(speed > 0 && speed <= 1000))
    throw new LabError('USAGE', `--speed ${options.speed}: expected a number above 0 and at most 1000.`, {
      remedy: 'For example, 4 is four times real time.',
    });
  return speed;
}

async function replay(run: string, options: PlaceOptions & WatchOptions & ReplayOptions): Promise<void> {
  const speed = speedOf(options);
  const runs = labRuns(options);
  const recorded = await readRecorded(runs.dir, chooseRun(runs, run, notice));
  for (const note of recorded.notes) notice(`note: ${note}`);
  const source = new ReplaySource(recorded, speed);
  if (options.svg === undefined && !wantsLines(options))
    return untilInterrupted((signal) => show(source, options, signal, runs));
  source.play('end');
  const scene = source.scene();
  if (options.svg !== undefined) return writeFile(options.svg, pictureOf(scene, `replay of ${recorded.result.id}`));
  printStatus(scene.history.status, readinessOf(scene));
  for (const entry of recorded.entries)
    if (entry.kind === 'event') print(eventText({ ...entry.event, wallMs: entry.wallMs, role: entry.role }));
}

/** Resolves when the user leaves. The lab goes on. */
export async function watch(lab: Lab, options: WatchOptions): Promise<void> {
  if (options.svg === undefined && wantsLines(options)) {
    const arena = openLiveArena(lab);
    const status = await arena.observe();
    printStatus(status, assessReadiness(arena.map, status));
    const damage = new DamageList((each) => notice(damageWarning(each)));
    for (const each of status.damage ?? []) damage.report(each);
    if (options.once === true) return;
    return untilInterrupted(async (signal) => {
      for await (const event of tailEvents(lab.dir, { signal, onDamage: damage.report }))
        if (!isDetail(event)) print(eventText(event));
    });
  }
  const source = new LiveSource(lab, [...new Set([runsDir(lab), defaultRunsDir()])]);
  try {
    if (options.svg !== undefined) {
      await source.probe();
      return await writeFile(
        options.svg,
        pictureOf(source.scene('Overview'), `halab dashboard of lab ${lab.plan.name}`),
      );
    }
    if (options.isFirstVisit) source.toggleWriter();
    await untilInterrupted((signal) => show(source, options, signal, labRuns({ dir: lab.dir })));
  } finally {
    await source.stop();
    const paths = source.leftBehind.join(' ');
    if (paths !== '')
      notice(
        `halab: warning: HDFS did not answer, so the writer may have left ${paths}.\n` +
          `  When HDFS serves again: ${labCommand(lab, `hdfs dfs -rm -r -f -skipTrash ${paths}`)}`,
      );
  }
}

export async function show(
  source: Source,
  { dispatch, isFirstVisit }: WatchOptions,
  signal: AbortSignal,
  runs: LabRuns = labRuns({}),
): Promise<void> {
  const closed = new AbortController();
  const services = dashServices(defaultRunsDir(), dispatch, closed.signal, runs.includes);
  await runScreen(source, services, { openPainter, hint: isFirstVisit ? FIRST_HINT : undefined, signal }).finally(() =>
    closed.abort(),
  );
}
