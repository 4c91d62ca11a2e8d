/**
 * Which NameNodes a configuration describes: nameservices, NameNode ids, and the addresses that are set per NameNode by
 * suffix (`dfs.namenode.rpc-address.hdfs-cluster.nn1`). Mirrors org.apache.hadoop.hdfs.DFSUtil and HAUtil.
 */
import { LabError } from '../../base/errors.js';
import { isAddress, isWildcard, parseHostPort as parseAddress } from '../../base/host-port.js';
import { checkLimit, type LimitName } from '../../base/limits.js';
import { symptomOr } from '../../base/symptoms.js';
import { javaTrim } from '../properties.js';
import { firstStrayIn, type StrayCharacter } from '../stray-characters.js';
import { FILL_IN, TEMPLATE } from '../template.js';
import type { Configuration } from './contract.js';
import { exampleJournal, exampleQuorum, hostsNamedIn } from './examples.js';
import { keysTried, suffixed } from './key-scopes.js';

export { suffixed };

export interface HostPort {
  readonly host: string;
  readonly port: number;
}

/** The ports of a NameNode that a configuration can move, each with the host that it is bound to if that is another. */
export interface NameNodeAddress {
  /** Empty where the configuration names no nameservice: then its keys have no suffix. */
  readonly nameserviceId: string;
  /** Empty without HA. */
  readonly nameNodeId: string;
  readonly rpc: HostPort;
  /** dfs.namenode.servicerpc-address and dfs.namenode.lifeline.rpc-address: only where they are set. */
  readonly serviceRpc: HostPort | undefined;
  readonly lifelineRpc: HostPort | undefined;
  readonly http: HostPort;
  readonly https: HostPort;
  /** dfs.namenode.*-bind-host */
  readonly bindHosts: {
    readonly rpc: string | undefined;
    readonly serviceRpc: string | undefined;
    readonly lifelineRpc: string | undefined;
    readonly http: string | undefined;
    readonly https: string | undefined;
  };
}

/** What to listen on: on a lab's host, which has `address` to itself, a wildcard means that address alone. */
export function listenHost(host: string, address: string | undefined): string {
  return isWildcard(host) && address !== undefined ? address : host;
}

/** Names of hosts differ in more than their case, and every machine has three for itself. */
export function sameHost(a: string, b: string): boolean {
  return hostKey(a) === hostKey(b);
}

/** The same for all names that sameHost takes for one host. */
export function hostKey(name: string): string {
  return LOOPBACK.includes(name.toLowerCase()) ? LOOPBACK[0]! : name.toLowerCase();
}

export const LOOPBACK: readonly string[] = ['localhost', '127.0.0.1', '::1'];

/**
 * `host:port`, `[v6]:port`, or `host` with the port given here. Throws LabError `BAD_CONFIG` naming the key, also for a
 * host whose name Hadoop's clients and servers do not take.
 */
export function parseHostPort(text: string, defaultPort: number | undefined, where: string): HostPort {
  const found = parseServer(text, defaultPort, where);
  if (isAddress(found.host) || isWildcard(found.host) || URI_HOST.test(found.host)) return found;
  throw notHostPort(
    text,
    where,
    /\.\d+$/.test(found.host)
      ? 'write a colon before the port; the last part of a name begins with a letter'
      : BLANK.test(found.host)
        ? LEFT_OPEN
        : 'Hadoop accepts only letters, digits and hyphens in host names. Rename the host.',
  );
}

/** As java.net.URI has it: the last of several labels does not begin with a digit. */
const URI_HOST = /^([a-z\d]([a-z\d-]*[a-z\d])?\.)*[a-z]([a-z\d-]*[a-z\d])?\.?$|^[a-z\d]([a-z\d-]*[a-z\d])?\.?$/i;

/** The same for ZooKeeper, which takes any name. */
function parseServer(text: string, defaultPort: number | undefined, where: string): HostPort {
  // Behind a scheme a path may follow, and says nothing; without one it makes no address, not even a slash.
  const found = parseAddress(/^\w+:\/\/([^/]*)/.exec(javaTrim(text))?.[1] ?? javaTrim(text));
  const port = found?.port ?? defaultPort;
  if (found !== undefined && port !== undefined && !PLACEHOLDER.test(text) && !SEPARATOR.test(text))
    return { host: found.host, port };
  throw notHostPort(text, where, 'write a host name or address, a colon and a port');
}

