/** The rules that classify problems, in the order in which they are applied and reported. */
import { classified } from './classified.js';
import { unreportedBlocks } from './data-failures.js';
import { configurationDrift, namespaceMismatch } from './drift.js';
import { serversWithoutQuorum } from './ensemble.js';
import { fileDrift } from './file-drift.js';
import { journalStalls } from './journal-stalls.js';
import { clientFoundNoActive, reportedStates } from './no-active.js';
import type { ProblemRule } from './problem.js';
import { quorumOutage } from './quorum-outage.js';

export type { ProblemCause } from '../../logs/problems/causes.js';

export const PROBLEM_RULES: readonly ProblemRule[] = [
  namespaceMismatch,
  reportedStates,
  clientFoundNoActive,
  classified,
  unreportedBlocks,
  quorumOutage,
  journalStalls,
  serversWithoutQuorum,
  configurationDrift,
  fileDrift,
];
