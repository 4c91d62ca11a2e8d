/** All known problems. `chooseRow` picks one for a record. Of rows with the same text, the first applies. */
import { fragmentOf } from '../messages/pattern.js';
import { MILESTONES } from './milestones.js';
import { CLIENT_PROBLEMS, CLIENT_SYMPTOMS } from './client.js';
import { DAEMON_PROBLEMS } from './daemon.js';
import type { KnownProblem } from './known-problem.js';
import { GENERAL_CAUSES, NAMENODE_PROBLEMS } from './namenode.js';
import { ZOOKEEPER_PROBLEMS, ZOOKEEPER_SYMPTOMS } from './zookeeper.js';

export const KNOWN_PROBLEMS: readonly KnownProblem[] = [
  ...NAMENODE_PROBLEMS,
  ...ZOOKEEPER_PROBLEMS,
  ...CLIENT_PROBLEMS,
  ...DAEMON_PROBLEMS,
  ...GENERAL_CAUSES,
  ...ZOOKEEPER_SYMPTOMS,
  ...CLIENT_SYMPTOMS,
];

/** A client waits for the first report of a block. Only the length of the wait shows a problem. */
export const BLOCK_WAIT_FRAGMENTS: readonly string[] = [
  'is COMMITTED but not COMPLETE(numNodes= 0',
  // Hadoop 2.7
  'is not COMPLETE (ucState = COMMITTED, replication# = 0',
];

/** What the reader must search large files for. The last two are a client's retries. */
export const PROBLEM_FRAGMENTS: readonly string[] = [
  ...[...KNOWN_PROBLEMS.filter(({ frequent }) => !frequent), ...Object.values(MILESTONES)].flatMap(({ text }) =>
    text.map(fragmentOf),
  ),
  ...BLOCK_WAIT_FRAGMENTS,
  'Trying to failover',
  'Trying to fail over',
];

export const FREQUENT_FRAGMENTS: readonly string[] = KNOWN_PROBLEMS.filter(({ frequent }) => frequent).flatMap(
  ({ text }) => text.map(fragmentOf),
);
