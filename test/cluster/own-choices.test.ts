/** What a lab chooses where the files leave it open, and what an existing lab keeps. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { prepareRoles } from '../../src/cluster/launch.js';
import { draftPlan } from '../../src/cluster/plan/draft.js';
import { fixedPortsOf } from '../../src/cluster/plan/fixed-endpoints.js';
import { nameNodesOfPlan, observersOfPlan, rolesOfPlan } from '../../src/cluster/plan/plan.js';
import { storageLocations } from '../../src/datanode/config.js';
import { directoryWith } from '../predict/files.js';

const planOf = async (hadoop, before) => (await draftPlan(directoryWith({ hadoop }), { before })).draft;
const idsOf = (roles) => roles.map(({ id }) => id);
const dataNodesOf = (plan) => rolesOfPlan(plan).filter(({ kind }) => kind === 'datanode');

describe('NameNodes are in the order of dfs.ha.namenodes', () => {
  const on = (...hosts) =>
    Object.fromEntries(hosts.map((host, index) => [`dfs.namenode.rpc-address.ns1.nn${index + 1}`, `${host}:8020`]));

  test.for([
    [on('master', 'backup'), ['nn1', 'nn2']],
    [on('node9', 'node10'), ['nn1', 'nn2']],
    [{ 'dfs.ha.namenodes.ns1': 'nn2,nn1' }, ['nn2', 'nn1']],
    [{ ...on('c', 'b', 'a'), 'dfs.ha.namenodes.ns1': 'nn1,nn2,nn3' }, ['nn1', 'nn2', 'nn3']],
  ])('%j', async ([hadoop, ids]) => {
    const plan = await planOf(hadoop);
    expect(idsOf(nameNodesOfPlan(plan))).toEqual(ids);
    expect(idsOf(nameNodesOfPlan(await planOf(hadoop, plan)))).toEqual(ids);
    expect(idsOf(observersOfPlan({ ...plan, observers: 1 }))).toEqual(ids.slice(-1));
    expect(fixedPortsOf(plan, { rpcPorts: [9000] })).toMatchObject([{ role: ids[0] }]);
  });

  test('except in a lab that was made in the order of its hosts', async () => {
    const hadoop = on('master', 'backup');
    const before = { ...(await planOf(hadoop)), nameNodeOrder: undefined };
    expect(idsOf(nameNodesOfPlan(await planOf(hadoop, before)))).toEqual(['nn2', 'nn1']);
  });
});

describe("the only DataNode is not on a NameNode's host", () => {
  const journalOn = (nodes, replication = '1') => ({
    'dfs.replication': replication,
    'dfs.namenode.shared.edits.dir': `qjournal://${nodes}/ns1`,
  });
  const placed = (plan) => dataNodesOf(plan).map(({ id, host }) => `${id} ${host}`);

  test.for([
    ['m1;m2;m3', 'm3'],
    ['M2;j1;m1', 'j1'],
    ['m1;m2', 'z1'],
  ])('JournalNodes on %s', async ([nodes, host]) => {
    expect(placed(await planOf(journalOn(nodes)))).toEqual([`dn1 ${host}`]);
  });

  test('a cluster of two hosts gets a third', async () => {
    const hadoop = { ...journalOn('m1;m2'), 'ha.zookeeper.quorum': 'm1:2181' };
    const zoo = { 'server.1': null, 'server.2': null, 'server.3': null };
    expect(placed((await draftPlan(directoryWith({ hadoop, zoo }))).draft)).toEqual(['dn1 datanode-host']);
  });

  test('unless it is there already', async () => {
    const hadoop = journalOn('m1;m2;m3');
    const { draft: before } = await draftPlan(directoryWith({ hadoop, files: { workers: 'm1' } }));
    expect(placed(await planOf(hadoop, before))).toEqual(['dn1 m1']);
  });

  test('and keeps its host and id when others join', async () => {
    const before = await planOf(journalOn('m1;m2;m3'));
    expect(placed(await planOf(journalOn('m1;m2;m3', '2'), before))).toEqual(['dn2 m1', 'dn1 m3']);
  });
});

test.for([
  ['[DISK] /data/dn', ' /data/dn'],
  ['[SSD] file:///data/dn', ' file:/data/dn'],
  ['[SSD] file://localhost/data/dn', ' file:/localhost/data/dn'],
  ['/other, [ARCHIVE]\t /data/dn', '\t /data/dn'],
  ['[DISK] ./data/dn', ' ./data/dn'],
])('%j is stored in /data/dn, and moved there from %j', async ([value, earlier]) => {
  const files = directoryWith({ hadoop: { 'dfs.datanode.data.dir': value } });
  const { draft, cluster } = await draftPlan(files);
  expect(storageLocations(cluster.conf).at(-1).path).toBe('/data/dn');

  const lab = {
    dir: join(files, 'lab'),
    plan: { ...draft, hosts: draft.hosts.map((host) => ({ ...host, portShift: 0 })) },
  };
  const [role] = dataNodesOf(draft);
  const current = (volume) => join(lab.dir, role.host, volume, 'current');
  for (const content of ['first', 'second']) {
    mkdirSync(current(earlier), { recursive: true });
    writeFileSync(join(current(earlier), 'VERSION'), content);
    await prepareRoles(lab, [role], {});
    expect(readFileSync(join(current('data/dn'), 'VERSION'), 'utf8')).toBe('first');
    expect(existsSync(current(earlier))).toBe(content === 'second');
  }
});
