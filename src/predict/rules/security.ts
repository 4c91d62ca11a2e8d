/**
 * Rules about security settings with which Apache's HDFS daemons refuse to start. They report only what the files
 * prove: nothing about keytabs, key stores or jsvc on the cluster's hosts, or about a variable without a value.
 */
import type { LoadedConfiguration } from '../../config/hadoop/load.js';
import { suffixed } from '../../config/hadoop/nameservice.js';
import type { Rule, Said } from '../finding.js';
import { hadoopWhere, type Subject } from '../subject.js';

const AUTHENTICATION = 'hadoop.security.authentication';
const BLOCK_TOKENS = 'dfs.block.access.token.enable';
const HTTP_POLICY = 'dfs.http.policy';
const RPC_PROTECTION = 'hadoop.rpc.protection';
const DATA_PROTECTION = 'dfs.data.transfer.protection';
const RPC_RESOLVER = 'hadoop.security.saslproperties.resolver.class';
const DATA_RESOLVER = 'dfs.data.transfer.saslproperties.resolver.class';
const DATA_ADDRESS = 'dfs.datanode.address';
const HTTP_ADDRESS = 'dfs.datanode.http.address';
const IGNORE_PORTS = 'ignore.secure.ports.for.testing';
const HTTP_AUTHENTICATION = 'hadoop.http.authentication.type';
const JOURNAL_SPNEGO = 'dfs.journalnode.kerberos.internal.spnego.principal';
const NAME_RULES = 'hadoop.security.auth_to_local';

/** A client's copy of the files has neither key. */
const DAEMONS = {
  NameNode: { directory: 'dfs.namenode.name.dir', keytab: 'dfs.namenode.keytab.file' },
  JournalNode: { directory: 'dfs.journalnode.edits.dir', keytab: 'dfs.journalnode.keytab.file' },
  DataNode: { directory: 'dfs.datanode.data.dir', keytab: 'dfs.datanode.keytab.file' },
} as const;

type Daemon = keyof typeof DAEMONS;

/** In lower case, and empty if it is not set. */
const settingOf = (conf: LoadedConfiguration, key: string): string => conf.get(key)?.toLowerCase() ?? '';

