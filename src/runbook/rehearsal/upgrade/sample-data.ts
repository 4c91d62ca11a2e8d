/** The data that the old release stores before an upgrade: the features whose image sections and edits have changed. */
import { hasCode, messageOf } from '../../../base/errors.js';
import type { DfsClient } from '../../../hdfs-client/dfs-client.js';
import { parseAclSpec, parseAttributeName } from '../../../wire/hadoop/attribute-text.js';
import { StorageTypeProto } from '../../../wire/hadoop/gen/hdfs.js';
import { XAttrSetFlagProto } from '../../../wire/hadoop/gen/xattr.js';
import { contentOf } from '../../../workload/files.js';
import type { DataKind } from './report.js';

const FILE_BYTES = 3000;
/** HdfsConstants.QUOTA_DONT_SET. */
const UNCHANGED = 2n ** 63n - 1n;

/** A file's path decides its bytes. */
const bytesOf = (path: string, length = FILE_BYTES): Buffer =>
  contentOf({ seed: Buffer.from(path).reduce((sum, byte) => sum + byte, length) }, 0, length);

async function writeFile(client: DfsClient, path: string, length?: number): Promise<void> {
  const file = await client.create(path);
  await file.write(bytesOf(path, length));
  await file.close();
}

const makeDirectory = ({ call }: DfsClient, src: string): Promise<unknown> =>
  call('mkdirs', { src, masked: { perm: 0o755 }, createParent: true });

async function storeFiles(client: DfsClient, directory: string): Promise<void> {
  for (const name of ['kept', 'deleted', 'overwritten', 'renamed', 'truncated'])
    await writeFile(client, `${directory}/${name}`);
  await client.call('setOwner', { src: `${directory}/kept`, username: 'alice', groupname: 'analysts' });
}

async function storeSnapshots(client: DfsClient, snapshotRoot: string): Promise<void> {
  const { call } = client;
  const at = (name: string): string => `${snapshotRoot}/${name}`;
  await call('allowSnapshot', { snapshotRoot });
  for (const name of ['a/moved', 'a/deleted', 'b/overwritten']) await writeFile(client, at(name));
  await call('createSnapshot', { snapshotRoot, snapshotName: 'first' });
  await call('rename2', { src: at('a/moved'), dst: at('b/moved'), overwriteDest: false });
  await call('delete', { src: at('a/deleted'), recursive: false });
  await call('createSnapshot', { snapshotRoot, snapshotName: 'deleted' });
  await writeFile(client, at('b/overwritten'), FILE_BYTES / 2);
  await call('createSnapshot', { snapshotRoot, snapshotName: 'unnamed' });
  await call('rename2', { src: at('b'), dst: at('a/b'), overwriteDest: false });
  await call('setPermission', { src: at('a'), permission: { perm: 0o700 } });
  await call('deleteSnapshot', { snapshotRoot, snapshotName: 'deleted' });
  await call('renameSnapshot', { snapshotRoot, snapshotOldName: 'unnamed', snapshotNewName: 'second' });
}

async function storeAcls(client: DfsClient, src: string): Promise<void> {
  const aclSpec = parseAclSpec('user:bob:r-x,group:auditors:r--,default:user:carol:rwx', true);
  await client.call('modifyAclEntries', { src, aclSpec });
  await makeDirectory(client, `${src}/inherited`);
  await writeFile(client, `${src}/inherited/file`);
}

async function storeAttributes(client: DfsClient, directory: string): Promise<void> {
  const set = (src: string, name: string, value: Buffer): Promise<unknown> =>
    client.call('setXAttr', {
      src,
      xAttr: { ...parseAttributeName(name), value },
      flag: XAttrSetFlagProto.XATTR_CREATE,
    });
  await set(directory, 'user.text', Buffer.from('größer'));
  await writeFile(client, `${directory}/file`);
  await set(`${directory}/file`, 'trusted.bytes', Buffer.from([0, 255, 10]));
  await set(`${directory}/file`, 'user.empty', Buffer.alloc(0));
}

async function storeQuotas({ call }: DfsClient, path: string): Promise<void> {
  await call('setQuota', { path, namespaceQuota: 100n, storagespaceQuota: 1n << 40n });
  const ofType = { namespaceQuota: UNCHANGED, storagespaceQuota: 1n << 38n, storageType: StorageTypeProto.SSD };
  await call('setQuota', { path, ...ofType });
}

export const openFileIn = (root: string): string => `${root}/open-files/flushed`;

/** Its writer leaves without closing it. */
async function storeOpenFile(client: DfsClient, directory: string): Promise<void> {
  const path = `${directory}/flushed`;
  const file = await client.create(path);
  await file.write(bytesOf(path));
  await file.hflush();
  file.abort();
}

/** A configuration can disable these. */
const OPTIONAL = { snapshots: storeSnapshots, acls: storeAcls, xattrs: storeAttributes, quotas: storeQuotas } as const;

/** Stores each kind in its own directory below `root`. Resolves with the NameNode's errors for those it refuses. */
export async function storeSamples(client: DfsClient, root: string): Promise<ReadonlyMap<DataKind, string>> {
  await storeFiles(client, `${root}/files`);
  await storeOpenFile(client, `${root}/open-files`);
  const refused = new Map<DataKind, string>();
  for (const kind of Object.keys(OPTIONAL) as (keyof typeof OPTIONAL)[]) {
    await makeDirectory(client, `${root}/${kind}`);
    await OPTIONAL[kind](client, `${root}/${kind}`).catch((error: unknown) => {
      if (!hasCode(error, 'REMOTE')) throw error;
      refused.set(kind, messageOf(error).split('\n')[0] ?? '');
    });
  }
  return refused;
}

/** Changes the samples below `root` in ways that delete or replace blocks. */
export async function changeSamples(client: DfsClient, root: string, refused: readonly DataKind[]): Promise<void> {
  const { call, clientName } = client;
  await call('delete', { src: `${root}/files/deleted`, recursive: false });
  await writeFile(client, `${root}/files/overwritten`, FILE_BYTES / 2);
  await call('rename2', { src: `${root}/files/renamed`, dst: `${root}/files/new-name`, overwriteDest: false });
  await call('truncate', { src: `${root}/files/truncated`, newLength: 1000n, clientName });
  if (!refused.includes('snapshots'))
    await call('deleteSnapshot', { snapshotRoot: `${root}/snapshots`, snapshotName: 'first' });
}

/** The DataNodes shorten this file's block some time after `changeSamples`. */
export const truncatedFileIn = (root: string): string => `${root}/files/truncated`;
