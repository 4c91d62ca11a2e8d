/** The commands with which every runbook stops a daemon, sets aside a directory, or identifies a host. */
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

export const isStopped = (daemon: Daemon): RunbookCommand => ({
  ...confirmed(hasNoProcess(daemon)),
  proves: 'stopped',
});

export const stopCommand = (daemon: Daemon): string =>
  daemon === 'zookeeper' ? 'zkServer.sh stop' : `hdfs --daemon stop ${daemon}`;

/** Both scripts succeed without a pid file, and ZooKeeper's does not wait for the process. */
export const stopOf = (daemon: Daemon, details: Pick<RunbookCommand, 'staysDown'> = {}): readonly RunbookCommand[] => [
  { command: stopCommand(daemon), changes: true, shows: stopCommand(daemon), ...details },
  { ...isStopped(daemon), wait: true, summary: `wait until the ${daemon} has exited` },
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
      `(daemons='${daemons.join(' ')}'; for daemon in $daemons; do`,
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
  const rename = `mv -n "${path}" "${path}.aside-$RUN_ID"`;
  const once = `test -e "${path}.aside-$RUN_ID" || test ! -e "${path}" ||\n  ${rename}`;
  const command = isList ? `echo "$NAME_DIRS" | tr , '\\n' | (while read -r dir; do\n  ${once} || exit\ndone)` : once;
  const scope = 'for each dir of $NAME_DIRS';
  const words = isList ? { scope, summary: `${scope}, rename current aside` } : { summary: `rename ${path} aside` };
  return { command, changes: true, shows: command, ...words, setsAside };
}

/** The page and `--full` print this before a command that discards data, so that pasting it is not enough. */
export const CONFIRMATION = `read -rp 'This cannot be undone. Type yes: ' answer && test "$answer" = yes &&`;

/** Succeeds if the name resolves to an address of this host, which is how Hadoop's daemons find their own IDs. */
export const isLocal = (name: string): string =>
  `getent ahosts "${name}" | grep -qwFf <({ hostname -I; hostname -i; } | grep -o '[^ ]*')`;
