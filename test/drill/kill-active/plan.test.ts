/** The drill of an ordinary round. */
import { expect, test } from 'vitest';
import { killDrill } from '../../../src/drill/kill-active/plan.js';
import { MANUAL, mapOf, planOf, stateOf } from './states.js';

function drillOf(plan, shape = {}) {
  const map = mapOf(shape);
  return killDrill(map, planOf(map, plan), 7000, 'fast');
}

const TAKEOVER = { claim: { claims: 'event', event: 'BecameActive' }, timing: { limitMs: 7000 } };
const outage = (writer) => ({ claim: { claims: 'outage', writer, rangeMs: { atMost: 7000 } } });
const [FAILOVER, HDFS] = [[TAKEOVER, outage('hdfs')], [outage('hdfs')]];

test.each([
  ['active', 'the active NameNode', ['nn1'], ['active'], FAILOVER, 25],
  ['zkfc', "the active NameNode's ZKFC", ['zkfc1'], ['active-zkfc'], FAILOVER, 25],
  ['host', "all roles on the active NameNode's host", ['nn1', 'zkfc1', 'jn1', 'zk1'], ['active-host'], FAILOVER, 3],
  ['zk-leader', 'the ZooKeeper leader', ['zk2'], ['zk-leader'], [...HDFS, outage('ensemble')], 3],
  ['jn', 'a JournalNode', ['jn3'], ['jn3'], HDFS, 25],
])('--target %s kills %s, restarts it, and limits the outage', (target, what, victims, targets, expectations, ms) => {
  expect(drillOf({ target, victims })).toMatchObject({
    ...{ name: `kill-${target}`, file: `halab kill-${target}`, title: `SIGKILL to ${what}, under load`, lesson: '' },
    ...{ profile: 'fast', heals: false, expectations },
    workload: { hdfs: { everyMs: 2 }, ensemble: { everyMs: ms } },
    steps: [
      { action: { does: 'kill', targets }, as: 'killed' },
      { action: { does: 'start', targets: ['$killed'] } },
      { action: { does: 'wait' } },
    ],
  });
});

test('the expectations keep the lines that identify them in JUnit reports', () => {
  expect(drillOf({}).expectations.map(({ line }) => line)).toEqual([12, 13]);
});

test('--target host names the roles if one of them is down, so that it is not started afterwards', () => {
  const plan = { target: 'host', active: 'nn2', victims: ['nn2', 'zkfc2'] };
  const targetsWith = (hosts) => drillOf(plan, { hosts }).steps[0].action.targets;
  expect(targetsWith(['nn1 zkfc1', 'nn2 zkfc2 dn2'])).toEqual(['nn2', 'zkfc2']);
  expect(targetsWith(['nn1 zkfc1 dn1', 'nn2 zkfc2'])).toEqual(['active-host']);
});

test.each([
  ['standalone', true],
  ['looking', false],
])('if ZooKeeper is %s, a ZooKeeper writer is needed: %s', (zk2, isNeeded) => {
  expect(drillOf({ before: stateOf(mapOf(), { zk2 }) }).workload.ensemble !== undefined).toBe(isNeeded);
});

test('with manual failover, the standby is promoted by its configured id, between the kill and the restart', () => {
  const { title, steps } = drillOf({}, { ...MANUAL, nameservice: 'my ns' });
  expect(title).toMatch(/, under load; failover is manual, so halab runs haadmin to promote nn2$/);
  expect(steps.map(({ action }) => action.argv ?? action.does)).toEqual([
    'kill',
    ['hdfs', 'haadmin', '-ns', 'my ns', '-transitionToActive', '--forceactive', 'id2'],
    'start',
    'wait',
  ]);
});
