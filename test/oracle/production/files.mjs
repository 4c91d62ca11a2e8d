/** Writes the files of a drawn production cluster. It uses none of halab's code. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { VENDORS } from './vendors.mjs';

const PROVIDERS = 'org.apache.hadoop.hdfs.server.namenode.ha';

/** The group of hosts on which each layout puts the NameNodes, JournalNodes, ZooKeeper servers and DataNodes. */
const GROUPS = {
  compact: ['master', 'master', 'master', 'master'],
  masters: ['master', 'master', 'master', 'datanode'],
  quorums: ['namenode', 'master', 'master', 'datanode'],
  separate: ['namenode', 'journalnode', 'zookeeper', 'datanode'],
};

/** Keys that Hadoop also reads with the suffix of the nameservice, and with that of the NameNode. */
const PER_SERVICE = [
  'dfs.ha.automatic-failover.enabled',
  'dfs.ha.fencing.methods',
  'ha.zookeeper.quorum',
  'ha.zookeeper.session-timeout.ms',
];
const PER_NAME_NODE = ['dfs.namenode.name.dir', 'dfs.namenode.shared.edits.dir'];

/** Keys that accept a unit, with the milliseconds of a plain 1. */
const UNIT_MS = {
  'dfs.ha.tail-edits.period': 1000,
  'dfs.ha.tail-edits.period.backoff-max': 1000,
  'dfs.ha.log-roll.period': 1000,
  'dfs.namenode.safemode.extension': 1,
  'dfs.heartbeat.interval': 1000,
  'dfs.client.failover.observer.auto-msync-period': 1,
};

const DEPRECATED = {
  'fs.defaultFS': 'fs.default.name',
  'dfs.nameservices': 'dfs.federation.nameservices',
  'dfs.namenode.name.dir': 'dfs.name.dir',
  'dfs.datanode.data.dir': 'dfs.data.dir',
  'dfs.blocksize': 'dfs.block.size',
};

function withUnit(key, value) {
  const unitMs = UNIT_MS[key];
  if (unitMs === undefined || !/^\d+$/.test(value)) return value;
  const ms = value * unitMs;
  return ms === 0 || ms % 1000 > 0 ? `${ms}ms` : ms % 60_000 > 0 ? `${ms / 1000}s` : `${ms / 60_000}m`;
}

const shortName = (host) => host.split('.')[0];

function hostsOf({ vendor, layout, styles, nameNodes, journalNodes, zookeepers, dataNodes }) {
  const name = (group, n) => (styles.includes('fullNames') ? String : shortName)(VENDORS[vendor].hostOf(group, n));
  const [namenode, journalnode, zookeeper, datanode] = [nameNodes, journalNodes, zookeepers, dataNodes].map(
    (length, kind) => Array.from({ length }, (_, index) => name(GROUPS[layout][kind], index + 1)),
  );
  return { namenode, zkfc: namenode, journalnode, zookeeper, datanode };
}

