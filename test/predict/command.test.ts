/** `halab predict` as a program: exit codes, usage, JSON. Findings alone: no runs. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { main } from '../../src/cli/main.js';
import { directoryWith } from './files.js';

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
  process.exitCode = 0;
});

async function halab(...args: readonly string[]): Promise<{ code: unknown; out: string; err: string }> {
  let [out, err] = ['', ''];
  vi.spyOn(process.stdout, 'write').mockImplementation((text) => ((out += String(text)), true));
  vi.spyOn(process.stderr, 'write').mockImplementation((text) => ((err += String(text)), true));
  process.exitCode = undefined;
  await main(['predict', ...args]);
  const code = process.exitCode;
  vi.restoreAllMocks();
  return { code, out, err };
}

const bad = directoryWith({ hadoop: { 'dfs.ha.fencing.methods': 'sshfence' } });

describe('halab predict', () => {
  test('errors are findings, and fail only where that is asked for', async () => {
    const { code, out } = await halab(bad, '--findings');
    expect(code).toBe(0);
    expect(out).toContain('error: fencing cannot succeed');
    expect((await halab(bad, '--findings', '--strict')).code).toBe(1);
    expect((await halab(directoryWith(), '--findings', '--strict')).code).toBe(0);
    const onlyLab = await halab(
      directoryWith({ hadoop: { 'ha.zookeeper.auth': '@/no/file' } }),
      '--findings',
      '--strict',
    );
    expect(onlyLab).toMatchObject({ code: 1, out: expect.stringContaining('Findings: 1 warning') });
  });

  test('env files are not executed, and their unevaluated lines are reported', async () => {
    const files = { 'hadoop-env.sh': 'A=1\nexport B=$(hostname)\n', 'java.env': 'C=`hostname`\n' };
    const { out } = await halab(directoryWith({ files }), '--findings', '--json');
    expect(JSON.parse(out).notes).toEqual([
      expect.stringContaining('hadoop-env.sh: line 2'),
      expect.stringContaining('java.env: line 1'),
      expect.stringContaining('fuser'),
    ]);
  });

  test('exits 1 if no run can start', async () => {
    const { code, err } = await halab(directoryWith({ zoo: { dataDir: null } }));
    expect(code).toBe(1);
    expect(err).toContain('the prediction is incomplete');
  });

  test('an outage that no timer ends is not shown as the time until the abort', async () => {
    const args = ['configs/book', '--failure', 'journal-majority-dark', '--runs', '1', '--jobs', '1'];
    expect((await halab(...args)).out).toMatch(/^journal-majority-dark +until a repair +until a repair /m);
    expect(JSON.parse((await halab(...args, '--json')).out).predicted).toMatchObject([{ lastsUntilRepair: true }]);
  });

  test('the table comes before the findings, within 100 columns', async () => {
    const { out } = await halab('configs/book', '--failure', 'active-killed', '--runs', '1', '--jobs', '1');
    expect(out).toMatch(/^configs\/book: [^]*^FAILURE .*\nactive-killed +4\.5 s [^]*^Findings: /m);
    expect(out.match(/^Findings: /gm)).toHaveLength(1);
    expect(out).toMatch(/^ {2}active-killed +fence 1\.0 s: ipc\.client\.connect\.retry\.interval=1000$/m);
    expect(out).not.toContain('Phases and the keys');
    expect(out.split('\n').filter((line) => line.length > 100)).toEqual([]);
  });

  test('a budget decides the exit code, and --markdown - replaces the text', async () => {
    const args = ['configs/book', '--failure', 'active-killed', '--runs', '2', '--jobs', '1', '--max-outage'];
    expect(await halab(...args, '5s', '--markdown', '-')).toMatchObject({
      code: 0,
      out: expect.stringMatching(/^# HDFS outages of hdfs-cluster\n[^]*The budget is met/),
    });
    expect(await halab(...args, '4s')).toMatchObject({ code: 1, out: expect.stringContaining('4 s MISSED') });
  });

  test('text wraps to COLUMNS, and the details of notes need --verbose', async () => {
    vi.stubEnv('COLUMNS', '72');
    const { out } = await halab('configs/book', '--findings');
    expect(out.split('\n').filter((line) => line.length > 72)).toEqual([]);
    // No run can start without a dataDir, which keeps this fast.
    const noted = directoryWith({ zoo: { dataDir: null }, hadoop: { 'dfs.name.dir': '/data/name' } });
    expect((await halab(noted)).out).toMatch(/^note: .*dfs\.name\.dir$[^]*^Add --verbose/m);
    expect((await halab(noted, '--verbose')).out).toContain('Deprecated names still work');
  });

  test('by default a warning has its place and its fix, and --verbose adds the rest', async () => {
    const brief = (await halab('configs/book', '--findings')).out;
    const full = (await halab('configs/book', '--findings', '--verbose')).out;
    expect(brief).toMatch(/^warning: nothing is fenced.*\n.*hdfs-site.xml:61: .*\n {2}Fix: List sshfence/m);
    expect(brief.split('\n').length).toBeLessThanOrEqual(32);
    expect(brief.match(/^(warning|note): /gm)).toEqual(full.match(/^(warning|note): /gm));
    for (const detail of ['Condition: ', 'A failover works.', 'Fix: Write dfs.namenode.name.dir'])
      expect([brief.includes(detail), full.includes(detail)]).toEqual([false, true]);
  });

  test("the user's settings come before the defaults", async () => {
    const hadoop = { 'ipc.client.rpc-timeout.ms': null, 'dfs.name.dir': '/data/name', 'dfs.replicaton': '2' };
    const dir = directoryWith({ hadoop });
    expect((await halab(dir, '--findings')).out).toMatch(
      /In your files:.*dfs\.replicaton.*dfs\.name\.dir.*Defaults that your files keep.*no timeout/s,
    );
    expect(JSON.parse((await halab(dir, '--findings', '--json')).out).findings).toMatchObject([
      { id: 'misspelt-key', origin: 'files' },
      { id: 'client-waits-for-ever', origin: 'defaults' },
      { id: 'deprecated-key', origin: 'files' },
    ]);
  });

  test('JSON', async () => {
    const { out } = await halab(bad, '--findings', '--json');
    expect(JSON.parse(out).findings[0]).toMatchObject({ id: 'fencing-needs-the-host', severity: 'error' });
  });

  test.each<[string, readonly string[], string]>([
    ['no such failure', ['--failure', 'earthquake'], 'Allowed choices are active-killed'],
    ['no runs', ['--runs', '0'], 'expected an integer of at least 1'],
    ['an unknown release', ['--hadoop', '2.7'], 'the defaults of Hadoop "2.7" are not known'],
    ['a size with separators', ['--namespace-size', '1,000'], '--namespace-size 1,000: expected a number'],
    ['a misspelt key', ['--vary', 'ticktime=1..2'], 'did you mean tickTime?'],
    ['a budget without a unit', ['--max-outage', '30'], '--max-outage 30: invalid duration'],
    ['a budget without runs', ['--max-outage', '30s', '--findings'], '--max-outage needs simulated runs'],
    ['a budget for the median', ['--max-outage', '30s', '--runs', '1'], 'a single run is the median'],
    ['a budget for a varied key', ['--max-outage', '30s', '--vary', 'tickTime=1,2'], 'cannot be combined with --vary'],
    ['JUnit without a budget', ['--junit', 'x.xml'], '--junit requires --max-outage'],
    ['two reports on the standard output', ['--markdown', '-', '--json'], '--markdown -: --json writes there too'],
    ['a report in no directory', ['--html', '/no/such/report.html'], '--html /no/such/report.html: '],
    ['a picture of nothing', ['--svg', 'x.svg'], '--svg requires --vary'],
  ])('%s is wrong usage', async (_what, args, text) => {
    const { code, err } = await halab(bad, ...args);
    expect(code).toBe(2);
    expect(err).toContain(text);
  });

  test.each([['--html'], ['--markdown'], ['--junit', '--max-outage', '30s'], ['--svg', '--vary', 'tickTime=1,2']])(
    '%s does not overwrite a configuration file',
    async (option, ...more) => {
      const dir = directoryWith({ files: { 'topology.yaml': 'name: mine\n' } });
      for (const file of ['hdfs-site.xml', 'zoo.cfg', 'topology.yaml'].map((name) => join(dir, name))) {
        const before = readFileSync(file, 'utf8');
        const { code, err } = await halab(dir, option, file, ...more);
        expect([code, readFileSync(file, 'utf8')]).toEqual([2, before]);
        expect(err).toContain(`${option} ${file}: the file exists`);
      }
    },
  );

  test('a run that fails keeps the earlier report, and leaves no earlier verdict for CI', async () => {
    const [html, junit] = ['report.html', 'report.xml'].map((name) => join(directoryWith(), name));
    writeFileSync(html, '<p>earlier</p>');
    writeFileSync(junit, '<testsuites failures="0"/>');
    expect((await halab('/no/such/place', '--max-outage', '30s', '--html', html, '--junit', junit)).code).toBe(1);
    expect([html, junit].map((file) => readFileSync(file, 'utf8'))).toEqual(['<p>earlier</p>', '']);
  });

  test('no such directory', async () => {
    const { code, err } = await halab('/no/such/place');
    expect(code).toBe(1);
    expect(err).toContain('/no/such/place: no such directory');
  });
});
