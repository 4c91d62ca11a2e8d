/** ClientProtocol's messages as WebHDFS tells them. Mirrors org.apache.hadoop.hdfs.web.JsonUtil. */
import { wholePolicy } from '../../../wire/hadoop/erasure-policy.js';
import {
  DatanodeInfoProto_AdminState as AdminState,
  HdfsFileStatusProto_FileType as FileType,
  StorageTypeProto,
  type BlockStoragePolicyProto,
  type ContentSummaryProto,
  type DatanodeInfoProto,
  type ECSchemaProto,
  type ErasureCodingPolicyProto,
  type HdfsFileStatusProto,
  type LocatedBlockProto,
  type LocatedBlocksProto,
  type QuotaUsageProto,
} from '../../../wire/hadoop/gen/hdfs.js';
import type { Json } from '../../../wire/http/webhdfs-answer.js';
import { isBuiltIn } from '../../namespace/erasure-coding.js';

/** HdfsFileStatusProto.Flags */
const FLAGS = { acl: 1, encrypted: 2, erasureCoded: 4, snapshotEnabled: 8 };

const signed = (value: bigint | undefined): bigint => BigInt.asIntN(64, value ?? 0n);
const nameIn = (set: Readonly<Record<string, number>>, value: number): string =>
  Object.keys(set).find((name) => set[name] === value) ?? String(value);
const storageTypes = (types: readonly StorageTypeProto[] = []): Json =>
  types.map((type) => nameIn(StorageTypeProto, type));

export function fileStatusJson(status: HdfsFileStatusProto): Json {
  const { fileType, flags = 0, ecPolicy } = status;
  const flag = (bit: number): true | undefined => ((flags & bit) === 0 ? undefined : true);
  return {
    pathSuffix: status.path.toString('utf8'),
    type: fileType === FileType.IS_DIR ? 'DIRECTORY' : fileType === FileType.IS_SYMLINK ? 'SYMLINK' : 'FILE',
    symlink: fileType === FileType.IS_SYMLINK ? (status.symlink?.toString('utf8') ?? '') : undefined,
    length: status.length,
    owner: status.owner,
    group: status.group,
    permission: status.permission.perm.toString(8),
    aclBit: flag(FLAGS.acl),
    encBit: flag(FLAGS.encrypted),
    ecBit: flag(FLAGS.erasureCoded),
    ecPolicy: ecPolicy === undefined ? undefined : wholePolicy(ecPolicy).name,
    ecPolicyObj: ecPolicy === undefined ? undefined : ecPolicyInStatus(ecPolicy),
    snapshotEnabled: flag(FLAGS.snapshotEnabled),
    accessTime: signed(status.access_time),
    modificationTime: signed(status.modification_time),
    blockSize: signed(status.blocksize),
    replication: status.block_replication ?? 0,
    fileId: signed(status.fileId),
    childrenNum: status.childrenNum ?? -1,
    storagePolicy: status.storagePolicy ?? 0,
  };
}

function schemaJson({ codecName, dataUnits, parityUnits, options }: ECSchemaProto) {
  const extraOptions = Object.fromEntries(options.map(({ key, value }) => [key, value]));
  return { codecName, numDataUnits: dataUnits, numParityUnits: parityUnits, extraOptions };
}

function ecPolicyInStatus(policy: ErasureCodingPolicyProto): Json {
  const { id, name, schema, cellSize } = wholePolicy(policy);
  const { codecName, numDataUnits, numParityUnits, extraOptions } = schemaJson(schema);
  return new Map(Object.entries({ name, cellSize, numDataUnits, numParityUnits, codecName, id, extraOptions }));
}

/** GETECPOLICY's: all that Java's object has. Hadoop's client reads `schema`. */
export function ecPolicyJson(policy: ErasureCodingPolicyProto): Json {
  const whole = wholePolicy(policy);
  const schema = schemaJson(whole.schema);
  const { codecName, numDataUnits, numParityUnits } = schema;
  const kind = { replicationPolicy: false, systemPolicy: isBuiltIn(policy) };
  return { ...whole, schema, codecName, numDataUnits, numParityUnits, ...kind };
}

const quotaJson = ({ quota, spaceConsumed, spaceQuota, typeQuotaInfos }: ContentSummaryProto | QuotaUsageProto) => ({
  quota: signed(quota),
  spaceConsumed: signed(spaceConsumed),
  spaceQuota: signed(spaceQuota),
  typeQuota: Object.fromEntries(
    (typeQuotaInfos?.typeQuotaInfo ?? [])
      .filter((info) => signed(info.quota) !== -1n)
      .map((info) => [
        nameIn(StorageTypeProto, info.type ?? StorageTypeProto.DISK),
        { quota: signed(info.quota), consumed: signed(info.consumed) },
      ]),
  ),
});

