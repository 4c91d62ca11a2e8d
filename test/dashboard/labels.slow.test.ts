/** What the overview and `status` say about the timers, the two kinds of epoch, and a standby's lag. */
import { expect, test } from 'vitest';
import { withRoles } from '../../src/dashboard/history/status.js';
import { statusText } from '../../src/dashboard/status-text.js';
import { assessReadiness } from '../../src/readiness/assess.js';
import { normallyLagging } from '../../src/readiness/normal-lag.js';
import { open, perform, screenOf } from './sim/session.js';

const WIDE = { width: 140, height: 40 };
const NORMAL = 'The lag of nn2 is normal';

function statusOf(source) {
  const { map, status } = source.scene('Overview').history;
  return statusText(status, assessReadiness(map, status), 80);
}

test.each([
  ['production', 'normal timers'],
  ['fast', 'fast timers'],
])('the profile %s is shown as %s', async (profile, words) => {
  const source = await open({ profile });
  expect(screenOf(source, 'Overview', WIDE)).toContain(`book  ${words}`);
  expect(statusOf(source)).toContain(`lab book (${words})`);
});

test("after a failover, the journal's epoch and ZooKeeper's differ, and each is named", async () => {
  const source = await open({ profile: 'fast' });
  await perform(source, ['kill nn1', 5000]);
  expect(screenOf(source)).toMatch(/jn2 +JN epoch 2 +tx \d[\s\S]*zk2 +\S+ +ZK ep 1/);
  expect(screenOf(source, 'Overview', WIDE)).toMatch(/jn2 +JN epoch 2[\s\S]*zk2 +\S+ +ZK epoch 1/);
  expect(statusOf(source)).toMatch(/zk2 +\S+ +ZK 1 .*\n.*jn2 +running +JN 2 .*\n.*nn2 +active +JN 2 /);
});

test("a narrow card shortens a JournalNode's label to keep its txid", async () => {
  const source = await open();
  const scene = source.scene('Overview');
  const status = withRoles(scene.history.status, ({ id }) => (id === 'jn1' ? { txid: '123456' } : undefined));
  expect(screenOf({ scene: () => ({ ...scene, history: { ...scene.history, status } }) })).toContain(
    'JN ep 1 tx 123456',
  );
});

test("a healthy standby's lag is called normal, before and after rolls", async () => {
  const source = await open();
  await perform(source, [2000]);
  expect(screenOf(source)).toMatch(/nn2 +standby +tx 0 ok/);
  expect(screenOf(source, 'Overview', WIDE)).toMatch(/nn2 +standby +tx 0, normal lag/);
  for (let minute = 0; minute < 6; minute++) {
    await perform(source, [`hdfs dfs -mkdir /${minute}`, 60_000]);
    for (const text of [screenOf(source), screenOf(source, 'Journal', WIDE), statusOf(source)])
      expect(text).toContain(NORMAL);
  }
});

test.each([
  ['is paused', ['pause nn2']],
  ['is cut off from the JournalNodes', ['net cut nn2 jn1,jn2,jn3']],
  ['has no active to follow', ['kill zkfc', 'kill nn1']],
])('the lag of a standby that %s is not called normal', async (_, faults) => {
  const source = await open();
  await perform(source, ['hdfs dfs -mkdir /a', ...faults, 3000]);
  for (const text of [screenOf(source, 'Overview', WIDE), screenOf(source, 'Journal', WIDE), statusOf(source)])
    expect(text).not.toMatch(/normal lag|is normal/);
});

test('without the evidence, no lag is called normal', async () => {
  const source = await open();
  await perform(source, ['hdfs dfs -mkdir /a', 2000]);
  const { map, status } = source.scene('Overview').history;
  const laggingIf = (change) => {
    const changed = withRoles(status, (role) => (role.id === 'nn2' ? change(role) : undefined));
    return normallyLagging(changed, assessReadiness(map, changed));
  };
  expect(laggingIf(() => ({}))).toEqual(['nn2']);
  expect(laggingIf(() => ({ sinceEditsMs: 3_600_000 }))).toEqual([]);
  expect(laggingIf(() => ({ sinceEditsMs: undefined }))).toEqual([]);
  expect(laggingIf(() => ({ config: undefined }))).toEqual([]);
  expect(laggingIf(() => ({ txid: '2' }))).toEqual([]);
  const tailing = ({ config }) => ({ config: { ...config, namenode: { ...config.namenode, tailsInProgress: true } } });
  expect(laggingIf(tailing)).toEqual([]);
});
