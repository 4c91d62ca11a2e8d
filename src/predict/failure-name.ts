/** The kinds of failure that are predicted, by the names that a command line takes. */
export const FAILURE_NAMES = [
  'active-killed',
  'zkfc-killed',
  'host-killed',
  'host-dark',
  'active-frozen',
  'session-expired',
  'graceful-failover',
  'zookeeper-leader-killed',
  'journal-majority-dark',
  'active-stopped',
  'host-stopped',
  'gc-pause',
] as const;
export type FailureName = (typeof FAILURE_NAMES)[number];
