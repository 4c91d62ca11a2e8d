/** Budgets, advice and reports, with runs that a formula answers. test/oracle/production has them in the simulator. */
import { XMLParser, XMLValidator } from 'fast-xml-parser';
import { describe, expect, test } from 'vitest';
import { budgetText } from '../../src/cli/predict-budget-text.js';
import { resultText } from '../../src/cli/predict-text.js';
import { parseBudget } from '../../src/predict/budget.js';
import { FAILURE_NAMES } from '../../src/predict/failure-name.js';
import { predictionHtml } from '../../src/predict/output/html.js';
import { predictionJunit } from '../../src/predict/output/junit.js';
import { predictionMarkdown } from '../../src/predict/output/markdown.js';
import { adviceXml } from '../../src/predict/output/words.js';
import { predict } from '../../src/predict/predict.js';
import { directoryWith, settingsWith } from './files.js';

const HEALTH = 'ha.health-monitor.rpc-timeout.ms';
const DUMP = 'dfs.ha.zkfc.nn.http.timeout.ms';
const SESSION = 'ha.zookeeper.session-timeout.ms';
const SSH = 'dfs.ha.fencing.ssh.connect-timeout';
const METHODS = 'dfs.ha.fencing.methods';
const DEFAULTS = { [HEALTH]: 45_000, [DUMP]: 20_000, [SESSION]: 10_000 };

/** A frozen NameNode costs the health timeout and the thread dump; a dark host the session and ssh. */
function answer(own, { failure, keys }) {
  const all = { ...DEFAULTS, ...own, ...keys.hadoop };
  const ms = (key) => Number(all[`${key}.ns1`] ?? all[key]);
  const sample = { totalMs: undefined, limitMs: 300_000, phases: {} };
  if (failure === 'journal-majority-dark') return { ...sample, needsRepair: true };
  if (failure === 'host-dark' && all[METHODS] === 'sshfence')
    return { ...sample, needsRepair: true, keys: { expire: [], fence: [SSH] } };
  if (ms(HEALTH) === 0 && ['active-frozen', 'gc-pause'].includes(failure)) return sample;
  const phases = {
    'active-frozen': { detect: ms(HEALTH) + ms(DUMP) },
    'host-dark': { expire: ms(SESSION), fence: ms(SSH) },
    'gc-pause': { detect: ms(HEALTH) },
    'zkfc-pause': { detect: 0.7 * ms(SESSION) },
    'network-pause': { detect: 0.6 * ms(SESSION) },
  }[failure] ?? { fence: 1000 };
  const totalMs = Object.values(phases).reduce((a, b) => a + b);
  const governing = failure === 'host-dark' ? { expire: [SESSION, 'tickTime'], fence: [SSH] } : { detect: [HEALTH] };
  return { ...sample, totalMs, outageMs: totalMs, phases, keys: governing, application: { ms: totalMs + 500 } };
}

function predicted(entries, change = {}, more = {}) {
  const run = async (job) => ({ sample: answer(settingsWith(change).hadoop, job) });
  return predict({
    ...{ source: directoryWith(change), env: {}, failures: FAILURE_NAMES, runs: 3, seed: 1, threads: 2 },
    budget: entries && parseBudget(entries, more.failures),
    begin: () => ({ run, end: () => {} }),
    ...more,
  });
}

const missed = ({ budget }) => budget.failures.filter(({ isMet }) => !isMet).map(({ failure }) => failure);
const changes = ({ advice }) => Object.fromEntries(advice.changes.map(({ from, value }) => [from.key, Number(value)]));
const text = (report, width = 100) => resultText(report, { width, color: false, unicode: false }, true);

describe('the table', () => {
  test('has the worst first, and no blank cell', async () => {
    const rows = text(await predicted(undefined))
      .split('\n\n')[0]
      .trim()
      .split('\n');
    const cells = rows.map((row) => row.split(/ {2,}/));
    expect(cells.slice(0, 5).map((row) => row.slice(0, 3))).toEqual([
      ['FAILURE', 'WITHOUT WRITES', 'CLIENT WAITS'],
      ['journal-majority-dark', 'until a repair', 'until a repair'],
      ['active-frozen', '67.5 s', '68.0 s'],
      ['gc-pause', '45.0 s', '45.5 s'],
      ['host-dark', '17.5 s', '18.0 s'],
    ]);
    expect(cells.map((row) => row.length)).toEqual(Array(FAILURE_NAMES.length + 1).fill(4));
  });

  test('in a narrow terminal says what the pause is', async () => {
    expect(text(await predicted(undefined), 80)).toContain('(gc-pause is the longest GC pause without a failover)');
  });

  test('--set changes the runs and the findings', async () => {
    const keys = { hadoop: { [HEALTH]: '5000' }, zoo: { syncLimit: '20' } };
    const report = await predicted(undefined, {}, { keys });
    expect(report.predicted.at(-1).withoutWrites).toEqual({ kind: 'ends', ms: 5000 });
    expect(report.notes).toContain(`the results assume the values of --set for ${HEALTH}, syncLimit`);
    expect(report.findings.map(({ id }) => id)).toEqual(['session-shorter-than-sync', 'health-impatient']);
    expect(report.findings.map(({ origin }) => origin)).toEqual(['files', 'files']);
    expect(text(report)).toContain('the command line: syncLimit = 20\n');
    expect(text(report)).toContain(`the command line: ${HEALTH} = 5000\n`);
  });

  test.for([
    [{ hadoop: { 'ha.helth-monitor.rpc-timeout.ms': '1' } }, `did you mean ${HEALTH}?`],
    [{ zoo: { tickTime: 'abc' } }, 'the command line: tickTime: "abc" is not a whole number'],
  ])('--set with %j gets a finding', async ([keys, title]) => {
    expect((await predicted(undefined, {}, { keys })).findings[0].title).toContain(title);
  });
});

