/**
 * `webhdfs://HOST:PORT/` and `webhdfs://NAMESERVICE/`: the calls that the shell makes to a NameNode, by way of its web
 * server. Mirrors WebHdfsFileSystem and JsonUtilClient.
 */
import type { Configuration } from '../../../config/hadoop/contract.js';
import type { ClientMethod, ClientRequest, ClientResponse } from '../../../hdfs-client/failover-proxy-shell.js';
import {
  ACTION_SYMBOLS,
  ATTRIBUTE_ENCODINGS,
  aclEntryText,
  attributeName,
  parseAclSpec,
  parseAttributeName,
  parseAttributeValue,
} from '../../../wire/hadoop/attribute-text.js';
import type { AclEntryProto } from '../../../wire/hadoop/gen/acl.js';
import {
  HdfsFileStatusProto_FileType as FileType,
  StorageTypeProto,
  type HdfsFileStatusProto,
} from '../../../wire/hadoop/gen/hdfs.js';
import { JavaException, remoteClassName } from '../../../wire/hadoop/rpc/exceptions.js';
import { CommandFault } from './fault.js';
import type { FileSystem } from './file-systems.js';
import { WebHdfsCalls, type WebHdfsOptions } from './webhdfs-calls.js';
import { webHdfsData } from './webhdfs-data.js';

interface StatusJson {
  readonly pathSuffix: string;
  readonly type: 'FILE' | 'DIRECTORY' | 'SYMLINK';
  readonly symlink?: string;
  readonly length: number;
  readonly owner: string;
  readonly group: string;
  readonly permission: string;
  readonly aclBit?: boolean;
  readonly encBit?: boolean;
  readonly ecBit?: boolean;
  readonly snapshotEnabled?: boolean;
  readonly ecPolicyObj?: { readonly id: number };
  readonly accessTime: number;
  readonly modificationTime: number;
  readonly blockSize: number;
  readonly replication: number;
  readonly fileId?: number;
  readonly childrenNum?: number;
  readonly storagePolicy?: number;
}

interface QuotaJson {
  readonly quota: number;
  readonly spaceConsumed: number;
  readonly spaceQuota: number;
  readonly typeQuota?: Readonly<Record<string, { readonly quota: number; readonly consumed: number }>>;
}

const unsigned = (value = 0): bigint => BigInt.asUintN(64, BigInt(value));
const typeOf = (name: string): StorageTypeProto => StorageTypeProto[name as keyof typeof StorageTypeProto];
const octal = (perm: number): string => perm.toString(8);

function statusOf(json: StatusJson): HdfsFileStatusProto {
  const flags = [json.aclBit, json.encBit, json.ecBit, json.snapshotEnabled];
  return {
    fileType: { FILE: FileType.IS_FILE, DIRECTORY: FileType.IS_DIR, SYMLINK: FileType.IS_SYMLINK }[json.type],
    path: Buffer.from(json.pathSuffix),
    length: BigInt(json.length),
    permission: { perm: Number.parseInt(json.permission, 8) },
    owner: json.owner,
    group: json.group,
    modification_time: unsigned(json.modificationTime),
    access_time: unsigned(json.accessTime),
    symlink: json.symlink === undefined ? undefined : Buffer.from(json.symlink),
    block_replication: json.replication,
    blocksize: unsigned(json.blockSize),
    fileId: unsigned(json.fileId),
    childrenNum: json.childrenNum,
    storagePolicy: json.storagePolicy,
    ecPolicy: json.ecPolicyObj,
    flags: flags.reduce((all, flag, bit) => all | (flag === true ? 1 << bit : 0), 0),
  };
}

const quotasOf = ({ quota, spaceConsumed, spaceQuota, typeQuota = {} }: QuotaJson) => ({
  quota: unsigned(quota),
  spaceConsumed: unsigned(spaceConsumed),
  spaceQuota: unsigned(spaceQuota),
  typeQuotaInfos: {
    typeQuotaInfo: Object.entries(typeQuota).map(([type, { quota, consumed }]) => ({
      type: typeOf(type),
      quota: unsigned(quota),
      consumed: unsigned(consumed),
    })),
  },
});