/** Of a template's: `{{ host }}`, `${HOST}`, `<%= host %>`, `@@HOST@@`. */
const PLACEHOLDER = /[{}<>$@]/;
/** Between several servers, where one is asked for. */
const SEPARATOR = /[,;]/;
/** `MASTER_HOST`, `__HOST__`: for sed to replace. */
const BLANK = /^(?=.*_)[A-Z\d_]+$/;
const LEFT_OPEN = 'This is an unrendered template. Replace the placeholder with a host name.';

const containing = (stray: StrayCharacter | undefined): string => (stray ? `: it contains ${stray.name}` : '');

function notHostPort(text: string, where: string, usual: string): LabError {
  const stray = firstStrayIn(text);
  const remedy = stray?.remedy ?? usual;
  const symptom = `Does not contain a valid host:port authority: ${text}`;
  return new LabError('BAD_CONFIG', symptomOr(symptom, `${where}: "${text}" is not host:port${containing(stray)}`), {
    remedy: PLACEHOLDER.test(text)
      ? LEFT_OPEN
      : SEPARATOR.test(text)
        ? 'Separate the servers of ha.zookeeper.quorum with commas, and JournalNodes with semicolons.'
        : remedy,
  });
}

/** The value that Hadoop uses for a nameservice or NameNode, under the suffixes that the key takes. */
export function getSuffixed(
  conf: Configuration,
  key: string,
  nameserviceId?: string,
  nameNodeId?: string,
): string | undefined {
  return conf.get(keySet(conf, key, nameserviceId, nameNodeId));
}

/** The first of keysTried that is set, or else the last of them. */
export function keySet(conf: Configuration, ...lookup: Parameters<typeof keysTried>): string {
  const keys = keysTried(...lookup);
  return keys.slice(0, -1).find((key) => conf.get(key) !== undefined) ?? keys.at(-1)!;
}

export function nameserviceIds(conf: Configuration): readonly string[] {
  return limitedList(conf, 'dfs.nameservices', 'nameservices');
}

function limitedList(conf: Configuration, key: string, limit: LimitName): readonly string[] {
  const list = conf.getList(key);
  checkLimit(limit, list.length, `${conf.sourceOf(key)}: ${key}`);
  return list;
}

/** Ids of the NameNodes of a nameservice; the chapter's `dfs.ha.namenodes.<ns>`. */
export function nameNodeIds(conf: Configuration, nameserviceId: string): readonly string[] {
  return limitedList(conf, suffixed('dfs.ha.namenodes', nameserviceId), 'hosts');
}

/**
 * The nameservices that are served here and not merely known to clients, of those that have NameNodes:
 * `dfs.internal.nameservices`, else all; a file that says by `dfs.nameservice.id` whose it is may name other clusters,
 * without the edits that their NameNodes share. The empty one where none is named and there is one NameNode. Throws
 * LabError `BAD_CONFIG`.
 */
export function ownNameserviceIds(conf: Configuration): readonly string[] {
  const internal = namedIn(conf, 'dfs.internal.nameservices');
  const own = namedIn(conf, 'dfs.nameservice.id');
  const all = nameserviceIds(conf);
  return (internal.length > 0 ? internal : all.length > 0 ? all : ['']).filter((id) => {
    const nameNodes = nameNodeIds(conf, id);
    if (nameNodes.length === 0) return loneRpcKey(conf, id) !== undefined;
    if (internal.length > 0 || own.length === 0 || own.includes(id)) return true;
    return keySet(conf, SHARED_EDITS, id, nameNodes[0]) !== SHARED_EDITS;
  });
}

/**
 * The key with the address of a NameNode without HA: that of its nameservice, else the one without a suffix, else
 * fs.defaultFS. With shared edits HA is meant, and something is missing.
 */
export function loneRpcKey(conf: Configuration, nameserviceId: string): string | undefined {
  const key = suffixed('dfs.namenode.rpc-address', nameserviceId);
  if (conf.get(key)) return key;
  if (nameserviceIds(conf).length > 1 || getSuffixed(conf, SHARED_EDITS, nameserviceId)) return undefined;
  if (conf.get('dfs.namenode.rpc-address')) return 'dfs.namenode.rpc-address';
  const named = HDFS_URI.exec(conf.get('fs.defaultFS') ?? '')?.[1];
  return named === undefined || nameserviceIds(conf).includes(named) ? undefined : 'fs.defaultFS';
}

