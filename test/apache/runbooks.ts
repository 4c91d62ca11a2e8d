/** Generated runs of runbooks on Apache's daemons, in which Apache's own tools run the commands that ask or decide. */
import { expect, test } from 'vitest';
import { chosenCase } from '../runbook/generated/cases.js';
import { testCases } from '../runbook/generated/suite.js';
import { apacheTools } from './apache-tools.js';

/**
 * With runbook-bed.test.ts, one for each runbook that replaces storage or stops a JournalNode. The other runs, which
 * refuse or are interrupted, depend on the script and not on the daemons.
 */
const CASES = [
  ['move-journalnode'],
  ['repair-corrupt-segment'],
  ['repair-edits-gap', 'recommended settings'],
  ['rebuild-standby', 'URIs with escapes', 'a gap in the edits'],
  ['restore-formatted-namenode'],
  ['restore-formatted-journal', 'several directories'],
  ['resync-zookeeper', 'several directories'],
  // These rely on what only Apache's programs can confirm: a bootstrap from a standby, a metric, a message.
  ['change-rpc-address', 'recommended settings', 'recent deletes'],
  ['add-namenode', 'recommended settings'],
  ['leave-safe-mode', 'no block reports'],
  ['leave-safe-mode'],
  ['unblock-fencing'],
  ['reset-election'],
  ['enable-automatic-failover'],
].map(([id, ...factors]) => chosenCase(id, factors));

export function testHalfOnApache(which) {
  const { programs, used } = apacheTools();
  testCases(
    CASES.filter((_, index) => (index + (index >> 1)) % 2 === which),
    () => ({ hadoop: '3.3.6', zookeeper: '3.8.4', programs, refusalWaitMs: 10_000 }),
  );
  test("those runs used Apache's tools", () => {
    expect(used()).toEqual(expect.arrayContaining(['haadmin', 'dfsadmin'].map((it) => `${it} Hadoop 3.3.6`)));
  });
}
