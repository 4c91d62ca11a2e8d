/** Which acknowledgements end an outage, and which lost writes are attributed to the known bug. */
import { expect, test } from 'vitest';
import { lossCauseOf } from '../../src/bugs/lost-writes.js';
import { countedTimes, judgeWrites, lostRepeats, uncountedPeriods } from '../../src/workload/durable.js';

/** Each write is `NAMENODE@SECONDS`, then `repeated` or `lost`. An empty release stands for halab's own roles. */
function judge(text, release = '3.3.6') {
  const lost = new Set();
  const writes = text.split(', ').map((each) => {
    const [by, seconds, ...marks] = each.split(/[@ ]/);
    const ackedAtMs = 1000 * Number(seconds);
    const repeatedAfterMs = marks.includes('repeated') ? 2000 : undefined;
    const write = { path: each, by, ackedAtMs, issuedAtMs: ackedAtMs - (repeatedAfterMs ?? 1), repeatedAfterMs };
    if (marks.includes('lost')) lost.add(write);
    return write;
  });
  const apache = new Map(release === '' ? [] : ['nn1', 'nn2'].map((id) => [id, release]));
  return { judged: judgeWrites(writes, lost, apache), apache };
}

const ABORTED = 'nn1@1, nn1@3 repeated lost, nn1@5 repeated lost, nn2@22';
const HEALED = 'nn1@1, nn1@3 repeated, nn1@5 repeated, nn1@6';
const period = (from, to, lost, repeated) => ({ fromMs: 1000 * from, toMs: 1000 * to, lost, repeated });

test.for([
  [ABORTED, '3.3.6', [1, 22], [period(1, 22, 2, 0)]],
  ['nn1@1, nn1@2 lost, nn1@4, nn1@5 lost', '', [1, 4], [period(1, 4, 1, 0), period(4, 30, 1, 0)]],
  ['nn1@1 lost', '', [], [period(0, 30, 1, 0)]],
  [HEALED, '3.3.6', [1, 6, 6, 6], [period(1, 6, 0, 2)]],
  [HEALED, '', [1, 3, 5, 6], []],
  ['nn1@1, nn1@3 repeated, nn1@5 repeated lost, nn2@22', '3.3.6', [1, 22], [period(1, 22, 1, 1)]],
  ['nn1@1, nn2@9 repeated, nn2@9.25', '3.3.6', [1, 9.25, 9.25], []],
])('%s on release %j counts at %j s', ([text, release, seconds, periods]) => {
  const { judged } = judge(text, release);
  expect(countedTimes(judged).map((ms) => ms / 1000)).toEqual(seconds);
  expect(uncountedPeriods(judged, 0, 30_000)).toEqual(periods);
});

test.for([
  ['repeated calls before an abort', 2, ABORTED],
  ['the same on the oldest release', 2, ABORTED, '2.10.2'],
  ['a NameNode that served again after its restart', 1, 'nn1@3 repeated lost, nn1@29', '3.3.6', 28_000],
  ['only the last of two repeated calls', 1, 'nn1@3 repeated lost, nn1@4, nn1@6 repeated lost, nn2@9'],
  ['no lost write', 0, HEALED],
  ["halab's own roles", 0, ABORTED, ''],
  ['a release that the catalogue does not list', 0, ABORTED, '3.6.0'],
  ["a vendor's build", 0, ABORTED, '3.3.6.1-42'],
  ['a write that was not repeated', 0, 'nn1@1, nn1@3 lost, nn2@22'],
  ['a journal that lost durable writes too', 0, 'nn1@1 lost, nn1@3 repeated lost, nn2@22'],
  ['a repeated call that a durable write followed', 0, 'nn1@3 repeated lost, nn1@4, nn2@22'],
])('%s: mkdirs-not-synced explains %i writes', ([, count, text, release, activeAgainMs]) => {
  const { judged, apache } = judge(text, release);
  const handovers = activeAgainMs === undefined ? [] : [{ nameNode: 'nn1', atMs: activeAgainMs }];
  const cause = lossCauseOf(lostRepeats(judged, apache, handovers));
  expect(cause && [cause.bug, cause.writes]).toEqual(count === 0 ? undefined : ['mkdirs-not-synced', count]);
});
