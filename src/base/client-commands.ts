/** Which of Apache's commands are clients of a cluster, and so can run outside its hosts. */

/** The subcommands of `hdfs` that use no role's process or storage. */
export const CLIENT_COMMANDS: readonly string[] = [
  'haadmin',
  'dfs',
  'dfsadmin',
  'fsck',
  'getconf',
  'groups',
  'lsSnapshottableDir',
  'snapshotDiff',
  'cacheadmin',
  'crypto',
  'ec',
  'fetchdt',
  'storagepolicies',
];

/**
 * The word for the programs outside the hosts: as a target, and as the value of a drill's `on` that runs a command
 * there. A host of this name takes precedence for `on`, and is included in the target of a network fault.
 */
export const OUTSIDE = 'client';

export const isClientCommand = ([program, command = '']: readonly string[]): boolean =>
  program === 'zkCli.sh' || (program === 'hdfs' && CLIENT_COMMANDS.includes(command));
