import { expect, test } from 'vitest';
import { differencesOf, OTHER_LEADER } from './compare.mjs';

const USUAL = { text: 'x', tookMs: 0, outageMs: 1000, states: 'nn1 active, nn2 standby', lostLeader: false };
const [stop, restart] = [{ step: { stop: 'm1' } }, { step: { restart: 'm1' } }];
const swapped = { states: 'nn1 standby, nn2 active' };
const slowStart = { tookMs: 9000, outageMs: 12_000 };

test.each([
  [stop, { outageMs: 5000 }, undefined],
  [stop, { outageMs: 5100 }, 'outage 1.0 s, on Apache 5.1 s'],
  [stop, { outageMs: 5100, lostLeader: true }, `outage 1.0 s, on Apache 5.1 s${OTHER_LEADER}`],
  [stop, { outageMs: 13_700, lostLeader: true }, 'outage 1.0 s, on Apache 13.7 s'],
  [stop, { outageMs: undefined }, 'outage 1.0 s, on Apache open'],
  [stop, { exitCode: 255 }, 'exit code undefined, on Apache 255'],
  [stop, swapped, 'nn1 active, nn2 standby; on Apache nn1 standby, nn2 active'],
  [{ ...restart, isRace: true }, swapped, undefined],
  [stop, slowStart, 'outage 1.0 s, on Apache 12.0 s'],
  [restart, slowStart, undefined],
  [restart, { ...slowStart, isFailover: true }, 'outage 1.0 s, on Apache 12.0 s'],
])('%j with %j on Apache', (operation, apache, difference) => {
  expect(differencesOf([operation], [USUAL], [{ ...USUAL, ...apache }])).toEqual(
    difference ? [`1. x: ${difference}`] : [],
  );
});

test.each([
  ['nn1 down, nn2 down', 0],
  ['nn1 down, nn2 active', 1],
])('after %s, a start of the NameNodes with another winner has %i differences', (states, count) => {
  const operations = [stop, { step: { start: 'namenode' } }];
  const before = { ...USUAL, states };
  expect(differencesOf(operations, [before, USUAL], [before, { ...USUAL, ...swapped }])).toHaveLength(count);
});
