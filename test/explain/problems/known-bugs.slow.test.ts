/** How signatures and releases in logs identify a known bug. test/bugs has the catalogue's own signatures. */
import { describe, expect, test } from 'vitest';
import { explain } from '../../../src/api/explain.js';
import { textsOf } from '../../../src/bugs/signature.js';
import { diagnose } from '../../../src/explain/diagnose.js';
import { readLogs } from '../../../src/explain/input/read-logs.js';
import { explanationHtml } from '../../../src/explain/output/html.js';
import { explanationMarkdown } from '../../../src/explain/output/markdown.js';
import { explanationText } from '../../../src/explain/output/text.js';
import { FRAGMENTS } from '../../../src/logs/messages/fragments.js';
import { logsIn } from '../../bugs/named.mjs';
import { sampleBug } from '../../bugs/sample.js';

/** Makes a file so large that its repetitions are dropped. */
const PADDING = '.'.repeat(250);
const NOON_MS = Date.UTC(2025, 5, 10, 12);
const record = (seconds: number, text: string, source = 'INFO namenode.NameNode'): string =>
  `${new Date(NOON_MS + seconds * 1000).toISOString().slice(0, 19).replace('T', ' ')},000 ${source}: ${text}`;
const start = (seconds: number, version?: string): string =>
  record(
    seconds,
    `STARTUP_MSG:\nSTARTUP_MSG: Starting NameNode${version ? `\nSTARTUP_MSG:   version = ${version}` : ''}`,
  );
const failure = (seconds: number): string => record(seconds, 'The sample has failed', 'ERROR namenode.NameNode');

async function problemsIn(files: readonly (readonly string[])[], fields = {}, range = {}) {
  const bug = sampleBug({ signature: [{ by: 'namenode', text: 'The sample has failed' }], ...fields });
  const sources = files.map((lines, index) => ({
    name: `hadoop-hdfs-namenode-m1.log.${index}`,
    text: lines.join('\n'),
  }));
  const { logs } = await readLogs(sources, { fragments: FRAGMENTS, signatureTexts: textsOf(bug.signature) });
  return diagnose(logs, range, [], [bug]).problems;
}

const matchesIn = async (...given: Parameters<typeof problemsIn>) =>
  (await problemsIn(...given)).flatMap(({ knownBug }) => (knownBug ? `${knownBug.match} ${knownBug.version}` : []));

test.each([
  ['an affected release', [start(0, '3.3.6'), failure(1)], ['identified 3.3.6']],
  ['a fixed release', [start(0, '3.4.0'), failure(1)], []],
  ['an unaffected release', [start(0, '3.2.3'), failure(1)], []],
  ['a release that is not listed', [start(0, '3.3.7'), failure(1)], ['resembles 3.3.7']],
  ["a vendor's release", [start(0, '3.4.0-amzn-1'), failure(1)], ['resembles 3.4.0-amzn-1']],
  ['no start', [failure(1)], ['resembles null']],
  ['only a later start', [failure(1), start(2, '3.4.0')], ['resembles null']],
  ['a restart without a version', [start(0, '3.3.6'), start(1), failure(2)], ['resembles null']],
  ['a failure before an upgrade', [start(0, '3.3.6'), failure(1), start(2, '3.4.0')], ['identified 3.3.6']],
  ['a failure after an upgrade', [start(0, '3.3.6'), start(1, '3.4.0'), failure(2)], []],
  ['a failure after a downgrade', [start(0, '3.4.0'), start(1, '3.3.6'), failure(2)], ['identified 3.3.6']],
  ["another daemon's record", [record(0, 'The sample has failed', 'WARN ha.ZKFailoverController')], []],
])('a log with %s', async (_, lines, expected) => {
  expect(await matchesIn([lines])).toEqual(expected);
});

test('the release is taken from an earlier file of the daemon, in whichever order the files are given', async () => {
  expect(await matchesIn([[failure(9)], [start(0, '3.3.6')]])).toEqual(['identified 3.3.6']);
});

test('an error that only resembles a bug is still reported as unexplained', async () => {
  const causes = async (lines: readonly string[]) => (await problemsIn([lines])).map(({ cause }) => cause);
  expect(await causes([start(0, '3.3.6'), failure(1)])).not.toContain(null);
  expect(await causes([failure(1)])).toEqual(['known-bug', null]);
});

test('an occurrence outside the time range is left out', async () => {
  expect(await matchesIn([[failure(1)]], {}, { sinceMs: NOON_MS + 2000 })).toEqual([]);
});

