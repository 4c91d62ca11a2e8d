/** The web address of the NameNode that is active, which a client of `fs` would be led to. */
import { nameNodesOf, nameserviceIdOf } from '../../config/hadoop/nameservice.js';
import type { Endpoint } from '../../host/host.js';
import { HAServiceStateProto } from '../../wire/hadoop/gen/ha-service-protocol.js';
import type { Admin } from './dfsadmin/admin.js';
import { CommandFault } from './fs-shell/fault.js';
import type { FileSystem } from './fs-shell/file-systems.js';

/** Rejects CommandFault where none is active, LineFault if the name of one does not resolve. */
export async function activeWeb(admin: Admin, { nameservice }: FileSystem): Promise<Endpoint> {
  const { conf } = admin.world;
  const nodes = nameNodesOf(conf, nameservice ?? nameserviceIdOf(conf));
  if (nameservice === undefined) return nodes[0]!.http;
  for (const [index, proxy] of (await admin.nameNodes(nameservice)).entries()) {
    try {
      const { state } = await proxy.call('getHAServiceState', {});
      if (state === HAServiceStateProto.ACTIVE) return nodes[index]!.http;
    } catch (error) {
      if (!(error instanceof CommandFault)) throw error;
    }
  }
  throw new CommandFault('java.io.IOException: No active NameNode');
}
