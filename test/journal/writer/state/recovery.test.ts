/** Which copy of a segment a recovery decides for: a table, from the cases that QJM's design lists. */
import { describe, expect, it } from 'vitest';
import { decideRecovery } from '../../../../src/journal/writer/state/recovery.js';
import { preparedReply as reply } from '../replies.js';

const decide = (...replies: string[]): string => {
  const decision = decideRecovery(
    1n,
    replies.map((text, node) => ({ node, reply: reply(text) })),
  );
  if (decision.kind === 'contradiction') return decision.reason;
  return decision.kind === 'nothing'
    ? 'nothing'
    : `${decision.segment.endTxid} from ${decision.from}${decision.bound ? ' bound' : ''}`;
};

describe('the copy that becomes the segment', () => {
  const table: readonly (readonly [string, string, ...string[]])[] = [
    ['none of the majority has it', 'nothing', '-', '-'],
    ['one has it', '3 from 1', '-', '1-3?'],
    ['the longer of the same writer', '5 from 1', '1-3?', '1-5?', '1-4?'],
    ['equal copies: the first node', '3 from 0', '1-3?', '1-3?'],
    ['finalized before longer in progress', '3 from 1', '1-9?', '1-3'],
    ['the newer writer, although shorter', '2 from 1', '1-9? w1', '1-2? w2'],
    ['an accepted recovery, although shorter', '3 from 1 bound', '1-9? w1', '1-3? w1 a2'],
    ['the later of two accepted recoveries', '4 from 1 bound', '1-6? w1 a2', '1-4? w1 a3'],
    ['a newer writer over an older accepted recovery', '2 from 1', '1-5? w1 a2', '1-2? w3'],
    ['a writer that is newer than the accepted recovery on its node', '2 from 1 bound', '1-5? w3', '1-2? w4 a2'],
    ['the longer, if one was written and one accepted in the same epoch', '5 from 1', '1-3? w1 a2', '1-5? w2'],
    ['finalized before a newer writer', '3 from 1', '1-9? w5', '1-3 w1'],
    ['any copy before a newer writer without one', '3 from 1', '- w5', '1-3? w1'],
    ['finalized copies are equal, whatever their epochs', '3 from 0', '1-3 w1', '1-3 w2', '-'],
    ['exactly what is committed', '3 from 0', '1-3? c3', '1-2? c3'],
  ];
  for (const [name, expected, ...replies] of table) {
    it(`${name}: ${replies.join(' | ')} -> ${expected}`, () => {
      expect(decide(...replies)).toBe(expected);
      // The order of the answers decides nothing but ties.
      if (new Set(replies).size === replies.length)
        expect(decide(...replies.toReversed()).split(' ')[0]).toBe(expected.split(' ')[0]);
    });
  }

  it.each([
    ['of one writer, and equally long', '0 1', '1-3?', '1-3?', '1-2?'],
    ['as long, of an older writer', '1', '1-3? w1', '1-3? w2'],
    ['as long, but never accepted', '1', '1-3? w2', '1-3? w1 a3'],
    ['accepted in the same epoch', '0 1', '1-3? w2 a3', '1-3? w2 a3'],
    ['as long, in progress beside a finalized one', '1', '1-3?', '1-3'],
    ['as long, of the same writer, but accepted by one only', '1', '1-3? w1', '1-3? w1 a2'],
    ['a node without the segment', '1', '-', '1-3?'],
  ])('who has the same copy keeps it: %s', (_name, expected, ...replies) => {
    const decision = decideRecovery(
      1n,
      replies.map((text, node) => ({ node, reply: reply(text) })),
    );
    expect(decision.kind === 'synchronize' && decision.holders.join(' ')).toBe(expected);
  });

  it('never decides for less than what someone knows to be committed', () => {
    expect(decide('1-3?', '1-2? c4')).toContain('had seen txid 4 committed');
  });

  it('does not paper over finalized segments of different lengths', () => {
    expect(decide('1-3', '1-4')).toBe('finalized segments of different lengths: 1-3 and 1-4');
  });

  it('rejects a copy of another segment', () => {
    expect(decide('-', '2-3?')).toBe('requested segment 1, but received segment 2');
  });
});
