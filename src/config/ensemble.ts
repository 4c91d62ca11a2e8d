/**
 * The ZooKeeper ensemble that belongs to a Hadoop configuration: from one zoo.cfg for all, from one a host (whose own
 * line may say 0.0.0.0), or, where there is none, from ha.zookeeper.quorum with ZooKeeper's defaults. What the file of
 * a single server means is zoo.ts's business.
 */
import { LabError } from '../base/errors.js';
import { bracketed, isWildcard } from '../base/host-port.js';
import type { Files } from './files.js';
import { hostKey, sameHost, type HostPort } from './hadoop/nameservice.js';
import { apartFrom, freePort, groupsBy } from './hadoop/one-host.js';
import { addressesOf } from './quorum-peer-config.js';
import { formAmong } from './host-forms.js';
import { clientOf } from './zookeeper/load.js';
import { parseZoo, readText, type Overlay, type ZooFile } from './zookeeper/zoo-file.js';

export interface EnsembleServer {
  readonly sid: number;
  readonly host: string;
  /** Other names of this host, as its further addresses or somebody else have them. */
  readonly aliases?: readonly string[];
  /** Undefined: it serves no clients. */
  readonly clientPort: number | undefined;
  /** Absent for a server that stands alone. */
  readonly peerPorts: readonly number[];
}

/** What a lab assumes where there is no zoo.cfg. The tick is that of ZooKeeper's sample file. */
export const SAMPLE_ZOO = { tickTime: 2000, dataDir: '/var/lib/zookeeper' } as const;

/** Where the files of an ensemble are. */
export interface EnsembleFiles {
  /** For every host that has none of its own; undefined: there is none. */
  readonly shared: string | undefined;
  /** By the name of a host, or by one with the number of a server in it: zoo2, zk-2. */
  readonly byHost: Readonly<Record<string, string>>;
}

/** The file of one host, or, where that has several servers, of one of them. */
export interface OwnFile {
  readonly host: string;
  readonly sid?: number;
  readonly zoo: ZooFile;
  /** The text to write down in its place. */
  readonly written?: string;
}

export interface Ensemble {
  /** For messages. */
  readonly source: string;
  readonly servers: readonly EnsembleServer[];
  /** As they were read; of a host that has none of its own the shared one holds. */
  readonly shared: ZooFile | undefined;
  readonly own: readonly OwnFile[];
  /** The text to write down where there was no file. */
  readonly written: string | undefined;
  readonly warnings: readonly string[];
}

/** The file that holds on a host, there for the server `sid` if it has several. */
export function zooFileFor(
  ensemble: Pick<Ensemble, 'shared' | 'own'>,
  host: string,
  sid?: number,
): ZooFile | undefined {
  return ownFile(ensemble.own, host, sid)?.zoo ?? ensemble.shared;
}

export function ownFile(own: readonly OwnFile[], host: string, sid?: number): OwnFile | undefined {
  const name = formAmong(host, own);
  return own.find(
    (each) => sameHost(each.host, name) && (each.sid === undefined || sid === undefined || each.sid === sid),
  );
}

const isOwn = ({ host, sid, zoo }: OwnFile): boolean =>
  sid !== undefined || zoo.servers.some((line) => sameHost(line.host, host) || isWildcard(line.host));

/** Whose file it is that has this name (EnsembleFiles.byHost). */
export function ownerOf(name: string, zoo: ZooFile): OwnFile {
  const number = /(\d+)\D*$/.exec(name)?.[1];
  const line = zoo.servers.find(({ sid }) => sid === Number(number));
  const isHost = zoo.servers.some(({ host }) => sameHost(host, name));
  return isHost || line === undefined || isWildcard(line.host)
    ? { host: name, zoo }
    : { host: line.host, sid: line.sid, zoo };
}

/**
 * `quorum`: ha.zookeeper.quorum, and where it stands. Throws LabError `CONFIG_MISSING`, `BAD_CONFIG` of the files, and
 * `BAD_CONFIG` where they do not fit together.
 */
export function readEnsemble(
  files: EnsembleFiles,
  quorum: readonly HostPort[],
  quorumSource: string,
  overlay: Overlay,
  from: Files,
  read = (file: string): ZooFile => parseZoo(readText(from, file, 'Specify a zoo.cfg.'), file, from, overlay),
): Ensemble {
  const found = Object.entries(files.byHost).map(([name, file]) => ownerOf(name, read(file)));
  const [first] = found;
  // The only one, in a directory that is called like no server: zookeeper/conf/zoo.cfg.
  const isForAll = found.length === 1 && files.shared === undefined && !isOwn(first!);
  const shared = files.shared === undefined ? undefined : read(files.shared);
  if (found.length > 0 && !isForAll) {
    const each = fromHosts(found, shared);
    // A server without a file of its own reads the first one.
    const isComplete = shared !== undefined || each.servers.every(({ host, sid }) => ownFile(found, host, sid));
    return apart(isComplete ? each : { ...each, shared: first?.zoo, written: writtenOf(first?.zoo) }, quorum, overlay);
  }
  const asked = quorum.filter(
    (server, index) =>
      quorum.findIndex((other) => sameHost(other.host, server.host) && other.port === server.port) === index,
  );
  const zoo = isForAll ? first!.zoo : shared;
  // Each host's start-up script would have added the lines.
  const ensemble =
    zoo === undefined || (zoo.servers.length === 0 && asked.length > 1)
      ? fromQuorum(asked, quorumSource, overlay, from, zoo)
      : fromOne(withOwnName(zoo, asked, overlay), asked);
  return apart(ensemble, quorum, overlay);
}

