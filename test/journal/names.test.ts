import { expect, it } from 'vitest';
import { isJournalId, newestSegment, noSegments, parseEditsName, syncName } from '../../src/journal/names.js';

it.each([
  ['edits_0000000000000000004-0000000000000000010', { kind: 'finalized', firstTxid: 4n, lastTxid: 10n }],
  ['edits_4-4', { kind: 'finalized', firstTxid: 4n, lastTxid: 4n }],
  ['edits_inprogress_0000000000000000004', { kind: 'inProgress', firstTxid: 4n }],
  ['edits_inprogress_0000000000000000004.empty', { kind: 'aside', firstTxid: 4n }],
])('parses the file name %s', (name, parsed) => {
  expect(parseEditsName(name)).toEqual(parsed);
});

it('takes no other file for a segment', () => {
  const names = ['VERSION', 'edits_5-4', 'edits_1-2.trash', 'edits_inprogress_4x', 'edits_inprogress_'];
  const backups = ['edits_old_edits_1-2', 'edits_old_edits_inprogress_4'];
  expect([...names, ...backups].filter(parseEditsName)).toEqual([]);
});

it('names a download as JNStorage does', () => {
  expect(syncName(4n, 2n)).toBe('edits_inprogress_0000000000000000004.epoch=2');
});

it('finds the first copy of the finalized segment that ends last', () => {
  const paths = ['/a/VERSION', '/a/edits_1-3', '/a/edits_4-6', '/b/edits_4-6', '/b/edits_1-3', '/b/edits_inprogress_7'];
  expect(newestSegment(paths, [])).toBe('/a/edits_4-6');
  expect(() => newestSegment(['/a/edits_inprogress_7'], ['/a', '/b'])).toThrow(
    expect.objectContaining({ code: 'NOT_FOUND', message: '/a, /b: there is no finalized edit log segment' }),
  );
});

it('explains that only JournalNodes have shared segments', () => {
  expect(noSegments('nn1')).toMatchObject({
    code: 'UNSUPPORTED',
    message: expect.stringContaining('nn1 is not a JournalNode'),
    remedy: expect.stringContaining('jn1'),
  });
});

it('accepts a journal id only if it names a visible directory below the edits directory', () => {
  expect(['ns1', 'ns.', '', '..', '.hidden', 'a/b', 'a\0b'].filter(isJournalId)).toEqual(['ns1', 'ns.']);
});
