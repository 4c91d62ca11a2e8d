/** Which write errors take a name directory out of service. */
import { expect, test } from 'vitest';
import { drive } from '../../../src/arena/sim-drive.js';
import { createWorld } from '../../../src/host/sim/index.js';
import { NameDirectories } from '../../../src/namenode/image/name-directories.js';

test.each([
  ['fullDisk', false, ['/name']],
  ['fullDisk', true, []],
  ['readOnlyDisk', true, ['/name']],
] as const)('%s, image received from the standby: %s', async (type, isReceived, failed) => {
  const world = createWorld({ seed: 1 });
  const directories = new NameDirectories(world.addMachine('m1', '127.0.0.1').enter('nn1').host, ['/name'], []);
  world.inflict({ type, on: ['nn1'] });
  const written = drive(world, () => directories.writeImage(1n, Buffer.alloc(1), '', 'IMAGE', { isReceived }));
  await expect(written).rejects.toThrow('/name/current/fsimage.ckpt_');
  expect([...directories.failed]).toEqual(failed);
});
