/** Every format says why a run failed, and what is known about its lost writes. */
import { describe, expect, test } from 'vitest';
import { recordStory } from '../../src/drill/runner/record.js';
import { htmlReport } from '../../src/report/html.js';
import { junitXml } from '../../src/report/junit.js';
import { markdown } from '../../src/report/markdown.js';
import { openOutageText, uncountedText } from '../../src/report/outcome.js';
import { storyOf } from '../../src/report/story.js';
import { plainReport } from '../../src/report/text.js';
import { apacheLostWrites, killActive } from './samples.js';

const FORMATS = {
  text: (result) => plainReport(result).replace(/\s+/g, ' '),
  markdown,
  html: (result) => htmlReport(result, []),
  junit: (result) => junitXml([result]),
};

function recordedVerdict(result) {
  const entries = [];
  const arena = { map: { hosts: [] }, clock: { wallMs: () => 0 } };
  recordStory({ hear() {} }, arena, (entry) => entries.push(entry)).verdict(result);
  return entries[0].text;
}

const passed = killActive.result;
const [expectation] = passed.expectations;

test.for([
  ['1 step failed', { steps: [{ ...passed.steps[0], error: 'exit 1' }] }],
  ['1 of 2 expectations failed', { expectations: [expectation, { ...expectation, held: false }] }],
  ['1 acknowledged write lost', { client: { ...passed.client, lost: ['/a is missing'] } }],
  ['1 invariant violated', { violations: [{ check: 'Converges', atMs: 1, message: 'no active' }] }],
  ['the run ended before its last step', {}],
])('a failed run reports its reason, and not that all expectations passed: %s', ([reason, fields]) => {
  const result = { ...passed, verdict: 'failed', ...fields };
  expect(FORMATS.text(result)).toContain(`Checks ${reason} Run`);
  for (const format of [FORMATS.markdown, FORMATS.html]) expect(format(result)).toContain(`Failed: ${reason}.`);
  expect(FORMATS.junit(result)).toMatch(/<testsuites [^>]* failures="1"/);
  for (const format of [...Object.values(FORMATS), recordedVerdict])
    expect(format(result)).not.toMatch(/expectations? passed/);
});

test('only a run that passed counts its passed expectations', () => {
  expect(FORMATS.text(passed)).toMatch(/(\d) of \1 expectations passed, 0 invariant violations/);
  expect(recordedVerdict(passed)).toBe('all expectations passed');
  expect(FORMATS.text({ ...passed, verdict: 'broken', error: 'no lab' })).toContain('Checks the run was not completed');
});

describe('Hadoop 3.3.6 with its active cut off from the JournalNodes', () => {
  const { result, entries } = apacheLostWrites;
  const withClient = (fields) => ({ ...result, client: { ...result.client, ...fields } });

  test.for(Object.keys(FORMATS))('%s names the known bug and the exposed clients', (name) => {
    const report = FORMATS[name](result);
    expect(report).toContain('The known bug mkdirs-not-synced explains the loss.');
    expect(report).toContain('writer repeated its call after 2.0 s');
    expect(report).toContain('the only acknowledgements were for 18 writes that were lost');
    expect(FORMATS[name]({ ...result, lossCause: undefined })).not.toContain('mkdirs-not-synced');
  });

  test("JUnit has the bug in the failure's message", () => {
    expect(FORMATS.junit(result)).toMatch(/<failure type="lost" message="18 lost\. The known bug mkdirs-not-synced/);
  });

  test('the bug is not blamed for other losses of the same run', () => {
    expect(FORMATS.text(withClient({ lostCount: 20 }))).toContain('explains 18 of the 20 lost writes');
  });

  test('the timeline has one gap without bars, also if another outage is longer', () => {
    const [{ fromMs, toMs }] = result.client.uncounted;
    const { acks, gaps } = storyOf(withClient({ longestOutageAtMs: 60_000, longestOutageMs: 30_000 }), entries).client;
    expect(gaps.slice(1)).toEqual([{ fromMs, toMs }]);
    expect(acks.filter((ack) => ack.fromMs > fromMs + 100 && ack.toMs < toMs - 100)).toEqual([]);
  });

  test('an open outage does not deny the acknowledgements that it contains', () => {
    expect(openOutageText(withClient({ openSinceMs: 1355 }))).toBe(
      'No write is known to have become durable after 1.355 s.',
    );
  });

  test('repeated calls that were not lost are not called lost', () => {
    expect(uncountedText(withClient({ uncounted: [{ fromMs: 1000, toMs: 9000, lost: 0, repeated: 6 }] }))).toBe(
      'From 1.000 s to 9.000 s, the only acknowledgements were for 6 repeated mkdirs calls, which Hadoop can answer ' +
        'from memory. These do not end an outage.',
    );
  });
});
