/**
 * The AdminServer's commands: what each tells of a server, in fields named as there. Mirrors
 * org.apache.zookeeper.server.admin.Commands.
 */
import { hostPortText } from '../../base/host-port.js';
import { counterOf, epochOf } from '../../base/zxid.js';
import type { QuorumServer } from '../../config/quorum-peer-config.js';
import { endpointsOf, textsOf, type PeerPort } from '../peer-endpoints.js';
import type { ClientConnection } from '../server/connection.js';
import { environment, VERSION } from '../server/environment.js';
import { javaSocket, type ServerView } from '../server/four-letter-words.js';
import { alive, resetConnections } from '../server/metrics.js';
import { numberRows, stateRows } from '../server/monitor.js';
import { averageText, type Sizes } from '../server/stats.js';
import type { DiskUse } from '../storage/disk-use.js';
import type { DataTree } from '../tree/data-tree.js';
import { DIGEST_VERSION } from '../tree/digest.js';
import { JavaNumber, type JsonObject, type JsonValue } from './json.js';

/** What a command may ask for beside the server itself. */
export interface CommandContext extends DiskUse {
  readonly view: ServerView;
  readonly parameters: URLSearchParams;
  /** Of the server that leads; '' where none does. */
  readonly leaderAddress: string;
}

interface Command {
  /** The first is the one that is shown. */
  readonly names: readonly string[];
  /** Answered also by a server that looks for its ensemble. */
  readonly always?: true;
  run(context: CommandContext): Fields;
}

type Fields = { readonly [key: string]: JsonValue };

const COMMANDS: readonly Command[] = [
  {
    names: ['connection_stat_reset', 'crst'],
    run({ view }) {
      resetConnections(view);
      return {};
    },
  },
  { names: ['configuration', 'conf', 'config'], run: ({ view }) => configuration(view) },
  { names: ['connections', 'cons'], run: ({ view }) => connections(view, false) },
  {
    names: ['hash'],
    run: ({ view }) => ({
      digests: view.digests.map(({ zxid, digest }) => ({ zxid, digest, digest_version: DIGEST_VERSION })),
    }),
  },
  { names: ['dirs'], run: ({ dataBytes, logBytes }) => ({ datadir_size: dataBytes, logdir_size: logBytes }) },
  {
    names: ['dump'],
    run: ({ view: { tracker, tree } }) => ({
      expiry_time_to_session_ids: new Map(
        (tracker?.expiries() ?? []).map(([expiresMs, ids]) => [Math.floor(expiresMs), ids] as const),
      ),
      session_id_to_ephemeral_paths: new Map([...tree.ephemerals].map(([id, paths]) => [id, [...paths]] as const)),
    }),
  },
  { names: ['environment', 'env', 'envi'], always: true, run: ({ view }) => environment(view) },
  { names: ['get_trace_mask', 'gtmk'], always: true, run: ({ view }) => ({ tracemask: view.stats.traceMask }) },
  {
    names: ['initial_configuration', 'icfg'],
    run: ({ view }) => ({ initial_configuration: view.config.admin?.initialConfiguration ?? null }),
  },
  { names: ['is_read_only', 'isro'], run: ({ view }) => ({ read_only: view.mode === 'read-only' }) },
  {
    names: ['last_snapshot', 'lsnp'],
    run: ({ snapshot }) => ({
      zxid: BigInt.asUintN(64, snapshot?.zxid ?? -1n).toString(16),
      timestamp: snapshot === undefined ? -1 : Math.floor(snapshot.writtenMs / 1000),
    }),
  },
  { names: ['leader', 'lead'], run: leader },
  { names: ['monitor', 'mntr'], always: true, run: ({ view }) => monitor(view) },
  // Nothing is counted of observers that could be set back.
  { names: ['observer_connection_stat_reset', 'orst'], run: () => ({}) },
  { names: ['ruok'], run: () => ({}) },
  { names: ['set_trace_mask', 'stmk'], always: true, run: setTraceMask },
  { names: ['server_stats', 'srvr'], run: serverStats },
  { names: ['stats', 'stat'], run: (context) => ({ ...serverStats(context), ...connections(context.view, true) }) },
  {
    names: ['stat_reset', 'srst'],
    run({ view }) {
      view.stats.reset();
      return {};
    },
  },
  { names: ['observers', 'obsr'], run: ({ view }) => observers(view) },
  {
    names: ['system_properties', 'sysp'],
    always: true,
    run: ({ view }) => Object.fromEntries(view.config.admin?.systemProperties ?? []),
  },
  { names: ['voting_view'], run: ({ view }) => ({ current_config: votingView(view) }) },
  {
    names: ['watches', 'wchc'],
    run: ({ view: { tree } }) => ({
      session_id_to_watched_paths: new Map(
        [...tree.dataWatches.watchers()].map(([{ sessionId }, paths]) => [sessionId, [...paths]] as const),
      ),
    }),
  },
  {
    names: ['watches_by_path', 'wchp'],
    run: ({ view: { tree } }) => ({ path_to_session_ids: watchesByPath(tree) }),
  },
  {
    names: ['watch_summary', 'wchs'],
    run: ({ view }) => {
      const { watcherCount, pathCount, size } = view.tree.dataWatches;
      return { num_connections: watcherCount, num_paths: pathCount, num_total_watches: size };
    },
  },
  { names: ['zabstate'], always: true, run: ({ view }) => zabState(view) },
];

