import { expect, test } from 'vitest';
import { balanced } from './longest-first.js';

test('shards have every file once, and about the same work', () => {
  expect(balanced([90, 50, 40, 30, 30, 20, 10], 3, Number)).toEqual([[90], [50, 30, 10], [40, 30, 20]]);
});