describe('a budget', () => {
  test.for([
    [['67.5s'], []],
    [['67.4s'], ['active-frozen']],
    [['20s', 'active-frozen=2m'], ['gc-pause']],
    [['host-dark=17s'], ['host-dark']],
    [['2m', 'journal-majority-dark=1h'], ['journal-majority-dark']],
  ])('of %j is missed by %j', async ([entries, failures]) => {
    const report = await predicted(entries);
    expect([missed(report), report.budget.isMet]).toEqual([failures, failures.length === 0]);
  });

  test('judges a lost quorum that --failure names', async () => {
    const failures = ['journal-majority-dark'];
    expect(missed(await predicted(['2m'], {}, { failures }))).toEqual(failures);
  });

  test('includes the time for a large namespace', async () => {
    expect(missed(await predicted(['70s'], {}, { namespaceSize: 8e7 }))).toContain('active-killed');
  });

  test('is missed with an error among the findings', async () => {
    const report = await predicted(
      ['2m'],
      { hadoop: { 'dfs.ha.fencing.ssh.private-key-files': '/id_rsa.pub', [METHODS]: 'sshfence' } },
      { failures: ['active-killed'] },
    );
    expect([missed(report), report.budget.isMet, report.advice]).toEqual([[], false, undefined]);
    expect(budgetText(report, 200)).toMatch(/The budget is missed\. The configuration has \d errors?/);
  });

  test.for([
    ['manual failover', { hadoop: { 'dfs.ha.automatic-failover.enabled': 'false' } }],
    ['files that cannot be simulated', { zoo: { dataDir: null } }],
  ])('is missed with %s', async ([, change]) => {
    const report = await predicted(['2m'], change);
    expect(missed(report)).toContain('active-killed');
    expect(budgetText(report, 200)).toMatch(/The worst is active-killed .*: it could not be simulated/);
  });

  test('is missed if a run fails, or a measured outage is longer', async () => {
    const begin = () => ({ run: async () => ({ error: { text: 'nn1 ended' } }), end: () => {} });
    expect((await predicted(['2m'], {}, { begin })).budget.isMet).toBe(false);
    const measured = { kind: 'ends', ms: 9000 };
    const measure = async (it) => ({
      ...it,
      predicted: [{ ...it.predicted[0], measured }],
      measuredOn: 'Hadoop 3.5.0',
    });
    const report = await predicted(['8s'], {}, { failures: ['active-killed'], measure });
    expect(text(report)).toMatch(/^active-killed +4\.5 s +9\.0 s +5\.0 s +8 s MISSED/m);
    expect(budgetText(report, 200)).toContain('it stopped writes for 9.0 s when measured');
  });

  test.for([
    [['30'], undefined, 'Specify a number and a unit'],
    [['host-drak=30s'], undefined, 'unknown failure host-drak'],
    [['host-dark='], undefined, '--max-outage for host-dark'],
    [['30s', '40s'], undefined, 'the general budget is specified twice'],
    [['host-dark=30s'], ['active-killed'], 'host-dark is not among the selected failures'],
  ])('%j is refused', ([entries, chosen, problem]) => {
    const error = expect.toSatisfy(
      ({ code, message, remedy }) => code === 'USAGE' && `${message} ${remedy}`.includes(problem),
    );
    expect(() => parseBudget(entries, chosen)).toThrow(error);
  });
});

