/** A ZKFC that stops gives up the lock. Its peer, which is also being stopped, must not take over. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { bringDownAt } from '../../src/cluster/down.js';
import { EventFiles } from '../../src/cluster/runtime/events.js';
import { main as docker } from '../../src/tools/hosts/lab-docker.js';
import { LabFixture, masters } from './lab-fixture.js';

const stops = {
  async 'halab down'(dir: string) {
    expect((await bringDownAt(dir, { wipe: false })).killed).toEqual([]);
  },
  async 'docker stop m1 m2'(dir: string) {
    vi.stubEnv('HALAB_DIR', dir);
    vi.stubEnv('HALAB_HOST', 'm1');
    await docker(['docker', 'stop', 'm1', 'm2']);
    expect(process.exitCode).toBe(0);
  },
};

test.each(Object.entries(stops))(
  '%s causes no failover, even if it is delayed between two signals',
  async (_name, stop) => {
    const lab = new LabFixture();
    onTestFinished(() => {
      vi.restoreAllMocks();
      vi.unstubAllEnvs();
      return lab.end();
    });
    expect((await lab.halab('up', masters)).code).toBe(0);
    // zkfc1 gets the first signal.
    expect((await lab.on('m1', 'hdfs haadmin -failover nn2 nn1')).code).toBe(0);
    const events = new EventFiles(lab.dir);
    events.read();
    const kill = process.kill.bind(process);
    let wasDelayed = false;
    const sent = vi.spyOn(process, 'kill').mockImplementation((pid, signal) => {
      kill(pid, signal);
      if (signal !== 'SIGCONT' || wasDelayed) return true;
      wasDelayed = true;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 500);
      return true;
    });
    await stop(lab.dir);
    expect(wasDelayed).toBe(true);
    // A role would stay paused if the command were killed before it resumed that role.
    expect(sent.mock.calls.map(([, signal]) => signal)).not.toContain('SIGSTOP');
    const types = events.read().map(({ type }) => type);
    expect(types).toContain('RoleStopped');
    expect(types).not.toContain('FencingStarted');
  },
  120_000,
);
