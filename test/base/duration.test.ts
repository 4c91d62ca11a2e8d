import { expect, test } from 'vitest';
import { durationText, timeLimitMs } from '../../src/base/duration.js';

test.each([
  [0, '0 ms'],
  [-0.4, '0 ms'],
  [767.4, '767 ms'],
  [999.6, '1 s'],
  [1240, '1.24 s'],
  [-1240, '-1.24 s'],
  [9996, '10 s'],
  [71_240, '71.2 s'],
  [119_600, '119.6 s'],
  [119_990, '2 min'],
  [179_600, '3 min'],
  [725_400, '12 min 5 s'],
  [7_199_900, '2 h'],
  [9_000_000, '2 h 30 min'],
])('%d ms is %s', (ms, text) => {
  expect(durationText(ms)).toBe(text);
});

test('a running timer keeps its unit and its decimals', () => {
  expect([0, 400, 2000].map((ms) => durationText(ms, 1))).toEqual(['0.0 s', '0.4 s', '2.0 s']);
  expect(durationText(0, 0)).toBe('0 s');
});

test('a time limit takes a unit, and a bare number keeps the unit of its option', () => {
  expect(['5', '5s', '500ms', '2m', '.5'].map((text) => timeLimitMs(text, '--timeout', 's'))).toEqual([
    5000, 5000, 500, 120_000, 500,
  ]);
  expect(['5', '5s'].map((text) => timeLimitMs(text, '--timeout', 'ms'))).toEqual([5, 5000]);
  for (const text of ['0', '0s', '-1', 'soon'])
    expect(() => timeLimitMs(text, '--timeout', 's')).toThrow(`--timeout ${text}: invalid`);
});
