/**
 * `/webhdfs/v1/PATH` on a DataNode: what a NameNode has sent on here, since it is about bytes. The DataNode is a client
 * like any other, of the NameNodes and of DataNodes, itself included. Mirrors
 * org.apache.hadoop.hdfs.server.datanode.web.webhdfs.WebHdfsHandler.
 */
import { LabError, messageOf } from '../../base/errors.js';
import type { Configuration } from '../../config/hadoop/contract.js';
import type { Host } from '../../host/host.js';
import { callsOver } from '../../hdfs-client/call.js';
import { clientOptionsFrom } from '../../hdfs-client/config.js';
import { dfsClientOptionsFrom } from '../../hdfs-client/data-config.js';
import { DfsClient } from '../../hdfs-client/dfs-client.js';
import { FailoverProxyShell } from '../../hdfs-client/failover-proxy-shell.js';
import type { Sink } from '../../hdfs-client/file-data.js';
import { JavaException, remoteClassName, remoteException } from '../../wire/hadoop/rpc/exceptions.js';
import type { HttpRequest, HttpResponse } from '../../wire/http/server.js';
import { staticUser } from '../../wire/http/web-user.js';
import { exceptionAnswer, isIoException, jsonAnswer, pathInUri } from '../../wire/http/webhdfs-answer.js';
import { WebParameters } from '../../wire/http/webhdfs-parameters.js';
import type { NameserviceAddresses } from '../config.js';

const PREFIX = '/webhdfs/v1';
const FILE_MODE = 0o644;
const JSON_TYPE = 'application/json; charset=utf-8';
const CORS = { 'Access-Control-Allow-Origin': '*' };

export interface WebClientParts {
  readonly host: Host;
  readonly conf: Configuration;
  readonly nameservices: readonly NameserviceAddresses[];
}

interface Asked {
  readonly path: string;
  readonly parameters: WebParameters;
  readonly request: HttpRequest;
  readonly client: DfsClient;
  /** `ns1`, or `host:port`. */
  readonly nameNode: string;
  /** Ends the client; of a body that is still to be sent, afterwards. */
  readonly done: () => void;
}

type Operation = (asked: Asked) => Promise<HttpResponse>;

const OPERATIONS: Readonly<Record<string, Operation>> = {
  'PUT CREATE': create,
  'POST APPEND': append,
  'GET OPEN': open,
  'GET GETFILECHECKSUM': checksum,
};

export async function serveWebHdfs(parts: WebClientParts, request: HttpRequest): Promise<HttpResponse> {
  let done = (): void => undefined;
  try {
    const { conf } = parts;
    const parameters = new WebParameters(request.query, conf.getText('dfs.webhdfs.user.provider.user.pattern'));
    // Whether one may stand for another is for the NameNode to say.
    const asking = parameters.get('user.name') ?? staticUser(conf);
    const other = parameters.get('doas');
    const who = { user: other ?? asking, realUser: other === undefined ? undefined : asking };
    const op = parameters.get('op') ?? 'null';
    const operation = OPERATIONS[`${request.method} ${op.toUpperCase()}`];
    if (operation === undefined) throw remoteException(JavaException.ILLEGAL_ARGUMENT, `Invalid operation ${op}`);
    const nameNode = parameters.get('namenoderpcaddress') ?? '';
    const opened = clientOf(parts, nameNode, who);
    done = opened.close;
    const path = request.path.slice(PREFIX.length).replace(/(?<=.)\/+$/, '') || '/';
    return await operation({ path, parameters, request, client: opened.client, nameNode, done });
  } catch (error) {
    done();
    return exceptionAnswer(asClientsSee(error), JSON_TYPE);
  }
}

/** Of a NameNode's exceptions Hadoop's client makes those again that are IOExceptions, and no other. */
function asClientsSee(error: unknown): unknown {
  const isNameNodes = error instanceof LabError && 'errorDetail' in error.data;
  if (!isNameNodes || isIoException(remoteClassName(error) ?? '')) return error;
  return remoteException('org.apache.hadoop.ipc.RemoteException', messageOf(error));
}

