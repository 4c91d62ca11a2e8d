/** The events for signals that halab did not send. Time is counted in polls. */
import { expect, test } from 'vitest';
import { SignalWatch } from '../../src/arena/signal-watch.js';

/** A word in lower case is the state of nn1's process at the next poll; any other is an event of the lab. */
function eventsAfter(words: string, furtherPolls: number) {
  let [nowMs, state] = [0, 'running'];
  const events = [];
  const watch = new SignalWatch(['nn1'], {
    clock: { wallMs: () => nowMs },
    pidOf: () => 7,
    stateOf: () => state,
    onEvent: ({ type, wallMs }) => events.push(`${type} at ${wallMs}`),
  });
  for (const word of words.split(' ')) {
    if (/^[a-z]/.test(word)) {
      [nowMs, state] = [nowMs + 1, word];
      watch.poll();
    } else watch.before({ type: word, role: 'nn1', wallMs: nowMs });
  }
  for (let count = 0; count < furtherPolls; count++) watch.poll();
  return events;
}

test.each([
  ['running running gone', ['RoleGone at 2']],
  ['paused running', ['RolePaused at 0', 'RoleResumed at 1']],
  ['gone running RoleStarted gone', ['RoleGone at 0', 'RoleGone at 2']],
  ['gone gone RoleStopped', []],
  ['RoleKilled gone', []],
  ['paused RolePaused RoleResumed running', []],
])('%s', (words, expected) => expect(eventsAfter(words, 100)).toEqual(expected));

test('an end is held back, but not behind a promotion', () => {
  expect([eventsAfter('gone', 0), eventsAfter('gone HaStateChanged', 0)]).toEqual([[], ['RoleGone at 0']]);
});