/** A path behind it says nothing of who the NameNode is. */
const HDFS_URI = /^hdfs:\/\/([^/]+)(\/|$)/;

export const SHARED_EDITS = 'dfs.namenode.shared.edits.dir';

/** Throws LabError `BAD_CONFIG` where the key names one that dfs.nameservices does not. */
function namedIn(conf: Configuration, key: string): readonly string[] {
  const asked = limitedList(conf, key, 'nameservices');
  const all = nameserviceIds(conf);
  const unknown = asked.find((id) => !all.includes(id));
  if (unknown !== undefined) {
    throw new LabError(
      'BAD_CONFIG',
      `${conf.sourceOf(key)}: ${key}: nameservice ${unknown} is not in dfs.nameservices (${all.join(', ') || 'none'})`,
      { remedy: `add ${unknown} to dfs.nameservices or name another` },
    );
  }
  return asked;
}

/** `dfs.nameservice.id`, else the only one of ownNameserviceIds. Throws LabError `BAD_CONFIG` where there is none. */
export function nameserviceIdOf(conf: Configuration): string {
  const asked = namedIn(conf, 'dfs.nameservice.id');
  const own = asked.length > 0 ? asked : ownNameserviceIds(conf);
  if (own.length === 1) return own[0]!;
  const all = nameserviceIds(conf);
  const named = conf.get('fs.defaultFS') ?? '';
  if (all.length === 0 && !conf.get(SHARED_EDITS))
    throw new LabError(
      'BAD_CONFIG',
      `Invalid URI for NameNode address (check fs.defaultFS): ${named} has no authority.`,
      {
        remedy: TEMPLATE.test(named)
          ? FILL_IN
          : 'set fs.defaultFS in core-site.xml, for example to hdfs://localhost:9000; for HA, dfs.nameservices too',
      },
    );
  const where = `${conf.sourceOf('dfs.nameservices')}: dfs.nameservices`;
  throw new LabError(
    'BAD_CONFIG',
    all.length === 0
      ? 'dfs.nameservices is not set: HA needs a nameservice'
      : `${where} names ${all.join(', ')}: ` +
          `${own.length === 0 ? 'none of them has dfs.ha.namenodes' : 'none of them is selected'}`,
    {
      remedy:
        own.length > 1
          ? 'set dfs.nameservice.id, or dfs.internal.nameservices'
          : 'set dfs.nameservices and dfs.ha.namenodes.<nameservice> in hdfs-site.xml',
    },
  );
}

/**
 * The nameservice that a NameNode here is of: as nameserviceIdOf, and of several the only one with a NameNode on this
 * host. Throws LabError `BAD_CONFIG`.
 */
export function localNameservice(conf: Configuration, isLocal: (host: string) => boolean): string {
  const own = ownNameserviceIds(conf);
  if (own.length < 2 || conf.getList('dfs.nameservice.id').length > 0) return nameserviceIdOf(conf);
  const here = own.filter((id) => nameNodesOf(conf, id).some(({ rpc }) => isLocal(rpc.host)));
  if (here.length === 1) return here[0]!;
  throw new LabError(
    'BAD_CONFIG',
    here.length === 0
      ? `no NameNode of ${own.join(' or ')} has its rpc-address on this host`
      : `NameNodes of ${here.join(' and ')} have their rpc-address on this host`,
    { remedy: `Select one, for example with -D dfs.nameservice.id=${here[0] ?? own[0]}` },
  );
}

/** What Hadoop's clients see of a nameservice: they pass over NameNodes that are named and have no address. */
export function addressedNameNodes(conf: Configuration, nameserviceId: string): readonly NameNodeAddress[] {
  const known = nameNodeIds(conf, nameserviceId).filter((id) => conf.get(rpcKeyOf(nameserviceId, id)));
  return known.length === 0
    ? nameNodesOf(conf, nameserviceId)
    : known.map((id) => nameNodeAt(conf, nameserviceId, id, rpcKeyOf(nameserviceId, id)));
}