const byName = new Map(COMMANDS.flatMap((command) => command.names.map((name) => [name, command] as const)));

/** What the first page lists. */
export const COMMAND_NAMES: readonly string[] = COMMANDS.map(({ names }) => names[0]!).sort();

/** An error is a field like any other: the status of the answer is always 200. */
export function runCommand(name: string, context: CommandContext): JsonObject {
  const command = byName.get(name);
  if (command === undefined) return { command: name, error: `Unknown command: ${name}` };
  if (command.always === undefined && context.view.mode === 'looking')
    return { command: name, error: 'This ZooKeeper instance is not currently serving requests' };
  const fields = command.run(context);
  return { ...fields, command: command.names[0]!, ...('error' in fields ? {} : { error: null }) };
}

function configuration({ config, sid }: ServerView): Fields {
  return {
    client_port: config.client?.port ?? -1,
    data_dir: `${config.dataDir}/version-2`,
    data_log_dir: `${config.dataLogDir}/version-2`,
    tick_time: config.tickTimeMs,
    max_client_cnxns: config.maxClientCnxns,
    min_session_timeout: config.minSessionTimeoutMs,
    max_session_timeout: config.maxSessionTimeoutMs,
    server_id: config.mode === 'standalone' ? 0 : sid,
    client_port_listen_backlog: -1,
  };
}

function connections(view: ServerView, brief: boolean): Fields {
  const all = [...view.connections].filter(({ state }) => state !== 'closed');
  const those = (isSecure: boolean): JsonValue =>
    all.filter((one) => one.isSecure === isSecure).map((one) => connection(one, brief));
  return { connections: those(false), secure_connections: those(true) };
}

function connection(one: ClientConnection, brief: boolean): JsonValue {
  const { latency } = one;
  const summary = {
    remote_socket_address: javaSocket(one),
    interest_ops: one.interestOps,
    outstanding_requests: one.unanswered,
    packets_received: one.packetsReceived,
    packets_sent: one.packetsSent,
  };
  if (brief) return summary;
  return {
    ...summary,
    session_id: one.sessionId,
    last_operation: one.lastOperation,
    established: one.establishedMs,
    session_timeout: one.timeoutMs,
    last_cxid: one.lastXid,
    last_zxid: one.lastZxid,
    last_response_time: Math.floor(one.lastResponseMs),
    last_latency: one.lastLatencyMs,
    min_latency: latency.min,
    avg_latency: Math.floor(latency.average),
    max_latency: latency.max,
  };
}

function leader({ leaderAddress, view: { config, mode, status } }: CommandContext): Fields {
  if (config.mode === 'standalone') return { error: 'server is not initialized' };
  return { is_leader: mode === 'leader', leader_id: status.leader ?? -1, leader_ip: leaderAddress };
}

function monitor(view: ServerView): Fields {
  const fields: Record<string, JsonValue> = Object.fromEntries(stateRows(view, VERSION));
  for (const [key, value] of numberRows(view)) fields[key] = value === 'NaN' ? value : new JavaNumber(value);
  return fields;
}

