/** The releases of Apache's daemons in `halab status` and on the dashboard. */
import { expect, test } from 'vitest';
import { renderFrame } from '../../src/dashboard/frame.js';
import { applyEntry, roleIn, withRoles } from '../../src/dashboard/history/status.js';
import { roleTable, statusLines } from '../../src/dashboard/lines.js';
import { ReplaySource } from '../../src/dashboard/sources/replay.js';
import { initialState } from '../../src/dashboard/state.js';
import { plainText } from '../../src/dashboard/text.js';
import { rolesOf } from '../../src/observe/cluster-state.js';
import { killActive } from '../report/samples.js';

const recorded = new ReplaySource(killActive).scene();
const own = recorded.history.status;
const versionOf = ({ id, kind }) => (kind === 'zookeeper' ? '3.8.4' : id === 'nn2' ? '3.4.3' : '3.3.6');
const upgrading = {
  ...withRoles(own, (role) => ({ runtime: { version: versionOf(role) } })),
  upgrades: [{ product: 'hadoop', from: '3.3.6', to: '3.4.3', moved: ['nn2'], remaining: ['nn1'] }],
};

function screenOf(status, width, replay) {
  const scene = { ...recorded, replay, history: { ...recorded.history, status } };
  return renderFrame(initialState(scene, { width, height: 24 })).map(plainText);
}

test.each([80, Infinity])('the release is the last column of a table of width %d', (width) => {
  const [head, ...rows] = roleTable(upgrading, width);
  expect(head).toMatch(/ RELEASE$/);
  for (const role of rolesOf(upgrading))
    expect(rows.find((row) => row.includes(` ${role.id} `)).slice(head.indexOf('RELEASE'))).toBe(versionOf(role));
  expect(roleTable(own, width)[0]).toMatch(/ DETAIL$/);
});

test('the status names the upgrade', () => {
  expect(statusLines(upgrading)).toContain('Upgrade Hadoop 3.3.6 to 3.4.3 in progress: 1 of 2 roles moved');
});

test.each([80, 120])('a dashboard of width %i shows the upgrade, and the release of each role in it', (width) => {
  const [header, ...lines] = screenOf(upgrading, width);
  expect(header).toContain('upgrading');
  const cells = lines.flatMap((line) => line.split('│'));
  for (const role of rolesOf(upgrading).filter(({ kind }) => kind !== 'zookeeper'))
    expect(cells.find((cell) => cell.slice(1).startsWith(`${role.id} `))).toMatch(new RegExp(` ${versionOf(role)}$`));
});

test('a replay, which does not know of moves, shows no release', () => {
  expect(screenOf(upgrading, 120, recorded.replay).join()).not.toContain('3.3.6');
});

test('a role keeps its release when its process dies', () => {
  const entry = { kind: 'event', role: 'lab', wallMs: 0, event: { type: 'RoleKilled', target: 'nn2', pid: 1 } };
  expect(roleIn(applyEntry(upgrading, recorded.history.map, entry), 'nn2').runtime).toEqual({ version: '3.4.3' });
});
