/** How a drill injects each cause of an incident, and the symptom that shows that it took effect. */
import { CORE_DEFAULTS } from '../../config/hadoop/gen/core-default.js';
import { HDFS_DEFAULTS } from '../../config/hadoop/gen/hdfs-default.js';
import { HEALTH_TIMEOUT, JOURNAL_TIMEOUT } from '../../base/timer-keys.js';
import type { CauseVariant, Diagnosis, Incident } from '../incident.js';

/** A step or an expectation, as written in a drill file. */
export type DrillItem = Readonly<Record<string, unknown>>;

export interface Injection {
  /** Steps before the trigger. */
  readonly before?: readonly DrillItem[];
  /** Steps after the trigger. */
  readonly after?: readonly DrillItem[];
  /** An observation, without its timing key. */
  readonly symptom?: DrillItem;
  readonly config?: Readonly<Record<string, string | number>>;
  /** How the injected fault differs from the real one. */
  readonly note?: string;
}

export interface Trigger extends Injection {
  readonly fault: DrillItem;
  readonly symptom: DrillItem;
  readonly workload?: 'none';
}

export interface Obstacle extends Injection {
  /** Whether a NameNode still becomes active without a repair. */
  readonly allowsTakeover?: boolean;
  /** For an obstacle to the election: the step that ends it. The logs show when that was. */
  readonly repair?: DrillItem;
}

export const seconds = (ms: number): string => `${Math.round(ms / 100) / 10}s`;

const DEFAULT_JOURNAL_TIMEOUT_MS = Number(HDFS_DEFAULTS[JOURNAL_TIMEOUT]);
const DEFAULT_HEALTH_TIMEOUT_MS = Number(CORE_DEFAULTS[HEALTH_TIMEOUT]);
/** A majority of the default cluster's JournalNodes. */
const MAJORITY = ['jn1', 'jn2'];
const ZK_MAJORITY = ['zk2', 'zk3'];
const STANDBY = ['$standby', '$standby-zkfc'];
const NOT_RESPONDING = { event: 'HealthChanged', role: '$active-zkfc', where: { to: 'SERVICE_NOT_RESPONDING' } };
const SESSION_EXPIRED = { event: 'SessionExpired' };
const ACTIVE_ABORTS = { ends: '$active' };
const STANDBY_ABORTS = { ends: '$standby' };
const ACTIVE_EXITED = { event: 'RoleStopped', role: '$active', limit: '10m' };
const PROMOTION_BEGAN = { event: 'ActivationRequested', role: '$standby-zkfc', limit: '10m' };
const ROLL_EDITS = [{ run: { command: 'hdfs dfsadmin -rollEdits', on: '$active-host' } }, { wait: '500ms' }];
const WIPE_MAJORITY = [{ wait: '200ms' }, { wipe: MAJORITY }, { start: MAJORITY }];

const HOST_FAULTS: Partial<Record<CauseVariant, DrillItem>> = {
  killed: { kill: '$active-host' },
  frozen: { pause: '$active-host' },
  partitioned: { net: { isolate: '$active-host' } },
};

const frozen = ({ pauseMs }: Incident): Trigger => ({
  fault: { pause: '$active', for: pauseMs === null ? undefined : seconds(pauseMs) },
  symptom: NOT_RESPONDING,
  note: 'The stall is modelled by freezing the NameNode process.',
});

/** Ends a fault of the JournalNodes, unless it also prevented the takeover. */
const lasting = ({ trigger, obstacles }: Incident, ms: number): DrillItem =>
  obstacles.some((name) => name === trigger) ? {} : { for: seconds(ms) };

export const TRIGGERS: Partial<Record<Diagnosis, (incident: Incident, variant: CauseVariant | null) => Trigger>> = {
  'namenode-died': (_, variant) => ({
    fault: { [variant === 'signal' ? 'stop' : 'kill']: '$active' },
    symptom: NOT_RESPONDING,
  }),
  'out-of-memory': () => ({
    fault: { kill: '$active' },
    symptom: NOT_RESPONDING,
    note: 'The lab has no Java heap, so the NameNode is killed instead.',
  }),
  'jvm-pause': frozen,
  'namenode-stalled': frozen,
  'host-lost': (_, variant) => ({
    fault: (variant && HOST_FAULTS[variant]) ?? { powerLoss: '$active-host' },
    symptom: SESSION_EXPIRED,
  }),
  'zkfc-lost': (_, variant) => ({
    fault: { [variant === 'signal' ? 'stop' : 'kill']: '$active-zkfc' },
    symptom: { state: { '$active-zkfc': 'down' } },
  }),
  'zk-session-lost': () => ({
    fault: { pause: '$active-zkfc' },
    symptom: SESSION_EXPIRED,
    note: 'The session is lost by freezing the ZKFC. Add "for" to that step to model an interruption of known length.',
  }),
  'journal-timeout': (incident) => ({
    fault: {
      pause: MAJORITY,
      ...lasting(incident, (incident.timers[JOURNAL_TIMEOUT] ?? DEFAULT_JOURNAL_TIMEOUT_MS) + 1000),
    },
    symptom: ACTIVE_ABORTS,
    note: 'Two JournalNodes are frozen for longer than the write timeout. The real stall may have lasted longer.',
  }),
  'journal-down': (incident) => ({
    fault: { kill: MAJORITY },
    after: incident.obstacles.includes('journal-down') ? [] : [{ after: ACTIVE_EXITED, start: MAJORITY }],
    symptom: ACTIVE_ABORTS,
  }),
  'journal-storage': () => ({
    fault: { kill: MAJORITY },
    after: WIPE_MAJORITY,
    symptom: ACTIVE_ABORTS,
    note: 'The damaged storage is modelled by restarting two JournalNodes with empty directories.',
  }),
  'disk-full': () => ({
    fault: { disk: { full: '$active' } },
    symptom: { ...NOT_RESPONDING, where: { to: 'SERVICE_UNHEALTHY' } },
    workload: 'none',
    note: "No client writes, because the lab's full disk has no reserve and an edit would make the NameNode abort.",
  }),
  'manual-failover': () => ({
    fault: { run: { command: 'hdfs haadmin -failover $active $standby', background: true, exit: [0, 255] } },
    symptom: { event: 'BecameStandby', role: '$active' },
  }),
};

