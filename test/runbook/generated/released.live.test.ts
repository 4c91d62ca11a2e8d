/** The generated runs can fail: the runbooks of 0.4.0 break the invariant in each of its parts. */
import { expect, test } from 'vitest';
import { LIMIT_MS } from '../clusters.js';
import { chosenCase } from './cases.js';
import { RELEASED } from './released.js';
import { runCase } from './run-case.js';

test.for([
  ['repair-edits-gap', ['several directories'], /destroyed .*disk2/],
  ['rebuild-standby', ['by hand, each step first on a wrong host'], /after its preconditions: .*-safemode enter/s],
  ['resume-checkpoints', ['an observer'], /no longer an observer/],
  ['rolling-restart', ['federation'], /another nameservice/],
  ['enable-automatic-failover', ['a missing pid file'], /stopped after its preconditions/],
])('%s with %j', { timeout: LIMIT_MS }, async ([id, factors, expected]) => {
  const { violation } = await runCase(chosenCase(id, factors), { runbook: RELEASED[id], waitMs: 20_000 });
  expect(violation).toMatch(expected);
});
