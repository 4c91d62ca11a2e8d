/** When a DataNode may leave, and what becomes of one that rests. */
import { expect, test } from 'vitest';
import { AdminState, type DataNode } from '../../../src/namenode/blocks/data-node.js';
import type { Block } from '../../../src/wire/edits/ops/writable.js';
import { setReplication } from '../../../src/namenode/namespace/attributes.js';
import { hdfs } from '../namespace/new-namespace.js';
import { Cluster } from './cluster.js';
import { ReplicaEvent, addDataNode, heartbeat, tell } from './new-files.js';

const PROPERTIES = {
  'net.topology.node.switch.mapping.impl': 'org.apache.hadoop.net.TableMapping',
  'net.topology.table.file.name': '/racks',
  'dfs.hosts': '/hosts',
  'dfs.namenode.hosts.provider.classname': 'org.apache.hadoop.hdfs.server.blockmanagement.CombinedHostFileManager',
};
/** BlockCommandProto.Action.TRANSFER */
const TRANSFER = 1;

/** `order` says what the administrator wants of some; the others are to serve. */
class Administered extends Cluster {
  constructor(names: readonly string[], states: Record<string, string> = {}, racks = '') {
    const lists = { '/hosts': listOf(names, states), '/racks': racks };
    super(names, PROPERTIES, lists);
    this.blocks.start();
  }

  order(states: Record<string, string>): void {
    const names = new Set([...this.nodes.map(({ uuid }) => uuid), ...Object.keys(states)]);
    this.lists['/hosts'] = listOf([...names], states);
    this.refreshNodes();
    this.manual.settle();
  }

  die(name: string): void {
    this.blocks.nodes.declareDead(this.node(name));
    this.manual.settle();
  }

  /** Who is to copy. */
  sources(): string[] {
    this.advance(3000);
    const isSource = (node: DataNode): boolean =>
      heartbeat(this.files, node).some(({ blkCmd }) => blkCmd?.action === TRANSFER);
    return this.nodes.filter(isSource).map(({ uuid }) => uuid);
  }

  /** What is asked of DataNodes is done: who got a copy. */
  copy(block: Block): string[] {
    this.advance(3000);
    const targets = this.nodes
      .filter(({ alive }) => alive)
      .flatMap((node) => heartbeat(this.files, node))
      .flatMap(({ blkCmd }) => (blkCmd?.action === TRANSFER ? blkCmd.targets : []))
      .flatMap(({ datanodes }) => datanodes.map(({ id }) => id.datanodeUuid));
    for (const name of targets) tell(this.files, this.node(name), block, ReplicaEvent.received);
    return targets;
  }
}

function listOf(names: readonly string[], states: Record<string, string>): string {
  return JSON.stringify(names.map((hostName) => ({ hostName, adminState: states[hostName] ?? 'NORMAL' })));
}

test('a DataNode does not leave before it has told what it holds', () => {
  const own = new Administered(['a'], { a: 'DECOMMISSIONED' });
  expect(own.node('a').admin).toBe(AdminState.DECOMMISSION_INPROGRESS);
  own.advance(30_000);
  expect(own.node('a').admin).toBe(AdminState.DECOMMISSIONED);
});

test('a file that wants more replicas than can be keeps nobody', () => {
  const own = new Administered(['a', 'b', 'c', 'd']);
  own.write(5, 4);
  own.order({ a: 'DECOMMISSIONED' });
  expect(own.node('a').admin).toBe(AdminState.DECOMMISSIONED);
  expect(own.blocks.nodes.capacity.capacity).toBe(3 * 100_000_000_000);
});

test('who leaves while another rests needs no more copies than are made', () => {
  const own = new Administered(['a', 'b', 'c', 'd']);
  const block = own.write(5, 2);
  const [resting = '', leaving = ''] = own.holders();
  own.order({ [resting]: 'IN_MAINTENANCE' });
  own.order({ [resting]: 'IN_MAINTENANCE', [leaving]: 'DECOMMISSIONED' });
  expect(own.node(leaving).heldUp).toMatchObject({ blocks: 1, onlyThere: 1, inOpenFiles: 0 });
  expect(own.copy(block)).toHaveLength(1);
  own.advance(30_000);
  expect(own.node(leaving).admin).toBe(AdminState.DECOMMISSIONED);
});

