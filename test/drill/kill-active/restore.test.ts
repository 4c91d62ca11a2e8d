/** How a round returns the cluster to the state in which it found it. */
import { describe, expect, test } from 'vitest';
import { Baseline } from '../../../src/drill/kill-active/baseline.js';
import { rejoinQuorum, removeWrites, restart } from '../../../src/drill/kill-active/restore.js';
import { inSmallCluster } from '../../small-cluster.js';
import { cut, scripted } from './scripted-arena.js';

describe('restart', () => {
  test('starts only the named roles that are down', () =>
    scripted({ roles: { nn2: 'down', jn2: 'down', jn3: 'down' } }, async (arena) => {
      await restart(arena, ['nn2', 'zkfc2', 'jn2']);
      expect(arena.timeline).toEqual(['0 [start nn2 jn2]']);
    }));

  test.each([{ jn1: 'silent' }, { zk1: 'looking' }, { nn2: 'initializing' }])('waits while %j', (roles) =>
    scripted({ roles }, async (arena) => {
      arena.setAfter(400, { jn1: 'up', zk1: 'up', nn2: 'up' });
      await restart(arena, ['jn1', 'zk1', 'nn2']);
      expect([arena.clock.nowMs(), arena.timeline]).toEqual([450, []]);
    }),
  );

  test('starts a role that keeps dying three times, and after a minute names the roles that are missing', () =>
    scripted({ hosts: ['nn1', 'nn2 jn2'], roles: { nn2: 'down', jn2: 'silent' } }, async (arena) => {
      arena.after.start = () => arena.set({ nn2: 'down' });
      await expect(restart(arena, ['nn1', 'nn2', 'jn2'])).rejects.toMatchObject({
        code: 'NOT_READY',
        message: 'nn2, jn2 did not rejoin the cluster within 60 s',
      });
      expect([arena.said, arena.clock.nowMs()]).toEqual([Array(3).fill('[start nn2]'), expect.closeTo(60_000, -3)]);
    }));
});

describe('rejoinQuorum', () => {
  test('does not roll the edit log unless a JournalNode was restarted', () =>
    scripted({}, async (arena) => {
      await rejoinQuorum(arena, ['nn1', 'zk1'], 'hdfs');
      expect(arena.calls).toEqual([]);
    }));

  test('rolls the edit log, and waits until each restarted JournalNode has the new segment', () =>
    scripted({ roles: { jn1: { txid: '9' }, jn2: 'silent', jn3: 'down' } }, async (arena) => {
      arena.setAfter(1000, { jn2: { txid: '11' } });
      arena.setAfter(2000, { jn1: { txid: '10' } });
      await rejoinQuorum(arena, ['nn2', 'jn1', 'jn2'], 'hdfs');
      expect([arena.calls, arena.clock.nowMs()]).toEqual([['hdfs: rollEdits'], expect.closeTo(2000, -3)]);
      expect(arena.servers[0].openConnections).toBe(0);
    }));

  test.each([
    ['jn1 did not rejoin the quorum within 10 s', false],
    ['no NameNode accepted rollEdits within 10 s', true],
  ])('gives up: %s', (message, hangs) =>
    scripted({ roles: { jn1: { txid: '9' } } }, async (arena) => {
      arena.hangs = hangs;
      await expect(rejoinQuorum(arena, ['jn1', 'jn2'], 'hdfs')).rejects.toMatchObject({ code: 'NOT_READY', message });
    }),
  );
});

describe('removeWrites', () => {
  const remove = (arena, workload, say = arena.say) => removeWrites(arena, workload, { path: '/w', user: 'hdfs', say });

  test.each([
    [{ hdfs: {} }, ['hdfs: delete -r /w']],
    [{ files: {} }, ['hdfs: delete -r /w-files']],
  ])('deletes the directory of the writer %j', (workload, calls) =>
    scripted({}, async (arena) => {
      await remove(arena, workload);
      expect([arena.calls, arena.said]).toEqual([calls, []]);
    }),
  );

  test('warns of each thing that remains', () =>
    scripted({}, async (arena) => {
      arena.hangs = true;
      await remove(arena, { hdfs: {}, ensemble: {} });
      expect(arena.said).toEqual([
        'warning: could not remove the HDFS directory /w: no NameNode accepted delete within 10 s',
        'warning: could not remove the znode /w: KeeperErrorCode = ConnectionLoss',
      ]);
    }));

  test('deletes the znode, does not warn if it is gone already, and closes its sessions', () =>
    inSmallCluster({}, async (cluster) => {
      const { arena } = cluster;
      const warnings = [];
      await arena.command(['zkCli.sh', 'create', '/w']);
      cluster.events.length = 0;
      for (const _ of ['present', 'gone']) await remove(arena, { ensemble: {} }, (text) => warnings.push(text));
      expect([warnings, cluster.eventsOf('SessionClosed').length]).toEqual([[], 2]);
      expect((await arena.command(['zkCli.sh', 'ls', '/'])).stdout).toContain('[hadoop-ha, zookeeper]');
    }));
});

describe('Baseline', () => {
  test('heals, resumes and starts what has changed, and leaves what was broken before', () =>
    scripted({ roles: { jn1: 'paused', zk1: 'down', jn2: 'silent', zk3: 'looking' } }, async (arena) => {
      arena.inForce = [cut('f0'), cut('f1')];
      const baseline = new Baseline(arena, arena.state);
      arena.inForce = [cut('f1'), cut('f2'), cut('f3')];
      arena.set({ nn2: 'paused', zkfc2: 'down', jn3: 'down' });
      await baseline.restore(arena.say);
      expect(arena.said).toEqual([
        ...['heal f2, f3', '[heal f2 f3]'],
        ...['resume nn2', '[resume nn2]'],
        ...['start zkfc2, jn3', '[start zkfc2 jn3]'],
      ]);
    }));

  test.each(['active', 'stopping'])('restarts an old active that is still %s at first, and then aborts', (nn1) =>
    scripted({}, async (arena) => {
      const baseline = new Baseline(arena, arena.state);
      arena.set({ nn1, nn2: 'active' });
      arena.setAfter(400, { nn1: 'down' });
      await baseline.restore(arena.say);
      expect(arena.timeline).toEqual(['450 [start nn1]']);
    }),
  );
});
