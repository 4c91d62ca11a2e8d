/** Which violations a wipe excuses. */
import { expect, test } from 'vitest';
import { liveChecks } from '../../../src/drill/runner/live-checks.js';
import { Story } from '../../../src/drill/runner/story.js';
import { FakeArena } from './fake-arena.js';

test('a wipe excuses the promises of that JournalNode only', () => {
  const arena = new FakeArena();
  const checks = liveChecks(arena, new Story(arena));
  checks.forget('jn1');
  checks.forget('nn1');
  for (const node of ['jn1', 'jn2'])
    for (const epoch of [2n, 1n]) arena.emit(node, { type: 'EpochPromised', journal: 'ns', epoch, previous: 0n });
  arena.emit('nn1', { type: 'WriterEpochEstablished', journal: 'ns', epoch: 3n });

  expect(checks.violations()).toMatchObject([
    { check: 'PromiseOnlyGrows', message: 'jn2 promised epoch 1 after epoch 2' },
    { check: 'EpochOnMajority' },
  ]);
});
