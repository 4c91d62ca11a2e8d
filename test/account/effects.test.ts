/** Who is credited with the end of a process, in the cases that only a live lab has. */
import { expect, test } from 'vitest';
import { effectsOf } from '../../src/account/effects.js';

const roles = [
  { id: 'nn1', kind: 'namenode', host: 'm1', nameNodeId: 'first' },
  { id: 'zkfc1', kind: 'zkfc', host: 'm1', nameNodeId: 'first' },
  { id: 'zk1', kind: 'zookeeper', host: 'm1', runtime: 'apache' },
];
const map = { hosts: [{ name: 'm1', roles }] };
const about = (type, wallMs, more = {}) => ({ type, wallMs, role: 'lab', target: 'nn1', ...more });
const own = (type, more) => ({ type, wallMs: 50, role: 'nn1', ...more });
const fence = [
  about('FencingStarted', 200),
  about('FencingAttempted', 600, { method: 'transitionToStandby', succeeded: false }),
  about('ActiveFenced', 700),
].map((event) => ({ ...event, target: 'first' }));

test.each([
  ['before the fence', [...fence, about('RoleGone', 190)], 900, 'killed by command'],
  ['before its methods', [...fence, about('RoleGone', 300)], 900, 'killed by command'],
  ['in a method, with the time of the poll before', [...fence, about('RoleGone', 595)], 100, 'killed by fencing'],
  ['in a method, while the command runs', [...fence, about('RoleGone', 650)], 900, 'exited by unknown'],
  ['after the fence, while the command runs', [...fence, about('RoleGone', 880)], 900, 'killed by command'],
  ['long after the command', [about('RoleGone', 5000)], 100, 'exited by unknown'],
  ["Apache's ZooKeeper", [about('RoleGone', 50, { target: 'zk1' })], 100, 'exited by command'],
  ['a stop before the fence', [...fence, own('RoleStopped', { code: 0 })], 100, 'stopped by command'],
  ['a stop in a method', [...fence, own('RoleStopped', { code: 0, wallMs: 650 })], 100, 'stopped by fencing'],
  [
    'a demotion although the request to become standby failed',
    [...fence, own('HaStateChanged', { from: 'ACTIVE', to: 'STANDBY', wallMs: 300 })],
    900,
    'demoted by unknown',
  ],
  ['an abort', [own('RoleStopped', { code: 1 })], 100, 'aborted by itself'],
  [
    'a demotion after a failed health check',
    [own('HealthChanged', { role: 'zkfc1' }), own('HaStateChanged', { from: 'ACTIVE', to: 'STANDBY' })],
    100,
    'demoted by unknown',
  ],
])('%s', (_, events, commandEndedAtMs, expected) => {
  const effects = effectsOf({
    map,
    events,
    before: {},
    startedAtMs: 0,
    commandEndedAtMs,
  });
  expect(effects.map(({ effect, by }) => `${effect} by ${by}`)).toEqual([expected]);
});