export function contentSummaryJson(summary: ContentSummaryProto): Json {
  return {
    length: signed(summary.length),
    fileCount: signed(summary.fileCount),
    directoryCount: signed(summary.directoryCount),
    ecPolicy: summary.erasureCodingPolicy ?? '',
    ...quotaJson(summary),
    snapshotLength: signed(summary.snapshotLength),
    snapshotFileCount: signed(summary.snapshotFileCount),
    snapshotDirectoryCount: signed(summary.snapshotDirectoryCount),
    snapshotSpaceConsumed: signed(summary.snapshotSpaceConsumed),
  };
}

export function quotaUsageJson(usage: QuotaUsageProto): Json {
  return { fileAndDirectoryCount: signed(usage.fileAndDirectoryCount), ...quotaJson(usage) };
}

export function dataNodeJson(info: DatanodeInfoProto): Json {
  const { id } = info;
  return {
    ipAddr: id.ipAddr,
    name: `${id.ipAddr}:${id.xferPort}`,
    hostName: id.hostName,
    storageID: id.datanodeUuid,
    xferPort: id.xferPort,
    infoPort: id.infoPort,
    infoSecurePort: id.infoSecurePort ?? 0,
    ipcPort: id.ipcPort,
    capacity: signed(info.capacity),
    dfsUsed: signed(info.dfsUsed),
    remaining: signed(info.remaining),
    blockPoolUsed: signed(info.blockPoolUsed),
    cacheCapacity: signed(info.cacheCapacity),
    cacheUsed: signed(info.cacheUsed),
    lastUpdate: signed(info.lastUpdate),
    lastUpdateMonotonic: signed(info.lastUpdateMonotonic),
    xceiverCount: info.xceiverCount ?? 0,
    networkLocation: info.location ?? '/default-rack',
    adminState: nameIn(AdminState, info.adminState ?? 0),
    upgradeDomain: info.upgradeDomain,
    lastBlockReportTime: signed(info.lastBlockReportTime),
    lastBlockReportMonotonic: signed(info.lastBlockReportMonotonic),
  };
}

function locatedBlockJson(located: LocatedBlockProto): Json {
  const { b: block, locs, isCached } = located;
  return {
    blockToken: { urlString: 'AAAAAA' },
    isCorrupt: located.corrupt,
    startOffset: signed(located.offset),
    block: {
      blockPoolId: block.poolId,
      blockId: signed(block.blockId),
      numBytes: signed(block.numBytes),
      generationStamp: signed(block.generationStamp),
    },
    storageTypes: storageTypes(located.storageTypes),
    locations: locs.map(dataNodeJson),
    cachedLocations: locs.filter((_, at) => isCached[at]).map(dataNodeJson),
  };
}

export function locatedBlocksJson(located: LocatedBlocksProto): Json {
  return {
    fileLength: signed(located.fileLength),
    isUnderConstruction: located.underConstruction,
    locatedBlocks: located.blocks.map(locatedBlockJson),
    lastLocatedBlock: located.lastBlock === undefined ? null : locatedBlockJson(located.lastBlock),
    isLastBlockComplete: located.isLastBlockComplete,
  };
}

/** FileSystem's view of the same blocks, in the order of Java's hash map. */
export function blockLocationsJson(located: LocatedBlocksProto): Json {
  return located.blocks.map(({ b, offset, corrupt, locs, isCached, storageTypes: types }) => {
    const hosts = locs.map(({ id }) => id.hostName);
    return new Map<string, Json>([
      ['topologyPaths', locs.map(({ id, location }) => `${location ?? '/default-rack'}/${id.ipAddr}:${id.xferPort}`)],
      ['corrupt', corrupt],
      ['cachedHosts', hosts.filter((_, at) => isCached[at])],
      ['names', locs.map(({ id }) => `${id.ipAddr}:${id.xferPort}`)],
      ['offset', signed(offset)],
      ['hosts', hosts],
      ['length', signed(b.numBytes)],
      ['storageTypes', storageTypes(types)],
    ]);
  });
}

export function storagePolicyJson(policy: BlockStoragePolicyProto): Json {
  const { policyId, name, creationPolicy, creationFallbackPolicy, replicationFallbackPolicy } = policy;
  return {
    id: policyId,
    name,
    storageTypes: storageTypes(creationPolicy.storageTypes),
    creationFallbacks: storageTypes(creationFallbackPolicy?.storageTypes),
    replicationFallbacks: storageTypes(replicationFallbackPolicy?.storageTypes),
    // Only a file that is written in memory first keeps the policy of its directory.
    copyOnCreateFile: name === 'LAZY_PERSIST',
  };
}
