/** `hdfs getconf`, with the configurations of Hadoop's TestGetConf. */
import { expect, test } from 'vitest';
import { getconf } from '../../src/tools/hadoop/getconf.js';
import { configurationOf } from '../../src/config/hadoop/load.js';

function said(command: string, properties: Record<string, string>): string {
  const lines: string[] = [];
  const code = getconf(configurationOf(properties), command.split(' '), {
    out: (line) => lines.push(line),
    err: (line) => lines.push(`! ${line}`),
  });
  return [...lines, ...(code === 0 ? [] : [code])].join('\n');
}

const HA = {
  'dfs.nameservices': 'ns1,ns2',
  'dfs.ha.namenodes.ns1': 'nn1,nn2',
  'dfs.namenode.rpc-address.ns1.nn1': 'm1:8020',
  'dfs.namenode.rpc-address.ns1.nn2': 'm2:8020',
  'dfs.namenode.rpc-address.ns2': 'far:8020',
};

test('NameNodes are told by the address that is for the other daemons', () => {
  const alone = { 'fs.defaultFS': 'hdfs://localhost:1000' };
  expect(said('-namenodes', alone)).toBe('localhost');
  expect(said('-nnRpcAddresses', alone)).toBe('localhost:1000');
  const service = { ...HA, 'dfs.namenode.servicerpc-address.ns1.nn1': 'm1:8040' };
  expect(said('-nnRpcAddresses', service)).toBe('m1:8040\nm2:8020\nfar:8020');
  expect(said('-namenodes', { ...HA, 'dfs.internal.nameservices': 'ns1' })).toBe('m1 m2');
  expect(said('-namenodes', { ...HA, 'dfs.internal.nameservices': 'ns3' })).toBe('! Unknown nameservice: ns3\n255');
  expect(said('-namenodes', {})).toBe(
    '! Incorrect configuration: namenode address dfs.namenode.servicerpc-address.[] or ' +
      'dfs.namenode.rpc-address.[] is not configured.\n255',
  );
});

test('JournalNodes, wherever the configuration names them', () => {
  const journal = 'qjournal://jn0:8485;jn1;jn2:8485/';
  const key = 'dfs.namenode.shared.edits.dir';
  expect(said('-journalNodes', { [key]: journal })).toBe('jn1 jn0 jn2');
  expect(said('-journalNodes', { ...HA, [`${key}.ns1`]: `${journal}ns1` })).toBe('jn1 jn0 jn2');
  expect(said('-journalNodes', { ...HA, [`${key}.ns1.nn2`]: `${journal}ns1` })).toBe('jn1 jn0 jn2');
  expect(said('-journalNodes', HA)).toBe('');
  expect(said('-journalNodes', { [key]: 'file:///mnt/filer1/shared' })).toBe('');
});
