/** The format of a bug file, and the rules for the bundled ones. */
import { existsSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { bugIds, findBug, knownBugs } from '../../src/bugs/catalogue.js';
import { statusOf } from '../../src/bugs/releases.js';
import { SAMPLE_RELEASES, sampleBug } from './sample.js';

const cost = { unverified: 'None is known.' };

test.each([
  ['3.2.4', 'affected'],
  ['3.3.0', 'affected'],
  ['3.3.6', 'affected'],
  ['3.2.9', 'fixed'],
  ['3.2.10', 'fixed'],
  ['3.10.0', 'fixed'],
  ['2.10.2', 'unaffected'],
  ['3.3.7', 'unknown'],
  ['2.9.2', 'unknown'],
  ['3.3', 'unknown'],
  ['3.3.6-amzn-3', 'unknown'],
  ['3.4.0-SNAPSHOT', 'unknown'],
  ['3.3.0.7.1.9.0-387', 'unknown'],
])('release %s is %s', (version, status) => {
  expect(statusOf(sampleBug(), version)).toBe(status);
});

test("a workaround's keys replace the drill's, and its steps precede the named one", () => {
  const config = { hadoop: { 'dfs.replication': 2 } };
  const { drill, workaround } = sampleBug({
    workaround: { text: 't', cost, config, before: { crash: [{ stop: 'jn1' }] } },
  });
  const actions = ({ steps }) => steps.map(({ action }) => action.does);
  expect(actions(drill)).toEqual(['wait', 'kill']);
  expect(actions(workaround.drill)).toEqual(['wait', 'stop', 'kill']);
  expect(workaround.drill.overrides.hadoop).toEqual([
    ['dfs.replication', '2'],
    ['dfs.ha.log-roll.period', '1s'],
  ]);
  expect(workaround.drill.expectations).toEqual(drill.expectations);
});

test.each([
  [{ releases: { ...SAMPLE_RELEASES, affected: ['3.3.0 and later'] } }, 'releases.affected[0]: expected a release'],
  [{ proof: { affected: '3.4.0', fixed: '3.4.0' } }, '3.4.0 is not an affected release'],
  [{ proof: { affected: '3.3.6' } }, 'proof.fixed must be one of the fixed releases'],
  [{ proof: { affected: '3.3.6', fixed: '3.2.3' } }, 'proof.fixed must be one of the fixed releases'],
  [
    { workaround: { text: 't', cost, before: { crush: [{ stop: 'jn1' }] } } },
    'unknown step crush; did you mean crash?',
  ],
  [{ workaround: { text: 't', cost } }, 'the workaround does not change the drill'],
  [{ symptom: [{ log: 'x', within: '1s', after: 'crush' }] }, 'unknown step crush'],
  [{ symptom: undefined }, 'symptom is missing'],
])('%j is refused', (keys, message) => {
  expect(() => sampleBug(keys)).toThrow(message);
});

describe('the catalogue', () => {
  test('each file is named after its bug, whose title fits one line', () => {
    expect(knownBugs().map(({ id }) => id)).toEqual(bugIds());
    expect(knownBugs().filter(({ title }) => title.length > 70)).toEqual([]);
  });

  test.each(bugIds())('%s has a valid drill', (id) => {
    expect(findBug(id).drill.steps).not.toEqual([]);
  });

  test('a bug either has an issue key, or is marked as ours and has a report', () => {
    for (const { id, foundBy } of knownBugs()) {
      expect(/^(HDFS|HADOOP|ZOOKEEPER)-\d+$/.test(id), id).toBe(foundBy === undefined);
      if (foundBy) expect(existsSync(new URL(`../../lab/bugs/reports/${id}.md`, import.meta.url)), id).toBe(true);
    }
  });
});
