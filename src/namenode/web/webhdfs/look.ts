/** WebHDFS's operations that only look: all of GET's. Mirrors NamenodeWebHdfsMethods.get. */
import type { AclEntryProto_FsActionProto as Action } from '../../../wire/hadoop/gen/acl.js';
import {
  ACTION_SYMBOLS,
  ATTRIBUTE_ENCODINGS,
  aclEntryText,
  attributeName,
  parseAttributeName,
} from '../../../wire/hadoop/attribute-text.js';
import { JavaException, remoteException } from '../../../wire/hadoop/rpc/exceptions.js';
import { DONE_IN_UTF8, jsonAnswer, jsonText, type Json } from '../../../wire/http/webhdfs-answer.js';
import {
  blockLocationsJson,
  contentSummaryJson,
  ecPolicyJson,
  fileStatusJson,
  locatedBlocksJson,
  quotaUsageJson,
  storagePolicyJson,
} from './json.js';
import type { Asked, Operation } from './operation.js';
import { redirect } from './redirect.js';

const ALL = 2n ** 63n - 1n;
const NOTHING = Buffer.alloc(0);
const absent = (message: string): Error => remoteException(JavaException.FILE_NOT_FOUND, message);

async function located({ path, parameters, call }: Asked) {
  const { locations } = await call('getBlockLocations', {
    src: path,
    offset: parameters.get('offset') ?? 0n,
    length: parameters.get('length') ?? ALL,
  });
  if (locations === undefined) throw absent(`File does not exist: ${path}`);
  return locations;
}

async function listing({ path, call }: Asked, startAfter: Buffer) {
  const { dirList } = await call('getListing', { src: path, startAfter, needLocation: false });
  if (dirList === undefined) throw absent(`File ${path} does not exist.`);
  return dirList;
}

/** A line an entry: long listings are read by line. */
const listStatus: Operation = async (asked) => {
  let part = await listing(asked, NOTHING);
  const body = async function* (): AsyncGenerator<string> {
    yield '{"FileStatuses":{"FileStatus":[\n';
    for (let first = true; ; first = false) {
      const entries = part.partialListing;
      if (entries.length > 0)
        yield `${first ? '' : ',\n'}${entries.map((entry) => jsonText(fileStatusJson(entry))).join(',\n')}`;
      const last = entries.at(-1);
      if (part.remainingEntries === 0 || last === undefined) break;
      part = await listing(asked, last.path);
    }
    yield '\n]}}\n';
  };
  return { status: 200, headers: { 'Content-Type': 'application/json' }, body: bytesOf(body()) };
};

async function* bytesOf(texts: AsyncIterable<string>): AsyncGenerator<Buffer> {
  for await (const text of texts) yield Buffer.from(text, 'utf8');
}

const home = ({ core, user }: Asked): string => {
  const prefix = core.config.properties.get('dfs.user.home.dir.prefix') ?? '/user';
  return `${prefix.replace(/\/$/, '')}/${user}`;
};

