/** Which copies of a segment a reader may use, and in which order. */
import { expect, test } from 'vitest';
import { copiesIn, copiesWith, nextHeld } from '../../../../src/journal/writer/state/selection.js';
import { preparedReply } from '../replies.js';

/** One text for each node, such as `1-5 6-9?,c7`: its segments, and its committed transaction. */
const copies = (nodes, onlyDurable = false) =>
  copiesIn(
    nodes.map((text, node) => ({
      node,
      logs: text.split(' ').map((part) => preparedReply(part).segment),
      committedTxid: preparedReply(text).lastCommittedTxid,
    })),
    onlyDurable,
  );
const texts = (list) => list.map((copy) => `${copy.node}:${copy.firstTxid}-${copy.lastTxid}`).join(' ');

test.each([
  ['ends at the committed transaction', ['1-9?,c5'], '0:1-5'],
  ['ends at its last transaction if more is committed', ['1-9?,c12'], '0:1-9'],
  ['may hold one transaction', ['6-9?,c6'], '0:6-6'],
  ['is left out if none of it is committed', ['1-5 6-9?,c3'], '0:1-5'],
  ["is not bounded by another node's committed transaction", ['1-9?', '1-9?,c9'], '1:1-9'],
])('for a reader of durable edits, an open segment %s', (_name, nodes, expected) => {
  expect(texts(copies(nodes, true))).toBe(expected);
});

test('other readers may read an open segment to its end', () => {
  expect(texts(copies(['1-9?,c5']))).toBe('0:1-9');
});

test.each([
  ['finalized before in progress', ['1-9?', '1-5', '1-7?'], 1n, '1:1-5 0:1-9 2:1-7'],
  ['longer before shorter', ['1-5?', '1-9?', '1-7?'], 5n, '1:1-9 2:1-7 0:1-5'],
  ['in the order of the nodes', ['1-5', '1-5', '1-5'], 3n, '0:1-5 1:1-5 2:1-5'],
  ['only if they hold the transaction', ['1-4', '6-9', '5-5'], 5n, '2:5-5'],
])('copies are tried %s', (_name, nodes, txid, expected) => {
  expect(texts(copiesWith(copies(nodes), txid))).toBe(expected);
  expect(texts(copiesWith(copies(nodes).toReversed(), txid))).toBe(expected);
});

test('a gap ends at the lowest later segment of any node', () => {
  const all = copies(['1-4 20-29', '10-19', '30-39']);
  expect([5n, 10n, 30n].map((txid) => nextHeld(all, txid))).toEqual([10n, 20n, undefined]);
});
