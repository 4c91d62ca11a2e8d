/**
 * The daemons of a real cluster, from its core-site.xml and hdfs-site.xml. Daemons that these do not name are left
 * to discovery.ts. No env file or script is run.
 */
import { resolve } from 'node:path';
import { noNameservice, type ClusterMap, type MappedRole } from '../../base/cluster-map.js';
import { LabError } from '../../base/errors.js';
import { isAddress } from '../../base/host-port.js';
import { electionZnodeOf, zkfcPortOf } from '../../config/hadoop/cluster.js';
import { withoutFiles } from '../../config/hadoop/copies.js';
import { JOURNAL_RESOLUTION, resolvesJournalNames, zkfcTlsKey } from '../../config/hadoop/later-settings.js';
import type { LoadedConfiguration } from '../../config/hadoop/load.js';
import { loadConfiguration } from '../../config/hadoop/read.js';
import {
  SHARED_EDITS,
  addressedNameNodes,
  keySet,
  nameserviceIdOf,
  nameserviceIds,
  parseHostPort,
  parseQuorumJournal,
  sameHost,
  zooKeeperQuorum,
} from '../../config/hadoop/nameservice.js';
import { ownNameNodeAddresses } from '../../config/hadoop/per-host.js';
import { resolvedNameNodes } from '../../config/hadoop/without-ha.js';
import { strayWarnings } from '../../config/hadoop/stray-settings.js';
import type { Endpoint } from '../../host/host.js';
import type { AdminServer } from '../admin-server.js';
import { adminServersOf } from './admin-servers.js';
import type { GivenFiles } from './differing-settings.js';
import { AUTOMATIC, QUORUM, lacksDaemons, servedConfiguration } from './served-topology.js';
import { readTrust } from './trust-store.js';

export interface Daemon extends Pick<MappedRole, 'id' | 'kind' | 'nameNodeId'> {
  /** The RPC port, or ZooKeeper's client port. */
  readonly endpoint: Endpoint;
  /** A NameNode's service RPC port, which haadmin and the ZKFCs prefer. */
  readonly service?: Endpoint | undefined;
  /** The host that it runs on, if `endpoint` has another name for it. */
  readonly machine?: string;
  readonly web?: Endpoint;
  /** Hadoop 2's default, if the configuration names no web port. */
  readonly fallbackWebPort?: number | undefined;
  readonly admin?: AdminServer | undefined;
  /** The /conf page that supplied one of its addresses. */
  readonly discoveredFrom?: string;
}

export interface WatchTarget {
  /** The configuration directory, or the web address that was given in its place. */
  readonly dir: string;
  readonly map: ClusterMap;
  readonly daemons: readonly Daemon[];
  /** Names that may each stand for several JournalNodes. They are not watched until journal-names.ts resolves them. */
  readonly journalNames?: readonly Daemon[];
  readonly usesHttps: boolean;
  readonly usesKerberos: boolean;
  /** The certificates that HTTPS servers are verified against, as PEM. Undefined: the system's. */
  readonly trusted: readonly string[] | undefined;
  /** The session cookies of discovery, by origin, so that the polls need not sign in again. */
  readonly cookies?: ReadonlyMap<string, string>;
  /** What the files set. */
  readonly properties: ReadonlyMap<string, string>;
  /** The files without what discovery has added. */
  readonly given: GivenFiles | undefined;
  /** What is not watched, and why. */
  readonly notes: readonly string[];
}

export const UNRESOLVED_JOURNAL = `JournalNodes are not watched: with ${JOURNAL_RESOLUTION}, a name can be several.`;

export const isWebAddress = (cluster: string): boolean => /^[a-z]+:\/\//i.test(cluster);

/** The ports to try, in order. */
export const webEndpointsOf = ({ endpoint, web = endpoint, fallbackWebPort: port }: Daemon): readonly Endpoint[] =>
  port === undefined ? [web] : [web, { ...web, port }];

export const withDaemons = (target: WatchTarget, daemons: readonly Daemon[]): WatchTarget => ({
  ...target,
  daemons,
  map: { ...target.map, hosts: hostsOf(daemons) },
});

/** Throws LabError `CONFIG_MISSING`, `BAD_CONFIG`, or `USAGE` for an unknown nameservice. */
export function readWatchTarget(dir: string, env: NodeJS.ProcessEnv, wanted?: string): WatchTarget {
  return targetOf(readWatchFiles(dir, env), env, wanted);
}

