/**
 * The ids of the bundled lessons in course order. This file imports nothing, so shell completion can load it.
 *
 * A lesson's number is its index. Users name lessons by number, and saved progress counts steps. So add lessons, and a
 * lesson's steps, only at the end.
 */
export const COURSE: readonly string[] = [
  'failover',
  'znodes',
  'sessions-watches',
  'first-election',
  'leader-crash',
  'broadcast',
  'quorum',
  'sync-diff',
  'sync-trunc',
  'sync-snap',
  'locks',
  'journal',
  'zkfc',
  'fencing',
  'epochs',
  'build-it',
  'zab',
  'election-rounds',
  'repair',
];
