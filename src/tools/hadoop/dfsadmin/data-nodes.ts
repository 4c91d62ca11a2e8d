/** What `hdfs dfsadmin` asks one DataNode, which the line names by its `host:ipc_port`. */
import { parseHostPort } from '../../../base/host-port.js';
import { StorageTypeProto } from '../../../wire/hadoop/gen/hdfs.js';
import { byteText } from '../../../base/byte-text.js';
import { popFlag, popValue, popWord } from '../fs-shell/command.js';
import { CommandFault, LineFault } from '../fs-shell/fault.js';
import type { Admin } from './admin.js';
import { CallFault } from './fault.js';
import { usageOf } from './usage.js';

type Words = readonly string[];

const FAILED = 255;
const WRONG = 1;

/** Whatever it is that went wrong, Hadoop says that it could not reach the DataNode. */
async function reached<T>(answer: Promise<T>): Promise<T> {
  try {
    return await answer;
  } catch (error) {
    if (error instanceof CallFault) throw new CommandFault(`Datanode unreachable. ${error}`);
    throw error;
  }
}

export async function getBalancerBandwidth(admin: Admin, [node = '']: Words): Promise<number> {
  const { bandwidth } = await reached(admin.askDataNode(node, 'getBalancerBandwidth', {}));
  admin.world.out(`Balancer bandwidth is ${bandwidth} bytes per second.`);
  return 0;
}

export async function getDatanodeInfo(admin: Admin, [node = '']: Words): Promise<number> {
  const { localInfo } = await reached(admin.askDataNode(node, 'getDatanodeInfo', {}));
  const { uptime, softwareVersion, configVersion } = localInfo;
  admin.world.out(`Uptime: ${uptime}, Software version: ${softwareVersion}, Config version: ${configVersion}`);
  return 0;
}

export async function evictWriters(admin: Admin, [node]: Words): Promise<number> {
  if (node === undefined) throw new CommandFault('Index 1 out of bounds for length 1');
  await reached(admin.askDataNode(node, 'evictWriters', {}));
  admin.world.out(`Requested writer eviction to datanode ${node}`);
  return 0;
}

export async function getVolumeReport(admin: Admin, [node = '']: Words): Promise<number> {
  const { volumeInfo } = await admin.askDataNode(node, 'getVolumeReport', {});
  const { out } = admin.world;
  const size = (bytes: bigint): string => `${bytes}(${byteText(bytes)})`;
  out(`Active Volumes : ${volumeInfo.length}`);
  for (const volume of volumeInfo) {
    out(`\nDirectory: ${volume.path}\nStorageType: ${typeName(volume.storageType)}`);
    out(`Capacity Used: ${size(volume.usedSpace)}\nCapacity Left: ${size(volume.freeSpace)}`);
    out(`Capacity Reserved: ${size(volume.reservedSpace)}`);
    out(`Reserved Space for Replicas: ${size(volume.reservedSpaceForReplicas)}\nBlocks: ${volume.numBlocks}`);
  }
  return 0;
}

function typeName(type: StorageTypeProto): string {
  return Object.entries(StorageTypeProto).find(([, value]) => value === type)?.[0] ?? 'DISK';
}

export async function shutdownDatanode(admin: Admin, [node = '', word]: Words): Promise<number> {
  if (parseHostPort(node)?.port !== undefined && word !== undefined && word.toLowerCase() !== 'upgrade') {
    admin.world.err(usageOf('-shutdownDatanode'));
    return FAILED;
  }
  await admin.askDataNode(node, 'shutdownDatanode', { forUpgrade: word !== undefined });
  admin.world.out(`Submitted a shutdown request to datanode ${node}`);
  return 0;
}

export async function refreshNamenodes(admin: Admin, [node = '']: Words): Promise<number> {
  await admin.askDataNode(node, 'refreshNamenodes', {});
  return 0;
}

export async function deleteBlockPool(admin: Admin, [node = '', blockPool = '', word]: Words): Promise<number> {
  if (parseHostPort(node)?.port !== undefined && word !== undefined && word !== 'force') {
    admin.world.err(usageOf('-deleteBlockPool'));
    return FAILED;
  }
  await admin.askDataNode(node, 'deleteBlockPool', { blockPool, force: word !== undefined });
  return 0;
}

export async function triggerBlockReport(admin: Admin, typed: Words): Promise<number> {
  const { out, err } = admin.world;
  const words = [...typed];
  const nameNode = popValue('-namenode', words);
  if (nameNode !== undefined && parseHostPort(nameNode)?.port === undefined)
    throw new LineFault(`Does not contain a valid host:port authority: ${nameNode}`);
  const incremental = popFlag('-incremental', words);
  const node = popWord(words);
  if (node === undefined || words.length > 0) {
    err(node === undefined ? 'You must specify a host:port pair.' : `Can't understand arguments: ${words.join(' ')}`);
    return WRONG;
  }
  try {
    await admin.askDataNode(node, 'triggerBlockReport', {
      incremental,
      ...(nameNode === undefined ? {} : { nnAddress: nameNode }),
    });
  } catch (error) {
    if (!(error instanceof CallFault)) throw error;
    err(`triggerBlockReport error: ${error}`);
    return WRONG;
  }
  const to = nameNode === undefined ? '' : ` to namenode ${nameNode}`;
  out(`Triggering ${incremental ? 'an incremental ' : 'a full '}block report on ${node}${to}.`);
  return 0;
}
