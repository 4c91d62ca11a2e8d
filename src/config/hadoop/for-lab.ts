/**
 * What a lab sets above somebody's files, so that those of a cluster in production run on one machine as they are:
 * instead of what no lab has (Kerberos, TLS, classes to load, ports that only root may open), and where a client's copy
 * of the files leaves out what the servers have. Whatever is set is told. A program outside any lab gets none of it.
 */
import { LabError } from '../../base/errors.js';
import { isWildcard } from '../../base/host-port.js';
import type { Configuration } from './contract.js';
import { REFUSED_KEYS } from './keys-refused.js';
import type { LoadedConfiguration } from './load.js';
import {
  getSuffixed,
  keySet,
  nameNodeIds,
  nameNodesOf,
  nameserviceIds,
  ownNameserviceIds,
  parseHostPort,
  parseQuorumJournal,
  SHARED_EDITS,
  suffixed,
  zooKeeperQuorum,
} from './nameservice.js';
import { nameNodesApart, type Apart } from './one-host.js';
import { ownDataNodeNames, ownNameNodeAddresses } from './per-host.js';
import { storageKeyOf } from './storage-keys.js';
import { shownHadoopValue } from './shown.js';

/** The source of such a value. */
export const THE_LAB = 'the lab';

const AUTOMATIC = 'dfs.ha.automatic-failover.enabled';
const JOURNAL_ADDRESS = 'dfs.journalnode.rpc-address';
const AUTHORIZATION = 'hadoop.security.authorization';
const INTERNAL = 'dfs.internal.nameservices';

/** Keys of which a server's files have one at least, and a client's none. */
const SERVERS_OWN = [
  'dfs.namenode.name.dir',
  'dfs.namenode.edits.dir',
  'dfs.journalnode.edits.dir',
  'dfs.datanode.data.dir',
  'dfs.ha.fencing.methods',
];

