/**
 * Answers what needs no transaction, from this server's own tree, and sets the watches that come with it. Mirrors the
 * reading half of org.apache.zookeeper.server.FinalRequestProcessor.
 */
import { ByteReader } from '../../base/bytes.js';
import type { ByteWriter } from '../../base/bytes.js';
import { hasCode } from '../../base/errors.js';
import { inHashOrder } from '../../base/hash-order.js';
import { readAddWatchRequest } from '../../wire/zookeeper/client/add-watch.js';
import { readCheckWatchesRequest } from '../../wire/zookeeper/client/check-watches.js';
import { readExistsRequest } from '../../wire/zookeeper/client/exists.js';
import { writeGetAclResponse } from '../../wire/zookeeper/client/get-acl-response.js';
import { readGetAclRequest } from '../../wire/zookeeper/client/get-acl.js';
import { readGetAllChildrenNumberRequest } from '../../wire/zookeeper/client/get-all-children-number.js';
import { readGetChildrenRequest } from '../../wire/zookeeper/client/get-children.js';
import { readGetDataRequest } from '../../wire/zookeeper/client/get-data.js';
import { readGetEphemeralsRequest } from '../../wire/zookeeper/client/get-ephemerals.js';
import { AddWatchMode, WatchEventType, WatcherType, Xid } from '../../wire/zookeeper/client/modes.js';
import { readMultiRequest, writeMultiResponse } from '../../wire/zookeeper/client/multi.js';
import type { MultiOp, MultiResult } from '../../wire/zookeeper/client/multi.js';
import { readRemoveWatchesRequest } from '../../wire/zookeeper/client/remove-watches.js';
import { readSetWatches } from '../../wire/zookeeper/client/set-watches.js';
import { readSetWatches2 } from '../../wire/zookeeper/client/set-watches2.js';
import type { SetWatches2 } from '../../wire/zookeeper/client/set-watches2.js';
import type { Acl, Id } from '../../wire/zookeeper/data/acl.js';
import { Perms } from '../../wire/zookeeper/data/acl.js';
import { writeClientInfos } from '../../wire/zookeeper/data/client-info.js';
import type { ClientInfo } from '../../wire/zookeeper/data/client-info.js';
import { ErrorCode } from '../../wire/zookeeper/error-code.js';
import { Op } from '../../wire/zookeeper/op.js';
import { writeBuffer, writeUstrings } from '../../wire/jute/jute.js';
import type { DataNode } from '../tree/data-node.js';
import type { DataTree } from '../tree/data-tree.js';
import { ALL_MODES, WatchMode } from '../tree/watches.js';
import type { ClientConnection } from './connection.js';
import { HEADER_BYTES } from './request-order.js';
import type { ClientRequest } from './request-order.js';

/**
 * Which watches a WatcherType means, in either table. A lasting one is in both, and goes as a whole: not with those of
 * getData or getChildren (ZOOKEEPER-4471). The types that ZooKeeper 3.9 added are missing: 3.8.4 refuses them.
 */
const WATCHES_OF: ReadonlyMap<number, { readonly child: number; readonly data: number }> = new Map([
  [WatcherType.Children, { child: WatchMode.once, data: 0 }],
  [WatcherType.Data, { child: 0, data: WatchMode.once }],
  [WatcherType.Any, { child: ALL_MODES, data: ALL_MODES }],
]);

/** Answers one request, with an error reply if it must. `zxid`: last applied here. */
export function answerRead(tree: DataTree, connection: ClientConnection, request: ClientRequest, zxid: bigint): void {
  let err: number;
  try {
    err = dispatch(tree, connection, request, zxid);
  } catch (error) {
    if (!hasCode(error, 'MALFORMED')) throw error;
    err = ErrorCode.MARSHALLINGERROR;
  }
  if (err !== ErrorCode.OK) connection.replyHeader(request.xid, zxid, err);
}

