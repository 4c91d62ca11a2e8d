/** A drill states only what its clients have shown. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { runDrill } from '../../../src/api/run-drill.js';
import { durationText } from '../../../src/base/duration.js';
import { Tally } from '../../../src/drill/tally.js';
import { compareText } from '../../../src/report/compare-text.js';
import { htmlReport } from '../../../src/report/html.js';
import { junitXml } from '../../../src/report/junit.js';
import { markdown } from '../../../src/report/markdown.js';
import { readRecorded } from '../../../src/report/recorded.js';
import { PLAIN_STYLE } from '../../../src/report/text-page.js';
import { plainReport } from '../../../src/report/text.js';
import { root, run as exec } from '../../cluster/lab-fixture.js';
import { storyOf } from '../../../src/report/story.js';

const dir = mkdtempSync(join(tmpdir(), 'halab-evidence-'));
const runs = join(dir, 'halab/runs');
afterAll(() => rmSync(dir, { recursive: true, force: true }));

function run(fields) {
  const file = join(dir, 'd.yaml');
  const defaults = { drill: 'd', title: 't', lesson: 'l', expect: [{ failovers: { atMost: 9 } }] };
  writeFileSync(file, JSON.stringify({ ...defaults, ...fields }));
  return runDrill(file, { sim: true, recordTo: runs });
}

const passes = ({ expectations }) => expectations.map(({ held }) => held);

test('a value above its upper limit fails', async () => {
  const limits = { failovers: [0, 1], outage: ['1ms', '1h'], phase: ['1ms', '1h'], acknowledged: [1, 100_000] };
  const result = await run({
    steps: [{ at: '500ms', kill: 'active' }, { wait: '5s' }],
    expect: Object.entries(limits).flatMap(([claim, both]) => both.map((atMost) => ({ [claim]: { atMost } }))),
  });
  expect(passes(result)).toEqual(Object.keys(limits).flatMap(() => [false, true]));
});

test('a new active in safe mode leaves the outage open, in every output', async () => {
  const result = await run({
    steps: [{ at: '500ms', hold: 'safe-mode' }, { kill: 'active' }],
    expect: [
      { event: 'BecameActive', within: '5s' },
      { outage: { atMost: '1h' } },
      { outage: { atLeast: '1s' } },
      { outage: { atLeast: '1h' } },
      { phase: { atMost: '1h' }, of: 'serve' },
      { phase: { atMost: '1h' } },
    ],
  });
  expect(passes(result)).toEqual([true, false, true, false, false, true]);
  expect(result.expectations.at(-1).detail).toContain('until active, no write acknowledged');
  expect(result).toMatchObject({ verdict: 'failed', client: { outageOpen: true, readBack: true } });
  const [{ to }] = result.failovers;
  expect(result.writableAfterHealing).toBe(to);

  const { entries } = await readRecorded(runs, result.id);
  // The real lower bound equals the length of the hold, which the timeline rightly shows.
  result.client.longestOutageMs = 77_700;
  const tally = new Tally('d');
  tally.add(result);
  const reports = [plainReport(result), markdown(result), htmlReport(result, entries), junitXml([result])];
  const listed = await exec(join(root, 'lab/bin/halab'), ['runs'], { XDG_STATE_HOME: dir });
  for (const text of [...reports, compareText(result, result, PLAIN_STYLE, true), tally.text, listed.out]) {
    expect(text).toContain('still open');
    expect(text).not.toContain(durationText(result.client.longestOutageMs));
    expect(text).not.toContain('writes continued');
  }
  for (const text of reports) expect(text).toMatch(new RegExp(`Safe mode.*${to} from 0\\.5\\d\\d s to`));
});

test('writes that could not be read back are not reported as kept', async () => {
  const result = await run({
    workload: { hdfs: {}, files: {}, ensemble: {} },
    heal: false,
    steps: [{ at: '500ms', kill: 'all' }],
    expect: ['hdfs', 'files', 'ensemble'].map((of) => ({ outage: { atMost: '1h' }, of })),
  });
  expect(passes(result)).toEqual([false, false, false]);
  expect(result.client).toMatchObject({ readBack: false, ensembleOutageOpen: true });
  for (const text of [plainReport(result), markdown(result)]) expect(text).toContain('not read back');
  expect(htmlReport(result, [])).toContain('<dt>lost</dt><dd class="bad">unknown</dd>');
});

test('a settled cluster that rejects writes has not been healed', async () => {
  const result = await run({ workload: 'none', steps: [{ run: { command: 'hdfs dfsadmin -safemode enter' } }] });
  expect(result.violations).toMatchObject([{ check: 'Converges', message: expect.stringContaining('safe mode') }]);
  expect(result.safeMode.map(({ toMs }) => toMs)).toEqual([undefined, undefined]);
});

test('an infrequent writer has no open outage, and its writes are counted apart from those to ZooKeeper', async () => {
  const result = await run({ workload: { hdfs: { every: '5s', lanes: 1 }, ensemble: {} }, steps: [{ kill: 'dn1' }] });
  const { outageOpen, hdfs, zooKeeper, acknowledged } = result.client;
  expect([outageOpen, hdfs.acknowledged, acknowledged]).toEqual([false, 2, 2 + zooKeeper.acknowledged]);
  expect(zooKeeper.acknowledged).toBeGreaterThan(2);
  expect(plainReport(result)).toContain(' 2 acknowledged by HDFS, 0 lost');
  expect(htmlReport(result, [])).toContain('<dt>HDFS writes</dt><dd>2</dd>');
});

test('an expectation that nothing could have contradicted fails', async () => {
  const result = await run({
    workload: 'none',
    steps: [{ name: 'pause', wait: '1s' }],
    expect: [
      { failed: { atMost: 0 } },
      { error: 'refused', never: true },
      { state: { nn9: 'active' }, never: true },
      { state: { cluster: 'headless' }, always: true, for: '500ms' },
      { state: { cluster: 'headless' }, never: true },
    ],
  });
  expect(passes(result)).toEqual([false, false, false, false, true]);
});

test.each([false, true])('a failed command is a JUnit failure (background: %s)', async (background) => {
  const result = await run({ steps: [{ run: { command: 'hdfs dfs -ls /missing', background } }] });
  expect(junitXml([result])).toContain('<failure type="step"');
  expect(plainReport(result)).toContain('exited with code 1');
});

test('every lost write is counted, and fails the JUnit suite', async () => {
  const result = await run({
    workload: { hdfs: { lanes: 20 } },
    steps: [{ at: '2s', run: { command: 'hdfs dfs -rm -r /drill' } }],
  });
  expect(result.client.lostCount).toBeGreaterThanOrEqual(result.client.acknowledged);
  expect(result.client.lost).toHaveLength(51);
  expect(junitXml([result])).toContain(`<failure type="lost" message="${result.client.lostCount} lost">`);
});

test.for(['hdfs', 'files'])('the lost writes of the %s writer end no outage', async (writer) => {
  const outageOf = async (command) =>
    (await run({ workload: { [writer]: {} }, steps: [{ at: '5s', run: { command } }] })).client;
  expect((await outageOf('hdfs dfs -ls /')).longestOutageMs).toBeLessThan(1000);
  const client = await outageOf('hdfs dfs -rm -r /drill/*/*');
  expect(client.outageOpen).toBe(false);
  expect(client.longestOutageMs).toBeGreaterThan(2000);
});

test("the timeline shows a host without power as dead, and does not take the writer's pauses for outages", async () => {
  const result = await run({ steps: [{ at: '2s', powerLoss: ['m1', 'm2'] }], heal: false });
  const { lanes, client } = storyOf(result, (await readRecorded(runs, result.id)).entries);
  expect(lanes.find(({ role }) => role === 'nn1').stretches.at(-1).state).toBe('dead');
  expect(client.gaps).toMatchObject([{ open: true }]);
});

test('blocks that lack a replica fail the run, but are not lost', async () => {
  const { verdict, client, violations } = await run({
    workload: { files: {} },
    config: { hadoop: { 'dfs.namenode.redundancy.interval.seconds': 3600 } },
    steps: [{ at: '1s', kill: 'dn3', for: '4s' }],
  });
  expect(client).toMatchObject({ readBack: true, lostCount: 0 });
  expect([verdict, ...new Set(violations.map(({ check }) => check))]).toEqual(['failed', 'ReplicationRestored']);
});
