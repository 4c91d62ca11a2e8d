import { expect, test } from 'vitest';
import { JournalTraffic } from '../../src/observe/watch/journal-traffic.js';

const beanOf = (report) => ({
  State: 'active',
  NameJournalStatus: JSON.stringify([
    { stream: `Writing segment beginning at txid 3. \nj1:8485 (Written txid ${report}), j2:8485 (Written txid 99)` },
  ]),
});

test.for([
  ['5 (2 txns/39000ms behind)', '5 (4 txns/41000ms behind)', { txns: 4, isStalled: true }],
  ['5 (9 txns/900ms behind)', '8 (20 txns/1900ms behind)', { txns: 20, isStalled: false }],
  ['0 (never written', '0 (never written', { txns: 1, isStalled: true }],
  // After an idle time, the lag of the slowest reply includes that time.
  ['5 (1 txns/120000ms behind)', '6', undefined],
  ['5 (2 txns/3ms behind)', '70 (2 txns/3ms behind)', undefined],
  ['5 (2 txns/3ms behind)', '5 (2 txns/3ms behind) (will try to re-sync on next segment)', undefined],
])('a JournalNode at txid %s and then %s is behind by %j', ([first, second, expected]) => {
  const traffic = new JournalTraffic();
  expect(traffic.add(beanOf(first), '99', 0)).toEqual({});
  expect(traffic.add(beanOf(second), '99', 1500).journalsBehind).toEqual(
    expected && [{ address: 'j1:8485', ...expected }],
  );
});
