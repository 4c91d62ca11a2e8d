/** The settings that a ZKFC reports when it starts. */
import { expect, test } from 'vitest';
import { runningConfigOf } from '../../src/zkfc/running-config.js';
import { zkfcConfigWith } from './settings.js';

const reported = (settings) => runningConfigOf(zkfcConfigWith(settings)).zkfc;

test('a ZKFC reports its NameNodes, its ZooKeeper servers and its timeouts', () => {
  expect(reported({})).toMatchObject({
    nameNodes: { nn1: { host: 'm1', port: 9000 }, nn2: { host: 'm2', port: 9000 } },
    servers: [{ host: 'm3', port: 2181 }],
    sessionTimeoutMs: 10_000,
    healthTimeoutMs: 45_000,
    threadDumpTimeoutMs: 20_000,
  });
});

test.each([
  ['sshfence(hdfs:2222)', { type: 'ssh', port: 2222 }],
  ['shell(/bin/true)', { type: 'constant', succeeds: true, takesMs: 0 }],
  ['shell(sleep 2; exit 3)', { type: 'constant', succeeds: false, takesMs: 2000 }],
  ['shell(/opt/fence --password secret)', { type: 'script' }],
  ['shell(true,true)', { type: 'split' }],
  ['powershell', { type: 'script' }],
  ['powershell(true,true)', { type: 'script' }],
])('%s is reported as %j', (method, outline) => {
  expect(reported({ 'dfs.ha.fencing.methods': method }).fencing).toEqual([outline]);
});

test('methods that differ for one of the NameNodes are reported as a script', () => {
  const settings = {
    'dfs.ha.namenodes.ns': 'nn1,nn2,nn3',
    'dfs.namenode.rpc-address.ns.nn3': 'm3:9000',
    'dfs.ha.fencing.methods': 'shell(/bin/true)',
    'dfs.ha.fencing.methods.ns.nn3': 'sshfence',
  };
  expect(reported(settings).fencing).toEqual([{ type: 'script' }]);
});

const [FAILS, SUCCEEDS] = ['shell(/bin/false)', 'shell(/bin/true)'];

test.each([
  [{ '': FAILS, '.ns.nn1': SUCCEEDS }, true],
  [{ '.ns': FAILS, '.ns.nn1': SUCCEEDS }, false],
  [{ '.ns': FAILS, '.ns.nn2': SUCCEEDS }, true],
  [{ '': FAILS, '.nn2': SUCCEEDS }, false],
  [{ '': SUCCEEDS, '.ns.nn2': 'no such method' }, false],
])("with %j, the success of nn1's ZKFC in fencing nn2 is reported as %s", (bySuffix, succeeds) => {
  const settings = Object.entries(bySuffix).map(([suffix, methods]) => [`dfs.ha.fencing.methods${suffix}`, methods]);
  expect(reported(Object.fromEntries(settings)).fencing).toEqual([{ type: 'constant', succeeds, takesMs: 0 }]);
});