export function readWatchFiles(dir: string, env: NodeJS.ProcessEnv): LoadedConfiguration {
  const remedy = 'Specify the configuration directory, for example --cluster /etc/hadoop/conf.';
  if (isWebAddress(dir)) throw new LabError('USAGE', `${dir}: this command needs the cluster's files`, { remedy });
  const files = loadConfiguration(dir, { around: { env, properties: {} } });
  if (files.files.length === 0)
    throw new LabError('CONFIG_MISSING', withoutFiles(dir).message, {
      remedy: /^[\w.-]+:\d+$/.test(dir) ? `For a NameNode's web address, specify http://${dir}.` : remedy,
    });
  return files;
}

export function targetOf(files: LoadedConfiguration, env: NodeJS.ProcessEnv, wanted?: string): WatchTarget {
  const { dir } = files;
  const nameservice = selectNameservice(files, wanted);
  // A ZKFC prefers the quorum that is set for its nameservice.
  const quorumKey = keySet(files, QUORUM, nameservice);
  const conf = files.amended(new Map([[QUORUM, files.get(quorumKey) ?? '']]), files.sourceOf(quorumKey), []);
  const usesHttps = conf.get('dfs.http.policy')?.toUpperCase() === 'HTTPS_ONLY';
  // An address without a suffix is that of the host that the files come from.
  const own = ownNameNodeAddresses(conf, addressedNameNodes(conf, nameservice));
  const nameNodes = addressedNameNodes(conf.amended(own.settings, dir, []), nameservice);
  const automaticFailover = conf.getBoolean(keySet(conf, AUTOMATIC, nameservice));
  const tlsKey = zkfcTlsKey(conf);
  const servers = automaticFailover && conf.get(QUORUM) && tlsKey === undefined ? zooKeeperQuorum(conf) : [];
  const { admins, problem: adminProblem } = adminServersOf(dir, servers);
  const editsKey = keySet(conf, SHARED_EDITS, nameservice, nameNodes[0]?.nameNodeId);
  const edits = conf.get(editsKey) ?? '';
  const { journal, nodes } = edits.startsWith('qjournal:')
    ? parseQuorumJournal(edits, `${conf.sourceOf(editsKey)}: ${editsKey}`)
    : { journal: '', nodes: [] };

  const journalNodes = nodes.map((endpoint, index): Daemon => {
    // The files have the ports of only one of a host's JournalNodes. The others are taken to keep their distance.
    const isAlone = nodes.filter(({ host }) => sameHost(host, endpoint.host)).length === 1;
    const key = 'dfs.journalnode.rpc-address';
    const offset = isAlone || !conf.settings().has(key) ? 0 : endpoint.port - journalPort(conf, key, 8485);
    const web = { host: endpoint.host, port: journalWebPort(conf, usesHttps) + offset };
    return { id: `jn${index + 1}`, kind: 'journalnode', endpoint, web };
  });
  const areNames = resolvesJournalNames(conf) && nodes.some(({ host }) => !isAddress(host));
  const daemons = [
    ...servers.map(
      (endpoint, index): Daemon => ({ id: `zk${index + 1}`, kind: 'zookeeper', endpoint, admin: admins[index] }),
    ),
    ...(areNames ? [] : journalNodes),
    ...nameNodes.map(
      ({ nameNodeId, rpc, serviceRpc, http, https }): Daemon => ({
        id: nameNodeId || 'nn1',
        kind: 'namenode',
        nameNodeId,
        endpoint: rpc,
        service: serviceRpc,
        web: usesHttps ? https : http,
        fallbackWebPort: hadoop2WebPort(conf, usesHttps, nameservice, nameNodeId),
      }),
    ),
    ...(automaticFailover ? nameNodes : []).map(({ nameNodeId, rpc, serviceRpc = rpc }, index): Daemon => {
      const endpoint = { host: serviceRpc.host, port: zkfcPortOf(conf, nameservice, nameNodeId) };
      return { id: `zkfc${index + 1}`, kind: 'zkfc', nameNodeId, endpoint, machine: rpc.host };
    }),
  ];
  const others = nameserviceIds(conf).filter((id) => id !== nameservice);
  const trust = usesHttps ? readTrust(conf, env) : {};
  const resolved = resolvedNameNodes(conf, [nameservice]);
  const whyNoZooKeeper = tlsKey ? `${tlsKey} is set, and halab has no client certificate` : `${QUORUM} is not set`;
  const notes = [
    others.length > 0 && `Other nameservices are not watched (${others.join(', ')}). Select one with --ns.`,
    nodes.length === 0 && `JournalNodes are not watched: ${SHARED_EDITS} names none.`,
    areNames && UNRESOLVED_JOURNAL,
    automaticFailover && servers.length === 0 && `ZooKeeper is not watched: ${whyNoZooKeeper}.`,
    ...[...strayWarnings(files), ...own.warnings].map((warning) => `${warning}.`),
    nameNodes.length === 1 && resolved !== undefined && `${resolved.problem}. ${resolved.remedy}`,
    adminProblem !== undefined && adminProblem,
    trust.problem !== undefined && trust.problem,
  ].filter((note) => note !== false);
  const service = { nameservice, journal, automaticFailover, electionZnode: electionZnodeOf(conf, nameservice) };
  const map = { name: nameservice || 'hdfs', ...service, hosts: hostsOf(daemons) };
  const usesKerberos = conf.get('hadoop.security.authentication')?.toLowerCase() === 'kerberos';
  const security = { usesHttps, usesKerberos, trusted: trust.certificates };
  return {
    dir: isWebAddress(dir) ? dir : resolve(dir),
    map,
    daemons,
    ...(areNames && { journalNames: journalNodes }),
    ...security,
    properties: files.settings(),
    given: {
      // A variable that only the daemons' hosts define leaves the value unknown.
      conf: servedConfiguration([...files.settings()], dir),
      keys: [...files.settings()].flatMap(([key, value]) => (value.includes('${') ? [] : key)),
      nameservice,
      areOfClient: lacksDaemons(files, nameservice),
    },
    notes,
  };
}

