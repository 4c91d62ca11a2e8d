/**
 * Declares runs of the scripts for upgrades, with Apache's clients of the release that each host has. They are judged
 * like the generated runs of the other runbooks.
 */
import { expect, test } from 'vitest';
import { DATA_KINDS } from '../../src/runbook/rehearsal/upgrade/report.js';
import { chosenCase } from '../runbook/generated/cases.js';
import { runCase } from '../runbook/generated/run-case.js';
import { expectHappened } from '../runbook/generated/suite.js';
import { apacheTools } from './apache-tools.js';

/** A limit for what hangs. */
export const UPGRADE_LIMIT_MS = 900_000;

export function testCompletes(id, factors, { hadoop = '3.3.6', to = '3.4.3', downgrade = false } = {}) {
  const given = chosenCase(id, factors);
  test(`${downgrade ? 'downgrade of ' : ''}${given.name}, ${hadoop} and ${to}`, {
    timeout: UPGRADE_LIMIT_MS,
  }, async () => {
    const { programs, used } = await apacheTools();
    const { violation, outcomes, disagreements, releases, seen, result } = await runCase(given, {
      hadoop,
      to,
      downgrade,
      programs,
    });
    expect({ violation, disagreements }).toEqual({ violation: undefined, disagreements: [] });
    expect(outcomes[0]).toBe('completed');
    expect(outcomes.slice(1)).not.toContain('completed');
    expectHappened(given, seen);
    const last = id === 'rolling-upgrade' && !downgrade ? to : hadoop;
    expect(releases).toEqual([last]);
    expect(used()).toEqual(expect.arrayContaining(['haadmin', 'dfsadmin'].map((tool) => `${tool} Hadoop ${last}`)));
    expect(result.upgrade).toMatchObject({ lost: 'no', data: DATA_KINDS.map((kind) => ({ kind, result: 'kept' })) });
    if (id === 'roll-back-upgrade') expect(result.upgrade.discardedWrites).toBeGreaterThan(0);
  });
}

/** `reason` matches what the script says when it stops at a precondition. */
export function testStops(id, factors, reason) {
  const given = chosenCase(id, factors, { stops: true });
  test(`${given.name}, stops`, { timeout: UPGRADE_LIMIT_MS }, async () => {
    const options = { hadoop: '3.3.6', to: '3.4.3', refusalWaitMs: 10_000 };
    const { violation, outcomes, disagreements } = await runCase(given, options);
    expect({ violation, disagreements }).toEqual({ violation: undefined, disagreements: [] });
    expect(outcomes[0]).toMatch(reason);
  });
}