const rpcKeyOf = (nameserviceId: string, nameNodeId: string): string =>
  suffixed('dfs.namenode.rpc-address', nameserviceId, nameNodeId);

/** Addresses of all NameNodes of a nameservice, in the order of dfs.ha.namenodes; without HA of the one. */
export function nameNodesOf(conf: Configuration, nameserviceId: string): readonly NameNodeAddress[] {
  const ids = nameNodeIds(conf, nameserviceId);
  const lone = ids.length === 0 ? loneRpcKey(conf, nameserviceId) : undefined;
  if (lone !== undefined) return [nameNodeAt(conf, nameserviceId, '', lone)];
  if (ids.length === 0) {
    throw new LabError(
      'BAD_CONFIG',
      `${conf.sourceOf('dfs.nameservices')}: dfs.ha.namenodes.${nameserviceId} is not set`,
      { remedy: 'list the NameNodes of the nameservice there, for example nn1,nn2' },
    );
  }
  return ids.map((nameNodeId) => {
    const rpcKey = rpcKeyOf(nameserviceId, nameNodeId);
    if (conf.get(rpcKey) === undefined) {
      throw new LabError('BAD_CONFIG', `${conf.sourceOf('dfs.nameservices')}: ${rpcKey} is not set`, {
        remedy: `set ${rpcKey} to the host:port of this NameNode`,
      });
    }
    return nameNodeAt(conf, nameserviceId, nameNodeId, rpcKey);
  });
}

function nameNodeAt(conf: Configuration, nameserviceId: string, nameNodeId: string, rpcKey: string): NameNodeAddress {
  const rpc = parseHostPort(conf.get(rpcKey)!, 8020, `${conf.sourceOf(rpcKey)}: ${rpcKey}`);
  const own = (key: string): string | undefined => getSuffixed(conf, key, nameserviceId, nameNodeId) || undefined;
  const address = (name: string, port: number): HostPort | undefined => {
    const key = keySet(conf, name, nameserviceId, nameNodeId);
    const text = own(name);
    if (text === undefined) return undefined;
    const found = parseHostPort(text, port, `${conf.sourceOf(key)}: ${key}`);
    return isWildcard(found.host) ? { host: rpc.host, port: found.port } : found;
  };
  return {
    nameserviceId,
    nameNodeId,
    rpc,
    serviceRpc: address('dfs.namenode.servicerpc-address', 8021),
    lifelineRpc: address('dfs.namenode.lifeline.rpc-address', 8050),
    http: address('dfs.namenode.http-address', 9870) ?? { host: rpc.host, port: 9870 },
    https: address('dfs.namenode.https-address', 9871) ?? { host: rpc.host, port: 9871 },
    bindHosts: {
      rpc: own('dfs.namenode.rpc-bind-host'),
      serviceRpc: own('dfs.namenode.servicerpc-bind-host'),
      lifelineRpc: own('dfs.namenode.lifeline.rpc-bind-host'),
      http: own('dfs.namenode.http-bind-host'),
      https: own('dfs.namenode.https-bind-host'),
    },
  };
}

/**
 * The NameNode that runs here: the id asked for, `dfs.ha.namenode.id`, or the one whose rpc-address is one of this
 * host's names and addresses. Throws LabError `BAD_CONFIG` if none fits, or more than one.
 */
export function localNameNode(
  conf: Configuration,
  nameserviceId: string,
  isLocal: (host: string) => boolean,
  wanted?: string,
): NameNodeAddress {
  const all = nameNodesOf(conf, nameserviceId);
  // Without HA it needs no looking for: it listens where it is told to, or fails.
  if (all[0]!.nameNodeId === '') return all[0]!;
  const asked = wanted ?? conf.get(suffixed('dfs.ha.namenode.id', nameserviceId)) ?? conf.get('dfs.ha.namenode.id');
  const list = all.map(({ nameNodeId, rpc }) => `${nameNodeId} at ${rpc.host}:${rpc.port}`).join(', ');
  if (asked !== undefined && asked !== '') {
    const found = all.find(({ nameNodeId }) => nameNodeId === asked);
    if (found === undefined)
      throw new LabError('BAD_CONFIG', `NameNode ${asked} is not in dfs.ha.namenodes.${nameserviceId}: ${list}`, {
        remedy: 'set dfs.ha.namenode.id to one of these',
      });
    return found;
  }
  const local = all.filter(({ rpc }) => isLocal(rpc.host));
  if (local.length === 1) return local[0]!;
  throw new LabError(
    'BAD_CONFIG',
    local.length === 0
      ? symptomOr(
          `Could not determine own NN ID in namespace '${nameserviceId}'.`,
          `no NameNode of ${nameserviceId} has its rpc-address on this host: ${list}`,
        )
      : `${local.length} NameNodes of ${nameserviceId} have their rpc-address on this host: ${list}`,
    { remedy: 'Set dfs.ha.namenode.id to select the one that runs here.' },
  );
}

