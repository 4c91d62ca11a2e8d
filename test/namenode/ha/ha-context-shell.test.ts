/** What HA transitions do to the other parts of a NameNode, which are stand-ins that record their calls. */
import { describe, expect, test } from 'vitest';
import { HaContextShell } from '../../../src/namenode/ha/ha-context-shell.js';
import { simulated } from '../../ground.js';

const CONFIG = {
  haEnabled: true,
  notBecomeActiveInSafeMode: false,
  leaseRecheckMs: 2000,
  leaseHardLimitMs: 9000,
  autoRollCheckMs: 3000,
  autoRollThreshold: 10,
};

/**
 * Runs `body` with a standby whose shared journal ends at transaction 7. `script` replaces the results of the stand-ins
 * by name. `take` returns the calls and log lines since its last use.
 */
const withStandby = (body, config = {}) =>
  simulated(async (ground) => {
    const [calls, events] = [[], []];
    const script = { 'writer.takeOver': () => 7n, 'leases.expired': () => [] };
    const call =
      (name) =>
      (...args) => {
        calls.push([name, ...args].join(' '));
        return script[name]?.(...args);
      };
    /** An asynchronous call takes a millisecond, and is recorded when it ends. */
    const slow =
      (name) =>
      (...args) =>
        ground.pass(1).then(() => call(name)(...args));
    const namespace = {
      lastTxid: 7n,
      closeForWrite: call('closeForWrite'),
      leases: { renewAll: call('leases.renewAll'), expired: call('leases.expired') },
    };
    const blocks = {
      becomeActive: call('blocks.becomeActive'),
      becomeStandby: call('blocks.becomeStandby'),
      redundancy: { start: call('redundancy.start') },
    };
    const parts = {
      host: {
        ...ground.host('nn1', '127.0.1.1'),
        emit: (event) => events.push(event),
        log: { info: call('INFO'), warn: call('WARN'), error: call('ERROR') },
      },
      config: { ...CONFIG, ...config },
      namespace,
      files: { ns: namespace, blocks },
      safeMode: { isOn: false, caughtUp: call('safeMode.caughtUp') },
      writer: {
        lastTxid: 7n,
        log: { segmentTxid: 8n, lastTxid: 8n, roll: slow('log.roll') },
        ...Object.fromEntries(['takeOver', 'open', 'close', 'abandon'].map((name) => [name, slow(`writer.${name}`)])),
      },
      sharedEdits: { resolveJournalNodes: slow('resolveJournalNodes') },
      lifetime: { isEnding: false, fatal: call('fatal') },
      catchUp: slow('catchUp'),
      standbyServices: [{ start: call('tailer.start'), stop: slow('tailer.stop') }],
      activeServices: [{ watch: () => call('monitor.start')() ?? { cancel: call('monitor.cancel') } }],
    };
    const ha = new HaContextShell(parts);
    expect([ha.state, ha.holding]).toEqual(['INITIALIZING', false]);
    await ha.transitionTo('STANDBY');
    calls.length = 0;
    return body({ ...parts, ha, script, events, take: () => calls.splice(0), pass: ground.pass });
  });

const withActive = (body) =>
  withStandby(async (node) => {
    await node.ha.transitionTo('ACTIVE');
    node.take();
    return body(node);
  });

const failWith = (error) => () => Promise.reject(error);
const SHUTDOWN = 'Error encountered requiring NN shutdown. Shutting down immediately.';

describe('becoming active', () => {
  test('stops tailing, fences other writers and catches up before it writes, and holds calls until then', () =>
    withStandby(async ({ ha, script, take }) => {
      const seen = [];
      script['writer.open'] = () => seen.push(ha.state, ha.holding);
      ha.onEntered(() => seen.push(ha.state, ha.holding));
      await ha.transitionTo('ACTIVE');
      expect(take()).toEqual([
        'INFO Stopping services started for standby state',
        'tailer.stop',
        'INFO Starting services required for active state',
        'writer.takeOver',
        'catchUp 7',
        'writer.open 8',
        'leases.renewAll',
        'blocks.becomeActive',
        'safeMode.caughtUp',
        'redundancy.start',
        'monitor.start',
        'INFO Not starting CacheReplicationMonitor as name-node caching is disabled.',
      ]);
      expect(seen).toEqual(['STANDBY', true, 'ACTIVE', false]);
    }));

  test('in safe mode, it neither replicates blocks nor expires leases', () =>
    withStandby(async ({ ha, safeMode, take, pass }) => {
      safeMode.isOn = true;
      await ha.transitionTo('ACTIVE');
      await pass(2500);
      expect(take().slice(-3, -1)).toEqual(['safeMode.caughtUp', 'monitor.start']);
    }));

  test('is refused in safe mode with dfs.ha.nn.not-become-active-in-safemode', () =>
    withStandby(
      async ({ ha, safeMode, take }) => {
        safeMode.isOn = true;
        await expect(ha.transitionTo('ACTIVE')).rejects.toMatchObject({
          className: 'org.apache.hadoop.ha.ServiceFailedException',
          message: 'NameNode still not leave safemode',
        });
        expect([ha.state, take()]).toEqual(['STANDBY', []]);
      },
      { notBecomeActiveInSafeMode: true },
    ));

  test('aborts the process without writing if acknowledged edits could not be read', () =>
    withStandby(async ({ ha, namespace, take }) => {
      namespace.lastTxid = 6n;
      const reason = 'the shared journal ends at transaction 7, but only those up to 6 could be read';
      await expect(ha.transitionTo('ACTIVE')).rejects.toMatchObject({ code: 'EDITS_GAP', message: reason });
      expect(take().slice(-3)).toEqual([
        'catchUp 7',
        expect.stringContaining(`ERROR ${SHUTDOWN} LabError: ${reason}\n    at `),
        `fatal ${SHUTDOWN} ${reason}`,
      ]);
      expect(ha.state).toBe('STANDBY');
    }));

  test.each(['tailer.stop', 'writer.takeOver', 'catchUp', 'writer.open'])(
    'aborts the process if %s fails, and rejects the requests that wait',
    (step) =>
      withStandby(async ({ ha, script, take, host }) => {
        script[step] = failWith('broken');
        const outcomes = await Promise.allSettled([ha.transitionTo('ACTIVE'), ha.transitionTo('STANDBY')]);
        expect(outcomes.map(({ reason }) => reason)).toEqual(['broken', 'broken']);
        expect(take().slice(-2)).toEqual([`ERROR ${SHUTDOWN} broken`, `fatal ${SHUTDOWN} broken`]);
        const beganMs = host.clock.nowMs();
        await ha.stop();
        expect(host.clock.nowMs() - beganMs).toBeLessThan(10);
      }),
  );
});

