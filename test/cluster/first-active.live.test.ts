/** In a new lab the first NameNode is the active one, whichever process is slow. */
import { expect, onTestFinished, test } from 'vitest';
import { readEvents } from '../../src/cluster/runtime/events.js';
import { LabFixture } from './lab-fixture.js';

function startingLab() {
  const fixture = new LabFixture();
  const started = fixture.start({ profile: 'fast', dataNodes: 1 });
  onTestFinished(() => fixture.end());
  const find = (role, type) =>
    readEvents(fixture.dir).find((event) => event.type === type && (event.target ?? event.role) === role);
  const until = async (role, type) => {
    await expect.poll(() => find(role, type), { interval: 5 }).toBeDefined();
    return find(role, type);
  };
  /** Resolves with the function that resumes the role. */
  const pause = async (role) => {
    const { pid } = await until(role, 'RoleLaunched');
    process.kill(pid, 'SIGSTOP');
    return () => process.kill(pid, 'SIGCONT');
  };
  return { started, find, until, pause };
}

test('the second ZKFC does not stand for election before the first has won', async () => {
  const { started, find, until, pause } = startingLab();
  const resume = await pause('zkfc1');
  // DataNodes start after both NameNodes, as the second ZKFC otherwise would.
  await until('dn1', 'RegisteredWithNameNode');
  resume();
  const lab = await started;
  expect(find('zkfc2', 'RoleStarted').wallMs).toBeGreaterThanOrEqual(find('zkfc1', 'LockCreated').wallMs);
  expect(await lab.waitForActive()).toBe('nn1');
});

test('a failover during the start is reversed', async () => {
  const { started, until, pause } = startingLab();
  const resumeDataNode = await pause('dn1');
  await until('nn1', 'BecameActive');
  const resumeZkfc = await pause('zkfc1');
  await until('nn2', 'BecameActive');
  resumeZkfc();
  resumeDataNode();
  const lab = await started;
  expect([lab.env.HALAB_ACTIVE, await lab.waitForActive()]).toEqual(['nn1', 'nn1']);
});