export function selectNameservice(conf: LoadedConfiguration, wanted: string | undefined): string {
  const all = nameserviceIds(conf);
  if (wanted !== undefined && !all.includes(wanted)) throw noNameservice(wanted, all.join(', '));
  const defaultFs = /^hdfs:\/\/([^/:]+)/.exec(conf.get('fs.defaultFS') ?? '')?.[1];
  const candidates = [wanted, defaultFs, ...conf.getList('dfs.internal.nameservices'), ...all];
  return candidates.find((id) => id !== undefined && all.includes(id)) ?? nameserviceIdOf(conf);
}

function hadoop2WebPort(conf: LoadedConfiguration, usesHttps: boolean, ns: string, id: string): number | undefined {
  const [key, port] = usesHttps ? ['dfs.namenode.https-address', 50470] : ['dfs.namenode.http-address', 50070];
  return conf.settings().has(keySet(conf, key, ns, id)) ? undefined : port;
}

function journalWebPort(conf: LoadedConfiguration, usesHttps: boolean): number {
  const [key, port] = usesHttps ? ['dfs.journalnode.https-address', 8481] : ['dfs.journalnode.http-address', 8480];
  return journalPort(conf, key, port);
}

function journalPort(conf: LoadedConfiguration, key: string, port: number): number {
  return parseHostPort(conf.get(key) ?? '0.0.0.0', port, `${conf.sourceOf(key)}: ${key}`).port;
}

/** A host is named without its domain unless that is ambiguous. */
function hostsOf(daemons: readonly Daemon[]): ClusterMap['hosts'] {
  const machineOf = ({ machine, endpoint }: Daemon): string => machine ?? endpoint.host;
  const addresses = [...new Set(daemons.map(machineOf))];
  const short = (address: string): string => (isAddress(address) ? address : address.replace(/\..*/, ''));
  const isUnambiguous = new Set(addresses.map(short)).size === addresses.length;
  return addresses.map((address) => {
    const name = isUnambiguous ? short(address) : address;
    const roles = daemons
      .filter((daemon) => machineOf(daemon) === address)
      .map(({ endpoint, service, web, id, kind, nameNodeId }) => ({
        id,
        kind,
        ...(nameNodeId !== undefined && { nameNodeId }),
        host: name,
        address: endpoint.host,
        ports: [endpoint.port, ...(service ? [service.port] : [])],
        ...(web && { httpPort: web.port }),
      }));
    return { name, address, roles };
  });
}