/** Where the JournalNodes of `qjournal://host:port;host:port/journal` are. Throws LabError `BAD_CONFIG`. */
export function parseQuorumJournal(
  text: string,
  where: string,
): { readonly nodes: readonly HostPort[]; readonly journal: string } {
  const match = /^qjournal:\/\/([^/]+)\/([^/]+)\/?$/.exec(javaTrim(text));
  if (match === null) {
    const stray = firstStrayIn(text);
    throw new LabError('BAD_CONFIG', `${where}: "${text}" is not a quorum journal${containing(stray)}`, {
      remedy: stray?.remedy ?? `write ${exampleJournal()}`,
    });
  }
  const nodes = match[1]!.split(';').filter((part) => javaTrim(part) !== '');
  checkLimit('hosts', nodes.length, where);
  return { nodes: nodes.map((part) => parseHostPort(part, 8485, where)), journal: match[2]! };
}

/**
 * ha.zookeeper.quorum as host and port pairs. Throws LabError `BAD_CONFIG` if it is not set, and names the key that
 * asks for it (`wanted`).
 */
export function zooKeeperQuorum(
  conf: Configuration,
  wanted = 'dfs.ha.automatic-failover.enabled',
): readonly HostPort[] {
  const text = conf.get('ha.zookeeper.quorum');
  if (text === undefined || text === '') {
    throw new LabError('BAD_CONFIG', `${conf.sourceOf(wanted)}: ${wanted}: true, but ha.zookeeper.quorum is not set`, {
      remedy: `set it in core-site.xml, for example ${exampleQuorum(hostsNamedIn(conf))}`,
    });
  }
  const where = `${conf.sourceOf('ha.zookeeper.quorum')}: ha.zookeeper.quorum`;
  const servers = text.replace(/\/.*$/, '').split(',');
  checkLimit('hosts', servers.length, where);
  // ZooKeeper's client skips empty items, such as the last one of a list that a template's loop wrote.
  const named = servers.filter((part) => javaTrim(part) !== '');
  return (named.length > 0 ? named : servers).map((part) => parseServer(part, 2181, where));
}

/** Whether the key of exactly this NameNode has a value. */
export const hasRpcAddress = (conf: Configuration, nameservice: string, nameNodeId: string): boolean =>
  !!conf.get(suffixed('dfs.namenode.rpc-address', nameservice, nameNodeId));

/**
 * The key of the address at which DataNodes and ZKFCs reach a NameNode, if any is set. Only the full suffix counts:
 * with HA, the plain dfs.namenode.servicerpc-address opens a port that they do not use.
 */
export function serviceAddressKey(conf: Configuration, nameservice: string, nameNodeId?: string): string | undefined {
  return ['dfs.namenode.servicerpc-address', 'dfs.namenode.rpc-address']
    .map((key) => suffixed(key, nameservice, nameNodeId))
    .find((key) => conf.get(key));
}

/** A daemon uses the id of its nameservice and its NameNode's address untrimmed. Throws LabError `BAD_CONFIG`. */
export function checkIdentity(conf: Configuration, nameservice?: string, nameNodeId?: string): void {
  const keys = ['dfs.nameservice.id', keySet(conf, 'dfs.namenode.rpc-address', nameservice, nameNodeId)];
  const key = keys.find((each) => conf.getText(each) !== conf.get(each));
  if (key === undefined) return;
  throw new LabError('BAD_CONFIG', `${conf.sourceOf(key)}: ${key}: Hadoop does not accept white space in this value`, {
    remedy: 'Write the value without spaces or line breaks around it.',
    data: { key },
  });
}
