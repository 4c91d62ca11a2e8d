/** Declares runs of the runbooks for upgrades. They are judged like the generated runs of the other runbooks. */
import { expect, test } from 'vitest';
import { DATA_KINDS } from '../../src/runbook/rehearsal/upgrade/report.js';
import { LIMIT_MS } from '../runbook/clusters.js';
import { upgradeCase } from '../runbook/generated/cases.js';
import { runCase } from '../runbook/generated/run-case.js';

export function testCompletes(id, factors, hadoop, to) {
  const given = upgradeCase(id, factors);
  test(`${given.name}, from ${hadoop} to ${to}`, { timeout: LIMIT_MS }, async () => {
    const { violation, outcomes, disagreements, releases, result } = await runCase(given, { hadoop, to });
    expect({ violation, disagreements }).toEqual({ violation: undefined, disagreements: [] });
    expect(outcomes[0]).toBe('completed');
    expect(outcomes.slice(1)).not.toContain('completed');
    expect(releases).toEqual([id === 'rolling-upgrade' ? to : hadoop]);
    expect(result.upgrade).toMatchObject({ lost: 'no', data: DATA_KINDS.map((kind) => ({ kind, result: 'kept' })) });
    if (id === 'roll-back-upgrade') expect(result.upgrade.discardedWrites).toBeGreaterThan(0);
  });
}

/** `command` matches the precondition at which the runbook must stop. */
export function testStops(id, factors, command) {
  const given = upgradeCase(id, factors, { stops: true });
  test(`${given.name}, stops`, { timeout: LIMIT_MS }, async () => {
    const options = { hadoop: '3.3.6', to: '3.4.3', refusalWaitMs: 10_000 };
    const { violation, outcomes, disagreements } = await runCase(given, options);
    expect({ violation, disagreements }).toEqual({ violation: undefined, disagreements: [] });
    expect(outcomes[0]).toMatch(command);
  });
}
