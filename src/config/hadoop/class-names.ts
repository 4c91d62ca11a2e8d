/**
 * Checks configuration values that name Java classes against the implementations that Hadoop 3.3.6 ships. The lab loads
 * no classes, so a name that would stop a production process would otherwise go unnoticed.
 */
import { LabError } from '../../base/errors.js';
import type { Configuration } from './contract.js';
import { nearestWord } from '../../base/nearest.js';
import type { LoadedConfiguration } from './load.js';
import { parseList } from './values.js';

const HADOOP = 'org.apache.hadoop.';
const PROVIDER_KEY = /^dfs\.client\.failover\.proxy\.provider\./;

/** Full names of the classes `names` in a package below org.apache.hadoop. */
function inPackage(name: string, names: string): readonly string[] {
  return names.split(/\s+/).map((each) => `${HADOOP}${name}.${each}`);
}

export const PROXY_PROVIDERS = inPackage(
  'hdfs.server.namenode.ha',
  `ConfiguredFailoverProxyProvider RequestHedgingProxyProvider ObserverReadProxyProvider IPFailoverProxyProvider
   ObserverReadProxyProviderWithIPFailover InMemoryAliasMapFailoverProxyProvider`,
);

interface ClassKey {
  readonly key: RegExp;
  readonly classes: readonly string[];
  /** What happens in production if the class cannot be loaded. */
  readonly effect: string;
}

const NAMENODE_FAILS = 'NameNodes fail to start';
const DATANODE_FAILS = 'DataNodes fail to start';

export const CLASS_KEYS: readonly ClassKey[] = [
  { key: PROVIDER_KEY, classes: PROXY_PROVIDERS, effect: 'every client of the nameservice fails' },
  {
    key: /^hadoop\.security\.group\.mapping$/,
    classes: inPackage(
      'security',
      `JniBasedUnixGroupsMappingWithFallback JniBasedUnixGroupsMapping JniBasedUnixGroupsNetgroupMapping
       JniBasedUnixGroupsNetgroupMappingWithFallback ShellBasedUnixGroupsMapping ShellBasedUnixGroupsNetgroupMapping
       LdapGroupsMapping RuleBasedLdapGroupsMapping CompositeGroupsMapping NullGroupsMapping`,
    ),
    effect: 'daemons and clients fail to start',
  },
  {
    key: /^net\.topology\.node\.switch\.mapping\.impl$/,
    classes: inPackage('net', 'ScriptBasedMapping ScriptBasedMappingWithDependency TableMapping'),
    effect: NAMENODE_FAILS,
  },
  {
    key: /^(dfs\.)?net\.topology\.impl$/,
    classes: [
      ...inPackage('net', 'NetworkTopology NetworkTopologyWithNodeGroup'),
      ...inPackage('hdfs.net', 'DFSNetworkTopology'),
    ],
    effect: 'a NameNode that uses it fails to start',
  },
  {
    key: /^dfs\.block\.(replicator|placement\.ec)\.classname$/,
    classes: inPackage(
      'hdfs.server.blockmanagement',
      `BlockPlacementPolicyDefault BlockPlacementPolicyRackFaultTolerant BlockPlacementPolicyWithUpgradeDomain
       BlockPlacementPolicyWithNodeGroup AvailableSpaceBlockPlacementPolicy
       AvailableSpaceRackFaultTolerantBlockPlacementPolicy`,
    ),
    effect: NAMENODE_FAILS,
  },
  {
    key: /^dfs\.namenode\.hosts\.provider\.classname$/,
    classes: inPackage('hdfs.server.blockmanagement', 'HostFileManager CombinedHostFileManager'),
    effect: NAMENODE_FAILS,
  },
  {
    key: /^dfs\.namenode\.decommission\.monitor\.class$/,
    classes: inPackage('hdfs.server.blockmanagement', 'DatanodeAdminDefaultMonitor DatanodeAdminBackoffMonitor'),
    effect: NAMENODE_FAILS,
  },
  {
    key: /^dfs\.namenode\.edits\.journal-plugin\.qjournal$/,
    classes: inPackage('hdfs.qjournal.client', 'QuorumJournalManager'),
    effect: 'NameNodes cannot open the shared edits',
  },
  {
    key: /^dfs\.namenode\.audit\.loggers$/,
    classes: ['default', ...inPackage('hdfs.server.namenode.top', 'TopAuditLogger')],
    effect: NAMENODE_FAILS,
  },
  {
    key: /^(dfs\.image\.compression\.codec|io\.compression\.codecs)$/,
    classes: inPackage(
      'io.compress',
      'DefaultCodec DeflateCodec GzipCodec BZip2Codec Lz4Codec SnappyCodec ZStandardCodec PassthroughCodec',
    ),
    effect: 'compressed images and files cannot be written',
  },
  {
    key: /^ipc\.\d+\.callqueue\.impl$/,
    classes: ['java.util.concurrent.LinkedBlockingQueue', ...inPackage('ipc', 'FairCallQueue')],
    effect: 'the RPC server on that port fails to start',
  },
  {
    key: /^ipc\.\d+\.scheduler\.impl$/,
    classes: inPackage('ipc', 'DefaultRpcScheduler DecayRpcScheduler'),
    effect: 'the RPC server on that port fails to start',
  },
  {
    key: /^hadoop\.http\.filter\.initializers$/,
    classes: [
      ...inPackage('http.lib', 'StaticUserWebFilter'),
      ...inPackage('hdfs.web', 'AuthFilterInitializer'),
      ...inPackage('security', 'HttpCrossOriginFilterInitializer AuthenticationFilterInitializer'),
      ...inPackage('security.authentication.server', 'ProxyUserAuthenticationFilterInitializer'),
    ],
    effect: 'daemons fail to start their HTTP servers',
  },
  {
    key: /^hadoop\.rpc\.socket\.factory\.class\./,
    classes: inPackage('net', 'StandardSocketFactory SocksSocketFactory'),
    effect: 'RPC clients fail',
  },
  {
    key: /^(dfs\.client\.failover|hadoop\.domainname|hadoop\.security)\.resolver\.impl(\.|$)/,
    classes: inPackage('net', 'DNSDomainNameResolver'),
    effect: 'clients that resolve names with it fail',
  },
  {
    key: /^hadoop\.security\.impersonation\.provider\.class$/,
    classes: inPackage('security.authorize', 'DefaultImpersonationProvider'),
    effect: 'proxy users cannot be authorized',
  },
  {
    key: /^fs\.hdfs\.impl$/,
    classes: [
      ...inPackage('hdfs', 'DistributedFileSystem ViewDistributedFileSystem'),
      ...inPackage('fs.viewfs', 'ViewFileSystemOverloadScheme'),
    ],
    effect: 'every hdfs:// client fails',
  },
  {
    key: /^fs\.trash\.classname$/,
    classes: inPackage('fs', 'TrashPolicyDefault'),
    effect: 'with the trash enabled, deleting fails and a NameNode exits while becoming active',
  },
  {
    key: /^dfs\.datanode\.fsdataset\.volume\.choosing\.policy$/,
    classes: inPackage(
      'hdfs.server.datanode.fsdataset',
      'RoundRobinVolumeChoosingPolicy AvailableSpaceVolumeChoosingPolicy',
    ),
    effect: DATANODE_FAILS,
  },
  {
    key: /^dfs\.datanode\.du\.reserved\.calculator$/,
    classes: ['Absolute', 'Percentage', 'Conservative', 'Aggressive'].flatMap((kind) =>
      inPackage('hdfs.server.datanode.fsdataset.impl', `ReservedSpaceCalculator$ReservedSpaceCalculator${kind}`),
    ),
    effect: DATANODE_FAILS,
  },
  {
    key: /^fs\.getspaceused\.classname$/,
    classes: [
      ...inPackage('fs', 'DU DFCachingGetSpaceUsed WindowsGetSpaceUsed'),
      ...inPackage('hdfs.server.datanode.fsdataset.impl', 'ReplicaCachingGetSpaceUsed'),
    ],
    effect: DATANODE_FAILS,
  },
];

