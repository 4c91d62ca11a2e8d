/** Finds in the daemons' logs why a step of an upgrade failed. */
import { isRunning } from '../../../cluster/faults/fault-store.js';
import { type Lab, rolesOfPlan } from '../../../cluster/plan/plan.js';
import { parseLogLine } from '../../../cluster/process/log-lines.js';
import { lastError } from '../../../cluster/process/ready.js';
import { logFile } from '../../../cluster/state/state-dir.js';
import { LineTail } from '../../../host/live/line-tail.js';
import type { DaemonError } from './report.js';

/** Hadoop logs an orderly stop as an error. */
const ORDERLY_STOP = /^RECEIVED SIGNAL \d+/;
const ERROR_LINES = 30;

/** Marks the ends of the logs. */
export const markLogs = (lab: Lab): ReadonlyMap<string, LineTail> =>
  new Map(rolesOfPlan(lab.plan).map(({ id }) => [id, LineTail.atEnd(logFile(lab.dir, id))]));

type Marks = ReturnType<typeof markLogs>;

/** A daemon that has exited counts with any error since `run`, and one that runs with an error since `step`. */
export function daemonErrorsOf(
  lab: Lab,
  versions: ReadonlyMap<string, string>,
  since: { readonly run: Marks; readonly step: Marks },
): readonly DaemonError[] {
  const errors = [...versions].flatMap(([id, version]): DaemonError[] => {
    const running = isRunning(lab, id);
    const lines = ((running ? since.step : since.run).get(id)?.peek() ?? '').split('\n');
    // A running daemon's error is not at the end of its log, and its warnings have stack traces too.
    const last = lines.findLastIndex((line) => parseLogLine(id, line)?.level === 'error');
    if (running && last < 0) return [];
    const error = lastError((running ? lines.slice(last, last + ERROR_LINES) : lines).join('\n'));
    if (error === undefined || ORDERLY_STOP.test(error)) return [];
    return [{ role: id, version, running, error }];
  });
  return errors.toSorted((a, b) => Number(a.running) - Number(b.running));
}
