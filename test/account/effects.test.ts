/** What a user's command did to the roles, and who is credited with it (lab/guide/kill-active.md, "Effects"). */
import { expect, test } from 'vitest';
import { allDownOf, effectsOf } from '../../src/account/effects.js';

const m1 = [
  { id: 'zkfc1', kind: 'zkfc', host: 'm1', nameNodeId: 'first' },
  { id: 'nn1', kind: 'namenode', host: 'm1', nameNodeId: 'first' },
  { id: 'zk1', kind: 'zookeeper', host: 'm1', runtime: 'apache' },
];
const m2 = [
  { id: 'nn2', kind: 'namenode', host: 'm2', nameNodeId: 'second', runtime: 'apache' },
  { id: 'zk2', kind: 'zookeeper', host: 'm2' },
  { id: 'kdc', kind: 'kdc', host: 'm2', runtime: 'apache' },
];
const map = {
  hosts: [
    { name: 'm2', roles: m2 },
    { name: 'm1', roles: m1 },
  ],
};
const about = (type, wallMs, more = {}) => ({ type, wallMs, role: 'lab', target: 'nn1', ...more });
const own = (type, more) => ({ type, wallMs: 50, role: 'nn1', ...more });
const fence = [
  about('FencingStarted', 200),
  about('FencingAttempted', 600, { method: 'transitionToStandby', succeeded: false }),
  about('ActiveFenced', 700),
].map((event) => ({ ...event, target: 'first' }));
const [fenceBegun, requestFailed, fenceEnded] = fence;
const obeyed = [fenceBegun, { ...requestFailed, succeeded: true }, fenceEnded];
const demoted = (wallMs) => own('HaStateChanged', { from: 'ACTIVE', to: 'STANDBY', wallMs });
const ofZkfc = (type, more) => own(type, { role: 'zkfc1', ...more });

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
  ['a second after the command', [about('RoleKilled', 1100)], 100, 'killed by command'],
  ['later than that', [about('RoleKilled', 1101)], 100, 'killed by unknown'],
  ["halab's ZooKeeper", [about('RoleGone', 50, { target: 'zk2' })], 100, 'killed by command'],
  ["Apache's NameNode", [about('RoleGone', 50, { target: 'nn2' })], 100, 'killed by command'],
  ['the KDC', [about('RoleGone', 50, { target: 'kdc' })], 100, 'exited by command'],
  ['a pause', [about('RolePaused', 50)], 100, 'paused by command'],
  ['a pause in a method', [...fence, about('RolePaused', 550)], 100, 'paused by fencing'],
  ['a resumption in a method', [...fence, about('RoleResumed', 650)], 100, 'resumed by command'],
  ['a start long after the command', [about('RoleLaunched', 5000)], 100, 'started by unknown'],
  ['a kill just before the methods', [...fence, about('RoleKilled', 599)], 100, 'killed by command'],
  ['a kill on the fenced host', [...fence, about('RoleKilled', 650, { target: 'zkfc1' })], 100, 'killed by fencing'],
  ['a kill on another host', [...fence, about('RoleKilled', 650, { target: 'nn2' })], 100, 'killed by command'],
  ['in a method, just after the command', [...fence, about('RoleKilled', 650)], 550, 'killed by unknown'],
  ['a second after the fence', [...fence, about('RoleKilled', 1700)], 100, 'killed by fencing'],
  ['later than that after the fence', [...fence, about('RoleKilled', 1701)], 100, 'killed by unknown'],
  ['in a method that has not ended', [fenceBegun, requestFailed, about('RoleKilled', 9000)], 100, 'killed by fencing'],
  [
    'long after a fence that failed',
    [fenceBegun, requestFailed, { ...fenceEnded, type: 'FencingFailed' }, about('RoleKilled', 9000)],
    100,
    'killed by unknown',
  ],
  [
    'in the first of two methods',
    [...fence, { ...requestFailed, method: 'sshfence', wallMs: 690 }, about('RoleKilled', 650)],
    100,
    'killed by fencing',
  ],
  [
    'in a method, while another NameNode is fenced too',
    [...fence, about('FencingStarted', 300, { target: 'second' }), about('RoleKilled', 650)],
    100,
    'killed by fencing',
  ],
  ['after a fence that needed no method', [...obeyed, about('RoleKilled', 750)], 100, 'killed by command'],
  [
    'after a fence that began before the run',
    [requestFailed, fenceEnded, about('RoleKilled', 750)],
    100,
    'killed by command',
  ],
  ['a demotion', [demoted(50)], 100, 'demoted by command'],
  ['a demotion that a ZKFC requests', [...obeyed, demoted(200)], 900, 'demoted by fencing'],
  ['a demotion before the fence', [...obeyed, demoted(199)], 900, 'demoted by command'],
  [
    'a demotion while another NameNode is fenced',
    [{ ...fenceBegun, target: 'second' }, demoted(300)],
    900,
    'demoted by command',
  ],
  ['a demotion after the start of the ZKFC', [ofZkfc('RoleStarted'), demoted(60)], 100, 'demoted by unknown'],
  [
    'a demotion after an expiry',
    [ofZkfc('ZooKeeperSessionChanged', { to: 'expired' }), demoted(60)],
    100,
    'demoted by unknown',
  ],
  [
    'a demotion after a reconnection',
    [ofZkfc('ZooKeeperSessionChanged', { to: 'connected' }), demoted(60)],
    100,
    'demoted by command',
  ],
  ['a demotion before a failed health check', [demoted(49), ofZkfc('HealthChanged')], 100, 'demoted by command'],
  [
    "a demotion after another ZKFC's health check",
    [own('HealthChanged', { role: 'zkfc2' }), demoted(60)],
    100,
    'demoted by command',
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

const runOf = (...events) => ({
  map,
  events,
  before: { nn1: 'active', nn2: 'standby' },
  startedAtMs: 1000,
  commandEndedAtMs: 9000,
});
const started = (wallMs, role) => own('RoleStarted', { wallMs, role });
const killed = (wallMs, target) => about('RoleKilled', wallMs, { target });

test("the effects are in order, each with its time in the run and the NameNode's state at that moment", () => {
  const restart = (wallMs, target) => [about('RoleLaunched', wallMs, { target }), killed(wallMs + 10, target)];
  const promoted = own('HaStateChanged', { role: 'nn2', from: 'STANDBY', to: 'ACTIVE', wallMs: 1150 });
  const ignored = [killed(999, 'nn1'), killed(1050, 'other.nn1'), about('ActivationRequested', 1050)];
  const events = [
    killed(1200, 'nn2'),
    promoted,
    demoted(1100.4),
    about('RolePaused', 1000, { target: 'nn2' }),
    ...ignored,
  ];
  const by = 'command';
  expect(effectsOf(runOf(...events, ...restart(1300, 'nn2'), ...restart(1400, 'zk2')))).toStrictEqual([
    { role: 'nn2', effect: 'paused', by, atMs: 0, state: 'standby' },
    { role: 'nn1', effect: 'demoted', by, atMs: 100, state: 'active' },
    { role: 'nn2', effect: 'killed', by, atMs: 200, state: 'active' },
    { role: 'nn2', effect: 'started', by, atMs: 300 },
    { role: 'nn2', effect: 'killed', by, atMs: 310, state: 'initializing' },
    { role: 'zk2', effect: 'started', by, atMs: 400 },
    { role: 'zk2', effect: 'killed', by, atMs: 410 },
  ]);
});

test.each([
  ['one NameNode is killed', [], [], killed(1100, 'nn1'), started(1200, 'nn1'), killed(1300, 'nn2')],
  ['the other was down before', [{ fromMs: 100 }], ['nn2'], killed(1100, 'nn1'), killed(1200, 'zk1')],
  ['an end is reported twice', [{ fromMs: 100 }], ['nn2'], about('RoleGone', 1100), killed(1110, 'nn1')],
  ['the only NameNode is paused', [], ['nn2'], about('RolePaused', 1100)],
  [
    'both end, and are started',
    [{ fromMs: 200, toMs: 500 }],
    [],
    [killed(1100, 'nn2'), own('RoleStopped', { code: 1, wallMs: 1200 }), started(1300, 'zk1')],
    [about('RoleLaunched', 1400), started(1500, 'nn1'), started(1600, 'nn2')],
  ],
  [
    'it happens twice',
    [
      { fromMs: 100, toMs: 200 },
      { fromMs: 300, toMs: 400 },
    ],
    ['nn2'],
    [killed(1100, 'nn1'), started(1200, 'nn1'), killed(1300, 'nn1'), started(1400, 'nn2')],
  ],
])('if %s, every NameNode is down during %j', (_, periods, downBefore, ...events) => {
  expect(allDownOf(runOf(...events.flat()), downBefore)).toEqual(periods);
});
