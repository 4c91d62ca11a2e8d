/** `halab status --cluster CONFDIR` */
import { discoverCluster, sampleCluster, watchTarget } from '../../api/watch-cluster.js';
import { endpointText } from '../../base/host-port.js';
import { startOf, type Start } from '../../observe/watch/discovery.js';
import type { ClusterWatcher, EndpointStatus, WatchedStatus } from '../../observe/watch/watcher.js';
import type { CommandContext } from '../../commands/context.js';
import { roleTable } from '../../dashboard/lines.js';
import { activeText, electionText } from '../../dashboard/status-text.js';
import { rolesOf } from '../../observe/cluster-state.js';
import { assessReadiness } from '../../readiness/assess.js';
import type { Readiness } from '../../readiness/readiness.js';
import { revealLines, watchedLine } from '../../readiness/text.js';
import { notice, table } from '../../tools/shared/terminal.js';

export interface ClusterOptions {
  readonly cluster: string;
  readonly ns?: string;
  readonly timeout?: string;
  readonly dryRun?: boolean;
  readonly json?: boolean;
}

export const TIMEOUT_MS = 5000;
export const UNTIL_VERDICT = 'until there is a verdict';
export const SAMPLING_NOTICE = 'Sampling the health checks. Hadoop caches their counters, for 10 s by default.';

export async function statusCluster(
  context: CommandContext,
  options: ClusterOptions & { singlePoll?: boolean },
): Promise<void> {
  if (options.dryRun === true) return listAddresses(context, options);
  const { print, printJson } = context;
  const watcher = await openWatcher(options, options.singlePoll === true ? 'once' : UNTIL_VERDICT);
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

const originsText = ({ origins }: Start): string => origins.flat().map(endpointText).join(' or ');

/** `--dry-run` */
export function listAddresses({ print, printJson }: CommandContext, { cluster, ns, json }: ClusterOptions): void {
  const start = startOf(cluster, process.env, ns);
  const protocol = `${start.usesHttps ? 'HTTPS' : 'HTTP'} GET /conf`;
  const endpoints = start.target
    ? watchTarget(start.target, process.env).endpoints
    : [{ role: 'namenode', address: originsText(start), protocol }];
  const discovers = start.origins.length > 0;
  if (json === true) printJson({ endpoints, discovers });
  else print(endpointTable(endpoints));
  if (discovers && json !== true) notice('Without --dry-run, the daemons that /conf names are polled too.');
}

export function announcedStart({ cluster, ns }: ClusterOptions): Start {
  const start = startOf(cluster, process.env, ns);
  if (start.origins.length > 0) notice(`Reading /conf of ${originsText(start)} to find the other daemons.`);
  return start;
}

export async function openWatcher(options: ClusterOptions, howOften: string): Promise<ClusterWatcher> {
  return announced(await discoverCluster(announcedStart(options), Number(options.timeout) || TIMEOUT_MS), howOften);
}

/** Lists the addresses on standard error before any of them is polled. */
export function announced(watcher: ClusterWatcher, howOften: string): ClusterWatcher {
  const { endpoints, target } = watcher;
  const source = endpoints.find(({ discoveredFrom }) => discoveredFrom)?.discoveredFrom;
  const legend = source === undefined ? '' : `* discovered in ${source}\n`;
  const notes = target.notes.map((note) => `note: ${note}\n`).join('');
  notice(`Polling these addresses ${howOften}, read-only:\n${endpointTable(endpoints)}\n${legend}${notes}`);
  return watcher;
}

export const verdictLines = (readiness: Readiness): readonly string[] => [
  `Failover ${watchedLine(readiness)}`,
  ...revealLines(readiness).map((text) => `To see it: ${text}`),
];

export const verdictText = (readiness: Readiness): string => ['', ...verdictLines(readiness)].join('\n');

const endpointTable = (endpoints: readonly EndpointStatus[]): string =>
  table(
    endpoints.map(({ role, address, protocol, discoveredFrom }) => [
      discoveredFrom ? '*' : '',
      role,
      address,
      protocol,
    ]),
  );

export function clusterText(status: WatchedStatus): string {
  const summary = rolesOf(status).some(({ kind }) => kind === 'zookeeper')
    ? electionText(status, status)
    : `active ${activeText(status, status)}`;
  // Without a lab directory, the table has no PID column.
  return [`cluster ${status.name}, from ${status.dir}`, summary, '', ...roleTable({ ...status, dir: '' })].join('\n');
}
