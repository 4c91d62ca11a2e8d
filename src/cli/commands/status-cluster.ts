/** `halab status --cluster CONFDIR` */
import { sampleCluster, watchCluster } from '../../api/watch-cluster.js';
import type { ClusterWatcher, EndpointStatus, WatchedStatus } from '../../observe/watch/watcher.js';
import type { CommandContext } from '../../commands/context.js';
import { roleTable } from '../../dashboard/lines.js';
import { activeText, electionText } from '../../dashboard/status-text.js';
import { rolesOf } from '../../observe/cluster-state.js';
import { assessReadiness } from '../../readiness/assess.js';
import type { Readiness } from '../../readiness/readiness.js';
import { watchedLine } from '../../readiness/text.js';
import { notice, table } from '../../tools/shared/terminal.js';

export interface ClusterOptions {
  readonly cluster: string;
  readonly ns?: string;
}

export const TIMEOUT_MS = 5000;
export const UNTIL_VERDICT = 'until there is a verdict';
export const SAMPLING_NOTICE = 'Sampling the health checks. Hadoop caches their counters, for 10 s by default.';

export async function statusCluster(
  { print, printJson }: CommandContext,
  options: ClusterOptions & { json?: boolean; dryRun?: boolean; singlePoll?: boolean; timeout?: string },
): Promise<void> {
  if (options.dryRun === true) {
    const { endpoints } = watchCluster(options.cluster, process.env, options.ns);
    return options.json === true ? printJson({ endpoints }) : print(endpointTable(endpoints));
  }
  const watcher = openWatcher(options, options.singlePoll === true ? 'once' : UNTIL_VERDICT);
  const timeoutMs = Number(options.timeout) || TIMEOUT_MS;
  let isTablePrinted = false;
  const onWait = (first: WatchedStatus): void => {
    isTablePrinted = options.json !== true;
    if (isTablePrinted) print(clusterText(first));
    notice(SAMPLING_NOTICE);
  };
  const polling = options.singlePoll === true ? watcher.poll(timeoutMs) : sampleCluster(watcher, timeoutMs, onWait);
  const status = await polling.finally(() => watcher.close());
  const readiness = assessReadiness(watcher.target.map, status);
  if (options.json === true) return printJson({ ...status, readiness });
  if (!isTablePrinted) print(clusterText(status));
  print(verdictText(readiness));
}

/** Lists the addresses on standard error before any of them is contacted. */
export function openWatcher({ cluster, ns }: ClusterOptions, howOften: string): ClusterWatcher {
  const watcher = watchCluster(cluster, process.env, ns);
  const notes = watcher.target.notes.map((note) => `note: ${note}\n`).join('');
  notice(`Polling these addresses ${howOften}, read-only:\n${endpointTable(watcher.endpoints)}\n${notes}`);
  return watcher;
}

export const verdictText = (readiness: Readiness): string => `\nFailover ${watchedLine(readiness)}`;

const endpointTable = (endpoints: readonly EndpointStatus[]): string =>
  table(endpoints.map(({ role, address, protocol }) => ['', role, address, protocol]));

export function clusterText(status: WatchedStatus): string {
  const summary = rolesOf(status).some(({ kind }) => kind === 'zookeeper')
    ? electionText(status, status)
    : `active ${activeText(status, status)}`;
  // Without a lab directory, the table has no PID column.
  return [`cluster ${status.name}, from ${status.dir}`, summary, '', ...roleTable({ ...status, dir: '' })].join('\n');
}
