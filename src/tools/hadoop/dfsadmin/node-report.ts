/**
 * A DataNode as `hdfs dfsadmin -report` and `-printTopology` tell of it. Mirrors
 * org.apache.hadoop.hdfs.protocol.DatanodeInfo.
 */
import { javaDate } from '../../../base/java-date.js';
import type { Host } from '../../../host/host.js';
import { DatanodeReportTypeProto } from '../../../wire/hadoop/gen/client-namenode-protocol.js';
import type { DatanodeIDProto, DatanodeInfoProto } from '../../../wire/hadoop/gen/hdfs.js';
import { addressOf } from '../../../zkfc/target-text.js';
import { byteText } from '../../../base/byte-text.js';
import { inHashOrder } from '../../../base/hash-order.js';
import type { Admin } from './admin.js';

const DEFAULT_RACK = '/default-rack';

/** By DatanodeInfoProto_AdminState: in a report, and in the topology. */
const STATES: readonly (readonly [string, string])[] = [
  ['Normal', 'In Service'],
  ['Decommission in progress', 'Decommission In Progress'],
  ['Decommissioned', 'Decommissioned'],
  ['Entering maintenance', 'Entering Maintenance'],
  ['In maintenance', 'In Maintenance'],
];

const size = (bytes: bigint): string => `${bytes} (${byteText(bytes)})`;

function percent(part: bigint, whole: bigint, ofNothing: number): string {
  return `${(whole <= 0n ? ofNothing : Math.fround(Number(part) * 100) / Number(whole)).toFixed(2)}%`;
}

/** The name that leads to its address, as far as it told one: Hadoop looks the address up backwards. */
async function lookedUp(host: Host, { ipAddr, hostName }: DatanodeIDProto): Promise<string> {
  return (await addressOf(host, hostName)) === ipAddr ? hostName : ipAddr;
}

/** With a line end. */
export async function nodeReport(host: Host, node: DatanodeInfoProto): Promise<string> {
  const { id, capacity = 0n, dfsUsed = 0n, nonDfsUsed, remaining = 0n, location = '' } = node;
  const { cacheCapacity = 0n, cacheUsed = 0n, lastUpdate = 0n, lastBlockReportTime = 0n } = node;
  const other = capacity - dfsUsed - remaining;
  const cacheRemaining = cacheCapacity - cacheUsed;
  return [
    `Name: ${id.ipAddr}:${id.xferPort} (${await lookedUp(host, id)})`,
    `Hostname: ${id.hostName}`,
    ...(location === DEFAULT_RACK ? [] : [`Rack: ${location}`]),
    ...(node.upgradeDomain === undefined ? [] : [`Upgrade domain: ${node.upgradeDomain}`]),
    `Decommission Status : ${STATES[node.adminState ?? 0]![0]}`,
    `Configured Capacity: ${size(capacity)}`,
    `DFS Used: ${size(dfsUsed)}`,
    `Non DFS Used: ${size(nonDfsUsed ?? (other > 0n ? other : 0n))}`,
    `DFS Remaining: ${size(remaining)}`,
    `DFS Used%: ${percent(dfsUsed, capacity, 100)}`,
    `DFS Remaining%: ${percent(remaining, capacity, 0)}`,
    `Configured Cache Capacity: ${size(cacheCapacity)}`,
    `Cache Used: ${size(cacheUsed)}`,
    `Cache Remaining: ${size(cacheRemaining)}`,
    `Cache Used%: ${percent(cacheUsed, cacheCapacity, 100)}`,
    `Cache Remaining%: ${percent(cacheRemaining, cacheCapacity, 0)}`,
    `Xceivers: ${node.xceiverCount ?? 0}`,
    `Last contact: ${javaDate(Number(lastUpdate))}`,
    `Last Block Report: ${lastBlockReportTime === 0n ? 'Never' : javaDate(Number(lastBlockReportTime))}`,
    `Num of Blocks: ${node.numBlocks ?? 0}`,
    '',
  ].join('\n');
}

/** `hdfs dfsadmin -printTopology`. */
export async function printTopology(admin: Admin): Promise<number> {
  const { host, out } = admin.world;
  const { di } = await admin.ask(await admin.fileSystem(), 'getDatanodeReport', { type: DatanodeReportTypeProto.ALL });
  const racks = new Map<string, Map<string, DatanodeInfoProto>>();
  for (const node of di) {
    const { id, location = '' } = node;
    const rack = racks.get(location) ?? new Map<string, DatanodeInfoProto>();
    racks.set(location, rack.set(`${id.ipAddr}:${id.xferPort}`, node));
  }
  for (const location of [...racks.keys()].sort()) {
    const rack = racks.get(location)!;
    out(`Rack: ${location}`);
    for (const name of inHashOrder([...rack.keys()], String)) {
      const { id, adminState = 0 } = rack.get(name)!;
      out(`   ${name} (${await lookedUp(host, id)}) ${STATES[adminState]![1]}`);
    }
    out('');
  }
  return 0;
}
