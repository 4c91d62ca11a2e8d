/** Entries as lanes, bands, gaps; and where they are drawn. */
import { describe, expect, test } from 'vitest';
import { bucketsOf, clientStory } from '../../src/report/client-strip.js';
import { layoutFigure } from '../../src/report/layout.js';
import { beside, Rows, textWidth, ticksOf } from '../../src/report/place.js';
import { stretchesOf } from '../../src/report/states.js';
import { storyOf } from '../../src/report/story.js';
import type { LabEvent } from '../../src/base/events.js';
import type { Entry } from '../../src/recorder/entry.js';
import { hostile, killActive, killActiveSim, storm } from './samples.js';

const roles = [
  { id: 'nn1', kind: 'namenode' },
  { id: 'zk1', kind: 'zookeeper' },
  { id: 'zkfc1', kind: 'zkfc' },
] as const;
const event = (wallMs: number, role: string, what: LabEvent): Entry => ({ kind: 'event', wallMs, role, event: what });

function states(role: string, ...entries: Entry[]): unknown {
  return stretchesOf(entries, roles, 0, 10_000)
    .get(role)!
    .map(({ fromMs, toMs, state }) => [state, fromMs, toMs]);
}

describe('what a role was', () => {
  test('seen, killed, launched, active', () => {
    expect(
      states(
        'nn1',
        { kind: 'state', wallMs: 40, role: 'nn1', state: 'standby', detail: '' },
        event(1000, 'lab', { type: 'RoleKilled', target: 'nn1' }),
        { kind: 'action', wallMs: 1001, role: 'drill', text: 'kill nn1', targets: ['nn1'] },
        event(3000, 'lab', { type: 'RoleLaunched', target: 'nn1' }),
        event(4000, 'nn1', { type: 'HaStateChanged', from: 'STANDBY', to: 'ACTIVE', txid: 1n }),
      ),
    ).toEqual([
      ['standby', 0, 1000],
      ['dead', 1000, 3000],
      ['starting', 3000, 4000],
      ['active', 4000, 10_000],
    ]);
  });

  test('after a pause it is what it was before; a resume of what was not paused says nothing', () => {
    expect(
      states(
        'zk1',
        event(0, 'zk1', { type: 'LeaderEstablished', epoch: 1n, zxid: 1n, supporters: [1] }),
        event(500, 'lab', { type: 'RoleResumed', target: 'zk1' }),
        event(1000, 'lab', { type: 'RolePaused', target: 'zk1' }),
        event(2000, 'lab', { type: 'RoleResumed', target: 'zk1' }),
      ),
    ).toEqual([
      ['leader', 0, 1000],
      ['paused', 1000, 2000],
      ['leader', 2000, 10_000],
    ]);
  });

  test('a word that nobody knows is some kind of running; entries outside the run are moved to its borders', () => {
    expect(
      states(
        'zkfc1',
        { kind: 'state', wallMs: -5, role: 'zkfc1', state: 'a new word', detail: '' },
        event(20_000, 'zkfc1', { type: 'LockCreated', session: 1n }),
        event(1, 'stranger', { type: 'LockCreated', session: 1n }),
      ),
    ).toEqual([['running', 0, 10_000]]);
  });
});

describe('the client', () => {
  test('gaps of singles and of gathered seconds; the told one in place of those that it covers', () => {
    const gaps = (told?: { fromMs: number; toMs: number }): unknown =>
      clientStory(hostile.entries, hostile.result.startedAtMs, told).gaps.map(({ fromMs, toMs }) => [fromMs, toMs]);
    expect(gaps()).toEqual([
      [25_990, 59_050],
      [19_950, 21_050],
    ]);
    expect(gaps({ fromMs: 20_000, toMs: 21_050 })).toEqual([
      [20_000, 21_050],
      [25_990, 59_050],
    ]);
    // No write failed in the pause of 300 ms, so it is an outage only during a failover.
    const pause = { fromMs: 24_400, toMs: 24_700 };
    expect(clientStory(hostile.entries, hostile.result.startedAtMs, undefined, [pause]).gaps).toContainEqual(pause);
  });

  test('a failover is looked at more closely', () => {
    const writes = [0, 40, 45, 90, 95].map(
      (wallMs): Entry => ({
        kind: 'operation',
        wallMs,
        role: 'c',
        operation: {
          operation: 'mkdirs',
          path: '/',
          tookMs: wallMs % 10 === 0 ? 40 : 1,
          outcome: 'acknowledged',
          retries: 0,
        },
      }),
    );
    const gaps = (span: { fromMs: number; toMs: number }): unknown => clientStory(writes, 0, undefined, [span]).gaps;
    expect(clientStory(writes, 0, undefined).gaps).toEqual([]);
    expect(gaps({ fromMs: 50, toMs: 92 })).toEqual([{ fromMs: 45, toMs: 90 }]);
    expect(gaps({ fromMs: 41, toMs: 44 })).toEqual([]);
  });

  test('buckets hold all that was acknowledged', () => {
    const acks = [
      { fromMs: 0, toMs: 0, count: 1 },
      { fromMs: 100, toMs: 999, count: 900 },
      { fromMs: 1000, toMs: 1000, count: 7 },
    ];
    const buckets = bucketsOf(acks, 0, 1000, 10);
    expect(buckets.reduce((sum, value) => sum + value, 0)).toBeCloseTo(901);
    expect(buckets[0]).toBe(1);
    expect(bucketsOf(acks, 5, 5, 3)).toEqual([0, 0, 0]);
  });
});