describe('becoming standby', () => {
  test('refuses calls at once, closes the edit log before it tails, and ends the timers of the active', () =>
    withActive(async ({ ha, take, pass }) => {
      const done = ha.transitionTo('STANDBY');
      expect([ha.state, ha.holding]).toEqual(['STANDBY', false]);
      await done;
      await pass(10_000);
      expect(take()).toEqual([
        'monitor.cancel',
        'INFO Stopping services started for active state',
        'blocks.becomeStandby',
        'writer.close',
        'resolveJournalNodes',
        'INFO Starting services required for standby state',
        'tailer.start',
      ]);
    }));

  test('does not resolve the JournalNodes again in a process that is ending', () =>
    withActive(async ({ ha, lifetime, take }) => {
      lifetime.isEnding = true;
      await ha.transitionTo('STANDBY');
      expect(take()).not.toContain('resolveJournalNodes');
    }));
});

test('each change of state is published, and LastHATransitionTime leaves out the first state', () =>
  withStandby(async ({ ha, events, host }) => {
    expect(ha.lastChangeWallMs).toBe(0);
    for (const state of ['ACTIVE', 'STANDBY', 'OBSERVER']) await ha.transitionTo(state);
    expect(ha.lastChangeWallMs).toBe(host.clock.wallMs());
    const changed = (from, to) => ({ type: 'HaStateChanged', from, to, txid: 7n });
    expect(events).toEqual([
      changed('INITIALIZING', 'STANDBY'),
      { type: 'BecameStandby', txid: 7n },
      { type: 'PromotionStarted' },
      changed('STANDBY', 'ACTIVE'),
      { type: 'BecameActive', txid: 7n },
      changed('ACTIVE', 'STANDBY'),
      { type: 'BecameStandby', txid: 7n },
      changed('STANDBY', 'OBSERVER'),
    ]);
  }));

describe('an active', () => {
  test('checks for expired leases, and rolls a segment only when it exceeds the threshold', () =>
    withActive(async ({ writer, script, take, pass }) => {
      writer.log.lastTxid = 17n;
      await pass(3500);
      expect(take()).toEqual(['leases.expired 9000']);
      writer.log.lastTxid = 18n;
      script['log.roll'] = failWith('no quorum');
      await pass(3000);
      expect(take().filter((call) => !call.startsWith('leases'))).toEqual([
        'INFO NameNode rolling its own edit log because number of edits in open segment exceeds threshold of 10',
        'log.roll',
        'WARN roll failed: no quorum',
      ]);
    }));

  test('stops without finalizing its segment, and accepts no more edits', () =>
    withActive(async ({ ha, take, pass, host }) => {
      const beganMs = host.clock.nowMs();
      await ha.stop();
      expect(host.clock.nowMs() - beganMs).toBeLessThan(10);
      await pass(10_000);
      expect([ha.state, ...take()]).toEqual(['STOPPING', 'monitor.cancel', 'closeForWrite', 'writer.abandon']);
    }));
});

describe('a stop', () => {
  test('waits 2 seconds for a transition, which then never opens the edit log', () =>
    withStandby(async ({ ha, script, take, pass, host }) => {
      script.catchUp = () => pass(5000);
      void ha.transitionTo('ACTIVE');
      const beganMs = host.clock.nowMs();
      await ha.stop();
      expect(host.clock.nowMs() - beganMs).toBeCloseTo(2000, -1);
      await pass(10_000);
      expect(take().slice(-2)).toEqual(['catchUp 7', 'writer.abandon']);
    }));

  test('is not delayed or made fatal by a service that fails to stop', () =>
    withStandby(async ({ ha, script, lifetime, take, host }) => {
      lifetime.isEnding = true;
      script['tailer.stop'] = failWith(new Error('broken'));
      const beganMs = host.clock.nowMs();
      await ha.stop();
      expect(host.clock.nowMs() - beganMs).toBeLessThan(10);
      expect(take().slice(-2)).toEqual(['INFO did not stop cleanly: broken', 'writer.abandon']);
    }));
});
