/** `halab up` restarts a ZKFC that lost ZooKeeper, and recognizes that case by the error code of its exit event. */
import { expect, onTestFinished, test } from 'vitest';
import { readEvents } from '../../src/cluster/runtime/events.js';
import { startLab } from '../../src/index.js';

test('a ZKFC that cannot reach ZooKeeper reports NO_ZOOKEEPER when it exits', async () => {
  const lab = await startLab({ profile: 'fast' });
  onTestFinished(() => lab.stop());
  await lab.kill(['zkfc1', 'zookeeper']);
  await expect(lab.start('zkfc1')).rejects.toMatchObject({ code: 'ROLE_DIED' });
  const exit = readEvents(lab.dir).findLast(({ type, role }) => type === 'RoleStopped' && role === 'zkfc1');
  expect(exit).toMatchObject({ code: 6, errorCode: 'NO_ZOOKEEPER' });
});
