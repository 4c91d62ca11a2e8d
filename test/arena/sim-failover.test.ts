/**
 * Failovers in a simulated lab at production defaults, as its users' configurations have them: how long writers wait
 * after a kill, and what fencing does when the old active's host answers and when it is dark. Times are virtual.
 */
import { describe, expect, test } from 'vitest';
import { openSimArena, runInSim, type SimArena } from '../../src/arena/sim.js';
import type { StampedEvent } from '../../src/base/events.js';
import { draftPlan, type Drafted } from '../../src/cluster/plan/draft.js';
import { election } from '../../src/checks/election.js';
import { Violations } from '../../src/checks/check.js';
import { ha } from '../../src/checks/ha.js';
import { qjm } from '../../src/checks/qjm.js';
import { listenerOf } from '../../src/checks/watch.js';
import { zabOrder } from '../../src/checks/zab-order.js';
import { sleep } from '../../src/host/host.js';
import { writer } from './sim-writer.js';

/** Milliseconds from what `strike` does to the first acknowledged write that was issued after it. */
async function outage(
  drafted: Drafted,
  seed: number,
  strike: (arena: SimArena) => Promise<() => Promise<void>>,
  pauseMs?: number,
): Promise<{ ms: number; arena: SimArena; events: readonly StampedEvent[] }> {
  let arena;
  const violations = new Violations();
  const { report } = violations;
  const voters = ['zk1', 'zk2', 'zk3'];
  const checks = [
    ha(report, { fencingWorks: false }),
    qjm(3, new Map(), report),
    election(voters, report),
    zabOrder(voters, report),
  ];
  // The checks see the set-up too, whose last transactions may still be in flight when it ends.
  arena = await openSimArena({ drafted, seed, listeners: [listenerOf(checks, () => arena?.clock.nowMs() ?? 0)] });
  const events: StampedEvent[] = [];
  arena.listen({ onEvent: (event) => events.push(event) });
  const ms = await runInSim(
    arena,
    async () => {
      const work = writer(arena, 'client-1', pauseMs);
      await work.begin();
      await sleep(arena.clock, 1000 + 47 * seed);
      const now = await strike(arena);
      const atMs = arena.clock.wallMs();
      await now();
      const first = await work.nextAcknowledged(atMs);
      await work.stop();
      return first.ackedAtMs - atMs;
    },
    { limitMs: 150_000 },
  );
  expect(violations.list).toEqual([]);
  await arena.close();
  return { ms, arena, events };
}

/** Finds its victim first, so that the time counts from the blow. */
const killActive = async (arena: SimArena): Promise<() => Promise<void>> => {
  const found = await arena.resolve(['active']);
  return () => arena.kill(found);
};

test('the active killed, 4 seeds: the next write after a second or so', { timeout: 240_000 }, async () => {
  const drafted = await draftPlan('configs/book');
  const all: number[] = [];
  for (let seed = 1; seed <= 4; seed++) all.push((await outage(drafted, seed, killActive)).ms);
  all.sort((a, b) => a - b);
  // The client's own wait of a second is in it; Apache's own cluster takes 1.8 to 3.0 s on a busy machine.
  expect(all[0]).toBeGreaterThan(900);
  expect(all.at(-1)).toBeLessThan(1500);
});

test('three NameNodes of a stranger: one of the two others takes over, sshfence finds nobody to kill', async () => {
  const drafted = await draftPlan('test/cluster/strangers/01-three-namenodes');
  const { ms, arena, events } = await outage(drafted, 4, killActive);
  expect(ms).toBeLessThan(5000);
  expect(events.filter(({ type }) => type === 'ActiveFenced')).toHaveLength(1);
  expect([...arena.lab.haStates.values()].sort()).toEqual(['ACTIVE', 'STANDBY']);
});

describe('fencing', { timeout: 120_000 }, () => {
  // These outages last 10 s or more. A writer that retries every 20 ms would cost most of the simulation's time.
  const longOutage = (drafted, seed, strike) => outage(drafted, seed, strike, 250);
  const withFencing = (methods: string): Promise<Drafted> =>
    draftPlan('configs/book', { keys: { hadoop: { 'dfs.ha.fencing.methods': methods } } });
  const loseHost = async (arena: SimArena): Promise<() => Promise<void>> => {
    const hosts = await arena.parties(['active-host']);
    return () => arena.losePower(hosts);
  };
  const freeze = async (arena: SimArena): Promise<() => Promise<void>> => {
    const found = await arena.resolve(['active', 'active-zkfc']);
    return () => arena.pause(found);
  };

  test('sshfence kills a frozen NameNode on a host that answers', async () => {
    const { ms, events } = await longOutage(await withFencing('sshfence'), 2, freeze);
    expect(events.filter(({ type }) => type === 'ActiveFenced')).toHaveLength(1);
    // The session of the frozen ZKFC expires, the graceful fence times out.
    expect(ms).toBeGreaterThan(10_000);
    expect(ms).toBeLessThan(25_000);
  });

  test('sshfence alone, the host dark: never; with a shell method behind it: after the connect time-out', async () => {
    const stuck = withFencing('sshfence').then((drafted) => longOutage(drafted, 3, loseHost));
    await expect(stuck).rejects.toMatchObject({ code: 'SIM_STUCK' });
    const { ms, events } = await longOutage(await withFencing('sshfence\nshell(/bin/true)'), 3, loseHost);
    expect(events.filter(({ type }) => type === 'ActiveFenced')).toMatchObject([
      { method: 'org.apache.hadoop.ha.ShellCommandFencer(/bin/true)' },
    ]);
    // Session 10 s, graceful fence twice 20 s to connect, ssh 30 s.
    expect(ms).toBeGreaterThan(75_000);
    expect(ms).toBeLessThan(90_000);
  });

  test('a script that hangs holds up the failover, one that fails ends nothing', async () => {
    const slow = await longOutage(await withFencing('shell(sleep 20; exit 0)'), 5, killActive);
    expect(slow.ms).toBeGreaterThan(20_000);
    const failing = withFencing('shell(exit 1)').then((drafted) => longOutage(drafted, 6, killActive));
    await expect(failing).rejects.toMatchObject({ code: 'SIM_STUCK' });
  });

  test('a command that the model does not know succeeds, or does as it is told; either way it is told', async () => {
    for (const unknownExitCode of [0, 1]) {
      const told: string[] = [];
      const drafted = await withFencing('shell(/opt/fence/power-off.sh $target_host)');
      const arena = await openSimArena({
        drafted,
        seed: 7,
        fencing: { unknownExitCode, onUnknown: (command) => told.push(command) },
      });
      await runInSim(arena, async () => {
        await (await killActive(arena))();
        await sleep(arena.clock, 10_000);
        expect((await arena.observe()).active !== undefined).toBe(unknownExitCode === 0);
      });
      expect(told).toEqual(['/opt/fence/power-off.sh $target_host']);
    }
  });

  test('a host without sshd refuses', async () => {
    const drafted = await withFencing('sshfence');
    const arena = await openSimArena({ drafted, seed: 8, withoutSshd: 'all' });
    const logs: string[] = [];
    arena.listen({ onLog: ({ text }) => logs.push(text) });
    await runInSim(arena, async () => {
      await (await freeze(arena))();
      await sleep(arena.clock, 40_000);
      expect((await arena.observe()).active).toBeUndefined();
    });
    expect(logs.some((text) => /ssh: connect to host .* refused/.test(text))).toBe(true);
  });
});
