/** Where replicas go, who may come, and how a DataNode leaves. */
import { expect, test } from 'vitest';
import { AdminState, type DataNode } from '../../../src/namenode/blocks/data-node.js';
import { NO_KEYS } from '../../../src/namenode/blocks/data-nodes.js';
import { listedNodes } from '../../../src/namenode/blocks/listed-nodes.js';
import { additionalDataNode } from '../../../src/namenode/writing/add-block.js';
import { hdfs } from '../namespace/new-namespace.js';
import { createFile } from '../namespace/new-file.js';
import { Cluster } from './cluster.js';
import { ReplicaEvent, addDataNode, heartbeat, tell } from './new-files.js';

const TABLE = {
  'net.topology.node.switch.mapping.impl': 'org.apache.hadoop.net.TableMapping',
  'net.topology.table.file.name': '/racks',
};

test('the first replica goes to the writer, the others to one other rack', () => {
  const racks = ['127.0.0.1 /r1', 'a /r1', 'b /r2', 'c /r2', 'd /r3', 'e /r3'].join('\n');
  const own = new Cluster(['127.0.0.1', 'a', 'b', 'c', 'd', 'e'], TABLE, { '/racks': racks });
  createFile(own.ns, hdfs, '/f', 'c', 3);
  for (let i = 0; i < 20; i++) {
    const before = i === 0 ? undefined : { ...own.ns.inode(16386)! };
    const last = before?.kind === 'file' ? before.blocks.at(-1) : undefined;
    if (last !== undefined) tell(own.files, own.nodes[0]!, last, ReplicaEvent.received);
    const { nodes } = own.nextBlock(last);
    expect(nodes.map(({ rack }) => rack)[0]).toBe('/r1');
    expect(nodes[0]!.uuid).toBe('127.0.0.1');
    expect(nodes[1]!.rack).toBe(nodes[2]!.rack);
    expect(nodes[1]!.rack).not.toBe('/r1');
  }
});

test('without a DataNode of the writer the first replica goes to its rack', () => {
  const racks = ['127.0.0.1 /r2', 'a /r1', 'b /r2', 'c /r2', 'd /r3', 'e /r3'].join('\n');
  const own = new Cluster(['a', 'b', 'c', 'd', 'e'], TABLE, { '/racks': racks });
  for (let i = 0; i < 10; i++) {
    createFile(own.ns, hdfs, `/f${i}`, 'c', 3);
    expect(own.nextBlock(undefined, { path: `/f${i}` }).nodes[0]!.rack).toBe('/r2');
  }
});

test('a script names the rack of an address, once; of one that it fails for, /default-rack', () => {
  const asked: string[] = [];
  const site = {
    runScript(script: string, address: string) {
      asked.push(`${script} ${address}`);
      return address === 'b' ? undefined : `/${address} \n`;
    },
  };
  const own = new Cluster(['a', 'b'], { 'net.topology.script.file.name': '/racks.sh' }, {}, site);
  expect(own.nodes.map(({ rack }) => rack)).toEqual(['/a', '/default-rack']);
  addDataNode(own.files, 'a');
  expect(asked).toEqual(['/racks.sh a', '/racks.sh b']);
});

test('a pipeline that lost a DataNode gets another', () => {
  const own = new Cluster(['a', 'b', 'c', 'd']);
  createFile(own.ns, hdfs, '/f', 'c', 3);
  const { block, nodes } = own.nextBlock();
  const existing = nodes.slice(0, 2).map((node) => node.storages.values().next().value!);
  const lost = nodes[2]!;
  const request = { path: '/f', clientName: 'c', fileId: 0, block, existing, excluded: [lost], count: 1 };
  const { locs } = additionalDataNode(own.files, hdfs, request);
  const spare = own.nodes.find((node) => !nodes.includes(node))!;
  expect(locs.map(({ id }) => id.datanodeUuid)).toEqual([nodes[0]!.uuid, nodes[1]!.uuid, spare.uuid]);
});

