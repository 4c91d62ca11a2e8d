import { expect, test } from 'vitest';
import { firstMissingTxid } from '../../src/cluster/inspect/stored-gap.js';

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
