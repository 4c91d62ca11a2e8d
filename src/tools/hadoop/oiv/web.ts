/**
 * `hdfs oiv -p Web`: an image as a read-only WebHDFS, without a NameNode. Mirrors WebImageViewer, FSImageHandler and
 * FSImageLoader, the order of their answers' fields included.
 */
import type { Host } from '../../../host/host.js';
import {
  ATTRIBUTE_ENCODINGS,
  TextFault,
  attributeName,
  parseAttributeName,
} from '../../../wire/hadoop/attribute-text.js';
import {
  INodeDirectorySection_DirEntry,
  INodeReferenceSection_INodeReference,
  INodeSection_INode_Type as Type,
  type INodeSection_INode as Inode,
} from '../../../wire/hadoop/gen/fsimage.js';
import { XAttrProto_XAttrNamespaceProto as Namespace } from '../../../wire/hadoop/gen/xattr.js';
import { JavaException, remoteException } from '../../../wire/hadoop/rpc/exceptions.js';
import { createHttpServer, type HttpRequest, type HttpResponse } from '../../../wire/http/server.js';
import { exceptionAnswer, jsonText, type Json } from '../../../wire/http/webhdfs-answer.js';
import { ROOT, inodesOf, long, text, type Image } from './image.js';

const PREFIX = '/webhdfs/v1';
const HEADERS = { 'Content-Type': 'application/json; charset=utf-8', Connection: 'close' };

type Row = readonly (readonly [string, Json])[];

/** Answers a request as long as the process lives; rejects as `host.net.listen` does. */
export async function serveImage(
  host: Host,
  image: Image,
  address: { readonly host: string; readonly port: number },
): Promise<{ readonly port: number; close(): Promise<void> }> {
  const tree = new ImageTree(image);
  const server = await createHttpServer(host, address, (request) => answer(tree, request));
  return { port: server.endpoint.port, close: () => server.close() };
}

function answer(tree: ImageTree, { method, path, query }: HttpRequest): HttpResponse {
  if (method !== 'GET') return { status: 405, headers: { Connection: 'close' } };
  try {
    if (!path.startsWith(PREFIX))
      throw remoteException(JavaException.FILE_NOT_FOUND, `Path: ${path} should start with ${PREFIX}`);
    const op = query.get('op')?.toUpperCase();
    if (op === undefined) throw remoteException(JavaException.ILLEGAL_ARGUMENT, 'Param op must be specified.');
    if (!Object.hasOwn(OPERATIONS, op))
      throw remoteException(JavaException.ILLEGAL_ARGUMENT, 'Invalid value for webhdfs parameter "op"');
    const body = OPERATIONS[op as keyof typeof OPERATIONS](tree, path.slice(PREFIX.length), query);
    return { status: 200, headers: HEADERS, body };
  } catch (error) {
    return { ...exceptionAnswer(error), headers: HEADERS };
  }
}

const OPERATIONS = {
  GETFILESTATUS: (tree: ImageTree, path: string) =>
    `{"FileStatus":\n${jsonText(new Map(tree.status(tree.find(path), false)))}\n}\n`,
  LISTSTATUS(tree: ImageTree, path: string) {
    const inode = tree.find(path);
    const rows =
      inode.type === Type.DIRECTORY
        ? tree.children(inode).map((child) => tree.status(child, true))
        : [tree.status(inode, false)];
    return `{"FileStatuses":{"FileStatus":[\n${rows.map((row) => jsonText(new Map(row))).join(',')}\n]}}\n`;
  },
  GETACLSTATUS(tree: ImageTree, path: string) {
    const { image } = tree;
    const inode = tree.find(path);
    const { user, group, mode } = image.permission((inode.file ?? inode.directory ?? inode.symlink)?.permission);
    const entries = ((inode.file ?? inode.directory)?.acl?.entries ?? []).map((entry) => image.aclEntry(entry));
    const permission = mode.toString(8);
    return jsonText({ AclStatus: { owner: user, group, stickyBit: (mode & 0o1000) !== 0, entries, permission } });
  },
  GETXATTRS(tree: ImageTree, path: string, query: URLSearchParams) {
    const all = tree.attributes(path);
    const encoding = (query.get('encoding') ?? 'text').toUpperCase();
    const encode = Object.hasOwn(ATTRIBUTE_ENCODINGS, encoding) ? ATTRIBUTE_ENCODINGS[encoding] : undefined;
    const wanted = query.getAll('xattr.name').map((name) => {
      const found = all.find((attribute) => attribute.name === attributeNamed(name));
      const missing = 'At least one of the attributes provided was not found.';
      if (found === undefined) throw remoteException('org.apache.hadoop.hdfs.protocol.XAttrNotFoundException', missing);
      return found;
    });
    if (encode === undefined) {
      const why = `No enum constant org.apache.hadoop.fs.XAttrCodec.${encoding}`;
      throw remoteException(JavaException.ILLEGAL_ARGUMENT, why);
    }
    return jsonText({
      XAttrs: (wanted.length === 0 ? all : wanted).map(({ name, value }) => ({ name, value: encode(value) })),
    });
  },
  LISTXATTRS: (tree: ImageTree, path: string) =>
    jsonText({ XAttrNames: jsonText(tree.attributes(path).map(({ name }) => name)) }),
  GETCONTENTSUMMARY(tree: ImageTree, path: string) {
    const inode = tree.find(path);
    const { directories, files, length, space } = tree.summary(inode);
    return `{"ContentSummary":\n${jsonText(
      new Map<string, Json>([
        ['directoryCount', directories],
        ['quota', inode.directory === undefined ? -1 : long(inode.directory.nsQuota)],
        ['length', length],
        ['spaceConsumed', space],
        ['fileCount', files],
        ['spaceQuota', inode.directory === undefined ? -1 : long(inode.directory.dsQuota)],
      ]),
    )}\n}\n`;
  },
} satisfies Record<string, (tree: ImageTree, path: string, query: URLSearchParams) => string>;

