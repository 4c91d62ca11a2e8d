/**
 * ClientProtocol's calls that look at blocks and DataNodes. Mirrors NameNodeRpcServer and DatanodeManager's reports.
 */
import { DatanodeReportTypeProto as ReportType } from '../../wire/hadoop/gen/client-namenode-protocol.js';
import type { clientNamenodeProtocol } from '../../wire/hadoop/protocols/client-namenode.js';
import type { Handlers } from '../../wire/hadoop/rpc/spec.js';
import { corruptFiles } from '../blocks/corrupt-files.js';
import { AdminState, type DataNode } from '../blocks/data-node.js';
import { listedNodes } from '../blocks/listed-nodes.js';
import { locatedBlocks } from '../blocks/located.js';
import type { NameNodeCore } from '../core.js';
import { refusedInState } from '../ha/operation-category.js';
import { isTouchDue, touchAccessTime } from '../namespace/attributes.js';
import { HadoopError } from '../namespace/errors.js';
import { pathOf } from '../namespace/inode.js';
import { fileToRead } from '../namespace/status.js';
import { signed } from './convert.js';
import type { Gate } from './gate.js';

export function blockReadCalls(core: NameNodeCore, gate: Gate): Handlers<typeof clientNamenodeProtocol> {
  const { namespace: ns, blocks } = core;
  const { nodes, redundancy } = blocks;
  const report = (type: ReportType): DataNode[] => listedNodes(blocks).filter((node) => isOfType(core, node, type));
  return {
    getBlockLocations: gate.operation('READ', (request, call, caller) => {
      const range = { offset: Number(signed(request.offset)), length: Number(signed(request.length)) };
      if (range.offset < 0 || range.length < 0) {
        const what = range.offset < 0 ? 'offset' : 'length';
        throw new HadoopError('IllegalArgumentException', `Negative ${what} is not supported. File: ${request.src}`);
      }
      const file = fileToRead(ns, caller, request.src);
      if (!core.safeMode.isOn && isTouchDue(ns, file)) {
        if (core.ha.state === 'ACTIVE') touchAccessTime(ns, pathOf(file), file);
        // Only the active can note it, and its answer is as good.
        else if (core.ha.state === 'OBSERVER') throw refusedInState('OBSERVER', 'WRITE', false)!;
      }
      const locations = locatedBlocks(blocks, file, call.remoteAddress, range);
      // DataNodes have yet to tell who has them: nothing is lost, and the client may come again.
      if (locations.blocks.some(({ locs }) => locs.length === 0))
        core.safeMode.check(`Zero blocklocations for ${request.src}`, core.haEnabled);
      core.stateContext.checkLocations(locations, request.src);
      call.reply({ locations });
    }),
    getDatanodeReport: gate.superUserOperation('UNCHECKED', (request, call) =>
      call.reply({ di: report(request.type).map((node) => node.message) }),
    ),
    getDatanodeStorageReport: gate.superUserOperation('UNCHECKED', (request, call) =>
      call.reply({
        datanodeStorageReports: report(request.type).map((node) => ({
          datanodeInfo: node.message,
          storageReports: [...node.storages.values()].map((storage) => storage.report()),
        })),
      }),
    ),
    getFsStats: gate.operation('READ', (_request, call) => {
      const { capacity, used, remaining } = nodes.capacity;
      call.reply({
        capacity: BigInt(capacity),
        used: BigInt(used),
        remaining: BigInt(remaining),
        under_replicated: BigInt(redundancy.waiting),
        corrupt_blocks: BigInt(blocks.corrupt.size),
        missing_blocks: BigInt(redundancy.missing),
        missing_repl_one_blocks: BigInt(redundancy.missingOfOne),
        blocks_in_future: BigInt(core.safeMode.newerBytes),
        pending_deletion_blocks: BigInt(nodes.pendingDeletions),
      });
    }),
    getFsReplicatedBlockStats: gate.operation('READ', (_request, call) =>
      call.reply({
        low_redundancy: BigInt(redundancy.lowRedundancy),
        corrupt_blocks: BigInt(blocks.corrupt.size),
        missing_blocks: BigInt(redundancy.missing),
        missing_repl_one_blocks: BigInt(redundancy.missingOfOne),
        blocks_in_future: BigInt(core.safeMode.newerBytes),
        pending_deletion_blocks: BigInt(nodes.pendingDeletions),
        highest_prio_low_redundancy_blocks: BigInt(redundancy.highestPriority),
      }),
    ),
    listCorruptFileBlocks: gate.superUserOperation('READ', (request, call) => {
      const { found, cookie } = corruptFiles(core.files, request.path, Number(request.cookie ?? '0') || 0);
      call.reply({ corrupt: { files: found.map(({ path }) => path), cookie: String(cookie) } });
    }),
  };
}

function isOfType({ blocks }: NameNodeCore, node: DataNode, type: ReportType): boolean {
  const dead = blocks.nodes.isDead(node);
  switch (type) {
    case ReportType.LIVE:
      return !dead;
    case ReportType.DEAD:
      return dead;
    case ReportType.DECOMMISSIONING:
      return node.admin === AdminState.DECOMMISSION_INPROGRESS;
    case ReportType.ENTERING_MAINTENANCE:
      return node.admin === AdminState.ENTERING_MAINTENANCE;
    case ReportType.IN_MAINTENANCE:
      return node.admin === AdminState.IN_MAINTENANCE;
    default:
      return true;
  }
}
