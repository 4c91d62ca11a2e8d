/** A run shows a bug only by its symptom, and its absence only by the trigger and the healthy behaviour. */
import { expect, test } from 'vitest';
import { outcomeOf } from '../../src/bugs/outcome.js';
import { sampleBug } from './sample.js';

const NAMES = ['trigger', 'first symptom', 'second symptom', 'healthy'];

/** `marks` has one character for each expectation: + passed, - failed, ? not checked. */
function runOf(marks, more) {
  const all = NAMES.map((text, index) => ({ text, index, held: marks[index] === '+', detail: 'd', reason: 'r' }));
  const isChecked = ({ index }) => marks[index] !== '?';
  const notChecked = [...all.filter((each) => !isChecked(each)), { of: 'invariant', text: 'i', reason: 'r' }];
  return { steps: [], violations: [], expectations: all.filter(isChecked), notChecked, ...more };
}

test.each([
  ['+++-', {}, 'reproduced', []],
  ['+--+', {}, 'not-reproduced', []],
  ['++-+', {}, 'not-reproduced', []],
  ['++--', {}, 'trigger-missed', ['healthy: d']],
  ['+-+-', { client: { lost: ['/a is lost'] } }, 'trigger-missed', ['healthy: d', '/a is lost']],
  ['+---', {}, 'trigger-missed', ['healthy: d']],
  ['+--?', {}, 'trigger-missed', ['healthy: not checked: r']],
  ['+--+', { violations: [{ message: 'two actives' }] }, 'not-reproduced', ['two actives']],
  ['+--+', { client: { lost: ['/a is lost'] } }, 'not-reproduced', ['/a is lost']],
  ['---+', {}, 'trigger-missed', []],
  ['-++-', {}, 'trigger-missed', []],
  ['?+++', {}, 'trigger-missed', []],
  ['+?-+', {}, 'trigger-missed', []],
  ['+--+', { error: 'nn1 did not start' }, 'trigger-missed', []],
  ['+--+', { steps: [{ error: 'exited with code 1' }] }, 'trigger-missed', []],
])('%s with %j is %s', (marks, more, verdict, otherFailures) => {
  expect(outcomeOf(sampleBug(), runOf(marks, more))).toMatchObject({ verdict, otherFailures });
});
