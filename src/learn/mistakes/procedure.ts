/** A correct procedure for building an HA cluster by hand on three hosts. */
import { HOSTS } from '../live/lesson.js';
import type { Choices } from './choices.js';

export const [ZOO, CORE, HDFS] = ['zoo.cfg', 'core-site.xml', 'hdfs-site.xml'] as const;
export type FileName = typeof ZOO | typeof CORE | typeof HDFS;
export type Properties = Readonly<Record<FileName, Readonly<Record<string, string>>>>;

/** What tutorials differ in. */
export interface Values {
  /** The host that formats, the other NameNode's, and the one without a NameNode. */
  readonly first: string;
  readonly second: string;
  readonly third: string;
  readonly nameservice: string;
  readonly nameNodeIds: readonly string[];
  readonly rpcPort: number;
  readonly httpPort: number;
  readonly journalPort: number;
  readonly clientPort: number;
  readonly peerPorts: string;
  /** The parent of all storage directories. */
  readonly base: string;
  readonly dataDir: string;
  /** Precedes the directories of the NameNodes and the DataNodes. */
  readonly scheme: string;
  readonly replication: number;
  readonly usesSshFence: boolean;
  readonly isZooKeeperFirst: boolean;
  readonly writers: readonly string[];
}

/** Writes a file or runs a line. Steps that have the same `name` do the same thing on different hosts. */
export interface ProcedureStep {
  readonly name: string;
  readonly host: string;
  readonly write?: string;
  readonly text?: string;
  readonly run?: string;
  readonly input?: string;
}

export interface Procedure {
  readonly values: Values;
  readonly properties: Properties;
  readonly files: Readonly<Record<FileName | 'workers', string>>;
  readonly steps: readonly ProcedureStep[];
}

const PROXY_PROVIDER = 'org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider';

const DEFAULT_JOURNAL_PORT = 8485;

export function drawValues({ pick, shuffle }: Choices): Values {
  const [first = '', second = '', third = ''] = pick<readonly string[]>([HOSTS, shuffle(HOSTS)]);
  const base = pick(['/data/ha', '/opt/bigdata', '/srv/cluster', '/var/lib/bigdata', '/root/storage']);
  return {
    first,
    second,
    third,
    nameservice: pick(['campus', 'hacluster', 'ns1', 'course-ha', 'lab7', 'warehouse']),
    nameNodeIds: pick(['nn1 nn2', 'nn1 nn2', 'namenode1 namenode2', 'alpha beta', 'n01 n02']).split(' '),
    rpcPort: pick([8020, 9000, 9820]),
    httpPort: pick([9870, 50070]),
    journalPort: pick([DEFAULT_JOURNAL_PORT, DEFAULT_JOURNAL_PORT, 8585]),
    clientPort: pick([2181, 2181, 2182, 12181]),
    peerPorts: pick(['2888:3888', '2888:3888', '2889:3889']),
    base,
    dataDir: `${base}/${pick(['zk', 'zkdata', 'zookeeper/data'])}`,
    scheme: pick(['', 'file://']),
    replication: pick([2, 3]),
    usesSshFence: pick([false, true]),
    isZooKeeperFirst: pick([true, true, false]),
    writers: shuffle(HOSTS).slice(0, pick([1, 1, 2])),
  };
}

