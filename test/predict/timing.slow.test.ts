/** Three runs at chosen timer phases give the shortest, the median and the longest wait. */
import { expect, test } from 'vitest';
import { simulate } from '../../src/predict/simulate.js';
import { timingOf } from '../../src/predict/timing.js';
import { directoryWith } from './files.js';

async function phases(failure, phase, change) {
  const source = directoryWith(change);
  const times = [];
  for (const index of [0, 1, 2]) {
    const job = { source, keys: {}, failure, seed: index + 1, timing: timingOf(failure, index, 3), hadoop: '3.3.6' };
    times.push((await simulate(job)).sample.phases[phase]);
  }
  return times;
}

// With a timeout of 6 s, every ping would fall on the same part of a tick.
test.each([
  [10_000, 2333],
  [6000, 2000],
])('a session of %i ms expires up to a ping interval earlier, and up to a tick later', async (timeoutMs, pingMs) => {
  const tickMs = 2000;
  const hadoop = { 'ha.zookeeper.session-timeout.ms': String(timeoutMs) };
  const [least, median, most] = await phases('zkfc-killed', 'expire', { hadoop });
  expect(Math.abs(least - (timeoutMs - pingMs))).toBeLessThan(200);
  expect(Math.abs(median - (timeoutMs + (tickMs - pingMs) / 2))).toBeLessThan(100);
  expect(Math.abs(most - (timeoutMs + tickMs))).toBeLessThan(200);
});

// A follower reports its sessions 150 ms before each half tick, so the rounding on it is `extraMs` longer.
test.each([
  [10_000, 2333, 650],
  [11_000, 2666, 1150],
  [15_000, 4000, 150],
])(
  'with ticks of 3 s, a session of %i ms reaches both extremes with every seed',
  async (timeoutMs, pingMs, extraMs) => {
    const hadoop = { 'ha.zookeeper.session-timeout.ms': String(timeoutMs) };
    const source = directoryWith({ hadoop, zoo: { tickTime: '3000' } });
    for (const seed of [1, 2, 3, 4])
      for (const [quantile, expectedMs] of [
        [0, timeoutMs - pingMs],
        [1, timeoutMs + 3000 + extraMs],
      ]) {
        const timing = { quantile, turn: 0, hitsLeader: false };
        const job = { source, keys: {}, failure: 'zkfc-killed', seed, timing, hadoop: '3.3.6', omitsClient: true };
        expect(Math.abs((await simulate(job)).sample.phases.expire - expectedMs), `${seed} ${quantile}`).toBeLessThan(
          200,
        );
      }
  },
  60_000,
);

test('a frozen NameNode is found at the next health check', async () => {
  const hadoop = {
    'ha.health-monitor.check-interval.ms': '4000',
    'ha.health-monitor.rpc-timeout.ms': '1000',
    'dfs.ha.zkfc.nn.http.timeout.ms': '1000',
  };
  const times = await phases('active-frozen', 'detect', { hadoop });
  expect(times.map((ms) => Math.round(ms / 200) * 200)).toEqual([2000, 4000, 6000]);
});

test('the runs divide the phases evenly, and a quarter of the host failures take the leader', () => {
  const timings = (failure, runs) => Array.from({ length: runs }, (_, index) => timingOf(failure, index, runs));
  expect(timings('zkfc-killed', 1)).toMatchObject([{ quantile: 0.5, hitsLeader: false }]);
  expect(timings('zkfc-killed', 5).map(({ quantile }) => quantile)).toEqual([0, 0.25, 0.5, 0.75, 1]);
  for (const failure of ['host-killed', 'host-dark'])
    expect(timings(failure, 20).filter(({ hitsLeader }) => hitsLeader)).toHaveLength(5);
});
