/** Shrinking, on lists whose failure is known, and a storm's strikes as a file. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { shortest } from '../../src/campaign/shrink.js';
import { describeBlow, formatStrikes, parseStrikes, type Strike } from '../../src/campaign/strikes.js';

const never = (): boolean => false;

test('what is left fails, and nothing of it can be left out', async () => {
  await fc.assert(
    fc.property(
      fc
        .integer({ min: 1, max: 60 })
        .chain((length) =>
          fc.tuple(fc.constant(length), fc.uniqueArray(fc.nat(length - 1), { minLength: 0, maxLength: 4 })),
        ),
      async ([length, culprits]) => {
        const list = Array.from({ length }, (_, index) => index);
        const fails = async (part: readonly number[]): Promise<boolean> =>
          culprits.every((culprit) => part.includes(culprit));
        expect(await shortest(list, fails, never)).toEqual([...culprits].sort((a, b) => a - b));
      },
    ),
  );
});

test('a limit ends the search with what fails so far', async () => {
  let runs = 0;
  const fails = async (part: readonly number[]): Promise<boolean> => {
    runs++;
    return part.includes(3) && part.includes(90);
  };
  const list = Array.from({ length: 100 }, (_, index) => index);
  const found = await shortest(list, fails, () => runs >= 8);
  expect(runs).toBe(8);
  expect(found.length).toBeLessThan(100);
  expect(await fails(found)).toBe(true);
});

const strikes: readonly Strike[] = [
  { atMs: 12.25, type: 'kill', target: 'nn1', forMs: 300 },
  { atMs: 13, type: 'kill', target: 'jn2', forMs: 10, losesUnsynced: true },
  { atMs: 14, type: 'relief' },
  { atMs: 15, type: 'power', machine: 'm2', forMs: 1000.4 },
  { atMs: 16, type: 'fault', forMs: 50, fault: { type: 'cut', from: ['m1'], to: ['m2', 'm3'], oneWay: true } },
];

test('strikes in a file are the same strikes, one a line', () => {
  const text = formatStrikes(strikes);
  expect(text.trim().split('\n')).toHaveLength(strikes.length + 2);
  expect(parseStrikes(text, 'f')).toEqual(strikes);
  expect(parseStrikes(formatStrikes([]), 'f')).toEqual([]);
  expect(strikes.map(describeBlow)).toEqual([
    'kill nn1 for 300 ms',
    'kill jn2 (losing unsynced data) for 10 ms',
    'heal the network and resume all paused roles',
    'cut power to m2 for 1000 ms',
    'link cut: m1 → m2, m3 for 50 ms',
  ]);
});

test('a file that is none is refused with its entry', () => {
  const refused = (text: string): string => {
    try {
      parseStrikes(text, 'storm.json');
    } catch (error) {
      return (error as Error).message;
    }
    return 'taken';
  };
  expect(refused('{')).toMatch(/^storm\.json: /);
  expect(refused('{}')).toBe('storm.json: not a list of faults');
  expect(refused('[1]')).toBe('storm.json: entry 1: not an object');
  expect(refused('[{"type":"kill"}]')).toBe('storm.json: entry 1: atMs is not a number of milliseconds');
  expect(refused('[{"atMs":1,"type":"relief"},{"atMs":1,"type":"kill","forMs":1}]')).toBe(
    'storm.json: entry 2: target is not the name of a role',
  );
  expect(refused('[{"atMs":1,"forMs":1,"type":"fault","fault":{"type":"flood"}}]')).toMatch(
    /entry 1: fault\.type is not one of cut, delay/,
  );
  expect(refused('[{"atMs":1,"forMs":1,"type":"flood"}]')).toMatch(/entry 1: type is not one of kill/);
});
