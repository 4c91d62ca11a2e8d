/** The outcome of a call to all JournalNodes, and the error that describes its failure. */
import { expect, test } from 'vitest';
import { QuorumCall } from '../../../../src/journal/writer/state/quorum-call.js';
import { FAILURES } from '../replies.js';

/** One reply for each node: `ok`, `silent` or a key of FAILURES. The last node replies first. */
function callWith(text, need?) {
  const replies = text.split(' ');
  const addresses = replies.map((_, node) => `jn${node + 1}`);
  const call = new QuorumCall('op', addresses, need);
  for (const [node, reply] of [...replies.entries()].toReversed()) {
    if (reply === 'ok') call.succeeded(node, node);
    else if (reply !== 'silent') call.failed(node, FAILURES[reply]);
  }
  return call;
}

test.each([
  ['ok silent silent', undefined, 'pending'],
  ['ok down silent', undefined, 'pending'],
  ['ok down ok', undefined, 'succeeded'],
  ['down down silent', undefined, 'failed'],
  ['ok ok silent silent', undefined, 'pending'],
  ['ok ok down down', undefined, 'failed'],
  ['ok ok silent', 3, 'pending'],
  ['silent silent down', 3, 'failed'],
])('the replies "%s", of which %s are required: %s', (replies, need, outcome) => {
  expect(callWith(replies, need).outcome).toBe(outcome);
});

test('results and failures are listed in the order of the nodes', () => {
  const call = callWith('ok down ok unformatted down');
  expect(call.results.map(({ node }) => node)).toEqual([0, 2]);
  expect(call.failure()).toMatchObject({
    message:
      'Got too many exceptions to achieve quorum size 3/5. 2 successful responses. 3 exceptions thrown:\n' +
      'jn2: Connection refused\njn4: empty\njn5: Connection refused',
    data: { operation: 'op', nodes: { jn2: 'Connection refused', jn4: 'empty', jn5: 'Connection refused' } },
  });
});

test('while the call waits, replies are listed as they arrived', () => {
  expect(callWith('ok ok down unformatted silent').waitingFor).toBe(
    'op. Succeeded so far: [jn2,jn1]. Exceptions so far: [jn4: empty, jn3: Connection refused]',
  );
  expect(callWith('ok silent silent').waitingFor).toBe('op. Succeeded so far: [jn1]');
  expect(callWith('down silent silent').waitingFor).toBe('op. Exceptions so far: [jn1: Connection refused]');
});

test.each([
  ['down fenced ok', 'FENCED', /Another NameNode has become the writer/],
  ['unformatted unformatted ok', 'JOURNAL_NOT_FORMATTED', /dfs.journalnode.edits.dir.*formatting erases it/],
  ['unformatted down ok', 'QUORUM_LOST', /a majority of the JournalNodes/],
])('the failure of "%s" is %s', (replies, code, remedy) => {
  expect(callWith(replies).failure()).toMatchObject({ code, remedy: expect.stringMatching(remedy) });
});

test.each([
  ['ok silent silent', 'QUORUM_LOST'],
  ['ok silent unformatted', 'QUORUM_LOST'],
  ['ok silent fenced', 'FENCED'],
])('a timeout after "%s" is %s', (replies, code) => {
  expect(callWith(replies).timedOut(100).code).toBe(code);
});
