/** The lines that name the hosts with their own configuration. */
import { expect, test } from 'vitest';
import { areAlike, differingHostLines } from '../../src/readiness/differing-hosts.js';

const own = (host, more) => ({ host, keys: ['a.key'], files: [], usedBy: [], ...more });
const INVALID = { error: 'malformed' };

test.each([
  [[own('m1'), own('m2')], 2, true],
  [[own('m1'), own('m2')], 3, false],
  [[own('m1')], 1, false],
  [[own('m1'), own('m2', { keys: ['b.key'] })], 2, false],
  [[own('m1'), own('m2', INVALID)], 2, false],
  [[own('m1', INVALID), own('m2', INVALID)], 2, false],
])('hosts are alike only if all have the same valid changes: %#', (hosts, count, expected) => {
  expect(areAlike(hosts, count)).toBe(expected);
});

const long = (length) => 'k'.repeat(length);

test.each([
  [undefined, []],
  [
    [own('m1', { usedBy: ['nn1'] }), own('m2', { usedBy: ['nn2'] }), own('m3', INVALID)],
    ['m1, m2: a.key (used by nn1, nn2)', 'm3: a.key (invalid)'],
  ],
  [[own('m1', { files: ['zoo.cfg'] })], ['m1: a.key, zoo.cfg (not in use)']],
  // A line has 80 columns. Keys are left out first, and then the note, unless it reports an error.
  [[own('m1', { keys: [long(30), long(31)] })], [`m1: ${long(30)}, ${long(31)} (not in use)`]],
  [[own('m1', { keys: [long(30), long(32)] })], [`m1: ${long(30)} +1 (not in use)`]],
  [[own('m1', { keys: [long(64)] })], [`m1: ${long(64)}`]],
  [[own('m1', { keys: [long(80)], ...INVALID })], [`m1: ${long(80)} (invalid)`]],
])('hosts with the same differences share a line: %#', (hosts, lines) => {
  expect(differingHostLines('', hosts)).toEqual(lines);
});
