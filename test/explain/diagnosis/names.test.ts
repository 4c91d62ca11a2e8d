/** Reports use a daemon's id only if the logs show it. */
import { expect, test } from 'vitest';
import { explain } from '../../../src/api/explain.js';
import { explanationMarkdown } from '../../../src/explain/output/markdown.js';
import { nameByHost, withDisplayNames } from '../../../src/explain/sources/display-names.js';
import { analyze, filesOf } from './recorded.js';

const text = `2025-06-10 11:26:16,092 ERROR namenode.FSEditLog: Error: flush failed for required journal
java.io.IOException: Timed out waiting 20000ms for a quorum of nodes to respond.
`;

test.each([
  ['hadoop-hdfs-namenode-elm.test.log', false, 'nn@elm'],
  ['hadoop-hdfs-namenode-elm.test.log', true, 'nn@host-1'],
  ['namenode.log', false, 'nn(unknown)'],
])('the NameNode of %s (redacted: %s) is called %s', async (name, redact, expected) => {
  const report = explanationMarkdown(withDisplayNames(await explain([{ name, text }], { redact })));
  expect(report.replaceAll('\\', '')).toContain(`${expected} aborted`);
  expect(report).not.toMatch(redact ? /nn\d|elm/ : /nn\d/);
});

test('the id in a breadcrumb is used, and JSON keeps its numbered ids', async () => {
  const analysis = await analyze(filesOf('namenode-died'));
  expect(analysis.incidents).toMatchObject([{ from: 'nn1', to: 'nn2' }]);
  expect(withDisplayNames(analysis).incidents).toMatchObject([{ from: 'nn1', to: 'nn@m2' }]);
});

test('daemons on one host have different names', () => {
  const places = [{ host: 'a', port: '8020' }, { host: 'a', port: '8021' }, {}, {}];
  expect(places.map((place) => nameByHost('nn', place, places))).toEqual([
    'nn@a:8020',
    'nn@a:8021',
    'nn(unknown)#1',
    'nn(unknown)#2',
  ]);
});
