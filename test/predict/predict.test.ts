/** How a prediction is put together, with runs that a test answers: percentiles, varied keys, words, pictures. */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { XMLValidator } from 'fast-xml-parser';
import { describe, expect, test } from 'vitest';
import { resultText, reviewText, subjectText } from '../../src/cli/predict-text.js';
import { plotOf } from '../../src/predict/plot.js';
import { predict, type PredictOptions } from '../../src/predict/predict.js';
import { runOnThreads } from '../../src/campaign/sim-thread.js';
import type { Measurer } from '../../src/predict/runs.js';
import { outcomeOf, spreadOf, type Job, type Sample } from '../../src/predict/sample.js';
import type { Report } from '../../src/predict/prediction.js';
import { parseVariation } from '../../src/predict/vary.js';
import { directoryWith } from './files.js';

const sample = (totalMs: number | undefined, more: Partial<Sample> = {}): Sample => ({
  totalMs,
  outageMs: totalMs,
  limitMs: 300_000,
  phases: totalMs === undefined ? {} : { expire: totalMs - 1000, fence: 1000 },
  keys: { expire: ['ha.zookeeper.session-timeout.ms', 'tickTime'] },
  ...more,
});

describe('percentiles', () => {
  test('lie between the values', () => {
    expect(spreadOf([4, 1, 3, 2, 5])).toEqual({ count: 5, least: 1, p5: 1.2, median: 3, mean: 3, p95: 4.8, most: 5 });
    expect(spreadOf([7])).toMatchObject({ p5: 7, median: 7, p95: 7 });
    expect(spreadOf([])).toBeUndefined();
  });

  test('what never came is counted and not averaged', () => {
    const outcome = outcomeOf([sample(2000), sample(undefined), sample(4000)]);
    expect(outcome).toMatchObject({ runs: 3, ended: 2, total: { median: 3000 } });
    expect(outcome.phases.map(({ phase, spread }) => [phase, spread.median])).toEqual([
      ['expire', 2000],
      ['fence', 1000],
    ]);
  });
});

describe('--vary', () => {
  test.each<[string, string, readonly string[]]>([
    ['ha.zookeeper.session-timeout.ms=4000..12000:3', 'hadoop', ['4000', '8000', '12000']],
    ['tickTime=1000..2000', 'zoo', ['1000', '1250', '1500', '1750', '2000']],
    ['dfs.ha.tail-edits.period=1s..3s:3', 'hadoop', ['1s', '2s', '3s']],
    ['ha.health-monitor.rpc-timeout.ms=45000,5000', 'hadoop', ['45000', '5000']],
    ['ha.health-monitor.rpc-timeout.ms=1..2:9', 'hadoop', ['1', '2']],
    ['ha.zookeeper.session-timeout.ms.ns1=1..2:1', 'hadoop', ['1']],
  ])('%s', (text, of, values) => {
    expect(parseVariation(text, ['ns1'])).toEqual({ key: text.split('=')[0], of, values });
  });

  test.each<[string, string]>([
    ['ha.zookeeper.session.timeout.ms=1..2', 'did you mean ha.zookeeper.session-timeout.ms?'],
    ['ticktime=1..2', 'did you mean tickTime?'],
    ['colour=1..2', 'unknown key colour'],
    ['dfs.ha.tail-edits.namenode-retries=1..2', 'has no effect in a lab'],
    ['quorum.cnxn.threads.size=1..2', 'has no effect in a lab'],
    ['tickTime', 'expected KEY=a..b'],
    ['tickTime=1s..2m', 'different units'],
    ['tickTime=1..x', 'is not a range'],
    ['tickTime=1..2:1001', 'limit on values of a varied key (at most 1,000)'],
  ])('refused: %s', (text, problem) => {
    expect(() => parseVariation(text, ['ns1'])).toThrow(problem);
  });
});

const job = (seed: number): Job => ({ source: '', profile: undefined, keys: {}, failure: 'active-killed', seed });

