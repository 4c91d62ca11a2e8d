/** Which NameNodes a configuration describes, and where they are. */
import { expect, test } from 'vitest';
import { configurationOf } from '../../../src/config/hadoop/load.js';
import {
  addressedNameNodes,
  getSuffixed,
  localNameNode,
  nameNodesOf,
  nameserviceIdOf,
  parseHostPort,
  parseQuorumJournal,
  zooKeeperQuorum,
} from '../../../src/config/hadoop/nameservice.js';

const two = {
  'dfs.nameservices': 'c',
  'dfs.ha.namenodes.c': 'nn1,nn2',
  'dfs.namenode.rpc-address.c.nn1': 'm1:9000',
  'dfs.namenode.rpc-address.c.nn2': 'm2',
  'dfs.namenode.http-address.c.nn1': 'm1:50070',
};

test("addresses by nameservice and NameNode, with Hadoop's ports where none is given", () => {
  expect(nameNodesOf(configurationOf(two), 'c').map(({ nameNodeId, rpc, http }) => [nameNodeId, rpc, http])).toEqual([
    ['nn1', { host: 'm1', port: 9000 }, { host: 'm1', port: 50070 }],
    ['nn2', { host: 'm2', port: 8020 }, { host: 'm2', port: 9870 }],
  ]);
});

test('the longest suffix wins', () => {
  const k = 'dfs.namenode.name.dir';
  const conf = configurationOf({ [k]: 'all', [`${k}.c`]: 'service', [`${k}.c.nn1`]: 'node' });
  expect([
    getSuffixed(conf, k, 'c', 'nn1'),
    getSuffixed(conf, k, 'c', 'nn2'),
    getSuffixed(conf, k, 'd', 'nn2'),
  ]).toEqual(['node', 'service', 'all']);
});

test('the local NameNode is the one whose rpc-address is here', () => {
  const conf = configurationOf(two);
  expect(localNameNode(conf, 'c', (host) => host === 'm2').nameNodeId).toBe('nn2');
  expect(() => localNameNode(conf, 'c', () => false)).toThrow(
    /no NameNode of c has its rpc-address on this host: nn1 at m1:9000/,
  );
  expect(() => localNameNode(conf, 'c', () => true)).toThrow(/2 NameNodes/);
  expect(localNameNode(configurationOf({ ...two, 'dfs.ha.namenode.id': 'nn1' }), 'c', () => true).nameNodeId).toBe(
    'nn1',
  );
});

test('which nameservice is meant', () => {
  expect(nameserviceIdOf(configurationOf(two))).toBe('c');
  const both = { ...two, 'dfs.nameservices': 'c,d', 'dfs.ha.namenodes.d': 'x,y' };
  expect(() => nameserviceIdOf(configurationOf(both))).toThrow(/names c, d/);
  expect(nameserviceIdOf(configurationOf({ ...both, 'dfs.nameservice.id': 'd' }))).toBe('d');
  expect(() => nameserviceIdOf(configurationOf({}))).toThrow(/check fs\.defaultFS/);
});

test('a NameNode without an address is named; clients pass over it', () => {
  const named = configurationOf({ ...two, 'dfs.ha.namenodes.c': 'nn1,nn2,nn3' });
  expect(() => nameNodesOf(named, 'c')).toThrow(/dfs\.namenode\.rpc-address\.c\.nn3 is not set/);
  expect(addressedNameNodes(named, 'c').map(({ nameNodeId }) => nameNodeId)).toEqual(['nn1', 'nn2']);
  expect(() => nameNodesOf(configurationOf({ 'dfs.nameservices': 'c', 'dfs.ha.namenodes.c': 'nn1' }), 'c')).toThrow(
    /dfs\.namenode\.rpc-address\.c\.nn1 is not set/,
  );
});

