/** A consent shows what the operator agrees to, and counts for nothing else. */
import { expect, test } from 'vitest';
import { withoutPreconditions } from '../without-guards.js';
import { StubCluster } from './stub-cluster.js';

const LIST = 'cat "$CLUSTER/appended"';
const CONSENT = { command: 'true', consent: 'APPENDED_ARE_SAVED' };
const STEPS = {
  condition: { text: 'List.', on: 'any', kind: 'conditional', condition: LIST, commands: [CONSENT] },
  check: { text: 'List.', on: 'any', kind: 'commands', commands: [{ command: LIST }, CONSENT] },
};

const answerTo = ({ out }) => /--continue \S+ --confirm \d+/.exec(out)[0];
const asksAbout = (list) => ({ code: 4, out: expect.stringContaining(`this cluster?\n${list}To go on`) });

function clusterWith(...preconditions) {
  const cluster = new StubCluster({ ...withoutPreconditions('hand-over'), preconditions });
  cluster.write('appended', '/a\n');
  return cluster;
}

test.for(Object.keys(STEPS))('the question lists what a %s printed, and is repeated if that changes', (kind) => {
  const cluster = clusterWith(STEPS[kind]);
  const first = cluster.follow('m1');
  expect(first).toMatchObject(asksAbout('  /a\n'));
  cluster.write('appended', '/a\n/b\n');
  const second = cluster.follow(first.host, answerTo(first));
  expect(second).toMatchObject(asksAbout('  /a\n  /b\n'));
  expect(cluster.calls).toEqual([]);
  expect(cluster.follow(second.host, answerTo(second)).code).toBe(0);
});

test('--check prints the list without asking', () => {
  const cluster = clusterWith(STEPS.condition);
  expect(cluster.type('m1', `${cluster.script} --check`).out).toMatch(/will wait for you: .*\n {2}\/a\n/);
});

test("a question does not list an earlier step's output", () => {
  const only = (command) => ({ ...STEPS.check, commands: [command] });
  expect(clusterWith(only({ command: LIST }), only(CONSENT)).follow('m1')).toMatchObject(asksAbout(''));
});