describe('runs', () => {
  test('share the jobs, and each thread ends', async () => {
    const seen: number[] = [];
    let ended = 0;
    const measure: Measurer['run'] = async ({ seed }) => ({ sample: sample(seed) });
    const jobs = [1, 2, 3, 4, 5].map(job);
    await runOnThreads(
      [jobs],
      2,
      () => ({ run: measure, end: () => ended++ }),
      (_answer, { seed }) => seen.push(seed),
    );
    expect([...seen].sort()).toEqual([1, 2, 3, 4, 5]);
    expect(ended).toBe(2);
  });

  test('a thread that dies ends them all', async () => {
    const measure: Measurer['run'] = async () => Promise.reject(new Error('gone'));
    await expect(
      runOnThreads(
        [[job(1)]],
        1,
        () => ({ run: measure, end: () => {} }),
        () => {},
      ),
    ).rejects.toThrow('gone');
  });
});

/** What each run takes: a session's length, and a second for the fence; a dark host never ends with sshfence alone. */
const fake: Measurer['run'] = async ({ keys, failure, seed }) => {
  if (failure === 'session-expired') return { error: { text: 'nn1 ended', remedy: 'see its log' } };
  if (failure === 'host-dark') return { sample: sample(undefined) };
  const sessionMs = Number(keys.hadoop?.['ha.zookeeper.session-timeout.ms'] ?? 10_000);
  return { sample: sample(sessionMs + 1000 + 10 * seed) };
};

const options = (more: Partial<PredictOptions> = {}): PredictOptions => ({
  source: directoryWith(),
  failures: ['zkfc-killed', 'host-dark', 'session-expired'],
  runs: 3,
  seed: 1,
  threads: 2,
  begin: () => ({ run: fake, end: () => {} }),
  ...more,
});

