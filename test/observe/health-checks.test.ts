import { expect, test } from 'vitest';
import { HealthChecks } from '../../src/observe/watch/health-checks.js';

/** Polls every 2 s until `endS`. `countsAt` gives the true counters, which are cached for `cacheS` from `phaseS` on. */
function inferred(countsAt, endS, { cacheS = 10, phaseS = 0 } = {}) {
  const checks = new HealthChecks();
  return Array.from({ length: endS / 2 + 1 }, (_, poll) => {
    const [passed, failed, other] = countsAt(100 + Math.floor((2 * poll - phaseS) / cacheS) * cacheS + phaseS);
    const bean = { MonitorHealthNumOps: passed, HealthCheckFailedExceptionNumOps: failed, SendHeartbeatNumOps: other };
    const { health, healthChecks } = checks.add([bean], 2000 * poll, 1000);
    return health ?? healthChecks;
  }).filter((each, index, all) => index === 0 || each !== all[index - 1]);
}

test.each([0, 1, 5, 9])('a cache that is refreshed at %i s never makes running checks look stalled', (phaseS) => {
  expect(inferred((s) => [s, 0, s], 60, { phaseS })).toEqual(['sampling', 'healthy']);
  expect(inferred((s) => [7, s, s], 60, { phaseS })).toEqual(['sampling', 'unhealthy']);
  expect(inferred((s) => [7, 0, s], 24, { phaseS })).toEqual(['sampling', 'stalled']);
});

test('a sample with passed and failed checks decides nothing', () => {
  const failingFrom115 = (s) => [Math.min(s, 115), Math.max(s - 115, 0), s];
  expect(inferred(failingFrom115, 30)).toEqual(['sampling', 'healthy', 'sampling', 'unhealthy']);
});

test('counters that never change are no evidence', () => {
  expect(inferred((s) => [s, 0, s], 100, { cacheS: 300 })).toEqual(['sampling', undefined]);
});

test.each([0, 1, 30, 59])('a cache of 60 s that is refreshed at %i s gives a lasting result', (phaseS) => {
  expect(inferred((s) => [s, 0, s], 300, { cacheS: 60, phaseS })).toEqual(['sampling', 'healthy']);
  expect(inferred((s) => [7, 0, s], 300, { cacheS: 60, phaseS })).toEqual(['sampling', 'stalled']);
});

test('the counters of a restarted NameNode are sampled anew', () => {
  expect(inferred((s) => (s < 120 ? [s, 0, s] : [0, 0, 0]), 22)).toEqual(['sampling', 'healthy', 'sampling']);
});
