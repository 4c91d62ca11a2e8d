/** The time without writes and the longest pause, in the simulator. */
import { expect, test } from 'vitest';
import { parseBudget } from '../../src/predict/budget.js';
import { predict } from '../../src/predict/predict.js';
import { simulate } from '../../src/predict/simulate.js';
import { directoryWith } from './files.js';

const predicted = (failures, change, more) =>
  predict({
    ...{ source: directoryWith(change), env: {}, failures, runs: 2, seed: 1, threads: 1, ...more },
    begin: () => ({ run: simulate, end: () => {} }),
  });

const waits = async (...given) => (await predicted(...given)).predicted.map(({ withoutWrites }) => withoutWrites);

test('the active serves while the session of its ZKFC expires, and while ZooKeeper elects', async () => {
  const [zkfc, leader] = (await predicted(['zkfc-killed', 'zookeeper-leader-killed'])).predicted;
  expect(zkfc.outcome.total.most).toBeGreaterThan(10_000);
  expect(zkfc.outcome.outage.most).toBeLessThan(100);
  expect(zkfc.worstPhases.map(({ phase }) => phase)).not.toContain('expire');
  expect([leader.withoutWrites, leader.clientWait]).toMatchObject([{ ms: 0 }, { kind: 'ends' }]);
});

test('a health timeout of 5 min is an outage that ends, and misses a budget', async () => {
  const hadoop = { 'ha.health-monitor.rpc-timeout.ms': '300000' };
  const failures = ['active-frozen', 'gc-pause'];
  const report = await predicted(failures, { hadoop }, { budget: parseBudget(['90s'], failures) });
  // One check interval, the timeout, the thread dump, the graceful fence, and 2.5 s for Apache.
  expect(report.predicted.map(({ withoutWrites }) => Math.floor(withoutWrites.ms / 1000))).toEqual([328, 300]);
  expect(report.budget.isMet).toBe(false);
  expect(report.advice.after[0].withoutWrites.ms).toBeLessThanOrEqual(90_000);
}, 120_000);

test.for([
  ['sshfence', 'repair'],
  ['shell(sleep 100000)', 'longer'],
])('with %j, the outage of a dark host is of the kind %s', async ([methods, kind]) => {
  expect(await waits(['host-dark'], { hadoop: { 'dfs.ha.fencing.methods': methods } })).toMatchObject([{ kind }]);
});

test.for(['1', '2', '3'])('a host can be lost with the ZooKeeper leader if it has server %s', async (id) => {
  const quorum = ['1', '2', '3'].map((each) => `${each === id ? 'm1' : `z${each}`}:2181`).join();
  const change = { hadoop: { 'ha.zookeeper.quorum': quorum }, zoo: { [`server.${id}`]: 'm1:2888:3888' } };
  const [apart] = await waits(['host-dark']);
  const [together] = await waits(['host-dark'], change);
  // The followers wait 5 ticks of 2 s for their leader.
  expect(Math.round((together.ms - apart.ms) / 1000)).toBe(10);
});

// TCP repeats a connection request after 1, 3, 7 and 15 s, and an edit fails if the next one is after its timeout.
test.for([
  [10_000, 15_000, '120', 7000],
  [10_000, 30_000, '120', 7000],
  [20_000, 30_000, '120', 15_000],
  [20_000, 40_000, '20', 15_000],
])(
  'with a journal timeout of %i ms, a session of %i ms and rolls every %s s, a cut of %i ms is survived',
  async (row) => {
    const [journalMs, sessionMs, roll, expectedMs] = row;
    const source = directoryWith({
      hadoop: {
        ...{ 'dfs.qjournal.write-txns.timeout.ms': `${journalMs}`, 'ha.zookeeper.session-timeout.ms': `${sessionMs}` },
        ...{ 'dfs.ha.log-roll.period': roll, 'dfs.ha.tail-edits.period': '10', 'ipc.client.connect.timeout': '20000' },
      },
    });
    const timing = { quantile: 0, turn: 0, hitsLeader: false };
    const job = { source, keys: {}, failure: 'network-pause', seed: 1, timing, hadoop: '3.3.6', omitsClient: true };
    expect(Math.abs((await simulate(job)).sample.totalMs - expectedMs)).toBeLessThanOrEqual(400);
  },
);