export interface UnknownClass {
  readonly key: string;
  readonly className: string;
  readonly effect: string;
  /** The Hadoop class that this is a misspelling of. Undefined: it may be a third-party or newer class. */
  readonly meant: string | undefined;
  /** The lab's own clients fail too, as Hadoop's do without the class. */
  readonly failsInLab: boolean;
}

/** Returns every configured class name that Hadoop 3.3.6 does not ship for its key, or that is `absent`. */
export function unknownClasses(conf: LoadedConfiguration, absent: readonly string[] = []): readonly UnknownClass[] {
  return [...conf.settings()].flatMap(([key, value]) => {
    const entry = CLASS_KEYS.find((each) => each.key.test(key));
    if (entry === undefined) return [];
    const { effect } = entry;
    const classes = entry.classes.filter((name) => !absent.includes(name));
    return parseList(value)
      .filter((className) => !classes.includes(className) && !className.includes('${'))
      .map((className) => {
        const meant = intendedClass(className, classes);
        return { key, className, effect, meant, failsInLab: PROVIDER_KEY.test(key) };
      });
  });
}

function intendedClass(className: string, classes: readonly string[]): string | undefined {
  const simple = (name: string): string => name.slice(name.lastIndexOf('.') + 1);
  const isThirdParty = className.includes('.') && !className.startsWith(HADOOP);
  // Short names differ by few letters (LzoCodec, Lz4Codec), so they allow fewer mistakes.
  const mistakes = Math.min(2, Math.floor(simple(className).length / 10));
  const sameName = isThirdParty ? undefined : nearestWord(simple(className), classes.map(simple), mistakes);
  return (
    classes.find((name) => simple(name) === sameName) ??
    nearestWord(
      className,
      classes.filter((name) => simple(name) === simple(className)),
      2,
    )
  );
}

/** The class that was meant, if the nameservice's provider is a misspelling of one of Hadoop's. */
export function misspeltProvider(conf: Configuration, nameserviceId: string): string | undefined {
  const className = conf.get(`dfs.client.failover.proxy.provider.${nameserviceId}`);
  if (className === undefined || PROXY_PROVIDERS.includes(className)) return undefined;
  return intendedClass(className, PROXY_PROVIDERS);
}

/** Throws LabError `BAD_CONFIG` if no client could use the nameservice because its provider is misspelt. */
export function refuseMisspeltProvider(conf: Configuration, nameserviceId: string): void {
  const key = `dfs.client.failover.proxy.provider.${nameserviceId}`;
  const className = conf.get(key);
  const meant = misspeltProvider(conf, nameserviceId);
  if (meant !== undefined)
    throw new LabError('BAD_CONFIG', `${conf.sourceOf(key)}: ${key}: Couldn't create proxy provider ${className}`, {
      remedy: `Write ${meant}.`,
      data: { key },
    });
}

/** Warnings for `halab up`. */
export function classWarnings(conf: LoadedConfiguration): readonly string[] {
  return unknownClasses(conf).map(({ key, className, effect, meant, failsInLab }) => {
    const hint = meant === undefined ? '' : ` (did you mean ${meant}?)`;
    const lab = failsInLab ? "the lab's clients fail too" : 'the lab ignores the setting';
    return (
      `${conf.sourceOf(key)}: ${key}: Hadoop 3.3.6 has no class ${className}${hint}. ` + `Without it ${effect}; ${lab}.`
    );
  });
}
