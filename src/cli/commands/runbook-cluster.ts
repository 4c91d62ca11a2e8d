/** `halab runbook ID --cluster CONFDIR`. It only reads the cluster. */
import { watchCluster } from '../../api/watch-cluster.js';
import { shellWord } from '../../base/shell-word.js';
import { configurationOf } from '../../config/hadoop/load.js';
import type { TextStyle } from '../../report/text-page.js';
import { commonVariables, givenValues, inspect } from '../../runbook/cluster/inspect.js';
import { inspectionText } from '../../runbook/cluster/text.js';
import type { Runbook } from '../../runbook/runbook.js';
import { Exit, printJson } from '../../tools/shared/terminal.js';
import { printPage } from '../text-output.js';
import { announced, type ClusterOptions, TIMEOUT_MS } from './status-cluster.js';

interface Options extends ClusterOptions {
  readonly var?: readonly string[];
  readonly full?: true;
  readonly json?: true;
}

const selection = ({ cluster, ns }: Options): string =>
  ['--cluster', cluster, ...(ns === undefined ? [] : ['--ns', ns])].map(shellWord).join(' ');

export async function runbookOnCluster(runbook: Runbook, options: Options, style: TextStyle): Promise<number> {
  const given = givenValues(runbook.id, commonVariables(runbook), options.var ?? []);
  const watcher = announced(watchCluster(options.cluster, process.env, options.ns), 'once');
  const { target } = watcher;
  const state = await watcher.poll(TIMEOUT_MS).finally(() => watcher.close());
  const conf = configurationOf(Object.fromEntries(target.properties));
  const cluster = inspect(runbook, { conf, target, state }, given);
  const { id, title } = runbook;
  if (options.json) printJson(cluster.mayProceed ? { ...runbook, cluster } : { id, title, cluster });
  else printPage(inspectionText(runbook, cluster, style, options.full ? undefined : selection(options)));
  return cluster.mayProceed ? Exit.OK : Exit.FAILED;
}
