/**
 * `hdfs oiv -p Delimited` (a line an inode that has a path) and `-p DetectCorruption` (a line for each hole in the
 * tree). What is left to snapshots alone has no path and no line. Mirrors PBImageTextWriter, PBImageDelimitedTextWriter
 * and PBImageCorruptionDetector.
 */
import { modeText } from '../../../base/mode-text.js';
import {
  INodeDirectorySection_DirEntry,
  INodeReferenceSection_INodeReference,
  type INodeSection_INode,
} from '../../../wire/hadoop/gen/fsimage.js';
import { STORAGE_POLICY_XATTR } from '../../../wire/fsimage/strings.js';
import { javaMinute } from '../../../base/java-date.js';
import { ROOT, inodesOf, long, text, type Image } from './image.js';

export interface TextOptions {
  readonly delimiter: string;
  /** `-sp`: a column with the storage policy. */
  readonly storagePolicy: boolean;
}

/** Who lies in whom. */
class Tree {
  readonly parents = new Map<bigint, bigint>();
  readonly names = new Map<bigint, string>();
  readonly #paths = new Map<bigint, string>([[ROOT, '/']]);

  /** Undefined: it hangs on nothing that leads to the root. */
  pathOf(directory: bigint): string | undefined {
    const known = this.#paths.get(directory);
    if (known !== undefined) return known;
    const parent = this.parents.get(directory);
    const name = this.names.get(directory);
    const above = parent === undefined || name === undefined ? undefined : this.pathOf(parent);
    if (above === undefined) return undefined;
    const path = join(above, name!);
    this.#paths.set(directory, path);
    return path;
  }

  parentPath(inode: bigint): string | undefined {
    if (inode === ROOT) return '/';
    const parent = this.parents.get(inode);
    return parent === undefined ? undefined : this.pathOf(parent);
  }
}

const join = (parent: string, name: string): string =>
  name === '' ? parent : parent === '/' ? `/${name}` : `${parent}/${name}`;

export function writeDelimited(image: Image, write: (text: string) => void, options: TextOptions): void {
  const { tree } = readTree(image);
  const row = rows(options.delimiter);
  const header = ['Path', 'Replication', 'ModificationTime', 'AccessTime', 'PreferredBlockSize', 'BlocksCount'];
  header.push('FileSize', 'NSQUOTA', 'DSQUOTA', 'Permission', 'UserName', 'GroupName');
  write(row([...header, ...(options.storagePolicy ? ['StoragePolicyId'] : [])]));
  for (const inode of inodesOf(image)) {
    const parent = tree.parentPath(long(inode.id));
    if (parent === undefined) continue;
    const { columns, storagePolicy } = fieldsOf(inode, image);
    // Hadoop cuts one character off where its first delimiter stands, whatever the delimiter's length.
    const rest = options.delimiter.slice(1);
    write(rest + row([join(parent, text(inode.name)), ...columns, ...(options.storagePolicy ? [storagePolicy] : [])]));
  }
}

function fieldsOf(
  { file, directory, symlink }: INodeSection_INode,
  image: Image,
): { readonly columns: readonly (string | number | bigint)[]; readonly storagePolicy: number } {
  const of = file ?? directory ?? symlink;
  const { user, group, mode } = image.permission(of?.permission);
  const acl = (file ?? directory)?.acl?.entries.length ?? 0;
  const permission = `${directory === undefined ? '-' : 'd'}${modeText(mode)}${acl > 0 ? '+' : ''}`;
  const policy = directory?.xAttrs?.xAttrs.find(({ name }) => {
    const attribute = image.xattr(name);
    return attribute.namespace === 'SYSTEM' && attribute.name === STORAGE_POLICY_XATTR;
  });
  return {
    columns: [
      file?.replication ?? 0,
      time(of?.modificationTime),
      time((file ?? symlink)?.accessTime),
      long(file?.preferredBlockSize),
      file?.blocks.length ?? 0,
      (file?.blocks ?? []).reduce((size, { numBytes }) => size + long(numBytes), 0n),
      long(directory?.nsQuota),
      long(directory?.dsQuota),
      permission,
      user,
      group,
    ],
    storagePolicy: file?.storagePolicyID ?? policy?.value?.readInt8(0) ?? 0,
  };
}

