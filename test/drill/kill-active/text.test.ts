/** The summary of several rounds, as text and as JSON. */
import { describe, expect, test } from 'vitest';
import { roundsJson, roundsText } from '../../../src/drill/kill-active/text.js';
import { PLAIN_STYLE } from '../../../src/report/text-page.js';

/** A round that failed over from nn1 to nn2, and passed. Its id is made from its outage. */
function round(outageMs, { passed = true, outageOpen = false, warnings = [], result, client, run } = {}) {
  const handover = { from: 'nn1', to: 'nn2' };
  const hdfs = { acknowledged: 40, retried: 1, failed: 0 };
  return {
    warnings,
    result: {
      ...{ ...handover, failedOver: true, passed, outageMs, outageOpen, hdfsAcknowledged: 40 },
      ...{ zooKeeperOutageMs: outageMs / 10, ...result },
    },
    run: {
      ...{ id: `r${outageMs}`, title: 'a kill', verdict: passed ? 'passed' : 'failed', drill: 'kill-active' },
      ...{ steps: [], expectations: [], violations: [], explanation: ['It failed over.'], lesson: '', repeat: '' },
      failovers: [{ ...handover, times: { totalMs: outageMs + 5, phases: {} } }],
      client: { hdfs, longestOutageMs: outageMs, outageOpen, lost: [], ...client },
      ...run,
    },
  };
}

const textOf = (rounds, { passed = rounds.every(({ result }) => result.passed), verbose = false, color } = {}) =>
  roundsText({ passed, rounds }, { ...PLAIN_STYLE, color }, verbose);

const headlines = (text) => text.match(/^[A-Z]+ {2}\S.* - .*/gm);
const CALM = { client: { hdfs: { acknowledged: 40, retried: 0, failed: 0 } } };
const [FAILED, OPEN] = [{ passed: false }, { passed: false, outageOpen: true }];

describe('the text', () => {
  test('of several rounds has the median, its failover, and a row for each round', () => {
    const stayed = { result: { failedOver: false }, client: { readBack: false } };
    expect(textOf([round(1500), round(200), round(90, stayed)]).split('\n')).toEqual([
      'PASSED  Median outage 200 ms - 3 rounds, 90 ms to 1.5 s',
      '',
      'Median round: failover nn1 → nn2 took 205 ms',
      '',
      'ACTIVE      OUTAGE  WRITES  LOST     RUN',
      'nn1 -> nn2  1.5 s   40      0        r1500',
      'nn1 -> nn2  200 ms  40      0        r200',
      'nn1         90 ms   40      unknown  r90',
    ]);
  });

  test.each([
    [[round(10)], {}, ['PASSED  Outage 10 ms - a kill']],
    [[round(10, FAILED)], {}, ['FAILED  Outage 10 ms - a kill']],
    [[round(10)], { passed: false }, ['INCOMPLETE  Median outage 10 ms - 1 round, 10 ms to 10 ms']],
    [
      [round(10, FAILED), round(20)],
      {},
      ['FAILED  Median outage 15 ms - 2 rounds, 10 ms to 20 ms', 'FAILED  Outage 10 ms - a kill'],
    ],
    [[round(10), round(20, OPEN)], {}, ['FAILED  Outage still open - 2 rounds', 'FAILED  Outage still open - a kill']],
    [
      [round(10, CALM), round(20, CALM)],
      {},
      ['PASSED  No write failed, median pause 15 ms - 2 rounds, 10 ms to 20 ms'],
    ],
    [
      [round(10, CALM), round(20, { result: { manual: true } })],
      { verbose: true },
      [
        'PASSED  Median outage 15 ms - 2 rounds with manual failover, 10 ms to 20 ms',
        'PASSED  No write failed, longest pause 10 ms - a kill',
        'PASSED  Outage 20 ms - a kill',
      ],
    ],
  ])('begins with the verdict, and repeats the rounds that failed, or all if verbose (%#)', (rounds, how, lines) => {
    expect(headlines(textOf(rounds, how))).toEqual(lines);
  });

  test('explains a round that passed only if verbose, and has no notes', () => {
    expect(textOf([round(10)])).not.toMatch(/It failed over|note:/);
    expect(textOf([round(10)], { verbose: true })).toContain('It failed over.');
  });

  test("lists each round's command, what left the lab, and what was not checked", () => {
    const run = (role) => ({
      command: { effects: [{ role, effect: 'killed', by: 'command' }], faults: [] },
      outside: [{ command: 'ssh db1', outcome: 'refused', count: 1 }],
      notChecked: ['A', 'B'].map((text) => ({ of: 'invariant', text, reason: 'no traces' })),
    });
    const lines = textOf([round(10, { run: run('nn1') }), round(20, { run: run('nn2') })]).split('\n');
    expect(lines.slice(-4)).toEqual([
      'Round 1: the command killed nn1',
      'Round 2: the command killed nn2',
      expect.stringMatching(/^Refused.*: ssh db1 \(2 times\)$/),
      'not checked: 2 invariants (no traces)',
    ]);
  });

  test('ends with the warnings, each once', () => {
    const rounds = [10, 20].map((ms) => round(ms, { warnings: ['one', 'two'] }));
    expect(textOf(rounds)).toMatch(/r20\n\nWarning: one\nWarning: two\n$/);
    expect(textOf(rounds, { color: true })).toContain('\u001b[1;33mWarning: ');
  });

  test('is empty without a round', () => expect(textOf([])).toBe(''));
});

describe('the JSON', () => {
  test('counts the rounds, and leaves open outages out of the statistics', () => {
    const zooKeeperOpen = { ...FAILED, result: { zooKeeperOutageOpen: true } };
    const rounds = [round(1000), round(50, OPEN), round(300, zooKeeperOpen), round(200), round(4000), round(900)];
    expect(roundsJson({ rounds, error: new Error('too slow') })).toStrictEqual({
      ...{ passed: 4, failed: 2, error: 'too slow', rounds: rounds.map(({ result }) => result) },
      outageMs: { median: 900, least: 200, most: 4000 },
      zooKeeperOutageMs: { median: 90, least: 5, most: 400 },
    });
  });

  test('has no statistics if every outage is open, and has the warnings', () => {
    const rounds = [round(10, { ...OPEN, warnings: ['one'] })];
    expect(roundsJson({ rounds })).toMatchObject({ outageMs: null, error: undefined, warnings: ['one'] });
  });
});