/** A file copied from one of its hosts may call that one 0.0.0.0: it is the host that only the quorum names. */
export function withOwnName(zoo: ZooFile, quorum: readonly HostPort[], overlay: Overlay = {}): ZooFile {
  const nameless = zoo.servers.filter(({ host }) => isWildcard(host));
  const others = quorum.filter(({ host }) => !zoo.servers.some((server) => sameHost(server.host, host)));
  if (nameless.length !== 1 || others.length !== 1) return zoo;
  const line = new RegExp(`^([ \\t]*server\\.${nameless[0]!.sid}[ \\t]*[=:][ \\t]*)0\\.0\\.0\\.0(?=:)`, 'm');
  const text = zoo.text.replace(line, `$1${bracketed(others[0]!.host)}`);
  return text === zoo.text
    ? zoo
    : { ...parseZoo(text, zoo.file, zoo.files, overlay), isWritten: true, warnings: zoo.warnings };
}

function fromOne(zoo: ZooFile, quorum: readonly HostPort[]): Ensemble {
  for (const { sid, host } of zoo.servers) if (isWildcard(host)) throw nameless(zoo, sid, host);
  const alone = zoo.servers.length === 0 && quorum.length === 1 ? quorum[0] : undefined;
  return {
    source: zoo.file,
    servers:
      alone === undefined
        ? zoo.servers.map((server) => serverOf(server, zoo, server.host))
        : [{ sid: 1, host: alone.host, clientPort: clientOf(zoo, 1)?.port, peerPorts: [] }],
    shared: zoo,
    own: [],
    written: writtenOf(zoo),
    warnings: zoo.warnings,
  };
}

const writtenOf = (zoo: ZooFile | undefined): string | undefined => (zoo?.isWritten === true ? zoo.text : undefined);

/** Every host reads its own file: the ensemble is what they say together, and they must not contradict each other. */
function fromHosts(own: readonly OwnFile[], shared: ZooFile | undefined): Ensemble {
  const all = [...own, ...(shared === undefined ? [] : [{ host: undefined, zoo: shared }])];
  const servers = new Map<number, EnsembleServer>();
  for (const { host, zoo } of all) {
    for (const line of zoo.servers) {
      // A wildcard stands for the host whose file this is.
      const named = isWildcard(line.host) ? host : line.host;
      if (named === undefined) throw nameless(zoo, line.sid, line.host);
      const found = serverOf(line, ownFile(own, named, line.sid)?.zoo ?? zoo, named);
      const before = servers.get(line.sid);
      if (before !== undefined && !agree(before, found)) {
        throw new LabError(
          'BAD_CONFIG',
          `${zoo.file}: line ${zoo.properties.get(`server.${line.sid}`)?.line}: server.${line.sid} is ` +
            `${named}:${found.peerPorts.join(':')}, but another host's file specifies ` +
            `${before.host}:${before.peerPorts.join(':')}`,
          { remedy: 'make the server.N lines of all hosts agree', data: { file: zoo.file } },
        );
      }
      servers.set(line.sid, found);
    }
  }
  return {
    source: all.map(({ zoo }) => zoo.file).join(', '),
    servers: [...servers.values()].sort((a, b) => a.sid - b.sid),
    shared,
    // One that is written down, and all are: what is written for all would hold for the others, too.
    own: all.some(({ zoo }) => zoo.isWritten === true) ? own.map((each) => ({ ...each, written: each.zoo.text })) : own,
    written: writtenOf(shared),
    warnings: [...new Set(all.flatMap(({ zoo }) => zoo.warnings))],
  };
}

function agree(a: EnsembleServer, b: EnsembleServer): boolean {
  return sameHost(a.host, b.host) && a.peerPorts.join() === b.peerPorts.join();
}

function serverOf(line: ZooFile['servers'][number], zoo: ZooFile, host: string): EnsembleServer {
  return {
    sid: line.sid,
    host,
    clientPort: clientOf(zoo, line.sid)?.port,
    peerPorts: [...new Set(addressesOf(line).flatMap((address) => [address.quorumPort, address.electionPort]))],
    ...(line.more === undefined ? {} : { aliases: line.more.map((address) => address.host) }),
  };
}

/**
 * The hosts and ports of the quorum, with the settings of a zoo.cfg that names no servers, or with those of ZooKeeper's
 * own sample.
 */
