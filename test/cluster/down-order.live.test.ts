/** A ZKFC that stops gives up the lock. Its peer, which is also being stopped, must not take over. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { bringDownAt } from '../../src/cluster/down.js';
import { EventFiles } from '../../src/cluster/runtime/events.js';
import { LabFixture, masters } from './lab-fixture.js';

test('stopping a lab causes no failover, even if the command is delayed between two signals', async () => {
  const lab = new LabFixture();
  onTestFinished(() => lab.end());
  expect((await lab.halab('up', masters)).code).toBe(0);
  // zkfc1 gets the first signal.
  expect((await lab.on('m1', 'hdfs haadmin -failover nn2 nn1')).code).toBe(0);
  const events = new EventFiles(lab.dir);
  events.read();
  const kill = process.kill.bind(process);
  const spy = vi.spyOn(process, 'kill').mockImplementation((pid, signal) => {
    kill(pid, signal);
    if (signal !== 'SIGCONT') return true;
    spy.mockRestore();
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 500);
    return true;
  });
  expect((await bringDownAt(lab.dir, { wipe: false })).killed).toEqual([]);
  const types = events.read().map(({ type }) => type);
  expect(types).toContain('RoleStopped');
  expect(types).not.toContain('FencingStarted');
}, 120_000);
