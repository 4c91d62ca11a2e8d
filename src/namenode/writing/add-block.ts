/**
 * ClientProtocol.addBlock, abandonBlock, getAdditionalDatanode and complete: a file grows by blocks, and is closed.
 * Mirrors FSDirWriteFileOp.
 */
import type { LocatedBlockProto } from '../../wire/hadoop/gen/hdfs.js';
import { NO_RPC_IDS, type Block } from '../../wire/edits/ops/writable.js';
import type { DataNode, Storage } from '../blocks/data-node.js';
import { locatedBlock } from '../blocks/located.js';
import type { PlacementRequest } from '../blocks/placement.js';
import { checkLease, inodeForWrite } from '../namespace/complete.js';
import { policyOf } from '../namespace/erasure-coding.js';
import { HadoopError } from '../namespace/errors.js';
import type { InodeFile } from '../namespace/inode.js';
import { checkObjectLimit } from '../namespace/name-limits.js';
import type { Applied } from '../namespace/namespace.js';
import type { Caller } from '../namespace/permissions.js';
import { spaceOf, verifyQuota } from '../namespace/quota.js';
import { effectivePolicy, policyById } from '../namespace/storage-policies.js';
import { mayGrow } from '../namespace/shared-blocks.js';
import {
  areComplete,
  blocksBehind,
  blockText,
  close,
  commitByWriter,
  isComplete,
  isSame,
  lastBlock,
  logBlocks,
  mayClose,
  newBlock,
  openBlock,
  type Files,
} from './blocks-of-file.js';

export interface AddBlockRequest {
  readonly path: string;
  readonly clientName: string;
  readonly fileId: number;
  /** The block that the client has just filled. */
  readonly previous: Block | undefined;
  readonly excluded: readonly DataNode[];
  /** How many the client named, known or not. */
  readonly excludedCount: number;
  readonly favored: readonly DataNode[];
  /** The client's own DataNode only where there is no other place. */
  readonly notLocal?: boolean;
  /** It does not matter where the client is. */
  readonly ignoresClient?: boolean;
}

export function addBlock(files: Files, caller: Caller, request: AddBlockRequest): Applied<LocatedBlockProto> {
  const { ns, blocks } = files;
  const { inode, path } = inodeForWrite(ns, caller, request.path, request.fileId);
  checkObjectLimit(ns);
  const file = checkLease(ns, inode, path, request.clientName, request.fileId);
  const again = retriedBlock(files, file, path, request.previous);
  const given = again === undefined ? [] : (openBlock(files, file)?.replicas.map(({ storage }) => storage) ?? []);
  if (again !== undefined && given.length > 0)
    return ns.applied(locatedBlock(blocks.parts.poolId, again, file.length, given));
  if (!areComplete(files, blocksBehind(files, file)))
    throw new HadoopError('NotReplicatedYetException', `Not replicated yet: ${path}`);
  refuseStriped(files, file, path);
  const { maxBlocksPerFile, minReplication } = blocks.parts.config;
  if (file.blocks.length >= maxBlocksPerFile) {
    throw new HadoopError(
      'IOException',
      'File has reached the limit on maximum number of blocks (dfs.namenode.fs-limits.max-blocks-per-file): ' +
        `${file.blocks.length} >= ${maxBlocksPerFile}`,
    );
  }
  const targets = blocks.placement.choose({
    count: file.replication,
    ...(request.ignoresClient === true ? { writer: undefined } : placeOf(files, file)),
    notLocal: request.notLocal === true,
    chosen: [],
    excluded: new Set(request.excluded),
    favored: request.favored,
    blockSize: file.blockSize,
    policy: policyById(effectivePolicy(file))!,
    newBlock: true,
  });
  if (targets.length < minReplication)
    throw tooFewNodes(files, path, `${targets.length} of the ${minReplication} minReplication nodes`, request);
  if (again !== undefined) {
    // It was allocated by the active before this one, and where it was to go is in no edit.
    openBlock(files, file)!.expect(targets, again.generationStamp);
    for (const target of targets) target.scheduled++;
    return ns.applied(locatedBlock(blocks.parts.poolId, again, file.length, targets));
  }
  // The last one has counted as a whole one until now.
  if (ns.quotaCount > 0) verifyQuota(file.parent, spaceOf(file, request.previous?.numBytes ?? file.blockSize));
  commitByWriter(files, file, request.previous);
  const offset = file.length;
  const block = newBlock(files);
  const before = lastBlock(file);
  ns.setBlocks(file, [...file.blocks, block]);
  openBlock(files, file)!.expect(targets, block.generationStamp);
  for (const target of targets) target.scheduled++;
  ns.log({
    type: 'OP_ADD_BLOCK',
    path,
    blocks: before === undefined ? [block] : [before, block],
    rpcIds: NO_RPC_IDS,
  });
  return ns.applied(locatedBlock(blocks.parts.poolId, block, offset, targets));
}

