/** The findings, which lab/guide/check.md describes, and their conditions. Evidence may show a more specific one. */
import { CATALOGUE, type ConditionRef } from '../conditions/catalogue.js';
import type { ConditionTable } from '../conditions/condition.js';

export const CONDITIONS = {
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
  'not-formatted': 'namenode-not-formatted',
  'storage-mismatch': 'namespace-mismatch',
  'client-config': 'client-misconfigured',
  'installation-lost': 'installation-lost',
  'kdc-unavailable': 'kdc-unavailable',
  'stale-keytab': 'stale-keytab',
  'settings-differ': 'running-settings-differ',
  'observer-blocks-reads': 'observer-blocks-reads',
} as const satisfies Readonly<Record<string, ConditionRef>>;

/** A state names its conditions as text, and may come from another release. */
export function knownCondition(ref: string | undefined): ConditionRef | undefined {
  const [id = '', variant] = ref?.split('/') ?? [];
  const entry = Object.hasOwn(CATALOGUE, id) ? (CATALOGUE as ConditionTable)[id] : undefined;
  return (variant === undefined ? entry : entry?.variants?.[variant]) && (ref as ConditionRef);
}
