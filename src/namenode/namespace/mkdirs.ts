/** ClientProtocol.mkdirs. Mirrors org.apache.hadoop.hdfs.server.namenode.FSDirMkdirOp. */
import { inheritAcl, logicalAcl } from './acl.js';
import { HadoopError } from './errors.js';
import { InodeDirectory, touch } from './inode.js';
import { keptName } from './kept-name.js';
import { checkObjectLimit, verifyNewChild } from './name-limits.js';
import type { Applied, Namespace } from './namespace.js';
import { lastInode, prefixPath, verifyParentDirectory } from './path.js';
import type { ResolvedPath } from './path.js';
import { Access, checkPermission } from './permissions.js';
import type { Caller } from './permissions.js';
import { ONE_NAME } from './quota.js';

/** Makes the directory and, with `createParent`, what is missing above it. An existing directory is fine. */
export function mkdirs(
  ns: Namespace,
  caller: Caller,
  path: string,
  mode: number,
  createParent: boolean,
  unmasked = mode,
): Applied<true> {
  const resolved = ns.resolve(caller, path, true);
  const last = lastInode(resolved);
  if (last !== undefined) {
    if (last.kind === 'file') throw new HadoopError('FileAlreadyExistsException', `Path is not a directory: ${path}`);
    return ns.applied(true);
  }
  if (ns.limits.permissionsEnabled) checkPermission(caller, resolved, { ancestor: Access.write });
  if (!createParent) verifyParentDirectory(resolved);
  checkObjectLimit(ns);
  const parent = createAncestors(ns, resolved, caller.user, mode, unmasked);
  makeDirectory(ns, parent, resolved, resolved.components.length - 1, caller.user, mode, unmasked);
  return ns.applied(true);
}

/**
 * Makes the missing directories above the last component; each is passable and writable for its owner whatever the mode
 * says, and none is sticky. `mode` undefined: that of the deepest one that exists. Returns the parent.
 */
export function createAncestors(
  ns: Namespace,
  resolved: ResolvedPath,
  user: string,
  mode: number | undefined,
  unmasked = mode,
): InodeDirectory {
  const { inodes, components } = resolved;
  let parent = ns.root;
  let i = 0;
  for (; i < components.length - 1; i++) {
    const inode = inodes[i + 1];
    if (inode === undefined) break;
    if (inode.kind !== 'directory')
      throw new HadoopError('ParentNotDirectoryException', `${prefixPath(components, i + 1)} (is not a directory)`);
    parent = inode;
  }
  if (i === components.length - 1) return parent;
  const [masked, asked] = [mode, unmasked].map((bits) => ((bits ?? parent.mode) & 0o777) | 0o300) as [number, number];
  for (; i < components.length - 1; i++) parent = makeDirectory(ns, parent, resolved, i, user, masked, asked);
  return parent;
}

function makeDirectory(
  ns: Namespace,
  parent: InodeDirectory,
  resolved: ResolvedPath,
  index: number,
  user: string,
  mode: number,
  unmasked: number,
): InodeDirectory {
  const name = resolved.components[index]!;
  const id = ns.allocateInodeId();
  verifyNewChild(ns, parent, name, prefixPath(resolved.components, index));
  const directory = linkDirectory(ns, parent, name, id, { user, group: parent.group, mode }, ns.clock.wallMs());
  if (parent.extra !== undefined) inheritAcl(directory, parent, ns.limits.posixAclInheritance ? unmasked : mode);
  ns.created++;
  ns.log({
    type: 'OP_MKDIR',
    inodeId: directory.id,
    path: index + 1 === resolved.components.length ? resolved.path : prefixPath(resolved.components, index + 1),
    timestamp: directory.mtime,
    permission: { user: directory.user, group: directory.group, mode: directory.mode },
    acl: directory.extra?.acl === undefined ? undefined : logicalAcl(directory),
  });
  return directory;
}

/** The change itself, live or from the log. */
export function linkDirectory(
  ns: Namespace,
  parent: InodeDirectory,
  name: string,
  id: number,
  permission: { user: string; group: string; mode: number },
  timestamp: number,
): InodeDirectory {
  const directory = new InodeDirectory({ id, name: keptName(name), ...permission, mtime: timestamp });
  ns.link(parent, directory, ONE_NAME);
  touch(parent, timestamp);
  return directory;
}
