/** Generated runs of runbooks on Apache's daemons, in which Apache's own tools run the commands that ask or decide. */
import { expect } from 'vitest';
import { chosenCase } from '../runbook/generated/cases.js';
import { expectInvariant, testCases } from '../runbook/generated/suite.js';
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

testCases(CASES, async (given) => {
  const { programs, used } = await apacheTools();
  await expectInvariant(given, { hadoop: '3.3.6', zookeeper: '3.8.4', programs, refusalWaitMs: 10_000 });
  // A refusal can rest on JMX alone, and that runbook asks only ZooKeeper.
  if (!given.stops && given.id !== 'resync-zookeeper') expect(used().join()).toMatch(/(ha|dfs)admin Hadoop 3\.3\.6/);
});
