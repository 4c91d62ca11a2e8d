import { XMLParser, XMLValidator } from 'fast-xml-parser';
import { describe, expect, test } from 'vitest';
import { isAccepted, judgeRuns } from '../../src/report/client-test.js';
import { clientTestText, clientTestXml } from '../../src/report/client-test-text.js';

/** Back-to-back runs from time 0, each given as a duration or as [duration, fields]. */
function runsOf(...specs) {
  let endMs = 0;
  return specs.map((spec) => {
    const [durationMs, fields] = [spec].flat();
    endMs += durationMs;
    return { startMs: endMs - durationMs, endMs, exitCode: 0, signal: null, timedOut: false, output: '', ...fields };
  });
}

const passed = { steps: [], expectations: [], violations: [] };
const exit3 = { exitCode: 3, output: 'first line\n<b>StandbyException</b>\u001b[0m\n' };
const judge = (runs, more = {}) =>
  judgeRuns({
    runs,
    steps: [],
    callsAtMs: [500, 1200],
    faultAtMs: 1150,
    faultEndMs: 2150,
    healedAtMs: 3000,
    longestFaultMs: 1000,
    effects: [],
    drill: passed,
    ...more,
  });

describe('judging the runs', () => {
  test('the stall is the longest wait for a success, less a healthy run; a cold first run does not count', () => {
    expect(judge(runsOf(900, 100, 100, 700, 600, 600, 100))).toEqual({
      outcome: 'survived',
      error: null,
      stallMs: 600,
      healthyMs: 100,
      runs: { before: 3, during: 3, after: 1, failed: 0 },
      callsDuringFault: 1,
      firstFailure: null,
      warnings: [],
    });
  });

  test('failed runs fail the drill and count as stalled time', () => {
    expect(judge(runsOf(900, 100, 100, [900, exit3], [900, { exitCode: 4 }], 100, 100))).toMatchObject({
      outcome: 'failed',
      stallMs: 1800,
      runs: { failed: 2 },
      firstFailure: { run: 4, exitCode: 3, durationMs: 900 },
    });
  });

  test('a run that exits with 0 after its timeout has failed', () => {
    expect(judge(runsOf(900, 100, [2000, { timedOut: true }], 100)).outcome).toBe('failed');
  });

  test('a command that does not recover has no stall', () => {
    expect(judge(runsOf(900, 100, 2000, [100, exit3]))).toMatchObject({ outcome: 'failed', stallMs: null });
  });

  test.each([
    ['the first run fails', runsOf([100, exit3]), { faultAtMs: Infinity, healedAtMs: Infinity }, /failed on a healthy/],
    ['a later run fails before the fault', runsOf(900, 100, [100, exit3], 2000, 100), {}, /must be repeatable/],
    ['no fault was injected', runsOf(900, 100, 2000, 100), { faultAtMs: Infinity }, /No run .* overlapped/],
    ['no run follows the drill', runsOf(900, 100, 2000), {}, /No run/],
    ['the command never calls HDFS', runsOf(900, 100, 2000, 100), { callsAtMs: [] }, /made no HDFS call/],
    ['its calls miss the drill', runsOf(900, 100, 2000, 100), { callsAtMs: [1100, 3050] }, /during the fault/],
    ['only a run after the fault calls', runsOf(900, 100, 1200, 800, 100), { callsAtMs: [2500] }, /during the fault/],
    [
      'the calls miss a fault that waited for them',
      runsOf(900, 100, 2000, 100),
      { callsAtMs: [1160, 2500], callWindow: { fromMs: 1200, untilMs: 2200 } },
      /during the fault/,
    ],
    ['the drill broke', runsOf(900, 100, 2000, 100), { drill: { ...passed, error: 'no nn7' } }, /no nn7/],
    ['a step failed', runsOf(900, 100, 2000, 100), { drill: { ...passed, steps: [{ error: 'exit 1' }] } }, /exit 1/],
    [
      'the lab did not recover',
      runsOf(900, 100, 2000, [100, exit3]),
      { drill: { ...passed, violations: [{ check: 'Converges', message: 'no active' }] } },
      /Converges: no active/,
    ],
  ])('inconclusive: %s', (_name, runs, more, error) => {
    expect(judge(runs, more)).toMatchObject({
      outcome: 'inconclusive',
      error: expect.stringMatching(error),
      stallMs: null,
    });
  });

  test('a fault without its effect is never survived, but can be failed', () => {
    const expectations = [{ held: true }, { held: false, text: 'BecameActive', detail: 'not seen' }];
    const more = { drill: { ...passed, expectations }, effects: [false, true] };
    expect(judge(runsOf(900, 100, 2000, 100), more)).toMatchObject({
      outcome: 'inconclusive',
      error: expect.stringMatching(/did not take effect.*BecameActive: not seen/),
    });
    expect(judge(runsOf(900, 100, [2000, exit3], 100), more).outcome).toBe('failed');
  });

  test('a missed expectation and a run longer than the fault are warnings', () => {
    const expectations = [{ held: false, text: 'BecameActive', detail: 'not seen' }, { held: true }];
    const result = judge(runsOf(500, 500, 2000, 500), { longestFaultMs: 400, drill: { ...passed, expectations } });
    expect(result).toMatchObject({
      outcome: 'survived',
      warnings: [expect.stringContaining('BecameActive: not seen'), expect.stringContaining('lasts only 400 ms')],
    });
  });

  test('a long run is no reason for a warning if the fault waited for its call', () => {
    const more = { longestFaultMs: 400, callWindow: { fromMs: 1200, untilMs: 1600 } };
    expect(judge(runsOf(500, 500, 2000, 500), more)).toMatchObject({ outcome: 'survived', warnings: [] });
  });
});