function attributeNamed(text: string): string {
  try {
    return attributeName(parseAttributeName(text));
  } catch (error) {
    if (!(error instanceof TextFault)) throw error;
    throw remoteException(JavaException.HADOOP_ILLEGAL_ARGUMENT, error.message);
  }
}

const sizeOf = ({ file }: Inode): bigint =>
  (file?.blocks ?? []).reduce((sum, { numBytes }) => sum + long(numBytes), 0n);

class ImageTree {
  readonly image: Image;
  readonly #inodes = new Map<bigint, Inode>();
  readonly #children = new Map<bigint, readonly bigint[]>();

  constructor(image: Image) {
    this.image = image;
    for (const inode of inodesOf(image)) this.#inodes.set(long(inode.id), inode);
    const references = [...(image.section('INODE_REFERENCE')?.rest(INodeReferenceSection_INodeReference) ?? [])];
    for (const entry of image.section('INODE_DIR')?.rest(INodeDirectorySection_DirEntry) ?? [])
      this.#children.set(long(entry.parent), [
        ...entry.children.map(long),
        ...entry.refChildren.map((index) => long(references[index]?.referredId)),
      ]);
  }

  children(directory: Inode): Inode[] {
    const ids = this.#children.get(long(directory.id)) ?? [];
    return ids.map((id) => this.#inodes.get(id)).filter((inode) => inode !== undefined);
  }

  find(path: string): Inode {
    if (!path.startsWith('/')) throw remoteException(JavaException.ILLEGAL_ARGUMENT, '');
    let inode = this.#inodes.get(ROOT);
    for (const name of path.split('/').filter((component) => component !== ''))
      inode = inode && this.children(inode).find((child) => text(child.name) === name);
    if (inode === undefined) throw remoteException(JavaException.FILE_NOT_FOUND, path);
    return inode;
  }

  /** Its fields in the order in which Hadoop's hash table has them. */
  status(inode: Inode, named: boolean): Row {
    const { file, symlink, directory } = inode;
    const { user, group, mode } = this.image.permission((file ?? directory ?? symlink)?.permission);
    const accessTime = long((file ?? symlink)?.accessTime);
    const suffix: Row = [
      ['pathSuffix', named ? text(inode.name) : ''],
      ['modificationTime', long((file ?? directory ?? symlink)?.modificationTime)],
      ['childrenNum', this.#children.get(long(inode.id))?.length ?? 0],
    ];
    const middle: Row = [
      ['length', sizeOf(inode)],
      ['permission', mode.toString(8)],
      ['type', symlink === undefined ? (file === undefined ? 'DIRECTORY' : 'FILE') : 'SYMLINK'],
      ['blockSize', long(file?.preferredBlockSize)],
    ];
    return [
      ['owner', user],
      ['replication', file?.erasureCodingPolicyID === undefined ? (file?.replication ?? 0) : 1],
      ...(symlink === undefined ? [...suffix, ...middle] : [...middle, ...suffix]),
      ...(symlink === undefined ? [] : [['symlink', text(symlink.target)] as const]),
      ['accessTime', accessTime],
      ['group', group],
      ['fileId', long(inode.id)],
    ];
  }

  attributes(path: string): { readonly name: string; readonly value: Buffer }[] {
    const { file, directory } = this.find(path);
    return ((file ?? directory)?.xAttrs?.xAttrs ?? []).map(({ name: packed, value = Buffer.alloc(0) }) => {
      const { namespace, name } = this.image.xattr(packed);
      return { name: attributeName({ namespace: Namespace[namespace as keyof typeof Namespace], name }), value };
    });
  }

  summary(inode: Inode): { directories: number; files: number; length: bigint; space: bigint } {
    const sum = { directories: 0, files: 0, length: 0n, space: 0n };
    const waiting = [inode];
    for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
      if (next.directory !== undefined) {
        sum.directories++;
        for (const child of this.children(next)) waiting.push(child);
        continue;
      }
      const size = sizeOf(next);
      sum.files++;
      sum.length += size;
      sum.space += size * BigInt(next.file?.replication ?? 0);
    }
    return sum;
  }
}
