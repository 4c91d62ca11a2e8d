/** The condition of each cause. The catalogue has the texts. */
import { CATALOGUE, conditionOf, type ConditionRef } from '../../conditions/catalogue.js';
import type { Condition, ConditionTable } from '../../conditions/condition.js';
import type { CauseName, ProblemCause } from './causes.js';

const OF_INCIDENTS: Readonly<Record<CauseName, ConditionRef>> = {
  'fence-failed': 'fencing-fails',
  'journal-storage': 'journal-storage',
  'jvm-pause': 'jvm-pause',
  'namenode-stalled': 'namenode-unresponsive',
  'journal-timeout': 'journal-quorum-lost/timeout',
  'namenode-died': 'namenode-died',
  'name-resolution': 'name-resolution',
  'journal-down': 'journal-quorum-lost',
  'epoch-fenced': 'epoch-fenced',
  'edits-gap': 'edits-gap',
  'zk-auth': 'election-denied',
  'zk-session-lost': 'zkfc-session-lost',
  'zk-quorum-lost': 'zookeeper-quorum-lost',
  'zk-leader-lost': 'zookeeper-leader-lost',
  'breadcrumb-mismatch': 'breadcrumb-mismatch',
  'zkfc-lost': 'active-zkfc-lost',
  'host-lost': 'host-lost',
  'zk-not-formatted': 'election-not-formatted',
  'disk-full': 'disk-full',
  'out-of-memory': 'out-of-memory',
  'slow-catch-up': 'standby-lag',
  'promotion-failed': 'promotion-failed',
  'manual-failover': 'requested-failover',
  'safe-mode': 'safe-mode',
  'no-zkfc': 'no-zkfc',
  'kerberos': 'kerberos',
};

export const CAUSE_CONDITIONS: Readonly<Record<ProblemCause, ConditionRef>> = {
  ...OF_INCIDENTS,
  'port-in-use': 'port-in-use',
  'already-running': 'already-running',
  'address-not-local': 'address-not-local',
  'storage-unusable': 'storage-unusable',
  'invalid-configuration': 'invalid-configuration',
  'config-drift': 'config-drift',
  'version-mismatch': 'version-mismatch',
  'installation': 'installation',
  'resource-limit': 'resource-limit',
  'known-bug': 'known-bug',
  'ha-misconfigured': 'ha-misconfigured',
  'namenode-not-formatted': 'namenode-not-formatted',
  'format-refused': 'format-refused',
  'bootstrap-failed': 'bootstrap-failed',
  'image-corrupt': 'image-corrupt',
  'edits-corrupt': 'edits-corrupt',
  'edit-not-applied': 'edit-not-applied',
  'checkpoint-failed': 'no-checkpoints',
  'journal-stalled': 'journal-stalled',
  'transition-refused': 'transition-refused',
  'no-active': 'no-active',
  'two-actives': 'two-actives',
  'datanode-rejected': 'datanodes-unregistered',
  'zk-misconfigured': 'zookeeper-misconfigured',
  'zk-storage': 'zookeeper-storage',
  'zk-no-quorum': 'zookeeper-quorum-lost',
  'zk-unreachable': 'zookeeper-unreachable',
  'client-misconfigured': 'client-misconfigured',
  'namenode-unreachable': 'namenode-unreachable',
  'access-denied': 'access-denied',
  'no-datanodes': 'no-datanodes',
  'missing-blocks': 'missing-blocks',
  'lease-conflict': 'lease-conflict',
};

/** Any other variant of a cause is the condition's variant of that name, if it has one. */
export const VARIANT_CONDITIONS: Readonly<Partial<Record<`${ProblemCause}/${string}`, ConditionRef>>> = {
  'fence-failed/connect-timeout': 'fencing-needs-host',
  'journal-storage/corrupt': 'edits-corrupt',
  'journal-storage/namespace-mismatch': 'namespace-mismatch',
  'safe-mode/no-space': 'disk-full',
  'safe-mode/extension': 'safe-mode/starting',
  'storage-unusable/failed': 'name-directory-failed',
  'config-drift/namespace': 'namespace-mismatch/namenode',
  'config-drift/myid': 'zookeeper-misconfigured/myid',
  'installation/classes': 'missing-class',
  'installation/native-library': 'missing-class/native-library',
  'resource-limit/jute-maxbuffer': 'zookeeper-packet-limit',
  'resource-limit/connections': 'zookeeper-connection-limit',
  'ha-misconfigured/journal-port': 'journal-quorum-lost/port',
  'client-misconfigured/standby': 'client-without-failover/or-no-active',
  'no-datanodes/pipeline': 'no-spare-datanode',
};

export const isIncidentCause = (name: string): name is CauseName => name in OF_INCIDENTS;

export function conditionRefOf(cause: ProblemCause, variant?: string): ConditionRef {
  const general = CAUSE_CONDITIONS[cause];
  if (variant === undefined) return general;
  const [id = ''] = general.split('/');
  const hasVariant = (CATALOGUE as ConditionTable)[id]?.variants?.[variant] !== undefined;
  return VARIANT_CONDITIONS[`${cause}/${variant}`] ?? (hasVariant ? (`${id}/${variant}` as ConditionRef) : general);
}

/** The fields that a claim or a problem takes from the catalogue. */
export function adviceFor(
  ref: ConditionRef | null,
): { readonly condition: Condition | null } & Pick<Condition, 'remedies' | 'keys'> {
  const condition = ref === null ? null : conditionOf(ref);
  return { condition, remedies: condition?.remedies ?? [], keys: condition?.keys ?? [] };
}
