/** The release, the namespace size and the edit rate that a prediction assumes. */
import { describe, expect, test } from 'vitest';
import { quantity } from '../../src/api/predict.js';
import { reviewText } from '../../src/cli/predict-text.js';
import { predict } from '../../src/predict/predict.js';
import { simulate } from '../../src/predict/simulate.js';
import { directoryWith } from './files.js';

const fake = async () => ({ sample: { totalMs: 1000, limitMs: 300_000, phases: {} } });
const predicted = (change, more = {}, run = fake) =>
  predict({
    source: directoryWith(change),
    failures: ['active-killed', 'zookeeper-leader-killed'],
    runs: 1,
    seed: 1,
    threads: 1,
    begin: () => ({ run, end: () => {} }),
    ...more,
  });
const idsOf = ({ findings }) => findings.map(({ id }) => id);

test.each([
  ['sshfence', true],
  ['sshfence\nshell(/bin/true)', true],
  ['shell(/bin/true)\nsshfence', false],
  ['shell(timeout 20 /opt/power-off)', false],
])('with the fencing methods %j, fuser is mentioned: %s', async (methods, isMentioned) => {
  const report = await predicted({ hadoop: { 'dfs.ha.fencing.methods': methods } }, { runs: 0 });
  expect(reviewText(report, 120, false).includes('sshfence fails without fuser')).toBe(isMentioned);
});

describe('the release', () => {
  const noTimeout = { hadoop: { 'ipc.client.rpc-timeout.ms': null, 'dfs.ha.fencing.methods': 'shell(/bin/true)' } };

  test.each([
    [undefined, '3.3.6', true],
    ['2.10', '2.10.2', true],
    ['3.1.4', '3.1.4', true],
    ['3.2', '3.2.4', true],
    ['3.3', '3.3.6', true],
    ['3.4', '3.4.3', false],
    ['3.4.1', '3.4.3', false],
    ['3.5.0', '3.5.0', false],
  ])('%s has the defaults of %s', async (hadoop, assumed, waitsForEver) => {
    const report = await predicted(noTimeout, { hadoop, runs: 0 });
    expect(report.hadoop).toBe(assumed);
    expect(reviewText(report, 120, false)).toContain(`assumes the defaults of Hadoop ${assumed}`);
    expect(idsOf(report).includes('client-waits-for-ever')).toBe(waitsForEver);
    expect(report.notes).toHaveLength(hadoop === '3.4.1' ? 1 : 0);
  });

  test.each(['2.9.2', '3.0.3', '3', '3.40', 'latest', ''])('"%s" is refused', async (hadoop) => {
    await expect(predicted({}, { hadoop })).rejects.toMatchObject({
      code: 'USAGE',
      remedy: expect.stringContaining('2.10, 3.1, 3.2, 3.3, 3.4 or 3.5'),
    });
  });

  test('applies to the simulation: a client of 3.4 leaves a frozen NameNode after two minutes', async () => {
    const [frozen] = (await predicted(noTimeout, { hadoop: '3.4', failures: ['active-frozen'] }, simulate)).predicted;
    expect(Math.round(frozen.outcome.application.spread.median / 1000)).toBe(120);
    expect(frozen.applicationKeys[0]).toMatchObject({ value: '120000', source: 'default' });
  });

  test('knows its own keys and classes', async () => {
    const provider = 'org.apache.hadoop.hdfs.server.namenode.ha.RouterObserverReadProxyProvider';
    const hadoop = { 'dfs.journalnode.handler.count': '10', 'dfs.client.failover.proxy.provider.ns1': provider };
    expect(idsOf(await predicted({ hadoop }))).toEqual(['unknown-class', 'key-of-later-release']);
    expect(idsOf(await predicted({ hadoop }, { hadoop: '3.4' }))).toEqual([]);
  });
});

