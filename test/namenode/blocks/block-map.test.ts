/** The compact map of blocks against a plain one, whatever comes and goes. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { BlockMap, NO_SLOT } from '../../../src/namenode/blocks/block-map.js';

const step = fc.record({
  action: fc.constantFrom('add', 'remove', 'addReplica', 'removeReplica'),
  // Neighbours, ids that share a chain, and ids of before Hadoop 2, which may be anything.
  id: fc.oneof(
    fc.bigInt({ min: 1_073_741_825n, max: 1_073_741_860n }),
    fc.bigInt(1n, 8n).map((n) => n << 18n),
    fc.constantFrom(-1n, -(1n << 63n), 1n << 40n),
  ),
  storage: fc.nat({ max: 6 }),
});

test('as a map of sets', async () => {
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 300 }), (steps) => {
      const map = new BlockMap();
      const model = new Map<bigint, Set<number>>();
      for (const { action, id, storage } of steps) {
        const slot = map.find(id);
        const replicas = model.get(id);
        expect(slot !== NO_SLOT).toBe(replicas !== undefined);
        if (replicas === undefined) {
          if (action !== 'add') continue;
          map.describe(map.add(id), 1, 2, 3);
          model.set(id, new Set());
        } else if (action === 'remove') {
          map.remove(slot);
          model.delete(id);
        } else if (action === 'addReplica' && !replicas.has(storage)) {
          map.addReplica(slot, storage);
          replicas.add(storage);
        } else if (action === 'removeReplica') {
          expect(map.removeReplica(slot, storage)).toBe(replicas.delete(storage));
        }
      }
      expect(map.count).toBe(model.size);
      for (const [id, replicas] of model) {
        const slot = map.find(id);
        expect([map.idOf(slot), map.replicaCount(slot)]).toEqual([id, replicas.size]);
        expect(new Set(map.replicasOf(slot))).toEqual(replicas);
        for (const storage of replicas) expect(map.hasReplica(slot, storage)).toBe(true);
      }
    }),
  );
});

test('many blocks', () => {
  const map = new BlockMap();
  for (let i = 0; i < 5000; i++) map.describe(map.add(BigInt(i)), i, 1001, i);
  for (let i = 0; i < 5000; i += 2) map.remove(map.find(BigInt(i)));
  expect(map.count).toBe(2500);
  for (let i = 0; i < 5000; i++) expect(map.find(BigInt(i)) !== NO_SLOT).toBe(i % 2 === 1);
});