describe('a signature', () => {
  const [A, B, C] = ['The first thing', 'The second thing', 'The third thing'];
  const step = (text: string | string[], more = {}) => ({ by: 'namenode', text, ...more });
  const at = (text: string, ...times: number[]): string[] => times.map((seconds) => record(seconds, text));
  const inOrder = [step(A), step(B, { within: '10s' })];
  const repeated = [step(A, { times: 3, within: '10s' })];

  test.each([
    [inOrder, [...at(A, 0, 100), ...at(B, 110)], true],
    [inOrder, [...at(A, 0), ...at(B, 11)], false],
    [inOrder, [...at(B, 0), ...at(A, 1)], false],
    [repeated, at(A, 0, 100, 105, 110), true],
    [repeated, at(A, 0, 6, 12, 18), false],
    [repeated, at(A, 0, 1), false],
    [[step(A), step(B, { unless: C })], [...at(C, 0), ...at(A, 1), ...at(B, 2), ...at(C, 3)], true],
    [[step(A), step(B, { unless: C })], [...at(A, 1), ...at(C, 2), ...at(B, 3)], false],
    [[step(B), ...repeated], [...at(B, 0), ...at(A, 100, 101, 102)], true],
    [[...repeated, step(B)], [...at(A, 0, 1, 2, 100), ...at(B, 101)], true],
    [[step([A, B])], at(`${A}\n\tat ${B}`, 0), true],
    [[step([A, 'x1'])], at(`${A} x2`, 0), false],
    [[step([A, B])], [...at(A, 0), ...at(B, 0)], false],
  ])('%j in log %#', async (signature, lines, expected) => {
    expect(await matchesIn([lines], { signature })).toHaveLength(Number(expected));
  });

  test('is only resembled without its optional records', async () => {
    const signature = [step(A, { optional: true }), step(B)];
    const matches = (...lines: string[]) => matchesIn([[start(0, '3.3.6'), ...lines]], { signature });
    expect(await matches(...at(A, 1), ...at(B, 2))).toEqual(['identified 3.3.6']);
    expect(await matches(...at(B, 1), ...at(A, 2))).toEqual(['resembles 3.3.6']);
    expect(await matches(...at(A, 1))).toEqual([]);
  });

  test('survives among a thousand similar records', async () => {
    const retry = (seconds: number, more = ''): string =>
      record(seconds, `Retrying connect to server: m2:8020 ${more}`);
    const lines = Array.from({ length: 1000 }, (_, seconds) => retry(seconds, seconds === 800 ? A : PADDING));
    expect(await matchesIn([lines], { signature: [step(A)] })).toHaveLength(1);
  });

  test.each([
    [1, 1],
    [6, 0],
  ])('counts the repetitions that were dropped: one in %d s', async (interval, expected) => {
    const lines = Array.from({ length: 1000 }, (_, index) => record(index * interval, A + PADDING));
    const signature = [step(A, { times: 600, within: '1000s' })];
    expect(await matchesIn([lines], { signature })).toHaveLength(expected);
  });

  test('needs a text that large logs can be searched for', () => {
    expect(() => sampleBug({ signature: [step('Too short')] })).toThrow('at least 11 characters');
  });
});

describe('a failed promotion', () => {
  const logs = logsIn(new URL('../../bugs/logs/HDFS-16689/affected', import.meta.url).pathname);
  const explained = (version: string, options = {}) =>
    explain(
      logs.map(({ name, text }) => ({ name, text: text.replace('version = 3.3.6', `version = ${version}`) })),
      options,
    );

  test.each([explanationText, explanationMarkdown, explanationHtml])(
    'gets the advice of the bug: %#',
    async (print) => {
      const text = print(await explained('3.3.6')).replaceAll('\\', '');
      expect(text).toContain('Hadoop 3.3.6 has the known bug HDFS-16689');
      expect(text).toContain('Restart the NameNode');
      expect(text).toMatch(/Cost:\s+After\s+a\s+write,\s+reads\s+from\s+observers\s+wait/);
      expect(text).not.toContain('Fix the error');
    },
  );

  test('is printed once, unless the text is verbose', async () => {
    const explanation = await explained('3.3.6');
    expect(explanationText(explanation).match(/halab bugs HDFS-16689/g)).toHaveLength(1);
    expect(explanationText(explanation, undefined, true)).toMatch(/known-bug: .* hit HDFS-16689/);
  });

  test("keeps its own advice on a vendor's release, whose name is redacted", async () => {
    const explanation = await explained('3.3.6-acme-7', { redact: true });
    expect(explanationText(explanation)).toMatch(/resembles HDFS-16689.*proves nothing.*Fix the error/s);
    expect(JSON.stringify(explanation)).not.toContain('acme');
  });
});
