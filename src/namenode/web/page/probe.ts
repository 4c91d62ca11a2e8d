/**
 * GET /probe: asks every JournalNode and live DataNode whether it answers now. The beans cannot show that, because an
 * idle NameNode notices a lost JournalNode only at its next edit, and a lost DataNode after ten minutes.
 */
import { hasCode, LabError } from '../../../base/errors.js';
import { endpointText } from '../../../base/host-port.js';
import { failureOf } from '../../../journal/writer/logger-client.js';
import { parseQuorumJournalUri } from '../../../journal/writer/uri.js';
import { qjournalProtocol } from '../../../wire/hadoop/protocols/qjournal.js';
import { createRpcClient } from '../../../wire/hadoop/rpc/client.js';
import { httpRequest } from '../../../wire/http/client.js';
import type { HttpResponse } from '../../../wire/http/server.js';
import type { DataNode } from '../../blocks/data-node.js';
import type { NameNodeCore } from '../../core.js';

/** For connecting, and again for the answer. The page's own timeout is longer than both together. */
const TIMEOUT_MS = 1500;
const MISSED_HEARTBEATS = 3;

interface JournalNodeProbe {
  readonly address: string;
  /** `reachable` is all that a NameNode can confirm while it is not the writer. */
  readonly state: 'in sync' | 'behind' | 'out of sync' | 'newer writer' | 'reachable' | 'error' | 'no answer';
  readonly error?: string;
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
  const probes = nodes.map(async (node, index): Promise<JournalNodeProbe> => {
    const address = endpointText(node);
    try {
      const answer = await rpc.call(qjournalProtocol, 'getJournalState', node, request, { timeoutMs: TIMEOUT_MS });
      return { address, state: journalNodeState(core, index, answer.lastPromisedEpoch) };
    } catch (error) {
      if (!(error instanceof LabError)) throw error;
      return hasCode(error, 'REMOTE')
        ? { address, state: 'error', error: failureOf(error).message }
        : { address, state: 'no answer' };
    }
  });
  return Promise.all(probes).finally(() => rpc.close());
}

function journalNodeState(core: NameNodeCore, index: number, promisedEpoch: bigint): JournalNodeProbe['state'] {
  const journal = core.ha.state === 'ACTIVE' ? core.sharedEdits.journal : undefined;
  const status = journal?.status()[index];
  if (journal === undefined || status === undefined || journal.epoch === 0n) return 'reachable';
  if (promisedEpoch > journal.epoch) return 'newer writer';
  if (status.outOfSync || promisedEpoch < journal.epoch) return 'out of sync';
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