describe('advice', () => {
  test.for([
    ['60s', {}, { [DUMP]: 12_000 }],
    ['30s', {}, { [HEALTH]: 26_000, [DUMP]: 1000 }],
    ['30s', { [HEALTH]: '0', [DUMP]: '0' }, { [HEALTH]: 27_000 }],
    ['host-dark=30s', { [SESSION]: '20000', [SSH]: '30000' }, { [SSH]: 7000 }],
    ['host-dark=20s', { [`${SESSION}.ns1`]: '30000' }, { [`${SESSION}.ns1`]: 12_000 }],
  ])('for %s with %j gives up the least', async ([entry, hadoop, expected]) => {
    expect(changes(await predicted([entry], { hadoop }))).toEqual(expected);
  });

  test('names the line that it replaces, and shows the price', async () => {
    const report = await predicted(['30s'], { core: { [HEALTH]: '45000' } });
    expect(adviceXml(report.advice).split('\n')).toEqual([
      '<!-- core-site.xml -->',
      '<property> <!-- replaces the one on line 2 -->',
      ...[`  <name>${HEALTH}</name>`, '  <value>26000</value>', '</property>', '', '<!-- hdfs-site.xml -->'],
      ...['<property>', `  <name>${DUMP}</name>`, '  <value>1000</value>', '</property>'],
    ]);
    expect(text(report)).toMatch(/^ {2}active-frozen +67\.5 s +29\.5 s +30\.0 s$/m);
    expect(text(report)).toMatch(/NameNode +45\.0 s +26\.0 s\n.* ZKFC +6\.0 s +6\.0 s\n.* network +5\.0 s/);
  });

  test.for([
    [{ minSessionTimeout: '16000' }, 16_000, 'minSessionTimeout'],
    [{ syncLimit: '7' }, 14_000, 'syncLimit × tickTime'],
    [{ syncLimit: '2', tickTime: '3000' }, 9000, 'whole ticks'],
    [{ syncLimit: '2', tickTime: '1000' }, 5000, 'slow syncs'],
  ])('with %j keeps a session of %i ms', async ([zoo, floorMs, reason]) => {
    const report = await predicted(['host-dark=10s'], { zoo, hadoop: { [SESSION]: '20000' } });
    expect(report.advice.obstacles).toMatchObject([{ withoutWrites: { ms: floorMs + 7500 } }]);
    expect(budgetText(report, 200)).toMatch(new RegExp(`${SESSION}=${floorMs}: .*${reason}`));
    expect(budgetText(report, 200)).toContain(`A budget of ${floorMs / 1000 + 8} s for it can be met.`);
  });

  test.for(['sshfence\nshell(/bin/true)', 'shell(/opt/power-off)\nsshfence\nshell(true)'])(
    'does not shorten the sshfence of %j',
    async (methods) => {
      const report = await predicted(['host-dark=30s'], { hadoop: { [METHODS]: methods, [SSH]: '30000' } });
      expect(budgetText(report, 200)).toContain(`${SSH}=30000: a shorter one would weaken fencing`);
    },
  );

  test('says that no timer ends an outage', async () => {
    const report = await predicted(['2m'], { hadoop: { [METHODS]: 'sshfence' } });
    expect(budgetText(report, 200)).toMatch(/host-dark lasts until a repair.* the phase "fence"\.$/);
  });
});

describe('reports', () => {
  async function named(entries) {
    const report = await predicted(entries, { hadoop: { [METHODS]: 'shell(/bin/true)' } });
    const findings = report.findings.map((finding) => ({ ...finding, title: '<img src=x>' }));
    return { ...report, findings, source: '<script>[a](b)</script>' };
  }

  test('the page has the verdict, a bar for each failure, the advice and the findings', async () => {
    const html = predictionHtml(await named(['30s']));
    expect(html).toMatch(
      /verdict failed">The budget is missed.*class="bars".*What to change.*What that costs.*Warning: /s,
    );
    expect(html).toContain('NameNode could then cause a needless failover after 26.0 s, instead of 45.0 s.</p>');
    expect(html.match(/<div><span>/g)).toHaveLength(FAILURE_NAMES.length);
    // 65 s of a scale that ends 5 % after 67.5 s.
    expect(html).toContain('<rect class="p-detect" x="0.00%" width="91.71%"');
    expect(html).toContain('&lt;script&gt;[a](b)');
    expect(html).not.toContain('<img');
  });

  test('Markdown has the same, and keeps text as text', async () => {
    const markdown = predictionMarkdown(await named(['30s']));
    expect(markdown).toMatch(/^active-frozen +D{12}\|D{15}S +67\.5 s$/m);
    expect(markdown).toMatch(/\*\*The budget is missed\.\*\*[\s\S]*```xml\n<!-- core-site[\s\S]*### Warning: /);
    expect(markdown).toContain('&lt;script&gt;\\[a\\](b)');
    expect(predictionMarkdown(await named(undefined))).toContain('ends by itself is 67.5 s (active-frozen)');
  });

  test('JUnit has a case for each failure', async () => {
    const xml = predictionJunit(await named(['60s']), 0, 1000);
    expect(XMLValidator.validate(xml)).toBe(true);
    const { testsuite } = new XMLParser({ ignoreAttributes: false, attributeNamePrefix: '' }).parse(xml).testsuites;
    expect(testsuite).toMatchObject({ tests: `${FAILURE_NAMES.length + 1}`, failures: '1', skipped: '1' });
    expect(testsuite.testcase.find((each) => each.failure)).toMatchObject({
      name: 'active-frozen',
      failure: { message: 'active-frozen stops writes for 67.5 s, and 60 s is allowed' },
    });
  });
});