function hadoopKeys(cluster, hosts) {
  const { nameservice, idOf, root, ports, tuning } = VENDORS[cluster.vendor];
  const has = (style) => cluster.styles.includes(style);
  const list = (items) => items.join(has('spacedLists') ? ', ' : ',');
  const ids = hosts.namenode.map((_, index) => (has('ownIds') && idOf?.(index + 1)) || `nn${index + 1}`);
  const service = has('variables') && !has('deprecatedKeys') ? '\u0024{dfs.nameservices}' : nameservice;
  const base = has('variables') ? '\u0024{hadoop.tmp.dir}' : root;
  const listeners = Object.entries({
    'rpc': ports.rpc,
    'http': ports.http,
    'servicerpc': has('servicePort') && ports.service,
    'lifeline.rpc': has('lifelinePort') && ports.lifeline,
  }).filter(([, port]) => port);
  const quorum = hosts.zookeeper.map((host) => `${host}:${ports.client}`).join(',');
  const plain = {
    'fs.defaultFS': `hdfs://${service}`,
    'hadoop.tmp.dir': root,
    'ha.zookeeper.quorum': `${quorum}${has('chroot') ? '/znode-7f3a' : ''}`,
    'dfs.nameservices': nameservice,
    [`dfs.ha.namenodes.${nameservice}`]: list(ids),
    'dfs.namenode.shared.edits.dir': `qjournal://${hosts.journalnode.map((it) => `${it}:8485`).join(';')}/${service}`,
    'dfs.namenode.name.dir': list([`file://${base}/1/nn`, `file://${base}/2/nn`]),
    'dfs.journalnode.edits.dir': `${base}/jn`,
    'dfs.datanode.data.dir': `${base}/dn`,
    'dfs.replication': cluster.dataNodes,
    'dfs.blocksize': has('units') ? '256m' : 256 * 2 ** 20,
    'dfs.heartbeat.interval': 3,
    'dfs.ha.fencing.ssh.private-key-files': '/home/hdfs/.ssh/id_rsa',
    [`dfs.client.failover.proxy.provider.${nameservice}`]: `${PROVIDERS}.${
      cluster.observers > 0 ? 'ObserverReadProxyProvider' : 'ConfiguredFailoverProxyProvider'
    }`,
    ...(cluster.observers > 0 && { 'dfs.client.failover.observer.auto-msync-period': 500 }),
    ...(has('bindHosts') && Object.fromEntries(listeners.map(([it]) => [`dfs.namenode.${it}-bind-host`, '0.0.0.0']))),
    ...(has('tuning') && tuning),
    ...cluster.settings,
  };
  const namesOf = (key) => {
    if (key.endsWith('auto-msync-period') || (has('suffixes') && PER_SERVICE.includes(key)))
      return [`${key}.${nameservice}`];
    if (has('suffixes') && PER_NAME_NODE.includes(key)) return ids.map((id) => `${key}.${nameservice}.${id}`);
    return [(has('deprecatedKeys') && DEPRECATED[key]) || key];
  };
  const textOf = (key, value) => {
    if (has('spacedLists') && key === 'dfs.ha.fencing.methods') return `\n${value}\n`.replaceAll('\n', '\n      ');
    return has('units') ? withUnit(key, value) : value;
  };
  return [
    ...Object.entries(plain).flatMap(([key, value]) => namesOf(key).map((name) => [name, textOf(key, value)])),
    ...ids.flatMap((id, index) =>
      listeners.map(([it, port]) => [
        `dfs.namenode.${it}-address.${nameservice}.${id}`,
        `${hosts.namenode[index]}:${port}`,
      ]),
    ),
  ];
}

const siteXml = (keys) =>
  [
    '<?xml version="1.0" encoding="UTF-8"?>',
    '<configuration>',
    ...keys.map(([key, value]) => `  <property>\n    <name>${key}</name>\n    <value>${value}</value>\n  </property>`),
    '</configuration>',
  ].join('\n');

/** Only a topology can say that a NameNode is an observer. */
function topologyYaml({ observers }, hosts) {
  const rolesOn = (host) => Object.keys(hosts).filter((role) => hosts[role].includes(host));
  const lines = [...new Set(Object.values(hosts).flat())].map((host) => `  ${host}: [${rolesOn(host).join(', ')}]`);
  return [`observers: ${observers}`, 'hosts:', ...lines].join('\n');
}

/** Returns the path that a user would give to halab. */
export function writeProduction(cluster, dir) {
  const { root, ports, zoo } = VENDORS[cluster.vendor];
  const hosts = hostsOf(cluster);
  const keys = hadoopKeys(cluster, hosts);
  const other = cluster.styles.includes('shortNamesToo') ? shortName : String;
  const zooKeys = Object.entries({ ...zoo, dataDir: `${root}/zookeeper`, clientPort: ports.client });
  const files = {
    'core-site.xml': siteXml(keys.filter(([key]) => !key.startsWith('dfs.'))),
    'hdfs-site.xml': siteXml(keys.filter(([key]) => key.startsWith('dfs.'))),
    'zoo.cfg': [
      ...zooKeys.map(([key, value]) => `${key}=${value}`),
      ...hosts.zookeeper.map((host, index) => `server.${index + 1}=${other(host)}:${ports.peers}`),
    ].join('\n'),
    'workers': hosts.datanode.map(other).join('\n'),
    ...(cluster.observers > 0 && { 'topology.yaml': topologyYaml(cluster, hosts) }),
  };
  mkdirSync(dir, { recursive: true });
  for (const [name, text] of Object.entries(files)) writeFileSync(join(dir, name), `${text}\n`);
  return cluster.observers > 0 ? join(dir, 'topology.yaml') : dir;
}