/** False of a variable or a template's placeholder, whose value only the cluster's hosts know. */
const isKnown = (conf: LoadedConfiguration, key: string): boolean => !/\$[{a-z]|\{\{/.test(settingOf(conf, key));

function isDescribed(conf: LoadedConfiguration, daemon: Daemon): boolean {
  const { directory, keytab } = DAEMONS[daemon];
  // A saved /conf page also lists the defaults.
  const written = [...conf.settings().keys()].filter((key) => !conf.resourceOf(key)?.endsWith('-default.xml'));
  return written.some((key) => [directory, keytab].some((name) => key === name || key.startsWith(`${name}.`)));
}

/** What `look` finds in every copy of the files that has this daemon's settings, and so in the daemon's own. */
function refusedBy(subject: Subject, daemon: Daemon, look: (conf: LoadedConfiguration) => Said[]): Said[] {
  if (daemon === 'JournalNode' && subject.services.every(({ hasSharedDirectory }) => hasSharedDirectory)) return [];
  const [first = [], ...others] = subject.copies
    .filter((conf) => isDescribed(conf, daemon))
    .map((conf) => (settingOf(conf, AUTHENTICATION) === 'kerberos' ? look(conf) : []));
  return first.filter(({ title }) => others.every((found) => found.some((other) => other.title === title)));
}

/** The settings to cite. The one that turns Kerberos on has a file and a line even if the others are missing. */
const cited = (conf: LoadedConfiguration, ...keys: readonly string[]): Said['where'] =>
  [...keys, AUTHENTICATION].map((key) => hadoopWhere(conf, key));

/** BlockManager.createBlockTokenSecretManager and DataNode.checkSecureConfig. */
const withoutBlockTokens = (conf: LoadedConfiguration): Said[] =>
  settingOf(conf, BLOCK_TOKENS) === 'true' || !isKnown(conf, BLOCK_TOKENS)
    ? []
    : [
        {
          title: 'NameNodes and DataNodes do not start with Kerberos and no block tokens',
          where: cited(conf, BLOCK_TOKENS),
        },
      ];

/** SecurityUtil.login. Only a NameNode, and its ZKFC, reads the key with suffixes. A principal has a default. */
function withoutKeytab({ services }: Subject, daemon: Daemon, conf: LoadedConfiguration): Said[] {
  const { keytab } = DAEMONS[daemon];
  if (conf.get(keytab)) return [];
  const said = (who: string): Said[] => [
    { title: `${who} cannot log in to Kerberos without a keytab`, where: cited(conf, keytab), values: { key: keytab } },
  ];
  if (daemon !== 'NameNode') return said(`${daemon}s`);
  const lacking = services.flatMap(({ id, nameNodeIds }) =>
    nameNodeIds
      .filter((nameNode) => !conf.get(suffixed(keytab, id, nameNode)) && !conf.get(suffixed(keytab, id)))
      .map((nameNode) => (services.length > 1 ? `${id}.${nameNode}` : nameNode)),
  );
  const all = services.flatMap(({ nameNodeIds }) => nameNodeIds);
  return lacking.length === 0 ? [] : said(lacking.length === all.length ? 'NameNodes' : lacking.join(', '));
}

function isPrivileged(conf: LoadedConfiguration, key: string): boolean {
  const port = Number(/:(\d+)$/.exec(settingOf(conf, key))?.[1]);
  return port > 0 && port < 1024;
}

/** DataNode.checkSecureConfig, assuming that a DataNode with a privileged port is started by jsvc. */
function withUnprotectedPorts(conf: LoadedConfiguration): Said[] {
  const keys = [DATA_PROTECTION, DATA_ADDRESS, HTTP_POLICY, HTTP_ADDRESS, IGNORE_PORTS];
  if (settingOf(conf, IGNORE_PORTS) === 'true' || !keys.every((key) => isKnown(conf, key))) return [];
  const found: Said[] = [];
  // DataTransferSaslUtil.getSaslPropertiesResolver ignores a custom resolver unless a protection level is set.
  if (settingOf(conf, DATA_PROTECTION) === '' && !isPrivileged(conf, DATA_ADDRESS))
    found.push({
      title: 'secure DataNodes do not start without SASL or a privileged data port',
      ...(conf.get(DATA_RESOLVER) && { detail: `${DATA_RESOLVER} has no effect without ${DATA_PROTECTION}.` }),
      where: cited(conf, DATA_PROTECTION, DATA_ADDRESS),
    });
  if (['http_only', 'http_and_https'].includes(settingOf(conf, HTTP_POLICY)) && !isPrivileged(conf, HTTP_ADDRESS))
    found.push({
      title: 'secure DataNodes do not start without HTTPS_ONLY or a privileged HTTP port',
      where: cited(conf, HTTP_POLICY, HTTP_ADDRESS),
      condition: 'security-refused/datanode-http',
    });
  return found;
}

/** HttpServer2.initSpnego. Since 3.3 it depends on the type of authentication, and 3.4 has another default. */
function withoutSpnegoPrincipal({ release }: Subject, conf: LoadedConfiguration): Said[] {
  const isOlder = release.gaps !== undefined;
  const asksForSpnego = release.defaults === undefined && settingOf(conf, HTTP_AUTHENTICATION) === 'kerberos';
  if (!(isOlder || asksForSpnego) || conf.get(JOURNAL_SPNEGO)) return [];
  return [
    {
      title: 'JournalNodes do not start without a principal for SPNEGO',
      where: cited(conf, JOURNAL_SPNEGO, ...(isOlder ? [] : [HTTP_AUTHENTICATION])),
    },
  ];
}

interface Choice {
  readonly key: string;
  /** What the remedy offers. */
  readonly values: readonly string[];
  /** What Hadoop parses besides. */
  readonly others?: readonly string[];
  /** A list's items are trimmed, and a single value is not. */
  readonly isList?: true;
  /** Classes that may interpret the value in their own way. */
  readonly resolvers?: readonly string[];
  readonly refusers: string;
}

const LEVELS = ['authentication', 'integrity', 'privacy'];

/** SecurityUtil.getAuthenticationMethod, DFSUtil.getHttpPolicy, SaslPropertiesResolver and KerberosName. */
const CHOICES: readonly Choice[] = [
  {
    key: AUTHENTICATION,
    values: ['simple', 'kerberos'],
    others: ['token', 'certificate', 'kerberos_ssl', 'proxy'],
    refusers: 'daemons',
  },
  { key: HTTP_POLICY, values: ['HTTP_ONLY', 'HTTPS_ONLY', 'HTTP_AND_HTTPS'], refusers: 'daemons' },
  { key: RPC_PROTECTION, values: LEVELS, isList: true, resolvers: [RPC_RESOLVER], refusers: 'NameNodes' },
  {
    key: DATA_PROTECTION,
    values: LEVELS,
    isList: true,
    resolvers: [RPC_RESOLVER, DATA_RESOLVER],
    refusers: 'DataNodes',
  },
];

function unknownChoices(conf: LoadedConfiguration): Said[] {
  return CHOICES.flatMap(({ key, values, others = [], isList, resolvers = [], refusers }) => {
    if (conf.sourceOf(key) === 'default' || !isKnown(conf, key) || resolvers.some((each) => conf.get(each))) return [];
    const written = conf.untrimmed(key) ?? '';
    const items = isList ? conf.getList(key) : [written === written.trim() ? (conf.get(key) ?? '') : written];
    const known = [...values, ...others].map((value) => value.toLowerCase());
    const wrong = items.find((item) => item !== '' && !known.includes(item.toLowerCase()));
    if (wrong === undefined) return [];
    return {
      title: `${refusers} do not start with ${JSON.stringify(wrong)} in ${key}`,
      where: [hadoopWhere(conf, key)],
      values: { choices: values.join(', ') },
    };
  });
}

/** One rule, as KerberosName.parseRules matches it. */
const NAME_RULE = /\s*(DEFAULT|RULE:\[\d+:[^\]]*](\([^)]*\))?(s\/[^/]*\/[^/]*\/g?)?)\/?L?/gy;

function unreadableNameRules(conf: LoadedConfiguration): Said[] {
  const rules = conf.get(NAME_RULES) ?? '';
  const rest = rules.replace(NAME_RULE, '');
  if (rest === '' || /\$\{|\{\{/.test(rules)) return [];
  const at = JSON.stringify(rest.trim().split('\n')[0]);
  return [
    {
      title: `daemons do not start, because ${NAME_RULES} has an invalid rule at ${at}`,
      where: [hadoopWhere(conf, NAME_RULES)],
      condition: 'security-refused/name-rules',
    },
  ];
}

export const SECURITY_RULES: readonly Rule[] = [
  {
    id: 'invalid-security-value',
    severity: 'error',
    condition: 'security-refused/choice',
    look: ({ copies }) => copies.flatMap((conf) => [...unknownChoices(conf), ...unreadableNameRules(conf)]),
  },
  {
    id: 'kerberos-without-keytab',
    severity: 'error',
    condition: 'security-refused',
    look: (subject) =>
      (['NameNode', 'JournalNode', 'DataNode'] as const).flatMap((daemon) =>
        refusedBy(subject, daemon, (conf) => withoutKeytab(subject, daemon, conf)),
      ),
  },
  {
    id: 'kerberos-without-block-tokens',
    severity: 'error',
    condition: 'security-refused/block-tokens',
    look: (subject) =>
      (['NameNode', 'DataNode'] as const).flatMap((daemon) => refusedBy(subject, daemon, withoutBlockTokens)),
  },
  {
    id: 'secure-datanode-unprotected',
    severity: 'error',
    condition: 'security-refused/datanode-data',
    look: (subject) => refusedBy(subject, 'DataNode', withUnprotectedPorts),
  },
  {
    id: 'spnego-without-principal',
    severity: 'error',
    condition: 'security-refused/spnego',
    look: (subject) => refusedBy(subject, 'JournalNode', (conf) => withoutSpnegoPrincipal(subject, conf)),
  },
];
