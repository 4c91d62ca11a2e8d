/**
 * Files whose writer is gone: who else may have them, and how their last block is brought to one length on all
 * DataNodes before they are closed. Mirrors FSNamesystem.{recoverLeaseInternal, internalReleaseLease,
 * commitBlockSynchronization} and LeaseManager.checkLeases.
 */
import type { Block } from '../../wire/edits/ops/writable.js';
import { NO_SLOT } from '../blocks/block-map.js';
import type { Storage } from '../blocks/data-node.js';
import { HadoopError } from '../namespace/errors.js';
import { pathOf, type InodeFile } from '../namespace/inode.js';
import { LEASE_SOFT_LIMIT_MS } from '../namespace/leases.js';
import type { Applied } from '../namespace/namespace.js';
import {
  areComplete,
  blockText,
  close,
  commitLast,
  isComplete,
  lastBlock,
  logBlocks,
  nextStamp,
  openBlock,
  replaceLast,
  type Files,
} from './blocks-of-file.js';

/** RecoverLeaseOp: as it is called in messages. */
export type RecoveryReason = 'CREATE_FILE' | 'APPEND_FILE' | 'TRUNCATE_FILE' | 'RECOVER_LEASE';

/** Whose the leases of files are that the NameNode itself recovers, with a number behind it. */
const OWN_HOLDER = 'HDFS_NameNode';
/** How long a recovery has before the next one begins. */
const RECOVERY_HEARTBEATS = 30;

/** True: nobody has the file open. False: its last block is being recovered. Throws while its writer lives. */
export function recoverLease(
  files: Files,
  file: InodeFile,
  path: string,
  caller: {
    readonly holder: string;
    readonly machine: string;
    readonly reason: RecoveryReason;
    readonly force: boolean;
  },
): boolean {
  const { ns } = files;
  const writer = file.underConstruction;
  if (writer === undefined) return true;
  const why = (reason: string): HadoopError =>
    new HadoopError(
      'AlreadyBeingCreatedException',
      `Failed to ${caller.reason} ${path} for ${caller.holder} on ${caller.machine} because ${reason}`,
    );
  const lease = ns.leases.ofFile(file.id);
  if (!caller.force && lease !== undefined && lease.holder === caller.holder)
    throw why(`${caller.holder} is already the current lease holder.`);
  if (lease === undefined) throw why('the file is under construction but no leases found.');
  if (caller.force) return releaseLease(files, file, path, caller.holder);
  if (ns.leases.softLimitExpired(lease)) {
    if (releaseLease(files, file, path)) return true;
    throw new HadoopError(
      'RecoveryInProgressException',
      `Failed to ${caller.reason} ${path} for ${caller.holder} on ${caller.machine} because lease recovery is in ` +
        'progress. Try again later.',
    );
  }
  if (openBlock(files, file)?.recoveryId)
    throw new HadoopError(
      'RecoveryInProgressException',
      why('lease recovery is in progress. Try again later.').message,
    );
  throw why(`this file lease is currently owned by ${writer.clientName} on ${writer.clientMachine}`);
}

/**
 * Closes the file if all of it is there, else has its last block recovered. `holder`: who has the lease until then.
 * That fences the writer, also at the next active, which knows of no recovery and would let it end the block under a
 * stamp that no replica has any more. (Hadoop leaves the lease with a writer that is only past the soft limit.)
 */
export function releaseLease(files: Files, file: InodeFile, path: string, holder = ownHolder(files)): boolean {
  const { ns, blocks } = files;
  const { log, clock } = blocks.parts.host;
  log.info(`Recovering lease of ${path}`);
  if (areComplete(files, file.blocks)) {
    close(files, file, path);
    return true;
  }
  const last = lastBlock(file)!;
  const slot = blocks.map.find(last.blockId);
  const writing = blocks.writing.get(slot);
  if (!areComplete(files, file.blocks.slice(0, -1)) || writing === undefined) {
    throw new HadoopError(
      'AlreadyBeingCreatedException',
      `DIR* NameSystem.internalReleaseLease: Failed to release lease for file ${path}. Committed blocks are waiting ` +
        'to be minimally replicated.',
    );
  }
  // A shorter copy is made of the original, where that is by now: who made one before may no longer have it.
  const source = writing.truncate?.from ?? last;
  if (writing.replicas.length === 0 || source.blockId !== last.blockId) {
    const holders = blocks.map.replicasOf(blocks.map.find(source.blockId)).map((index) => blocks.nodes.storage(index));
    if (holders.some((holder) => !writing.replicas.some(({ storage }) => storage === holder)))
      writing.expect(holders, source.generationStamp);
  }
  if (writing.replicas.length === 0 && last.numBytes === 0) {
    // Where it went, only the NameNode knew that gave it out. DataNodes may have yet to tell of what the writer has
    // synced: Hadoop does not wait for that, and loses it.
    if (!blocks.nodes.haveReported(writing.syncedMs)) return false;
    // Nobody ever wrote a byte of it.
    ns.setBlocks(file, file.blocks.slice(0, -1));
    close(files, file, path);
    return true;
  }
  const now = clock.nowMs();
  if (writing.recoveryId === 0 || now >= writing.recoveryEndMs) {
    const recoveryId = nextStamp(ns);
    writing.recoveryEndMs = now + RECOVERY_HEARTBEATS * blocks.parts.config.heartbeatMs;
    if (writing.truncate !== undefined) restamp(files, file, recoveryId);
    blocks.recover(slot, recoveryId);
    log.warn(
      `DIR* NameSystem.internalReleaseLease: File ${path} has not been closed. Lease recovery is in progress. ` +
        `RecoveryId = ${recoveryId} for block ${blockText(last)}`,
    );
  }
  if (file.underConstruction!.clientName !== holder) reassign(files, file, path, holder);
  else ns.leases.renew(holder);
  return false;
}