describe('faults', () => {
  test('each from its beginning to its end, over the lanes that it concerns', () => {
    const { bands, durationMs } = storyOf(hostile.result, hostile.entries);
    expect(bands.map(({ text, fromMs, toMs, family, roles: all }) => [text, fromMs, toMs, family, all.size])).toEqual([
      ['nn-2 isolated', 20_000, 40_000, 'network', 4],
      ['40 ms disk latency: a-role-with-a-long-name-1', 21_000, durationMs, 'disk', 1],
    ]);
  });
});

describe('places', () => {
  test('ticks are round, inside, and apart', () => {
    for (const [fromMs, toMs] of [
      [0, 1],
      [0, 60_000],
      [19_874, 21_176],
      [0, 86_400_000],
    ] as const) {
      const ticks = ticksOf({ fromMs, toMs, left: 100, right: 860 }, 0);
      expect(ticks.length, `${fromMs}-${toMs}`).toBeGreaterThan(0);
      for (const [index, { x }] of ticks.entries()) {
        expect(x).toBeGreaterThanOrEqual(100);
        expect(x).toBeLessThanOrEqual(860);
        if (index > 0) expect(x - ticks[index - 1]!.x).toBeGreaterThan(80);
      }
    }
  });

  test('rows keep pieces apart', () => {
    const rows = new Rows(2);
    expect([rows.place(0, 10), rows.place(5, 15), rows.place(10, 20), rows.place(6, 7)]).toEqual([0, 1, 0, undefined]);
  });

  test('a text beside the border goes to the other side', () => {
    expect(beside(100, 50, 0, 200)).toBe(104);
    expect(beside(190, 50, 0, 200)).toBe(136);
    expect(beside(20, 500, 0, 200)).toBe(0);
    expect(textWidth('WWW')).toBeGreaterThan(textWidth('iii'));
  });

  test.each(Object.entries({ killActive, killActiveSim, storm, hostile }))(
    '%s: everything is a number inside the figure',
    (_name, sample) => {
      const story = storyOf(sample.result, sample.entries);
      for (const close of [false, true]) {
        const figure = layoutFigure(story, { fromMs: 0, toMs: story.durationMs, zeroMs: 0, spans: [], close });
        const boxes = [
          ...figure.lanes,
          ...figure.lanes.flatMap(({ stretches }) => stretches),
          ...figure.bands.flatMap((band) => [band, ...band.shades]),
          ...(figure.client?.bars ?? []),
        ];
        for (const { x, y, width, height } of boxes) {
          expect([x, y, width, height].every(Number.isFinite)).toBe(true);
          expect(x).toBeGreaterThanOrEqual(figure.left - 0.01);
          expect(x + width).toBeLessThanOrEqual(figure.right + 2);
          expect(y + height).toBeLessThanOrEqual(figure.height);
        }
        expect(figure.lanes.map(({ role }) => role)).toEqual(
          close ? expect.arrayContaining([]) : sample.result.hosts.flatMap((host) => host.roles.map(({ id }) => id)),
        );
      }
    },
  );
});

test('ZooKeeper writes do not fill an HDFS outage in the client strip', () => {
  const writes = (role: string, operation: string, times: number[]): Entry[] =>
    times.map((wallMs, index) => ({
      kind: 'operation',
      role,
      wallMs,
      operation: {
        operation,
        path: '/a',
        tookMs: wallMs - (times[index - 1] ?? 0),
        outcome: 'acknowledged',
        retries: 0,
      },
    }));
  const zooKeeper = writes('client-2', 'setData', [50, 100, 150]);
  const entries = [...writes('client-1', 'mkdirs', [0, 200]), ...zooKeeper];
  const both = clientStory(entries, 0, undefined);
  expect(both.acks.map(({ fromMs }) => fromMs)).toEqual([0, 200]);
  expect(both.gaps).toEqual([]);
  const failover = { fromMs: 10, toMs: 190 };
  expect(clientStory(entries, 0, undefined, [failover]).gaps).toEqual([{ fromMs: 0, toMs: 200 }]);
  expect(clientStory(zooKeeper, 0, undefined).acks).toHaveLength(3);
});

test.for([
  [200, 0, false],
  [1900, 0, false],
  [200, 1, true],
  [2100, 0, true],
])('a write of %i ms with %i retries is painted as an outage: %s', ([ms, retries, isOutage]) => {
  const { startedAtMs } = hostile.result;
  const entries = [0, ms].map((tookMs) => ({
    kind: 'operation',
    wallMs: startedAtMs + tookMs,
    role: 'c',
    operation: { operation: 'mkdirs', path: '/', tookMs, outcome: 'acknowledged', retries: tookMs && retries },
  }));
  const expected = isOutage ? [{ fromMs: 0, toMs: ms }] : [];
  expect(clientStory(entries, startedAtMs, undefined).gaps).toEqual(expected);
  const hdfs = { acknowledged: 2, retried: retries, failed: 0 };
  const client = { ...hdfs, hdfs, longestOutageAtMs: 0, longestOutageMs: ms, lost: [] };
  expect(storyOf({ ...hostile.result, failovers: [], client }, entries).client.gaps).toEqual(expected);
});
