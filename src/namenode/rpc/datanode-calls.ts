/**
 * DatanodeProtocol: DataNodes tell every NameNode the same, whatever its state, and hear from each heartbeat's answer
 * what state that is. Only an active asks something of them. Mirrors the DatanodeProtocol half of NameNodeRpcServer.
 */
import { NNHAStatusHeartbeatProto_State as State } from '../../wire/hadoop/gen/hdfs-server.js';
import {
  DatanodeCommandProto_Type as Command,
  type DatanodeRegistrationProto,
} from '../../wire/hadoop/gen/datanode-protocol.js';
import { datanodeProtocol } from '../../wire/hadoop/protocols/datanode.js';
import { datanodeLifelineProtocol } from '../../wire/hadoop/protocols/datanode-lifeline.js';
import { bindProtocol, type BoundProtocol } from '../../wire/hadoop/rpc/server.js';
import type { DataNode } from '../blocks/data-node.js';
import { REGISTER, commandsFor } from '../blocks/commands.js';
import { fullReport, incrementalReport, reportBadBlocks } from '../blocks/reports.js';
import type { NameNodeCore } from '../core.js';
import { HadoopError } from '../namespace/errors.js';
import type { Caller } from '../namespace/permissions.js';
import { checkSuperUser } from '../namespace/permissions.js';
import { commitBlockSynchronization } from '../writing/recovery.js';
import { blockFrom } from './block-calls.js';
import type { Gate } from './gate.js';
import { mutation } from './mutation.js';
import { versionMessage } from './namenode-calls.js';

/** The lifeline's port: a heartbeat without an answer. */
export function lifelineCalls(core: NameNodeCore, gate: Gate): BoundProtocol {
  return bindProtocol(datanodeLifelineProtocol, {
    sendLifeline: gate.operation('UNCHECKED', ({ registration, reports }, call) => {
      const node = core.blocks.nodes.heard(registration.datanodeID);
      if (node !== undefined) core.blocks.nodes.update(node, reports);
      call.reply({});
    }),
  });
}

export function datanodeCalls(core: NameNodeCore, gate: Gate): BoundProtocol {
  const { blocks, info, host, files } = core;
  const authorize = (caller: Caller): void => {
    if (core.config.limits.permissionsEnabled) checkSuperUser(caller);
  };
  /** Throws UnregisteredNodeException for a DataNode of another namespace. */
  const verify = ({ storageInfo }: DatanodeRegistrationProto): void => {
    const idOf = (id: number, cluster: string, time: bigint): string => `NS-${id | 0}-${cluster}-${time}`;
    const theirs = idOf(storageInfo.namespceID, storageInfo.clusterID, storageInfo.cTime);
    const ours = idOf(info.namespaceId, info.clusterId, info.cTime);
    if (theirs === ours) return;
    throw new HadoopError(
      'UnregisteredNodeException',
      `Registration IDs mismatched: the DatanodeRegistration ID is ${theirs} but the expected ID is ${ours}`,
    );
  };
  const registered = (registration: DatanodeRegistrationProto, what: string): DataNode => {
    verify(registration);
    const node = blocks.nodes.heard(registration.datanodeID);
    if (node !== undefined) return node;
    throw new HadoopError('IOException', `${what} dead or unregistered node: ${registration.datanodeID.datanodeUuid}`);
  };
  const finalize = { cmdType: Command.FinalizeCommand, finalizeCmd: { blockPoolId: info.blockPoolId } };
  /** There is no way back from any upgrade, and the DataNode need keep nothing for one. */
  const isFinal = ({ storages }: DataNode): boolean =>
    core.ha.state === 'ACTIVE' &&
    core.directories.isUpgradeFinalized &&
    !core.rollingUpgrade.isUnderWay &&
    ![...storages.values()].some(({ stale }) => stale);
  return bindProtocol(datanodeProtocol, {
    versionRequest: gate.operation('UNCHECKED', (_request, call, caller) => {
      authorize(caller);
      call.reply({ info: versionMessage(core) });
    }),
    registerDatanode: gate.operation('UNCHECKED', ({ registration }, call, caller) => {
      authorize(caller);
      verify(registration);
      call.reply({ registration: blocks.nodes.register(registration, call.remoteAddress) });
    }),
    sendHeartbeat: gate.afterTransition((request, call) => {
      verify(request.registration);
      const isActive = core.ha.state === 'ACTIVE';
      const state = isActive ? State.ACTIVE : core.ha.state === 'OBSERVER' ? State.OBSERVER : State.STANDBY;
      const haStatus = { state, txid: core.writer.lastTxid };
      const node = blocks.nodes.heard(request.registration.datanodeID);
      if (node === undefined) {
        call.reply({ cmds: [REGISTER], haStatus });
        return;
      }
      node.xceivers = request.xceiverCount ?? 0;
      node.transfersUnderWay = request.xmitsInProgress ?? 0;
      node.failedVolumes = request.failedVolumes ?? 0;
      node.lostVolumes = request.volumeFailureSummary;
      blocks.nodes.heartbeat(node, request.reports);
      const { status } = core.rollingUpgrade;
      const asks = isActive && blocks.active && !core.safeMode.isOn;
      call.reply({
        cmds: asks ? commandsFor(blocks, node) : [],
        haStatus,
        // DataNodes of old releases know the first field alone, and an upgrade that is over by its absence.
        rollingUpgradeStatus: status?.finalized === false ? status : undefined,
        rollingUpgradeStatusV2: status,
        // Reports are taken as they come: no DataNode has to wait for its turn.
        fullBlockReportLeaseId: request.requestFullBlockReportLease === true ? 1n : 0n,
      });
    }),
    blockReport: gate.operation('UNCHECKED', ({ registration, reports }, call) => {
      const node = registered(registration, 'ProcessReport from');
      fullReport(
        blocks,
        node,
        reports,
        () => call.reply(isFinal(node) ? { cmd: finalize } : {}),
        (error) => gate.fail(call, error),
      );
    }),
    blockReceivedAndDeleted: gate.operation('UNCHECKED', ({ registration, blocks: reports }, call) => {
      incrementalReport(blocks, registered(registration, 'Got incremental block report from'), reports);
      call.reply({});
    }),
    cacheReport: gate.operation('UNCHECKED', (_request, call) => call.reply({})),
    errorReport: gate.operation('UNCHECKED', ({ registartion, errorCode, msg }, call) => {
      const node = blocks.nodes.get(registartion.datanodeID.datanodeUuid);
      host.log.warn(`Error report from ${node?.address ?? 'an unknown DataNode'} (code ${errorCode}): ${msg}`);
      call.reply({});
    }),
    reportBadBlocks: gate.operation('WRITE', (request, call) => {
      reportBadBlocks(blocks, request.blocks);
      call.reply({});
    }),
    commitBlockSynchronization: mutation(core, gate, {
      fromDataNode: true,
      name: 'commitBlockSynchronization',
      refusal: () => 'Cannot commitBlockSynchronization while in safe mode',
      path: (request) => `blk_${request.block.blockId}`,
      apply: (request) =>
        commitBlockSynchronization(files, {
          block: blockFrom(request.block),
          newStamp: Number(request.newGenStamp),
          newLength: Number(request.newLength),
          closeFile: request.closeFile,
          deleteBlock: request.deleteBlock,
          storages: request.newTaragets.flatMap(
            ({ datanodeUuid }, i) =>
              blocks.nodes.get(datanodeUuid)?.storages.get(request.newTargetStorages[i] ?? '') ?? [],
          ),
        }),
      response: () => ({}),
    }),
  });
}