/** These may be relative to where a daemon is started, which in a lab is the root of its host. */
function mayBeRelative(key: string): boolean {
  const { holds, syntax } = storageKeyOf(key) ?? {};
  return holds === 'data' && syntax !== 'path';
}
const RELATIVE = /^(\[\w*\])?\s*(?![\s[/]|file:|qjournal:)(\.\/)?/;

const WILDCARD = /^(hdfs:\/\/)?(0\.0\.0\.0|\[::\])(?=[:/]|$)/;

/** What one host's copy of the files may say of that host, though it stands for all. */
const LISTENERS = {
  'dfs.datanode.address': 9866,
  'dfs.datanode.ipc.address': 9867,
  'dfs.datanode.http.address': 9864,
  'dfs.journalnode.rpc-address': 8485,
  'dfs.journalnode.http-address': 8480,
};

/** Hadoop takes a path without a scheme for a file, too. */
export const SHARED_DIRECTORY = /^\s*(file:|\/)/;

/** Where dfs.federation.router.rpc-address is not set. */
const ROUTER_PORT = 8888;

type Step = (conf: LoadedConfiguration) => LoadedConfiguration;

/** The same configuration where there is nothing to set. What is wrong in it, whoever makes a cluster of it tells. */
export const forLab = (conf: LoadedConfiguration, isKerberized = false): LoadedConfiguration =>
  after(
    conf,
    (given) => withoutWhatNoLabHas(given, isKerberized),
    fromRoot,
    anywhere,
    ofOneCluster,
    withSuffixedQuorum,
    withJournals,
    withQuorum,
    withFileSystem,
    alone,
    amending(ownDataNodeNames),
    amending(ownNameNodeAddresses),
    amending(nameNodesApart),
  );

/** For files that a user writes on the hosts. It completes and corrects nothing, so a mistake has its symptom. */
export const forHandBuilt: Step = (conf) => after(conf, (given) => withoutWhatNoLabHas(given, false), fromRoot);

/** With what a client's copy leaves out, and no more: the cluster that the files are about. */
export const wholeCluster: Step = (conf) => after(conf, ofOneCluster, withSuffixedQuorum, withJournals);

function after(conf: LoadedConfiguration, ...steps: readonly Step[]): LoadedConfiguration {
  let found = conf;
  for (const step of steps) {
    try {
      found = step(found);
    } catch (error) {
      if (!(error instanceof LabError)) throw error;
    }
  }
  return found;
}

/** The daemons of a Kerberized lab get the lab's own security settings in place of those that are removed here. */
function withoutWhatNoLabHas(conf: LoadedConfiguration, isKerberized: boolean): LoadedConfiguration {
  const settings = new Map<string, string>();
  const warnings: string[] = [];
  for (const { key, note, asks, instead, comesWithKerberos = false } of REFUSED_KEYS) {
    const value = conf.get(key);
    if (value === undefined || !asks(value)) continue;
    settings.set(key, instead);
    if (isKerberized && comesWithKerberos) continue;
    const unless = comesWithKerberos ? ' without --kerberos' : '';
    warnings.push(
      `${conf.sourceOf(key)}: ${key}: ${shownHadoopValue(key, value)}: ${note}; the lab ignores this setting${unless}`,
    );
  }
  const kerberos = settings.has('hadoop.security.authentication');
  if (kerberos && !isKerberized && conf.getBoolean(AUTHORIZATION)) {
    settings.set(AUTHORIZATION, 'false');
    warnings.push(
      `${conf.sourceOf(AUTHORIZATION)}: ${AUTHORIZATION}: users are not authenticated without Kerberos; all users ` +
        'are allowed',
    );
  }
  const aclKeys = [...conf.settings().keys()].filter((key) => key.startsWith('ha.zookeeper.acl'));
  for (const key of kerberos ? aclKeys : []) {
    const value = conf.get(key) ?? '';
    if (!/(^|,)\s*sasl:/.test(value)) continue;
    settings.set(key, 'world:anyone:rwcda');
    if (isKerberized) continue;
    warnings.push(
      `${conf.sourceOf(key)}: ${key}: ${shownHadoopValue(key, value)}: ` +
        'no user has such a name without Kerberos; all users are allowed',
    );
  }
  return conf.amended(settings, THE_LAB, warnings, {
    // The login that hadoop-env.sh gives the ZKFC would be by Kerberos, too.
    ...(kerberos ? { 'zookeeper.sasl.client': 'false' } : {}),
    // A lab's ZooKeeper has a port without TLS where clients look for it.
    ...(conf.systemProperty('zookeeper.client.secure') === undefined ? {} : { 'zookeeper.client.secure': 'false' }),
  });
}

function fromRoot(conf: LoadedConfiguration): LoadedConfiguration {
  const settings = new Map<string, string>();
  for (const key of [...conf.settings().keys()].filter(mayBeRelative)) {
    const paths = conf.getList(key);
    if (paths.some((path) => RELATIVE.test(path)))
      settings.set(key, paths.map((path) => path.replace(RELATIVE, '$1/')).join(','));
  }
  return conf.amended(settings, THE_LAB, []);
}

/** On every host, whichever one the files were copied from, and without root's rights. */
function anywhere(conf: LoadedConfiguration): LoadedConfiguration {
  const settings = new Map<string, string>();
  const warnings: string[] = [];
  for (const key of conf.settings().keys()) {
    const value = conf.get(key) ?? '';
    if (/-bind-host(\.|$)/.test(key) && !isWildcard(value)) settings.set(key, '0.0.0.0');
    // Where everything is one machine this finds the NameNode, too.
    if (/^(fs\.defaultFS$|dfs\.namenode\.rpc-address)/.test(key) && WILDCARD.test(value))
      settings.set(key, value.replace(WILDCARD, '$1localhost'));
  }
  for (const [key, instead] of Object.entries(LISTENERS)) {
    const text = conf.get(key);
    if (!text) continue;
    const { host, port } = parseHostPort(text, instead, `${conf.sourceOf(key)}: ${key}`);
    // A DataNode tells its ports to everybody; with Kerberos they are often such.
    const forRoot = key.startsWith('dfs.datanode.') && port > 0 && port < 1024;
    if (forRoot || !isWildcard(host)) settings.set(key, `0.0.0.0:${forRoot ? instead : port}`);
    if (forRoot)
      warnings.push(`${conf.sourceOf(key)}: ${key}: only root may open port ${port}; the lab uses ${instead}`);
  }
  return conf.amended(settings, THE_LAB, warnings);
}

const defaultService = (conf: Configuration): string | undefined =>
  /^hdfs:\/\/([^/:]+)\/?$/.exec(conf.get('fs.defaultFS') ?? '')?.[1];

/** Clients know other clusters, and routers, by the names of nameservices that nobody here serves. */
function ofOneCluster(conf: LoadedConfiguration): LoadedConfiguration {
  const all = ownNameserviceIds(conf);
  if (all.length < 2 || conf.getList(INTERNAL).length > 0) return conf;
  const named = defaultService(conf);
  let own = all.filter((id) => !isRouters(conf, id));
  if (own.some((id) => editsOf(conf, id))) own = own.filter((id) => withoutHa(conf, id) || editsOf(conf, id));
  // One journal cannot be that of two: it is said once for the cluster whose files these are.
  const rival = (id: string): boolean =>
    named !== undefined && id !== named && own.includes(named) && editsOf(conf, id) === editsOf(conf, named);
  own = own.filter((id) => withoutHa(conf, id) || !rival(id));
  if (own.length === 0 || own.length === all.length) return conf;
  const others = all.filter((id) => !own.includes(id)).join(', ');
  const warning =
    `${conf.sourceOf('dfs.nameservices')}: dfs.nameservices: ${others}: not started, because a nameservice without ` +
    `shared edits is assumed to be a remote cluster or a router (set ${INTERNAL} to list the local ones)`;
  return conf.amended(new Map([[INTERNAL, own.join(',')]]), THE_LAB, [warning]);
}

/** Without one that is served, `hdfs dfs` would read and write the files of this machine, or find nobody. */
function withFileSystem(conf: LoadedConfiguration): LoadedConfiguration {
  const own = ownNameserviceIds(conf);
  const [first] = own;
  const named = defaultService(conf);
  const nobody = named !== undefined && !own.includes(named) && nameserviceIds(conf).includes(named);
  if (!first || withoutHa(conf, first) || !(nobody || conf.sourceOf('fs.defaultFS') === 'default')) return conf;
  const what = nobody ? `the lab does not serve ${named}` : 'is not set';
  const where = nobody ? conf.sourceOf('fs.defaultFS') : conf.dir;
  const settings = new Map([['fs.defaultFS', `hdfs://${first}`], providerOf(conf, first)]);
  return conf.amended(settings, THE_LAB, [`${where}: fs.defaultFS: ${what}; using hdfs://${first}`]);
}

/** Nobody is to look for the others: their names may be those of hosts in production. */
function alone(conf: LoadedConfiguration): LoadedConfiguration {
  if (conf.sourceOf(INTERNAL) !== THE_LAB) return conf;
  return conf.amended(new Map([['dfs.nameservices', conf.get(INTERNAL)!]]), THE_LAB, []);
}

function amending(changesOf: (conf: LoadedConfiguration) => Apart): Step {
  return (conf) => {
    const { settings, warnings } = changesOf(conf);
    return conf.amended(settings, THE_LAB, warnings);
  };
}

/** Without it Hadoop's clients take the nameservice for a host. */
function providerOf(conf: Configuration, id: string): [key: string, value: string] {
  const key = `dfs.client.failover.proxy.provider.${id}`;
  return [key, conf.get(key) || 'org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider'];
}

const editsOf = (conf: Configuration, id: string): string =>
  getSuffixed(conf, SHARED_EDITS, id, nameNodeIds(conf, id)[0]) ?? '';

const withoutHa = (conf: Configuration, id: string): boolean => nameNodeIds(conf, id).length < 2;

function isRouters(conf: Configuration, id: string): boolean {
  const key = 'dfs.federation.router.rpc-address';
  const { port } = parseHostPort(conf.get(key) ?? '0.0.0.0', ROUTER_PORT, `${conf.sourceOf(key)}: ${key}`);
  return nameNodesOf(conf, id).some(({ rpc }) => rpc.port === port);
}

/** With JournalNodes where the files name none: shared edits on NFS, or a client's copy. */
function withJournals(conf: LoadedConfiguration): LoadedConfiguration {
  const settings = new Map<string, string>();
  const warnings: string[] = [];
  const clients = isClients(conf);
  for (const id of ownNameserviceIds(conf)) {
    const key = keySet(conf, SHARED_EDITS, id, nameNodeIds(conf, id)[0]);
    const edits = editsOf(conf, id);
    if (withoutHa(conf, id)) continue;
    if (edits.startsWith('qjournal:') && conf.sourceOf(JOURNAL_ADDRESS) === 'default') {
      const [first, ...others] = parseQuorumJournal(edits, `${conf.sourceOf(key)}: ${key}`).nodes;
      // Only the JournalNodes' own files say where they listen.
      if (first !== undefined && first.port !== 8485 && others.every(({ port }) => port === first.port))
        settings.set(JOURNAL_ADDRESS, `0.0.0.0:${first.port}`);
    }
    if (!SHARED_DIRECTORY.test(edits) && !(edits === '' && clients)) continue;
    const quorum = conf.get('ha.zookeeper.quorum') ? zooKeeperQuorum(conf) : [];
    const known = [...quorum, ...nameNodesOf(conf, id).map(({ rpc }) => rpc)].map(({ host }) => host.toLowerCase());
    // Two would tolerate no loss.
    const hosts = [...new Set([...known, 'third-host'])].slice(0, 3);
    const on = `JournalNodes run on ${hosts.join(', ')}`;
    settings.set(
      edits === '' ? suffixed(key, id) : key,
      `qjournal://${hosts.map((host) => `${host}:8485`).join(';')}/${id}`,
    );
    if (edits !== '') {
      warnings.push(`${conf.sourceOf(key)}: ${key}: ${edits}: a shared directory is not supported; ${on} instead`);
      continue;
    }
    warnings.push(
      `${conf.dir}: this is a client configuration without server settings; for ${id}, ${on} and nothing is fenced`,
    );
    settings.set('dfs.ha.fencing.methods', 'shell(/bin/true)');
    settings.set(...providerOf(conf, id));
    if (conf.sourceOf(keySet(conf, AUTOMATIC, id)) === 'default') settings.set(AUTOMATIC, 'true');
    if (quorum.length === 0) settings.set('ha.zookeeper.quorum', hosts.map((host) => `${host}:2181`).join(','));
  }
  return conf.amended(settings, THE_LAB, warnings);
}

/** A ZKFC prefers ha.zookeeper.quorum with its own suffix. If all ZKFCs find the same there, that is the ensemble. */
function withSuffixedQuorum(conf: LoadedConfiguration): LoadedConfiguration {
  const plain = 'ha.zookeeper.quorum';
  const keys = ownNameserviceIds(conf).flatMap((id) => nameNodeIds(conf, id).map((nn) => keySet(conf, plain, id, nn)));
  const [value, other] = new Set(keys.map((key) => conf.get(key)));
  if (value === undefined || other !== undefined || value === conf.get(plain)) return conf;
  return conf.amended(new Map([[plain, value]]), conf.sourceOf(keys[0]!), []);
}

/** Where hdfs-site.xml came alone: ha.zookeeper.quorum stands in core-site.xml. */
function withQuorum(conf: LoadedConfiguration): LoadedConfiguration {
  if (conf.get('ha.zookeeper.quorum') || conf.files.some((file) => /core-site\.xml(\.j2)?$/.test(file))) return conf;
  const id = ownNameserviceIds(conf).find((each) => conf.getBoolean(keySet(conf, AUTOMATIC, each)));
  if (id === undefined || withoutHa(conf, id)) return conf;
  const hosts = parseQuorumJournal(editsOf(conf, id), SHARED_EDITS).nodes.map(({ host }) => `${host}:2181`);
  const warning = `${conf.dir}: ha.zookeeper.quorum is not set (there is no core-site.xml); using ${hosts.join(', ')}`;
  return conf.amended(new Map([['ha.zookeeper.quorum', hosts.join(',')]]), THE_LAB, [warning]);
}

function isClients(conf: LoadedConfiguration): boolean {
  return !ownNameserviceIds(conf).some((id) =>
    SERVERS_OWN.some((key) => conf.sourceOf(keySet(conf, key, id, nameNodeIds(conf, id)[0])) !== 'default'),
  );
}
