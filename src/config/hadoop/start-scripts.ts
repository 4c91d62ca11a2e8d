/**
 * What Apache's start-dfs.sh and stop-dfs.sh learn from `hdfs getconf`. -namenodes, -secondarynamenodes and
 * -journalNodes resolve the suffixes of their keys as the daemons do. -confKey reads exactly the key that it is given.
 */
import type { Configuration } from './contract.js';

const AUTOMATIC_FAILOVER = 'dfs.ha.automatic-failover.enabled';

/** The scripts compare the output of `getconf -confKey`, in lower case, with `true`. */
export const scriptsStartZkfcs = (conf: Configuration): boolean =>
  conf.get(AUTOMATIC_FAILOVER)?.toLowerCase() === 'true';