/** One that may find nothing. */
async function orNothing<T>(asked: Promise<T>): Promise<T | undefined> {
  try {
    return await asked;
  } catch (error) {
    if (remoteClassName(error) === JavaException.FILE_NOT_FOUND) return undefined;
    throw error;
  }
}

type Answers = {
  readonly [M in ClientMethod]?: (request: ClientRequest<M>, web: WebHdfsCalls) => Promise<ClientResponse<M>>;
};

const changeAcl =
  (op: string, withPermission: boolean) =>
  async ({ src, aclSpec }: { readonly src: string; readonly aclSpec: readonly AclEntryProto[] }, web: WebHdfsCalls) => {
    const entries = aclSpec.map(aclEntryText).map((entry) => (withPermission ? entry : entry.replace(/[^:]*$/, '')));
    await web.json(`PUT ${op}`, src, { aclspec: entries.join(',') });
    return {};
  };

const ANSWERS: Answers = {
  async getDelegationToken({ renewer }, web) {
    await web.json('GET GETDELEGATIONTOKEN', '/', { renewer: renewer === '' ? undefined : renewer });
    return {};
  },
  async getFileInfo({ src }, web) {
    const found = await orNothing(web.json<{ FileStatus: StatusJson }>('GET GETFILESTATUS', src));
    return found === undefined ? {} : { fs: statusOf(found.FileStatus) };
  },
  async getListing({ src, startAfter }, web) {
    interface Page {
      readonly DirectoryListing: {
        readonly partialListing: { readonly FileStatuses: { readonly FileStatus: readonly StatusJson[] } };
        readonly remainingEntries: number;
      };
    }
    const startafter = startAfter.length === 0 ? undefined : startAfter.toString('utf8');
    const page = await orNothing(web.json<Page>('GET LISTSTATUS_BATCH', src, { startafter }));
    if (page === undefined) return {};
    const { partialListing, remainingEntries } = page.DirectoryListing;
    return { dirList: { partialListing: partialListing.FileStatuses.FileStatus.map(statusOf), remainingEntries } };
  },
  async mkdirs({ src, masked, unmasked }, web) {
    const permission = octal(masked.perm);
    const unmaskedpermission = unmasked === undefined ? undefined : octal(unmasked.perm);
    return { result: (await web.json<Done>('PUT MKDIRS', src, { permission, unmaskedpermission })).boolean };
  },
  async delete({ src, recursive }, web) {
    return { result: (await web.json<Done>('DELETE DELETE', src, { recursive })).boolean };
  },
  async rename({ src, dst }, web) {
    return { result: (await web.json<Done>('PUT RENAME', src, { destination: dst })).boolean };
  },
  async rename2({ src, dst, overwriteDest, moveToTrash }, web) {
    const renameoptions = overwriteDest ? 'OVERWRITE' : moveToTrash === true ? 'TO_TRASH' : 'NONE';
    await web.json('PUT RENAME', src, { destination: dst, renameoptions });
    return {};
  },
  async setReplication({ src, replication }, web) {
    return { result: (await web.json<Done>('PUT SETREPLICATION', src, { replication })).boolean };
  },
  async setPermission({ src, permission }, web) {
    await web.json('PUT SETPERMISSION', src, { permission: octal(permission.perm) });
    return {};
  },
  async setOwner({ src, username, groupname }, web) {
    await web.json('PUT SETOWNER', src, { owner: username, group: groupname });
    return {};
  },
  async setTimes({ src, mtime, atime }, web) {
    const [modificationtime, accesstime] = [mtime, atime].map((time) => BigInt.asIntN(64, time));
    await web.json('PUT SETTIMES', src, { modificationtime, accesstime });
    return {};
  },
  async checkAccess({ path, mode }, web) {
    await web.json('GET CHECKACCESS', path, { fsaction: ACTION_SYMBOLS[mode] });
    return {};
  },
  async truncate({ src, newLength }, web) {
    return { result: (await web.json<Done>('POST TRUNCATE', src, { newlength: newLength })).boolean };
  },
  async concat({ trg, srcs }, web) {
    await web.json('POST CONCAT', trg, { sources: srcs.join(',') });
    return {};
  },
  async getContentSummary({ path }, web) {
    interface Summary extends QuotaJson {
      readonly [count: string]: unknown;
      readonly ecPolicy?: string;
    }
    const { ContentSummary: all } = await web.json<{ ContentSummary: Summary }>('GET GETCONTENTSUMMARY', path);
    const count = (name: string): bigint => unsigned(all[name] as number | undefined);
    return {
      summary: {
        length: count('length'),
        fileCount: count('fileCount'),
        directoryCount: count('directoryCount'),
        snapshotLength: count('snapshotLength'),
        snapshotFileCount: count('snapshotFileCount'),
        snapshotDirectoryCount: count('snapshotDirectoryCount'),
        snapshotSpaceConsumed: count('snapshotSpaceConsumed'),
        erasureCodingPolicy: all.ecPolicy,
        ...quotasOf(all),
      },
    };
  },
  async getQuotaUsage({ path }, web) {
    interface Usage extends QuotaJson {
      readonly fileAndDirectoryCount: number;
    }
    const { QuotaUsage: usage } = await web.json<{ QuotaUsage: Usage }>('GET GETQUOTAUSAGE', path);
    return { usage: { fileAndDirectoryCount: unsigned(usage.fileAndDirectoryCount), ...quotasOf(usage) } };
  },
  async getAclStatus({ src }, web) {
    interface Acl {
      readonly owner: string;
      readonly group: string;
      readonly stickyBit: boolean;
      readonly entries: readonly string[];
      readonly permission?: string;
    }
    const { AclStatus: acl } = await web.json<{ AclStatus: Acl }>('GET GETACLSTATUS', src);
    const { owner, group, stickyBit, entries, permission } = acl;
    return {
      result: {
        owner,
        group,
        sticky: stickyBit,
        entries: parseAclSpec(entries.join(','), true),
        permission: permission === undefined ? undefined : { perm: Number.parseInt(permission, 8) },
      },
    };
  },
  modifyAclEntries: changeAcl('MODIFYACLENTRIES', true),
  removeAclEntries: changeAcl('REMOVEACLENTRIES', false),
  setAcl: changeAcl('SETACL', true),
  async removeDefaultAcl({ src }, web) {
    await web.json('PUT REMOVEDEFAULTACL', src);
    return {};
  },
  async removeAcl({ src }, web) {
    await web.json('PUT REMOVEACL', src);
    return {};
  },
  async getXAttrs({ src, xAttrs }, web) {
    interface Attributes {
      readonly XAttrs: readonly { readonly name: string; readonly value: string | null }[];
    }
    const names = { 'xattr.name': xAttrs.map(attributeName), encoding: 'HEX' };
    const found = await web.json<Attributes>('GET GETXATTRS', src, names);
    return {
      xAttrs: found.XAttrs.map(({ name, value }) => ({
        ...parseAttributeName(name),
        value: value === null ? undefined : parseAttributeValue(value),
      })),
    };
  },
  async setXAttr({ src, xAttr, flag }, web) {
    await web.json('PUT SETXATTR', src, {
      'xattr.name': attributeName(xAttr!),
      'xattr.value': xAttr!.value === undefined ? undefined : ATTRIBUTE_ENCODINGS['HEX']!(xAttr!.value),
      flag: ['CREATE', 'REPLACE'].filter((_, bit) => ((flag ?? 0) & (1 << bit)) !== 0).join(','),
    });
    return {};
  },
  async removeXAttr({ src, xAttr }, web) {
    await web.json('PUT REMOVEXATTR', src, { 'xattr.name': attributeName(xAttr!) });
    return {};
  },
  async createSnapshot({ snapshotRoot, snapshotName }, web) {
    const made = await web.json<{ Path: string }>('PUT CREATESNAPSHOT', snapshotRoot, { snapshotname: snapshotName });
    return { snapshotPath: made.Path };
  },
  async renameSnapshot({ snapshotRoot, snapshotOldName, snapshotNewName }, web) {
    const names = { oldsnapshotname: snapshotOldName, snapshotname: snapshotNewName };
    await web.json('PUT RENAMESNAPSHOT', snapshotRoot, names);
    return {};
  },
  async deleteSnapshot({ snapshotRoot, snapshotName }, web) {
    await web.json('DELETE DELETESNAPSHOT', snapshotRoot, { snapshotname: snapshotName });
    return {};
  },
  async getStoragePolicies(_request, web) {
    type Lists = 'storageTypes' | 'creationFallbacks' | 'replicationFallbacks';
    interface Policy extends Readonly<Record<Lists, readonly string[]>> {
      readonly id: number;
      readonly name: string;
    }
    const found = await web.json<{ BlockStoragePolicies: { BlockStoragePolicy: readonly Policy[] } }>(
      'GET GETALLSTORAGEPOLICY',
      '/',
    );
    return {
      policies: found.BlockStoragePolicies.BlockStoragePolicy.map((policy) => {
        const types = (list: Lists) => ({ storageTypes: policy[list].map(typeOf) });
        return {
          policyId: policy.id,
          name: policy.name,
          creationPolicy: types('storageTypes'),
          creationFallbackPolicy: types('creationFallbacks'),
          replicationFallbackPolicy: types('replicationFallbacks'),
        };
      }),
    };
  },
  async setStoragePolicy({ src, policyName }, web) {
    await web.json('PUT SETSTORAGEPOLICY', src, { storagepolicy: policyName });
    return {};
  },
  async unsetStoragePolicy({ src }, web) {
    await web.json('POST UNSETSTORAGEPOLICY', src);
    return {};
  },
  async satisfyStoragePolicy({ src }, web) {
    await web.json('PUT SATISFYSTORAGEPOLICY', src);
    return {};
  },
  async getServerDefaults(_request, web) {
    interface Defaults {
      readonly replication: number;
      readonly writePacketSize: number;
      readonly fileBufferSize: number;
      readonly bytesPerChecksum: number;
      readonly blockSize: number;
      readonly trashInterval: number;
    }
    const found = await web.json<{ FsServerDefaults: Defaults }>('GET GETSERVERDEFAULTS', '/');
    const { blockSize, trashInterval, replication, writePacketSize, fileBufferSize, bytesPerChecksum } =
      found.FsServerDefaults;
    const sizes = { replication, writePacketSize, fileBufferSize, bytesPerChecksum };
    return { serverDefaults: { ...sizes, blockSize: unsigned(blockSize), trashInterval: unsigned(trashInterval) } };
  },
  /** Whoever asks wants to know how many have each block. */
  async getBlockLocations({ src, offset, length }, web) {
    interface Found {
      readonly BlockLocations: { readonly BlockLocation: readonly { readonly hosts: readonly string[] }[] };
    }
    const found = await web.json<Found>('GET GETFILEBLOCKLOCATIONS', src, { offset, length });
    const blocks = found.BlockLocations.BlockLocation.map(({ hosts }) => ({ locs: hosts }));
    return { locations: { blocks } } as unknown as ClientResponse<'getBlockLocations'>;
  },
  /** WebHDFS does not tell: then Hadoop's clients take it for endless. */
  async getFsStats() {
    const endless = 2n ** 63n - 1n;
    const none = { under_replicated: 0n, corrupt_blocks: 0n, missing_blocks: 0n };
    return { capacity: endless, used: 0n, remaining: endless, ...none };
  },
};

interface Done {
  readonly boolean: boolean;
}

export interface WebFsOptions extends WebHdfsOptions {
  readonly conf: Configuration;
  /** `webhdfs://m1:9870` */
  readonly uri: string;
  readonly newDirectory: FileSystem['newDirectory'];
}

export function webHdfs(options: WebFsOptions): FileSystem {
  const { uri, newDirectory, conf } = options;
  const web = new WebHdfsCalls(options);
  return {
    uri,
    nameservice: undefined,
    host: uri.replace(/:\d+$/, '').toLowerCase(),
    newDirectory,
    async call<M extends ClientMethod>(method: M, request: ClientRequest<M>): Promise<ClientResponse<M>> {
      const answer = ANSWERS[method] as
        | ((request: ClientRequest<M>, web: WebHdfsCalls) => Promise<ClientResponse<M>>)
        | undefined;
      if (answer === undefined) throw new CommandFault(`WebHdfsFileSystem doesn't support ${method}`);
      return answer(request, web);
    },
    async data() {
      return webHdfsData(web, conf);
    },
  };
}