/** Another name each period: files that come later would renew the lease of one whose recovery has failed for ever. */
function ownHolder({ ns }: Files, periodMs = LEASE_SOFT_LIMIT_MS): string {
  return `${OWN_HOLDER}-${Math.floor(ns.clock.wallMs() / periodMs)}`;
}

/** A truncation that is tried again. */
function restamp(files: Files, file: InodeFile, generationStamp: number): void {
  const writing = openBlock(files, file)!;
  const { from, to } = writing.truncate!;
  writing.truncate = { from, to: { ...to, generationStamp } };
  if (from.blockId !== to.blockId) replaceLast(files.ns, file, { ...lastBlock(file)!, generationStamp });
}

function reassign({ ns }: Files, file: InodeFile, path: string, newHolder: string): void {
  ns.log({ type: 'OP_REASSIGN_LEASE', leaseHolder: file.underConstruction!.clientName, path, newHolder });
  ns.leases.remove(file.id);
  ns.leases.add(newHolder, file.id);
  file.underConstruction!.clientName = newHolder;
}

/** The active takes files away from writers that were silent for the hard limit. Returns how many it closed. */
export function releaseExpiredLeases(files: Files, hardLimitMs: number): number {
  const { ns, blocks } = files;
  let closed = 0;
  for (const lease of ns.leases.expired(hardLimitMs)) {
    for (const id of [...lease.files]) {
      const file = ns.inode(id);
      if (file?.kind !== 'file') {
        ns.leases.remove(id);
        continue;
      }
      try {
        if (releaseLease(files, file, pathOf(file), ownHolder(files, hardLimitMs))) closed++;
      } catch (error) {
        blocks.parts.host.log.warn(`Cannot release the path ${pathOf(file)} in the lease: ${String(error)}`);
      }
    }
  }
  return closed;
}

export interface Synchronization {
  readonly block: Block;
  readonly newStamp: number;
  readonly newLength: number;
  readonly closeFile: boolean;
  readonly deleteBlock: boolean;
  readonly storages: readonly Storage[];
}

/** The DataNode that led a recovery tells what became of it. */
export function commitBlockSynchronization(files: Files, request: Synchronization): Applied<true> {
  const { ns, blocks } = files;
  const slot = blocks.map.find(request.block.blockId);
  if (slot === NO_SLOT) {
    if (request.deleteBlock) return ns.applied(true);
    throw new HadoopError('IOException', `Block (=${blockText(request.block)}) not found`);
  }
  const file = ns.inode(blocks.map.fileOf(slot));
  if (file?.kind !== 'file')
    throw new HadoopError('FileNotFoundException', 'File not found, likely due to delayed block removal');
  // What only snapshots still have of an open file stays open for good, without a lease.
  if (file.underConstruction !== undefined && ns.leases.ofFile(file.id) === undefined)
    throw new HadoopError(
      'FileNotFoundException',
      `File not found: ${pathOf(file)}, likely due to delayed block removal`,
    );
  const last = lastBlock(file)!;
  if (file.underConstruction === undefined || isComplete(files, last)) return ns.applied(true);
  const writing = openBlock(files, file)!;
  if (writing.recoveryId !== request.newStamp) {
    throw new HadoopError(
      'IOException',
      `The recovery id ${request.newStamp} does not match current recovery id ${writing.recoveryId} for block ` +
        blockText(request.block),
    );
  }
  const path = pathOf(file);
  if (request.deleteBlock) {
    if (last.blockId === request.block.blockId) ns.setBlocks(file, file.blocks.slice(0, -1));
  } else {
    // After a truncation of what a snapshot holds, the last block is another one than that which was recovered.
    const isCopy = last.blockId !== request.block.blockId;
    const generationStamp = request.newStamp;
    const recovered = isCopy ? last : { ...last, generationStamp, numBytes: request.newLength };
    replaceLast(ns, file, recovered);
    writing.expect(request.storages, generationStamp);
    if (request.closeFile) {
      const recoveredSlot = blocks.map.find(recovered.blockId);
      for (const storage of request.storages) blocks.addReplica(recoveredSlot, storage);
      commitLast(files, file, recovered);
    }
  }
  if (request.closeFile && areComplete(files, file.blocks)) close(files, file, path);
  else logBlocks(ns, file, path);
  return ns.applied(true);
}
