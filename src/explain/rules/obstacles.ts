/** What prevented or delayed a takeover. Each of its steps can meet several obstacles. */
import type { CauseVariant, Diagnosis } from '../incident.js';
import { named } from '../observation.js';
import type { Scene } from '../scene.js';
import {
  attempted,
  fenceHangs,
  fenceUnfinished,
  hadActive,
  isStop,
  lastSeen,
  promotedInSafeMode,
  slowCatchUp,
  standbyKeptWaiting,
  tookOver,
} from './conditions.js';
import { quorumLost, standbyAbsent } from './election.js';
import { explicitFaults, quorumFaults } from './faults.js';
import { electionAwaited, leaderLost, prompt } from './leader.js';
import {
  anywhere,
  type Condition,
  either,
  evaluate,
  failing,
  first,
  inTakeover,
  type Rule,
  type Verdict,
  where,
} from './rule.js';
import { SAFE_MODE_REASONS } from '../../logs/problems/safe-mode.js';

const hasMoreMethods = where(
  (scene) => inTakeover('method-started')(scene)?.slice(-1),
  ({ values }) => Number(values.count) < Number(values.status),
);

/** Every method failed, or the excerpt ends after the failure of one. */
const fenceFailed: Condition = (scene) =>
  inTakeover('fence-failed', 'unfenced')(scene) ??
  (inTakeover('fence-succeeded', 'activating', 'promotion-started')(scene) || hasMoreMethods(scene)
    ? undefined
    : inTakeover('method-failed', 'ssh-failed', 'ssh-key-unusable', 'fuser-missing')(scene));

const fence = (variant: CauseVariant, reason: Condition, because: string): Rule<Diagnosis> => ({
  name: 'fence-failed',
  variant,
  when: [reason, fenceFailed],
  also: [inTakeover('election-abandoned')],
  summary: `{target} could not be fenced because ${because}.`,
});

const ranScript: Condition = (scene) => {
  const last = inTakeover('method-started')(scene)?.slice(-1);
  return last?.[0]?.values.method?.includes('Shell') ? last : undefined;
};

const FENCING: readonly Rule<Diagnosis>[] = [
  fence('fuser-missing', inTakeover('fuser-missing'), 'fuser is not installed on its host'),
  fence('ssh-key', inTakeover('ssh-key-unusable'), 'sshfence could not load the private key'),
  fence('ssh-auth', inTakeover('ssh-denied'), 'its host rejected the SSH login'),
  fence(
    'connect-timeout',
    failing(inTakeover('ssh-failed'), 'unreachable', 'timeout'),
    'sshfence could not reach its host',
  ),
  fence('connect-refused', failing(inTakeover('ssh-failed'), 'refused'), 'its host refused the SSH connection'),
  fence('script', ranScript, 'the fencing script failed'),
  { name: 'fence-failed', when: [fenceFailed], summary: '{target} could not be fenced.' },
  {
    name: 'fence-failed',
    variant: 'not-configured',
    when: [anywhere('no-fencer')],
    summary: 'No fencing method is configured, so no failover is possible.',
  },
  {
    name: 'breadcrumb-mismatch',
    when: [anywhere('breadcrumb-mismatch')],
    also: [inTakeover('election-abandoned')],
    summary:
      'The address of the last active NameNode in ZooKeeper differs from the configuration of {daemon}, ' +
      'so every election is abandoned before fencing.',
  },
  {
    name: 'fence-failed',
    variant: 'unfinished',
    when: [fenceHangs],
    summary: '{target} was not fenced: a fencing method was still running minutes after its start.',
  },
  {
    name: 'cannot-tell',
    isFallback: true,
    when: [fenceUnfinished],
    candidates: ['fence-failed', 'zkfc-lost'],
    missing: ['new-zkfc'],
    summary: 'A fencing method started and reported no result. A shell method has no timeout.',
  },
];