test('who is not on the list may not come; who is excluded leaves when its blocks are elsewhere', () => {
  const lists: Record<string, string> = { '/hosts': 'A b\nc # all of them\n', '/excluded': '' };
  const own = new Cluster(['a', 'b'], { 'dfs.hosts': '/hosts', 'dfs.hosts.exclude': '/excluded' }, lists);
  expect(() => addDataNode(own.files, 'stranger')).toThrow('because the host is not in the include-list');
  // Who never came is told among the dead.
  const listed = (): string[] => listedNodes(own.blocks).map(({ id, alive }) => `${id.hostName} ${alive}`);
  expect(listed()).toEqual(['a true', 'b true', 'c false']);
  own.blocks.start();
  const block = own.write(5, 2);
  const spare = addDataNode(own.files, 'c');
  own.nodes.push(spare);
  lists['/excluded'] = 'A\n';
  own.refreshNodes();
  expect(own.node('a').admin).toBe(AdminState.DECOMMISSION_INPROGRESS);
  // No new block goes there, and its own are copied.
  own.advance(3000);
  const asked = own.nodes.flatMap((node) => heartbeat(own.files, node));
  expect(asked.map(({ blkCmd }) => blkCmd!.targets[0]!.datanodes[0]!.id.datanodeUuid)).toEqual(['c']);
  own.advance(27_000);
  expect(own.node('a').admin).toBe(AdminState.DECOMMISSION_INPROGRESS);
  tell(own.files, spare, block, ReplicaEvent.received);
  own.advance(30_000);
  expect(own.node('a').admin).toBe(AdminState.DECOMMISSIONED);
  // Back again: now there is one replica too many.
  lists['/excluded'] = '';
  own.allHaveReported();
  own.refreshNodes();
  expect([own.node('a').admin, own.deletions().length]).toEqual([AdminState.NORMAL, 1]);
  // Out of the list it is out of sight.
  lists['/hosts'] = 'b c';
  own.refreshNodes();
  expect(listed()).toEqual(['b true', 'c true']);
});

test('of two DataNodes with one identity, made by a copied disk, the latest serves and the other is sent off', () => {
  const own = new Cluster(['a', 'b']);
  const { nodes } = own.files.blocks;
  const [{ id }] = own.nodes as [DataNode, DataNode];
  const registration = { storageInfo: { layoutVersion: 0, namespceID: 1, clusterID: 'c', cTime: 0n }, keys: NO_KEYS };
  const copy = { ...id, ipAddr: 'c', hostName: 'c' };
  nodes.register({ ...registration, datanodeID: copy, softwareVersion: '3.3.6' }, 'c');
  expect(nodes.heard(copy)?.address).toBe('c:9866');
  expect(() => nodes.heard(id)).toThrow(
    'Data node a:9866 is attempting to report storage ID a. Node c:9866 is expected to serve this storage.',
  );
});

test('in maintenance a DataNode rests, and nothing is copied while one replica is left', () => {
  const lists: Record<string, string> = { '/hosts': '' };
  const properties = {
    'dfs.hosts': '/hosts',
    'dfs.namenode.hosts.provider.classname': 'org.apache.hadoop.hdfs.server.blockmanagement.CombinedHostFileManager',
  };
  const own = new Cluster(['a', 'b', 'c'], properties, lists);
  own.write(5, 2);
  const [resting] = own.holders();
  const entries = ['a', 'b', 'c'].map((hostName) =>
    hostName === resting
      ? { hostName, adminState: 'IN_MAINTENANCE', maintenanceExpireTimeInMS: own.manual.nowMs + 60_000 }
      : { hostName, upgradeDomain: hostName === 'c' ? null : 'first' },
  );
  lists['/hosts'] = JSON.stringify(entries);
  own.refreshNodes();
  expect(own.node(resting!).admin).toBe(AdminState.IN_MAINTENANCE);
  const inFirst = (name: string): boolean => name !== resting && name !== 'c';
  expect(['a', 'b', 'c'].map((name) => own.node(name).message.upgradeDomain)).toEqual(
    ['a', 'b', 'c'].map((name) => (inFirst(name) ? 'first' : undefined)),
  );
  own.advance(3000);
  expect(own.nodes.flatMap((node) => heartbeat(own.files, node))).toEqual([]);
});

test('between two heartbeats a DataNode gets as many blocks as it has room for, counted once each', () => {
  const own = new Cluster(['a']);
  createFile(own.ns, hdfs, '/f', 'c', 1);
  // 100 GB, in blocks of 128 MB.
  const room = 745;
  let last = own.nextBlock().block;
  for (let i = 1; i < 2 * room; i++) {
    tell(own.files, own.nodes[0]!, last, ReplicaEvent.received);
    last = own.nextBlock(last).block;
  }
  expect(() => {
    for (let i = 0; i <= room; i++) {
      const path = `/g${i}`;
      createFile(own.ns, hdfs, path, 'c', 1);
      own.nextBlock(undefined, { path });
    }
  }).toThrow('could only be written to 0 of the 1 minReplication nodes');
});