/** The steps of an obstacle, unless the trigger has the same cause and has injected it already. */
const unlessTrigger = ({ trigger, obstacle }: Incident, steps: readonly DrillItem[]): readonly DrillItem[] =>
  trigger === obstacle ? [] : steps;

export const OBSTACLES: Partial<Record<Diagnosis, (incident: Incident) => Obstacle>> = {
  'fence-failed': () => ({ symptom: { event: 'FencingFailed', role: '$standby-zkfc' } }),
  'no-zkfc': () => ({ before: [{ stop: '$standby-zkfc' }], repair: { start: '$standby-zkfc' } }),
  'namenode-died': () => ({ before: [{ kill: '$standby' }, { wait: '3s' }], repair: { start: '$standby' } }),
  'host-lost': () => ({ before: [{ kill: STANDBY }, { wait: '3s' }], repair: { start: STANDBY } }),
  'zk-quorum-lost': () => ({ before: [{ kill: ZK_MAJORITY }, { wait: '1s' }], repair: { start: ZK_MAJORITY } }),
  'zk-leader-lost': () => ({
    before: [{ pause: 'zk-leader' }],
    allowsTakeover: true,
    note: "ZooKeeper's leader is frozen just before the trigger. The real one may have failed earlier, or crashed.",
  }),
  'zk-session-lost': () => ({
    before: [{ name: 'cut', net: { cut: { from: '$standby-zkfc', to: 'zookeeper' } } }],
    repair: { heal: 'cut' },
  }),
  'zk-auth': () => ({
    before: [{ run: 'zkCli.sh setAcl /hadoop-ha/hdfs-cluster world:anyone:ra' }],
    symptom: { ends: '$standby-zkfc' },
    note: 'The rejected credentials are modelled by an ACL that forbids creating the lock.',
  }),
  'name-resolution': () => ({
    before: [{ net: { unresolve: 'jn3' } }],
    symptom: { ...STANDBY_ABORTS, reason: 'Unable to construct journal' },
    note: "The name that fails to resolve is a JournalNode's.",
  }),
  'edits-gap': () => ({
    config: { 'dfs.ha.tail-edits.period': 3600 },
    before: [...ROLL_EDITS, ...ROLL_EDITS, { dropSegment: 'journalnode' }, ...ROLL_EDITS],
    symptom: { ...STANDBY_ABORTS, reason: '/gap/i' },
    note: 'The gap is made by deleting a segment that the standby has not read.',
  }),
  'journal-down': (incident) => ({ after: unlessTrigger(incident, [{ kill: MAJORITY }]), symptom: STANDBY_ABORTS }),
  'journal-timeout': (incident) => ({ after: unlessTrigger(incident, [{ pause: MAJORITY }]) }),
  // Beside JournalNodes that are down or silent, one with bad storage is enough.
  'journal-storage': (incident) =>
    [incident.trigger, ...incident.obstacles].some((name) => name === 'journal-down' || name === 'journal-timeout')
      ? {
          before: [{ kill: 'jn3' }, { wait: '200ms' }, { wipe: 'jn3' }, { start: 'jn3' }],
          allowsTakeover: incident.obstacles.some((name) => name === 'journal-down' || name === 'journal-timeout'),
        }
      : { after: unlessTrigger(incident, [{ kill: MAJORITY }, ...WIPE_MAJORITY]), symptom: STANDBY_ABORTS },
  'promotion-failed': () => ({
    after: [{ after: PROMOTION_BEGAN, kill: '$standby' }],
    symptom: { event: 'ActivationFailed' },
    note: 'The failed promotion is modelled by killing the standby as its transition begins.',
  }),
  'slow-catch-up': () => ({ allowsTakeover: true }),
  'safe-mode': () => ({
    before: [{ hold: { state: 'safe-mode', on: '$standby' } }],
    symptom: { error: '/safe mode/i' },
    allowsTakeover: true,
    note: 'The standby is held in safe mode.',
  }),
};

/** A real promotion takes time that depends on the namespace and the hardware. The lab's takes milliseconds. */
export function promotionDelay({ phases, timers }: Incident): Injection {
  const ms = phases
    .filter(({ phase }) => phase === 'recover' || phase === 'catchUp' || phase === 'serve')
    .reduce((sum, { durationMs }) => sum + durationMs, 0);
  if (ms < 1000) return {};
  // A pause is exact, but a long one fails the health check. A cut lasts until the next retransmission.
  const delay =
    ms < (timers[HEALTH_TIMEOUT] ?? DEFAULT_HEALTH_TIMEOUT_MS)
      ? { pause: '$standby' }
      : { net: { cut: { from: '$standby', to: 'journalnode' } } };
  return {
    after: [{ name: 'promotion', after: PROMOTION_BEGAN, ...delay, for: seconds(ms) }],
    note:
      `The promotion took ${seconds(ms)} in the logs. That time is copied, not simulated: ` +
      'the step "promotion" delays the standby by that time. Remove it to try a fix that avoids the failover.',
  };
}
