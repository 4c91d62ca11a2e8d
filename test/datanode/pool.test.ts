/** What NameNodes are told, and on what the replicas of a block agree when its writer is gone. */
import { expect, test, vi } from 'vitest';
import { BlockPool } from '../../src/datanode/pool/block-pool.js';
import type { DataNodeParts } from '../../src/datanode/pool/parts.js';
import { planRecovery, type Candidate } from '../../src/datanode/pool/recovery-plan.js';
import { ReplicaState, type Replica } from '../../src/datanode/store/replica.js';
import type { RpcClient } from '../../src/wire/hadoop/rpc/client.js';
import { ManualHost } from '../namenode/blocks/manual-host.js';

const one = (state: keyof typeof ReplicaState, length: number, generationStamp = 1001n): Candidate => ({
  state: ReplicaState[state],
  length,
  generationStamp,
});
const plan = (...found: Candidate[]): [number, number[]] => {
  const { length, participants } = planRecovery(found, 1001n);
  return [length, participants.map((each) => found.indexOf(each))];
};

test('finished replicas say how long a block is; one that was being written joins only if it has it all', () => {
  expect(plan(one('FINALIZED', 700), one('RBW', 700), one('RBW', 900), one('RWR', 700))).toEqual([700, [0, 1]]);
  expect(() => plan(one('FINALIZED', 700), one('FINALIZED', 701))).toThrow('Inconsistent size of finalized replicas');
});

test('without a finished one the shortest counts, of those whose DataNode did not restart if there are any', () => {
  expect(plan(one('RBW', 900), one('RBW', 800), one('RWR', 500))).toEqual([800, [0, 1]]);
  expect(plan(one('RWR', 900), one('RWR', 500))).toEqual([500, [0, 1]]);
});

test('what is older, empty or only a copy under way does not count', () => {
  expect(plan(one('RBW', 900), one('RBW', 100, 1000n), one('RBW', 0))).toEqual([900, [0]]);
  expect(plan(one('RBW', 0), one('FINALIZED', 5, 1000n))).toEqual([0, []]);
  expect(() => plan(one('TEMPORARY', 900))).toThrow('none is in RWR or better state');
});

test('a truncation takes all that are long enough, and gives no block up', () => {
  const found = [one('FINALIZED', 700), one('FINALIZED', 300, 1002n), one('RWR', 200)];
  expect(planRecovery(found, 1001n, 300)).toEqual({ length: 300, participants: found.slice(0, 2) });
  expect(() => planRecovery([], 1001n, 300)).toThrow('No replica has the 300 bytes');
});

test('a NameNode that is away for long costs no more and more memory: it gets a report of all blocks then', () => {
  const parts = { host: new ManualHost().host, config: {} } as DataNodeParts;
  const nameNodes = [{ nameNodeId: 'nn1', rpc: { host: 'm1', port: 9000 } }];
  const pool = new BlockPool(parts, {} as RpcClient, { nameserviceId: 'ns1', nameNodes });
  const [actor] = pool.actors;
  const report = vi.spyOn(actor!, 'report');
  const volume = { storageUuid: 'DS-1', type: 0 };
  for (let i = 0; i <= 100_000; i++)
    pool.received({ blockId: BigInt(i), generationStamp: 1001n, onDisk: 5, volume } as Replica);
  expect(report.mock.calls).toEqual([[false]]);
  expect(actor!.changes.count()).toBe(0);
});
