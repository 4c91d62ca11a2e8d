/** The overview of clusters that the simulator does not run: federations, watched clusters and logs, from events. */
import { expect, test } from 'vitest';
import { mappedRoles } from '../../src/base/cluster-map.js';
import { entryOfEvent, foldEntries, newHistory } from '../../src/dashboard/history/history.js';
import { emptyStatus } from '../../src/dashboard/history/status.js';
import { plainText } from '../../src/dashboard/text.js';
import { hostNamers } from '../../src/dashboard/views/host-names.js';
import { roleDetails } from '../../src/dashboard/views/roles.js';
import { roleWordsOf } from '../oracle/role-words.js';
import { Keyboard } from './keyboard.js';
import { judgeSelection, judgeSpace } from './overview-judge.js';

const upTo = (count) => Array.from({ length: count }, (_, index) => index + 1);
const SIZES = ['60x15', '80x24', '100x30', '140x40', '200x60'].map((size) => size.split('x').map(Number));

/** Each nameservice has two hosts, and the quorums share five. */
function mapOf(services, dataNodes) {
  const names = upTo(services).map((n) => `ns${n}`);
  const host = (short, ...roles) => {
    const name = `${short}.dc1.example.net`;
    return { name, address: name, roles: roles.map((role) => ({ ...role, host: name, address: name, ports: [1] })) };
  };
  const pair = (name, n) => {
    const [prefix, own] = services > 1 ? [`${name}.`, { nameservices: [name] }] : ['', {}];
    const role = (id, kind) => ({ id: `${prefix}${id}${n}`, kind, nameNodeId: `nn${n}`, ...own });
    return host(`${name}-master${n}`, role('nn', 'namenode'), role('zkfc', 'zkfc'));
  };
  const [first, ...others] = names.map((nameservice) => ({
    nameservice,
    journal: nameservice,
    automaticFailover: true,
    electionZnode: `/hadoop-ha/${nameservice}`,
  }));
  const hosts = [
    ...names.flatMap((name) => [pair(name, 1), pair(name, 2)]),
    ...upTo(5).map((n) =>
      host(`quorum${n}`, { id: `jn${n}`, kind: 'journalnode' }, { id: `zk${n}`, kind: 'zookeeper', sid: n }),
    ),
    ...upTo(dataNodes).map((n) => host(`worker${n}`, { id: `dn${n}`, kind: 'datanode' })),
  ];
  return { name: 'lab', ...first, others, hosts };
}

function startOf({ id, kind, nameNodeId }) {
  const isFirst = nameNodeId === 'nn1';
  const won = [
    { type: 'LockCreated', session: BigInt(id.replace(/\D/g, '')) },
    { type: 'BreadcrumbWritten', nameNode: id.replace('zkfc', 'nn') },
  ];
  const events = {
    namenode: [{ type: 'HaStateChanged', from: 'INITIALIZING', to: isFirst ? 'ACTIVE' : 'STANDBY', txid: 1n }],
    zkfc: isFirst ? won : [],
    zookeeper: [
      {
        type: id === 'zk5' ? 'LeaderEstablished' : 'FollowingEstablished',
        epoch: 1n,
        zxid: 1n,
        leader: 5,
        supporters: [],
      },
    ],
  };
  return [{ type: 'RoleStarted' }, ...(events[kind] ?? [])].map((event) => ({ ...event, role: id }));
}

const killed = (target) => ({ type: 'RoleKilled', role: 'lab', target, signal: 'SIGKILL' });
const paused = (target) => ({ type: 'RolePaused', role: 'lab', target });

function sceneOf(map, events = [], service = {}) {
  const empty = newHistory(map, emptyStatus(map, { name: 'lab', dir: '/lab', profile: 'fast' }), 1000);
  const entries = [...mappedRoles(map).flatMap(startOf), ...events].map((event, at) =>
    entryOfEvent({ ...event, wallMs: 1000 + at }),
  );
  const history = foldEntries(empty, entries);
  return { history: { ...history, status: { ...history.status, probedAt: 1, ...service } }, nowMs: 5000, logs: [] };
}

const textOf = (scene, width = 80, height = 24) => new Keyboard(scene, { width, height }).text;

test.for([
  [2, 21],
  [3, 3],
  [6, 100],
])('%i nameservices and %i DataNodes: the one that is fencing and each failed member show', ([services, dataNodes]) => {
  const map = mapOf(services, dataNodes);
  const last = `ns${services}`;
  const scene = sceneOf(map, [
    ...[`${last}.nn1`, `${last}.zkfc1`, 'jn4', 'zk2', `dn${dataNodes}`].map(killed),
    { type: 'LockCreated', role: `${last}.zkfc2`, session: 99n },
    { type: 'FencingStarted', role: `${last}.zkfc2`, target: 'nn1' },
  ]);
  for (const [width, height] of SIZES) {
    const text = textOf(scene, width, height);
    judgeSpace({ text, width }, map);
    if (width < 80) continue;
    const words = roleWordsOf(text, map);
    for (const id of [`${last}.nn1`, 'jn4', 'zk2', `dn${dataNodes}`]) expect(words.get(id), text).toMatch(/^dead/);
    expect(words.get(`${last}.zkfc2`), text).toMatch(/^fencing/);
    expect(text).toContain(`${last}: lock nn2, breadcrumb nn1`);
    for (const n of services <= 3 ? upTo(services - 1) : [])
      expect([words.get(`ns${n}.nn1`), words.get(`ns${n}.nn2`)], text).toEqual([
        expect.stringMatching(/^ACTIVE/),
        expect.stringMatching(/^standby/),
      ]);
  }
  if (dataNodes < 100) judgeSelection(scene, SIZES.slice(0, 2));
});