test('one that dies while it leaves has not left until nothing lacks replicas', () => {
  const own = new Administered(['a', 'b', 'c', 'd']);
  const block = own.write(5, 2);
  const [leaving = ''] = own.holders();
  const [spare = ''] = own.nodes.map(({ uuid }) => uuid).filter((name) => !own.holders().includes(name));
  own.order({ [leaving]: 'DECOMMISSIONED' });
  own.die(leaving);
  own.die(spare);
  own.advance(30_000);
  expect(own.node(leaving).admin).toBe(AdminState.DECOMMISSION_INPROGRESS);
  // Who was dead before holds nothing that is missed.
  own.order({ [leaving]: 'DECOMMISSIONED', [spare]: 'DECOMMISSIONED' });
  expect(own.node(spare).admin).toBe(AdminState.DECOMMISSIONED);
  own.copy(block);
  own.advance(30_000);
  expect(own.node(leaving).admin).toBe(AdminState.DECOMMISSIONED);
});

test('what a DataNode holds that is shut down while it rests is copied only when it is to serve again', () => {
  const own = new Administered(['a', 'b', 'c', 'd']);
  const block = own.write(5, 3);
  const [resting = ''] = own.holders();
  own.order({ [resting]: 'IN_MAINTENANCE' });
  own.die(resting);
  expect([own.copy(block), own.holders().length]).toEqual([[], 3]);
  own.order({});
  expect([own.copy(block).length, own.holders().includes(resting)]).toEqual([1, false]);
});

test('a replica that rests makes none of the others superfluous', () => {
  const own = new Administered(['a', 'b', 'c', 'd']);
  const block = own.write(5, 3);
  const [resting = ''] = own.holders();
  const spare = own.nodes.find(({ uuid }) => !own.holders().includes(uuid))!;
  own.order({ [resting]: 'IN_MAINTENANCE' });
  own.allHaveReported();
  tell(own.files, spare, block, ReplicaEvent.received);
  expect(own.deletions()).toEqual([]);
  own.order({});
  expect(own.deletions()).toHaveLength(1);
});

test('a whole rack can leave: the other one then takes all replicas', () => {
  const own = new Administered(['a', 'b', 'c', 'd'], {}, 'a /r1\nb /r2\nc /r2\nd /r2');
  const block = own.write(5, 3);
  own.order({ a: 'DECOMMISSIONED' });
  own.copy(block);
  own.advance(30_000);
  expect([own.node('a').admin, own.holders()]).toEqual([AdminState.DECOMMISSIONED, ['a', 'b', 'c', 'd']]);
});

test('with the first DataNode on a second rack what there is spreads to it', () => {
  const own = new Administered(['a', 'b', 'c'], {}, 'a /r1\nb /r1\nc /r1\nd /r2');
  const block = own.write(5, 2);
  own.order({ d: 'NORMAL' });
  own.nodes.push(addDataNode(own.files, 'd'));
  expect(own.copy(block)).toEqual(['d']);
});

test('of replicas that are too many goes first what lies where nobody answers', () => {
  const own = new Administered(['a', 'b', 'c']);
  own.write(5, 3);
  own.allHaveReported();
  own.advance(13_000);
  for (const name of ['a', 'c']) heartbeat(own.files, own.node(name));
  setReplication(own.ns, hdfs, '/f', 2);
  expect(own.node('b').invalidations.size).toBe(1);
});

test('a copy that does not come is asked of another DataNode, one that has left only if nobody else has it', () => {
  const own = new Administered(['a', 'b', 'c', 'd', 'e']);
  const block = own.write(5, 3);
  const [first = '', second = '', third = ''] = own.holders();
  own.order({ [first]: 'DECOMMISSIONED' });
  expect(own.copy(block)).toHaveLength(1);
  own.advance(30_000);
  expect(own.node(first).admin).toBe(AdminState.DECOMMISSIONED);
  const [fourth = ''] = own.holders().filter((name) => ![first, second, third].includes(name));
  setReplication(own.ns, hdfs, '/f', 4);
  const asked = new Set<string>();
  for (let i = 0; i < 3; i++) {
    for (const name of own.sources()) asked.add(name);
    own.advance(300_000);
  }
  expect([...asked].sort()).toEqual([second, third, fourth].sort());
});
