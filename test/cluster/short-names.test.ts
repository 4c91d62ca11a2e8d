/** A host that the files call by its short name and by its full name is one host. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { draftPlan } from '../../src/cluster/plan/draft.js';

const FULL = ['a.dc.example', 'b.dc.example', 'c.dc.example'];
const SHORT = ['a', 'b', 'c'];

function filesWith({ nameNodes = FULL, journal = FULL, quorum = FULL, zoo = FULL, workers = FULL, topology }) {
  const dir = mkdtempSync(join(tmpdir(), 'halab-names-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const keys = Object.entries({
    'fs.defaultFS': 'hdfs://c1',
    'dfs.nameservices': 'c1',
    'dfs.ha.namenodes.c1': 'nn1,nn2',
    'dfs.namenode.rpc-address.c1.nn1': `${nameNodes[0]}:8020`,
    'dfs.namenode.rpc-address.c1.nn2': `${nameNodes[1]}:8020`,
    'dfs.namenode.shared.edits.dir': `qjournal://${journal.map((host) => `${host}:8485`).join(';')}/c1`,
    'dfs.ha.automatic-failover.enabled': true,
    'dfs.ha.fencing.methods': 'shell(true)',
    'ha.zookeeper.quorum': quorum.map((host) => `${host}:2181`),
  }).map(([name, value]) => `<property><name>${name}</name><value>${value}</value></property>`);
  writeFileSync(join(dir, 'hdfs-site.xml'), `<configuration>${keys.join('')}</configuration>`);
  const servers = zoo.map((host, index) => `server.${index + 1}=${host}:2888:3888\n`).join('');
  writeFileSync(join(dir, 'zoo.cfg'), `initLimit=5\nsyncLimit=2\ndataDir=/zk\nclientPort=2181\n${servers}`);
  writeFileSync(join(dir, 'workers'), workers.join('\n'));
  if (topology === undefined) return dir;
  writeFileSync(join(dir, 'topology.yaml'), JSON.stringify({ hosts: topology }));
  return join(dir, 'topology.yaml');
}

const placementOf = ({ hosts }) =>
  hosts.map(({ name, aliases = [], roles }) => `${[name, ...aliases].sort()}: ${roles.map(({ id }) => id).sort()}`);

const TOGETHER = [
  'a,a.dc.example: dn1,jn1,nn1,zk1,zkfc1',
  'b,b.dc.example: dn2,jn2,nn2,zk2,zkfc2',
  'c,c.dc.example: dn3,jn3,zk3',
];
const MASTER = ['zookeeper', 'journalnode', 'namenode', 'zkfc'];

test.for([['workers'], ['journal'], ['zoo'], ['quorum'], ['zoo', 'workers'], ['zoo', 'journal'], ['quorum', 'zoo']])(
  'short names in %s %s',
  async (places) => {
    const { draft } = await draftPlan(filesWith(Object.fromEntries(places.map((place) => [place, SHORT]))));
    expect(placementOf(draft)).toEqual(TOGETHER);
  },
);

test('the assumption is printed, with the way to avoid it', async () => {
  const { warnings } = await draftPlan(filesWith({ workers: SHORT }));
  expect(warnings.join('\n')).toMatch(/assuming that a is a\.dc\.example, and likewise for b, c; a topology/);
});

test('a topology can use either name', async () => {
  const topology = {
    a: [...MASTER, 'datanode'],
    b: [...MASTER, 'datanode'],
    c: ['zookeeper', 'journalnode', 'datanode'],
  };
  expect(placementOf((await draftPlan(filesWith({ topology }))).draft)).toEqual(TOGETHER);
});

test('hosts that a topology or an existing lab has apart stay apart', async () => {
  const topology = { [FULL[0]]: MASTER, [FULL[1]]: MASTER, [FULL[2]]: MASTER.slice(0, 2), a: ['datanode'] };
  const { draft: before } = await draftPlan(filesWith({ topology }));
  expect(placementOf(before)).toContain('a: dn1');
  const { draft } = await draftPlan(filesWith({ workers: ['a'] }), { before });
  expect(placementOf(draft).sort()).toEqual(placementOf(before).sort());
});

test('a short name that begins two full names is a host of its own', async () => {
  const { draft } = await draftPlan(filesWith({ workers: ['a', 'a.other.example'] }));
  expect(placementOf(draft)).toEqual(expect.arrayContaining(['a: dn1', 'a.other.example: dn2']));
});
