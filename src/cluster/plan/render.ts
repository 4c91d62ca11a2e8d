/**
 * The user's configuration with addresses instead of names. `renderClient` is `halab conf DIR`: with it Apache's
 * `hdfs --config DIR` and zkCli, which know no lab, reach it. `hostSettings` is for a role on a host that shares its
 * address with others.
 */
import { readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { LabError } from '../../base/errors.js';
import { hostPortText } from '../../base/host-port.js';
import { xmlText } from '../../base/xml-text.js';
import { zooFileFor } from '../../config/ensemble.js';
import type { LoadedConfiguration } from '../../config/hadoop/load.js';
import { suffixed } from '../../config/hadoop/nameservice.js';
import { storageKeyOf } from '../../config/hadoop/storage-keys.js';
import type { ZooFile } from '../../config/zoo.js';
import { metricsOf } from '../../config/zookeeper/web-faces.js';
import { makeDirectory } from '../../host/live/make-directory.js';
import { portOn, shifted } from './port-shift.js';
import type { Described } from './draft.js';
import { isRealmKey, KERBEROS_SETTINGS, krb5Conf, REALM, type ClientCredentials } from './kerberos.js';
import { hostOf, rolesOfPlan, type Lab, type PlannedHost } from './plan.js';
import { SCRAPE_FILE, scrapeConfig } from './scrape-config.js';
import { SHARED_ADDRESS, sharesAddress } from './shared-address.js';
import { isPresent } from '../state/is-present.js';
import { labCommand } from '../state/lab-command.js';
import { hostHome, hostPath, kerberosFiles } from '../state/state-dir.js';
import { isIP } from 'node:net';
import { shownHadoopValue } from '../../config/hadoop/shown.js';
import { writeCopy } from './copy-mode.js';

/** Replaces `name:port` and bare names in host positions by what the lab gave them. */
export function addressing(lab: Lab, keepsNames = false): (text: string) => string {
  const byName = new Map(
    lab.plan.hosts.flatMap((host) => [host.name, ...(host.aliases ?? [])].map((name) => [name.toLowerCase(), host])),
  );
  const names = [...byName.keys()]
    .sort((a, b) => b.length - a.length)
    .map((name) => name.replace(/[.*+?^${}()|[\]\\]/g, '\\$&'))
    .join('|');
  const pattern = new RegExp(`(^|[/;,\\s=])(${names})((?::\\d+)*)(?=$|[/;,\\s:])`, 'gi');
  return (text) =>
    text.replace(pattern, (_whole, before: string, name: string, ports: string) => {
      const host = byName.get(name.toLowerCase())!;
      const moved = ports.replace(/\d+/g, (port) => String(portOn(host, Number(port))));
      return `${before}${keepsNames ? name : host.address}${moved}`;
    });
}

/** Keys whose value holds host names. Others keep theirs: a directory called m1 is no host. */
export const ADDRESS_KEY = new RegExp(
  '^(fs\\.defaultFS|ha\\.zookeeper\\.quorum|dfs\\.(namenode|journalnode|datanode)\\.(.*-)?address' +
    '|dfs\\.namenode\\.(rpc|http|https|servicerpc|lifeline\\.rpc|shared\\.edits)[.-].*' +
    '|dfs\\.journalnode\\.(rpc|http)-address|fs\\.viewfs\\.mounttable\\..*\\.link)',
);

/** The user's settings with the lab's ports, and with addresses unless it `keepsNames`. */
export function clientSettings(lab: Lab, { cluster }: Described, keepsNames = false): Map<string, string> {
  const readdress = addressing(lab, keepsNames);
  const out = new Map<string, string>();
  for (const [key, value] of cluster.conf.settings()) out.set(key, ADDRESS_KEY.test(key) ? readdress(value) : value);
  for (const { id, nameNodes, journal } of cluster.nameservices) {
    for (const { nameNodeId, rpc, http, serviceRpc, lifelineRpc } of nameNodes) {
      const host = hostOf(lab.plan, rpc.host);
      const at = keepsNames ? rpc.host : host.address;
      const ports = { rpc: rpc.port, http: http.port, servicerpc: serviceRpc?.port, 'lifeline.rpc': lifelineRpc?.port };
      for (const [name, port] of Object.entries(ports))
        if (port !== undefined)
          out.set(suffixed(`dfs.namenode.${name}-address`, id, nameNodeId), hostPortText(at, portOn(host, port)));
    }
    const provider = `dfs.client.failover.proxy.provider.${id}`;
    // A client needs it under the nameservice's name; without it Hadoop takes the nameservice for a host.
    if (journal.nodes.length > 0 && !out.has(provider)) {
      out.set(
        provider,
        out.get('dfs.client.failover.proxy.provider') ??
          'org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider',
      );
    }
  }
  // Addresses of 127.0.0.0/8 have no names to look up: a client that tried would wait for the resolver.
  out.set('hadoop.security.token.service.use_ip', 'true');
  return out;
}

/**
 * Without the source's storage directories. A daemon that is started with these files gets empty ones in the lab,
 * because Hadoop's defaults could be those of a real installation, too.
 */
function withLabStorage({ dir, plan }: Lab, settings: ReadonlyMap<string, string>): Map<string, string> {
  const spare = join(hostHome(dir, plan.hosts[0]!.name), 'storage');
  return new Map([
    ...[...settings].filter(([key]) => [undefined, 'shared edits'].includes(storageKeyOf(key)?.holds)),
    ['dfs.namenode.name.dir', join(spare, 'name')],
    ['dfs.namenode.checkpoint.dir', join(spare, 'checkpoint')],
    ['dfs.datanode.data.dir', join(spare, 'data')],
    ['dfs.journalnode.edits.dir', join(spare, 'journal')],
  ]);
}

/** For -Djdk.net.hosts.file. The lab's roles write host names into ZooKeeper, which a ZKFC has to resolve. */
function hostsText({ plan }: Lab): string {
  return plan.hosts
    .map(({ address, name, aliases = [] }) => [address, ...[name, ...aliases].filter((each) => isIP(each) === 0)])
    .flatMap((words) => (words.length > 1 ? `${words.join(' ')}\n` : []))
    .join('');
}

/** ViewFs: all nameservices as one tree, where the user has not made one. */
function mountTable({ cluster: { conf, nameservices } }: Described): readonly (readonly [string, string])[] {
  const named = /^viewfs:\/\/([^/]+)/.exec(conf.get('fs.defaultFS') ?? '')?.[1] ?? 'default';
  const table = `fs.viewfs.mounttable.${named}.link`;
  if (nameservices.length < 2 || [...conf.settings().keys()].some((key) => key.startsWith(table))) return [];
  return nameservices
    .filter(({ journal }) => journal.nodes.length > 0)
    .map(({ id }) => [`${table}./${id}`, `hdfs://${id}/`] as const);
}

function zkfcPorts({ plan }: Lab): readonly (readonly [string, string])[] {
  return rolesOfPlan(plan).flatMap(({ kind, nameservices: [id = plan.nameservice] = [], nameNodeId, ports }) =>
    kind === 'zkfc' ? [[`dfs.ha.zkfc.port.${id}.${nameNodeId}`, String(ports[0])] as const] : [],
  );
}

/** Where hosts share an address, a client that used the default ports would reach the machine's own daemons. */
function sharedClientPorts(lab: Lab): readonly (readonly [string, string])[] {
  if (!sharesAddress(lab.plan)) return [];
  const journal = rolesOfPlan(lab.plan).find(({ kind }) => kind === 'journalnode');
  const ofJournal = Object.entries({ rpc: journal?.ports[0], http: journal?.httpPort }).flatMap(([name, port]) =>
    port === undefined ? [] : [[`dfs.journalnode.${name}-address`, `${SHARED_ADDRESS}:${port}`] as const],
  );
  return [...zkfcPorts(lab), ...ofJournal];
}

/** For a role on this host. Wildcards stay, and so do names, by which scripts find the host of a NameNode. */
export function hostSettings(lab: Lab, host: PlannedHost, described: Described): ReadonlyMap<string, string> {
  const settings = clientSettings(lab, described, true);
  const local = (key: string, fallback: string): void => {
    const configured = described.cluster.conf.settings().get(key) ?? fallback;
    settings.set(
      key,
      configured.replace(/\d+$/, (port) => String(shifted(Number(port), host.portShift))),
    );
  };
  local('dfs.journalnode.rpc-address', '0.0.0.0:8485');
  local('dfs.journalnode.http-address', '0.0.0.0:8480');
  local('dfs.datanode.address', '0.0.0.0:9866');
  local('dfs.datanode.ipc.address', '0.0.0.0:9867');
  local('dfs.datanode.http.address', '0.0.0.0:9864');
  for (const [key, value] of zkfcPorts(lab)) settings.set(key, value);
  settings.set('dfs.ha.zkfc.port', String(shifted(8019, host.portShift)));
  // All addresses are this host's.
  for (const { kind, nameservices, nameNodeId, settings: own } of host.roles)
    if (kind === 'namenode' && nameNodeId && own === undefined)
      settings.set(suffixed('dfs.ha.namenode.id', nameservices?.[0]), nameNodeId);
  return settings;
}

export function propertiesXml(settings: Iterable<readonly [string, string]>): string {
  const body = [...settings].map(
    ([name, value]) =>
      `  <property>\n    <name>${xmlText(name)}</name>\n    <value>${xmlText(value)}</value>\n  </property>\n`,
  );
  return `<?xml version="1.0" encoding="UTF-8"?>\n<configuration>\n${body.join('')}</configuration>\n`;
}

const CORE_KEY = /^(fs\.|ha\.|hadoop\.|io\.|ipc\.|net\.)/;

/** core-site.xml and hdfs-site.xml. */
export function siteFiles(settings: ReadonlyMap<string, string>): [name: string, text: string][] {
  return [
    ['core-site.xml', propertiesXml([...settings].filter(([key]) => CORE_KEY.test(key)))],
    ['hdfs-site.xml', propertiesXml([...settings].filter(([key]) => !CORE_KEY.test(key)))],
  ];
}

const LOG4J = `log4j.rootLogger=WARN,console
log4j.appender.console=org.apache.log4j.ConsoleAppender
log4j.appender.console.target=System.err
log4j.appender.console.layout=org.apache.log4j.PatternLayout
log4j.appender.console.layout.ConversionPattern=%d{ISO8601} %-5p %c{1}: %m%n
`;

/** In each file that `halab conf` has written, and may write anew. */
const MARK = 'written by halab conf';

const marked = (text: string): string =>
  text.startsWith('<?xml') ? text.replace('?>\n', `?>\n<!-- ${MARK} -->\n`) : `# ${MARK}\n${text}`;

/** The text of a regular file; empty for anything else. */
const textOf = (path: string): string =>
  statSync(path, { throwIfNoEntry: false })?.isFile() === true ? readFileSync(path, 'utf8') : '';

/** Whether `text` is laid out exactly as `propertiesXml` does it. */
const isGeneratedXml = (text: string): boolean =>
  text.replace(/ {2}<property>\n {4}<name>[^<]*<\/name>\n {4}<value>[^<]*<\/value>\n {2}<\/property>\n/g, '') ===
  propertiesXml([]);

/**
 * Whether `halab conf` wrote this file. The first release left no mark. Its output is recognized by its exact layout,
 * in a directory that also has its log4j.properties and the setting that it added to core-site.xml.
 */
function isWrittenByConf(directory: string, name: string): boolean {
  const text = textOf(join(directory, name));
  if (text.includes(MARK)) return true;
  const isOldOutput =
    textOf(join(directory, 'log4j.properties')) === LOG4J &&
    textOf(join(directory, 'core-site.xml')).includes('<name>hadoop.security.token.service.use_ip</name>');
  if (!isOldOutput || text === '') return false;
  if (name.endsWith('.xml')) return isGeneratedXml(text);
  // Only settings, without comments or blank lines, and every server on a loopback address.
  const lines = text.trimEnd().split('\n');
  return lines.every((line) => /^[^#!\s=]+=/.test(line) && !/^server\.[^=]*=(?!127\.)/.test(line));
}

/** Writes the site files, zoo.cfg if there is one, log4j.properties, hosts and prometheus.yml; returns their paths. */
export function renderClient(lab: Lab, described: Described, directory: string): readonly string[] {
  const isKerberized = lab.plan.kerberos !== undefined;
  const copies = isKerberized ? credentialCopies(lab, directory) : [];
  makeDirectory(directory);
  const isUsers = (name: string): boolean => isPresent(join(directory, name)) && !isWrittenByConf(directory, name);
  const first = lab.plan.hosts.find((host) => host.roles.some((role) => role.kind === 'zookeeper'));
  const zoo = first === undefined ? undefined : zooFileFor(described.ensemble, first.name);
  const plain = [
    ...withLabStorage(lab, withSecretsAsWritten(described.cluster.conf, clientSettings(lab, described))),
    ...sharedClientPorts(lab),
    ...mountTable(described),
  ];
  const settings = isKerberized ? [...plain.filter(([key]) => !isRealmKey(key)), ...KERBEROS_SETTINGS] : plain;
  const files: [string, string][] = [
    ...siteFiles(new Map(settings)),
    ...(isKerberized ? [[KRB5_CONF, krb5Conf(lab.plan)] as [string, string]] : []),
    ...(first === undefined || zoo === undefined
      ? []
      : [['zoo.cfg', zooText(lab, withLabDirectories(lab, zoo, first), first)] as [string, string]]),
    ['log4j.properties', LOG4J],
  ];
  // The user may have a file of this name, for dfs.hosts.
  if (!isUsers('hosts')) files.push(['hosts', hostsText(lab)]);
  if (!isUsers(SCRAPE_FILE)) files.push([SCRAPE_FILE, scrapeConfig(lab, described)]);
  const paths = files.map(([name]) => join(directory, name));
  // A keytab or ticket cache cannot be marked, so its realm and the krb5.conf beside it show who wrote it.
  const isLabs = (path: string): boolean => isWrittenByConf(directory, KRB5_CONF) && textOf(path).includes(REALM);
  const foreign = copies.map(([path]) => path).find((path) => isPresent(path) && !isLabs(path));
  const users = paths.find((_path, index) => isUsers(files[index]![0])) ?? foreign;
  if (users !== undefined)
    throw new LabError('BAD_PATH', `${users} already exists and was not written by \`halab conf\``, {
      remedy: 'Specify another directory. Existing files are never overwritten.',
    });
  for (const [name, text] of files)
    writeCopy(join(directory, name), marked(text), originalsOf(name, described.cluster.conf, zoo));
  for (const [path, content] of copies) {
    rmSync(path, { force: true });
    writeFileSync(path, content, { mode: 0o600 });
  }
  return [...paths, ...copies.map(([path]) => path)];
}

/** A variable such as `${env.PASSWORD}` is left for the program that reads the file. */
function withSecretsAsWritten(conf: LoadedConfiguration, settings: ReadonlyMap<string, string>): Map<string, string> {
  return new Map(
    [...settings].map(([key, value]) => {
      const written = conf.untrimmed(key)?.trim() ?? '';
      const isKept =
        written.includes('${') &&
        !ADDRESS_KEY.test(key) &&
        (written.includes('${env.') || shownHadoopValue(key, value) !== value);
      return [key, isKept ? written : value];
    }),
  );
}

/** The files whose text is in the written file `name`. A secret from elsewhere, such as `--set`, names no file. */
function originalsOf(name: string, conf: LoadedConfiguration, zoo: ZooFile | undefined): readonly string[] {
  if (name === 'zoo.cfg')
    return [...(zoo?.properties.values() ?? [])].flatMap(({ key, value, file }) =>
      isPresent(file) || shownHadoopValue(key, value) !== value ? file : [],
    );
  if (!name.endsWith('-site.xml')) return [];
  const originals = [...conf.settings()].flatMap(([key, value]) => {
    if (CORE_KEY.test(key) !== (name === 'core-site.xml')) return [];
    const file = /^(.*): line \d+$/s.exec(conf.sourceOf(key))?.[1] ?? '';
    const isSecret = shownHadoopValue(key, value) !== value;
    // An image's variables may have been substituted from the environment.
    if (isSecret && conf.sites.isFromImage) return '';
    return isPresent(file) || isSecret ? file : [];
  });
  return [...new Set([...originals, ...conf.files.filter((file) => basename(file) === name)])];
}

const KRB5_CONF = 'krb5.conf';

/** Where `renderClient` puts the credentials of a Kerberized lab. */
export const credentialsIn = (directory: string): ClientCredentials => ({
  config: join(directory, KRB5_CONF),
  keytab: join(directory, 'halab.keytab'),
  ticketCache: join(directory, 'halab.ccache'),
});

/** Throws LabError `NOT_RUNNING` if the KDC has not issued a ticket yet, and `BAD_PATH`. */
function credentialCopies(lab: Lab, directory: string): readonly (readonly [path: string, content: Buffer])[] {
  const [from, to] = [kerberosFiles(lab.dir), credentialsIn(directory)];
  if (directory.includes(':'))
    throw new LabError('BAD_PATH', `${directory}: KRB5_CONFIG cannot name a file whose path contains a colon`, {
      remedy: 'Specify another directory.',
    });
  if (!isPresent(from.ticketCache))
    throw new LabError('NOT_RUNNING', `the KDC of lab ${lab.plan.name} has not issued a ticket`, {
      remedy: `Start the lab with \`${labCommand(lab, 'up')}\`.`,
    });
  return [
    [to.keytab, readFileSync(from.clientKeytab)],
    [to.ticketCache, readFileSync(from.ticketCache)],
  ];
}

/** With the directories that the server on this host really uses. */
function withLabDirectories({ dir }: Lab, zoo: ZooFile, { name }: PlannedHost): ZooFile {
  const properties = new Map(zoo.properties);
  for (const [key, property] of properties)
    if (/^data(Log)?Dir$/.test(key)) properties.set(key, { ...property, value: hostPath(dir, name, property.value) });
  return { ...zoo, properties };
}

/** Escapes text for a Java properties file, so that a line end in a value cannot begin another setting. */
export const escapeProperty = (text: string): string =>
  text.replace(/\\|[^ -~]/g, (unit) =>
    unit === '\\' ? '\\\\' : `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );

/** zoo.cfg as it is, with addresses; for a client the client port of the first server stands for all. */
export function zooText(lab: Lab, zoo: ZooFile, host: PlannedHost): string {
  const readdress = addressing(lab);
  const lines: string[] = [];
  // Hosts that share an address cannot share the port that is meant where none is written.
  if (host.portShift !== 0 && !zoo.properties.has('admin.serverPort'))
    lines.push(`admin.serverPort=${shifted(8080, host.portShift)}`);
  const metrics = host.portShift === 0 || zoo.properties.has('metricsProvider.httpPort') ? undefined : metricsOf(zoo);
  if (metrics !== undefined) lines.push(`metricsProvider.httpPort=${shifted(metrics.endpoint.port, host.portShift)}`);
  for (const [name, property] of zoo.properties) {
    const [key, value] = [escapeProperty(name).replace(/[ =:#!]/g, '\\$&'), escapeProperty(property.value)];
    if (key.startsWith('server.')) lines.push(`${key}=${readdress(value)}`);
    else if (key === 'clientPort') lines.push(`${key}=${shifted(Number(value), host.portShift)}`);
    else if (key === 'admin.serverPort' || key === 'metricsProvider.httpPort') {
      lines.push(`${key}=${shifted(Number(value), host.portShift)}`);
    } else lines.push(`${key}=${value}`);
  }
  return `${lines.join('\n')}\n`;
}