describe('reports', () => {
  const drill = (name, runs) => ({
    drill: name,
    title: name,
    startedAtMs: 0,
    durationMs: 4000,
    expectedToFail: false,
    ...judge(runs),
  });
  const result = {
    command: ['sh', '-c', 'a && b'],
    survived: false,
    drills: [
      drill('good', runsOf(900, 100, 2000, 100)),
      drill('bad', runsOf(900, 100, 2000, [100, exit3])),
      drill('unclear', runsOf([100, { exitCode: null, signal: 'SIGKILL', timedOut: true }])),
    ],
    skipped: ['later'],
    excluded: [],
  };

  const steps = [
    { step: 1, text: 'pause jn1 for 1 s', atMs: 1150, untilMs: 2150 },
    { step: 3, text: 'kill nn1', atMs: 1500, untilMs: 1500 },
    { step: 4, text: 'start nn1', atMs: 2500, untilMs: 2500 },
  ];

  test.for([
    [1000, 200, 'It was running at step 1 (pause jn1 for 1 s).'],
    [1200, 400, 'It started 50 ms after step 1 (pause jn1 for 1 s), and was running at step 3 (kill nn1).'],
    [1600, 100, 'It started 450 ms after step 1 (pause jn1 for 1 s) and 100 ms after step 3 (kill nn1).'],
    [2200, 100, 'It started 700 ms after step 3 (kill nn1).'],
    [3000, 100, 'It started after the lab was healed.'],
    [500, 100, ''],
  ])('a failed run from %i ms that takes %i ms names the steps that it met', ([startMs, ms, place]) => {
    const drills = [{ ...drill('bad', []), ...judge(runsOf(startMs, [ms, exit3], 3000, 100), { steps }) }];
    const heading = `Run 2 exited with code 3 after ${ms} ms. ${place}`.trim();
    expect(clientTestText({ ...result, drills })).toContain(`  ${heading}\n`);
  });

  test('the table follows the output of the failures', () => {
    const text = clientTestText(result);
    expect(text).toContain(
      'bad:\n  Run 4 exited with code 3 after 100 ms. It started after the lab was healed.\n  | first line\n',
    );
    expect(text).toContain('Run 1 timed out after 100 ms, without output.');
    expect(text.split('\n').slice(-8)).toEqual([
      'DRILL    RESULT        STALL  HEALTHY RUN  RUNS  FAILED',
      'good     survived      1.9 s  100 ms       4     0',
      'bad      failed        -      100 ms       4     1',
      'unclear  inconclusive  -      -            1     1',
      'later    skipped',
      '',
      'The command survived 1 of 4 drills.',
      'If these failures are intended, add: --expect-fail bad',
    ]);
  });

  test('expected failures and drills that were left out', () => {
    const drills = result.drills.map((each) => ({ ...each, expectedToFail: true }));
    expect(drills.map(isAccepted)).toEqual([true, true, false]);
    expect(result.drills.map(isAccepted)).toEqual([true, false, false]);
    const expected = { ...result, drills, skipped: [], excluded: ['left-out'] };
    const text = clientTestText(expected);
    expect(text).toMatch(
      /^good +survived \(unexpected\).*\nbad +failed \(expected\).*\nunclear +inconclusive.*\nleft-out +skipped$/m,
    );
    expect(text).toMatch(/of 3 drills.\nFailed as expected: bad.\nExpected to fail, but survived: good.$/);
    const parser = new XMLParser({ ignoreAttributes: false, attributeNamePrefix: '' });
    const { testsuite } = parser.parse(clientTestXml(expected)).testsuites;
    expect(testsuite).toMatchObject({
      failures: '0',
      errors: '1',
      skipped: '2',
      testcase: [
        { name: 'good' },
        { name: 'bad', skipped: { message: expect.stringContaining('Expected failure: Run 4 exited') } },
        { name: 'unclear', error: { type: 'inconclusive' } },
        { name: 'left-out', skipped: { message: expect.stringContaining('--skip') } },
      ],
    });
    expect(testsuite.properties.property).toContainEqual({ name: 'good.result', value: 'survived (unexpected)' });
  });

  test('JUnit has a case for each drill, and output stays text', () => {
    const xml = clientTestXml(result);
    expect(XMLValidator.validate(xml)).toBe(true);
    expect(xml).not.toContain('\u001b');
    const { testsuite } = new XMLParser({ ignoreAttributes: false, attributeNamePrefix: '' }).parse(xml).testsuites;
    expect(testsuite).toMatchObject({
      tests: '4',
      failures: '1',
      errors: '1',
      skipped: '1',
      properties: { property: [{ value: "sh -c 'a && b'" }, { name: 'good.stallMs', value: '1900' }] },
      testcase: [
        { name: 'good' },
        { name: 'bad', failure: { '#text': expect.stringContaining('<b>StandbyException</b>') } },
        { name: 'unclear', error: { type: 'inconclusive' } },
        { name: 'later', skipped: '' },
      ],
    });
  });
});
