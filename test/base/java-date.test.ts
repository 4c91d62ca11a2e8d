import { expect, test } from 'vitest';
import { javaSecond } from '../../src/base/java-date.js';

// What SimpleDateFormat prints: of milliseconds, and of micro- and nanoseconds that were taken for them.
test.each([
  [1766000000000n, '2025-12-17 19:33:20'],
  [1766000000000000n, '57932-04-24 19:33:20'],
  [1766000000123456789n, '55964282-03-17 05:50:56'],
  [2n ** 63n - 1n, '292278994-08-17 07:12:55'],
  [253402300800000n, '10000-01-01 00:00:00'],
  [2n ** 64n - 1n, '1969-12-31 23:59:59'],
  [-5000000000000n, '1811-07-23 15:06:40'],
])('a time of %s is %s', (long, text) => {
  expect(javaSecond(long, 'UTC')).toBe(text);
});
