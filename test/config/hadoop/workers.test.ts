/** Where the hosts of DataNodes are named: `workers`, or `slaves` as it was called. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { hadoopCluster } from '../../../src/config/hadoop/cluster.js';
import { configurationOf } from '../../../src/config/hadoop/load.js';
import { readWorkers } from '../../../src/config/hadoop/workers.js';
import { dataNodeHosts } from '../../../src/cluster/plan/data-node-hosts.js';

const base = {
  'dfs.nameservices': 'c',
  'dfs.ha.namenodes.c': 'nn1,nn2',
  'dfs.namenode.rpc-address.c.nn1': 'm1:8020',
  'dfs.namenode.rpc-address.c.nn2': 'm2:8020',
  'dfs.namenode.shared.edits.dir': 'qjournal://j1;j2;J2;M1/c',
};

function hostsWith(workers: string | undefined, more: Readonly<Record<string, string>> = {}) {
  const dir = mkdtempSync(join(tmpdir(), 'halab-workers-'));
  try {
    if (workers !== undefined) writeFileSync(join(dir, 'workers'), workers);
    const cluster = hadoopCluster(configurationOf({ ...base, ...more }, dir));
    const { hosts, warning } = dataNodeHosts(cluster);
    return { hosts: hosts.join(' '), warning: warning?.replace(dir, 'DIR') };
  } finally {
    rmSync(dir, { recursive: true });
  }
}

test('a host a word, comments left out, each once; workers before slaves', () => {
  const dir = mkdtempSync(join(tmpdir(), 'halab-workers-'));
  expect(readWorkers(dir)).toBeUndefined();
  writeFileSync(join(dir, 'slaves'), 'old\n');
  expect(readWorkers(dir)?.hosts).toEqual(['old']);
  writeFileSync(join(dir, 'workers'), '# all\nd1 d2\n\nd3 # the new one\nd1\n');
  expect(readWorkers(dir)).toEqual({ file: join(dir, 'workers'), hosts: ['d1', 'd2', 'd3'] });
  rmSync(dir, { recursive: true });
});

test('DataNodes run where workers says; a long list is cut, and that is told', () => {
  expect(hostsWith('d1\nd2\n')).toEqual({ hosts: 'd1 d2', warning: undefined });
  const many = Array.from({ length: 200 }, (_, index) => `d${index + 1}`).join('\n');
  expect(hostsWith(many)).toEqual({
    hosts: 'd1 d2 d3',
    warning: 'DIR/workers lists 200 DataNodes; the lab runs only d1, d2, d3',
  });
});

test('where nobody says so, on as many known hosts as there are replicas, and that is told', () => {
  expect(hostsWith(undefined)).toEqual({
    hosts: 'j1 j2 M1',
    warning: 'there is no workers file: DataNodes run on j1, j2, M1, to satisfy dfs.replication (3)',
  });
  expect(hostsWith('localhost\n', { 'dfs.replication': '9' })).toEqual({
    hosts: 'j1 j2 M1 m2',
    warning: expect.stringContaining('lists only the local host'),
  });
});
