/** flushDelay: fewer syncs of the log, at the cost of a wait. */
import { expect, test } from 'vitest';
import type { FlushConfig } from '../../src/config/throttle-config.js';
import { SimulatedEnsemble } from './simulated-ensemble.js';

/** When each write was answered, to a tenth of a second. `askedMs`: when it is asked for, right behind another one. */
async function answeredMs(flush: FlushConfig, ...askedMs: number[]): Promise<number[]> {
  const ensemble = new SimulatedEnsemble(1, { config: { flush } });
  ensemble.launch(1, 2, 3);
  await ensemble.serving(2000, 1, 2, 3);
  return ensemble.client(async (client, pause) => {
    await client.create('/n', null);
    const beganMs = ensemble.world.nowMs;
    const write = async (atMs: number): Promise<number> => {
      await pause(atMs);
      await client.setData('/n', null);
      return 100 * Math.round((ensemble.world.nowMs - beganMs) / 100);
    };
    return Promise.all(askedMs.map(write));
  });
}

const FLUSH = { delayMs: 900, pollMs: 300, batchTxns: 1000 };

test.each([
  ['without it nothing waits', { delayMs: 0 }, [0, 200], [0, 200]],
  ['a write waits until nothing more has come for a while', {}, [0, 200], [500, 500]],
  ['no longer than the delay', {}, [0, 200, 400, 600, 800], [900, 900, 900, 900, 900]],
  ['no longer than until the batch is full', { batchTxns: 2 }, [0, 200, 400], [200, 200, 700]],
  ['not at all long after the last sync', {}, [1000], [1000]],
])('%s', async (_, given, asked, answered) => {
  expect(await answeredMs({ ...FLUSH, ...given }, ...asked)).toEqual(answered);
});
