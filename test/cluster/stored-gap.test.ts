import { expect, test } from 'vitest';
import { firstMissingTxid, hasAllEdits } from '../../src/cluster/inspect/stored-gap.js';

test.for([
  ['fsimage_0', 'edits_1-4 edits_1-4 edits_inprogress_5', undefined],
  ['fsimage_0', 'edits_inprogress_5', '1'],
  ['fsimage_0', 'edits_9-10 edits_1-4 edits_inprogress_1', '5'],
  ['fsimage_0 fsimage_8', 'edits_1-4 edits_9-10', undefined],
  ['fsimage_0', 'edits_inprogress_1 edits_5-6', undefined],
  ['fsimage_0', 'edits_1-4 edits_inprogress_9.empty', undefined],
  ['VERSION', 'edits_5-6', undefined],
])('%s with %s lacks %s', ([images, segments, txid]) => {
  expect(firstMissingTxid(images.split(' '), segments.split(' '))).toBe(txid);
});

test.for([
  ['edits_inprogress_5 edits_1-4 edits_inprogress_1', 5, true],
  ['edits_1-4 edits_5-6', 5, true],
  ['edits_inprogress_1 edits_inprogress_5', 5, false],
  ['edits_1-4 edits_9-10', 1, false],
  ['edits_1-4 edits_5-6', 9, false],
  ['edits_1-4 edits_5-6', Number.NaN, false],
  ['VERSION', 0, false],
])('%s with seen_txid %d has all edits after the first image: %s', ([segments, seenTxid, expected]) => {
  expect(hasAllEdits(['fsimage_0'], segments.split(' '), seenTxid)).toBe(expected);
});
