/** The ZooKeeper writer on a simulated ensemble. */
import { expect, test } from 'vitest';
import { countedTimes } from '../../src/workload/durable.js';
import { EnsembleWriter } from '../../src/workload/ensemble-writer.js';
import { ZooKeeperClient } from '../../src/zookeeper/client/client.js';
import { DEFAULT_SHAPE, inCase } from '../oracle/cases.js';

test('the writes after the number that is read back are lost, and end no outage', () =>
  inCase(
    1,
    async ({ arena, pass }) => {
      const writer = new EnsembleWriter(arena.client('writer'), 'm1:2181', '/w', { pauseMs: 50 });
      await writer.begin();
      await pass(1000);
      writer.stop();
      await pass(100);
      expect(countedTimes(writer.acks).length).toBeGreaterThan(10);
      const other = new ZooKeeperClient(arena.client('other'), { connectString: 'm1:2181', sessionTimeoutMs: 5000 });
      await other.setData('/w', Buffer.from('3'), -1);
      expect(await writer.end()).toMatch(/but the znode contains 3$/);
      expect(countedTimes(writer.acks)).toEqual(writer.ackedAtMs.slice(0, 3));
      await Promise.all([other.close(), writer.close()]);
    },
    { shape: DEFAULT_SHAPE },
  ));