describe('a release before 3.3', () => {
  const titlesOf = async (hadoop, release) =>
    (await predicted({ hadoop }, { hadoop: release })).findings.map(({ title }) => title);

  test('is simulated as 3.3.6, and the report says so', async () => {
    expect((await predicted({}, { hadoop: '3.1' })).notes.join()).toContain('are not modelled');
  });

  test.each([
    ['dfs.ha.nn.not-become-active-in-safemode', '3.2', 'is a key of Hadoop 3.3.6, but 3.2.4 is assumed'],
    ['dfs.client.failover.resolve-needed.ns1', '3.1', 'is a key of Hadoop 3.3.6, but 3.1.4 is assumed'],
    ['dfs.journalnode.enable.sync', '2.10', 'is a key of Hadoop 3.1.4, but 2.10.2 is assumed'],
  ])('ignores %s', async (key, release, text) => {
    expect(await titlesOf({ [key]: 'false' }, release)).toEqual([`${key} ${text}`]);
    expect(await titlesOf({ [key]: 'false' }, '3.3')).toEqual([]);
  });

  test('is not advised to use a name that it lacks', async () => {
    const hadoop = { 'dfs.namenode.replication.interval': '3' };
    expect(await titlesOf(hadoop, '2.10')).toEqual([]);
    expect(await titlesOf(hadoop, '3.1')).toEqual(['1 key has a new name: dfs.namenode.replication.interval']);
  });

  test('may not accept a unit', async () => {
    const hadoop = { 'dfs.heartbeat.interval': '3s' };
    expect(await titlesOf(hadoop, '2.10')).toEqual(['Hadoop 2.10.2 does not accept a unit in dfs.heartbeat.interval']);
    expect(await titlesOf(hadoop, '3.1')).toEqual([]);
  });

  test.each([
    ['dfs.client.failover.proxy.provider.ns1', 'hdfs.server.namenode.ha.RouterObserverReadProxyProvider'],
    ['hadoop.http.filter.initializers', 'hdfs.web.AuthFilterInitializer'],
  ])('lacks a later class in %s', async (key, name) => {
    const className = `org.apache.hadoop.${name}`;
    expect(await titlesOf({ [key]: className }, '3.2')).toEqual([`${className} is not part of Hadoop 3.2.4`]);
  });
});

describe('the load', () => {
  test('by default is small, and the text says so', async () => {
    const report = await predicted({});
    expect(report.scale).toMatchObject({ namespaceSize: 0, editRate: 0, growth: [] });
    expect(reviewText(report, 200, false)).toContain('hold for a small, idle namespace; --namespace-size');
  });

  test.each([
    ['a roll every two minutes', {}, 120_000],
    ['a roll at the first tail after its period', { 'dfs.ha.log-roll.period': '90s' }, 120_000],
    ['in-progress tailing', { 'dfs.ha.tail-edits.in-progress': 'true', 'dfs.ha.tail-edits.period': '1s' }, 1000],
    ["only the active's own rolls", { 'dfs.ha.log-roll.period': '-1' }, 660_000],
  ])('the backlog of 1000 edits per second with %s', async (_, hadoop, count) => {
    const { scale } = await predicted({ hadoop }, { editRate: 1000, runs: 0 });
    expect(scale.growth).toMatchObject([{ step: 'edit-replay', count, extrapolated: false }]);
  });

  test('lengthens only takeovers, and extrapolation is marked', async () => {
    const [small, large] = [await predicted({}, { namespaceSize: 1e5 }), await predicted({}, { namespaceSize: 8e7 })];
    const added = ({ additions }) => additions.filter(({ phase }) => phase === 'catchUp');
    expect(added(small.predicted[0])).toMatchObject([{ extrapolated: false }]);
    expect(added(large.predicted[0])).toMatchObject([{ extrapolated: true }]);
    expect(added(large.predicted[0])[0].leastMs).toBeGreaterThan(500 * added(small.predicted[0])[0].leastMs);
    expect(added(large.predicted[1])).toEqual([]);
    expect([small, large].map((it) => reviewText(it, 200, true).includes('which is extrapolated'))).toEqual([
      false,
      true,
    ]);
    expect([small, large].map(idsOf)).toEqual([[], ['activation-exceeds-timeout']]);
  });

  test('is written with or without a unit', () => {
    expect(['2500', '2.5k', '80M', '1e6', 0.5].map((text) => quantity('n', text))).toEqual([2500, 2500, 8e7, 1e6, 0.5]);
    for (const text of ['-1', '1,000', 'many', '', '1e99', Infinity])
      expect(() => quantity('--edit-rate', text)).toThrow(/^--edit-rate .*expected a number/);
  });
});
