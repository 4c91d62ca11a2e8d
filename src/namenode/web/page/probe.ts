/**
 * GET /probe: asks every JournalNode and live DataNode whether it answers now. The beans cannot show that, because an
 * idle NameNode notices a lost JournalNode only at its next edit, and a lost DataNode after ten minutes.
 */
import { hasCode, LabError } from '../../../base/errors.js';
import { endpointText } from '../../../base/host-port.js';
import type { LoggerStatus } from '../../../journal/writer/api.js';
import { failureOf } from '../../../journal/writer/logger-client.js';
import { parseQuorumJournalUri } from '../../../journal/writer/uri.js';
import { qjournalProtocol } from '../../../wire/hadoop/protocols/qjournal.js';
import { createRpcClient } from '../../../wire/hadoop/rpc/client.js';
import { httpRequest } from '../../../wire/http/client.js';
import type { HttpResponse } from '../../../wire/http/server.js';
import type { DataNode } from '../../blocks/data-node.js';
import type { NameNodeCore } from '../../core.js';
import { channelReport } from '../beans.js';

/** For connecting, and again for the answer. The page's own timeout is longer than both together. */
const TIMEOUT_MS = 1500;
const MISSED_HEARTBEATS = 3;

interface JournalNodeProbe {
  readonly address: string;
  /** `reachable` is all that a NameNode can confirm while it is not the writer. */
  readonly state: 'in sync' | 'behind' | 'out of sync' | 'newer writer' | 'reachable' | 'error' | 'no answer';
  /** Its error, or else what it has acknowledged to this NameNode. */
  readonly report: string | undefined;
}

type DataNodeState = 'live' | 'no heartbeat' | 'no answer' | 'unknown';

export async function probeAnswer(core: NameNodeCore | undefined): Promise<HttpResponse> {
  const [journalNodes, dataNodes] = core
    ? await Promise.all([probeJournalNodes(core), probeDataNodes(core)])
    : [[], {}];
  return {
    status: 200,
    headers: { 'Content-Type': 'application/json; charset=UTF-8' },
    body: JSON.stringify({ journalNodes, dataNodes }),
  };
}

/** Uses its own connections, so that it neither waits behind edits nor changes what the writer knows. */
async function probeJournalNodes(core: NameNodeCore): Promise<readonly JournalNodeProbe[]> {
  const { host, config } = core;
  if (config.sharedEdits === undefined) return [];
  const { nodes, journalId } = parseQuorumJournalUri(config.sharedEdits);
  const rpc = createRpcClient(host, {
    user: config.limits.superUser,
    connectTimeoutMs: TIMEOUT_MS,
    connectRetries: 0,
    connectRetriesOnTimeouts: 0,
  });
  const request = { jid: { identifier: journalId } };
  const answers = await Promise.all(
    nodes.map((node) =>
      rpc.call(qjournalProtocol, 'getJournalState', node, request, { timeoutMs: TIMEOUT_MS }).then(
        ({ lastPromisedEpoch }) => lastPromisedEpoch,
        (error: LabError) => error,
      ),
    ),
  );
  rpc.close();
  const journal = core.ha.state === 'ACTIVE' ? core.sharedEdits.journal : undefined;
  const epoch = journal?.epoch ?? 0n;
  const statuses = epoch === 0n ? [] : (journal?.status() ?? []);
  return nodes.map((node, index): JournalNodeProbe => {
    const [address, answer, status] = [endpointText(node), answers[index], statuses[index]];
    const report = status && channelReport(status);
    if (typeof answer === 'bigint') return { address, state: journalNodeState(status, epoch, answer), report };
    if (hasCode(answer, 'REMOTE')) return { address, state: 'error', report: failureOf(answer).message };
    return { address, state: 'no answer', report };
  });
}

function journalNodeState(status: LoggerStatus | undefined, own: bigint, promised: bigint): JournalNodeProbe['state'] {
  if (status === undefined) return 'reachable';
  if (promised > own) return 'newer writer';
  if (status.outOfSync || promised < own) return 'out of sync';
  return status.lagTxns > 0n ? 'behind' : 'in sync';
}

/** By transfer address. */
async function probeDataNodes(core: NameNodeCore): Promise<Readonly<Record<string, DataNodeState>>> {
  const probes = [...core.blocks.nodes.live()].map(async (node) => [node.address, await dataNodeState(core, node)]);
  return Object.fromEntries(await Promise.all(probes));
}

async function dataNodeState({ host, config }: NameNodeCore, node: DataNode): Promise<DataNodeState> {
  const endpoint = { host: node.id.ipAddr, port: node.id.infoPort };
  const isLate = host.clock.nowMs() - node.lastHeardMs > MISSED_HEARTBEATS * config.blocks.heartbeatMs;
  // It serves only HTTPS.
  if (endpoint.port === 0) return isLate ? 'no heartbeat' : 'unknown';
  try {
    const limits = { connectTimeoutMs: TIMEOUT_MS, timeoutMs: TIMEOUT_MS };
    (await httpRequest(host, { endpoint, method: 'HEAD', path: '/', ...limits })).close();
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    return 'no answer';
  }
  return isLate ? 'no heartbeat' : 'live';
}
