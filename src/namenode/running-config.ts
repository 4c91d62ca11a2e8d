/** The settings that a NameNode reports when it starts. */
import type { RunningConfig } from '../base/running-config.js';
import type { NameNodeConfig } from './config.js';

type Reported = Pick<
  NameNodeConfig,
  | 'logRollPeriodMs'
  | 'tailEditsPeriodMs'
  | 'tailEditsBackoffMaxMs'
  | 'tailInProgress'
  | 'checkpointPeriodMs'
  | 'checkpointTxns'
  | 'checkpointCheckPeriodMs'
  | 'quorumJournal'
> &
  Partial<Pick<NameNodeConfig, 'notBecomeActiveInSafeMode'>> & {
    readonly blocks: Pick<NameNodeConfig['blocks'], 'minReplication'>;
  };

export function runningConfigOf(config: Reported): RunningConfig {
  const { quorumJournal: journal } = config;
  return {
    namenode: {
      rollPeriodMs: config.logRollPeriodMs,
      tailPeriodMs: Math.max(config.tailEditsPeriodMs, config.tailEditsBackoffMaxMs),
      tailsInProgress: config.tailInProgress,
      ...(config.notBecomeActiveInSafeMode && { isUnhealthyInSafeMode: true }),
      checkpointPeriodMs: config.checkpointPeriodMs,
      checkpointTxns: config.checkpointTxns,
      checkpointCheckMs: config.checkpointCheckPeriodMs,
      journalTimeoutMs: Math.min(
        journal.getJournalStateTimeoutMs,
        journal.newEpochTimeoutMs,
        journal.prepareRecoveryTimeoutMs,
        journal.acceptRecoveryTimeoutMs,
        journal.finalizeSegmentTimeoutMs,
        journal.selectInputStreamsTimeoutMs,
        journal.startSegmentTimeoutMs,
        journal.writeTxnsTimeoutMs,
      ),
      minReplication: config.blocks.minReplication,
    },
  };
}
