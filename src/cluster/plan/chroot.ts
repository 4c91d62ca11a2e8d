/**
 * Creates the chroot of ha.zookeeper.quorum. A production ensemble already has it, and `hdfs zkfc -formatZK` does not
 * create it, so a lab that starts its own ensemble has to.
 */
import { hasCode } from '../../base/errors.js';
import type { Host } from '../../host/host.js';
import type { ZkfcConfig } from '../../zkfc/config.js';
import { retryingOnLoss } from '../../zkfc/retrying.js';
import { noZooKeeper } from '../../zkfc/zkfc-exit.js';
import { electorConfigFrom } from '../../zkfc/zkfc.js';
import { ZooKeeperClient } from '../../zookeeper/client/client.js';

/** Does nothing if the quorum has no chroot. Rejects LabError `NO_ZOOKEEPER`, `BAD_CONFIG`. */
export async function ensureChroot(host: Host, config: ZkfcConfig): Promise<void> {
  const [servers, ...names] = (config.quorum ?? '').split('/').filter((part) => part !== '');
  if (servers === undefined || names.length === 0) return;
  const { acl: _acl, retries, ...session } = await electorConfigFrom(host, config);
  const client = new ZooKeeperClient(host, { ...session, connectString: servers });
  try {
    await client.connected(session.sessionTimeoutMs).catch((error: unknown) => {
      throw noZooKeeper(config, error);
    });
    let path = '';
    for (const name of names) {
      path = `${path}/${name}`;
      try {
        // Check first: in data copied from production, the ACL of the parent may forbid creating children.
        await retryingOnLoss(retries, async () => {
          if ((await client.exists(path)) === undefined) await client.create(path, Buffer.alloc(0));
        });
      } catch (error) {
        if (!hasCode(error, 'NodeExists')) throw error;
      }
    }
  } finally {
    await client.close();
  }
}
