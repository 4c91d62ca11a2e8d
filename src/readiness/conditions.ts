/** The condition of each finding. A rule names another one where its evidence is more specific. */
import { conditionIn, type Condition, type RefIn, type Values } from '../conditions/condition.js';
import { OBSERVABLE } from '../conditions/observable.js';
import type { FindingId } from './readiness.js';

export type ObservableRef = RefIn<typeof OBSERVABLE>;

export const CONDITIONS: Readonly<Record<FindingId, ObservableRef>> = {
  'no-active': 'no-active',
  'two-actives': 'two-actives',
  'active-rejects-writes': 'namenode-unresponsive',
  'manual-failover': 'automatic-failover-off',
  'no-standby': 'no-standby',
  'lock-mismatch': 'lock-mismatch',
  'slow-detection': 'active-zkfc-lost',
  'zookeeper-quorum': 'zookeeper-quorum-lost',
  'zookeeper-degraded': 'zookeeper-degraded',
  'journal-quorum': 'journal-quorum-lost',
  'journal-degraded': 'journal-degraded',
  'journal-out-of-sync': 'journal-out-of-sync',
  'journal-unresolved': 'name-resolution',
  'edits-gap': 'edits-gap',
  'standby-unhealthy': 'namenode-unhealthy',
  'standby-safe-mode': 'safe-mode',
  'standby-unreachable': 'namenode-unreachable',
  'standby-storage': 'name-directory-failed',
  'standby-zkfc': 'no-zkfc',
  'standby-lag': 'standby-lag',
  'breadcrumb-mismatch': 'breadcrumb-mismatch',
  'fencing': 'fencing-fails',
  'fencing-needs-host': 'fencing-needs-host',
  'no-datanode': 'no-datanodes',
  'datanodes-unregistered': 'datanodes-unregistered',
  'checkpoint-overdue': 'no-checkpoints',
  'kdc-unavailable': 'kdc-unavailable',
  'stale-keytab': 'stale-keytab',
};

export const observedCondition = (ref: ObservableRef, roles?: Values): Condition => conditionIn(OBSERVABLE, ref, roles);
