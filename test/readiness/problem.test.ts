/** Equal statements share one phrase, whose verb agrees with the number of roles. */
import { expect, test } from 'vitest';
import { statementsText } from '../../src/readiness/problem.js';

test.each([
  ['{} {is|are} down', ['jn1'], 'jn1 is down'],
  ['{} {is|are} down', ['jn1', 'jn2'], 'jn1, jn2 are down'],
  ['edits that {} {needs|need} are missing', ['nn2', 'nn3'], 'edits that nn2, nn3 need are missing'],
  ['{} issued no call', ['nn1', 'nn2'], 'nn1, nn2 issued no call'],
  ['the lock could not be read ({})', [''], 'the lock could not be read ({})'],
])('%s of %j', (phrase, ids, text) => {
  expect(statementsText(ids.map((role) => ({ phrase, role })))).toBe(text);
});
