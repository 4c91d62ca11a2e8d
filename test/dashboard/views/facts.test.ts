/** Timer events from simulated failovers, and the facts that are folded from events. */
import { describe, expect, test } from 'vitest';
import type { LabEvent, StampedEvent } from '../../../src/base/events.js';
import { foldEvents, noFacts, runningTimers, type RunningTimer } from '../../../src/dashboard/protocol/facts.js';
import { entryOf, entryValue } from '../../../src/recorder/codec.js';
import { inScene, type Scene } from './scene.js';

const timersOf = (scene: Scene): readonly RunningTimer[] => runningTimers(foldEvents(noFacts(), scene.events));

describe('timers', () => {
  test('a healthy cluster emits none, however much it writes', () =>
    inScene({}, async (scene) => {
      const before = scene.events.length;
      await scene.write(...Array.from({ length: 50 }, (_, index) => `/d${index}`));
      await scene.pass(30_000);
      expect(scene.events.slice(before).map(({ type }) => type)).not.toContain('TimerStarted');
      expect(timersOf(scene)).toEqual([]);
    }));

  test('a frozen NameNode costs a health check, a thread dump and a graceful fence, each to its limit', () =>
    inScene({ topology: 'configs/book' }, async (scene) => {
      const target = await scene.act('pause', 'active');
      const expected = [
        ['health-check', 45_000, 'ha.health-monitor.rpc-timeout.ms'],
        ['thread-dump', 20_000, 'dfs.ha.zkfc.nn.http.timeout.ms'],
        ['graceful-fence', 5000, 'ha.failover-controller.graceful-fence.rpc-timeout.ms'],
      ] as const;
      await scene.pass(2000);
      for (const [timer, timeoutMs, key] of expected) {
        expect(timersOf(scene)).toMatchObject([{ timer, target, timeoutMs, key }]);
        const [running] = timersOf(scene);
        await scene.pass(Number(running?.startedMs) + timeoutMs - scene.arena.clock.wallMs() - 20);
        expect(timersOf(scene)).toEqual([running]);
        await scene.pass(300);
      }
      await scene.pass(60_000);
      expect(timersOf(scene)).toEqual([]);
      expect(scene.events.filter((event) => 'timer' in event && event.timer === 'health-check')).toHaveLength(2);
    }));

  test('a graceful fence that cannot connect names the connection setting that it waits for', async () => {
    await inScene({ topology: 'configs/book' }, async (scene) => {
      await scene.act('kill', 'active');
      await scene.pass(500);
      expect(timersOf(scene)).toMatchObject([{ timer: 'graceful-fence', key: 'ipc.client.connect.retry.interval' }]);
    });
    await inScene({ topology: 'configs/book' }, async (scene) => {
      await scene.arena.losePower(await scene.arena.parties(['active-host']));
      await scene.pass(15_000);
      expect(timersOf(scene)).toMatchObject([{ key: 'ipc.client.connect.timeout', timeoutMs: 20_000 }]);
    });
  });

  test('failed fencing is followed by a pause before the election', () =>
    inScene({ hadoop: { 'dfs.ha.fencing.methods': 'shell(false)' } }, async (scene) => {
      await scene.act('kill', 'active');
      await scene.pass(500);
      expect(timersOf(scene)).toMatchObject([{ timer: 'rejoin-election', timeoutMs: 1000 }]);
    }));

  test('a slow quorum call is reported from its start until it is answered', () =>
    inScene({}, async (scene) => {
      await scene.act('pause', 'jn1', 'jn2');
      const startMs = scene.arena.clock.wallMs();
      const written = scene.write('/a');
      await scene.pass(250);
      expect(timersOf(scene)).toEqual([]);
      await scene.pass(250);
      const key = 'dfs.qjournal.write-txns.timeout.ms';
      expect(timersOf(scene)).toMatchObject([{ timer: 'journal-quorum', call: 'sendEdits', timeoutMs: 5000, key }]);
      expect(Number(timersOf(scene)[0]?.startedMs) - startMs).toBeLessThan(50);
      await scene.act('resume', 'jn1');
      await written;
      expect(timersOf(scene)).toEqual([]);
    }));

  test('an activation without a journal quorum shows both waits, which end with their roles', () =>
    inScene({}, async (scene) => {
      const standby = await scene.arena.resolve(['standby', 'standby-zkfc']);
      await scene.act('pause', 'jn1', 'jn2');
      await scene.act('kill', 'active');
      await scene.pass(2000);
      expect(timersOf(scene)).toMatchObject([{ timer: 'activation' }, { call: 'getJournalState' }]);
      await scene.arena.kill(standby);
      expect(timersOf(scene)).toEqual([]);
    }));
});

test('events give the same facts after they have been recorded', () =>
  inScene({}, async (scene) => {
    await scene.act('kill', 'active', 'zk-leader');
    await scene.pass(8000);
    const recorded = scene.events.map(({ wallMs, role, ...event }): StampedEvent => {
      const entry = entryOf(entryValue({ kind: 'event', event, wallMs, role }));
      return { ...(entry as { event: LabEvent }).event, wallMs, role };
    });
    expect(recorded.map(({ type }) => type)).toEqual(expect.arrayContaining(['RecoveryDecided', 'VoteChanged']));
    expect(foldEvents(noFacts(), recorded)).toEqual(foldEvents(noFacts(), scene.events));
  }));

describe('folding', () => {
  /** Events whose ids never repeat, and whose sessions, segments and elections never end. */
  function* endless(from: number, to: number): Iterable<StampedEvent> {
    for (let wallMs = from; wallMs < to; wallMs++) {
      const n = BigInt(wallMs);
      const events: readonly LabEvent[] = [
        { type: 'SessionOpened', session: n, timeoutMs: 4000, client: 'c:1' },
        { type: 'SessionExpired', session: -n },
        { type: 'VoteChanged', round: n / 100n, leader: 1, zxid: n, epoch: 1n },
        { type: 'SegmentStarted', journal: 'j', epoch: n, firstTxid: n },
        { type: 'WriterRefused', journal: 'j', epoch: n, promised: n, call: 'journal' },
        { type: 'FencingAttempted', target: 'nn1', method: 'm', succeeded: false, output: '' },
        { type: 'TimerStarted', timer: 'activation', target: `nn${n}`, timeoutMs: 1, elapsedMs: 0 },
      ];
      yield { ...(events[wallMs % events.length] as LabEvent), wallMs, role: 'r1' };
    }
  }
  const serialized = (value: unknown): string =>
    JSON.stringify(value, (_, part) => (part instanceof Map ? [...part] : typeof part === 'bigint' ? `${part}` : part));

  test('facts do not grow with the number of events, and earlier facts are not changed', () => {
    const early = foldEvents(noFacts(), endless(1_000_000, 1_007_000));
    const before = serialized(early);
    const late = foldEvents(early, endless(1_007_000, 1_028_000));
    expect(serialized(late).length).toBeLessThan(before.length * 1.01);
    expect(serialized(late)).not.toBe(before);
    expect(serialized(early)).toBe(before);
  });
});