const PROMOTION: readonly Rule<Diagnosis>[] = [
  ...explicitFaults(inTakeover),
  ...quorumFaults(inTakeover),
  {
    name: 'safe-mode',
    when: [anywhere('safe-mode-ineligible')],
    unless: [tookOver],
    summary: 'The NameNode is in safe mode, and is configured not to become active in it.',
  },
  {
    name: 'promotion-failed',
    when: [anywhere('observer-ineligible')],
    also: [inTakeover('activation-failed')],
    summary: 'The NameNode that was to become active is an observer, so it refused the transition.',
    condition: 'transition-refused/observer',
  },
  {
    name: 'promotion-failed',
    isFallback: true,
    when: [where(anywhere('transition-aborted', 'txid-taken'), ({ standing }) => standing !== 'active')],
    also: [inTakeover('activation-failed')],
    summary: 'The NameNode aborted during its transition to active.',
  },
  {
    name: 'slow-catch-up',
    isFallback: true,
    when: [slowCatchUp],
    also: [inTakeover('replaying', 'activation-failed')],
    summary: 'The new active took a long time to apply the edits that it had missed.',
  },
  {
    name: 'namenode-died',
    variant: 'killed',
    isFallback: true,
    when: [
      failing(first(inTakeover('activation-failed')), 'closed', 'refused'),
      failing(inTakeover('health-failed'), 'closed', 'refused'),
      inTakeover('promotion-started'),
    ],
    missing: ['system'],
    summary: 'The process of the standby ended during its promotion. Its log has no error.',
  },
  {
    name: 'cannot-tell',
    isFallback: true,
    when: [inTakeover('activation-failed')],
    candidates: ['promotion-failed', 'slow-catch-up', 'journal-down', 'journal-timeout', 'edits-gap'],
    missing: ['new-namenode'],
    summary: "The transition to active failed. The NameNode's own log has the reason.",
  },
];

const SERVICE: readonly Rule<Diagnosis>[] = [
  ...SAFE_MODE_REASONS.map(
    ({ variant, stated, text }): Rule<Diagnosis> => ({
      name: 'safe-mode',
      variant,
      when: [where(promotedInSafeMode, ({ record }) => stated.test(record.message)), promotedInSafeMode],
      summary: `{to} became active in safe mode ${text}, so it refused writes.`,
    }),
  ),
  { name: 'safe-mode', when: [promotedInSafeMode], summary: '{to} became active in safe mode, so it refused writes.' },
];

