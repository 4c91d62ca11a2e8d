/**
 * `hdfs groups [user ...]`: in which groups the NameNode knows them. Mirrors org.apache.hadoop.hdfs.tools.GetGroups.
 */
import { LabError } from '../../base/errors.js';
import { ipcClientFrom } from '../../config/hadoop/ipc-client.js';
import { addressedNameNodes } from '../../config/hadoop/nameservice.js';
import type { Endpoint } from '../../host/host.js';
import { userMappingsProtocol } from '../../wire/hadoop/protocols/user-mappings.js';
import { createRpcClient } from '../../wire/hadoop/rpc/client.js';
import { Admin, type DfsadminWorld } from './dfsadmin/admin.js';
import { LineFault } from './fs-shell/fault.js';

export async function groups(users: readonly string[], world: DfsadminWorld): Promise<number> {
  const { host, conf, user, realUser } = world;
  const rpc = createRpcClient(host, { user, realUser, ...ipcClientFrom(conf) });
  try {
    const [first, ...others] = await nameNodes(world);
    for (const asked of users.length === 0 ? [user] : users) {
      const ask = (endpoint: Endpoint) => rpc.call(userMappingsProtocol, 'getGroupsForUser', endpoint, { user: asked });
      let answer = ask(first!);
      // Any of them knows, whatever its state.
      for (const other of others) answer = answer.catch(() => ask(other));
      world.out([`${asked} :`, ...(await answer).groups].join(' '));
    }
    return 0;
  } catch (error) {
    if (!(error instanceof LabError) && !(error instanceof LineFault)) throw error;
    world.err(`groups: ${error.message}`);
    return 1;
  } finally {
    rpc.close();
  }
}

async function nameNodes(world: DfsadminWorld): Promise<readonly Endpoint[]> {
  const admin = new Admin(world);
  try {
    const { uri, nameservice } = await admin.fileSystem();
    if (nameservice !== undefined) return addressedNameNodes(world.conf, nameservice).map(({ rpc }) => rpc);
    const { hostname, port } = new URL(uri.replace(/^hdfs:/, 'http:'));
    return [{ host: hostname, port: port === '' ? 8020 : Number(port) }];
  } finally {
    admin.close();
  }
}
