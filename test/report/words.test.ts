import { describe, expect, test } from 'vitest';
import { cut, phasesOf, plural } from '../../src/report/words.js';
import { hostile } from './samples.js';

describe('phases', () => {
  test('follow one another, and add up to the total; one without a trace is counted into the next', () => {
    const [failover] = hostile.result.failovers;
    const phases = phasesOf(failover!);
    expect(phases.map(({ phase }) => phase)).toEqual(['detect', 'expire', 'elect', 'fence', 'recover', 'serve']);
    expect(phases.at(-1)!.beganMs + phases.at(-1)!.lengthMs).toBe(failover!.beganMs + failover!.times.totalMs);
  });
});

test('names are cut to characters, not to halves of them', () => {
  expect(cut('namenode', 8)).toBe('namenode');
  expect(cut('namenode-1', 8)).toBe('namenod…');
  expect(cut('😀😀😀', 2)).toBe('😀…');
  expect(plural(1, 'failover')).toBe('1 failover');
});
