/** Generated runs of runbooks on Apache's daemons, in which Apache's own tools run the commands that ask or decide. */
import { expect, test } from 'vitest';
import { caseWith } from '../runbook/generated/cases.js';
import { testCases } from '../runbook/generated/suite.js';
import { apacheTools } from './apache-tools.js';

const INTERRUPTED = 'interrupted at each change';

/** Two for each runbook that erases data or stops a JournalNode. */
const CASES = [
  ['replace-journal-disk', 'another JournalNode out of sync', INTERRUPTED],
  ['replace-journal-disk', 'run twice'],
  ['move-journalnode', 'another JournalNode dies between two steps'],
  ['move-journalnode', 'another JournalNode down'],
  ['rolling-restart', 'another JournalNode dies between two steps'],
  ['rolling-restart', 'federation'],
  ['repair-corrupt-segment', 'an observer'],
  ['repair-corrupt-segment', 'swapped servers'],
  ['repair-edits-gap', 'three NameNodes', 'recommended settings'],
  ['repair-edits-gap', 'a missing pid file'],
  ['rebuild-standby', 'paths with spaces, dots and percent signs'],
  ['rebuild-standby', 'federation', 'several directories'],
  ['restore-formatted-namenode', 'three NameNodes', 'recommended settings'],
  ['restore-formatted-namenode', 'several directories', 'swapped NameNodes'],
  ['restore-formatted-journal', 'three NameNodes', 'recommended settings'],
  ['restore-formatted-journal', 'several directories', 'swapped NameNodes'],
  ['resync-zookeeper', 'several directories', INTERRUPTED],
  ['resync-zookeeper', 'swapped servers'],
  ['change-rpc-address', 'recommended settings', 'recent deletes'],
  ['change-rpc-address', 'swapped NameNodes'],
  ['reset-election', 'three NameNodes', INTERRUPTED],
  ['reset-election', "another cluster's election in the same znode"],
  // These rely on what only Apache's daemons can confirm: a bootstrap from a standby, a metric, an exit code.
  ['add-namenode', 'recommended settings'],
  ['leave-safe-mode', 'no block reports'],
  ['leave-safe-mode', 'run twice'],
  ['enable-automatic-failover', 'run twice'],
].map(([id, ...factors]) => caseWith(id, ...factors));

export function testHalfOnApache(which) {
  const { programs, used } = apacheTools();
  testCases(
    CASES.filter((_, index) => (index + (index >> 1)) % 2 === which),
    () => ({ hadoop: '3.3.6', zookeeper: '3.8.4', programs, refusalWaitMs: 10_000 }),
  );
  test("those runs used Apache's tools", () => {
    expect(used()).toEqual(
      expect.arrayContaining(['haadmin', 'dfsadmin', 'getconf'].map((it) => `${it} Hadoop 3.3.6`)),
    );
  });
}
