/** Polling for a verdict, with a clock that jumps to the end of each pause. */
import { expect, test } from 'vitest';
import { waitForReadiness } from '../../../src/readiness/wait.js';
import { dead, fencing, stateAfter, WATCHED } from './states.js';

/** Each poll finds the next state, and the last one remains. */
async function poll(states, options) {
  const [polledAt, reported] = [[], []];
  let nowMs = 5000;
  const clock = {
    nowMs: () => nowMs,
    after(ms, callback) {
      nowMs += ms;
      queueMicrotask(callback);
      return { cancel() {} };
    },
  };
  const observe = async () => stateAfter(states[Math.min(polledAt.push(nowMs - 5000), states.length) - 1]).state;
  const onChange = ({ findings }) => reported.push(findings[0]?.id);
  const source = { map: stateAfter(states[0]).map, clock, observe };
  const { verdict } = await waitForReadiness(source, { limitMs: 250, pollMs: 100, onChange, ...options });
  return { verdict, polledAt, reported };
}

const UNSEEN = [WATCHED, fencing({ type: 'ssh', port: 22 })];

test('the wait ends when the cluster is ready, and reports each reason once', async () => {
  expect(await poll([dead('nn2'), dead('nn2'), dead('jn3'), []], { limitMs: 1000 })).toEqual({
    verdict: 'ready',
    polledAt: [0, 100, 200, 300],
    reported: ['no-standby', 'journal-degraded'],
  });
});

test('the last poll is at the limit, and gives the verdict', async () => {
  expect(await poll([dead('nn2')], { onChange: undefined })).toMatchObject({
    verdict: 'not-ready',
    polledAt: [0, 100, 200, 250],
  });
});

test.each([
  [true, 'unknown'],
  [false, 'at-risk'],
])('with a link that cannot be seen and isStrict %s, the verdict is %s', async (isStrict, verdict) => {
  expect(await poll([UNSEEN], { isStrict })).toMatchObject({ verdict });
});

test('a signal ends the wait', async () => {
  await expect(poll([[]], { signal: AbortSignal.abort(new Error('interrupted')) })).rejects.toThrow('interrupted');
});
