/** What `halab up` reports about safe mode. */
import { expect, test } from 'vitest';
import { safeModeNotes, safeModeText } from '../../src/cli/safe-mode-notes.js';

const nameNode = (id, nameservice, safeModeReason, safeModeLeftMs) => ({
  id,
  kind: 'namenode',
  nameservices: [nameservice],
  safeMode: safeModeReason !== undefined,
  safeModeReason,
  safeModeLeftMs,
});

test('each nameservice reports its active NameNode, or without one every NameNode in safe mode', () => {
  const roles = [
    nameNode('a1', 'a', 'extension', 28_000),
    nameNode('a2', 'a', 'extension', 28_000),
    nameNode('b1', 'b'),
    nameNode('b2', 'b', 'manual'),
    nameNode('c1', 'c', 'block-reports'),
    nameNode('c2', 'c'),
  ];
  const others = [{ nameservice: 'b', active: 'b1' }, { nameservice: 'c' }];
  const notes = safeModeNotes({ nameservice: 'a', active: 'a1', others, hosts: [{ roles }] });
  expect(notes).toEqual([
    { nameservice: 'a', nameNode: 'a1', reason: 'extension', leftMs: 28_000 },
    { nameservice: 'c', nameNode: 'c1', reason: 'block-reports' },
  ]);
  expect(notes.map(safeModeText)).toEqual([
    'a1 rejects writes for about 29 s (dfs.namenode.safemode.extension)',
    'c1 rejects writes until the DataNodes report enough blocks',
  ]);
});
