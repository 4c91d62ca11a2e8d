/** `halab dash --cluster CONFDIR` */
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { sampleCluster } from '../../api/watch-cluster.js';
import { durationMs, durationText } from '../../base/duration.js';
import { LabError, messageOf } from '../../base/errors.js';
import { describeEvent } from '../../base/event-text.js';
import type { WatchTarget } from '../../observe/watch/target.js';
import { clockText } from '../../dashboard/protocol/format.js';
import { readinessOf } from '../../dashboard/readiness.js';
import { recordCluster } from '../../dashboard/sources/cluster-recording.js';
import { ClusterSource } from '../../dashboard/sources/cluster.js';
import { rowText } from '../../dashboard/text.js';
import type { Entry } from '../../recorder/entry.js';
import { notice, print } from '../../tools/shared/terminal.js';
import { untilInterrupted } from '../interrupt.js';
import { defaultRunsDir, pictureOf, show, wantsLines, type WatchOptions } from './dash.js';
import {
  SAMPLING_NOTICE,
  TIMEOUT_MS,
  UNTIL_VERDICT,
  clusterText,
  openWatcher,
  verdictLines,
  verdictText,
  type ClusterOptions,
} from './status-cluster.js';

const MIN_POLL_MS = 1000;
const MAX_POLL_MS = 3_600_000;

export async function dashCluster(options: ClusterOptions & WatchOptions & { interval?: string }): Promise<void> {
  const pollMs = durationMs(options.interval ?? '2s', '--interval');
  if (pollMs < MIN_POLL_MS || pollMs > MAX_POLL_MS)
    throw new LabError('USAGE', `--interval ${options.interval}: expected 1s to 1h.`, {
      remedy: 'A real cluster is polled at most once per second.',
    });
  const isSnapshot = options.once === true || options.svg !== undefined;
  const watcher = await openWatcher(options, isSnapshot ? UNTIL_VERDICT : `every ${durationText(pollMs)}`);
  const source = new ClusterSource(watcher, pollMs);
  if (!isSnapshot) return untilInterrupted((signal) => follow(source, watcher.target, pollMs, options, signal));
  const status = await sampleCluster(watcher, Math.min(pollMs, TIMEOUT_MS), () => notice(SAMPLING_NOTICE))
    .then(() => source.poll())
    .finally(() => source.stop());
  if (options.svg === undefined) print(`${clusterText(status)}\n${verdictText(readinessOf(source.scene('Overview')))}`);
  else await writeFile(options.svg, pictureOf(source.scene('Overview'), `halab dashboard of cluster ${status.name}`));
}

async function follow(
  source: ClusterSource,
  target: WatchTarget,
  pollMs: number,
  options: WatchOptions,
  signal: AbortSignal,
): Promise<void> {
  const asLines = wantsLines(options);
  // They are printed at the end, because the screen may be in use.
  const problems: string[] = [];
  const recording = await recordCluster(defaultRunsDir(), target, pollMs, (problem) => problems.push(problem)).catch(
    (error: unknown) => void notice(`warning: transitions will not be recorded: ${messageOf(error)}`),
  );
  let verdict = '';
  const printVerdict = (): void => {
    const scene = source.scene('Overview');
    const lines = verdictLines(readinessOf(scene));
    if (lines.join() !== verdict) for (const line of lines) print(rowText(`${clockText(scene.nowMs)} ${line}`));
    verdict = lines.join();
  };
  source.onPoll = (entries, history): void => {
    recording?.add(entries, history);
    if (asLines) entries.forEach(printEntry);
  };
  try {
    const status = await source.poll();
    if (signal.aborted) return;
    if (!asLines) return await show(source, options, signal);
    print(clusterText(status));
    printVerdict();
    source.start(printVerdict);
    await once(signal, 'abort');
  } finally {
    await source.stop();
    await recording?.finish();
    for (const problem of problems) notice(`warning: ${problem}`);
    if (recording !== undefined) notice(`Recorded. To replay: halab dash --replay ${recording.id}`);
  }
}

function printEntry(entry: Entry): void {
  if (entry.kind !== 'log' && entry.kind !== 'event') return;
  const text = entry.kind === 'log' ? entry.text : describeEvent(entry.event).text;
  print(rowText(`${clockText(entry.wallMs)} ${entry.role.padEnd(6)} ${text}`));
}
