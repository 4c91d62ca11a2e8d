/** `halab check --cluster CONFDIR` */
import { clusterBugs } from '../../api/cluster-bugs.js';
import { CLUSTER_POLL_MS, awaitEvidence, discoverCluster, sampleCluster } from '../../api/watch-cluster.js';
import type { ClusterMap } from '../../base/cluster-map.js';
import { durationText } from '../../base/duration.js';
import { LabError } from '../../base/errors.js';
import { runCheck, type CheckOptions, type Checked } from '../../commands/actions/check.js';
import type { CommandContext } from '../../commands/context.js';
import { createLiveHost } from '../../host/live/index.js';
import type { ClusterState } from '../../observe/cluster-state.js';
import type { ClusterWatcher } from '../../observe/watch/watcher.js';
import { Exit, notice } from '../../tools/shared/terminal.js';
import {
  SAMPLING_NOTICE,
  TIMEOUT_MS,
  UNTIL_VERDICT,
  announced,
  announcedStart,
  listAddresses,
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
  return runCheck(context, options, async () => checkedCluster(options));
}

/** The user's mistakes. Any other failure to read a web address is a fact about the cluster. */
const MISTAKES: readonly string[] = ['USAGE', 'OUTSIDE_LAB', 'BAD_CONFIG'];

/** The daemons are discovered by the first poll that can read the web address. */
function checkedCluster(options: CheckOptions & ClusterOptions): Checked {
  const start = announcedStart(options);
  const timeoutMs = Number(options.timeout) || TIMEOUT_MS;
  const { clock } = createLiveHost({ id: 'watcher', env: start.env });
  const nameservice = options.ns ?? '';
  const name = options.ns ?? start.files.dir;
  const unknown = { name, nameservice, journal: '', automaticFailover: false, electionZnode: '', hosts: [] };
  const onSampling = (): void => notice(SAMPLING_NOTICE);
  const onTailing = (leftMs: number): void =>
    notice(
      `Waiting up to ${durationText(leftMs, 0)} to see whether the standby reaches the JournalNodes. ` +
        'It reads from them once in each dfs.ha.tail-edits.period.',
    );
  let hasWaited = false;
  let watcher: ClusterWatcher | undefined;
  return {
    get map(): ClusterMap {
      return watcher?.target.map ?? unknown;
    },
    clock,
    pollMs: CLUSTER_POLL_MS,
    async observe(): Promise<ClusterState> {
      try {
        watcher ??= announced(await discoverCluster(start, timeoutMs), UNTIL_VERDICT);
      } catch (error) {
        if (!(error instanceof LabError) || MISTAKES.includes(error.code)) throw error;
        const service = { nameservice, active: undefined, lockHolder: undefined, breadcrumb: undefined };
        return { ...service, hosts: [], observedAtMs: clock.wallMs(), isWatched: true, undiscovered: error.message };
      }
      // Any further time is that of --wait.
      if (hasWaited) return sampleCluster(watcher, timeoutMs, onSampling);
      hasWaited = true;
      return awaitEvidence(watcher, { timeoutMs, isStrict: options.strict, onSampling, onTailing });
    },
    knownBugs: async () => (watcher ? clusterBugs(watcher.target, await watcher.identify(timeoutMs)) : []),
    close: async () => watcher?.close(),
  };
}
