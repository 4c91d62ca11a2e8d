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
    states: { of: () => state, forget: () => {} },
    heldPolls: 30,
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

/** Without /proc, only a full poll shows a pause, or the end of a process that has not been reaped. */
function withoutProc(change: string) {
  let [nowMs, state] = [0, 'running'];
  const events = [];
  const watch = new SignalWatch(['nn1'], {
    clock: { wallMs: () => nowMs },
    pidOf: () => 7,
    states: { of: (_pid, poll) => (poll % 50 === 0 ? state : undefined), forget: () => {} },
    heldPolls: 30,
    onEvent: ({ type, wallMs }) => events.push(`${type} at ${wallMs}`),
  });
  const pollUntil = (endMs: number) => {
    for (; nowMs < endMs; nowMs++) watch.poll();
  };
  const become = (next: string) => {
    state = next;
  };
  become(change);
  pollUntil(10);
  return { watch, events, pollUntil, become };
}

test.each([
  ['gone', ['RoleGone at 5']],
  ['paused', ['RolePaused at 5']],
  ['running', []],
])('without /proc, no change is dated after the health check that it failed: %s', (state, expected) => {
  const { watch, events, pollUntil } = withoutProc(state);
  watch.before({ type: 'HealthChanged', role: 'zkfc1', wallMs: 5 });
  pollUntil(100);
  expect(events).toEqual(expected);
});

test('without /proc, a change is not dated before a full poll that showed the process running', () => {
  const { watch, events, pollUntil, become } = withoutProc('running');
  // The 50th poll, at 49 ms, is a full one. The failed health check is older, and is read late.
  pollUntil(60);
  become('gone');
  watch.before({ type: 'HealthChanged', role: 'zkfc1', wallMs: 30 });
  pollUntil(100);
  expect(events).toEqual(['RoleGone at 49']);
});

test('without /proc, an end that the pid file shows first is still reported as a kill', () => {
  expect(['gone', 'running'].map((state) => withoutProc(state).watch.willReportEndOf(7))).toEqual([true, false]);
});
