/**
 * Where the bytes are: OPEN, CREATE, APPEND and GETFILECHECKSUM are sent on to a DataNode that has, or can take, the
 * block in question. Mirrors NamenodeWebHdfsMethods.chooseDatanode and redirectURI.
 */
import { hostPortText } from '../../../base/host-port.js';
import { DatanodeReportTypeProto } from '../../../wire/hadoop/gen/client-namenode-protocol.js';
import { DatanodeInfoProto_AdminState as AdminState, type DatanodeInfoProto } from '../../../wire/hadoop/gen/hdfs.js';
import { JavaException, remoteException } from '../../../wire/hadoop/rpc/exceptions.js';
import { jsonAnswer, pathInUri } from '../../../wire/http/webhdfs-answer.js';
import type { HttpResponse } from '../../../wire/http/server.js';
import type { ParameterName } from '../../../wire/http/webhdfs-parameters.js';
import type { Asked } from './operation.js';

/** `passedOn`: parameters that the DataNode needs, too, in the order of their names. */
export async function redirect(asked: Asked, passedOn: readonly ParameterName[]): Promise<HttpResponse> {
  const { op, path, parameters, core, byAddress } = asked;
  const node = await chooseDataNode(asked);
  const { nameserviceId, rpc } = core.config;
  const query = [`op=${op}`];
  const tell = (names: readonly ParameterName[]): void => {
    for (const name of names) {
      const value = parameters.text(name);
      // A DataNode decodes this one twice.
      const written = name === 'createflag' ? encodeURIComponent(value ?? '') : value;
      if (written !== undefined) query.push(`${name}=${encodeURIComponent(written)}`);
    }
  };
  tell(['doas', 'user.name']);
  query.push(`namenoderpcaddress=${core.haEnabled ? nameserviceId! : `${rpc.host}:${rpc.port}`}`);
  tell(passedOn);
  const to = hostPortText(byAddress ? node.id.ipAddr : node.id.hostName, node.id.infoPort);
  const location = `http://${to}/webhdfs/v1${pathInUri(path)}?${query.join('&')}`;
  if (parameters.get('noredirect') === true) return jsonAnswer({ Location: location });
  return { status: 307, headers: { Location: location, 'Content-Type': 'application/octet-stream' }, body: '' };
}

async function chooseDataNode(asked: Asked): Promise<DatanodeInfoProto> {
  const { op, path, parameters, core, call, callAsNameNode, remoteAddress } = asked;
  const { fs } = op === 'CREATE' ? {} : await call('getFileInfo', { src: path });
  const given = parameters.get('excludedatanodes');
  const excluded = new Set((given ?? '').split(',').map((host) => host.trim()));
  for (const host of excluded) {
    const port = /:(.*)/.exec(host)?.[1];
    if (port !== undefined && !/^[+-]?\d+$/.test(port))
      throw remoteException('java.lang.NumberFormatException', `For input string: "${port}"`);
  }
  const welcome = ({ id }: DatanodeInfoProto): boolean =>
    ![id.ipAddr, id.hostName].some((host) => excluded.has(host) || excluded.has(`${host}:${id.xferPort}`));
  if (op !== 'CREATE') {
    if (fs === undefined) throw remoteException(JavaException.FILE_NOT_FOUND, `File ${path} not found.`);
    const offset = op === 'OPEN' ? (parameters.get('offset') ?? 0n) : fs.length - 1n;
    if (op === 'OPEN' && offset >= fs.length && fs.length > 0n)
      throw remoteException(
        JavaException.IO,
        `Offset=${offset} out of the range [0, ${fs.length}); ${op}, path=${path}`,
      );
    if (fs.length > 0n) {
      const { locations } = await call('getBlockLocations', { src: path, offset, length: 1n });
      const holders = locations?.blocks[0]?.locs.filter(welcome) ?? [];
      if (holders[0] !== undefined) return holders.find(({ id }) => id.ipAddr === remoteAddress) ?? holders[0];
      if (locations?.blocks[0] !== undefined)
        throw remoteException(JavaException.IO, 'No active nodes contain this block');
    }
  }
  const { di } = await callAsNameNode('getDatanodeReport', { type: DatanodeReportTypeProto.LIVE });
  const all = di.filter(welcome);
  // Whoever asks by hand does not try another: one that is silent or leaves is taken only if there is no better one.
  const good = all.filter(({ id, adminState }) => {
    const node = core.blocks.nodes.get(id.datanodeUuid);
    return (
      (adminState ?? AdminState.NORMAL) === AdminState.NORMAL && node !== undefined && !core.blocks.nodes.isStale(node)
    );
  });
  const nodes = good.length > 0 ? good : all;
  const near = nodes.find(({ id }) => id.ipAddr === remoteAddress);
  const node = near ?? nodes[nodes.length === 0 ? 0 : core.host.random.below(nodes.length)];
  if (node !== undefined) return node;
  throw remoteException(
    JavaException.IO,
    `Failed to find datanode, suggest to check cluster health. excludeDatanodes=${given ?? 'null'}`,
  );
}