function setTraceMask({ view: { stats }, parameters }: CommandContext): Fields {
  const text = parameters.get('traceMask');
  const wrong = 'setTraceMask requires long traceMask argument';
  if (text === null) return { error: wrong };
  if (!/^[+-]?\d{1,19}$/.test(text) || BigInt.asIntN(64, BigInt(text)) !== BigInt(text))
    return { error: `${wrong}, got ${text}` };
  stats.traceMask = BigInt(text);
  return { tracemask: stats.traceMask };
}

const sizes = ({ last, min, max }: Sizes): JsonValue => ({
  last_buffer_size: last,
  min_buffer_size: min,
  max_buffer_size: max,
});

function serverStats({ view, dataBytes, logBytes }: CommandContext): Fields {
  const { stats, tree, mode } = view;
  return {
    version: VERSION,
    read_only: mode === 'read-only',
    server_stats: {
      packets_sent: stats.packetsSent,
      packets_received: stats.packetsReceived,
      fsync_threshold_exceed_count: view.status.slowSyncs,
      client_response_stats: sizes(stats.responses),
      provider_null: false,
      server_state: mode,
      outstanding_requests: view.outstanding,
      min_latency: stats.latency.min,
      avg_latency: new JavaNumber(averageText(stats.latency.average)),
      max_latency: stats.latency.max,
      data_dir_size: dataBytes,
      log_dir_size: logBytes,
      last_processed_zxid: view.lastZxid,
      num_alive_client_connections: alive(view),
      uptime: Math.floor(view.uptimeMs),
      auth_failed_count: stats.authFailures,
      non_mtlsremote_conn_count: 0,
      non_mtlslocal_conn_count: 0,
    },
    client_response: sizes(stats.responses),
    ...(mode === 'leader' ? { proposal_stats: sizes(stats.proposals) } : {}),
    node_count: tree.nodeCount,
  };
}

function observers({ status, nowMs, wallMs }: ServerView): Fields {
  return {
    synced_observers: status.observers.length,
    observers: status.observers.map(({ sid, address, connectedMs, queuedBytes }) => ({
      remote_socket_address: `/${address}`,
      sid,
      established: Math.floor(wallMs - nowMs + connectedMs),
      queued_packets_size: queuedBytes,
    })),
  };
}

function votingView({ config, members, sid: own }: ServerView): JsonObject {
  const voters = members.servers.filter(({ type }) => type === 'participant');
  return new Map(
    voters.map((server) => {
      const client = server.sid === own ? config.client : server.client;
      return [
        server.sid,
        {
          server_addresses: textsOf(server, 'quorumPort'),
          election_addresses: textsOf(server, 'electionPort'),
          client_address: client === undefined ? '' : hostPortText(client.host, client.port),
          learner_type: server.type,
        },
      ] as const;
    }),
  );
}

function watchesByPath(tree: DataTree): JsonObject {
  return new Map(
    [...tree.dataWatches.paths()].map(
      ([path, watchers]) => [path, [...watchers.keys()].map(({ sessionId }) => sessionId)] as const,
    ),
  );
}

function zabState({ config, members, mode, sid, lastZxid }: ServerView): Fields {
  const me = members.server(sid);
  if (config.mode === 'standalone' || me === undefined) return { voting: false, zabstate: '' };
  return {
    myid: sid,
    is_leader: mode === 'leader',
    quorum_address: addresses(me, 'quorumPort'),
    election_address: addresses(me, 'electionPort'),
    client_address: config.client === undefined ? '' : hostPortText(config.client.host, config.client.port),
    voting: me.type === 'participant',
    last_zxid: `0x${lastZxid.toString(16)}`,
    zab_epoch: epochOf(lastZxid),
    zab_counter: counterOf(lastZxid),
    zabstate: mode === 'looking' ? 'election' : 'broadcast',
  };
}

/** A list of addresses as Java shows one; whether they can be reached from here is not asked. */
function addresses(server: QuorumServer, port: PeerPort): JsonValue {
  const endpoints = endpointsOf(server, port);
  const all = textsOf(server, port);
  const ports = [...new Set(endpoints.map((endpoint) => endpoint.port))];
  const one = all[0]!;
  return {
    empty: false,
    all_addresses: all,
    wildcard_addresses: ports.map((each) => `0.0.0.0:${each}`),
    all_ports: ports,
    all_host_strings: [...new Set(endpoints.map(({ host }) => host))],
    reachable_address: one,
    all_reachable_addresses: all,
    all_reachable_addresses_or_all: all,
    reachable_or_one: one,
    one,
  };
}
