/**
 * The four-letter words: four bytes instead of a handshake, answered as text, then the connection ends. Mirrors
 * org.apache.zookeeper.server.command, whose output others parse, line by line.
 *
 * A word that is not on the whitelist is answered as Apache does; `srvr` always is on it. Words about a JVM (heap,
 * tracing) say what holds for us.
 */
import type { QuorumPeerConfig } from '../../config/quorum-peer-config.js';
import type { Host } from '../../host/host.js';
import type { Consensus } from '../contract.js';
import type { DiskUse } from '../storage/disk-use.js';
import type { DataTree } from '../tree/data-tree.js';
import type { PastDigest } from '../tree/digest.js';
import type { Watcher } from '../tree/watches.js';
import type { ClientConnection } from './connection.js';
import type { Membership } from '../membership.js';
import { sessionText } from './session-id.js';
import type { SessionTracker } from './session-tracker.js';
import { alive, resetConnections } from './metrics.js';
import { numberRows, stateRows } from './monitor.js';
import { environment, VERSION } from './environment.js';
import type { ServerStats } from './stats.js';
import { averageText } from './stats.js';

/** Everything there is to see of a server. */
export interface ServerView extends Pick<Host, 'machine' | 'memory' | 'openFiles'> {
  readonly config: QuorumPeerConfig;
  readonly mode: Consensus['mode'];
  readonly members: Membership;
  readonly tree: DataTree;
  readonly stats: ServerStats;
  readonly status: ReturnType<Consensus['status']>;
  readonly connections: ReadonlySet<ClientConnection>;
  /** Requests that are being carried out: not those that queue for it. */
  readonly outstanding: number;
  readonly sessions: ReadonlyMap<bigint, number>;
  readonly tracker: SessionTracker | undefined;
  /** Of sessions that only this server knows. */
  readonly localSessions: SessionTracker | undefined;
  readonly lastZxid: bigint;
  readonly digestMismatches: number;
  readonly digests: readonly PastDigest[];
  readonly sid: number;
  readonly nowMs: number;
  readonly wallMs: number;
  readonly uptimeMs: number;
  /** The part of new connections that is turned away at present. */
  readonly droppedShare: number;
}

const NOT_SERVING = 'This ZooKeeper instance is not currently serving requests\n';

const WORDS = [
  'conf',
  'cons',
  'crst',
  'dirs',
  'dump',
  'envi',
  'gtmk',
  'hash',
  'ruok',
  'srst',
  'srvr',
  'stat',
  'stmk',
  'wchc',
  'wchp',
  'wchs',
  'mntr',
  'isro',
] as const;
type Word = (typeof WORDS)[number];
const known = new Set<string>(WORDS);

/** True for four bytes that are one of the words, and so not the length of a packet. */
export function isFourLetterWord(head: Buffer): boolean {
  return known.has(head.toString('latin1', 0, 4));
}

/** `srvr` always is on the list. */
function isAllowed(word: string, config: QuorumPeerConfig): boolean {
  const list = config.fourLetterWordWhitelist;
  return word === 'srvr' || list.includes('*') || list.includes(word);
}

const SET_TRACE_MASK = 'stmk';

/** Bytes of a word with what belongs to it: behind `stmk` comes the mask, if it is to be set. */
export function wordBytes(word: string, config: QuorumPeerConfig): number {
  return word === SET_TRACE_MASK && isAllowed(word, config) ? 12 : 4;
}

/** Those whose answer tells what is on the disk. */
export const WORDS_OF_THE_DISK: readonly string[] = ['conf', 'dirs'];

/**
 * The answer to a word that isFourLetterWord knows; `argument` is the mask of `stmk`, `disk` what the words of the disk
 * tell.
 */