const time = (wallMs: bigint | undefined): string => javaMinute(wallMs ?? 0n);

interface Corruption {
  corruptNode: boolean;
  missingChildren: number;
}

export function writeCorruptions(image: Image, write: (text: string) => void, { delimiter }: TextOptions): void {
  const { tree, ids, references, entries } = readTree(image);
  const found = new Map<bigint, Corruption>();
  const at = (id: bigint): Corruption => {
    const known = found.get(id) ?? { corruptNode: false, missingChildren: 0 };
    found.set(id, known);
    return known;
  };
  for (const { parent, children } of entries) {
    if (!ids.has(parent)) at(parent).corruptNode = true;
    const missing = children.filter((child) => !ids.has(child));
    for (const child of missing) at(child).corruptNode = true;
    if (missing.length > 0) at(parent).missingChildren = missing.length;
  }
  const row = rows(delimiter);
  write(row(['CorruptionType', 'Id', 'IsSnapshot', 'ParentPath', 'ParentId', 'Name', 'NodeType', 'CorruptChildren']));
  const line = (id: bigint, snapshot: boolean, parentPath: string, name: string): string => {
    const { corruptNode, missingChildren } = found.get(id)!;
    const kinds = [...(corruptNode ? ['CorruptNode'] : []), ...(missingChildren > 0 ? ['MissingChild'] : [])];
    const nodeType = ids.has(id) ? 'Node' : references.has(id) ? 'Ref' : 'Unknown';
    const parentId = tree.parents.get(id) ?? 'Missing';
    return row([kinds.join('With'), id, String(snapshot), parentPath, parentId, name, nodeType, missingChildren]);
  };
  for (const inode of inodesOf(image)) {
    const id = long(inode.id);
    const parentPath = tree.parentPath(id);
    if (parentPath === undefined || !found.has(id)) continue;
    write(line(id, false, parentPath, text(inode.name)));
    found.delete(id);
  }
  for (const id of [...found.keys()].sort((a, b) => (a < b ? -1 : 1)))
    write(line(id, true, '', tree.names.get(id) ?? ''));
}

interface Entry {
  readonly parent: bigint;
  readonly children: readonly bigint[];
}

function readTree(image: Image): {
  readonly tree: Tree;
  readonly ids: ReadonlySet<bigint>;
  readonly references: ReadonlySet<bigint>;
  readonly entries: readonly Entry[];
} {
  const tree = new Tree();
  const ids = new Set<bigint>();
  for (const { id, name, directory } of inodesOf(image)) {
    ids.add(long(id));
    if (directory !== undefined) tree.names.set(long(id), text(name));
  }
  const references = [...(image.section('INODE_REFERENCE')?.rest(INodeReferenceSection_INodeReference) ?? [])].map(
    ({ referredId }) => long(referredId),
  );
  const entries: Entry[] = [];
  for (const entry of image.section('INODE_DIR')?.rest(INodeDirectorySection_DirEntry) ?? []) {
    const parent = long(entry.parent);
    const children = entry.children.map(long);
    entries.push({ parent, children });
    for (const child of children) tree.parents.set(child, parent);
    for (const ref of entry.refChildren) {
      const child = references[ref];
      if (child !== undefined) tree.parents.set(child, parent);
    }
  }
  return { tree, ids, references: new Set(references), entries };
}

/** A line of columns, quoted as in a CSV file; a line end within one becomes `%x0A`. */
function rows(delimiter: string): (columns: readonly (string | number | bigint)[]) => string {
  const escaped = (column: string | number | bigint): string => {
    if (typeof column !== 'string') return String(column);
    const quoted = /[",\r\n]/.test(column) ? `"${column.replaceAll('"', '""')}"` : column;
    return quoted.includes('\r\n') ? quoted.replaceAll('\r\n', '%x0D%x0A') : quoted.replaceAll('\n', '%x0A');
  };
  return (columns) => `${columns.map(escaped).join(delimiter)}\n`;
}
