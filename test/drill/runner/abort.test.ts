/** Aborting a live drill. */
import { expect, test } from 'vitest';
import { parseDrill } from '../../../src/drill/file/drill.js';
import { runDrill } from '../../../src/drill/runner/run.js';
import { metaOf } from '../../../src/drill/runner/words.js';
import { FakeArena, MAP } from './fake-arena.js';

test('an aborted run rejects, leaves no timer, and neither continues nor heals', async () => {
  const steps =
    'steps:\n  - {at: 1s, kill: nn1, for: 5s}\n  - {at: 3s, kill: nn2}\n' +
    'expect:\n  - {event: BecameActive, within: 9s}\n';
  const drill = parseDrill(`drill: d\ntitle: t\nlesson: l\nworkload: none\n${steps}`, 'd.yaml');
  const arena = Object.assign(new FakeArena(), { kind: 'live' });
  const controller = new AbortController();
  arena.in(2000, () => controller.abort(new Error('cancelled')));
  const meta = metaOf(drill, MAP, { mode: 'live', repeat: '' });
  const run = runDrill(drill, arena, { user: 'hdfs', meta, signal: controller.signal });

  await expect(arena.clock.until(run)).rejects.toThrow('cancelled');
  await expect(arena.clock.until(new Promise(() => {}))).rejects.toThrow('nothing is left to happen');
  expect(arena.clock.nowMs()).toBe(2000);
  expect(arena.asked).toEqual(['kill nn1']);
});