function fromQuorum(
  quorum: readonly HostPort[],
  source: string,
  overlay: Overlay,
  from: Files,
  zoo?: ZooFile,
): Ensemble {
  if (quorum.length === 0) return { source, servers: [], shared: undefined, own: [], written: undefined, warnings: [] };
  const port = quorum.every((server) => server.port === quorum[0]!.port) ? quorum[0]!.port : undefined;
  const needed = {
    ...(zoo === undefined ? SAMPLE_ZOO : {}),
    initLimit: 10,
    syncLimit: 5,
    ...(port === undefined ? {} : { clientPort: port }),
  };
  const text = [
    ...(zoo === undefined ? [] : [zoo.text]),
    ...Object.entries(needed).flatMap(([key, value]) => (zoo?.properties.has(key) === true ? [] : [`${key}=${value}`])),
    ...(quorum.length === 1
      ? []
      : quorum.map(
          (server, index) =>
            `server.${index + 1}=${bracketed(server.host)}:${peerPortsOf(quorum, index).join(':')}` +
            (port === undefined ? `;${server.port}` : ''),
        )),
    '',
  ].join('\n');
  const one = fromOne(parseZoo(text, zoo?.file ?? source, from, overlay), quorum);
  const places = quorum.map((server) => `${server.host}:${server.port}`).join(', ');
  const what =
    zoo === undefined ? "there is no zoo.cfg; using ZooKeeper's defaults on" : `${zoo.file} lists no servers; using`;
  return { ...one, written: text, warnings: [`${what} ${places} (ha.zookeeper.quorum)`, ...one.warnings] };
}

/** ZooKeeper's usual ones, moved for each further server of a host. */
function peerPortsOf(quorum: readonly HostPort[], index: number): readonly number[] {
  const before = quorum.slice(0, index).filter(({ host }) => sameHost(host, quorum[index]!.host)).length;
  return [2888 + before, 3888 + before];
}

/**
 * Several servers of one host that have one file, or files that say the same: each gets a directory, and a port for
 * clients, of its own, in a copy that the lab writes. ZooKeeper's guide has its readers write those copies.
 */
function apart(ensemble: Ensemble, quorum: readonly HostPort[], overlay: Overlay): Ensemble {
  const own: OwnFile[] = [];
  const ports = new Map<number, number | undefined>();
  for (const servers of groupsBy(ensemble.servers, ({ host }) => hostKey(host))) {
    if (servers.length === 1) continue;
    const { host } = servers[0]!;
    const taken = new Set(servers.flatMap(({ peerPorts }) => peerPorts));
    const directories = new Set<string>();
    const files = servers.map(({ sid, clientPort }) => {
      const zoo = zooFileFor(ensemble, host, sid)!;
      const lines: string[] = [];
      if (clientPort !== undefined && zoo.servers.every((line) => line.sid !== sid || line.client === undefined)) {
        const asked = quorum.find((server) => sameHost(server.host, host) && !taken.has(server.port));
        const port = taken.has(clientPort) ? freePort(asked?.port ?? clientPort, taken) : freePort(clientPort, taken);
        if (port !== clientPort) lines.push(`clientPort=${port}`);
        ports.set(sid, port);
      } else ports.set(sid, clientPort);
      for (const key of ['dataDir', 'dataLogDir']) {
        const directory = zoo.properties.get(key)?.value;
        if (directory === undefined) continue;
        const free = directories.has(`${key} ${directory}`) ? apartFrom(directory, String(sid)) : directory;
        directories.add(`${key} ${free}`);
        if (free !== directory) lines.push(`${key}=${free}`);
      }
      return { host, sid, zoo, lines };
    });
    // All beside each other, if one has to be written: each is asked for by its name.
    const isWritten =
      ensemble.written !== undefined || files.some(({ lines, zoo }) => lines.length > 0 || zoo.isWritten === true);
    for (const { sid, zoo, lines } of files) {
      if (!isWritten) own.push({ host, sid, zoo });
      else {
        const text = [zoo.text.replace(/\n*$/, ''), ...lines, ''].join('\n');
        own.push({ host, sid, zoo: { ...parseZoo(text, zoo.file, zoo.files, overlay), warnings: [] }, written: text });
      }
    }
  }
  if (own.length === 0) return ensemble;
  return {
    ...ensemble,
    servers: ensemble.servers.map((server) =>
      ports.has(server.sid) ? { ...server, clientPort: ports.get(server.sid) } : server,
    ),
    own: [...own, ...ensemble.own.filter((each) => ownFile(own, each.host) === undefined)],
  };
}

function nameless(zoo: ZooFile, sid: number, host: string): LabError {
  const line = zoo.properties.get(`server.${sid}`)?.line;
  return new LabError('BAD_CONFIG', `${zoo.file}: line ${line}: server.${sid}: ${host} does not identify a host`, {
    remedy: `write the host's name, or give every host a file of its own: HOST/zoo.cfg beside the Hadoop files`,
    data: { file: zoo.file, line },
  });
}