const ELECTION: readonly Rule<Diagnosis>[] = [
  {
    name: 'zk-quorum-lost',
    when: [quorumLost],
    summary: 'The ZooKeeper ensemble had no quorum, so no ZKFC could take the lock.',
  },
  {
    name: 'zk-leader-lost',
    when: [prompt(leaderLost)],
    unless: [quorumLost],
    summary:
      'ZooKeeper lost its leader, and the new one restarted the timeout of every session. ' +
      'The lock stayed until the session of the old ZKFC had expired.',
  },
  {
    name: 'zk-session-lost',
    when: [standbyAbsent('expired')],
    summary: "The standby's ZKFC could not reach ZooKeeper, which kept serving and expired its session.",
  },
  {
    name: 'zk-session-lost',
    variant: 'frozen',
    when: [standbyAbsent('frozen')],
    summary: "The standby's ZKFC was not responding, and its session expired. It took the lock when it resumed.",
  },
  {
    name: 'zk-session-lost',
    when: [where(inTakeover('zk-unreachable', 'zk-connect-timeout'), ({ standing }) => standing !== 'starting')],
    unless: [quorumLost],
    missing: ['zookeeper'],
    summary: "The standby's ZKFC could not reach ZooKeeper.",
  },
  {
    name: 'no-zkfc',
    when: [anywhere('failover-disabled')],
    summary: 'The ZKFC did not start because automatic failover is not configured for its NameNode.',
  },
  {
    name: 'host-lost',
    when: [standbyAbsent('host')],
    missing: ['system'],
    summary: 'The standby and its ZKFC had both stopped without a message. The takeover followed their restart.',
  },
  {
    name: 'no-zkfc',
    when: [either(standbyAbsent('stopped', 'killed'), lastSeen('zkfc', isStop)), hadActive],
    unless: [inTakeover('zk-denied')],
    summary: "The standby's ZKFC was not running, so it held no election.",
  },
  {
    name: 'no-zkfc',
    when: [standbyAbsent('silent')],
    summary: "The standby's ZKFC did not react to the failure. Its log ends earlier.",
  },
  {
    name: 'namenode-died',
    when: [either(standbyAbsent('namenode'), lastSeen('namenode', isStop)), hadActive],
    summary: 'The standby NameNode was not running.',
    condition: 'no-standby',
  },
  {
    name: 'disk-full',
    when: [where(standbyAbsent('unhealthy'), named('no-resources')), standbyAbsent('unhealthy')],
    summary: 'A volume of the standby had run out of space, so it was not in the election.',
  },
  {
    name: 'cannot-tell',
    isFallback: true,
    when: [standbyAbsent('unhealthy')],
    candidates: ['namenode-died', 'namenode-stalled', 'disk-full'],
    missing: ['new-namenode'],
    summary: 'The standby had failed its own health check and was not in the election.',
  },
  {
    name: 'zk-leader-lost',
    isFallback: true,
    when: [prompt(electionAwaited)],
    summary: 'ZooKeeper lost its leader, so no ZKFC could take the lock until another server led.',
  },
  {
    name: 'cannot-tell',
    isFallback: true,
    when: [standbyAbsent('disconnected')],
    candidates: ['zk-quorum-lost', 'zk-session-lost'],
    missing: ['zookeeper'],
    summary: "The standby's ZKFC was disconnected from ZooKeeper. These logs do not show whether the ensemble served.",
  },
];

const UNEXPLAINED: readonly Rule<Diagnosis>[] = [
  {
    name: 'cannot-tell',
    when: [standbyKeptWaiting],
    unless: [attempted],
    candidates: ['no-zkfc', 'zk-quorum-lost', 'zk-session-lost', 'fence-failed'],
    missing: ['new-zkfc', 'zookeeper'],
    summary: 'The logs show no attempt by the standby to take over.',
  },
  {
    name: 'cannot-tell',
    when: [failing(anywhere('roll-failed'), 'standby')],
    unless: [attempted, hadActive, anywhere('parent-missing', 'zk-denied', 'zk-unreachable')],
    candidates: ['no-zkfc', 'zk-not-formatted', 'fence-failed'],
    missing: ['new-zkfc'],
    summary: 'The standby found no active NameNode, and the logs show no election.',
  },
];

const STEPS = [FENCING, PROMOTION, SERVICE, ELECTION];

export const OBSTACLES: readonly Rule<Diagnosis>[] = [...STEPS.flat(), ...UNEXPLAINED];

const ZKFC_EXITS: readonly string[] = ['zk-not-formatted', 'zk-auth'];

/** One verdict for each cause. The first is the incident's `obstacle`, and an undecided one is last. */
export function obstaclesOf(scene: Scene): readonly Verdict<Diagnosis>[] {
  const found = STEPS.flatMap((rules) =>
    evaluate(rules, scene).filter(({ rule }, index) => index === 0 || !rule.isFallback),
  )
    .sort((a, b) => Number(a.rule.name === 'cannot-tell') - Number(b.rule.name === 'cannot-tell'))
    .filter(({ rule }, index, all) => all.findIndex((other) => other.rule.name === rule.name) === index);
  // A ZKFC that exited for a known reason is not a second obstacle.
  const exited = found.flatMap(({ rule, evidence }) => (ZKFC_EXITS.includes(rule.name) ? evidence : []));
  const distinct = found.filter(
    ({ rule, evidence }) => rule.name !== 'no-zkfc' || !exited.some(({ daemon }) => daemon === evidence[0]?.daemon),
  );
  return distinct.length > 0 ? distinct : evaluate(UNEXPLAINED, scene).slice(0, 1);
}
