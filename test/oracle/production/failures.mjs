/** The failures of `predict`, injected without its code, and the right answers about each. */
import { diceOf } from '../dice.mjs';

/**
 * `inject` acts on an arena, and `step` is the same in a drill. `cause` matches what the list of outages says, and
 * `triggers` are right for `explain`. `waitsFor` is `takeover` unless specified.
 */
export const FAILURES = {
  'active-killed': {
    inject: ({ arena, active }) => arena.kill([active]),
    step: { kill: 'active' },
    cause: ({ from }) => `${from} killed`,
    triggers: ['namenode-died'],
  },
  'active-stopped': {
    inject: ({ arena, active }) => arena.stop([active]),
    step: { stop: 'active' },
    cause: ({ from }) => `${from} stopped`,
    triggers: ['namenode-died'],
  },
  'active-frozen': {
    inject: ({ arena, active }) => arena.pause([active]),
    // A JVM reports a pause only when it ends.
    afterwards: ({ arena, active }) => arena.resume([active]).catch(() => {}),
    step: { pause: 'active' },
    cause: ({ from }) => `${from} paused`,
    triggers: ['jvm-pause'],
  },
  'zkfc-killed': {
    inject: ({ arena, zkfc }) => arena.kill([zkfc]),
    step: { kill: 'active-zkfc' },
    cause: ({ zkfc }) => `${zkfc} killed`,
    triggers: ['zkfc-lost'],
    keepsServing: true,
  },
  'session-expired': {
    inject: ({ arena, zkfc }) => arena.expireSession(zkfc),
    step: { expire: 'active-zkfc' },
    cause: () => 'session',
    triggers: ['zk-session-lost'],
    keepsServing: true,
  },
  'graceful-failover': {
    inject: ({ arena, active, standby }) =>
      void arena.command(['hdfs', 'haadmin', '-failover', active.nameNodeId, standby.nameNodeId]).catch(() => {}),
    step: { run: { command: 'hdfs haadmin -failover $active $standby' } },
    cause: () => 'graceful failover',
    triggers: ['manual-failover'],
    keepsServing: true,
  },
  'host-killed': {
    inject: ({ arena, neighbours }) => arena.kill(neighbours),
    step: { kill: 'active-host' },
    cause: ({ host }) => `${host} killed`,
    triggers: ['host-lost'],
  },
  'host-stopped': {
    inject: ({ arena, neighbours }) => arena.stop(neighbours),
    step: { stop: 'active-host' },
    // Each daemon gets a signal of its own, and the NameNode's ends the writes.
    cause: ({ from }) => `${from} stopped`,
    triggers: ['host-lost', 'namenode-died'],
  },
  'host-dark': {
    inject: ({ arena, active }) => arena.losePower([active.host]),
    step: { powerLoss: 'active-host' },
    cause: ({ host }) => `${host} lost power`,
    triggers: ['host-lost'],
  },
  'zookeeper-leader-killed': {
    inject: ({ arena, leader }) => arena.kill([leader]),
    step: { kill: 'zk-leader' },
    waitsFor: 'nothing',
  },
  'journal-majority-dark': {
    inject: ({ arena, majority }) => arena.inflict({ type: 'cut', from: majority, to: ['*'] }),
    cause: ({ majority }) => majority[0],
    triggers: ['journal-timeout', 'journal-down'],
    waitsFor: 'abort',
  },
};

/** A lost host and a frozen NameNode depend on the most settings. */
const OTHERS = [...Object.keys(FAILURES).slice(1), 'host-dark', 'host-dark', 'active-frozen'];

export const drawFailures = (seed) => ['active-killed', diceOf(seed, 6).pick(OTHERS)];
