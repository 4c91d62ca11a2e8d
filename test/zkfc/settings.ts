/** A nameservice `ns` with nn1 on m1, nn2 on m2 and ZooKeeper on m3. */
import { configurationOf } from '../../src/config/hadoop/load.js';
import { zkfcConfigFrom } from '../../src/zkfc/config.js';

export const confWith = (settings = {}) =>
  configurationOf({
    'ha.zookeeper.quorum': 'm3:2181',
    'dfs.nameservices': 'ns',
    'dfs.ha.namenodes.ns': 'nn1,nn2',
    'dfs.namenode.rpc-address.ns.nn1': 'm1:9000',
    'dfs.namenode.rpc-address.ns.nn2': 'm2:9000',
    'dfs.ha.automatic-failover.enabled': 'true',
    'dfs.ha.fencing.methods': 'shell(fence)',
    ...settings,
  });

/** The configuration of nn1's ZKFC. */
export const zkfcConfigWith = (settings = {}, options = {}) =>
  zkfcConfigFrom(confWith(settings), { nameserviceId: 'ns', nameNodeId: 'nn1', ...options });