/** Throws for a file with an erasure-coding policy. Hadoop's error for too few DataNodes would suggest adding some. */
function refuseStriped({ ns }: Files, file: InodeFile, path: string): void {
  const policy = policyOf(ns, file);
  if (policy === undefined) return;
  throw new HadoopError(
    'UnsupportedOperationException',
    `${path}: erasure coding is not supported by this NameNode. The file has the policy ${policy.name}; ` +
      'write it to a directory without an erasure coding policy.',
  );
}

/** Hadoop counts each node that it has tried among the excluded ones, and by now it has tried all. */
function tooFewNodes({ blocks }: Files, path: string, found: string, { excludedCount }: AddBlockRequest): HadoopError {
  const live = blocks.nodes.live().length;
  return new HadoopError(
    'IOException',
    `File ${path} could only be written to ${found}. There are ${live} datanode(s) running and ` +
      `${Math.max(live, excludedCount)} node(s) are excluded in this operation.`,
  );
}

function writerOf({ blocks }: Files, file: InodeFile): DataNode | undefined {
  return blocks.nodes.onHost(file.underConstruction!.clientMachine);
}

/** A writer's own DataNode, or else its rack. */
function placeOf(files: Files, file: InodeFile): Pick<PlacementRequest, 'writer' | 'writerRack'> {
  const writer = writerOf(files, file);
  const { clientMachine } = file.underConstruction!;
  if (writer !== undefined) return { writer };
  return { writer, writerRack: files.blocks.parts.racks.of({ ipAddr: clientMachine, hostName: clientMachine }) };
}

/** The client asks again for a block that it was already given. Throws if it speaks of another file than there is. */
function retriedBlock(files: Files, file: InodeFile, path: string, previous: Block | undefined): Block | undefined {
  const last = lastBlock(file);
  if (isSame(previous, last)) return undefined;
  const isAfterFinal = previous === undefined && last !== undefined && !mayGrow(file, last);
  if (isAfterFinal && isComplete(files, last)) return undefined;
  if (last === undefined || !isSame(previous, file.blocks[file.blocks.length - 2])) {
    throw new HadoopError(
      'IOException',
      `Cannot allocate block in ${path}: passed 'previous' block ${blockText(previous)} does not match actual last ` +
        `block in file ${blockText(last)}`,
    );
  }
  if (last.numBytes !== 0) {
    throw new HadoopError(
      'IOException',
      `Request looked like a retry to allocate block ${blockText(last)} but it already contains ${last.numBytes} bytes`,
    );
  }
  return last;
}

/** Its pipeline could not be built: the client will ask for another block. */
export function abandonBlock(
  files: Files,
  caller: Caller,
  request: { path: string; clientName: string; fileId: number; block: Block },
): Applied<true> {
  const { ns } = files;
  const { inode, path } = inodeForWrite(ns, caller, request.path, request.fileId);
  const file = checkLease(ns, inode, path, request.clientName, request.fileId);
  if (lastBlock(file)?.blockId !== request.block.blockId) return ns.applied(true);
  ns.setBlocks(file, file.blocks.slice(0, -1));
  logBlocks(ns, file, path);
  return ns.applied(true);
}

/** More DataNodes for a pipeline that lost some. */
export function additionalDataNode(
  files: Files,
  caller: Caller,
  request: {
    path: string;
    clientName: string;
    fileId: number;
    block: Block;
    existing: readonly Storage[];
    excluded: readonly DataNode[];
    count: number;
  },
): LocatedBlockProto {
  const { ns, blocks } = files;
  const { inode, path } = inodeForWrite(ns, caller, request.path, request.fileId);
  const file = checkLease(ns, inode, path, request.clientName, request.fileId);
  const added = blocks.placement.choose({
    count: request.count,
    writer: writerOf(files, file),
    chosen: request.existing,
    excluded: new Set(request.excluded),
    blockSize: file.blockSize,
    policy: policyById(effectivePolicy(file))!,
    newBlock: true,
  });
  return locatedBlock(blocks.parts.poolId, request.block, -1, [...request.existing, ...added]);
}

/** True when the file is closed; false: not all of its blocks were reported yet, and the client asks again. */
export function completeFile(
  files: Files,
  caller: Caller,
  request: { path: string; clientName: string; fileId: number; last: Block | undefined },
): Applied<boolean> {
  const { ns } = files;
  const { inode, path } = inodeForWrite(ns, caller, request.path, request.fileId);
  // A client that lost the reply asks again: fine as long as it means the same content.
  const isClosed = inode?.kind === 'file' && inode.underConstruction === undefined;
  if (isClosed && isSame(lastBlock(inode), request.last)) return ns.applied(true);
  const file = checkLease(ns, inode, path, request.clientName, request.fileId);
  if (!areComplete(files, blocksBehind(files, file))) return ns.applied(false);
  commitByWriter(files, file, request.last);
  if (!mayClose(files, file)) return ns.applied(false);
  close(files, file, path);
  return ns.applied(true);
}
