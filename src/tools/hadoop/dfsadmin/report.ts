/** `hdfs dfsadmin -report`: the file system's numbers, and the DataNodes by their state. */
import { DatanodeReportTypeProto, SafeModeActionProto } from '../../../wire/hadoop/gen/client-namenode-protocol.js';
import type { ClientResponse } from '../../../hdfs-client/failover-proxy-shell.js';
import { JavaException } from '../../../wire/hadoop/rpc/exceptions.js';
import type { FileSystem } from '../fs-shell/file-systems.js';
import { byteText } from '../../../base/byte-text.js';
import type { Admin } from './admin.js';
import { CallFault } from './fault.js';
import { nodeReport } from './node-report.js';

interface Kind {
  readonly option: string;
  readonly type: DatanodeReportTypeProto | 'SLOW';
  readonly title: string;
}

const KINDS: readonly Kind[] = [
  { option: '-live', type: DatanodeReportTypeProto.LIVE, title: 'Live' },
  { option: '-dead', type: DatanodeReportTypeProto.DEAD, title: 'Dead' },
  { option: '-decommissioning', type: DatanodeReportTypeProto.DECOMMISSIONING, title: 'Decommissioning' },
  {
    option: '-enteringmaintenance',
    type: DatanodeReportTypeProto.ENTERING_MAINTENANCE,
    title: 'Entering maintenance',
  },
  { option: '-inmaintenance', type: DatanodeReportTypeProto.IN_MAINTENANCE, title: 'In maintenance' },
  { option: '-slownodes', type: 'SLOW', title: 'Slow' },
];

export async function report(admin: Admin, words: readonly string[]): Promise<number> {
  const { out } = admin.world;
  const fs = await admin.fileSystem();
  const stats = await admin.ask(fs, 'getFsStats', {});
  const { capacity, used, remaining, blocks_in_future: newer = 0n } = stats;
  if ((await admin.ask(fs, 'setSafeMode', { action: SafeModeActionProto.SAFEMODE_GET, checked: false })).result) {
    out('Safe mode is ON');
    if (newer > 0n)
      out(
        '\nWARNING: \nName node has detected blocks with generation stamps in future.\n' +
          `Forcing exit from safemode will cause ${newer} byte(s) to be deleted.\n` +
          'If you are sure that the NameNode was started with the correct metadata files then you may proceed with ' +
          "'-safemode forceExit'\n",
      );
  }
  const present = used + remaining;
  out(`Configured Capacity: ${capacity} (${byteText(capacity)})`);
  out(`Present Capacity: ${present} (${byteText(present)})`);
  out(`DFS Remaining: ${remaining} (${byteText(remaining)})`);
  out(`DFS Used: ${used} (${byteText(used)})`);
  out(`DFS Used%: ${(present === 0n ? 0 : (Number(used) / Number(present)) * 100).toFixed(2)}%`);
  await blocks(admin, fs, stats);
  out('');
  out('-------------------------------------------------');
  const asked = KINDS.filter(({ option }) => words.includes(option));
  for (const { type, title } of asked.length === 0 ? KINDS : asked) {
    const found =
      type === 'SLOW'
        ? await slowNodes(admin, fs, asked.length > 0)
        : (await admin.ask(fs, 'getDatanodeReport', { type })).di;
    if (asked.length > 0 || found.length > 0) out(`${title} datanodes (${found.length}):\n`);
    for (const node of found) out(`${await nodeReport(admin.world.host, node)}\n`);
  }
  return 0;
}

/** Undefined if the NameNode is of a release that lacks the method. */
function ifSupported<T>(call: Promise<T>): Promise<T | undefined> {
  return call.catch((error: unknown) => {
    if (error instanceof CallFault && error.className === JavaException.NO_SUCH_METHOD) return undefined;
    throw error;
  });
}

type SlowNodes = ClientResponse<'getSlowDatanodeReport'>['datanodeInfoProto'];

/** Hadoop reports them since 3.3. An older NameNode's error is shown only if the command asks for them. */
async function slowNodes(admin: Admin, fs: FileSystem, isAsked: boolean): Promise<SlowNodes> {
  const call = admin.ask(fs, 'getSlowDatanodeReport', {});
  return (await (isAsked ? call : ifSupported(call)))?.datanodeInfoProto ?? [];
}

async function blocks(admin: Admin, fs: FileSystem, stats: ClientResponse<'getFsStats'>): Promise<void> {
  const { out } = admin.world;
  const replicated = await ifSupported(admin.ask(fs, 'getFsReplicatedBlockStats', {}));
  if (replicated === undefined) {
    // As Hadoop 2 prints them.
    out(`Under replicated blocks: ${stats.under_replicated}`);
    out(`Blocks with corrupt replicas: ${stats.corrupt_blocks}`);
    out(`Missing blocks: ${stats.missing_blocks}`);
    out(`Missing blocks (with replication factor 1): ${stats.missing_repl_one_blocks ?? 0}`);
    out(`Pending deletion blocks: ${stats.pending_deletion_blocks ?? 0}`);
    return;
  }
  out('Replicated Blocks:');
  out(`\tUnder replicated blocks: ${replicated.low_redundancy}`);
  out(`\tBlocks with corrupt replicas: ${replicated.corrupt_blocks}`);
  out(`\tMissing blocks: ${replicated.missing_blocks}`);
  out(`\tMissing blocks (with replication factor 1): ${replicated.missing_repl_one_blocks}`);
  urgent(admin, replicated.highest_prio_low_redundancy_blocks);
  out(`\tPending deletion blocks: ${replicated.pending_deletion_blocks}`);
  const groups = await admin.ask(fs, 'getFsECBlockGroupStats', {});
  out('Erasure Coded Block Groups: ');
  out(`\tLow redundancy block groups: ${groups.low_redundancy}`);
  out(`\tBlock groups with corrupt internal blocks: ${groups.corrupt_blocks}`);
  out(`\tMissing block groups: ${groups.missing_blocks}`);
  urgent(admin, groups.highest_prio_low_redundancy_blocks);
  out(`\tPending deletion blocks: ${groups.pending_deletion_blocks}`);
}

function urgent(admin: Admin, blocksOfHighestPriority: bigint | undefined): void {
  if (blocksOfHighestPriority !== undefined)
    admin.world.out(`\tLow redundancy blocks with highest priority to recover: ${blocksOfHighestPriority}`);
}
