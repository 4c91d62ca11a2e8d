/** A federation gets the verdict of its least ready nameservice. */
import { expect, test } from 'vitest';
import { mappedRoles } from '../../../src/base/cluster-map.js';
import { assessReadiness } from '../../../src/readiness/assess.js';
import { readinessLine } from '../../../src/readiness/text.js';
import { dead, FEDERATED, readinessAfter, set, stateAfter } from './states.js';

/** What the second nameservice sees of a shared role. */
const forSecond = (id, facts) => (draft) => {
  const { state, uptimeMs, ...role } = mappedRoles(draft.state).find((each) => each.id === id);
  set(id, { forOthers: [{ ...role, ...facts }] })(draft);
};

test('each nameservice has its own successor', () => {
  expect(readinessAfter(FEDERATED)).toMatchObject({ verdict: 'ready', successors: ['nn2', 'nn4'] });
});

test.each([
  ['ns2', 'not-ready', [set('nn4', { haState: 'OBSERVER' })], 'haadmin -ns ns2 -transitionToStandby --forcemanual nn4'],
  ['ns', 'not-ready', [dead('nn2')], 'start nn2'],
  ['ns2', 'at-risk', [forSecond('jn1', { inSync: false })], 'hdfs dfsadmin -fs hdfs://ns2 -rollEdits'],
  ['ns', 'at-risk', [forSecond('jn1'), set('jn1', { inSync: false })], 'hdfs dfsadmin -fs hdfs://ns -rollEdits'],
])('only %s is %s', (nameservice, verdict, changes, command) => {
  const { map, state } = stateAfter(FEDERATED, changes);
  expect(assessReadiness(map, state)).toMatchObject({ verdict, findings: [{ nameservice, command }] });
  expect(assessReadiness(map, state, nameservice).verdict).toBe(verdict);
  expect(assessReadiness(map, state, nameservice === 'ns' ? 'ns2' : 'ns').verdict).toBe('ready');
});

test('the processes of shared roles are down for every nameservice', () => {
  const { map, state } = stateAfter(FEDERATED, dead('jn1 jn2'), forSecond('jn1'), forSecond('jn2'));
  expect(assessReadiness(map, state, 'ns2')).toMatchObject({
    verdict: 'not-ready',
    next: { command: 'start jn1 jn2' },
  });
});

test.each([
  ['ns2', 'nn2 nn3 nn4'],
  ['ns', 'nn1 nn2 nn4'],
])('the headline is about %s, which has no active, although the other is not ready either', (nameservice, ids) => {
  const { findings, next } = readinessAfter(FEDERATED, dead(ids));
  expect(findings[0]).toMatchObject({ nameservice, id: 'no-active', command: next.command });
});

test.each([
  ['nn1 nn2', 'not ready: ns has no active (nn1, nn2 are down)'],
  ['nn3 nn4', 'not ready: ns2 has no active (nn3, nn4 are down)'],
  ['nn1 nn2 nn3 nn4', 'not ready: no NameNode is active (nn1, nn2 are down) (+1 more)'],
])('without %s, the headline names the nameservice if another has an active', (ids, line) => {
  expect(readinessLine(readinessAfter(FEDERATED, dead(ids)))).toBe(line);
});