export function fourLetterWord(
  word: string,
  argument: bigint,
  view: ServerView,
  disk: Pick<DiskUse, 'dataBytes' | 'logBytes'> = { dataBytes: 0, logBytes: 0 },
): string {
  if (!isAllowed(word, view.config)) {
    return `${word} is not executed because it is not in the whitelist.\n`;
  }
  const serving = view.mode !== 'looking';
  switch (word as Word) {
    case 'ruok':
      return 'imok';
    case SET_TRACE_MASK:
      view.stats.traceMask = argument;
      return String(argument);
    case 'gtmk':
      return String(view.stats.traceMask);
    case 'hash':
      return serving
        ? view.digests.map(({ zxid, digest }) => `${zxid.toString(16)}: ${digest}\n`).join('')
        : NOT_SERVING;
    case 'isro':
      return view.mode === 'read-only' ? 'ro' : serving ? 'rw' : 'null';
    case 'envi':
      return `Environment:\n${Object.entries(environment(view))
        .map(([key, value]) => `${key}=${value}\n`)
        .join('')}`;
    case 'srvr':
    case 'stat':
      return serving ? server(view, word === 'stat') : NOT_SERVING;
    case 'mntr':
      return serving ? monitor(view) : NOT_SERVING;
    case 'conf':
      return serving ? configuration(view, disk) : NOT_SERVING;
    case 'cons':
      return serving
        ? `${[...view.connections].map((one) => `${connectionLine(one, false)}\n`).join('')}\n`
        : NOT_SERVING;
    case 'dump':
      return serving ? dump(view) : NOT_SERVING;
    case 'dirs':
      return serving ? `datadir_size: ${disk.dataBytes}\nlogdir_size: ${disk.logBytes}\n` : NOT_SERVING;
    case 'wchs':
      return serving ? watchSummary(view.tree) : NOT_SERVING;
    case 'wchc':
      return serving ? watchesBySession(view.tree) : NOT_SERVING;
    case 'wchp':
      return serving ? watchesByPath(view.tree) : NOT_SERVING;
    case 'crst':
      if (!serving) return NOT_SERVING;
      resetConnections(view);
      return 'Connection stats reset.\n';
    case 'srst':
      if (!serving) return NOT_SERVING;
      view.stats.reset();
      return 'Server stats reset.\n';
  }
}

function server(view: ServerView, withClients: boolean): string {
  const { stats } = view;
  let text = `Zookeeper version: ${VERSION}\n`;
  if (withClients) {
    text += 'Clients:\n';
    for (const connection of view.connections) text += `${connectionLine(connection, true)}\n`;
    text += '\n';
  }
  text += `Latency min/avg/max: ${stats.latency.min}/${averageText(stats.latency.average)}/${stats.latency.max}\n`;
  text += `Received: ${stats.packetsReceived}\nSent: ${stats.packetsSent}\nConnections: ${alive(view)}\n`;
  text +=
    `Outstanding: ${view.outstanding}\nZxid: ${hex(view.lastZxid)}\nMode: ${view.mode}\nNode count: ` +
    `${view.tree.nodeCount}\n`;
  if (view.mode === 'leader') text += `Proposal sizes last/min/max: ${stats.proposals.toString()}\n`;
  return text;
}

function connectionLine(connection: ClientConnection, brief: boolean): string {
  const { latency } = connection;
  let text = ` ${javaSocket(connection)}[${connection.interestOps}]`;
  text += `(queued=${connection.unanswered},recved=${connection.packetsReceived},sent=${connection.packetsSent}`;
  if (!brief && connection.sessionId !== 0n) {
    text += `,sid=${sessionText(connection.sessionId)},lop=${connection.lastOperation}`;
    text += `,est=${connection.establishedMs},to=${connection.timeoutMs}`;
    if (connection.lastXid >= 0) text += `,lcxid=0x${connection.lastXid.toString(16)}`;
    text += `,lzxid=${hex(connection.lastZxid)},lresp=${Math.floor(connection.lastResponseMs)}`;
    text += `,llat=${connection.lastLatencyMs}`;
    text += `,minlat=${latency.min},avglat=${Math.floor(latency.average)},maxlat=${latency.max}`;
  }
  return `${text})`;
}

function monitor(view: ServerView): string {
  return [...stateRows(view, VERSION), ...numberRows(view)].map(([key, value]) => `zk_${key}\t${value}\n`).join('');
}

function configuration(view: ServerView, { dataBytes, logBytes }: Pick<DiskUse, 'dataBytes' | 'logBytes'>): string {
  const { config } = view;
  let text = `clientPort=${config.client?.port ?? -1}\nsecureClientPort=${config.secureClient?.port ?? -1}\n`;
  text += `dataDir=${config.dataDir}/version-2\ndataDirSize=${dataBytes}\n`;
  text += `dataLogDir=${config.dataLogDir}/version-2\ndataLogSize=${logBytes}\n`;
  text += `tickTime=${config.tickTimeMs}\nmaxClientCnxns=${config.maxClientCnxns}\n`;
  text += `minSessionTimeout=${config.minSessionTimeoutMs}\nmaxSessionTimeout=${config.maxSessionTimeoutMs}\n`;
  text += 'clientPortListenBacklog=-1\n';
  text += `serverId=${config.mode === 'standalone' ? 0 : view.sid}\n`;
  if (config.mode === 'standalone') return text;
  const own = view.members.server(config.sid);
  text += `initLimit=${config.initLimit}\nsyncLimit=${config.syncLimit}\nelectionAlg=3\n`;
  text += `electionPort=${own?.electionPort ?? -1}\n`;
  text +=
    `quorumPort=${own?.quorumPort ?? -1}\npeerType=${own?.type === 'observer' ? 1 : 0}\nmembership: ` +
    `\n${view.members.text}`;
  return text;
}

