/** The rows of `check --verbose` and of the dashboard's page. */
import { expect, test } from 'vitest';
import { assessReadiness, assessServices } from '../../src/readiness/assess.js';
import { requirementRows } from '../../src/report/requirements.js';
import { cut } from '../account/sequences.js';
import { readPage } from '../lab/pages.js';
import {
  dead,
  fault,
  FEDERATED,
  MANUAL,
  set,
  stateAfter,
  stopped,
  THREE_NAMENODES,
  VACANT,
  WATCHED,
} from '../readiness/rules/states.js';

function rowsAfter(...changes) {
  const { map, state } = stateAfter(changes);
  return requirementRows(assessServices(map, state));
}

const impaired = (...changes) =>
  rowsAfter(changes).flatMap(({ answer, title }) => (answer === 'yes' ? [] : `${answer}: ${title}`));

test('the manual shows the whole tree', () => {
  const [, block] = /## What a takeover needs[\s\S]*?```\n.*\nRequirements\n([^`]*)```/.exec(
    readPage('lab/guide/check.md'),
  );
  const shown = block
    .trimEnd()
    .split('\n')
    .map((line) => line.slice(10).replace(/\. .*/, ''));
  expect(shown).toEqual(rowsAfter().map(({ depth, title }) => '  '.repeat(depth) + title));
});

test('a failure marks its requirement and each one above it, and has its evidence', () => {
  const changes = [fault(cut('nn2', 'jn1 jn2'))];
  expect(impaired(changes)).toEqual([
    'no: A standby can take over',
    'no: nn2 can take over',
    'no: Recover: nn2 gets all edits',
    'no: nn2 reaches a majority of the JournalNodes',
  ]);
  expect(rowsAfter(changes).findLast(({ answer }) => answer === 'no').evidence).toMatch(
    /^1 of 3\. nn2 cannot reach jn1, jn2\. Fault f1/,
  );
});

test('a lost member is shown under a quorum that holds', () => {
  expect(rowsAfter(dead('jn3'))).toContainEqual({
    depth: 1,
    answer: 'yes',
    title: 'A majority of the JournalNodes can store edits',
    evidence: '2 of 3. jn3 is not running.',
  });
});

test('nothing is said to hold of a NameNode that is down', () => {
  const titles = rowsAfter(VACANT)
    .filter(({ answer }) => answer === 'yes')
    .map(({ title }) => title);
  expect(titles.filter((title) => /^nn1 (?!steps down)/.test(title))).toEqual([]);
  expect(titles).toContain('nn2 passes its health check');
});

test.each([
  ['cut off', fault(cut('nn2', 'jn1 jn2'))],
  ['down', dead('jn1 jn2')],
  ['stopped', stopped('jn2 jn3')],
])('nothing is said to hold of the edits while the JournalNodes are %s', (_, change) => {
  expect(rowsAfter(change).filter(({ title }) => title.startsWith('They '))).toEqual([]);
});

test('a race has a row only while there is one', () => {
  const safe = set('nn3', { safeMode: true, safeModeReason: 'extension' });
  expect(impaired(THREE_NAMENODES, safe)).toContain('maybe: nn3 does not keep the lock without serving');
  expect(rowsAfter(THREE_NAMENODES).filter(({ title }) => title.includes('keep the lock'))).toEqual([]);
});

test('a link that was not seen is a maybe', () => {
  expect(impaired(WATCHED, set('nn2', { tailing: undefined }))).toContain(
    'maybe: nn2 reaches a majority of the JournalNodes',
  );
});

test('what cannot be seen from outside is not said to hold', () => {
  expect(impaired(WATCHED)).toContain('assumed: nn2 can write to its disk');
});

test.each([
  ['a healthy lab', []],
  ['a lost minority', [dead('m3')]],
  ['a lost quorum', [dead('zk1 zk2')]],
  ['a standby that is down', [dead('nn2')]],
  ['one of two standbys in safe mode', [THREE_NAMENODES, set('nn3', { safeMode: true })]],
  ['a link that was not seen', [WATCHED, set('nn2', { tailing: undefined })]],
])('the root agrees with the verdict for %s', (_, changes) => {
  const { map, state } = stateAfter(changes);
  const { answer } = requirementRows(assessServices(map, state)).find(
    ({ title }) => title === 'A standby can take over',
  );
  const verdicts = { yes: ['ready', 'at-risk'], slow: ['at-risk'], maybe: ['unknown'], no: ['not-ready'] };
  expect(verdicts[answer]).toContain(assessReadiness(map, state).verdict);
});

test('the rows follow the kind of cluster', () => {
  const titles = (...changes) => rowsAfter(changes).map(({ title }) => title);
  expect(titles(MANUAL).join('\n')).not.toMatch(/zkfc|ZooKeeper/i);
  expect(titles(FEDERATED)).toEqual(
    expect.arrayContaining(['A standby can take over [ns]', 'A standby can take over [ns2]']),
  );
  expect(titles(stopped('m1 m2 m3'))).toEqual([]);
});
