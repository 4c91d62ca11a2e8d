/** Which daemons a client's files and a NameNode's /conf give together. */
import { expect, test } from 'vitest';
import { endpointText } from '../../src/base/host-port.js';
import { configurationOf } from '../../src/config/hadoop/load.js';
import { startOf } from '../../src/observe/watch/discovery.js';
import { lacksDaemons, servedConfiguration, withServedTopology } from '../../src/observe/watch/served-topology.js';
import { readWatchTarget, targetOf } from '../../src/observe/watch/target.js';
import { siteDirectory } from './watched-sim.js';

const CLIENT = {
  'dfs.nameservices': 'prod',
  'dfs.ha.namenodes.prod': 'a,b',
  'dfs.namenode.rpc-address.prod.a': 'ha:8020',
  'dfs.namenode.rpc-address.prod.b': 'hb:8020',
};
const SERVER = {
  ...CLIENT,
  'dfs.ha.automatic-failover.enabled.prod': 'true',
  'ha.zookeeper.quorum': 'z1,z2:2182',
  'dfs.namenode.shared.edits.dir.prod.a': 'qjournal://j1:8485/prod',
};
/** What NameNode a adds to its own configuration. */
const RUNNING = {
  ...SERVER,
  'dfs.ha.namenode.id': 'a',
  'dfs.namenode.rpc-address': 'ha:8020',
  'dfs.namenode.http-address': 'ha:20101',
  'dfs.journalnode.http-address': '0.0.0.0:8481',
};

function addresses(files, served = RUNNING) {
  const conf = withServedTopology(configurationOf(files), 'prod', servedConfiguration(Object.entries(served), 'conf'));
  return Object.fromEntries(
    targetOf(conf, {}).daemons.map(({ id, endpoint, web }) => [
      id,
      [endpoint, web ?? []].flat().map(endpointText).join(' '),
    ]),
  );
}

test.for([{}, CLIENT])("/conf supplies what the files lack, and not one NameNode's host for its peer (%#)", (files) => {
  expect(addresses(files)).toEqual({
    zk1: 'z1:2181',
    zk2: 'z2:2182',
    jn1: 'j1:8485 j1:8481',
    a: 'ha:8020 ha:20101',
    b: 'hb:8020 hb:20101',
    zkfc1: 'ha:8019',
    zkfc2: 'hb:8019',
  });
});

test('a key of the files wins over one of /conf with a longer suffix', () => {
  expect(addresses({ ...CLIENT, 'dfs.namenode.shared.edits.dir': 'qjournal://own:1/prod' }).jn1).toBe('own:1 own:8481');
});

test('a variable in /conf is not expanded', () => {
  expect(addresses(CLIENT, { ...RUNNING, 'ha.zookeeper.quorum': `\${dfs.nameservices}` }).zk1).toBeUndefined();
});

test.for([
  [CLIENT, true],
  [SERVER, false],
  [{ ...SERVER, 'ha.zookeeper.quorum': '' }, true],
  [{ ...SERVER, 'ha.zookeeper.quorum': '', 'dfs.ha.automatic-failover.enabled.prod': 'false' }, false],
])('only incomplete files need /conf (%#)', ([files, expected]) => {
  expect(lacksDaemons(configurationOf(files), 'prod')).toBe(expected);
});

test.for([
  ['http://nn1:9870/dfshealth.html#tab-overview', 'nn1:9870'],
  ['HTTPS://NN1', 'nn1:443'],
  ['http://[::1]:9870/', '[::1]:9870'],
])('%s starts at %s', ([url, address]) => {
  expect(startOf(url, {}).origins.flat().map(endpointText)).toEqual([address]);
});

test.for(['hdfs://prod', 'http://', 'nn1:9870'])('%s is refused with an example', (cluster) => {
  expect(() => startOf(cluster, {})).toThrow(
    expect.objectContaining({ remedy: expect.stringContaining('http://nn1:9870') }),
  );
});

test.for([
  [undefined, 'z1,z2', [8080, 8080]],
  ['\uFEFFadmin.serverPort = 9090 \r\n', 'z1,z2', [9090, 9090]],
  ['admin.enableServer=false', 'z1', [undefined]],
  ['admin.serverPort={{ port }}', 'z1', [undefined]],
  ['clientPort=2181\nadmin.serverPort=9000', 'z:2181,z:2191', [9000, 9010]],
])('with zoo.cfg %j, the AdminServers of %s have the ports %j', ([zoo, quorum, ports]) => {
  const { daemons } = readWatchTarget(siteDirectory({ ...SERVER, 'ha.zookeeper.quorum': quorum }, zoo), {});
  expect(daemons.filter(({ kind }) => kind === 'zookeeper').map(({ admin }) => admin?.endpoint.port)).toEqual(ports);
});

test('a NameNode without HA is found by the fs.defaultFS of its /conf', () => {
  const served = servedConfiguration([['fs.defaultFS', 'hdfs://only:9000']], 'conf');
  const { daemons } = targetOf(withServedTopology(configurationOf({}), '', served), {});
  expect(daemons.map(({ endpoint }) => endpointText(endpoint))).toEqual(['only:9000']);
});
