/** After random faults, one `heal` leaves a whole and stable cluster, or names what remains. */
import { expect, test } from 'vitest';
import { mappedRoles } from '../../src/base/cluster-map.js';
import { hasCode } from '../../src/base/errors.js';
import { heal } from '../../src/commands/actions/heal.js';
import { inCase } from '../oracle/cases.js';
import { seedsOf } from '../oracle/seeds.js';

/** Resolves with the command's JSON. A role that cannot start is an error that names it. */
async function healed(arena) {
  let printed: unknown;
  const probe = (timeoutMs) => arena.observe({ timeoutMs });
  const context = {
    open: async () => ({ arena, probe, commandLine: String, close: async () => {} }),
    printJson: (value) => (printed = value),
  };
  try {
    await heal(context, { json: true, wait: '30' }, []);
    return printed;
  } catch (error) {
    if (!hasCode(error, 'ROLE_DIED')) throw error;
    return { died: error.message };
  }
}

/** Read from the simulator, not from a probe. */
const truthOf = (arena) => ({
  down: arena.lab.started.map(({ id }) => id).filter((id) => arena.stateOf(id) !== 'running'),
  isSettled: arena.lab.isSettled,
});

/**
 * The JournalNodes restart under an idle active; a failover begins during a probe; a slow demotion aborts; a failed
 * promotion closes the JournalNodes' segments; a standby is promoted without a deleted segment; a ZooKeeper server
 * aborts when it rejoins.
 */
const HARD_SEEDS = process.env.ORACLE_SEEDS ? [] : [175, 237, 103614, 254928, 675229, 851889];

test.for([...seedsOf(1, 30), ...HARD_SEEDS])('seed %i', { timeout: 120_000 }, (seed) =>
  inCase(seed, async ({ arena, dice, pass, injectFaults }) => {
    const faults = await injectFaults(1 + dice.below(3));
    const result = await healed(arena);
    const report = JSON.stringify({ faults, result });
    if (result.died !== undefined) return;
    const named = result.remaining.flatMap(({ roles }) => roles);
    expect(named, report).toEqual(expect.arrayContaining(truthOf(arena).down));
    if (result.remaining.length === 0) {
      expect(truthOf(arena), report).toEqual({ down: [], isSettled: true });
      await pass(60_000);
      expect(truthOf(arena), `a minute later: ${report}`).toEqual({ down: [], isSettled: true });
    }
    for (const { command, roles } of result.remaining.filter(({ command }) => command.startsWith('start '))) {
      expect(command).toBe(`start ${roles.join(' ')}`);
      const stopped = mappedRoles(arena.map).filter(({ id }) => roles.includes(id));
      await arena.start(stopped).catch((error) => expect(error.code).toBe('ROLE_DIED'));
      for (const id of roles) expect(arena.stateOf(id), report).not.toBe('stopped');
    }
  }),
);
