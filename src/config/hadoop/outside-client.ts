/** The configuration of `haadmin` and `dfsadmin` outside the hosts of a lab. */
import type { LoadedConfiguration } from './load.js';

const RETRIES = 'ipc.client.connect.max.retries.on.timeouts';

/**
 * Gives up on an unreachable host after one connection timeout, unless the user has set the key. With Hadoop's default
 * of 45 retries, `haadmin -getAllServiceState` would take 15 minutes to get to the next NameNode.
 */
export const forOutsideAdmin = (conf: LoadedConfiguration): LoadedConfiguration =>
  conf.settings().has(RETRIES) ? conf : conf.saying({ properties: [[RETRIES, '0']] });
