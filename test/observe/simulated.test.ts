/** An observer in the simulator's virtual time: the book's cluster as it settles, breaks and fails over. */
import { expect, test } from 'vitest';
import type { ClusterMap } from '../../src/base/cluster-map.js';
import { Violations } from '../../src/checks/check.js';
import { watch } from '../../src/campaign/campaign.js';
import { SimCluster } from '../../src/arena/sim-cluster.js';
import { haScenario } from '../../src/campaign/ha-scenario.js';
import { runProcess } from '../../src/arena/sim-process.js';
import { createWorld, type World } from '../../src/host/sim/index.js';
import { isSettled, rolesOf, type ClusterState } from '../../src/observe/cluster-state.js';
import { createObserver, type Observer } from '../../src/observe/observer.js';
import { sampleMap } from './sample.js';

/** Hosts are reached by name, as in the simulator's configuration. */
const map: ClusterMap = {
  ...sampleMap,
  hosts: sampleMap.hosts.map(({ name, roles }) => ({
    name,
    address: name,
    roles: roles.map((role) => ({ ...role, address: name })),
  })),
};

async function begun(): Promise<{ readonly world: World; readonly cluster: SimCluster }> {
  const world = createWorld({ seed: 7 });
  const cluster = new SimCluster(world);
  const violations = new Violations();
  const staged = haScenario.prepare({
    world,
    cluster,
    random: world.forkRandom(),
    report: violations.report,
    note: () => {},
  });
  watch(world, staged.checks);
  await staged.begin();
  expect(violations.list).toEqual([]);
  world.addMachine('outside', '127.0.2.1');
  return { world, cluster };
}

/** What an observer outside all hosts sees, with the virtual time that the look took. */
async function look(
  world: World,
  ask: (observer: Observer) => Promise<ClusterState>,
): Promise<{ readonly state: ClusterState; readonly tookMs: number }> {
  let state: ClusterState | undefined;
  const beganMs = world.nowMs;
  let tookMs = 0;
  const done = await runProcess({ world }, 'outside', 'observer', 60_000, async (host) => {
    const observer = createObserver(host, map, { user: 'ann' });
    state = await ask(observer);
    tookMs = world.nowMs - beganMs;
    await observer.close();
  });
  expect(done).toBe(true);
  return { state: state!, tookMs };
}
const seen = (state: ClusterState, id: string) => rolesOf(state).find((role) => role.id === id)!;

test('a cluster that has settled, one host dark, and the failover', async () => {
  const { world, cluster } = await begun();
  const before = (await look(world, (observer) => observer.observe())).state;
  expect(isSettled(before)).toBe(true);
  expect(rolesOf(before).every((role) => role.answers)).toBe(true);
  expect(rolesOf(before).filter((role) => role.mode === 'leader')).toHaveLength(1);
  expect(before.breadcrumb).toBe(before.active);
  expect(before.lockHolder!.session).toMatch(/^0x[0-9a-f]+$/);
  expect(Math.abs(before.observedAtMs - world.wallMs())).toBeLessThan(1000);
  const { active } = before;
  const lost = seen(before, active!).host;
  for (const id of ['nn1', 'nn2']) expect(seen(before, id)).toMatchObject({ health: 'healthy', safeMode: false });
  expect(seen(before, active!)).toMatchObject({ lag: '0', epoch: seen(before, 'jn1').promisedEpoch });

  // A host that answers nobody: what is on it is told to be silent, within the time given for a look.
  for (const other of ['m1', 'm2', 'm3', 'outside']) if (other !== lost) world.partition(lost, other);
  const dark = await look(world, (observer) => observer.observe({ timeoutMs: 300 }));
  expect(dark.tookMs).toBeLessThan(700);
  for (const role of rolesOf(dark.state)) {
    expect(role.answers, role.id).toBe(role.host !== lost);
    if (role.host === lost) expect(role.detail).not.toBe('');
  }
  expect(dark.state).toMatchObject({ active: undefined, lockHolder: before.lockHolder });

  world.heal();
  cluster.kill(active!);
  await world.run({ untilMs: world.nowMs + 30_000 });
  const after = (await look(world, (observer) => observer.observe())).state;
  expect(after.active).toBe(active === 'nn1' ? 'nn2' : 'nn1');
  expect(after.lockHolder?.id).toBe(after.active);
  expect(seen(after, active!)).toMatchObject({ answers: false });
});

test('roles that are known to be silent are not asked', async () => {
  const { world, cluster } = await begun();
  const { state } = await look(world, (observer) => observer.observe({ silent: new Set(['zk1', 'nn1']) }));
  for (const id of ['zk1', 'nn1']) expect(seen(state, id)).toMatchObject({ answers: false, detail: '' });
  expect(seen(state, 'zk3').answers).toBe(true);
  expect(state.electionUnreadable).toBeUndefined();
  cluster.kill('zk1');
  cluster.kill('zk2');
  await world.run({ untilMs: world.nowMs + 10_000 });
  const without = (await look(world, (observer) => observer.observe())).state;
  expect(without.electionUnreadable).toEqual({ why: 'ZooKeeper: no server is serving requests', closed: false });
});