function sessionSets(view: ServerView, tracker: SessionTracker): string {
  const buckets = tracker.expiries();
  let text = `Session Sets (${buckets.length})/(${tracker.size}):\n`;
  for (const [expiresMs, sessions] of buckets) {
    text += `${sessions.length} expire at ${javaDate(view.wallMs + expiresMs - view.nowMs)}:\n`;
    for (const session of sessions) text += `\t${sessionText(session)}\n`;
  }
  return text;
}

function dump(view: ServerView): string {
  let text = 'SessionTracker dump:\n';
  if (view.localSessions !== undefined) text += `Local ${sessionSets(view, view.localSessions)}`;
  if (view.tracker !== undefined) {
    if (view.localSessions !== undefined) text += 'Global ';
    text += sessionSets(view, view.tracker);
  } else {
    text += `Global Sessions(${view.sessions.size}):\n`;
    const sorted = [...view.sessions].sort(([a], [b]) => (a < b ? -1 : 1));
    for (const [session, timeoutMs] of sorted) text += `${sessionText(session)}\t${timeoutMs}ms\n`;
  }
  text += `ephemeral nodes dump:\nSessions with Ephemerals (${view.tree.ephemerals.size}):\n`;
  for (const [session, paths] of view.tree.ephemerals) {
    text += `${sessionText(session)}:\n`;
    for (const path of paths) text += `\t${path}\n`;
  }
  const open = [...view.connections].filter((one) => one.state !== 'closed');
  const byExpiry = new Map<number, ClientConnection[]>();
  for (const one of open) {
    const expiresMs = one.idleUntilMs;
    byExpiry.set(expiresMs, [...(byExpiry.get(expiresMs) ?? []), one]);
  }
  text += `Connections dump:\nConnections Sets (${byExpiry.size})/(${open.length}):\n`;
  for (const [expiresMs, connections] of [...byExpiry].sort(([a], [b]) => a - b)) {
    text += `${connections.length} expire at ${javaDate(view.wallMs + expiresMs - view.nowMs)}:\n`;
    for (const one of connections) text += `\tip: ${javaSocket(one)} sessionId: ${sessionText(one.sessionId)}\n`;
  }
  return text;
}

/** As Java prints an InetSocketAddress without a name. */
export function javaSocket(connection: ClientConnection): string {
  return `/${connection.stream.remote.host}:${connection.stream.remote.port}`;
}

/** As Java prints a Date where the time zone is UTC: Sat Nov 21 10:06:05 UTC 2026. */
function javaDate(wallMs: number): string {
  const [day, date, month, year, time] = new Date(wallMs).toUTCString().replace(',', '').split(' ');
  return `${day} ${month} ${date} ${time} UTC ${year}`;
}

/** As Apache, of data watches only. */
function watchSummary(tree: DataTree): string {
  const watches = tree.dataWatches;
  return `${watches.watcherCount} connections watching ${watches.pathCount} paths\nTotal watches:${watches.size}\n`;
}

function watchesBySession(tree: DataTree): string {
  let text = '';
  for (const [watcher, paths] of tree.dataWatches.watchers()) {
    text += `${sessionText(watcher.sessionId)}\n`;
    for (const path of paths) text += `\t${path}\n`;
  }
  return `${text}\n`;
}

function watchesByPath(tree: DataTree): string {
  let text = '';
  for (const [path, watchers] of tree.dataWatches.paths()) {
    text += `${path}\n`;
    for (const watcher of watchers.keys() as Iterable<Watcher>) text += `\t${sessionText(watcher.sessionId)}\n`;
  }
  return `${text}\n`;
}

function hex(zxid: bigint): string {
  return `0x${BigInt.asUintN(64, zxid).toString(16)}`;
}