/** Either writes the whole reply and returns OK, or writes nothing and returns what is wrong. */
function dispatch(tree: DataTree, connection: ClientConnection, request: ClientRequest, zxid: bigint): number {
  const r = new ByteReader(request.frame, HEADER_BYTES);
  const { identities } = request;
  const at = connection.mark;
  const ok = (): ByteWriter => connection.begin().i32(request.xid).i64(zxid).i32(ErrorCode.OK);
  switch (request.op) {
    case Op.getData: {
      const { path, watch } = readGetDataRequest(r);
      const node = tree.node(path);
      if (node === undefined) return ErrorCode.NONODE;
      if (!mayRead(tree, node, identities)) return ErrorCode.NOAUTH;
      if (watch) tree.dataWatches.add(path, connection);
      const w = ok();
      writeBuffer(w, dataOf(tree, path, node));
      node.writeClientStat(w, tree.options.extendedTypes);
      break;
    }
    case Op.exists: {
      const { path, watch } = readExistsRequest(r);
      if (path.includes('\0')) return ErrorCode.BADARGUMENTS;
      const node = tree.node(path);
      if (node !== undefined && !mayRead(tree, node, identities)) return ErrorCode.NOAUTH;
      if (watch) tree.dataWatches.add(path, connection);
      if (node === undefined) return ErrorCode.NONODE;
      tree.traffic.read(path, 0);
      node.writeClientStat(ok(), tree.options.extendedTypes);
      break;
    }
    case Op.getChildren:
    case Op.getChildren2: {
      const { path, watch } = readGetChildrenRequest(r);
      const node = tree.node(path);
      if (node === undefined) return ErrorCode.NONODE;
      if (!mayRead(tree, node, identities)) return ErrorCode.NOAUTH;
      if (watch) tree.childWatches.add(path, connection);
      const w = ok();
      writeUstrings(w, childrenOf(tree, path, node));
      if (request.op === Op.getChildren2) node.writeClientStat(w, tree.options.extendedTypes);
      break;
    }
    case Op.getAllChildrenNumber: {
      const { path } = readGetAllChildrenNumberRequest(r);
      const node = tree.node(path);
      if (node === undefined) return ErrorCode.NONODE;
      if (!mayRead(tree, node, identities)) return ErrorCode.NOAUTH;
      ok().i32(tree.countBelow(path));
      break;
    }
    case Op.getEphemerals: {
      const { prefixPath } = readGetEphemeralsRequest(r);
      const all = [...(tree.ephemerals.get(connection.sessionId) ?? [])];
      const everything = ['', '/'].includes(prefixPath.trim());
      writeUstrings(ok(), everything ? all : all.filter((path) => path.startsWith(prefixPath)));
      break;
    }
    case Op.getACL: {
      const { path } = readGetAclRequest(r);
      const node = tree.node(path);
      if (node === undefined) return ErrorCode.NONODE;
      const acl = tree.aclOf(node);
      if (!tree.permits(acl, Perms.READ | Perms.ADMIN, identities)) return ErrorCode.NOAUTH;
      const shown = tree.permits(acl, Perms.ADMIN, identities) ? acl : acl.map(withoutSecret);
      writeGetAclResponse(ok(), { acl: shown, stat: tree.statOf(node) });
      break;
    }
    case Op.ping:
      // Whatever xid it came with.
      connection.replyHeader(Xid.ping, zxid, ErrorCode.OK);
      return ErrorCode.OK;
    case Op.multiRead: {
      const results: MultiResult[] = [];
      let err: number = ErrorCode.OK;
      for (const part of readMultiRequest(r)) {
        if (part.op !== Op.getData && part.op !== Op.getChildren) {
          // What was read so far is sent all the same.
          err = ErrorCode.MARSHALLINGERROR;
          break;
        }
        results.push(readPart(tree, connection, part, identities));
      }
      writeMultiResponse(connection.begin().i32(request.xid).i64(zxid).i32(err), results);
      break;
    }
    case Op.setWatches: {
      const asked = readSetWatches(r);
      setWatches(tree, connection, { ...asked, persistentWatches: [], persistentRecursiveWatches: [] });
      return reply(connection, request.xid, zxid);
    }
    case Op.setWatches2:
      setWatches(tree, connection, readSetWatches2(r));
      return reply(connection, request.xid, zxid);
    case Op.addWatch: {
      const { path, mode } = readAddWatchRequest(r);
      if (mode !== AddWatchMode.PERSISTENT && mode !== AddWatchMode.PERSISTENT_RECURSIVE)
        return ErrorCode.MARSHALLINGERROR;
      const kind = mode === AddWatchMode.PERSISTENT ? WatchMode.persistent : WatchMode.recursive;
      tree.dataWatches.add(path, connection, kind);
      tree.childWatches.add(path, connection, kind);
      ok().i32(ErrorCode.OK);
      break;
    }
    case Op.checkWatches: {
      const { path, type } = readCheckWatchesRequest(r);
      const kinds = WATCHES_OF.get(type);
      if (kinds === undefined) return ErrorCode.MARSHALLINGERROR;
      const found =
        tree.childWatches.has(path, connection, kinds.child) || tree.dataWatches.has(path, connection, kinds.data);
      if (!found) return ErrorCode.NOWATCHER;
      ok();
      break;
    }
    case Op.removeWatches: {
      const { path, type } = readRemoveWatchesRequest(r);
      const kinds = WATCHES_OF.get(type);
      if (kinds === undefined) return ErrorCode.MARSHALLINGERROR;
      const child = tree.childWatches.remove(path, connection, kinds.child);
      const data = tree.dataWatches.remove(path, connection, kinds.data);
      if (!child && !data) return ErrorCode.NOWATCHER;
      ok();
      break;
    }
    case Op.whoAmI:
      writeClientInfos(ok(), identities.map(clientInfo));
      break;
    default:
      return ErrorCode.UNIMPLEMENTED;
  }
  connection.finish(at);
  return ErrorCode.OK;
}