export const LOOK: Readonly<Record<string, Operation>> = {
  OPEN: (asked) => redirect(asked, ['buffersize', 'length', 'offset']),
  GETFILECHECKSUM: (asked) => redirect(asked, []),
  async GETFILEBLOCKLOCATIONS(asked) {
    return jsonAnswer({ BlockLocations: { BlockLocation: blockLocationsJson(await located(asked)) } });
  },
  async GET_BLOCK_LOCATIONS(asked) {
    return jsonAnswer({ LocatedBlocks: locatedBlocksJson(await located(asked)) });
  },
  async GETFILESTATUS({ path, call }) {
    const { fs } = await call('getFileInfo', { src: path });
    if (fs === undefined) throw absent(`File does not exist: ${path}`);
    return jsonAnswer({ FileStatus: fileStatusJson(fs) });
  },
  LISTSTATUS: listStatus,
  async LISTSTATUS_BATCH(asked) {
    const part = await listing(asked, Buffer.from(asked.parameters.get('startafter') ?? '', 'utf8'));
    const partialListing = { FileStatuses: { FileStatus: part.partialListing.map(fileStatusJson) } };
    return jsonAnswer({ DirectoryListing: { partialListing, remainingEntries: part.remainingEntries } });
  },
  async GETCONTENTSUMMARY({ path, call }) {
    return jsonAnswer({ ContentSummary: contentSummaryJson((await call('getContentSummary', { path })).summary) });
  },
  async GETQUOTAUSAGE({ path, call }) {
    return jsonAnswer({ QuotaUsage: quotaUsageJson((await call('getQuotaUsage', { path })).usage) });
  },
  async GETHOMEDIRECTORY(asked) {
    return jsonAnswer({ Path: home(asked) });
  },
  async GETTRASHROOT(asked) {
    const { path, user, call } = asked;
    // Nothing is renamed out of an encryption zone: each has a trash of its own.
    const { zone } = await call('getEZForPath', { src: path.slice(0, path.lastIndexOf('/')) || '/' });
    const root = zone === undefined ? `${home(asked)}/.Trash` : `${zone.path.replace(/\/$/, '')}/.Trash/${user}`;
    return jsonAnswer({ Path: root });
  },
  async GETACLSTATUS({ path, call }) {
    const { result } = await call('getAclStatus', { src: path });
    const { owner, group, sticky, entries, permission } = result;
    return jsonAnswer({
      AclStatus: {
        owner,
        group,
        stickyBit: sticky,
        entries: entries.map(aclEntryText),
        permission: permission?.perm.toString(8),
      },
    });
  },
  async GETXATTRS({ op, path, parameters, call }) {
    const encode = ATTRIBUTE_ENCODINGS[parameters.required('encoding', op)]!;
    const wanted = parameters.all('xattr.name').map(parseAttributeName);
    const { xAttrs } = await call('getXAttrs', { src: path, xAttrs: wanted });
    return jsonAnswer({
      XAttrs: xAttrs.map((attribute) => ({
        name: attributeName(attribute),
        value: attribute.value === undefined ? null : encode(attribute.value),
      })),
    });
  },
  async LISTXATTRS({ path, call }) {
    const { xAttrs } = await call('listXAttrs', { src: path });
    // A list within a text: so it is with Hadoop's.
    return jsonAnswer({ XAttrNames: jsonText(xAttrs.map(attributeName)) });
  },
  async CHECKACCESS({ op, path, parameters, call }) {
    const mode = ACTION_SYMBOLS.indexOf(parameters.required('fsaction', op));
    await call('checkAccess', { path, mode: mode as Action });
    return DONE_IN_UTF8;
  },
  async GETALLSTORAGEPOLICY({ call }) {
    const { policies } = await call('getStoragePolicies', {});
    const all = policies.length === 0 ? null : policies.map(storagePolicyJson);
    return jsonAnswer({ BlockStoragePolicies: { BlockStoragePolicy: all } });
  },
  async GETSTORAGEPOLICY({ path, call }) {
    return jsonAnswer({
      BlockStoragePolicy: storagePolicyJson((await call('getStoragePolicy', { path })).storagePolicy),
    });
  },
  async GETECPOLICY({ path, call }) {
    const { ecPolicy } = await call('getErasureCodingPolicy', { src: path });
    return jsonAnswer(ecPolicy === undefined ? null : ecPolicyJson(ecPolicy));
  },
  async GETSERVERDEFAULTS({ call }) {
    const { serverDefaults: all } = await call('getServerDefaults', {});
    return jsonAnswer({
      FsServerDefaults: new Map<string, Json>([
        ['replication', all.replication],
        ['encryptDataTransfer', all.encryptDataTransfer ?? false],
        ['defaultStoragePolicyId', all.policyId ?? 0],
        ['writePacketSize', all.writePacketSize],
        ['fileBufferSize', all.fileBufferSize],
        ['checksumType', all.checksumType ?? 1],
        ['trashInterval', all.trashInterval ?? 0n],
        ['keyProviderUri', all.keyProviderUri ?? ''],
        ['blockSize', all.blockSize],
        ['bytesPerChecksum', all.bytesPerChecksum],
      ]),
    });
  },
  async GETSNAPSHOTDIFF({ path, parameters, call }) {
    const { diffReport } = await call('getSnapshotDiffReport', {
      snapshotRoot: path,
      fromSnapshot: parameters.get('oldsnapshotname') ?? '',
      toSnapshot: parameters.get('snapshotname') ?? '',
    });
    const types: Readonly<Record<string, string>> = { '+': 'CREATE', M: 'MODIFY', '-': 'DELETE', R: 'RENAME' };
    return jsonAnswer({
      SnapshotDiffReport: {
        snapshotRoot: diffReport.snapshotRoot,
        fromSnapshot: diffReport.fromSnapshot,
        toSnapshot: diffReport.toSnapshot,
        diffList: diffReport.diffReportEntries.map(
          ({ modificationLabel, fullpath, targetPath }): Json => ({
            type: types[modificationLabel] ?? modificationLabel,
            sourcePath: fullpath.toString('utf8'),
            targetPath: targetPath?.toString('utf8'),
          }),
        ),
      },
    });
  },
  async GETSNAPSHOTTABLEDIRECTORYLIST({ call }) {
    const { snapshottableDirList } = await call('getSnapshottableDirListing', {});
    return jsonAnswer({
      SnapshottableDirectoryList:
        snapshottableDirList?.snapshottableDirListing.map((directory) => ({
          snapshotNumber: directory.snapshot_number,
          snapshotQuota: directory.snapshot_quota,
          parentFullPath: directory.parent_fullpath.toString('utf8'),
          dirStatus: fileStatusJson(directory.dirStatus),
        })) ?? null,
    });
  },
};
