/** Every form of a verdict names the stubs on which it rests. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { Tally } from '../../src/drill/tally.js';
import { runDrill } from '../../src/index.js';
import { htmlReport } from '../../src/report/html.js';
import { junitXml } from '../../src/report/junit.js';
import { markdown } from '../../src/report/markdown.js';
import { plainReport } from '../../src/report/text.js';

async function reportsWith(method: string): Promise<Record<string, string>> {
  const dir = mkdtempSync(join(tmpdir(), 'halab-stub-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const drill = {
    ...{ drill: 'd', title: 't', lesson: 'l', config: { hadoop: { 'dfs.ha.fencing.methods': method } } },
    steps: [{ kill: 'active' }, { wait: '20s' }],
    expect: [{ outage: { atMost: '20s' } }],
  };
  writeFileSync(join(dir, 'd.yaml'), JSON.stringify(drill));
  const result = await runDrill(join(dir, 'd.yaml'), { sim: true });
  expect(result.verdict).toBe('passed');
  const tally = new Tally('d');
  tally.add(result);
  return {
    text: plainReport(result).replace(/\s+/g, ' '),
    json: JSON.stringify(result),
    junit: /<skipped .*/.exec(junitXml([result]))?.[0] ?? '',
    markdown: markdown(result).replaceAll('\\', ''),
    html: htmlReport(result, []),
    tally: tally.text,
  };
}

const NOT_TESTED = /not ?tested.*fence command.*--scripts run/i;

test('a pass that rests on a stubbed fence says what was not tested, and how to test it', async () => {
  for (const [format, report] of Object.entries(await reportsWith('shell(/opt/power-off $target_host)')))
    expect(report, format).toMatch(NOT_TESTED);
});

test('a trivial fence is no stub', async () => {
  for (const [format, report] of Object.entries(await reportsWith('shell(/bin/true)')))
    expect(report, format).not.toMatch(/not ?tested/i);
});