/** Of a NameNode that this DataNode serves: nobody sends it elsewhere. */
function clientOf(
  { host, conf, nameservices }: WebClientParts,
  nameNode: string,
  who: { readonly user: string; readonly realUser: string | undefined },
): { readonly client: DfsClient; readonly close: () => void } {
  const found = nameservices.find(
    ({ nameserviceId, nameNodes }) =>
      nameserviceId === nameNode || nameNodes.some(({ rpc }) => `${rpc.host}:${rpc.port}` === nameNode),
  );
  const only = nameNode === '' && nameservices.length === 1 ? nameservices[0] : found;
  if (only === undefined) throw remoteException(JavaException.ILLEGAL_ARGUMENT, `Unknown NameNode: ${nameNode}`);
  const nameNodes = only.nameNodes.map(({ nameNodeId, rpc }) => ({ id: nameNodeId ?? rpc.host, ...rpc }));
  const proxy = new FailoverProxyShell(host, nameNodes, clientOptionsFrom(conf, { ...who, ha: nameNodes.length > 1 }));
  // The mode that is asked for has been through the asking one's mask.
  const client = new DfsClient(host, callsOver(proxy), { ...dfsClientOptionsFrom(conf, who.user), umask: 0 });
  return {
    client,
    close() {
      client.close();
      proxy.close();
    },
  };
}

async function create({ path, parameters, request, client, nameNode, done }: Asked): Promise<HttpResponse> {
  parameters.get('buffersize');
  const replication = parameters.get('replication');
  const blockSize = parameters.get('blocksize');
  const unmasked = parameters.get('unmaskedpermission');
  const permission = Number(parameters.get('permission') ?? FILE_MODE);
  const createParent = parameters.get('createparent')!;
  const flags = parameters.get('createflag')!;
  const sink = await client.create(path, {
    flags: [...(flags.length > 0 ? flags : ['CREATE']), ...(parameters.get('overwrite') ? ['OVERWRITE'] : [])],
    createParent,
    permission,
    ...(unmasked === undefined ? {} : { unmasked: Number(unmasked) }),
    ...(replication === undefined ? {} : { replication: Number(replication) }),
    ...(blockSize === undefined ? {} : { blockSize: Number(blockSize) }),
  });
  await pour(request.body, sink);
  done();
  return { status: 201, headers: { Location: `hdfs://${nameNode}${pathInUri(path)}`, ...CORS }, body: '' };
}

async function append({ path, parameters, request, client, done }: Asked): Promise<HttpResponse> {
  parameters.get('buffersize');
  await pour(request.body, await client.append(path));
  done();
  return { status: 200, body: '' };
}

/** Writes the body and closes the file. If the upload breaks off, the file is closed with the bytes that arrived. */
async function pour(body: AsyncIterable<Buffer>, sink: Sink): Promise<void> {
  try {
    try {
      for await (const bytes of body) {
        const wait = sink.write(bytes);
        if (wait !== undefined) await wait;
      }
    } finally {
      await sink.close();
    }
  } catch (error) {
    sink.abort();
    throw error;
  }
}

async function open({ path, parameters, client, done }: Asked): Promise<HttpResponse> {
  parameters.get('buffersize');
  const offset = Number(parameters.get('offset') ?? 0n);
  const wanted = parameters.get('length');
  const file = await client.open(path);
  if (offset > file.length) {
    file.close();
    throw remoteException(JavaException.EOF, 'Cannot seek after EOF');
  }
  const end = wanted === undefined ? file.length : Math.min(file.length, offset + Number(wanted));
  const length = Math.max(0, end - offset);
  async function* body(): AsyncGenerator<Buffer> {
    try {
      if (length > 0) yield* file.read(offset, end);
    } finally {
      file.close();
      done();
    }
  }
  return {
    status: 200,
    headers: { 'Access-Control-Allow-Methods': 'GET', ...CORS, 'Content-Type': 'application/octet-stream' },
    length,
    body: body(),
  };
}

async function checksum({ path, client, done }: Asked): Promise<HttpResponse> {
  const { algorithm, bytes } = await client.checksum(path);
  done();
  // Hadoop tells all of the buffer that it wrote them into.
  const buffer = Buffer.concat([bytes], 32);
  const FileChecksum = { algorithm, bytes: buffer.toString('hex'), length: bytes.length };
  return jsonAnswer({ FileChecksum }, 200, JSON_TYPE);
}
