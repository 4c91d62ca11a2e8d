import { linkSync, mkdtempSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { identityOf } from '../../../src/explain/input/files.js';
import { LOG_LIMITS, sizeText } from '../../../src/explain/input/limits.js';
import { checkDestinations } from '../../../src/explain/output/destinations.js';
import { explanationHtml } from '../../../src/explain/output/html.js';
import { explanationMarkdown } from '../../../src/explain/output/markdown.js';
import { explanationText } from '../../../src/explain/output/text.js';
import { explain } from '../../../src/index.js';
import { readPage } from '../../lab/pages.js';

const failover = (day, remark = '') =>
  [
    `00,000 INFO ha.ZKFailoverController: Should fence: NameNode at oak/10.0.0.1:8020`,
    `01,000 WARN ha.FailoverController: Unable to gracefully make NameNode at oak/10.0.0.1:8020 standby ${remark}`,
    '02,000 INFO ha.ZKFailoverController: Trying to make NameNode at elm/10.0.0.2:8020 active...',
    '03,000 INFO ha.ZKFailoverController: Successfully transitioned NameNode at elm/10.0.0.2:8020 to active state',
  ]
    .map((rest) => `2024-01-0${day} 12:00:${rest}\n`)
    .join('');
const week = { name: 'zkfc.log', text: [1, 2, 3, 4, 5].map((day) => failover(day)).join('') };

test('several incidents get an overview, and the last three are shown', async () => {
  const text = explanationText(await explain(week));
  expect(text).toMatch(/^5 INCIDENTS\n.*\n1 +2024-01-01 12:00:00/);
  expect(text.match(/^#\d/gm)).toEqual(['#3', '#4', '#5']);
});

test.each([
  [{ since: '2024-01-02', until: '2024-01-03' }, [2, 3]],
  [{ since: '2024-01-04 12:00:02,500' }, [4, 5]],
  [{ until: '2024-01-01T11:59' }, []],
])('%j selects %j', async (options, numbers) => {
  const { incidents, notes } = await explain(week, options);
  expect(incidents.map(({ number }) => number)).toEqual(numbers);
  expect(notes).toContain(`${5 - numbers.length} incidents are outside the time range.`);
});

test.each([{ since: 'yesterday' }, { until: '2024-02-30' }, { since: '2024-01-02', until: '2024-01-01' }])(
  '%j is refused',
  (options) => expect(explain(week, options)).rejects.toMatchObject({ code: 'USAGE' }),
);

test('an empty period is not reported as healthy logs', async () => {
  expect(explanationText(await explain(week, { since: '2025-01-01' }))).toMatch(/^CANNOT TELL.*specified period/);
});

test('unreadable input is an error, not a healthy cluster', async () => {
  await expect(explain({ name: 'fsimage', text: '\u0001\u0002' })).rejects.toThrow('fsimage: binary file');
});

test('file names and messages stay text', async () => {
  const markup = '<img src=x>\u0007|';
  const explanation = await explain({ name: markup, text: failover(1, markup) });
  expect(explanationText(explanation, undefined, true)).not.toContain('\u0007');
  expect(explanationHtml(explanation)).toContain('standby &lt;img');
  expect(explanationHtml(explanation)).not.toContain('<img');
  expect(explanationMarkdown(explanation).replace(/`.*`/g, '')).not.toMatch(/<img|0007\|/);
});

test('an output replaces only an earlier report', () => {
  const dir = mkdtempSync(join(tmpdir(), 'halab-outputs-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const at = (name) => join(dir, name);
  for (const name of ['chat.md', 'other.log', 'report.md']) writeFileSync(at(name), 'text');
  linkSync(at('chat.md'), at('hard.md'));
  symlinkSync(at('chat.md'), at('soft.md'));
  const inputs = new Set([identityOf(statSync(at('chat.md')))]);
  const check = (markdown, html) => () => checkDestinations({ markdown: at(markdown), html: html && at(html) }, inputs);
  for (const name of ['chat.md', 'hard.md', 'soft.md']) expect(check(name)).toThrow('would overwrite an input');
  expect(check('other.log')).toThrow('the file exists');
  expect(check('new.md', 'new.md')).toThrow('writes there too');
  expect(check('missing/new.md')).toThrow('no such file or directory');
  expect(check('report.md', 'new.html')).not.toThrow();
});

test('the manual states the limits', () => {
  const table = readPage('lab/guide/explain.md').split('## Limits')[1];
  for (const [name, max] of Object.entries(LOG_LIMITS))
    expect(table).toContain(` ${name.endsWith('Bytes') ? sizeText(max) : max.toLocaleString('en-US')} `);
});