describe('a report', () => {
  test('is about a nameservice that can fail over, wherever it stands', async () => {
    const hadoop = {
      'dfs.nameservices': 'logs,ns1',
      'dfs.namenode.rpc-address.logs': 'm9:8020',
      'dfs.namenode.shared.edits.dir': null,
      'dfs.namenode.shared.edits.dir.ns1': 'qjournal://j1:8485;j2:8485;j3:8485/ns1',
    };
    const report = await predict(options({ source: directoryWith({ hadoop }) }));
    expect(report).toMatchObject({ nameservice: 'ns1', findings: [] });
    expect(report.predicted).toHaveLength(3);
  });

  test('of files without HA that are refused says why, and nothing of an HA that they do not have', async () => {
    const source = mkdtempSync(join(tmpdir(), 'predict-'));
    const property = '<property><name>fs.defaultFS</name><value>hdfs://my_host:9000</value></property>';
    writeFileSync(join(source, 'core-site.xml'), `<configuration>${property}</configuration>`);
    const { findings } = await predict(options({ source }));
    expect(findings.filter(({ severity }) => severity === 'error')).toEqual([
      expect.objectContaining({ id: 'refused', title: 'fs.defaultFS: "hdfs://my_host:9000" is not host:port' }),
    ]);
    expect(findings.map(({ id }) => id)).not.toContain('journal-tolerates-nothing');
  });

  test('times, keys with their places, what never comes, what failed', async () => {
    const report = await predict(options());
    const [zkfc, dark, expired] = report.predicted;
    expect(zkfc!.outcome.total).toMatchObject({ count: 3, median: 11_020 });
    const keys = zkfc!.governed.find(({ phase }) => phase === 'expire')!.keys;
    expect(keys.map(({ key, value, source }) => [key, value, source.replace(/.*\//, '')])).toEqual([
      ['ha.zookeeper.session-timeout.ms', '10000', 'default'],
      ['tickTime', '2000', 'zoo.cfg: line 1'],
    ]);
    expect(dark!.outcome).toMatchObject({ ended: 0, total: undefined });
    expect(expired!.error).toBe('nn1 ended; see its log');
    const text = reportText(report, 140);
    expect(text.match(/has not warmed up/g)).toHaveLength(1);
    expect(text).toMatch(/^zkfc-killed +13\.5 s /m);
    expect(text).toMatch(/^host-dark +over 5 min +over 5 min /m);
    expect(text).toMatch(/^session-expired +unknown +unknown /m);
    expect(text).toContain('a run failed: nn1 ended; see its log');
    expect(text).toContain('tickTime=2000 (');
    expect(text).toMatch(/^ {2}expire +[\d.]+ s {2}#{20,30}\n {4}ha\.zookeeper\.session-timeout\.ms=/m);
    expect(text).toContain('shell(timeout 10 /opt/power-off) is not run');
    expect(text).toContain('Findings: none');
    expect(JSON.parse(JSON.stringify(report)).predicted).toHaveLength(3);

    // One run that does not end is the worst case.
    const run = async ({ seed }) => ({ sample: sample(seed === 2 ? undefined : 11_000) });
    const partly = await predict(options({ failures: ['zkfc-killed'], begin: () => ({ run, end: () => {} }) }));
    expect(reportText(partly, 140)).toMatch(
      /^zkfc-killed +over 5 min [^]*11\.0 s; 1 of 3 runs did not end within 300 s/m,
    );
    const narrow = reportText(report, 80);
    // A path is never broken, and its length depends on TMPDIR.
    const isOneWord = (line) => !/\S +\S/.test(line);
    expect(narrow.split('\n').filter((line) => line.length > 80 && !isOneWord(line))).toEqual([]);
  });

  test('findings alone run nothing', async () => {
    const report = await predict(
      options({ source: directoryWith({ hadoop: { 'dfs.ha.fencing.methods': 'sshfence' } }), runs: 0 }),
    );
    expect(report.predicted).toEqual([]);
    expect(reportText(report, 140)).toContain('error: fencing cannot succeed');
  });

  test('files that no lab can be made of still have findings', async () => {
    const report = await predict(options({ source: directoryWith({ zoo: { clientPort: '2182' } }) }));
    expect(report.predicted).toEqual([]);
    // The draft refuses it as well: that is told once.
    expect([...new Set(report.findings.map(({ id }) => id))]).toEqual(['quorum-names-nobody']);
    const other = directoryWith({ hadoop: { 'dfs.namenode.http-address.ns1.nn2': 'm2:8020' } });
    expect((await predict(options({ source: other }))).findings.map(({ id }) => id)).toEqual(['refused']);
  });

  test('Kerberos is left out of the runs, and that is said', async () => {
    const source = directoryWith({ hadoop: { 'hadoop.security.authentication': 'kerberos' } });
    const report = await predict(options({ source, failures: ['zkfc-killed'] }));
    expect(report.predicted[0]!.outcome.ended).toBe(3);
    expect(report.notes.join()).toMatch(/hadoop\.security\.authentication: kerberos: .*; the lab ignores this setting/);
  });

  test('failover by hand: what waits for a person is left out', async () => {
    const source = directoryWith({ hadoop: { 'dfs.ha.automatic-failover.enabled': 'false' } });
    const report = await predict(options({ source, failures: ['zkfc-killed', 'zookeeper-leader-killed'] }));
    expect(report.predicted.map(({ failure }) => failure)).toEqual(['zookeeper-leader-killed']);
    expect(report.notes.join()).toContain('automatic failover is disabled');
  });
});

describe('a varied key', () => {
  const varied = options({
    vary: 'ha.zookeeper.session-timeout.ms=4000..12000:3',
    failures: ['zkfc-killed', 'host-dark'],
  });

  test('a line a value', async () => {
    const text = reportText(await predict(varied), 100);
    expect(text).toMatch(/4000 +5\.0 s +5\.0 s +5\.0 s +3\n +8000 +9\.0 s/);
    expect(text).toMatch(/12000 +- +never +- +0 of 3/);
  });

  test('a picture: well-formed, each value once a panel, what never comes is marked', async () => {
    const svg = plotOf((await predict(varied)).varied!, '3.3.6');
    expect(XMLValidator.validate(svg)).toBe(true);
    expect(svg.match(/>8000</g)).toHaveLength(2);
    expect(svg.match(/<circle/g)).toHaveLength(3);
    expect(svg.match(/>never</g)).toHaveLength(3);
    expect(svg).not.toContain('NaN');
    expect(svg).toContain('Hadoop 3.3.6');
  });

  test('a bad key is refused before anything runs', async () => {
    const begin = (): never => {
      throw new Error('runs');
    };
    await expect(predict(options({ vary: 'tickTme=1..2', begin }))).rejects.toThrow('did you mean tickTime?');
  });
});

/** The parts in the order in which the command prints them. */
function reportText(report: Report, columns: number): string {
  if (report.runs * report.hosts === 0) return reviewText(report, columns, false);
  const style = { width: columns, color: false, unicode: false };
  return [subjectText(report, columns), resultText(report, style, false)].join('\n');
}
