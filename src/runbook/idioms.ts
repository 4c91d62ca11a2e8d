/** The commands with which every runbook stops a daemon, copies a directory or identifies a host. */
import type { RunbookCommand } from './runbook.js';

/** A check that prints nothing would look the same to an operator whether it passes or fails. */
export const confirmed = (check: string): RunbookCommand => ({ command: `${check} && echo OK`, prints: 'OK' });

export const DAEMONS = ['namenode', 'zkfc', 'journalnode', 'datanode', 'zookeeper'] as const;

export type Daemon = (typeof DAEMONS)[number];

/**
 * Unlike jps, pgrep needs no file in /tmp, which the cleaner that took a pid file also takes. Exit code 1 means that it
 * ran and found nothing.
 */
function hasNoProcess(daemon: Daemon): string {
  return `pgrep -f '${daemon === 'zookeeper' ? '[Q]uorumPeerMain' : `[-]Dproc_${daemon}`}'; test $? = 1`;
}

export const isStopped = (daemon: Daemon): RunbookCommand => confirmed(hasNoProcess(daemon));

export const stopCommand = (daemon: Daemon): string =>
  daemon === 'zookeeper' ? 'zkServer.sh stop' : `hdfs --daemon stop ${daemon}`;

/** Both scripts succeed without a pid file, and ZooKeeper's does not wait for the process. */
export const stopOf = (daemon: Daemon): readonly RunbookCommand[] => [
  { command: stopCommand(daemon), changes: true, shows: stopCommand(daemon) },
  { ...isStopped(daemon), wait: true },
];

/** The daemon that a command starts or stops, and the options of a start. */
export function controlIn(
  command: string,
  action: 'start' | 'stop',
): { readonly daemon: Daemon; readonly options: string } | undefined {
  if (command.includes(`zkServer.sh ${action}`)) return { daemon: 'zookeeper', options: '' };
  const [, name, options = ''] = new RegExp(`hdfs --daemon ${action} (\\w+) ?(.*)`).exec(command) ?? [];
  const daemon = DAEMONS.find((each) => each === name);
  return daemon && { daemon, options };
}

/** A path that cannot be read is not absent. */
export const isAbsent = (path: string): RunbookCommand =>
  confirmed(`LC_ALL=C stat "${path}" 2>&1 | grep 'No such file'`);

const failoverIsNot = (value: boolean): string =>
  [
    `{ for suffix in ".$NAMESERVICE" ''; do`,
    '  hdfs getconf -confKey "dfs.ha.automatic-failover.enabled$suffix" 2> /dev/null && break',
    `done || echo unknown; } | grep -ivx ${value}`,
  ].join('\n');

/** Conditions that several runbooks have. Each fails only on evidence that its step does not apply. */
export const CONDITIONS = {
  'automatic-failover': failoverIsNot(false),
  'manual-failover': failoverIsNot(true),
  'datanode-running': `pgrep -f '[-]Dproc_datanode' || test $? != 1`,
} as const;

/** Fails if the daemon runs without a pid file. */
export const canBeStopped = (daemon: Exclude<Daemon, 'zookeeper'>): RunbookCommand =>
  confirmed(`hdfs --daemon status ${daemon} || { ${hasNoProcess(daemon)}; }`);

export const COPYABLE = ['NAME_DIR', 'NAME_DIRS', 'JOURNAL_DIR', 'CONF_DIR'] as const;

export type Copyable = (typeof COPYABLE)[number];

const newCopy = (name: string): string => `copy=$(mktemp -d "$BACKUP_DIR/${name}-XXXXXX") && mkdir "$copy/current"`;

/** A running daemon renames and purges files, so one that has vanished is skipped. One pass is then always enough. */
const eachFile = (directory: string): string =>
  `for file in "${directory}"/current/*; do cp -RHp "$file" "$copy/current" || test ! -e "$file" || exit; done`;

const storageCopy = (name: string, directory: string): string =>
  `${newCopy(name)} &&\n  (${eachFile(directory)}) &&\n  ls "$copy/current/VERSION"`;

const COPIES: Readonly<Record<Copyable, string>> = {
  NAME_DIR: storageCopy('name', '$NAME_DIR'),
  JOURNAL_DIR: storageCopy('journal', '$JOURNAL_DIR'),
  NAME_DIRS: [
    `echo "$NAME_DIRS" | tr , '\\n' | (while read -r dir; do`,
    `  echo "$dir" | grep -q '^/' || exit`,
    `  test ! -e "$dir/current" || { ${newCopy('name')} &&`,
    '    cp -RHp "$dir/current/." "$copy/current" && echo "copied $dir to $copy"; } || exit',
    'done)',
  ].join('\n'),
  CONF_DIR: 'copy=$(mktemp -d "$BACKUP_DIR/conf-XXXXXX") && cp -RLp "$CONF_DIR/." "$copy"',
};

export const copyCommand = (directory: Copyable): string => COPIES[directory];

const hasRoomFor = (directory: Copyable): RunbookCommand => ({
  ...confirmed(
    [
      `needed=$(echo "$${directory}" | tr , '\\n' | while read -r dir; do du -sk "$dir/current/" 2> /dev/null; done |`,
      `  awk '{sum += $1} END {printf "%.0f", sum * 1.1}') &&`,
      `  test "$(df -Pk "$BACKUP_DIR" | awk 'NR == 2 {print $4}')" -gt "$needed"`,
    ].join('\n'),
  ),
  checks: 'BACKUP_DIR has room',
});

/** Each copy gets a new directory, so that a second attempt never overwrites the first one's. */
export const copyOf = (directory: Copyable): readonly RunbookCommand[] => [
  { command: 'mkdir -p "$BACKUP_DIR"', changes: true },
  ...(directory === 'CONF_DIR' ? [] : [hasRoomFor(directory)]),
  { command: copyCommand(directory), changes: true, summary: `copy $${directory} to $BACKUP_DIR` },
];

/** Succeeds if the name resolves to an address of this host, which is how Hadoop's daemons find their own IDs. */
export const isLocal = (name: string): string =>
  `getent ahosts "${name}" | grep -qwFf <({ hostname -I; hostname -i; } | grep -o '[^ ]*')`;
