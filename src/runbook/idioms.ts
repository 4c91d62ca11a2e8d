/** The commands with which every runbook stops a daemon, copies or sets aside a directory, or identifies a host. */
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
export const stopOf = (daemon: Daemon, details: Pick<RunbookCommand, 'staysDown'> = {}): readonly RunbookCommand[] => [
  { command: stopCommand(daemon), changes: true, shows: stopCommand(daemon), ...details },
  { ...isStopped(daemon), wait: true },
];

/** The daemon that a command starts or stops, and the options of a start. */
export function controlIn(
  command: string,
  action: 'start' | 'stop',
): { readonly daemon: Daemon; readonly options: string } | undefined {
  if (command.includes(`zkServer.sh ${action}`)) return { daemon: 'zookeeper', options: '' };
  if (action === 'stop' && command.includes('-shutdownDatanode')) return { daemon: 'datanode', options: '' };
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

/**
 * Fails unless Hadoop's script controls each of these daemons that runs. One that it has started is a child of init, is
 * not the main process of a systemd unit, and has a pid file.
 */
export const canBeStopped = (daemons: readonly Daemon[]): RunbookCommand => ({
  ...confirmed(
    [
      `(for daemon in ${daemons.join(' ')}; do`,
      '  pgrep -f "[-]Dproc_$daemon" || { test $? = 1 && continue; exit 1; }',
      '  pid=$(pgrep -P 1 -f "[-]Dproc_$daemon") &&',
      `    ! systemctl show -p MainPID '*.service' 2> /dev/null | grep -x "MainPID=$pid" ||`,
      '    { echo "a supervisor manages the $daemon"; exit 1; }',
      '  hdfs --daemon status "$daemon" || { echo "the $daemon has no pid file"; exit 1; }',
      'done)',
    ].join('\n'),
  ),
  checksSupervisor: true,
});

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
  // A file such as container-executor.cfg may be readable only by root.
  CONF_DIR: [
    'copy=$(mktemp -d "$BACKUP_DIR/conf-XXXXXX") && cp -Lp "$CONF_DIR/hdfs-site.xml" "$copy" &&',
    '  { cp -RLp "$CONF_DIR/." "$copy" || echo skipped what is unreadable; }',
  ].join('\n'),
};

export const copyCommand = (directory: Copyable): string => COPIES[directory];

/**
 * Succeeds if `needed` KB fit into `directory`, or its nearest parent that exists. A NameNode on that volume enters
 * safe mode unless dfs.namenode.resource.du.reserved remains free.
 */
const hasRoom = (directory: string, needed: string): RunbookCommand =>
  confirmed(
    [
      `needed=$(${needed}) && dir="${directory}" && echo "$dir" | grep -q '^/' &&`,
      '  until test -e "$dir"; do dir=$(dirname "$dir"); done && test -w "$dir" &&',
      '  reserved=$(hdfs getconf -confKey dfs.namenode.resource.du.reserved |',
      `    awk '{unit = index("kmgt", tolower(substr($1, length($1)))); printf "%.0f", $1 * 1024 ^ unit / 1024}') &&`,
      `  test -n "$reserved" && free=$(df -Pk "$dir" | awk 'NR == 2 {print $4}') &&`,
      '  echo "$free KB are free, and $((needed + reserved)) needed" && test "$free" -gt "$((needed + reserved))"',
    ].join('\n'),
  );

export const HAS_ROOM_FOR_IMAGE: RunbookCommand = hasRoom(
  '$NAME_DIR',
  `du -k "$NAME_DIR"/current/fsimage_* 2> /dev/null | sort -n | awk '{size = $1} END {print size + 0}'`,
);

/** Room for the copy, and for the image of the next checkpoint. */
export const hasRoomFor = (directory: Exclude<Copyable, 'CONF_DIR'>): RunbookCommand => ({
  ...hasRoom(
    '$BACKUP_DIR',
    `echo "$${directory}" | tr , '\\n' | while read -r dir; do du -k "$dir"/current/* 2> /dev/null; done |\n` +
      `  awk '{sum += $1} /fsimage_/ && $1 > image {image = $1} END {printf "%.0f", sum * 1.1 + image}'`,
  ),
  checks: 'BACKUP_DIR has room',
});

/** Each copy gets a new directory, so that a second attempt never overwrites the first one's. */
export const copyOf = (directory: Copyable): readonly RunbookCommand[] => [
  { command: 'mkdir -p "$BACKUP_DIR"', changes: true },
  ...(directory === 'CONF_DIR' ? [] : [hasRoomFor(directory)]),
  { command: copyCommand(directory), changes: true, summary: `copy $${directory} to $BACKUP_DIR` },
];

/** What a runbook can set aside. */
export const STORAGE = {
  NAME_DIRS: { within: '$NAME_DIRS', name: 'current', daemon: 'namenode' },
  JOURNAL_DIR: { within: '$JOURNAL_DIR', name: 'current', daemon: 'journalnode' },
  ZK_DATA_DIR: { within: '$ZK_DATA_DIR', name: 'version-2', daemon: 'zookeeper' },
  ZK_LOG_DIR: { within: '$ZK_LOG_DIR', name: 'version-2', daemon: 'zookeeper' },
  SEGMENT: { within: '$JOURNAL_DIR/current', name: '$SEGMENT' },
  KEPT_EDITS: { within: '$JOURNAL_DIR', name: 'kept-for-rollback' },
} as const satisfies Record<string, RunbookCommand['setsAside']>;

/**
 * A rename within one directory stays on its volume, also if that directory is a mount point, and needs no access to
 * its parent. A second attempt renames nothing.
 */
export function asideOf(storage: keyof typeof STORAGE): RunbookCommand {
  const setsAside = STORAGE[storage];
  const isList = storage === 'NAME_DIRS';
  const path = `${isList ? '$dir' : setsAside.within}/${setsAside.name}`;
  const shows = `mv -n "${path}" "${path}.aside-$RUN_ID"`;
  const once = `test -e "${path}.aside-$RUN_ID" || test ! -e "${path}" ||\n  ${shows}`;
  const command = isList ? `echo "$NAME_DIRS" | tr , '\\n' | (while read -r dir; do\n  ${once} || exit\ndone)` : once;
  const summary = isList ? 'for each dir of $NAME_DIRS, rename current aside' : `rename ${path} aside`;
  return { command, changes: true, shows, summary, setsAside };
}

/** The page and `--full` print this before a command that discards data, so that pasting it is not enough. */
export const CONFIRMATION = `read -rp 'This cannot be undone. Type yes: ' answer && test "$answer" = yes &&`;

/** Succeeds if the name resolves to an address of this host, which is how Hadoop's daemons find their own IDs. */
export const isLocal = (name: string): string =>
  `getent ahosts "${name}" | grep -qwFf <({ hostname -I; hostname -i; } | grep -o '[^ ]*')`;