test.each([
  ['hdfs://m1:9000', 9000],
  ['hdfs://m1:9000/user', 9000],
  ['hdfs://m1//:9000', 8020],
])('a NameNode alone is where fs.defaultFS says, whatever path it has: %s', (uri, port) => {
  const conf = configurationOf({ 'fs.defaultFS': uri });
  expect(nameNodesOf(conf, '')).toMatchObject([{ rpc: { host: 'm1', port } }]);
  expect(nameserviceIdOf(conf)).toBe('');
});

test('quorum journals and quorums', () => {
  expect(parseQuorumJournal('qjournal://m1:8485;m2:8486;m3/j', 'here')).toEqual({
    journal: 'j',
    nodes: [
      { host: 'm1', port: 8485 },
      { host: 'm2', port: 8486 },
      { host: 'm3', port: 8485 },
    ],
  });
  expect(() => parseQuorumJournal('file:///x', 'hdfs-site.xml: dfs.namenode.shared.edits.dir')).toThrow(
    /hdfs-site\.xml: dfs\.namenode\.shared\.edits\.dir: "file:\/\/\/x" is not a quorum journal/,
  );
  expect(zooKeeperQuorum(configurationOf({ 'ha.zookeeper.quorum': 'm1:2181,m2' }))).toEqual([
    { host: 'm1', port: 2181 },
    { host: 'm2', port: 2181 },
  ]);
  expect(() => zooKeeperQuorum(configurationOf({}))).toThrow(/ha\.zookeeper\.quorum is not set/);
});

test('empty items of ha.zookeeper.quorum are skipped, as by ConnectStringParser', () => {
  const hostsOf = (text) => zooKeeperQuorum(configurationOf({ 'ha.zookeeper.quorum': text })).map(({ host }) => host);
  for (const text of ['m1,m2,', 'm1,,m2', ',m1,m2, /chroot']) expect(hostsOf(text)).toEqual(['m1', 'm2']);
  expect(() => hostsOf(',')).toThrow('is not host:port');
});

test("servers with the other list's sign between them are told what stands there", () => {
  const remedy = expect.stringContaining('Separate the servers of ha.zookeeper.quorum with commas');
  for (const text of ['m1:2181;m2:2181', 'm1;m2;m3:2181'])
    expect(() => zooKeeperQuorum(configurationOf({ 'ha.zookeeper.quorum': text }))).toThrow(
      expect.objectContaining({ message: expect.stringContaining(`"${text}" is not host:port`), remedy }),
    );
  for (const text of ['m1:8485,m2:8485', 'm1,m2'])
    expect(() => parseQuorumJournal(`qjournal://${text}/j`, 'k')).toThrow(expect.objectContaining({ remedy }));
});

test('host:port in its forms', () => {
  expect(parseHostPort('[::1]:80', undefined, 'k')).toEqual({ host: '::1', port: 80 });
  expect(parseHostPort('hdfs://m1:9000', undefined, 'k')).toEqual({ host: 'm1', port: 9000 });
  expect(parseHostPort('hdfs://m1:9000/x', undefined, 'k')).toEqual({ host: 'm1', port: 9000 });
  expect(parseHostPort(' m1: ', 123, 'k')).toEqual({ host: 'm1', port: 123 });
  for (const none of ['', ':', 'hdfs://', 'm1:9000/', 'bad:-port'])
    expect(() => parseHostPort(none, 123, 'k')).toThrow(`k: "${none}" is not host:port`);
  expect(() => parseHostPort('m1', undefined, 'k')).toThrow(/k: "m1" is not host:port/);
  expect(() => parseHostPort('m1:99999', undefined, 'k')).toThrow(/is not host:port/);
});

test.each([
  ['hdfs://MASTER_HOST:9000', 'This is an unrendered template'],
  ['__MASTER_IP__:9000', 'This is an unrendered template'],
  ['MY_HOST1', 'This is an unrendered template'],
  ['my_host:9000', 'Hadoop accepts only letters, digits and hyphens'],
])('%s: a name that somebody has yet to fill in is told from one that Hadoop does not take', (text, remedy) => {
  expect(() => parseHostPort(text, 8020, 'k')).toThrow(
    expect.objectContaining({ remedy: expect.stringContaining(remedy) }),
  );
});
