/** Names are planted in every position of known and unknown messages, and must be in no output. */
import { expect, test } from 'vitest';
import { explain } from '../../../src/api/explain.js';
import { explanationHtml } from '../../../src/explain/output/html.js';
import { explanationMarkdown } from '../../../src/explain/output/markdown.js';
import { explanationText } from '../../../src/explain/output/text.js';
import { withDisplayNames } from '../../../src/explain/sources/display-names.js';
import { filesOf } from '../diagnosis/recorded.js';

async function outputsOf(sources) {
  const found = await explain(sources, { redact: true });
  const named = withDisplayNames(found);
  const texts = [false, true].map((verbose) => explanationText(named, undefined, verbose));
  return [JSON.stringify(found), ...texts, explanationMarkdown(named), explanationHtml(named)].join('\n');
}

const PLANTED = /quokka|zebra|acmebank|payroll|jdoe|müller|财务|203\.0\.113|fd12|worker-?17|db01|4f2a9c/gi;
const NAMES = [
  'zebra',
  'ZEBRA9.Acmebank.example',
  'hadoop.acmebank',
  'dfs.zebra.corp',
  'worker17',
  'worker-17',
  'db01',
  'jdoe',
  'müller',
  '财务',
  'svc_payroll',
  'payrollNs',
  'nn/zebra@ACMEBANK.COM',
  'ACMEBANK',
  'com.acmebank.Fencer',
  '/srv/quokka/a b',
  'quokka/2024.csv',
  'zebra:/vol/quokka',
  'C:\\quokka\\x',
  'quokka.keytab',
  'jdoe%40zebra',
  '203.0.113.9',
  'ip-203-0-113-9',
  '[fd12::7]:8020',
  'CID-4f2a9c11-7b',
  'hdfs://payroll/quokka?jdoe=1',
];
const MESSAGES = [
  'ERROR namenode.FSNamesystem: The widget of NAME broke',
  'ERROR namenode.NameNode: Failed\njava.io.IOException: x\nCaused by: a.b.CException: (NAME)',
  'WARN ha.HealthMonitor: Transport-level exception trying to monitor health of NAME\nEOFException: NAME',
  'ERROR namenode.NameNode: Failed\njava.net.BindException: Problem binding to [NAME] Address already in use',
  'INFO org.apache.hadoop.util.ExitUtil: Exiting with status 1: owner=NAME,other="NAME"',
];

test.each(MESSAGES)('no name survives in %j', async (message) => {
  for (const name of NAMES) {
    const text = `2024-03-01 10:00:00,100 ${message.replaceAll('NAME', name)}\n`;
    const sources = [{ name: 'namenode.log', text }];
    expect(JSON.stringify(await explain(sources)), name).toContain(JSON.stringify(name).slice(1, -1));
    expect((await outputsOf(sources)).match(PLANTED), name).toBeNull();
  }
});

test('no name survives in file names, labels and skipped files', async () => {
  const line = '2024-03-01 10:00:00,100 ERROR a.B: broken\n';
  const sources = [
    { name: '/srv/quokka/zebra.log', text: line },
    { name: 'payroll', text: `zebra: ${line}[pod/acmebank-0/jdoe] ${line}` },
    { name: 'quokka/jdoe.txt', text: 'no log' },
  ];
  expect((await outputsOf(sources)).match(PLANTED)).toBeNull();
  expect((await outputsOf(sources.slice(2))).match(PLANTED)).toBeNull();
});

test.each(['fence-failed-auth', 'journal-storage', 'name-resolution'])(
  'a renamed recording of %s loses its names and keeps its diagnosis',
  async (fixture) => {
    const rename = (text) =>
      text
        .replace(/\bm(\d)\b/g, 'zebra$1')
        .replaceAll('hadoop.test', 'acmebank.example')
        .replaceAll('hdfs-cluster', 'payroll')
        .replaceAll('/data/', '/quokka/')
        .replace(/\broot\b/g, 'jdoe')
        .replace(/127\.\d+\.\d+\./g, '203.0.113.');
    const sources = filesOf(fixture).map(({ name, text }) => ({ name: rename(name), text: rename(text) }));
    expect((await outputsOf(sources)).match(PLANTED)).toBeNull();
    const [{ claims }] = (await explain(sources, { redact: true })).incidents;
    expect(claims.map(({ summary }) => summary).join()).not.toMatch(/name-\d/);
  },
);

test('an unknown message stays readable', async () => {
  const message =
    'Cannot finalize segment 17 because the lease has expired\njava.lang.IllegalStateException: no stream';
  const text = `2024-03-01 10:00:00,100 ERROR namenode.FSEditLog: ${message}`;
  expect((await explain({ name: 'a.log', text }, { redact: true })).problems[0].evidence[0].text).toBe(message);
});
