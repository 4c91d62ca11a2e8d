/** Switches of Hadoop 3.4 and later that change which daemons a cluster has, or how they are reached. */
import type { Configuration } from './contract.js';
import { parseBoolean } from './values.js';

export const JOURNAL_RESOLUTION = 'dfs.namenode.edits.qjournals.resolution-enabled';
export const STARTS_AS_OBSERVER = 'dfs.namenode.observer.enabled';

/** In the order of DFSZKFailoverController.isSSLEnabled: the first that has a boolean value decides. */
export const ZKFC_TLS_KEYS: readonly string[] = ['hadoop.zk.ssl.enabled', 'dfs.ha.zkfc.client.ssl.enabled'];

const switchOf = (conf: Configuration, key: string): boolean | undefined => parseBoolean(conf.get(key) ?? '');

/** Whether each name in a journal's address stands for all JournalNodes that it resolves to. */
export const resolvesJournalNames = (conf: Configuration): boolean => switchOf(conf, JOURNAL_RESOLUTION) === true;

export const startsAsObserver = (conf: Configuration): boolean => switchOf(conf, STARTS_AS_OBSERVER) === true;

/** The key that makes the ZKFCs connect to ZooKeeper with TLS, if they do. */
export function zkfcTlsKey(conf: Configuration): string | undefined {
  const key = ZKFC_TLS_KEYS.find((each) => switchOf(conf, each) !== undefined);
  return key !== undefined && switchOf(conf, key) ? key : undefined;
}