test('members whose states do not fit keep their names', () => {
  const stopped = { type: 'RoleStopped', role: 'jn3', code: 1, reason: 'disk' };
  const launched = { type: 'RoleLaunched', role: 'lab', target: 'jn4', pid: 1 };
  const scene = sceneOf(mapOf(4, 1), [killed('jn1'), paused('jn2'), stopped, launched, killed('jn5')]);
  expect(textOf(scene, 120, 24)).toMatch(
    /Journal +0\/5 up, no quorum +jn1 jn5 ✕ dead +jn2 ░ paused +jn3 ✕ aborted +jn4 starting/,
  );
  expect(textOf(scene)).toMatch(/Journal +0\/5 up, no quorum +jn1 jn5 jn2 jn3 jn4 not healthy/);
});

test("a NameNode's details fit the six rows that nine hosts leave at 140x40", () => {
  const hosts = sceneOf(mapOf(1, 2)).history.status.hosts.map((host) => ({
    ...host,
    roles: host.roles.map((role) => ({
      ...role,
      address: '127.100.200.11',
      httpPort: 9870,
      pid: 12345,
      health: 'healthy',
    })),
  }));
  const scene = sceneOf(mapOf(1, 2), [], { hosts });
  const words = (lines) => lines.map(plainText).join(' ').split(/ +/);
  expect(roleDetails(scene, 'nn1', 44).length).toBeGreaterThan(7);
  expect(words(roleDetails(scene, 'nn1', 44, 6).slice(0, 6))).toEqual(words(roleDetails(scene, 'nn1', 44)));
});

test('the lock and the breadcrumb are unknown without evidence', () => {
  const map = mapOf(1, 1);
  const unread = { lockHolder: undefined, breadcrumb: undefined, electionUnreadable: { why: 'NoAuth', closed: true } };
  expect(textOf(sceneOf(map))).toContain('lock nn1, breadcrumb nn1');
  expect(textOf(sceneOf(map, [], { ...unread, electionUnreadable: undefined }))).toContain(
    'lock none, breadcrumb none',
  );
  expect(textOf(sceneOf(map, [], unread))).toContain('lock unknown, breadcrumb unknown');
  expect(textOf(sceneOf(map, [], { ...unread, isLockHeld: true }))).toContain('lock held, breadcrumb unknown');
  const replay = { fromMs: 0, toMs: 5000, failovers: [], incident: 'nn1 stopped' };
  expect(textOf({ ...sceneOf(map), replay })).toMatch(
    /lock unknown, breadcrumb unknown[\s\S]*Journal .*quorum unknown/,
  );
});

test.for([
  { type: 'ActiveFenced', target: 'nn1', method: 'm' },
  { type: 'FencingFailed', target: 'nn1', reason: 'r' },
  killed('zkfc2'),
])('a fence outlasts its session, and ends with $type', (end) => {
  const events = [
    { type: 'FencingStarted', role: 'zkfc2', target: 'nn1' },
    { type: 'ZooKeeperSessionChanged', role: 'zkfc2', to: 'disconnected', session: 9n },
  ];
  const restarted = { type: 'RoleStarted', role: 'zkfc2' };
  expect(textOf(sceneOf(mapOf(1, 1), events))).toContain('zkfc2 ◆ fencing nn1');
  expect(textOf(sceneOf(mapOf(1, 1), [...events, { role: 'zkfc2', ...end }, restarted]))).not.toContain('◆ fencing');
});

test('a long event is wrapped, and the first event can still be scrolled to', () => {
  const failed = { type: 'FencingFailed', role: 'zkfc2', target: 'nn1', reason: `${'word '.repeat(14)}end` };
  const keyboard = new Keyboard(sceneOf(mapOf(1, 1), [failed]));
  expect(keyboard.rows.slice(-4, -2).join('\n')).toMatch(/zkfc2 .* word\n {20,}word .*end/);
  keyboard.press(Array(9).fill('pageup').join(' '));
  expect(keyboard.text).toMatch(/─ Events .*\n.* nn1 +INITIALIZING -> ACTIVE/);
});

test.for([
  [
    ['a.x.net', 'b.x.net'],
    ['a.x.net', 'a'],
  ],
  [['a.x.net', 'a.y.net'], ['a.x.net']],
  [
    ['10.0.0.1', 'b.x.net'],
    ['10.0.0.1', '10.0.0.1'],
  ],
])('of the hosts %j, the first can be called %j', ([names, expected]) => {
  expect(hostNamers(names.map((name) => ({ name }))).map((nameOf) => nameOf(names[0]))).toEqual(expected);
});