/** The keys and values of each configuration file. */
export function propertiesOf(values: Values): Properties {
  const { nameservice, nameNodeIds, base, scheme, journalPort } = values;
  const addresses = (key: string, port: number): Record<string, string> =>
    Object.fromEntries(
      [values.first, values.second].map((host, n) => [`${key}.${nameservice}.${nameNodeIds[n]}`, `${host}:${port}`]),
    );
  const everyHost = (port: number, separator: string): string => HOSTS.map((host) => `${host}:${port}`).join(separator);
  return {
    'zoo.cfg': {
      tickTime: '2000',
      initLimit: '10',
      syncLimit: '5',
      dataDir: values.dataDir,
      clientPort: `${values.clientPort}`,
      ...Object.fromEntries(HOSTS.map((host, n) => [`server.${n + 1}`, `${host}:${values.peerPorts}`])),
    },
    'core-site.xml': {
      'fs.defaultFS': `hdfs://${nameservice}`,
      'hadoop.tmp.dir': `${base}/tmp`,
      'ha.zookeeper.quorum': everyHost(values.clientPort, ','),
    },
    'hdfs-site.xml': {
      'dfs.replication': `${values.replication}`,
      'dfs.namenode.name.dir': `${scheme}${base}/name`,
      'dfs.datanode.data.dir': `${scheme}${base}/blocks`,
      'dfs.nameservices': nameservice,
      [`dfs.ha.namenodes.${nameservice}`]: nameNodeIds.join(','),
      ...addresses('dfs.namenode.rpc-address', values.rpcPort),
      ...addresses('dfs.namenode.http-address', values.httpPort),
      'dfs.namenode.shared.edits.dir': `qjournal://${everyHost(journalPort, ';')}/${nameservice}`,
      'dfs.journalnode.edits.dir': `${base}/journal`,
      ...(journalPort !== DEFAULT_JOURNAL_PORT && { 'dfs.journalnode.rpc-address': `0.0.0.0:${journalPort}` }),
      [`dfs.client.failover.proxy.provider.${nameservice}`]: PROXY_PROVIDER,
      'dfs.ha.fencing.methods': `${values.usesSshFence ? 'sshfence\n' : ''}shell(/bin/true)`,
      ...(values.usesSshFence && { 'dfs.ha.fencing.ssh.private-key-files': '/root/.ssh/id_rsa' }),
      'dfs.ha.automatic-failover.enabled': 'true',
    },
  };
}

/** The text of zoo.cfg or of a site file. */
export function render(file: FileName, properties: Properties[FileName]): string {
  const entries = Object.entries(properties);
  if (file === 'zoo.cfg') return entries.map(([key, value]) => `${key}=${value}\n`).join('');
  const elements = entries.map(
    ([key, value]) => `  <property>\n    <name>${key}</name>\n    <value>${value}</value>\n  </property>\n`,
  );
  return `<?xml version="1.0" encoding="UTF-8"?>\n<configuration>\n${elements.join('')}</configuration>\n`;
}

export const myidOf = (host: string): number => (HOSTS as readonly string[]).indexOf(host) + 1;

function stepsOf(values: Values, files: Procedure['files']): readonly ProcedureStep[] {
  const { first, second, dataDir } = values;
  const write = (file: keyof typeof files): ProcedureStep[] =>
    HOSTS.map((host) => ({ name: file, host, write: file, text: files[file] }));
  const run = (name: string, hosts: readonly string[], line: string, input?: string): ProcedureStep[] =>
    hosts.map((host) => ({ name, host, run: line, ...(input && { input }) }));
  const zooKeeper = [
    write('zoo.cfg'),
    run('mkdir', HOSTS, `mkdir -p ${dataDir}`),
    ...HOSTS.map((host) => run('myid', [host], `echo ${myidOf(host)} > ${dataDir}/myid`)),
    run('start-zookeeper', HOSTS, 'zkServer.sh start'),
  ];
  const hdfs = [
    ...([CORE, HDFS, 'workers'] as const).map(write),
    run('start-journalnode', HOSTS, 'hdfs --daemon start journalnode'),
    // A format asks once for the name directory and once for the JournalNodes, if they have data.
    run('format', [first], 'hdfs namenode -format', 'Y\nY\n'),
    run('start-first-namenode', [first], 'hdfs --daemon start namenode'),
    run('bootstrap-standby', [second], 'hdfs namenode -bootstrapStandby', 'Y\n'),
    run('start-second-namenode', [second], 'hdfs --daemon start namenode'),
  ];
  return [
    ...(values.isZooKeeperFirst ? [...zooKeeper, ...hdfs] : [...hdfs, ...zooKeeper]),
    run('format-zk', [first], 'hdfs zkfc -formatZK', 'Y\n'),
    run('start-zkfc', [first, second], 'hdfs --daemon start zkfc'),
    run('start-datanode', HOSTS, 'hdfs --daemon start datanode'),
    ...values.writers.map((host) => run('put', [host], `hdfs dfs -put - /from-${host}.txt`, `written on ${host}\n`)),
  ].flat();
}

export function procedureOf(values: Values, properties: Properties = propertiesOf(values)): Procedure {
  const files = {
    [ZOO]: render(ZOO, properties[ZOO]),
    [CORE]: render(CORE, properties[CORE]),
    [HDFS]: render(HDFS, properties[HDFS]),
    workers: `${HOSTS.join('\n')}\n`,
  };
  return { values, properties, files, steps: stepsOf(values, files) };
}
