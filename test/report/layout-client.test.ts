import { expect, test } from 'vitest';
import { layoutClient } from '../../src/report/layout-client.js';

const SCALE = { fromMs: 0, toMs: 40_000, left: 0, right: 800 };
const LONG = { fromMs: 10_000, toMs: 30_000 };

test.for([
  [9800, undefined],
  [8500, undefined],
  [2000, '150 ms'],
  [30_100, '150 ms'],
])('the duration of a short gap at %i ms is never written on a long outage', ([fromMs, text]) => {
  const story = {
    acks: [{ fromMs: 0, toMs: 0, count: 1 }],
    failuresMs: [],
    gaps: [LONG, { fromMs, toMs: fromMs + 150 }],
  };
  expect(layoutClient(story, SCALE, 0).gaps.map((gap) => gap.text?.text)).toEqual(['20 s', text]);
});