function readPart(
  tree: DataTree,
  connection: ClientConnection,
  part: Extract<MultiOp, { op: typeof Op.getData | typeof Op.getChildren }>,
  identities: readonly Id[],
): MultiResult {
  // Nobody watches by way of a multi, whatever the request says.
  const { path } = part.request;
  const node = tree.node(path);
  if (node === undefined) return { op: Op.error, err: ErrorCode.NONODE };
  if (!mayRead(tree, node, identities)) return { op: Op.error, err: ErrorCode.NOAUTH };
  if (part.op === Op.getData) return { op: part.op, data: dataOf(tree, path, node), stat: tree.statOf(node) };
  return { op: part.op, children: childrenOf(tree, path, node) };
}

function reply(connection: ClientConnection, xid: number, zxid: bigint): number {
  connection.replyHeader(xid, zxid, ErrorCode.OK);
  return ErrorCode.OK;
}

/** What has happened since the client last heard fires at once, before the reply; the rest is watched from now on. */
function setWatches(tree: DataTree, connection: ClientConnection, asked: SetWatches2): void {
  const { relativeZxid } = asked;
  for (const path of asked.dataWatches) {
    const node = tree.node(path);
    if (node === undefined) connection.notify(WatchEventType.NodeDeleted, path);
    else if (node.mzxid > relativeZxid) connection.notify(WatchEventType.NodeDataChanged, path);
    else tree.dataWatches.add(path, connection);
  }
  for (const path of asked.existWatches) {
    if (tree.node(path) !== undefined) connection.notify(WatchEventType.NodeCreated, path);
    else tree.dataWatches.add(path, connection);
  }
  for (const path of asked.childWatches) {
    const node = tree.node(path);
    if (node === undefined) connection.notify(WatchEventType.NodeDeleted, path);
    else if (node.pzxid > relativeZxid) connection.notify(WatchEventType.NodeChildrenChanged, path);
    else tree.childWatches.add(path, connection);
  }
  for (const path of asked.persistentWatches) {
    tree.childWatches.add(path, connection, WatchMode.persistent);
    tree.dataWatches.add(path, connection, WatchMode.persistent);
  }
  for (const path of asked.persistentRecursiveWatches) {
    tree.childWatches.add(path, connection, WatchMode.recursive);
    tree.dataWatches.add(path, connection, WatchMode.recursive);
  }
}

/** Of a digest only the user's name. */
function clientInfo(identity: Id): ClientInfo {
  return { authScheme: identity.scheme, user: userOf(identity) };
}

/** Without what proves it. */
export function userOf({ scheme, id }: Id): string {
  return scheme === 'digest' ? id.split(':')[0]! : id;
}

function mayRead(tree: DataTree, node: DataNode, identities: readonly Id[]): boolean {
  return tree.permits(tree.aclOf(node), Perms.READ, identities);
}

function dataOf({ traffic }: DataTree, path: string, { data }: DataNode): Buffer | null {
  traffic.read(path, data?.length ?? 0);
  return data;
}

/** In Apache's order: there are clients that take the first. */
function childrenOf({ traffic }: DataTree, path: string, node: DataNode): string[] {
  const names = inHashOrder(node.children, String, 8);
  let bytes = 0;
  for (const name of names) bytes += name.length;
  traffic.read(path, bytes);
  return names;
}

/** A digest is as good as the password's hash: only administrators of a node see it. */
function withoutSecret(acl: Acl): Acl {
  if (acl.id.scheme !== 'digest') return acl;
  return { perms: acl.perms, id: { scheme: 'digest', id: acl.id.id.replace(/:.*/, ':x') } };
}
