/** `halab check --cluster CONFDIR` */
import { clusterBugs } from '../../api/cluster-bugs.js';
import { CLUSTER_POLL_MS, awaitTailing, sampleCluster } from '../../api/watch-cluster.js';
import { durationText } from '../../base/duration.js';
import { runCheck, type CheckOptions } from '../../commands/actions/check.js';
import type { CommandContext } from '../../commands/context.js';
import { Exit, notice } from '../../tools/shared/terminal.js';
import {
  SAMPLING_NOTICE,
  TIMEOUT_MS,
  UNTIL_VERDICT,
  listAddresses,
  openWatcher,
  type ClusterOptions,
} from './status-cluster.js';

export async function checkCluster(context: CommandContext, options: CheckOptions & ClusterOptions): Promise<number> {
  if (options.dryRun === true) {
    try {
      listAddresses(context, options);
      return Exit.OK;
    } catch (error) {
      context.report(error);
      return Exit.UNKNOWN;
    }
  }
  return runCheck(context, options, async () => {
    const watcher = await openWatcher(options, UNTIL_VERDICT);
    const onWait = (): void => notice(SAMPLING_NOTICE);
    const timeoutMs = Number(options.timeout) || TIMEOUT_MS;
    const onTailing = (limitMs: number): void =>
      notice(`Waiting up to ${durationText(limitMs)} for the standby's next read from the JournalNodes.`);
    return {
      map: watcher.target.map,
      clock: watcher.clock,
      pollMs: CLUSTER_POLL_MS,
      observe: async () => {
        const status = await sampleCluster(watcher, timeoutMs, onWait);
        return options.strict === true ? awaitTailing(watcher, timeoutMs, status, onTailing) : status;
      },
      knownBugs: async () => clusterBugs(watcher.target, await watcher.identify(timeoutMs)),
      close: () => watcher.close(),
    };
  });
}
