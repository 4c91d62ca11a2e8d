/**
 * ClientProtocol.concat: files of one directory become one, and their blocks stay where they are. Mirrors
 * FSDirConcatOp.
 */
import type { RpcIds } from '../../wire/edits/ops/writable.js';
import { HadoopError } from './errors.js';
import { NO_SNAPSHOT, latestSnapshot } from './history.js';
import type { InodeFile } from './inode.js';
import type { Applied, Namespace } from './namespace.js';
import { isReserved, lastFile } from './path.js';
import { Access, checkPermission } from './permissions.js';
import type { Caller } from './permissions.js';
import { addUsage, noUsage, spaceOf, usageOfFile, verifyQuota } from './quota.js';
import type { Usage } from './quota.js';

export function concat(
  ns: Namespace,
  caller: Caller,
  request: { target: string; sources: readonly string[]; rpcIds: RpcIds },
): Applied<true> {
  const { target, sources, rpcIds } = request;
  if (target === '') throw new HadoopError('IllegalArgumentException', 'Target file name is empty');
  if (sources.length === 0) throw new HadoopError('IllegalArgumentException', 'No sources given');
  for (const path of [target, ...sources]) {
    if (isReserved(path))
      throw new HadoopError('IOException', `Concat operation doesn't support .reserved relative path : ${path}`);
  }
  const resolved = ns.resolve(caller, target);
  if (ns.limits.permissionsEnabled) checkPermission(caller, resolved, { target: Access.write });
  const file = lastFile(resolved, target);
  if (file.underConstruction !== undefined) throw refused(`concat: target file ${target} is under construction`);
  const found = sources.map((source) => verifiedSource(ns, caller, source, file, resolved.path));
  if (new Set(found).size < found.length) throw refused('concat: at least two of the source files are the same');
  if (ns.quotaCount > 0) verifyQuota(file.parent, growth(file, found));
  const timestamp = ns.clock.wallMs();
  applyConcat(ns, file, found, timestamp);
  ns.log({ type: 'OP_CONCAT_DELETE', target: resolved.path, sources, timestamp, rpcIds });
  ns.remember(rpcIds, undefined);
  return ns.applied(true);
}

/** The same bytes under the replication and the policy of another file. */
function growth(target: InodeFile, sources: readonly InodeFile[]): Usage {
  const delta = noUsage();
  for (const source of sources) {
    addUsage(delta, spaceOf(target, source.length));
    addUsage(delta, usageOfFile(source), -1);
  }
  return delta;
}

function refused(why: string): HadoopError {
  return new HadoopError('HadoopIllegalArgumentException', why);
}

function verifiedSource(ns: Namespace, caller: Caller, path: string, target: InodeFile, targetPath: string): InodeFile {
  const resolved = ns.resolve(caller, path);
  if (ns.limits.permissionsEnabled) checkPermission(caller, resolved, { target: Access.read, parent: Access.write });
  const file = lastFile(resolved, path);
  if (file.parent !== target.parent)
    throw refused(`Source file ${path} is not in the same directory with the target ${targetPath}`);
  if (latestSnapshot(file) !== NO_SNAPSHOT)
    throw new HadoopError('SnapshotException', `Concat: the source file ${path} is in snapshot`);
  if (file === target) throw refused(`concat: the src file ${path} is the same with the target file ${targetPath}`);
  if (file.underConstruction !== undefined || file.blocks.length === 0)
    throw refused(`concat: source file ${path} is invalid or empty or underConstruction`);
  if (file.blockSize > target.blockSize) {
    throw refused(
      `concat: source file ${path} has preferred block size ${file.blockSize} which is greater than the target ` +
        `file's preferred block size ${target.blockSize}`,
    );
  }
  return file;
}

/** The change itself, live or from the log. */
export function applyConcat(ns: Namespace, target: InodeFile, sources: readonly InodeFile[], timestamp: number): void {
  ns.moveBlocks(target, sources);
  for (const source of sources) ns.unlink(source);
  target.mtime = timestamp;
  if (target.parent !== undefined && timestamp > target.parent.mtime) target.parent.mtime = timestamp;
}
