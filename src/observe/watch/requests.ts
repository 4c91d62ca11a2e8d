/**
 * The requests that are sent to each daemon of a real cluster. A lab's observer uses calls that are avoided here: any
 * QJournalProtocol call opens the journal that it names, and monitorHealth runs the disk check.
 */
import { LabError } from '../../base/errors.js';
import type { Endpoint, Host } from '../../host/host.js';
import type { RpcClient } from '../../wire/hadoop/rpc/client.js';
import { HA_STATES, serviceStatus } from '../ask-role.js';
import type { RoleState } from '../cluster-state.js';
import { jsonAttribute } from '../data-nodes.js';
import { electionPaths } from '../election-reader.js';
import type { SettingsView } from './failover-settings.js';
import { NameNodeReader } from './name-node-reader.js';
import { TIMEOUTS } from './polled-endpoint.js';
import { RisingCounter } from './rising-counter.js';
import { readHadoopSoftware, readZooKeeperSoftware, type Software } from './software.js';
import { webEndpointsOf, type Daemon, type WatchTarget } from './target.js';
import { WebClient, type Bean } from './web-client.js';
import { ZooKeeperReader } from './zookeeper-reader.js';

export type Facts = Partial<RoleState>;

export interface Request {
  readonly endpoint: Endpoint;
  readonly protocol: string;
  read(): Promise<Facts>;
  /** ZooKeeper's optional evidence. If it fails or is slow, the endpoint still counts as available. */
  readonly readWatchers?: () => Promise<Facts>;
  /** Absent if the endpoint does not show the daemon's release. */
  readonly identify?: () => Promise<Software>;
  /** A NameNode's /conf, as of the last `read`. */
  readonly view?: () => SettingsView | undefined;
}

export interface Clients {
  readonly host: Host;
  readonly rpc: RpcClient;
  readonly user: string;
}

/** The request to the daemon's main port comes first. */
export function requestsOf(daemon: Daemon, target: WatchTarget, { host, rpc, user }: Clients): readonly Request[] {
  const { kind, endpoint, service = endpoint, web = endpoint, admin, nameNodeId = '' } = daemon;
  const { map, usesHttps } = target;
  const webs = webEndpointsOf(daemon);
  const client = new WebClient(host, target, user, webs);
  const get = `${usesHttps ? 'HTTPS' : 'HTTP'} GET /jmx`;
  const probe: Request = { endpoint, protocol: 'RPC port probe', read: () => probeRpcPort(host, endpoint) };
  switch (kind) {
    case 'zookeeper': {
      const reader = new ZooKeeperReader(host, daemon, electionPaths(map.electionZnode)[0] ?? '');
      const identify = (): Promise<Software> => readZooKeeperSoftware(host, endpoint);
      const protocol = `srvr, wchs, wchp, znode reads${admin ? `; HTTP GET on port ${admin.endpoint.port}` : ''}`;
      return [{ endpoint, protocol, read: () => reader.read(), readWatchers: () => reader.readWatchers(), identify }];
    }
    case 'journalnode': {
      const identify = (): Promise<Software> => readHadoopSoftware(client, kind);
      const reads = new RisingCounter();
      const read = async (): Promise<Facts> => ({
        ...(await readJournal(client, map.journal)),
        sinceReadMs: reads.add(await countReads(client), host.clock.nowMs()),
      });
      return [probe, { endpoint: web, protocol: get, read, identify }];
    }
    case 'namenode': {
      const reader = new NameNodeReader(client, host.clock, target, nameNodeId);
      const protocol = `${get}, /conf${webs
        .slice(1)
        .map(({ port }) => ` (port ${port} if refused)`)
        .join('')}`;
      return [
        { endpoint: service, protocol: 'RPC getServiceStatus', read: () => readHaState(rpc, service) },
        {
          endpoint: web,
          protocol,
          read: () => reader.read(),
          identify: () => reader.identify(),
          view: () => reader.view,
        },
      ];
    }
    default:
      return [probe];
  }
}

/**
 * The kernel accepts connections for a frozen process, so only a reply shows that it runs. Hadoop's RPC server answers
 * the bytes `GET ` with a fixed text, before authentication, and without logging or calling anything.
 */
function probeRpcPort(host: Host, endpoint: Endpoint): Promise<Facts> {
  return new Promise((resolve, reject) => {
    const end = (error?: Error): void => {
      timer.cancel();
      stream.destroy();
      if (error === undefined) resolve({ detail: '' });
      else reject(error);
    };
    const timer = host.clock.after(TIMEOUTS.timeoutMs, () => end(new LabError('NO_ANSWER', 'no answer')));
    const stream = host.net.connect(
      endpoint,
      { timeoutMs: TIMEOUTS.connectTimeoutMs },
      {
        onOpen: () => stream.write(Buffer.from('GET / HTTP/1.0\r\n\r\n')),
        onData: () => end(),
        onClose: (error) => end(error ?? new LabError('CONNECTION_CLOSED', 'closed without a reply')),
      },
    );
  });
}

async function readHaState(rpc: RpcClient, endpoint: Endpoint): Promise<Facts> {
  const { state } = await serviceStatus(rpc, endpoint, TIMEOUTS);
  return { haState: HA_STATES[state] ?? 'INITIALIZING' };
}

async function readJournal(client: WebClient, journal: string): Promise<Facts> {
  const bean = await client.attributes([
    'get=Hadoop:service=JournalNode,name=JournalNodeInfo::JournalsStatus',
    `qry=Hadoop:service=JournalNode,name=Journal-${encodeURIComponent(journal)}`,
  ]);
  const { JournalsStatus, LastPromisedEpoch, LastWriterEpoch, LastWrittenTxId, BatchesWritten } = bean;
  const journals = jsonAttribute(JournalsStatus);
  // A journal without a directory is not listed.
  const formatted = journals && { formatted: (journals[journal] as Bean | undefined)?.Formatted === 'true' };
  if (formatted?.formatted === false) return { ...formatted, detail: 'not formatted' };
  if (LastPromisedEpoch === undefined) return { ...formatted, batchesWritten: 0, detail: 'the journal is not open' };
  return {
    ...formatted,
    ...(typeof BatchesWritten === 'number' && { batchesWritten: BatchesWritten }),
    ...integers({ promisedEpoch: LastPromisedEpoch, writerEpoch: LastWriterEpoch, txid: LastWrittenTxId }),
  };
}

/** The calls with which a standby looks for new edits. */
async function countReads(client: WebClient): Promise<number> {
  const calls = await client.attributes(['qry=Hadoop:service=JournalNode,name=RpcDetailedActivityForPort*']);
  return Number(calls.GetEditLogManifestNumOps ?? 0) + Number(calls.GetJournaledEditsNumOps ?? 0);
}

/** The values that are non-negative integers, as decimal strings. */
function integers(values: Bean): Record<string, string> {
  const texts = Object.entries(values).map(([name, value]) => [name, String(value)] as const);
  return Object.fromEntries(texts.filter(([, text]) => /^\d{1,19}$/.test(text)));
}
