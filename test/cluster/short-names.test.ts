/** A host that the files call by its short name and by its full name is one host. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { draftPlan } from '../../src/cluster/plan/draft.js';

const FULL = ['a.dc.example', 'b.dc.example', 'c.dc.example'];
const SHORT = ['a', 'b', 'c'];

/** `own` are the directories that each get a zoo.cfg, whose dataDir is named after them. */
function filesWith({ nameNodes = FULL, journal = FULL, quorum = FULL, zoo = FULL, workers = FULL, own, topology }) {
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
  for (const name of own ?? ['']) {
    mkdirSync(join(dir, name), { recursive: true });
    const text = `initLimit=5\nsyncLimit=2\ndataDir=/zk${name}\nclientPort=2181\n${servers}`;
    writeFileSync(join(dir, name, 'zoo.cfg'), text);
  }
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

const ADDRESSES = ['192.0.2.1', '192.0.2.2', '192.0.2.3'];
const ROLES = [
  [...MASTER, 'datanode'],
  [...MASTER, 'datanode'],
  ['zookeeper', 'journalnode', 'datanode'],
];
const SHORT_TOPOLOGY = Object.fromEntries(SHORT.map((name, at) => [name, ROLES[at]]));

test.for([
  ['zoo.cfg has the short names', { zoo: SHORT, own: SHORT }],
  ['the quorum has them', { quorum: SHORT, own: FULL }],
  ['only the directories have them', { own: SHORT }],
  ['only the topology has them', { own: FULL, topology: SHORT_TOPOLOGY }],
  ['zoo.cfg has addresses', { zoo: ADDRESSES, own: ['zk1', 'zk2', 'zk3'] }],
])('each server reads its own zoo.cfg if %s', async ([, files]) => {
  const { draft, zooConfig } = await draftPlan(filesWith(files));
  const servers = draft.hosts.flatMap(({ roles }) => roles).filter(({ kind }) => kind === 'zookeeper');
  const configs = await Promise.all(servers.map(({ host, sid }) => zooConfig(host, sid)));
  expect(configs.map(({ dataDir }) => dataDir)).toEqual(files.own.map((name) => `/zk${name}`));
});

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
